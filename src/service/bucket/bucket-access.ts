/**
 * A node's way to its cluster's objects. It knows them by name, gives each call a time limit, and
 * remembers which kinds of calls fail.
 *
 * Invariant: whatever is written or removed is below the cluster's own id.
 * Asserted in `#keyOf`. Tested in `test/unit/service/bucket/bad-days-elsewhere.test.ts`: "a
 * restored cluster, whose terms start again, expires only what is its own".
 */
import { unlessAborted } from "../../common/abort.js";
import { assert } from "../../common/assert.js";
import type { Clock } from "../../common/clock.js";
import type { Logger } from "../../observability/logger.js";
import { BucketError, isNotFound, listAll, removeAll } from "../../storage/bucket/bucket.js";
import type { Bucket, BucketFault, ByteRange } from "../../storage/bucket/bucket.js";
import type { BucketFacts } from "./facts.js";
import type { BucketLimits } from "./limits.js";

export interface BucketAccessParts {
  readonly bucket: Bucket;
  readonly clusterId: () => string;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info" | "warn">;
  readonly limits: BucketLimits;
}

export interface NamedObject {
  readonly name: string;
  readonly bytes: number;
}

type Action = "put" | "get" | "list" | "copy" | "remove";

interface Failure {
  readonly fault: BucketFault;
  readonly message: string;
  readonly firstMs: number;
  readonly lastMs: number;
}

/** A transfer that is slower than this counts as stuck. */
const bytesPerMsMin = 256;
/** If a caller gives up after this long, the bucket is at fault. */
const patienceMs = 4000;

export class BucketAccess {
  readonly #parts: BucketAccessParts;
  /** The kinds of calls whose last one has failed. The newest failure is last. */
  readonly #failures = new Map<Action, Failure>();
  /** True once the bucket has taken an object. */
  hasWritten = false;

  constructor(parts: BucketAccessParts) {
    this.#parts = parts;
  }

  get address(): string {
    return this.#parts.bucket.address;
  }

  get failure(): BucketFacts["failure"] {
    const failures = [...this.#failures.values()];
    const { fault, message = "" } = failures.at(-1) ?? {};
    const sinceMs = Math.min(...failures.map(({ firstMs }) => firstMs));
    return fault && { fault, message, forMs: this.#parts.clock.now() - sinceMs };
  }

  /** True if a kind of call has failed, and nobody has tried it again for this long. */
  hasFailureOlderThan(ms: number): boolean {
    const nowMs = this.#parts.clock.now();
    return [...this.#failures.values()].some(({ lastMs }) => nowMs - lastMs > ms);
  }

  #keyOf(name: string, clusterId = this.#parts.clusterId()): string {
    assert(clusterId !== "", "a cluster has an id before it has objects");
    return `${clusterId}/${name}`;
  }

  async put(name: string, buffers: readonly Buffer[], signal: AbortSignal): Promise<void> {
    const bytes = buffers.reduce((sum, { length }) => sum + length, 0);
    await this.#call({ action: "put", bytes, signal }, async (bucket, limit) =>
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

  /** The names in a folder such as `journal/`, rising. */
  async *names(folder: string, signal: AbortSignal): AsyncGenerator<string, void> {
    for await (const { name } of this.objects(folder, signal)) yield name;
  }

  /** True if the name of any object starts like this. */
  async hasAny(start: string, signal: AbortSignal, clusterId?: string): Promise<boolean> {
    return (await this.objects(start, signal, { clusterId }).next()).done !== true;
  }

  /** The objects whose names start like this, by rising name. */
  async *objects(
    start: string,
    signal: AbortSignal,
    { after, clusterId }: { readonly after?: string; readonly clusterId?: string | undefined } = {},
  ): AsyncGenerator<NamedObject, void> {
    const list: Bucket["list"] = async (request) =>
      this.#call({ action: "list", signal }, async (bucket, limit) => bucket.list(request, limit));
    const keyOf = (name: string): string => this.#keyOf(name, clusterId);
    const request = { prefix: keyOf(start), after: after && keyOf(after) };
    for await (const { key, bytes } of listAll({ list }, request, signal)) {
      yield { name: key.slice(keyOf("").length), bytes };
    }
  }

  /** Copies an object of a former cluster. */
  async copy(name: string, formerId: string, signal: AbortSignal): Promise<void> {
    const bytes = 64 * 2 ** 20;
    await this.#call({ action: "copy", bytes, signal }, async (bucket, limit) =>
      bucket.copy(this.#keyOf(name, formerId), this.#keyOf(name), limit),
    );
  }

  async remove(names: readonly string[], signal: AbortSignal): Promise<void> {
    const remove: Bucket["remove"] = async (keys) =>
      this.#call({ action: "remove", signal }, async (bucket, limit) => bucket.remove(keys, limit));
    const keys = names.map((name) => this.#keyOf(name));
    await removeAll({ remove }, keys, signal);
  }

  /** Forgets the failures of the calls that only a leader makes. */
  forgetCopies(): void {
    this.#succeeded("copy");
  }

  /** @throws BucketError; the signal's reason. */
  async #call<Result>(
    { action, bytes = 0, signal }: { action: Action; bytes?: number; signal: AbortSignal },
    call: (bucket: Bucket, signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const { bucket, clock, limits } = this.#parts;
    signal.throwIfAborted();
    const [limit, startMs] = [new AbortController(), clock.now()];
    const silence = (): BucketError => {
      const seconds = Math.round((clock.now() - startMs) / 1000);
      return new BucketError("unavailable", `The bucket didn't answer in ${seconds} s.`);
    };
    const timer = clock.setTimer(Math.ceil(limits.requestMs + bytes / bytesPerMsMin), () => {
      limit.abort(silence());
    });
    const abort = (): void => limit.abort(signal.reason);
    signal.addEventListener("abort", abort, { once: true });
    try {
      const result = await unlessAborted(call(bucket, limit.signal), limit.signal);
      this.#succeeded(action);
      return result;
    } catch (error) {
      if (isNotFound(error)) this.#succeeded(action);
      else if (error instanceof BucketError) this.#failed(action, error, startMs);
      else if (action === "get" && clock.now() - startMs >= patienceMs) {
        this.#failed(action, silence(), startMs);
      }
      throw error;
    } finally {
      timer.cancel();
      signal.removeEventListener("abort", abort);
    }
  }

  #succeeded(action: Action): void {
    if (!this.#failures.delete(action) || this.#failures.size > 0) return;
    this.#parts.logger.info({ bucket: this.address }, "bucket-recovered");
  }

  #failed(action: Action, { fault, message }: BucketError, startMs: number): void {
    const { clock, logger } = this.#parts;
    const [before, lastMs] = [this.#failures.get(action), clock.now()];
    this.#failures.delete(action);
    this.#failures.set(action, { fault, message, firstMs: before?.firstMs ?? startMs, lastMs });
    if (before?.fault === fault) return;
    logger.warn({ bucket: this.address, action, fault, error: message }, "bucket-failed");
  }
}
