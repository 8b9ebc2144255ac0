import { getEventListeners } from "node:events";
import { connect } from "node:http2";
import { setImmediate as nextTurn } from "node:timers/promises";

import { credentials, loadPackageDefinition } from "@grpc/grpc-js";
import type { Client, ClientDuplexStream, ClientReadableStream } from "@grpc/grpc-js";
import { ServerWritableStreamImpl } from "@grpc/grpc-js/build/src/server-call.js";
import { loadSync } from "@grpc/proto-loader";
import { expect, onTestFinished, test, vi } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { ProduceRequest } from "../../../../src/gen/log/v1/log.ts";
import type {
  ConsumeBatchesResponse,
  ConsumeResponse,
  GetServersResponse,
  ProduceBatchResponse,
  ProduceResponse,
} from "../../../../src/gen/log/v1/log.ts";
import { consumeBatches, consumeStream } from "../../../../src/rpc/log/consume-streams.ts";
import { AuthContext } from "../../../../src/security/auth-context.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { decodeBatchResponse, encodeBatchRequest } from "../../../../src/wire/log-codec.ts";
import { ReaderMemory } from "../../../../src/service/readers/reader-memory.ts";
import { Tails } from "../../../../src/service/records/tails.ts";
import { MemoryLog } from "../../../support/memory-log.ts";
import {
  ask,
  Collected,
  detailsOf,
  failureOf,
  marked,
  produceRequest,
  recordsOf,
  startLoopback,
  until,
} from "../loopback.ts";
import type { Loopback } from "../loopback.ts";

const outOfRange = 11;
const invalidArgument = 3;
/** What a handler gets with a client's call. */
const marks = {
  isForwarded: false,
  isLocal: false,
  controller: new AbortController(),
  cut: () => undefined,
  scope: everyLog,
  auth: new AuthContext({}, "grpc", () => ""),
};

async function produce(
  node: Loopback,
  request: ProduceRequest,
  ...marks: readonly string[]
): Promise<ProduceResponse> {
  return await ask((answer) => node.logClient.produce(request, marked(...marks), answer));
}

async function consume(node: Loopback, offset: bigint): Promise<ConsumeResponse> {
  return await ask((answer) => node.logClient.consume({ offset, consistency: 0 }, answer));
}

test("Produce returns the offset, and Consume returns the record", async () => {
  const node = await startLoopback();
  const record = {
    value: Buffer.from("hello"),
    offset: 99n,
    key: "k",
    headers: { a: "b" },
    timestampMs: 5n,
    json: false,
  };
  const receipt = await produce(node, { record, expectedOffset: undefined, timeoutMs: 0 });
  expect(receipt.offset).toBe(0n);
  const consumed = await consume(node, 0n);
  expect(consumed.record).toEqual({ ...record, offset: 0n, timestampMs: receipt.timestampMs });
});

test("a Produce from a client may be relayed, and one from a relaying node may not", async () => {
  const node = await startLoopback();
  await produce(node, produceRequest("a"));
  await produce(node, produceRequest("b"), "proglog-forwarded");
  expect(node.log.requests.map(({ relay, forwarded }) => ({ relay, forwarded }))).toEqual([
    { relay: true, forwarded: undefined },
    { relay: false, forwarded: true },
  ]);
});

test("an invalid Produce is refused with the reason", async () => {
  const node = await startLoopback({ options: { recordBytesMax: 100 } });
  const missing = { record: undefined, expectedOffset: undefined, timeoutMs: 0 };
  const noRecord = await failureOf(produce(node, missing));
  const invalid = { reason: "invalid-request", metadata: { outcome: "not_applied" } };
  expect(noRecord.code).toBe(invalidArgument);
  expect(detailsOf(noRecord).info).toMatchObject(invalid);
  const large = await failureOf(produce(node, produceRequest(Buffer.alloc(101))));
  expect(detailsOf(large).info).toMatchObject({
    reason: "record-too-large",
    metadata: { bytesMax: "100", outcome: "not_applied", retryable: "false" },
  });
  const request = { ...produceRequest("x"), expectedOffset: 2n ** 53n };
  const inexact = await failureOf(produce(node, request));
  expect(detailsOf(inexact).info).toMatchObject(invalid);
  expect(inexact.details).toContain("expected_offset");
  expect(node.log.requests).toEqual([]);
});

