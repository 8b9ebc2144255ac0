/**
 * The bucket port in virtual time. A `SimulatedStore` has the objects, and each caller has a
 * `SimulatedBucket`, which is its view of the store.
 *
 * A request travels to the store, takes effect in one step, and its answer travels back. Only the
 * answer belongs to the caller's process, so a request takes effect even after its caller has died
 * or has given up.
 *
 * Invariant: a key never gets other bytes, not even after its object was removed.
 */
import { crc32 } from "node:zlib";

import { assert } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { BucketError, removeCountMax } from "../../storage/bucket/bucket.ts";
import type {
  Bucket,
  ByteRange,
  ListedObject,
  ListPage,
  ListRequest,
} from "../../storage/bucket/bucket.ts";
import type { SeededRandom } from "../seeded-random.ts";

export type BucketOperation = "put" | "get" | "list" | "copy" | "remove";

export interface BucketRequest {
  readonly caller: string;
  readonly operation: BucketOperation;
  /** The keys that it reads, writes or removes, or the prefix of a listing. */
  readonly keys: readonly string[];
  /** The source of a copy. */
  readonly from?: string;
  readonly range?: ByteRange | undefined;
}

/**
 * What happens to a request.
 *
 * - `down`, `refused`, `full`: it fails without effect. `full` affects only puts and copies.
 * - `hang`: it has no effect, and never gets an answer.
 * - `lost-answer`: it takes effect, but fails.
 * - `delayMs`: it is slow, but works.
 * - `lateMs`: it fails now, and takes effect after this time.
 */
export type BucketVerdict =
  | "ok"
  | "down"
  | "refused"
  | "full"
  | "hang"
  | "lost-answer"
  | { readonly delayMs: number }
  | { readonly lateMs: number };

export interface SimulatedStoreParts {
  readonly random: SeededRandom;
  /** Each way of a request takes a random time up to this. Default 5. */
  readonly latencyMsMax?: number;
  /** A page of a listing has from 0 to this many keys. Default 5. */
  readonly pageKeysMax?: number;
}

export interface ViewParts {
  /** The caller's name, for `faults` and `requests`. */
  readonly caller: string;
  /** Without clocks, no time passes: a request that isn't to hang ends at once. */
  readonly clocks?: { readonly caller: Clock; readonly store: Clock };
  /** Default `s3://simulated/proglog`. All addresses lead to the same objects. */
  readonly address?: string;
}

/** The log of requests is cut to this length when it is twice as long. */
const requestsKept = 50_000;

/** The objects, and what goes wrong with the requests for them. */
export class SimulatedStore {
  /** The verdict for all requests of a caller. The name `*` stands for all other callers. */
  readonly faults = new Map<string, BucketVerdict>();
  /** Is asked first about each request. */
  onRequest: ((request: BucketRequest) => BucketVerdict | undefined) | undefined;
  /** Is called just before a put, a copy or a removal takes effect. */
  onChange: ((request: BucketRequest) => void) | undefined;
  /** The requests that were sent, oldest first. A test may empty it. */
  readonly requests: BucketRequest[] = [];
  readonly counts = { put: 0, get: 0, list: 0, copy: 0, remove: 0, putBytes: 0, gotBytes: 0 };
  readonly #parts: SimulatedStoreParts;
  readonly #objects = new Map<string, Buffer>();
  /** The size and the checksum of what each key has ever got. */
  readonly #prints = new Map<string, string>();

  constructor(parts: SimulatedStoreParts) {
    this.#parts = parts;
  }

  view(parts: ViewParts): SimulatedBucket {
    return new SimulatedBucket(this, parts);
  }

