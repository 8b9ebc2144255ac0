/**
 * Which of the jobs that the leader has found may start next.
 *
 * The jobs of a key stand in a line by offset, except that a retry stands first. Only the first job
 * of a line may start, and only while no job of that line is held. Jobs without a key need no line.
 *
 * A line keeps only its first jobs. Of the others, it remembers where to look for them. So a key
 * with a million jobs takes no more memory than one with a thousand. Retries are kept apart, so a
 * key that has nothing but a retry needs no object.
 *
 * Nobody tells a line that one of its jobs is finished. It drops such jobs when they come first.
 */
import { present } from "../../common/assert.js";
import { SortedPairs } from "../../state-machine/queues/sorted-pairs.js";
import { Heap } from "../heap.js";
import type { KeyId } from "./job-keys.js";
import { hashOf, noKey } from "./job-keys.js";
import { JobValues } from "./job-values.js";

/** A job, as far as its order matters. */
export interface KeyedJob {
  readonly offset: number;
  readonly key: KeyId;
  /** Only from the backlog of a queue with priorities. */
  readonly level?: number | undefined;
}

/** Where a line has jobs that it doesn't keep. */
export interface Gap {
  readonly key: KeyId;
  /** The first offset to look at; Infinity if the line keeps all its jobs. */
  readonly from: number;
  /** The offset after the last one. */
  readonly to: number;
}

interface KeyQueue extends Gap {
  /** Rising, and all below `from`. */
  offsets: number[];
  heldCount: number;
  from: number;
  to: number;
}

export interface ReadyJobsParts {
  /** False if the jobs of a key may run at the same time. */
  readonly isOrdered: boolean;
  /** How many more jobs the lines of all queues may keep. Each line may keep one beyond that. */
  readonly room: { jobs: number };
  /** True for a job that is open, or parked for another reason than a retry or its death. */
  readonly isWaiting: (offset: number) => boolean;
  /** True for a retry that isn't due. Call `offer` when that ends. */
  readonly isEarly: (offset: number) => boolean;
  /** False if a job can't start, whatever its line. Call `offer` when that ends. */
  readonly isFree: (job: KeyedJob) => boolean;
}

const lineJobsMax = 1000;
/** A shorter line is copied to add a job, because an array that grows reserves 16 more places. */
const shortLineJobs = 4;

