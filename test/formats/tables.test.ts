/**
 * This version works with the data that release 0.4.0 has written or restored (write-tables.ts).
 */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

import { expect, test } from "vitest";

import { allSegments } from "../../src/storage/checkpoint/checkpoint.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { ask, everything, listsOf, queuesOf } from "./answers.ts";
import type { Answer, LogAnswers, QueueAnswers } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { sendPair } from "./sequenced.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";

let answers: {
  readonly logs: Record<string, LogAnswers>;
  readonly queues: Record<string, QueueAnswers>;
  readonly schedules: Record<string, Answer[]>;
  readonly erasures: Record<string, Answer[]>;
  readonly groups: Answer;
};

unpackForEach("4-tables", (given) => (answers = given as typeof answers));

async function expectAllButSchedules({ httpAddr, kafkaAddr }: Addresses): Promise<void> {
  const logs = await everything(httpAddr);
  const erasures = await listsOf(httpAddr, "erasures");
  expect(Object.keys(logs)).toEqual(Object.keys(answers.logs));
  for (const [name, { log, records, cursors }] of Object.entries(answers.logs)) {
    // These describe a node's files and its work in the background.
    const stored = without(log, "indexedOffset", "localBytesUsed", "localOffset", "erasing");
    expect(logs[name]).toMatchObject({ log: stored, records, cursors });
    const started = answers.erasures[name]?.map((one) => without(one, "state", "waitsFor"));
    expect(erasures[name]).toMatchObject(started ?? []);
  }
  const { messages } = await ask(httpAddr, "GET /logs/cold/data?key=ada");
  expect(messages).toMatchObject([{ offset: 0 }, { offset: 2 }]);
  const queues = await queuesOf(httpAddr);
  for (const [path, { queue }] of Object.entries(answers.queues)) {
    expect(queues[path]?.queue).toMatchObject({
      ...without(queue, "oldestMs", "workers"),
      waiting: 1,
    });
    // The only start of the day is used up.
    const taken = await ask(httpAddr, `POST ${path}/take`, { worker: "w", max: 1, holding: [] });
    expect(taken).toMatchObject({ jobs: [] });
  }
  for (const topic of ["topic-before", "topic-after"]) {
    const repeat = await sendPair(kafkaAddr, topic, { epoch: 1, sequence: 0 });
    expect(repeat).toMatchObject({ code: 0, offset: 0 });
  }
}

async function expectEverything(node: Addresses): Promise<void> {
  await expectAllButSchedules(node);
  expect(await listsOf(node.httpAddr, "schedules")).toMatchObject(answers.schedules);
}

/** Creates more schedules than the old cluster has numbered. @returns Those of all logs. */
async function addSchedules({ httpAddr }: Addresses): Promise<Record<string, Answer[]>> {
  await ask(httpAddr, "PUT /logs/added", {});
  for (const { name } of added) {
    await ask(httpAddr, `PUT /logs/added/schedules/${name}`, { cron: "0 0 1 7 *", message: name });
  }
  return listsOf(httpAddr, "schedules");
}

const added = Array.from({ length: 8 }, (_, at) => ({ name: `s${at}` }));

async function expectWholeHeir(node: Addresses): Promise<void> {
  await expectEverything(node);
  expect(await addSchedules(node)).toMatchObject({ ...answers.schedules, added });
}

test("the directories are sound, and have what format 4 has added", async () => {
  for (const name of ["data", "restored", "reused"]) {
    expect((await inspectDirectory(pathOf(name))).faults).toEqual([]);
  }
  const saved = await checkpointOf("data");
  expect(saved).toMatchObject({ format: 4, wipes: {}, bucket: {} });
  const tables = ["schedules", "groupMembers", "compactions", "erasures", "retired"] as const;
  expect(tables.filter((table) => saved[table].length === 0)).toEqual([]);
  expect(saved.named?.logs.filter(({ row }) => row.name.includes("after"))).toEqual([]);
  expect(allSegments(saved).some(({ isEvicted }) => isEvicted)).toBe(true);
  const logs = await readdir(pathOf("data/logs"), {
    recursive: true,
    withFileTypes: true,
  });
  const files = logs.filter((one) => one.isFile()).map((one) => join(one.parentPath, one.name));
  const contents = await Promise.all(files.map(async (path) => readFile(path, "latin1")));
  expect(contents.some((text) => text.startsWith("PLBROTLI"))).toBe(true);
  // The restore has lost the counter, and only an entry has the schedule that reuses number 1.
  const { floors, schedules } = await checkpointOf("reused");
  expect(floors?.schedule ?? 0).toBe(0);
  expect(schedules[0]).toMatchObject({ schedule: 1, name: "yearly" });
});

test("the directory has everything, and goes on with its bucket", async () => {
  const bucket = await serveBucket(pathOf("bucket"));
  const check = async (node: Addresses): Promise<void> => {
    await expectEverything(node);
    expect(await ask(node.httpAddr, "GET /groups")).toMatchObject(answers.groups);
  };
  await withNode("data", check, bucket);
  // The second start reads the checkpoint that this version has saved.
  await withNode("data", check, bucket);
});

test("the backup has everything, and needs no bucket", async () => {
  await restore(pathOf("all.backup"));
  await withNode("new", expectWholeHeir);
});

test("the bucket has everything", async () => {
  const options = await serveBucket(pathOf("bucket"));
  await restore(options.bucket, "--bucket-endpoint", options.bucketEndpoint);
  await withNode("new", expectWholeHeir, options);
});

test("in a directory that 0.4.0 has restored, new schedules leave the old ones alone", async () => {
  await withNode("restored", expectWholeHeir);
  const after = await withNode("restored", async ({ httpAddr }) => listsOf(httpAddr, "schedules"));
  expect(after).toMatchObject({ ...answers.schedules, added });
});

test("an entry that has reused a number applies as in 0.4.0, and is the last to do so", async () => {
  const left = answers.schedules["clock-before"]?.filter(({ name }) => name !== "yearly");
  const all = { ...answers.schedules, "clock-before": left, default: [{ name: "newer" }], added };
  await withNode("reused", async (node) => {
    await expectAllButSchedules(node);
    expect(await addSchedules(node)).toMatchObject(all);
    // The name of the overwritten schedule must not lead to the one that has its number.
    await ask(node.httpAddr, "DELETE /logs/clock-before/schedules/yearly");
  });
  const after = await withNode("reused", async ({ httpAddr }) => listsOf(httpAddr, "schedules"));
  expect(after).toMatchObject(all);
});
