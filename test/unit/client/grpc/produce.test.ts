/** A client appends each record once and in order, in batches, with limits and typed errors. */
import { getEventListeners } from "node:events";

import { describe, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../../src/client/client.ts";
import type { ClientOptions } from "../../../../src/client/grpc/options.ts";
import { json } from "../../../../src/client/grpc/record.ts";
import type { Clock } from "../../../../src/common/clock.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { turns } from "../manual-clock.ts";
import { failureOf, FakeCluster, refusal, until } from "./fake-cluster.ts";
import { ManualNodes } from "./manual-nodes.ts";

function clientOf(cluster: FakeCluster, options: Partial<ClientOptions> = {}): Client {
  const client = new Client({ servers: cluster.addresses, ...options });
  onTestFinished(async () => client.close());
  return client;
}

/** Appends `count` texts at once, waits for all, and returns them in order. */
async function produceMany(client: Client, count: number, prefix = "r"): Promise<string[]> {
  const values = Array.from({ length: count }, (_, nth) => `${prefix}-${nth}`);
  await Promise.all(values.map((value) => client.produce(value)));
  return values;
}

describe("produce", () => {
  test("appends bytes, text and JSON with key and headers, and returns the offset", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const receipt = await client.produce(new Uint8Array([1, 2]));
    expect(receipt).toEqual({ offset: 0, timestampMs: 1_700_000_000_000, duplicate: false });
    const kept = { key: "k", headers: { a: "b" } };
    await client.produce("text", kept);
    await client.produce(json({ order: 7 }));
    expect(cluster.records()).toMatchObject([
      { value: Buffer.from([1, 2]) },
      { value: Buffer.from("text"), ...kept },
      { value: Buffer.from('{"order":7}'), json: true },
    ]);
  });

  test("stores headers from any collection of names and values", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const collections = [
      new Headers({ a: "b" }),
      new Map([["a", "b"]]),
      new URLSearchParams("a=b"),
    ];
    for (const headers of collections) await client.produce("x", { headers: headers as never });
    for (const offset of [0, 1, 2]) expect(cluster.at(offset)?.headers).toEqual({ a: "b" });
    const wrong = client.produce("x", { headers: new Set(["a"]) as never });
    await expect(wrong).rejects.toMatchObject({ code: "invalid-request" });
  });

  test("stores text as JSON if UTF-8 can't represent it, and refuses such text in keys and headers", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    await client.produce("\ud800x");
    expect(cluster.records()).toMatchObject([{ value: Buffer.from('"\\ud800x"'), json: true }]);
    const names = [{ key: "\ud800" }, { headers: { a: "\udfff" } }, { headers: { "\ud800": "a" } }];
    for (const named of names) {
      expect((await failureOf(client.produce("a", named))).code).toBe("invalid-request");
    }
  });

  test("copies the value, so the caller may change it later", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const value = Buffer.from("before");
    const appended = client.produce(value);
    value.write("AFTER!");
    await appended;
    expect(cluster.values()).toEqual(["before"]);
  });

  test("keeps each append within its limits of records and bytes", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { batchBytesMax: 1000, batchRecordsMax: 7 });
    const values = await produceMany(client, 50);
    const large = client.produce("x".repeat(5000));
    await Promise.all([large, client.produce("after")]);
    expect(cluster.values()).toEqual([...values, "x".repeat(5000), "after"]);
    const sizes = cluster.node(0).requests.map((request) => request.count);
    expect(Math.max(...sizes)).toBe(7);
  });

  test("waits for more records with linger, unless the append is full", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const producer = client.producer({ linger: 60_000, batch: 3 });
    const early = [producer.produce("a"), producer.produce("b")];
    await client.status();
    expect(cluster.node(0).requests).toHaveLength(0);
    await Promise.all([...early, producer.produce("c")]);
    expect(cluster.values()).toEqual(["a", "b", "c"]);
  });

  test("appends a batch with consecutive offsets", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    await client.produce("0");
    const receipt = await client.produceBatch(["a", { value: "b", key: "k" }, json(1)]);
    expect(receipt).toMatchObject({ offset: 1, count: 3 });
    expect(cluster.values()).toEqual(["0", "a", "b", "1"]);
  });

  test("fails if the expected offset differs, without affecting other calls", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const before = client.produce("a");
    const wrong = failureOf(client.produce("wrong", { expectedOffset: 7 }));
    const right = client.produce("b", { expectedOffset: 1 });
    expect(await wrong).toMatchObject({
      code: "expected-offset-mismatch",
      outcome: "not_applied",
      fields: { actualOffset: 1 },
    });
    expect([(await before).offset, (await right).offset]).toEqual([0, 1]);
  });

  test("fails at its timeout if too few members have the record, and returns the record's offset", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.node(0).faults.push("too-few-copies");
    const client = clientOf(cluster);
    const error = await failureOf(client.produce("a", { w: "all", timeoutMs: 1000 }));
    expect(error).toMatchObject({
      code: "write-concern-timeout",
      outcome: "applied",
      retryable: false,
      fields: { offset: 0, acks: 2 },
    });
    expect(cluster.node(0).requests).toMatchObject([{ allCopies: true }]);
  });

  test("refuses invalid records and options at once", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const refused = { code: "invalid-request", outcome: "not_applied" };
    await expect(client.produceBatch([])).rejects.toMatchObject(refused);
    await expect(client.produce("a", { expectedOffset: -1 })).rejects.toMatchObject(refused);
    await expect(client.produce("a", { timeoutMs: 0 })).rejects.toMatchObject(refused);
    await expect(client.produce(7 as never)).rejects.toMatchObject(refused);
    await expect(client.produce("a", { key: 7 as never })).rejects.toMatchObject(refused);
    await expect(client.produce("a", { headers: null as never })).rejects.toMatchObject(refused);
    await expect(client.produceBatch([null as never])).rejects.toMatchObject(refused);
    // If these were ignored, a record would be appended unconditionally, or without its key.
    const misspelt = client.produce("a", { expectedOfset: 7 } as object);
    await expect(misspelt).rejects.toThrow(
      "There is no option expectedOfset; the options are key,",
    );
    const keyed = client.produceBatch(["a"], { key: "k" } as object);
    await expect(keyed).rejects.toThrow("There is no option key;");
    expect(() => json(() => 1)).toThrow("JSON");
    await expect(client.produce(Buffer.alloc(5 * 1024 * 1024))).rejects.toMatchObject({
      code: "record-too-large",
    });
  });
});

