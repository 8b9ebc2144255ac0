/**
 * The rows of docs/guide/from-bullmq.md as small programs, which bullmq-guide.test.ts runs.
 *
 * A row returns what it has seen. That must be `same` on both systems, or else `differs` has
 * BullMQ's answer and proglog's. The guide names each such difference.
 */
import { setTimeout as pause } from "node:timers/promises";

import { GiveUp, RetryAfter } from "proglog";

import { until } from "../../../support/cluster/poll.ts";

const hour = 3_600_000;
const wait = { waitMs: 20_000 };
const unique = { key: "ada", unique: true };
const hang = () => new Promise(() => undefined);
const dataOf = (jobs) => jobs.map(({ data }) => data);

function fail() {
  throw new Error("broken");
}

async function all(jobs) {
  const list = [];
  for await (const job of jobs) list.push(job);
  return list;
}

/** One program for both systems, which get different arguments. */
function both(program, theirs, ours) {
  return { bullmq: (side) => program(side, theirs), proglog: (side) => program(side, ours) };
}

/** Leaves one job in each state. A job's data is the name of its state. */
async function fill({ add, work, ended, started }) {
  work(({ data }) => ({ dead: fail, active: hang })[data]?.());
  const ids = {};
  for (const name of ["done", "dead"]) await ended((ids[name] = await add(name, { attempts: 1 })));
  ids.active = await add("active");
  await started(3);
  ids.waiting = await add("waiting");
  ids.delayed = await add("delayed", { delayMs: hour });
  return ids;
}

/** Whether an id is taken while its job waits and runs, and after it's done and dead. */
async function takenWhen({ add, work, ended, counts }, options) {
  const isTaken = async (data) => {
    const before = await counts();
    const id = await add(data, { ...options, attempts: 1 });
    return [String(before) === String(await counts()), id];
  };
  const [, first] = await isTaken("done");
  const seen = [(await isTaken("other"))[0]];
  work(async ({ data }) => (data === "done" ? seen.push((await isTaken("other"))[0]) : fail()));
  await ended(first);
  const [afterDone, second] = await isTaken("dead");
  await ended(second);
  return [...seen, afterDone, (await isTaken("other"))[0]];
}

async function attemptsOf({ add, work, ended, runs }, { job, worker, handler = fail }) {
  work(handler, worker);
  await ended(await add("a", job));
  return runs.length;
}

/** Whether the two pauses between three attempts are at least 300 and 600 ms. */
async function pausesOf(side, { job, worker }) {
  const count = await attemptsOf(side, { job: { attempts: 3, ...job }, worker });
  const [first, second, third] = side.runs.map(({ atMs }) => atMs);
  return [count, second - first >= 295, third - second >= 595];
}

/** Adds jobs with these options. Returns their positions in the order in which they run. */
async function orderOf({ add, work, started }, options) {
  for (const [nth, one] of options.entries()) await add(nth, one);
  work();
  return started(options.length);
}

