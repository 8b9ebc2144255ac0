/** A client reads each record once and in order, from any node, whatever fails. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { Readable } from "node:stream";
import { MessageChannel } from "node:worker_threads";

import { describe, expect, onTestFinished, test } from "vitest";

import { Client, InternalClient } from "../../../../src/client/client.ts";
import { ProcessKeepAlive } from "../../../../src/client/core/support/process-keep-alive.ts";
import type { ConsumeOptions } from "../../../../src/client/grpc/client-log.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import type { ClientOptions } from "../../../../src/client/grpc/options.ts";
import type { ConsumedRecord } from "../../../../src/client/grpc/record.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { sleep } from "../../../../src/common/clock.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { requireAddress } from "../../../../src/wire/addresses.ts";
import { failureOf, FakeCluster, refusal, statusOf, until } from "./fake-cluster.ts";
import { nodeOf } from "../answers.ts";
import type { NodeAnswers } from "../answers.ts";
import { ManualClock } from "../manual-clock.ts";

function clientOf(cluster: FakeCluster, options: Partial<ClientOptions> = {}): Client {
  const client = new Client({ servers: cluster.addresses, ...options });
  onTestFinished(async () => client.close());
  return client;
}

/** Collects records until the loop ends or there are `count` of them. */
async function collect(
  client: Client,
  options: ConsumeOptions,
  count = Infinity,
): Promise<ConsumedRecord[]> {
  const records: ConsumedRecord[] = [];
  for await (const record of client.consume(options)) {
    records.push(record);
    if (records.length >= count) break;
  }
  return records;
}

const textsOf = (records: readonly ConsumedRecord[]): string[] => records.map((r) => r.text());

describe("read", () => {
  test("returns the record with its key and headers", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    await client.produce("value", { key: "k", headers: { a: "b" } });
    const record = await client.read(0);
    expect(record).toMatchObject({ offset: 0, key: "k", headers: { a: "b" }, isJson: false });
    expect(record.text()).toBe("value");
    expect(await client.endOffset()).toBe(1);
  });

  test("fails for a missing record, and says where the log ends", async () => {
    const cluster = await FakeCluster.start(2);
    const client = clientOf(cluster);
    const error = await failureOf(client.read(0));
    expect(error).toMatchObject({ code: "offset-out-of-range", fields: { endOffset: 0 } });
    await expect(client.read(-1)).rejects.toMatchObject({ code: "invalid-request" });
  });

  test("skips nodes that are damaged, hang or are gone", async () => {
    const cluster = await FakeCluster.start(4);
    cluster.fill("a");
    cluster.node(1).readError = refusal("data-damaged");
    cluster.node(2).isHanging = true;
    const client = clientOf(cluster);
    cluster.node(3).kill();
    for (let nth = 0; nth < 6; nth += 1) expect((await client.read(0)).text()).toBe("a");
  });

  test("finds the only node that answers, however many hang", async () => {
    const cluster = await FakeCluster.start(3);
    cluster.fill("a");
    const client = clientOf(cluster);
    await client.read(0);
    for (const at of [1, 2]) cluster.node(at).isHanging = true;
    expect((await client.read(0)).text()).toBe("a");
  });

  test("fails with the last error at its timeout, and with the signal's reason if the signal aborts", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.node(0).readError = refusal("cannot-confirm");
    const client = clientOf(cluster);
    expect(await failureOf(client.read(0, { timeoutMs: 200 }))).toMatchObject({
      code: "cannot-confirm",
    });
    const controller = new AbortController();
    const reading = client.read(0, { signal: controller.signal });
    controller.abort(new Error("enough"));
    await expect(reading).rejects.toThrow("enough");
    cluster.node(0).isHanging = true;
    const silent = await failureOf(client.read(0, { timeoutMs: 200 }));
    expect(silent).toMatchObject({ code: "unavailable", outcome: null });
  });
});

/** A client whose nodes are plain objects with the given calls. */
function clientOn(clock: ManualClock, node: NodeAnswers): Client {
  const channels = {
    to: () => nodeOf(node),
    keepOnly: () => undefined,
    close: async () => Promise.resolve(),
  };
  const parts = {
    channels,
    hold: new ProcessKeepAlive(),
    attend: async <T>(work: Promise<T>) => work,
  };
  const client = new InternalClient({ servers: ["a:1", "b:1"], clock }, parts);
  onTestFinished(async () => client.close());
  return client;
}

