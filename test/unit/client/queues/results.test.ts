/** What a worker does with a job's options, its progress and its result. */
import { expect, expectTypeOf, test } from "vitest";

import { all, fail, start } from "./cluster.ts";

const quiet = { onError: () => undefined };
const wait = { waitMs: 60_000 };

test("each job has its own result, which can be erased", async () => {
  const { cluster, client, log } = await start();
  const results = client.log<string>("results", { create: { keys: true }, json: true });
  const queue = log.queue("q", { results });
  await queue.addBatch(["a", "b", "none", "own", "huge"].map((data) => ({ data, key: "ada" })));
  await queue.add("keyless");
  queue.work(async (job) => {
    if (job.text() === "own") await client.produce("x", { after: job });
    if (job.text() === "huge") return "x".repeat(2_000_000);
    return job.text() === "none" ? undefined : job.text();
  }, quiet);
  const found = await Promise.all([0, 1, 2, 3, 4, 5].map(async (at) => queue.result(at, wait)));
  expectTypeOf(found[0]?.record?.data).toEqualTypeOf<string | undefined>();
  expect(found.map((one) => one.record?.data ?? one.outcome ?? one.state).join()).toBe(
    "a,b,done,done,dead,keyless",
  );
  expect([found[4]?.attempt, await results.endOffset()]).toEqual([1, 3]);
  await results.erase("ada");
  await cluster.until(async () => (await queue.result(1)).record === undefined);
  const lost = log.queue("q", { results: client.log("typo") }).work(() => "x", quiet);
  await expect(lost.ready).rejects.toThrow("the log typo");
  expect(() => log.queue("q", { results: log })).toThrow("own log");
  expect(() => log.queue("q", { results: cluster.client() })).toThrow("same client");
});

test("progress returns after an election, and ends with the attempt", async () => {
  const { cluster, queue } = await start({}, 3);
  let end = (): void => undefined;
  await queue.add("x");
  queue.work(async (job) => {
    expect(() => job.progress("x".repeat(1024))).toThrow("1024 bytes");
    for (const percent of [1, 50]) job.progress({ percent });
    await new Promise<void>((resolve) => (end = resolve));
  });
  await cluster.advance(1000);
  expect(await all(queue.active())).toMatchObject([{ progress: { percent: 50 } }]);
  cluster.leader()?.crash();
  await cluster.until(async () => (await queue.job(0)).progress !== undefined);
  end();
  expect(await queue.job(0, wait)).not.toHaveProperty("progress");
});

test("backoff comes before the job's pause, and options aren't handed on", async () => {
  const { cluster, log, queue } = await start({ backoffMs: 0, backoffMsMax: 0 });
  const copies: object[] = [];
  await log.produce("x", { attempts: 3, backoffMs: 60_000 });
  queue.work((job) => copies.push({ ...job.headers }) && fail("no"), {
    ...quiet,
    backoff: ({ attempt }) => (attempt === 1 ? 100 : Number.NaN),
  });
  await cluster.advance(30_000);
  expect(copies).toEqual([{}, {}]);
  expect(await queue.job(0, wait)).toMatchObject({ state: "dead", attempt: 3 });
});

test("a worker warns once of priorities that its queue ignores", async () => {
  const { cluster, log, until } = await start();
  const warnings: string[] = [];
  await log.schedule("s", { everyMs: 1000 }, "x", { priority: "high" });
  const client = cluster.client({ onWarning: (text) => void warnings.push(text) });
  client
    .log("jobs")
    .queue("q")
    .work(() => undefined);
  await until("done", 3);
  expect(warnings).toEqual([expect.stringContaining("ignores the priorities")]);
});

test("a worker pauses with 0, and finished jobs are listed from the newest", async () => {
  const { cluster, queue, until } = await start();
  const worker = queue.work(() => undefined);
  await worker.ready;
  worker.set({ concurrency: 0 });
  await queue.addBatch(Array.from({ length: 150 }, () => ({ data: "x" })));
  await queue.cancel({ offsets: [148], state: "any" });
  await cluster.advance(1000);
  expect(await all(queue.finished())).toMatchObject([{ offset: 148, outcome: "cancelled" }]);
  expect(() => worker.set({} as never)).toThrow("concurrency");
  worker.set({ concurrency: 5 });
  await until("done", 149);
  expect(await all(queue.finished())).toHaveLength(150);
  expect(await all(queue.finished({ before: 9, limit: 2 }))).toMatchObject([
    { offset: 8, outcome: "done" },
    { offset: 7 },
  ]);
});

test("a record that is older than a job without a key isn't its result", async () => {
  const { cluster, client, log } = await start();
  const results = client.log("results", { create: { keys: true } });
  const queue = log.queue("q", { results });
  queue.work((job) => job.text());
  await queue.add("first");
  // A copy of another cluster's results can have the name of the next job.
  const { record: first } = await queue.result(0, wait);
  const name = first?.key?.replace(/0$/, "1") ?? expect.unreachable();
  await results.produce("copied", { key: name, headers: { "proglog-job": name } });
  await cluster.advance(1000);
  await queue.add("second");
  expect((await queue.result(1, wait)).record?.text()).toBe("second");
});

test("a running worker without results ends when its queue gets them, and starts no job", async () => {
  const { cluster, log, queue } = await start({ attempts: 1 });
  const ran: number[] = [];
  const worker = queue.work((job) => ran.push(job.offset), quiet);
  await worker.ready;
  const other = cluster.client();
  const results = other.log("results", { create: { keys: true }, json: true });
  const withResults = other.log("jobs").queue("q", { results });
  withResults.work(() => "sent", { concurrency: 0 });
  await withResults.add("x");
  await expect(worker.closed).rejects.toThrow("The worker's option results is missing");
  expect(ran).toEqual([]);
  expect(await log.queue("q").job(0)).toMatchObject({ state: "waiting", attempt: 0 });
});

test("a worker whose queue gets another log of results finishes its job, and ends", async () => {
  const { cluster, client, log } = await start({ attempts: 1 });
  const results = client.log("results", { create: { keys: true }, json: true });
  const queue = log.queue("q", { results });
  await client.createLog("other", { keys: true });
  const worker = queue.work(async () => cluster.clock.sleep(25_000).then(() => "sent"), quiet);
  await queue.add("x");
  await cluster.advance(1000);
  await queue.set({ results: "other" });
  await expect(worker.closed).rejects.toThrow("isn't the queue's log of results");
  expect(await queue.job(0)).toMatchObject({ outcome: "done" });
});