test("an offset above 2^53-1 is refused, not rounded", async () => {
  const node = await startLoopback();
  const error = await failureOf(consume(node, 2n ** 53n));
  expect(error.code).toBe(invalidArgument);
  expect(error.details).toContain("9007199254740992");
});

test("a malformed message is refused as invalid-request", async () => {
  const node = await startLoopback();
  const error = await failureOf(
    new Promise((resolve, reject) => {
      node.logClient.makeUnaryRequest(
        "/log.v1.Log/Produce",
        (wire: Buffer) => wire,
        (wire) => wire,
        Buffer.from("0aff", "hex"),
        (failure, answer) => (failure === null ? resolve(answer) : reject(failure)),
      );
    }),
  );
  expect(error.code).toBe(invalidArgument);
  expect(detailsOf(error).info.reason).toBe("invalid-request");
});

test("GetServers lists the members and marks the leader", async () => {
  const node = await startLoopback();
  const { id, name, rpcAddr, httpAddr } = node.world.self;
  node.world.learners = [{ id: "two", name: "two", rpcAddr: "127.0.0.1:8401", httpAddr: "" }];
  const { servers } = await ask<GetServersResponse>((answer) =>
    node.logClient.getServers({}, answer),
  );
  expect(servers).toEqual([
    { id, name, rpcAddr, httpAddr, isLeader: true, voter: true },
    {
      id: "two",
      name: "two",
      rpcAddr: "127.0.0.1:8401",
      httpAddr: "",
      isLeader: false,
      voter: false,
    },
  ]);
});

test("ProduceStream answers pipelined requests in order", async () => {
  const node = await startLoopback();
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  const count = 5000;
  for (let ordinal = 0; ordinal < count; ordinal += 1) stream.write(produceRequest(`${ordinal}`));
  stream.end();
  await answers.end();
  expect(answers.messages.map(({ offset }) => Number(offset))).toEqual(
    Array.from({ length: count }, (_, ordinal) => ordinal),
  );
  expect(node.log.at(4321).value.toString()).toBe("4321");
});

test("records that arrive together on a ProduceStream are appended together", async () => {
  const node = await startLoopback();
  const session = connect(`http://${node.address}`);
  onTestFinished(() => session.destroy());
  const request = session.request({
    ":method": "POST",
    ":path": "/log.v1.Log/ProduceStream",
    "content-type": "application/grpc",
    te: "trailers",
  });
  request.resume();
  const count = 500;
  const frames = Array.from({ length: count }, (_, ordinal) => {
    const message = ProduceRequest.encode(produceRequest(`${ordinal}`)).finish();
    const frame = Buffer.alloc(5 + message.length);
    frame.writeUInt32BE(message.length, 1);
    frame.set(message, 5);
    return frame;
  });
  request.end(Buffer.concat(frames));
  await until("all records", () => node.log.endOffset === count);
  expect(node.log.at(123).value.toString()).toBe("123");
  expect(node.log.requests.length).toBeLessThan(20);
});

test("an expected offset in a ProduceStream only applies to its own record", async () => {
  const node = await startLoopback();
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  stream.write(produceRequest("a"));
  stream.write(produceRequest("b", 1));
  stream.write(produceRequest("c"));
  stream.write(produceRequest("d", 77));
  const status = await answers.end();
  expect(answers.messages.map(({ offset }) => offset)).toEqual([0n, 1n, 2n]);
  expect(detailsOf(status).info).toMatchObject({
    reason: "expected-offset-mismatch",
    metadata: { actualOffset: "3", outcome: "not_applied" },
  });
});

