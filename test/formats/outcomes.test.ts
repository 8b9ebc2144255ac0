/** This version works with the data that release 0.5.0 has added (write-outcomes.ts). */
import { readdir } from "node:fs/promises";

import { expect, test } from "vitest";

import { markOf } from "../../src/storage/bucket/writers.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { ask, everything, queuesOf } from "./answers.ts";
import type { LogAnswers, QueueAnswers } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";

let answers: {
  readonly logs: Record<string, LogAnswers>;
  readonly queues: Record<string, QueueAnswers>;
};

unpackForEach("5-outcomes", (given) => (answers = given as typeof answers));

async function expectEverything({ httpAddr }: Addresses): Promise<void> {
  for (const [offset, when] of ["before", "after"].entries()) {
    const jobs = [0, 1, 2, 3, 4].map(async (job) =>
      ask(httpAddr, `GET /logs/jobs-${when}/queues/ended/jobs/${job}`),
    );
    const ends = (await Promise.all(jobs)).map(({ outcome, state }) => outcome ?? state);
    expect(ends).toEqual(["replaced", "cancelled", "failed", "done", "waiting"]);
    const parts = ["default", `results-${when}`].map((log) => ({ log, message: when }));
    const repeat = await ask(httpAddr, "POST /appends", { parts, producerId: when, sequence: 1 });
    expect(repeat).toMatchObject({ duplicate: true, results: [{ offset }, { offset: 0 }] });
  }
  const logs = await everything(httpAddr);
  expect(Object.keys(logs)).toEqual(Object.keys(answers.logs));
  for (const [name, { log, records }] of Object.entries(answers.logs)) {
    // These describe a node's files and its work in the background.
    const stored = without(log, "indexedOffset", "localBytesUsed", "localOffset", "erasing");
    expect(logs[name]).toMatchObject({ log: stored, records });
  }
  expect(await ask(httpAddr, "GET /logs/lossy/data?key=a")).toMatchObject({ messages: [] });
  const queues = await queuesOf(httpAddr);
  expect(queues["/logs/jobs-after/queues/provisional"]?.queue).toMatchObject({ provisional: true });
  for (const [path, { queue }] of Object.entries(answers.queues)) {
    // Only the old leader knew which jobs were running.
    expect(queues[path]?.queue).toMatchObject(
      without(queue, "oldestMs", "workers", "active", "waiting"),
    );
  }
}

async function notesOf(name: string): Promise<unknown[]> {
  return (await checkpointOf(name)).workers.flatMap(({ noted = [] }) => noted);
}

test("the directory is sound, and has what format 5 has added", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const saved = await checkpointOf("data");
  expect(saved).toMatchObject({ format: 5, outcomes: [{}] });
  expect(saved.bucket?.notes?.writers?.length).toBeGreaterThan(1);
  expect(saved.named?.logs.filter(({ row }) => row.name.includes("after"))).toEqual([]);
  expect(await notesOf("data")).toHaveLength(1);
  const names = await readdir(pathOf("bucket"), { recursive: true });
  expect(names.some((name) => markOf(name) !== undefined)).toBe(true);
});

test("the directory has everything, and goes on with its bucket", async () => {
  const bucket = await serveBucket(pathOf("bucket"));
  await withNode("data", expectEverything, bucket);
  // The second start reads the checkpoint that this version has saved.
  await withNode("data", expectEverything, bucket);
  expect(await notesOf("data")).toHaveLength(2);
});

test("the backup has everything, and needs no bucket", async () => {
  await restore(pathOf("all.backup"));
  await withNode("new", expectEverything);
});

test("the bucket has everything", async () => {
  const options = await serveBucket(pathOf("bucket"));
  await restore(options.bucket, "--bucket-endpoint", options.bucketEndpoint);
  await withNode("new", expectEverything, options);
});
