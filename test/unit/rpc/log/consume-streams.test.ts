/** ConsumeStream and ConsumeBatches, with a connection and a clock that the test controls. */
import { EventEmitter } from "node:events";

import { describe, expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { encodeRecords, recordAttributes } from "../../../../src/common/record.ts";
import { Consistency } from "../../../../src/gen/log/v1/log.ts";
import type { ConsumeBatchesResponse } from "../../../../src/gen/log/v1/log.ts";
import { consumeBatches, consumeStream } from "../../../../src/rpc/log/consume-streams.ts";
import { AuthContext } from "../../../../src/security/auth-context.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { ReaderMemory } from "../../../../src/service/readers/reader-memory.ts";
import { Tails } from "../../../../src/service/records/tails.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import { ManualClock, turns } from "../../client/manual-clock.ts";
import { recordsOf, startLoopback, until } from "../loopback.ts";

/** A call of a reader. Its connection takes messages only when the test says so. */
class Call extends EventEmitter {
  count = 0;
  hasRoom = true;
  readonly untaken: (() => void)[] = [];

  write(_message: unknown, done?: () => void): boolean {
    this.count += 1;
    if (done !== undefined) this.untaken.push(done);
    return this.hasRoom;
  }
}

const records = recordsOf("a");

describe.each([
  ["ConsumeStream", consumeStream],
  ["ConsumeBatches", consumeBatches],
] as const)("%s", (_, serve) => {
  /** A log with 20 records, and a reader for which three records may be buffered. */
  async function world() {
    const log = new MemoryLog();
    for (let count = 0; count < 20; count += 1) await log.produce({ records });
    const clock = new ManualClock();
    const readerBytesMax = 3 * records.length;
    const shared = {
      lane: new WorkBudget(clock).lane("reads"),
      tails: new Tails(clock, { take: () => undefined }),
      memory: new ReaderMemory(clock),
    };
    const parts = { recordsIn: () => log, clock, ...shared, readerBytesMax };
    const gone = new AbortController();
    onTestFinished(() => gone.abort());
    const context = {
      signal: gone.signal,
      isForwarded: false,
      isLocal: false,
      controller: new AbortController(),
      cut: () => undefined,
      scope: everyLog,
      auth: new AuthContext({}, "grpc", () => ""),
    };
    const call = new Call();
    const failures: unknown[] = [];
    const start = async (
      offset: bigint,
      consistency: Consistency = Consistency.UNSPECIFIED,
    ): Promise<void> => {
      Object.assign(call, { request: { offset, consistency, follow: true } });
      serve(parts)(call as never, context).catch((error: unknown) => failures.push(error));
      await turns();
    };
    return { log, clock, gone, call, failures, start };
  }

  test("writes the same number of bytes ahead each time the connection has taken them", async () => {
    const { call, start } = await world();
    await start(0n);
    for (const count of [3, 6, 9]) {
      expect(call.count).toBe(count);
      call.untaken.shift()?.();
      await turns();
    }
  });

  test("waits while the stream's buffer is full, and ends if the reader goes meanwhile", async () => {
    const { log, gone, call, failures, start } = await world();
    call.hasRoom = false;
    await start(0n);
    for (const count of [1, 2, 3, 4]) {
      expect([call.count, call.listenerCount("drain")]).toEqual([count, 1]);
      call.emit("drain");
      await turns();
    }
    gone.abort(new Error("The reader has gone."));
    await turns();
    expect(failures).toEqual([gone.signal.reason]);
    expect([log.openStreams, call.listenerCount("drain")]).toEqual([0, 0]);
  });

  test("waits beyond the end for longer than one read, with a pause between reads", async () => {
    const { log, clock, call, failures, start } = await world();
    const notYet = new ProglogError("offset-out-of-range", "There is no such record.");
    log.errors.push(notYet, notYet);
    await start(21n);
    expect(log.errors).toHaveLength(1);
    await clock.advance(1000);
    for (let count = 0; count < 2; count += 1) await log.produce({ records });
    await turns();
    expect([call.count, failures]).toEqual([1, []]);
  });

  test("ends with any other error of its wait beyond the end", async () => {
    const { log, failures, start } = await world();
    const error = new ProglogError("unknown-log", "The log was deleted.");
    log.errors.push(error);
    await start(21n);
    expect(failures).toEqual([error]);
  });

  test.each([
    [Consistency.UNSPECIFIED, "linearizable"],
    [Consistency.LOCAL, "local"],
  ])("with the consistency %i, waits and reads as %s", async (asked, consistency) => {
    const { log, start } = await world();
    const [read, stream] = [vi.spyOn(log, "read"), vi.spyOn(log, "stream")];
    await start(21n, asked);
    for (let count = 0; count < 2; count += 1) await log.produce({ records });
    await turns();
    expect(read.mock.calls).toMatchObject([[21, { consistency }]]);
    expect(stream.mock.calls).toMatchObject([[{ consistency }]]);
  });
});

test("a stalled reader of joined batches has only one large batch written ahead", async () => {
  const log = new MemoryLog();
  const value = Buffer.alloc(128 * 1024);
  const batch = { count: 1, timestampMs: 1, records: encodeRecords([{ value }]) };
  vi.spyOn(log, "stream").mockImplementation(async function* () {
    for (let offset = 0; offset < 8; offset += 1)
      yield await Promise.resolve({ ...batch, offset, timeDeltas: Buffer.alloc(4) });
  });
  const clock = new ManualClock();
  const lane = new WorkBudget(clock).lane("reads");
  const shared = { lane, tails: new Tails(clock, lane), memory: new ReaderMemory(clock) };
  const serve = consumeBatches({ recordsIn: () => log, clock, ...shared, readerBytesMax: 2 ** 20 });
  const request = { offset: 0n, consistency: Consistency.LOCAL, format: 4, merges: true };
  const call = Object.assign(new Call(), { request });
  const { signal } = new AbortController();
  void serve(call as never, { signal, scope: everyLog, span: undefined, cut: () => undefined });
  await turns();
  expect([call.count, call.untaken.length]).toEqual([1, 1]);
});

test("callers that share the end of a log get records with details in their own format", async () => {
  const node = await startLoopback();
  const got = [undefined, 3, undefined, 3].map((format) => {
    const request = { offset: 0n, consistency: 0, follow: true, format } as const;
    const call = node.logClient.consumeBatches(request).on("error", () => undefined);
    onTestFinished(() => call.cancel());
    const batches: Buffer[] = [];
    call.on("data", (batch: ConsumeBatchesResponse) => batches.push(Buffer.from(batch.records)));
    return batches;
  });
  await until("all streams", () => node.log.openStreams === 4);
  await node.log.produce({ records });
  await until("one stream", () => node.log.openStreams === 1);
  node.log.add({ value: Buffer.alloc(0) });
  const nullValue = node.log.batches[1]?.records.fill(recordAttributes.isNull, 4);
  await until("all batches", () => got.every(({ length }) => length === 2));
  const older = recordsOf("");
  expect(got.map(([, second]) => second)).toEqual([older, nullValue, older, nullValue]);
});
