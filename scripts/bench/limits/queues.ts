/** The limits of work queues: their number, their workers, and the jobs that they hold. */
import { loadavg } from "node:os";
import { setTimeout as pause } from "node:timers/promises";

import { delayHeaders, queueRanges } from "../../../src/common/api/queues.js";
import { encodeRecords } from "../../../src/common/record.js";
import { queueCountMax, workerCountMax } from "../../../src/machine/queues/queue-table.js";
import { until } from "../../../test/support/cluster/poll.js";
import { empty, nameOf, oneRecord } from "./batches.js";
import type { LimitGroup, Stage, Step } from "./stage.js";
import { elect, expectCount, inParallel, patienceMs, times } from "./stage.js";
import { checkpoint } from "./tables.js";

const takeMax = queueRanges.max.maximum;
const settleMax = queueRanges.items.maximum;
const [deadCount, delayedCount] = [100_000, 500_000];
const settings = { leaseMs: queueRanges.leaseMs.maximum };
/** Each of these logs has one queue. */
const ownLogs = ["idle", "busy", "failing", "late"] as const;
const otherCount = queueCountMax - ownLogs.length;

type OwnLog = (typeof ownLogs)[number];

const pathOf = (log: OwnLog): string => `/logs/${log}/queues/q`;

/** Creates the log and its queue, and appends jobs with different keys. */
async function fill(stage: Stage, name: OwnLog, count: number, headers = {}): Promise<void> {
  const log = await stage.log(name);
  await stage.http("PUT", pathOf(name), { body: settings });
  for (let first = 0; first < count; first += settleMax) {
    const job = (at: number) => ({ value: empty, key: nameOf(first + at), headers });
    await stage.produce([{ log, records: encodeRecords(times(settleMax, job)) }]);
  }
}

/** @returns The leases. */
async function take(stage: Stage, log: OwnLog, count: number, worker = "w"): Promise<string[]> {
  const leases: string[] = [];
  while (leases.length < count) {
    const body = { worker, max: Math.min(takeMax, count - leases.length), waitMs: 60_000 };
    const path = `${pathOf(log)}/take`;
    const { jobs } = await stage.json<{ jobs: { lease: string }[] }>("POST", path, { body });
    if (jobs.length === 0) throw new Error(`${leases.length} of ${count} jobs`);
    leases.push(...jobs.map(({ lease }) => lease));
  }
  return leases;
}

async function settle(stage: Stage, log: OwnLog, lists: object): Promise<void> {
  const call = { body: { worker: "w", ...lists } };
  const { lost } = await stage.json<{ lost: string[] }>("POST", `${pathOf(log)}/settle`, call);
  expectCount("lost leases", { found: lost.length, wanted: 0 });
}

async function untilCount(stage: Stage, log: OwnLog, name: string, wanted: number): Promise<void> {
  const isReached = async () =>
    (await stage.json<Record<string, unknown>>("GET", pathOf(log)))[name] === wanted || undefined;
  await until(`${wanted} ${name} jobs`, isReached, { timeoutMs: patienceMs, everyMs: 500 });
}

const createQueues: Step = async (stage) => {
  await stage.produce([{ records: oneRecord }]);
  await inParallel({ count: otherCount, atOnce: 64 }, async (at) =>
    stage.http("PUT", `/logs/default/queues/${nameOf(at, 249)}`, { body: {} }),
  );
};

const listQueues: Step = async (stage) => {
  let found = 0;
  for (let after: string | null = ""; after !== null;) {
    const path: string = `/logs/default/queues${after && `?after=${encodeURIComponent(after)}`}`;
    const page = await stage.json<{ queues: unknown[]; next: string | null }>("GET", path);
    [found, after] = [found + page.queues.length, page.next];
  }
  expectCount("queues", { found, wanted: otherCount });
};

const wakeWorkers: Step = async (stage) => {
  await fill(stage, "idle", 0);
  const calls = times(workerCountMax, async (at) => take(stage, "idle", 1, nameOf(at, 200)));
  await Promise.all([...calls, pause(2000).then(async () => fill(stage, "idle", settleMax))]);
};

const fillBusy: Step = async (stage) => fill(stage, "busy", 2 * settleMax);

const killJobs: Step = async (stage) => {
  await fill(stage, "failing", deadCount);
  for (let count = 0; count < deadCount; count += settleMax) {
    const leases = await take(stage, "failing", settleMax);
    const error = "e".repeat(300);
    await settle(stage, "failing", {
      failed: leases.map((lease) => ({ lease, error, giveUp: true })),
    });
  }
};

const retryDead: Step = async (stage) => {
  const path = `${pathOf("failing")}/dead/retry`;
  const { count } = await stage.json<{ count: number }>("POST", path, { body: {} });
  expectCount("retried jobs", { found: count, wanted: deadCount });
};

const delayJobs: Step = async (stage) => {
  // The jobs must all be parked before they are due, which takes longer on a busy machine.
  const delayMs = 30_000 + 6000 * Math.max(...loadavg());
  const runAt = new Date(Date.now() + delayMs).toISOString();
  await fill(stage, "late", delayedCount, { [delayHeaders.runAt]: runAt });
  await untilCount(stage, "late", "delayed", delayedCount);
};

const becomeDue: Step = async (stage) => {
  await untilCount(stage, "late", "waiting", delayedCount);
  await take(stage, "late", takeMax);
};

export const queueLimits: LimitGroup = {
  flags: [],
  limits: [
    { name: "jobs: 1000 workers that wait", run: wakeWorkers },
    {
      name: "jobs: take 1000",
      needs: [fillBusy],
      run: async (stage) => take(stage, "busy", takeMax),
    },
    {
      name: "jobs: settle 10 000",
      needs: [fillBusy],
      run: async (stage) => settle(stage, "busy", { done: await take(stage, "busy", settleMax) }),
    },
    { name: "jobs: 100 000 fail", run: killJobs },
    { name: "jobs: retry 100 000 dead ones", needs: [killJobs], run: retryDead },
    { name: "jobs: 500 000 are delayed", run: delayJobs },
    { name: "jobs: 500 000 in a checkpoint", needs: [delayJobs], run: checkpoint },
    { name: "jobs: 500 000 become due at once", needs: [delayJobs], run: becomeDue },
    {
      name: "jobs: 500 000 at an election",
      needs: [delayJobs, becomeDue],
      run: async (stage) => {
        await elect(stage);
        await untilCount(stage, "late", "delayed", 0);
      },
    },
    { name: "10 000 queues: create", run: createQueues },
    { name: "10 000 queues: list", needs: [createQueues], run: listQueues },
    {
      name: "10 000 queues: metrics",
      needs: [createQueues],
      run: async (stage) => stage.http("GET", "/metrics"),
    },
    {
      name: "10 000 queues: append to their log",
      needs: [createQueues],
      run: async (stage) => stage.produce([{ records: oneRecord }]),
    },
    { name: "10 000 queues: election", needs: [createQueues], run: elect },
  ],
};