test("a record that is too large ends a ProduceStream after the answers before it", async () => {
  const node = await startLoopback({ options: { recordBytesMax: 100 } });
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  for (const value of ["a", "b", "x".repeat(200), "c"]) stream.write(produceRequest(value));
  const status = await answers.end();
  expect(answers.messages.length).toBe(2);
  expect(detailsOf(status).info.reason).toBe("record-too-large");
  expect(node.log.endOffset).toBe(2);
});

test("a key that is too long ends a ProduceStream, and records before it are appended", async () => {
  const defer = (run: () => void): void => {
    setTimeout(run, 50);
  };
  const node = await startLoopback({ clock: { ...systemClock, defer } });
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  const long = produceRequest("b");
  if (long.record !== undefined) long.record.key = "k".repeat(70_000);
  for (const request of [produceRequest("a"), long, produceRequest("c")]) stream.write(request);
  const status = await answers.end();
  expect(answers.messages).toMatchObject([{ offset: 0n }]);
  expect(detailsOf(status).info.reason).toBe("invalid-request");
  expect(node.log.endOffset).toBe(1);
});

test("a ProduceStream is paused at its limit of records in flight", async () => {
  const node = await startLoopback({ options: { streamRecordsInFlightMax: 100 } });
  node.log.hold();
  const stream = node.logClient.produceStream();
  const answers = new Collected<ProduceResponse>(stream);
  const value = Buffer.alloc(1000);
  for (let ordinal = 0; ordinal < 1000; ordinal += 1) stream.write(produceRequest(value));
  stream.end();
  await until("the first appends", () => node.log.requests.length > 0);
  const taken = (): number =>
    node.log.requests.reduce((sum, { records }) => sum + records.length / 1005, 0);
  await until("the limit", () => taken() >= 100);
  await new Promise((resolve) => {
    setTimeout(resolve, 100);
  });
  expect(taken()).toBeLessThanOrEqual(120);
  node.log.release();
  await answers.end();
  expect(answers.messages.length).toBe(1000);
});

test("ProduceBatch appends 10 000 records and answers each batch by its id", async () => {
  const node = await startLoopback();
  const stream = node.logClient.produceBatch();
  const answers = new Collected<ProduceBatchResponse>(stream);
  for (let id = 1; id <= 100; id += 1) {
    const values = Array.from({ length: 100 }, (_, ordinal) => `${id}-${ordinal}`);
    const records = recordsOf(...values);
    stream.write({
      id: BigInt(id),
      records,
      count: 100,
      expectedOffset: undefined,
      timeoutMs: 0,
      traceparents: [],
    });
  }
  stream.end();
  await answers.end();
  expect(node.log.endOffset).toBe(10_000);
  expect(new Set(answers.messages.map(({ id }) => id)).size).toBe(100);
  for (const { id, offset, count, error } of answers.messages) {
    expect({ count, error }).toEqual({ count: 100, error: undefined });
    expect(node.log.at(Number(offset) + 42).value.toString()).toBe(`${id}-42`);
  }
});

test("a failed batch is answered with its error, and the stream goes on", async () => {
  const node = await startLoopback({ options: { recordBytesMax: 100 } });
  const stream = node.logClient.produceBatch();
  const answers = new Collected<ProduceBatchResponse>(stream);
  const common = { expectedOffset: undefined, timeoutMs: 0, traceparents: [] };
  const wide = 2n ** 64n - 1n;
  stream.write({ ...common, id: 1n, records: recordsOf("a", "b"), count: 3 });
  stream.write({ ...common, id: 2n, records: Buffer.alloc(0), count: 0 });
  stream.write({ ...common, id: 3n, records: Buffer.from("nonsense"), count: 1 });
  stream.write({ ...common, id: 4n, records: recordsOf("x".repeat(200)), count: 1 });
  stream.write({ ...common, id: 5n, records: recordsOf("a"), count: 1, expectedOffset: 9n });
  stream.write({ ...common, id: wide, records: recordsOf("a"), count: 1 });
  stream.end();
  expect((await answers.end()).code).toBe(0);
  const codes = new Map(answers.messages.map(({ id, error }) => [id, error?.code]));
  expect(codes).toEqual(
    new Map([
      [1n, "invalid-request"],
      [2n, "invalid-request"],
      [3n, "invalid-request"],
      [4n, "record-too-large"],
      [5n, "expected-offset-mismatch"],
      [wide, undefined],
    ]),
  );
  const mismatch = answers.messages.find(({ id }) => id === 5n)?.error;
  expect(mismatch).toMatchObject({ outcome: "not_applied", fields: { actualOffset: "0" } });
});

