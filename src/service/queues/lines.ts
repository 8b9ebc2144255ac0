/**
 * The jobs of a queue that the leader has in memory, and which of them may start next.
 *
 * The jobs of a key stand in a line by offset, except that a job with a failed attempt stands
 * first. Only the first job of a line may start, and only while no job of that line is held.
 */
import type { ParkedJob } from "../../storage/checkpoint/rows.js";
import { Heap } from "./heap.js";

interface Line {
  readonly jobs: Heap<ParkedJob>;
  heldCount: number;
}

export class Lines {
  /** By offset. */
  readonly jobs = new Map<number, ParkedJob>();
  /** By the hash of their key. */
  readonly #lines = new Map<number, Line>();
  readonly #isFree: (job: ParkedJob) => boolean;
  readonly #isCurrent = (job: ParkedJob): boolean => this.jobs.get(job.offset) === job;
  readonly #ready = new Heap<ParkedJob>(
    ({ offset }) => offset,
    (job) => this.#mayStart(job),
  );
  #isOrdered = true;

  /** @param isFree False if a job can't start, whatever its line. Call `offer` when that ends. */
  constructor(isFree: (job: ParkedJob) => boolean) {
    this.#isFree = isFree;
  }

  /** Sorts all jobs into lines again. @param held The hash of each job that is held. */
  reorder(isOrdered: boolean, held: Iterable<number>): void {
    this.#isOrdered = isOrdered;
    this.#lines.clear();
    for (const hash of held) this.hold(hash, 1);
    for (const job of this.jobs.values()) this.put(job);
  }

  /** Adds a job, or replaces it. */
  put(job: ParkedJob): void {
    this.jobs.set(job.offset, job);
    this.#lineOf(job.hash)?.jobs.push(job);
    this.offer(job.offset);
  }

  remove(offset: number): void {
    const job = this.jobs.get(offset);
    if (this.jobs.delete(offset) && job !== undefined) this.hold(job.hash, 0);
  }

  /** Counts the jobs with this hash that are held, and lets their line move on. */
  hold(hash: number, change: number): void {
    const line = this.#lineOf(hash);
    if (line === undefined) return;
    line.heldCount += change;
    const first = line.jobs.peek();
    if (first !== undefined) this.offer(first.offset);
    else if (line.heldCount === 0) this.#lines.delete(hash);
  }

  /** Notes that a job may be able to start now. */
  offer(offset: number): void {
    const job = this.jobs.get(offset);
    if (job !== undefined && this.#mayStart(job)) this.#ready.push(job);
  }

  /** The job with the lowest offset that may start. */
  get first(): ParkedJob | undefined {
    return this.#ready.peek();
  }

  /** True if a job's line waits for a retry, which may take long. */
  isHeldUp({ hash }: ParkedJob): boolean {
    return this.#lines.get(hash)?.jobs.peek()?.state === "retry";
  }

  #mayStart(job: ParkedJob): boolean {
    if (!this.#isCurrent(job) || !this.#isFree(job)) return false;
    const line = this.#lines.get(job.hash);
    return line === undefined || (line.heldCount === 0 && line.jobs.peek() === job);
  }

  #lineOf(hash: number): Line | undefined {
    if (hash === 0 || !this.#isOrdered) return undefined;
    const line = this.#lines.get(hash) ?? {
      jobs: new Heap(placeOf, this.#isCurrent),
      heldCount: 0,
    };
    this.#lines.set(hash, line);
    return line;
  }
}

function placeOf({ offset, state }: ParkedJob): number {
  return state === "retry" ? offset - Number.MAX_SAFE_INTEGER : offset;
}
