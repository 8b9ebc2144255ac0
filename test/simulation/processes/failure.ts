/** How a failed run is reported, and how to repeat it. */
import type { SeedRun } from "../families.ts";
import type { RunReport } from "../run.ts";
import { formatEvent } from "../trace.ts";

/** Returns the command that repeats a run. */
export function replayCommand({ family, seed, steps, nodeCount }: SeedRun): string {
  const nodes = nodeCount === undefined ? "" : ` --nodes ${nodeCount}`;
  return `npm run sim -- --family ${family} --seed ${seed} --steps ${steps}${nodes}`;
}

/** Describes a failure for the developer who has to find its cause. */
export function failureText(run: SeedRun, report: RunReport, eventCount: number): string {
  const { violation, plan, steps: step } = report;
  const lines = report.events.slice(-eventCount).map(formatEvent);
  lines.push(
    "",
    `${run.family} seed ${run.seed}, step ${step}: ${violation?.invariant ?? "no violation"}`,
    violation?.message ?? "",
    `${plan.nodeCount} nodes; faults: ${[...plan.faults].join(", ")}`,
    `repeat it with: ${replayCommand(run)}`,
  );
  return lines.join("\n");
}
