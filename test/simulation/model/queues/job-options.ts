/**
 * Adds jobs with options of their own. It checks that an id has one job at a time and is then free
 * again, and that no job starts before a more urgent one that was ready, nor before one
 * of a tenant with fewer running jobs.
 */
import type { AddedJob } from "../../../../src/client/core/queues/job-producer.ts";
import { priorities } from "../../../../src/common/api/queues/queues.ts";
import { hashOf, keyIdOf } from "../../../../src/service/queues/job-keys.ts";
import { isRefused } from "../call.ts";
import type { Call } from "../call.ts";
import type { Scene } from "../feature.ts";
import type { TrueRecord } from "../ledger.ts";
import type { Program } from "../program.ts";
import type { Grant } from "./grant-ledger.ts";
import type { QueuePlan } from "./plan.ts";
import { isEnd } from "./queue-ledger.ts";
import type { TrueQueue } from "./queue-ledger.ts";
import type { Runs } from "./runs.ts";
import { tenantIn } from "./tenants.ts";
import type { WorkerParts } from "./workers.ts";

type QueueRef = Pick<WorkerParts, "handle" | "queue">;

interface Added extends QueueRef {
  readonly job: {
    readonly data: string;
    readonly key: string | undefined;
    readonly unique: unknown;
  };
  readonly nth: number;
  readonly call: Call<AddedJob[]>;
}

export class JobOptions {
  readonly #scene: Scene;
  readonly #runs: Runs;
  readonly #plan: QueuePlan;
  readonly #added: Added[] = [];

  constructor(scene: Scene, runs: Runs, plan: QueuePlan) {
    this.#scene = scene;
    this.#runs = runs;
    this.#plan = plan;
  }

