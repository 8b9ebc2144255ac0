/** A gateway's reads on the stream that frequent calls share, over gRPC. */
import { credentials } from "@grpc/grpc-js";
import { expect, onTestFinished, test, vi } from "vitest";

import { Channels } from "../../../src/client/grpc/channel.js";
import type { ProglogError } from "../../../src/common/errors.js";
import { systemClock } from "../../../src/common/system.js";
import { AnswerKind, ConsumeRequest, ProduceRequest, Record } from "../../../src/gen/log/v1/log.js";
import type { CallsResponse } from "../../../src/gen/log/v1/log.js";
import { ReaderMemory } from "../../../src/service/readers/reader-memory.js";
import { CallStream } from "../../../src/wire/call-stream.js";
import { noBytes } from "../../../src/wire/calls-codec.js";
import { NodeConnection } from "../../../src/wire/node-connection.js";
import { ask, startLoopback, until } from "./loopback.js";

const large = Buffer.alloc(1_000_000, "abc");

/** A node with a small record at offset 0, and a large one at offset 1. */
async function start(isGateway = true) {
  const node = await startLoopback();
  for (const value of [Buffer.from("small"), large]) {
    const record = { ...Record.decode(noBytes), value };
    await ask((answer) =>
      node.logClient.produce({ ...ProduceRequest.decode(noBytes), record }, answer),
    );
  }
  const channels = new Channels({
    clock: systemClock,
    credentials: () => credentials.createInsecure(),
    isGateway,
  });
  const shared = vi.spyOn(CallStream.prototype, "ask");
  const unary = vi.spyOn(NodeConnection.prototype, "ask");
  const metered = vi.spyOn(ReaderMemory.prototype, "answer");
  onTestFinished(async () => {
    for (const spy of [shared, unary, metered]) spy.mockRestore();
    await channels.close();
  });
  const read = async (offset: number, signal?: AbortSignal) =>
    channels
      .to(node.address)
      .read({ offset, consistency: "linearizable" }, { timeoutMs: 60_000, signal });
  const untilShared = async (offset = 0) => {
    for (let nth = 0; nth < 200 && shared.mock.calls.length === 0; nth += 1)
      await read(offset).catch(() => undefined);
    unary.mockClear();
    metered.mockClear();
  };
  return { ...node, shared, unary, metered, read, untilShared };
}

test("a gateway reads small and large records without a call of their own", async () => {
  const { read, untilShared, unary } = await start();
  await untilShared();
  const [first, second] = await Promise.all([read(0), read(1)]);
  expect([first.value.toString(), large.equals(second.value)]).toEqual(["small", true]);
  expect(unary).not.toHaveBeenCalled();
});

test("polls at the end of the log share the stream, and get the same error", async () => {
  const { read, untilShared, unary } = await start();
  const poll = async () =>
    read(2).catch((error: ProglogError) => [error.code, error.message, error.fields]);
  const before = await poll();
  await untilShared(2);
  expect(await poll()).toEqual(before);
  expect(before).toMatchObject(["offset-out-of-range", expect.any(String), { endOffset: 2 }]);
  expect(unary).not.toHaveBeenCalled();
});

test("a client's reads stay unary, so that a load balancer can spread them", async () => {
  const { untilShared, shared } = await start(false);
  await untilShared();
  expect(shared).not.toHaveBeenCalled();
});

test("after a node has declined a read, the next ones are unary", async () => {
  const { read, untilShared, shared } = await start();
  await untilShared();
  shared.mockClear().mockResolvedValue(undefined);
  for (let nth = 0; nth < 10; nth += 1) expect((await read(0)).value.toString()).toBe("small");
  expect(shared).toHaveBeenCalledTimes(1);
});

test("a large answer frees its memory once it's written", async () => {
  const { read, untilShared, metered } = await start();
  await untilShared();
  await read(1);
  expect(metered.mock.calls.map(([{ signal }]) => signal.aborted)).toEqual([true]);
});

test.each(["is cut off", "cancels the calls", "cancels the stream"])(
  "unread answers count as memory until their caller %s",
  async (how) => {
    const { logClient, metered } = await start();
    const stream = logClient.calls().on("error", () => undefined);
    onTestFinished(() => stream.cancel());
    const request = Buffer.from(
      ConsumeRequest.encode({ ...ConsumeRequest.decode(noBytes), offset: 1n }).finish(),
    );
    const terms = { request, timeoutMs: 0, traceparent: "", isForwarded: false };
    const callsOf = (method: string) =>
      Array.from({ length: 20 }, (_, nth) => ({ id: nth + 1, method, ...terms }));
    stream.write({ calls: callsOf("Consume") });
    await until(
      "the reads",
      () => metered.mock.settledResults.filter(({ type }) => type === "fulfilled").length === 20,
    );
    stream.read(0);
    await until("the first parts", () => stream.readableLength > 1);
    const readers = metered.mock.calls.map(([reader]) => reader);
    const isFree = () => readers.every(({ signal }) => signal.aborted);
    expect(isFree()).toBe(false);
    if (how === "cancels the stream") stream.cancel();
    else if (how === "cancels the calls") stream.write({ calls: callsOf("") });
    else for (const { cut } of readers) cut();
    await until("free memory", isFree);
    if (how === "cancels the stream") return;
    const kinds: AnswerKind[] = [];
    stream.on("data", ({ answers }: CallsResponse) =>
      kinds.push(...answers.map(({ kind }) => kind)),
    );
    await until("a dropped answer", () => kinds.includes(AnswerKind.ABANDONED));
  },
);

test("a read on the stream ends when its signal aborts", async () => {
  const { read, untilShared, unary } = await start();
  await untilShared();
  const [gone, reason] = [new AbortController(), new Error("The reader has left.")];
  const reading = read(1, gone.signal);
  gone.abort(reason);
  await expect(reading).rejects.toBe(reason);
  expect(unary).not.toHaveBeenCalled();
});
