/**
 * Lets a release write jobs that failed with a cause, and from format 10 on, a queue with tenants.
 * It needs Garage: `node test/formats/write-causes.ts CHECKOUT FORMAT > format-FORMAT-causes.json`.
 * Never write the file of a released format again.
 *
 * The logs with `after` in their names are only in the node's Raft log.
 */
import { setTimeout } from "node:timers/promises";

import { everything, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

const [checkout = ".", format = ""] = process.argv.slice(2);
const release = await ReleaseNode.prepare(checkout, []);
const { must, node } = release;
const tenants = { tenantSeparator: "/", tenantActiveMax: 1, tenantIntervalMs: 1 };
const details = ["TypeError", "caused by Error [ECONNREFUSED]: refused", "at send (app.js:1:1)"];

/** Leaves job 0 dead, and the others waiting. */
async function writeJobs(name: string): Promise<void> {
  const log = `jobs-${name}`;
  const events = `events-${name}`;
  const path = `/logs/${log}/queues/senders`;
  for (const one of [log, events]) await must(`PUT /logs/${one}`, { keys: true });
  await must(`PUT ${path}`, { events, ...(Number(format) >= 10 && tenants) });
  for (const key of ["a/0", "a/1", "a/2", "b/3"])
    await must(`POST /logs/${log}/data`, { key, message: "job" });
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max: 1, waitMs: 9000 });
  const error = ["fetch failed", "--", ...details].join("\n");
  const failed = (jobs as Answer[]).map(({ lease }) => ({ lease, error, giveUp: true }));
  await must(`POST ${path}/settle`, { worker: "w", failed, leave: true });
}

try {
  await release.start();
  await writeJobs("before");
  await release.restart();
  await setTimeout(settleMs);
  await writeJobs("after");
  await setTimeout(settleMs);
  const logs = await everything(node.httpAddr);
  await release.save({ logs, queues: await queuesOf(node.httpAddr) });
  release.print();
} finally {
  await release.close();
}
// Node.js can hang here, although everything is closed.
process.exit();
