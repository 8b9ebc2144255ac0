/**
 * Collects the data for job events on the leader: the job's key, its times and its worker. They go
 * into the entry that ends an attempt, from which the state machine builds the event
 * (state-machine/queues/events.ts).
 *
 * Invariant: no entry gets the key of a finished job, whose erasure may be past its wipe.
 * Tested in `test/unit/service/queues/events.test.ts`: "an erased job leaves no key behind
 * (events on: %s)".
 */
import { jobErrorBytesMax } from "../../common/api/queues/job-error.ts";
import { eventLogFor } from "../../state-machine/queues/events.ts";
import type { EventsFault } from "../../state-machine/queues/events.ts";
import type { AttemptFacts, JobStep, WithFacts } from "../../state-machine/queues/table.ts";
import type { ParkedJob } from "../../storage/checkpoint/rows.ts";
import type { BacklogParts } from "./backlog.ts";
import { readRules } from "./leased-records.ts";
import type { Lease, ReadJob } from "./leases.ts";

export interface EventFactsParts extends Pick<
  BacklogParts,
  "replica" | "reader" | "clock" | "queue" | "change"
> {
  /** By the offset of their job. */
  readonly leases: ReadonlyMap<number, Lease>;
}

/**
 * Maximum number of jobs in a change with events, which includes their keys. Keys can be long.
 * Several changes can still share an entry.
 */
export const eventJobsMax = 50;
/** Limits the key in a job's step, because an append's conditions may total only 64 KiB. */
const stepKeyBytesMax = 32 * 1024;
/** About the size of an event without its key and its error. */
const eventBytes = 256;
const readJobsMax = 10_000;

export class EventFacts {
  /** The number of events that were left out in this term, because disks were full. */
  droppedCount = 0;
  readonly #parts: EventFactsParts;
  /** Jobs with a lease of an earlier term, which an append is about to finish. */
  readonly #read = new Map<number, ReadJob>();

  constructor(parts: EventFactsParts) {
    this.#parts = parts;
  }

  get isOn(): boolean {
    return typeof this.#parts.queue.settings.events === "string";
  }

  /** Why events can't be written to the queue's event log, if they can't. */
  get fault(): EventsFault | undefined {
    const { replica, queue } = this.#parts;
    const { events } = queue.settings;
    if (typeof events !== "string") return undefined;
    const log = eventLogFor(replica.state.logTable, queue.log, events);
    return typeof log === "number" ? undefined : log;
  }

  /** The weight in an entry of a change that ends these leases. Without events, each weighs 1. */
  weightOf(leases: readonly ReadJob[]): number {
    if (!this.isOn) return leases.length;
    const keyBytes = leases.reduce((sum, { origin }) => sum + (origin?.key?.length ?? 0), 0);
    return leases.length + Math.floor(keyBytes / eventBytes);
  }

  /**
   * The event data for a change that ends these leases. Undefined if they get no events.
   *
   * @param postponed Only if the attempts have failed: those that don't count.
   */
  ofLeases(leases: readonly Lease[], postponed?: ReadonlySet<Lease>): WithFacts | undefined {
    if (!this.#reserve(leases, postponed !== undefined)) return undefined;
    const { state } = this.#parts.replica;
    const all = leases.map((lease) => {
      if (state.queues.faultOf(lease) === "job-finished") return null;
      const facts = this.#factsOf(lease, lease);
      const isPostponed = postponed?.has(lease) === true;
      return isPostponed ? { ...facts, isPostponed } : facts;
    });
    return withShared(all);
  }

  /**
   * Parks jobs that are dead without having run. It records a failed first attempt for each,
   * because parking alone writes no event.
   */
  async failUntried(dead: readonly ParkedJob[]): Promise<void> {
    const { queue, change } = this.#parts;
    for (let at = 0; at < dead.length; at += eventJobsMax) {
      const read = dead.slice(at, at + eventJobsMax).map((job) => ({ offset: job.offset, job }));
      await readRules(this.#parts, read);
      // A job may have been erased meanwhile, or parked and retried.
      const open = read.filter(({ offset }) => queue.jobs.isOpen(offset));
      if (open.length === 0) continue;
      const jobs = open.map(({ job }) => [1, job] as const);
      const facts =
        this.#reserve(open, true) && withShared(open.map((one) => this.#factsOf(one, undefined)));
      await change({ type: "fail", queue: queue.queue, jobs, ...facts }, this.weightOf(open));
    }
  }

  /** Reserves disk space for these jobs' events. @returns False if they get no events. */
  #reserve(jobs: readonly ReadJob[], haveErrors: boolean): boolean {
    if (!this.isOn) return false;
    const errorBytes = haveErrors ? jobs.length * jobErrorBytesMax : 0;
    const fits = this.#parts.replica.disk.borrow(this.weightOf(jobs) * eventBytes + errorBytes);
    if (!fits) this.droppedCount += jobs.length;
    return fits;
  }

  /** The step of an append that finishes a job, with what its event needs. */
  ofStep(step: JobStep, text: string): JobStep {
    if (!this.isOn) return step;
    const lease = this.#parts.leases.get(step.offset);
    const job = lease?.origin === undefined ? this.#read.get(step.offset) : lease;
    const facts = this.#factsOf(job, lease?.text === text ? lease : undefined);
    const fits = Buffer.byteLength(JSON.stringify(facts.key ?? "")) <= stepKeyBytesMax;
    return { ...step, facts: fits ? facts : { ...facts, key: null } };
  }

  /** True if `ofStep` needs `read` first. */
  isUnread(offset: number): boolean {
    if (!this.isOn || this.#read.has(offset)) return false;
    return this.#parts.leases.get(offset)?.origin === undefined;
  }

  /** Reads and caches a job's key and timestamp for `ofStep`. Never rejects. */
  async read(offset: number): Promise<void> {
    const job: ReadJob = { offset };
    await readRules(this.#parts, [job]);
    const [oldest = 0] = this.#read.keys();
    if (this.#read.size >= readJobsMax) this.#read.delete(oldest);
    this.#read.set(offset, job);
  }

  jobChanged(offset: number): void {
    if (this.#read.size > 0) this.#read.delete(offset);
  }

  #factsOf(job: ReadJob | undefined, lease: Lease | undefined): AttemptFacts {
    return {
      key: job?.origin === undefined ? null : job.origin.key,
      addedAtMs: job?.origin?.addedAtMs,
      startedAtMs: lease?.startedAtMs,
      worker: lease && this.#parts.queue.workers.get(lease.worker.id)?.name,
    };
  }
}

/**
 * Factors out the fields that all jobs share. Jobs that end together were usually leased together.
 */
function withShared(all: readonly (AttemptFacts | null)[]): WithFacts {
  const common = <Name extends keyof AttemptFacts>(name: Name): AttemptFacts[Name] | undefined =>
    all.every((one) => one?.[name] === all[0]?.[name]) ? all[0]?.[name] : undefined;
  const shared = {
    addedAtMs: common("addedAtMs"),
    startedAtMs: common("startedAtMs"),
    worker: common("worker"),
  };
  const ownOf = (one: AttemptFacts): AttemptFacts => ({
    key: one.key,
    addedAtMs: shared.addedAtMs === undefined ? one.addedAtMs : undefined,
    startedAtMs: shared.startedAtMs === undefined ? one.startedAtMs : undefined,
    worker: shared.worker === undefined ? one.worker : undefined,
    isPostponed: one.isPostponed,
  });
  return { shared, facts: all.map((one) => one && ownOf(one)) };
}
