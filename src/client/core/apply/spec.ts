/**
 * What `client.apply()` takes and returns: a description of logs with their queues and schedules,
 * and the changes that it needs. See docs/guide/production.md#settings-as-code.
 */
import type { LogSettings } from "../../../common/api/log-description.ts";
import type { ScheduleRule } from "../../../common/api/queues/schedules.ts";
import { isLengthName } from "../../../common/time-values.ts";
import type { WithDurations } from "../../../common/time-values.ts";
import type { CallOptions } from "../calls/calls.ts";
import type { QueueOptions } from "../queues/queue-checks.ts";
import type { ScheduleOptions, ScheduleValue } from "../queues/schedules.ts";

/** Times and sizes may also be strings, such as `7d` and `10GiB`. */
type WithUnits<Settings> = {
  readonly [Name in keyof Settings]: Name extends `${string}${"Ms" | "MsMax" | "Bytes"}`
    ? Settings[Name] | string
    : Settings[Name];
};

/** The logs that a cluster should have, by name. */
export interface ClusterSpec {
  readonly logs: Readonly<Record<string, LogSpec>>;
}

/** The settings that a log should have, and its queues and schedules by name. */
export interface LogSpec extends WithUnits<WithDurations<LogSettings>> {
  readonly queues?: Readonly<Record<string, QueueSpec>> | undefined;
  readonly schedules?: Readonly<Record<string, ScheduleSpec>> | undefined;
}

/** The settings that a queue should have. `from` applies only to a new queue. */
export type QueueSpec = WithUnits<Omit<QueueOptions, "create">>;

/** The rule, value and options that a schedule should have. A new one needs a rule and a value. */
export interface ScheduleSpec extends WithUnits<
  WithDurations<ScheduleRule> & Omit<ScheduleOptions, keyof CallOptions>
> {
  /** A string and bytes are stored as they are, and anything else as JSON. */
  readonly value?: ScheduleValue | number | boolean | null | undefined;
  /** Set this if `value` is base64-encoded bytes. */
  readonly encoding?: "base64" | undefined;
  /** True: store a string as JSON. Bytes must already be the text of a JSON value. */
  readonly json?: boolean | undefined;
}

/** Options of `client.apply()`. `timeoutMs` applies to each of its requests. */
export interface ApplyOptions extends CallOptions {
  /** True: only list the changes, even dangerous ones. */
  readonly dryRun?: boolean | undefined;
  /** True: also make changes that can delete records, drop jobs or run old jobs. */
  readonly force?: boolean | undefined;
  /**
   * True: delete the queues and schedules that a described log has but doesn't list, and reset the
   * settings that the listed ones omit, except `paused`.
   */
  readonly prune?: boolean | undefined;
}

/** How a log, or one of its queues or schedules, differs from its description. */
export interface SpecChange {
  readonly log: string;
  readonly queue?: string;
  readonly schedule?: string;
  /** `delete` occurs only with `prune`. */
  readonly action: "create" | "change" | "delete";
  /** The changed fields, by name. null means that the field isn't set. */
  readonly fields: Readonly<Record<string, { readonly from: unknown; readonly to: unknown }>>;
  /** The risk of the change. Present only if it needs `force`. */
  readonly danger?: string;
}

export type Subject = Pick<SpecChange, "log" | "queue" | "schedule">;

/** Returns a subject's path in a description, such as `logs.mails.queues.senders`. */
export function specPathOf({ log, queue, schedule }: Subject): string {
  if (queue !== undefined) return `logs.${log}.queues.${queue}`;
  return schedule === undefined ? `logs.${log}` : `logs.${log}.schedules.${schedule}`;
}

/** The name of a field ends with its unit. */
export function unitOf(field: string): "time" | "size" | undefined {
  if (isLengthName(field)) return "time";
  return field.endsWith("Bytes") ? "size" : undefined;
}
