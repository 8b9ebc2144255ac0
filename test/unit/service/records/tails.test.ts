/** Readers that share the end of a log, with a clock that the test controls. */
import { expect, onTestFinished, test } from "vitest";

import { WorkBudget } from "../../../../src/common/work-budget.ts";
import type { Steps } from "../../../../src/common/work-budget.ts";
import type { StreamRequest } from "../../../../src/service/api.ts";
import { batchesOf, Round, Tails } from "../../../../src/service/records/tails.ts";
import type { Delivery } from "../../../../src/service/records/tails.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { HolesInLog } from "../../../support/holes-in-log.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { ManualClock, turns } from "../../client/manual-clock.ts";

class Reader {
  readonly got: Delivery[] = [];
  readonly gone = new AbortController();
  end: unknown;
  #stall: Promise<void> | undefined;
  resume = (): void => undefined;

  get offsets(): number[] {
    return this.got
      .flatMap(batchesOf)
      .flatMap(({ offset, count }) => Array.from({ length: count }, (_, at) => offset + at));
  }

  stall(): void {
    this.resume();
    this.#stall = new Promise((resolve) => (this.resume = resolve));
  }

  async read(deliveries: AsyncIterable<Delivery>): Promise<void> {
    try {
      for await (const delivery of deliveries) {
        this.got.push(delivery);
        await this.#stall;
      }
      this.end = "done";
    } catch (error) {
      this.end = error;
    }
  }
}

const upTo = (end: number): number[] => Array.from({ length: end }, (_, at) => at);

/** Starts readers, and appends the record after which they share the tail. */
async function world(count: number) {
  const [log, clock] = [new MemoryLog(), new ManualClock()];
  const tails = new Tails(clock, { take: () => undefined });
  const follow = (terms: Partial<StreamRequest> = {}, id = 0, source = log): Reader => {
    const reader = new Reader();
    const { signal } = reader.gone;
    const request = { from: { kind: "earliest" }, follow: true, signal, ...terms } as const;
    void reader.read(tails.stream({ log: id }, source, request));
    onTestFinished(() => reader.gone.abort());
    return reader;
  };
  const append = async (records = 1, bytes = 1): Promise<void> => {
    log.add(...upTo(records).map(() => ({ value: Buffer.alloc(bytes) })));
    await turns();
  };
  const [first, ...others] = [follow(), ...upTo(count - 1).map(() => follow())];
  await append();
  return { log, clock, follow, append, first, others, readers: [first, ...others] };
}

test("a lone reader keeps its own stream, and never waits for a timer", async () => {
  const { log, append, first } = await world(1);
  for (let count = 0; count < 3; count += 1) await append();
  expect(first.offsets).toEqual(upTo(4));
  expect(log.streamSignals).toEqual([first.gone.signal]);
});

test("a few readers share one stream, and never wait for a timer", async () => {
  const { log, append, readers } = await world(3);
  for (let count = 0; count < 3; count += 1) await append();
  for (const { offsets } of readers) expect(offsets).toEqual(upTo(4));
  expect(log.openStreams).toBe(1);
});

test("many readers get a first record at once, and the next ones together", async () => {
  const { clock, append, first, others } = await world(100);
  for (let count = 0; count < 4; count += 1) await append();
  expect(first.offsets).toEqual(upTo(2));
  await clock.advance(40);
  expect(first.got.map(({ count }) => count)).toEqual([1, 1, 3]);
  for (const { got } of others) expect(got[2]).toBe(first.got[2]);
});

test("a round runs each encoder once", async () => {
  const round = new Round([], 0);
  const runs: string[] = [];
  const [one, other] = ["one", "other"].map(
    (name) =>
      function* (): Steps<Buffer> {
        yield runs.push(name);
        return Buffer.from(name);
      },
  );
  const budget = new WorkBudget(new ManualClock()).lane("reads");
  const encoded = [one, other, one].flatMap((encode) =>
    encode ? round.encoded(encode, budget) : [],
  );
  expect((await Promise.all(encoded)).map(String)).toEqual(["one", "other", "one"]);
  expect(runs).toEqual(["one", "other"]);
});

