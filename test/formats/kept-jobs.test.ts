/** From format 13 on, rewinds keep jobs, and dead jobs take over chains (write-kept-jobs.ts). */
import { expect, test } from "vitest";

import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { ask, drain, queuesOf } from "./answers.ts";
import { serveBucket } from "./memory-store.ts";
import { checkpointOf, pathOf, restore, unpackForEach, withNode, without } from "./unpacked.ts";
import type { Addresses } from "./unpacked.ts";
import type { Saved } from "./write-rewinds.ts";

let answers: Saved;

unpackForEach("13-kept-jobs", (given) => (answers = given as Saved));

async function expectRewinds(httpAddr: string, when: string): Promise<void> {
  const path = `/logs/rewound-${when}/queues/senders`;
  const jobs = [0, 1, 2, 3, 4, 5].map(async (job) => ask(httpAddr, `GET ${path}/jobs/${job}`));
  const states = (await Promise.all(jobs)).map(({ state, outcome = state }) => outcome);
  expect(states).toEqual(["done", "dead", "skipped", "skipped", "done", "done"]);
  expect(await drain(httpAddr, path)).toEqual({ g: [6], h: [7] });
  const skipped = await ask(httpAddr, `GET /logs/skipped-${when}/queues/senders`);
  expect(skipped).toMatchObject({ waiting: 1, skipped: 2, rewoundTo: 2, results: "sent" });
  const cursor = await ask(httpAddr, `GET /logs/skipped-${when}/cursors/reader`);
  expect(cursor).toMatchObject({ offset: 1, filter: "key:a" });
}

async function expectChain(httpAddr: string, when: string): Promise<void> {
  const path = `/logs/chain-${when}/queues/senders`;
  expect((await ask(httpAddr, `GET ${path}/blocked`))["jobs"]).toMatchObject([
    { offset: 2, blockedBy: 1 },
    { offset: 3, blockedBy: 1 },
  ]);
  await ask(httpAddr, `POST ${path}/dead/retry`, {});
  expect(await drain(httpAddr, path)).toEqual({ ann: [1, 2, 3] });
}

async function expectGoesOn({ httpAddr }: Addresses): Promise<void> {
  const queues = await queuesOf(httpAddr);
  expect(Object.keys(queues)).toEqual(Object.keys(answers.queues));
  for (const [path, { queue, dead }] of Object.entries(answers.queues))
    expect(queues[path]).toMatchObject({ queue: without(queue, "oldestMs", "counting"), dead });
  for (const check of [expectRewinds, expectChain])
    for (const when of ["before", "after"]) await check(httpAddr, when);
}

test("the directory is sound, and its checkpoint has only the first half", async () => {
  expect((await inspectDirectory(pathOf("data"))).faults).toEqual([]);
  const saved = await checkpointOf("data");
  const atMs: unknown = expect.any(Number);
  expect(saved.format).toBe(13);
  expect(saved.queues).toMatchObject([
    {
      floor: 6,
      rewound: {
        count: 3,
        from: 7,
        keptFrom: 0,
        earlier: [
          [4, atMs, 1],
          [6, atMs, 2],
        ],
      },
    },
    { skipped: 2, rewound: { skipped: 2 } },
    { settings: { order: "strict" } },
  ]);
  expect(saved.jobPages.at(-1)?.parked).toMatchObject([{ chain: 0 }, { after: 0 }, { after: 0 }]);
});

test("the queues continue from the checkpoint and the Raft log", async () => {
  await withNode("data", expectGoesOn, await serveBucket(pathOf("bucket")));
});

test("the queues continue after a restore from a file", async () => {
  await restore(pathOf("all.backup"));
  await withNode("new", expectGoesOn);
});

test("the queues continue after a restore from the bucket", async () => {
  const options = await serveBucket(pathOf("bucket"));
  await restore(options.bucket, "--bucket-endpoint", options.bucketEndpoint);
  await withNode("new", expectGoesOn, options);
});