test("refuses an invalid signal before anything is queued, and takes null as no signal", async () => {
  const cluster = await FakeCluster.start(1);
  const client = clientOf(cluster);
  const calls = (signal: unknown): Promise<unknown>[] => {
    const options = { signal } as { signal?: AbortSignal };
    return [
      client.produce("a", options),
      client.produceBatch(["b"], options),
      client.ready(options),
      client.read(0, options),
      client.endOffset(options),
      client.consume(options).next(),
      client.status(options),
    ];
  };
  for (const wrong of [new AbortController(), {}, "soon", 0, new EventTarget()]) {
    for (const call of calls(wrong)) {
      await expect(call).rejects.toMatchObject({ code: "invalid-request" });
    }
  }
  expect(cluster.values()).toEqual([]);
  await client.produce("first", { signal: null as never });
  await Promise.all(calls(null));
  expect(cluster.values()).toEqual(["first", "a", "b"]);
});

test("refuses a batch if a record has an unknown field", async () => {
  const cluster = await FakeCluster.start(1);
  const misspelt = clientOf(cluster).produceBatch([
    "a",
    { value: "b", kye: "k" } as { value: string },
  ]);
  await expect(misspelt).rejects.toThrow("kye");
  expect(cluster.values()).toEqual([]);
});

describe("a call with `w`", () => {
  test("doesn't delay other calls, with `w` or without", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const { faults } = cluster.node(0);
    faults.push("keep-answer", "keep-answer");
    const waiting = [client.produce("a", { w: "all" }), client.produceBatch(["b"], { w: 3 })];
    const given = Promise.allSettled(waiting);
    await until("both appends", () => cluster.node(0).requests.length === 2);
    await client.produce("c");
    await client.produce("d", { w: "all" });
    expect(cluster.values()).toEqual(["a", "b", "c", "d"]);
    await client.close();
    const outcomes = (await given).map((end) => (end.status === "rejected" ? end.reason : end));
    expect(outcomes).toMatchObject([{ outcome: "unknown" }, { outcome: "unknown" }]);
  });

  test("is awaited by flush(), and stays in order with other calls of the same `client.producer()`", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    cluster.hold();
    const copied = client.produce("a", { w: "all" });
    await until("the append", () => cluster.node(0).requests.length === 1);
    let isFlushed = false;
    const flushed = client.flush().then(() => {
      isFlushed = true;
    });
    await client.status();
    expect(isFlushed).toBe(false);
    cluster.release();
    await Promise.all([copied, flushed]);
    const producer = client.producer();
    const calls = [producer.produce("b", { w: "all" }), producer.produce("c")];
    const offsets = (await Promise.all(calls)).map(({ offset }) => offset);
    expect(offsets).toEqual([1, 2]);
  });

  test("is withdrawn from the node if its caller gives it up, so that its stream is free", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const node = cluster.node(0);
    node.faults.push("keep-answer", "lose-request-quietly");
    const leaving = new AbortController();
    const given = failureOf(client.produce("a", { w: "all", signal: leaving.signal }));
    await until("the append", () => node.requests.length === 1);
    leaving.abort();
    expect((await given).outcome).toBe("unknown");
    await until("its withdrawal", () => node.requests.length === 2);
    expect(node.requests[1]).toMatchObject({ id: node.requests[0]?.id, withdrawn: true });
  });

  test("uses one of a limited number of producers, which are reused", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    for (const round of [1, 2]) {
      cluster.hold();
      const calls = Array.from({ length: 40 }, async () => client.produce("a", { w: "all" }));
      await until("the appends", () => cluster.node(0).requests.length === 16 * round);
      cluster.release();
      await Promise.all(calls);
    }
    expect(new Set(cluster.node(0).requests.map(({ producerId }) => producerId)).size).toBe(16);
    expect(cluster.node(0).openStreams).toBe(1);
  });
});

