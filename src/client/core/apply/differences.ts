/**
 * Decides how a log, a queue or a schedule differs from its description, and whether the change is
 * dangerous. Nothing here asks the cluster.
 */
import type { LogDescription, LogSettings } from "../../../common/api/log-description.ts";
import { logSettings } from "../../../common/api/log-settings.ts";
import {
  deadJobsHoldMs,
  optionalQueueDefaults,
  queueDefaults,
} from "../../../common/api/queues/settings.ts";
import type { QueueStatus } from "../../../common/api/queues/queues.ts";
import { unfinishedJobsText } from "../../../common/api/unfinished-jobs.ts";
import { removalDefaults } from "../../../common/api/cleaning/removal.ts";
import type { Schedule } from "../../../common/api/queues/schedules.ts";
import { lessSafeSettings } from "../../../common/api/safer-settings.ts";
import { ProglogError } from "../../../common/errors.ts";
import { defaultLogName } from "../calls/log-lookup.ts";
import type { WantedQueue } from "./read-spec.ts";
import { ruleIn } from "./schedule-fields.ts";
import { specPathOf } from "./spec.ts";
import type { ScheduleSpec, SpecChange } from "./spec.ts";

export type Difference = Pick<SpecChange, "action" | "fields" | "danger">;

const shownDangersMax = 10;

/** The values to assume for settings that a node doesn't report. */
export const logDefaults = {
  keys: false,
  compact: false,
  ...removalDefaults,
  localBytes: 0,
  localMs: 0,
};

/**
 * What `prune` gives a queue whose description omits the setting. An operator's pause stays, and so
 * does the log of results, which programs set.
 */
const prunedDefaults: WantedQueue = Object.fromEntries(
  Object.entries({ ...queueDefaults, ...optionalQueueDefaults }).filter(
    ([name]) => name !== "paused" && name !== "results",
  ),
);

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
  const lessSafe = lessSafeSettings(logSettings, { stored: next, declared: old });
  if (lessSafe.some((name) => name.startsWith("retention")))
    return "A shorter retention can delete records.";
  if (lessSafe.includes("compact"))
    return "Compaction deletes all but the newest record of each key.";
  const isSooner = next.compact === true && lessSafe.length > 0;
  return isSooner ? "Compaction will delete records sooner." : undefined;
}

export function queueDifference(
  log: LogDescription | undefined,
  old: QueueStatus | undefined,
  wanted: WantedQueue,
): Difference | undefined {
  const { from, ...settings } = wanted;
  // A provisional queue still accepts `from`, so it's as dangerous as a new one.
  if (old !== undefined && old.provisional !== true) return differenceOf(old, settings);
  const hasRecords = log !== undefined && log.endOffset > log.startOffset;
  const danger =
    'A new queue runs all old records as jobs. Choose from: "latest" or from: "earliest". ' +
    "To rename a queue, see docs/guide/production.md#rename-a-queue.";
  return differenceOf(old, wanted, hasRecords && from === undefined ? danger : undefined);
}

/** Like `queueDifference`, but omitted settings return to their defaults. */
export function queueReset(
  log: LogDescription | undefined,
  old: QueueStatus,
  wanted: WantedQueue,
): Difference | undefined {
  const difference = queueDifference(log, old, { ...prunedDefaults, ...wanted });
  if (difference && wanted.order === undefined && (old.blocked ?? 0) > 0)
    return { ...difference, danger: "Without order, blocked jobs overtake the dead ones." };
  const isSooner = wanted.deadMs === undefined && old.deadMs > deadJobsHoldMs;
  const danger = "Without deadMs, retention can delete dead jobs sooner.";
  return difference && isSooner && old.dead > 0 ? { ...difference, danger } : difference;
}

/** Both arguments are complete, so a field that only `old` has goes away. */
export function scheduleDifference(
  old: ScheduleSpec | undefined,
  next: ScheduleSpec,
): Difference | undefined {
  const unset = Object.fromEntries(Object.keys(old ?? {}).map((name) => [name, null]));
  return differenceOf(old, { ...unset, ...next });
}

/** Describes a queue's deletion. `fields` has the settings that differ from their defaults. */
export function queueDeletion(old: QueueStatus): Difference {
  const own = Object.entries(old).filter(
    ([name, value]) => name in prunedDefaults && value !== Reflect.get(prunedDefaults, name),
  );
  const jobs = unfinishedJobsText([old]);
  const danger = `Deleting the queue drops its jobs: ${jobs}.`;
  return { ...deletionOf(own), ...(jobs !== undefined && { danger }) };
}

/** Describes a schedule's deletion. `fields` has the fields of its rule. */
export function scheduleDeletion(old: Schedule): Difference {
  return deletionOf(Object.entries(ruleIn(old)));
}

function deletionOf(old: readonly [string, unknown][]): Difference {
  const fields = old.map(([name, from]) => [name, { from, to: null }] as const);
  return { action: "delete", fields: Object.fromEntries(fields) };
}

/** @throws ProglogError `unsafe-change` if one of the changes needs `force`. */
export function refuseDangers(changes: readonly (Difference | SpecChange)[]): void {
  const dangers = changes.flatMap((one) => {
    if (one.danger === undefined) return [];
    return "log" in one ? `${specPathOf(one)}: ${one.danger}` : one.danger;
  });
  if (dangers.length === 0) return;
  const moreCount = dangers.splice(shownDangersMax).length;
  if (moreCount > 0) dangers.push(`A dry run shows ${moreCount} more.`);
  const detail = `${dangers.join(" ")} If this is intended, apply with force.`;
  throw new ProglogError("unsafe-change", detail, { retryable: false });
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
