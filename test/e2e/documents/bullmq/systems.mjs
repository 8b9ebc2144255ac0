/** Runs a row of bullmq-rows.mjs on BullMQ and on proglog, behind the same few functions. */
import { createRequire } from "node:module";
import { setTimeout as pause } from "node:timers/promises";

import { Client } from "proglog";

import { until } from "../../../support/cluster/poll.ts";
import { rows } from "./bullmq-rows.mjs";

/** How long a row watches for a job that shouldn't start. */
const quietMs = 300;
const ignore = () => undefined;

async function openBullmq(name, port, bullmq) {
  const { Queue, QueueEvents, Worker } = bullmq;
  const place = { connection: { host: "127.0.0.1", port } };
  const [queue, events] = [new Queue(name, place), new QueueEvents(name, place)];
  const workers = [];
  await events.waitUntilReady();
  return {
    bullmq,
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

export const titles = Object.keys(rows);

export async function runRow(title, { manifest, redisPort, server }) {
  const row = rows[title];
  const name = `row-${titles.indexOf(title)}`;
  const bullmq = createRequire(manifest)("bullmq");
  const seen = [
    await observe(row.bullmq, await openBullmq(name, redisPort, bullmq)),
    await observe(row.proglog, await openProglog(name, server, row.settings)),
  ];
  return { seen, expected: row.differs ?? [row.same, row.same] };
}
