/**
 * Builds the job events of queues (ADR-0094). The Raft entry carries the facts about an attempt
 * that only the leader knows. Each member fills in the rest from its own state, and appends the
 * event while it applies that entry.
 *
 * Invariants: an event is made only if the end of its attempt takes effect, so a repeated request
 * adds no event. An event with a job's key or error comes before the tombstone of any erasure of
 * that job.
 * Tested in `test/unit/service/queues/events.test.ts`: "a repeated end has no second event".
 */
import { jobErrorOf } from "../../common/api/queues/job-error.ts";
import type { JobEvent } from "../../common/api/queues/job-events.ts";
import { resultHeader } from "../../common/api/queues/job-results.ts";
import { formatFor } from "../../common/formats.ts";
import { writeRecord } from "../../common/record.ts";
import type { CleaningTable } from "../cleaning/table.ts";
import type { LogTable } from "../log-table.ts";
import type { AttemptEnd, Queue, QueueTable } from "./table.ts";

/**
 * Replaces the error text in an event that lacks the job's key. Erasures find events by key, so
 * they could never remove that text.
 */
const withheldError = "The error isn't stored, because the event can't have the job's key.";
/** The maximum size of an event's record, excluding its key and its value. */
const framingBytesMax = 64;

type Logs = Pick<LogTable, "find" | "nameOf" | "settingsOf" | "sourceOf" | "eventLogsOf">;

/** Why a log can't take events. */
export type EventsFault = "unknown-log" | "own-log" | "no-keys" | "taken" | "chained";

/** Returns the number of the log `name`, or why it can't store the job events of `jobsLog`. */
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

/**
 * Returns the logs that may contain events of the jobs in `jobsLog`: those that are bound to it,
 * and those that its queues name in their `events` setting.
 */
export function eventLogsIn(
  { logTable, queues }: { readonly logTable: Logs; readonly queues: Pick<QueueTable, "eventsOf"> },
  jobsLog: number,
): number[] {
  const named = queues.eventsOf(jobsLog).map((name) => eventLogFor(logTable, jobsLog, name));
  const all = new Set([...logTable.eventLogsOf(jobsLog), ...named]);
  return [...all].filter((log) => typeof log === "number");
}

/** Records that an entry adds to a log of events. */
export interface Emitted {
  readonly log: number;
  readonly records: Buffer;
  readonly count: number;
  /** True for the tombstone of an erasure in the jobs' log. */
  readonly erases?: true;
}

/** The time of the entry that is being applied, and the disk format that is in force for it. */
interface EntryFacts {
  readonly nowMs: number;
  readonly format: number;
}

interface EventRecord {
  readonly key: string;
  /** The value of the record header that identifies the job. */
  readonly job: string;
  /** A `JobEvent`, as JSON. */
  readonly text: string;
}

export class Events {
  readonly #table: Logs & Pick<LogTable, "bind">;
  readonly #cleaning: Pick<CleaningTable, "isErasing">;
  /**
   * The attempts that the current entry ends, grouped into runs with the same queue and event log.
   */
  #runs: { readonly queue: Queue; readonly name: string; readonly endings: AttemptEnd[] }[] = [];
  #tombstones: Emitted[] = [];

  constructor(table: Logs & Pick<LogTable, "bind">, cleaning: Pick<CleaningTable, "isErasing">) {
    this.#table = table;
    this.#cleaning = cleaning;
  }

  get isEmpty(): boolean {
    return this.#runs.length + this.#tombstones.length === 0;
  }

  ended(queue: Queue, ending: AttemptEnd): void {
    const { events } = queue.settings;
    const run = this.#runs.at(-1);
    if (run?.queue === queue && run.name === events) run.endings.push(ending);
    else if (typeof events === "string")
      this.#runs.push({ queue, name: events, endings: [ending] });
  }

