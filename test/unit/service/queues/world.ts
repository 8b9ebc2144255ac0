/** A queue in a simulated cluster, which tests use through the leader's service. */
import { expect, onTestFinished } from "vitest";

import type { NodeCore } from "../../../../src/agent/node-core.ts";
import type * as api from "../../../../src/common/api/queues/queues.ts";
import type { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { Queues } from "../../../../src/service/queues/queues.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

export const named = { log: "mails", name: "senders" };
export const hourMs = 3_600_000;

/** A job: its key or null, and its headers. */
export type Job = string | null | readonly [string | null, Record<string, string>];

export const delayed = (key: string | null, ms: number): Job => [
  key,
  { "proglog-delay-ms": String(ms) },
];

export async function start(settings: api.PutQueueRequest["settings"] = {}, nodes = 1) {
  const cluster = await TestCluster.start({ nodes, seed: 1 });
  onTestFinished(async () => cluster.close());
  let own: Queues | undefined;
  const core = (): NodeCore => {
    const life = cluster.leader()?.life;
    if (life === undefined) throw new Error("a node leads");
    return life.core;
  };
  const queues = (): Queues => own ?? core().queues;
  const run = async <T>(call: Promise<T>): Promise<T> => {
    let isOver = false;
    const ending = call.finally(() => (isOver = true));
    ending.catch(() => undefined);
    await cluster.until(() => isOver, { timeoutMs: 2 * hourMs });
    return ending;
  };
  const takeAll = async (worker: string, more: Partial<api.TakeRequest> = {}) =>
    run(queues().take({ ...named, worker, max: 10, ...more }));
  const world = {
    cluster,
    core,
    queues,
    run,
    takeAll,
    /** Takes jobs. Each is `offset/attempt`, and `leases` has its lease. */
    async take(worker = "a", more: Partial<api.TakeRequest> = {}): Promise<string[]> {
      const { jobs } = await takeAll(worker, more);
      for (const { record, lease } of jobs) world.leases[record.offset] = lease;
      return jobs.map(({ record, attempt }) => `${record.offset}/${attempt}`);
    },
    leases: [] as string[],
    lease: (offset: number): string => world.leases[offset] ?? "",
    async settle(what: Partial<api.SettleRequest>, worker = "a") {
      return (await run(queues().settle({ ...named, worker, ...what }))).lost;
    },
    done: async (...offsets: number[]) => world.settle({ done: offsets.map(world.lease) }),
    fail: async (offset: number, failure: Partial<api.Failure> = {}) =>
      world.settle({ failed: [{ lease: world.lease(offset), ...failure }] }),
    async add(...jobs: Job[]) {
      const records = jobs.map((job) => {
        const [key, headers] = typeof job === "string" || job === null ? [job] : job;
        return {
          value: Buffer.from("x"),
          ...(key !== null && { key }),
          ...(headers && { headers }),
        };
      });
      await run(
        core()
          .logs.records(1)
          .produce({ records: encodeRecords(records) }),
      );
    },
    status: async () => run(queues().status(named)),
    set: async (changed: api.PutQueueRequest["settings"]) =>
      run(queues().put({ ...named, settings: changed })),
    async list(state: "dead" | "delayed", more: Partial<api.ListJobsRequest> = {}) {
      return run(queues().listJobs({ ...named, state, ...more }));
    },
    async change(action: "run" | "drop", state: "dead" | "delayed", more = {}) {
      return (await run(queues().changeJobs({ ...named, state, action, ...more }))).count;
    },
    /** Appends a result that finishes a job. @returns Its offset, or the code of its error. */
    async result(lease: string, sequence = 1) {
      const job = { log: named.log, queue: named.name, lease };
      const records = encodeRecords([{ value: Buffer.from("sent") }]);
      const producing = core().log.produce({ records, job, producer: { id: "p/a", sequence } });
      return run(
        producing.then(
          ({ offset }) => offset,
          (error: unknown) => (error as ProglogError).code,
        ),
      );
    },
    /** Replaces the service by one with small limits. */
    limit(aheadMax: number, parkedMax: number, pagesMax?: number) {
      const { replica, logs } = core();
      core().queues.close();
      const clock = cluster.leader()?.life?.process ?? expect.unreachable();
      const parts = { replica, logs, clock, random: { next: () => 0, uuid: () => "" } };
      own = new Queues({
        ...parts,
        logger: { warn: () => undefined, error: () => undefined },
        queueLimits: { aheadMax, parkedMax, pagesMax },
      });
    },
    async newLeader() {
      const old = cluster.leader();
      old?.crash();
      await cluster.until(() => cluster.leader() !== undefined);
      await old?.restart();
    },
  };
  await cluster.client().createLog(named.log);
  await world.set(settings);
  return world;
}
