/**
 * A log of either client, with its appends.
 *
 * All logs of a client share its servers and its limits. Each log has its own producers, so a slow
 * append to one log doesn't delay the others.
 */
import type { BatchReceipt } from "../appends/append-call.ts";
import type { AnyAppender } from "../appends/appender.ts";
import { CallTracker } from "../appends/call-tracker.ts";
import type { TrackerRole } from "../appends/call-tracker.ts";
import type { ReadyOptions, Workload } from "../writes/workload.ts";
import { closedError } from "../support/errors.ts";
import { LogBase } from "./log-base.ts";
import type { RecordTransport } from "./log-base.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import { isResend } from "../options/append-options.ts";
import type { AfterStep, InternalAppendOptions } from "../options/append-options.ts";
import { noOptions } from "../options/known-options.ts";
import { inputOf } from "../options/record-input.ts";
import type { RecordInput, RecordValue } from "../options/record-input.ts";
import { IdleProducers, waitsForCopies } from "../appends/producer-pool.ts";
import { heldJobOf } from "../queues/job.ts";
import type { Kinds } from "./typed-log.ts";

/** The pools of producers for appends that aren't kept in order. */
type Pool =
  /** For appends with a `w`. */
  | "copies"
  /** For appends with `ifUnchanged` or a job. */
  | "conditional"
  /** For updates with `after`. Elsewhere, they could queue behind calls that wait for them. */
  | "updates";

/** What a transport adds to one log. */
export interface LogWire<K extends Kinds> {
  readonly records: Omit<RecordTransport<K["item"], never, K["streamTerms"]>, "append" | "inputOf">;
  makeProducer(tracker: CallTracker, pool?: Pool): AnyAppender;
  /** Pools are small, because a log remembers only so many producers. 0: use "conditional". */
  readonly poolSizes: Readonly<Record<Pool, number>>;
  /** The workload that the producers of a role share, for `ready()`. */
  workloadOf(role: TrackerRole): Workload | undefined;
}

export class Log<K extends Kinds> extends LogBase<
  K["item"],
  Extract<K["cursorItem"], K["item"]>,
  RecordValue | RecordInput,
  K["streamTerms"]
> {
  readonly #log: LogLookup;
  readonly #wire: LogWire<K>;
  #own: AnyAppender | undefined;
  #pools: Partial<Record<Pool, IdleProducers<AnyAppender>>> = {};

  /** @internal */
  constructor(log: LogLookup, wire: LogWire<K>) {
    super(log, { ...wire.records, inputOf, append: (...asked) => this.#appendToStream(...asked) });
    this.#log = log;
    this.#wire = wire;
    log.onMissing(() => void this.#release());
    log.onUnused = () => this.#producers().forEach((producer) => producer.rest());
  }

  /**
   * Appends a record exactly once. Resolves when it is durable on a majority of the voters.
   *
   * Records are appended in the order of the calls. Calls with `ifUnchanged`, a job in `after`, or
   * a `w` other than `majority` are sent separately, so that they don't delay other calls. But a
   * call with `after` waits for the earlier ordered calls, and fails if one can't be delivered.
   *
   * @throws ProglogError whose `outcome` says what happened to the record.
   * @example
   * ```js
   * const { offset } = await log.produce("paid", { key: "order-7" });
   * ```
   */
  produce(value: RecordValue, options: K["produceOptions"] = noOptions): Promise<K["receipt"]> {
    return this.#with(this.#poolFor(options), (producer) => producer.produce(value, options));
  }

  /**
   * Appends either all of the records, with consecutive offsets, or none. Batches are appended in
   * the order of the calls, with the same exceptions as for `produce`.
   *
   * @throws ProglogError whose `outcome` says what happened to the records.
   * @example
   * ```js
   * const { offset, count } = await log.produceBatch([
   *   { key: "order-8", value: "placed" },
   *   { key: "order-8", value: "paid" },
   * ]);
   * ```
   */
  produceBatch(
    records: Iterable<RecordInput | RecordValue> & object,
    options: K["batchOptions"] = noOptions,
  ): Promise<K["batchReceipt"]> {
    return this.#with(this.#poolFor(options), (producer) =>
      producer.produceBatch(records, options),
    );
  }

  /**
   * Resolves when the client can accept another append to this log. If you don't await your
   * appends, await `ready()` before each one to apply back-pressure.
   *
   * @example
   * ```js
   * for (let n = 0; n < 1000; n++) {
   *   await log.ready();
   *   log.produce(`click ${n}`).catch(console.error);
   * }
   * await log.flush();
   * ```
   */
  ready(options: ReadyOptions = noOptions): Promise<void> {
    return this.#with(undefined, (producer) => producer.ready(options));
  }

  /** Resolves when every append so far has succeeded or failed. Doesn't reject if one fails. */
  async flush(): Promise<void> {
    const flushes = this.#producers().map(async (producer) => producer.flush());
    await Promise.all([...flushes, ...this.#log.calls.atomicEnds(this.#log.name)]);
  }

  #appendToStream(
    given: readonly RecordInput[],
    { headers, ...options }: K["streamTerms"] & Pick<RecordInput, "headers">,
    move?: Promise<AfterStep>,
  ): Promise<BatchReceipt> {
    const records = headers === undefined ? given : given.map((one) => ({ headers, ...one }));
    const pool = move === undefined ? this.#poolFor(options) : "updates";
    return this.#with(pool, (producer) => producer.produceBatch(records, options, move));
  }

  /** The pool for an append that may delay others; undefined for any other append. */
  #poolFor(given: object): Pool | undefined {
    if (given === noOptions) return undefined;
    const options = Object(given) as InternalAppendOptions;
    if (isResend in options) return "updates";
    if (waitsForCopies(options)) return this.#wire.poolSizes.copies > 0 ? "copies" : "conditional";
    const isPlain = (options.ifUnchanged ?? heldJobOf(options.after)) === undefined;
    return isPlain ? undefined : "conditional";
  }

  #with<T>(pool: Pool | undefined, call: (producer: AnyAppender) => Promise<T>): Promise<T> {
    if (pool === undefined && this.#own !== undefined) return call(this.#own);
    if (this.#log.calls.isClosed) return Promise.reject(closedError("not_applied"));
    if (pool === undefined) return call((this.#own = this.#make("ordered")));
    const make = (): AnyAppender => this.#make(pool === "updates" ? "update" : "apart", pool);
    return (this.#pools[pool] ??= new IdleProducers(make, this.#wire.poolSizes[pool])).run(call);
  }

  #make(role: TrackerRole, pool?: Pool): AnyAppender {
    const { order, readiness } = this.#log;
    const tracker = new CallTracker({
      role,
      order,
      readiness,
      shared: this.#wire.workloadOf(role),
    });
    return this.#log.calls.keep(this.#wire.makeProducer(tracker, pool));
  }

  /** The producers that this object has made for itself. */
  #producers(): readonly AnyAppender[] {
    const pooled = Object.values(this.#pools).flatMap((pool) => pool.all);
    return this.#own === undefined ? pooled : [this.#own, ...pooled];
  }

  /** Closes the producers of a deleted log, once their calls have ended. */
  async #release(): Promise<void> {
    const producers = this.#producers();
    this.#own = undefined;
    this.#pools = {};
    for (const producer of producers) {
      await producer.flush();
      producer.close();
    }
  }
}
