/**
 * How clients and gateways read from a node over gRPC: records and errors arrive complete, and no
 * streams or connections are left open.
 */
import { setMaxListeners } from "node:events";

import { expect, onTestFinished, test } from "vitest";

import { ConsumerTimeout } from "../../../src/client/core/consumers/wait-timeout.ts";
import { Channels } from "../../../src/client/grpc/channel.ts";
import { BatchReader } from "../../../src/client/grpc/consume/batch-reader.ts";
import { LogReads } from "../../../src/client/grpc/consume/log-reads.ts";
import { RangeReader } from "../../../src/client/core/consumers/range-reader.ts";
import type { CallLimits } from "../../../src/client/grpc/node-calls.ts";
import { resolveClientOptions } from "../../../src/client/grpc/options.ts";
import { GrpcTransport } from "../../../src/client/grpc/transport.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { decodeRecord, encodeRecords } from "../../../src/common/record.ts";
import type { RecordBatch } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { recordsOf, startLoopback, until } from "./loopback.ts";

function open(): Channels {
  const channels = new Channels({ clock: systemClock, credentials: () => credentialsWith({}) });
  onTestFinished(() => channels.close());
  return channels;
}

const limits: CallLimits = { timeoutMs: 5_000 };
const never = new AbortController().signal;

const at = (offset: number) => ({ offset, consistency: "linearizable" }) as const;

/** Reads the batches of a node from an offset on. */
function batchesOf(
  channels: Channels,
  address: string,
  { offset, follow = false, signal = never }: Range,
  reads = readsOf(channels, address),
): AsyncGenerator<RecordBatch, void, undefined> {
  const limit = new ConsumerTimeout(systemClock, undefined);
  const terms = { consistency: "local", signal, limit, deadlineMs: Infinity } as const;
  return new RangeReader(reads, { from: offset, follow, ...terms }).batches();
}

function readsOf(channels: Channels, address: string): LogReads {
  const options = resolveClientOptions({ servers: [address], discovery: false });
  return new LogReads({ servers: new GrpcTransport(options, channels).servers, channels });
}

interface Range {
  readonly offset: number;
  readonly follow?: boolean;
  readonly signal?: AbortSignal;
}

test("a record arrives with its key, headers and timestamp", async () => {
  const { log, address } = await startLoopback();
  const content = { value: Buffer.from("{}"), key: "k", headers: { a: "b" }, json: true };
  await log.produce({ records: encodeRecords([content]) });
  const record = await open().to(address).read(at(0), limits);
  expect(record).toMatchObject({ ...content, offset: 0, timestampMs: expect.any(Number) });
});

test("an empty key differs from no key", async () => {
  const { log, address } = await startLoopback();
  const value = Buffer.from("a");
  await log.produce({ records: encodeRecords([{ value, key: "" }, { value }]) });
  const channels = open();
  expect(await channels.to(address).read(at(0), limits)).toHaveProperty("key", "");
  expect(await channels.to(address).read(at(1), limits)).not.toHaveProperty("key");
});

test("a member's error arrives with its code and fields", async () => {
  const { log, address } = await startLoopback();
  const channels = open();
  await expect(
    channels.to(address).read(at(Number.MAX_SAFE_INTEGER), limits),
  ).rejects.toMatchObject({
    code: "offset-out-of-range",
    fields: { endOffset: 0 },
  });
  log.startOffset = 3;
  const range = { offset: 1 };
  await expect(batchesOf(channels, address, range).next()).rejects.toMatchObject({
    code: "offset-trimmed",
    fields: { startOffset: 3 },
  });
});

test("batches arrive as they are stored, and end with the log", async () => {
  const { log, address } = await startLoopback();
  await log.produce({ records: recordsOf("a", "b", "c") });
  await log.produce({ records: recordsOf("d") });
  const found: (string | number)[] = [];
  const range = { offset: 1 };
  for await (const { offset, count, records } of batchesOf(open(), address, range)) {
    found.push(offset, count, decodeRecord(records, 0).value.toString());
  }
  expect(found).toEqual([1, 2, "b", 3, 1, "d"]);
});