  /** The keys that start with the prefix, in rising order. */
  keys(prefix = ""): string[] {
    return [...this.#objects.keys()].filter((key) => key.startsWith(prefix)).sort();
  }

  /** An object's bytes, without a request. They must not be changed. */
  bytesOf(key: string): Buffer | undefined {
    return this.#objects.get(key);
  }

  /** Stores an object behind the callers' backs, whatever the key had before. */
  plant(key: string, bytes: Buffer): void {
    this.#objects.set(key, bytes);
  }

  /** Removes an object behind the callers' backs. */
  lose(key: string): void {
    this.#objects.delete(key);
  }

  /** Changes one byte of an object, by default a random one. */
  flip(key: string, position?: number): void {
    const bytes = Buffer.from(this.read(key));
    const at = position ?? this.#parts.random.integer(0, bytes.length - 1);
    bytes.writeUInt8(bytes.readUInt8(at) ^ 0x40, at);
    this.#objects.set(key, bytes);
  }

  /** Notes a request, and decides what happens to it. */
  admit(request: BucketRequest): BucketVerdict {
    const { operation, caller } = request;
    this.counts[operation] += 1;
    if (this.requests.push(request) >= 2 * requestsKept) this.requests.splice(0, requestsKept);
    const verdict =
      this.onRequest?.(request) ?? this.faults.get(caller) ?? this.faults.get("*") ?? "ok";
    return verdict === "full" && operation !== "put" && operation !== "copy" ? "ok" : verdict;
  }

  latencyMs(): number {
    return this.#parts.random.between(0, this.#parts.latencyMsMax ?? 5);
  }

  /** @throws BucketError */
  read(key: string): Buffer {
    const bytes = this.#objects.get(key);
    if (bytes === undefined) throw new BucketError("not-found", `The bucket has no object ${key}.`);
    return bytes;
  }

  write(request: BucketRequest, key: string, bytes: Buffer): void {
    const print = `${bytes.length} ${crc32(bytes)}`;
    assert((this.#prints.get(key) ?? print) === print, `the key ${key} never gets other bytes`);
    this.#prints.set(key, print);
    this.onChange?.(request);
    this.#objects.set(key, bytes);
  }

  page({ prefix, after = "", page = "", isShallow = false }: ListRequest): ListPage {
    const listed = new Map<string, ListedObject>();
    for (const whole of this.keys(prefix)) {
      const slash = isShallow ? whole.indexOf("/", prefix.length) : -1;
      const key = slash < 0 ? whole : whole.slice(0, slash + 1);
      if (whole <= after || key <= page) continue;
      listed.set(key, { key, bytes: slash < 0 ? this.read(whole).length : 0 });
    }
    const count = this.#parts.random.integer(0, this.#parts.pageKeysMax ?? 5);
    const objects = [...listed.values()].slice(0, count);
    // A token is never empty, and every key comes after "\0".
    const last = objects.at(-1)?.key ?? (page === "" ? "\0" : page);
    return { objects, next: listed.size > count ? last : undefined };
  }
}

const failures = {
  down: ["unavailable", "The simulated bucket is down."],
  refused: ["refused", "The simulated bucket refuses the request."],
  full: ["full", "The simulated bucket is full."],
  lost: ["unavailable", "The simulated bucket's answer was lost."],
} as const;

function failure(kind: keyof typeof failures): BucketError {
  const [fault, message] = failures[kind];
  return new BucketError(fault, message);
}

/** One caller's view of a store. */
export class SimulatedBucket implements Bucket {
  readonly address: string;
  readonly #store: SimulatedStore;
  readonly #parts: ViewParts;

  constructor(store: SimulatedStore, parts: ViewParts) {
    this.address = parts.address ?? "s3://simulated/proglog";
    this.#store = store;
    this.#parts = parts;
  }

  async put(key: string, buffers: readonly Buffer[], signal: AbortSignal): Promise<void> {
    await this.#send({ operation: "put", keys: [key] }, signal, (request) => {
      // A real client also reads the buffers only while it sends them.
      const bytes = Buffer.concat(buffers);
      this.#store.counts.putBytes += bytes.length;
      this.#store.write(request, key, bytes);
    });
  }

  async get(key: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer> {
    assert(range === undefined || (range.bytes >= 1 && range.position >= 0), "a range has bytes");
    return this.#send({ operation: "get", keys: [key], range }, signal, () => {
      const whole = this.#store.read(key);
      const { position, bytes } = range ?? { position: 0, bytes: whole.length };
      if (range !== undefined && position >= whole.length) {
        throw new BucketError("not-found", `The object ${key} ends before byte ${position}.`);
      }
      const part = Buffer.from(whole.subarray(position, position + bytes));
      this.#store.counts.gotBytes += part.length;
      return part;
    });
  }

  async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const keys = [request.prefix];
    return this.#send({ operation: "list", keys }, signal, () => this.#store.page(request));
  }

  async copy(from: string, to: string, signal: AbortSignal): Promise<void> {
    await this.#send({ operation: "copy", keys: [to], from }, signal, (request) => {
      this.#store.write(request, to, this.#store.read(from));
    });
  }

  async remove(keys: readonly string[], signal: AbortSignal): Promise<void> {
    assert(keys.length <= removeCountMax, "a request removes a limited number of objects");
    await this.#send({ operation: "remove", keys: [...keys] }, signal, (request) => {
      this.#store.onChange?.(request);
      for (const key of request.keys) this.#store.lose(key);
    });
  }

  async #send<T>(
    what: Omit<BucketRequest, "caller">,
    signal: AbortSignal,
    serve: (request: BucketRequest) => T,
  ): Promise<T> {
    signal.throwIfAborted();
    const request = { caller: this.#parts.caller, ...what };
    const verdict = this.#store.admit(request);
    const answer = await new Promise<{ value: T } | BucketError | undefined>((resolve) => {
      const abort = (): void => resolve(undefined);
      signal.addEventListener("abort", abort, { once: true });
      this.#carry(
        verdict,
        () => ({ value: serve(request) }),
        (result) => {
          this.#after("caller", this.#store.latencyMs(), () => {
            signal.removeEventListener("abort", abort);
            resolve(result);
          });
        },
      );
    });
    if (answer === undefined) throw signal.reason;
    if (answer instanceof BucketError) throw answer;
    return answer.value;
  }

  #carry<T>(verdict: BucketVerdict, serve: () => T, answer: (is: T | BucketError) => void): void {
    const arrive = (delayMs: number, then?: (result: T | BucketError) => void): void => {
      this.#after("store", delayMs + this.#store.latencyMs(), () => {
        const result = resultOf(serve);
        then?.(result);
      });
    };
    if (verdict === "hang") return;
    if (verdict === "ok") arrive(0, answer);
    else if (verdict === "lost-answer") arrive(0, () => answer(failure("lost")));
    else if (typeof verdict === "string") answer(failure(verdict));
    else if ("delayMs" in verdict) arrive(verdict.delayMs, answer);
    else {
      arrive(verdict.lateMs);
      answer(failure("lost"));
    }
  }

  #after(whose: "caller" | "store", delayMs: number, run: () => void): void {
    const clock = this.#parts.clocks?.[whose];
    if (clock === undefined) run();
    else clock.setTimer(delayMs, run);
  }
}

function resultOf<T>(serve: () => T): T | BucketError {
  try {
    return serve();
  } catch (error) {
    if (error instanceof BucketError) return error;
    throw error;
  }
}
