/** What a sweep and an expiry delete, at the exact entries and times at which that changes. */
import { describe, expect, test, vi } from "vitest";

import { BackupRetention } from "../../../../../src/service/bucket/backup-retention.ts";
import { oldestNeeded } from "../../../../../src/service/bucket/bases.ts";
import { Deletion } from "../../../../../src/service/bucket/deletion.ts";
import { mayBeInBackup } from "../../../../../src/service/bucket/last-copies.ts";
import {
  orphanStatusOf,
  withDuplicates,
} from "../../../../../src/service/bucket/orphaned-objects.ts";
import { scanBucket } from "../../../../../src/service/bucket/scan.ts";
import type { BucketScan } from "../../../../../src/service/bucket/scan.ts";
import { BucketError, KeptObjects } from "../../../../../src/storage/bucket/bucket.ts";
import { baseName, markerName } from "../../../../../src/storage/bucket/objects.ts";
import { Inventory } from "../../../../../src/storage/bucket/restore-plan.ts";
import { withMark } from "../../../../../src/storage/bucket/writers.ts";
import type { BucketNotes } from "../../../../../src/storage/checkpoint/checkpoint.ts";
import { settled } from "../../../storage/simulated.ts";
import {
  entriesName,
  evictedAt,
  limits,
  localAt,
  nameAt,
  newBase,
  nowMs,
  oldBase,
  startTerm,
  writerIds,
} from "./term-fixture.ts";
import type { Given } from "./term-fixture.ts";

const dueMs = nowMs - limits.retiredMs;
const row = { name: nameAt(0), index: 20, atMs: dueMs };
const markerAt = (index: number, term: number, writer = writerIds.second) =>
  withMark(markerName({ index, term }), { writer, index });

async function start(given: Given, startedMs = dueMs) {
  const term = await startTerm(given);
  term.parts.journal.index = 80;
  const onScan = vi.fn(async (_: BucketScan): Promise<void> => undefined);
  return { ...term, onScan, deletion: new Deletion({ ...term.parts, startedMs, onScan }) };
}

describe("a scan", () => {
  test.each([
    [entriesName(11, 20), "needless"],
    [entriesName(11, 21), "kept"],
    [entriesName(11, 20, 2), "foreign"],
    [entriesName(81, 90), "foreign"],
    [withMark(entriesName(21, 30), { writer: writerIds.copy, index: 30 }), "foreign"],
    [baseName({ index: 19, term: 1 }, 0), "needless"],
    [baseName({ index: 20, term: 2 }, 0), "needless"],
    [baseName({ index: 21, term: 1 }, 0), "kept"],
    [baseName({ index: 95, term: 3 }, 0), "needless"],
    [baseName({ index: 95, term: 2 }, 0), "kept"],
    [baseName({ index: 101, term: 3 }, 0), "kept"],
    [baseName({ index: 102, term: 3 }, 0), "foreign"],
    [baseName({ index: 19, term: 4 }, 0), "foreign"],
    [markerAt(55, 2), "needless"],
    [markerAt(55, 1), "foreign"],
    [markerAt(5, 1, writerIds.copy), "foreign"],
    [nameAt(0, { index: 89 }), "kept"],
    [nameAt(0, { index: 90 }), "foreign"],
    ["probes/a", "needless"],
    ["segments/readme", "kept"],
  ])("finds that %s is %s", async (name, kind) => {
    const { parts, notes } = await start({ objects: [name, markerAt(70, 2)] });
    notes.startBase({ index: 95, term: 3 });
    const { needless, foreign } = await scanBucket(parts);
    expect({ needless, foreign }).toEqual({
      needless: kind === "needless" ? [name] : [],
      foreign: kind === "foreign" ? [name] : [],
    });
  });

  test("puts the end marker of a base before its parts", async () => {
    const objects = (["end", 0] as const).map((part) => baseName({ index: 5, term: 1 }, part));
    expect((await scanBucket((await start({ objects })).parts)).needless).toEqual(objects);
  });

  test("needs the whole journal until there is a base", async () => {
    const { parts } = await start({ state: { bases: [] }, objects: [entriesName(11, 20)] });
    expect(await scanBucket(parts)).toMatchObject({ needless: [], firstIndex: 11 });
  });

  test.each([
    [79, [{ first: 80, last: 84 }]],
    [80, []],
  ])("counts a hole after entry %i only if it was uploaded", async (last, holes) => {
    const { parts } = await start({ objects: [entriesName(21, last), entriesName(85, 86)] });
    expect((await scanBucket(parts)).plan.holes).toMatchObject(holes);
  });

  test.each(["under way", "recorded late", "failed"])(
    "judges an upload that is %s",
    async (how) => {
      const { parts, notes, plant, replica, segments } = await start({});
      const ref = localAt(0, { writer: notes.now.writers?.at(-1)?.id ?? "" });
      plant(ref.stored.name);
      if (how === "under way") parts.offloading.underWay.add(ref.stored.name);
      replica.change = async () => {
        await settled(1);
        parts.offloading.underWay.clear();
        if (how === "recorded late") segments.push(ref);
        return true;
      };
      expect((await scanBucket(parts)).needless).toEqual(how === "failed" ? [ref.stored.name] : []);
    },
  );
});