test("an idle producer closes its stream, and opens a new one for the next record", async () => {
  const cluster = await FakeCluster.start(1);
  let leapMs = 0;
  const clock = {
    ...systemClock,
    now: () => systemClock.now() + leapMs,
    setTimer: (ms: number, fire: () => void) => systemClock.setTimer(ms === 10_000 ? 10 : ms, fire),
  };
  const client = clientOf(cluster, { clock });
  await Promise.all([client.produce("a"), client.produce("b", { w: "all" })]);
  expect(cluster.node(0).openStreams).toBe(1);
  leapMs = 10_000;
  await until("its streams to end", () => cluster.node(0).openStreams === 0);
  await client.produce("c");
  expect(cluster.values()).toHaveLength(3);
});

describe("exactly once", () => {
  test("an append whose answer is lost is in the log once, and returns its offset", async () => {
    const cluster = await FakeCluster.start(2);
    cluster.node(0).faults.push("lose-answer");
    const client = clientOf(cluster);
    expect(await client.produce("a")).toMatchObject({ offset: 0, duplicate: false });
    expect(await client.produce("b")).toMatchObject({ offset: 1 });
    expect(cluster.values()).toEqual(["a", "b"]);
  });

  test.each([1, 2, 3, 5])(
    "with %i appends in flight and every kind of fault, each record is in the log once",
    async (appendsInFlightMax) => {
      const cluster = await FakeCluster.start(3);
      const faults = [
        "lose-answer",
        "lose-request",
        refusal("no-leader"),
        refusal("outcome-unknown"),
        refusal("overloaded"),
        refusal("unavailable"),
      ] as const;
      for (let nth = 0; nth < 18; nth += 1) {
        const fault = faults[(nth * 7 + appendsInFlightMax) % faults.length];
        const node = cluster.node(nth % 3);
        if (fault !== undefined) node.faults.push(fault);
      }
      const client = clientOf(cluster, { appendsInFlightMax, batchRecordsMax: 3 });
      const values = await produceMany(client, 200);
      expect(cluster.values()).toEqual(values);
    },
  );

  test("thousands of cancelled reads don't break the connection under an append", async () => {
    const cluster = await FakeCluster.start(1);
    const node = cluster.node(0);
    // On a busy machine, the node would seem to be silent, and would get the append again.
    const setTimer = (ms: number, fire: () => void) =>
      systemClock.setTimer(ms >= 400 ? 60_000 : ms, fire);
    const client = clientOf(cluster, { clock: { ...systemClock, setTimer } });
    await client.produce("first");
    node.ignoresReads = true;
    cluster.hold();
    const append = client.produce("second");
    await until("the append is there", () => node.requests.length === 2);
    for (let round = 0; round < 3; round += 1) {
      const stop = new AbortController();
      const { signal } = stop;
      const ended: Promise<unknown>[] = [];
      // On a busy machine, starting all 700 in one turn would outlast the timeout of a ping.
      for (let part = 0; part < 14; part += 1) {
        const { reads } = node;
        const calls = Array.from({ length: 50 }, async () => client.read(9, { signal }));
        ended.push(Promise.allSettled(calls));
        await until("the reads are there", () => node.reads >= reads + calls.length);
      }
      stop.abort();
      await Promise.all(ended);
    }
    node.ignoresReads = false;
    await client.read(0);
    cluster.release();
    expect(await append).toMatchObject({ offset: 1, duplicate: false });
    // The append wasn't sent again.
    expect(node.requests).toHaveLength(2);
  });

  test.each([
    ["outcome-unknown", "unknown"],
    ["no-leader", "not_applied"],
  ] as const)("if a node ends the stream with %s, the outcome is %s", async (code, outcome) => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    await client.produce("first");
    const node = cluster.node(0);
    node.faults.push("keep-answer");
    for (let nth = 0; nth < 1000; nth += 1) node.faults.push(refusal("overloaded"));
    const leaving = new AbortController();
    const given = failureOf(client.produce("a", { signal: leaving.signal }));
    await until("the append", () => node.requests.length === 2);
    node.endStreams(refusal(code));
    await until("the next try", () => node.requests.length === 3);
    await client.status();
    leaving.abort();
    expect((await given).outcome).toBe(outcome);
  });

  test("an append that later ones have overtaken gets a new sequence, and is in the log once", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { appendsInFlightMax: 2, batchRecordsMax: 1 });
    cluster.node(0).faults.push(refusal("overloaded"));
    // Only calls that aren't ordered overtake each other. Each of their 16 producers gets four.
    await Promise.all(
      Array.from({ length: 64 }, async (_, nth) => client.produce(`${nth}`, { w: 2 })),
    );
    // No new append is sent until the refused one has been sent again.
    expect(cluster.values().filter((value) => Number(value) % 16 === 0)).toEqual([
      "16",
      "0",
      "32",
      "48",
    ]);
    const { requests } = cluster.node(0);
    const own = requests.filter(({ producerId }) => producerId === requests[0]?.producerId);
    expect(own.map((request) => Number(request.sequence))).toEqual([0, 1, 0, 2, 3, 4]);
  });

  test("an append that is sent again without a caller who left isn't overtaken by later ones", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { appendsInFlightMax: 2 });
    await client.produce("first");
    const node = cluster.node(0);
    node.faults.push(refusal("overloaded", { retryAfterMs: 2000 }), refusal("overloaded"));
    const leaving = new AbortController();
    const given = failureOf(client.produce("given up", { signal: leaving.signal }));
    const kept = client.produce("kept");
    await until("the append", () => node.requests.length === 2);
    await client.status();
    leaving.abort();
    expect((await given).outcome).toBe("not_applied");
    await Promise.all([kept, client.produce("later")]);
    expect(cluster.values()).toEqual(["first", "kept", "later"]);
  });

  test("if a retry is refused for its expected offset, the outcome covers the first try too", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.node(0).faults.push("lose-answer");
    const client = clientOf(cluster);
    expect(await client.produce("a", { expectedOffset: 0 })).toMatchObject({ offset: 0 });
    cluster.node(0).faults.push("lose-request");
    const early = await failureOf(client.produce("b", { expectedOffset: 9 }));
    // The lost request may still arrive later, when the log ends at 9.
    expect(early).toMatchObject({
      code: "outcome-unknown",
      outcome: "unknown",
      cause: { code: "expected-offset-mismatch" },
    });
    cluster.node(0).faults.push("lose-request");
    const late = await failureOf(client.produce("c", { expectedOffset: 0 }));
    expect(late).toMatchObject({ code: "expected-offset-mismatch", outcome: "not_applied" });
  });
});

