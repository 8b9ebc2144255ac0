/**
 * The client for browsers, workers and edge runtimes. It uses only HTTP, through `fetch`, and none
 * of Node's modules.
 *
 * The appends to a log are sent one request at a time, except those with `ifUnchanged` or a `w`
 * other than `majority`. Each request has a producer's id and a sequence, so that it can be sent
 * again, to any server, until it is answered. Records that are appended meanwhile go together in
 * the next request. If a server fails, reads and consumers continue at another server.
 *
 * Invariants: closing the client ends every call in flight. Loading this module and making a client
 * need no timer, signal or random number, because edge runtimes refuse those outside a request.
 */
import type { AtomicReceipt } from "../common/api/transactions/atomic.js";
import type { ClusterStatus } from "../common/api/cluster-status.js";
import type { CursorDescription, LogDescription } from "../common/api/log-description.js";
import type { QueueStatus } from "../common/api/queues/queues.js";
import { warnerOf } from "../common/callbacks.js";
import type { Clock } from "../common/clock.js";
import { formatValue } from "../common/format-value.js";
import type { Random } from "../common/random.js";
import { traceSourceOf } from "./core/active-trace.js";
import type { TraceOption } from "./core/active-trace.js";
import { Workload } from "./core/appends/workload.js";
import { applySpec } from "./core/apply/apply.js";
import type { ApplyOptions, ClusterSpec, SpecChange } from "./core/apply/spec.js";
import { AtomicProducer } from "./core/transactions/atomic/atomic-producer.js";
import type { BaseAtomicOptions } from "./core/transactions/atomic/atomic-producer.js";
import type { AtomicParts, BatchLog } from "./core/transactions/atomic/parts.js";
import { SharedBuffer } from "./core/shared-buffer.js";
import { Calls } from "./core/calls.js";
import type { CallOptions } from "./core/calls.js";
import { ClusterAdmin } from "./core/cluster-admin.js";
import type { ServerInfo } from "./core/cluster-admin.js";
import { invalid } from "./core/errors.js";
import type { ListCursorsOptions } from "./core/log-base.js";
import { defaultLogName, LogLookup } from "./core/log-lookup.js";
import { Logs } from "./core/logs.js";
import { queuesOf } from "./core/queues/queue.js";
import type {
  CreateLogOptions,
  JsonOptions,
  ListLogsOptions,
  LogOptions,
  OpenOptions,
  SchemaOptions,
} from "./core/logs.js";
import { checkPorts, refuseUnknownOptions } from "./core/options/known-options.js";
import { checkToken, TokenSource } from "./core/token.js";
import type { BaseTransactionOptions, Transaction } from "./core/transactions/transaction.js";
import { Transactions } from "./core/transactions/transactions.js";
import { webClock, webRandom } from "./core/web-system.js";
import { atomicOverFetch } from "./fetch/transactions/atomic-wire.js";
import { logPath } from "./fetch/bindings.js";
import { KeyReadLimit } from "./fetch/keys/read-limit.js";
import { HttpKeyReads } from "./fetch/keys/reads.js";
import { HttpLog } from "./fetch/log.js";
import type { HttpKinds, HttpLogParts, HttpTypedLog } from "./fetch/log.js";
import type { HttpCursorRecord } from "./fetch/record.js";
import { HttpServers } from "./fetch/servers.js";
import { fetchWith } from "./fetch/token-fetch.js";
import { FetchTransport } from "./fetch/transport.js";

