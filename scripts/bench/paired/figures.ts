/** Turns the measurements of a benchmark case (slices.ts) into figures, ratios and tables. */
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import { roles } from "./slices.ts";
import type { Pair, Role, Slice } from "./slices.ts";
import { estimate, sum } from "./statistics.ts";
import type { Estimate } from "./statistics.ts";

type Formula = (slices: readonly Slice[]) => number;

/** Divides totals. A median would hide rare, expensive work such as a checkpoint. */
function perCall(amount: (slice: Slice) => number): Formula {
  return (slices) => sum(slices.map(amount)) / sum(slices.map(({ calls }) => calls));
}

function timeOf(...wanted: readonly Role[]): Formula {
  return perCall(({ microseconds }) => sum(wanted.map((role) => microseconds[role])));
}

function latency(share: number): Formula {
  return (slices) => {
    const sorted = Float64Array.from(slices.flatMap(({ latenciesMs }) => latenciesMs)).sort();
    // With so few slower calls, the percentile would be a matter of luck.
    if ((1 - share) * sorted.length < 5) return Number.NaN;
    return sorted[Math.floor(share * sorted.length)] ?? Number.NaN;
  };
}

const formulas = {
  microseconds: timeOf(...roles),
  serversMicroseconds: timeOf("gateway", "leader", "followers"),
  clientMicroseconds: timeOf("client"),
  gatewayMicroseconds: timeOf("gateway"),
  leaderMicroseconds: timeOf("leader"),
  followersMicroseconds: timeOf("followers"),
  waitingMicroseconds: perCall((slice) => slice.waitingMicroseconds),
  callsPerSecond: (slices) => 1000 / perCall(({ ms }) => ms)(slices),
  p50Ms: latency(0.5),
  p99Ms: latency(0.99),
} satisfies Record<string, Formula>;
type Name = keyof typeof formulas;

/** The ratio is own ÷ other. Without another side, only `own` is a number. */
export interface Figure extends Estimate {
  readonly own: number;
  readonly other: number;
}

export type Result = { readonly title: string } & Readonly<Record<Name, Figure>>;

export function resultOf(title: string, rounds: readonly (readonly Pair[])[]): Result {
  const figures = Object.entries(formulas).map(([name, formula]) => {
    const of = (side: number, pairs: readonly Pair[] = rounds.flat()): number =>
      formula(pairs.flatMap((pair) => pair[side] ?? []));
    const ratio = estimate(rounds, (pairs) => of(0, pairs) / of(1, pairs));
    return [name, { own: of(0), other: of(1), ...ratio }];
  });
  return { title, ...(Object.fromEntries(figures) as Record<Name, Figure>) };
}

export function ratioText({ ratio, low, high }: Estimate, digits = 2): string {
  if (!Number.isFinite(ratio)) return "–";
  if (!Number.isFinite(high)) return ratio.toFixed(digits);
  return `${ratio.toFixed(digits)} (${low.toFixed(digits)}–${high.toFixed(digits)})`;
}

/** Both sides' values, or the only one. */
export function valuesText({ own, other }: Figure): string {
  return [own, other]
    .filter((value) => Number.isFinite(value))
    .map((value) => (value >= 100 || value === 0 ? value.toFixed(0) : value.toPrecision(3)))
    .join(" / ");
}

/** @param names The names of the sides. */
export function resultTables(results: readonly Result[], names: readonly string[]): string[] {
  const values = (title: string, name: Name): Column<Result> => ({
    title,
    of: (result) => valuesText(result[name]),
  });
  const compared = (title: string, name: Name, digits?: number): Column<Result>[] => {
    const ratio = { title: "ratio", of: (result: Result) => ratioText(result[name], digits) };
    return [values(title, name), ...(names.length > 1 ? [ratio] : [])];
  };
  const table = (title: string, columns: readonly Column<Result>[]): string[] => [
    "",
    ...markdownTable([{ title, of: (result) => result.title, isText: true }, ...columns], results),
  ];
  const present = roles.filter((role) => results.some((row) => row[`${role}Microseconds`].own > 0));
  return [
    ...table("µs of processor time per call", [
      ...compared("all", "microseconds", 3),
      ...compared("servers", "serversMicroseconds", 3),
      ...present.flatMap((role) => compared(role, `${role}Microseconds`)),
      values("of all, while waiting", "waitingMicroseconds"),
    ]),
    ...table("speed", [
      ...compared("calls/s", "callsPerSecond"),
      ...compared("p50 ms", "p50Ms"),
      ...compared("p99 ms", "p99Ms"),
    ]),
    "",
    ...(names.length > 1 ? [`${names.join(" / ")}, with 95 % confidence intervals.`] : []),
  ];
}
