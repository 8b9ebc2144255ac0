/** `npm run bench -- --set costs`: measures the points of that set on three nodes. */
import type { BenchOptions } from "../options.ts";
import { compare, comparisonTable } from "./compare.ts";
import type { Comparison } from "./compare.ts";
import { pointGroups } from "./points.ts";
import { runIn, withStage } from "./stage.ts";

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
