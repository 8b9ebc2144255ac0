/** Followers of keys that share one stream of a log, with a clock that the test controls. */
import { expect, onTestFinished, test } from "vitest";

import { endOffsetOf } from "../../../../src/common/api/gapped-batch.ts";
import type { KeyMatch } from "../../../../src/common/api/keys/keys.ts";
import { matcherOf } from "../../../../src/common/api/keys/record-match.ts";
import { rawKeyOf, offsetOf } from "../../../../src/common/record.ts";
import { batchesOf, Tails } from "../../../../src/service/records/tails.ts";
import type { Delivery } from "../../../../src/service/records/tails.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { HolesInLog } from "../../../support/holes-in-log.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { ManualClock, turns } from "../../client/manual-clock.ts";

class Reader {
  readonly offsets: number[] = [];
  readonly gone = new AbortController();
  next = 0;
  end: unknown;
  #stall: Promise<void> | undefined;
  resume = (): void => undefined;

  stall(): void {
    this.resume();
    this.#stall = new Promise((resolve) => (this.resume = resolve));
  }

  async read(deliveries: AsyncIterable<Delivery>): Promise<void> {
    for await (const delivery of deliveries) {
      for (const batch of batchesOf(delivery)) {
        if (batch.offset < this.next) throw new Error("the reader was sent back");
        this.offsets.push(...upTo(batch.count).map((at) => offsetOf(batch, at)));
        this.next = endOffsetOf(batch);
      }
      await this.#stall;
    }
  }
}

const upTo = (end: number): number[] => Array.from({ length: end }, (_, at) => at);

/** Starts followers of the key k, and appends the record after which they share the tail. */
async function world(count: number, log = new MemoryLog()) {
  const clock = new ManualClock();
  log.progressClock = clock;
  const tails = new Tails(clock, { take: async () => Promise.resolve() });
  const follow = (match: KeyMatch = { key: "k" }, purgeCount?: number): Reader => {
    const reader = new Reader();
    const terms = { follow: true, signal: reader.gone.signal, match, purgeCount };
    reader.read(tails.stream({}, log, { from: { kind: "earliest" }, ...terms })).then(
      () => (reader.end = "done"),
      (error: unknown) => (reader.end = error),
    );
    onTestFinished(() => reader.gone.abort());
    return reader;
  };
  const add = (...keys: string[]): void =>
    log.add(...keys.map((key) => ({ key, value: Buffer.from("v") })));
  const append = async (...keys: string[]): Promise<void> => {
    add(...keys);
    await turns();
  };
  const first = follow();
  const others = upTo(count - 1).map(() => follow());
  await append("k");
  return { log, clock, follow, add, append, first, others, readers: [first, ...others] };
}

test("an append is read once, and wakes only the followers of its key", async () => {
  const { log, follow, append, readers } = await world(20);
  const other = follow({ key: "other" });
  await append("other");
  log.batchesRead = 0;
  await append("other");
  expect([log.batchesRead, log.openStreams, other.offsets]).toEqual([1, 1, [1, 2]]);
  for (const { next } of readers) expect(next).toBe(1);
});

test("many followers hear of their progress in turns, and don't delay a prefix", async () => {
  const { clock, follow, append, readers } = await world(500);
  const table = follow({ keyPrefix: "k" });
  await turns();
  await append("other");
  await clock.advance(1000);
  expect([readers.filter(({ next }) => next === 2).length, table.next]).toEqual([400, 2]);
  await append("other");
  await clock.advance(1000);
  expect(readers.filter(({ next }) => next === 1)).toEqual([]);
  await clock.advance(1000);
  expect([readers.every(({ next }) => next === 3), clock.timerCount]).toEqual([true, 0]);
});

test("a follower that is behind delays nobody, and catches up alone", async () => {
  const { log, add, append, first, others } = await world(8);
  first.stall();
  for (let count = 0; count < 30; count += 1) {
    for (let nth = 0; nth < 9; nth += 1) add("k");
    await append("k");
  }
  for (const { offsets } of others) expect(offsets).toEqual(upTo(301));
  first.resume();
  await turns();
  expect([first.offsets, log.openStreams]).toEqual([upTo(301), 2]);
});

test.each(["unknown-log", "data-damaged"] as const)("%s ends all followers", async (code) => {
  const { log, clock, append, readers } = await world(8);
  log.streamFailure = code;
  log.failStreamsAt = 3;
  for (const key of ["k", "other", "k"]) await append(key);
  for (const one of readers) expect(one).toMatchObject({ offsets: [0, 1], next: 3, end: { code } });
  expect([log.openStreams, clock.timerCount]).toEqual([0, 0]);
});

test("a table leaves a tail that meets a hole, and checks its own purgeCount", async () => {
  const log = new MemoryLog();
  const holes = new HolesInLog(log);
  const { follow, append, first } = await world(8, log);
  const table = follow({ keyPrefix: "k" }, 0);
  await turns();
  holes.purgeCount = 1;
  holes.add(3, "a");
  await append("k");
  expect([table.end, first.offsets]).toMatchObject([{ code: "tombstones-purged" }, [0, 5]]);
});

test.each([1, 2, 3])(
  "followers that come and stall get each match once (seed %i)",
  async (seed) => {
    const random = new SeededRandom(seed);
    const below = (end: number): number => Math.floor(random.next() * end);
    const anyKey = (): string => ["a", "ab", "abc", "b", "é", "éa"][below(6)] ?? "";
    const { log, clock, follow, add, append, readers } = await world(8);
    const matches = new Map<Reader, KeyMatch>();
    for (let step = 0; step < 300; step += 1) {
      const reader = readers[below(readers.length)];
      const action = below(20);
      if (action < 3) {
        const keys = below(2) === 0 ? { key: anyKey() } : { keyPrefix: anyKey().slice(below(2)) };
        const match = { ...keys, ...(below(2) === 0 && { gaps: true as const }) };
        const added = follow(match);
        matches.set(added, match);
        readers.push(added);
      } else if (action === 3) reader?.stall();
      else if (action < 7) reader?.resume();
      else if (action < 9) await clock.advance(500);
      else if (action < 14) add(anyKey());
      else await append(...upTo(1 + below(6)).map(anyKey));
    }
    for (const reader of readers) reader.resume();
    await clock.advance(1000);
    for (const [{ offsets }, match] of matches) {
      const wanted = log.records.filter(({ key = "" }) => matcherOf(match)(rawKeyOf(key)));
      expect(offsets).toEqual(wanted.map(({ offset }) => offset));
    }
    for (const { gone } of readers) gone.abort();
    await turns();
    expect(new Set(readers.map(({ end }) => end))).toEqual(new Set(["done"]));
    expect([log.openStreams, clock.timerCount]).toEqual([0, 0]);
  },
);
