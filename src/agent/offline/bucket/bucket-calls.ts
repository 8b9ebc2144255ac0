/**
 * The calls that a command makes to a bucket. Each try has a time limit, and a call is repeated for
 * two minutes while its fault may pass by itself.
 *
 * A store may answer the read of a damaged object with an error, or reset the connection as Garage
 * does. So an object counts as damaged if its reads keep failing while other requests work.
 */
import { unlessAborted } from "../../../common/abort.js";
import { sleep } from "../../../common/clock.js";
import type { Clock } from "../../../common/clock.js";
import { backoffMs } from "../../../common/random.js";
import type { Random } from "../../../common/random.js";
import { bucketLimits } from "../../../service/bucket/limits.js";
import {
  BucketError,
  BusyStore,
  isNotFound,
  StaleCredentials,
} from "../../../storage/bucket/bucket.js";
import type { Bucket, ByteRange, ListRequest } from "../../../storage/bucket/bucket.js";
import type { ListedObject } from "../../../storage/bucket/bucket.js";
import { checksumBytes, contentsOf } from "../../../storage/bucket/objects.js";
import { ObjectChecksum, wrongChecksum } from "../../../storage/bucket/objects.js";
import { DamageError, isDamage } from "../../../storage/damage.js";

const retry = { baseMs: 100, maxMs: 5000 };
/** An object is damaged after this many such reads in a row, if they took this long. */
const unreadable = { countMin: 6, msMin: 5000 };
/** A refusal makes the adapter load its credentials again, so it's repeated for this long. */
const refusedMs = 3000;
/** A call may be this slow. The bandwidth is shared by the calls that run at the same time. */
const bytesPerMsMin = 64;
/** `check` reads this much at a time. */
export const checkedBytesMax = 8 * 1024 * 1024;

export interface BucketCallsParts {
  readonly bucket: Bucket;
  readonly clock: Clock;
  readonly random: Random;
  readonly signal?: AbortSignal | undefined;
  /** How long a call is repeated after its first failure. */
  readonly patienceMs?: number | undefined;
  /** The same until the bucket has answered once. A wrong endpoint never answers. */
  readonly firstPatienceMs?: number | undefined;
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
  /** The tries under way. They share a listener, because a signal warns of more than ten. */
  readonly #tries = new Set<AbortController>();
  readonly #abort = (): void => {
    for (const one of this.#tries) one.abort(this.#parts.signal?.reason);
  };
  /** The keys of the objects that the store can't deliver. */
  readonly #unreadable = new Set<string>();
  /** An object that the store has delivered. Small ones may be kept apart from the others. */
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
    const damage = () => new DamageError(key, 0, "the store can't deliver the object");
    if (this.#unreadable.has(key)) throw damage();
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
        this.#unreadable.add(key);
        throw damage();
      }
    };
    const contents = await this.#call(range?.bytes ?? bytes, read);
    if (bytes > (this.#largest?.bytes ?? 0)) this.#largest = { key, bytes };
    return contents;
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

  /** Reads an object of any size, and keeps nothing of it. @throws DamageError */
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
      yield* found.objects;
      page = found.next;
    } while (page !== undefined);
  }

  /** The objects of a cluster whose names start like this, by name. */
  async *objectsOf(clusterId: string, start = ""): AsyncGenerator<ClusterObject, void, undefined> {
    for await (const { key, bytes } of this.list({ prefix: `${clusterId}/${start}` })) {
      yield { key, bytes, name: key.slice(clusterId.length + 1) };
    }
  }

  /** The signal doesn't end a try, because the copy would still appear, after any cleanup. */
  async copy({ key, bytes }: ListedObject, to: string): Promise<void> {
    await this.#call(bytes, async (end) => this.#parts.bucket.copy(key, to, end), false);
  }

  async remove(keys: readonly string[]): Promise<void> {
    await this.#call(0, async (end) => this.#parts.bucket.remove(keys, end));
  }

  async #call<T>(bytes: number, run: Try<T>, isStoppable = true): Promise<T> {
    const { clock, random, signal } = this.#parts;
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
        if (clock.now() - failedMs >= this.#patienceFor(error)) throw error;
      }
      const pause = new AbortController();
      const delayMs = backoffMs(random, attempt, retry);
      await this.#watched(pause, sleep(clock, delayMs, pause.signal));
    }
  }

  #patienceFor(error: BucketError): number {
    const { patienceMs = 120_000, firstPatienceMs = patienceMs } = this.#parts;
    if (error.fault === "unavailable") return this.#hasAnswered ? patienceMs : firstPatienceMs;
    if (error.fault !== "refused" || !this.#hasAnswered) return 0;
    return error instanceof StaleCredentials ? patienceMs : refusedMs;
  }

  async #try<T>(bytes: number, run: Try<T>, isStoppable: boolean): Promise<T> {
    const end = new AbortController();
    const timer = this.#parts.clock.setTimer(bucketLimits.requestMs + bytes / bytesPerMsMin, () => {
      end.abort(new BusyStore(`The bucket ${this.address} doesn't answer.`));
    });
    try {
      const running = unlessAborted(run(end.signal), end.signal);
      return await (isStoppable ? this.#watched(end, running) : running);
    } finally {
      timer.cancel();
    }
  }

  async #watched<T>(end: AbortController, running: Promise<T>): Promise<T> {
    const { signal } = this.#parts;
    signal?.addEventListener("abort", this.#abort);
    this.#tries.add(end);
    if (signal?.aborted === true) this.#abort();
    try {
      return await running;
    } finally {
      this.#tries.delete(end);
      if (this.#tries.size === 0) signal?.removeEventListener("abort", this.#abort);
    }
  }
}

type Try<T> = (end: AbortSignal) => Promise<T>;
