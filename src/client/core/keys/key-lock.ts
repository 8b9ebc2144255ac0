/**
 * Lets the updates of one key run one after the other, because concurrent updates would only make
 * each other start again. Transactions use it too.
 *
 * The lock only saves work. It isn't needed for safety, because the cluster checks each append
 * anyway. So an update waits only briefly for an earlier update that hangs, and never waits past
 * its own deadline.
 */
import { onAbort } from "../../../common/abort.js";
import type { Clock } from "../../../common/clock.js";
import { FewMap } from "../../../common/few.js";
import { Workload } from "../appends/workload.js";

/** How long an update may hold the lock. After this time, the next update starts anyway. */
const holdMsMax = 1000;

export class KeyLock {
  /** The open updates of the log, except those of loops with a cursor. */
  readonly workload = new Workload();
  readonly #clock: Clock;
  /**
   * For each key, a promise that resolves when the last update has ended or run for `holdMsMax`.
   */
  readonly #last = new FewMap<string, Promise<void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  isTaken(key: string): boolean {
    return this.#last.has(key);
  }

  /**
   * Waits for earlier updates of the key.
   *
   * @returns A function that releases the lock.
   * @throws the signal's reason.
   */
  async take(
    key: string,
    { signal, waitMs }: { readonly signal: AbortSignal; readonly waitMs: number },
  ): Promise<() => void> {
    const before = this.#last.get(key);
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => {
      end = resolve;
    });
    const released = ended.then(async () => before);
    this.#last.set(key, released);
    void released.then(() => {
      if (this.#last.get(key) === released) this.#last.delete(key);
    });
    if (before !== undefined) await this.#wait(before, signal, waitMs);
    const timer = this.#clock.setTimer(holdMsMax, end);
    const leave = (): void => {
      timer.cancel();
      end();
    };
    if (signal.aborted) leave();
    signal.throwIfAborted();
    return leave;
  }

  /** Waits until the promise resolves, the signal aborts, or the time is over. */
  async #wait(before: Promise<void>, signal: AbortSignal, waitMs: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const end = (): void => {
        timer.cancel();
        forget();
        resolve();
      };
      const timer = this.#clock.setTimer(waitMs, end);
      const forget = onAbort(signal, end);
      void before.then(end);
      if (signal.aborted) end();
    });
  }
}
