/**
 * Makes the events of queues (ADR-0094). An entry has what only the leader knows about an attempt.
 * Every member adds the rest, and appends the record as part of that entry.
 *
 * Invariants: an event is made only if the end of its attempt takes effect, so a repeat has none.
 * An event with a job's key or error stands before the tombstone of any erasure of that job.
 * Tested in `test/unit/service/queues/events.test.ts`: "a repeated end has no second event".
 */
import { jobErrorOf } from "../../common/api/job-error.js";
import type { JobEvent } from "../../common/api/job-events.js";
import { resultHeader } from "../../common/api/job-results.js";
import { encodeRecords } from "../../common/record.js";
import type { NewContent } from "../../common/record.js";
import type { CleaningTable } from "../cleaning-table.js";
import type { LogTable } from "../log-table.js";
import type { Ending, Queue } from "./queue-table.js";

/** Stands for an error that an erasure couldn't find, because its event lacks the job's key. */
const withheldError = "The error isn't stored, because the event can't have the job's key.";

type Logs = Pick<LogTable, "find" | "nameOf" | "settingsOf" | "sourceOf" | "eventLogsOf">;

/** Why a log can't take events. */
export type EventsFault = "unknown-log" | "own-log" | "no-keys" | "taken" | "chained";

/** The number of the log with this name, if it can take the events of a log's queues. */
export function eventLogFor(table: Logs, jobsLog: number, name: string): number | EventsFault {
  const log = table.find(name);
  if (log === undefined) return "unknown-log";
  if (log === jobsLog) return "own-log";
  if (table.settingsOf(log)?.keys !== true) return "no-keys";
  const source = table.sourceOf(log);
  if (source !== undefined) return source === jobsLog ? log : "taken";
  const isChained = table.sourceOf(jobsLog) !== undefined || table.eventLogsOf(log).length > 0;
  return isChained ? "chained" : log;
}

/** Records that an entry adds to a log of events. */
export interface Emitted {
  readonly log: number;
  readonly records: Buffer;
  readonly count: number;
  /** True for the tombstone of an erasure in the jobs' log. */
  readonly erases?: true;
}

export class Events {
  readonly #table: Logs & Pick<LogTable, "bind">;
  readonly #cleaning: Pick<CleaningTable, "isErasing">;
  /** Of the entry that is being applied. */
  #endings: (readonly [Queue, string, Ending])[] = [];
  #tombstones: Emitted[] = [];

  constructor(table: Logs & Pick<LogTable, "bind">, cleaning: Pick<CleaningTable, "isErasing">) {
    this.#table = table;
    this.#cleaning = cleaning;
  }

  get isEmpty(): boolean {
    return this.#endings.length + this.#tombstones.length === 0;
  }

  ended(queue: Queue, ending: Ending): void {
    const { events } = queue.settings;
    if (typeof events === "string") this.#endings.push([queue, events, ending]);
  }

  /** Call this when an erasure begins. @param names The settings `events` of the log's queues. */
  erased(jobsLog: number, records: Buffer, names: readonly string[]): void {
    // A log can have events without a bond, for example if it was restored on its own.
    for (const name of names) {
      const log = eventLogFor(this.#table, jobsLog, name);
      if (typeof log === "number") this.#table.bind(log, jobsLog);
    }
    for (const log of this.#table.eventLogsOf(jobsLog))
      this.#tombstones.push({ log, records, count: 1, erases: true });
  }

  /** Returns what the entry must append, in this order. @param nowMs The entry's time. */
  take(nowMs: number): Emitted[] {
    const byLog = new Map<number, NewContent[]>();
    for (const [queue, name, ending] of this.#endings) {
      const log = eventLogFor(this.#table, queue.log, name);
      if (typeof log !== "number") continue;
      const record = this.#recordOf(queue, ending, nowMs);
      if (record === undefined) continue;
      this.#table.bind(log, queue.log);
      const records = byLog.get(log) ?? [];
      byLog.set(log, records);
      records.push(record);
    }
    const emitted = this.#tombstones;
    for (const [log, records] of byLog)
      emitted.push({ log, records: encodeRecords(records), count: records.length });
    [this.#endings, this.#tombstones] = [[], []];
    return emitted;
  }

  /** Undefined for a job that is being erased. Its earlier events go too. */
  #recordOf(queue: Queue, ending: Ending, nowMs: number): NewContent | undefined {
    const { offset, attempt, facts, failed, result } = ending;
    const { key, startedAtMs, worker } = facts;
    const erasing =
      typeof key === "string" ? this.#cleaning.isErasing(queue.log, offset, key) : "no";
    if (erasing === "yes") return undefined;
    const lacksKey = key === null || erasing === "perhaps";
    const endedAtMs = Math.floor(nowMs);
    const failure = facts.isPostponed === true ? "postponed" : "retry";
    // A clock may have been corrected, but no duration is negative.
    const addedAtMs = Math.min(facts.addedAtMs ?? Infinity, startedAtMs ?? Infinity, endedAtMs);
    const event: { [Field in keyof JobEvent]: JobEvent[Field] | undefined } = {
      queue: queue.name,
      offset,
      attempt,
      outcome: failed === undefined ? "done" : failed.state === "dead" ? "dead" : failure,
      addedAtMs,
      startedAtMs: startedAtMs && Math.min(startedAtMs, endedAtMs),
      endedAtMs,
      worker,
      error: failed && (lacksKey ? withheldError : (jobErrorOf(failed.error ?? "").error ?? "")),
      result: result && { log: this.#table.nameOf(result.log) ?? "", offset: result.offset },
    };
    const job = `${queue.queue}/${offset}`;
    return {
      key: lacksKey ? job : (key ?? job),
      headers: { [resultHeader]: job },
      value: Buffer.from(JSON.stringify(event)),
      json: true,
    };
  }
}
