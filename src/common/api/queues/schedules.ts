/**
 * The API types of schedules, which clients, gateways and nodes share. Browsers load this file, so
 * it must never import a module of Node.
 */

/**
 * When a schedule runs: either `cron`, optionally with `timeZone`, or `everyMs`. See
 * docs/guide/schedules.md.
 */
export interface ScheduleRule {
  /** Five fields, or six with the seconds first, or a name such as `@daily`. */
  readonly cron?: string | undefined;
  /** An IANA name such as `Europe/Berlin`, or a fixed offset such as `+03:00`; default: UTC. */
  readonly timeZone?: string | undefined;
  /** The time between two runs. The first run comes this long after the schedule was set. */
  readonly everyMs?: number | undefined;
}

/** The header of a schedule's record that has its planned time (RFC 3339). */
export const scheduledAtHeader = "proglog-scheduled-at";

export const everyMsRange = { minimum: 100, maximum: 366 * 24 * 60 * 60 * 1000 } as const;

/** Names a schedule. With `logId`, the call fails if another log has the name now. */
export interface InSchedule {
  readonly log: string;
  readonly logId?: number | undefined;
  readonly name: string;
}

/** Creates or replaces a schedule. If its rule stays the same, so does its next run. */
export interface PutScheduleRequest extends InSchedule, ScheduleRule {
  readonly value: Uint8Array;
  /** True if `value` is the text of a JSON value. */
  readonly json?: boolean | undefined;
  /** Default: the schedule's name. */
  readonly key?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** Appends a schedule's record now. */
export interface RunScheduleRequest extends InSchedule {
  /** A retry with the same key appends nothing, and gets the same offset. */
  readonly idempotencyKey?: string | undefined;
}

/** Describes a schedule. One with `cron` always has a `timeZone`. */
export interface Schedule extends ScheduleRule {
  readonly log: string;
  readonly name: string;
  /** The key of its records. */
  readonly key: string;
  /** The next planned time, in milliseconds since 1970. */
  readonly nextMs: number;
  /** The planned time and the offset of its last record; null before the first one. */
  readonly lastMs: number | null;
  readonly lastOffset: number | null;
}

export interface PutSchedule {
  readonly schedule: Schedule;
  readonly isNew: boolean;
}

/** Asks for a page of a log's schedules. */
export interface SchedulesRequest extends Omit<InSchedule, "name"> {
  /** The `next` of the page before. */
  readonly after?: string | undefined;
  /** From 1 to 1000, the default. */
  readonly limit?: number | undefined;
  /** Only the schedule with this name, with its `content`. */
  readonly name?: string | undefined;
}

/** What a schedule appends, besides its key. */
export interface ScheduleContent {
  /** The value, in base64. */
  readonly message: string;
  readonly json: boolean;
  readonly headers: Readonly<Record<string, string>>;
}

export interface ListedSchedule extends Schedule {
  /** Only if the request has named this schedule. */
  readonly content?: ScheduleContent;
}

export interface SchedulesPage {
  /** By name. */
  readonly schedules: readonly ListedSchedule[];
  /** null on the last page. */
  readonly next: string | null;
}