describe("a sweep", () => {
  test.each([
    [{}, false, 20],
    [{ index: 21 }, true, 20],
    [{ atMs: dueMs + 1 }, true, 19],
  ])("keeps a retired object for bases and readers: %j", async (fields, isKept, cleanIndex) => {
    const { deletion, has, state, replica } = await start({ retired: [{ ...row, ...fields }] });
    await deletion.round();
    expect([has(row.name), replica.state.bucket.retired.has(row.name)]).toEqual([isKept, isKept]);
    expect(state().cleanIndex).toBe(cleanIndex);
  });

  test.each([
    [row.name, 19],
    [entriesName(11, 20), 11],
    [baseName({ index: 5, term: 1 }, 0), 0],
    ["probes/a", 20],
  ])("still owes %s if the store keeps it", async (name, cleanIndex) => {
    const { deletion, bucket, state, replica } = await start({
      retired: [row, { ...row, name: nameAt(1) }],
      objects: [name],
    });
    bucket.remove = async () => {
      throw new KeptObjects(new BucketError("refused", "locked"), [`c/${name}`]);
    };
    await deletion.round();
    expect([...replica.state.bucket.retired.keys()]).toEqual(name === row.name ? [name] : []);
    expect(state().cleanIndex).toBe(cleanIndex);
  });

  test("records nothing if the deletion fails, and pauses after five tries", async () => {
    const { deletion, store, state, replica, clock, has } = await start({ retired: [row] });
    store.onRequest = ({ operation }) => (operation === "remove" ? "down" : "ok");
    for (let count = 1; count < 5; count += 1)
      await expect(deletion.round()).rejects.toThrow("down");
    await deletion.round();
    store.onRequest = undefined;
    await deletion.round();
    expect([replica.state.bucket.retired.size, state().cleanIndex, deletion.sweptIndex]).toEqual([
      1, 0, 0,
    ]);
    clock.advance(limits.retiredMs);
    await deletion.round();
    expect(has(row.name)).toBe(false);
  });

  test("deletes nothing beside a single foreign object", async () => {
    const { deletion, store, state } = await start({ retired: [row], objects: [markerAt(55, 1)] });
    await deletion.round();
    expect([store.counts.remove, state().cleanIndex, state().sweptMs]).toEqual([0, 0, nowMs]);
  });

  test.each([
    [80, 15],
    [12, 12],
  ])("cleans only what the journal has passed, up to entry %i", async (index, cleanIndex) => {
    const { deletion, parts, state } = await start({ objects: [entriesName(15, 30)] });
    parts.journal.index = index;
    await deletion.round();
    expect(state().cleanIndex).toBe(cleanIndex);
  });

  test.each([
    ["first", 30, 50, 0, false, 50],
    ["first", 30, 49, 0, true, 30],
    ["first", 30, 50, 1, true, 0],
    ["copy", 5, 50, 0, true, 0],
    ["former", 30, 50, 0, false, 50],
  ] as const)(
    "judges an orphan of the %s writer at %i, with a base at %i, %i ms early",
    async (who, index, floor, earlyMs, isKept, cleanIndex) => {
      const name = nameAt(0, { writer: writerIds[who], index });
      const { deletion, has, state } = await start(
        { objects: [name], state: { bases: [{ ...oldBase, index: floor }] } },
        dueMs + earlyMs,
      );
      await deletion.round();
      expect([has(name), state().cleanIndex]).toEqual([isKept, cleanIndex]);
    },
  );

  const version = { name: nameAt(0, { generation: 30 }), index: 40, atMs: dueMs };
  const baseAt = (index: number) => ({ objects: [baseName({ index, term: 1 }, 0)] });
  test.each<[string, Given, boolean]>([
    ["nothing needs it", {}, false],
    ["a base is just before it", baseAt(29), false],
    ["a base is at its start", baseAt(30), true],
    ["a base is at its end", baseAt(39), true],
    ["a base is just after it", baseAt(40), false],
    ["it's young", { retired: [{ ...version, atMs: dueMs + 1 }] }, true],
    ["its writer is forgotten", { notes: { writers: [] } }, true],
    ["the log has localMs", { settings: { localMs: 1 } }, true],
    ["the log has localBytes", { settings: { localBytes: 1 } }, true],
    ["the segment is evicted", { segments: [evictedAt(0, { generation: 40 })] }, true],
    ["it was uploaded again", { segments: [localAt(0, { generation: 30, index: 56 })] }, true],
  ])("judges a replaced version if %s", async (_, given, isKept) => {
    const { deletion, has, replica } = await start({
      retired: [version],
      segments: [localAt(0, { generation: 40 })],
      ...given,
    });
    await deletion.round();
    expect([has(version.name), replica.state.bucket.retired.has(version.name)]).toEqual([
      isKept,
      isKept,
    ]);
  });
});

