/** A connection's order of answers, its limits and its end, with handlers that a test finishes. */
import { Duplex } from "node:stream";

import { expect, test } from "vitest";

import { present } from "../../../src/common/assert.ts";
import { plainCaller } from "../../../src/common/caller.ts";
import { WorkBudget } from "../../../src/common/work-budget.ts";
import { mapEach } from "../../../src/kafka/admin/parts.ts";
import { api } from "../../../src/kafka/api.ts";
import type { Answer, KafkaCall } from "../../../src/kafka/api.ts";
import { Connection } from "../../../src/kafka/connection.ts";
import { SharedMemory } from "../../../src/kafka/memory.ts";
import { Session } from "../../../src/kafka/session.ts";
import { bytes, int8, list } from "../../../src/kafka/wire/types.ts";
import { Access } from "../../../src/security/access.ts";
import { encodeRequest, framed } from "../../e2e/kafka/raw-client.ts";
import { accessContent } from "../../support/security/tokens.ts";
import { ManualClock, turns } from "../client/manual-clock.ts";

const kibibyte = 1024;
const messages = {
  key: 0,
  name: "Test",
  versions: [0, 0],
  request: bytes,
  response: bytes,
} as const;
/** An API other than Produce, whose request is a list. */
const listing = { ...messages, key: 1, request: list(int8) };
const small = Buffer.alloc(1);

function listOf(count: number, paddingBytes = 0): Buffer {
  const request = encodeRequest(listing, 0, new Array<number>(count).fill(0));
  return framed(Buffer.concat([request, Buffer.alloc(paddingBytes)]));
}

function requestOf(id: number, size = 1): Buffer {
  return framed(encodeRequest(messages, 0, Buffer.alloc(size), id));
}

/** The client's end of a socket. Unless it reads, no write of the node ever ends. */
class Client extends Duplex {
  reads = true;
  readonly #received: Buffer[] = [];

  override _read(): void {}

  override _write(chunk: Buffer, _: string, done: () => void): void {
    if (!this.reads) return;
    this.#received.push(chunk);
    done();
  }

  async send(...requests: readonly (Buffer | null)[]): Promise<void> {
    for (const request of requests) this.push(request);
    await turns();
  }

