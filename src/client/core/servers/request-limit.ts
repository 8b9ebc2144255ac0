/**
 * Bounds the open requests of an HTTP client. Each needs a connection, and a process may often open
 * only 1024 files. Requests that a server holds on purpose don't count: a program has one for each
 * worker, wait, or consumer with `follow`, and up to three for a log's appends with `w`.
 *
 * Requests of one kind, such as the reads of one log, may hold at most twice as many places as are
 * free. So those that wait for a slow bucket always leave places for other kinds.
 *
 * Reads of keys come in large bursts and are quick, so they have a lower limit, which saves
 * connections. A slow one may wait for the bucket, so it stops counting against that limit, unless
 * a server says that it's busy. A browser queues the requests beyond its six connections, and the
 * client would take that wait for a silent server. So there, all reads of keys are one kind, which
 * has six places.
 *
 * A request that is given up loses its connection. The calls of a burst time out one after another,
 * so each would open a connection at its last moment. A place therefore rests before it passes on.
 *
 * Invariants: requests of one kind start in order, and the kinds take turns.
 */
import { onAbort } from "../../../common/abort.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { Outcome } from "../../../common/errors.ts";
import type { Health } from "./health.ts";

export const requestsMax = 384;

/** The limits for reads of keys: in all, and of one log. A read is slow after `quickMs`. */
const keyReads = { kind: "keys", requestsMax: 100, ofLogMax: 64, quickMs: 400 };
const restMs = 100;
const inBrowser = { kind: "browser", requestsMax: 6 };

/** A request's method, and its path without the query. */
export function kindOf(method: string, path: string): string {
  const isBrowser = "document" in globalThis || "importScripts" in globalThis;
  const isOfKey = method === "GET" && /[?&]key=/.test(path);
  if (isBrowser && isOfKey) return inBrowser.kind;
  return `${isOfKey ? keyReads.kind : method} ${path.replace(/\?.*/, "")}`;
}

interface Wait {
  readonly signal: AbortSignal;
  readonly deadlineMs: number;
  /** The outcome in the error at the deadline. */
  readonly outcome: Outcome | null;
}

export class RequestLimit {
  readonly #clock: Clock;
  readonly #health: Pick<Health, "isAnyBusy">;
  #freeCount = requestsMax;
  readonly #openCounts = new Map<string, number>();
  /** The reads of keys that count against their limit: by kind, and in all. */
  readonly #quickCounts = new Map<string, number>();
  #quickCount = 0;
  /** The functions that start the waiting requests, by kind. Their callers bound their number. */
  readonly #waiting = new Map<string, Set<() => void>>();

  constructor(clock: Clock, health: Pick<Health, "isAnyBusy">) {
    this.#clock = clock;
    this.#health = health;
  }

  /** Takes a place if that needs no wait. The caller then calls `hold` or `give`. */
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

  /** Uses a place that was taken. @returns The function that returns it. */
  hold(kind: string): (isGivenUp: boolean) => void {
    let isQuick = isKeyRead(kind);
    const slowDown = (): void => {
      if (this.#health.isAnyBusy) {
        timer = this.#clock.setTimer(keyReads.quickMs, slowDown);
        return;
      }
      isQuick = false;
      this.#countQuick(kind, -1);
      this.#startWaiting();
    };
    let timer = isQuick ? this.#clock.setTimer(keyReads.quickMs, slowDown) : undefined;
    return (isGivenUp) => {
      timer?.cancel();
      const give = (): void => this.give(kind, isQuick);
      if (isGivenUp && this.#waiting.has(kind)) this.#clock.setTimer(restMs, give);
      else give();
    };
  }

  give(kind: string, isQuick = isKeyRead(kind)): void {
    add(this.#openCounts, kind, -1);
    if (isQuick) this.#countQuick(kind, -1);
    this.#freeCount += 1;
    this.#startWaiting();
  }

  #countQuick(kind: string, change: number): void {
    add(this.#quickCounts, kind, change);
    this.#quickCount += change;
  }

  #startWaiting(): void {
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
    if (isKeyRead(kind)) {
      const isFull = (this.#quickCounts.get(kind) ?? 0) >= keyReads.ofLogMax;
      if (isFull || this.#quickCount >= keyReads.requestsMax) return false;
      this.#countQuick(kind, 1);
    }
    add(this.#openCounts, kind, 1);
    this.#freeCount -= 1;
    return true;
  }
}

function isKeyRead(kind: string): boolean {
  return kind.startsWith(keyReads.kind);
}

function add(counts: Map<string, number>, kind: string, change: number): void {
  const count = (counts.get(kind) ?? 0) + change;
  if (count > 0) counts.set(kind, count);
  else counts.delete(kind);
}

function lateError(outcome: Outcome | null): ProglogError {
  const detail = "The client has too many open requests, and this one timed out waiting for them.";
  return new ProglogError("unavailable", detail, { outcome });
}
