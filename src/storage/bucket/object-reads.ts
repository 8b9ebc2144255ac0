/**
 * Reads evicted segments from their objects, through a cache of ranges in memory.
 *
 * A single read gets the pages that it touches. A sequential reader (sequential-reads.ts)
 * prefetches the next ranges, but only into cache space that no other such reader needs. So with
 * many readers, each reads more slowly, and nothing is downloaded twice.
 *
 * Invariants: every read ends within `readTimeoutMs`. A result is a copy, so it keeps no range in
 * memory.
 */
import { present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError, stopping } from "../../common/errors.ts";
import type {
  RemoteIndex,
  RemoteSegments,
  StoredRef,
} from "../commit-log/bucket/remote-segments.ts";
import { DamageError } from "../damage.ts";
import type { StoredBytes } from "../commit-log/segment-bytes.ts";
import type { ByteRange } from "./bucket.ts";
import { RangeCache } from "./range-cache.ts";
import type { CachedRange } from "./range-cache.ts";
import { RangeRequests, readTimeoutMs, repeatMs } from "./range-requests.ts";
import { decodeIndex } from "./segment-object.ts";
import { runIdleMs, SequentialReads } from "./sequential-reads.ts";
import type { ObjectPart, Span } from "./sequential-reads.ts";

export interface ObjectReadsParts {
  /**
   * Makes one try to read a part of the cluster's object with this name.
   *
   * @throws BucketError; the signal's reason; ProglogError if no further try can help.
   */
  readonly get: (name: string, range: ByteRange, signal: AbortSignal) => Promise<Buffer>;
  /** A reader has found damage in the object with this name. */
  readonly onDamage?: (name: string) => void;
  readonly clock: Clock;
  readonly cacheBytes: number;
}

const pageBytesMax = 1024 * 1024;
/** A long run gets this many ranges ahead, each of this many pages if the cache is large enough. */
const ahead = { count: 4, pages: 4 };
/** Reading ahead stops when runs need this share of the cache. */
const aheadShare = 3 / 4;
/** A small range counts as this share of a page, which limits their number. */
const costShareMin = 1 / 64;
/** An index is kept decoded too, in arrays that may be half empty. */
const indexCostFactor = 3;
/** Far below the number of calls that a server takes, so that the others still get through. */
const waitingMax = 1024;

export class ObjectReads implements RemoteSegments {
  readonly #clock: Clock;
  readonly #onDamage: ObjectReadsParts["onDamage"];
  readonly #pageBytes: number;
  /** The size of a range that is read ahead. */
  readonly #strideBytes: number;
  readonly #cache: RangeCache;
  readonly #runs: SequentialReads;
  readonly #requests: RangeRequests;
  #waitingCount = 0;
  #isClosed = false;

  constructor({ get, onDamage, clock, cacheBytes }: ObjectReadsParts) {
    const pageBytes = Math.min(pageBytesMax, Math.ceil(cacheBytes / 4));
    const pages = Math.floor(cacheBytes / pageBytes / (2 * ahead.count));
    this.#clock = clock;
    this.#onDamage = onDamage;
    this.#pageBytes = pageBytes;
    this.#strideBytes = pageBytes * Math.max(1, Math.min(ahead.pages, pages));
    const aheadBytes = ahead.count * this.#strideBytes;
    this.#cache = new RangeCache({ bytesMax: cacheBytes, aheadBytes });
    this.#runs = new SequentialReads(clock, pageBytes);
    const makeRoom = this.#makeRoom.bind(this);
    this.#requests = new RangeRequests({ get, clock, cache: this.#cache, makeRoom });
  }

  open(ref: StoredRef): StoredBytes {
    const { name, storeBytes } = ref.stored;
    const part = { ref, from: 0, to: storeBytes };
    return {
      path: name,
      read: async (position, bytes) => this.#read(part, { position, bytes }),
      size: async () => Promise.resolve(storeBytes),
    };
  }

  async readKeys(ref: StoredRef, range: ByteRange): Promise<Buffer> {
    const { storeBytes, indexBytes, keysBytes } = ref.stored;
    const from = storeBytes + indexBytes;
    return this.#read({ ref, from, to: from + keysBytes }, range);
  }

  async indexOf(ref: StoredRef): Promise<RemoteIndex> {
    this.#refuseClosed();
    const { name, storeBytes: from, indexBytes } = ref.stored;
    const known = this.#cache.from(name, from);
    if (known?.from !== from || known.bytes === undefined) this.#refuseCrowd();
    const span = { from, to: from + indexBytes };
    const range = known?.from === from ? known : this.#ask(name, span, indexCostFactor);
    await this.#whenThere([range]);
    range.index ??= decodeIndex(ref, present(range.bytes, "the range has arrived"));
    if (range.index !== undefined) return range.index;
    throw new DamageError(name, from, "the object's index is damaged");
  }

  forget({ stored: { name } }: StoredRef): void {
    this.#onDamage?.(name);
    this.#runs.forget(name);
    for (const range of this.#cache.of(name)) {
      if (range.bytes === undefined) this.#requests.abandon(range);
      else this.#cache.remove(range);
    }
    this.#requests.advance();
  }

  /** Ends all waits and requests. Later reads fail at once. */
  close(): void {
    this.#isClosed = true;
    this.#requests.close(stopping());
    this.#cache.clear();
  }

