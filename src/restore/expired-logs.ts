/**
 * Refuses a restore whose records would be deleted by retention as soon as the node starts.
 *
 * Only a log's last record shows that, so the check runs after the records have been written, and
 * before the checkpoint is saved.
 */
import type { Clock } from "../common/clock.ts";
import { UsageError } from "../common/usage-error.ts";
import { defaultLogName } from "../state-machine/log-table.ts";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.ts";
import { commitLogDefaults } from "../storage/commit-log/commit-log.ts";
import type { CommitLog } from "../storage/commit-log/commit-log.ts";
import { CommitLogs } from "../storage/commit-log/commit-logs.ts";
import type { Disk } from "../storage/disk/disk.ts";
import { Failing } from "./offline-logs.ts";

/** Maximum number of logs that the refusal names. */
const namesMax = 5;

/**
 * @param firstLog Logs with lower numbers were restored earlier, and aren't checked again.
 * @throws UsageError if retention would empty a log.
 */
export async function refuseExpiredLogs(
  { disk, clock }: { readonly disk: Disk; readonly clock: Clock },
  checkpoint: Checkpoint,
  firstLog = 0,
): Promise<void> {
  const { named, segments } = checkpoint;
  // Retention never deletes the last segment of the default log.
  const first = {
    log: 0,
    name: defaultLogName,
    ...(segments.length > 1 && named?.defaultRetention),
  };
  const rows = [first, ...(named?.logs ?? []).map(({ row }) => row)].filter(
    ({ log, retentionMs = 0 }) => log >= firstLog && retentionMs > 0,
  );
  if (rows.length === 0) return;
  const options = { ...commitLogDefaults, tailCacheBytes: 0 };
  const logs = await CommitLogs.open(disk, clock, checkpoint, options, new Failing().onFailed);
  const names: string[] = [];
  try {
    for (const { log, name, retentionMs = 0 } of rows) {
      const { startOffset, endOffset } = logs.boundsOf(log);
      if (startOffset === endOffset) continue;
      const lastMs = await timestampAt(logs.at(log), endOffset - 1);
      if (lastMs < clock.wallNow() - retentionMs) names.push(name);
    }
  } finally {
    await logs.close();
  }
  if (names.length === 0) return;
  const more = names.length > namesMax ? ` and ${names.length - namesMax} more` : "";
  const some = names.slice(0, namesMax).join(", ");
  const what = `the log${names.length > 1 ? "s" : ""} ${some}${more}`;
  throw new UsageError(
    `Nothing was restored, because retention would empty ${what} as soon as the node starts. ` +
      "Add --no-retention to keep all records, or --retention to let them expire.",
  );
}

/** For an evicted segment, this is the timestamp of its last record. */
async function timestampAt(log: CommitLog, offset: number): Promise<number> {
  const evicted = log.evicted.at(offset);
  if (evicted !== undefined) return evicted.stored.lastMs;
  const [batch] = await log.read(offset, 1);
  return batch?.timestampMs ?? Infinity;
}
