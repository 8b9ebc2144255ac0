/**
 * Applies trims: those of retention, and those that a caller has asked for.
 *
 * Invariant: a trim with `unless-needed` deletes all of its records or none. It's decided here, so
 * that no rewind, retry or move of a cursor can come between the check and the trim.
 */
import type { Trim } from "../../common/api/cleaning/trim.ts";
import type { CursorRow } from "../../storage/checkpoint/rows.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { CursorTable } from "../cursors/table.ts";
import type { LogTrim, TrimTerms } from "../log-table.ts";
import type { QueueTable } from "../queues/table.ts";

/** A queue or a cursor that still needs records, from `offset` on. */
export type Holder = { readonly offset: number } & (
  { readonly queue: string; readonly isDead: boolean } | { readonly cursor: CursorRow }
);

/** If there are holders, nothing was changed. */
export interface TrimAnswer extends Trim {
  readonly holders: readonly Holder[];
}

export interface TrimParts {
  readonly logs: Pick<CommitLogs, "boundsOf" | "seal" | "trim">;
  readonly queues: Pick<QueueTable, "all" | "firstKept" | "trimmed">;
  readonly cursors: Pick<CursorTable, "rows">;
}

/** The log must exist. */
export function applyTrim(parts: TrimParts, trim: LogTrim, terms?: TrimTerms): TrimAnswer {
  const { logs, queues } = parts;
  const [log, wanted, forcedOffset = wanted] = trim;
  const { startOffset: before, endOffset } = logs.boundsOf(log);
  const holders = terms === "unless-needed" ? holdersOf(parts, log, wanted) : [];
  if (holders.length > 0) return { startOffset: before, trimmed: 0, skipped: 0, holders };
  const skippedCount = (): number => queues.all(log).reduce((sum, one) => sum + one.skipped, 0);
  const skippedBefore = skippedCount();
  // The default log always keeps its active segment, so that must be an empty one.
  if (terms !== undefined && log === 0 && wanted >= endOffset) logs.seal(log);
  // The offset may be outside the log, in which case `trim` clamps it. The result is the same on
  // every node, because the log's start and end depend only on earlier entries.
  logs.trim(log, Math.max(forcedOffset, Math.min(wanted, queues.firstKept(log))));
  const { startOffset } = logs.boundsOf(log);
  queues.trimmed(log, startOffset);
  const skipped = skippedCount() - skippedBefore;
  return { startOffset, trimmed: startOffset - before, skipped, holders };
}

/** The queues and cursors that need a record below an offset. */
function holdersOf({ logs, queues, cursors }: TrimParts, log: number, below: number): Holder[] {
  const { startOffset } = logs.boundsOf(log);
  const ofQueues = queues.all(log).map(({ name, jobs }): Holder => {
    const offset = jobs.firstKept;
    return { queue: name, offset, isDead: jobs.isDead(offset) };
  });
  const ofCursors = cursors
    .rows({ log })
    .map((cursor): Holder => ({ cursor, offset: Math.max(cursor.offset, startOffset) }));
  return [...ofQueues, ...ofCursors].filter(({ offset }) => offset < below);
}