test("a read ends at its timeout, even if no node has listed the members yet", async () => {
  const clock = new ManualClock();
  const client = clientOn(clock, {
    status: async () => new Promise<never>(() => undefined),
    read: async () => Promise.reject(refusal("unavailable")),
  });
  let error: unknown;
  client.read(0, { timeoutMs: 100 }).catch((thrown: unknown) => {
    error = thrown;
  });
  await clock.advance(100);
  expect(error).toMatchObject({ code: "unavailable" });
});

test("a loop receives a batch even if the batch takes longer to arrive than a node may be silent", async () => {
  const clock = new ManualClock();
  const value = Buffer.from("large");
  const batch = { offset: 0, count: 1, timestampMs: 1, records: encodeRecords([{ value }]) };
  const client = clientOn(clock, {
    status: async () => Promise.resolve(statusOf([])),
    read: async () => Promise.resolve({ offset: 0, timestampMs: 1, value }),
    consumeBatches: () => {
      const stream = new Readable({ objectMode: true, read: () => undefined });
      const coming = clock.setTimer(5000, () => stream.push(batch));
      return Object.assign(stream, { cancel: () => coming.cancel() });
    },
  });
  const texts: string[] = [];
  const reading = (async () => {
    for await (const record of client.consume({ follow: true })) texts.push(record.text());
  })().catch(() => undefined);
  await clock.advance(30_000);
  expect(texts).toEqual(["large"]);
  await client.close();
  await reading;
});

test("a read with an unknown option or value is refused", async () => {
  const cluster = await FakeCluster.start(1);
  cluster.fill("0");
  const client = clientOf(cluster);
  const refused = { code: "invalid-request" };
  const strong = { consistency: "strong" as "local" };
  await expect(client.read(0, strong)).rejects.toMatchObject(refused);
  await expect(client.endOffset(strong)).rejects.toMatchObject(refused);
  await expect(collect(client, strong)).rejects.toMatchObject(refused);
  await expect(client.read(0, { timeoutMs: Number.NaN })).rejects.toMatchObject(refused);
  await expect(client.status({ timeout: 5 } as object)).rejects.toMatchObject(refused);
  await expect(client.read(0, null as never)).rejects.toMatchObject(refused);
});

