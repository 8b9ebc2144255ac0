/**
 * The second step of a round (dispatcher.ts): deals the ready jobs to the calls that wait, one job
 * at a time, and leases them. Four rules can keep a job from a call:
 *
 * - The queue's limits allow no more starts (throttle.ts).
 * - A job that the call finishes may unblock a better one.
 * - The job must run alone, or the call's process is reserved for such a job (isolation.ts).
 * - It's the job's last attempt, and this call might never start it (attempts.ts).
 */
import type { Clock } from "../../common/clock.ts";
import type { Queue } from "../../state-machine/queues/table.ts";
import type { Alarm } from "./alarm.ts";
import type { Attempt } from "./attempts.ts";
import { mayLease, needsNewCall, risksOf } from "./attempts.ts";
import type { Backlog } from "./backlog.ts";
import { mustRunAlone } from "./crashes.ts";
import type { Holders } from "./holders.ts";
import type { Isolation } from "./isolation.ts";
import type { Lease, Worker } from "./leases.ts";
import type { NewestOnly } from "./newest-only.ts";
import type { KeyedJob } from "./ready-jobs.ts";
import type { TakeCall, TakeCalls } from "./take-calls.ts";
import type { Throttle } from "./throttle.ts";

export interface JobChoiceParts {
  readonly clock: Clock;
  readonly queue: Queue;
  readonly alarm: Alarm;
  readonly calls: TakeCalls;
  readonly backlog: Pick<Backlog, "first" | "holdsUpBetter">;
  readonly newest: NewestOnly;
  readonly holders: Pick<Holders, "grant">;
  readonly throttle: Throttle;
  readonly isolation: Isolation;
}

/** How often the choice is repeated while a job must run alone. */
const isolationMs = 100;
/**
 * A last attempt may only go to a new call (attempts.ts). If there is none, `count` old calls are
 * ended, so that their workers call again. That is repeated after `againMs`.
 */
const newCall = { count: 16, againMs: 100 };
/** Maximum number of jobs that a round gives out. */
const roundJobsMax = 5000;
/** Maximum number of a call's finished jobs that are compared with each job that it could get. */
const comparedMax = 32;

export class JobChoice {
  readonly #parts: JobChoiceParts;
  /** Jobs that were taken back from an old call, because they have only one attempt. */
  readonly #singleAttemptJobs = new Set<number>();

  constructor(parts: JobChoiceParts) {
    this.#parts = parts;
  }

  /** Leases jobs to the calls that wait, and ends the wait of each call that has got one. */
  deal(): void {
    const { queue, calls, backlog, throttle, isolation, alarm } = this.#parts;
    if (calls.size === 0) return;
    if (!queue.settings.paused) {
      if (isolation.isWaiting) isolation.review(calls.asking());
      const countMax = this.#allowed();
      const { count, served, old } = this.#dealUpTo(countMax);
      if (throttle.isOn) throttle.started(count);
      if (old.length > 0 && count < countMax && backlog.first !== undefined) {
        for (const call of old.slice(-newCall.count)) calls.end(call);
        alarm.in(newCall.againMs);
      }
      for (const call of served) calls.end(call);
      if (count === roundJobsMax) alarm.in(0);
    }
    if (isolation.isWaiting) alarm.in(isolationMs);
  }

  /** How many jobs may start in this round. */
  #allowed(): number {
    const { calls, backlog, throttle } = this.#parts;
    const wanted = Math.min(roundJobsMax, calls.wanted);
    if (wanted === 0 || !throttle.isOn) return wanted;
    return backlog.first === undefined ? 0 : throttle.allow(wanted);
  }

  /** @returns The calls that have got jobs, and those that were too old for one. */
  #dealUpTo(countMax: number): { count: number; served: TakeCall[]; old: TakeCall[] } {
    const { clock, calls, holders } = this.#parts;
    const nowMs = clock.now();
    const served: TakeCall[] = [];
    const old: TakeCall[] = [];
    let count = 0;
    for (const call of calls.turns()) {
      const job = count < countMax ? this.#nextJob(countMax - count) : undefined;
      if (job === undefined) break;
      const next = this.#nextAttemptOf(job.offset);
      if (this.#mayUnblockBetterJob(call, job) || !this.#fitsProcess(call, job, next)) continue;
      const risks = risksOf(call, nowMs);
      const verdict = mayLease(next, risks);
      if (verdict === "only-to-a-new-call") old.push(call);
      if (verdict !== "yes") continue;
      const lease = holders.grant(call.worker, job, next.attempt);
      lease.wasBehindOthers = risks.wasBehindOthers;
      lease.wasCallOld = risks.wasCallOld;
      lease.isUnsent = true;
      count += 1;
      if (call.leases.push(lease) > 1) continue;
      call.grantedMs = nowMs;
      served.push(call);
    }
    return { count, served, old };
  }

  /** The next job to lease. Skips those that must run alone if no worker can run them now. */
  #nextJob(wanted: number): KeyedJob | undefined {
    const { queue, calls, newest, isolation } = this.#parts;
    let asking: Worker[] | undefined;
    for (let job = newest.first(wanted); job; job = newest.first(wanted)) {
      const { attempts = 0 } = queue.jobs.parked(job.offset) ?? {};
      if (!mustRunAlone(queue, job.offset, attempts + 1)) return job;
      asking ??= calls.asking();
      if (asking.some((worker) => isolation.mayStartAlone(worker))) return job;
      isolation.setAside(job, asking);
    }
    return undefined;
  }

  #nextAttemptOf(offset: number): Attempt {
    const { jobs, settings } = this.#parts.queue;
    const { attempts = 0, attemptsMax = settings.attempts, error } = jobs.parked(offset) ?? {};
    return {
      attempt: attempts + 1,
      attemptsMax: this.#singleAttemptJobs.has(offset) ? 1 : attemptsMax,
      error,
    };
  }

  /** True if a call should wait for the commit of the jobs that it finishes. */
  #mayUnblockBetterJob({ worker, request: { done = [] } }: TakeCall, job: KeyedJob): boolean {
    return done.slice(0, comparedMax).some((text) => {
      const lease = worker.leases.get(text);
      return lease?.settling !== undefined && this.#parts.backlog.holdsUpBetter(lease, job);
    });
  }

  #fitsProcess({ worker }: TakeCall, { offset }: KeyedJob, { attempt }: Attempt): boolean {
    const { queue, isolation, alarm } = this.#parts;
    const isAlone = mustRunAlone(queue, offset, attempt);
    const fits = isAlone ? isolation.mayStartAlone(worker) : isolation.mayStart(worker);
    if (!fits) alarm.in(isolationMs);
    return fits;
  }

  /**
   * Checks a lease again, now that its record has been read. If that shows a single attempt, an old
   * call must give the job back.
   */
  maySend(lease: Lease): boolean {
    if (!needsNewCall(lease)) return true;
    this.#singleAttemptJobs.add(lease.offset);
    return false;
  }

  /** Call this when the table has changed a job. With undefined, a trim has skipped some. */
  jobChanged(offset: number | undefined): void {
    if (offset === undefined) this.#singleAttemptJobs.clear();
    else this.#singleAttemptJobs.delete(offset);
  }
}
