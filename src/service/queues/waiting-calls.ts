/**
 * The `take` calls that are long-polling one queue. A queue may have thousands of idle or busy
 * workers, so leasing a job must not iterate over all of them.
 */
import type { Lease, Worker } from "./leases.ts";

/** A call that waits for jobs. */
export interface Waiting {
  readonly worker: Worker;
  readonly max: number;
  /** True if the worker sends `turn`. Then its next call shows which jobs it has started. */
  readonly reportsLeases: boolean;
  /** Leases that the call finishes. Their keys are free once that is committed. */
  readonly done: readonly string[];
  /** When the call arrived, by the monotonic clock. */
  readonly sinceMs: number;
  readonly leases: Lease[];
  grantedMs: number;
  readonly end: () => void;
}

export class WaitingCalls {
  readonly #all = new Map<Worker, Waiting>();
  /** The calls that ask for at least one job, in order of arrival. */
  readonly #wanting = new Set<Waiting>();
  #wanted = 0;

  get size(): number {
    return this.#all.size;
  }

  /** How many jobs they ask for together. */
  get wanted(): number {
    return this.#wanted;
  }

  get(worker: Worker): Waiting | undefined {
    return this.#all.get(worker);
  }

  values(): Iterable<Waiting> {
    return this.#all.values();
  }

  /** The workers that ask for jobs. */
  asking(): Worker[] {
    return Array.from(this.#wanting, ({ worker }) => worker);
  }

  /** Yields the calls round-robin. A call comes up again if it got a job and wants more. */
  *turns(): Generator<Waiting, void> {
    const again: Waiting[] = [];
    for (const calls of [this.#wanting, again]) {
      for (const call of calls) {
        const count = call.leases.length;
        yield call;
        if (call.leases.length > count && call.leases.length < call.max) again.push(call);
      }
    }
  }

  /** Adds a call, and ends the worker's earlier one. */
  add(call: Waiting): void {
    this.#all.get(call.worker)?.end();
    this.#all.set(call.worker, call);
    if (call.max > 0) this.#wanting.add(call);
    this.#wanted += call.max;
  }

  delete(call: Waiting): void {
    if (this.#all.get(call.worker) === call) this.#all.delete(call.worker);
    if (this.#wanting.delete(call)) this.#wanted -= call.max;
  }
}