test("a malformed batch ends the stream after the batches before it are answered", async () => {
  const node = await startLoopback();
  const stream = node.logClient.makeBidiStreamRequest(
    "/log.v1.Log/ProduceBatch",
    (wire: Buffer) => wire,
    (wire) => wire,
  );
  const answers = new Collected<Buffer>(stream);
  stream.write(Buffer.concat([Buffer.from("080112", "hex"), Buffer.from([6]), recordsOf("a")]));
  stream.write(Buffer.from("0aff", "hex"));
  const status = await answers.end();
  expect(status.code).toBe(invalidArgument);
  expect(answers.messages.length).toBe(1);
});

test("ConsumeStream returns existing records and follows the log", async () => {
  const node = await startLoopback();
  await node.log.produce({ records: recordsOf("a", "b", "c") });
  const stream = node.logClient.consumeStream({ offset: 1n, consistency: 0 });
  const read = new Collected<ConsumeResponse>(stream);
  await read.count(2);
  await node.log.produce({ records: recordsOf("d") });
  const messages = await read.count(3);
  expect(messages.map(({ record }) => [record?.offset, record?.value.toString()])).toEqual([
    [1n, "b"],
    [2n, "c"],
    [3n, "d"],
  ]);
  stream.cancel();
  await until("the generator ends", () => node.log.openStreams === 0);
  await until("the stream is closed", () => node.server.streams === 0);
});

test("ConsumeStream from beyond the end waits for the record at that offset", async () => {
  const node = await startLoopback();
  await node.log.produce({ records: recordsOf("a") });
  const stream = node.logClient.consumeStream({ offset: 3n, consistency: 0 });
  const read = new Collected<ConsumeResponse>(stream);
  await until("the stream is open", () => node.server.streams === 1);
  for (const value of ["b", "c", "d", "e"]) await node.log.produce({ records: recordsOf(value) });
  const messages = await read.count(2);
  expect(messages.map(({ record }) => record?.value.toString())).toEqual(["d", "e"]);
  stream.cancel();
  await until("the stream is closed", () => node.server.streams === 0);
});

test("a stream that waits beyond the end is closed when its reader disconnects", async () => {
  const node = await startLoopback();
  const stream = node.logClient.consumeStream({ offset: 100n, consistency: 0 });
  const read = new Collected<ConsumeResponse>(stream);
  await until("the stream is open", () => node.server.streams === 1);
  stream.cancel();
  await read.end();
  await until("the stream is closed", () => node.server.streams === 0);
});

test("a stream from before the log's start is refused with the start offset", async () => {
  const node = await startLoopback();
  await node.log.produce({ records: recordsOf("a", "b", "c") });
  node.log.startOffset = 2;
  const read = new Collected<ConsumeResponse>(
    node.logClient.consumeStream({ offset: 0n, consistency: 0 }),
  );
  const status = await read.end();
  expect(status.code).toBe(outOfRange);
  expect(detailsOf(status).info).toMatchObject({
    reason: "offset-trimmed",
    metadata: { startOffset: "2" },
  });
});

