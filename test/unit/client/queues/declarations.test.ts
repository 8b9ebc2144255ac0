/** What a program declares about a queue holds, or its worker is refused. */
import { expect, test } from "vitest";

import type { QueueOptions } from "../../../../src/index.ts";
import { all, start } from "./cluster.ts";

const quiet = { onError: () => undefined };
const tenants = { tenantSeparator: "/" };

test.for<[stored: QueueOptions, declared: QueueOptions]>([
  [{ attempts: 4 }, { attempts: 3 }],
  [{ activeMax: 0 }, { activeMax: 1 }],
  [{ startsMax: 3 }, { startsMax: 2 }],
  [{ startsPerMs: 1000 }, { startsPerMs: 60_000 }],
  [{ deadMs: 1000 }, { deadMs: 0 }],
  [{ order: "key" }, { order: "strict" }],
  [{ only: "newest" }, { only: "all" }],
  [{ priorities: true }, { priorities: false }],
  [tenants, { ...tenants, tenantActiveMax: 1 }],
  [tenants, { ...tenants, tenantIntervalMs: 10 }],
])("a queue with %j refuses a worker with %j, but not the reverse", async ([stored, declared]) => {
  const { client } = await start();
  const log = client.log("keyed", { create: { keys: true } });
  await log.queue("lax", stored).status();
  await log.queue("safe", declared).status();

  const refused = log.queue("lax", declared).work(() => undefined, quiet);
  await expect(refused.closed).rejects.toThrow(/less safe\. Call set\(.*apply\(\).*remove/);
  await log.queue("safe", stored).work(() => undefined, quiet).ready;
  await log.queue("lax").set(declared);
  await log.queue("lax", declared).work(() => undefined, quiet).ready;
});

test.for<[stored: [number, number], declared: QueueOptions, isRefused: boolean]>([
  [[1, 1000], { startsMax: 100, startsPerMs: 60_000 }, false],
  [[2, 1000], { startsMax: 100, startsPerMs: 60_000 }, true],
  [[10, 10], { startsMax: 10 }, true],
  [[10, 60_000], { startsMax: 10 }, false],
  [[60, 60_000], { startsMax: 10 }, true],
  [[2, 1000], { startsMax: 3, startsPerMs: 1500 }, true],
  [[0, 1000], { startsMax: 1 }, true],
  [[1, 1000], { startsMax: 0, startsPerMs: 60_000 }, false],
])("a rate of %j refuses a worker with %j: %s", async ([stored, declared, isRefused]) => {
  const { log } = await start({ startsMax: stored[0], startsPerMs: stored[1] });
  await log.queue("q").status();
  const worker = log.queue("q", declared).work(() => undefined, quiet);
  if (isRefused) await expect(worker.closed).rejects.toThrow(/less safe\. Call set\(\{ startsMax/);
  else await worker.ready;
});

test("a call that only looks, pauses or selects jobs creates no queue", async () => {
  const { log } = await start();
  await log.produce("a");
  const queue = log.queue("typo");
  const calls = [
    ...[queue.status(), queue.pause(), queue.resume(), queue.job(0), queue.job({ key: "a" })],
    ...[queue.history(0), queue.cancel(), queue.retryDead(), queue.dropDead(), queue.runNow()],
    ...[all(queue.dead()), all(queue.waiting()), all(queue.finished())],
  ];
  for (const ended of await Promise.allSettled(calls))
    expect(ended).toMatchObject({ reason: { code: "unknown-queue" } });
  expect(await log.queues()).toMatchObject([{ name: "q" }]);

  await log.queue("r", { create: true }).pause();
  await log.queue("s", { attempts: 2 }).status();
  await queue.add("b");
  expect(await log.queues()).toHaveLength(4);
});

test.for(["new", "old"])("a %s queue refuses a worker without its log of results", async (age) => {
  const { cluster, client, log } = await start({ attempts: 2 });
  const name = age === "new" ? "r" : "q";
  const results = client.log("results", { create: { keys: true } });
  const queue = log.queue(name, { results });
  const { offset } = await queue.add("a");

  const other = cluster.client();
  const wrong = other.log("wrong", { create: { keys: true } });
  for (const options of [{}, { results: wrong }]) {
    const worker = other
      .log("jobs")
      .queue(name, options)
      .work(() => "lost", quiet);
    await expect(worker.closed).rejects.toThrow("keeps its results in the log results");
  }
  // The option `results` has left the new queue provisional.
  log.queue(name, { results, attempts: 2 }).work(() => "kept");
  expect((await queue.result(offset, { waitMs: 5000 })).record?.text()).toBe("kept");
  const elsewhere = other.log("jobs").queue(name, { results: wrong });
  await expect(elsewhere.result(offset)).rejects.toThrow("keeps its results in the log results");

  await client.apply({ logs: { jobs: { queues: { q: {}, r: { from: 0 } } } } }, { prune: true });
  expect(await queue.status()).toMatchObject({ results: "results" });
  expect(await queue.set({ results: null })).toMatchObject({ results: null });
  await cluster
    .client()
    .log("jobs")
    .queue(name)
    .work(() => undefined).ready;
});

test("a provisional queue stores a caller's log of results, and stays provisional", async () => {
  const { cluster, client, log } = await start();
  await log.queue("r").add("a");
  const results = client.log("results", { create: { keys: true } });
  await log.queue("r", { results }).add("b");
  const plain = cluster.client().log("jobs").queue("r");
  expect(await plain.status()).toMatchObject({ results: "results", provisional: true });
  await expect(plain.work(() => "lost", quiet).closed).rejects.toThrow("keeps its results");
  await log.queue("r", { results, attempts: 1 }).work(() => "kept").ready;
  expect(await plain.status()).toMatchObject({ results: "results", attempts: 1 });
});

test("results can't be the queue's own log", async () => {
  const { queue } = await start();
  await expect(queue.set({ results: "jobs" })).rejects.toThrow("own log");
});

test("a queue can't start at an offset that retention has deleted", async () => {
  const { cluster, client, log, queue } = await start();
  await client.createLog("jobs", { retentionMs: 5000 });
  await log.produceBatch(["0", "1", "2"]);
  const worker = queue.work(() => undefined);
  await worker.drained();
  await worker.close();
  await cluster.advance(20_000);
  // The empty log has no job that a new queue could repeat.
  await log.queue("renamed").add("3");

  const trimmed = { code: "offset-trimmed", outcome: "not_applied", fields: { startOffset: 3 } };
  await expect(queue.rewind(2)).rejects.toMatchObject(trimmed);
  await expect(log.queue("new", { from: 2 }).add("4")).rejects.toMatchObject(trimmed);
  const spec = { logs: { jobs: { queues: { new: { from: 2 } } } } };
  await expect(client.apply(spec, { dryRun: true })).rejects.toThrow("before the start");
  expect(await log.queue("q", { from: 2 }).status()).toMatchObject({ done: 3 });
  for (const from of [0, "earliest", -100, new Date(0), 3] as const)
    expect(await queue.rewind(from)).toMatchObject({ rewoundTo: 3, waiting: 1, skipped: 0 });

  await expect(queue.rewind("latest", { skip: false })).rejects.toThrow("skip: false");
  expect(await queue.rewind(4)).toMatchObject({ waiting: 1, skipped: 0 });
  expect(await queue.rewind(4, { skip: true })).toMatchObject({ waiting: 0, skipped: 1 });
});
