/**
 * Limits an HTTP client's concurrent reads of keys, well below the bound on all its requests
 * (request-limit.ts). More at once would be no quicker, and transactions would only conflict more.
 *
 * One log can't take all permits. An overdue read stops counting if its server is idle, because it
 * then waits for the bucket. More reads would only flood a server that is busy or restarts.
 *
 * A browser is the exception. It queues the requests beyond its six connections, and the client
 * would take that wait for a silent server.
 */
import { ProglogError } from "../../../common/errors.js";
import { Semaphore } from "../../../common/semaphore.js";
import type { LogLookup } from "../../core/log-lookup.js";
import type { Deadline } from "../../core/retries.js";
import type { HttpServers } from "../servers.js";

const inFlightMax = { browser: 6, client: 100, perLog: 64 };

export class KeyReadLimit {
  readonly #servers: Pick<HttpServers, "liveness" | "current">;
  readonly #isBrowser = "document" in globalThis || "importScripts" in globalThis;
  readonly #ofClient = semaphoreOf(this.#isBrowser ? inFlightMax.browser : inFlightMax.client);
  readonly #ofLog = new WeakMap<LogLookup, Semaphore>();

  constructor(servers: Pick<HttpServers, "liveness" | "current">) {
    this.#servers = servers;
  }

  /**
   * Waits until a read may start.
   *
   * @returns The function to call when the read has ended.
   * @throws ProglogError `unavailable` at the deadline; the signal's reason.
   */
  async admit(log: LogLookup, { signal, deadlineMs }: Deadline): Promise<() => void> {
    const { clock } = log.calls.parts;
    const acquire = async (permits: Semaphore): Promise<() => void> =>
      permits.acquire(signal, {
        clock,
        ms: Math.max(1, deadlineMs - clock.now()),
        error: lateError,
      });
    if (this.#isBrowser) return acquire(this.#ofClient);
    const ofLog = this.#ofLog.get(log) ?? semaphoreOf(inFlightMax.perLog);
    this.#ofLog.set(log, ofLog);
    const releaseLog = await acquire(ofLog);
    const releaseClient = await acquire(this.#ofClient).catch((error: unknown) => {
      releaseLog();
      throw error;
    });
    const release = (): void => {
      unwatch();
      releaseClient();
      releaseLog();
    };
    const unwatch = this.#servers.liveness.whenSlowAlone(() => this.#servers.current, release);
    return release;
  }
}

/** Its queue needs no limit, because a read waits only until its deadline. */
function semaphoreOf(placesMax: number): Semaphore {
  return new Semaphore({ placesMax, waitingMax: Infinity });
}

function lateError(): ProglogError {
  const detail = "The read timed out while it waited for the client's earlier reads of keys.";
  return new ProglogError("unavailable", detail, { outcome: null });
}