describe("a producer with an id", () => {
  test("gets the original offset for a repeated sequence, even from another client", async () => {
    const cluster = await FakeCluster.start(1);
    const first = clientOf(cluster).producer({ id: "till-3" });
    expect(await first.produce("a", { sequence: 4 })).toMatchObject({ offset: 0 });
    const batch = await first.produceBatch(["b", "c"], { sequence: 9 });
    expect(batch).toMatchObject({ offset: 1, count: 2, duplicate: false });
    const second = clientOf(cluster).producer({ id: "till-3" });
    expect(await second.produce("a", { sequence: 4 })).toMatchObject({
      offset: 0,
      duplicate: true,
    });
    const repeat = await second.produceBatch(["b", "c"], { sequence: 9 });
    expect(repeat).toMatchObject({ offset: 1, count: 2, duplicate: true });
    const old = await failureOf(second.produce("x", { sequence: 5 }));
    expect(old).toMatchObject({ code: "sequence-too-old", outcome: "not_applied" });
    expect(cluster.values()).toEqual(["a", "b", "c"]);
  });

  test("reports an unknown outcome for a lost append after five others with the same id", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.node(0).faults.push("keep-answer");
    const first = clientOf(cluster).producer({ id: "till-3" });
    const lost = failureOf(first.produce("in the log", { sequence: 1 }));
    await until("the append", () => cluster.endOffset === 1);
    const second = clientOf(cluster).producer({ id: "till-3", sequence: 2 });
    for (let nth = 0; nth < 5; nth += 1) await second.produce(`${nth}`);
    cluster.node(0).breakStreams();
    expect(await lost).toMatchObject({ code: "sequence-too-old", outcome: "unknown" });
    expect(cluster.values()[0]).toBe("in the log");
  });

  test("numbers its appends from the given sequence on", async () => {
    const cluster = await FakeCluster.start(1);
    const producer = clientOf(cluster).producer({ id: "p", sequence: 10 });
    await Promise.all([producer.produce("a"), producer.produce("b")]);
    await producer.produce("c", { sequence: 20 });
    await producer.produce("d");
    const { requests } = cluster.node(0);
    expect(requests.map((request) => [request.producerId, Number(request.sequence)])).toEqual([
      ["p", 10],
      ["p", 11],
      ["p", 20],
      ["p", 21],
    ]);
  });

  test("continues after its highest sequence when an older append is repeated", async () => {
    const cluster = await FakeCluster.start(1);
    const producer = clientOf(cluster).producer({ id: "p", sequence: 10 });
    for (const value of ["a", "b", "c"]) await producer.produce(value);
    expect(await producer.produce("a", { sequence: 10 })).toMatchObject({
      offset: 0,
      duplicate: true,
    });
    expect(await producer.produce("d")).toMatchObject({ offset: 3, duplicate: false });
    expect(cluster.values()).toEqual(["a", "b", "c", "d"]);
  });

  test("has only one append under way, whatever its limit", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { appendsInFlightMax: 5 });
    const producer = client.producer({ id: "till", sequence: 1, appendsInFlightMax: 5 });
    cluster.node(0).faults.push(refusal("no-leader"));
    await Promise.all(Array.from({ length: 20 }, async (_, nth) => producer.produce(`${nth}`)));
    expect(cluster.values()).toEqual(Array.from({ length: 20 }, (_, nth) => `${nth}`));
  });

  test("refuses a wrong id, sequence or limit", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    expect(() => client.producer({ sequence: 1 })).toThrow("needs a producer with an id");
    expect(() => client.producer({ id: "" })).toThrow("1 to 126 bytes");
    expect(() => client.producer({ lingerMs: -1 })).toThrow("lingerMs");
    expect(() => client.producer({ linger: -1 })).toThrow("lingerMs");
    expect(() => client.producer({ batch: 0 })).toThrow("batchRecordsMax");
    expect(() => client.producer({ batches: 7 } as object)).toThrow("no option batches");
    const named = client.producer({ id: "p" });
    await expect(named.produce("a")).rejects.toThrow("needs a sequence");
    const plain = client.producer();
    await expect(plain.produce("a", { sequence: 1 })).rejects.toThrow("needs a producer");
  });
});

