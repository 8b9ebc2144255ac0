/** Every kind of answer over gRPC can say that the node is busy. */
import { EventEmitter, once } from "node:events";

import { Metadata } from "@grpc/grpc-js";
import { expect, onTestFinished, test, vi } from "vitest";

import { openProduceBatch } from "../../../src/client/grpc/channel.ts";
import { BusySignal } from "../../../src/common/busy-signal.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import { markedIfBusy } from "../../../src/rpc/log/produce-batch.ts";
import { callsHandler } from "../../../src/rpc/operations.ts";
import { resolveRpcOptions } from "../../../src/rpc/options.ts";
import { CallGate } from "../../../src/rpc/server/call-gate.ts";
import type { RpcServerSettings } from "../../../src/rpc/server/server.ts";
import { ReaderMemory } from "../../../src/service/readers/reader-memory.ts";
import { bindings } from "../../../src/wire/bindings.ts";
import { CallStream } from "../../../src/wire/call-stream.ts";
import {
  callsPath,
  cancellationOf,
  decodeAnswers,
  encodeCall,
} from "../../../src/wire/calls-codec.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import { ManualClock, turns } from "../client/manual-clock.ts";
import { nodeLimits, startLoopback, until } from "./loopback.ts";

const call = (async (_: string, { key }: { key: string }) => {
  if (key === "bad") throw new ProglogError("invalid-request", "No.");
  const records = Buffer.alloc(key === "large" ? 40_000 : 1);
  return { batches: [{ offset: 0, count: 1, timestampMs: 0, records }], isWhole: true };
}) as RpcServerSettings["call"];

async function start() {
  const busy = new BusySignal({ now: () => 0 });
  const { address } = await startLoopback({ call, busy });
  const connect = () => {
    const onBusy = vi.fn();
    const credentials = () => credentialsWith({});
    const connection = new NodeConnection(address, { clock: systemClock, credentials, onBusy });
    onTestFinished(async () => connection.drop());
    const read = async (key: string) =>
      connection.call("readKey", { key }, { timeoutMs: 60_000 }).catch(() => undefined);
    return { connection, onBusy, read };
  };
  return { busy, address, connect };
}

test.each(["good", "bad"])("the unary answer to a %s call has the mark", async (key) => {
  const { busy, address, connect } = await start();
  const { onBusy, read } = connect();
  await read(key);
  expect(onBusy).not.toHaveBeenCalled();
  busy.hear();
  await read(key);
  expect(onBusy.mock.calls).toEqual([[address]]);
});

test("the receipt of an append has the mark", async () => {
  const { busy, connect } = await start();
  const { connection, onBusy } = connect();
  const stream = openProduceBatch(connection);
  stream.on("error", () => undefined);
  const append = async (id: number) => {
    const records = encodeRecords([{ value: Buffer.from("x") }]);
    stream.write({ id, count: 1, records, timeoutMs: 0 });
    await once(stream as never, "data");
    return onBusy.mock.calls.length;
  };
  expect(await append(1)).toBe(0);
  busy.hear();
  expect(await append(2)).toBe(1);
});

test("a busy node lets only large batches be chained", () => {
  const busy = new BusySignal({ now: () => 0 });
  const receipt = { id: 1, offset: 0, count: 1, timestampMs: 0, canChain: true } as const;
  const canChain = (bytes: number) => "canChain" in markedIfBusy(receipt, bytes, busy);
  expect(canChain(100)).toBe(true);
  busy.hear();
  expect([canChain(100), canChain(100_000)]).toEqual([false, true]);
});

test("a stream that waits for no answer is warned when another caller gets the mark", async () => {
  const { busy, connect } = await start();
  const [idle, other] = [connect(), connect()];
  const shared = vi.spyOn(CallStream.prototype, "ask");
  onTestFinished(() => shared.mockRestore());
  while (shared.mock.calls.length === 0) await idle.read("good");
  busy.hear();
  await other.read("good");
  await until("the warning", () => idle.onBusy.mock.calls.length === 1);
});

test("a node forgets a stream that has ended, instead of keeping it for warnings", async () => {
  const { busy, connect } = await start();
  const forget = vi.fn();
  const listen = vi.spyOn(busy, "onWarning").mockReturnValue(forget);
  const { connection, read } = connect();
  while (listen.mock.calls.length === 0) await read("good");
  await connection.drop();
  await expect.poll(() => forget.mock.calls.length).toBe(listen.mock.calls.length);
});

test("answers that wait for a full link have the mark, and are dropped if the caller leaves", async () => {
  const clock = new ManualClock();
  const written: { isBusy: boolean; ids: number[]; taken: () => void }[] = [];
  const stream = Object.assign(new EventEmitter(), {
    metadata: new Metadata(),
    getPath: () => callsPath,
    sendMetadata: () => undefined,
    write(wire: Buffer, taken: () => void) {
      const onBusy = vi.fn();
      const answers = decodeAnswers(wire, onBusy).filter(({ body }) => body.length > 0);
      written.push({
        isBusy: onBusy.mock.calls.length > 0,
        ids: answers.map(({ id }) => id),
        taken,
      });
    },
  });
  const gate = new CallGate(resolveRpcOptions(nodeLimits), console, () => undefined as never);
  callsHandler({ gate, clock, call, readers: new ReaderMemory(clock) })(stream as never);
  const request = bindings.readKey.encodeRequest({ key: "large" });
  const ask = async (id: number) => {
    const terms = { timeoutMs: 60_000, traceparent: "", isForwarded: false };
    stream.emit("data", encodeCall({ id, method: "ReadKey", request, ...terms }));
    await clock.advance(1);
    await turns();
  };
  await turns();
  for (const id of [1, 2, 3]) await ask(id);
  stream.emit("data", encodeCall(cancellationOf(2)));
  await clock.advance(1000);
  written[0]?.taken();
  written[1]?.taken();
  await ask(4);
  expect(written).toMatchObject([
    { isBusy: false, ids: [1] },
    { isBusy: true, ids: [3] },
    { isBusy: false, ids: [4] },
  ]);
});
