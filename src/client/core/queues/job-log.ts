/**
 * The interface through which a queue uses its own log and its results log. log-base.ts provides
 * it, for typed and untyped logs of both clients.
 */
import type { CallOptions } from "../calls/calls.ts";
import type { KeyAppends } from "../keys/key-stream.ts";
import type { Markable } from "../support/markers.ts";
import type { LogLookup } from "../calls/log-lookup.ts";
import type { BaseAppendOptions } from "../options/append-options.ts";
import type { ConsumeOptions, ReadOptions } from "../options/read-options.ts";
import type { RecordValue } from "../options/record-input.ts";
import type { JobRecords } from "../typed/invalid-values.ts";

export type JobAppendOptions = BaseAppendOptions<{ readonly offset: number }>;

/** A record of either client, without its `data`. */
export interface PlainRecord {
  readonly offset: number;
  readonly timestampMs?: number;
  readonly key?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

export interface JobLog {
  readonly lookup: LogLookup;
  readonly records: JobRecords & KeyAppends<unknown, JobAppendOptions>;
  /** The lookup of another log of the same client. Undefined for any other value. */
  lookupOf(log: unknown): LogLookup | undefined;
  /** Checks a value as `schedule` does. @throws ProglogError */
  encode(data: unknown): RecordValue;
  read(offset: number, options: ReadOptions): Promise<PlainRecord & Markable>;
  /** Reads all records of a key, in one call if they are few and small. */
  readKey(key: string, options: CallOptions): Promise<readonly (PlainRecord & Markable)[]>;
  consume(options: ConsumeOptions): AsyncIterable<PlainRecord & Markable>;
}
