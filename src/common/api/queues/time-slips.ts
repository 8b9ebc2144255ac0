/**
 * Refuses the times of jobs and schedules that are valid, but almost never mean what they seem to.
 * Clients and nodes both check them. Browsers load this file.
 */
import { ProglogError } from "../../errors.ts";
import type { ScheduleRule } from "./schedules.ts";

/** This is in 1973. As a number of seconds, it would be thousands of years from now. */
const secondsBelow = 1e11;
/** This is in 2001 as a number of seconds. A smaller number is more likely a duration. */
const secondsFrom = 1e9;

/** Says what is wrong with a `runAt` that seems to be in seconds, or a duration. */
export function slipInRunAt(atMs: number, nowMs: number): string | undefined {
  // A program may pass 0 for "now", and a test's clock may start in 1970.
  if (!(atMs > 0 && atMs < secondsBelow) || nowMs < secondsBelow) return undefined;
  const remedy =
    atMs < secondsFrom
      ? "To run it after a delay, use delayMs."
      : "If it comes from Unix seconds, multiply them by 1000.";
  return `runAt is ${new Date(atMs).toISOString()}, so the job would run at once. ${remedy}`;
}

/** Names of three letters that mean what they say. */
const plainNames = /^(UTC|UCT|GMT|CET|EET|MET|WET|HST|JST|PRC|ROC|ROK)$/i;
const zoneRemedy =
  'Use the name of a place, such as "America/New_York", or an offset, such as "-05:00".';

/** @throws ProglogError `invalid-request` */
export function refuseSlipIn(rule: ScheduleRule): void {
  const slip = slipIn(rule);
  if (slip !== undefined) throw new ProglogError("invalid-request", slip);
}

function slipIn({ cron = "", timeZone = "UTC" }: ScheduleRule): string | undefined {
  // "?" stands for a day. Here it's the hour or the month, so the fields are off by one.
  if (/^(\S+ ){2}(\? \S+ \S+|\S+ \S+ \?) \S+$/.test(cron.trim().replace(/\s+/g, " "))) {
    return (
      `The cron expression "${cron}" has six fields, so the first is the second, not the minute. ` +
      'If the last is the year, as in AWS, remove it. Otherwise, write "*" instead of "?".'
    );
  }
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(timeZone) ?? [];
  if (hours !== undefined) {
    const offset = `UTC${sign === "+" ? "-" : "+"}${hours}`;
    return `The time zone ${timeZone} is ${offset}, because its sign is inverted. ${zoneRemedy}`;
  }
  if (/^(EST|MST)$/i.test(timeZone))
    return `The time zone ${timeZone} ignores daylight saving time. ${zoneRemedy}`;
  if (!/^[a-z]{3}$/i.test(timeZone) || plainNames.test(timeZone)) return undefined;
  const place = placeOf(timeZone);
  return place && `The time zone ${timeZone} is read as ${place}. ${zoneRemedy}`;
}

/** What an abbreviation stands for. BST is Asia/Dhaka, for example. */
function placeOf(timeZone: string): string | undefined {
  try {
    return new Intl.DateTimeFormat("en-US", { timeZone }).resolvedOptions().timeZone;
  } catch {
    // The leader refuses a name that it doesn't know.
    return undefined;
  }
}
