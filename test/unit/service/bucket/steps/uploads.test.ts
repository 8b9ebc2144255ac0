/** The single steps with which a leader uploads the journal, segments, bases and markers. */
import { describe, expect, test, vi } from "vitest";

import { lacksBase, takeBase } from "../../../../../src/service/bucket/bases.ts";
import { EvictedFiles } from "../../../../../src/service/bucket/evicted-files.ts";
import { InheritedObjects } from "../../../../../src/service/bucket/inherited-objects.ts";
import { Markers } from "../../../../../src/service/bucket/markers.ts";
import { change } from "../../../../../src/service/bucket/term.ts";
import { baseName, journalRangeOf } from "../../../../../src/storage/bucket/objects.ts";
import { markOf, parentOf } from "../../../../../src/storage/bucket/writers.ts";
import { emptyCheckpoint } from "../../../../../src/storage/checkpoint/checkpoint.ts";
import type { DefaultRetention } from "../../../../../src/storage/checkpoint/checkpoint.ts";
import { segmentPath } from "../../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../../src/storage/damage.ts";
import { settled } from "../../../storage/simulated.ts";
import {
  entriesName,
  evictedAt,
  limits,
  localAt,
  nameAt,
  plainBytes,
  startTerm,
  writerIds,
} from "./term-fixture.ts";

describe("the journal", () => {
  test.each([
    [[entriesName(16, 17)], 20],
    [[entriesName(16, 30), entriesName(31, 40)], 40],
    [[entriesName(21, 30), entriesName(32, 40)], 30],
    [[entriesName(21, 40), entriesName(25, 30)], 40],
    [[entriesName(22, 30)], 20],
    [[entriesName(21, 30), entriesName(21, 30, 2)], 30],
  ])("with %j goes on after entry %i", async (objects, index) => {
    const {
      parts: { journal },
      replica,
      store,
    } = await startTerm({ objects });
    expect(await journal.find()).toBeUndefined();
    expect(replica.journal.uploadedIndex).toBe(index);
    await journal.step();
    const name = store.requests.at(-1)?.keys[0]?.slice(2) ?? "";
    expect(journalRangeOf(name)).toEqual({ first: index + 1, last: 100, term: 3 });
    expect(parentOf(name)).toEqual({ term: 1, writers: [writerIds.first] });
    expect([markOf(name)?.index, journal.index, journal.left]).toEqual([100, 100, undefined]);
  });

  test("isn't continued if another history is one entry ahead", async () => {
    const objects = [entriesName(21, 31, 2), entriesName(22, 23, 2), entriesName(21, 30)];
    const { parts } = await startTerm({ objects });
    expect(await parts.journal.find()).toBe(objects[0]);
    await expect(parts.journal.flush(parts.signal)).rejects.toThrow("a copy");
  });

  test.each([true, false])("with another last entry is foreign if intact: %s", async (isIntact) => {
    const { parts, plant, frameAt, store } = await startTerm({ objects: [entriesName(22, 23)] });
    const name = entriesName(21, 30);
    plant(name, frameAt(30, 7));
    if (!isIntact) store.flip(`c/${name}`, 0);
    expect(await parts.journal.find()).toBe(isIntact ? name : undefined);
  });

  test.each([100, 101])("is foreign beyond the leader's entries: %i", async (last) => {
    const { parts, replica } = await startTerm();
    replica.termAt = () => undefined;
    expect(parts.journal.isForeign("", { first: 1, last, term: 2 })).toBe(last > 100);
  });

  test("of a forked cluster gets nothing at a stop", async () => {
    const { parts } = await startTerm({ state: { isForked: true } });
    await expect(parts.journal.flush(parts.signal)).rejects.toThrow("a copy");
  });

  test("owes its last entry until the bucket has taken it", async () => {
    const { parts, store, replica } = await startTerm({
      state: { journal: { startIndex: 15, shippedIndex: 99 } },
    });
    store.faults.set("*", "full");
    await expect(parts.journal.flush(parts.signal)).rejects.toThrow("full");
    expect([parts.journal.left, replica.journal.uploadedIndex]).toEqual([
      { first: 100, last: 100 },
      99,
    ]);
    store.faults.clear();
    await parts.journal.flush(parts.signal);
    expect(store.keys("c/journal/")).toHaveLength(1);
  });

  test("ends before a damaged entry, and starts again with a new base", async () => {
    const { parts, replica, state } = await startTerm();
    const { read } = replica.journal;
    replica.journal.read = async (index) =>
      index === 17 ? Promise.reject(new DamageError("raft", 0, "bad")) : read(index);
    await parts.journal.step();
    expect([parts.journal.index, lacksBase(parts)]).toEqual([16, false]);
    await parts.journal.step();
    expect([state().journal?.startIndex, parts.journal.index, lacksBase(parts)]).toEqual([
      101,
      101,
      true,
    ]);
  });

  test.each([
    [15, 15],
    [16, 20],
    [20, 20],
    [21, 15],
  ])("tells a wipe at entry %i that it has shipped %i", async (index, shippedIndex) => {
    const { parts, replica, state } = await startTerm();
    await parts.journal.find();
    replica.state.cleaning.wipes.index = index;
    await parts.journal.untilDue();
    expect(state().journal?.shippedIndex).toBe(shippedIndex);
  });
});

