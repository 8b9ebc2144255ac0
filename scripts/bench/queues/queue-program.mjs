/**
 * Adds and processes jobs as an application does, on plain Node.js in a process of its own.
 *
 * The only argument says where the queue is (queue-process.ts). Each message of the parent names a
 * task, and is answered with its result.
 */
import { openSync, writeSync } from "node:fs";
import { performance } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";

import { loadPeerPackage } from "../peers/load-package.mjs";

const place = JSON.parse(process.argv[2]);
const batchJobs = 1000;
const batchesAtOnce = 4;
const dataOf = (at) => ({ to: `customer-${at}@example.com`, template: "welcome" });

async function openProglog() {
  const { Client } = await import("proglog");
  const client = await Client.connect({ servers: place.servers, deliveryTimeoutMs: 120_000 });
  const log = client.log("jobs", { json: true });
  return {
    client,
    add: (items) => log.produceBatch(items),
    work: (handler, concurrency) =>
      log.queue("bench").work(handler, { concurrency, onError: () => undefined }),
  };
}

async function openBullmq() {
  const { Queue, Worker } = loadPeerPackage("bullmq");
  const connection = { host: "127.0.0.1", port: place.redisPort };
  const queue = new Queue("bench", { connection, defaultJobOptions: { removeOnComplete: true } });
  await queue.waitUntilReady();
  return {
    add: (items) => queue.addBulk(items.map(({ data }) => ({ name: "job", data }))),
    work: (handler, concurrency) => new Worker("bench", handler, { connection, concurrency }),
  };
}

const system = await (place.servers === undefined ? openBullmq() : openProglog());
let isDoomed = false;

async function perSecond(count, run) {
  const startMs = performance.now();
  await run();
  return count / ((performance.now() - startMs) / 1000);
}

const tasks = {
  async add({ count }) {
    let next = 0;
    const addSome = async () => {
      while (next < count) {
        const items = Array.from({ length: Math.min(batchJobs, count - next) }, () => {
          next += 1;
          return { data: dataOf(next) };
        });
        await system.add(items);
      }
    };
    return perSecond(count, () => Promise.all(Array.from({ length: batchesAtOnce }, addSome)));
  },

  /** The time includes closing the worker, so the last job's end is on the disk. */
  async process({ count }) {
    return perSecond(count, async () => {
      let rest = count;
      let worker;
      await new Promise((resolve) => {
        worker = system.work(async () => {
          rest -= 1;
          if (rest === 0) resolve();
        }, 100);
      });
      await worker.close();
    });
  },

  /** A job can start before its producer has the acknowledgement. That time is negative. */
  async startTimes({ count }) {
    let onStart;
    const worker = system.work(async () => onStart(performance.now()), 100);
    const times = [];
    while (times.length < count) {
      await pause(10);
      const started = new Promise((resolve) => (onStart = resolve));
      await system.add([{ data: dataOf(times.length) }]);
      const acknowledgedMs = performance.now();
      times.push((await started) - acknowledgedMs);
    }
    await worker.close();
    return times;
  },

  /** Works until it's killed. Each run is noted in a file first, which survives the kill. */
  async work({ runsPath }) {
    const runs = openSync(runsPath, "a");
    const results = system.client.log("results");
    system.work(async (job) => {
      writeSync(runs, `${job.offset} ${Date.now()}\n`);
      if (isDoomed) process.kill(process.pid, "SIGKILL");
      await results.produce(String(job.offset), { after: job }).catch((error) => {
        process.stderr.write(`job ${job.offset}: ${error.code}: ${error.message}\n`);
        throw error;
      });
    }, 10);
  },

  async dieInNextJob() {
    isDoomed = true;
  },
};

process.on("disconnect", () => process.exit());
process.on("message", async ({ task, terms }) => {
  process.send({ result: await tasks[task](terms) });
});
process.send({});
