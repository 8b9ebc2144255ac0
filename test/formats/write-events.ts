/**
 * Lets a release write what 0.7.0 has added, as write.ts does for logs. It needs Garage:
 * `node test/formats/write-events.ts CHECKOUT > test/formats/format-FORMAT-events.json`.
 * Never write the file of a released format again.
 *
 * - `data/` is of a node that was killed. Logs with `after` in their names, and the last chained
 *   appends, are only in its Raft log.
 * - `bucket/` has that node's objects, and `all.backup` is its backup.
 *
 * The bucket's `formerWriters` are missing, because they need more than 256 elections.
 */
import { setTimeout } from "node:timers/promises";

import { everything, queuesOf } from "./answers.ts";
import type { Answer, LogAnswers, QueueAnswers } from "./answers.ts";
import { sendChained } from "./chained.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

/** What `answers.json` has. */
export interface Saved {
  readonly logs: Record<string, LogAnswers>;
  readonly queues: Record<string, QueueAnswers>;
}

const [checkout = "."] = process.argv.slice(2);
const dayMs = 86_400_000;
const release = await ReleaseNode.prepare(checkout, ["--compaction-bytes-per-second", "1024"]);
const { must, node } = release;

/** Leaves jobs 0 and 1 done, 2 before a retry, 3 dead, 4 postponed, and 5 done with a result. */
async function writeJobs(name: string): Promise<void> {
  const [log, events] = [`jobs-${name}`, `events-${name}`];
  const path = `/logs/${log}/queues/told`;
  for (const one of [log, events]) await must(`PUT /logs/${one}`, { keys: true });
  await must(`PUT ${path}`, { events, backoffMs: dayMs, backoffMsMax: dayMs });
  for (const key of ["ann", undefined, "bob", "cy", "dee", "eve"])
    await must(`POST /logs/${log}/data`, { key, message: "job" });
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max: 6, waitMs: 9000 });
  const leases = (jobs as Answer[]).map(({ lease }) => lease);
  const failed = [
    { lease: leases[2], error: "later" },
    { lease: leases[3], error: "never", giveUp: true },
    { lease: leases[4], error: "busy", retryMs: dayMs },
  ];
  await must(`POST ${path}/settle`, { worker: "w", done: leases.slice(0, 2) });
  await must(`POST ${path}/settle`, { worker: "w", failed });
  const job = { log, queue: "told", lease: leases[5] };
  await must("POST /logs/results/data", { message: name, create: true, job });
  await must(`POST ${path}/settle`, { worker: "w", leave: true });
}

/** The rewrite is so large and so slow that the erasure is still pending in the end. */
async function writeErasure(): Promise<void> {
  await writeJobs("erasing");
  for (let nth = 0; nth < 8; nth += 1) {
    await must("POST /logs/jobs-erasing/data", { key: "ann", message: "job" });
    await must("POST /logs/jobs-erasing/data", { message: "x".repeat(900_000) });
  }
  await must("POST /logs/jobs-erasing/erasures", { key: "ann" });
}

try {
  await release.start();
  await writeJobs("before");
  for (const sequence of [1, 2]) await sendChained(node.rpcAddr, sequence);
  await writeErasure();
  await release.restart();
  await setTimeout(settleMs);
  await writeJobs("after");
  // 5 doesn't follow 3, so it adds nothing.
  for (const sequence of [3, 5]) await sendChained(node.rpcAddr, sequence);
  await setTimeout(settleMs);
  const lasting = <T>(all: Record<string, T>): Record<string, T> =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !name.includes("erasing")));
  await release.save({
    logs: lasting(await everything(node.httpAddr)),
    queues: lasting(await queuesOf(node.httpAddr)),
  } satisfies Saved);
  release.print();
} finally {
  await release.close();
}
process.exit();
