/**
 * Runs the rows of "Coming from BullMQ" on BullMQ and on proglog, and fails if one doesn't hold. It
 * starts its own Redis and node, so it needs redis-server and a build:
 *
 *     node scripts/bench/peers/bullmq-guide.mjs [part of a row's name]
 */
import { setTimeout as pause } from "node:timers/promises";
import { inspect, isDeepStrictEqual } from "node:util";

import { Client } from "proglog";

import { TestCluster } from "../../../test/support/cluster/harness.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { redisMissing, redisVersion, withRedis } from "../queues/bullmq.ts";
import { loadPeerPackage } from "./load-package.mjs";
import { usePeerPackages } from "./packages.ts";

/** How long a row watches for a job that shouldn't start. */
const quietMs = 300;
const ignore = () => undefined;

async function openBullmq(name, port) {
  const { Queue, QueueEvents, Worker } = loadPeerPackage("bullmq");
  const place = { connection: { host: "127.0.0.1", port } };
  const [queue, events] = [new Queue(name, place), new QueueEvents(name, place)];
  const workers = [];
  await events.waitUntilReady();
  return {
    queue,
    events,
    add: async (data, { delayMs: delay, ...options } = {}) =>
      (await queue.add("job", data, { delay, ...options })).id,
    work(handler, options) {
      workers.push(new Worker(name, handler, { ...place, ...options }).on("error", ignore));
      return workers.at(-1);
    },
    stateOf: (id) => queue.getJobState(id),
    async counts() {
      const { waiting, active, delayed, failed, completed } = await queue.getJobCounts();
      return [waiting, active, delayed, failed, completed];
    },
    close: () => Promise.all([...workers, events, queue].map((one) => one.close(true))),
  };
}

async function openProglog(name, server, settings) {
  const client = new Client({ servers: [server] });
  const [log, results] = [name, `${name}-results`].map((one) =>
    client.log(one, { create: { keys: true }, json: true }),
  );
  const queue = log.queue("workers", { ...settings, results });
  await queue.status();
  return {
    name,
    client,
    log,
    queue,
    add: async (data, options) => (await queue.add(data, options)).offset,
    work(handler, options) {
      const worker = queue.work(handler, { onError: ignore, ...options });
      // One row deletes the log under its worker.
      worker.closed.catch(ignore);
      return worker;
    },
    stateOf: async (offset) => (await queue.job(offset)).state,
    async counts() {
      const { waiting, active, delayed, dead, done } = await queue.status();
      return [waiting, active, delayed, dead, done];
    },
    close: () => client.close(),
  };
}

/** Returns what a row's program returns or throws. */
async function observe(program, system) {
  const runs = [];
  const work = (handler, options) =>
    system.work(async (job) => {
      runs.push({ data: job.data, atMs: Date.now() });
      return handler?.(job);
    }, options);
  const started = async (count) => {
    await until(`${count} starts`, async () => runs.length >= count || undefined);
    await pause(quietMs);
    return runs.map(({ data }) => data);
  };
  const ends = ["completed", "failed", "finished", "dead"];
  const ended = (id) =>
    until("a job's end", async () => ends.includes(await system.stateOf(id)) || undefined);
  try {
    return await program({ ...system, runs, work, started, ended });
  } catch (error) {
    return String(error);
  } finally {
    await system.close();
  }
}

if (redisVersion() === undefined) throw new Error(redisMissing);
await usePeerPackages();
const { rows } = await import("./bullmq-rows.mjs");
const wanted = Object.entries(rows).filter(([title]) => title.includes(process.argv[2] ?? ""));
if (wanted.length === 0) throw new Error("No row has this text in its name.");
const cluster = await TestCluster.start({ nodeCount: 1 });
await withRedis(cluster.directory, async (port) => {
  for (const [nth, [title, row]] of wanted.entries()) {
    const name = `row-${nth}`;
    const seen = [
      await observe(row.bullmq, await openBullmq(name, port)),
      await observe(row.proglog, await openProglog(name, cluster.node(0).rpcAddr, row.settings)),
    ];
    const isRight = isDeepStrictEqual(seen, row.differs ?? [row.same, row.same]);
    const kind = row.differs === undefined ? "same" : "differs";
    const [theirs, ours] = seen.map((one) =>
      inspect(one, { breakLength: Infinity, compact: true }),
    );
    process.stdout.write(
      `${isRight ? kind : "WRONG"}\t${title}: BullMQ ${theirs}, proglog ${ours}\n`,
    );
    if (!isRight) process.exitCode = 1;
  }
}).finally(() => cluster.close());
