/**
 * Workers of queues on a simulated cluster: their jobs, their leases, and how they end.
 * Both clients share this code; e2e/clients/queues.test.ts tries it over gRPC and HTTP.
 */
import { describe, expect, onTestFinished, test } from "vitest";

import { GiveUp, RetryAfter } from "../../../src/index.ts";
import type { ConsumedRecord, Job, QueueOptions } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";

const dayMs = 24 * 60 * 60 * 1000;
const never = async (): Promise<void> => new Promise(() => undefined);
const aborted = async ({ signal }: Job<ConsumedRecord>): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

async function start(options: QueueOptions = {}, seed = 1) {
  const cluster = await TestCluster.start({ seed, realWaitMs: 20 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const log = client.log("jobs", { create: true });
  const queue = log.queue("q", { create: true, ...options });
  await queue.status();
  const errors: unknown[] = [];
  const onError = (error: unknown): void => void errors.push(error);
  const until = async (name: "done" | "dead" | "active", count: number): Promise<void> =>
    cluster.until(async () => (await queue.status())[name] === count);
  return { cluster, client, log, queue, errors, onError, until };
}

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

describe("a handler", () => {
  test("gets a job while the test awaits nothing from the cluster", async () => {
    const { log, queue } = await start();
    await log.produce("a");
    const job = await new Promise((resolve) => queue.work(resolve));
    expect(job).toMatchObject({ offset: 0, attempt: 1 });
  });

  test("runs within the concurrency, and a key's jobs stay in order during retries", async () => {
    const { cluster, log, queue, onError, until } = await start();
    await log.produceBatch(Array.from({ length: 40 }, (_, n) => ({ value: "", key: `${n % 8}` })));
    const done: number[] = [];
    let [running, most] = [0, 0];
    const handler = async ({ offset, attempt }: Job<ConsumedRecord>): Promise<void> => {
      most = Math.max(most, (running += 1));
      await cluster.advance(10 + (offset % 7));
      running -= 1;
      if (offset === 8 && attempt < 3) throw new Error("not yet");
      done.push(offset);
    };
    queue.work(handler, { concurrency: 5, onError });
    await until("done", 40);
    expect(most).toBe(5);
    expect(done.filter((offset) => offset % 8 === 0)).toEqual([0, 8, 16, 24, 32]);
    expect(done.at(-4)).toBe(8);
  });

  test("decides with RetryAfter and GiveUp, and dead jobs can be retried or dropped", async () => {
    const { log, queue, errors, onError, until } = await start({ attempts: 1 });
    await log.produceBatch(["later", "bad", "worse"]);
    const seen: number[][] = [];
    const handler = ({ offset, attempt }: Job<ConsumedRecord>): void => {
      seen.push([offset, attempt]);
      if (seen.length === 1) throw new RetryAfter(5000);
      if (seen.length <= 3) throw new GiveUp(`no ${offset}`);
    };
    queue.work(handler, { onError });
    await until("done", 1);
    expect(await all(queue.dead())).toMatchObject([{ error: "no 1" }, { error: "no 2" }]);
    expect(await queue.dropDead({ offsets: [] })).toBe(0);
    expect(await queue.dropDead({ offsets: [2] })).toBe(1);
    expect(await queue.retryDead()).toBe(1);
    await until("done", 2);
    expect(seen).toEqual([0, 1, 2, 0, 1].map((offset) => [offset, 1]));
    expect(errors).toMatchObject([{ name: "GiveUp" }, { name: "GiveUp" }]);
  });

  test("that ignores timeoutMs fails its attempt, and frees its slot", async () => {
    const { log, queue, errors, onError, until } = await start();
    await log.produce("a");
    const jobs: Job<ConsumedRecord>[] = [];
    queue.work(async (job) => jobs.push(job) === 1 && never(), { timeoutMs: 300, onError });
    await until("done", 1);
    expect(jobs.map(({ attempt, signal }) => [attempt, signal.aborted])).toEqual([
      [1, true],
      [2, false],
    ]);
    expect(errors).toMatchObject([{ name: "TimeoutError" }]);
    await expect(log.produce("late", { after: jobs[0] })).rejects.toMatchObject({
      code: "lease-lost",
    });
  });

  test("never gets a value that doesn't fit, whose job is dead", async () => {
    const { client, log, until, onError } = await start();
    await log.produceBatch(["{", "7"]);
    const queue = client.log<number>("jobs", { json: true }).queue("q");
    const seen: number[] = [];
    queue.work((job) => seen.push(job.data), { onError });
    await until("done", 1);
    expect(seen).toEqual([7]);
    const dead = await all(queue.dead());
    expect(dead.map(({ offset, attempt, data }) => [offset, attempt, data])).toEqual([
      [0, 1, undefined],
    ]);
  });
});

describe("a delay", () => {
  test("of a day passes in virtual time", async () => {
    const { cluster, log, queue } = await start();
    await log.produce("a", { delayMs: dayMs });
    let count = 0;
    queue.work(() => (count += 1));
    await cluster.advance(dayMs - 1000);
    expect(count).toBe(0);
    await cluster.advance(1100);
    expect(count).toBe(1);
  }, 120_000);

  test("ends on time for each of many jobs, even if the first is cancelled", async () => {
    const { cluster, log, queue } = await start();
    const delays = Array.from({ length: 300 }, (_, n) => 2000 + ((n * 7) % 5) * 1000);
    await log.produceBatch(
      delays.map((ms) => ({ value: "", headers: { "proglog-delay-ms": String(ms) } })),
    );
    const offsets: number[] = [];
    queue.work(({ offset }) => offsets.push(offset), { concurrency: 100 });
    expect(await queue.cancel({ offsets: [0] })).toBe(1);
    await cluster.advance(500);
    for (let nowMs = 1500; nowMs < 7000; nowMs += 1000) {
      await cluster.advance(1000);
      const due = [...delays.keys()].filter((n) => n > 0 && (delays[n] ?? 0) < nowMs);
      expect(offsets.toSorted((one, other) => one - other)).toEqual(due);
    }
  });

  test("keeps the order of a key when very many jobs are due at once", async () => {
    const { cluster, log, queue } = await start();
    const headers = { "proglog-delay-ms": "5000" };
    const keyOf = (n: number): string => ([600, 5000].includes(n) ? "rare" : "common");
    await log.produceBatch(
      Array.from({ length: 6000 }, (_, n) => ({ value: "", key: keyOf(n), headers })),
    );
    const offsets: number[] = [];
    queue.work(async ({ key, offset }) => (key === "rare" ? offsets.push(offset) : never()), {
      concurrency: 2,
    });
    await cluster.advance(6000);
    expect(offsets).toEqual([600, 5000]);
  });

  test("can be ended or cancelled", async () => {
    const { client, log, queue, until } = await start();
    await client.createLog("jobs", { keys: true });
    const { timestampMs } = await log.produceBatch(["a", "b"], { delayMs: dayMs });
    await log.stream("k").append("c", { runAt: new Date(timestampMs + 2 * dayMs) });
    const due = (await all(queue.delayed())).map(({ atMs }) => (atMs - timestampMs) / dayMs);
    expect(due).toEqual([1, 1, 2]);
    expect(await queue.runNow({ key: "k" })).toBe(1);
    expect(await queue.cancel()).toBe(2);
    const seen: string[] = [];
    queue.work((job) => seen.push(job.text()));
    await until("done", 1);
    expect(seen).toEqual(["c"]);
  });
});

describe("a lease", () => {
  test.each(["crash", "pause"] as const)("outlasts a long job and a leader's %s", async (fault) => {
    const { cluster, log, queue, errors, onError, until } = await start();
    await log.produce("a");
    let count = 0;
    queue.work(async () => cluster.advance(25_000 * (count += 1)), { onError });
    await until("active", 1);
    cluster.leader()?.[fault]();
    await cluster.advance(26_000);
    expect([count, errors, (await queue.status()).done]).toEqual([1, [], 1]);
  });

  test("of a worker that is cut off ends before the job runs elsewhere", async () => {
    const { cluster, log, queue, errors, onError, until } = await start({ backoffMs: 0 });
    await log.produce("a");
    const events: string[] = [];
    const far = cluster.client();
    far
      .log("jobs")
      .queue("q")
      .work(async (job) => aborted(job).then(() => events.push("aborted")), { onError });
    await until("active", 1);
    for (const node of cluster.nodes) cluster.cut(far, node);
    queue.work(({ attempt }) => events.push(`attempt ${attempt}`));
    await until("done", 1);
    expect(events).toEqual(["aborted", "attempt 2"]);
    expect(errors[0]).toMatchObject({ code: "lease-lost" });
  });

  test.each([1, 2, 3])("lets jobs flow soon after an election (seed %i)", async (seed) => {
    const { cluster, log, queue, until } = await start({}, seed);
    await log.produceBatch(Array.from({ length: 200 }, (_, n) => ({ value: "", key: `${n % 3}` })));
    let count = 0;
    queue.work(async () => cluster.advance(3000));
    queue.work(async () => cluster.advance(20).then(() => (count += 1)));
    await until("active", 2);
    cluster.leader()?.crash();
    await cluster.advance(100);
    await cluster.until(() => cluster.leader() !== undefined);
    const before = count;
    await cluster.advance(200);
    expect(count).toBeGreaterThan(before + 1);
  });
});

describe("after: job", () => {
  async function pipe(seed: number): Promise<string> {
    const { cluster, client, log, queue, onError, until } = await start({ attempts: 100 }, seed);
    const values = Array.from({ length: 60 }, String);
    const results = client.log("results", { create: true });
    await log.produceBatch(values);
    cluster.network({ lossRate: 0.02 });
    const handler = async (job: Job<ConsumedRecord>): Promise<void> => {
      await cluster.advance(100);
      await results.produce(job.text(), { after: job });
    };
    for (const concurrency of [1, 4]) queue.work(handler, { concurrency, onError });
    await cluster.advance(500);
    cluster.leader()?.crash();
    await until("done", 60);
    const texts = (await all(results.consume())).map((record) => record.text());
    expect(texts.toSorted()).toEqual(values.toSorted());
    return cluster.fingerprint;
  }

  test("appends each result once despite faults, and the run repeats", async () => {
    expect(await pipe(4)).toBe(await pipe(4));
  });

  test("needn't be awaited, and its failure fails the attempt", async () => {
    const { log, client, queue, errors, onError, until } = await start();
    await log.produce("a");
    const handler = (job: Job<ConsumedRecord>): void => {
      const expectedOffset = job.attempt === 1 ? 9 : 0;
      client.produce("result", { after: job, expectedOffset }).catch(() => undefined);
    };
    queue.work(handler, { onError });
    await until("done", 1);
    expect(await client.endOffset()).toBe(1);
    expect(errors).toMatchObject([{ code: "expected-offset-mismatch" }]);
  });

  test("ends the lease, also in the update of a key", async () => {
    const { cluster, client, log, queue, errors, onError } = await start();
    await client.createLog("default", { keys: true });
    await log.produce("a");
    let [isAborted, code]: unknown[] = [];
    const handler = async (job: Job<ConsumedRecord>): Promise<void> => {
      await client.stream("k").update(() => "result", { after: job });
      await cluster.advance(12_000);
      isAborted = job.signal.aborted;
      code = await client.produce("again", { after: job }).catch((error: unknown) => error);
    };
    queue.work(handler, { onError });
    await cluster.advance(13_000);
    expect([isAborted, code, errors]).toMatchObject([false, { code: "job-finished" }, []]);
    expect(await queue.status()).toMatchObject({ done: 1, active: 0 });
  });
});

describe("a worker", () => {
  test("takes jobs ahead for quick handlers, and gives them back when one is slow", async () => {
    const { cluster, log, queue, errors, onError, until } = await start();
    await log.produceBatch(Array.from({ length: 40 }, String));
    const runs: number[][] = [];
    const note = ({ offset, attempt }: Job<ConsumedRecord>): number => runs.push([offset, attempt]);
    let counted: Promise<{ readonly active: number }> | undefined;
    const handler = async (job: Job<ConsumedRecord>): Promise<void> => {
      note(job);
      // The worker takes 1, 3, 5 and 5 jobs, so four of them wait behind this one.
      if (job.offset !== 9) return;
      counted = queue.status();
      await never();
    };
    queue.work(handler, { onError });
    await cluster.until(() => counted !== undefined);
    expect((await counted)?.active).toBeGreaterThanOrEqual(5);
    await cluster.advance(200);
    expect(await queue.status()).toMatchObject({ done: 9, active: 1, waiting: 30 });
    queue.work(note, { onError });
    await until("done", 39);
    expect(runs).toEqual(Array.from({ length: 40 }, (_, offset) => [offset, 1]));
    expect(errors).toEqual([]);
  });

  test.each([
    { attempts: 1, concurrency: 1 },
    { attempts: 1, concurrency: 8 },
    { attempts: 3, concurrency: 8 },
  ])("that a job kills runs no job too often, and loses none: %o", async (terms) => {
    const { attempts, concurrency } = terms;
    const { cluster, log, queue, onError } = await start({ attempts, leaseMs: 500 });
    await log.produceBatch(Array.from({ length: 20 }, String));
    const runs: number[] = [];
    for (let life = 0; life < attempts + 2; life += 1) {
      const client = cluster.client();
      let isKilled = false;
      const handler = ({ offset }: Job<ConsumedRecord>): void => {
        if (isKilled) return;
        runs.push(offset);
        isKilled = offset === 10;
        if (isKilled) for (const node of cluster.nodes) cluster.cut(client, node);
      };
      client.log("jobs").queue("q").work(handler, { concurrency, onError });
      // The process is restarted only when all retries are due.
      await cluster.advance(4000);
      await client.close();
    }
    const dead = (await all(queue.dead())).map(({ offset }) => offset);
    expect(dead).toContain(10);
    // Nobody can tell whether the jobs in the other slots had started, and they have no second try.
    const besideMax = attempts === 1 ? concurrency - 1 : 0;
    expect(dead.filter((offset) => offset > 10).length).toBeLessThanOrEqual(besideMax);
    expect(new Set([...runs, ...dead]).size).toBe(20);
    for (const one of new Set(runs))
      expect(runs.filter((offset) => offset === one).length).toBeLessThanOrEqual(attempts);
  });

  test("starts no job that it has taken ahead once a pause is answered", async () => {
    const { cluster, log, queue } = await start();
    await log.produceBatch(Array.from({ length: 40 }, String));
    let count = 0;
    queue.work(async ({ offset }) => {
      count += 1;
      if (offset === 9) await queue.pause();
    });
    await cluster.advance(2000);
    expect(count).toBe(10);
    expect(await queue.status()).toMatchObject({ done: 10, active: 0, waiting: 30 });
  });

  test("finishes jobs within graceMs, and gives back the others at no cost", async () => {
    const { cluster, log, queue, errors, onError, until } = await start();
    await log.produceBatch(["quick", "slow", "waits"]);
    const handler = async (job: Job<ConsumedRecord>): Promise<unknown> =>
      job.offset === 0 ? cluster.advance(500) : aborted(job);
    const worker = queue.work(handler, { concurrency: 2, name: "w", onError });
    await until("active", 2);
    expect((await queue.status()).workers).toEqual([{ name: "w", active: 2 }]);
    await worker.close({ graceMs: 2000 });
    expect(await queue.status()).toMatchObject({ done: 1, waiting: 2, active: 0, workers: [] });
    expect(await new Promise((resolve) => queue.work(resolve))).toMatchObject({
      offset: 1,
      attempt: 1,
    });
    expect(errors).toEqual([]);
  });

  test("leaves when its signal aborts, or its client closes", async () => {
    const { cluster, log, queue, until } = await start();
    await queue.work(never, { signal: cluster.timeoutSignal(100) }).closed;
    await queue.work(never, { signal: AbortSignal.abort() }).closed;
    await log.produce("a");
    const other = cluster.client();
    const worker = other.log("jobs").queue("q").work(never, { concurrency: 2 });
    await until("active", 1);
    await other.close();
    await worker.closed;
    expect(await queue.status()).toMatchObject({ waiting: 1, workers: [] });
  });

  test("starts nothing while the queue is paused", async () => {
    const { cluster, log, queue, until } = await start();
    queue.work(() => undefined);
    await queue.pause();
    await log.produce("a");
    await cluster.advance(1000);
    expect(await log.queues()).toMatchObject([{ name: "q", paused: true, waiting: 1 }]);
    await queue.resume();
    await until("done", 1);
  });

  test("ends with its queue, and never works a later one of that name", async () => {
    const { cluster, log, queue, errors, onError } = await start();
    const worker = queue.work(never, { onError });
    await cluster.advance(100);
    await log.queue("q").delete();
    const unknown = { code: "unknown-queue" };
    await expect(worker.closed).rejects.toMatchObject(unknown);
    await expect(log.queue("q", { create: false }).status()).rejects.toMatchObject(unknown);
    await log.queue("q", { create: true }).status();
    await expect(queue.work(never, { onError }).closed).rejects.toMatchObject(unknown);
    expect(errors).toMatchObject([unknown, unknown]);
  });
});

test("after a worker has found its log deleted, the client finds the new log", async () => {
  const { cluster, client, queue, onError } = await start();
  const other = cluster.client();
  await other.deleteLog("jobs");
  await other.log("jobs", { create: true }).produce("new");
  const ending = queue.work(never, { onError }).closed.catch((error: unknown) => error);
  await cluster.advance(1000);
  expect(await ending).toMatchObject({ code: "unknown-log" });
  const created = client.log("jobs").queue("q", { create: true });
  expect(await created.status()).toMatchObject({ waiting: 1 });
});

test("wrong options are refused, and change nothing", async () => {
  const { log, queue } = await start();
  const wrong = (options: unknown): never => options as never;
  const calls = [
    ...[{ attempts: 0 }, { leaseMs: 1.5 }, { order: "all" }, { from: 1.5 }, { retries: 1 }].map(
      (options) => () => log.queue("q", wrong(options)),
    ),
    ...[{ concurrency: -1 }, { timeoutMs: -1 }, { name: "" }, { onError: 1 }, { signal: 1 }].map(
      (options) => () => queue.work(never, wrong(options)),
    ),
    ...[
      { delayMs: -1 },
      { delayMs: "5" },
      { runAt: "2026-02-01 12:00" },
      { runAt: "2026-02-30T12:00:00Z" },
      { runAt: new Date(NaN) },
      { runAt: 1e14 },
      { runAt: 1, delayMs: 1 },
      { after: { offset: 0 } },
    ].map((options) => async () => log.produce("a", wrong(options))),
    ...[{ offset: 1 }, { offsets: 1 }, { offsets: null }, { offsets: [-1] }, { key: 1 }].map(
      (filter) => async () => queue.dropDead(wrong(filter)),
    ),
    () => queue.work(wrong(undefined)),
    async () => queue.set(wrong({ from: 0 })),
    () => new RetryAfter(NaN),
  ];
  for (const call of calls) {
    await expect(Promise.resolve().then<unknown>(call)).rejects.toMatchObject({
      code: "invalid-request",
    });
  }
  expect(await log.endOffset()).toBe(0);
});
