/**
 * Reads times as people and programs write them. The parameters of routes, the flags of commands
 * and the headers of jobs all accept the same form.
 */

const timestampPattern =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?)(Z|[ +-]\d\d:\d\d)(?:\[[^\]]+\])*$/i;

/**
 * Parses RFC 3339, and what Temporal writes: that may lack the seconds, and end with a zone and a
 * calendar in brackets. The offset decides. A space counts as `+`, because an unescaped `+` in a
 * query becomes a space.
 */
export function parseTimestamp(text: string): number | undefined {
  const parts = timestampPattern.exec(text);
  if (parts === null) return undefined;
  const [, date = "", time = "", zone = ""] = parts;
  const midnight = new Date(`${date}T00:00:00Z`);
  // Date.parse turns the 30th of February into a day in March.
  if (Number.isNaN(midnight.getTime()) || !midnight.toISOString().startsWith(date)) {
    return undefined;
  }
  const timeMs = Date.parse(`${date}T${time}${zone.replace(" ", "+").toUpperCase()}`);
  return Number.isNaN(timeMs) ? undefined : Math.max(0, timeMs);
}