describe("consume", () => {
  test("reads to the end from an offset, the start, the end, or the last few records", async () => {
    const cluster = await FakeCluster.start(2);
    cluster.fill("0", "1", "2");
    cluster.fill("3", "4");
    const client = clientOf(cluster);
    expect(textsOf(await collect(client, {}))).toEqual(["0", "1", "2", "3", "4"]);
    expect(textsOf(await collect(client, { from: 2 }))).toEqual(["2", "3", "4"]);
    expect(textsOf(await collect(client, { from: -2 }))).toEqual(["3", "4"]);
    expect(textsOf(await collect(client, { from: -9 }))).toHaveLength(5);
    expect(await collect(client, { from: "latest" })).toEqual([]);
    // `-count` is -0 if count is 0, and means the last 0 records.
    expect(await collect(client, { from: -0 })).toEqual([]);
    expect(await collect(client, { from: 99 })).toEqual([]);
    await expect(collect(client, { from: 1.5 })).rejects.toMatchObject({ code: "invalid-request" });
  });

  test("starts at the first record whose timestamp is the given time or later", async () => {
    const cluster = await FakeCluster.start(1);
    for (const text of ["0", "1", "2", "3", "4"]) cluster.fill(text);
    const client = clientOf(cluster);
    const { timestampMs } = await client.read(2);
    const since = async (ms: number): Promise<string[]> =>
      textsOf(await collect(client, { from: new Date(ms) }));
    expect(await since(timestampMs)).toEqual(["2", "3", "4"]);
    expect(await since(timestampMs + 1)).toEqual(["3", "4"]);
    expect(await since(0)).toHaveLength(5);
    expect(await since(timestampMs + 60_000)).toEqual([]);
    cluster.startOffset = 3;
    expect(await since(0)).toEqual(["3", "4"]);
    await expect(collect(client, { from: new Date("never") })).rejects.toMatchObject({
      code: "invalid-request",
    });
  });

  test("fails if records that the caller hasn't received yet are trimmed, and never skips them", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("a");
    const client = clientOf(cluster);
    const records = client.consume({ follow: true });
    expect((await records.next()).value?.text()).toBe("a");
    cluster.node(0).isHanging = true;
    cluster.node(0).breakStreams();
    cluster.fill("b");
    cluster.fill("c");
    cluster.startOffset = 2;
    cluster.node(0).isHanging = false;
    await expect(records.next()).rejects.toMatchObject({ code: "offset-trimmed" });
  });

  test("fails if records after latest are trimmed before the first one arrives", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("old");
    const next = clientOf(cluster).consume({ from: "latest", follow: true }).next();
    await until("the stream", () => cluster.node(0).openStreams > 0);
    cluster.node(0).isHanging = true;
    cluster.node(0).breakStreams();
    cluster.fill("b");
    cluster.fill("c");
    cluster.startOffset = 2;
    cluster.node(0).isHanging = false;
    await expect(next).rejects.toMatchObject({ code: "offset-trimmed" });
  });

  test("starts at the first record that isn't trimmed, for earliest and for the last n", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("0", "1");
    cluster.fill("2");
    cluster.startOffset = 2;
    const client = clientOf(cluster);
    expect(textsOf(await collect(client, { from: "earliest" }))).toEqual(["2"]);
    expect(textsOf(await collect(client, { from: -3 }))).toEqual(["2"]);
    const error = await failureOf(collect(client, { from: 1 }));
    expect(error).toMatchObject({ code: "offset-trimmed", fields: { startOffset: 2 } });
  });

  test("waits for new records at the end", async () => {
    const cluster = await FakeCluster.start(2);
    const client = clientOf(cluster);
    const following = collect(client, { from: "latest", follow: true }, 3);
    await until("the stream", () => cluster.node(0).openStreams + cluster.node(1).openStreams > 0);
    for (const value of ["a", "b", "c"]) await client.produce(value);
    expect(textsOf(await following)).toEqual(["a", "b", "c"]);
  });

  test("reads each record once and in order, however often streams break or end", async () => {
    const cluster = await FakeCluster.start(3);
    const client = clientOf(cluster);
    const count = 300;
    const following = collect(client, { follow: true }, count);
    for (let nth = 0; nth < count; nth += 3) {
      cluster.fill(`${nth}`, `${nth + 1}`, `${nth + 2}`);
      const node = cluster.node(nth % 3);
      if (nth % 30 === 0) node.breakStreams();
      else if (nth % 30 === 9) node.endStreams(refusal("unavailable"));
      else if (nth % 30 === 18) node.finishStreams();
      await new Promise((resolve) => setImmediate(resolve));
    }
    const records = await following;
    expect(records.map((record) => record.offset)).toEqual([...records.keys()]);
    expect(textsOf(records)).toEqual([...records.keys()].map(String));
  });

  test("waits until a node is back, and then continues", async () => {
    const cluster = await FakeCluster.start(1);
    const { address } = cluster.node(0);
    const port = Number(address.split(":")[1]);
    cluster.fill("a");
    const client = clientOf(cluster);
    const following = collect(client, { follow: true }, 2);
    await until("the stream", () => cluster.node(0).openStreams > 0);
    cluster.node(0).kill();
    cluster.fill("b");
    await expect(client.read(0, { timeoutMs: 300 })).rejects.toMatchObject({ code: "unavailable" });
    await cluster.add("node-1", port);
    expect(textsOf(await following)).toEqual(["a", "b"]);
  });

  test("leaves a node that lacks records that others have", async () => {
    const cluster = await FakeCluster.start(3);
    cluster.fill("a");
    // Readers use nodes 1 and 2, which are both cut off. The leader isn't.
    cluster.node(1).sees = 1;
    cluster.node(2).sees = 1;
    const client = clientOf(cluster);
    const following = collect(client, { follow: true, from: 0 }, 2);
    await until("the stream", () => cluster.node(1).openStreams + cluster.node(2).openStreams > 0);
    cluster.node(2).sees = Infinity;
    cluster.fill("b");
    expect(textsOf(await following)).toEqual(["a", "b"]);
  }, 20_000);

  test("finds the leader when all others hang", async () => {
    const cluster = await FakeCluster.start(3);
    cluster.fill("a", "b");
    const client = clientOf(cluster);
    await client.status();
    for (const at of [1, 2]) cluster.node(at).isHanging = true;
    expect(textsOf(await collect(client, { follow: true }, 2))).toEqual(["a", "b"]);
  });

  test("fails if the log was replaced by a shorter one", async () => {
    const before = await FakeCluster.start(1);
    before.fill("a", "b", "c");
    const [address = ""] = before.addresses;
    // Timers fire after a tenth of their time, so the client soon notices that the node is silent.
    const client = clientOf(before, {
      clock: { ...systemClock, setTimer: (ms, fire) => systemClock.setTimer(ms / 10, fire) },
    });
    const following = failureOf(collect(client, { follow: true }));
    await until("the records", () => before.node(0).written === 1);
    before.node(0).kill();
    const after = await FakeCluster.start(0);
    await after.add("node-0", Number(address.split(":")[1]));
    after.fill("other");
    const error = await following;
    expect(error).toMatchObject({ code: "offset-out-of-range", fields: { endOffset: 1 } });
    expect(error.message).toContain("another log");
  });

  test("fails even without follow if the log was replaced by a shorter one", async () => {
    const before = await FakeCluster.start(1);
    const values = Array.from({ length: 60 }, () => "x".repeat(100_000));
    for (const value of values) before.fill(value);
    const [address = ""] = before.addresses;
    const records = clientOf(before).consume();
    await records.next();
    before.node(0).kill();
    const after = await FakeCluster.start(0);
    await after.add("node-0", Number(address.split(":")[1]));
    after.fill("other");
    const rest = failureOf(
      (async () => {
        for await (const _ of records);
      })(),
    );
    expect(await rest).toMatchObject({ code: "offset-out-of-range", fields: { endOffset: 1 } });
  });

  test("continues if the log is as long as before, or if its length can't be confirmed", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("a");
    const client = clientOf(cluster, {
      clock: { ...systemClock, setTimer: (ms, fire) => systemClock.setTimer(ms / 10, fire) },
    });
    const node = cluster.node(0);
    const following = collect(client, { follow: true }, 3);
    for (const [nth, error] of [undefined, refusal("cannot-confirm")].entries()) {
      await until("the stream", () => node.openStreams === 1 && node.written === nth + 1);
      node.breakStreams();
      await until("the next stream", () => node.openStreams === 1);
      node.readError = error;
      const { reads } = node;
      await until("a question", () => node.reads > reads);
      node.readError = undefined;
      cluster.fill("more");
    }
    expect(textsOf(await following)).toEqual(["a", "more", "more"]);
  });

  test("throws an error that every node returns, instead of retrying endlessly", async () => {
    const cluster = await FakeCluster.start(2);
    cluster.fill("a");
    for (const node of cluster.nodes.values()) node.readError = refusal("data-damaged");
    const client = clientOf(cluster);
    expect(await failureOf(collect(client, {}))).toMatchObject({ code: "data-damaged" });
    for (const node of cluster.nodes.values()) node.readError = refusal("permission-denied");
    expect(await failureOf(collect(client, { follow: true }))).toMatchObject({
      code: "permission-denied",
    });
  });

  test("ends at once when the caller leaves while no record arrives", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const records = client.consume({ follow: true });
    const next = records.next();
    await until("the stream", () => cluster.node(0).openStreams === 1);
    expect(await records.return()).toEqual({ done: true, value: undefined });
    expect(await next).toEqual({ done: true, value: undefined });
    await until("its end", () => cluster.node(0).openStreams === 0);
    const stream = Readable.from(client.consume({ follow: true })).resume();
    await until("the stream", () => cluster.node(0).openStreams === 1);
    stream.destroy();
    await once(stream, "close");
    await until("its end", () => cluster.node(0).openStreams === 0);
  });

  test("answers overlapping calls of next in their order, across batches", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("0", "1", "2");
    cluster.fill("3");
    cluster.fill("4", "5", "6");
    const records = clientOf(cluster).consume();
    const offsets: (number | undefined)[] = [];
    const take = async (): Promise<void> => {
      const { value } = await records.next();
      offsets.push(value?.offset);
      if (value !== undefined) await take();
    };
    await Promise.all([take(), take(), take()]);
    expect(offsets).toEqual([0, 1, 2, 3, 4, 5, 6, undefined, undefined, undefined]);
  });

  test("gives no more records of a batch once the signal aborts or the caller leaves", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("0", "1", "2", "3");
    const client = clientOf(cluster);
    const done = { done: true, value: undefined };
    const controller = new AbortController();
    const aborted = client.consume({ signal: controller.signal });
    const left = client.consume();
    const failed = client.consume();
    for (const records of [aborted, left, failed]) {
      for (const offset of [0, 1]) expect((await records.next()).value?.offset).toBe(offset);
    }
    controller.abort(new Error("enough"));
    await expect(aborted.next()).rejects.toThrow("enough");
    expect(await Promise.all([left.return(), left.next()])).toEqual([done, done]);
    const failing = failed.throw(new Error("mine"));
    expect(await failed.next()).toEqual(done);
    await expect(failing).rejects.toThrow("mine");
    for (const records of [aborted, left, failed]) expect(await records.next()).toEqual(done);
    await until("no stream", () => cluster.node(0).openStreams === 0);
  });

  test("holds only a few batches for a slow loop", async () => {
    const cluster = await FakeCluster.start(1);
    const value = Buffer.alloc(256 * 1024, 7);
    for (let nth = 0; nth < 400; nth += 1) cluster.fill(value);
    const client = clientOf(cluster);
    const records = client.consume();
    await records.next();
    let before = -1;
    // The node writes until all buffers between it and the loop are full.
    for (let quiet = 0; quiet < 20; quiet += before === cluster.node(0).written ? 1 : 0) {
      before = cluster.node(0).written;
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    expect(cluster.node(0).written).toBeLessThan(60);
    let count = 1;
    for await (const record of records) count += record.value.length > 0 ? 1 : 0;
    expect(count).toBe(400);
  });

  test("closes the stream when the caller leaves the loop, and when the signal aborts", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.fill("a", "b");
    const client = clientOf(cluster);
    await collect(client, { follow: true }, 1);
    await until("no stream", () => cluster.node(0).openStreams === 0);
    const controller = new AbortController();
    const { signal } = controller;
    const following = collect(client, { follow: true, signal });
    await until("the stream", () => cluster.node(0).openStreams === 1);
    controller.abort(new Error("enough"));
    await expect(following).rejects.toThrow("enough");
    await until("no stream", () => cluster.node(0).openStreams === 0);
    await expect(collect(client, { signal })).rejects.toThrow("enough");
  });
});

