/**
 * Lets a release write lapsed and resumed claims, deleted queues that had finished a job, and dead
 * jobs without `deadMs`.
 * It needs Garage: `node test/formats/write-lapses.ts CHECKOUT > format-12-lapses.json`.
 * Never write the file of a released format again.
 *
 * The logs whose names start with `after` are only in the node's Raft log.
 */
import { setTimeout } from "node:timers/promises";

import { until } from "../support/cluster/poll.ts";
import type { Answer } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

const [checkout = "."] = process.argv.slice(2);
const release = await ReleaseNode.prepare(checkout, []);
const { must } = release;

/** Lets a claim lapse, resumes it, and lets it lapse again. */
async function writeLapse(log: string): Promise<void> {
  const path = `/logs/${log}/cursors/billing`;
  await must(`PUT ${path}`, { offset: 0 });
  let epoch: unknown;
  for (let nth = 0; nth < 2; nth += 1) {
    ({ epoch } = await must(`POST ${path}/claim`, { holder: "sleeper", leaseMs: 1000, epoch }));
    await until("a lapse", async () => (await must(`GET ${path}`))["holder"] === null || undefined);
  }
}

/** Creates a log with one job, which is dead in the queue `senders`. */
async function writeDeadJob(log: string): Promise<void> {
  const path = `/logs/${log}/queues/senders`;
  await must(`PUT /logs/${log}`, {});
  await must(`POST /logs/${log}/data`, { message: "mail" });
  await must(`PUT ${path}`, {});
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max: 1 });
  const failed = (jobs as Answer[]).map(({ lease }) => ({ lease, giveUp: true }));
  await must(`POST ${path}/settle`, { worker: "w", failed });
}

async function write(log: string): Promise<void> {
  await writeDeadJob(log);
  await writeDeadJob(`${log}-worked`);
  await must(`DELETE /logs/${log}-worked/queues/senders`);
  await writeLapse(log);
}

try {
  await release.start();
  await write("before");
  await release.restart();
  await setTimeout(settleMs);
  await write("after");
  await setTimeout(settleMs);
  await release.save({});
  release.print();
} finally {
  await release.close();
}
// Node.js can hang here, although everything is closed.
process.exit();