export { ProglogError } from "../common/errors.js";
export type {
  CursorConsumer,
  CursorDescription,
  LogDescription,
} from "../common/api/log-description.js";
export type {
  HttpBatchOptions,
  HttpBatchReceipt,
  HttpProduceOptions,
  HttpReceipt,
  HttpValue,
} from "./fetch/appends.js";
export type { CallOptions as HttpCallOptions } from "./core/calls.js";
export type {
  ListCursorsOptions,
  SetCursorOptions as HttpSetCursorOptions,
} from "./core/log-base.js";
export type {
  CreateLogOptions as HttpCreateLogOptions,
  ListLogsOptions as HttpListLogsOptions,
  LogOptions as HttpLogOptions,
} from "./core/logs.js";
export type {
  BatchesOptions as HttpBatchesOptions,
  ConsumeOptions as HttpConsumeOptions,
} from "./core/options/read-options.js";
export type { HttpLog, HttpRecordStream, HttpTypedLog } from "./fetch/log.js";
export type { RecordDetails, RecordHeader } from "../common/api/record-details.js";
export type { HttpConsumedRecord, HttpCursorRecord, HttpRecord } from "./fetch/record.js";
export type {
  KeyHistoryOptions,
  KeyHistoryPage,
  KeysPage,
  ListKeysOptions,
} from "./core/keys/key-pages.js";
export type { IfUnchanged, KeyOptions } from "./core/keys/options.js";
export type {
  Decision,
  KeyReadOptions,
  KeyReceipt,
  KeyState,
  KeyStream,
  KeyUpdateOptions,
  LastOffset,
} from "./core/keys/key-stream.js";
export type { AtomicReceipt } from "../common/api/transactions/atomic.js";
export type { AtomicPart } from "./core/transactions/atomic/parts.js";
export type { Transaction, TransactionWriteOptions } from "./core/transactions/transaction.js";
export type { Compaction, Erasure } from "../common/api/cleaning/removal.js";
export type { AcceptDamageOptions } from "./core/damage.js";
export type { DamageReport, LostRange } from "../common/api/damage.js";
export type { CompactOptions } from "./core/cleaning/removal.js";
export type { Table, TableOptions } from "./core/keys/table.js";
export type { RecordInput } from "./core/options/record-input.js";
export type { TypedInput, WithData } from "./core/typed/typed-log.js";
export type {
  JobOutcome,
  JobStateName,
  JobStatus,
  Priority,
  QueueSettings,
  QueueStatus,
} from "../common/api/queues/queues.js";
export type { JobEvent } from "../common/api/queues/job-events.js";
export type { Schedule, ScheduleRule } from "../common/api/queues/schedules.js";
export type { ScheduleOptions, ScheduleValue } from "./core/queues/schedules.js";
export type {
  ApplyOptions,
  ClusterSpec,
  LogSpec,
  QueueSpec,
  ScheduleSpec,
  SpecChange,
} from "./core/apply/spec.js";
export { GiveUp, RetryAfter } from "./core/queues/job.js";
export type { AnyJob, Job, RunningJob } from "./core/queues/job.js";
export type {
  CancelFilter,
  DeadFilter,
  FinishedJob,
  FinishedOptions,
  JobFilter,
  JobOptions,
  ParkedJob,
  Queue,
  QueueOptions,
} from "./core/queues/queue.js";
export type { AddedJob } from "./core/queues/job-producer.js";
export type { AddOptions, NewJob } from "./core/queues/new-jobs.js";
export type { QueueWorker, RunningWorker, WorkOptions } from "./core/queues/worker.js";
export type { StandardSchema } from "./core/typed/values.js";
export type { JsonOptions, SchemaOptions } from "./core/logs.js";
export type { ClusterAdmin, ServerInfo } from "./core/cluster-admin.js";
export { json } from "./core/options/record-input.js";

/** Options of an `HttpClient`. Only `servers` is required. */
export interface HttpClientOptions {
  /** Base URLs of nodes or gateways, such as `http://127.0.0.1:5000`, tried in this order. */
  readonly servers: readonly string[];
  /**
   * The token to authenticate with, if the nodes have an access file. If it's a function, it is
   * called before the first request, and again whenever a server rejects the token.
   */
  readonly token?: string | (() => string | Promise<string>) | undefined;
  /** How long an append may take, retries included, in milliseconds; default 30 000. */
  readonly deliveryTimeoutMs?: number;
  /** Timeout for a read, including retries, in milliseconds; default 10 000. */
  readonly readTimeoutMs?: number;
  /**
   * Maximum number of appends that wait to be sent, in all logs together; default 10 000. Further
   * appends throw `overloaded`. Logs with few waiting appends may exceed the limit by an eighth.
   */
  readonly appendsWaitingMax?: number;
  /** Your own `fetch`, for extra headers or certificates. Default: the platform's. */
  readonly fetch?: typeof fetch;
  /**
   * The trace that the calls belong to, as a `traceparent` of W3C Trace Context, or a function that
   * returns the `traceparent` of the current call. Default: the active trace, if the program uses
   * OpenTelemetry.
   */
  readonly traceparent?: TraceOption | undefined;
  /**
   * Called with a warning about a likely mistake, such as a consumer that reads only the first
   * partition of a Kafka topic. Default: `console.warn`.
   */
  readonly onWarning?: ((message: string) => void) | undefined;
  /** Replaces the platform's clock, for tests and simulators. */
  readonly clock?: Clock;
  /** Replaces the platform's random numbers, for tests and simulators. */
  readonly random?: Random;
}

/** Options of `produceAtomic`. */
export type HttpAtomicOptions = BaseAtomicOptions<HttpCursorRecord>;

