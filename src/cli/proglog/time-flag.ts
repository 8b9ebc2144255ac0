/**
 * Reads the times that people type in flags. A time without a zone is in the zone of this machine.
 *
 * Anything else is refused, never guessed: `01/02/2026` could be in January or in February.
 */
import { parseDuration } from "../../common/text/duration.ts";
import { parseTimestamp } from "../../common/api/time-text.ts";

/** What `parseTime` takes, for help and errors. */
export const timeForms =
  'a time such as -1h, 2026-01-31, "2026-01-31 12:00" or 2026-01-31T12:00:00Z';

const timePattern =
  /^(\d{4}-\d\d-\d\d)(?:[Tt ](\d\d:\d\d)(:\d\d(?:\.\d{1,9})?)?([Zz]|[+-]\d\d:\d\d)?)?$/;

/**
 * @param nowMs The time from which `-1h` counts back.
 * @returns Milliseconds since 1970, or undefined if the text isn't a time.
 */
export function parseTime(text: string, nowMs: number): number | undefined {
  if (text === "now") return nowMs;
  const agoMs = text.startsWith("-") ? parseDuration(text.slice(1)) : undefined;
  if (agoMs !== undefined) return Math.max(0, Math.round(nowMs - agoMs));
  const parts = timePattern.exec(text);
  if (parts === null) return parseTimestamp(text);
  const [, date = "", minute = "00:00", second = ":00", zone] = parts;
  const local = `${date}T${minute}${second}`;
  // This also refuses days and hours that don't exist.
  const zonedMs = parseTimestamp(`${local}${zone ?? "Z"}`);
  if (zonedMs === undefined || zone !== undefined) return zonedMs;
  return Math.max(0, Date.parse(local));
}
