/** Measures points on this checkout and on something else, in turn, and prints their ratios. */
import { median } from "../../../test/support/cluster/poll.ts";
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import type { Measured } from "./measure.ts";
import type { Point } from "./points.ts";
import { warmUp } from "./rounds.ts";
import type { ClientStage } from "./stage.ts";

export interface Comparison extends Pick<Point, "name" | "yardstick"> {
  /** The rounds of this checkout, and then those of the other side if there is one. */
  readonly sides: readonly Measured[][];
}

type Figure = keyof Measured;
type Say = (line: string) => void;

/** Measures a group of points, in turn with each other and on each stage. */
export async function compare<On extends ClientStage>(
  group: readonly Point<On>[],
  stages: readonly On[],
  { rounds, timing, warmCalls }: BenchOptions,
  say: Say,
): Promise<Comparison[]> {
  const rows = group.map((point) => ({ ...point, sides: stages.map((): Measured[] => []) }));
  // Each point runs its own code, which V8 must compile first.
  for (const { measure } of group) {
    const warm = async (stage: On): Promise<void> =>
      warmUp(warmCalls, async (first) => measure(stage, first));
    await Promise.all(stages.map(warm));
  }
  const order = [...stages.entries()];
  for (let round = 0; round < rounds; round += 1) {
    // The sides also take turns at going first.
    for (const [at, stage] of order.reverse()) {
      for (const { measure, sides } of rows) sides[at]?.push(await measure(stage, timing));
    }
  }
  await Promise.all(stages.map(async ({ client }) => client.close()));
  for (const { name, sides } of rows) {
    const texts = sides.map((all) => all.map((round) => short(round.recordsPerSecond)).join(" "));
    say(`${name}, records/s: this ${texts.join("; other ")}`);
  }
  return rows;
}

function mediansOf({ sides }: Comparison, figure: Figure): number[] {
  return sides.map((rounds) => median(rounds.map((round) => round[figure] ?? Number.NaN)));
}

interface Line {
  readonly name: string;
  readonly title: string;
  /** One for each side. */
  readonly values: readonly number[];
  /** If the line shows a speed, it also shows what the point costs. */
  readonly costsOf?: Comparison;
}

export function comparisonTable(rows: readonly Comparison[]): string[] {
  const lines = rows.flatMap((row): Line[] => {
    const { name } = row;
    const plain = {
      name,
      title: "records/s",
      values: mediansOf(row, "recordsPerSecond"),
      costsOf: row,
    };
    const yardstick = rows.find((other) => other.name === row.yardstick);
    if (yardstick === undefined) return [plain];
    const wholes = mediansOf(yardstick, "recordsPerSecond");
    const values = plain.values.map((part, at) => part / (wholes[at] ?? 0));
    return [plain, { name, title: `speed ÷ ${yardstick.name}`, values }];
  });
  return ["", "Medians. A ratio is this ÷ other.", ...markdownTable(columns, lines)];
}

function short(value = Number.NaN): string {
  if (!Number.isFinite(value)) return "–";
  return value >= 100 ? value.toFixed(0) : value.toPrecision(3);
}

function ratioOf([own = Number.NaN, other = Number.NaN]: readonly number[]): string {
  return Number.isFinite(own / other) ? (own / other).toFixed(2) : "–";
}

function costRatio(title: string, figure: Figure): Column<Line> {
  return { title, of: ({ costsOf }) => ratioOf(costsOf ? mediansOf(costsOf, figure) : []) };
}

const columns: readonly Column<Line>[] = [
  { title: "point", of: ({ name }) => name, isText: true },
  { title: "figure", of: ({ title }) => title, isText: true },
  { title: "this", of: ({ values }) => short(values[0]) },
  { title: "other", of: ({ values }) => short(values[1]) },
  { title: "ratio", of: ({ values }) => ratioOf(values) },
  costRatio("p50 ratio", "p50Ms"),
  costRatio("leader µs ratio", "leaderCpuMicrosecondsPerRecord"),
  costRatio("follower µs ratio", "followerCpuMicrosecondsPerRecord"),
  costRatio("client µs ratio", "clientCpuMicrosecondsPerRecord"),
];
