/**
 * Finds the readers that don't commit although records wait. `explain` and the lists of cursors
 * both use this rule, and the dashboard shows what those lists say.
 */
import type { CursorDescription } from "../../common/api/log-description.ts";
import type { Replica } from "../../replica/replica.ts";
import { isAtOldest } from "../../state-machine/cursors/shares.ts";
import type { CursorRow, ShareRow } from "../../storage/checkpoint/rows.ts";
import type { RecordAges } from "./record-ages.ts";
import { sharePositionOf } from "./shares.ts";
import { positionOf } from "./unread.ts";

const stuckMsMin = 60_000;

/** A cursor, or one consumer of a shared cursor. */
interface Position {
  readonly row: CursorRow;
  readonly share?: ShareRow;
  readonly offset: number;
  readonly lag: number;
}

export interface StuckReader extends Position {
  /** How long its next record has waited since its last commit. */
  readonly stuckMs: number;
}

/** On a quiet log, a reader has nothing to commit. So its next record must have waited too. */
export async function stuckReaders(
  { replica, ages }: { readonly replica: Replica; readonly ages: RecordAges },
  rows: readonly CursorRow[],
): Promise<StuckReader[]> {
  const nowMs = replica.nowMs();
  const idleMsOf = ({ row, share }: Position): number => nowMs - (share ?? row).movedMs;
  const idle = rows
    .flatMap((row) => positionsOf(replica, row))
    .filter((one) => one.lag > 0 && idleMsOf(one) >= stuckMsMin)
    // There may not be time to read all ages, and idle cursors matter less than consumers.
    .sort((one, other) => Number(one.share === undefined) - Number(other.share === undefined));
  const waits = await ages.of(idle.map(({ row, offset }) => ({ log: row.log, offset })));
  return idle.flatMap((one, nth) => {
    const { row, share, offset } = one;
    if (!replica.logs.has(row.log)) return [];
    // Retention limits the age of a consumer's next record, if it keeps deleting that record.
    const { startOffset } = replica.logs.boundsOf(row.log);
    const isOvertaken = offset > 0 && (offset < startOffset || isAtOldest(row));
    const waitedMs = share !== undefined && isOvertaken ? Infinity : (waits[nth] ?? 0);
    const stuckMs = Math.round(Math.min(idleMsOf(one), waitedMs));
    return stuckMs < stuckMsMin ? [] : { ...one, stuckMs };
  });
}

function positionsOf(replica: Replica, row: CursorRow): Position[] {
  if (row.shares === undefined) return [{ row, ...positionOf(replica, row) }];
  return row.shares.map((share) => ({ row, share, ...sharePositionOf(replica, row, share) }));
}

/** Adds `stuckMs` to a cursor and its consumers. @param stuck The stuck readers of that cursor. */
export function withStuckMs(
  cursor: CursorDescription,
  stuck: readonly StuckReader[] = [],
): CursorDescription {
  if (stuck.length === 0) return cursor;
  const shares = stuck[0]?.row.shares ?? [];
  const consumers = cursor.consumers?.map((consumer, at) => {
    const own = stuck.find(({ share }) => share === shares[at]);
    return own === undefined ? consumer : { ...consumer, stuckMs: own.stuckMs };
  });
  const stuckMs = Math.max(...stuck.map((one) => one.stuckMs));
  return { ...cursor, stuckMs, ...(consumers && { consumers }) };
}
