/** A read never counts as complete if a trim, a purge or a rewrite has removed records from it. */
import { describe, expect, test, vi } from "vitest";

import { holeOf } from "../../../../../src/common/holes.ts";
import { decodeBatch, encodeRecords } from "../../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../../src/common/record.ts";
import type { StreamRequest } from "../../../../../src/service/api.ts";
import { ReaderMemory } from "../../../../../src/service/readers/reader-memory.ts";
import { readKey } from "../../../../../src/service/keys/read.ts";
import { MatchReader } from "../../../../../src/service/keys/match-reader.ts";
import { newestOffsets } from "../../../../../src/service/keys/newest-of-key.ts";
import { searchPage, streamTo } from "../../../../../src/service/keys/search.ts";
import { batchesOf, Tails } from "../../../../../src/service/records/tails.ts";
import { offsetTrimmed } from "../../../../../src/storage/commit-log/trimmed.ts";
import type { KeyIndex } from "../../../../../src/storage/keys/key-index.ts";
import { turns } from "../../../client/manual-clock.ts";
import { full, place, recordsOf, scriptedLeader } from "./scripted-leader.ts";
import type { Scene } from "./scripted-leader.ts";

const at = (offset: number) => ({ kind: "offset", offset }) as const;
const earliest = { kind: "earliest" } as const;
const request = { from: at(7), follow: false, limit: 99, bytesMax: 9999 };
const batchAt = (offset: number, keys = "k") => ({
  ...place,
  offset,
  count: keys.length,
  records: recordsOf(keys),
});

async function offsetsOf(batches: AsyncIterable<RecordBatch> | RecordBatch[]): Promise<number[]> {
  const found: number[] = [];
  for await (const batch of batches)
    for (const { offset } of decodeBatch(batch)) found.push(offset);
  return found;
}

const page = async ({ log }: Scene, terms: Partial<StreamRequest> = {}) =>
  (await log.list({ ...request, ...terms })).records.map(({ offset }) => offset);
const stream: typeof page = async ({ log }, terms) =>
  offsetsOf(log.stream({ ...request, ...terms }));

/** Makes a change while the record at this offset is being read. */
function during({ stored }: Scene, when: number, change: () => unknown): void {
  stored.read.mockImplementation(async (offset) => {
    await turns();
    if (offset === when) change();
    if (offset < stored.startOffset) throw offsetTrimmed(offset, stored.startOffset);
    return [batchAt(offset)];
  });
}

describe.each(Object.entries({ page, stream }))("a %s", (kind, read) => {
  test.each([
    [0, 9, true],
    [1, 8, true],
    [1, 9, false],
  ])("outlasts purge %i up to %i at offset 8: %s", async (purgeCount, purgedOffset, isWhole) => {
    const scene = scriptedLeader();
    during(scene, 8, () => Object.assign(scene.compaction, { purgeCount, purgedOffset }));
    const end = await read(scene, { purgeCount: 0 }).catch((error: unknown) => error);
    expect(end).toMatchObject(isWhole ? [7, 8, 9] : { code: "tombstones-purged" });
  });

  test("needs the purges that its reader knows of", async () => {
    const scene = scriptedLeader();
    scene.replica.confirm.mockImplementation(async () => (scene.compaction.purgeCount = 1));
    expect(await read(scene, { purgeCount: 1 })).toEqual([7, 8, 9]);
    await expect(read(scene, { purgeCount: 2 })).rejects.toMatchObject({
      code: "tombstones-purged",
    });
  });

  test("skips trimmed records only before its first one", async () => {
    const trimmedAt = async (when: number, from: StreamRequest["from"]) => {
      const scene = scriptedLeader();
      during(scene, when, () => (scene.stored.startOffset = 8));
      return read(scene, { from }).catch((error: unknown) => error);
    };
    const trimmed = { code: "offset-trimmed" };
    expect(await trimmedAt(0, earliest)).toEqual([8, 9]);
    expect(await trimmedAt(1, earliest)).toMatchObject(kind === "page" ? [0] : trimmed);
    expect(await trimmedAt(7, at(7))).toMatchObject(trimmed);
  });

  test.each([1, 2, 3])("has the last offset after a hole of %i", async (count) => {
    const scene = scriptedLeader();
    scene.stored.read.mockResolvedValueOnce([holeOf(7, count, 1)]);
    expect(await read(scene)).toEqual(count === 1 ? [8, 9] : [9]);
  });

  test.each(["unknown-log", "cannot-confirm", "overloaded"])(
    "ends with %s in its middle",
    async (code) => {
      const scene = scriptedLeader();
      const { replica } = scene;
      during(scene, 7, () => {
        replica.areTablesBehind = code === "cannot-confirm";
        if (code !== "overloaded") replica.logs.has = () => false;
        else
          replica.outvotedMembers.check.mockImplementation(() => {
            throw full;
          });
      });
      await expect(read(scene)).rejects.toMatchObject({ code });
    },
  );
});

