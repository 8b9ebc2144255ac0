/**
 * A node's client for the cluster's bucket. It adds the key prefix and timeouts, and tracks which
 * kinds of requests are failing.
 *
 * Invariant: whatever is written or removed is below the cluster's own id.
 * Asserted in `#keyOf`. Tested in `test/unit/service/bucket/known-store-failures.test.ts`: "a
 * restored cluster, whose terms start again, expires only what is its own".
 */
import { withTimeout } from "../../common/abort.ts";
import { assert } from "../../common/assert.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import type { Random } from "../../common/random.ts";
import type { Logger } from "../../observability/logger.ts";
import {
  BucketError,
  isNotFound,
  KeptObjects,
  listAll,
  removeAll,
} from "../../storage/bucket/bucket.ts";
import type { Bucket, BucketFault, ByteRange } from "../../storage/bucket/bucket.ts";
import { probeName, withChecksum } from "../../storage/bucket/objects.ts";
import type { BucketFacts } from "./facts.ts";
import type { BucketLimits } from "./limits.ts";

export interface BucketClientParts {
  readonly bucket: Bucket;
  readonly clusterId: () => string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Pick<Logger, "info" | "warn">;
  readonly limits: BucketLimits;
}

export interface NamedObject {
  readonly name: string;
  readonly bytes: number;
}

type Action = "put" | "get" | "list" | "copy" | "remove";

interface Request {
  readonly action: Action;
  /**
   * Set for requests that only a leader makes. Only a success with the same purpose clears a
   * failure, because a store may accept small objects and reject large ones.
   */
  readonly purpose?: string | undefined;
  readonly bytes?: number;
  readonly signal: AbortSignal;
}

interface Failure {
  readonly purpose: string | undefined;
  readonly fault: BucketFault;
  readonly message: string;
  readonly firstMs: number;
  readonly lastMs: number;
}

/** A transfer that is slower than this counts as stuck. */
const bytesPerMsMin = 256;
/** A read that its caller aborts after at least this long counts as a failure of the bucket. */
const slowReadMs = 4000;
const neighborsMax = 10;
const pageTriesMax = 6;

export class BucketClient {
  readonly #parts: BucketClientParts;
  /** The kinds of requests whose last try failed. The newest failure is last. */
  readonly #failures = new Map<string, Failure>();
  /** Always the same, so that probes don't pile up if they can't be deleted. */
  readonly #probeName: string;
  /** True once an upload has succeeded. */
  hasWritten = false;

  constructor(parts: BucketClientParts) {
    this.#parts = parts;
    this.#probeName = probeName(parts.random);
  }

  get address(): string {
    return this.#parts.bucket.address;
  }

  get keepsVersions(): boolean {
    return this.#parts.bucket.keepsVersions === true;
  }

