/**
 * What src/service/api.ts promises about the log, checked on a node with simulated parts and on the
 * fake that the tests of HTTP and gRPC use.
 */
import { afterEach, describe, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import { decodeBatch, encodeRecords } from "../../../src/common/record.ts";
import { systemClock } from "../../../src/common/system.ts";
import type { CommittedAppend, LogService, RangeStart } from "../../../src/service/api.ts";
import type { PeerCalls } from "../../../src/service/peer-calls.ts";
import { ReplicatedLog } from "../../../src/service/records/replicated-log.ts";
import { MemoryLog } from "../../support/memory-log.ts";
import { ReplicaNet } from "../replica/replica-net.ts";

let net: ReplicaNet | undefined;

afterEach(async () => {
  await net?.close();
  net = undefined;
});

async function openNode(): Promise<LogService> {
  net = new ReplicaNet(1, 1);
  await net.start("n1");
  return new ReplicatedLog({
    replica: await net.leader(),
    // A node that leads asks nobody.
    peers: {} as PeerCalls,
    clock: systemClock,
    nodeName: "n1",
    options: {
      recordBytesMax: 100_000,
      appendBytesMax: 400_000,
      requestTimeoutMs: 2000,
      forwardsWrites: false,
    },
    onDamage: () => undefined,
  });
}

const logs: readonly (readonly [string, () => Promise<LogService>])[] = [
  ["a node", openNode],
  ["the stand-in", async () => Promise.resolve(new MemoryLog())],
];

function request(...texts: string[]): CommittedAppend {
  return { records: encodeRecords(texts.map((text) => ({ value: Buffer.from(text) }))) };
}

async function failureOf(failing: Promise<unknown>): Promise<unknown> {
  return failing.then(
    () => "no failure",
    (error: unknown) => error,
  );
}

async function read(log: LogService, from: RangeStart): Promise<string[]> {
  const found: string[] = [];
  for await (const batch of log.stream({ from, follow: false })) {
    for (const { offset, value } of decodeBatch(batch)) found.push(`${offset} ${value.toString()}`);
  }
  return found;
}

describe.each(logs)("%s", (_, open) => {
  test("gives records consecutive offsets, and returns them", async () => {
    const log = await open();
    const first = await log.produce(request("a", "b"));
    expect(first).toMatchObject({ offset: 0, count: 2 });
    expect(await log.produce(request("c"))).toMatchObject({ offset: 2, count: 1 });
    const record = await log.read(1);
    expect([record.offset, record.timestampMs]).toEqual([1, first.timestampMs]);
    expect(record.value.toString()).toBe("b");
    expect(log.bounds()).toMatchObject({ startOffset: 0, endOffset: 3 });
  });

  test("refuses an append without records, and a wrong expected offset", async () => {
    const log = await open();
    await log.produce(request("a"));
    const empty = await failureOf(log.produce({ records: Buffer.alloc(0) }));
    expect(empty).toMatchObject({ code: "invalid-request" });
    const wrong = await failureOf(log.produce({ ...request("b"), expectedOffset: 5 }));
    expect(wrong).toMatchObject({
      code: "expected-offset-mismatch",
      outcome: "not_applied",
    });
    expect(wrong).toHaveProperty("fields", { actualOffset: 1 });
    expect(await log.produce({ ...request("b"), expectedOffset: 1 })).toMatchObject({ offset: 1 });
  });

  test("applies a producer's sequence once, and says what became of it", async () => {
    const log = await open();
    const producer = { id: "p/a", sequence: 3 };
    const receipt = await log.produce({ ...request("a"), producer });
    const again = await log.produce({ ...request("a"), producer });
    expect(again).toEqual({ ...receipt, isDuplicate: true });
    expect(await log.outcome(producer)).toMatchObject({ type: "applied", offset: 0, count: 1 });
    const later = { id: "p/a", sequence: 9 };
    expect(await log.outcome(later)).toEqual({ type: "never" });
    // Once the log has answered `never`, it refuses the append, so that the answer stays true.
    const late = await failureOf(log.produce({ ...request("b"), producer: later }));
    expect(late).toMatchObject({ code: "sequence-too-old", outcome: "not_applied" });
  });

  test("says where the log ends if a record isn't there, and waits for it if asked to", async () => {
    const log = await open();
    await log.produce(request("a"));
    const missing = { code: "offset-out-of-range", fields: { endOffset: 1 } };
    expect(await failureOf(log.read(1))).toMatchObject(missing);
    expect(await failureOf(log.read(1, { consistency: "local" }))).toMatchObject(missing);
    expect(await failureOf(log.read(1, { waitMs: 5 }))).toMatchObject(missing);
    const waiting = log.read(1, { waitMs: 5000 });
    await log.produce(request("b"));
    expect((await waiting).value.toString()).toBe("b");
  });

  test("streams from each kind of start to the end", async () => {
    const log = await open();
    await log.produce(request("a", "b"));
    await log.produce(request("c"));
    const all = ["0 a", "1 b", "2 c"];
    expect(await read(log, { kind: "earliest" })).toEqual(all);
    expect(await read(log, { kind: "offset", offset: 1 })).toEqual(all.slice(1));
    expect(await read(log, { kind: "before-end", count: 1 })).toEqual(all.slice(2));
    expect(await read(log, { kind: "before-end", count: 9 })).toEqual(all);
    expect(await read(log, { kind: "timestamp", timestampMs: 0 })).toEqual(all);
    expect(await read(log, { kind: "latest" })).toEqual([]);
    expect(await read(log, { kind: "offset", offset: 3 })).toEqual([]);
    expect(await read(log, { kind: "offset", offset: 99 })).toEqual([]);
  });

  test("an aborted signal ends a stream that follows the log, and causes no error", async () => {
    const log = await open();
    await log.produce(request("a"));
    const stop = new AbortController();
    const from = { kind: "earliest" } as const;
    const stream = log.stream({ from, follow: true, signal: stop.signal });
    expect((await stream.next()).value).toMatchObject({ offset: 0, count: 1 });
    const next = stream.next();
    stop.abort(new ProglogError("unavailable", "The reader has left."));
    expect(await next).toEqual({ done: true, value: undefined });
  });

  test("returns pages up to their limits", async () => {
    const log = await open();
    await log.produce(request("a", "b", "c"));
    const page = await log.list({ from: { kind: "earliest" }, limit: 2, bytesMax: 100 });
    expect(page).toMatchObject({ next: 2, startOffset: 0, endOffset: 3 });
    expect(page.records.map(({ value }) => value.toString())).toEqual(["a", "b"]);
    const beyond = await log.list({ from: { kind: "offset", offset: 9 }, limit: 2, bytesMax: 9 });
    expect(beyond).toMatchObject({ records: [], next: 9, endOffset: 3 });
  });
});

test("a page is limited by the size of keys and headers too", async () => {
  const log = await openNode();
  const headers = { note: "x".repeat(1000) };
  const records = Array.from({ length: 6 }, () => ({ value: Buffer.alloc(0), headers }));
  await log.produce({ records: encodeRecords(records) });
  for (const [from, count] of [
    [0, 3],
    [3, 3],
  ] as const) {
    const page = await log.list({
      from: { kind: "offset", offset: from },
      limit: 9,
      bytesMax: 3100,
    });
    expect(page.records).toHaveLength(count);
    expect(page.next).toBe(from + count);
  }
});