  #refuseClosed(): void {
    if (this.#isClosed) throw stopping();
  }

  #refuseCrowd(): void {
    if (this.#waitingCount < waitingMax) return;
    throw new ProglogError("unavailable", "Too many reads are waiting for the bucket. Retry.");
  }

  /** @param position Counts from the start of the part. */
  async #read(part: ObjectPart, { position, bytes }: ByteRange): Promise<Buffer> {
    this.#refuseClosed();
    const from = part.from + position;
    const to = Math.min(part.to, from + bytes);
    if (to <= from) return Buffer.alloc(0);
    const ranges = this.#rangesFor(part, { from, to });
    const { isLong } = this.#runs.note(part, { from, to });
    const arrival = this.#whenThere(ranges);
    if (isLong) this.#readAhead(part, to, ranges.at(-1)?.to ?? to);
    await arrival;
    const copy = Buffer.allocUnsafe(to - from);
    for (const range of ranges) {
      const start = Math.max(from, range.from);
      const source = present(range.bytes, "the range has arrived");
      source.copy(copy, start - from, start - range.from, Math.min(to, range.to) - range.from);
    }
    return copy;
  }

  /** The ranges that cover a span. It asks for the missing pages, adjacent ones together. */
  #rangesFor(part: ObjectPart, { from, to }: Span): CachedRange[] {
    const { name } = part.ref.stored;
    const pageStart = (at: number): number => at - ((at - part.from) % this.#pageBytes);
    const end = Math.min(part.to, pageStart(to - 1) + this.#pageBytes);
    const ranges: CachedRange[] = [];
    for (let at = pageStart(from); at < to;) {
      const next = this.#cache.from(name, at);
      const known = next !== undefined && next.from <= at ? next : undefined;
      if (known?.bytes === undefined) this.#refuseCrowd();
      const range = known ?? this.#ask(name, { from: at, to: Math.min(end, next?.from ?? end) });
      ranges.push(range);
      at = range.to;
    }
    return ranges;
  }

  #ask(name: string, { from, to }: Span, costFactor = 1): CachedRange {
    const cost = Math.max(costFactor * (to - from), Math.ceil(costShareMin * this.#pageBytes));
    const range: CachedRange = { name, from, to, cost, bytes: undefined, readers: new Set() };
    this.#requests.add(range);
    return range;
  }

  /** @param from The end of the range in which the read has ended. */
  #readAhead(part: ObjectPart, position: number, from: number): void {
    const { name } = part.ref.stored;
    const end = Math.min(part.to, position + ahead.count * this.#strideBytes);
    for (let at = from; at < end && this.#requests.hasSparePlace;) {
      const next = this.#cache.from(name, at);
      if (next !== undefined && next.from <= at) {
        at = next.to;
        continue;
      }
      const to = Math.min(part.to, at + this.#strideBytes, next?.from ?? Infinity);
      const wanted = this.#cache.wantedBy(this.#runs.activeWithin(runIdleMs));
      const wantedBytes = [...wanted].reduce((sum, { cost }) => sum + cost, to - at);
      if (wantedBytes > aheadShare * this.#cache.bytesMax) return;
      if (!this.#cache.makeRoom(to - at, wanted)) return;
      this.#ask(name, { from: at, to });
      this.#requests.advance();
      at = to;
    }
  }

  /** Takes what no run needs, then what slow runs need. Only after a wait, it takes anything. */
  #makeRoom({ cost }: CachedRange, waitedMs: number): boolean {
    const cache = this.#cache;
    const keeping = (withinMs: number): boolean =>
      cache.makeRoom(cost, cache.wantedBy(this.#runs.activeWithin(withinMs)));
    if (cache.fits(cost) || keeping(runIdleMs) || keeping(repeatMs)) return true;
    if (cost > cache.bytesMax) return cache.makeRoom(cache.bytesMax, new Set());
    return waitedMs >= repeatMs && keeping(0);
  }

  /** @throws ProglogError `unavailable`; DamageError */
  async #whenThere(ranges: readonly CachedRange[]): Promise<void> {
    const isThere = (): boolean => ranges.every(({ bytes }) => bytes !== undefined);
    for (const range of ranges) this.#cache.use(range);
    if (isThere()) {
      // The read may have left a range behind whose space another read needs.
      this.#requests.advance();
      return;
    }
    const { promise: arrival, resolve: end } = Promise.withResolvers<Error | undefined>();
    const wake = (error?: Error): void => {
      if (error !== undefined || isThere()) end(error);
    };
    const timer = this.#clock.setTimer(readTimeoutMs, () => end(this.#tooSlow()));
    for (const { readers } of ranges) readers.add(wake);
    this.#waitingCount += 1;
    this.#requests.advance();
    const error = await arrival;
    timer.cancel();
    this.#waitingCount -= 1;
    for (const range of ranges) {
      range.readers.delete(wake);
      this.#requests.abandon(range);
    }
    this.#requests.advance();
    if (error !== undefined) throw error;
  }

  /** Clients get this text, so it doesn't repeat what the bucket has said. */
  #tooSlow(): ProglogError {
    const why = this.#requests.isFailing ? "which is failing" : "which didn't respond in time";
    return new ProglogError("unavailable", `These records are only in the bucket, ${why}. Retry.`);
  }
}
