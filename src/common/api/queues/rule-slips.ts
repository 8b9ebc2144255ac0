/**
 * Finds the parts of a schedule's rule that are valid, but probably don't mean what they seem to.
 * Such a rule keeps its meaning, so callers only warn. Browsers load this file.
 */
import type { ScheduleRule } from "./schedules.js";

/** Names of three letters that mean what they say. */
const plainNames = /^(UTC|UCT|GMT|CET|EET|MET|WET|HST|JST|PRC|ROC|ROK)$/i;
const zoneRemedy = 'Use the name of a place, such as "America/New_York".';

/** Returns a warning about a rule, if it needs one. */
export function slipIn({ cron = "", timeZone = "UTC" }: ScheduleRule): string | undefined {
  // "?" stands for a day. Here it's the hour or the month, so the fields are off by one.
  if (/^(\S+ ){2}(\? \S+ \S+|\S+ \S+ \?) \S+$/.test(cron.trim().replace(/\s+/g, " "))) {
    return (
      `The cron expression "${cron}" has six fields, so the first is the second, not the minute. ` +
      "If the last is the year, as in AWS, remove it."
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