/** Options of `transaction`. */
export type HttpTransactionOptions = BaseTransactionOptions<HttpCursorRecord>;

/** What `GET /cluster` shows, and the fields of `Client.status()`. */
export interface HttpClientStatus extends ClusterStatus {
  /** null if no leader is known. */
  readonly leader: ServerInfo | null;
  /** All members, including the leader. */
  readonly servers: readonly ServerInfo[];
}

const clientNames = [
  ...["servers", "token", "deliveryTimeoutMs", "readTimeoutMs", "appendsWaitingMax"],
  ...["fetch", "clock", "random", "traceparent", "onWarning"],
];

/**
 * Appends and reads records over HTTP, in browsers, workers and edge runtimes. Calls on the client
 * itself use the default log. See docs/guide/client-http.md.
 *
 * @example
 * ```js
 * const client = new HttpClient({ servers: ["http://127.0.0.1:5000"] });
 * const { offset } = await client.produce("hello");
 * console.log((await client.read(offset)).text()); // hello
 * await client.close();
 * ```
 */
export class HttpClient extends HttpLog {
  /** Shows and changes the members and the leader of the cluster. */
  readonly cluster: ClusterAdmin;
  readonly #calls: Calls;
  readonly #atomic: AtomicProducer<string>;
  readonly #transactions: Transactions<string>;
  readonly #servers: HttpServers;
  readonly #tokens: TokenSource | undefined;
  readonly #pending: HttpLogParts["pending"];
  readonly #logs: Logs<HttpKinds, HttpLog>;

