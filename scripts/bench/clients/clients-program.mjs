/**
 * Runs many clients of one system on plain Node.js. The only argument has the settings (sides.ts).
 * Each message of the parent names a task, and is answered when that is done.
 */
import { executionAsyncResource } from "node:async_hooks";
import { setTimeout as pause } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { Load } from "./load.mjs";
import { settings } from "./workload.mjs";

const taskMsMax = 600_000;
const system = import(`./${settings.system}-calls.mjs`);
let load;

// Otherwise a pause could slow down one side permanently (`keepNextTickOptimized` in v8-tuning.ts).
process.nextTick(() => (globalThis.keptTick = executionAsyncResource()));

/** This process's part of a side's clients or calls. */
const shareOf = (count) => Math.floor((count + settings.part) / (settings.processes ?? 1));

const tasks = {
  async fill({ row }) {
    if (settings.part === 0) await (await system).fill?.(row.call);
  },
  async start({ row }) {
    const shape = { ...row.shape, clients: shareOf(row.shape.clients) };
    const call = settings.system === "proglog" ? row.call : (row.peerCall ?? row.call);
    return (await system).rows[call]((load = new Load({ ...row, shape })));
  },
  supply: ({ calls }) => load.supply(shareOf(calls)),
  run: ({ calls, isWarmUp }) => load.run(shareOf(calls), isWarmUp),
  waste({ microseconds }) {
    const used = () => {
      const { user, system } = process.threadCpuUsage?.() ?? process.cpuUsage();
      return user + system;
    };
    const end = used() + shareOf(microseconds);
    while (used() < end);
  },
  end: () => load.end(),
  async heap() {
    setFlagsFromString("--expose-gc");
    const collect = runInNewContext("gc");
    collect();
    // Finalizers run in a later turn, and release more.
    await pause(50);
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  },
};

process.on("disconnect", () => process.exit());
process.on("message", async ({ task, ...terms }) => {
  const limit = setTimeout(() => {
    throw new Error(`The task "${task}" hangs.`);
  }, taskMsMax);
  process.send((await tasks[task](terms)) ?? {});
  clearTimeout(limit);
});