describe("a leftover", () => {
  test.each([
    [[nameAt(0, { index: 55 }).replace("-1-", "-2-")], 0, "due"],
    [[nameAt(0, { index: 54 })], 0, "spare"],
    [[nameAt(0, { writer: writerIds.first })], 0, "spare"],
    [[], 1, "spare"],
    [[], 0, "due"],
  ])("with the duplicates %j and %i segments is %s", async (duplicates, count, fate) => {
    const { parts } = await start({ segments: [localAt(0)].slice(0, count) });
    const leftover = { name: nameAt(0), bytes: 1, isOwn: true, duplicates };
    expect(await orphanStatusOf(parts, leftover, { floor: 90, due: new Set() })).toBe(fate);
  });

  test("without a mark stays if any byte differs from its twin, or that is missing", async () => {
    const { parts, plant, store } = await start({});
    const leftover = { name: "a", bytes: 21, isOwn: false, duplicates: ["b"] };
    const fate = async () => orphanStatusOf(parts, leftover, { floor: 90, due: new Set("b") });
    plant("a", Buffer.alloc(17));
    expect(await fate()).toBe("unknown");
    for (let at = 0; at <= 17; at += 1) {
      plant("b", Buffer.alloc(17));
      store.flip("c/b", at);
      expect(await fate()).toBe(at < 17 ? "unknown" : "due");
    }
  });

  test.each([true, false])("has a twin of another size only if it's own: %s", (isOwn) => {
    const inventory = new Inventory();
    const [name, twin] = [nameAt(0), nameAt(0, { index: 1 })];
    inventory.add({ name, bytes: 5 });
    inventory.add({ name: twin, bytes: 6 });
    const known = [twin, nameAt(1), nameAt(0, { generation: 1 })];
    expect(withDuplicates([{ name, isOwn }], known, inventory)[0]?.duplicates).toEqual(
      isOwn ? [twin] : [],
    );
  });
});

