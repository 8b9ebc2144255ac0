/** Which job gets a worker's free slot, and whose time counts against a job. */
import { expect, test } from "vitest";

import { Prefetch } from "../../../../src/client/core/queues/prefetch.ts";
import { GiveUp } from "../../../../src/index.ts";
import { start } from "./cluster.ts";

const jobs = (count: number, data = "x") => Array.from({ length: count }, () => ({ data }));

test.each([
  { concurrency: 1, ms: 100, fails: false },
  { concurrency: 1, ms: 0, fails: false },
  { concurrency: 1, ms: 100, fails: true },
  { concurrency: 3, ms: 100, fails: false },
])("the urgent jobs of a key keep their slot: %o", async ({ concurrency, ms, fails }) => {
  const { cluster, queue } = await start({ priorities: true });
  await queue.addBatch(jobs(5), { priority: "low" });
  await queue.addBatch(jobs(4), { key: "ada" });
  let count = 0;
  queue.work(
    async ({ key }) => {
      await cluster.clock.sleep(key === undefined ? 60_000 : ms);
      count += 1;
      if (fails) throw new GiveUp("no");
    },
    { concurrency, onError: () => undefined },
  );
  await cluster.advance(2000);
  expect(count).toBe(4);
});

test("a run of quick jobs keeps no slots, until a job is slow", () => {
  const prefetch = new Prefetch();
  const kept = Array.from({ length: 20 }, () => prefetch.ran({ attempt: 1 }, 0, true));
  expect([kept.indexOf(false), prefetch.ran({ attempt: 1 }, 6, true)]).toEqual([19, true]);
});

test("an idle worker that loses slots doesn't use up the queue's starts", async () => {
  const { cluster, queue, until } = await start({ startsMax: 10, startsPerMs: 60_000 });
  const worker = queue.work(async () => cluster.clock.sleep(100), { concurrency: 5 });
  await queue.addBatch(jobs(5));
  await until("done", 5);
  await cluster.advance(3000);
  worker.set({ concurrency: 1 });
  await queue.addBatch(jobs(5));
  await cluster.advance(2000);
  expect((await queue.status()).done).toBe(10);
});

test("a job keeps its lease while the end of another one waits for the disk", async () => {
  const { cluster, queue } = await start({ leaseMs: 1000, attempts: 1 });
  await queue.addBatch([{ data: "500" }, { data: "5000" }]);
  const options = { concurrency: 2, onError: () => undefined };
  queue.work(async (job) => cluster.clock.sleep(Number(job.text())), options);
  await cluster.advance(300);
  cluster.leader()?.slowDisk({ ms: 2500 });
  await cluster.advance(500);
  cluster.leader()?.healDisk();
  expect((await queue.job(1, { waitMs: 10_000 })).outcome).toBe("done");
});
