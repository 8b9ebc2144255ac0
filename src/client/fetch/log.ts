/**
 * Appends to one log and reads it over HTTP. `HttpClient` itself is the default log, and makes the
 * named logs.
 *
 * All logs of a client share its servers. Each log has its own queues of appends, so a slow append
 * to one log doesn't delay the others.
 */
import type { TrackerRole } from "../core/appends/call-tracker.js";
import type { ReadyOptions } from "../core/appends/workload.js";
import { RangeReader } from "../core/consumers/range-reader.js";
import type { CursorLoop } from "../core/cursors/cursor-loop.js";
import { invalid } from "../core/errors.js";
import type { KeyStream } from "../core/keys/key-stream.js";
import { LogBase } from "../core/log-base.js";
import type { Range } from "../core/log-base.js";
import type { LogLookup } from "../core/log-lookup.js";
import { appendOptionNames, isResend } from "../core/options/append-options.js";
import type { AfterStep } from "../core/options/append-options.js";
import { refuseUnknownOptions } from "../core/options/known-options.js";
import { inputOf } from "../core/options/record-input.js";
import type { RecordInput } from "../core/options/record-input.js";
import { IdleProducers, waitsForCopies } from "../core/producer-pool.js";
import { heldJobOf } from "../core/queues/job.js";
import type { TypedView } from "../core/typed/typed-log.js";
import { HttpAppends } from "./appends.js";
import type {
  HttpAppendsParts,
  HttpBatchOptions,
  HttpBatchReceipt,
  HttpProduceOptions,
  HttpReceipt,
  HttpValue,
} from "./appends.js";
import type { KeyReadLimit } from "./keys/read-limit.js";
import type { HttpKeyReads } from "./keys/reads.js";
import { HttpReads } from "./reads.js";
import { detached, HttpCursorRecord } from "./record.js";
import type { HttpConsumedRecord } from "./record.js";
import type { FetchTransport } from "./transport.js";

type HttpStreamTerms = Omit<HttpProduceOptions, "key" | "expectedOffset">;
type HttpStreamValue = HttpValue | RecordInput;

/** Reads and appends the records of one key. `log.stream(key)` returns one. */
export type HttpRecordStream = KeyStream<HttpConsumedRecord, HttpStreamValue, HttpStreamTerms>;

/** The types of this client's records, options and receipts. */
export interface HttpKinds {
  readonly item: HttpConsumedRecord;
  readonly cursorItem: HttpCursorRecord;
  readonly streamTerms: HttpStreamTerms;
  readonly produceOptions: HttpProduceOptions;
  readonly batchOptions: HttpBatchOptions;
  readonly receipt: HttpReceipt;
  readonly batchReceipt: HttpBatchReceipt;
}

/** A log with typed values. `client.log(name, { schema })` returns one. */
export type HttpTypedLog<Input, Output = Input> = TypedView<Input, Output, HttpKinds>;

export interface HttpLogParts extends Omit<HttpAppendsParts, "log"> {
  readonly transport: FetchTransport;
  readonly keyReads: HttpKeyReads;
  readonly keyReadLimit: KeyReadLimit;
  /** The client's appends that haven't ended, each with its log. */
  readonly pending: Map<Promise<unknown>, LogLookup>;
}

/**
 * Maximum number of appends with a `w` or `ifUnchanged` in flight at once. A browser has only six
 * connections to a server.
 */
const apartMax = 3;
const produceNames = ["key", "headers", ...appendOptionNames];

/** Appends to one log and reads it. `client.log(name)` returns one. */
export class HttpLog extends LogBase<
  HttpConsumedRecord,
  HttpCursorRecord,
  HttpStreamValue,
  HttpStreamTerms
