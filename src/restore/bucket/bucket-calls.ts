/**
 * The bucket client of the command-line tools. Each attempt has a timeout, and transient errors are
 * retried for two minutes.
 *
 * A store may answer the read of a damaged object with an error, or reset the connection as Garage
 * does. So an object counts as damaged if its reads keep failing while other requests work.
 *
 * A refusal, a busy store or a timeout usually says nothing about the object. The object counts as
 * "withheld" by the store only if the retries are used up, and a small piece of it keeps failing
 * between equally large reads of other objects.
 */
import { linkedAbort, withTimeout } from "../../common/abort.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import { backoffMs } from "../../common/random.ts";
import type { Random } from "../../common/random.ts";
import { bucketLimits } from "../../service/bucket/limits.ts";
import {
  BucketError,
  BusyStore,
  isNotFound,
  StaleCredentials,
} from "../../storage/bucket/bucket.ts";
import type { Bucket, ByteRange, ListRequest } from "../../storage/bucket/bucket.ts";
import type { ListedObject } from "../../storage/bucket/bucket.ts";
import { checksumBytes, contentsOf } from "../../storage/bucket/objects.ts";
import { ObjectChecksum, wrongChecksum } from "../../storage/bucket/objects.ts";
import { DamageError, isDamage } from "../../storage/damage.ts";

const retry = { baseMs: 100, maxMs: 5000 };
/**
 * An object counts as damaged after this many failed reads in a row, over at least this time, while
 * other requests work.
 */
const unreadable = { countMin: 6, msMin: 5000 };
/** An object counts as withheld after this many failed reads of one piece. */
const withheld = { countMin: 4, pauseMs: 1000, pieceBytes: 64 * 1024 };
/** Garage stores objects up to this size inline with their metadata, not on its data disks. */
const inlineBytesMax = 3072;
const waitNotice = { afterMs: 5000, everyMs: 60_000 };
const listedMax = 3;
/** A refusal makes the adapter load its credentials again, so the call is retried for this long. */
const refusedMs = 3000;
/** The lowest throughput that timeouts allow for. Concurrent calls share the bandwidth. */
const bytesPerMsMin = 64;
/** `check` reads this much at a time. */
export const checkedBytesMax = 8 * 1024 * 1024;

export interface BucketCallsParts {
  readonly bucket: Bucket;
  readonly clock: Clock;
  readonly random: Random;
  readonly signal?: AbortSignal | undefined;
  /** How long a call is retried after its first failure. */
  readonly patienceMs?: number | undefined;
  /** Replaces `patienceMs` until the bucket has answered once. A wrong endpoint never answers. */
  readonly firstPatienceMs?: number | undefined;
  /** Called with a message when calls have failed for a while, at most once a minute. */
  readonly onWait?: ((line: string) => void) | undefined;
  /** If given, a withheld object isn't damage, but a BucketError that ends with this advice. */
  readonly withheldAdvice?: string | undefined;
}

/** An object of a cluster. Its key is the cluster's id, a slash, and its name. */
export interface ClusterObject extends ListedObject {
  readonly name: string;
}

export function objectOf(clusterId: string, name: string, bytes: number): ClusterObject {
  return { key: `${clusterId}/${name}`, name, bytes };
}

/** The error for an object that is needed and isn't there. */
export class MissingObject extends DamageError {
  constructor(key: string) {
    super(key, 0, "the object is missing");
  }
}

/** Returns damage as a value, and throws any other error. */
export function asDamage(error: unknown): DamageError {
  if (isDamage(error)) return error;
  throw error;
}

/** The methods throw a BucketError or the signal's reason, and reads also throw a DamageError. */
export class BucketCalls {
  readonly #parts: BucketCallsParts;
  #lastNoticeMs = -Infinity;
  /** The objects that the store doesn't deliver, by key. */
  readonly #unreadable = new Map<string, DamageError>();
  /** The largest objects that listings have shown. */
  #listed: readonly ListedObject[] = [];
  /** The largest object that was read. A store may keep small objects apart from the others. */
  #largest: ListedObject | undefined;
  #hasAnswered = false;

  constructor(parts: BucketCallsParts) {
    this.#parts = parts;
  }

  get address(): string {
    return this.#parts.bucket.address;
  }

