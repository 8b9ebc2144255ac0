/**
 * A compact map from a job's offset to a number, such as its key id or due time, with look-ups in
 * both directions. It allocates no object per job, because a leader can have two million.
 */
import { SortedPairs } from "../../state-machine/queues/sorted-pairs.ts";

/** It takes about 40 bytes for each job. */
export class JobValues {
  readonly #byOffset = new SortedPairs();
  readonly #byValue = new SortedPairs();

  /** Infinity if there are no jobs. */
  get lowestValue(): number {
    return this.#byValue.lowest?.[0] ?? Infinity;
  }

  get(offset: number): number | undefined {
    return this.#byOffset.get(offset);
  }

  /** The first job with this value, from an offset on. */
  firstWith(value: number, from = 0): number | undefined {
    return this.#byValue.get(value, from);
  }

  offsetsBelow(below: number): number[] {
    return this.#byOffset.firsts({ below });
  }

  set(offset: number, value: number): void {
    this.take(offset);
    this.#byOffset.add(offset, value);
    this.#byValue.add(value, offset);
  }

  /** Removes a job. @returns Its value, if it had one. */
  take(offset: number): number | undefined {
    const value = this.#byOffset.take(offset);
    if (value !== undefined) this.#byValue.delete(value, offset);
    return value;
  }

  /** Removes the jobs with the lowest values, up to `valueMax`. @returns Their offsets. */
  takeUpTo(valueMax: number, countMax: number): number[] {
    const offsets: number[] = [];
    while (offsets.length < countMax) {
      const { lowest } = this.#byValue;
      if (lowest === undefined || lowest[0] > valueMax) break;
      this.take(lowest[1]);
      offsets.push(lowest[1]);
    }
    return offsets;
  }
}
