/**
 * What both clients have: their logs, atomic appends, transactions and the calls about the cluster.
 * A client is also its default log.
 */
import type { CursorDescription, LogDescription } from "../../../common/api/log-description.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import type { AtomicReceipt } from "../../../common/api/transactions/atomic.ts";
import { applySpec } from "../apply/apply.ts";
import type { ApplyOptions, ClusterSpec, SpecChange } from "../apply/spec.ts";
import type { CallOptions, Calls } from "../calls/calls.ts";
import { ClusterAdmin } from "./cluster-admin.ts";
import type { ListCursorsOptions } from "../logs/log-base.ts";
import { defaultLogName, LogLookup } from "../calls/log-lookup.ts";
import { Log } from "../logs/log.ts";
import type { LogWire } from "../logs/log.ts";
import { Logs } from "../logs/logs.ts";
import type * as logs from "../logs/logs.ts";
import { queuesOf } from "../queues/queue.ts";
import { AtomicProducer } from "../transactions/atomic/atomic-producer.ts";
import type { AtomicWire, BaseAtomicOptions } from "../transactions/atomic/atomic-producer.ts";
import type { AtomicParts, BatchLog } from "../transactions/atomic/parts.ts";
import type { BaseTransactionOptions, Transaction } from "../transactions/transaction.ts";
import { Transactions } from "../transactions/transactions.ts";
import type { Kinds, TypedView } from "../logs/typed-log.ts";

/** What a transport adds to a client. */
export interface ClientWire<K extends Kinds, Named> {
  readonly atomic: AtomicWire<Uint8Array | string>;
  wireOf(log: LogLookup): LogWire<K>;
  logOf(log: LogLookup): Named;
  /** True for the address of a member. */
  isAddress(given: unknown): boolean;
}

export class ClientBase<K extends Kinds, Named extends Log<K>> extends Log<K> {
  /** Shows and changes the members and the leader of the cluster. */
  readonly cluster: ClusterAdmin;
  readonly #calls: Calls;
  readonly #atomic: AtomicProducer<Uint8Array | string>;
  readonly #transactions: Transactions<Uint8Array | string>;
  readonly #logs: Logs<K, Named>;

  /** @internal */
  constructor(calls: Calls, wire: ClientWire<K, Named>) {
    const lookup = new LogLookup(defaultLogName, calls);
    super(lookup, wire.wireOf(lookup));
    this.#calls = calls;
    this.#atomic = new AtomicProducer(lookup, wire.atomic);
    this.#transactions = new Transactions(lookup, this.#atomic);
    // Each client has all methods of its named logs.
    this.#logs = new Logs(this as Log<K> as Named, lookup, (named) => wire.logOf(named));
    this.cluster = new ClusterAdmin(calls, (given) => wire.isAddress(given));
  }

  /**
   * Returns the log with this name. It has the same methods for appending and reading as the
   * client.
   *
   * With `schema` or `json`, it returns a typed log, which stores values as JSON and returns them
   * in each record's `data`.
   *
   * The log is looked up on first use. If it is deleted, all calls on the returned object fail with
   * `unknown-log`, even if a new log gets the name. For the new log, call `log(name)` again. You
   * don't need to close a log; the client releases unused ones.
   *
   * @throws ProglogError `invalid-request` for an invalid or unknown option.
   * @example
   * ```js
   * const users = client.log("users", { json: true, create: true });
   * const { offset } = await users.produce({ name: "Ada" });
   * console.log((await users.read(offset)).data.name); // Ada
   * ```
   */
  log<Input, Output>(
    name: string,
    options: logs.SchemaOptions<Input, Output>,
  ): TypedView<Input, Output, K>;
  log<Data = unknown>(name: string, options: logs.JsonOptions): TypedView<Data, Data, K>;
  log(name: string, options?: logs.LogOptions): Named;
  log(name: string, options: logs.OpenOptions = {}): Named | TypedView<unknown, unknown, K> {
    return this.#logs.open(name, options);
  }

