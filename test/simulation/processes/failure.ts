/** How a failed run is reported, and how to repeat it. */
import type { RunReport } from "../run.js";
import { formatEvent } from "../trace.js";

/** A run to do. */
export interface SeedRun {
  readonly seed: number;
  readonly steps: number;
  readonly nodeCount?: number | undefined;
}

/** Returns the command that repeats a run. */
export function replayCommand({ seed, steps, nodeCount }: SeedRun): string {
  const nodes = nodeCount === undefined ? "" : ` --nodes ${nodeCount}`;
  return `npm run sim -- --seed ${seed} --steps ${steps}${nodes}`;
}

/** Describes a failure for the developer who has to find its cause. */
export function failureText(run: SeedRun, report: RunReport, eventCount: number): string {
  const { violation, plan, steps: step } = report;
  const lines = report.events.slice(-eventCount).map(formatEvent);
  lines.push(
    "",
    `seed ${plan.seed}, step ${step}: ${violation?.invariant ?? "no violation"}`,
    violation?.message ?? "",
    `${plan.nodeCount} nodes; faults: ${[...plan.faults].join(", ")}`,
    `repeat it with: ${replayCommand(run)}`,
  );
  return lines.join("\n");
}
