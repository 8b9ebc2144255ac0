/**
 * Lets a release write both kinds of rewind, and a dead job that has taken over a chain.
 * It needs Garage: `node test/formats/write-kept-jobs.ts CHECKOUT > format-13-kept-jobs.json`.
 * Never write the file of a released format again.
 *
 * The logs whose names end with `after` are only in the node's Raft log.
 */
import { setTimeout } from "node:timers/promises";

import { until } from "../support/cluster/poll.ts";
import { queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";
import type { Saved } from "./write-rewinds.ts";

const [checkout = "."] = process.argv.slice(2);
const release = await ReleaseNode.prepare(checkout, []);
const { must } = release;

/** Creates a log with a queue, and a job for each key. @returns The queue's path. */
async function create(log: string, settings: object, keys: readonly string[]): Promise<string> {
  const path = `/logs/${log}/queues/senders`;
  await must(`PUT /logs/${log}`, {});
  await must(`PUT ${path}`, settings);
  for (const key of keys) await must(`POST /logs/${log}/data`, { key, message: "job" });
  return path;
}

async function take(path: string, max: number, waitMs = 9000): Promise<unknown[]> {
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max, waitMs });
  return (jobs as Answer[]).map(({ lease }) => lease);
}

async function settle(path: string, how: object): Promise<void> {
  await must(`POST ${path}/settle`, { worker: "w", ...how });
}

/**
 * | rewind        | what happens                                                         |
 * | ------------- | -------------------------------------------------------------------- |
 * | none          | job 0 is done, and 1 dies                                            |
 * | to 4, skip    | jobs 2 and 3 are skipped. Then 4 runs, and 5 is done                 |
 * | to 6          | job 4 ends with an append under its old lease                        |
 * | to 7          | job 6 keeps waiting, and so does 7                                   |
 */
async function writeRewinds(log: string): Promise<void> {
  const path = await create(log, {}, ["a", "b", "c", "d", "e", "f", "g", "h"]);
  const [done, lease] = await take(path, 2);
  await settle(path, { done: [done], failed: [{ lease, giveUp: true }], leave: true });
  await must(`POST ${path}/rewind`, { from: 4, skip: true });
  const [running, ...others] = await take(path, 2);
  await settle(path, { done: others });
  await must(`POST ${path}/rewind`, { from: 6 });
  const job = { log, queue: "senders", lease: running };
  await must("POST /logs/sent/data", { message: log, job });
  await settle(path, { leave: true });
  await must(`POST ${path}/rewind`, { from: 7 });
}

/** Also has the setting `results`, and a cursor with a filter. */
async function writeSkip(log: string): Promise<void> {
  const path = await create(log, {}, ["a", "b", "c"]);
  await must(`POST ${path}/rewind`, { from: 2, skip: true });
  await must(`PUT ${path}`, { results: "sent" });
  await must(`PUT /logs/${log}/cursors/reader`, { offset: 0 });
  await must(`PUT /logs/${log}/cursors/reader`, { from: 0, offset: 1, filter: "key:a" });
}

/** Job 0 dies and is dropped. Then job 1 dies, and blocks the others. */
async function writeChain(log: string): Promise<void> {
  const path = await create(log, { order: "strict" }, ["ann", "ann", "ann", "ann"]);
  for (const blocked of [3, 2]) {
    await must(`DELETE ${path}/dead`);
    const [lease] = await take(path, 1);
    await settle(path, { failed: [{ lease, giveUp: true }] });
    await until("the blocked jobs", async () => {
      await take(path, 1, 200);
      return (await must(`GET ${path}`))["blocked"] === blocked || undefined;
    });
  }
  await settle(path, { leave: true });
}

async function write(when: string): Promise<void> {
  await writeRewinds(`rewound-${when}`);
  await writeSkip(`skipped-${when}`);
  await writeChain(`chain-${when}`);
}

try {
  await release.start();
  await must("PUT /logs/sent", {});
  await write("before");
  await release.restart();
  await setTimeout(settleMs);
  await write("after");
  await setTimeout(settleMs);
  await release.save({ queues: await queuesOf(release.node.httpAddr) } satisfies Saved);
  release.print();
} finally {
  await release.close();
}
// Node.js can hang here, although everything is closed.
process.exit();