test("ConsumeBatches returns batches as they are stored, and ends without follow", async () => {
  const node = await startLoopback();
  const first = recordsOf("a", "b");
  const second = recordsOf("c");
  await node.log.produce({ records: first });
  await node.log.produce({ records: second });
  const read = new Collected<ConsumeBatchesResponse>(
    node.logClient.consumeBatches({ offset: 0n, consistency: 0, follow: false }),
  );
  expect((await read.end()).code).toBe(0);
  expect(read.messages.map(({ offset, count }) => [offset, count])).toEqual([
    [0n, 2],
    [2n, 1],
  ]);
  expect(read.messages[0]?.records.equals(first)).toBe(true);
  expect(read.messages[1]?.records.equals(second)).toBe(true);
  for (const offset of [3n, 4n, 99n]) {
    const range = { offset, consistency: 0, follow: false } as const;
    const beyond = new Collected(node.logClient.consumeBatches(range));
    expect((await beyond.end()).code).toBe(0);
    expect(beyond.messages).toEqual([]);
  }
});

test.each([
  [{}, undefined],
  [{ key: "a" }, { key: "a" }],
  [{ key: "" }, { key: "" }],
  [{ keyPrefix: "a" }, { keyPrefix: "a" }],
  [{ keyPrefix: "" }, { keyPrefix: "" }],
])("ConsumeBatches with %j asks the log for exactly these records", async (wanted, match) => {
  const node = await startLoopback();
  const stream = vi.spyOn(node.log, "stream");
  const request = { offset: 0n, consistency: 0, follow: false, ...wanted } as const;
  const read = new Collected<ConsumeBatchesResponse>(node.logClient.consumeBatches(request));
  expect((await read.end()).code).toBe(0);
  const from = { kind: "offset", offset: 0 };
  expect(stream.mock.calls).toMatchObject([[{ from, follow: false, match }]]);
});

test("ConsumeBatches refuses a key together with a prefix, even if they are empty", async () => {
  const node = await startLoopback();
  const range = { offset: 0n, consistency: 0, follow: false } as const;
  const request = { ...range, key: "", keyPrefix: "" };
  const read = new Collected<ConsumeBatchesResponse>(node.logClient.consumeBatches(request));
  expect((await read.end()).code).toBe(invalidArgument);
});

test("a reader that stops reading uses limited memory, and none after it disconnects", async () => {
  const node = await startLoopback();
  const batchBytes = 100 * 1024;
  const batchCount = 200;
  for (let ordinal = 0; ordinal < batchCount; ordinal += 1) {
    await node.log.produce({ records: recordsOf(Buffer.alloc(batchBytes)) });
  }
  const stream = node.logClient.consumeBatches({ offset: 0n, consistency: 0, follow: true });
  stream.on("error", () => undefined);
  // grpc-js buffers without a limit until the first read of a stream.
  stream.read(0);
  await until("the first batches", () => node.log.batchesRead > 0);
  let before = -1;
  await until("the log is read no further", () => {
    const isStill = before === node.log.batchesRead;
    before = node.log.batchesRead;
    return isStill;
  });
  // The client's HTTP/2 windows and the server's own limit add up to less than this.
  expect(node.log.batchesRead * batchBytes).toBeLessThan(8 * 1024 * 1024);
  stream.cancel();
  await until("the generator ends", () => node.log.openStreams === 0);
  await until("the stream is closed", () => node.server.streams === 0);
});

test("keys and headers count toward the limit of unread bytes", async () => {
  const log = new MemoryLog();
  const headers = { a: "x".repeat(60_000), b: "x".repeat(60_000) };
  const records = encodeRecords([{ value: Buffer.alloc(0), headers }]);
  for (let ordinal = 0; ordinal < 20; ordinal += 1) await log.produce({ records });
  let writes = 0;
  const write = (): boolean => {
    writes += 1;
    return true;
  };
  const call = { request: { offset: 0n, consistency: 0 }, write };
  const parts = {
    recordsIn: () => log,
    clock: systemClock,
    lane: new WorkBudget(systemClock).lane("reads"),
    tails: new Tails(systemClock, { take: () => undefined }),
    memory: new ReaderMemory(systemClock),
    readerBytesMax: 300_000,
  };
  const gone = new AbortController();
  const context = { signal: gone.signal, ...marks };
  const ended = consumeStream(parts)(call as never, context);
  await until("the first records", () => writes >= 3);
  for (let turn = 0; turn < 50; turn += 1) await new Promise((resolve) => setImmediate(resolve));
  expect(writes).toBe(3);
  gone.abort(new Error("The reader has gone."));
  await expect(ended).rejects.toThrow("has gone");
});

