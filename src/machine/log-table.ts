/**
 * The logs of a cluster: their names, numbers and retention.
 *
 * All members apply the same changes in the same order. So the table is the same on every node, and
 * nothing here may depend on a clock or on chance. Changing a row must create a new object, because
 * a checkpoint compares the objects to find out what has changed.
 */
import { assert } from "../common/assert.js";
import type { DefaultRetention, LogRow, NamedLogs } from "../storage/checkpoint/checkpoint.js";

/** Name of log 0, which always exists. */
export const defaultLogName = "default";

export type Retention = Pick<LogRow, "retentionBytes" | "retentionMs" | "keys">;

/**
 * Changes of logs, in one entry. They are applied in the order of these fields. A change of a log
 * that doesn't exist any more has no effect.
 */
export interface LogChanges {
  /** If a log already has the name, no log is created. */
  readonly create?: readonly (Retention & { readonly name: string })[];
  readonly change?: readonly (Partial<Retention> & { readonly log: number })[];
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
  settingsOf(log: number): Partial<Retention> | undefined {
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

  /** @returns The number of the new log, or undefined if there already is one with this name. */
  create({ name, ...settings }: Retention & { name: string }): number | undefined {
    assert(name !== defaultLogName, "the default log always exists");
    if (this.#numbers.has(name)) return undefined;
    const log = this.#nextLog;
    this.#nextLog += 1;
    this.#set({ log, name, ...settings });
    return log;
  }

  change({ log, ...retention }: Partial<Retention> & { readonly log: number }): void {
    if (log === 0) this.#defaultRetention = { ...this.#defaultRetention, ...retention };
    const row = this.#rows.get(log);
    if (row !== undefined) this.#set({ ...row, ...retention });
  }

  /** @returns False if there is no such log. */
  delete(log: number): boolean {
    const row = this.#rows.get(log);
    if (row === undefined) return false;
    this.#rows.delete(log);
    this.#numbers.delete(row.name);
    return true;
  }
}
