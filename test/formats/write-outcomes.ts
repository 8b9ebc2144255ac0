/**
 * Lets a release write everything that format 5 has added, as write.ts does for logs. It needs
 * Garage: `node test/formats/write-outcomes.ts CHECKOUT > test/formats/format-FORMAT-outcomes.json`.
 * Never write the file of a released format again.
 *
 * - `data/` is of a killed node. Logs with `after` in their names are only in its Raft log.
 * - `bucket/` has that node's objects, and `all.backup` is its backup.
 */
import { setTimeout } from "node:timers/promises";

import { listAll } from "../../src/storage/bucket/bucket.ts";
import { everything, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { ReleaseNode, settleMs } from "./release-node.ts";

const release = await ReleaseNode.prepare(process.argv[2] ?? ".", []);
const { must } = release;

/** Leaves a log whose first record was given up, because its only object was lost. */
async function writeLoss(): Promise<void> {
  await must("PUT /logs/lossy", { keys: true, localMs: 1 });
  for (const key of ["a", "b"]) await must("POST /logs/lossy/data", { key, message: key });
  await must("POST /logs/lossy/erasures", { key: "b" });
  await release.untilLogged("segment-evicted");
  await setTimeout(settleMs);
  await release.withBucket(async (bucket, signal) => {
    for await (const { key } of listAll(bucket, { prefix: "" }, signal)) {
      if (key.includes("/segments/")) await bucket.remove([key], signal);
    }
  });
  await release.restart();
  await release.proglog(
    "logs",
    "accept-damage",
    "lossy",
    "--force",
    "--server",
    release.node.rpcAddr,
  );
  await must("POST /logs/lossy/data", { key: "c", message: "c" });
}

async function take(path: string, max: number): Promise<unknown[]> {
  const { jobs } = await must(`POST ${path}/take`, { worker: "w", max, waitMs: 5000 });
  return (jobs as Answer[]).map((job) => job["lease"]);
}

/** Leaves job 0 replaced, 1 cancelled, 2 failed, 3 done by an atomic append, and 4 waiting. */
async function writeOutcomes(when: string): Promise<void> {
  const log = `jobs-${when}`;
  const path = `/logs/${log}/queues/ended`;
  await must(`PUT /logs/${log}`, { keys: true });
  for (const key of "abacd") await must(`POST /logs/${log}/data`, { key, message: key });
  await must(`PUT ${path}`, { only: "newest" });
  await must(`DELETE ${path}/jobs?key=b`);
  const [failing] = await take(path, 1);
  const [lease] = await take(path, 1);
  await must(`PUT /logs/results-${when}`, {});
  const parts = ["default", `results-${when}`].map((name) => ({ log: name, message: when }));
  const job = { log, queue: "ended", lease };
  await must("POST /appends", { parts, job, producerId: when, sequence: 1 });
  const failed = [{ lease: failing, giveUp: true }];
  await must(`POST ${path}/settle`, { worker: "w", failed, leave: true });
  await must(`DELETE ${path}/dead?key=a`);
  await must(`PUT /logs/${log}/queues/provisional`, {});
}

/** Leaves a noted lease: that of the attempt after an expired one. */
async function writeNote(when: string): Promise<void> {
  const path = `/logs/results-${when}/queues/noted`;
  await must(`PUT ${path}`, { leaseMs: 500, backoffMs: 0 });
  await take(path, 1);
  await setTimeout(2000);
  await must(`PUT ${path}`, { leaseMs: 3_600_000 });
  await take(path, 1);
}

try {
  await release.start();
  await writeLoss();
  for (const when of ["before", "after"]) {
    await writeOutcomes(when);
    await writeNote(when);
    if (when === "before") await release.restart();
    await setTimeout(settleMs);
  }
  const { httpAddr } = release.node;
  await release.save({ logs: await everything(httpAddr), queues: await queuesOf(httpAddr) });
  release.print();
} finally {
  await release.close();
}
