/**
 * Reads and writes durations as people type them: `500ms`, `90s`, `1h30m`, `7d`.
 *
 * Anything else is refused, never guessed: `1M` could be a minute or a month, and `1,5h` could be
 * a list.
 */
const unitsMs = { w: 604_800_000, d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 } as const;

/** One number with its unit. */
const part = "([0-9]{1,15}(?:\\.[0-9]{1,3})?) ?(ms|s|m|h|d|w)";

/** The syntax of a duration, also for JSON schemas. */
export const durationPattern = `(?:${part} ?){1,6}`;

/** @returns The milliseconds, which may have a fraction. Undefined if the text isn't a duration. */
export function parseDuration(text: string): number | undefined {
  if (!new RegExp(`^${durationPattern}$`).test(text)) return undefined;
  let microseconds = 0;
  for (const [, number, unit] of text.matchAll(new RegExp(part, "g"))) {
    // Whole numbers, so that `1.1s` is exactly 1100.
    microseconds += Math.round(Number(number) * 1000) * unitsMs[unit as keyof typeof unitsMs];
  }
  return microseconds / 1000;
}

/** A duration in the largest unit up to days that leaves no fraction, such as `90s`. */
export function formatDuration(ms: number): string {
  const unit = (["d", "h", "m", "s"] as const).find((name) => ms % unitsMs[name] === 0) ?? "ms";
  return ms === 0 ? "0" : `${String(ms / unitsMs[unit])}${unit}`;
}

/** A sentence for an error about an option in milliseconds. It converts a value such as `5s`. */
export function millisecondsHint(given: unknown): string {
  const ms = typeof given === "string" ? parseDuration(given) : undefined;
  if (ms === undefined) return "It takes a number of milliseconds.";
  return `It takes a number of milliseconds, so write ${ms} instead of ${JSON.stringify(given)}.`;
}
