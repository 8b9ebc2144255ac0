/**
 * Reads the times and the lengths of time that programs pass to the library.
 *
 * Values are recognized by their shape. The runtime may lack `Temporal`, and a value may come from
 * a polyfill or from another realm, such as Jest's.
 */
import { parseTimestamp } from "./api/time-text.ts";
import { ProglogError } from "./errors.ts";

/**
 * A point in time: a `Date`, a `Temporal.Instant` or `ZonedDateTime`, or a string with a time zone,
 * such as `2030-01-31T12:00:00Z`.
 */
// With a plain `string`, editors wouldn't suggest the words that an option takes besides a time.
export type Time = Date | { readonly epochMilliseconds: number } | (string & {});

/**
 * A length of time: a number of milliseconds, or a `Temporal.Duration` without months or years. A
 * day has 24 hours.
 */
export type Milliseconds = number | { readonly [Symbol.toStringTag]: "Temporal.Duration" };

/** Options or settings in which each length of time may be a `Temporal.Duration`. */
export type WithDurations<Options> = {
  [Name in keyof Options]: Name extends LengthName ? Options[Name] | Milliseconds : Options[Name];
};

/** The reverse of `WithDurations`. */
export type WithNumbers<Options> = {
  [Name in keyof Options]: Exclude<Options[Name], Exclude<Milliseconds, number>>;
};

type LengthName = `${string}Ms` | `${string}MsMax`;

/** What a `Time` can be, for errors. */
export const timeForms =
  "a Date, a Temporal.Instant or ZonedDateTime, or a string with a time zone, such as " +
  "2030-01-31T12:00:00Z";

const unitsMs = {
  weeks: 604_800_000,
  days: 86_400_000,
  hours: 3_600_000,
  minutes: 60_000,
  seconds: 1000,
  milliseconds: 1,
};

type DurationFields = Readonly<
  Record<keyof typeof unitsMs | "years" | "months" | "microseconds" | "nanoseconds", number>
>;

/** @returns The milliseconds since 1970. Undefined if the value isn't a valid `Time`. */
export function timeMsOf(given: unknown): number | undefined {
  if (typeof given === "string") return parseTimestamp(given);
  const time = Object(given) as Partial<Date & Extract<Time, { epochMilliseconds: number }>>;
  const timeMs = typeof time.getTime === "function" ? time.getTime() : time.epochMilliseconds;
  return Number.isFinite(timeMs) ? timeMs : undefined;
}

/** True if an option's name says that it's a length of time. */
export function isLengthName(name: string): boolean {
  return name.endsWith("Ms") || name.endsWith("MsMax");
}

/**
 * Converts a `Temporal.Duration` to whole milliseconds. It rounds away from zero, because 0 often
 * means "no limit".
 *
 * @returns Undefined for any other value, and for a duration with months or years.
 */
export function durationMsOf(given: unknown): number | undefined {
  if (!isDuration(given) || given.years !== 0 || given.months !== 0) return undefined;
  const fraction = (given.microseconds * 1000 + given.nanoseconds) / 1e6;
  let ms = fraction < 0 ? Math.floor(fraction) : Math.ceil(fraction);
  for (const [unit, unitMs] of Object.entries(unitsMs))
    ms += given[unit as keyof typeof unitsMs] * unitMs;
  return ms;
}

/**
 * Reads `Milliseconds`. Anything but a duration is returned unchanged, and the caller checks it.
 *
 * @param subject Names the value in the error, such as `Option delayMs`.
 * @throws ProglogError `invalid-request` if a duration has months or years.
 */
export function msOf<Given>(
  given: Given,
  subject: string,
): Given extends Milliseconds ? number : Given;
export function msOf(given: unknown, subject: string): unknown {
  if (!isDuration(given)) return given;
  const ms = durationMsOf(given);
  if (ms !== undefined) return ms;
  const detail = `${subject} can't have months or years, because their length varies. Use days.`;
  throw new ProglogError("invalid-request", detail);
}

/**
 * Applies `msOf` to each option that is a length of time. It never changes the caller's object.
 *
 * @throws ProglogError `invalid-request`
 */
export function withNumbers<Options>(options: Options): WithNumbers<Options> {
  let converted = options;
  for (const name in options) {
    if (!isDuration(options[name]) || !isLengthName(name)) continue;
    converted = { ...converted, [name]: msOf(options[name], `Option ${name}`) };
  }
  return converted as WithNumbers<Options>;
}

function isDuration(value: unknown): value is DurationFields {
  if (typeof value !== "object" || value === null) return false;
  return (value as { [Symbol.toStringTag]?: unknown })[Symbol.toStringTag] === "Temporal.Duration";
}
