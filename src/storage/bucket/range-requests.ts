/**
 * Downloads byte ranges of objects into the cache, in FIFO order, with limited concurrency and with
 * retries.
 *
 * A slow request is hedged: it keeps running beside its retry, because a slow network would
 * otherwise finish neither.
 *
 * Invariant: a request reserves its space in the cache before it starts.
 */
import type { Clock, Timer } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { DamageError } from "../damage.ts";
import { isNotFound } from "./bucket.ts";
import type { ByteRange } from "./bucket.ts";
import type { CachedRange, RangeCache } from "./range-cache.ts";

export interface RangeRequestsParts {
  readonly get: (name: string, range: ByteRange, signal: AbortSignal) => Promise<Buffer>;
  readonly clock: Clock;
  readonly cache: RangeCache;
  /** Evicts for a range that a read has waited for so long. @returns True if there is room. */
  readonly makeRoom: (range: CachedRange, waitedMs: number) => boolean;
}

/** A range until it has arrived. */
interface Pending {
  readonly range: CachedRange;
  readonly sinceMs: number;
  /** When each was started. There are at most two, the older one first. */
  readonly requests: Map<AbortController, number>;
  failureCount: number;
  timer: Timer | undefined;
}

/** How long a read waits, and how long a request may take. */
export const readTimeoutMs = 5000;
export const repeatMs = 1000;
const requestsMax = 32;
/** Reading ahead leaves the rest of `requestsMax` to reads that wait. */
const aheadRequestsMax = 24;
/** The pause after the first failure. It doubles up to `repeatMs`. */
const pauseMs = 100;

export class RangeRequests {
  /** True if the last request that has ended has failed. */
  isFailing = false;
  readonly #parts: RangeRequestsParts;
  readonly #pending = new Map<CachedRange, Pending>();
  /** The ranges that need a further request, in order. */
  readonly #line = new Set<Pending>();
  #requestCount = 0;

  constructor(parts: RangeRequestsParts) {
    this.#parts = parts;
  }

  /** True if a request that nobody waits for would delay none of the others. */
  get hasSparePlace(): boolean {
    return this.#line.size === 0 && this.#requestCount < aheadRequestsMax;
  }

  /** Puts a new range in line. Call `advance` afterwards. */
  add(range: CachedRange): void {
    const sinceMs = this.#parts.clock.now();
    const requests = new Map<AbortController, number>();
    const pending = { range, sinceMs, requests, failureCount: 0, timer: undefined };
    this.#parts.cache.add(range);
    this.#pending.set(range, pending);
    this.#line.add(pending);
    this.#lookAfter(pending, repeatMs);
  }

  /** Starts the requests that fit within the concurrency limit and the cache. */
  advance(): void {
    const { clock, makeRoom } = this.#parts;
    for (const pending of this.#line) {
      const { range, sinceMs, requests } = pending;
      if (this.#requestCount >= requestsMax) return;
      if (makeRoom(range, clock.now() - sinceMs)) this.#start(pending);
      else if (requests.size > 0) continue;
      // Reads that hold one range and wait for another could otherwise wait for each other.
      else if (this.#requestCount === 0 && clock.now() - sinceMs >= repeatMs) this.#start(pending);
      else return;
    }
  }

  /** Gives up on a range if its last reader has given up. */
  abandon(range: CachedRange): void {
    const pending = this.#pending.get(range);
    if (pending !== undefined && range.readers.size === 0) this.#drop(pending);
  }

  #lookAfter(pending: Pending, delayMs: number): void {
    const { clock } = this.#parts;
    pending.timer?.cancel();
    pending.timer = clock.setTimer(delayMs, () => {
      this.#lookAfter(pending, repeatMs);
      const { range, requests } = pending;
      for (const [nth, [request, startMs]] of [...requests].entries()) {
        const limitMs = nth === 0 ? readTimeoutMs : 2 * repeatMs;
        if (clock.now() - startMs >= limitMs) this.#abort(pending, request);
      }
      if (range.readers.size > 0 && requests.size < 2) this.#line.add(pending);
      else if (requests.size === 0) this.#drop(pending);
      this.advance();
    });
  }

  #start(pending: Pending): void {
    const { name, from, to, cost } = pending.range;
    const request = new AbortController();
    this.#line.delete(pending);
    pending.requests.set(request, this.#parts.clock.now());
    this.#requestCount += 1;
    this.#parts.cache.usedBytes += cost;
    this.#lookAfter(pending, repeatMs);
    const end = (settle: () => void): void => {
      if (!this.#release(pending, request)) return;
      settle();
      this.advance();
    };
    const get = async (): Promise<Buffer> =>
      this.#parts.get(name, { position: from, bytes: to - from }, request.signal);
    get().then(
      (bytes) => end(() => this.#arrived(pending, bytes)),
      (error: unknown) => end(() => this.#failed(pending, error as Error)),
    );
  }

  /** @returns False if the request has been aborted. */
  #release({ requests, range }: Pending, request: AbortController): boolean {
    if (!requests.delete(request)) return false;
    this.#requestCount -= 1;
    this.#parts.cache.usedBytes -= range.cost;
    return true;
  }

  #abort(pending: Pending, request: AbortController): void {
    this.#release(pending, request);
    request.abort(new Error("the range isn't needed from this request any more"));
  }

  #arrived(pending: Pending, bytes: Buffer): void {
    const { range } = pending;
    const { name, from, to, readers } = range;
    this.isFailing = false;
    if (bytes.length < to - from) {
      this.#drop(pending, new DamageError(name, from + bytes.length, "the object is too short"));
      return;
    }
    this.#end(pending);
    this.#parts.cache.fill(range, bytes);
    for (const wake of readers) wake();
  }

  #failed(pending: Pending, error: Error): void {
    const { name, from } = pending.range;
    if (isNotFound(error)) {
      this.#drop(pending, new DamageError(name, from, "the object is missing or too short", error));
    } else if (error instanceof ProglogError) {
      this.#drop(pending, error);
    } else {
      this.isFailing = true;
      this.#lookAfter(pending, Math.min(repeatMs, pauseMs * 2 ** pending.failureCount));
      pending.failureCount += 1;
    }
  }

  #end(pending: Pending): void {
    pending.timer?.cancel();
    this.#line.delete(pending);
    this.#pending.delete(pending.range);
    for (const request of pending.requests.keys()) this.#abort(pending, request);
  }

  /** @param error For the range's readers, if it has any. */
  #drop(pending: Pending, error?: Error): void {
    this.#end(pending);
    this.#parts.cache.remove(pending.range);
    for (const wake of pending.range.readers) wake(error);
  }

  close(error: Error): void {
    for (const pending of this.#pending.values()) this.#drop(pending, error);
  }
}
