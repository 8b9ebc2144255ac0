/**
 * Copies the records of one log into a backup, while compaction may be removing some of them.
 *
 * Invariants:
 * - If the copy has a hole, it also has the newer record that superseded the removed one.
 *   Otherwise a key would be missing.
 * - If the copy has a key's record, it doesn't miss the key's tombstone. Otherwise a deleted key
 *   would come back.
 */
import { hasCode } from "../../../client/core/support/errors.ts";
import { removalDefaults } from "../../../common/api/cleaning/removal.ts";
import type { Clock } from "../../../common/clock.ts";
import { ProglogError } from "../../../common/errors.ts";
import type { BackupWriter } from "../../../storage/backup-file.ts";
import type { DescribedLog, LogSource } from "./log-source.ts";

/** How often a copy goes on to a later end. Each round is usually far shorter than the last. */
const roundsMax = 100;

export interface LogCopy {
  readonly source: Pick<LogSource, "batches" | "describe" | "end">;
  /** The log before its first record was read. */
  readonly described: DescribedLog;
  /** The copy goes at least up to here. */
  readonly endOffset: number;
  readonly clock: Pick<Clock, "now">;
  readonly onProgress: (endOffset: number) => void;
}

/** @throws ProglogError, such as `tombstones-purged`; what the source and the writer throw. */
export async function copyLog(copy: LogCopy, writer: BackupWriter): Promise<void> {
  const { source, described, clock, onProgress } = copy;
  const beganMs = clock.now();
  let [{ endOffset }, { purgeCount }] = [copy, described];
  for (let rounds = 0; writer.endOffset < endOffset; rounds += 1) {
    if (rounds === roundsMax) {
      const detail = "The log is compacted faster than it can be copied. Use --all instead.";
      throw new ProglogError("overloaded", detail, { outcome: null });
    }
    const { removedCount } = writer;
    try {
      for await (const batch of source.batches(writer.endOffset, endOffset, purgeCount)) {
        await writer.add(batch);
        onProgress(endOffset);
      }
    } catch (error) {
      if (!hasCode(error, "tombstones-purged")) throw error;
      // A tombstone outlives its key's records. So a quicker copy never saw those records.
      const now = await source.describe();
      if (clock.now() - beganMs >= Math.min(tombstoneMsOf(described), tombstoneMsOf(now))) {
        throw tooSlow();
      }
      purgeCount = now.purgeCount;
    }
    if (writer.removedCount > removedCount) endOffset = await source.end();
  }
}

function tombstoneMsOf({ log }: DescribedLog): number {
  return log.tombstoneMs ?? removalDefaults.tombstoneMs;
}

function tooSlow(): ProglogError {
  const detail = "The copy took longer than the log's tombstoneMs, and may have missed a deletion.";
  return new ProglogError("tombstones-purged", `${detail} Raise that setting, or use --all.`);
}
