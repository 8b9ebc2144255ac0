/**
 * What operators do with work queues on real nodes: scrape them, back them up, and restore them.
 */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { promisify } from "node:util";

import { expect, onTestFinished, test } from "vitest";

import { Client, GiveUp } from "../../../src/index.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");

async function proglog(...args: string[]): Promise<string> {
  return (await promisify(execFile)(process.execPath, [bin, ...args])).stdout;
}

async function prepare(): Promise<{ cluster: TestCluster; node: NodeProcess }> {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  return { cluster, node: await cluster.prepare(["--metrics-series-max", "10"]) };
}

async function start(cluster: TestCluster): Promise<Client> {
  cluster.node(0).start();
  await cluster.untilVoters(1);
  const client = new Client({ servers: [cluster.node(0).rpcAddr] });
  onTestFinished(async () => client.close());
  return client;
}

test("a backup with delayed, dead and running jobs is restored, and each result is there once", async () => {
  const { cluster, node } = await prepare();
  const client = await start(cluster);
  await Promise.all(["jobs", "results", "empty"].map(async (name) => client.createLog(name)));
  await client.log("empty").queue("idle").set({ attempts: 1 });
  const jobs = client.log("jobs");
  await jobs.produce("delayed", { delayMs: 86_400_000 });
  await jobs.produceBatch(["dead", "running"]);
  const queue = jobs.queue("q", { leaseMs: 2000, backoffMs: 0, attempts: 100 });
  const worker = queue.work(
    async (job) => {
      if (job.text() === "dead") throw new GiveUp("not now");
      if (job.text() === "running") await once(job.signal, "abort");
      job.signal.throwIfAborted();
      await client.log("results").produce(String(job.offset), { after: job });
    },
    { concurrency: 5, onError: () => undefined },
  );
  await until("a dead and a running job", async () => {
    const { dead, active } = await queue.status();
    return (dead === 1 && active === 1) || undefined;
  });

  const scrape = await (await fetch(`${node.httpUrl}/metrics`)).text();
  expect(scrape).toContain('\nproglog_queue_jobs{log="jobs",queue="q",state="dead"} 1\n');
  expect(scrape).toContain('\nproglog_queue_jobs{log="jobs",queue="q",state="delayed"} 1\n');
  // The other queue, and three of the four logs.
  expect(scrape).toContain("\nproglog_series_left_out 13\n");
  expect(scrape).not.toContain('queue="idle"');

  const limits = { activeMax: 50, startsMax: 5000, startsPerMs: 500 };
  await client.createLog("empty", { keys: true });
  await client
    .log("empty")
    .queue("idle")
    .set({ ...limits, only: "newest" });
  const yearly = await client.log("empty").schedule("yearly", { everyMs: 365 * 86_400_000 }, "a");

  const stop = new AbortController();
  const loading = (async () => {
    while (!stop.signal.aborted) {
      await jobs.produceBatch(["a", "b", "c"]);
      await briefly();
    }
  })();
  await until("results", async () => (await queue.status()).done > 0 || undefined);
  const file = join(cluster.directory, "all.backup");
  const saved = await proglog("backup", file, "--all", "--json", "--server", node.rpcAddr);
  stop.abort();
  await Promise.all([loading, worker.close({ graceMs: 0 })]);
  expect(JSON.parse(saved)).toMatchObject({ queueCount: 2 });

  const restored = await prepare();
  await proglog("restore", file, "--data-dir", restored.node.dataDir);
  expect((await inspectDirectory(restored.node.dataDir)).faults).toEqual([]);
  const again = await start(restored.cluster);
  expect(await again.log("empty").schedules()).toEqual([yearly]);
  expect(await again.log("empty").queues()).toMatchObject([{ ...limits, only: "newest" }]);
  const kept = again.log("jobs").queue("q");
  expect(await kept.status()).toMatchObject({ delayed: 1, dead: 1, attempts: 100 });
  await Promise.all([kept.retryDead(), kept.runNow()]);
  const next = kept.work(
    async (job) => again.log("results").produce(String(job.offset), { after: job }),
    { concurrency: 5 },
  );
  const length = await again.log("jobs").endOffset();
  await until("all jobs", async () => (await kept.status()).done === length || undefined);
  await next.close();
  const offsets: number[] = [];
  for await (const record of again.log("results").consume()) offsets.push(Number(record.text()));
  expect(offsets.sort((a, b) => a - b)).toEqual(Array.from({ length }, (_, at) => at));
});

test("a rewound queue's blocked jobs are scraped and restored, and keep their order", async () => {
  const { cluster, node } = await prepare();
  const log = (await start(cluster)).log("jobs", { create: true });
  const values = Array.from({ length: 300 }, (_, nth) => String(nth));
  await log.produceBatch(values.map((value) => ({ value, key: "k" })));
  const queue = log.queue("q", { order: "strict", attempts: 1 });
  const worker = queue.work(() => Promise.reject(new Error("no")), { onError: () => undefined });
  await worker.drained();
  const { rewoundAtMs } = await queue.rewind(0);
  await worker.drained();
  await worker.close();
  const scrape = await (await fetch(`${node.httpUrl}/metrics`)).text();
  expect(scrape).toContain('\nproglog_queue_jobs{log="jobs",queue="q",state="blocked"} 299\n');

  const file = join(cluster.directory, "all.backup");
  await proglog("backup", file, "--server", node.rpcAddr);
  const restored = await prepare();
  await proglog("restore", file, "--data-dir", restored.node.dataDir);
  const kept = (await start(restored.cluster)).log("jobs").queue("q");
  expect(await kept.status()).toMatchObject({ dead: 1, blocked: 299, rewoundAtMs });
  const ran: string[] = [];
  const next = kept.work((job) => void ran.push(job.text()), { concurrency: 5 });
  await kept.retryDead();
  await next.drained();
  expect(ran).toEqual(values);
});
