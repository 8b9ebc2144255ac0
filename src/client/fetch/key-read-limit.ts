/**
 * Limits an HTTP client's concurrent reads of keys. Each needs a connection, and thousands at once
 * would all time out.
 *
 * Each log has its own limit, and an overdue read stops counting, because it may wait for the
 * bucket. A browser is the exception. It queues the requests beyond its six connections, and the
 * client would take that wait for a silent server.
 */
import { ProglogError } from "../../common/errors.js";
import { Semaphore } from "../../common/semaphore.js";
import { overdueMs } from "../core/liveness-probe.js";
import type { LogLookup } from "../core/log-lookup.js";
import type { Deadline } from "../core/retries.js";

const inFlightMax = { browser: 6, perLog: 64 };

export class KeyReadLimit {
  readonly #isBrowser = "document" in globalThis || "importScripts" in globalThis;
  /** By log, or in a browser by this object. A read waits only until its deadline. */
  readonly #permits = new WeakMap<object, Semaphore>();

  /**
   * Waits until a read may start.
   *
   * @returns The function to call when the read has ended.
   * @throws ProglogError `unavailable` at the deadline; the signal's reason.
   */
  async admit(log: LogLookup, { signal, deadlineMs }: Deadline): Promise<() => void> {
    const { clock } = log.calls.parts;
    const ms = Math.max(1, deadlineMs - clock.now());
    const release = await this.#permitsOf(log).acquire(signal, { clock, ms, error: lateError });
    if (this.#isBrowser) return release;
    const timer = clock.setTimer(overdueMs, release);
    return () => {
      timer.cancel();
      release();
    };
  }

  #permitsOf(log: LogLookup): Semaphore {
    const owner = this.#isBrowser ? this : log;
    const placesMax = this.#isBrowser ? inFlightMax.browser : inFlightMax.perLog;
    const permits = this.#permits.get(owner) ?? new Semaphore({ placesMax, waitingMax: Infinity });
    this.#permits.set(owner, permits);
    return permits;
  }
}

function lateError(): ProglogError {
  const detail = "The read timed out while it waited for the client's earlier reads of keys.";
  return new ProglogError("unavailable", detail, { outcome: null });
}
