/**
 * The unfinished jobs of one queue, as its leader sees them in one term. It follows the queue's
 * table, reads the log ahead, parks the jobs that can't run now, and knows when they are due.
 *
 * Open jobs are only read while workers need some, and at most `aheadMax` are kept in memory.
 *
 * Invariant: of the jobs of a key that were never delayed, none is in the lines before all earlier
 * ones are. Such jobs are read in order, parked in order, and loaded before any job starts.
 */
import type { Clock } from "../../common/clock.js";
import { pageOf } from "../../machine/queues/job-pages.js";
import type { Queue, QueueChange } from "../../machine/queues/queue-table.js";
import type { Replica } from "../../replica/replica.js";
import type { ParkedJob } from "../../storage/checkpoint/rows.js";
import { Heap } from "./heap.js";
import { jobOf, readRecords, recordsAt } from "./job-records.js";
import { Lines } from "./lines.js";

export interface BacklogLimits {
  /** Maximum number of open jobs that the leader keeps in memory for a queue. */
  readonly aheadMax: number;
  /** Maximum number of parked jobs in the cluster. Only failed jobs are parked beyond it. */
  readonly parkedMax: number;
}

export interface BacklogParts {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly limits: BacklogLimits;
  readonly queue: Queue;
  /** False if the job is held, or can't be given out for another reason. */
  readonly isFree: (job: ParkedJob) => boolean;
  /** Called when jobs may have become ready. */
  readonly onChange: () => void;
  /** Proposes a change. Rejects once the term is over. @returns How many jobs have changed. */
  readonly change: (change: QueueChange, weight: number) => Promise<number>;
}

/** Maximum number of jobs in one change. */
export const changeJobsMax = 1000;
/** Maximum number of jobs that are sorted in during one turn of the event loop. */
const turnJobsMax = 5000;

export class Backlog {
  readonly lines: Lines;
  /** True while the cluster has too many parked jobs for this queue to read on. */
  isStalled = false;
  readonly #parts: BacklogParts;
  /** Resolves when all parked jobs are known. */
  readonly #loaded: Promise<void>;
  #isLoaded = false;
  /** False if nothing has happened since `#crowded` has found no job. */
  #mayBeCrowded = true;
  /** All open jobs below this offset are in the lines. */
  #next = 0;
  /** No open job below this offset has to be parked for its delay. */
  #scanned = 0;
  /** The open jobs in the lines, by rising offset. */
  readonly #open = new Set<number>();
  /** Retries that are in the lines, but aren't due. */
  readonly #early = new Set<number>();
  /** For each job that entries are about to change: how many. */
  readonly #changing = new Map<number, number>();
  /** For each page, the delayed job that is due first. It may have been cancelled since. */
  readonly #earliest = new Map<number, ParkedJob>();
  /** The jobs of `#early` and `#earliest`. */
  readonly #delayed: Heap<ParkedJob>;
  readonly #dead: Heap<ParkedJob>;
  #reading: Promise<void> | undefined;
  #scanning: Promise<void> | undefined;

  constructor(parts: BacklogParts) {
    this.#parts = parts;
    const { jobs } = parts.queue;
    const isCurrent = (job: ParkedJob): boolean => jobs.parked(job.offset) === job;
    const isAwaited = (job: ParkedJob): boolean => {
      if (job.state === "retry") return isCurrent(job);
      const page = pageOf(job.offset);
      if (!jobs.hasPage(page)) this.#earliest.delete(page);
      return this.#earliest.get(page) === job;
    };
    this.#delayed = new Heap(({ atMs }) => atMs, isAwaited);
    this.#dead = new Heap(({ atMs }) => atMs, isCurrent);
    this.lines = new Lines(
      (job) => !this.#early.has(job.offset) && !this.#changing.has(job.offset) && parts.isFree(job),
    );
    this.#loaded = this.#load();
  }

