/**
 * Decides whether a change of a log's settings would delete records that the log has now. Such a
 * change needs `force`. If the records can't be read, they count as old enough to be deleted.
 */
import { logSettings } from "../../common/api/log-settings.ts";
import type { GivenSettings } from "../../common/api/log-settings.ts";
import { lessSafeSettings, settingsText } from "../../common/api/safer-settings.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Replica } from "../../replica/replica.ts";
import type { RetentionLimits } from "../../replica/retention/log-trims.ts";
import { retentionOf } from "../../replica/retention/retention-of.ts";

interface LogChange {
  readonly log: number;
  readonly change: GivenSettings;
  /** The retention in the nodes' options. */
  readonly options: () => RetentionLimits;
}

/** @throws ProglogError `unsafe-change` if a partition of the log would lose records. */
export async function refuseRecordLoss(
  replica: Replica,
  { log, change, options }: LogChange,
): Promise<void> {
  const { cleaning, logTable } = replica.state;
  const inForce = (own: GivenSettings | undefined) => ({
    ...cleaning.settingsOf(log),
    ...own,
    ...retentionOf(own, options),
  });
  const old = logTable.settingsOf(log);
  const next = inForce({ ...old, ...change });
  for (const name of lessSafeSettings(logSettings, { stored: next, declared: inForce(old) })) {
    const isRetention = name === "retentionBytes" || name === "retentionMs";
    if (!isRetention && !next.compact) continue;
    const ageMs = Number(next[name === "compact" ? "compactAfterMs" : name]);
    for (const partition of logTable.partitionsOf(log)) {
      const isLoss =
        name === "retentionBytes"
          ? replica.logs.has(partition) && replica.logs.bytesOf(partition) > next.retentionBytes
          : await hasOlderRecords(replica, partition, ageMs);
      if (!isLoss) continue;
      const how = isRetention ? "retention would delete" : "compaction could delete";
      const detail =
        `With ${settingsText([name], next)}, ${how} records that the log ` +
        `${logTable.nameOf(log)} has now. If this is intended, repeat it with force (--force).`;
      throw new ProglogError("unsafe-change", detail, { retryable: false });
    }
  }
}

async function hasOlderRecords(replica: Replica, log: number, ageMs: number): Promise<boolean> {
  if (!replica.logs.has(log)) return false;
  const { startOffset, endOffset } = replica.logs.boundsOf(log);
  if (startOffset === endOffset || ageMs === 0) return startOffset < endOffset;
  const firstKept = replica.logs.at(log).offsetAt(replica.nowMs() - ageMs);
  return (await firstKept.catch(() => endOffset)) > startOffset;
}
