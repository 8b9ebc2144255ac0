/** The settings for tenants and `keyPrefix`, through both clients and REST, on a real node. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client, GiveUp } from "../../../src/index.ts";
import { ask } from "../../formats/answers.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 1 });
});

afterAll(async () => cluster.close());

const settings = { tenantSeparator: "/", tenantActiveMax: 1, tenantIntervalMs: 5 };
const off = { tenantSeparator: null, tenantActiveMax: 0, tenantIntervalMs: 0 };
const keys = ["a/1", "a/2", "ab/1", "b&b/1", undefined];
const jobs = keys.map((key) => ({ data: "job", key }));
const invalid = { code: "invalid-request" };

async function keysOf(
  list: AsyncIterable<{ readonly key?: string | undefined }>,
): Promise<unknown[]> {
  const found = [];
  for await (const { key } of list) found.push(key);
  return found;
}

describe.each(["grpc", "http"])("over %s", (kind) => {
  function connect(): Client {
    const { rpcAddr, httpUrl } = cluster.node(0);
    // The calls below are the same for both clients.
    const client =
      kind === "grpc"
        ? new Client({ servers: [rpcAddr] })
        : (new HttpClient({ servers: [httpUrl], onWarning: () => undefined }) as unknown as Client);
    onTestFinished(async () => client.close());
    return client;
  }

  test("the settings are stored, checked and cleared", async () => {
    const queue = connect().log(`${kind}-settings`, { create: true }).queue("q", settings);
    await queue.add("job");
    expect(await queue.status()).toMatchObject(settings);
    await expect(queue.set({ tenantSeparator: null })).rejects.toThrow("needs tenantSeparator");
    for (const wrong of [{ tenantSeparator: "" }, { tenantIntervalMs: 60_001 }])
      await expect(queue.set(wrong)).rejects.toMatchObject(invalid);
    expect(await queue.set(off)).toMatchObject(off);
    await expect(queue.set({ tenantActiveMax: 1 })).rejects.toThrow("needs tenantSeparator");
  });

  test("keyPrefix selects one tenant's jobs in every state", async () => {
    const queue = connect().log(`${kind}-prefix`, { create: true }).queue("q");
    await queue.addBatch(jobs);
    const worker = queue.work(async () => Promise.reject(new GiveUp("no")), { onError: () => {} });
    await until("dead jobs", async () => (await queue.status()).dead === 5 || undefined);
    await worker.close();
    await queue.addBatch(jobs, { delayMs: 3_600_000 });
    await until("delayed jobs", async () => (await queue.status()).delayed === 5 || undefined);
    for (const keyPrefix of ["", undefined])
      await expect(queue.cancel({ keyPrefix, state: "any" })).rejects.toMatchObject(invalid);
    const ofA = { keyPrefix: "a/" };
    expect(await keysOf(queue.dead(ofA))).toEqual(["a/1", "a/2"]);
    expect(await keysOf(queue.dead({ ...ofA, error: "other" }))).toEqual([]);
    expect(await keysOf(queue.delayed({ keyPrefix: "b&b/" }))).toEqual(["b&b/1"]);
    expect(await queue.retryDead({ ...ofA, error: "no" })).toBe(2);
    expect(await queue.runNow(ofA)).toBe(2);
    expect(await keysOf(queue.waiting(ofA))).toHaveLength(4);
    expect(await queue.dropDead({ keyPrefix: "ab" })).toBe(1);
    expect(await queue.cancel({ ...ofA, state: "any" })).toBe(4);
    expect(await queue.status()).toMatchObject({ waiting: 0, delayed: 3, dead: 2 });
  });

  test("the status and the metric show that jobs wait only for their tenant", async () => {
    const log = `${kind}-limited`;
    const queue = connect().log(log, { create: true }).queue("q", settings);
    const series = `proglog_queue_tenant_limited{log="${log}",queue="q"} 1`;
    const scrape = async () => (await fetch(`${cluster.node(0).httpUrl}/metrics`)).text();
    await queue.addBatch(jobs);
    expect(await scrape()).not.toContain(series);
    const worker = queue.work(
      async ({ signal }) =>
        new Promise<void>((end) => signal.addEventListener("abort", () => end())),
      { concurrency: 10, onError: () => {} },
    );
    await until("the limit", async () => {
      const { active, tenantLimited } = await queue.status();
      return (active === 4 && tenantLimited) || undefined;
    });
    expect(await keysOf(queue.active({ keyPrefix: "a/" }))).toEqual(["a/1"]);
    await until("the metric", async () => (await scrape()).includes(series) || undefined);
    await queue.set({ tenantActiveMax: 2 });
    await until("the last job", async () => (await queue.status()).active === 5 || undefined);
    expect(await queue.status()).not.toHaveProperty("tenantLimited");
    await worker.close({ graceMs: 0 });
  });
});

test("REST takes the settings, and keyPrefix in the query or the body", async () => {
  const send = async (request: string, body?: object) =>
    ask(cluster.node(0).httpAddr, request, body);
  const path = "/logs/rest/queues/q";
  await send("PUT /logs/rest", {});
  expect(await send(`PUT ${path}`, settings)).toMatchObject(settings);
  for (const key of keys) await send("POST /logs/rest/data", { message: "job", key });
  expect(await send(`GET ${path}/waiting?keyPrefix=a%2F`)).toMatchObject({
    jobs: [{ key: "a/1" }, { key: "a/2" }],
  });
  for (const wrong of [
    await send(`DELETE ${path}/jobs?keyPrefix=`),
    await send(`DELETE ${path}/jobs`, { keyPrefix: "" }),
    await send(`DELETE ${path}/jobs`, { keyPrefix: null }),
    await send(`PUT ${path}`, { tenantSeparator: "" }),
  ])
    expect(wrong).toMatchObject(invalid);
  expect((await send(`PUT ${path}`, { tenantIntervalMs: "2s" }))["detail"]).toContain("write 2000");
  expect(await send(`DELETE ${path}/jobs?keyPrefix=a%2F`)).toMatchObject({ count: 2 });
  expect(await send(`DELETE ${path}/waiting`, { keyPrefix: "ab" })).toMatchObject({ count: 1 });
  expect(await send(`PUT ${path}`, off)).toMatchObject({ ...off, waiting: 2 });
});
