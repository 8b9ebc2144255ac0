/**
 * Stores the return values of job handlers in a results log, and looks them up there.
 *
 * Invariant: a result is appended in the commit that finishes its job, so a job has at most one,
 * unless its queue is rewound.
 */
import { eventIn } from "../../../common/api/queues/job-events.ts";
import { resultHeader } from "../../../common/api/queues/job-results.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import { present } from "../../../common/assert.ts";
import { sleep } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { CallOptions } from "../calls/calls.ts";
import { checkFingerprint } from "../consumers/bookmark.ts";
import type { Fingerprint } from "../consumers/bookmark.ts";
import { hasCode, invalid } from "../support/errors.ts";
import { isStubMarker } from "../support/markers.ts";
import type { Markable } from "../support/markers.ts";
import type { RecordValue } from "../options/record-input.ts";
import { checkRecord, json } from "../options/record-input.ts";
import type { Deadline } from "../servers/retries.ts";
import type { JobLog, PlainRecord } from "./job-log.ts";
import type { HeldJob } from "./job.ts";
import type { AnyJob } from "../options/append-options.ts";
import { GiveUp } from "./job.ts";
import { isTransient } from "../calls/worker-calls.ts";
import type { StoreErrorHandlers } from "./worker.ts";

/**
 * A log for job results, from the same client. It accepts `Result` values and returns `Stored`
 * records.
 */
export interface ResultLog<Result = unknown, Stored = unknown> {
  schedule(name: string, rule: never, data: Result): unknown;
  read(offset: number): Promise<Stored>;
}

/** `unsure`: this lookup method can't tell whether the job has a result. */
type Found = PlainRecord | "unsure" | undefined;

/** The pause before a result is sent again, after the client has given up on it. */
const againMs = 1000;
/** These refusals are about one job. If they ended its worker, that job would end every worker. */
const ownFaults = ["lease-lost", "job-finished", "invalid-request"];

export class Results {
  readonly #log: JobLog;
  readonly #queue: () => QueueStatus | undefined;
  #isPrepared = false;

  /** @param queue Returns the last answer about the queue. */
  constructor(log: JobLog, queue: () => QueueStatus | undefined) {
    this.#log = log;
    this.#queue = queue;
  }

  get name(): string {
    return this.#log.lookup.name;
  }