  /** The correlation ids of the answers. */
  async answered(): Promise<number[]> {
    await turns();
    const all = Buffer.concat(this.#received);
    const ids = [];
    for (let at = 0; at < all.length; at += 4 + all.readInt32BE(at))
      ids.push(all.readInt32BE(at + 4));
    return ids;
  }
}

interface Started {
  readonly call: KafkaCall;
  readonly answer: (answer: Answer<Buffer> | Promise<never>) => void;
}

function world({ proceeds = true } = {}) {
  const clock = new ManualClock();
  const started: Started[] = [];
  const causes: string[] = [];
  const connections: Connection[] = [];
  const handle = async (_: unknown, call: KafkaCall): Promise<Answer<Buffer>> => {
    if (proceeds) call.proceed();
    return new Promise((answer) => started.push({ call, answer }));
  };
  const parts = {
    apis: new Map([
      [0, api({ ...messages, handle })],
      [1, api({ ...listing, handle })],
    ]),
    requestMemory: {
      produce: new SharedMemory(100 * kibibyte),
      hugeProduce: new SharedMemory(100 * kibibyte),
      other: new SharedMemory(100 * kibibyte),
    },
    answerMemory: new SharedMemory(100 * kibibyte),
    produceBytesMax: 4096 * kibibyte,
    lane: new WorkBudget(clock).lane("reads"),
    handlerLane: new WorkBudget(clock).lane("reads"),
    clock,
    onRequest: () => undefined,
    onClose: (cause: string) => causes.push(cause),
  };
  return {
    started,
    causes,
    connections,
    heldBytes: () =>
      [...Object.values(parts.requestMemory), parts.answerMemory].reduce(
        (sum, { usedBytes }) => sum + usedBytes,
        0,
      ),
    connect(access?: Access): Client {
      const client = new Client();
      connections.push(new Connection(client, "host", new Session({ access }, plainCaller), parts));
      return client;
    },
    async pass(ms: number): Promise<void> {
      await clock.advance(ms);
      for (const connection of connections) connection.check(clock.now());
      await turns();
    },
  };
}

test("answers leave in the order of their requests, however the bytes arrive", async () => {
  const { connect, started } = world();
  const client = connect();
  const all = Buffer.concat([1, 2, 3].map((id) => requestOf(id)));
  await client.send(...[...all].map((byte) => Buffer.of(byte)));
  started[2]?.answer(small);
  started[1]?.answer("silence");
  expect(await client.answered()).toEqual([]);
  started[0]?.answer(small);
  expect(await client.answered()).toEqual([1, 3]);
});

test("a request waits for the one before, unless that one lets it proceed", async () => {
  const { connect, started } = world({ proceeds: false });
  await connect().send(requestOf(1), requestOf(2), requestOf(3));
  expect(started).toHaveLength(1);
  started[0]?.answer(small);
  await turns();
  expect(started).toHaveLength(2);
  started[1]?.call.proceed();
  await turns();
  expect(started).toHaveLength(3);
});

test("a flood starts 128 requests, and then the socket isn't read", async () => {
  const { connect, started } = world();
  const client = connect();
  await client.send(...Array.from({ length: 5000 }, (_, id) => requestOf(id)));
  expect([started.length, client.isPaused()]).toEqual([128, true]);
  started[0]?.answer(small);
  await turns();
  expect(started).toHaveLength(129);
});

test("large requests wait for the shared memory, and small ones pass them", async () => {
  const { connect, started, heldBytes } = world();
  for (const size of [60 * kibibyte, 60 * kibibyte, 1]) await connect().send(requestOf(1, size));
  expect(started).toHaveLength(2);
  started[0]?.answer(small);
  await turns();
  started[2]?.answer(small);
  await turns();
  expect([started.length, heldBytes()]).toEqual([3, 0]);
});

test("a client that doesn't finish a large request loses its place to one that waits", async () => {
  const { connect, started, causes, pass } = world();
  const slow = connect();
  await slow.send(requestOf(1, 60 * kibibyte).subarray(0, 100));
  await pass(6000);
  expect(slow.destroyed).toBe(false);
  await connect().send(requestOf(1, 60 * kibibyte));
  await pass(1);
  expect([slow.destroyed, causes, started.length]).toEqual([true, ["slow"], 1]);
});

test("a huge request keeps its place for as long as it arrives fast enough", async () => {
  const { connect, pass } = world();
  const client = connect();
  await client.send(requestOf(1, 4000 * kibibyte).subarray(0, 3072 * kibibyte));
  await connect().send(requestOf(1, 3000 * kibibyte).subarray(0, 100));
  await pass(7000);
  expect(client.destroyed).toBe(false);
  await pass(2000);
  expect(client.destroyed).toBe(true);
});

test("a producer waits neither for huge requests nor for those of other APIs", async () => {
  const { connect, started } = world();
  await connect().send(listOf(1, 90 * kibibyte));
  await connect().send(requestOf(1, 3000 * kibibyte).subarray(0, 100));
  await connect().send(requestOf(1, 60 * kibibyte));
  expect(started).toHaveLength(2);
});

test("a large request that waits loses its place if another needs it, unless it produces", async () => {
  const { connect, started, causes, pass } = world({ proceeds: false });
  const requests = [listOf(1, 60 * kibibyte), requestOf(1, 60 * kibibyte), listOf(1)];
  const clients = requests.map(() => connect());
  for (const [at, client] of clients.entries()) await client.send(requests[at] ?? null);
  await pass(6000);
  expect(causes).toEqual([]);
  for (const request of requests) await connect().send(request);
  await pass(1);
  expect(clients.map(({ destroyed }) => destroyed)).toEqual([true, false, false]);
  expect([causes, started[0]?.call.signal.aborted]).toEqual([["overloaded"], true]);
});

test("the items of long lists count as memory", async () => {
  const { connect, started, causes, heldBytes } = world({ proceeds: false });
  for (const count of [400, 400, 400, 100]) await connect().send(listOf(count));
  expect([started.length, causes]).toEqual([3, ["overloaded"]]);
  for (const { answer } of started) answer(small);
  await turns();
  expect(heldBytes()).toBe(0);
});

test("a hundred answers that aren't read leave a share for the next one", async () => {
  const memory = new SharedMemory(64 * 1024 * kibibyte);
  expect(memory.shareBytes).toBe(8 * 1024 * kibibyte);
  for (let left = 100; left >= 0; left -= 1)
    await memory.take(memory.shareBytes, AbortSignal.abort());
  expect([memory.shareBytes, memory.isShort]).toEqual([256 * kibibyte, false]);
});

test("a client that doesn't read gets no more answers, and is closed after a minute", async () => {
  const { connect, started, causes, heldBytes, pass } = world({ proceeds: false });
  const client = connect();
  client.reads = false;
  await client.send(requestOf(1), requestOf(2));
  started[0]?.answer(Buffer.alloc(50 * kibibyte));
  await pass(59_000);
  expect([started.length, client.destroyed]).toEqual([1, false]);
  expect(heldBytes()).toBeGreaterThan(50 * kibibyte);
  await pass(2000);
  expect([client.destroyed, causes, heldBytes()]).toEqual([true, ["slow"], 0]);
});

test("a client that doesn't read is closed sooner if another needs the memory", async () => {
  const { connect, started, pass } = world({ proceeds: false });
  const [slow, other] = [connect(), connect()];
  slow.reads = false;
  await slow.send(requestOf(1));
  await other.send(requestOf(2));
  started[0]?.answer(Buffer.alloc(60 * kibibyte));
  await turns();
  void started[1]?.call.reserve(60 * kibibyte).then(() => started[1]?.answer(small));
  expect(await other.answered()).toEqual([]);
  await pass(6000);
  expect([slow.destroyed, await other.answered()]).toEqual([true, [2]]);
});

test("unsent answers never take more than twice the shared memory", async () => {
  const { connect, started, causes, heldBytes } = world();
  for (let at = 0; at < 5; at += 1)
    await Object.assign(connect(), { reads: false }).send(requestOf(at));
  for (const { answer } of started) answer(Buffer.alloc(60 * kibibyte));
  await turns();
  expect(causes).toEqual(["overloaded", "overloaded"]);
  expect(heldBytes()).toBeLessThan(200 * kibibyte);
});

test("a client that goes ends the waits of its requests, and all memory comes back", async () => {
  const { connect, started, causes, heldBytes } = world({ proceeds: false });
  const clients = [connect(), connect(), connect()];
  for (const client of clients) await client.send(requestOf(1, 40 * kibibyte));
  for (const { call, answer } of started) {
    const waited = call.reserve(80 * kibibyte).then(async () => {
      await new Promise((resolve) => call.signal.addEventListener("abort", resolve));
      throw call.signal.reason as Error;
    });
    answer(waited);
  }
  await turns();
  for (const client of clients.reverse()) client.destroy();
  await turns();
  expect([started.length, causes, heldBytes()]).toEqual([2, [], 0]);
});

test("requests that a client sent before it closed its side still run", async () => {
  const { connect, started } = world({ proceeds: false });
  const client = connect();
  await client.send(requestOf(1), requestOf(2), null);
  started[0]?.answer("silence");
  await turns();
  expect(started[1]?.call.signal.aborted).toBe(false);
  started[1]?.answer(small);
  expect([await client.answered(), client.destroyed]).toEqual([[2], true]);
});

test("a stop ends the waits, sends the answers under way, and starts nothing new", async () => {
  const { connect, connections, started } = world({ proceeds: false });
  const client = connect();
  await client.send(requestOf(1), requestOf(2));
  connections[0]?.stop();
  expect(started[0]?.call.signal.aborted).toBe(true);
  started[0]?.answer(small);
  expect([await client.answered(), client.destroyed, started.length]).toEqual([[1], true, 1]);
});

test("a handler closes its connection after the earlier answers", async () => {
  const { connect, started, causes } = world();
  const client = connect();
  await client.send(requestOf(1), requestOf(2), requestOf(3));
  started[2]?.answer(small);
  started[1]?.answer("close");
  started[0]?.answer(small);
  expect([await client.answered(), client.destroyed, causes]).toEqual([[1], true, []]);
});

test("a handler with thousands of quick items lets other work in between", async () => {
  const { connect, started } = world();
  await connect().send(requestOf(1));
  const { call } = present(started[0], "the request has started");
  let isLater = false;
  setImmediate(() => (isLater = true));
  const seen = await mapEach(new Array<number>(1000).fill(0), call, () => isLater);
  expect(seen.at(-1)).toBe(true);
});

test("a handler's bug closes only its connection", async () => {
  const { connect, started, causes } = world();
  const clients = [connect(), connect()];
  for (const client of clients) await client.send(requestOf(1));
  started[0]?.answer(Promise.reject(new TypeError("a bug")));
  await turns();
  expect([causes, clients.map(({ destroyed }) => destroyed)]).toEqual([["failed"], [true, false]]);
});

test("an idle connection is closed after ten minutes, but not one whose request waits", async () => {
  const { connect, pass } = world();
  const clients = [connect(), connect()];
  await clients[1]?.send(requestOf(1));
  await pass(599_000);
  expect(clients.map(({ destroyed }) => destroyed)).toEqual([false, false]);
  await pass(2000);
  expect(clients.map(({ destroyed }) => destroyed)).toEqual([true, false]);
});

test("an unknown caller reaches no handler, sends nothing large, and has ten seconds", async () => {
  const { connect, started, causes, pass } = world();
  const access = new Access(accessContent);
  await connect(access).send(requestOf(1));
  await connect(access).send(requestOf(1, 21_000).subarray(0, 6));
  const silent = connect(access);
  await pass(10_001);
  expect([started, silent.destroyed]).toEqual([[], true]);
  expect(causes).toEqual(["unauthenticated", "malformed", "unauthenticated"]);
});