describe("a segment", () => {
  const { stored: _stored, ...pending } = localAt(0);
  test.each<[DefaultRetention, number]>([
    [{}, 0],
    [{ localBytes: plainBytes.length }, 1],
    [{ localBytes: plainBytes.length + 1 }, 0],
    [{ localMs: 500 }, 2],
    [{ localMs: 501 }, 0],
    [{ localMs: 1, compact: true }, 0],
  ])("is evicted only beyond the limits %j", async (settings, count) => {
    const { parts, types } = await startTerm({ settings, segments: [localAt(0), localAt(1)] });
    expect(await parts.offloading.round()).toBeUndefined();
    expect(types()).toEqual(Array(count).fill("evict"));
  });

  test("stays if the limit is raised while its object is read", async () => {
    const settings = { localMs: 1 };
    const { parts, store, types } = await startTerm({ settings, segments: [localAt(0)] });
    store.onRequest = () => void (settings.localMs = 0);
    await parts.offloading.round();
    expect(types()).toEqual([]);
  });

  describe.each(["flip", "lose", "down"] as const)("whose objects are bad (%s)", (harm) => {
    async function start() {
      const term = await startTerm({ settings: { localMs: 1 }, segments: [localAt(0)] });
      term.store.onRequest = ({ operation, keys: [key = ""], range }) => {
        if (operation !== "get" || !key.includes("segments/") || range?.position !== 0) return "ok";
        if (harm === "down") return harm;
        term.store[harm](key);
        return undefined;
      };
      return term;
    }

    test("is uploaded again, and never evicted", async () => {
      const { parts, wait, types } = await start();
      await wait(parts.offloading.round());
      expect(types().slice(0, 3)).toEqual(["lost", "noted", "stored"]);
      expect(types()).not.toContain("evict");
      expect(lacksBase(parts)).toBe(true);
    });

    test("isn't rewritten once it's evicted", async () => {
      const {
        parts: { offloading },
        wait,
      } = await start();
      await expect(
        wait(offloading.withObject(evictedAt(0), plainBytes, async () => true)),
      ).rejects.toThrow("didn't keep");
      expect(offloading.underWay.size).toBe(0);
    });
  });

  test("is under way until its entry is answered", async () => {
    const { offloading } = (await startTerm()).parts;
    const propose = async () => settled(1).then(() => offloading.underWay.size === 1);
    expect(await offloading.withObject(pending, plainBytes, propose)).toBe(true);
  });

  test("that is damaged on the leader gets into no object", async () => {
    const { parts, store, replica } = await startTerm({ segments: [{ ...pending, checksum: 1 }] });
    expect((await parts.offloading.round())?.message).toContain("is damaged");
    await expect(takeBase(parts)).rejects.toThrow("is damaged");
    expect(replica.logs.at().findDamage).toHaveBeenCalledWith(0);
    expect(store.counts.put).toBe(0);
  });

  test("that leaves its log while it's read isn't uploaded", async () => {
    const { parts, store, replica, segments } = await startTerm({ segments: [pending] });
    replica.logs.readRaw = async () => {
      segments.pop();
      return plainBytes;
    };
    await parts.offloading.round();
    expect(store.counts.put).toBe(0);
  });

  test("loses its file only after a checkpoint, and again after a snapshot", async () => {
    const ref = evictedAt(0, { generation: 5 });
    const { parts, replica } = await startTerm({
      segments: [ref, evictedAt(1, { generation: 5 }), localAt(2)],
    });
    const list = async () =>
      [ref, localAt(1), localAt(2)].map((one) => segmentPath(one).replace(/.*\//, ""));
    const touch = vi.fn(async () => undefined).mockRejectedValueOnce(new Error("down"));
    const files = new EvictedFiles({ ...parts, disk: { list }, touch });
    const { removeFiles } = replica.logs.at().evicted;
    vi.spyOn(replica, "checkpoint").mockResolvedValueOnce({
      ...emptyCheckpoint,
      segments: [localAt(0, { generation: 5 })],
    });
    await expect(files.look()).rejects.toThrow("no checkpoint");
    await expect(files.look()).rejects.toThrow("down");
    expect(removeFiles).not.toHaveBeenCalled();
    await files.look();
    replica.logs.replacedCount += 1;
    await files.look();
    expect(removeFiles.mock.calls).toEqual([[ref], [ref]]);
  });
});

describe("a base", () => {
  test.each([60, 61])("at entry 60 must not be before a break at %i", async (index) => {
    const journal = { startIndex: index, shippedIndex: index };
    for (const given of [
      { notes: { gapIndex: index } },
      { notes: { replacedIndex: index } },
      { state: { journal } },
    ]) {
      expect(lacksBase((await startTerm(given)).parts)).toBe(index > 60);
    }
  });

  test("isn't made of an older checkpoint, or over that of a copy", async () => {
    const { parts, replica } = await startTerm({ objects: [baseName({ index: 101, term: 3 }, 0)] });
    await expect(takeBase(parts)).rejects.toThrow("a copy of this cluster");
    replica.checkpoint = async () => ({ ...emptyCheckpoint, appliedIndex: 101 });
    await expect(takeBase(parts)).rejects.toThrow("no checkpoint");
  });

  test.each([0, "end"] as const)(
    "whose part %s fails isn't recorded, and frees its files",
    async (part) => {
      const { parts, replica, store, types, notes, has } = await startTerm();
      const [id, release] = [{ index: 101, term: 3 }, vi.fn()];
      replica.logs.removal.hold = () => release;
      store.onRequest = ({ keys }) => (keys[0] === `c/${baseName(id, part)}` ? "full" : "ok");
      await expect(takeBase(parts)).rejects.toThrow("full");
      expect([types(), notes.hasStarted(id), has(baseName(id, "end"))]).toEqual([
        ["barrier"],
        true,
        false,
      ]);
      expect(release).toHaveBeenCalledOnce();
    },
  );
});

test.each([
  [false, 1, 0, 2],
  [true, 1, 0, 1],
  [false, 0, 0, 1],
  [false, 1, 1, 1],
])(
  "a second marker needs no journal (%s), entries (%i) and time (-%i)",
  async (hasJournal, entryCount, earlyMs, count) => {
    const { parts, replica, clock, store } = await startTerm();
    const markers = new Markers(parts);
    await markers.step(hasJournal);
    replica.appliedIndex += entryCount;
    clock.advance(limits.markerMs - earlyMs);
    await markers.step(hasJournal);
    expect(store.counts.put).toBe(count);
  },
);

test("an update that changes no note proposes no entry", async () => {
  const { notes, types } = await startTerm({});
  await Promise.all([notes.replaced(7), notes.replaced(6)]);
  expect([notes.now.replacedIndex, types()]).toEqual([7, ["noted"]]);
});

test.each([
  [49, [writerIds.first]],
  [50, [writerIds.first, writerIds.second]],
])("the journal from entry %i names the term and the writers before it", async (first, writers) => {
  const { notes } = await startTerm();
  expect(parentOf(notes.linked(entriesName(first, 60), first))).toEqual({ term: 1, writers });
});

test("a leader neither uses an answer nor proposes after its term", async () => {
  const { parts, ending, types } = await startTerm();
  const proposal = change(parts, { type: "barrier" });
  ending.abort(new Error("deposed"));
  await expect(proposal).rejects.toThrow("deposed");
  await expect(change(parts, { type: "copied" })).rejects.toThrow("deposed");
  expect(types()).toEqual(["barrier"]);
});

test("a recovered cluster keeps its sources until it has copied the last object", async () => {
  const segments = Array.from({ length: 32 }, (_, at) => evictedAt(at));
  const { parts, store, state } = await startTerm({
    segments,
    retired: [{ name: nameAt(40), index: 30, atMs: 0 }],
    state: { sources: ["b", "a"] },
  });
  const keys = store.keys("c/segments/");
  for (const key of keys) {
    store.plant(key.replace("c", "a"), store.read(key));
    store.lose(key);
  }
  const inheritance = new InheritedObjects(parts);
  await inheritance.checkAddress();
  store.faults.set("*", "full");
  await expect(inheritance.round()).rejects.toThrow("full");
  store.faults.clear();
  expect([await inheritance.round(), await inheritance.round()]).toEqual([false, true]);
  expect([store.keys("c/segments/"), state().sources]).toEqual([keys, undefined]);
});

test.each([
  [true, false, "fulfilled"],
  [false, true, "fulfilled"],
  [true, true, "rejected"],
])(
  "with a full disk (%s) and deleted records (%s), a base is %s",
  async (isLow, hasTrimmed, status) => {
    const { parts, replica } = await startTerm();
    replica.disk.isLow = isLow;
    Object.assign(replica.logs, { hasTrimmed });
    expect(await Promise.allSettled([takeBase(parts)])).toMatchObject([{ status }]);
  },
);

test.each([true, false])(
  "a journal that the Raft log can't confirm is foreign after a fork: %s",
  async (wasForked) => {
    const name = entriesName(21, 30);
    const { parts, replica } = await startTerm({
      objects: [name],
      state: wasForked ? { isForked: true } : {},
    });
    replica.journal.read = async () => "gone" as const;
    expect(await parts.journal.find()).toBe(wasForked ? name : undefined);
    await expect(parts.journal.flush(parts.signal)).rejects.toThrow(
      wasForked ? "a copy" : "no longer has",
    );
  },
);

test("the journal waits for an entry that isn't on the disk yet, and leaves no gap", async () => {
  const { parts, wait, types, store } = await startTerm();
  vi.spyOn(parts.replica.journal, "read")
    .mockResolvedValueOnce("later")
    .mockRejectedValueOnce(new Error("disk"));
  await wait(parts.journal.step());
  await expect(parts.journal.step()).rejects.toThrow("disk");
  expect([parts.journal.index, types(), store.counts.put]).toEqual([15, [], 0]);
});

test("a name has no writers if the leader may have forgotten the right one", async () => {
  const writers = Array.from({ length: 256 }, () => ({ id: writerIds.first, index: 40 }));
  writers[1] = { id: writerIds.second, index: 20 };
  const { notes } = await startTerm({ notes: { writers } });
  expect([
    notes.now.writers?.length,
    notes.isOfThisTerm(notes.marked(entriesName(30, 60), 60)),
  ]).toEqual([256, true]);
  expect(parentOf(notes.linked(entriesName(30, 60), 30)).writers).toEqual([]);
});
