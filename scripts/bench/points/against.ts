/**
 * `npm run bench -- --against`: measures each point on this checkout and on another one, in turn.
 * Each has three nodes of its own, and the client's points use its own client.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";

import type { BenchOptions } from "../options.js";
import { compare, comparisonTable } from "./compare.js";
import type { Comparison } from "./compare.js";
import { pointGroups } from "./points.js";
import type { Point } from "./points.js";
import { runIn, withStage } from "./stage.js";
import type { Stage, StageOptions } from "./stage.js";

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

/** @param checkouts This one, and the other one if there is one. */
export async function compareCheckouts(
  checkouts: readonly string[],
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const groups = pointGroups(options);
  if (groups.length === 0) throw new Error(`No point of the set ${options.set} matches --only.`);
  const rows: Comparison[] = [];
  const needing = (needs: Point["needs"]): Point[][] =>
    groups.filter(([point]) => point?.needs === needs);
  const measure = async (needs: Point["needs"], stages: readonly Stage[]): Promise<void> => {
    for (const group of needing(needs)) rows.push(...(await compare(group, stages, options, say)));
  };
  const places = checkouts.map((checkout) => ({ checkout, within: options.within }));
  if (needing("guarded").length < groups.length) {
    await withStages(places, async (stages) => {
      await measure("fresh", stages);
      if (needing(undefined).length === 0) return;
      await Promise.all(stages.map(async ({ cluster }) => runIn(cluster, options.runInMs)));
      await measure(undefined, stages);
    });
  }
  if (needing("guarded").length > 0) {
    const guarded = places.map((place) => ({ ...place, isGuarded: true }));
    await withStages(guarded, async (stages) => measure("guarded", stages));
  }
  say(comparisonTable(rows).join("\n"));
  return { against: rows };
}

async function withStages(
  [first, ...rest]: readonly StageOptions[],
  run: (stages: readonly Stage[]) => Promise<void>,
): Promise<void> {
  if (first === undefined) return run([]);
  return withStage(first, async (stage) =>
    withStages(rest, async (others) => run([stage, ...others])),
  );
}
