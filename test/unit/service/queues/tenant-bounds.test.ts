/** Tenants at the bounds of memory and of the queue table, and what the status says there. */
import { expect, test, vi } from "vitest";

import { JobReader } from "../../../../src/service/queues/job-reader.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { delayed, hourMs, named, start } from "./world.ts";

const base = { backoffMs: hourMs, backoffMsMax: hourMs, leaseMs: hourMs };
const fair = { ...base, tenantSeparator: "/" };
const jobsOf = (tenant: string, count: number): string[] =>
  Array.from({ length: count }, (_, nth) => `${tenant}/${nth}`);
const offsetsOf = (jobs: readonly string[]): number[] => jobs.map((job) => Number.parseInt(job));

test.each(["paused", "cancelled"])(
  "a %s queue with many tenants leaves room for those of other queues",
  async (how) => {
    const world = await start({ ...fair, tenantActiveMax: 1 });
    world.limit(8000, 1000); // 2000 tenants instead of 250 000
    const other = { log: "other", name: "q" };
    const log = world.cluster.client().log("other", { create: true });
    await log.produceBatch(Array.from({ length: 3000 }, (_, n) => ({ value: "", key: `id${n}` })));
    await world.run(world.queues().put({ ...other, settings: { ...fair, paused: true } }));
    await world.run(world.queues().take({ ...other, worker: "z", max: 1, waitMs: 100 }));
    if (how === "cancelled") {
      await world.run(world.queues().changeJobs({ ...other, state: "any", action: "drop" }));
      await world.run(world.queues().settle({ ...other, worker: "z", leave: true }));
    }
    await world.add("a/1", "a/2");
    expect(await world.take()).toEqual(["0/1"]);
    await world.add("b/1");
    const got = await world.take("b", { waitMs: 5000 });
    expect({ got, limited: (await world.status()).tenantLimited }).toEqual({
      got: ["2/1"],
      limited: true,
    });
  },
);

test("a free slot finds the tenant behind an offloaded backlog that is at its limit", async () => {
  const world = await start({ ...fair, tenantActiveMax: 1 });
  for (let n = 0; n < 5; n += 1) await world.add(...jobsOf(`a/${"x".repeat(200)}/${n}`, 1000));
  await world.add("b/1");
  const spy = vi
    .spyOn(JobReader.prototype, "isCold")
    .mockImplementation((_, offset) => offset < 5000);
  try {
    world.limit(100_000, 100);
    const got = [
      ...(await world.take("a", { waitMs: 1000 })),
      ...(await world.take("b", { waitMs: 5000 })),
    ];
    expect(got).toEqual(["0/1", "5000/1"]);
  } finally {
    spy.mockRestore();
  }
});

test("a queue can be paused after two changes at once have left a limit without a separator", async () => {
  const world = await start(fair, 3);
  const put = (settings: object) => world.queues().put({ ...named, settings });
  await world.run(
    Promise.allSettled([put({ tenantSeparator: null }), put({ tenantActiveMax: 2 })]),
  );
  await world.set({ paused: true });
  expect(await world.status()).toMatchObject({ paused: true });
});

test.each([{}, { tenantSeparator: "/" }])(
  "a job behind a long retry does not fill the table, with %j",
  async (more) => {
    const world = await start({ ...base, ...more });
    world.limit(1000, 100, 2);
    await world.add("slow/k", "slow/k", ...jobsOf("b", 3000));
    await world.take("a", { max: 1 });
    await world.fail(0);
    let count = 0;
    for (
      let jobs;
      (jobs = await world.take("a", { max: 50, waitMs: 5000 })).length > 0;
      count += jobs.length
    )
      await world.done(...offsetsOf(jobs));
    expect(count).toBe(3000);
  },
);