export class ReadyJobs {
  readonly #parts: ReadyJobsParts;
  readonly #lines = new Map<KeyId, KeyQueue>();
  /** The key of each retry. A key has several only if they failed while the queue had no order. */
  readonly #retries = new JobValues();
  /** Jobs that could start when they were added. */
  #ready = newReady();
  /** By offset: jobs that would be ready if they were free. */
  readonly #unfree = new Map<number, KeyedJob>();
  /**
   * The lines that have run empty. The lowest comes first, so that neighbours share their reads.
   */
  readonly #gaps = new Heap<Gap>(
    ({ from }) => from,
    ({ key, from }) => this.#lines.get(key)?.from === from,
  );
  /** A hash and 0, once for each job that holds up all keys with that hash. */
  readonly #hashHolds = new SortedPairs();
  /** The hash and the id of each key that waits for such jobs. */
  #heldUp = new SortedPairs();

  constructor(parts: ReadyJobsParts) {
    this.#parts = parts;
  }

  /** Gives the room of all lines back to the other queues. */
  clear(): void {
    for (const { offsets } of this.#lines.values())
      this.#parts.room.jobs += offsets.splice(0).length;
    this.#heldUp = new SortedPairs();
    this.#lines.clear();
    this.#unfree.clear();
    this.#ready = newReady();
  }

  /** Adds a waiting job. Adding it again does no harm. */
  add(offset: number, key: KeyId): void {
    const line = this.#lineOf(key);
    if (line === undefined) this.#ready.push({ offset, key });
    else if (this.#keep(line, offset) && line.offsets[0] === offset) this.#advance(key);
  }

  /** @returns False if the job is left in the line's gap. */
  #keep(line: KeyQueue, offset: number): boolean {
    const { room } = this.#parts;
    let { offsets } = line;
    line.to = Math.max(line.to, offset + 1);
    if (offset >= line.from) return false;
    const place = offsets.findLastIndex((other) => other <= offset) + 1;
    if (place > 0 && offsets[place - 1] === offset) return true;
    if (offsets.length < shortLineJobs)
      line.offsets = offsets = offsets.toSpliced(place, 0, offset);
    else if (place === offsets.length) offsets.push(offset);
    else offsets.splice(place, 0, offset);
    if (offsets.length === 1 || (offsets.length <= lineJobsMax && room.jobs > 0)) room.jobs -= 1;
    else line.from = present(offsets.pop(), "a full line has a job");
    return offset < line.from;
  }

  /**
   * Leaves all jobs of a range in the gaps of their lines, without looking at each.
   *
   * @param keys The different keys of these jobs.
   * @returns False if the line of one key may want some of them.
   */
  passOver(keys: readonly KeyId[], range: { readonly from: number; readonly to: number }): boolean {
    for (const key of keys) {
      const line = this.#lines.get(key);
      if (line === undefined || line.from > range.from) return false;
      line.to = Math.max(line.to, range.to);
    }
    return true;
  }

  /** A line that needs jobs from its gap. */
  get gap(): Gap | undefined {
    const first = this.#gaps.peek();
    return first && this.#lines.get(first.key);
  }

  /**
   * Gives the line that `gap` has returned its next jobs, as far as it has room.
   *
   * @param offsets Its waiting jobs from the start of its gap up to `to`, rising.
   */
  fill({ key }: Gap, offsets: Iterable<number>, to: number): void {
    const line = this.#lines.get(key);
    if (line === undefined) return;
    this.#gaps.pop();
    line.from = to < line.to ? to : Infinity;
    for (const offset of offsets) if (!this.#keep(line, offset)) break;
    this.#advance(key);
  }

  /** Puts a job that has failed at the front of its line. */
  addRetry({ offset, key }: KeyedJob): void {
    this.#retries.set(offset, key);
    this.offer(offset);
  }

  /** Call this when a job isn't a retry any more. */
  removeRetry(offset: number): void {
    const key = this.#retries.take(offset);
    if (key !== undefined && this.#needsLine(key)) this.#advance(key);
  }

  /** The key of each retry, by offset. */
  get retries(): Pick<JobValues, "get" | "offsetsBelow"> {
    return this.#retries;
  }

  /** Counts the jobs of a key that are held, and lets their line move on. */
  hold(key: KeyId, change: 1 | -1): void {
    const line = this.#lineOf(key);
    if (line === undefined) return;
    line.heldCount += change;
    this.#advance(key);
  }

  /** No job that waits behind this held one has a lower offset. Infinity if none is known. */
  behind({ offset, key }: KeyedJob): number {
    const line = this.#lines.get(key);
    if (line === undefined) return Infinity;
    const first = this.#retries.firstWith(key);
    const retry = first === offset ? this.#retries.firstWith(key, offset + 1) : first;
    return retry ?? line.offsets.find((other) => other !== offset) ?? line.from;
  }

  /** Like `hold`, for a job of an earlier term whose record hasn't been read. */
  holdHash(hash: number, change: 1 | -1): void {
    if (change > 0) this.#hashHolds.add(hash, 0);
    else this.#hashHolds.delete(hash, 0);
    if (change > 0 || this.#hashHolds.get(hash) !== undefined) return;
    for (let key = this.#heldUp.take(hash); key !== undefined; key = this.#heldUp.take(hash))
      this.#advance(key);
  }

  /** Notes that a job may be free or due now. */
  offer(offset: number): void {
    const key = this.#unfree.get(offset)?.key ?? this.#retries.get(offset);
    if (key === undefined) return;
    this.#unfree.delete(offset);
    if (this.#needsLine(key)) this.#advance(key);
    else if (this.#isDue(offset)) this.#ready.push({ offset, key });
  }

  /** Notes that all jobs may be free now. */
  offerAll(): void {
    for (const offset of [...this.#unfree.keys()]) this.offer(offset);
  }

  /** The job with the lowest offset that may start. */
  get first(): KeyedJob | undefined {
    for (let job = this.#ready.peek(); job !== undefined; job = this.#ready.peek()) {
      const hasLine = this.#needsLine(job.key);
      const isNext = hasLine
        ? this.#nextOf(job.key, this.#lines.get(job.key)) === job.offset
        : this.#isDue(job.offset);
      if (isNext && this.#parts.isFree(job)) return job;
      this.#ready.pop();
      if (isNext) this.#unfree.set(job.offset, job);
      else if (hasLine) this.#advance(job.key);
    }
    return undefined;
  }

  #isDue(offset: number): boolean {
    const { isEarly, isWaiting } = this.#parts;
    return this.#retries.get(offset) === undefined ? isWaiting(offset) : !isEarly(offset);
  }

  /** The job of a line that may start, if it is free. */
  #nextOf(key: KeyId, line: KeyQueue | undefined): number | undefined {
    const { isWaiting, isEarly, room } = this.#parts;
    const { offsets = [], heldCount = 0 } = line ?? {};
    if (heldCount > 0) return undefined;
    for (; offsets[0] !== undefined && !isWaiting(offsets[0]); offsets.shift()) room.jobs += 1;
    const hash = hashOf(key);
    if (this.#hashHolds.get(hash) !== undefined) {
      if (this.#heldUp.get(hash, key) !== key) this.#heldUp.add(hash, key);
      return undefined;
    }
    const retry = this.#retries.firstWith(key);
    if (retry !== undefined && isEarly(retry)) return undefined;
    return retry ?? offsets[0];
  }

  /** Makes a line's next job ready, asks for more jobs, or forgets the line if it has none. */
  #advance(key: KeyId): void {
    const line = this.#lines.get(key);
    const offset = this.#nextOf(key, line);
    if (offset !== undefined) this.#ready.push({ offset, key });
    if (line === undefined || line.heldCount + line.offsets.length > 0) return;
    const { from, to } = line;
    if (from === Infinity) this.#lines.delete(key);
    else if (this.#retries.firstWith(key) === undefined) this.#gaps.push({ key, from, to });
  }

  #needsLine(key: KeyId): boolean {
    return key !== noKey && this.#parts.isOrdered;
  }

  #lineOf(key: KeyId): KeyQueue | undefined {
    if (!this.#needsLine(key)) return undefined;
    const known = this.#lines.get(key);
    if (known !== undefined) return known;
    const line = { key, offsets: [], heldCount: 0, from: Infinity, to: 0 };
    this.#lines.set(key, line);
    return line;
  }
}

function newReady(): Heap<KeyedJob> {
  return new Heap(
    ({ offset }) => offset,
    () => true,
  );
}
