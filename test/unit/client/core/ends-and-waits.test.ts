/** `consume({ to })`, `table.waitFor()` and the settings in `create`, for both clients. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { json, startNode } from "../../../../src/index.ts";
import type { Client, EmbeddedNode } from "../../../../src/index.ts";

let directory: string;
let node: EmbeddedNode;
let http: HttpClient;
let logCount = 0;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-ends-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  http = new HttpClient({ servers: [`http://${node.httpAddr}`] });
});

afterAll(async () => {
  void http.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function offsets(loop: AsyncIterable<{ readonly offset: number }>): Promise<number[]> {
  const found: number[] = [];
  for await (const { offset } of loop) found.push(offset);
  return found;
}

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  const client = (): Client => (kind === "Client" ? node.client : (http as unknown as Client));
  /** A new log with a record for each key. */
  async function logWith(...keys: string[]) {
    const name = `log-${(logCount += 1)}`;
    const log = client().log(name, { create: { keys: true } });
    for (const key of keys) await log.produce(json(1), { key });
    return { name, log };
  }

  test("creates a missing log with its settings, and leaves an existing one alone", async () => {
    const { name } = await logWith("a");
    await node.client.createLog(`${name}-old`, { retentionMs: 7_000_000 });
    await client()
      .log(`${name}-old`, { create: { keys: true, retentionMs: 1 } })
      .produce("x");
    const logs = await client().logs({ prefix: name });
    expect(logs.map(({ keys, retentionMs }) => [keys, retentionMs])).toEqual([
      [true, 0],
      [undefined, 7_000_000],
    ]);
    expect(() => client().log("x", { create: { key: true } as never })).toThrow("key");
  });

  test("doesn't change a log that somebody creates at the same time", async () => {
    const name = `race-${kind}`;
    await Promise.all([
      node.client.createLog(name, { retentionMs: 7_000_000 }),
      client()
        .log(name, { create: { retentionMs: 60_000 } })
        .produce("x"),
    ]);
    expect(await client().logs({ prefix: name })).toMatchObject([{ retentionMs: 7_000_000 }]);
  });

  test("ends a loop before an offset, even one that follows, has a key or has a cursor", async () => {
    const { log } = await logWith("a", "b", "a", "b");
    expect(await offsets(log.consume({ to: 2 }))).toEqual([0, 1]);
    expect(await offsets(log.consume({ to: 99, from: -1 }))).toEqual([3]);
    expect(await offsets(log.consume({ to: 4, follow: true }))).toEqual([0, 1, 2, 3]);
    expect(await offsets(log.consume({ to: 4, follow: true, from: "latest" }))).toEqual([]);
    expect(await offsets(log.consume({ to: 4, follow: true, key: "a" }))).toEqual([0, 2]);
    for await (const record of log.consume({ to: 3, cursor: "c" })) await record.commit();
    expect(await offsets(log.consume({ cursor: "c" }))).toEqual([3]);
    await expect(offsets(log.consume({ to: -1 }))).rejects.toThrow('Option "to"');
  });

  test("ends a loop before a time, and a typed loop before an invalid value", async () => {
    const { name, log } = await logWith("a");
    const { timestampMs } = await log.read(0);
    await expect.poll(() => Date.now()).toBeGreaterThan(timestampMs + 2);
    await log.produce("not JSON");
    expect(await offsets(log.consume({ to: new Date(timestampMs + 1), follow: true }))).toEqual([
      0,
    ]);
    expect(await offsets(client().log(name, { json: true }).consume({ to: 1 }))).toEqual([0]);
  });

  test("a table waits for a record, even for one outside its prefix, until it's closed", async () => {
    const { log } = await logWith("a1");
    const table = await log.table({ keyPrefix: "a" });
    await table.waitFor(0);
    await table.waitFor((await log.produce("x", { key: "a2" })).offset);
    expect(table.size).toBe(2);
    await table.waitFor((await log.produce("x", { key: "b" })).offset);
    await expect(table.waitFor(9, { timeoutMs: 20 })).rejects.toThrow("The call timed out");
    const waiting = expect(table.waitFor(9)).rejects.toThrow("closed");
    await table.close();
    await waiting;
  });
});