  /**
   * Appends to several logs in one commit, exactly once: either all parts, or none. Concurrent
   * calls may be applied in any order, unless `after` orders them.
   *
   * @throws ProglogError as `produceBatch` does, with the fields `part` and `log` if one part has
   *   caused it.
   * @example
   * ```js
   * const audit = client.log("audit", { create: true });
   * await client.produceAtomic([
   *   { log, records: [{ key: "order-7", value: "paid" }] },
   *   { log: audit, records: ["order-7 was paid"] },
   * ]);
   * ```
   */
  produceAtomic<const Targets extends readonly BatchLog[]>(
    parts: AtomicParts<Targets>,
    options: BaseAtomicOptions<K["cursorItem"]> = {},
  ): Promise<AtomicReceipt> {
    return this.#atomic.produce(parts, options);
  }

  /**
   * Runs a function that reads keys, appends records and adds jobs, and commits all its writes or
   * none. Transactions are strictly serializable. See docs/guide/transactions.md.
   *
   * @param fn Runs again if a key that it has read changes, so it must have no side effects.
   * @returns The return value of `fn`.
   * @throws what `fn` throws; ProglogError `key-changed` if conflicts last until `timeoutMs`; the
   *   errors of `produceAtomic`.
   * @example
   * ```js
   * const counters = client.log("counters", { json: true, create: { keys: true } });
   * await client.transaction(async (tx) => {
   *   const last = await tx.last(counters, "visits");
   *   tx.produce(counters, (last?.data ?? 0) + 1, { key: "visits" });
   * });
   * ```
   */
  transaction<Value>(
    fn: (tx: Transaction) => Value | PromiseLike<Value>,
    options: BaseTransactionOptions<K["cursorItem"]> = {},
  ): Promise<Value> {
    return this.#transactions.run(fn, options);
  }

  /**
   * Lists the logs, sorted by name, including the default log.
   *
   * @throws ProglogError `unavailable` if no node answers in time; the signal's reason if aborted.
   */
  async logs(options: logs.ListLogsOptions = {}): Promise<LogDescription[]> {
    return this.#logs.list(options);
  }

  /** Lists the cursors of all logs, by log and name. @throws the errors of `logs()`. */
  async allCursors(options: ListCursorsOptions = {}): Promise<CursorDescription[]> {
    return this.#logs.allCursors(options);
  }

  /** Lists the queues of all logs, by log and name. @throws the errors of `logs()`. */
  async allQueues(options: CallOptions = {}): Promise<QueueStatus[]> {
    return this.#calls.run(options, [], async (limits) => queuesOf(this.#calls, limits));
  }

  /**
   * Creates a log. If the log already exists, changes the settings that are given in the options.
   * A change that would delete records now needs `force: true`.
   *
   * @throws ProglogError `invalid-request`, `too-many-logs`, `unsafe-change`, `outcome-unknown`, or
   *   the last error if no attempt succeeds within `timeoutMs`; the signal's reason if aborted.
   * @example
   * ```js
   * await client.createLog("payments", { keys: true, retentionMs: 7 * 86_400_000 });
   * ```
   */
  async createLog(name: string, options: logs.CreateLogOptions = {}): Promise<LogDescription> {
    return this.#logs.create(name, options);
  }

  /**
   * Creates the described logs, queues and schedules, and changes the fields that differ. It
   * deletes queues and schedules only with `prune`. See docs/guide/production.md#settings-as-code.
   *
   * @returns The changes. If nothing differs, the list is empty.
   * @throws ProglogError `invalid-request` with the path of an invalid field, or `unsafe-change` if
   *   a change needs `force` (in both cases, nothing is changed); the errors of `createLog`.
   * @example
   * ```js
   * await client.apply({
   *   logs: { emails: { retentionMs: "7d", queues: { senders: { attempts: 3 } } } },
   * });
   * ```
   */
  async apply(spec: ClusterSpec, options: ApplyOptions = {}): Promise<SpecChange[]> {
    return applySpec(this.#calls, spec, options, this.#logs.beginChange());
  }

  /**
   * Deletes a log with all its records. Even if the request arrives late, it never deletes a later
   * log of the same name.
   *
   * @throws ProglogError `unknown-log`, `outcome-unknown` and others, as for `createLog`.
   */
  async deleteLog(name: string, options: CallOptions = {}): Promise<void> {
    await this.#logs.delete(name, options);
  }

  /**
   * Resolves when every append so far has succeeded or failed, across all logs and producers.
   * Doesn't reject if one fails.
   */
  override async flush(): Promise<void> {
    const flushes = this.#calls.producers.values().map(async (producer) => producer.flush());
    await Promise.all([...flushes, ...this.#calls.atomicEnds()]);
  }
}
