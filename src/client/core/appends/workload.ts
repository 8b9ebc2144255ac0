/**
 * What `ready()` waits for. A call's time runs while it waits behind others, so a program must not
 * get too far ahead. 4096 calls are few if they share a commit, and far too many if each takes one.
 * So calls are weighed by their share of a commit.
 *
 * Invariant: only `ready()` waits here. No append does.
 */
import { onAbort, signalOf } from "../../../common/abort.js";
import { FewSet } from "../../../common/few.js";
import { refuseUnknownOptions } from "../options/known-options.js";

/** The weight of a call that takes a commit of its own. The lightest call weighs 1. */
export const commitWeight = 256;
/** The usual limit of a workload. */
export const fullWeight = 16 * commitWeight;

/** Options of `ready`. */
export interface ReadyOptions {
  /** Ends the wait, which throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Something that fills up. */
interface Room {
  readonly isFull: boolean;
  /** Calls `wake` once, when there is room. Returns a function that cancels the call. */
  onRoom(wake: () => void): () => void;
}

/** Open calls that wait for each other, such as those of a producer, or of a cursor's loop. */
export class Workload implements Room {
  readonly #limit: number;
  #weight = 0;
  /** The logs and producers that have added calls since the workload was last empty. */
  readonly #users = new FewSet<Readiness>();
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
    this.slow(user);
  }

  /** Makes a further `ready()` wait while this workload is full. */
  slow(user: Readiness): void {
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

/** The workloads that one log or producer has added to. */
export class Readiness {
  readonly workloads = new FewSet<Workload>();

  get isFull(): boolean {
    for (const { isFull } of this.workloads) if (isFull) return true;
    return false;
  }

  /**
   * Resolves when each workload, and the buffer, has had room.
   *
   * @throws ProglogError `invalid-request`; the signal's reason.
   */
  async wait(
    calls: { attend(work: Promise<unknown>): Promise<unknown> },
    options: ReadyOptions,
    buffer?: Room,
  ): Promise<void> {
    refuseUnknownOptions(options, ["signal"]);
    const signal = signalOf(options.signal);
    signal?.throwIfAborted();
    const full = [...this.workloads, ...(buffer ? [buffer] : [])].filter(({ isFull }) => isFull);
    if (full.length > 0)
      await calls.attend(Promise.all(full.map(async (one) => roomIn(one, signal))));
  }
}

async function roomIn(room: Room, signal: AbortSignal | undefined): Promise<void> {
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