describe("a full buffer", () => {
  test("makes calls of produce() wait in order, and ready() wait until there is room", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 100 });
    cluster.hold();
    const all = produceMany(client, 100);
    let isReady = false;
    const ready = client.ready().then(() => {
      isReady = true;
    });
    await until("an append", () => cluster.node(0).requests.length === 1);
    expect(isReady).toBe(false);
    cluster.release();
    const values = await all;
    expect(cluster.values()).toEqual(values);
    await ready;
    const sizes = cluster.node(0).requests.map((request) => request.records.length);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(100);
  });

  test("stores a record that waits as it was passed, and refuses one that can't be encoded", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 100_000 });
    cluster.hold();
    const first = client.produce("x".repeat(90_000));
    const long = failureOf(client.produce("y", { key: "k".repeat(70_000) }));
    const headers = { a: "before" };
    const waiting = client.produce("z".repeat(50_000), { headers });
    headers.a = "AFTER, and longer";
    await until("the append", () => cluster.node(0).requests.length === 1);
    cluster.release();
    expect(await long).toMatchObject({ code: "invalid-request", outcome: "not_applied" });
    await Promise.all([first, waiting]);
    expect(cluster.records()).toHaveLength(2);
    expect(cluster.at(1)?.headers).toEqual({ a: "before" });
  });

  test("doesn't let small records overtake a large one that waits", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 100, batchRecordsMax: 1 });
    cluster.hold();
    const values = ["a".repeat(30), "b".repeat(30), "c".repeat(80), "d"];
    const appends = values.map((value) => client.produce(value));
    await until("the first append", () => cluster.node(0).requests.length === 1);
    cluster.release();
    await Promise.all(appends);
    expect(cluster.values()).toEqual(values);
  });

  test("makes produce() fail at once with whenFull reject", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 100, whenFull: "reject" });
    cluster.hold();
    const first = client.produce("x".repeat(90));
    const error = await failureOf(client.produce("too much"));
    expect(error).toMatchObject({ code: "overloaded", outcome: "not_applied", retryable: true });
    const never = await failureOf(client.produce("x".repeat(101)));
    expect(never.code).toBe("record-too-large");
    await until("the append", () => cluster.node(0).requests.length === 1);
    cluster.release();
    await first;
    await client.produce("now there is room");
  });

  test("makes ready() wait for room for an append as large as the largest so far", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 1000, whenFull: "reject" });
    const calls: Promise<unknown>[] = [];
    for (let nth = 0; nth < 50; nth += 1) {
      await client.ready();
      calls.push(client.produce("x".repeat(nth % 2 === 0 ? 70 : 300)));
    }
    await Promise.all(calls);
    expect(cluster.values()).toHaveLength(50);
  });

  test("has room again after calls were aborted", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 100, whenFull: "reject" });
    cluster.hold();
    const sent = client.produce("x".repeat(40));
    await until("the append", () => cluster.node(0).requests.length === 1);
    for (let nth = 0; nth < 10; nth += 1) {
      const controller = new AbortController();
      const call = failureOf(client.produce("x".repeat(50), { signal: controller.signal }));
      controller.abort();
      expect(await call).toMatchObject({ code: "unavailable", outcome: "not_applied" });
    }
    cluster.release();
    await sent;
    expect(cluster.values()).toHaveLength(1);
  });
});

