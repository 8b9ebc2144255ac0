/** This version works with the data that release 0.7.0 has added (write-events.ts). */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { until } from "../support/cluster/poll.ts";
import { ask, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { sendChained } from "./chained.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import type { Saved } from "./write-events.ts";

let answers: Saved;

unpackForEach("7-events", (given) => (answers = given as Saved));

async function recordsOf(httpAddr: string, log: string): Promise<Answer[]> {
  return (await ask(httpAddr, `GET /logs/${log}/data`))["messages"] as Answer[];
}

/** Each member makes the events from the entries, so this version must make the same ones. */
async function expectEverything({ httpAddr }: Addresses): Promise<void> {
  for (const [log, { records }] of Object.entries(answers.logs))
    expect(await recordsOf(httpAddr, log)).toMatchObject(records);
  const queues = await queuesOf(httpAddr);
  for (const [path, { queue, dead, delayed }] of Object.entries(answers.queues)) {
    const stored = without(queue, "oldestMs", "workers", "counting");
    expect(queues[path]).toMatchObject({ queue: stored, dead, delayed });
  }
}

/** A job's history grows, the erasure reaches the events, and the producer's chain continues. */
async function expectGoesOn(node: Addresses): Promise<void> {
  await expectEverything(node);
  const { httpAddr, rpcAddr } = node;
  for (const path of Object.keys(answers.queues)) {
    await ask(httpAddr, `POST ${path}/dead/retry`, {});
    const { jobs } = await ask(httpAddr, `POST ${path}/take`, {
      worker: "w",
      max: 1,
      waitMs: 9000,
    });
    const done = (jobs as Answer[]).map(({ lease }) => lease);
    await ask(httpAddr, `POST ${path}/settle`, { worker: "w", done });
    const { events } = await ask(httpAddr, `GET ${path}/jobs/3/history`);
    expect(events).toMatchObject([{ outcome: "dead", error: "never" }, { outcome: "done" }]);
  }
  await until("the erasure of the first event", async () => {
    const [first] = await recordsOf(httpAddr, "events-erasing");
    return first?.["offset"] === 1 || undefined;
  });
  expect(await sendChained(rpcAddr, 3)).toMatchObject({ offset: 2n, duplicate: true });
  expect(await sendChained(rpcAddr, 4)).toMatchObject({ offset: 3n, duplicate: false });
}

test("the directory is sound, and has what release 0.7.0 has added", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const saved = await checkpointOf("data");
  const rowOf = (name: string) => saved.named?.logs.find(({ row }) => row.name === name)?.row;
  expect(saved.format).toBe(7);
  expect(rowOf("jobs-after")).toBeUndefined();
  expect(rowOf("events-before")).toMatchObject({ eventsOf: rowOf("jobs-before")?.log });
  expect(saved.jobPages[0]?.parked[0]).toHaveProperty("lease");
  const digest = crc32("ann") * 2 ** 20 + (crc32("nna") >>> 12);
  expect(saved.erasures).toMatchObject([{ digest }, { log: rowOf("events-erasing")?.log }]);
  const outcomes = ["done", "done", "retry", "dead", "postponed", "done"];
  expect(answers.logs["events-after"]?.records).toMatchObject(
    outcomes.map((outcome) => ({ message: { outcome } })),
  );
});

test("the directory has everything, and goes on with its bucket", async () => {
  const bucket = await serveBucket(pathOf("bucket"));
  await withNode("data", expectEverything, bucket);
  // The second start reads the checkpoint that this version has saved.
  await withNode("data", expectGoesOn, bucket);
});

test("the backup has everything, and needs no bucket", async () => {
  await restore(pathOf("all.backup"));
  await withNode("new", expectGoesOn);
});

test("the bucket has everything", async () => {
  const options = await serveBucket(pathOf("bucket"));
  await restore(options.bucket, "--bucket-endpoint", options.bucketEndpoint);
  await withNode("new", expectGoesOn, options);
});