test("a loop that follows replaces a dead connection to the only server it knows", async () => {
  const cluster = await FakeCluster.start(1);
  const { host, port } = requireAddress(cluster.node(0).address, "address");
  const sockets = new Set<Socket>();
  // Like a firewall that forgets a connection: nothing passes, and neither side hears of it.
  const firewall = createServer((near) => {
    const far = connect({ host, port });
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on("error", () => undefined);
      from.on("data", (bytes) => to.write(bytes));
    }
  });
  await once(firewall.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    firewall.close();
    for (const socket of sockets) socket.destroy();
  });
  const address = `127.0.0.1:${String((firewall.address() as AddressInfo).port)}`;
  const client = new Client({ servers: [address], discovery: false });
  onTestFinished(async () => client.close());
  const following = collect(client, { follow: true }, 2);
  cluster.fill("a");
  await until("the stream is open", () => cluster.node(0).written === 1);
  for (const socket of sockets) socket.removeAllListeners("data").resume();
  cluster.fill("b");
  expect(textsOf(await following)).toEqual(["a", "b"]);
});

describe("a loop without follow", () => {
  test("gives every record and then fails if no node can confirm the end", async () => {
    const cluster = await FakeCluster.start(2);
    cluster.fill("a", "b");
    for (const node of cluster.nodes.values()) node.canConfirm = false;
    const client = clientOf(cluster, { readTimeoutMs: 300 });
    const texts: string[] = [];
    const reading = (async () => {
      for await (const record of client.consume()) texts.push(record.text());
    })();
    expect(await failureOf(reading)).toMatchObject({ code: "cannot-confirm", retryable: true });
    expect(texts).toEqual(["a", "b"]);
    for (const from of ["latest", -1, new Date(0)] as const) {
      const error = await failureOf(collect(client, { from, timeoutMs: 200 }));
      expect(error.code).toBe("cannot-confirm");
    }
  });

  test("fails if all nodes hang or are gone, but not because the caller is slow", async () => {
    const cluster = await FakeCluster.start(2);
    for (const value of ["a", "b", "c"]) cluster.fill(value);
    const client = clientOf(cluster);
    const timeoutMs = 400;
    let count = 0;
    for await (const _record of client.consume({ timeoutMs })) {
      count += 1;
      if (count < 3) await sleep(systemClock, timeoutMs + 100);
    }
    expect(count).toBe(3);
    cluster.node(0).kill();
    cluster.node(1).isHanging = true;
    expect(await failureOf(collect(client, { timeoutMs }))).toMatchObject({ code: "unavailable" });
  });

  test("gives values whose buffers can be transferred without harm to other records", async () => {
    const cluster = await FakeCluster.start(1);
    const values = [5000, 10, 70_000, 4096, 1].map((size, nth) => `${nth}`.padEnd(size, "."));
    cluster.fill(...values);
    cluster.fill("alone".padEnd(100_000, "."));
    values.push("alone".padEnd(100_000, "."));
    const records = await collect(clientOf(cluster), {});
    const { port1, port2 } = new MessageChannel();
    onTestFinished(() => port1.close());
    for (const [nth, { value }] of records.entries()) {
      const received = new Promise<Uint8Array>((resolve) => {
        port2.once("message", resolve);
      });
      try {
        port1.postMessage(value, [value.buffer as ArrayBuffer]);
        expect(Buffer.from(await received).toString()).toBe(values[nth]);
      } catch (error) {
        // Newer versions of Node.js refuse to transfer small buffers, and older ones copy them.
        expect(error).toMatchObject({ name: "DataCloneError" });
        expect(value.length).toBeLessThan(Buffer.poolSize / 2);
      }
      expect(textsOf(records.slice(nth + 1))).toEqual(values.slice(nth + 1));
    }
  });

  test("refuses timeoutMs together with follow, because a loop that follows has no time limit", async () => {
    const cluster = await FakeCluster.start(1);
    const options = { follow: true, timeoutMs: 100 };
    const error = await failureOf(collect(clientOf(cluster), options));
    expect(error).toMatchObject({ code: "invalid-request" });
  });
});

