/**
 * The ledger's part for schedules: what was declared under each name, and which records were
 * appended for a planned time. It doesn't look at the times that the table keeps.
 */
import { scheduledAtHeader } from "../../../../src/common/api/queues/schedules.ts";
import { decodeRecord } from "../../../../src/common/record.ts";
import type { LogRecord } from "../../../../src/common/record.ts";
import { ScheduleTable } from "../../../../src/state-machine/queues/schedule-table.ts";
import type { ScheduleChange } from "../../../../src/state-machine/queues/schedule-table.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";
import type { QueueLedgerParts } from "../queues/queue-ledger.ts";

/** The value of a schedule that doesn't exist. */
export const noValue = "none";

export interface Declaration {
  readonly index: number;
  readonly at: number;
  /** By a wall clock that is right. */
  readonly wallMs: number;
  /** Of its records. The model's values tell which rule was declared with them. */
  readonly value: string;
}

/** All schedules that a log has had under one name. */
export class TrueSchedule {
  readonly log: TrueLog;
  readonly name: string;
  /** Oldest first. */
  readonly declarations: Declaration[] = [{ index: 0, at: 0, wallMs: 0, value: noValue }];
  /** A deletion is one more declaration, because the name can be used again. */
  readonly deletedAt = Infinity;

  constructor(log: TrueLog, name: string) {
    this.log = log;
    this.name = name;
  }

  get isLive(): boolean {
    return this.log.deletedAt === Infinity && this.declarations.at(-1)?.value !== noValue;
  }

  get settings(): { readonly at: number; readonly value: string }[] {
    return this.declarations.map(({ at, value }) => ({ at, value }));
  }

  /** The values that it has had since a step. The deletion of its log deletes it too. */
  valuesSince(since: number): string[] {
    const { deletedAt: at } = this.log;
    const deletion = since <= at && at < Infinity ? [{ value: noValue }] : [];
    return [...this.declarations, ...deletion]
      .filter((_, nth) => (this.declarations[nth + 1]?.at ?? Infinity) >= since)
      .map(({ value }) => value);
  }

  toString(): string {
    return `schedule ${this.name} of ${String(this.log)}`;
  }
}

export interface ScheduledRecord extends TrueRecord {
  readonly plannedMs: number;
  /** When the leader that appended it began to work, by a wall clock that is right. */
  readonly termMs: number;
}

export class ScheduleLedger {
  readonly all: TrueSchedule[] = [];
  /** Oldest first. */
  readonly records: ScheduledRecord[] = [];
  readonly #parts: QueueLedgerParts;

  constructor(parts: QueueLedgerParts) {
    this.#parts = parts;
  }

  find(log: TrueLog, name: string): TrueSchedule | undefined {
    return this.all.find((schedule) => schedule.log === log && schedule.name === name);
  }

  /** Call this for each record that is appended. */
  noteRecord(record: TrueRecord, { headers }: LogRecord, termMs: number): void {
    const planned = headers?.[scheduledAtHeader];
    if (planned !== undefined)
      this.records.push({ ...record, plannedMs: Date.parse(planned), termMs });
  }

  /** Watches all tables of schedules in this process. @returns A function that ends the watch. */
  watch(): () => void {
    const tables = ScheduleTable.prototype;
    const apply = Reflect.get(tables, "apply");
    const note = this.#note.bind(this);
    tables.apply = function (change) {
      const answer = apply.call(this, change);
      if (change.type !== "move" && (answer.row ?? answer.before) !== undefined) note(change);
      return answer;
    };
    return () => void (tables.apply = apply);
  }

  #note(change: Exclude<ScheduleChange, { type: "move" }>): void {
    const moment = this.#parts.moment();
    if (moment === undefined) return;
    const log = this.#parts.logOf(change.log);
    const schedule = this.find(log, change.name) ?? new TrueSchedule(log, change.name);
    if (!this.all.includes(schedule)) this.all.push(schedule);
    const value =
      change.type === "put"
        ? decodeRecord(Buffer.from(change.record, "base64"), 0).value.toString()
        : noValue;
    schedule.declarations.push({ ...moment, value });
  }
}