  get failure(): BucketFacts["failure"] {
    const failures = [...this.#failures.values()];
    const { fault, message = "" } = failures.at(-1) ?? {};
    const sinceMs = Math.min(...failures.map(({ firstMs }) => firstMs));
    return fault && { fault, message, forMs: this.#parts.clock.now() - sinceMs };
  }

  /** True if a kind of request that a probe covers has failed, and wasn't retried for `ms`. */
  hasFailureOlderThan(ms: number): boolean {
    const nowMs = this.#parts.clock.now();
    return [...this.#failures.values()].some(
      ({ purpose, lastMs }) => purpose === undefined && nowMs - lastMs > ms,
    );
  }

  #keyOf(name: string, clusterId = this.#parts.clusterId()): string {
    assert(clusterId !== "", "a cluster has an id before it has objects");
    return `${clusterId}/${name}`;
  }

  async put(name: string, buffers: readonly Buffer[], signal: AbortSignal): Promise<void> {
    const bytes = buffers.reduce((sum, { length }) => sum + length, 0);
    const purpose = name === this.#probeName ? undefined : /^segments\/\d+|^\w+/.exec(name)?.[0];
    await this.#call({ action: "put", purpose, bytes, signal }, async (bucket, limit) =>
      bucket.put(this.#keyOf(name), buffers, limit),
    );
    this.hasWritten = true;
  }

  /** @param clusterId By default, the cluster's own. */
  async get(
    name: string,
    range: ByteRange,
    signal: AbortSignal,
    clusterId?: string,
  ): Promise<Buffer> {
    return this.#call({ action: "get", bytes: range.bytes, signal }, async (bucket, limit) =>
      bucket.get(this.#keyOf(name, clusterId), range, limit),
    );
  }

  /** Lists the names in a folder such as `journal/`, in ascending order. */
  async *names(folder: string, signal: AbortSignal): AsyncGenerator<string, void> {
    for await (const { name } of this.objects(folder, signal)) yield name;
  }

  /** True if any object's name has this prefix. */
  async hasAny(start: string, signal: AbortSignal, clusterId?: string): Promise<boolean> {
    return (await this.objects(start, signal, { clusterId }).next()).done !== true;
  }

  /** Lists the objects with this prefix, in ascending order of name. */
  async *objects(
    start: string,
    signal: AbortSignal,
    { after, clusterId }: { readonly after?: string; readonly clusterId?: string | undefined } = {},
  ): AsyncGenerator<NamedObject, void> {
    const keyOf = (name: string): string => this.#keyOf(name, clusterId);
    const request = { prefix: keyOf(start), after: after && keyOf(after) };
    for await (const { key, bytes } of listAll({ list: this.#page }, request, signal)) {
      yield { name: key.slice(keyOf("").length), bytes };
    }
  }

  /** Fetches one page with retries. Without them, a long listing might never complete. */
  readonly #page: Bucket["list"] = async (request, signal) => {
    const { clock, limits } = this.#parts;
    const endMs = clock.now() + 2 * limits.requestMs;
    for (let count = 1; ; count += 1) {
      try {
        return await this.#call({ action: "list", signal }, async (bucket, limit) =>
          bucket.list(request, limit),
        );
      } catch (error) {
        const isTransient = error instanceof BucketError && error.fault === "unavailable";
        if (!isTransient || count === pageTriesMax || clock.now() >= endMs) throw error;
      }
      await sleep(clock, Math.ceil((limits.lookMs / 20) * 2 ** count), signal);
    }
  };

  /** Copies an object of a former cluster. */
  async copy(name: string, formerId: string, signal: AbortSignal): Promise<void> {
    const bytes = 64 * 2 ** 20;
    await this.#call({ action: "copy", purpose: "copy", bytes, signal }, async (bucket, limit) =>
      bucket.copy(this.#keyOf(name, formerId), this.#keyOf(name), limit),
    );
  }

  /** @throws BucketError; KeptObjects, with names as its keys. */
  async remove(names: readonly string[], signal: AbortSignal): Promise<void> {
    const purpose = names.every((name) => name === this.#probeName) ? undefined : "deletion";
    const remove: Bucket["remove"] = async (keys) =>
      this.#call({ action: "remove", purpose, signal }, async (bucket, limit) =>
        bucket.remove(keys, limit),
      );
    const keys = names.map((name) => this.#keyOf(name));
    const startMs = this.#parts.clock.now();
    await removeAll({ remove }, keys, signal).catch((error: unknown) => {
      if (!(error instanceof KeptObjects)) throw error;
      // Record the failure again, because a later successful request may have cleared it.
      this.#failed({ action: "remove", purpose, signal }, error, startMs);
      throw new KeptObjects(
        error,
        error.keys.map((key) => key.slice(this.#keyOf("").length)),
      );
    });
  }

  /** The ids of the other clusters at this address. */
  async neighbors(signal: AbortSignal): Promise<string[]> {
    const ids: string[] = [];
    for await (const { key } of listAll(
      { list: this.#page },
      { prefix: "", isShallow: true },
      signal,
    )) {
      if (!/^[0-9a-f-]{36}\/$/.test(key) || key === this.#keyOf("")) continue;
      if (ids.push(key.slice(0, -1)) === neighborsMax) break;
    }
    return ids;
  }

  /**
   * Tests put, get, list and delete. A failed delete shows only in `failure`.
   *
   * @throws BucketError
   */
  async probe(signal: AbortSignal): Promise<void> {
    const name = this.#probeName;
    await this.put(name, withChecksum(name, []), signal);
    const results = await Promise.allSettled([
      this.get(name, { position: 0, bytes: 1 }, signal),
      this.hasAny("probes/", signal),
    ]);
    await this.remove([name], signal).catch(() => signal.throwIfAborted());
    for (const result of results) if (result.status === "rejected") throw result.reason;
  }

  /** True if nothing fails but deletions, which the store refuses. */
  get refusesOnlyDeletions(): boolean {
    const isDeletion = (kind: string): boolean => kind === "remove" || kind === "deletion";
    const isRefused = this.#failures.get("remove")?.fault === "refused";
    return isRefused && [...this.#failures.keys()].every(isDeletion);
  }

  /**
   * Clears the failures of leader work that is now done.
   *
   * @param start A prefix of their purposes.
   */
  forget(start: "segments" | "bases" | "journal" | "markers" | "deletion" | "copy"): void {
    for (const [kind, { purpose }] of this.#failures) {
      if (purpose?.startsWith(start) === true) this.#succeeded(kind);
    }
  }

  /**
   * Lets the next probe clear the leader's failures, because nothing retries them after the term.
   */
  endTerm(): void {
    for (const [kind, failure] of [...this.#failures]) {
      if (failure.purpose === undefined) continue;
      this.#failures.delete(kind);
      this.#failures.set(kind === "deletion" ? "remove" : "put", {
        ...failure,
        purpose: undefined,
      });
    }
  }

  /** @throws BucketError; the signal's reason. */
  async #call<Result>(
    request: Request,
    call: (bucket: Bucket, signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const { bucket, clock, limits } = this.#parts;
    const { action, purpose, bytes = 0, signal } = request;
    signal.throwIfAborted();
    const startMs = clock.now();
    const noAnswerError = (): BucketError => {
      const seconds = Math.round((clock.now() - startMs) / 1000);
      return new BucketError("unavailable", `The bucket didn't answer in ${seconds} s.`);
    };
    const timeoutMs = Math.ceil(limits.requestMs + bytes / bytesPerMsMin);
    const limit = { clock, timeoutMs, timeoutError: noAnswerError, signal };
    try {
      const result = await withTimeout(limit, async (end) => call(bucket, end));
      this.#succeeded(purpose ?? action);
      return result;
    } catch (error) {
      if (isNotFound(error)) this.#succeeded(purpose ?? action);
      else if (error instanceof BucketError) this.#failed(request, error, startMs);
      else if (action === "get" && clock.now() - startMs >= slowReadMs) {
        this.#failed(request, noAnswerError(), startMs);
      }
      throw error;
    }
  }

  #succeeded(kind: string): void {
    if (!this.#failures.delete(kind) || this.#failures.size > 0) return;
    this.#parts.logger.info({ bucket: this.address }, "bucket-recovered");
  }

  #failed({ action, purpose }: Request, { fault, message }: BucketError, startMs: number): void {
    const { clock, logger } = this.#parts;
    const kind = purpose ?? action;
    const [before, lastMs] = [this.#failures.get(kind), clock.now()];
    this.#failures.delete(kind);
    this.#failures.set(kind, {
      purpose,
      fault,
      message,
      firstMs: before?.firstMs ?? startMs,
      lastMs,
    });
    if (before?.fault === fault) return;
    logger.warn({ bucket: this.address, action, fault, error: message }, "bucket-failed");
  }
}
