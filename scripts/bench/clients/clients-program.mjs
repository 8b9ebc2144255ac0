/**
 * Runs many clients of one system on plain Node.js. The only argument has the settings (sides.ts).
 * Each message of the parent names a task, and is answered with the progress of the row.
 */
import { performance } from "node:perf_hooks";

import { Load, settings } from "./workload.mjs";

const system = import(`./${settings.system}-calls.mjs`);
let load = new Load();

process.on("disconnect", () => process.exit());
process.on("message", async ({ task, row, leader }) => {
  if (task === "fill") await (await system).fill(row, leader);
  if (task === "start") await (await system).rows[row]((load = new Load()), leader);
  if (["rest", "resume", "end"].includes(task)) await load[task]();
  const { user, system: kernel } = process.cpuUsage();
  process.send({ count: load.count, ms: performance.now(), cpuMicroseconds: user + kernel });
});