test.each([{}, { tenantSeparator: "/" }])(
  "a delayed job far ahead is no stall, with %j",
  async (more) => {
    const world = await start({ ...base, ...more });
    world.limit(100_000, 2);
    await world.add(...jobsOf("a", 3000));
    await world.add(...jobsOf("d", 5).map((key) => delayed(key, hourMs)));
    expect(await world.take("a", { max: 2 })).toHaveLength(2);
    await world.cluster.advance(1500);
    expect(await world.take("a", { max: 2 })).toHaveLength(2);
    expect(world.queues().troubles()).toEqual([]);
  },
);

test("no tenant counts as limited once its jobs are cancelled", async () => {
  const world = await start({ ...fair, tenantActiveMax: 1 });
  await world.add(...jobsOf("a", 3));
  await world.take();
  await world.run(
    world.queues().changeJobs({ ...named, state: "waiting", action: "drop", keyPrefix: "a/" }),
  );
  const { waiting, tenantLimited } = await world.status();
  expect({ waiting, tenantLimited }).toEqual({ waiting: 0, tenantLimited: undefined });
});

test.each([
  [{}, {}],
  [{}, { attempts: 1 }],
  [{ attempts: 1 }, {}],
])("the interval is the same with the settings %j and the options %j", async (q, options) => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1, realWaitMs: 20 });
  const queue = cluster
    .client()
    .log("j", { create: true })
    .queue("q", { tenantSeparator: "/", create: true, tenantIntervalMs: 10_000, ...q });
  await queue.status();
  const starts: number[] = [];
  queue.work(() => void starts.push(cluster.nowMs), { concurrency: 5 });
  await cluster.advance(2000);
  const t0 = cluster.nowMs;
  for (let n = 0; n < 4; n += 1) await queue.add("x", { key: `a/${n}`, ...options });
  await cluster.until(() => starts.length === 4, { timeoutMs: 300_000 });
  await cluster.close();
  expect(starts.map((ms) => Math.round((ms - t0) / 1000))).toEqual([0, 10, 20, 30]);
});

test.each(["running", "retried"])("a job behind a %s one isn't blamed on limits", async (how) => {
  const world = await start({ ...fair, tenantActiveMax: 2 });
  await world.add("stuck/k", "stuck/k", ...jobsOf("a", 3));
  expect(await world.take()).toHaveLength(3);
  if (how === "retried") await world.fail(0);
  expect((await world.status()).tenantLimited).toBeUndefined();
  await world.run(
    world.queues().changeJobs({ ...named, state: "waiting", action: "drop", keyPrefix: "stuck/" }),
  );
  expect((await world.status()).tenantLimited).toBe(true);
});

test("a queue that the table's bound has stopped is reported, beside a limited tenant", async () => {
  const world = await start({ ...fair, tenantActiveMax: 1 });
  world.limit(100_000, 2);
  await world.add(...jobsOf("a", 3000));
  await world.add(...jobsOf("d", 5).map((key) => delayed(key, hourMs)));
  await world.add("b/1");
  expect(await world.take("a", { waitMs: 500 })).toEqual(["0/1"]);
  expect(world.queues().troubles()).toMatchObject([{ isStalled: true }]);
  expect((await world.status()).tenantLimited).toBeUndefined();
});

test("one tenant's replaced jobs are dropped together, even behind another's", async () => {
  const cluster = await TestCluster.start({ nodes: 1, seed: 1, realWaitMs: 20 });
  const log = cluster.client().log("documents", { create: { keys: true } });
  const queue = log.queue("q", { only: "newest", tenantSeparator: "/" });
  const keys = ["a/first", ...Array<string>(2000).fill("a/same"), "b/same", "b/same"];
  await queue.addBatch(keys.map((key) => ({ data: "", key })));
  const commits = (): number => cluster.leader()?.status().commitIndex ?? 0;
  const before = commits();
  let count = 0;
  queue.work(() => void (count += 1), { concurrency: 10 });
  await cluster.until(() => count === 3, { timeoutMs: 300_000 });
  expect(commits() - before).toBeLessThan(40);
  await cluster.close();
});
