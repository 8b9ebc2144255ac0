/**
 * An amount that readers share. Those who find too little wait in line for a short time, and
 * meanwhile the holders that don't move lose their shares.
 *
 * Invariant: the shares stay within the amount, unless there is only one.
 */
import { assert } from "../../common/assert.js";
import type { Clock, Timer } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";

export interface Share {
  readonly amount: number;
  /** When its holder last moved. Infinity while it must not be lost. */
  movedMs: number;
  /** Called if the share is lost. */
  onLost?: (() => void) | undefined;
}

interface Waiter {
  readonly amount: number;
  readonly untilMs: number;
  readonly end: (result: Share | Error) => void;
}

const stalledMs = 2000;
const waitMsMax = 5000;
const checkMs = 250;

export class SharePool {
  readonly #clock: Clock;
  readonly #shares = new Set<Share>();
  /** The limits on streams and calls bound its length. */
  readonly #line = new Set<Waiter>();
  #free: number;
  #timer: Timer | undefined;

  constructor(clock: Clock, amount: number) {
    this.#clock = clock;
    this.#free = amount;
  }

  /** @throws ProglogError `overloaded`; the signal's reason. */
  async take(amount: number, signal: AbortSignal, mayWait = true): Promise<Share> {
    signal.throwIfAborted();
    if (this.#line.size === 0 && this.#fits(amount)) return this.#grant(amount);
    if (!mayWait) throw overloaded();
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        this.#line.delete(waiter);
        reject(signal.reason as Error);
      };
      const end = (result: Share | Error): void => {
        this.#line.delete(waiter);
        signal.removeEventListener("abort", leave);
        if (result instanceof Error) reject(result);
        else resolve(result);
      };
      const waiter = { amount, untilMs: this.#clock.now() + waitMsMax, end };
      signal.addEventListener("abort", leave, { once: true });
      this.#line.add(waiter);
      this.#timer ??= this.#clock.setTimer(0, () => this.#check());
    });
  }

  holds(share: Share): boolean {
    return this.#shares.has(share);
  }

  /** Does nothing if the share was lost or given back. */
  give(share: Share | undefined): void {
    if (share === undefined || !this.#shares.delete(share)) return;
    this.#free += share.amount;
    this.#serve();
  }

  #fits(amount: number): boolean {
    return amount <= this.#free || this.#shares.size === 0;
  }

  #grant(amount: number): Share {
    assert(this.#fits(amount), "a share fits its pool");
    const share = { amount, movedMs: this.#clock.now() };
    this.#free -= amount;
    this.#shares.add(share);
    return share;
  }

  #serve(): void {
    for (const { amount, end } of this.#line) {
      if (!this.#fits(amount)) return;
      end(this.#grant(amount));
    }
  }

  #check(): void {
    const nowMs = this.#clock.now();
    this.#serve();
    const stalled = [...this.#shares].filter(({ movedMs }) => nowMs - movedMs >= stalledMs);
    for (const share of stalled.sort((one, other) => one.movedMs - other.movedMs)) {
      if (this.#line.size === 0) break;
      share.onLost?.();
      this.give(share);
    }
    for (const { untilMs, end } of this.#line) {
      if (nowMs < untilMs) break;
      end(overloaded());
    }
    this.#timer =
      this.#line.size > 0 ? this.#clock.setTimer(checkMs, () => this.#check()) : undefined;
  }
}

function overloaded(): ProglogError {
  return new ProglogError("overloaded", "Other readers use all the memory for reads. Retry.");
}
