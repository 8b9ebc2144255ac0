/**
 * Which of the jobs that the leader has found may start next.
 *
 * The jobs of a key stand in a line by offset, except that a retry stands first. Only the first job
 * of a line may start, and only while no job of that line is held. Jobs without a key need no line.
 *
 * A line keeps only its first jobs. Of the others, it remembers where to look for them. So a key
 * with a million jobs takes no more memory than one with a thousand.
 *
 * Nobody tells a line that one of its jobs is finished. It drops such jobs when they come first.
 */
import { present } from "../../common/assert.js";
import { Heap } from "../heap.js";
import type { KeyId } from "./job-keys.js";
import { hashOf, noKey } from "./job-keys.js";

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

interface Line extends Gap {
  /** Rising, and all below `from`. */
  readonly offsets: number[];
  /** Rising. There are several only if they have failed while the queue had no order. */
  retries: readonly number[];
  heldCount: number;
  from: number;
  to: number;
}

export interface LinesParts {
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
const none: readonly number[] = [];

export class Lines {
  readonly #parts: LinesParts;
  readonly #lines = new Map<KeyId, Line>();
  /** The key of each retry, by offset. */
  readonly #retries = new Map<number, KeyId>();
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
  /** By hash: how many jobs hold up all keys with that hash, and the lines that wait for them. */
  readonly #hashHolds = new Map<number, { count: number; readonly lines: Set<Line> }>();

  constructor(parts: LinesParts) {
    this.#parts = parts;
  }

  /** Gives the room of all lines back to the other queues. */
  clear(): void {
    for (const { offsets } of this.#lines.values())
      this.#parts.room.jobs += offsets.splice(0).length;
    for (const { lines } of this.#hashHolds.values()) lines.clear();
    this.#lines.clear();
    this.#unfree.clear();
    this.#ready = newReady();
  }

  /** Adds a waiting job. Adding it again does no harm. */
  add(offset: number, key: KeyId): void {
    const line = this.#lineOf(key);
    if (line === undefined) this.#ready.push({ offset, key });
    else if (this.#keep(line, offset) && line.offsets[0] === offset) this.#advance(line);
  }

  /** @returns False if the job is left in the line's gap. */
  #keep(line: Line, offset: number): boolean {
    const { room } = this.#parts;
    const { offsets } = line;
    line.to = Math.max(line.to, offset + 1);
    if (offset >= line.from) return false;
    const place = offsets.findLastIndex((other) => other <= offset) + 1;
    if (place > 0 && offsets[place - 1] === offset) return true;
    if (place === offsets.length) offsets.push(offset);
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
    this.#advance(line);
  }

  /** Puts a job that has failed at the front of its line. */
  addRetry({ offset, key }: KeyedJob): void {
    const line = this.#lineOf(key);
    this.#retries.set(offset, key);
    if (line?.retries.includes(offset) === false)
      line.retries = [...line.retries, offset].sort((one, other) => one - other);
    this.offer(offset);
  }

  /** Call this when a job isn't a retry any more. */
  removeRetry(offset: number): void {
    const line = this.#lines.get(this.#retries.get(offset) ?? noKey);
    if (!this.#retries.delete(offset) || line === undefined) return;
    line.retries = line.retries.filter((other) => other !== offset);
    this.#advance(line);
  }

  /** The key of each retry, by offset. */
  get retries(): ReadonlyMap<number, KeyId> {
    return this.#retries;
  }

  /** Counts the jobs of a key that are held, and lets their line move on. */
  hold(key: KeyId, change: 1 | -1): void {
    const line = this.#lineOf(key);
    if (line === undefined) return;
    line.heldCount += change;
    this.#advance(line);
  }

  /** No job that waits behind this held one has a lower offset. Infinity if none is known. */
  behind({ offset, key }: KeyedJob): number {
    const line = this.#lines.get(key);
    const isOther = (other: number): boolean => other !== offset;
    return line?.retries.find(isOther) ?? line?.offsets.find(isOther) ?? line?.from ?? Infinity;
  }

  /** Like `hold`, for a job of an earlier term whose record hasn't been read. */
  holdHash(hash: number, change: 1 | -1): void {
    const holds = this.#hashHolds.get(hash) ?? { count: 0, lines: new Set() };
    holds.count += change;
    this.#hashHolds.set(hash, holds);
    if (holds.count > 0) return;
    this.#hashHolds.delete(hash);
    for (const line of holds.lines) if (this.#lines.get(line.key) === line) this.#advance(line);
  }

  /** Notes that a job may be free or due now. */
  offer(offset: number): void {
    const key = this.#unfree.get(offset)?.key ?? this.#retries.get(offset);
    if (key === undefined) return;
    this.#unfree.delete(offset);
    const line = this.#lines.get(key);
    if (line !== undefined) this.#advance(line);
    else if (this.#isDue(offset)) this.#ready.push({ offset, key });
  }

  /** Notes that all jobs may be free now. */
  offerAll(): void {
    for (const offset of [...this.#unfree.keys()]) this.offer(offset);
  }

  /** The job with the lowest offset that may start. */
  get first(): KeyedJob | undefined {
    for (let job = this.#ready.peek(); job !== undefined; job = this.#ready.peek()) {
      const line = this.#lines.get(job.key);
      const isNext = this.#needsLine(job.key)
        ? line !== undefined && this.#nextOf(line) === job.offset
        : this.#isDue(job.offset);
      if (isNext && this.#parts.isFree(job)) return job;
      this.#ready.pop();
      if (isNext) this.#unfree.set(job.offset, job);
      else if (line !== undefined) this.#advance(line);
    }
    return undefined;
  }

  #isDue(offset: number): boolean {
    const { isEarly, isWaiting } = this.#parts;
    return this.#retries.has(offset) ? !isEarly(offset) : isWaiting(offset);
  }

  /** The job of a line that may start, if it is free. */
  #nextOf(line: Line): number | undefined {
    const { isWaiting, isEarly, room } = this.#parts;
    const { offsets, retries, heldCount, key } = line;
    if (heldCount > 0) return undefined;
    for (; offsets[0] !== undefined && !isWaiting(offsets[0]); offsets.shift()) room.jobs += 1;
    const holds = this.#hashHolds.get(hashOf(key));
    holds?.lines.add(line);
    if (holds !== undefined || (retries[0] !== undefined && isEarly(retries[0]))) return undefined;
    return retries[0] ?? offsets[0];
  }

  /** Makes a line's next job ready, asks for more jobs, or forgets the line if it has none. */
  #advance(line: Line): void {
    const offset = this.#nextOf(line);
    const { key, offsets, retries, heldCount, from, to } = line;
    if (offset !== undefined) this.#ready.push({ offset, key });
    else if (heldCount + offsets.length + retries.length > 0) return;
    else if (from < Infinity) this.#gaps.push({ key, from, to });
    else this.#lines.delete(key);
  }

  #needsLine(key: KeyId): boolean {
    return key !== noKey && this.#parts.isOrdered;
  }

  #lineOf(key: KeyId): Line | undefined {
    if (!this.#needsLine(key)) return undefined;
    const known = this.#lines.get(key);
    if (known !== undefined) return known;
    const line = { key, offsets: [], retries: none, heldCount: 0, from: Infinity, to: 0 };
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
