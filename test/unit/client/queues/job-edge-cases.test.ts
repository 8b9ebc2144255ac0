/** Ids, priorities, retries and results where they meet other queues and new leaders. */
import { expect, test } from "vitest";

import { fail, start } from "./cluster.ts";

const quiet = { onError: () => undefined };
const wait = { waitMs: 60_000 };
const keyed = { create: { keys: true } };
const hang = async (): Promise<never> => new Promise(() => undefined);

test("a job doesn't free the id at the same offset of another queue", async () => {
  const { client, queue } = await start();
  const other = client.log("other", keyed).queue("q");
  await other.add("first", { key: "ada" });
  await queue.add("x");
  queue.work(async (job) => other.add("second", { key: "ada", unique: true, after: job }));
  expect((await queue.job(0, wait)).outcome).toBe("done");
  expect((await other.status()).waiting).toBe(1);
});

test('unique: "waiting" adds behind a job whose lease a new leader doesn\'t know', async () => {
  const { cluster, client } = await start();
  const queue = client.log("ids", keyed).queue("q", { leaseMs: 60_000 });
  await queue.add("first", { key: "ada" });
  const remote = cluster.client();
  remote.log("ids").queue("q").work(hang, quiet);
  await cluster.advance(1000);
  cluster.partition([remote]);
  await cluster.node("n1").restart();
  expect((await queue.add("second", { key: "ada", unique: "waiting" })).duplicate).toBe(false);
});

test("a job's own attempts hold if it fails under the next leader", async () => {
  const { cluster, queue } = await start();
  await queue.add("x", { attempts: 1 });
  queue.work(async () => cluster.clock.sleep(5000).then(() => fail("no")), quiet);
  await cluster.advance(500);
  await cluster.node("n1").restart();
  expect(await queue.job(0, wait)).toMatchObject({ state: "dead", attempt: 1 });
});

test("backoff() may return a fraction, as jitter does", async () => {
  const { queue } = await start({ attempts: 2, backoffMs: 600_000 });
  await queue.add("x");
  queue.work(() => fail("no"), { ...quiet, backoff: () => 10.5 });
  expect(await queue.job(0, wait)).toMatchObject({ state: "dead", error: "no" });
});

test("a running job still holds its key after priorities are turned on", async () => {
  const { cluster, queue } = await start();
  await queue.add("first", { key: "ada" });
  queue.work(hang, { ...quiet, concurrency: 2 });
  await cluster.advance(500);
  await queue.set({ priorities: true });
  await queue.add("second", { key: "ada", priority: "high" });
  await cluster.advance(500);
  expect(await queue.status()).toMatchObject({ active: 1, waiting: 1 });
});

test("two queues that share a log for results each find their own", async () => {
  const { client, log } = await start();
  const results = client.log("results", keyed);
  await log.produce("x", { key: "ada" });
  for (const name of ["one", "other"]) {
    const queue = log.queue(name, { results, from: "earliest" });
    queue.work(() => name);
    expect((await queue.result(0, wait)).record?.text()).toBe(name);
  }
});

test("a job's runAt replaces the delayMs of its batch", async () => {
  const { cluster, queue } = await start();
  const runAt = new Date(cluster.clock.wallNow() - 1000);
  await queue.addBatch([{ data: "now", runAt }, { data: "later" }], { delayMs: 60_000 });
  expect(await queue.status()).toMatchObject({ waiting: 1, delayed: 1 });
});

test("an append with after waits for a batch that has met a taken id", async () => {
  const { client, queue } = await start();
  const log = client.log("other", keyed);
  const other = log.queue("q");
  const taken = { data: "first", key: "ada", unique: true };
  await other.addBatch([taken]);
  await queue.add("x");
  queue.work(async (job) =>
    Promise.all([other.addBatch([taken, { data: "child" }]), log.produce("last", { after: job })]),
  );
  await queue.job(0, wait);
  expect((await log.read(1)).text()).toBe("child");
});

test("a job that is erased during the wait for its result counts as skipped", async () => {
  const { cluster, client } = await start();
  const log = client.log("ids", keyed);
  const queue = log.queue("q", { results: client.log("results", keyed) });
  await queue.add("x", { key: "ada" });
  const result = queue.result(0, wait);
  await cluster.advance(2000);
  await log.erase("ada");
  expect((await result).outcome).toBe("skipped");
});
