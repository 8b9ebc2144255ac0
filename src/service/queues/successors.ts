/**
 * Remembers which records recent jobs have added to their own log with `after`, for one term.
 *
 * A cancellation leaves alone the jobs that are newer than its call (tickets.ts). But a selected
 * job may finish meanwhile, and add its successor. These steps let the cancellation follow it.
 */

/** A job, and the range of records that was appended together with its end. */
export interface Step {
  readonly job: number;
  readonly from: number;
  readonly to: number;
}

interface LogSteps {
  /** `job`, `from` and `to` of each step, by ascending `from`. */
  numbers: number[];
  /** The steps that have added records below this offset may be forgotten. */
  forgottenTo: number;
}

/** At this many steps, each log forgets the older half of its own. */
export const stepsMax = 200_000;

export class Successors {
  readonly #logs = new Map<number, LogSteps>();
  #count = 0;

  add(log: number, { job, from, to }: Step): void {
    const steps = this.#logs.getOrInsertComputed(log, () => ({ numbers: [], forgottenTo: 0 }));
    steps.numbers.push(job, from, to);
    this.#count += 1;
    if (this.#count < stepsMax) return;
    for (const own of this.#logs.values()) {
      const count = Math.floor(own.numbers.length / 6);
      own.forgottenTo = own.numbers[3 * count - 1] ?? own.forgottenTo;
      own.numbers = own.numbers.slice(3 * count);
      this.#count -= count;
    }
  }

  /** The steps whose records start at an offset or later; undefined if some are forgotten. */
  since(log: number, offset: number): Step[] | undefined {
    const { numbers = [], forgottenTo = 0 } = this.#logs.get(log) ?? {};
    if (offset < forgottenTo) return undefined;
    const steps: Step[] = [];
    for (let at = numbers.length - 3; (numbers[at + 1] ?? -1) >= offset; at -= 3)
      steps.push({ job: numbers[at] ?? 0, from: numbers[at + 1] ?? 0, to: numbers[at + 2] ?? 0 });
    return steps.reverse();
  }
}