test.each([0, 1])("a stream reads beyond its end only after a rewrite: %i", async (generation) => {
  const scene = scriptedLeader();
  during(scene, 8, () => Object.assign(scene.stored, { generation, endOffset: 11 }));
  expect((await stream(scene)).at(-1)).toBe(9 + generation);
});

test.each([
  { purgeCount: 0 },
  { match: { key: "k" } },
  { match: { key: "k", last: 1 }, follow: true },
])("a stream with %j reads nothing before it's confirmed", async (terms) => {
  const scene = scriptedLeader();
  scene.replica.confirm.mockImplementation(async () =>
    turns().then(async () => Promise.reject(full)),
  );
  await expect(stream(scene, terms)).rejects.toBe(full);
  expect(scene.stored.read).not.toHaveBeenCalled();
});

test.each([
  [64, 1, 64],
  [65, 1, 64],
  [2, 9000, 1],
])("of a key's %i records with %i bytes, one answer has %i", async (endOffset, bytes, count) => {
  const { stored, log } = scriptedLeader();
  const records = encodeRecords([{ key: "k", value: Buffer.alloc(bytes) }]);
  stored.endOffset = endOffset;
  stored.read.mockImplementation(async (offset) => [{ ...place, offset, records }]);
  const { batches, isWhole } = await readKey(log, { key: "k" }, {});
  expect([batches.length, isWhole]).toEqual([count, count === endOffset]);
});