describe("the buffer is exactly empty again after", () => {
  /** Each record takes 5 bytes more than its text. */
  const bufferedBytesMax = 1000;

  async function expectEmpty(client: Client, cluster: FakeCluster): Promise<void> {
    cluster.hold();
    const all = client.produce("x".repeat(bufferedBytesMax - 5));
    expect((await failureOf(client.produce(""))).code).toBe("overloaded");
    await until("the append", () => cluster.node(0).requests.at(-1)?.records.length === 1000);
    cluster.release();
    await all;
  }

  /** A clock whose timers can be held back. The pause before the next try may be only 1 ms. */
  function heldClock() {
    let held: (() => void)[] | undefined;
    const clock: Clock = {
      ...systemClock,
      setTimer: (delayMs, fire) => {
        let isCancelled = false;
        const run = (): void => {
          if (held !== undefined) held.push(run);
          else if (!isCancelled) fire();
        };
        const timer = systemClock.setTimer(delayMs, run);
        const cancel = (): void => {
          isCancelled = true;
          timer.cancel();
        };
        return { cancel };
      },
    };
    const hold = (): void => void (held = []);
    const release = (): void => {
      const due = held ?? [];
      held = undefined;
      for (const run of due) run();
    };
    return { clock, hold, release };
  }

  test.each([
    ["a refused append that one of its callers gave up", refusal("overloaded"), "not_applied"],
    ["a lost append that one of its callers gave up", "keep-answer", "unknown"],
  ] as const)("%s", async (_what, fault, outcome) => {
    const cluster = await FakeCluster.start(1);
    const { clock, hold, release } = heldClock();
    const client = clientOf(cluster, { bufferedBytesMax, whenFull: "reject", clock });
    await client.produce("first");
    hold();
    const node = cluster.node(0);
    node.faults.push(fault);
    const leaving = new AbortController();
    const given = failureOf(client.produce("given up", { signal: leaving.signal }));
    const kept = client.produce("kept");
    await until("the append", () => node.requests.length === 2);
    await client.status();
    leaving.abort();
    expect((await given).outcome).toBe(outcome);
    release();
    if (fault === "keep-answer") node.breakStreams();
    await kept;
    await expectEmpty(client, cluster);
  });

  test("an append that all of its callers gave up before the next try", async () => {
    const cluster = await FakeCluster.start(1);
    const { clock, hold, release } = heldClock();
    const client = clientOf(cluster, { bufferedBytesMax, whenFull: "reject", clock });
    await client.produce("first");
    hold();
    const node = cluster.node(0);
    node.faults.push(...Array.from({ length: 100 }, () => refusal("overloaded")));
    const leaving = new AbortController();
    const { signal } = leaving;
    const given = ["a", "b"].map(async (value) => failureOf(client.produce(value, { signal })));
    await until("the append", () => node.requests.length >= 2);
    await client.status();
    leaving.abort();
    await Promise.all(given);
    node.faults.length = 0;
    release();
    await client.produce("next");
    await expectEmpty(client, cluster);
    expect(cluster.values().slice(0, 2)).toEqual(["first", "next"]);
  });

  test("an append that is split because one of its records is refused", async () => {
    const cluster = await FakeCluster.start(1);
    cluster.recordBytesMax = 100;
    const client = clientOf(cluster, { bufferedBytesMax, whenFull: "reject" });
    const leaving = new AbortController();
    cluster.hold();
    const given = failureOf(client.produce("given up", { signal: leaving.signal }));
    const large = failureOf(client.produce("x".repeat(200)));
    const small = client.produce("small");
    await until("the append", () => cluster.node(0).requests.length === 1);
    leaving.abort();
    await given;
    cluster.release();
    expect((await large).code).toBe("record-too-large");
    await small;
    cluster.recordBytesMax = 10_000;
    await expectEmpty(client, cluster);
    expect(cluster.values().slice(0, -1)).toEqual(["small"]);
  });
});