test("a member stops sending when the reader stops reading", async () => {
  const { log, address } = await startLoopback();
  const value = Buffer.alloc(256 * 1024);
  for (let count = 0; count < 100; count += 1) await log.produce({ records: recordsOf(value) });
  const batches = batchesOf(open(), address, { offset: 0 });
  await batches.next();
  await until("the member has sent some", () => log.batchesRead > 1);
  const taken: number[] = [];
  // The member has stopped if it hasn't read another batch during 200 polls.
  await until("the member has stopped", () => {
    taken.push(log.batchesRead);
    return taken.length > 200 && taken.at(-1) === taken.at(-200);
  });
  // On a busy machine, round trips look long, and the window may grow by 28 batches.
  expect(log.batchesRead).toBeLessThan(30 + 28);
  await batches.return();
  await until("the stream has ended", () => log.openStreams === 0);
});

test("a stream over a member's limit is refused instead of waiting", async () => {
  const options = { streamsMax: 3, callsPerConnectionMax: 3 };
  const { log, address } = await startLoopback({ options });
  const node = open().to(address);
  const range = { offset: 0, consistency: "local" } as const;
  const streams = [1, 2, 3].map(() => new BatchReader(node, { ...range, follow: true }));
  await until("the streams are open", () => log.openStreams === streams.length);
  const extra = new BatchReader(node, { ...range, follow: true });
  await new Promise<void>((resolve) => void extra.onNext(resolve));
  expect(() => extra.take()).toThrow(expect.objectContaining({ code: "overloaded" }));
  const page = new BatchReader(node, { ...range, follow: false });
  await new Promise<void>((resolve) => void page.onNext(resolve));
  expect(page.take()).toBeUndefined();
});

test("an abort ends calls and streams at once, with its reason", async () => {
  const { log, address } = await startLoopback();
  const channels = open();
  const stop = new AbortController();
  const range = { offset: 0, follow: true, signal: stop.signal };
  const next = batchesOf(channels, address, range).next();
  await until("the stream is open", () => log.openStreams === 1);
  const reason = new ProglogError("unavailable", "Member m1 is gone.");
  stop.abort(reason);
  await expect(next).rejects.toBe(reason);
  await expect(channels.to(address).read(at(0), { ...limits, signal: stop.signal })).rejects.toBe(
    reason,
  );
  await until("the stream has ended", () => log.openStreams === 0);
});

test("thousands of cancelled streams don't break the connection of others", async () => {
  const { log, address } = await startLoopback();
  const channels = open();
  const next = batchesOf(channels, address, { offset: 0, follow: true }).next();
  await until("the stream is open", () => log.openStreams === 1);
  // As in one client. Otherwise each stream would first ask for the members.
  const reads = readsOf(channels, address);
  for (let round = 0; round < 3; round += 1) {
    const stop = new AbortController();
    setMaxListeners(1000, stop.signal);
    const range = { offset: 0, follow: true, signal: stop.signal };
    const others = Array.from({ length: 500 }, async () =>
      batchesOf(channels, address, range, reads).next(),
    );
    await until("the others are open", () => log.openStreams === 501);
    stop.abort(new Error("enough"));
    await Promise.allSettled(others);
    await until("the others have ended", () => log.openStreams <= 1);
  }
  await log.produce({ records: recordsOf("a") });
  expect(await next).toMatchObject({ value: { offset: 0 } });
});

test("reads from a member that stops or has stopped fail as unavailable", async () => {
  const { server, log, address } = await startLoopback();
  const node = open().to(address);
  const reader = new BatchReader(node, { offset: 0, consistency: "local", follow: true });
  const ended = new Promise<void>((resolve) => void reader.onNext(resolve));
  await until("the stream is open", () => log.openStreams === 1);
  await server.close();
  await ended;
  expect(() => reader.take()).toThrow(expect.objectContaining({ code: "unavailable" }));
  await expect(node.read(at(0), limits)).rejects.toMatchObject({ code: "unavailable" });
});

test("connections to former members are closed, and close() closes all", async () => {
  const [former, kept] = [await startLoopback(), await startLoopback()];
  const channels = open();
  const nodes = [former, kept];
  for (const { address } of nodes) {
    const next = batchesOf(channels, address, { offset: 0, follow: true }).next();
    next.catch(() => undefined);
  }
  await until("the streams are open", () => nodes.every(({ log }) => log.openStreams === 1));
  channels.keepOnly(new Set([kept.address]));
  await until("the former member's stream has ended", () => former.log.openStreams === 0);
  expect(kept.log.openStreams).toBe(1);
  await channels.close();
  await until("the other stream has ended", () => kept.log.openStreams === 0);
  expect(() => channels.to(kept.address)).toThrow(expect.objectContaining({ code: "unavailable" }));
});
