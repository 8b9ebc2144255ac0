/** A table keeps only its live rows in memory, however often other keys have changed. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { afterAll, beforeAll, expect, test } from "vitest";

import { ConsumedRecord, rowOf } from "../../../../src/client/grpc/record.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { Client, json, startNode } from "../../../../src/index.ts";
import type { RunningNode } from "../../../../src/index.ts";
import { turns } from "../manual-clock.ts";

const quietCount = 2000;
/** With these between two quiet keys, each quiet key is in another 8 KiB of the log. */
const busyCount = 8;
const text = "é".repeat(500);

let directory: string;
let node: RunningNode;
let grpc: Client;
let http: HttpClient;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-table-memory-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  grpc = new Client({ servers: [node.rpcAddr], readTimeoutMs: 60_000 });
  http = new HttpClient({ servers: [`http://${node.httpAddr}`], readTimeoutMs: 60_000 });
  const busy = Array.from({ length: busyCount }, (_, nth) => `busy-${nth}`);
  const keys = Array.from({ length: quietCount }, (_, nth) => [`quiet-key-${nth}`, ...busy]).flat();
  const value = json(text);
  const log = grpc.log("rows", { create: true });
  await Promise.all(keys.map(async (key) => log.produce(value, { key })));
}, 60_000);

afterAll(async () => {
  void http.close();
  await grpc.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;

async function liveBytes(): Promise<number> {
  // The memory of a buffer is freed some time after its collection.
  for (let round = 0; round < 2; round += 1) {
    await turns();
    collect();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

test.each([
  ["Client", async () => grpc.log("rows").table()],
  ["Client with types", async () => grpc.log("rows", { json: true }).table()],
  ["HttpClient with types", async () => http.log("rows", { json: true }).table()],
])("a table of %s keeps no replaced values", { timeout: 60_000 }, async (_, open) => {
  const before = await liveBytes();
  const table = await open();
  const values = new Set([...table.entries()].map(([, row]) => row.json()));
  const bytes = (await liveBytes()) - before;
  expect([table.size, ...values]).toEqual([quietCount + busyCount, text]);
  // The rows take about 2 KiB each. With the replaced values, they would take more than 8 KiB.
  expect(bytes / table.size).toBeLessThan(6 * 1024);
  await table.close();
});

test("a row has the record's bytes and details, in memory of its own", () => {
  const value = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  const headerList = [{ name: "a", value: Buffer.from([0xff, 0]) }];
  const fields = { offset: 3, timestampMs: 4, key: "k", headers: { b: "c" }, producedAtMs: 5 };
  const record = new ConsumedRecord({ ...fields, value, headerList });
  const row = rowOf(record) ?? expect.unreachable();
  expect(row()).toEqual(record);
  expect(row()).toBe(row());
  const kept = [row().value, row().headerList?.[0]?.value] as Uint8Array[];
  expect(kept.map(({ buffer }) => buffer.byteLength)).toEqual([256, 2]);
});
