/**
 * Bounds the open requests of an HTTP client. Each needs a connection, and a process may often open
 * only 1024 files. Requests that a server holds on purpose don't count: a program has one for each
 * worker, wait, or consumer with `follow`, and up to three for a log's appends with `w`.
 *
 * Requests of one kind, such as the reads of one log, may hold at most twice as many places as are
 * free. So those that wait for a slow bucket always leave places for other kinds.
 *
 * A browser queues the requests beyond its six connections, and the client would take that wait for
 * a silent server. So there, all reads of keys are one kind, which has six places.
 *
 * Invariants: requests of one kind start in order, and the kinds take turns.
 */
import { onAbort } from "../../../common/abort.js";
import type { Clock } from "../../../common/clock.js";
import { ProglogError } from "../../../common/errors.js";
import type { Outcome } from "../../../common/errors.js";

export const requestsMax = 384;

const inBrowser = { kind: "keys", requestsMax: 6 };

/** A request's method, and its path without the query. */
export function kindOf(method: string, path: string): string {
  const isBrowser = "document" in globalThis || "importScripts" in globalThis;
  if (isBrowser && method === "GET" && /[?&]key=/.test(path)) return inBrowser.kind;
  return `${method} ${path.replace(/\?.*/, "")}`;
}

interface Wait {
  readonly signal: AbortSignal;
  readonly deadlineMs: number;
  /** The outcome in the error at the deadline. */
  readonly outcome: Outcome | null;
}

export class RequestLimit {
  readonly #clock: Clock;
  #freeCount = requestsMax;
  readonly #openCounts = new Map<string, number>();
  /** The functions that start the waiting requests, by kind. Their callers bound their number. */
  readonly #waiting = new Map<string, Set<() => void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Takes a place if that needs no wait. The caller returns it with `give`. */
  tryTake(kind: string): boolean {
    return !this.#waiting.has(kind) && this.#takeIfFree(kind);
  }

  /** @throws ProglogError `unavailable` at the deadline; the signal's reason. */
  async take(kind: string, { signal, deadlineMs, outcome }: Wait): Promise<void> {
    signal.throwIfAborted();
    if (this.tryTake(kind)) return;
    const queue = this.#waiting.get(kind) ?? new Set();
    this.#waiting.set(kind, queue);
    await new Promise<void>((resolve, reject) => {
      const end = (error?: Error): void => {
        queue.delete(start);
        if (queue.size === 0) this.#waiting.delete(kind);
        timer?.cancel();
        forget();
        if (error === undefined) resolve();
        else reject(error);
      };
      const start = (): void => end();
      const leftMs = Math.max(0, deadlineMs - this.#clock.now());
      const timer =
        leftMs < Infinity ? this.#clock.setTimer(leftMs, () => end(lateError(outcome))) : undefined;
      const forget = onAbort(signal, () => end(signal.reason as Error));
      queue.add(start);
    });
  }

  give(kind: string): void {
    const count = (this.#openCounts.get(kind) ?? 0) - 1;
    if (count > 0) this.#openCounts.set(kind, count);
    else this.#openCounts.delete(kind);
    this.#freeCount += 1;
    // A kind that is served goes to the end of the map, where this loop reaches it again.
    for (const [next, queue] of this.#waiting) {
      if (this.#freeCount === 0) return;
      if (!this.#takeIfFree(next)) continue;
      const [start] = queue;
      start?.();
      if (this.#waiting.delete(next)) this.#waiting.set(next, queue);
    }
  }

  #takeIfFree(kind: string): boolean {
    const count = this.#openCounts.get(kind) ?? 0;
    if (count >= 2 * this.#freeCount) return false;
    if (kind === inBrowser.kind && count >= inBrowser.requestsMax) return false;
    this.#openCounts.set(kind, count + 1);
    this.#freeCount -= 1;
    return true;
  }
}

function lateError(outcome: Outcome | null): ProglogError {
  const detail = "The client has too many open requests, and this one timed out waiting for them.";
  return new ProglogError("unavailable", detail, { outcome });
}