describe("a client", () => {
  test("says which option is wrong, whatever was passed", async () => {
    const circle: { self?: unknown } = {};
    circle.self = circle;
    const names = ["servers", "clock", "random", "token", "readTimeoutMs", "whenFull"];
    const client = new Client({ servers: ["127.0.0.1:1"] });
    for (const wrong of [null, 1n, Symbol("s"), Number.NaN, [undefined], [1n], circle, () => 1]) {
      for (const name of names) {
        if (name === "token" && typeof wrong === "function") continue;
        const options = { servers: ["127.0.0.1:1"], [name]: wrong } as never;
        const [text, code] = [`Option ${name}`, "invalid-request"];
        const expected = expect.objectContaining({ code, message: expect.stringContaining(text) });
        expect(() => new Client(options)).toThrow(expected);
        const isDefault = name === "readTimeoutMs" && wrong === null;
        if (name === "whenFull" || isDefault) continue;
        const http = { servers: ["http://a"], [name]: wrong } as never;
        expect(() => new HttpClient(http)).toThrow(expected);
      }
      const timeoutMs = wrong as never;
      const calls = [client.read(0, { timeoutMs }), client.cluster.removeMember("", { timeoutMs })];
      for (const call of calls) expect((await failureOf(call)).message).toContain("timeoutMs");
      const batch = client.produceBatch(wrong as never);
      expect(await failureOf(batch)).toMatchObject({ code: "invalid-request" });
    }
    await client.close();
  });

  test("refuses invalid options", () => {
    const wrong: Partial<ClientOptions>[] = [
      { servers: [] },
      { servers: ["http://127.0.0.1:8400"] },
      { servers: ["127.0.0.1"] },
      { servers: ["127.0.0.1:0"] },
      { servers: "127.0.0.1:8400" as never },
      { servers: undefined as never },
      { readTimeout: 5 } as object,
      { appendsInFlightMax: 6 },
      { deliveryTimeoutMs: 0 },
      { whenFull: "drop" as never },
    ];
    for (const options of wrong) {
      expect(() => new Client({ servers: ["127.0.0.1:1"], ...options })).toThrow(
        /^Option|There is no option/,
      );
    }
  });

  test("that can't connect fails with the addresses that it tried", async () => {
    const connecting = Client.connect({ servers: ["127.0.0.1:1"], readTimeoutMs: 200 });
    expect(await failureOf(connecting)).toMatchObject({
      code: "unavailable",
      message:
        "No node answers at 127.0.0.1:1. " +
        "The node did not answer: connect ECONNREFUSED 127.0.0.1:1.",
    });
  });
});