  /** Call this when an erasure begins. @param names The `events` settings of the log's queues. */
  erased(jobsLog: number, records: Buffer, names: readonly string[]): void {
    // A log may contain events but not be bound to the jobs' log, as after a separate restore.
    for (const name of names) {
      const log = eventLogFor(this.#table, jobsLog, name);
      if (typeof log === "number") this.#table.bind(log, jobsLog);
    }
    for (const log of this.#table.eventLogsOf(jobsLog))
      this.#tombstones.push({ log, records, count: 1, erases: true });
  }

  /** Returns what the entry must append, in this order. */
  take(entry: EntryFacts): Emitted[] {
    const byLog = new Map<number, EventRecord[]>();
    for (const { queue, name, endings } of this.#runs) {
      const log = eventLogFor(this.#table, queue.log, name);
      if (typeof log !== "number") continue;
      const records = byLog.get(log) ?? [];
      for (const ending of endings) {
        const record = this.#recordOf(queue, ending, entry);
        if (record !== undefined) records.push(record);
      }
      if (records.length === 0) continue;
      this.#table.bind(log, queue.log);
      byLog.set(log, records);
    }
    const emitted = this.#tombstones;
    for (const [log, records] of byLog)
      emitted.push({ log, records: encode(records), count: records.length });
    [this.#runs, this.#tombstones] = [[], []];
    return emitted;
  }

  /** Builds an event. Returns undefined if the job is being erased, along with its past events. */
  #recordOf(queue: Queue, ending: AttemptEnd, entry: EntryFacts): EventRecord | undefined {
    const { offset, attempt, facts, failed, result } = ending;
    const { key, startedAtMs, worker } = facts;
    const erasing =
      typeof key === "string" ? this.#cleaning.isErasing(queue.log, offset, key) : "no";
    if (erasing === "yes") return undefined;
    const lacksKey = key === null || erasing === "perhaps";
    const endedAtMs = Math.floor(entry.nowMs);
    const failure = facts.isPostponed === true ? "postponed" : "retry";
    // Clamp the times, so that a clock correction can't make a duration negative.
    const addedAtMs = Math.min(facts.addedAtMs ?? Infinity, startedAtMs ?? Infinity, endedAtMs);
    const outcome: JobEvent["outcome"] =
      failed === undefined ? "done" : failed.state === "dead" ? "dead" : failure;
    // `JSON.stringify` of the whole event is slow, because the times are large numbers.
    let text = `{"queue":${quoted(queue.name)},"offset":${offset},"attempt":${attempt}`;
    text += `,"outcome":"${outcome}","addedAtMs":${addedAtMs}`;
    if (startedAtMs !== undefined) text += `,"startedAtMs":${Math.min(startedAtMs, endedAtMs)}`;
    text += `,"endedAtMs":${endedAtMs}`;
    if (worker !== undefined) text += `,"worker":${quoted(worker)}`;
    if (failed !== undefined) {
      const { error, errorDetails = "" } = jobErrorOf(
        lacksKey ? withheldError : (failed.error ?? ""),
      );
      text += `,"error":${JSON.stringify(error)}`;
      const details = entry.format < formatFor.eventCauses ? "" : withoutStack(errorDetails);
      if (details !== "") text += `,"errorDetails":${JSON.stringify(details)}`;
    }
    if (result !== undefined) {
      const log = quoted(this.#table.nameOf(result.log) ?? "");
      text += `,"result":{"log":${log},"offset":${result.offset}}`;
    }
    const job = `${queue.queue}/${offset}`;
    return { key: lacksKey ? job : (key ?? job), job, text: `${text}}` };
  }
}

/**
 * The details of an error without its stack, and without the name `Error`, which says nothing.
 * This rule is part of disk format 10.
 */
function withoutStack(details: string): string {
  const lines = details.split("\n").filter((line) => !/^(\s*at |[^\s@]*@|Error$)/.test(line));
  return lines.join("\n");
}

function quoted(name: string): string {
  return /^[\w.:@-]*$/.test(name) ? `"${name}"` : JSON.stringify(name);
}

/** Like `encodeRecords`, without a buffer for each value. */
function encode(events: readonly EventRecord[]): Buffer {
  let bytesMax = 0;
  for (const { key, text } of events) bytesMax += framingBytesMax + 3 * (key.length + text.length);
  const target = Buffer.allocUnsafe(bytesMax);
  const [value, headers] = [Buffer.alloc(0), new Map<string, string>()];
  let at = 0;
  for (const { key, job, text } of events) {
    const start = at;
    at = writeRecord(
      { key, headers: headers.set(resultHeader, job), value, json: true },
      target,
      at,
    );
    at += target.write(text, at);
    target.writeUInt32BE(at - start - 4, start);
  }
  return Buffer.from(target.subarray(0, at));
}
