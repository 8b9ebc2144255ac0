/**
 * Counts records for people. In a log with holes, the distance between two offsets is only the most
 * records that can be between them. The command and the dashboard both follow these rules.
 *
 * This file must not use Node's modules, because it runs in browsers too.
 */
import type { LogDescription } from "./log-description.ts";

/** The part of a description that shows whether records may have been removed. */
export type Cleaned = Pick<
  LogDescription,
  "compact" | "compactedOffset" | "purgeCount" | "erasing"
>;

/** True if compaction or an erasure may have removed records from inside the log. */
export function mayHaveHoles({ compact, compactedOffset, purgeCount, erasing }: Cleaned): boolean {
  return (compact ?? compactedOffset ?? purgeCount ?? erasing) !== undefined;
}

/** The words that go before a number of records in these logs; empty if the number is exact. */
export function atMost(logs: readonly Cleaned[]): string {
  return logs.some(mayHaveHoles) ? "at most " : "";
}

/** The offsets from `start` to before `end`. */
export interface Offsets {
  readonly start: number;
  readonly end: number;
}

/**
 * Finds the offset from which a range has its last `count` records, or else returns its start. A
 * log can only be read forwards, so this tries ever longer ranges, and halves one that has too
 * many records. A hole of a billion offsets takes about 40 tries.
 *
 * @param take Returns the number of records in a range, or undefined if there are more than
 *   `max`. The ranges that it has counted follow each other backwards, without gaps.
 */
export async function startOfLast(
  count: number,
  { start, end }: Offsets,
  take: (range: Offsets, max: number) => Promise<number | undefined>,
): Promise<number> {
  let [left, reached, length] = [count, end, count];
  /** The start of the last range that had too many records. */
  let tooFar = Infinity;
  while (left > 0 && reached > start) {
    const from = Math.max(start, reached - length);
    const taken = await take({ start: from, end: reached }, left);
    if (taken === undefined && reached - from > 1) tooFar = from;
    else [left, reached] = [left - (taken ?? 1), from];
    length = reached > tooFar ? Math.ceil((reached - tooFar) / 2) : length * 8;
  }
  return reached;
}

/**
 * True if compaction may have removed a record before `to` in favour of a later one. A read that
 * ends there then lacks a key that exists. The description must be from after the read.
 */
export function mayLackKeys(
  { compact, compactedOffset = 0, endOffset }: Cleaned & Pick<LogDescription, "endOffset">,
  to: number,
): boolean {
  return to < (compact === true ? endOffset : compactedOffset);
}