  async #load(): Promise<void> {
    const { queue, onChange } = this.#parts;
    await Promise.resolve();
    for await (const jobs of this.parkedFrom(0)) for (const { offset } of jobs) this.follow(offset);
    this.#isLoaded = true;
    if (queue.jobs.parkedCount > 0) onChange();
  }

  /** The parked jobs, a page at a time. It lets other work run in between. */
  async *parkedFrom(from: number): AsyncGenerator<readonly ParkedJob[], void> {
    let count = 0;
    for (const jobs of this.#parts.queue.jobs.parkedFrom(from)) {
      yield jobs;
      count += jobs.length + 1;
      if (count < turnJobsMax) continue;
      count = 0;
      await new Promise<void>((resolve) => this.#parts.clock.defer(resolve));
    }
  }

  /** Call this when the table has changed a job that isn't open afterwards. */
  follow(offset: number): void {
    const job = this.#parts.queue.jobs.parked(offset);
    const isEarly = job?.state !== "waiting" && (job?.atMs ?? 0) > this.#parts.clock.wallNow();
    this.#open.delete(offset);
    this.#early.delete(offset);
    this.#mayBeCrowded ||= job?.state === "retry";
    if (job?.state === "dead") this.#dead.push(job);
    else if (job !== undefined && isEarly) this.#await(job);
    const isInLine =
      job !== undefined && job.state !== "dead" && (job.state === "retry" || !isEarly);
    if (isInLine) this.lines.put(job);
    else this.lines.remove(offset);
  }

  #await(job: ParkedJob): void {
    const page = pageOf(job.offset);
    if (job.state === "retry") this.#early.add(job.offset);
    else if ((this.#earliest.get(page)?.atMs ?? Infinity) <= job.atMs) return;
    else this.#earliest.set(page, job);
    this.#delayed.push(job);
  }

  /** Call this when a trim has skipped jobs. */
  trimmed(startOffset: number): void {
    for (const offset of this.lines.jobs.keys()) if (offset < startOffset) this.follow(offset);
  }

  /** Puts jobs that are due into the lines. @returns When the next job is due or is dropped. */
  wake(): number {
    const { clock, queue } = this.#parts;
    const nowMs = clock.wallNow();
    for (let count = 0; count < turnJobsMax; count += 1) {
      const job = this.#delayed.peek();
      if (job === undefined || job.atMs > nowMs) break;
      this.#delayed.pop();
      if (job.state !== "retry") count += this.#wakePage(pageOf(job.offset), nowMs);
      else if (this.#early.delete(job.offset)) this.lines.offer(job.offset);
    }
    const dropAtMs = (): number => (this.#dead.peek()?.atMs ?? Infinity) + queue.settings.deadMs;
    const old: number[] = [];
    while (old.length < changeJobsMax && dropAtMs() <= nowMs) {
      old.push(this.#dead.peek()?.offset ?? 0);
      this.#dead.pop();
    }
    if (old.length > 0) void this.#dropOld(old);
    return Math.min(this.#delayed.peek()?.atMs ?? Infinity, dropAtMs());
  }

  /** @returns The number of jobs that it has looked at. */
  #wakePage(page: number, nowMs: number): number {
    const jobs = this.#parts.queue.jobs.parkedIn(page);
    this.#earliest.delete(page);
    for (const job of jobs) {
      if (job.state !== "delayed" || this.lines.jobs.has(job.offset)) continue;
      if (job.atMs > nowMs) this.#await(job);
      else this.lines.put(job);
    }
    return jobs.length;
  }

  /** Jobs that are still dead afterwards are tried again a second later. */
  async #dropOld(all: readonly number[]): Promise<void> {
    const { clock, queue, onChange } = this.#parts;
    const offsets = all.filter((offset) => !this.#changing.has(offset));
    await this.changeParked("drop", true, offsets).catch(() => undefined);
    const left = all.filter((offset) => queue.jobs.parked(offset)?.state === "dead");
    if (left.length === 0) return;
    clock.setTimer(1000, () => {
      for (const offset of left) if (!queue.jobs.isOpen(offset)) this.follow(offset);
      onChange();
    });
  }

  /** True for a job that is parked until a time in the future. */
  isDelayed(job: ParkedJob): boolean {
    const isTimed = job.state === "delayed" || job.state === "retry";
    return isTimed && (this.#early.has(job.offset) || !this.lines.jobs.has(job.offset));
  }

  /** Runs or drops parked jobs. They don't start meanwhile. @returns How many have changed. */
  async changeParked(
    type: "run" | "drop",
    isDead: boolean,
    offsets: readonly number[],
  ): Promise<number> {
    const { queue, change } = this.#parts;
    if (offsets.length === 0) return 0;
    const free = this.keep(offsets);
    return change({ type, queue: queue.queue, isDead, offsets }, offsets.length).finally(free);
  }

  /** Keeps jobs from starting, until the returned function is called. */
  keep(offsets: readonly number[]): () => void {
    const count = (offset: number): number => this.#changing.get(offset) ?? 0;
    for (const offset of offsets) this.#changing.set(offset, count(offset) + 1);
    return () => {
      for (const offset of offsets) {
        if (count(offset) > 1) this.#changing.set(offset, count(offset) - 1);
        else if (this.#changing.delete(offset)) this.lines.offer(offset);
      }
      this.#parts.onChange();
    };
  }

  /** The job to start next. If there is none, `read` may find one. */
  get first(): ParkedJob | undefined {
    const job = this.#isLoaded ? this.lines.first : undefined;
    if (job?.state === "delayed" && this.#isWaking(job.atMs)) return undefined;
    // A parked job may have earlier jobs of its key that aren't read yet.
    const isAhead = job !== undefined && job.offset > this.#unread;
    return isAhead && !this.#isFull && !this.isStalled ? undefined : job;
  }

  /** True if `wake` has left jobs for its next turn that were due by this time. */
  #isWaking(byMs: number): boolean {
    return (this.#delayed.peek()?.atMs ?? Infinity) <= Math.min(byMs, this.#parts.clock.wallNow());
  }

  /** Reading starts again only when it's worth it. */
  get #isFull(): boolean {
    return this.#open.size > 0.9 * this.#parts.limits.aheadMax;
  }

  /** The read that is under way. */
  get reading(): Promise<void> | undefined {
    return this.#isLoaded ? this.#reading : this.#loaded;
  }

  /** The first open job that isn't in the lines. */
  get #unread(): number {
    this.#next = this.#parts.queue.jobs.nextOpen(this.#next);
    return this.#next;
  }

  /** Reads further jobs, unless that is under way. @returns undefined if there are none to read. */
  read(): Promise<void> | undefined {
    const { replica, queue } = this.#parts;
    if (this.reading !== undefined) return this.reading;
    this.isStalled = false;
    if (this.#unread >= replica.logs.stateOf(queue.log).endOffset) return undefined;
    const crowded = this.#crowded();
    if (this.#isFull && crowded.length === 0) return undefined;
    this.#reading = this.#read(crowded).finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  /**
   * Open jobs to park, because they would keep others from being read, or the floor from rising.
   * They are the first open jobs of their keys.
   */
  #crowded(): ParkedJob[] {
    const { aheadMax } = this.#parts.limits;
    const isFull = this.#isFull;
    const crowded: ParkedJob[] = [];
    if (!isFull && this.#next - this.#parts.queue.jobs.floor <= 4 * aheadMax) return crowded;
    if (isFull && !this.#mayBeCrowded) return crowded;
    for (const offset of this.#open) {
      const job = this.lines.jobs.get(offset);
      const isOld = offset < this.#next - 2 * aheadMax;
      if (crowded.length >= changeJobsMax || (!isFull && !isOld)) break;
      if (job !== undefined && (isOld || this.lines.isHeldUp(job))) crowded.push(job);
    }
    if (isFull) this.#mayBeCrowded = crowded.length > 0;
    return crowded;
  }

  async #read(crowded: readonly ParkedJob[]): Promise<void> {
    const { replica, queue, limits, clock } = this.#parts;
    this.isStalled = (!(await this.#park(crowded)) && this.#isFull) || this.#isOverShare;
    if (this.#isFull || this.isStalled) return;
    const wanted = (from: number): number => queue.jobs.nextOpen(Math.max(from, this.#next));
    for await (const records of readRecords(replica, queue.log, wanted)) {
      const jobs = records.map((record) => jobOf(record, clock.wallNow()));
      await this.#park(jobs.filter(({ state }) => state !== "waiting"));
      for (const job of jobs.filter(({ offset }) => queue.jobs.isOpen(offset))) {
        this.isStalled ||= job.state !== "waiting";
        if (job.state !== "waiting" || this.#open.size >= limits.aheadMax) return;
        this.#open.add(job.offset);
        this.lines.put(job);
        this.#next = job.offset + 1;
        this.#mayBeCrowded = true;
      }
      if (jobs.length > 0) return;
    }
  }

  /** A failed job is always parked, so a queue with more than its share must start no new ones. */
  get #isOverShare(): boolean {
    const { replica, queue, limits } = this.#parts;
    if (replica.queues.parkedCount <= limits.parkedMax) return false;
    return queue.jobs.parkedCount * replica.queues.all().length > limits.parkedMax;
  }

  /** Parks as many of the jobs as the cluster has room for. @returns False if some are left. */
  async #park(jobs: readonly ParkedJob[]): Promise<boolean> {
    const { replica, queue, limits, change } = this.#parts;
    const fitting = jobs.slice(0, Math.max(0, limits.parkedMax - replica.queues.parkedCount));
    if (fitting.length > 0)
      await change({ type: "park", queue: queue.queue, jobs: fitting }, fitting.length);
    return fitting.length === jobs.length;
  }

  /** Parks the delayed jobs up to the log's present end, so that they can be counted and listed. */
  async scan(): Promise<void> {
    const { replica, queue } = this.#parts;
    const { endOffset = 0 } = replica.logs.has(queue.log) ? replica.logs.stateOf(queue.log) : {};
    await this.#loaded;
    while (queue.jobs.nextOpen(Math.max(this.#scanned, this.#next)) < endOffset) {
      this.#scanning ??= this.#scanTo(endOffset).finally(() => {
        this.#scanning = undefined;
      });
      await this.#scanning;
      if (replica.queues.parkedCount >= this.#parts.limits.parkedMax) return;
    }
  }

  async #scanTo(endOffset: number): Promise<void> {
    const { replica, queue, clock } = this.#parts;
    const wanted = (from: number): number =>
      from < endOffset ? queue.jobs.nextOpen(Math.max(from, this.#scanned, this.#next)) : Infinity;
    for await (const records of readRecords(replica, queue.log, wanted)) {
      const jobs = records.map((record) => jobOf(record, clock.wallNow()));
      const unread = jobs.filter(
        ({ state, offset }) => state !== "waiting" && offset >= this.#next,
      );
      if (!(await this.#park(unread))) return;
      this.#scanned = Math.max(this.#scanned, (jobs.at(-1)?.offset ?? -1) + 1);
    }
    this.#scanned = Math.max(this.#scanned, endOffset);
  }

  /** The number of parked jobs that are due. */
  get dueCount(): number {
    return this.lines.jobs.size - this.#open.size - this.#early.size;
  }

  /** When the first job that isn't in the lines became due; Infinity if there is none. */
  async unreadAtMs(): Promise<number> {
    const { replica, queue, clock } = this.#parts;
    for await (const [record] of recordsAt(replica, queue.log, [this.#unread])) {
      if (record !== undefined) return jobOf(record, clock.wallNow()).atMs;
    }
    return Infinity;
  }

  /** When the oldest job in the lines that isn't held became due; Infinity if there is none. */
  oldestAtMs(isHeld: (offset: number) => boolean): number {
    let oldest = Infinity;
    for (const { offset, atMs } of this.lines.jobs.values()) {
      if (atMs < oldest && !isHeld(offset) && !this.#early.has(offset)) oldest = atMs;
    }
    return oldest;
  }
}