> {
  readonly #log: LogLookup;
  readonly #pending: HttpLogParts["pending"];
  readonly #appends: HttpAppends;
  /** The queues for appends with a `w` or `ifUnchanged`. */
  readonly #apart: IdleProducers<HttpAppends>;
  /**
   * The queues for updates with `after`. In the other queues, they could wait behind later calls
   * that wait for them.
   */
  readonly #updates: IdleProducers<HttpAppends>;

  constructor(log: LogLookup, parts: HttpLogParts) {
    const own = { ...parts, log };
    const reads = new HttpReads(own);
    super(log, {
      reader: readerName(),
      read: async (...asked) => reads.read(...asked),
      admitKeyRead: async (limits) => parts.keyReadLimit.admit(log, limits),
      readKey: async (request, limits) => parts.keyReads.read(log, request, limits),
      offsetOf: async (...asked) => (await reads.placeOf(...asked)).start,
      records: (range, loop) => groupsOf(reads, range, loop),
      rowOf: (record) => {
        if (record.message === (record.isJson ? null : "")) return undefined;
        const row = detached(record);
        return () => row;
      },
      // The bindings have already read it.
      itemOf: (record) => record,
      loopOf: (after) => HttpCursorRecord.loopOf(after),
      inputOf,
      append: async (records, { headers, ...terms }, move) => {
        const withHeaders = (): RecordInput[] => {
          refuseUnknownOptions(terms, appendOptionNames);
          return records.map((record) => ({ headers, ...record }));
        };
        return this.#append(withHeaders, terms, move);
      },
    });
    const makeQueue = (role: TrackerRole): HttpAppends => new HttpAppends(own, role);
    this.#log = log;
    this.#pending = parts.pending;
    this.#appends = makeQueue("ordered");
    this.#apart = new IdleProducers(() => makeQueue("apart"), apartMax);
    this.#updates = new IdleProducers(() => makeQueue("update"), apartMax);
  }

  /**
   * Appends a record exactly once. Resolves when it is durable on a majority of the voters.
   *
   * Records are appended in the order of the calls. Calls with `ifUnchanged`, a job in `after`, or
   * a `w` other than `majority` are sent separately, so that they don't delay other calls. But a
   * call with `after` waits for the earlier ordered calls, and fails if one can't be delivered.
   *
   * @throws ProglogError whose `outcome` says what happened to the record.
   */
  async produce(value: HttpValue, options: HttpProduceOptions = {}): Promise<HttpReceipt> {
    const records = (): RecordInput[] => {
      refuseUnknownOptions(options, produceNames);
      return [{ value, key: options.key, headers: options.headers }];
    };
    return this.#append(records, options);
  }

  /**
   * Appends either all of the records, with consecutive offsets, or none. Batches are appended in
   * the order of the calls, with the same exceptions as for `produce`.
   *
   * @throws ProglogError whose `outcome` says what happened to the records.
   */
  async produceBatch(
    records: readonly (RecordInput | HttpValue)[],
    options: HttpBatchOptions = {},
  ): Promise<HttpBatchReceipt> {
    let count = 0;
    const inputs = (): RecordInput[] => {
      refuseUnknownOptions(options, appendOptionNames);
      const isList: boolean = Array.isArray(records);
      if (!isList) throw invalid("A batch must be an array of records.");
      count = records.length;
      return records.map(inputOf);
    };
    return { duplicate: false, ...(await this.#append(inputs, options)), count };
  }

  /**
   * Resolves when the client can accept another append to this log. If you don't await your
   * appends, await `ready()` before each one to apply back-pressure.
   */
  async ready(options: ReadyOptions = {}): Promise<void> {
    await this.#log.readiness.wait(this.#log.calls, options);
  }

  /** Resolves when every append so far has succeeded or failed. Doesn't reject if one fails. */
  async flush(): Promise<void> {
    const own = [...this.#pending].filter(([, log]) => log === this.#log);
    const atomics = this.#log.calls.atomicEnds(this.#log.name);
    await Promise.allSettled([...own.map(async ([call]) => call), ...atomics]);
  }

  /**
   * @param records If it throws, the call counts as a failed append for the cursor of `after`.
   * @param taken The move, if the call has already taken its turn in the consumer of `after`.
   */
  async #append(
    records: () => readonly RecordInput[],
    options: HttpBatchOptions,
    taken?: Promise<AfterStep>,
  ): Promise<HttpReceipt> {
    const { after, ifUnchanged } = Object(options) as HttpBatchOptions;
    const isApart = waitsForCopies(options) || (ifUnchanged ?? heldJobOf(after)) !== undefined;
    const hasWaited = taken !== undefined || isResend in (Object(options) as object);
    const pool = hasWaited ? this.#updates : isApart ? this.#apart : undefined;
    const add = async (move?: Promise<AfterStep>): Promise<HttpReceipt> =>
      pool === undefined
        ? this.#appends.add(records(), options, move)
        : pool.run(async (appends) => appends.add(records(), options, move));
    const call =
      after === undefined || taken !== undefined
        ? add(taken)
        : HttpCursorRecord.loopOf(after).append(after.offset + 1, this.#log.calls, add);
    this.#pending.set(call, this.#log);
    try {
      return await this.#log.watch(call, Object(options) as HttpBatchOptions);
    } finally {
      this.#pending.delete(call);
    }
  }
}

async function* groupsOf(
  reads: HttpReads,
  range: Range,
  loop: CursorLoop | undefined,
): AsyncGenerator<Generator<HttpConsumedRecord, void> | number> {
  const { signal, wants } = range;
  let leftOutCount = 0;
  function* wanted(records: readonly HttpConsumedRecord[]): Generator<HttpConsumedRecord, void> {
    for (const record of records) {
      if (signal.aborted) return;
      if (record.isRemoved === true || wants?.(record) === false) leftOutCount += 1;
      else yield loop === undefined ? record : new HttpCursorRecord(record, loop);
    }
  }
  for await (const { records, end } of new RangeReader(reads, range).batches()) {
    const countBefore = leftOutCount;
    if (records.length > 0) yield wanted(records);
    if (records.length === 0 || leftOutCount > countBefore) yield end;
  }
}

/** What a platform may tell about the host and the process. */
interface Platform {
  readonly location?: { readonly hostname?: string };
  readonly process?: {
    readonly pid?: number;
    readonly getBuiltinModule?: (name: "os") => { hostname(): string } | undefined;
  };
}

/** The name only helps people, so a platform that tells nothing must not make the client fail. */
function readerName(): string {
  const platform = globalThis as unknown as Platform;
  const host =
    tried(() => platform.process?.getBuiltinModule?.("os")?.hostname().slice(0, 150)) ??
    tried(() => platform.location?.hostname?.slice(0, 150));
  const pid = tried(() => platform.process?.pid?.toFixed(0));
  return ["http", host, pid].filter((part) => part !== undefined).join("-");
}

function tried(ask: () => string | undefined): string | undefined {
  try {
    return ask();
  } catch {
    // Edge runtimes have stand-ins that throw, and Deno may lack the permission.
    return undefined;
  }
}
