/**
 * The `take` calls of one queue that wait for jobs. A queue may have thousands of idle or busy
 * workers, so leasing a job must not iterate over all of them.
 *
 * A call leaves this list when it has jobs, or has waited long enough. The next round answers it.
 */
import { onAbort } from "../../common/abort.ts";
import type * as api from "../../common/api/queues/queues.ts";
import { nextTurn } from "../../common/callbacks.ts";
import type { Clock } from "../../common/clock.ts";
import type { Alarm } from "./alarm.ts";
import type { Lease, Worker } from "./leases.ts";
import type { Tasks } from "./tasks.ts";

/** What a worker is told about the leases that it has settled (settlement.ts). */
export interface Receipt {
  /** The leases that had already ended, and those of them whose jobs were cancelled. */
  readonly lost: string[];
  readonly cancelled: string[];
  /** The worker must not be told before this resolves. */
  committed: Promise<unknown> | undefined;
}

/** A call for jobs, from its arrival to its answer. */
export interface TakeCall {
  readonly request: api.TakeRequest;
  readonly signal: AbortSignal | undefined;
  readonly worker: Worker;
  /** True if the worker sends `turn`. Then its next call shows which jobs it has started. */
  readonly reportsLeases: boolean;
  /** When the call arrived, by the monotonic clock. */
  readonly sinceMs: number;
  readonly leases: Lease[];
  /** When it got its first lease. */
  grantedMs: number;
  /** When its leases were renewed, if its answer was slow. */
  renewedMs: number | undefined;
  /** The worker's turn when the call stopped waiting. A newer call may change that one again. */
  turn: string;
  /** What became of the jobs that the call finishes, if it has `done`. */
  receipt: Receipt | undefined;
  /** Removes its timers, if it has any. */
  stopWaiting: (() => void) | undefined;
  readonly resolve: (taken: api.Taken) => void;
  readonly reject: (error: unknown) => void;
}

export interface TakeCallsParts {
  readonly clock: Clock;
  readonly alarm: Alarm;
  readonly tasks: Pick<Tasks, "any">;
}

/** How long a call whose time is over still waits for a commit or a read that may bring it jobs. */
const overtimeMs = 1000;

export class TakeCalls {
  readonly #parts: TakeCallsParts;
  readonly #all = new Map<Worker, TakeCall>();
  /** The calls that ask for at least one job, in order of arrival. */
  readonly #wanting = new Set<TakeCall>();
  #wanted = 0;
  #ended: TakeCall[] = [];

  constructor(parts: TakeCallsParts) {
    this.#parts = parts;
  }

  get size(): number {
    return this.#all.size;
  }

  /** How many jobs they ask for together. */
  get wanted(): number {
    return this.#wanted;
  }

  get(worker: Worker): TakeCall | undefined {
    return this.#all.get(worker);
  }

  /** The workers that ask for jobs. */
  asking(): Worker[] {
    return Array.from(this.#wanting, ({ worker }) => worker);
  }

  /** Yields the calls round-robin. A call comes up again if it got a job and wants more. */
  *turns(): Generator<TakeCall, void> {
    const again: TakeCall[] = [];
    for (const calls of [this.#wanting, again]) {
      for (const call of calls) {
        const count = call.leases.length;
        yield call;
        if (call.leases.length > count && call.leases.length < call.request.max) again.push(call);
      }
    }
  }

  /** Adds a call, and ends the worker's earlier one. */
  add(call: TakeCall): void {
    this.end(this.#all.get(call.worker));
    this.#all.set(call.worker, call);
    if (call.request.max > 0) this.#wanting.add(call);
    this.#wanted += call.request.max;
  }

  /** Sets the timers of a new call, unless it has already ended, as most do in a busy queue. */
  hold(call: TakeCall): void {
    if (this.#all.get(call.worker) !== call) return;
    const { clock, alarm } = this.#parts;
    const { request, receipt, signal } = call;
    const end = (): void => {
      this.end(call);
      alarm.soon();
    };
    // Don't long-poll if the call also finishes jobs, because the worker waits for that result.
    const waitMs = receipt === undefined ? (request.waitMs ?? 0) : 0;
    const timers = [
      clock.setTimer(waitMs, () => void this.#whenNothingIsComing(call).then(end)),
      clock.setTimer(waitMs + overtimeMs, end),
    ];
    const forget = signal && onAbort(signal, end);
    call.stopWaiting = () => {
      for (const timer of timers) timer.cancel();
      forget?.();
    };
  }

  /**
   * Even a call that doesn't wait gets the jobs that are in the log already. The next job may also
   * wait for one that the call finishes, because of its key or of `activeMax`.
   */
  async #whenNothingIsComing({ receipt }: TakeCall): Promise<void> {
    const { clock, tasks } = this.#parts;
    await receipt?.committed?.catch(() => undefined);
    while (tasks.any !== undefined) {
      await tasks.any;
      await nextTurn(clock);
    }
  }

  /** Ends the wait of a call, if it's waiting. */
  end(call: TakeCall | undefined): void {
    if (call === undefined || this.#all.get(call.worker) !== call) return;
    this.#all.delete(call.worker);
    if (this.#wanting.delete(call)) this.#wanted -= call.request.max;
    call.stopWaiting?.();
    this.pass(call);
  }

  /** Notes a call that gets its answer without any wait. */
  pass(call: TakeCall): void {
    call.turn = call.worker.turn;
    this.#ended.push(call);
  }

  endAll(): void {
    for (const call of this.#all.values()) this.end(call);
  }

  /** Returns the calls that have ended since the last time. */
  takeEnded(): TakeCall[] {
    const ended = this.#ended;
    if (ended.length > 0) this.#ended = [];
    return ended;
  }
}
