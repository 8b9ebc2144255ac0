/**
 * Limits how much work a process does in one turn of the event loop. The rest waits.
 *
 * A stream with a fast reader never waits for I/O, so it never yields to the event loop. Without
 * the limit, hundreds of streams that send the same new record, or many old records, could delay
 * heartbeats until the cluster holds an election. A single stream hardly notices the limit.
 *
 * Each kind of work has a lane, so that a long queue of one kind doesn't hold up another. A lane
 * has a limit of its own, and the lanes with waiting callers share the total equally.
 *
 * Invariants: the callers of a lane continue in the order in which they asked. While anyone waits,
 * another turn is scheduled. No work starts in a turn that has reached the total.
 */
import type { Clock } from "./clock.ts";

/** Maximum work of one lane in a turn, in units of about 10 µs. */
const laneWorkMax = 1000;
/** Maximum work of all lanes in a turn. */
const totalWorkMax = 2500;

/** The work of starting a call or a request, and also that of answering it. */
export const callWork = 8;

export type LaneName =
  | "grpc-calls"
  | "grpc-reads"
  | "urgent-calls"
  | "commits"
  | "grpc-answers"
  | "http-calls"
  | "http-appends"
  | "http-reads"
  | "kafka-calls"
  | "kafka-handlers"
  | "kafka-produce"
  | "kafka-fetch"
  | "gateway-reads"
  | "reads"
  | "searches"
  | "conditions"
  | "key-indexes"
  | "key-merges"
  | "queues"
  | "schedules"
  | "bucket"
  | "background";

/** Long work in short steps. Before a step, it yields how much work the step is. */
export type Steps<Result> = Generator<number, Result, void>;

/** Takes all steps at once. */
export function finish<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** One kind of work's part of the budget. Work is given roughly, in units of 10 µs. */
export interface Lane {
  /**
   * Asks for time to do some work. The number of waiting callers is limited, because each open
   * stream or request waits at most once.
   *
   * @returns A promise to await before the work, or undefined if the work can start at once.
   */
  take(work: number): Promise<void> | undefined;
  /** Like `take`, for a caller that can't wait. @returns False if this turn has no time left. */
  takeNow(work: number): boolean;
  /** Takes each step when there is time for it. */
  run<Result>(steps: Steps<Result>, signal?: AbortSignal): Promise<Result>;
}

/** What a lane has spent in this turn, and who waits in it. */
interface Account {
  spent: number;
  waiting: { readonly work: number; readonly go: () => void }[];
}

export class WorkBudget {
  readonly #clock: Pick<Clock, "defer">;
  readonly #lanes = new Map<LaneName, Lane>();
  readonly #accounts: Account[] = [];
  /** The lanes with waiting callers. The first has waited longest. */
  readonly #line = new Set<Account>();
  #spent = 0;
  #isScheduled = false;

  constructor(clock: Pick<Clock, "defer">) {
    this.#clock = clock;
  }

  lane(name: LaneName): Lane {
    return this.#lanes.get(name) ?? this.#open(name);
  }

  #open(name: LaneName): Lane {
    const account: Account = { spent: 0, waiting: [] };
    const lane: Lane = {
      take: (work) => this.#take(account, work),
      takeNow: (work) => this.#takeNow(account, work),
      run: async (steps, signal) => {
        for (;;) {
          const step = steps.next();
          if (step.done === true) return step.value;
          const turn = lane.take(step.value);
          if (turn !== undefined) await turn;
          signal?.throwIfAborted();
        }
      },
    };
    this.#accounts.push(account);
    this.#lanes.set(name, lane);
    return lane;
  }

  #take(account: Account, work: number): Promise<void> | undefined {
    // Work that fills a lane starts in a new turn, because this one may have had other work.
    if (work >= laneWorkMax) this.#schedule();
    else if (this.#takeNow(account, work)) return undefined;
    this.#line.add(account);
    return new Promise<void>((go) => {
      account.waiting.push({ work, go });
    });
  }

  #takeNow(account: Account, work: number): boolean {
    this.#schedule();
    const isFull = account.spent >= laneWorkMax || this.#spent >= totalWorkMax;
    if (isFull || account.waiting.length > 0) return false;
    account.spent += work;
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

  /** Starts a new turn, and lets waiting callers continue until the limits are reached. */
  #begin(): void {
    this.#spent = 0;
    for (const account of this.#accounts) account.spent = 0;
    if (this.#line.size === 0) return;
    const share = Math.min(laneWorkMax, totalWorkMax / this.#line.size);
    for (const account of [...this.#line]) {
      if (this.#spent >= totalWorkMax) break;
      let count = 0;
      for (const { work, go } of account.waiting) {
        if (account.spent >= share) break;
        account.spent += work;
        count += 1;
        go();
      }
      this.#spent += account.spent;
      account.waiting = account.waiting.slice(count);
      // A lane that was served goes to the end of the line.
      this.#line.delete(account);
      if (account.waiting.length > 0) this.#line.add(account);
    }
    this.#schedule();
  }
}
