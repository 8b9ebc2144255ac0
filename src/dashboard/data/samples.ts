/**
 * Computes the numbers that the plots show from the node's answers of the last five minutes.
 *
 * It doesn't touch the page. If the node didn't answer for a while, the plots have a gap there.
 */

/** How far back the plots go. */
export const spanMs = 300_000;
/** Two samples that are further apart have a gap between them. */
const gapMs = 45_000;

/** One point of a plot, with a value for each line. A value is null if it is unknown. */
export interface Point {
  readonly atMs: number;
  readonly values: readonly (number | null)[];
}

/** Adds a point, and drops those that are too old. */
export function withPoint(points: readonly Point[] = [], point: Point): Point[] {
  const { atMs, values } = point;
  const isGap = atMs - (points.at(-1)?.atMs ?? atMs) > gapMs;
  const gap = isGap ? [{ atMs: atMs - 1, values: values.map(() => null) }] : [];
  return [...points.filter((one) => one.atMs >= atMs - spanMs), ...gap, point];
}

/** How fast a counter has risen, per second; null after a gap, or if it has started again. */
export function rateOf(added: number, elapsedMs: number): number | null {
  return added >= 0 && elapsedMs > 0 && elapsedMs <= gapMs ? (1000 * added) / elapsedMs : null;
}

/** Each bucket has the number of appends that took at most its bound, in seconds. */
export interface Histogram {
  readonly bounds: readonly number[];
  readonly counts: readonly number[];
}

/** Reads the latencies of acknowledged appends from metrics in the text format of Prometheus. */
export function latencyOf(text: string): Histogram {
  const bounds: number[] = [];
  const counts: number[] = [];
  for (const line of text.split("\n")) {
    if (!line.startsWith("proglog_append_seconds_bucket{")) continue;
    const found = /[{,]le="([^"]+)".*\} (\d+)/.exec(line);
    if (found === null || !line.includes('outcome="applied"')) continue;
    bounds.push(found[1] === "+Inf" ? Infinity : Number(found[1]));
    counts.push(Number(found[2]));
  }
  return { bounds, counts };
}

/** The seconds within which this share of the appends between two histograms was done. */
export function percentile(
  before: Histogram | undefined,
  after: Histogram,
  share: number,
): number | null {
  if (before === undefined) return null;
  const added = after.counts.map((sum, at) => sum - (before.counts[at] ?? 0));
  const total = added.at(-1) ?? 0;
  // Counters start again from 0 when a node restarts.
  if (total <= 0 || added.some((sum) => sum < 0)) return null;
  const wanted = total * share;
  const at = added.findIndex((sum) => sum >= wanted);
  const below = after.bounds[at - 1] ?? 0;
  const bound = after.bounds[at] ?? Infinity;
  if (bound === Infinity) return below;
  const sumBelow = added[at - 1] ?? 0;
  return below + ((bound - below) * (wanted - sumBelow)) / ((added[at] ?? 0) - sumBelow);
}

/** The smallest 1, 2 or 5 times a power of ten that isn't below the value. */
export function niceAbove(value: number): number {
  if (!(value > 0)) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  const factor = [1, 2, 5, 10].find((candidate) => candidate * power >= value * (1 - 1e-9)) ?? 10;
  return factor * power;
}

/** Joins the points into steps, newest first. A step has the mean of each line. */
export function stepsOf(points: readonly Point[], stepMs: number): Point[] {
  const steps = new Map<number, Point[]>();
  for (const point of points) {
    const start = Math.floor(point.atMs / stepMs) * stepMs;
    steps.set(start, [...(steps.get(start) ?? []), point]);
  }
  const meanOf = (step: readonly Point[], line: number): number | null => {
    const known = step.flatMap(({ values }) => values[line] ?? []);
    return known.length === 0 ? null : sumOf(known, (value) => value) / known.length;
  };
  return Array.from(steps, ([atMs, step]) => ({
    atMs,
    values: (step[0]?.values ?? []).map((_, line) => meanOf(step, line)),
  })).reverse();
}

/** Adds up one number of each item. */
export function sumOf<Item>(items: readonly Item[], numberOf: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + numberOf(item), 0);
}