describe("a call", () => {
  test("leaves no listener on its signal, however it ends", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    const { signal } = new AbortController();
    await client.produce("a", { signal });
    await failureOf(client.produce("b", { signal, expectedOffset: 9 }));
    await client.ready({ signal });
    await client.status({ signal });
    await client.read(0, { signal });
    await failureOf(client.read(9, { signal }));
    for await (const record of client.consume({ signal })) expect(record.offset).toBe(0);
    for await (const _ of client.consume({ signal, follow: true })) break;
    expect(getEventListeners(signal, "abort")).toEqual([]);
  });

  test("ends at its deadline with not_applied and the last error if it wasn't sent", async () => {
    const cluster = await FakeCluster.start(1);
    const { address } = cluster.node(0);
    cluster.node(0).kill();
    const client = new Client({ servers: [address], deliveryTimeoutMs: 300 });
    onTestFinished(async () => client.close());
    const error = await failureOf(client.produce("a"));
    expect(error).toMatchObject({ outcome: "not_applied", retryable: true });
    expect(error.message).toMatch(new RegExp(`^.*${address}.* The append was not acknowledged`));
  });

  test("ends at its deadline with unknown if it was sent", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster);
    cluster.hold();
    const sent = failureOf(client.produce("a", { timeoutMs: 1000 }));
    await until("the append", () => cluster.node(0).requests.length === 1);
    const queued = failureOf(client.produce("b", { timeoutMs: 1000 }));
    expect(await sent).toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
    expect(await queued).toMatchObject({ code: "unavailable", outcome: "not_applied" });
    cluster.release();
    await client.produce("c");
    expect(cluster.values()).toEqual(["a", "c"]);
  });

  test("ends at its deadline with unknown if the leader fell silent and the other nodes refuse", async () => {
    const cluster = await FakeCluster.start(3);
    const client = clientOf(cluster);
    await client.produce("first");
    cluster.node(0).faults.push("keep-answer");
    const failing = failureOf(client.produce("applied", { timeoutMs: 2500 }));
    await until("the append is applied", () => cluster.endOffset === 2);
    cluster.leader = "node-1";
    for (const node of cluster.nodes.values()) {
      for (let nth = 0; nth < 1000; nth += 1) node.faults.push(refusal("no-leader"));
    }
    expect(await failing).toMatchObject({ outcome: "unknown" });
    const refusals = cluster.node(1).requests.length + cluster.node(2).requests.length;
    expect(refusals).toBeGreaterThan(0);
  });

  test("ends at its deadline with the error that the nodes keep returning", async () => {
    // With real time, a try could be under way at the deadline, and its outcome would be unknown.
    const nodes = new ManualNodes();
    const failing = failureOf(nodes.client().produce("a", { timeoutMs: 300 }));
    for (let passedMs = 0; passedMs < 300; passedMs += 5) {
      await turns();
      if (!nodes.appends.isCancelled) await nodes.appends.refuse(refusal("no-quorum"));
      await nodes.clock.advance(5);
    }
    expect(nodes.appendStreams.length).toBeGreaterThan(1);
    const error = await failing;
    expect(error).toMatchObject({ code: "no-quorum", outcome: "not_applied", retryable: true });
  });

  test("can wait for room with a shared signal without a warning from Node.js", async () => {
    const cluster = await FakeCluster.start(1);
    const client = clientOf(cluster, { bufferedBytesMax: 100 });
    const leaving = new AbortController();
    const { signal } = leaving;
    const warnings: Error[] = [];
    const warn = (warning: Error): number => warnings.push(warning);
    process.on("warning", warn);
    onTestFinished(() => void process.off("warning", warn));
    cluster.hold();
    const full = client.produce("x".repeat(90));
    const calls = Promise.allSettled(
      Array.from({ length: 30 }, async () => client.ready({ signal })),
    );
    await until("the append", () => cluster.node(0).requests.length === 1);
    leaving.abort("enough");
    for (const end of await calls) expect(end).toEqual({ status: "rejected", reason: "enough" });
    expect(warnings).toEqual([]);
    cluster.release();
    await full;
  });
});

