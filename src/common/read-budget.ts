/**
 * Limits how much work callers do in one turn of the event loop. The rest waits for the next turn.
 *
 * A stream with a fast reader never waits for I/O, so it never yields to the event loop. Without
 * the limit, hundreds of streams that send the same new record, or many old records, could delay
 * heartbeats until the cluster holds an election. A single stream hardly notices the limit.
 *
 * Invariants: waiting callers continue in the order in which they asked. While anyone waits,
 * another turn is scheduled. No work starts in a turn that has reached its limit.
 */
import type { Clock } from "./clock.js";

/** Maximum work in one turn, in units of about 10 µs. */
const workPerTurnMax = 1000;

/** The work of starting a call or a request, and also that of answering it. */
export const callWork = 8;

/** Long work in short steps. Before a step, it yields how much work the step is. */
export type Steps<Result> = Generator<number, Result, void>;

/** Takes all steps at once. */
export function finish<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

interface Waiting {
  readonly work: number;
  readonly go: () => void;
}

export class Turns {
  readonly #clock: Clock;
  #waiting: Waiting[] = [];
  #spent = 0;
  #isScheduled = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Asks for time to do some work. The number of waiting callers is limited, because each open
   * stream or request waits at most once.
   *
   * @param work How long the work takes, roughly, in units of 10 µs.
   * @returns A promise to await before the work, or undefined if the work can start at once.
   */
  take(work: number): Promise<void> | undefined {
    // Work that fills a turn starts in a new one, because this one may have had other work.
    if (work >= workPerTurnMax) this.#schedule();
    else if (this.takeNow(work)) return undefined;
    return new Promise<void>((go) => {
      this.#waiting.push({ work, go });
    });
  }

  /** Takes each step when there is time for it. */
  async run<Result>(steps: Steps<Result>, signal?: AbortSignal): Promise<Result> {
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
      const turn = this.take(step.value);
      if (turn !== undefined) await turn;
      signal?.throwIfAborted();
    }
  }

  /** Like `take`, for a caller that can't wait. @returns False if this turn has no time left. */
  takeNow(work: number): boolean {
    this.#schedule();
    if (this.#waiting.length > 0 || this.#spent >= workPerTurnMax) return false;
    this.#spent += work;
    return true;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.defer(() => {
      this.#isScheduled = false;
      this.#begin();
    });
  }

  /** Starts a new turn and lets waiting callers continue until the limit is reached. */
  #begin(): void {
    this.#spent = 0;
    let count = 0;
    for (const { work, go } of this.#waiting) {
      if (this.#spent >= workPerTurnMax) break;
      this.#spent += work;
      count += 1;
      go();
    }
    this.#waiting = this.#waiting.slice(count);
    if (count > 0) this.#schedule();
  }
}