  async add(program: Program, place: QueueRef, anyKey: () => string): Promise<void> {
    const { random } = program;
    const unique = random.pick([false, false, true, true, "waiting"] as const);
    const jobs = Array.from({ length: random.pick([1, 2, 4]) }, (_, nth) => {
      const data = `job${this.#added.length + nth}`;
      const key = random.chance(0.7) ? anyKey() : undefined;
      const rules = {
        priority: random.pick(priorities),
        ...random.pick([{}, { attempts: 1 }, { attempts: 2 }]),
      };
      const delay = random.chance(this.#plan.delayRate) && { delayMs: random.pick([30, 1000]) };
      this.#runs.rules.set(data, rules);
      if (delay) this.#runs.delays.set(data, delay);
      return { data, key, unique: key !== undefined && unique, ...rules, ...delay };
    });
    this.#scene.writes.expect(jobs.map(({ data }) => data));
    const what = `add of ${JSON.stringify(jobs)} to ${place.queue.name} of ${String(place.handle)}`;
    const call = program.begin(what, place.queue.addBatch(jobs));
    this.#added.push(...jobs.map((job, nth) => ({ ...place, job, nth, call })));
    await call.ended;
  }

  judge(): void {
    const { ledger } = this.#scene;
    for (const added of this.#added) this.#judgeAdded(added);
    // A cancellation keeps its jobs from starting, even if it's never applied.
    if ((this.#plan.controls ?? this.#plan.chainRate) !== undefined) return;
    for (const queue of ledger.queues.all.values())
      for (const grant of ledger.grants.answered(queue)) this.#judgeGrant(queue, grant);
  }

  #judgeAdded({ handle, queue: { name }, job, nth, call }: Added): void {
    const { ledger, world } = this.#scene;
    const [copy, second] = ledger.byValue.get(job.data) ?? [];
    const answer = call.answer?.value[nth];
    const violate = (promise: string, what: string): never =>
      world.violate(promise, `${JSON.stringify(job)} ${what}`);
    if (second !== undefined) violate("duplicate", "was added twice");
    if (copy !== undefined && (isRefused(call) || answer?.duplicate === true))
      violate("rejected-applied", "was added");
    if (answer?.duplicate === false && answer.offset !== copy?.offset)
      violate("lost", `was acknowledged at ${answer.offset}`);
    const [queue, other] = [...ledger.queues.all.values()].filter(
      (one) => one.name === name && handle.mayUse(one.log),
    );
    if (queue === undefined || other !== undefined) return;
    const { records } = queue.log;
    if (answer?.duplicate === true) {
      world.count("ids-taken");
      const ends = endsBetween(queue, answer.offset, { from: call.beganAt, to: call.endedAt });
      if (records[answer.offset]?.key !== job.key || !ends.includes(false))
        violate("job-id", `was refused because of job ${answer.offset}`);
    }
    if (copy === undefined || job.unique !== true) return;
    const before = records.slice(0, copy.offset).findLast(({ key }) => key === job.key);
    if (before === undefined || this.#runs.dueMs(before) === Infinity) return;
    world.count("ids-reused");
    if (!endsBetween(queue, before.offset, { from: call.beganAt, to: copy.at }).includes(true))
      violate("job-id", `was added beside job ${before.offset}`);
  }

  #judgeGrant(queue: TrueQueue, grant: Grant): void {
    const { offset, at, nth, heldHashes, running, limits } = grant;
    const { ledger, world } = this.#scene;
    const job = queue.log.records[offset];
    if (job === undefined || heldHashes === undefined) return;
    const earlier = [...ledger.grants.all.values()]
      .slice(0, nth)
      .filter((one) => one.queue === queue.id);
    const hashOfJob = ({ key }: TrueRecord): number =>
      key === undefined ? 0 : hashOf(keyIdOf({ key }));
    const open = queue.log.records.filter((one) =>
      endsBetween(queue, one.offset, { from: at, to: at }).includes(false),
    );
    const hasFreeKey = (one: TrueRecord): boolean =>
      !heldHashes.includes(hashOfJob(one)) &&
      open.every((other) => other === one || other.at > at || hashOfJob(other) !== hashOfJob(one));
    const tenantOf = (one: TrueRecord | undefined) => tenantIn(grant, one);
    const runningCount = (one: TrueRecord): number =>
      running?.filter((other) => tenantOf(queue.log.records[other]) === tenantOf(one)).length ?? 0;
    const mayBeLimited = (one: TrueRecord): boolean =>
      (limits.tenantActiveMax > 0 &&
        (running === undefined || runningCount(one) >= limits.tenantActiveMax)) ||
      (limits.tenantIntervalMs > 0 &&
        earlier.some((other) => tenantOf(queue.log.records[other.offset]) === tenantOf(one)));
    // Beyond its bounds, a leader doesn't look for further tenants.
    const isBounded = (world.plan.limits.queues?.aheadMax ?? Infinity) < 1000;
    const hasTenants = limits.tenantSeparator !== null;
    // The leader has certainly seen the records up to the job's own entry.
    const ready = open
      .filter((one) => one.index <= job.index && !this.#runs.delays.has(one.value))
      .filter((one) => (one.key === undefined || hasFreeKey(one)) && !mayBeLimited(one))
      .filter((one) => queue.eventsOf(one.offset).every((event) => event.at > at))
      .filter((one) => one !== job && earlier.every((other) => other.offset !== one.offset));
    const rankOf = (one: TrueRecord): number => (limits.priorities ? this.#runs.rankOf(one) : 0);
    const violate = (promise: string, other: TrueRecord | undefined): void => {
      if (other === undefined) return;
      const what = `job ${offset} of ${String(queue)} passes job ${other.offset} at step ${at}`;
      world.violate(promise, what);
    };
    world.count(hasTenants ? "grants-by-tenant" : "grants-by-priority");
    if (!hasTenants || !isBounded)
      violate(
        "job-priority",
        ready.find((one) => rankOf(one) < rankOf(job)),
      );
    const older = ready.filter((one) => one.offset < offset && rankOf(one) === rankOf(job));
    const isFairer = (one: TrueRecord): boolean =>
      tenantOf(one) === tenantOf(job) || runningCount(one) < runningCount(job);
    if (hasTenants) violate("tenant-fairness", older.find(isFairer));
  }
}

/** For each state that a job had between two steps: whether it had ended. */
function endsBetween(
  queue: TrueQueue,
  offset: number,
  { from, to }: { readonly from: number; readonly to: number },
): boolean[] {
  if (offset < queue.from) return [true];
  const events = queue.eventsOf(offset);
  const during = events.filter(({ at }) => from <= at && at <= to);
  return [events.findLast(({ at }) => at < from), ...during].map(isEnd);
}
