/**
 * The logs of a cluster: their names, numbers and retention.
 *
 * A topic is a log together with its further partitions (`partitionName`). They always have the
 * same retention, and are deleted together.
 *
 * All members apply the same changes in the same order. So the table is the same on every node, and
 * nothing here may depend on a clock or on chance. Changing a row must create a new object, because
 * a checkpoint compares the objects to find out what has changed.
 */
import { partitionName, topicOf } from "../common/api/log-description.js";
import { assert, present } from "../common/assert.js";
import type { DefaultRetention, LogRow, NamedLogs } from "../storage/checkpoint/checkpoint.js";

/** Name of log 0, which always exists. */
export const defaultLogName = "default";

export type StoredLogSettings = Omit<LogRow, "log" | "name" | keyof TopicFields>;
export type TopicFields = Pick<LogRow, "partitions" | "config">;
export type NewLog = Omit<LogRow, "log">;
/** A change of a whole topic, named by its first log. `partitions` can only rise. */
export type LogChange = Partial<StoredLogSettings> & TopicFields & { readonly log: number };

/**
 * Changes of logs, in one entry. They are applied in the order of these fields. A change of a log
 * that doesn't exist any more has no effect.
 */
export interface LogChanges {
  /** If a log already has the name, no log is created. */
  readonly create?: readonly NewLog[];
  readonly change?: readonly LogChange[];
  readonly delete?: readonly number[];
  readonly trim?: readonly LogTrim[];
}

/**
 * A log and the first offset to keep. Records from `forcedOffset` on are also kept if a queue still
 * needs them. By default, it equals `startOffset`.
 */
export type LogTrim = readonly [log: number, startOffset: number, forcedOffset?: number];

export class LogTable {
  #nextLog: number;
  #defaultRetention: DefaultRetention;
  readonly #rows = new Map<number, LogRow>();
  readonly #numbers = new Map<string, number>();
  /** Includes all logs with a source; undefined until it's needed. */
  #eventLogs: number[] | undefined;

  constructor(named: NamedLogs | undefined) {
    this.#nextLog = named?.nextLog ?? 1;
    this.#defaultRetention = named?.defaultRetention ?? {};
    for (const { row } of named?.logs ?? []) this.#set(row);
  }

  get nextLog(): number {
    return this.#nextLog;
  }

  get defaultRetention(): DefaultRetention {
    return this.#defaultRetention;
  }

  get size(): number {
    return this.#rows.size;
  }

  /** The named logs, by rising number. */
  rows(): IterableIterator<LogRow> {
    return this.#rows.values();
  }

  /** Numbers of the logs that keep an index by key. */
  withKeys(): number[] {
    return this.all().filter((log) => this.settingsOf(log)?.keys === true);
  }

  /** The number of the log with this name. */
  find(name: string): number | undefined {
    return name === defaultLogName ? 0 : this.#numbers.get(name);
  }

  nameOf(log: number): string | undefined {
    return log === 0 ? defaultLogName : this.#rows.get(log)?.name;
  }

  /**
   * The settings that entries have given to a log. The nodes' options stand in for missing ones.
   * The object is replaced when they change.
   */
  settingsOf(log: number): (Partial<StoredLogSettings> & TopicFields) | undefined {
    return log === 0 ? this.#defaultRetention : this.#rows.get(log);
  }

  /** The numbers of all logs, rising. */
  all(): number[] {
    return [0, ...this.#rows.keys()];
  }

  #set(row: LogRow): void {
    this.#rows.set(row.log, row);
    this.#numbers.set(row.name, row.log);
  }

  /** The numbers of a topic's logs, by partition. Empty if the log isn't the first of a topic. */
  partitionsOf(log: number): number[] {
    if (log === 0) return [0];
    const row = this.#rows.get(log);
    if (row === undefined || topicOf(row.name) !== row.name) return [];
    return Array.from({ length: row.partitions ?? 1 }, (_, partition) =>
      present(this.find(partitionName(row.name, partition)), "a topic has all its partitions"),
    );
  }

  /** The first log of the topic that a log belongs to. */
  firstPartitionOf(log: number): number {
    return this.find(topicOf(this.nameOf(log) ?? "")) ?? log;
  }

  /** The log whose events a log has got, unless that one is deleted. */
  sourceOf(log: number): number | undefined {
    const source = this.settingsOf(log)?.eventsOf;
    return source === undefined || this.nameOf(source) === undefined ? undefined : source;
  }

  /** The logs that have ever got events of a log's queues, by rising number. */
  eventLogsOf(source: number): number[] {
    this.#eventLogs ??= this.all().filter((log) => this.sourceOf(log) !== undefined);
    return this.#eventLogs.filter((log) => this.sourceOf(log) === source);
  }

  /** Notes that a log gets the events of another one's queues. */
  bind(log: number, eventsOf: number): void {
    if (this.sourceOf(log) === eventsOf) return;
    if (log === 0) this.#defaultRetention = { ...this.#defaultRetention, eventsOf };
    else this.#set({ ...present(this.#rows.get(log), "a log of events exists"), eventsOf });
    this.#eventLogs = undefined;
  }

  /** Applies all changes but the trims, which concern no row. @returns The numbers of the logs. */
  apply(changes: LogChanges): Record<"created" | "changed" | "deleted", number[]> {
    const created = [
      ...(changes.create ?? []).flatMap((wanted) => this.#create(wanted)),
      ...(changes.change ?? []).flatMap((change) => this.#change(change)),
    ];
    const changed = (changes.change ?? []).flatMap(({ log }) => this.partitionsOf(log));
    const deleted = (changes.delete ?? []).flatMap((log) => this.#delete(log));
    return { created, changed, deleted };
  }

  /** @returns The numbers of the new logs; none if there already is one with this name. */
  #create(wanted: NewLog): number[] {
    assert(wanted.name !== defaultLogName, "the default log always exists");
    return this.#numbers.has(wanted.name) ? [] : this.#add(wanted, 0);
  }

  /** Adds the partitions of a topic from this one on. */
  #add(topic: NewLog, from: number): number[] {
    const { name, partitions = 1, config: _config, eventsOf: _, ...retention } = topic;
    const added: number[] = [];
    for (let partition = from; partition < partitions; partition += 1) {
      const log = this.#nextLog;
      this.#nextLog += 1;
      const row = partition === 0 ? topic : { name: partitionName(name, partition), ...retention };
      this.#set({ log, ...row });
      added.push(log);
    }
    return added;
  }

  /** @returns The numbers of the new partitions. */
  #change({ log, partitions = 1, config, ...retention }: LogChange): number[] {
    if (log === 0) this.#defaultRetention = { ...this.#defaultRetention, ...retention };
    const rows = this.partitionsOf(log).flatMap((part) => this.#rows.get(part) ?? []);
    for (const row of rows) this.#set({ ...row, ...retention });
    if (rows[0] === undefined) return [];
    const { log: _log, ...topic } = {
      ...rows[0],
      ...retention,
      ...(config !== undefined && { config }),
      ...(partitions > rows.length && { partitions }),
    };
    this.#set({ log, ...topic });
    return this.#add(topic, rows.length);
  }

  /** Deletes the topic that starts with this log. @returns The numbers of the deleted logs. */
  #delete(log: number): number[] {
    const rows = this.partitionsOf(log).flatMap((part) => this.#rows.get(part) ?? []);
    for (const row of rows) {
      this.#rows.delete(row.log);
      this.#numbers.delete(row.name);
    }
    return rows.map((row) => row.log);
  }
}