describe("the leader", () => {
  test("gets the appends, and the other nodes get the reads", async () => {
    const cluster = await FakeCluster.start(3);
    // By this clock, no node is slower than another.
    const clock = { ...systemClock, now: () => 0 };
    const client = await Client.connect({ servers: [cluster.node(2).address], clock });
    onTestFinished(async () => client.close());
    await produceMany(client, 10);
    expect(cluster.node(0).requests.length).toBeGreaterThan(0);
    expect(cluster.node(1).requests.length + cluster.node(2).requests.length).toBe(0);
    for (let nth = 0; nth < 20; nth += 1) await client.read(nth % 10);
    expect(cluster.node(0).reads).toBe(0);
    expect(cluster.node(1).reads).toBeGreaterThan(0);
    expect(cluster.node(2).reads).toBeGreaterThan(0);
  });

  test("is found again if the old one is gone, names a new one, or hangs", async () => {
    const cluster = await FakeCluster.start(4);
    const client = clientOf(cluster);
    await client.produce("a");
    cluster.leader = "node-1";
    cluster.node(0).kill();
    await client.produce("b");
    expect(cluster.node(1).requests).toHaveLength(1);

    cluster.leader = "node-2";
    const { address } = cluster.node(2);
    const leader = { id: "node-2", name: "node-2", rpcAddr: address, httpAddr: "" };
    cluster.node(1).faults.push(refusal("not-leader", { fields: { leader } }));
    await client.produce("c");
    expect(cluster.node(2).requests).toHaveLength(1);

    cluster.node(2).isHanging = true;
    const hanging = client.produce("d");
    await until("the append", () => cluster.node(2).requests.length === 2);
    cluster.leader = "node-3";
    const beginMs = performance.now();
    await hanging;
    expect(performance.now() - beginMs).toBeLessThan(2000);
    expect(cluster.node(3).requests).toHaveLength(1);
    expect(cluster.values()).toEqual(["a", "b", "c", "d"]);
  });

  test("gets an append again, even if it relayed this append to the old leader as a follower", async () => {
    const cluster = await FakeCluster.start(3);
    const client = clientOf(cluster);
    await client.status();
    // The client avoids the leader for a moment, so one of the others relays the append.
    cluster.node(0).faults.push("lose-request");
    const others = [cluster.node(1), cluster.node(2)];
    for (const other of others) other.faults.push("lose-request-quietly");
    const appended = client.produce("a");
    await until("the append", () => others.some((other) => other.requests.length === 1));
    const relays = others.find((other) => other.requests.length === 1);
    cluster.leader = relays?.id ?? "";
    await appended;
    expect(relays?.requests).toHaveLength(2);
    expect(cluster.values()).toEqual(["a"]);
  });

  test("can change between two appends, and the new leader gets the next append once the client knows it", async () => {
    const cluster = await FakeCluster.start(2);
    const client = clientOf(cluster);
    await client.produce("a");
    cluster.leader = "node-1";
    await client.status();
    await client.produce("b");
    expect(cluster.node(1).requests).toHaveLength(1);
  });

  test("is reached through other nodes without discovery, because the client uses only the given addresses", async () => {
    const cluster = await FakeCluster.start(3);
    const only = cluster.node(2).address;
    const client = clientOf(cluster, { servers: [only], discovery: false });
    await client.produce("a");
    await client.read(0);
    expect(cluster.node(2).requests).toHaveLength(1);
    expect(cluster.node(2).reads).toBe(1);
    expect((await client.status()).leader?.id).toBe("node-0");
  });

  test("is found through the given addresses if all members have moved", async () => {
    const cluster = await FakeCluster.start(2);
    const [first, second] = [cluster.node(0), cluster.node(1)];
    const port = Number(first.address.split(":")[1]);
    const client = clientOf(cluster, { servers: [first.address] });
    await client.produce("a");
    first.kill();
    second.kill();
    cluster.leader = "";
    const waiting = client.produce("b");
    await cluster.add("node-2", port);
    await cluster.add("node-3");
    cluster.leader = "node-3";
    await waiting;
    expect(cluster.values()).toEqual(["a", "b"]);
  });
});
