/**
 * Detects sequential readers of an object from the pattern of their reads. Many readers share
 * one file, so a read doesn't say who makes it.
 */
import type { Clock } from "../../common/clock.ts";
import type { StoredRef } from "../commit-log/bucket/remote-segments.ts";

/** The bytes from `from` to just before `to`. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** One of the three parts of an object (segment-object.ts). */
export interface ObjectPart extends Span {
  readonly ref: StoredRef;
}

/** Reads that have followed each other. */
export interface SequentialRead {
  readonly part: ObjectPart;
  /** Where the first read started. */
  readonly start: number;
  last: Span;
  stepCount: number;
  usedMs: number;
  /** True once it's worth reading ahead. */
  isLong: boolean;
}

const runsMax = 256;
/** A reader that pauses for this long starts a new run. */
export const runIdleMs = 10_000;
/** A search by time also takes a few steps, and must not start to read ahead. */
const longStepCount = 4;

export class SequentialReads {
  readonly #clock: Clock;
  readonly #pageBytes: number;
  /** The most recently used one is last. */
  readonly #runs = new Set<SequentialRead>();

  constructor(clock: Clock, pageBytes: number) {
    this.#clock = clock;
    this.#pageBytes = pageBytes;
  }

  /** Adds a read to the run that it continues, or to a new one. */
  note(part: ObjectPart, read: Span): SequentialRead {
    const usedMs = this.#clock.now();
    for (const run of this.#runs) {
      if (this.#runs.size < runsMax && usedMs - run.usedMs < runIdleMs) break;
      this.#runs.delete(run);
    }
    const run = this.#continued(part, read) ?? {
      ...{ part, start: read.from, last: read, stepCount: 0, usedMs },
      isLong: read.from === 0 && this.#endRunBefore(part),
    };
    if (read.from > run.last.from) run.stepCount += 1;
    if (read.from >= run.last.from) run.last = read;
    run.usedMs = usedMs;
    run.isLong ||= run.stepCount >= longStepCount && read.from - run.start >= this.#pageBytes;
    this.#runs.delete(run);
    this.#runs.add(run);
    return run;
  }

  /** A reader may go back a little, because it couldn't use all that it had read. */
  #continued(part: ObjectPart, { from }: Span): SequentialRead | undefined {
    let found: SequentialRead | undefined;
    for (const run of this.#runs) {
      if (run.part.ref.stored.name !== part.ref.stored.name || run.part.to !== part.to) continue;
      if (from > run.last.to || from < run.last.from - this.#pageBytes / 2) continue;
      if (found === undefined || from >= run.last.from) found = run;
    }
    return found;
  }

  /** @returns True if a long run has just finished the segment before this one. */
  #endRunBefore({ ref }: ObjectPart): boolean {
    for (const run of this.#runs) {
      const { log, endOffset, stored } = run.part.ref;
      const isBefore = log === ref.log && endOffset === ref.baseOffset;
      if (isBefore && run.isLong && run.last.to === stored.storeBytes)
        return this.#runs.delete(run);
    }
    return false;
  }

  /** The runs that have had a read in this time, and will probably have another. */
  activeWithin(ms: number): SequentialRead[] {
    const sinceMs = this.#clock.now() - ms;
    return [...this.#runs].filter(
      (run) =>
        run.usedMs > sinceMs && run.last.to < run.part.to && (run.isLong || run.stepCount > 0),
    );
  }

  forget(name: string): void {
    for (const run of this.#runs) if (run.part.ref.stored.name === name) this.#runs.delete(run);
  }
}
