/** Reading by key: the stream has every matching record once, however it is cut into reads. */
import { describe, expect, test } from "vitest";

import type { KeyMatch } from "../../../../src/common/api/keys/keys.ts";
import { matcherOf } from "../../../../src/common/api/keys/record-match.ts";
import { holeOf } from "../../../../src/common/holes.ts";
import { cutOut, decodeBatch, encodeRecords, rawKeyOf } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { MatchReader } from "../../../../src/service/keys/match-reader.ts";

const batchCount = 10;
const endOffset = 1000;

/** A log whose records have the key `wanted` at some offsets, and `other` elsewhere. */
function batchesOf(wanted: readonly number[]): RecordBatch[] {
  return Array.from({ length: endOffset / batchCount }, (_, at) => {
    const offset = at * batchCount;
    const contents = Array.from({ length: batchCount }, (_none, ordinal) => ({
      key: wanted.includes(offset + ordinal) ? "wanted" : "other",
      value: Buffer.alloc(20),
    }));
    return { offset, count: batchCount, timestampMs: 1, records: encodeRecords(contents) };
  });
}

interface World {
  readonly reader: MatchReader;
  /** Offsets at which the log was read. */
  readonly reads: number[];
  /** Everything before it has been trimmed. */
  startOffset: number;
}

/**
 * @param indexedTo Where the index ends.
 * @param findMax The index looks at this many offsets at a time.
 * @param alsoFound Further offsets that the index returns, as for two long keys that look alike.
 */
function readerOf(
  wanted: readonly number[],
  {
    match = { key: "wanted" },
    indexedTo = endOffset,
    findMax = endOffset,
    alsoFound = [],
  }: {
    readonly match?: KeyMatch;
    readonly indexedTo?: number;
    readonly findMax?: number;
    readonly alsoFound?: readonly number[];
  } = {},
): World {
  const batches = batchesOf(wanted);
  const reads: number[] = [];
  const indexed = [...wanted, ...alsoFound].sort((one, other) => one - other);
  const index = {
    to: indexedTo,
    find: async (_match: KeyMatch, from: number) => {
      const to = Math.min(indexedTo, from + findMax);
      return { offsets: indexed.filter((offset) => offset >= from && offset < to), to };
    },
  };
  const world: World = {
    reads,
    startOffset: 0,
    reader: new MatchReader({
      match,
      index: async () => index,
      lane: { take: () => undefined },
      read: async (offset) => {
        reads.push(offset);
        if (offset < world.startOffset) return undefined;
        const found = batches.find((batch) => batch.offset + batch.count > offset);
        const rest = found && cutOut(found, offset, endOffset);
        return rest === undefined ? [] : [rest];
      },
    }),
  };
  return world;
}

/** The offsets of all records that the reader returns, up to the end of the log. */
async function offsetsFrom({ reader }: World, from: number, bytesMax: number): Promise<number[]> {
  const found: number[] = [];
  for (let next = from; next < endOffset;) {
    const batches = (await reader.next(next, bytesMax)) ?? [];
    for (const batch of batches) {
      if (batch.count > 0) for (const { offset } of decodeBatch(batch)) found.push(offset);
    }
    const progress = batches.at(-1);
    expect(progress?.count).toBe(0);
    expect(progress?.offset).toBeGreaterThan(next);
    next = progress?.offset ?? endOffset;
  }
  return found;
}

const sparse = Array.from({ length: 30 }, (_, at) => at * 33 + 5);
const dense = Array.from({ length: 300 }, (_, at) => at * 3);

describe("reading by key", () => {
  test.each([
    ["sparse", sparse],
    ["dense", dense],
  ])(
    "returns every match once if they are %s, whatever fits into a read",
    async (_name, wanted) => {
      for (const bytesMax of [1, 100, 1_000_000]) {
        for (const limits of [{}, { findMax: 150 }, { indexedTo: 505 }, { indexedTo: 0 }]) {
          const world = readerOf(wanted, limits);
          expect(await offsetsFrom(world, 0, bytesMax)).toEqual(wanted);
        }
      }
    },
  );

  test("reads only the records that the index names, and drops those with another key", async () => {
    const world = readerOf(sparse, { match: { keyPrefix: "want" }, alsoFound: [7, 510] });
    expect(await offsetsFrom(world, 0, 1_000_000)).toEqual(sparse);
    // One of the two others is in a batch that is read anyway.
    expect(world.reads).toHaveLength(sparse.length + 1);
  });

  test("returns nothing if the records were trimmed, and goes on after them", async () => {
    const world = readerOf(sparse);
    world.startOffset = 300;
    expect(await world.reader.next(0, 1_000_000)).toBeUndefined();
    expect(await offsetsFrom(world, 300, 1_000_000)).toEqual(
      sparse.filter((offset) => offset >= 300),
    );
  });
});

test("keys and prefixes are compared as text, whatever the script", () => {
  const texts = ["", "a", "m", "mü", "müller/", "müller/7", "日", "日本", "👍", "👍🏽"];
  for (const wanted of texts) {
    const [isKey, hasPrefix] = [matcherOf({ key: wanted }), matcherOf({ keyPrefix: wanted })];
    const found = texts.map((key) => [isKey(rawKeyOf(key)), hasPrefix(rawKeyOf(key))]);
    expect(found, wanted).toEqual(texts.map((key) => [key === wanted, key.startsWith(wanted)]));
  }
});

test("a scan crosses a hole without work for its offsets", async () => {
  const far = 4_000_000_000;
  const records = encodeRecords([{ key: "wanted", value: Buffer.alloc(1) }]);
  const found = { offset: far, count: 1, timestampMs: 1, records };
  let work = 0;
  const reader = new MatchReader({
    match: { key: "wanted" },
    index: async () => undefined,
    read: async () => [holeOf(0, far, 1), found],
    lane: { take: (units) => void (work += units) },
  });
  expect(await reader.next(0, 1000)).toMatchObject([found, { offset: far + 1, count: 0 }]);
  expect(work).toBeLessThan(10);
});

test.each([
  ["one batch for each append", false, 90],
  ["one batch for all appends, if it accepts that", true, 1],
])("a reader with gaps gets %s", async (_, merges, count) => {
  const appends = batchesOf(dense).map((batch) => ({ ...batch, timestampMs: batch.offset }));
  const reader = new MatchReader({
    match: { key: "wanted", gaps: true },
    merges,
    index: async () => undefined,
    read: async () => appends.slice(0, 90),
    lane: { take: () => undefined },
  });
  const batches = (await reader.next(0, Infinity))?.slice(0, -1) ?? [];
  const records = batches.flatMap((batch) => [...decodeBatch(batch)]);
  expect(records.map(({ offset, timestampMs }) => [offset, timestampMs])).toEqual(
    dense.map((offset) => [offset, offset - (offset % batchCount)]),
  );
  expect(batches).toHaveLength(count);
  expect(batches.some(({ timeDeltas }) => timeDeltas !== undefined)).toBe(merges);
});
