/**
 * How channels connect: how soon they reach a node that has restarted or moved, and how they try an
 * address first. The connections are real. Time is not.
 */
import { promises as dns } from "node:dns";
import { createServer as createHttp2Server } from "node:http2";
import type { Settings } from "node:http2";
import { createServer, Socket } from "node:net";
import type { AddressInfo } from "node:net";

import { expect, onTestFinished, test, vi } from "vitest";

import type { Clock } from "../../../src/common/clock.ts";
import { systemClock } from "../../../src/common/system.ts";
import { Consistency, LogService } from "../../../src/gen/log/v1/log.ts";
import { credentialsWith, ManagedCredentials } from "../../../src/wire/credentials.ts";
import { NodeConnection } from "../../../src/wire/node-connection.ts";
import type { ConnectionParts } from "../../../src/wire/node-connection.ts";
import { manualClock, settled } from "../storage/simulated.ts";
import { startServer } from "./plain-server.ts";

const read = { offset: 0n, consistency: Consistency.LOCAL };
const terms = { kind: "read", timeoutMs: 20_000 } as const;

function connect(address: string, limits: ConnectionParts["limits"] = {}): NodeConnection {
  const parts = { clock: systemClock, credentials: () => credentialsWith({}), limits };
  const connection = new NodeConnection(address, parts);
  onTestFinished(() => connection.drop());
  return connection;
}

/** A port that isn't a node. */
async function startPort(onSocket: (socket: Socket) => void): Promise<number> {
  const server = createServer((socket) => onSocket(socket.on("error", () => undefined)));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

test("a socket that is opened after its channel was dropped is destroyed at once", async () => {
  const held = new ManagedCredentials(credentialsWith({}));
  await held.release();
  const socket = new Socket();
  held.hold(socket);
  expect(socket.destroyed).toBe(true);
});

test("a node that has gone is tried twice a second, and its name is looked up every second", async () => {
  const found = [{ address: "127.0.0.1", family: 4 }];
  const lookup = vi.spyOn(dns, "lookup").mockResolvedValue(found as never);
  const resolveTxt = vi.spyOn(dns, "resolveTxt").mockResolvedValue([]);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
  const triesMs: number[] = [];
  let passedMs = 0;
  const port = await startPort((socket) => {
    triesMs.push(passedMs);
    socket.destroy();
  });
  const connection = connect(`moved.example:${String(port)}`);
  for (; passedMs < 10_000; passedMs += 100) {
    connection.ask(LogService.consume, read, terms).catch(() => undefined);
    await settled();
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(triesMs.length).toBeGreaterThan(16);
  // A node that only restarts is back soon.
  expect(triesMs.filter((ms) => ms < 1000).length).toBeGreaterThan(4);
  expect(lookup.mock.calls.length).toBeGreaterThan(5);
  // Not every network answers such a question.
  expect(resolveTxt).not.toHaveBeenCalled();
  await connection.drop();
  const { length } = triesMs;
  for (let turn = 0; turn < 50; turn += 1) {
    await settled();
    await vi.advanceTimersByTimeAsync(100);
  }
  // One try may still have been under way.
  expect(triesMs.length).toBeLessThanOrEqual(length + 1);
});

test("a message above the limit is neither sent nor received", async () => {
  let valueBytes = 900;
  const port = await startServer((answer) => {
    const value = Buffer.alloc(valueBytes);
    answer(null, { record: { value, offset: 0n, headers: {}, timestampMs: 0n, json: false } });
  });
  const connection = connect(`127.0.0.1:${String(port)}`, { messageBytesMax: 1000 });
  const answered = await connection.ask(LogService.consume, read, terms);
  expect(answered.record?.value).toHaveLength(valueBytes);
  const refused = { code: "record-too-large" };
  const large = { ...LogService.consume, requestSerialize: () => Buffer.alloc(1100) };
  await expect(connection.ask(large, read, terms)).rejects.toMatchObject(refused);
  valueBytes = 1100;
  await expect(connection.ask(LogService.consume, read, terms)).rejects.toMatchObject(refused);
});

test.each([
  ["a mebibyte", undefined, 2 ** 20],
  ["as many bytes as the caller says", 4096, 4096],
])("a node may send %s before they are read", async (_, windowBytes, expected) => {
  const node = createHttp2Server();
  await new Promise<void>((resolve) => node.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void node.close());
  const settings = new Promise<Settings>((resolve) => {
    node.on("session", (session) => session.once("remoteSettings", resolve));
  });
  const { port } = node.address() as AddressInfo;
  const connection = connect(`127.0.0.1:${String(port)}`, { windowBytes });
  connection.ask(LogService.consume, read, terms).catch(() => undefined);
  expect(await settings).toMatchObject({ initialWindowSize: expected });
});

test("an address that accepts connections is tried first, which leaves no timer", async () => {
  const clock = manualClock();
  const port = await startServer((answer) => answer(null, { record: undefined }));
  const connection = connect(`127.0.0.1:${String(port)}`, { dialClock: clock });
  await connection.ask(LogService.consume, read, terms);
  expect(clock.pendingCount).toBe(0);
});

test("a host that doesn't accept a connection in time gets no call", async () => {
  const handle = vi.fn();
  const port = await startServer(handle);
  const setTimer: Clock["setTimer"] = (_, fire) => {
    queueMicrotask(fire);
    return { cancel: () => undefined };
  };
  const connection = connect(`127.0.0.1:${String(port)}`, {
    dialClock: { ...manualClock(), setTimer },
  });
  await expect(connection.ask(LogService.consume, read, terms)).rejects.toMatchObject({
    code: "unavailable",
    message: expect.stringContaining("accept") as string,
  });
  expect(handle).not.toHaveBeenCalled();
});

test("drop() waits until the socket that tries an address is closed", async () => {
  const clock = manualClock();
  const port = await startPort(() => undefined);
  const timersLeft = new Promise<number>((resolve) => {
    const setTimer: Clock["setTimer"] = (delayMs, fire) => {
      queueMicrotask(() => void connection.drop().then(() => resolve(clock.pendingCount)));
      return clock.setTimer(delayMs, fire);
    };
    const connection = connect(`127.0.0.1:${String(port)}`, { dialClock: { ...clock, setTimer } });
    connection.ask(LogService.consume, read, terms).catch(() => undefined);
  });
  expect(await timersLeft).toBe(0);
});

test("a new connection that stays silent is given up", async () => {
  const port = await startPort((socket) => socket.resume());
  const asked = connect(`127.0.0.1:${port}`, { greetingMs: 50 }).ask(
    LogService.consume,
    read,
    terms,
  );
  await expect(asked).rejects.toThrow("Failed to connect");
});

test("a connection that has greeted outlasts the time for that", async () => {
  const clock = manualClock();
  const port = await startServer((answer) => {
    clock.advance(100);
    answer(null, { record: undefined });
  });
  const parts = {
    clock: { ...systemClock, setTimer: clock.setTimer.bind(clock) },
    limits: { greetingMs: 50 },
  };
  const node = new NodeConnection(`127.0.0.1:${port}`, {
    ...parts,
    credentials: () => credentialsWith({}),
  });
  onTestFinished(() => node.drop());
  await expect(node.ask(LogService.consume, read, terms)).resolves.toBeDefined();
});
