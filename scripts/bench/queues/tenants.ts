/**
 * `npm run bench -- --set tenants`: how long a small tenant's job waits behind a backlog, and what
 * the backlog costs the leader. One worker has a concurrency of 20, and each job takes 100 ms.
 */
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";

import { Client } from "../../../src/index.ts";
import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { memoryOf, probeVariables } from "../../memory/node-memory.ts";
import { patienceMs, times } from "../loads/bulk.ts";
import { markdownTable } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { usePeerPackages } from "../peers/packages.ts";
import { withRedis } from "./bullmq.ts";

const concurrency = 20;
const jobMs = 100;
const batchJobs = 1000;
/** BullMQ would need over an hour for a backlog of a million jobs. */
const shortBacklog = 2000;
/** The leader reads the backlog meanwhile. */
const settleMs = 5000;
const bounds = { heapMb: 150, restartMs: 5000 };
const titles = {
  jobs: "backlog",
  tenants: "tenants",
  waitMs: "a new tenant waits, ms",
  heapMb: "leader's heap, MB",
  elections: "elections",
  restartMs: "pause after a crash, ms",
};

interface Backlog {
  readonly jobs: number;
  readonly tenants: number;
}

interface Figures extends Backlog {
  readonly system: string;
  /** Undefined if the job waits for a turn of every other tenant. */
  readonly waitMs: number | undefined;
  readonly heapMb?: number;
  readonly elections?: number;
  readonly restartMs?: number;
}

/** Notes when jobs start. */
class Starts {
  lastMs = 0;
  #smallMs: number | undefined;

  async run(key: string | undefined): Promise<void> {
    this.lastMs = performance.now();
    if (key === "small/1") this.#smallMs = this.lastMs;
    await sleep(jobMs);
  }

  async waitMsOf(add: () => Promise<unknown>): Promise<number> {
    const addedMs = performance.now();
    await add();
    const started = async () => this.#smallMs;
    return (await until("the small tenant's job", started, { timeoutMs: patienceMs })) - addedMs;
  }
}

export async function measureTenants(
  { peer, within }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const short = { jobs: shortBacklog, tenants: 1 };
  const all = peer === "bullmq" ? [await measureBullmq(within)] : [];
  for (const backlog of [short, ...[1, 100_000].map((tenants) => ({ jobs: 1e6, tenants }))])
    all.push(await measureProglog(backlog, within));
  const figures = Object.entries(titles).map(([name, title]) => ({
    title,
    of: (row: Figures) => row[name as keyof typeof titles]?.toFixed(0) ?? "–",
  }));
  say(markdownTable([{ title: "queue", of: ({ system }) => system }, ...figures], all).join("\n"));
  const isMissed = ({ heapMb = 0, elections = 0, restartMs = 0 }: Figures): boolean =>
    heapMb > bounds.heapMb || elections > 0 || restartMs > bounds.restartMs;
  if (all.some(isMissed)) process.exitCode = 1;
  return { tenants: all };
}

async function measureProglog(backlog: Backlog, within: string): Promise<Figures> {
  const cluster = new TestCluster({ within });
  const launch = { env: probeVariables(cluster) };
  for (let nth = 0; nth < 3; nth += 1) (await cluster.prepare([], { launch })).start();
  const client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  try {
    const { term } = await cluster.untilVoters(3);
    const log = client.log("jobs", { create: true });
    for (let from = 0; from < backlog.jobs; from += batchJobs) {
      const keyOf = (nth: number): string => `tenant-${nth % backlog.tenants}/${nth}`;
      await log.produceBatch(times(batchJobs, (at) => ({ key: keyOf(from + at), value: "x" })));
    }
    const leader = await cluster.leader();
    const before = await memoryOf(cluster, leader);
    const queue = log.queue("workers", { tenantSeparator: "/" });
    const starts = new Starts();
    const onError = (): void => undefined;
    await queue.work(async ({ key }) => starts.run(key), { concurrency, onError }).ready;
    if (backlog.jobs > shortBacklog) await sleep(settleMs);
    const add = async () => queue.add("x", { key: "small/1" });
    const waitMs = backlog.tenants === 1 ? await starts.waitMsOf(add) : undefined;
    const elections = (await leader.status()).term - term;
    const heapMb = ((await memoryOf(cluster, leader)).heapUsed - before.heapUsed) / 1e6;
    if (backlog.jobs === shortBacklog) return { system: "proglog", ...backlog, waitMs };
    const crashMs = performance.now();
    await leader.kill9();
    // A job that was on its way to the worker doesn't count.
    const restarted = async () => (starts.lastMs > crashMs + 50 ? starts.lastMs : undefined);
    const restartMs = (await until("a start", restarted, { timeoutMs: patienceMs })) - crashMs;
    return { system: "proglog", ...backlog, waitMs, heapMb, elections, restartMs };
  } finally {
    await client.close();
    await cluster.close();
  }
}

/** What this file uses of the package `bullmq`, whose own types aren't installed. */
interface Bullmq {
  readonly Queue: new (
    name: string,
    options: object,
  ) => { addBulk(jobs: object[]): Promise<unknown>; close(): Promise<void> };
  readonly Worker: new (
    name: string,
    run: (job: { name: string }) => Promise<void>,
    options: object,
  ) => { waitUntilReady(): Promise<unknown>; close(): Promise<void> };
}

async function measureBullmq(within: string): Promise<Figures> {
  const { Queue, Worker } = createRequire(await usePeerPackages())("bullmq") as Bullmq;
  const place = new TestCluster({ within });
  const measure = async (port: number): Promise<number> => {
    const connection = { host: "127.0.0.1", port };
    const queue = new Queue("jobs", { connection });
    await queue.addBulk(times(shortBacklog, (nth) => ({ name: `tenant-0/${nth}`, data: "x" })));
    const starts = new Starts();
    const worker = new Worker("jobs", async ({ name }) => starts.run(name), {
      connection,
      concurrency,
    });
    await worker.waitUntilReady();
    const waitMs = await starts.waitMsOf(async () => queue.addBulk([{ name: "small/1" }]));
    await Promise.all([worker.close(), queue.close()]);
    return waitMs;
  };
  const waitMs = await withRedis(place.directory, measure).finally(async () => place.close());
  return { system: "BullMQ", jobs: shortBacklog, tenants: 1, waitMs };
}
