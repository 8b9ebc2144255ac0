/** What a program sees of a job's state, and what a worker does with cancellations and limits. */
import { expect, test } from "vitest";

import { Prefetch } from "../../../../src/client/core/queues/prefetch.ts";
import { all, fail, start } from "./cluster.ts";

test("a job is looked up in each state, and listed", async () => {
  const { cluster, log, queue, until } = await start({ attempts: 1 });
  await log.produceBatch(["done", "bad", "slow", "next"]);
  await log.produce("later", { delayMs: 3_600_000 });
  const handler = async (job: { text(): string }): Promise<unknown> =>
    job.text() === "bad" ? fail("no") : job.text() === "slow" && cluster.clock.sleep(60_000);
  queue.work(handler, { name: "w", onError: () => undefined });
  await until("dead", 1);
  await cluster.advance(500);
  expect(await Promise.all([0, 1, 2, 3, 4].map(async (at) => queue.job(at)))).toMatchObject([
    { state: "finished", error: null },
    { state: "dead", attempt: 1, error: "no" },
    { state: "active", attempt: 1, worker: "w" },
    { state: "waiting", attempt: 0 },
    { state: "delayed" },
  ]);
  expect(await all(queue.active())).toMatchObject([{ offset: 2, worker: "w" }]);
  expect(await all(queue.waiting())).toMatchObject([{ offset: 3 }]);
  await expect(queue.job(5)).rejects.toMatchObject({ code: "offset-out-of-range" });
});

test("a wait outlasts the leader's limit and an election, and ends with the job", async () => {
  const { cluster, log, queue } = await start({}, 3);
  await log.produce("a", { delayMs: 90_000 });
  queue.work(() => undefined);
  const startMs = cluster.nowMs;
  cluster.clock.setTimer(15_000, () => cluster.leader()?.crash());
  expect(await queue.job(0, { waitMs: 25_000, timeoutMs: 3000 })).toMatchObject({
    state: "delayed",
  });
  expect(Math.floor((cluster.nowMs - startMs) / 1000)).toBe(25);
  expect(await queue.job(0, { waitMs: Infinity })).toMatchObject({ state: "finished" });
  expect(cluster.nowMs - startMs).toBeLessThan(91_000);
});

test("a wait ends with its signal, or timeoutMs after its time if nobody answers", async () => {
  const { cluster, client, log, queue } = await start();
  await log.produce("a");
  const signal = cluster.timeoutSignal(500);
  await expect(queue.job(0, { waitMs: 9000, signal })).rejects.toMatchObject({
    name: "TimeoutError",
  });
  cluster.partition([client], cluster.nodes);
  const startMs = cluster.nowMs;
  await expect(queue.job(0, { waitMs: 2000, timeoutMs: 1000 })).rejects.toMatchObject({
    code: "unavailable",
  });
  expect(cluster.nowMs - startMs).toBeLessThan(3100);
});

test.each([
  { concurrency: 1, stopMs: 300, nextMs: 300 },
  { concurrency: 5, stopMs: 300, nextMs: 300 },
  { concurrency: 5, stopMs: 60_000, nextMs: 1000 },
])("a cancelled handler is stopped, and holds up its key until then: %o", async (terms) => {
  const { cluster, client, log, queue, until } = await start();
  const results = client.log("results", { create: true });
  await results.produce("first");
  await log.produceBatch(["a", "b"].map((value) => ({ value, key: "k" })));
  const seen: Record<string, unknown> = {};
  const times = { aborted: NaN, next: NaN };
  const errors: unknown[] = [];
  queue.work(
    async (job) => {
      if (job.offset === 1) return void (times.next = cluster.nowMs);
      await new Promise((resolve) => job.signal.addEventListener("abort", resolve));
      times.aborted = cluster.nowMs;
      seen["reason"] = job.signal.reason;
      seen["after"] = await results.produce("x", { after: job }).catch((error: unknown) => error);
      await cluster.clock.sleep(terms.stopMs);
      job.signal.throwIfAborted();
    },
    { concurrency: terms.concurrency, onError: (error) => errors.push(error) },
  );
  // The worker renews its leases while the handler stops.
  await cluster.advance(2300);
  expect(await queue.cancel({ key: "k" })).toBe(0);
  expect(await queue.cancel({ key: "k", state: "active" })).toBe(1);
  const cancelledMs = cluster.nowMs;
  await until("done", 1);
  expect(times.aborted - cancelledMs).toBeLessThan(50);
  expect(times.next - times.aborted).toBeGreaterThanOrEqual(terms.nextMs);
  expect(times.next - times.aborted).toBeLessThan(terms.nextMs + 100);
  expect(seen).toMatchObject({
    reason: { name: "AbortError", message: "The job was cancelled." },
    after: { code: "job-finished" },
  });
  await cluster.advance(15_000);
  expect([errors, await results.endOffset()]).toEqual([[], 1]);
});

