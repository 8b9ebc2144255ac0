/** Reads of single records on the stream that frequent calls share, over gRPC. */
import { credentials } from "@grpc/grpc-js";
import { expect, onTestFinished, test, vi } from "vitest";

import { Channels } from "../../../src/client/grpc/channel.ts";
import type { ProglogError } from "../../../src/common/errors.ts";
import { systemClock } from "../../../src/common/system.ts";
import { ProduceRequest, Record } from "../../../src/gen/log/v1/log.ts";
import { ReaderMemory } from "../../../src/service/readers/reader-memory.ts";
import { CallStream } from "../../../src/wire/call-stream.ts";
import { noBytes } from "../../../src/wire/calls-codec.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import { ask, startLoopback } from "./loopback.ts";

const large = Buffer.alloc(1_000_000, "abc");

/** A node with a small record at offset 0, and a large one at offset 1. */
async function start(isGateway = true, isMember = false) {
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
    isMember: () => isMember,
  });
  const shared = vi.spyOn(CallStream.prototype, "ask");
  const unary = vi.spyOn(NodeConnection.prototype, "ask");
  const metered = vi.spyOn(ReaderMemory.prototype, "answer");
  onTestFinished(async () => {
    for (const spy of [shared, unary, metered]) spy.mockRestore();
    await channels.close();
  });
  const read = async (offset: number, limits = {}) =>
    channels
      .to(node.address)
      .read({ offset, consistency: "linearizable" }, { timeoutMs: 60_000, ...limits });
  const untilShared = async (offset = 0) => {
    for (let nth = 0; nth < 200 && shared.mock.calls.length === 0; nth += 1)
      await read(offset).catch(() => undefined);
    unary.mockClear();
    metered.mockClear();
  };
  return { ...node, shared, unary, metered, read, untilShared };
}

test.each([
  ["a gateway", true, false],
  ["a client at a member's own address", false, true],
])("%s reads a small record without a call of its own", async (_, isGateway, isMember) => {
  const { read, untilShared, unary } = await start(isGateway, isMember);
  await untilShared();
  expect((await read(0)).value.toString()).toBe("small");
  expect(unary).not.toHaveBeenCalled();
});

test("polls at the end of the log share the stream, and get the same error", async () => {
  const { read, untilShared, unary } = await start();
  const poll = async () =>
    read(2).catch((error: unknown) => {
      const { code, message, fields } = error as ProglogError;
      return [code, message, fields];
    });
  const before = await poll();
  await untilShared(2);
  expect(await poll()).toEqual(before);
  expect(before).toMatchObject(["offset-out-of-range", expect.any(String), { endOffset: 2 }]);
  expect(unary).not.toHaveBeenCalled();
});

test("at other addresses, a client's reads stay unary, so that a load balancer can spread them", async () => {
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

test("a large record gets a call of its own, and its first read frees its memory", async () => {
  const { read, untilShared, metered, unary } = await start();
  await untilShared();
  expect(large.equals((await read(1)).value)).toBe(true);
  expect(unary.mock.calls.map(([, , { timeoutMs }]) => timeoutMs)).toEqual([60_000]);
  expect(metered.mock.calls[0]?.[0].signal.aborted).toBe(true);
});

test("the second read of a large record doesn't outlast the request", async () => {
  const { read, untilShared, unary } = await start();
  await untilShared();
  await read(1, { deadlineMs: systemClock.now() + 60_000 });
  expect(unary.mock.calls[0]?.[2].timeoutMs).toBeLessThan(60_000);
});

test("a read on the stream ends when its signal aborts", async () => {
  const { read, untilShared, unary } = await start();
  await untilShared();
  const [gone, reason] = [new AbortController(), new Error("The reader has left.")];
  const reading = read(1, { signal: gone.signal });
  gone.abort(reason);
  await expect(reading).rejects.toBe(reason);
  expect(unary).not.toHaveBeenCalled();
});
