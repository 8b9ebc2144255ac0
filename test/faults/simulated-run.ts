/** Runs one scenario in the simulator, and sums up its seeds. */
import { availableParallelism } from "node:os";

import { planOf, runOf } from "../simulation/families.ts";
import type { SeedRun } from "../simulation/families.ts";
import { Chance } from "../simulation/history/random.ts";
import type { Edit } from "../simulation/mutants/mutant.ts";
import { replayCommand } from "../simulation/processes/failure.ts";
import { runMany } from "../simulation/processes/many.ts";
import type { SeedResult } from "../simulation/processes/summary.ts";
import { Breach, guaranteeOf } from "./guarantees.ts";
import type { Result } from "./scenario.ts";
import type { SimulatedScenario } from "./simulated-scenarios.ts";

/** Seeds are skipped if each class of faults would strike less often than this, on average. */
const classMeanMsMax = 2_500;
const seedsPerBatch = 4;
/** A planned fault may never happen in a short run. Then another batch of seeds follows. */
const batchesMax = 10;

/** @throws Error if the scenario's faults never happen. */
export async function runSimulated(
  scenario: SimulatedScenario,
  { seed, edits }: { readonly seed: number; readonly edits: readonly Edit[] },
): Promise<Result> {
  const chance = new Chance(seed);
  const jobs = Math.min(seedsPerBatch, availableParallelism());
  const results: SeedResult[] = [];
  for (let batch = 0; batch < batchesMax; batch += 1) {
    const runs = Array.from({ length: seedsPerBatch }, () => nextRun(scenario, chance));
    await runMany(runs, { jobs, edits }, (result) => results.push(result));
    // The order in which processes finish must not decide which failure is reported.
    results.sort((a, b) => a.run.seed - b.run.seed);
    const failed = results.find(({ failure }) => failure !== undefined);
    const hasAll = Object.keys(scenario.faults).every((fault) => countOf(fault, results) > 0);
    if (failed === undefined && !hasAll) continue;
    return {
      done: describe(scenario, results),
      acknowledged: results.reduce((sum, { acknowledged }) => sum + acknowledged, 0),
      breaches: failed === undefined ? [] : [breachOf(failed)],
      // `npm run sim` can't plant a bug.
      hint:
        failed && edits.length === 0 ? `See its events: ${replayCommand(failed.run)}` : undefined,
    };
  }
  throw new Error(`${describe(scenario, results)}, so a fault was never tested`);
}

function nextRun({ classes }: SimulatedScenario, chance: Chance): SeedRun {
  for (;;) {
    const run = runOf("core", chance.below(1_000_000));
    const { faults, faultMeanMs } = planOf(run);
    const isBusy = faultMeanMs * faults.size <= classMeanMsMax;
    if (isBusy && classes.every((planned) => faults.has(planned))) return run;
  }
}

function countOf(fault: string, results: readonly SeedResult[]): number {
  return results.reduce((sum, { injected }) => sum + (new Map(injected).get(fault) ?? 0), 0);
}

function describe({ faults }: SimulatedScenario, results: readonly SeedResult[]): string {
  const counts = Object.entries(faults).map(([fault, noun]) => {
    const count = countOf(fault, results);
    return `${count} ${noun}${count === 1 ? "" : "s"}`;
  });
  const list = new Intl.ListFormat("en-GB").format(counts);
  const hasFailed = results.some(({ failure }) => failure !== undefined);
  const ending = hasFailed ? "until a check failed" : "among other faults";
  return `Simulated ${list} in ${results.length} clusters, ${ending}`;
}

function breachOf({ run, violation, failure = "" }: SeedResult): Breach {
  // Without a violation, the process crashed or hung.
  const { invariant = "crash", message = failure } = violation ?? {};
  const where = `the simulator's seed ${run.seed}, check ${invariant}`;
  return new Breach(guaranteeOf(invariant), `${message.split("\n", 1).join("")} (${where})`);
}