test.each(["appends", "returns"])(
  "a handler that %s before its worker hears of the cancellation hasn't failed",
  async (what) => {
    const { cluster, client, log, queue } = await start();
    const results = client.log("results", { create: true });
    await Promise.all([results.produce("first"), log.produce("a")]);
    const errors: unknown[] = [];
    let wasAborted: boolean | undefined;
    queue.work(
      async (job) => {
        // A worker without room waits for a moment before its next call.
        await queue.cancel({ state: "any" });
        wasAborted = job.signal.aborted;
        if (what === "appends") await results.produce("x", { after: job });
      },
      { onError: (error) => errors.push(error) },
    );
    await cluster.advance(15_000);
    expect([wasAborted, errors, await results.endOffset()]).toEqual([false, [], 1]);
    expect(await queue.status()).toMatchObject({ done: 0, active: 0, delayed: 0 });
  },
);

test("limits hold across workers, and only the newest job of a key runs", async () => {
  const { cluster, client } = await start();
  await client.createLog("edits", { keys: true });
  const log = client.log("edits");
  await log.produceBatch(["a", "a", "b", "c", "d"].map((key) => ({ value: key, key })));
  const queue = log.queue("q", { only: "newest", activeMax: 2 });
  const started: number[] = [];
  const handler = async ({ offset }: { offset: number }): Promise<void> => {
    started.push(offset);
    await cluster.clock.sleep(5000);
  };
  for (const concurrency of [3, 3]) queue.work(handler, { concurrency });
  await cluster.advance(4000);
  expect(started.toSorted()).toEqual([1, 2]);
  await queue.set({ activeMax: 0, startsMax: 1, startsPerMs: 60_000 });
  await cluster.advance(30_000);
  expect(started.length).toBeLessThanOrEqual(3);
  await queue.job(4, { waitMs: 200_000 });
  expect(started.toSorted()).toEqual([1, 2, 3, 4]);
});

test("a worker takes no jobs ahead while the queue has limits", () => {
  const wanted = [true, undefined].map((isLimited) => {
    const prefetch = new Prefetch();
    prefetch.answered({ isLimited });
    prefetch.started({ count: 10, overrun: 0 });
    prefetch.ran({ attempt: 1 }, 0);
    return prefetch.wanted(1);
  });
  expect(wanted).toEqual([1, 3]);
});

test("bad input names its field before anything is sent", async () => {
  const { cluster, client, log, queue } = await start();
  cluster.partition([client], cluster.nodes);
  const calls: [string, () => Promise<unknown>][] = [
    ["offset", async () => queue.job(undefined as never)],
    ["waitMs", async () => queue.job(0, { waitMs: NaN })],
    ["state", async () => queue.cancel({ state: "all" as never })],
    ["state", async () => queue.dropDead({ state: "any" } as never)],
    ["key", async () => queue.cancel({ state: "any", key: undefined })],
    ["offsets", async () => queue.cancel({ state: "any", offsets: undefined })],
    ["activeMax", async () => queue.set({ activeMax: -1 })],
    ["startsPerMs", async () => queue.set({ startsPerMs: 0 })],
    ["only", async () => log.queue("q", { only: "last" as never }).status()],
  ];
  for (const [field, call] of calls) {
    const message = expect.stringContaining(field) as string;
    await expect(call()).rejects.toMatchObject({ code: "invalid-request", message });
  }
});
