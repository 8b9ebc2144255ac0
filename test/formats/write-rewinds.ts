/**
 * Lets a release write rewound queues, and queues with strict order, some with pending erasures.
 * It needs Garage: `node test/formats/write-rewinds.ts CHECKOUT > format-12-rewinds.json`.
 * Never write the file of a released format again.
 *
 * The logs whose names end with `after` are only in the node's Raft log.
 */
import { setTimeout } from "node:timers/promises";

import { until } from "../support/cluster/poll.ts";
import { queuesOf } from "./answers.ts";
import type { Answer, QueueAnswers } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

/** What `answers.json` has. */
export interface Saved {
  readonly queues: Record<string, QueueAnswers>;
}

const [checkout = "."] = process.argv.slice(2);
const release = await ReleaseNode.prepare(checkout, ["--compaction-bytes-per-second", "1024"]);
const { must } = release;

function queueOf(log: string): string {
  return `/logs/${log}/queues/senders`;
}

async function add(log: string, keys: readonly (string | undefined)[]): Promise<void> {
  for (const key of keys) await must(`POST /logs/${log}/data`, { key, message: "job" });
}

async function take(log: string, max: number, waitMs = 9000): Promise<Answer[]> {
  const { jobs } = await must(`POST ${queueOf(log)}/take`, { worker: "w", max, waitMs });
  return jobs as Answer[];
}

async function settle(log: string, how: object): Promise<void> {
  await must(`POST ${queueOf(log)}/settle`, { worker: "w", ...how });
}

async function giveUp(log: string, count: number): Promise<void> {
  const failed = (await take(log, count)).map(({ lease }) => ({ lease, giveUp: true }));
  await settle(log, { failed });
}

/** The leader only reaches a job while a worker asks for one. */
async function takeNoneUntil(log: string, count: string, wanted: number): Promise<void> {
  await until(`${String(wanted)} ${count} jobs`, async () => {
    if ((await take(log, 9, 200)).length > 0) throw new Error(`A job of ${log} has started.`);
    return (await must(`GET ${queueOf(log)}`))[count] === wanted || undefined;
  });
}

/** The first job of each key dies. Ann's stays dead, Bob's is dropped, and Cy's is retried. */
async function writeStrict(log: string): Promise<void> {
  await must(`PUT /logs/${log}`, {});
  await must(`PUT ${queueOf(log)}`, { order: "strict" });
  await add(log, ["ann", "ann", "bob", "ann", "bob", "cy", "cy", "cy"]);
  await giveUp(log, 3);
  await takeNoneUntil(log, "blocked", 5);
  await settle(log, { leave: true });
  await must(`DELETE ${queueOf(log)}/dead?offsets=2`);
  await must(`POST ${queueOf(log)}/dead/retry`, { offsets: [5] });
}

/**
 * | run    | from | what happens                                                   |
 * | ------ | ---- | -------------------------------------------------------------- |
 * | first  | 0    | job 0 dies, 1 to 4 have results, and 5 is cancelled            |
 * | second | 1    | jobs 1 and 3 have results, and 2 is done without one           |
 * | third  | 3    | job 4 has a result, 3 and 5 are done without one, 6 and 7 wait |
 */
async function writeRewinds(log: string, results: string): Promise<void> {
  for (const one of [log, results]) await must(`PUT /logs/${one}`, {});
  const { id } = await must(`PUT ${queueOf(log)}`, {});
  await add(log, Array.from({ length: 8 }));
  const run = async (message: string, haveResults: readonly boolean[]): Promise<void> => {
    for (const hasResult of haveResults) {
      const [{ lease, offset } = {}] = await take(log, 1);
      const headers = { "proglog-job": `${String(id)}/${String(offset)}` };
      const job = { log, queue: "senders", lease };
      if (hasResult) await must(`POST /logs/${results}/data`, { message, headers, job });
      else await settle(log, { done: [lease] });
    }
    await settle(log, { leave: true });
  };
  await giveUp(log, 1);
  await run("first", [true, true, true, true]);
  await must(`DELETE ${queueOf(log)}/waiting?offsets=5`);
  await must(`POST ${queueOf(log)}/rewind`, { from: 1 });
  await run("second", [true, false, true]);
  await must(`POST ${queueOf(log)}/rewind`, { from: 3 });
  await run("third", [false, true, false]);
}

/**
 * Erases two keys, each with a dead job and a blocked one. Ann's dead job is dropped, so her
 * blocked one is cancelled. The rewrites are so large and so slow that both erasures stay pending.
 */
async function writeErasures(log: string): Promise<void> {
  await must(`PUT /logs/${log}`, { keys: true });
  for (let nth = 0; nth < 4; nth += 1) {
    await add(log, ["ann", "bob"]);
    await must(`POST /logs/${log}/data`, { message: "x".repeat(900_000) });
  }
  await must(`PUT ${queueOf(log)}`, { order: "strict", from: "latest" });
  await add(log, ["ann", "bob", "ann", "bob"]);
  await giveUp(log, 2);
  await takeNoneUntil(log, "blocked", 2);
  for (const key of ["ann", "bob"]) await must(`POST /logs/${log}/erasures`, { key });
  await must(`DELETE ${queueOf(log)}/dead?key=ann`);
  await takeNoneUntil(log, "erased", 1);
  await settle(log, { leave: true });
}

async function write(when: string): Promise<void> {
  await writeStrict(`strict-${when}`);
  await writeRewinds(`rewound-${when}`, `results-${when}`);
  await writeErasures(`erasing-${when}`);
}

try {
  await release.start();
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
