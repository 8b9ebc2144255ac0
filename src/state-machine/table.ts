/**
 * A table is a part of the replicated state that consists of rows, such as the cursors. Each table
 * has its own kind of entry. The state machine and the replica treat all of them alike.
 *
 * Invariants: nothing in a table depends on a clock or on randomness. Changing a row creates a new
 * object, because a checkpoint compares the objects to find out what has changed.
 */
import type { Floors } from "../storage/checkpoint/checkpoint.ts";
import type { GroupRow, Rows } from "../storage/checkpoint/rows.ts";
import { frameKinds } from "../storage/frame.ts";
import type { FrameKind } from "../storage/frame.ts";
import type { BucketChange } from "./bucket/table.ts";
import type { CleaningChange } from "./cleaning/table.ts";
import type { CursorAnswer, CursorChange } from "./cursors/table.ts";
import type { GroupChange } from "./kafka/group-table.ts";
import type { QueueAnswer, QueueChange } from "./queues/table.ts";
import type { ScheduleAnswer, ScheduleChange } from "./queues/schedule-table.ts";

/** The changes that each table takes, and its answer to each. */
interface Shapes {
  readonly cursors: [CursorChange, CursorAnswer];
  readonly queues: [QueueChange, QueueAnswer];
  readonly groups: [GroupChange, GroupRow];
  readonly schedules: [ScheduleChange, ScheduleAnswer];
  readonly cleaning: [CleaningChange, boolean];
  readonly bucket: [BucketChange, boolean];
}

export type TableName = keyof Shapes;
export type ChangeOf<Name extends TableName> = Shapes[Name][0];
export type AnswerOf<Name extends TableName> = Shapes[Name][1];

export interface Table<Change, Answer> {
  /** @param timestampMs The leader's time when it made the entry. */
  apply(change: Change, timestampMs: number): Answer;
  /**
   * Returns the rows for a checkpoint. The arrays must never be modified afterwards. Return the
   * same arrays until a row changes, if possible.
   */
  capture(): Partial<Rows>;
  /** Returns the counters that checkpoints store from format 3 on. */
  floors?(): Partial<Floors>;
  /** Drops the rows of a deleted log. */
  dropLog(log: number): void;
}

export type Tables = { readonly [Name in TableName]: Table<ChangeOf<Name>, AnswerOf<Name>> };

/** The frame kind of each table's entries. */
export const tableKinds: Readonly<Record<TableName, FrameKind>> = {
  cursors: frameKinds.cursors,
  queues: frameKinds.queues,
  groups: frameKinds.groups,
  schedules: frameKinds.schedules,
  cleaning: frameKinds.cleaning,
  bucket: frameKinds.bucket,
};

/** The table that entries of this kind change. */
export function tableOf(kind: FrameKind): TableName | undefined {
  return (Object.keys(tableKinds) as TableName[]).find((name) => tableKinds[name] === kind);
}
