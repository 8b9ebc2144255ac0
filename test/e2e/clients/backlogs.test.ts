/** A log of single appends, read in every way and by shard, at a real node and at a gateway. */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { shardOf } from "../../../src/common/api/cursors/shares.ts";
import { decodeBatch } from "../../../src/common/record.ts";
import type { RecordBatch } from "../../../src/common/record.ts";
import { LogClient } from "../../../src/gen/log/v1/log.ts";
import type { ConsumeBatchesRequest, ConsumeResponse } from "../../../src/gen/log/v1/log.ts";
import { Client } from "../../../src/index.ts";
import { maskOf } from "../../../src/wire/shard-mask.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { rpcSecrets } from "../../support/cluster/secrets.ts";

interface Place {
  readonly offset: number;
  readonly timestampMs: number;
  readonly key?: string | undefined;
}

type Sent = Omit<RecordBatch, "offset" | "timestampMs"> & Record<"offset" | "timestampMs", bigint>;

const count = 600;
const stored: Place[] = [];
const even = Array.from({ length: 128 }, (_, nth) => 2 * nth);
const isEven = (record: Place): boolean => shardOf(record) % 2 === 0;
let cluster: TestCluster;
let gateway: GatewayProcess;
let client: Client;
let stub: LogClient;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 1, flags: ["--tail-cache-bytes", "0"] });
  const { rpcAddr } = cluster.node(0);
  gateway = await GatewayProcess.start(cluster.directory, [rpcAddr]);
  client = new Client({ servers: [rpcAddr] });
  stub = new LogClient(rpcAddr, ...rpcSecrets());
  for (let at = 0; at < count; at += 1) {
    const key = at % 10 === 0 ? undefined : `${at % 3 === 0 ? "vélo" : "van"}-${at % 90}`;
    const { offset, timestampMs } = await client.produce(`trip ${at}`, { key });
    stored.push({ offset, timestampMs, key });
    if (at % 5 === 0) await sleep(2);
  }
  await gateway.untilReady();
});

afterAll(async () => {
  stub.close();
  await client.close();
  await gateway.close();
  await cluster.close();
});

const placeOf = ({ offset, timestampMs, key }: Place): Place => ({ offset, timestampMs, key });

async function placesIn(records: AsyncIterable<Place>): Promise<Place[]> {
  const places: Place[] = [];
  for await (const record of records) places.push(placeOf(record));
  return places;
}

async function writesDuring(work: () => Promise<unknown>): Promise<number> {
  const writes = (): number =>
    Number(/syscw: (\d+)/.exec(readFileSync(`/proc/${cluster.node(0).pid}/io`, "utf8"))?.[1]);
  const before = writes();
  await work();
  return writes() - before;
}

describe("over gRPC", () => {
  const batchesFor = async (asked: Partial<ConsumeBatchesRequest>): Promise<RecordBatch[]> => {
    const batches: RecordBatch[] = [];
    const request = { offset: 0n, consistency: 0, follow: false, ...asked } as const;
    for await (const message of stub.consumeBatches(request)) {
      const { offset, timestampMs, ...rest } = message as Sent;
      batches.push({ ...rest, offset: Number(offset), timestampMs: Number(timestampMs) });
    }
    return batches;
  };
  const placesOf = (batches: readonly RecordBatch[]): Place[] =>
    batches.flatMap((batch) => [...decodeBatch(batch)].map(placeOf));

  test("a consumer gets the backlog in a few writes, from any offset", async () => {
    const read = async () =>
      expect(await placesIn(client.consume({ from: 7 }))).toEqual(stored.slice(7));
    expect(await writesDuring(read)).toBeLessThan(count / 10);
  });

  test.each([{}, { format: 4 }, { format: 3, merges: true }])(
    "a request with %j gets no times for single records, but needs as few writes",
    async (asked) => {
      const read = async (): Promise<void> => {
        const batches = await batchesFor(asked);
        expect(batches.filter(({ timeDeltas }) => timeDeltas !== undefined)).toEqual([]);
        expect(placesOf(batches)).toEqual(stored);
      };
      expect(await writesDuring(read)).toBeLessThan(count / 10);
    },
  );

  test("ConsumeStream sends many records in one write", async () => {
    const times: number[] = [];
    const read = async (): Promise<void> => {
      const call = stub.consumeStream({ offset: 0n, consistency: 0 });
      call.on("error", () => undefined);
      call.on("data", ({ record }: ConsumeResponse) => times.push(Number(record?.timestampMs)));
      await expect.poll(() => times.length).toBe(count);
      call.cancel();
    };
    expect(await writesDuring(read)).toBeLessThan(count / 10);
    expect(times).toEqual(stored.map(({ timestampMs }) => timestampMs));
  });

  test.each([{}, { format: 4 }, { format: 4, merges: true }])(
    "a request with shards and %j gets only those, and learns where the log ends",
    async (asked) => {
      const batches = await batchesFor({ ...asked, shards: maskOf(even) });
      expect(placesOf(batches)).toEqual(stored.filter(isEven));
      const none = await batchesFor({ ...asked, shards: maskOf([]) });
      expect(none.at(-1)).toMatchObject({ offset: count, count: 0 });
    },
  );

  test("a mask of the wrong length is refused", async () => {
    await expect(batchesFor({ shards: Buffer.alloc(31) })).rejects.toThrow("must have 32 bytes");
  });
});

