/**
 * Implements back-pressure through `ready()`. A call's timeout runs while the call is queued, so a
 * program must not get too far ahead of the cluster. A limit on the number of calls wouldn't work:
 * 4096 calls finish quickly if they share a Raft commit, but time out if each needs its own. So
 * each call is weighted by its share of a Raft commit.
 *
 * Invariant: a full workload blocks only `ready()`, never an append.
 */
import { onAbort, signalOf } from "../../../common/abort.ts";
import { SmallSet } from "../../../common/small-map.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";

/** The weight of a call that needs a Raft commit of its own. The lightest call weighs 1. */
export const commitWeight = 256;
/** The default limit of a workload: a backlog of 16 Raft commits. */
export const fullWeight = 16 * commitWeight;

/** Options of `ready`. */
export interface ReadyOptions {
  /** Cancels the wait. `ready()` then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** A limited capacity that `ready()` can wait for: a workload or the buffer. */
interface Capacity {
  readonly isFull: boolean;
  /** Calls `wake` once, when capacity is free. Returns a function that unregisters it. */
  onRoom(wake: () => void): () => void;
}

/**
 * The total weight of unsettled calls that queue behind each other, such as the calls of one
 * producer or of one consumer.
 */
export class Workload implements Capacity {
  readonly #limit: number;
  #weight = 0;
  /** The logs and producers that have added calls since the workload was last empty. */
  readonly #users = new SmallSet<Readiness>();
  readonly #wakes = new Set<() => void>();

  constructor(limit = fullWeight) {
    this.#limit = limit;
  }

  get isEmpty(): boolean {
    return this.#weight === 0;
  }

  get isFull(): boolean {
    return this.#weight >= this.#limit;
  }

  /** @param weight An integer, so that the sum is exact. */
  add(weight: number, user: Readiness): void {
    this.#weight += weight;
    this.throttle(user);
  }

  /**
   * Makes the `ready()` of a log or producer wait whenever this workload is full. The registration
   * is removed when the workload becomes empty.
   */
  throttle(user: Readiness): void {
    if (this.#users.has(user)) return;
    this.#users.add(user);
    user.workloads.add(this);
  }

  remove(weight: number): void {
    this.#weight -= weight;
    if (this.#wakes.size > 0 && !this.isFull) {
      for (const wake of this.#wakes) wake();
      this.#wakes.clear();
    }
    if (!this.isEmpty) return;
    for (const user of this.#users) user.workloads.delete(this);
    this.#users.clear();
  }

  onRoom(wake: () => void): () => void {
    this.#wakes.add(wake);
    return () => this.#wakes.delete(wake);
  }
}

/** The state behind the `ready()` of one log or producer: the workloads that it waits for. */
export class Readiness {
  readonly workloads = new SmallSet<Workload>();

  get isFull(): boolean {
    for (const { isFull } of this.workloads) if (isFull) return true;
    return false;
  }

  /**
   * Resolves once each workload and the buffer have had free capacity, though not necessarily at
   * the same time.
   *
   * @throws ProglogError `invalid-request`; the signal's reason.
   */
  async wait(
    calls: { attend(work: Promise<unknown>): Promise<unknown> },
    options: ReadyOptions,
    buffer?: Capacity,
  ): Promise<void> {
    refuseUnknownOptions(options, ["signal"]);
    const signal = signalOf(options.signal);
    signal?.throwIfAborted();
    const full = [...this.workloads, ...(buffer ? [buffer] : [])].filter(({ isFull }) => isFull);
    if (full.length > 0)
      await calls.attend(Promise.all(full.map(async (one) => roomIn(one, signal))));
  }
}

async function roomIn(room: Capacity, signal: AbortSignal | undefined): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const forget = room.onRoom(() => {
      unlisten?.();
      resolve();
    });
    const abort = (): void => {
      forget();
      reject(signal?.reason as Error);
    };
    const unlisten = signal && onAbort(signal, abort);
  });
}
