/**
 * A per-key lock that serializes a client's updates, because concurrent updates of one key would
 * only force each other to retry. Transactions use it too.
 *
 * The lock only saves work. It isn't needed for safety, because the cluster checks each append
 * anyway. So a lock expires if its holder takes much longer than expected, and nobody waits past
 * their own deadline.
 */
import { withTimeout } from "../../../common/abort.ts";
import type { Clock, Timer } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import { SmallMap } from "../../../common/small-map.ts";
import { Workload } from "../writes/workload.ts";

/** A lock lasts this long, plus twice the time of its holder's last run. */
export const holdMsMin = 1000;

const waitEnded = new Error("The wait for a lock has ended.");

interface LockOptions {
  readonly signal: AbortSignal;
  readonly waitMs: number;
  /** How long the caller's last run took, if it has had one. */
  readonly runMs?: number | undefined;
}

/** An entry in one key's wait queue. */
interface Waiter {
  readonly keyLock: KeyLock;
  readonly key: string;
  /** Resolves when all earlier waiters have left. Never rejects. */
  readonly before: Promise<void> | undefined;
  readonly leave: () => void;
}

/** The error of a call that has met conflicts until its timeout. A later call may well succeed. */
export function contendedError(
  cause: ProglogError,
  { timeoutMs, runs }: { readonly timeoutMs: number; readonly runs: number },
): ProglogError {
  const { log, key } = cause.fields;
  const which = typeof key === "string" ? `the key ${JSON.stringify(key)}` : "a long key";
  const where = typeof log === "string" ? ` of the log ${JSON.stringify(log)}` : "";
  const late = `Nothing was committed in ${timeoutMs} ms, because other calls kept changing`;
  const times = runs === 1 ? "once" : `${runs} times`;
  const detail = `${late} ${which}${where}. The function ran ${times}.`;
  const fields = { ...cause.fields, runs };
  return new ProglogError("key-changed", detail, { retryable: true, fields, cause });
}

export class KeyLock {
  /** The open updates of the log, except those of consumers with a cursor. */
  readonly workload = new Workload();
  readonly #clock: Clock;
  /** For each key, a promise that resolves when the last update has ended, or its lock has. */
  readonly #last = new SmallMap<string, Promise<void>>();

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
  take(key: string, options: LockOptions): Promise<() => void> {
    return KeyLock.takeAll([{ keyLock: this, key }], options);
  }

  /**
   * Like `take`, for keys of any logs. It joins all wait queues atomically, which prevents
   * deadlock. The locks' expiry restarts once the caller has reached the front of every queue.
   */
  static async takeAll(
    keys: readonly { readonly keyLock: KeyLock; readonly key: string }[],
    { signal, waitMs, runMs = 0 }: LockOptions,
  ): Promise<() => void> {
    const holdMs = holdMsMin + 2 * runMs;
    const waiters = keys.map(({ keyLock, key }) => keyLock.#join(key));
    if (waiters.some(({ before }) => before !== undefined)) {
      // Locks expire while the caller waits for others, or one busy key would block all its keys.
      const expired: Waiter[] = [];
      const reach = async (waiter: Waiter): Promise<Timer> => {
        const { keyLock, before } = waiter;
        if (before !== undefined) await keyLock.#wait(before, signal, waitMs);
        return keyLock.#clock.setTimer(holdMs, () => {
          waiter.leave();
          expired.push(waiter);
        });
      };
      for (const early of await Promise.all(waiters.map(reach))) early.cancel();
      // Rejoin only to keep later callers out. Waiting again would hold up the busy key.
      for (const { keyLock, key } of expired) waiters.push(keyLock.#join(key));
    }
    const leave = (): void => {
      timer?.cancel();
      for (const waiter of waiters) waiter.leave();
    };
    const [first] = keys;
    const timer = first && first.keyLock.#clock.setTimer(holdMs, leave);
    if (signal.aborted) leave();
    signal.throwIfAborted();
    return leave;
  }

  #join(key: string): Waiter {
    const before = this.#last.get(key);
    let release: () => void;
    const released = new Promise<void>((resolve) => (release = resolve));
    const end = (): void => {
      if (this.#last.get(key) === released) this.#last.delete(key);
      release();
    };
    this.#last.set(key, released);
    const leave = before === undefined ? end : (): void => void before.then(end);
    return { keyLock: this, key, before, leave };
  }

  /** Waits until the promise resolves, the signal aborts, or the time is over. */
  async #wait(before: Promise<void>, signal: AbortSignal, waitMs: number): Promise<void> {
    const limit = { clock: this.#clock, timeoutMs: waitMs, timeoutError: () => waitEnded, signal };
    await withTimeout(limit, async () => before).catch(() => undefined);
  }
}