/** A call of a reader. Its connection takes each message a moment later. */
function readerCall(): { readonly call: never; readonly written: unknown[] } {
  const request = { offset: 0n, consistency: 0, follow: true } as const;
  const written: unknown[] = [];
  const write = (message: unknown, done?: () => void): boolean => {
    written.push(message);
    if (done !== undefined) setImmediate(done);
    return true;
  };
  return { call: { request, write } as never, written };
}

test.each([consumeStream, consumeBatches])(
  "a reader that pauses many times doesn't pile up listeners: %o",
  async (serve) => {
    const log = new MemoryLog();
    for (let count = 0; count < 50; count += 1) await log.produce({ records: recordsOf("a") });
    const parts = {
      recordsIn: () => log,
      clock: systemClock,
      lane: new WorkBudget(systemClock).lane("reads"),
      tails: new Tails(systemClock, { take: () => undefined }),
      memory: new ReaderMemory(systemClock),
      readerBytesMax: 1,
    };
    const gone = new AbortController();
    const { call, written } = readerCall();
    const ended = serve(parts)(call, { signal: gone.signal, ...marks });
    await until("all records", () => written.length === 50);
    expect(getEventListeners(gone.signal, "abort").length).toBeLessThan(5);
    gone.abort(new Error("The reader has gone."));
    await expect(ended).rejects.toThrow("has gone");
  },
);

test.each([consumeStream, consumeBatches])(
  "a stream that the node stops never looks complete: %o",
  async (serve) => {
    const log = new MemoryLog();
    await log.produce({ records: recordsOf("a") });
    const stop = new AbortController();
    const [first] = log.batches;
    // The log may end a stream without an error when its signal aborts.
    log.stream = async function* () {
      if (first !== undefined) yield first;
      stop.abort(new Error("The node is stopping."));
    };
    const parts = {
      recordsIn: () => log,
      clock: systemClock,
      lane: new WorkBudget(systemClock).lane("reads"),
      tails: new Tails(systemClock, { take: () => undefined }),
      memory: new ReaderMemory(systemClock),
      readerBytesMax: 1000,
    };
    const context = { signal: stop.signal, ...marks };
    await expect(serve(parts)(readerCall().call, context)).rejects.toThrow("stopping");
  },
);

test.each(["consumeStream", "consumeBatches"] as const)(
  "hundreds of %s readers that catch up don't block the event loop",
  async (method) => {
    const node = await startLoopback();
    const readerCount = 200;
    for (let ordinal = 0; ordinal < 50; ordinal += 1) {
      await node.log.produce({ records: recordsOf(Buffer.from("small")) });
    }
    const streams = Array.from({ length: readerCount }, () => {
      const request = { offset: 0n, consistency: 0, follow: true } as const;
      const stream: NodeJS.EventEmitter & { cancel(): void } =
        method === "consumeStream"
          ? node.logClient.consumeStream(request)
          : node.logClient.consumeBatches(request);
      stream.on("error", () => undefined);
      stream.on("data", () => undefined);
      return stream;
    });
    let most = 0;
    let before = 0;
    while (node.log.batchesRead < readerCount * 50) {
      await new Promise((resolve) => setImmediate(resolve));
      most = Math.max(most, node.log.batchesRead - before);
      before = node.log.batchesRead;
    }
    // Each reader takes one batch from the log before it waits for its turn.
    expect(most).toBeLessThan(2 * readerCount + 50);
    for (const stream of streams) stream.cancel();
    await until("the streams are closed", () => node.server.streams === 0);
  },
);