test.each([
  ["many rounds", 70, 1],
  ["many bytes", 8, 1024 * 1024],
])("a reader that is %s behind delays nobody, and catches up alone", async (_, count, bytes) => {
  const { log, clock, append, first, others } = await world(3);
  first.stall();
  for (let at = 0; at < count; at += 1) await append(1, bytes);
  for (const { offsets } of others) expect(offsets).toEqual(upTo(count + 1));
  first.resume();
  await turns();
  expect([first.offsets, log.openStreams]).toEqual([upTo(count + 1), 2]);
  await clock.advance(1000);
  await append();
  expect([first.offsets, log.openStreams]).toEqual([upTo(count + 2), 1]);
});

test("a reader that has fallen behind fails if its next record is trimmed", async () => {
  const { log, append, first } = await world(2);
  first.stall();
  for (let at = 0; at < 70; at += 1) await append();
  log.trim(50);
  first.resume();
  await turns();
  expect([first.offsets, first.end]).toMatchObject([upTo(2), { code: "offset-trimmed" }]);
});

test("an error of the log ends all readers, after the records before it", async () => {
  const { log, clock, append, readers } = await world(20);
  log.failStreamsAt = 3;
  for (let count = 0; count < 3; count += 1) await append();
  for (const { offsets, end } of readers) {
    expect([offsets, end]).toMatchObject([upTo(3), { code: "data-damaged" }]);
  }
  expect([log.openStreams, clock.timerCount]).toEqual([0, 0]);
});

test("the tail outlives the reader that opened it, and closes after the last one", async () => {
  const { log, clock, append, first, others } = await world(20);
  first.gone.abort();
  for (let count = 0; count < 2; count += 1) await append();
  expect([first.end, others[0]?.offsets]).toEqual(["done", upTo(2)]);
  for (const { gone } of others) gone.abort();
  await turns();
  expect([log.openStreams, clock.timerCount]).toEqual([0, 0]);
});

test("readers of another log, or of one key, don't get the tail's records", async () => {
  const { follow, append } = await world(2);
  const otherLog = new MemoryLog();
  otherLog.add({ value: Buffer.alloc(1) });
  const [other, keyed] = [follow({}, 1, otherLog), follow({ match: { key: "k" } })];
  await turns();
  await append();
  expect([other.offsets, keyed.offsets]).toEqual([[0], []]);
});

test.each([1, 2, 3])(
  "readers that come, stall and go get each record once (seed %i)",
  async (seed) => {
    const random = new SeededRandom(seed);
    const below = (end: number): number => Math.floor(random.next() * end);
    const { log, clock, follow, append, readers } = await world(15);
    for (let step = 0; step < 500; step += 1) {
      const reader = readers[below(readers.length)];
      const action = below(20);
      if (action === 0) readers.push(follow());
      else if (action === 1) reader?.gone.abort();
      else if (action === 2) reader?.stall();
      else if (action < 5) reader?.resume();
      else if (action < 11) await clock.advance(below(4) === 0 ? 500 : 1);
      else await append(1 + below(3));
    }
    for (const reader of readers) reader.resume();
    await clock.advance(100);
    for (const { offsets, gone } of readers) {
      expect(offsets).toEqual(upTo(gone.signal.aborted ? offsets.length : log.endOffset));
    }
  },
);

test.each([
  ["a hole", [3, "b"]],
  ["the stub at the log's end", [1]],
])("readers leave a tail that meets %s, and check their own purgeCount", async (_, parts) => {
  const [log, tails] = [new MemoryLog(), new Tails(new ManualClock(), { take: () => undefined })];
  const holes = new HolesInLog(log).add("a");
  const readers = [0, undefined, undefined].map((purgeCount) => {
    const reader = new Reader();
    const { signal } = reader.gone;
    const request = { from: { kind: "earliest" }, follow: true, purgeCount, signal } as const;
    void reader.read(tails.stream({}, log, request));
    onTestFinished(() => reader.gone.abort());
    return reader;
  });
  for (const _round of [1, 2]) {
    await turns();
    holes.add("a");
  }
  await turns();
  expect(readers.map(({ got }) => got.at(-1) instanceof Round)).toEqual([true, true, true]);
  holes.purgeCount = 1;
  holes.add(...parts);
  await turns();
  expect(readers.map(({ offsets }) => offsets)).toEqual(
    [3, log.endOffset, log.endOffset].map(upTo),
  );
  expect(readers[0]?.end).toMatchObject({ code: "tombstones-purged" });
});
