/** `npm run bench -- --set costs`: measures the points of that set on three nodes. */
import type { BenchOptions } from "../options.js";
import { compare, comparisonTable } from "./compare.js";
import type { Comparison } from "./compare.js";
import { pointGroups } from "./points.js";
import { runIn, withStage } from "./stage.js";

export async function measureCosts(
  options: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const { within, runInMs } = options;
  const groups = pointGroups(options);
  if (groups.length === 0) throw new Error("No point of the set costs matches --only.");
  const rows: Comparison[] = [];
  await withStage({ within }, async (stage) => {
    await runIn(stage.cluster, runInMs);
    for (const group of groups) rows.push(...(await compare(group, [stage], options, say)));
  });
  say(comparisonTable(rows).join("\n"));
  return { costs: rows };
}