describe("a key with few records", () => {
  /** The look-up finds two records, and a stream would find all ten. */
  function few() {
    const scene = scriptedLeader();
    scene.index.newest.mockImplementation(async (_, count) => [2, 5].slice(-count));
    return { ...scene, streamed: vi.spyOn(scene.log, "stream") };
  }

  test.each([
    [undefined, [2, 5]],
    [1, [5]],
  ])("needs no stream (last: %s)", async (last, offsets) => {
    const { log, stored, streamed } = few();
    stored.read.mockImplementation(async (offset) => [batchAt(offset, "kx")]);
    const batches = offsets.map((offset) => batchAt(offset));
    expect(await readKey(log, { key: "k", last }, {})).toEqual({ batches, isWhole: true });
    expect(streamed).not.toHaveBeenCalled();
  });

  test("is looked up to the confirmed end", async () => {
    const { log, stored, replica, index } = few();
    replica.confirm.mockImplementation(async () => turns().then(() => (stored.endOffset = 12)));
    await readKey(log, { key: "k", last: 1 }, {});
    expect(index.newest).toHaveBeenCalledWith("k", 1, { from: 0, to: 12 });
  });

  test("isn't whole if it's too large", async () => {
    const { log, stored } = few();
    const records = encodeRecords([{ key: "k", value: Buffer.alloc(9000) }]);
    stored.read.mockImplementation(async (offset) => [{ ...place, offset, records }]);
    const { batches, isWhole } = await readKey(log, { key: "k" }, {});
    expect([batches.length, isWhole]).toEqual([1, false]);
  });

  test("waits for a place in the readers' memory", async () => {
    const { log, stored, parts } = few();
    const how = { signal: new AbortController().signal, readers: new ReaderMemory(parts.clock, 1) };
    let go = () => {};
    const held = new Promise<void>((resolve) => (go = resolve));
    stored.read.mockImplementation(async (offset) => held.then(() => [batchAt(offset)]));
    const both = [1, 2].map(async () => readKey(log, { key: "k" }, how));
    await turns();
    expect(stored.read).toHaveBeenCalledOnce();
    go();
    expect(await Promise.all(both)).toMatchObject([{ isWhole: true }, { isWhole: true }]);
  });

  test("ends its response early if the disk is slow", async () => {
    const { log, stored, index } = few();
    index.newest.mockResolvedValue(undefined);
    const clock = { now: () => 200 * stored.read.mock.calls.length };
    const { batches, isWhole } = await readKey(log, { key: "k" }, {}, clock);
    expect([batches.length, isWhole]).toEqual([2, false]);
  });

  test("leaves evicted records to the client's consumer", async () => {
    const { log, stored } = few();
    Object.assign(stored.evicted, { at: () => ({}) });
    expect(await readKey(log, { key: "k" }, {})).toEqual({ batches: [], isWhole: false });
    expect(stored.read).not.toHaveBeenCalled();
  });

  test.each<[string, (scene: Scene) => unknown]>([
    ["an index that lags", ({ index }) => index.newest.mockResolvedValue(undefined)],
    ["a long history", ({ index }) => index.newest.mockResolvedValue([...Array(9).keys()])],
    ["a hole", ({ stored }) => stored.read.mockResolvedValueOnce([holeOf(2, 1, 1)])],
    ["another key", ({ stored }) => stored.read.mockResolvedValueOnce([batchAt(2, "x")])],
    ["an error", ({ stored }) => stored.read.mockRejectedValueOnce(full)],
    ["a trim", (scene) => during(scene, 5, () => (scene.stored.startOffset = 3))],
    ["a rewrite", (scene) => during(scene, 5, () => (scene.stored.generation = 1))],
    [
      "a snapshot",
      (scene) => during(scene, 5, () => (scene.replica.logs.at = () => ({ ...scene.stored }))),
    ],
  ])("leaves %s to a stream, which isn't confirmed again", async (_, prepare) => {
    const scene = few();
    prepare(scene);
    const { batches } = await readKey(scene.log, { key: "k" }, {});
    expect(batches).toHaveLength(10 - scene.stored.startOffset);
    expect(scene.replica.confirm).toHaveBeenCalledOnce();
  });
});

test.each([6, 7, 8, 9, 10, 11])(
  "a search from 7 ends before %i, even within a batch",
  async (to) => {
    const { stored, log, parts, replica } = scriptedLeader();
    stored.read.mockResolvedValue([batchAt(7, "kkk")]);
    const offsets = [7, 8, 9].filter((offset) => offset < to);
    expect(await offsetsOf(streamTo(log, request, to))).toEqual(offsets);
    const asked = { ...request, match: { contains: "v" }, to: at(to) };
    const found = await searchPage(log, asked, { ...parts, lane: replica.budget.lane("reads") });
    expect(found).toMatchObject({
      records: offsets.map((offset) => ({ offset })),
      next: 7 + offsets.length,
      cutAt: to > 10 ? undefined : to,
    });
  },
);

test("a search whose page is full goes on if the log has grown meanwhile", async () => {
  const scene = scriptedLeader();
  during(scene, 9, () => Object.assign(scene.stored, { generation: 1, endOffset: 11 }));
  const parts = { ...scene.parts, lane: scene.replica.budget.lane("reads") };
  expect(await searchPage(scene.log, { ...request, limit: 3, to: undefined }, parts)).toMatchObject(
    { next: 10, range: { to: 11 } },
  );
});

