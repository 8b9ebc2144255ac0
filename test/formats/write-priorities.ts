/**
 * Lets a release write all that 0.6.0 has added, as write.ts does for logs. It needs Garage:
 * `node test/formats/write-priorities.ts CHECKOUT > test/formats/format-FORMAT-priorities.json`.
 * Never write the file of a released format again.
 *
 * - `data/` is of a node that was recovered twice, and later killed. Logs and queues with `after`
 *   in their names are only in its Raft log.
 * - `bucket/` has that node's objects, even from before the recoveries. `all.backup` is its backup.
 */
import os from "node:os";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";

import type * as http from "../../src/client/http.ts";
import { queuesOf } from "./answers.ts";
import type { Answer, QueueAnswers } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

/** What `answers.json` has. */
export interface Saved {
  readonly clusterId: string;
  readonly recoveredFrom: readonly string[];
  readonly queues: Record<string, QueueAnswers>;
  /** Some records of the log `large`. */
  readonly samples: readonly Answer[];
}

const [checkout = "."] = process.argv.slice(2);
const dayMs = 86_400_000;
const { HttpClient } = (await import(resolve(checkout, "dist/client/http.js"))) as typeof http;
const release = await ReleaseNode.prepare(checkout, ["--compress"]);
const { must, node } = release;

/** Leaves a sealed segment with one large frame, small compressed blocks, and a table of pieces. */
async function writePieces(): Promise<void> {
  const messages = Array.from({ length: 2000 }, (_, nth) => `${nth ** 3}`.padEnd(40));
  await must("POST /logs/large/data", { messages, create: true });
  await must("POST /logs/large/data", { message: "x".repeat(1_000_000) });
  await release.untilLogged("segment-compressed");
}

/** Leaves an urgent job behind enough others for a queue to store the floors of its priorities. */
async function writeBacklog(): Promise<void> {
  const messages = Array.from({ length: 10_000 }, () => "");
  await must("POST /logs/backlog/data", { messages, create: true });
  await must("POST /logs/backlog/data", { message: "low", priority: "low" });
  await must("POST /logs/backlog/data", { message: "urgent", priority: "highest" });
}

/** Leaves job 0 before its last attempt, 1 dead, 2 and 3 delayed, and 4 and 5 waiting. */
async function writeJobs(log: string): Promise<void> {
  const path = `/logs/${log}/queues/ranked`;
  const add = async (key: string, options: object): Promise<Answer> =>
    must(`POST /logs/${log}/data`, { key, message: key, unique: { queue: "ranked" }, ...options });
  await must(`PUT /logs/${log}`, { keys: true });
  await must(`PUT ${path}`, { priorities: true, attempts: 9, backoffMsMax: dayMs });
  await add("retry", { priority: "high", attempts: 2, backoffMs: dayMs });
  await add("dead", { priority: "low", attempts: 1 });
  await add("last", { priority: "lowest", delayMs: dayMs });
  await add("first", { priority: "highest", delayMs: dayMs });
  for (let nth = 0; nth < 3; nth += 1) {
    const { jobs } = await must(`POST ${path}/take`, { worker: "w", max: 1, waitMs: 1000 });
    const failed = (jobs as Answer[]).map(({ lease }) => ({ lease, error: "no" }));
    await must(`POST ${path}/settle`, { worker: "w", failed, leave: nth === 2 });
  }
  await add("plain", {});
  await add("urgent", { priority: "high" });
}

/** Only clients know how a result is stored, so the release's own client writes it. */
async function writeResult(): Promise<void> {
  // The id of a worker would otherwise bring the name of this machine into the file.
  Object.assign(os, { hostname: () => "host" });
  const client = new HttpClient({ servers: [node.httpUrl] });
  const results = client.log("results", { create: { keys: true }, json: true });
  const queue = client.log("sums", { create: true, json: true }).queue("adders", { results });
  const { offset } = await queue.add([1, 2]);
  const worker = queue.work(() => 3);
  await queue.result(offset, { waitMs: 30_000 });
  await worker.close();
  void client.close();
}

try {
  await release.start();
  const recoveredFrom = [await release.recover(), await release.recover()].reverse();
  await writePieces();
  await writeBacklog();
  await writeResult();
  for (const when of ["before", "after"]) {
    await must(`PUT /logs/backlog/queues/${when}`, { priorities: true });
    await must(`GET /logs/backlog/queues/${when}`);
    await writeJobs(`jobs-${when}`);
    if (when === "before") await release.restart();
    await setTimeout(settleMs);
  }
  const reads = [0, 1000, 1999].map(async (offset) =>
    must(`GET /logs/large/data?offset=${offset}`),
  );
  await release.save({
    samples: await Promise.all(reads),
    clusterId: await release.clusterId(),
    recoveredFrom,
    queues: await queuesOf(node.httpAddr),
  } satisfies Saved);
  release.print();
} finally {
  await release.close();
}
process.exit();
