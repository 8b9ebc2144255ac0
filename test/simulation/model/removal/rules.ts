/** Decides whether the cluster was allowed to remove a record. */
import type { World } from "../../world.ts";
import type { TrueLog, TrueRecord } from "../ledger.ts";

/** Checks the records that one entry has just removed from a log. */
export function checkRemovals(world: World, records: readonly TrueRecord[]): void {
  for (const record of records) {
    const fault = faultOf(world, record);
    if (fault === undefined) continue;
    const { offset, key = "none", kind, log, removed } = record;
    const what = `entry ${removed?.index ?? 0} removes offset ${offset} (${kind}, key ${key})`;
    world.fail("removed", `${what} of ${String(log)}, but ${fault}`);
  }
}

function faultOf(world: World, record: TrueRecord): string | undefined {
  const { log, key, offset, kind } = record;
  if (offset < log.startOffset) return undefined;
  if (key === undefined) return "it has no key";
  if (kind === "erasure") return faultOfExpiry(world, record);
  const newer = log.records.slice(offset + 1).filter((other) => other.key === key);
  if (newer.some((other) => other.kind === "erasure")) return undefined;
  if (!log.isCompacted) return "the log isn't compacted, and the key wasn't erased";
  if (offset === log.records.length - 1) return "it is the last record";
  const youngMs = leastSince(log, "compactAfterMs", record.at);
  if (isEarly(world, record, record.timestampMs + youngMs)) return `it isn't ${youngMs} ms old`;
  if (newer.length > 0) return undefined;
  return kind === "value" ? "it is the newest of its key" : faultOfExpiry(world, record);
}

/** A tombstone must outlive the earlier records of its key, or they would come back. */
function faultOfExpiry(world: World, record: TrueRecord): string | undefined {
  const { log, key, offset } = record;
  const older = log.records.slice(log.startOffset, offset).filter((other) => other.key === key);
  const left = older.find(({ removed, kind }) => removed === undefined && kind !== "erasure");
  if (left !== undefined) return `its key still has offset ${left.offset}`;
  const keptMs = leastSince(log, "tombstoneMs", record.at);
  const values = older.filter(({ kind }) => kind === "value");
  const sinceMs = Math.max(record.timestampMs, ...values.map((each) => each.removed?.wallMs ?? 0));
  return isEarly(world, record, sinceMs + keptMs) ? `it must stay for ${keptMs} ms` : undefined;
}

function isEarly({ wallClocks }: World, { removed }: TrueRecord, dueMs: number): boolean {
  // Entries have whole milliseconds.
  return wallClocks.areTrusted && (removed?.wallMs ?? 0) + wallClocks.slackMs + 1 < dueMs;
}

/** The lowest value that a setting has had since a step. */
function leastSince(log: TrueLog, name: "compactAfterMs" | "tombstoneMs", at: number): number {
  return Math.min(...log.settingsSince(at).map((settings) => settings[name]));
}
