/** Format 13 has trims on request, shared entries, and new fields in rows (write-trims.ts). */
import { readFileSync } from "node:fs";

import { expect, test } from "vitest";

import { frameBytesOf, frameKinds, readHeader } from "../../src/storage/frame.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { ask, drain } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import type { Saved } from "./write-trims.ts";

type Get = (path: string) => Promise<Answer>;

let answers: Saved;

unpackForEach("13-trims", (given) => (answers = given as Saved));

async function messagesOf(get: Get, log: string): Promise<unknown[]> {
  return ((await get(`${log}/data`))["messages"] as Answer[]).map(({ message }) => message);
}

async function expectRemovals(get: Get, when: string): Promise<void> {
  expect(await messagesOf(get, `forced-${when}`)).toEqual(["b", "c"]);
  expect(await get(`forced-${when}/queues/senders`)).toMatchObject({ skipped: 1, waiting: 2 });
  expect(await messagesOf(get, `freed-${when}`)).toEqual(["kept"]);
  expect(await messagesOf(get, `table-${when}`)).toEqual(["b", "a"]);
}

async function expectSharedEntry(httpAddr: string, get: Get, when: string): Promise<void> {
  const parts = ["left", "right"].map((log) => ({ log: `${log}-${when}`, message: "last" }));
  const key = { "Idempotency-Key": `last${when}` };
  expect(await ask(httpAddr, "POST /appends", { parts }, key)).toMatchObject({ duplicate: true });
  expect(await messagesOf(get, `left-${when}`)).toEqual(["first", "last"]);
  expect(await messagesOf(get, `right-${when}`)).toEqual(["first", "plain", "last"]);
}

async function expectTopic(httpAddr: string, get: Get, topic: string): Promise<void> {
  const { id } = await get(topic);
  expect(await get(`${topic}/data?id=${String(id)}`)).toMatchObject({ code: "invalid-request" });
  expect(await drain(httpAddr, `/logs/${topic}~0/queues/senders`)).toEqual({ none: [0] });
  expect(await messagesOf(get, `events-${topic}`)).toMatchObject([{ outcome: "done" }]);
}

async function expectJobs(get: Get, log: string): Promise<void> {
  expect(await get(`${log}/queues/patient`)).toMatchObject({ delayed: 1 });
  const unused = await get(`${log}/queues/unused`);
  expect(unused).toMatchObject({ results: "results", provisional: true });
  expect(await get(`${log}/schedules`)).toMatchObject({
    schedules: [{ timeZone: "+03:00", nextMs: answers.nextMs }],
  });
}

async function expectGoesOn({ httpAddr }: Addresses): Promise<void> {
  const get: Get = async (path) => ask(httpAddr, `GET /logs/${path}`);
  expect(await get("default")).toMatchObject({ startOffset: 2, endOffset: 2 });
  const { erasures } = await get("tenants/erasures");
  const unseen = (erasures as Answer[]).map(({ offset, unseenBy }) => [offset, unseenBy]);
  expect(Object.fromEntries(unseen)).toEqual({ 3: ["before", "after"], 4: undefined });
  expect(await messagesOf(get, "tenants")).toEqual(["other/1", "", ""]);
  expect(await messagesOf(get, "results")).toEqual([""]);
  for (const when of ["before", "after"]) {
    await expectRemovals(get, when);
    await expectSharedEntry(httpAddr, get, when);
    await expectTopic(httpAddr, get, `topic-${when}`);
    await expectJobs(get, `jobs-${when}`);
  }
}

/** No call shows these fields at once. A node saves a checkpoint when it stops. */
async function expectRows(name: string): Promise<void> {
  const { compactions, jobPages } = await checkpointOf(name);
  const postponed = { state: "retry", postponedAtMs: expect.any(Number) as unknown };
  expect(compactions).toMatchObject([{ reach: 3 }, { reach: 3 }]);
  expect(jobPages.flatMap(({ parked }) => parked)).toMatchObject([postponed, postponed]);
}

test("the directory is sound, and has a shared entry after its checkpoint", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const { appliedIndex, raftFile } = await checkpointOf("data");
  const file = readFileSync(pathOf(`data/raft/${String(raftFile).padStart(20, "0")}.raft`));
  const counts: number[] = [];
  for (let at = 4096, header; (header = readHeader(file, at)); at += frameBytesOf(header))
    if (header.kind === frameKinds.writes && header.key > appliedIndex) counts.push(header.count);
  expect(counts).toContain(5);
});

test("the node continues from the checkpoint and the Raft log", async () => {
  await withNode("data", expectGoesOn, await serveBucket(pathOf("bucket")));
  await expectRows("data");
});

test("the node continues after a restore from a file", async () => {
  await restore(pathOf("all.backup"));
  await expectRows("new");
  await withNode("new", expectGoesOn);
});

test("the node continues after a restore from the bucket", async () => {
  const options = await serveBucket(pathOf("bucket"));
  await restore(options.bucket, "--bucket-endpoint", options.bucketEndpoint);
  await expectRows("new");
  await withNode("new", expectGoesOn, options);
});