  /** @throws ProglogError `invalid-request` for an invalid or unknown option. */
  constructor(options: HttpClientOptions) {
    refuseUnknownOptions(options, clientNames);
    const urls = urlsOf(options.servers, options.fetch !== undefined);
    checkToken(options.token);
    checkPorts(options);
    if (typeof (options.fetch ?? fetch) !== "function") {
      throw invalid("Option fetch must be a function.");
    }
    checkBounds(options);
    const { clock = webClock, random = webRandom } = options;
    const token =
      typeof options.token === "function" ? new TokenSource(options.token, clock) : options.token;
    const servers = new HttpServers({
      urls,
      clock,
      warn: warnerOf(options.onWarning),
      tokens: token instanceof TokenSource ? token : undefined,
      traceparent: traceSourceOf(options.traceparent),
      // Browsers don't allow `fetch` to be called as a method of another object.
      fetch: fetchWith(async (input, init) => (options.fetch ?? fetch)(input, init), token),
    });
    const { readTimeoutMs = 10_000, deliveryTimeoutMs = 30_000, onWarning } = options;
    const transport = new FetchTransport({ servers, clock, random });
    const shared = { transport, clock, random, readTimeoutMs, deliveryTimeoutMs };
    const appendsWaitingMax = options.appendsWaitingMax ?? 10_000;
    const parts = {
      ...shared,
      servers,
      keyReads: new HttpKeyReads(transport),
      keyReadLimit: new KeyReadLimit(servers),
      pending: new Map<Promise<unknown>, LogLookup>(),
      buffer: new SharedBuffer(appendsWaitingMax),
      // A program may make several calls after each `ready()`.
      workload: new Workload(appendsWaitingMax / 2),
    };
    const lookup = new LogLookup(defaultLogName, new Calls({ ...shared, onWarning }));
    super(lookup, parts);
    this.#calls = lookup.calls;
    this.#atomic = new AtomicProducer(lookup, atomicOverFetch(parts, appendsWaitingMax));
    this.#servers = servers;
    this.#tokens = typeof token === "object" ? token : undefined;
    this.#pending = parts.pending;
    // The server checks the form of an address.
    this.cluster = new ClusterAdmin(lookup.calls, (given) => typeof given === "string");
    this.#transactions = new Transactions(lookup, this.#atomic);
    this.#logs = new Logs<HttpKinds, HttpLog>(this, lookup, (named) => {
      // Refuses a name that can't be part of a path.
      logPath(named.name);
      return new HttpLog(named, parts);
    });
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
   */
  log<Input, Output>(
    name: string,
    options: SchemaOptions<Input, Output>,
  ): HttpTypedLog<Input, Output>;
  log<Data = unknown>(name: string, options: JsonOptions): HttpTypedLog<Data>;
  log(name: string, options?: LogOptions): HttpLog;
  log(name: string, options: OpenOptions = {}): HttpLog | HttpTypedLog<unknown> {
    return this.#logs.open(name, options);
  }

  /**
   * Appends to several logs in one commit, exactly once: either all parts, or none. Concurrent
   * calls may be applied in any order, unless `after` orders them.
   *
   * @throws ProglogError as `produceBatch` does, with the fields `part` and `log` if one part has
   *   caused it.
   */
  produceAtomic<const Targets extends readonly BatchLog[]>(
    parts: AtomicParts<Targets>,
    options: HttpAtomicOptions = {},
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
   */
  transaction<Value>(
    fn: (tx: Transaction) => Value | PromiseLike<Value>,
    options: HttpTransactionOptions = {},
  ): Promise<Value> {
    return this.#transactions.run(fn, options);
  }

  /**
   * Lists the logs, sorted by name, including the default log.
   *
   * @throws ProglogError `unavailable` if no node answers in time; the signal's reason if aborted.
   */
  async logs(options: ListLogsOptions = {}): Promise<LogDescription[]> {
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
   *
   * @throws ProglogError `invalid-request`, `too-many-logs`, `unsafe-change`, `outcome-unknown`, or
   *   the last error if no attempt succeeds within `timeoutMs`; the signal's reason if aborted.
   */
  async createLog(name: string, options: CreateLogOptions = {}): Promise<LogDescription> {
    return this.#logs.create(name, options);
  }

  /**
   * Creates the described logs, queues and schedules, and changes the fields that differ. It
   * deletes queues and schedules only with `prune`. See docs/guide/settings-as-code.md.
   *
   * @returns The changes. If nothing differs, the list is empty.
   * @throws ProglogError `invalid-request` with the path of an invalid field, or `unsafe-change` if
   *   a change needs `force` (in both cases, nothing is changed); the errors of `createLog`.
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
   * Resolves when every append so far has succeeded or failed, in all logs. Doesn't reject if one
   * fails.
   */
  override async flush(): Promise<void> {
    await Promise.allSettled([...this.#pending.keys(), ...this.#calls.atomicEnds()]);
  }

  /**
   * Returns what `GET /cluster` shows, and the members as `Client.status()` lists them.
   *
   * @throws ProglogError `unavailable` if no server answers in time; the signal's reason if
   *   aborted.
   */
  async status(options: CallOptions = {}): Promise<HttpClientStatus> {
    const status = await this.cluster.status(options);
    const servers = status.members.map(({ id, name, rpcAddr, httpAddr, voter }) => {
      return { id, name, rpcAddr, httpAddr, voter, isLeader: id === status.leader?.id };
    });
    const leader = status.leader && { ...status.leader, voter: true, isLeader: true };
    return { ...status, leader, servers };
  }

  /**
   * Stops all calls and consumers immediately, in all logs. Pending appends are rejected. Resolves
   * within half a second, once the workers have released their jobs, and never rejects.
   */
  async close(): Promise<void> {
    this.#calls.close();
    if (this.#calls.leaving.length > 0) await Promise.all(this.#calls.leaving);
    this.#tokens?.close();
    this.#servers.cluster.choice.close();
    this.#servers.liveness.close();
  }
}

/** Checks the option `servers`, and removes slashes from the end of each URL. */
function urlsOf(servers: unknown, hasOwnFetch: boolean): readonly string[] {
  const list: readonly unknown[] = Array.isArray(servers) ? servers : [];
  const urls = list.filter(
    (server): server is string => typeof server === "string" && /^https?:\/\//.test(server),
  );
  if (urls.length === 0 || urls.length < list.length) {
    const example = "a list of base URLs, such as http://127.0.0.1:5000";
    throw invalid(`Option servers must be ${example}, not ${formatValue(servers)}.`);
  }
  // The platform's `fetch` refuses such a URL, and quotes it. A password may have a slash.
  if (!hasOwnFetch && urls.some((url) => /^https?:\/\/[^/]*(?:@|:\d*[^\d/].*@)/.test(url))) {
    throw invalid("Option servers can't have a user or a password in a URL. Use the option token.");
  }
  return urls.map((url) => url.replace(/\/+$/, ""));
}

/**
 * Checks the options that are numbers. Otherwise, a timeout that isn't a number would never expire.
 */
function checkBounds(options: HttpClientOptions): void {
  for (const name of ["deliveryTimeoutMs", "readTimeoutMs", "appendsWaitingMax"] as const) {
    const value = options[name] ?? 1;
    if (Number.isSafeInteger(value) && value > 0 && value < 2 ** 31) continue;
    throw invalid(`Option ${name} must be an integer from 1 to 2^31-1.`);
  }
}