test("a stream over the limit is refused as overloaded", async () => {
  const node = await startLoopback({ options: { streamsMax: 1 } });
  const first = node.logClient.consumeStream({ offset: 0n, consistency: 0 });
  first.on("error", () => undefined);
  await until("the stream is open", () => node.server.streams === 1);
  const second = new Collected(node.logClient.consumeStream({ offset: 0n, consistency: 0 }));
  expect(detailsOf(await second.end()).info.reason).toBe("overloaded");
  // Streams that append have a limit of their own, including those of relaying nodes.
  const appends = node.logClient.produceStream();
  const receipts = new Collected(appends);
  appends.write(produceRequest("one"));
  expect(await receipts.count(1)).toMatchObject([{ offset: 0n }]);
  const further = new Collected(node.logClient.produceStream());
  expect(detailsOf(await further.end()).info.reason).toBe("overloaded");
  appends.end();
  await receipts.end();
  first.cancel();
});

test("appends over the node's limit of bytes are refused as overloaded", async () => {
  const options = { recordBytesMax: 1000, messageBytesMax: 2000, appendBytesInFlightMax: 2000 };
  const node = await startLoopback({ options });
  node.log.hold();
  const value = Buffer.alloc(900);
  const waiting = [produce(node, produceRequest(value)), produce(node, produceRequest(value))];
  await until("two appends", () => node.log.requests.length === 2);
  const error = await failureOf(produce(node, produceRequest(value)));
  expect(detailsOf(error).info.reason).toBe("overloaded");
  node.log.release();
  await Promise.all(waiting);
  await produce(node, produceRequest(value));
});

test("unknown fields in a batch count toward the node's limit of bytes", async () => {
  const options = { recordBytesMax: 1000, messageBytesMax: 2000, appendBytesInFlightMax: 2000 };
  const node = await startLoopback({ options });
  node.log.hold();
  const stream = node.logClient.makeBidiStreamRequest(
    "/log.v1.Log/ProduceBatch",
    (wire: Buffer) => wire,
    (wire) => wire,
  );
  const answers = new Collected<Buffer>(stream);
  for (const id of [1, 2]) {
    const batch = encodeBatchRequest({ id, records: recordsOf("a"), count: 1, timeoutMs: 0 });
    // An unknown field of 1500 bytes.
    stream.write(Buffer.concat([batch, Buffer.from("7adc0b", "hex"), Buffer.alloc(1500)]));
  }
  const [refused = Buffer.alloc(0)] = await answers.count(1);
  expect(decodeBatchResponse(refused)).toMatchObject({ id: 2, error: { code: "overloaded" } });
  node.log.release();
  stream.end();
  expect((await answers.end()).code).toBe(0);
});

test("an expected error of a Consume is not logged", async () => {
  const node = await startLoopback();
  node.log.errors.push(new ProglogError("cannot-confirm", "There is no leader."));
  const error = await failureOf(consume(node, 5n));
  expect(detailsOf(error)).toMatchObject({ info: { reason: "cannot-confirm" } });
  expect(node.events.filter(({ level }) => level === "error")).toEqual([]);
});

type BookMessage = Record<string, unknown>;

interface BookClient extends Client {
  Produce(request: BookMessage, answer: (error: Error | null, response: BookMessage) => void): void;
  Consume(request: BookMessage, answer: (error: Error | null, response: BookMessage) => void): void;
  GetServers(
    request: BookMessage,
    answer: (error: Error | null, response: BookMessage) => void,
  ): void;
  ProduceStream(): ClientDuplexStream<BookMessage, BookMessage>;
  ConsumeStream(request: BookMessage): ClientReadableStream<BookMessage>;
}

function bookClient(address: string): BookClient {
  const path = new URL("../../../support/book/log.proto", import.meta.url).pathname;
  const loaded = loadPackageDefinition(
    loadSync(path, { keepCase: true, longs: Number, defaults: true }),
  );
  const { v1 } = loaded["log"] as unknown as { v1: { Log: unknown } };
  const BookStub = v1.Log as new (at: string, secrets: unknown) => BookClient;
  const client = new BookStub(address, credentials.createInsecure());
  onTestFinished(() => client.close());
  return client;
}

