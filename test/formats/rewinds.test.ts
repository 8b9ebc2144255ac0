/** From format 12 on, queues can be rewound, and can have strict order (write-rewinds.ts). */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { ask, drain, queuesOf } from "./answers.ts";
import type { Answer } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import type { Saved } from "./write-rewinds.ts";

let answers: Saved;

unpackForEach("12-rewinds", (given) => (answers = given as Saved));

/** Keeps the erasures pending. */
const slow = { compactionBytesPerSecond: 1024 };

async function expectQueues({ httpAddr }: Addresses): Promise<void> {
  const queues = await queuesOf(httpAddr);
  expect(Object.keys(queues)).toHaveLength(6);
  for (const [path, { queue, dead }] of Object.entries(answers.queues))
    expect(queues[path]).toMatchObject({ queue: without(queue, "oldestMs", "counting"), dead });
}

async function expectStrictOrder(httpAddr: string, when: string): Promise<void> {
  const path = `/logs/strict-${when}/queues/senders`;
  expect(await drain(httpAddr, path)).toEqual({ bob: [4], cy: [5, 6, 7] });
  expect((await ask(httpAddr, `GET ${path}/blocked`))["jobs"]).toMatchObject([
    { offset: 1, blockedBy: 0 },
    { offset: 3, blockedBy: 0 },
  ]);
  await ask(httpAddr, `POST ${path}/dead/retry`, {});
  expect(await drain(httpAddr, path)).toEqual({ ann: [0, 1, 3] });
}

async function expectRewinds(httpAddr: string, when: string): Promise<void> {
  const [path, results] = [`/logs/rewound-${when}/queues/senders`, `/logs/results-${when}`];
  expect(await drain(httpAddr, path)).toEqual({ none: [6, 7] });
  const queue = await ask(httpAddr, `GET ${path}`);
  expect(queue).toMatchObject({ done: 5, dead: 1, rewoundAtMs: expect.any(Number) as number });
  expect(await ask(httpAddr, `GET ${path}/jobs/5`)).toMatchObject({ outcome: "done" });

  const records = (await ask(httpAddr, `GET ${results}/data`))["messages"] as Answer[];
  expect(records).toHaveLength(7);
  const resultOf = async (job: number): Promise<unknown> => {
    const query = `queueId=${String(queue["id"])}&job=${String(job)}`;
    const found = await ask(httpAddr, `GET ${results}/job-result?${query}`);
    expect(found).toMatchObject({ status: 200 });
    return records.find(({ offset }) => offset === found["offset"])?.["message"];
  };
  const messages = await Promise.all([1, 2, 3, 4].map(resultOf));
  expect(messages).toEqual(["second", undefined, undefined, "third"]);
}

/** Only the stored digest keeps Bob's released job from starting. His new one runs. */
async function expectErasures(httpAddr: string, when: string): Promise<void> {
  const log = `/logs/erasing-${when}`;
  const path = `${log}/queues/senders`;
  expect(await ask(httpAddr, `GET ${path}`)).toMatchObject({ dead: 1, blocked: 1, erased: 1 });
  expect(await ask(httpAddr, `DELETE ${path}/dead`)).toMatchObject({ count: 1 });
  const { offset } = await ask(httpAddr, `POST ${log}/data`, { key: "bob", message: "new" });
  expect(await drain(httpAddr, path)).toEqual({ bob: [offset] });
  expect(await ask(httpAddr, `GET ${path}`)).toMatchObject({ done: 1, erased: 2 });
}

async function expectGoesOn(node: Addresses): Promise<void> {
  await expectQueues(node);
  for (const check of [expectErasures, expectStrictOrder, expectRewinds])
    for (const when of ["before", "after"]) await check(node.httpAddr, when);
}

test("the directory is sound, and its checkpoint has only the first half", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const saved = await checkpointOf("data");
  expect(saved.format).toBe(12);
  expect(saved.queues).toMatchObject([
    { settings: { order: "strict", deadMs: Number.MAX_SAFE_INTEGER } },
    { rewound: { count: 2, from: 3, earlier: [[1, expect.any(Number)]] } },
    { settings: { order: "strict" }, erased: 1 },
  ]);
  expect(saved.floors?.workedLogs).toEqual([saved.queues[1]?.log]);
  const behind = saved.jobPages[0]?.parked.filter(({ state }) => state === "behind");
  expect(behind?.map(({ after }) => after)).toEqual([0, 0, 2, 5, 5]);
  expect(saved.outcomes.flatMap(({ jobs }) => jobs)).toContainEqual([0, 5, "cancelled"]);
  expect(saved.erasures).toMatchObject([
    { digest: crc32("ann") * 2 ** 20 + (crc32("nna") >>> 12) },
    { digest: crc32("bob") * 2 ** 20 + (crc32("bob") >>> 12) },
  ]);
});

test("the queues continue from the checkpoint and the Raft log", async () => {
  await withNode("data", expectGoesOn, { ...slow, ...(await serveBucket(pathOf("bucket"))) });
});

test("the queues continue from a checkpoint that this version has saved", async () => {
  const options = { ...slow, ...(await serveBucket(pathOf("bucket"))) };
  await withNode("data", expectQueues, options);
  await withNode("data", expectGoesOn, options);
});

test("the queues continue after a restore from a file", async () => {
  await restore(pathOf("all.backup"));
  await withNode("new", expectGoesOn, slow);
});

test("the queues continue after a restore from the bucket", async () => {
  const options = await serveBucket(pathOf("bucket"));
  await restore(options.bucket, "--bucket-endpoint", options.bucketEndpoint);
  await withNode("new", expectGoesOn, { ...slow, ...options });
});
