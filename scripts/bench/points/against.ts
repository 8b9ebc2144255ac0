/**
 * `npm run bench -- --against`: measures each point on this checkout and on another one, in turn.
 * Each has three nodes of its own, and the client's points use its own client.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";

import type { TestCluster } from "../../../test/support/cluster/harness.js";
import { median } from "../../../test/support/cluster/poll.js";
import { markdownTable } from "../markdown-table.js";
import type { Column } from "../markdown-table.js";
import type { BenchOptions } from "../options.js";
import type { Measured } from "./measure.js";
import { pointGroups } from "./points.js";

/** A built checkout, and the nodes that run it. */
export interface Side {
  readonly checkout: string;
  readonly cluster: TestCluster;
}

interface Comparison {
  readonly name: string;
  readonly own: readonly Measured[];
  readonly other: readonly Measured[];
}

/**
 * Calls `use` with a built checkout. A commit is built in a temporary directory.
 *
 * @param wanted A directory, or a commit of the repository at `root`.
 */
export async function withCheckout<T>(
  { wanted, root, within }: Readonly<Record<"wanted" | "root" | "within", string>>,
  use: (checkout: string) => Promise<T>,
): Promise<T> {
  if (existsSync(wanted)) {
    if (existsSync(join(wanted, "dist", "index.js"))) return use(resolve(wanted));
    throw new Error(`${wanted} isn't a built checkout. Run \`npm run build\` in it.`);
  }
  const cwd = mkdtempSync(join(within, "proglog-against-"));
  try {
    execFileSync("git", ["archive", "-o", join(cwd, "tree.tar"), wanted], { cwd: root });
    execFileSync("tar", ["-xf", "tree.tar"], { cwd });
    execFileSync("npm", ["ci", "--silent", "--ignore-scripts"], { cwd });
    execFileSync("npm", ["run", "--silent", "build"], { cwd });
    return await use(cwd);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

export async function compare(
  sides: Readonly<Record<"own" | "other", Side>>,
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const rows: Comparison[] = [];
  for (const point of pointGroups(options).flat()) {
    const row = { name: point.name, own: [] as Measured[], other: [] as Measured[] };
    const order: (keyof typeof sides)[] = ["own", "other"];
    for (let round = 0; round < options.rounds; round += 1) {
      // The sides also take turns at going first.
      for (const side of order.reverse()) {
        const { cluster, checkout } = sides[side];
        row[side].push(await point.measure(cluster, options.measureMs / 2, checkout));
      }
    }
    const speeds = (all: Measured[]): string =>
      all.map(({ recordsPerSecond }) => recordsPerSecond.toFixed(0)).join(" ");
    say(`${row.name}: this ${speeds(row.own)}; other ${speeds(row.other)}`);
    rows.push(row);
  }
  say(["", "Medians. A ratio is this ÷ other.", ...markdownTable(columns, rows)].join("\n"));
  return { against: rows };
}

type Figure = keyof Measured;

function medianOf(rounds: readonly Measured[], figure: Figure): number {
  return median(rounds.map((round) => round[figure] ?? Number.NaN));
}

function ratio(title: string, figure: Figure): Column<Comparison> {
  const of = ({ own, other }: Comparison): string => {
    const value = medianOf(own, figure) / medianOf(other, figure);
    return Number.isFinite(value) ? value.toFixed(2) : "–";
  };
  return { title, of };
}

const columns: readonly Column<Comparison>[] = [
  { title: "point", of: ({ name }) => name, isText: true },
  { title: "this, records/s", of: ({ own }) => medianOf(own, "recordsPerSecond").toFixed(0) },
  { title: "other", of: ({ other }) => medianOf(other, "recordsPerSecond").toFixed(0) },
  ratio("ratio", "recordsPerSecond"),
  ratio("p50 ratio", "p50Ms"),
  ratio("leader µs ratio", "leaderCpuMicrosecondsPerRecord"),
  ratio("follower µs ratio", "followerCpuMicrosecondsPerRecord"),
  ratio("client µs ratio", "clientCpuMicrosecondsPerRecord"),
];