  #namesOf({ offset, key }: PlainRecord): { readonly name: string; readonly key: string } {
    const name = `${this.#queue()?.id}/${offset}`;
    return { name, key: key ?? name };
  }

  /**
   * Finds or creates the log, and checks that results can be found in it.
   *
   * @throws ProglogError `unknown-log`, `keys-not-kept`
   */
  async #prepare(limits: Deadline): Promise<void> {
    const { lookup } = this.#log;
    await lookup.find(limits);
    const timeoutMs = Math.max(1, limits.deadlineMs - lookup.calls.parts.clock.now());
    const probe = { key: resultHeader, from: "latest", signal: limits.signal, timeoutMs } as const;
    try {
      // Unlike the log's description, a read is confirmed by the leader.
      for await (const _ of this.#log.consume(probe)) break;
    } catch (cause) {
      const detail = `Option results needs the setting keys: true in the log ${lookup.name}.`;
      if (hasCode(cause, "keys-not-kept"))
        throw new ProglogError("keys-not-kept", detail, { cause });
      // A worker needn't have permission to read its results.
      if (!hasCode(cause, "permission-denied")) throw cause;
    }
    this.#isPrepared = true;
  }

  /** Like `#prepare`, but only once. A worker may still create a missing log. */
  async prepareCaller(options: CallOptions): Promise<void> {
    if (this.#isPrepared) return;
    const prepare = async (limits: Deadline): Promise<void> => this.#prepare(limits);
    await this.#log.lookup.run(options, [], prepare).catch((error: unknown) => {
      if (!hasCode(error, "unknown-log")) throw error;
    });
  }

  /** Like `#prepare`, but replaces `unknown-log`, which would seem to be about the jobs' log. */
  async prepareWorker(limits: Deadline): Promise<void> {
    await this.#prepare(limits).catch((error: unknown) => {
      if (!hasCode(error, "unknown-log")) throw error;
      const { name } = this.#log.lookup;
      throw invalid(`Option results names the log ${name}, which doesn't exist.`, error);
    });
  }

  /**
   * Finishes a job with its handler's value. It tries for as long as the worker holds the job.
   *
   * @throws what fails the attempt, unless the job's signal has aborted.
   */
  async store(held: HeldJob<AnyJob>, data: unknown, handlers: StoreErrorHandlers): Promise<void> {
    const { lookup, records } = this.#log;
    const { job } = held;
    if (held.hasAppended || held.outcome === "done") {
      const what = `A handler's return value isn't stored in the log ${lookup.name}`;
      lookup.warn(
        `${what}, because an append with "after" has already finished the job. ` +
          "Return nothing from the handler.",
      );
      return;
    }
    const { name, key } = this.#namesOf(job);
    const record = { value: this.#encode(data), key, headers: { [resultHeader]: name } };
    held.isStoring = true;
    for (let isFirst = true; ; isFirst = false) {
      try {
        await records.append([record], { after: job });
        return;
      } catch (error) {
        if (!(error instanceof ProglogError) || held.reason !== undefined) throw error;
        if (error.outcome === "applied" || (!isFirst && error.code === "job-finished")) return;
        if (error.code === "record-too-large") throw unstorable(error);
        if (ownFaults.includes(error.code)) throw error;
        if (!isTransient(error)) handlers.onFatal(this.#named(error));
        else if (isFirst) handlers.onError(this.#named(error));
      }
      // A fatal error has aborted the signal.
      await sleep(lookup.calls.parts.clock, againMs, held.signal);
    }
  }

  #named(cause: ProglogError): ProglogError {
    const { code, message, outcome, retryable, fields } = cause;
    const detail = `A result can't be stored in the log ${this.#log.lookup.name}. ${message}`;
    return new ProglogError(code, detail, { outcome, retryable, fields, cause });
  }

  #encode(data: unknown): RecordValue {
    const isScalar = data === null || typeof data === "number" || typeof data === "boolean";
    try {
      const isUntyped = this.#log.records.addData === undefined;
      const value = isScalar && isUntyped ? json(data) : this.#log.encode(data);
      checkRecord({ value });
      return value;
    } catch (error) {
      if (hasCode(error, "invalid-value")) throw unstorable(error);
      throw hasCode(error, "invalid-request") ? unstorable(error) : error;
    }
  }

  /** @param job Its record, unless retention has deleted that. */
  async find(
    offset: number,
    job: (PlainRecord & Markable) | undefined,
    options: CallOptions,
  ): Promise<unknown> {
    const record = await (job === undefined || isStubMarker(job)
      ? this.#findByOffset(offset, options)
      : this.#findByKey(job, options));
    // The log's transport has made this record, and only it knows the type.
    if (record !== undefined) this.#log.records.addData?.(record as never);
    return record;
  }

  async #findByKey(job: PlainRecord, options: CallOptions): Promise<PlainRecord | undefined> {
    // If a job has no key, its result has a unique one, so reading that key comes first.
    const first = await (job.key === undefined
      ? this.#readKey(job, options)
      : this.#search(job, options));
    if (first !== "unsure") return first;
    const second = await (job.key === undefined
      ? this.#search(job, options)
      : this.#readKey(job, options));
    return second === "unsure" ? undefined : second;
  }

  async #findByOffset(offset: number, options: CallOptions): Promise<PlainRecord | undefined> {
    const read = await this.#readKey({ offset }, options);
    const found = typeof read === "object" ? read : await this.#search({ offset }, options);
    return found === "unsure" ? undefined : found;
  }

  /** An operator may have sent the queue's events to this log. Only the leader knows that. */
  #mayBeEvent(record: Markable, { offset }: PlainRecord): boolean {
    return eventIn(record.text(), { offset, queue: this.#queue()?.name }) !== undefined;
  }

  /** Keys are used again, so only the header tells which record belongs to the job. */
  async #readKey(job: PlainRecord, options: CallOptions): Promise<Found> {
    const { name, key } = this.#namesOf(job);
    const fromMs = job.timestampMs ?? 0;
    // A search by time takes more round trips, so it's only for a key that other jobs may share.
    const records =
      job.key === undefined
        ? await this.#log.readKey(key, options)
        : this.#log.consume({ ...options, key, from: new Date(fromMs) });
    let found: Found;
    for await (const record of records) {
      if (record.headers[resultHeader] !== name || (record.timestampMs ?? 0) < fromMs) continue;
      if (this.#mayBeEvent(record, job)) found ??= "unsure";
      // A job has another result after each rewind, and the last one counts.
      else if (job.key === undefined || this.#queue()?.rewoundAtMs !== undefined) found = record;
      else return record;
    }
    return found;
  }

  /** Lets the leader search. A proxy may block that call, and a token may lack the permission. */
  async #search(job: PlainRecord, options: CallOptions): Promise<Found> {
    const { calls, name } = this.#log.lookup;
    if (!calls.features.has("findResult", name)) return "unsure";
    try {
      const offset = await this.#log.lookup.run(options, [], async (limits) =>
        this.#offsetOf(job, limits),
      );
      const record = offset === null ? undefined : await this.#log.read(offset, options);
      // The result may have been erased or deleted since.
      return record?.headers[resultHeader] === this.#namesOf(job).name ? record : undefined;
    } catch (error) {
      if (hasCode(error, "offset-trimmed")) return undefined;
      if (isTransient(error) || !(error instanceof ProglogError)) throw error;
      calls.features.refused("findResult", name);
      return "unsure";
    }
  }

  async #offsetOf(
    { offset: job, key, timestampMs: fromMs }: PlainRecord,
    limits: Deadline,
  ): Promise<number | null> {
    const { lookup } = this.#log;
    const queueId = present(this.#queue()?.id, "a queue is found before its results");
    const search = { ...(await lookup.place(limits)), queueId, job, key, fromMs };
    let from: number | undefined;
    do {
      const { offset, next } = await lookup.calls.ask("findResult", { ...search, from }, limits);
      if (next === null) return offset;
      from = next;
    } while (lookup.calls.parts.clock.now() < limits.deadlineMs);
    const detail = `Finding the result in the log ${lookup.name} timed out. Raise timeoutMs.`;
    throw new ProglogError("unavailable", detail, { outcome: null });
  }
}

/** @throws ProglogError `offset-out-of-range` if a restore has given its offset to another job. */
export async function checkSameJob(
  log: JobLog,
  job: PlainRecord & Markable,
  options: CallOptions,
): Promise<void> {
  await checkFingerprint(fingerprintOf(job), async (offset) =>
    fingerprintOf(await log.read(offset, options)),
  );
}

function fingerprintOf(record: PlainRecord & Markable): Fingerprint {
  const { offset, timestampMs = 0 } = record;
  return {
    offset,
    timestampMs,
    digest: () => record.text(),
    isRemoved: isStubMarker(record) || undefined,
  };
}

function unstorable(cause: Error): GiveUp {
  return new GiveUp(`The job's result can't be stored. ${cause.message}`, { cause });
}