export const rows = {
  "add, addBulk, job.id, job.data": {
    differs: [
      ["1", "2", "3", "a", "b", "c"],
      [0, 1, 2, "a", "b", "c"],
    ],
    ...both(
      async ({ add, queue, work, started }, [method, fields]) => {
        const first = await add("a");
        const rest = await queue[method](["b", "c"].map((data) => ({ data, ...fields })));
        work();
        return [first, ...rest.map((job) => job.id ?? job.offset), ...(await started(3))];
      },
      ["addBulk", { name: "job" }],
      ["addBatch"],
    ),
  },
  delay: {
    same: true,
    ...both(async (side) => {
      const startMs = Date.now();
      await orderOf(side, [{ delayMs: 500 }]);
      return side.runs[0].atMs - startMs >= 495;
    }),
  },
  jobId: {
    differs: [
      [true, true, true, true],
      [true, true, false, false],
    ],
    ...both(takenWhen, { jobId: "ada" }, unique),
  },
  deduplication: {
    same: [true, true, false, false],
    ...both(takenWhen, { deduplication: { id: "ada" } }, unique),
  },
  "deduplication with replace": {
    same: ["c"],
    settings: { only: "newest" },
    ...both(
      async ({ add, work, started }, options) => {
        for (const data of "abc") await add(data, { delayMs: 2000, ...options });
        work();
        return started(1);
      },
      { deduplication: { id: "ada", ttl: 2000, extend: true, replace: true } },
      { key: "ada" },
    ),
  },
  "deduplication with keepLastIfActive": {
    differs: [
      ["a", "c"],
      ["a", "b"],
    ],
    ...both(
      async ({ add, work, started }, options) => {
        work(async ({ data }) => {
          if (data === "a") for (const next of "bc") await add(next, options);
        });
        await add("a", options);
        return started(2);
      },
      { deduplication: { id: "ada", keepLastIfActive: true } },
      { key: "ada", unique: "waiting" },
    ),
  },
  priority: {
    differs: [
      [2, 1, 3, 0],
      [1, 3, 2, 0],
    ],
    settings: { priorities: true },
    ...both(
      orderOf,
      [9, 1, undefined, 1].map((priority) => ({ priority })),
      ["low", "high", undefined, "high"].map((priority) => ({ priority })),
    ),
  },
  "pattern, tz, getJobSchedulers, removeJobScheduler": {
    same: [21, true, 0],
    async bullmq({ queue }) {
      await queue.upsertJobScheduler("s", { pattern: "0 6 * * *", tz: "Asia/Tokyo" });
      const [{ next }] = await queue.getJobSchedulers();
      const isRemoved = await queue.removeJobScheduler("s");
      return [new Date(next).getUTCHours(), isRemoved, (await queue.getJobSchedulers()).length];
    },
    async proglog({ log }) {
      await log.schedule("s", { cron: "0 6 * * *", timeZone: "Asia/Tokyo" }, "a");
      const [{ nextMs }] = await log.schedules();
      const isRemoved = await log.unschedule("s");
      return [new Date(nextMs).getUTCHours(), isRemoved, (await log.schedules()).length];
    },
  },
  "every: jobs at the start, and whether they pile up": {
    differs: [
      [1, false],
      [0, true],
    ],
    ...both(
      async (side, schedule) => {
        await schedule(side, hour);
        const [first] = await side.counts();
        await schedule(side, 100);
        await pause(1500);
        return [first, (await side.counts())[0] > 2];
      },
      ({ queue }, every) => queue.upsertJobScheduler("s", { every }),
      ({ log }, everyMs) => log.schedule("s", { everyMs }, "a"),
    ),
  },
  limiter: {
    same: ["a", "b"],
    settings: { startsMax: 2, startsPerMs: hour },
    ...both(
      async ({ add, work, started }, options) => {
        for (const data of "abc") await add(data);
        work(undefined, options);
        work(undefined, options);
        return (await started(2)).sort();
      },
      { limiter: { max: 2, duration: hour } },
    ),
  },
  setGlobalConcurrency: {
    same: ["a", "b"],
    settings: { activeMax: 2 },
    ...both(async ({ queue, add, work, started }) => {
      await queue.setGlobalConcurrency?.(2);
      for (const data of "abc") await add(data);
      work(hang, { concurrency: 3 });
      work(hang, { concurrency: 3 });
      return (await started(2)).sort();
    }),
  },
  "default attempts": { differs: [1, 5], ...both(attemptsOf, {}, { job: { backoffMs: 0 } }) },
  "attempts, backoff": {
    same: [3, true, true],
    ...both(
      pausesOf,
      { job: { backoff: { type: "exponential", delay: 300 } } },
      { job: { backoffMs: 300 } },
    ),
  },
  backoffStrategy: {
    same: [3, true, true],
    settings: { backoffMs: 0 },
    ...both(
      pausesOf,
      {
        job: { backoff: { type: "own" } },
        worker: { settings: { backoffStrategy: (attempt) => 300 * attempt } },
      },
      { worker: { backoff: ({ attempt }) => 300 * attempt } },
    ),
  },
  "backoffStrategy returns -1": {
    differs: [1, 2],
    ...both(
      attemptsOf,
      {
        job: { attempts: 2, backoff: { type: "own" } },
        worker: { settings: { backoffStrategy: () => -1 } },
      },
      { job: { attempts: 2 }, worker: { backoff: () => -1 } },
    ),
  },
  "lockDuration: runs of a stalled job with one attempt": {
    differs: [2, 1],
    settings: { leaseMs: 1000 },
    async bullmq({ add, work, started, ended, runs }) {
      const options = { lockDuration: 1000, stalledInterval: 200 };
      const id = await add("a", { attempts: 1 });
      work(hang, { ...options, skipLockRenewal: true });
      await started(1);
      work(undefined, options);
      await ended(id);
      return runs.length;
    },
    proglog(side) {
      const block = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500);
      return attemptsOf(side, { job: { attempts: 1 }, handler: () => block() ?? hang() });
    },
  },
  UnrecoverableError: {
    same: 1,
    ...both(
      (side, errorOf) =>
        attemptsOf(side, { job: { attempts: 3 }, handler: () => Promise.reject(errorOf(side)) }),
      ({ bullmq }) => new bullmq.UnrecoverableError("no"),
      () => new GiveUp("no"),
    ),
  },
  moveToDelayed: {
    same: 3,
    ...both(
      (side, putOff) =>
        attemptsOf(side, {
          job: { attempts: 1 },
          handler: (job) => side.runs.length < 3 && putOff(job, side),
        }),
      async (job, { bullmq }) => {
        await job.moveToDelayed(Date.now() + 50, job.token);
        throw new bullmq.DelayedError();
      },
      () => Promise.reject(new RetryAfter(50)),
    ),
  },
  "updateProgress, during and after the job": {
    differs: [
      [50, 50],
      [50, undefined],
    ],
    ...both(
      async ({ queue, add, work, ended }, [report, find]) => {
        const id = await add("a");
        const progress = async () => (await queue[find](id)).progress;
        let during;
        work(async (job) => {
          await job[report](50);
          during = await until("progress", progress);
        });
        await ended(id);
        return [during, await progress()];
      },
      ["updateProgress", "getJob"],
      ["progress", "job"],
    ),
  },
  "return value, waitUntilFinished: done, failed, late": {
    differs: [
      [7, "throws", "throws"],
      [7, "dead", "delayed"],
    ],
    ...both(
      async (side, resultOf) => {
        side.work(({ data }) => (data === "a" ? 7 : fail()));
        return [
          await resultOf(side, await side.add("a"), wait),
          await resultOf(side, await side.add("b", { attempts: 1 }), wait),
          await resultOf(side, await side.add("c", { delayMs: hour }), { waitMs: 50 }),
        ];
      },
      async ({ queue, events }, id, { waitMs }) =>
        (await queue.getJob(id)).waitUntilFinished(events, waitMs).catch(() => "throws"),
      ({ queue }, id, options) =>
        queue.result(id, options).then(({ record, state }) => record?.data ?? state),
    ),
  },
  getState: {
    differs: ["completed,failed,active,waiting,delayed", "finished,dead,active,waiting,delayed"],
    ...both(async (side) =>
      String(await Promise.all(Object.values(await fill(side)).map(side.stateOf))),
    ),
  },
  "getJob without a job": {
    differs: [
      [undefined, undefined],
      [undefined, "offset-out-of-range"],
    ],
    bullmq: async ({ queue }) => [await queue.getJob("ada"), await queue.getJob("9")],
    proglog: async ({ queue }) => [
      await queue.job({ key: "ada" }),
      await queue.job(9).catch(({ code }) => code),
    ],
  },
  "getJobCounts and the lists": {
    same: [1, 1, 1, 1, 1, "waiting", "active", "delayed", "dead", "done"],
    ...both(
      async (side, methods) => {
        await fill(side);
        const lists = await Promise.all(methods.map(async (name) => all(await side.queue[name]())));
        return [...(await side.counts()), ...dataOf(lists.flat())];
      },
      ["getWaiting", "getActive", "getDelayed", "getFailed", "getCompleted"],
      ["waiting", "active", "delayed", "dead", "finished"],
    ),
  },
  "getFailed: order": {
    differs: [
      ["b", "a"],
      ["a", "b"],
    ],
    ...both(
      async ({ queue, add, work, ended }, list) => {
        work(fail);
        for (const data of "ab") await ended(await add(data, { attempts: 1 }));
        return dataOf(await all(await queue[list]()));
      },
      "getFailed",
      "dead",
    ),
  },
  "job.retry: runs of a job with two attempts": {
    differs: [3, 4],
    settings: { backoffMs: 0 },
    ...both(
      async ({ queue, add, work, ended, runs }, retry) => {
        work(fail);
        const id = await add("a", { attempts: 2 });
        await ended(id);
        await retry(queue, id);
        await ended(id);
        return runs.length;
      },
      async (queue, id) => (await queue.getJob(id)).retry(),
      (queue, id) => queue.retryDead({ offsets: [id] }),
    ),
  },
  "job.promote": {
    same: "waiting",
    ...both(
      async ({ queue, add, stateOf }, promote) => {
        const id = await add("a", { delayMs: hour });
        await promote(queue, id);
        return stateOf(id);
      },
      async (queue, id) => (await queue.getJob(id)).promote(),
      (queue, id) => queue.runNow({ offsets: [id] }),
    ),
  },
  "job.remove: done, failed, active, waiting, delayed": {
    differs: [
      [1, 1, 0, 1, 1],
      [0, 1, 1, 1, 1],
    ],
    ...both(
      async (side, remove) => {
        const ids = Object.values(await fill(side));
        await side.queue.pause();
        return Promise.all(ids.map((id) => remove(side.queue, id)));
      },
      (queue, id) => queue.remove(id),
      (queue, id) => queue.cancel({ offsets: [id], state: "any" }),
    ),
  },
  "drain, without and with delayed jobs": {
    same: ["0,1,1,1,1", "0,1,0,1,1"],
    ...both(
      async (side, drain) => {
        await fill(side);
        await drain(side.queue, false);
        const first = String(await side.counts());
        await drain(side.queue, true);
        return [first, String(await side.counts())];
      },
      (queue, delayed) => queue.drain(delayed),
      (queue, delayed) => queue.cancel({ state: delayed ? "delayed" : "waiting" }),
    ),
  },
  "pause and resume, of a queue and of a worker": {
    same: [[], ["a"], ["a"], ["a", "b"]],
    ...both(
      async ({ queue, add, work, started }, [stop, go]) => {
        await queue.pause();
        const worker = work();
        await add("a");
        const seen = [await started(0)];
        await queue.resume();
        seen.push(await started(1));
        await stop(worker);
        await add("b");
        seen.push(await started(1));
        await go(worker);
        return [...seen, await started(2)];
      },
      [(worker) => worker.pause(), (worker) => worker.resume()],
      [0, 1].map((concurrency) => (worker) => worker.set({ concurrency })),
    ),
  },
  "waitUntilReady, the event failed, failedReason, stacktrace": {
    same: [2, "broken", true],
    async bullmq({ queue, add, work, ended, started }) {
      let count = 0;
      await work(fail)
        .on("failed", () => count++)
        .waitUntilReady();
      await ended(await add("a", { attempts: 2 }));
      await started(2);
      const [{ failedReason, stacktrace }] = await queue.getFailed();
      return [count, failedReason, stacktrace[0].includes("bullmq-rows")];
    },
    async proglog({ queue, add, work }) {
      let count = 0;
      await work(fail, { onError: () => count++ }).ready;
      const { error, errorDetails } = await queue.job(await add("a", { attempts: 2 }), wait);
      return [count, error, errorDetails.includes("bullmq-rows")];
    },
  },
  "obliterate with an active job": {
    differs: ["refused", "deleted"],
    ...both(
      async (side, remove) => {
        await fill(side);
        return remove(side).then(
          () => "deleted",
          () => "refused",
        );
      },
      ({ queue }) => queue.obliterate(),
      ({ client, name }) => client.deleteLog(name),
    ),
  },
};
