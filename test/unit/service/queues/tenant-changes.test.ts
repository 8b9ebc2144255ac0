/** Tenants while jobs end, settings change and records vanish, and changes to one tenant's jobs. */
import { expect, test } from "vitest";

import { hasKey } from "../../../../src/service/queues/job-search.ts";
import { delayed, hourMs, named, start } from "./world.ts";

const fair = { backoffMs: hourMs, backoffMsMax: hourMs, leaseMs: hourMs, tenantSeparator: "/" };
const jobsOf = (tenant: string, count: number): string[] =>
  Array.from({ length: count }, (_, nth) => `${tenant}/${nth}`);

test("a change by prefix leaves all other jobs alone", async () => {
  const { add, take, run, queues } = await start();
  await add("a/1", "ab/1", "b/a/1", null, "a/2");
  const drop = { ...named, state: "any", action: "drop", keyPrefix: "a/" } as const;
  expect(await run(queues().changeJobs(drop))).toEqual({ count: 2 });
  expect(await take()).toEqual(["1/1", "2/1", "3/1"]);
});

test.each([
  ["a/\xff", true],
  ["b/a/\xff", false],
])("the bytes %j have the prefix a/: %s", (text, isSelected) => {
  const record = { offset: 0, timestampMs: 0, value: Buffer.alloc(0), headers: {} };
  const keyBytes = Buffer.from(text, "latin1");
  const selection = { ...named, state: "any", keyPrefix: "a/" } as const;
  expect(hasKey({ ...record, keyBytes }, selection)).toBe(isSelected);
});

test("a tenant gets the slot of its job that ends in the same call", async () => {
  const { add, take, lease } = await start({ ...fair, order: "none" }, 3);
  await add(...jobsOf("hangs", 2), ...jobsOf("quick", 2));
  expect(await take("a", { max: 2 })).toEqual(["0/1", "2/1"]);
  expect(await take("a", { max: 1, done: [lease(2)] })).toEqual(["3/1"]);
});

test("a job that started with another separator is retried in its new tenant", async () => {
  const { add, take, set, fail } = await start(fair);
  await add("a/x:1", "a/x:2");
  await take("a", { max: 1 });
  await set({ tenantSeparator: ":", tenantActiveMax: 1 });
  await fail(0, { backoffMs: 1000 });
  expect(await take()).toEqual(["1/1"]);
  expect(await take("a", { waitMs: 3000 })).toEqual([]);
});

test("a queue isn't tenantLimited while another tenant waits for a worker", async () => {
  const { add, take, status } = await start({ ...fair, tenantActiveMax: 1 });
  await add("a/1", "a/2", "b/1");
  await take("a", { max: 1 });
  expect(await status()).not.toHaveProperty("tenantLimited");
  await take();
  expect(await status()).toHaveProperty("tenantLimited", true);
});

test("a higher tenantActiveMax starts jobs at once", async () => {
  const { add, take, set } = await start({ ...fair, tenantActiveMax: 1 });
  await add(...jobsOf("a", 3));
  await take();
  await set({ tenantActiveMax: 2 });
  expect(await take()).toEqual(["1/1"]);
});

test("tenants without waiting jobs don't count towards the bound", async () => {
  const { add, take, limit } = await start({ ...fair, tenantActiveMax: 1 });
  limit(16, 100);
  await add("a", "b", "c", "d", "e/1", "e/2");
  expect(await take()).toHaveLength(5);
  await add("f");
  expect(await take()).toEqual(["6/1"]);
});

test("a due job starts although too many jobs are parked", async () => {
  const { add, take, fail, limit, status } = await start(fair);
  limit(1000, 2);
  await add(...jobsOf("a", 3), delayed("b/1", 2000));
  await status();
  await take();
  for (const offset of [0, 1, 2]) await fail(offset);
  expect(await take("a", { waitMs: 5000 })).toEqual(["3/1"]);
});

test("a tenant continues after a trim has removed the start of its gap", async () => {
  const { core, queues, run, add, take, done } = await start(fair);
  await add(...jobsOf("a", 3000));
  await take("a", { max: 1 });
  await done(0);
  await run(core().replica.trim([[1, 2999]]));
  // Another separator on the log empties the leader's cache of its jobs.
  await run(
    queues().put({ ...named, name: "other", from: "earliest", settings: { tenantSeparator: ":" } }),
  );
  expect(await take("a", { waitMs: 1000 })).toEqual(["2999/1"]);
});

test("a due job beyond the bound on tenants starts while the known tenants wait for space", async () => {
  const { add, take, fail, limit, status } = await start(fair);
  limit(4, 2);
  await add(delayed("b/1", 2000), ...jobsOf("a", 6));
  await status();
  await take("a", { max: 3 });
  for (const offset of [1, 2, 3]) await fail(offset);
  expect(await take("a", { waitMs: 5000 })).toEqual(["0/1"]);
});
