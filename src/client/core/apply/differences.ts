/**
 * Decides how a log, a queue or a schedule differs from its description, and whether the change is
 * dangerous. Nothing here asks the cluster.
 */
import type { LogDescription, LogSettings } from "../../../common/api/log-description.js";
import { newerQueueDefaults } from "../../../common/api/queues.js";
import type { QueueStatus } from "../../../common/api/queues.js";
import { removalDefaults } from "../../../common/api/removal.js";
import { defaultLogName } from "../log-lookup.js";
import type { WantedQueue } from "./read-spec.js";
import type { ScheduleSpec, SpecChange } from "./spec.js";

export type Difference = Pick<SpecChange, "action" | "fields" | "danger">;

/** What a log has if a node doesn't mention the setting. */
export const logDefaults = {
  keys: false,
  compact: false,
  ...removalDefaults,
  localBytes: 0,
  localMs: 0,
};

export function logDifference(
  old: LogDescription | undefined,
  wanted: LogSettings,
): Difference | undefined {
  if (old === undefined) return differenceOf(undefined, wanted);
  // Every cluster has the default log, so it counts as new until its first record.
  const isUnused = old.name === defaultLogName && old.endOffset === 0;
  const before = { ...logDefaults, ...old };
  return differenceOf(before, wanted, isUnused ? undefined : dangerOf(before, wanted));
}

function dangerOf(old: LogSettings, wanted: LogSettings): string | undefined {
  const next = { ...old, ...wanted };
  const limitOf = (value = 0): number => (value === 0 ? Infinity : value);
  const limits = ["retentionMs", "retentionBytes"] as const;
  if (limits.some((name) => limitOf(next[name]) < limitOf(old[name])))
    return "A shorter retention can delete records.";
  if (next.compact !== true) return undefined;
  if (old.compact !== true) return "Compaction deletes all but the newest record of each key.";
  const times = ["compactAfterMs", "tombstoneMs"] as const;
  const isSooner = times.some((name) => Number(next[name]) < Number(old[name]));
  return isSooner ? "Compaction will delete records sooner." : undefined;
}

export function queueDifference(
  log: LogDescription | undefined,
  old: QueueStatus | undefined,
  wanted: WantedQueue,
): Difference | undefined {
  const { from, ...settings } = wanted;
  const before = old && { ...newerQueueDefaults, ...old };
  // A queue that has only been looked at still takes `from`, so it's as dangerous as a new one.
  if (old !== undefined && old.provisional !== true) return differenceOf(before, settings);
  const hasRecords = log !== undefined && log.endOffset > log.startOffset;
  const danger = "A new queue runs all old records as jobs. Set its from to latest or earliest.";
  return differenceOf(before, wanted, hasRecords && from === undefined ? danger : undefined);
}

/** Both arguments are complete, so a field that only `old` has goes away. */
export function scheduleDifference(
  old: ScheduleSpec | undefined,
  next: ScheduleSpec,
): Difference | undefined {
  const unset = Object.fromEntries(Object.keys(old ?? {}).map((name) => [name, null]));
  return differenceOf(old, { ...unset, ...next });
}

function differenceOf(
  old: object | undefined,
  wanted: object,
  danger?: string,
): Difference | undefined {
  const before = new Map<string, unknown>(Object.entries(old ?? {}));
  const fields = Object.entries(wanted).flatMap(([name, to]: [string, unknown]) => {
    const from = before.get(name) ?? null;
    return JSON.stringify(from) === JSON.stringify(to) ? [] : [[name, { from, to }] as const];
  });
  if (old !== undefined && fields.length === 0) return undefined;
  const action = old === undefined ? "create" : "change";
  return { action, fields: Object.fromEntries(fields), ...(danger !== undefined && { danger }) };
}

/** The new values of the fields that differ. */
export function newValues({ fields }: Difference): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, { to }]) => [name, to]));
}
