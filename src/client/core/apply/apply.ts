/**
 * `client.apply()`: compares a description with the cluster, checks all changes, and only then
 * makes them (ADR-0095).
 *
 * Invariant: a dry run makes the same plan and the same checks, and only leaves out the writes.
 */
import type { LogDescription } from "../../../common/api/log-description.ts";
import type { Calls } from "../calls/calls.ts";
import { beforeChange, invalid } from "../support/errors.ts";
import { refuseUnknownOptions } from "../options/known-options.ts";
import { refuseUndefined } from "../options/undefined-options.ts";
import { ClusterReader } from "./cluster-reader.ts";
import { conflictsOf } from "./conflicts.ts";
import { refuseDangers } from "./differences.ts";
import { Planner } from "./planner.ts";
import { readSpec } from "./read-spec.ts";
import { scanLogs } from "./scan.ts";
import type { ApplyOptions, ClusterSpec, SpecChange } from "./spec.ts";
import { executePlan } from "./writes.ts";
import type { Supervisor } from "./writes.ts";

/** @param onLog Is called for each log that is created. */
export async function applySpec(
  calls: Calls,
  spec: ClusterSpec,
  options: ApplyOptions,
  onLog: (log: LogDescription) => void,
  supervisor?: Supervisor,
): Promise<SpecChange[]> {
  refuseUnknownOptions(options, ["dryRun", "force", "prune", "signal", "timeoutMs"]);
  const { dryRun = false, force = false, prune = false, ...limits } = options;
  if ([dryRun, force, prune].some((option) => typeof option !== "boolean"))
    throw invalid("Options dryRun, force and prune must be true or false.");
  if (prune) refuseUndefined("prune", options);
  const stored = new ClusterReader(calls, limits);
  const warn = supervisor?.warn ?? ((message: string, key = message) => calls.warn(message, key));
  const logs = await beforeChange(scanLogs(readSpec(spec, prune), { stored, prune, warn }));
  const steps = await beforeChange(new Planner({ stored, dryRun, force, prune, onLog }).plan(logs));
  const changes = steps.flatMap(({ change }) => change ?? []);
  const [conflict] = await beforeChange(conflictsOf(stored, changes));
  if (conflict !== undefined) throw invalid(conflict);
  if (dryRun) return changes;
  if (!force) refuseDangers(changes);
  await executePlan(steps, supervisor);
  return changes;
}
