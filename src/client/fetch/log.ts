/**
 * Connects one log of an HTTP client to its requests. core/logs/log.ts has the methods that
 * programs call.
 */
import { unlessThrown } from "../../common/callbacks.ts";
import type { Workload } from "../core/writes/workload.ts";
import { RangeReader } from "../core/consumers/range-reader.ts";
import type { CursorLoop } from "../core/cursors/cursor-loop.ts";
import type { KeyStream } from "../core/keys/key-stream.ts";
import type { Range } from "../core/consumers/range.ts";
import type { LogLookup } from "../core/calls/log-lookup.ts";
import { Log } from "../core/logs/log.ts";
import type { LogWire } from "../core/logs/log.ts";
import type { RecordInput } from "../core/options/record-input.ts";
import type { SharedBuffer } from "../core/appends/shared-buffer.ts";
import type { TypedView } from "../core/logs/typed-log.ts";
import { producerOf } from "./appends.ts";
import type * as appends from "./appends.ts";
import { logPath } from "./bindings.ts";
import { readKey } from "./keys/reads.ts";
import { HttpReads } from "./reads.ts";
import { detached, HttpCursorRecord } from "./record.ts";
import type { HttpConsumedRecord } from "./record.ts";
import type { FetchTransport } from "./transport.ts";

type HttpStreamTerms = Omit<appends.HttpProduceOptions, "key" | "expectedOffset">;
type HttpStreamValue = appends.HttpValue | RecordInput;

/** Reads and appends the records of one key. `log.stream(key)` returns one. */
export type HttpRecordStream = KeyStream<HttpConsumedRecord, HttpStreamValue, HttpStreamTerms>;

/** The types of this client's records, options and receipts. */
export interface HttpKinds {
  readonly item: HttpConsumedRecord;
  readonly cursorItem: HttpCursorRecord;
  readonly streamTerms: HttpStreamTerms;
  readonly produceOptions: appends.HttpProduceOptions;
  readonly batchOptions: appends.HttpBatchOptions;
  readonly receipt: appends.HttpReceipt;
  readonly batchReceipt: appends.HttpBatchReceipt;
}

/** A log with typed values. `client.log(name, { schema })` returns one. */
export type HttpTypedLog<Input, Output = Input> = TypedView<Input, Output, HttpKinds>;

interface HttpLogParts {
  readonly transport: FetchTransport;
  readonly buffer: SharedBuffer;
  /** Counts the client's unsettled appends, for `ready()`. */
  readonly workload: Workload;
}

/** Appends to one log and reads it. `client.log(name)` returns one. */
export class HttpLog extends Log<HttpKinds> {}

/** @throws ProglogError `invalid-request` for a name that can't be part of a path. */
export function wireOf(log: LogLookup, parts: HttpLogParts): LogWire<HttpKinds> {
  logPath(log.name);
  const reads = new HttpReads(parts.transport, log);
  return {
    records: {
      reader: readerName(),
      read: (...asked) => reads.read(...asked),
      readKey: (...asked) => readKey(reads, ...asked),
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
    },
    makeProducer: (tracker) => producerOf({ ...parts, log }, tracker),
    // A browser has only six connections to a server.
    poolSizes: { copies: 0, conditional: 3, updates: 3 },
    workloadOf: () => parts.workload,
  };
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

/** Only for people. Edge runtimes have stubs that throw, and Deno may lack permission. */
function readerName(): string {
  const platform = globalThis as unknown as Platform;
  const host =
    unlessThrown(() => platform.process?.getBuiltinModule?.("os")?.hostname().slice(0, 150)) ??
    unlessThrown(() => platform.location?.hostname?.slice(0, 150));
  const pid = unlessThrown(() => platform.process?.pid?.toFixed(0));
  return ["http", host, pid].filter((part) => part !== undefined).join("-");
}
