/**
 * A weighted semaphore for readers, with preemption. A reader that can't get its share waits for a
 * short time. Meanwhile, shares are revoked from holders that have stalled.
 *
 * Invariant: the shares stay within the amount, unless there is only one.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { Semaphore } from "../../common/semaphore.ts";

export interface Share {
  readonly amount: number;
  /** When its holder last made progress. Infinity while the share must not be revoked. */
  movedMs: number;
  /** Called if the share is revoked. */
  onLost?: (() => void) | undefined;
}

const stalledMs = 2000;
const waitMsMax = 5000;
const checkMs = 250;

export class SharePool {
  readonly #clock: Clock;
  readonly #shares = new Set<Share>();
  /** The limits on streams and calls bound its number of waiters. */
  readonly #amount: Semaphore;
  #timer: Timer | undefined;

  constructor(clock: Clock, amount: number) {
    this.#clock = clock;
    this.#amount = new Semaphore({ placesMax: amount, waitingMax: Infinity });
  }

  /** @throws ProglogError `overloaded`; the signal's reason. */
  async take(amount: number, signal: AbortSignal, mayWait = true): Promise<Share> {
    signal.throwIfAborted();
    if (!this.#amount.tryTake(amount)) {
      if (!mayWait) throw overloaded();
      const clock = this.#clock;
      this.#timer ??= clock.setTimer(0, () => this.#check());
      await this.#amount.take(amount, signal, { clock, ms: waitMsMax, error: overloaded });
    }
    const share = { amount, movedMs: this.#clock.now() };
    this.#shares.add(share);
    return share;
  }

  holds(share: Share): boolean {
    return this.#shares.has(share);
  }

  /** Releases a share. Does nothing if it was already revoked or released. */
  give(share: Share | undefined): void {
    if (share === undefined || !this.#shares.delete(share)) return;
    this.#amount.give(share.amount);
  }

  /** Allows a share to be revoked as soon as another reader needs it. */
  yieldToOthers(share: Share): void {
    share.movedMs = -Infinity;
    this.#timer?.cancel();
    this.#check();
  }

  #check(): void {
    const nowMs = this.#clock.now();
    const stalled = [...this.#shares].filter(({ movedMs }) => nowMs - movedMs >= stalledMs);
    for (const share of stalled.sort((one, other) => one.movedMs - other.movedMs)) {
      if (!this.#amount.hasWaiters) break;
      share.onLost?.();
      this.give(share);
    }
    this.#timer = this.#amount.hasWaiters
      ? this.#clock.setTimer(checkMs, () => this.#check())
      : undefined;
  }
}

function overloaded(): ProglogError {
  return new ProglogError("overloaded", "Other readers are using all the memory for reads. Retry.");
}