  /** Reads an object or a range of it, without a check. */
  async get({ key, bytes }: ListedObject, range?: ByteRange): Promise<Buffer> {
    const { bucket, clock } = this.#parts;
    const known = this.#unreadable.get(key);
    if (known !== undefined) throw known;
    let failedMs: readonly number[] = [];
    const read: Try<Buffer> = async (end) => {
      try {
        return await bucket.get(key, range, end);
      } catch (error) {
        if (isNotFound(error)) throw new MissingObject(key);
        const isFault = error instanceof BucketError && error.fault === "unavailable";
        const isOwn =
          isFault && !(error instanceof BusyStore) && (await this.#servesOthers(key, end));
        failedMs = isOwn ? [...failedMs, clock.now()] : [];
        const isLong = clock.now() - (failedMs[0] ?? Infinity) >= unreadable.msMin;
        if (!isLong || failedMs.length < unreadable.countMin) throw error;
        throw this.#markUnreadable(key, "the store can't deliver the object");
      }
    };
    const contents = await this.#call(range?.bytes ?? bytes, read).catch(async (error: unknown) => {
      if (!mayWithhold(error)) throw error;
      const pieces = await this.#readInPieces({ key, bytes }, range);
      if (pieces === "unclear") throw error;
      if (pieces !== "withheld") return pieces;
      const { withheldAdvice } = this.#parts;
      throw withheldAdvice === undefined
        ? this.#markUnreadable(
            key,
            `the store delivers other objects, but not this one (${error.message})`,
          )
        : new BucketError(
            error.fault,
            `The store delivers other objects, but not ${key}. ${error.message} ${withheldAdvice}`,
          );
    });
    if (bytes > (this.#largest?.bytes ?? 0)) this.#largest = { key, bytes };
    return contents;
  }

  #markUnreadable(key: string, what: string): DamageError {
    const damage = new DamageError(key, 0, what);
    this.#unreadable.set(key, damage);
    return damage;
  }

  /**
   * Reads an object in small ranges. A download may stall at any position, and small reads
   * distinguish such a stall from a slow link.
   */
  async #readInPieces(
    object: ListedObject,
    range: ByteRange = { position: 0, bytes: object.bytes },
  ): Promise<Buffer | "withheld" | "unclear"> {
    const other = await this.#findOtherReadable(object);
    if (other === undefined) return "unclear";
    const end = Math.min(object.bytes, range.position + range.bytes);
    const pieces: Buffer[] = [];
    for (let [position, failedCount] = [range.position, 0]; position < end;) {
      const bytes = Math.min(withheld.pieceBytes, other.bytes, end - position);
      const piece = await this.#readOnce(object.key, { position, bytes });
      if (!(piece instanceof BucketError)) {
        pieces.push(piece);
        [position, failedCount] = [position + bytes, 0];
        continue;
      }
      if (!mayWithhold(piece) || !(await this.#canRead(other, bytes))) return "unclear";
      failedCount += 1;
      if (failedCount === withheld.countMin) return "withheld";
      await this.#pause(withheld.pauseMs);
    }
    return Buffer.concat(pieces);
  }

  /** Finds another object that can be read. A listing is no test: it needs another permission. */
  async #findOtherReadable({ key, bytes }: ListedObject): Promise<ListedObject | undefined> {
    const smallBytes = bytes > inlineBytesMax ? inlineBytesMax : 0;
    for (const other of [this.#largest, ...this.#listed]) {
      if (other === undefined || other.key === key || other.bytes <= smallBytes) continue;
      if (await this.#canRead(other, withheld.pieceBytes)) return other;
    }
    return undefined;
  }

  async #canRead({ key }: ListedObject, bytes: number): Promise<boolean> {
    return !((await this.#readOnce(key, { position: 0, bytes })) instanceof BucketError);
  }

  async #readOnce(key: string, range: ByteRange): Promise<Buffer | BucketError> {
    const { bucket } = this.#parts;
    try {
      return await this.#try(range.bytes, async (end) => bucket.get(key, range, end), true);
    } catch (error) {
      if (error instanceof BucketError) return error;
      throw error;
    }
  }

  async #servesOthers(key: string, end: AbortSignal): Promise<boolean> {
    const { bucket } = this.#parts;
    const other = this.#largest?.key ?? key;
    const asking: Promise<unknown> =
      other === key
        ? bucket.list({ prefix: key }, end)
        : bucket.get(other, { position: 0, bytes: 1 }, end);
    return asking.then(() => true, isNotFound);
  }

  /** Reads an object, and returns it without its checksum. @throws DamageError */
  async contentsOf(object: ClusterObject): Promise<Buffer> {
    const bytes = await this.get(object);
    try {
      return contentsOf(object.name, bytes);
    } catch (error) {
      throw new DamageError(object.key, 0, asDamage(error).what);
    }
  }

  /** Verifies the checksum of an object of any size, in chunks. @throws DamageError */
  async check(object: ClusterObject): Promise<undefined> {
    const end = object.bytes - checksumBytes;
    const checksum = new ObjectChecksum(object.name);
    for (let position = 0; position <= end; position += checkedBytesMax) {
      const bytes = Math.min(checkedBytesMax, end - position);
      const isLast = position + bytes === end;
      const read = await this.get(object, {
        position,
        bytes: bytes + (isLast ? checksumBytes : 0),
      });
      checksum.add(read.subarray(0, bytes));
      if (isLast && checksum.end().equals(read.subarray(bytes))) return;
    }
    throw wrongChecksum(object.key);
  }

  async *list(request: Omit<ListRequest, "page">): AsyncGenerator<ListedObject, void, undefined> {
    let page: string | undefined;
    do {
      const asked = { ...request, page };
      const found = await this.#call(0, async (end) => this.#parts.bucket.list(asked, end));
      const seen = new Map([...this.#listed, ...found.objects].map((one) => [one.key, one]));
      this.#listed = [...seen.values()]
        .sort((one, other) => other.bytes - one.bytes)
        .slice(0, listedMax);
      yield* found.objects;
      page = found.next;
    } while (page !== undefined);
  }

  /** Lists the objects of a cluster whose names have this prefix, sorted by name. */
  async *objectsOf(clusterId: string, start = ""): AsyncGenerator<ClusterObject, void, undefined> {
    for await (const { key, bytes } of this.list({ prefix: `${clusterId}/${start}` })) {
      yield { key, bytes, name: key.slice(clusterId.length + 1) };
    }
  }

  /** The signal doesn't abort an attempt, because the copy could then appear after the cleanup. */
  async copy({ key, bytes }: ListedObject, to: string): Promise<void> {
    await this.#call(bytes, async (end) => this.#parts.bucket.copy(key, to, end), false);
  }

  async remove(keys: readonly string[]): Promise<void> {
    await this.#call(0, async (end) => this.#parts.bucket.remove(keys, end));
  }

  async #call<T>(bytes: number, run: Try<T>, isStoppable = true): Promise<T> {
    const { clock, random, signal } = this.#parts;
    const startMs = clock.now();
    let failedMs: number | undefined;
    for (let attempt = 0; ; attempt += 1) {
      signal?.throwIfAborted();
      try {
        const result = await this.#try(bytes, run, isStoppable);
        this.#hasAnswered = true;
        return result;
      } catch (error) {
        if (!(error instanceof BucketError)) throw error;
        failedMs ??= clock.now();
        if (clock.now() - failedMs >= this.#retryMsFor(error)) throw error;
        if (clock.now() - startMs >= waitNotice.afterMs) this.#reportWait(error);
      }
      await this.#pause(backoffMs(random, attempt, retry));
    }
  }

  #reportWait({ message }: BucketError): void {
    const { clock, onWait } = this.#parts;
    if (clock.now() - this.#lastNoticeMs < waitNotice.everyMs) return;
    this.#lastNoticeMs = clock.now();
    onWait?.(`Waiting for the bucket. ${message}`);
  }

  async #pause(ms: number): Promise<void> {
    // Many calls may pause at once, and linked signals share one listener.
    const pause = linkedAbort(this.#parts.signal);
    await sleep(this.#parts.clock, ms, pause.signal).finally(() => pause.end());
  }

  #retryMsFor(error: BucketError): number {
    const { patienceMs = 120_000, firstPatienceMs = patienceMs } = this.#parts;
    if (error.fault === "unavailable") return this.#hasAnswered ? patienceMs : firstPatienceMs;
    if (error.fault !== "refused" || !this.#hasAnswered) return 0;
    return error instanceof StaleCredentials ? patienceMs : refusedMs;
  }

  async #try<T>(bytes: number, run: Try<T>, isStoppable: boolean): Promise<T> {
    const { clock, signal } = this.#parts;
    const timeoutMs = bucketLimits.requestMs + bytes / bytesPerMsMin;
    const timeoutError = (): Error => new BusyStore(`The bucket ${this.address} doesn't answer.`);
    return withTimeout({ clock, timeoutMs, timeoutError, ...(isStoppable && { signal }) }, run);
  }
}

function mayWithhold(error: unknown): error is BucketError {
  if (!(error instanceof BucketError) || error instanceof StaleCredentials) return false;
  return error.fault === "refused" || error instanceof BusyStore;
}

type Try<T> = (end: AbortSignal) => Promise<T>;