describe.each([
  ["a node", () => cluster.node(0).httpUrl],
  ["a gateway", () => gateway.httpUrl],
])("over HTTP at %s", (name, urlOf) => {
  type Shown = Omit<Place, "timestampMs"> & { readonly timestamp?: string };
  const placesOf = (shown: readonly Shown[]): Place[] =>
    shown.flatMap((one) =>
      one.timestamp === undefined
        ? []
        : placeOf({ ...one, timestampMs: Date.parse(one.timestamp) }),
    );
  const streamed = (accept: string) => async (query: string) => {
    const answer = await fetch(`${urlOf()}/Data?follow=false&${query}`, { headers: { accept } });
    const lines = (await answer.text()).match(/\{.*/g) ?? [];
    return placesOf(lines.map((line) => JSON.parse(line) as Shown));
  };
  const paged = async (query: string): Promise<Place[]> => {
    const params = new URLSearchParams(query);
    const answer = await fetch(`${urlOf()}/Data?${params.toString()}`);
    const { messages, next } = (await answer.json()) as { messages: Shown[]; next: number | null };
    const restCount = Number(params.get("limit") ?? count) - messages.length;
    const isComplete = next === null || next >= Number(params.get("to") ?? count);
    if (isComplete || restCount <= 0) return placesOf(messages);
    // A page may end early on a busy machine.
    params.set("from", String(next));
    params.set("limit", String(restCount));
    return [...placesOf(messages), ...(await paged(params.toString()))];
  };

  test.each([
    ["a page", paged],
    ["NDJSON", streamed("application/x-ndjson")],
    ["an event stream", streamed("text/event-stream")],
  ])("%s has each record's own time, with any range or filter", async (_, read) => {
    const shards = `shards=${even.join()}`;
    const own = stored.filter(isEven);
    const isVan = ({ key }: Place): boolean => key?.startsWith("van") === true;
    const sinceMs = stored[333]?.timestampMs ?? 0;
    expect(await read("")).toEqual(stored);
    expect(await read("from=3&to=444")).toEqual(stored.slice(3, 444));
    expect(await read(`from=timestamp:${new Date(sinceMs).toISOString()}`)).toEqual(
      stored.filter(({ timestampMs }) => timestampMs >= sinceMs),
    );
    expect(await read("keyPrefix=van&scan=true")).toEqual(stored.filter(isVan));
    expect(await read(shards)).toEqual(own);
    expect(await read("shards=")).toEqual([]);
    expect(await read(`${shards}&limit=17`)).toEqual(own.slice(0, 17));
    expect(await read(`${shards}&to=444`)).toEqual(own.filter(({ offset }) => offset < 444));
    expect(await read(`${shards}&keyPrefix=van&scan=true`)).toEqual(own.filter(isVan));
    expect(await read(`shards=${even.map((shard) => `${shard}:${shard}`).join()}`)).toEqual(
      own.filter((record) => record.offset >= shardOf(record)),
    );
  });

  test.each(["256", "1,1", "1,", "-1", "1:", "1:x", "1:9999999999999999", "0-9"])(
    "shards=%s is refused",
    async (text) => {
      const answer = await fetch(`${urlOf()}/Data?shards=${text}`);
      expect(await answer.json()).toMatchObject({ status: 400, field: "shards" });
    },
  );

  test("a group of two gets and handles each record once", async () => {
    const cursor = `${name.slice(2)}-pair`;
    let sentCount = 0;
    const watched: typeof fetch = async (url, init) => {
      const answer = await fetch(url, init);
      const count = (chunk: Uint8Array, next: TransformStreamDefaultController): void => {
        sentCount += Buffer.from(chunk).toString().split('"message"').length - 1;
        next.enqueue(chunk);
      };
      const isStream = answer.headers.get("content-type") === "application/x-ndjson";
      const counted =
        isStream && answer.body?.pipeThrough(new TransformStream({ transform: count }));
      return counted ? new Response(counted, answer) : answer;
    };
    const http = new HttpClient({ servers: [urlOf()], fetch: watched });
    onTestFinished(async () => http.close());
    const got: Place[] = [];
    const stopping = new AbortController();
    const { signal } = stopping;
    const consume = async (): Promise<void> => {
      const options = { cursor, shared: true, follow: true, start: "latest", signal } as const;
      for await (const batch of http.batches(options)) {
        await batch.at(-1)?.commit();
        got.push(...batch.map(placeOf));
      }
    };
    const ended = Promise.allSettled([consume(), consume()]);
    const waiting = { timeout: 20_000 };
    const sizes = async () => (await client.cursor(cursor)).consumers?.map((one) => one.shardCount);
    await expect.poll(sizes, waiting).toEqual([128, 128]);
    await client.setCursor(cursor, "earliest", { reset: true });
    await expect.poll(async () => (await client.cursor(cursor)).lag, waiting).toBe(0);
    await expect
      .poll(() => got.toSorted((one, other) => one.offset - other.offset))
      .toEqual(stored);
    stopping.abort();
    await ended;
    expect(Math.round(sentCount / count)).toBe(1);
  });
});
