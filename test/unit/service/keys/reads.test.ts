/** Reads by key through a real index: after a trim, and in the largest batches. */
import { describe, expect, onTestFinished, test } from "vitest";

import type { KeyMatch } from "../../../../src/common/api/keys/keys.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { cutOut, encodeRecords } from "../../../../src/common/record.ts";
import type { RecordBatch } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { MatchReader } from "../../../../src/service/keys/match-reader.ts";
import { KeyIndex } from "../../../../src/storage/keys/key-index.ts";
import { sharedParts } from "../../storage/keys/index-parts.ts";
import { quickDisk } from "../../storage/simulated.ts";

const value = Buffer.alloc(0);

class Log {
  readonly generation = 0;
  readonly segments = [];
  startOffset = 0;
  endOffset = 0;
  readCount = 0;
  readonly #batches: RecordBatch[] = [];

  append(keys: readonly string[]): RecordBatch {
    const records = encodeRecords(keys.map((key) => ({ key, value })));
    const batch = { offset: this.endOffset, count: keys.length, timestampMs: 1, records };
    this.#batches.push(batch);
    this.endOffset += batch.count;
    return batch;
  }

  async read(offset: number): Promise<RecordBatch[]> {
    this.readCount += 1;
    return this.#batches.flatMap((batch) => cutOut(batch, offset, Infinity) ?? []);
  }
}

async function indexOf(log: Log, recentMax = 32 * 1024): Promise<KeyIndex> {
  const parts = { ...sharedParts(quickDisk()), directory: "keys" };
  const onFault = (error: Error): void => expect.unreachable(error.message);
  const index = await KeyIndex.open({ ...parts, log, recentMax, onFault });
  onTestFinished(async () => index.close());
  return index;
}

function readerOf(log: Log, index: KeyIndex, match: KeyMatch): MatchReader {
  return new MatchReader({
    match,
    index: async () => index,
    read: async (offset) => (offset < log.startOffset ? undefined : log.read(offset)),
    lane: new WorkBudget(systemClock).lane("reads"),
  });
}

/** Calls `found` with each matching offset. @returns False if the reader reports a trim. */
async function readAll(
  log: Log,
  reader: MatchReader,
  from: number,
  found: (offset: number) => void,
): Promise<boolean> {
  for (let next = from; next < log.endOffset;) {
    const batches = await reader.next(next, 1024);
    if (batches === undefined) return false;
    for (const { offset, count } of batches) {
      for (next = offset; next < offset + count; next += 1) found(next);
    }
  }
  return true;
}

/** The largest rise of `count` in one turn of the event loop, while `work` runs. */
async function mostInATurn(count: () => number, work: () => Promise<unknown>): Promise<number> {
  let [most, before] = [0, count()];
  const look = (): void => {
    [most, before] = [Math.max(most, count() - before), count()];
    pending = setImmediate(look);
  };
  let pending = setImmediate(look);
  await work();
  clearImmediate(pending);
  return Math.max(most, count() - before);
}

const others = (count: number): string[] => Array.from({ length: count }, () => "other");

describe.each([{ key: "mine" }, { keyPrefix: "mi" }])("a read of %j", (match) => {
  test("returns every match or reports the trim, wherever the trim comes", async () => {
    const mine = [3, 25, 26, 47, 90];
    for (let from = 0; from < 100; from += 13) {
      for (let startOffset = 0; startOffset <= 100; startOffset += 5) {
        const log = new Log();
        const index = await indexOf(log, 30);
        for (let at = 0; at < 100; at += 10) {
          log.append(others(10).map((key, nth) => (mine.includes(at + nth) ? "mine" : key)));
        }
        await index.catchUp();
        log.startOffset = startOffset;
        // With its next file, the index drops the files of trimmed records.
        log.append(others(30));
        await index.catchUp();
        await index.write();
        const found: number[] = [];
        const isWhole = await readAll(log, readerOf(log, index, match), from, (offset) => {
          found.push(offset);
        });
        const wanted = mine.filter((offset) => offset >= from);
        expect(found).toEqual(isWhole ? wanted : []);
        if (from >= startOffset) expect(isWhole).toBe(true);
      }
    }
  });

  test("reports a trim of records that were never indexed", async () => {
    const log = new Log();
    log.append(["mine", ...others(20)]);
    log.append(others(20));
    log.startOffset = 21;
    const index = await indexOf(log);
    await index.catchUp();
    expect(await readerOf(log, index, match).next(0, 1024)).toBeUndefined();
  });

  test.each([1, 50])(
    "passes trimmed records that don't match, before %i that do",
    async (count) => {
      const log = new Log();
      const index = await indexOf(log);
      index.add(log.append(others(20)));
      index.add(log.append(others(count).fill("mine")));
      log.startOffset = 20;
      const found: number[] = [];
      const reader = readerOf(log, index, match);
      expect(await readAll(log, reader, 5, (offset) => found.push(offset))).toBe(true);
      expect(found).toHaveLength(count);
    },
  );

  test.each([2, 100])("reads a large batch in many turns, if 1 in %i matches", async (every) => {
    const log = new Log();
    log.append(others(60_000).map((key, nth) => (nth % every === 0 ? "mine" : key)));
    const index = await indexOf(log);
    await index.catchUp();
    log.readCount = 0;
    let [count, last] = [0, 0];
    const most = await mostInATurn(
      () => last,
      async () =>
        readAll(log, readerOf(log, index, match), 0, (offset) => {
          [count, last] = [count + 1, offset];
        }),
    );
    expect(count).toBe(60_000 / every);
    expect(most).toBeLessThan(20_000);
    expect(log.readCount).toBeLessThanOrEqual(8);
  });
});

test.each([1, 100])("100 000 keys in %i batches are indexed in many turns", async (batchCount) => {
  const log = new Log();
  const index = await indexOf(log);
  const batches = others(batchCount).map((_, at) =>
    log.append(others(100_000 / batchCount).map((_key, nth) => `${String(at)}-${String(nth)}`)),
  );
  const most = await mostInATurn(
    () => index.to,
    async () => {
      for (const batch of batches) index.add(batch);
      await index.catchUp();
    },
  );
  expect(index.to).toBe(100_000);
  expect(most).toBeLessThan(20_000);
  expect((await index.find({ key: "0-777" }, 0)).offsets).toEqual([777]);
});