test("a client generated from the book's proto file works", async () => {
  const node = await startLoopback();
  const book = bookClient(node.address);
  const callBook = async (method: "Produce" | "Consume" | "GetServers", request: BookMessage) =>
    await new Promise<BookMessage>((resolve, reject) => {
      book[method](request, (error, response) => {
        if (error === null) resolve(response);
        else reject(error);
      });
    });
  const value = Buffer.from("hello world");
  expect(await callBook("Produce", { record: { value } })).toEqual({ offset: 0 });
  const consumed = (await callBook("Consume", { offset: 0 }))["record"] as BookMessage;
  expect(consumed["value"]).toEqual(value);
  const miss = await failureOf(callBook("Consume", { offset: 1 }));
  expect(miss.code).toBe(outOfRange);
  const produceStream = book.ProduceStream();
  const produced = new Collected<BookMessage>(produceStream);
  produceStream.write({ record: { value: Buffer.from("first message") } });
  produceStream.write({ record: { value: Buffer.from("second message") } });
  produceStream.end();
  await produced.end();
  expect(produced.messages).toEqual([{ offset: 1 }, { offset: 2 }]);
  const consumeStream = book.ConsumeStream({ offset: 0 });
  const read = new Collected<{ record: BookMessage }>(consumeStream);
  const messages = await read.count(3);
  expect(messages.map(({ record }) => String(record["value"]))).toEqual([
    ...["hello world", "first message", "second message"],
  ]);
  consumeStream.cancel();
  const { id, rpcAddr } = node.world.self;
  expect(await callBook("GetServers", {})).toEqual({
    servers: [{ id, rpc_addr: rpcAddr, is_leader: true }],
  });
});

test("readers of both kinds share one stream of the log, and each gets its own messages", async () => {
  const node = await startLoopback();
  const request = { offset: 0n, consistency: 0, follow: true } as const;
  const calls = Array.from({ length: 10 }, () => ({
    records: node.logClient.consumeStream(request),
    batches: node.logClient.consumeBatches(request),
  }));
  const got = calls.map(({ records, batches }) => {
    const seen = { values: [] as string[], batches: [] as Buffer[] };
    records.on("data", ({ record }: ConsumeResponse) => seen.values.push(String(record?.value)));
    batches.on("data", (batch: ConsumeBatchesResponse) => seen.batches.push(batch.records));
    for (const call of [records, batches]) call.on("error", () => undefined);
    return seen;
  });
  await until("all streams", () => node.log.openStreams === 20);
  const values = ["a", "b", "", "c".repeat(100_000), "d".repeat(600_000), "e"];
  for (const [at, value] of values.entries()) {
    await node.log.produce({ records: recordsOf(value) });
    await (at === 0 ? until("one stream", () => node.log.openStreams === 1) : nextTurn());
  }
  const all = recordsOf(...values);
  await until("all records", () => got.every((seen) => seen.values.length === values.length));
  await until("all batches", () => got.every((seen) => Buffer.concat(seen.batches).equals(all)));
  for (const seen of got) expect(seen.values).toEqual(values);
  for (const { records, batches } of calls) for (const call of [records, batches]) call.cancel();
  await until("the tail to close", () => node.log.openStreams === 0);
});

test("the installed grpc-js lets a handler write several messages at once", async () => {
  const node = await startLoopback();
  const writes = vi.spyOn(ServerWritableStreamImpl.prototype, "_write");
  onTestFinished(() => writes.mockRestore());
  const request = { offset: 0n, consistency: 0 } as const;
  let count = 0;
  const calls = [0, 1].map(() => node.logClient.consumeStream(request));
  for (const call of calls) call.on("data", () => (count += 1)).on("error", () => undefined);
  await until("both streams", () => node.log.openStreams === 2);
  await node.log.produce({ records: recordsOf("a") });
  await until("one stream", () => node.log.openStreams === 1);
  await node.log.produce({ records: recordsOf("b", "c", "d") });
  await until("all records", () => count === 8);
  expect(writes).toHaveBeenCalledTimes(4);
  for (const call of calls) call.cancel();
});