test.each([1, 2, 5, 2000])("a reader finds each match once in batches of %i", async (size) => {
  const offsets = [0, 1, 2, 4, 5, 9, 10, 11, 12, 13, 1023, 1024, 1025, 1989, 1990, 1999];
  const keys = Array.from({ length: 2000 }, (_, nth) => (offsets.includes(nth) ? "k" : "x")).join(
    "",
  );
  const find = async (_: unknown, from: number) => ({
    offsets: offsets.filter((one) => one >= from && one < 1990),
    to: 1990,
  });
  const reader = new MatchReader({
    match: { key: "k" },
    lane: { take: () => undefined },
    index: async () => ({ to: 1990, find }),
    read: async (from) => [batchAt(from, keys.slice(from, from - (from % size) + size))],
  });
  const found: RecordBatch[] = [];
  for (let next = 0; next < 2000 && found.length < 99; next = found.at(-1)?.offset ?? NaN)
    found.push(...((await reader.next(next, 9999)) ?? []));
  expect(await offsetsOf(found)).toEqual(offsets);
});

test.each([
  [
    [7, 8],
    [7, 8],
  ],
  [[8], full],
])("of two newest records, %j after damage give %s", async (found, end) => {
  const index = {
    to: 5,
    isStuck: true,
    reach: vi.fn().mockRejectedValue(full),
    newest: async () => found,
  } as unknown as KeyIndex;
  const wait = { clock: scriptedLeader().parts.clock, timeoutMs: 1, later: async () => index };
  const newest = newestOffsets(index, { key: "k", last: 2 }, { from: 0, to: 10 }, wait);
  expect(await newest.catch((error: unknown) => error)).toStrictEqual(end);
});

test("a reader doesn't pass a match that is trimmed between two reads", async () => {
  const reader = new MatchReader({
    match: { key: "k" },
    lane: { take: () => undefined },
    index: async () => ({ to: 99, find: async () => ({ offsets: [1, 5], to: 99 }) }),
    read: async (from) => (from === 1 ? [batchAt(1)] : undefined),
  });
  expect(await reader.next(0, 9999)).toMatchObject([{ offset: 1 }, { offset: 5, count: 0 }]);
  expect(await reader.next(5, 9999)).toBeUndefined();
});

test.each([2, 3, 4, 5, 6])(
  "a follower that joins the round from 1 to 5 at %i gets each record once",
  async (ahead) => {
    const { log, stored, parts } = scriptedLeader();
    stored.endOffset = 1;
    const own = [batchAt(0), batchAt(0, "k".repeat(ahead))];
    const opened = vi.spyOn(log, "stream").mockImplementation(async function* ({ consistency }) {
      if (consistency !== "local") {
        yield* own.splice(0, 1);
        return;
      }
      await turns();
      yield* [batchAt(1, "kk"), batchAt(3, "kk")];
      throw full;
    });
    const tails = new Tails(parts.clock, { take: () => undefined });
    const found: RecordBatch[][] = [[], []];
    const ends = await Promise.allSettled(
      found.map(async (batches) => {
        for await (const one of tails.stream({}, log, { from: earliest, follow: true }))
          batches.push(...batchesOf(one));
      }),
    );
    const round = [0, 1, 2, 3, 4];
    expect(await Promise.all(found.map(offsetsOf))).toEqual([
      round,
      ahead > 5 ? [...round, 5] : round,
    ]);
    // The tail's error doesn't concern a follower that is beyond it.
    expect([ends[1]?.status, opened.mock.lastCall?.[0].from]).toEqual(
      ahead > 5 ? ["fulfilled", at(6)] : ["rejected", at(1)],
    );
  },
);

test.each([-1, 0.5])("a range can't start at %d", async (offset) => {
  await expect(page(scriptedLeader(), { from: at(offset) })).rejects.toMatchObject({
    code: "invalid-request",
  });
});
