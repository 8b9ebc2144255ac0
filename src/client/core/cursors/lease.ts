/**
 * Keeps a consumer's claim or share alive, and knows how long it is guaranteed.
 *
 * Invariant: `isHeld` is true only while the cluster can't have given the claim to anybody else.
 */
import type { Timer } from "../../../common/clock.ts";
import type { Calls } from "../calls/calls.ts";
import type { Deadline } from "../servers/retries.ts";

/** How long the cluster keeps a share without a renewal, by default. */
const leaseMsDefault = 30_000;
/** The longest pause between renewals. A third of the lease is used if that is less. */
const renewMsMax = 5000;

interface LeaseParts {
  readonly calls: Calls;
  readonly leaseMs: number | undefined;
  /** When the request for the claim was sent. */
  readonly askedMs: number;
  /** Sends one renewal, with retries. */
  readonly renew: (limits: Deadline) => Promise<unknown>;
  /** False once the cluster has said that the claim has ended. */
  readonly isAlive: () => boolean;
}

export class Lease {
  readonly #parts: LeaseParts;
  readonly #leaseMs: number;
  /** When the last successful renewal was sent, plus the lease. */
  #heldUntilMs: number;
  readonly #stopping = new AbortController();
  #timer: Timer | undefined;

  constructor(parts: LeaseParts) {
    this.#parts = parts;
    this.#leaseMs = parts.leaseMs ?? leaseMsDefault;
    this.#heldUntilMs = parts.askedMs + this.#leaseMs;
    this.#renewLater();
  }

  /** False if the claim may have expired, because no node has confirmed a renewal for too long. */
  get isHeld(): boolean {
    return this.#parts.calls.parts.clock.now() < this.#heldUntilMs;
  }

  /**
   * Renews a claim that may have expired. If this succeeds, nobody else had it in the meantime.
   *
   * @throws ProglogError `cursor-taken` if the claim has ended.
   */
  async hold(limits: Deadline): Promise<void> {
    while (!this.isHeld) await this.#renew(limits);
  }

  /** Stops the renewals. */
  stop(): void {
    this.#stopping.abort();
    this.#timer?.cancel();
  }

  #renewLater(): void {
    const { calls, isAlive } = this.#parts;
    const { signal } = this.#stopping;
    const { clock } = calls.parts;
    const everyMs = Math.min(renewMsMax, Math.floor(this.#leaseMs / 3));
    // A process renews all its claims together, so that they share messages and confirmations.
    this.#timer = clock.setTimer(everyMs - (Math.floor(clock.now()) % everyMs), () => {
      // Claims don't expire while there is no leader. So if this renewal fails, it's enough to wait
      // for the next one.
      void calls
        .within({ signal, timeoutMs: renewMsMax }, async (limits) => this.#renew(limits))
        .catch(() => undefined)
        .then(() => {
          if (!signal.aborted && !calls.isClosed && isAlive()) this.#renewLater();
        });
    });
    // A loop that the program has dropped without ending it must not keep the process alive.
    this.#timer.unref?.();
  }

  async #renew(limits: Deadline): Promise<void> {
    const sentMs = this.#parts.calls.parts.clock.now();
    await this.#parts.renew(limits);
    this.#heldUntilMs = Math.max(this.#heldUntilMs, sentMs + this.#leaseMs);
  }
}