describe("an expiry", () => {
  const segments = [evictedAt(0, { index: 19 }), evictedAt(1, { index: 20 })];
  const [before, after] = [[nameAt(0, { index: 19 })], [nameAt(1, { index: 20 })]];
  test.each<[number, BucketNotes, number[]]>([
    [1001, {}, [20, 60]],
    [1000, {}, [60]],
    [0, {}, []],
    [1000, { gapIndex: 60 }, [60]],
    [1000, { gapIndex: 61 }, [20, 60]],
    [1000, { missing: before }, [60]],
    [1000, { missing: after }, [20, 60]],
    [0, { damaged: after }, [20, 60]],
  ])("to %i ms, whose scan finds %j, keeps the bases %j", async (keepMs, found, kept) => {
    const { deletion, notes, onScan, state } = await start({
      notes: { keepMs },
      segments: "gapIndex" in found ? [] : segments,
    });
    onScan.mockImplementation(async () => notes.update(() => found));
    await deletion.expire({ trustsClock: false });
    expect(state().bases.map(({ index }) => index)).toEqual(kept);
  });

  test.each([
    [[0, 1000, 2000], 4000, false, 2],
    [[0, 1000, 2000], 4001, false, 1],
    [[0, 1000, 2000], 4001, true, 2],
    [[0, 9000, 2000], 3000, false, 2],
    [[0, 1500, 100], 2000, false, 0],
  ])(
    "of bases at %j doesn't believe a wrong clock at %i (%s)",
    (times, atMs, trustsClock, kept) => {
      const bases = times.map((ms, index) => ({ index, term: 1, atMs: ms }));
      expect(oldestNeeded({ limits, keepMs: 1000, trustsClock }, bases, atMs)?.index).toBe(kept);
    },
  );
});

describe("the time to keep", () => {
  const hourMs = 3_600_000;
  const votersOf = (...all: (number | undefined)[]) => all.map((keepMs) => ({ name: "n", keepMs }));
  test.each([
    [[1, 1], 0, 1],
    [[0, 0], 0, 0],
    [[1, 1], 1, 9],
    [[0.5, 0.5], 0, 9],
    [[2, 1], 0, 9],
  ])(
    "after the wishes %j, a day apart but for %i ms, is %i hours",
    async (wishes, earlyMs, hours) => {
      const { parts, clock, notes } = await start({ notes: { keepMs: 9 * hourMs } });
      for (const wish of wishes) {
        await new BackupRetention(parts).hear(votersOf(0, wish * hourMs));
        clock.advance(limits.loweringMs - earlyMs);
      }
      expect(notes.now.keepMs).toBe(hours * hourMs);
    },
  );

  test("forgets a lower value that was taken back", async () => {
    const { parts, notes } = await start({
      notes: { keepMs: 9, lowering: { keepMs: 0, sinceMs: 0 } },
    });
    await new BackupRetention(parts).hear(votersOf(9));
    expect(notes.now.lowering).toBeNull();
  });

  test.each([undefined, 1, 2e9])("isn't applied while a voter has %s", async (other) => {
    const { parts } = await start({});
    await expect(new BackupRetention(parts).apply(votersOf(1e9, other))).rejects.toMatchObject({
      code: "unsafe-change",
    });
  });

  test.each([
    [[0, 3000], 1000],
    [[0, 3001], 3001 + limits.baseMs],
    [[0], limits.baseMs],
  ])("starts from the bases at %j if no leader has noted it", async (times, keepMs) => {
    const { parts, notes } = await start({
      state: { bases: times.map((atMs) => ({ ...oldBase, atMs })) },
    });
    await new BackupRetention({ ...parts, ownKeepMs: 1000 }).start();
    await new BackupRetention(parts).start();
    expect(notes.now.keepMs).toBe(keepMs);
  });
});

test("an expiry looks for lost segments first, even if two bases stay", async () => {
  const { deletion, notes, onScan, state } = await start({
    notes: { keepMs: 1000 },
    segments: [evictedAt(0)],
    state: { bases: [oldBase, newBase, { ...newBase, index: 70, atMs: nowMs }] },
  });
  onScan.mockImplementation(async () => notes.update(() => ({ missing: [nameAt(0)] })));
  await deletion.expire({ trustsClock: true });
  expect([state().bases.length, deletion.heldBy]).toEqual([3, nameAt(0)]);
});

test.each([
  [0, true],
  [-1, false],
])(
  "a segment without a mark that ends %i ms after a base may be in the backup: %s",
  async (laterMs, is) => {
    const { parts } = await start({});
    const { stored, ...ref } = localAt(0);
    const unmarked = { ...stored, name: "a", lastMs: oldBase.atMs + laterMs };
    expect(mayBeInBackup(parts.replica, { ...ref, stored: unmarked })).toBe(is);
    expect(mayBeInBackup(parts.replica, ref)).toBe(true);
  },
);
