/**
 * Summarizes runs: steps, virtual time, results of clients, and the number of faults of each kind.
 */
import type { SeedRun } from "../families.js";
import type { RunReport } from "../run.js";
import { replayCommand } from "./failure.js";

/** The result of one run, in a form that can be sent between processes. */
export interface SeedResult {
  readonly run: SeedRun;
  readonly steps: number;
  readonly nodeHours: number;
  readonly acknowledged: number;
  readonly unknown: number;
  readonly rejected: number;
  readonly reads: number;
  readonly leaders: number;
  readonly repaired: number;
  readonly compressed: number;
  readonly trims: number;
  readonly injected: readonly (readonly [string, number])[];
  readonly counts: readonly (readonly [string, number])[];
  readonly hash: string;
  /** The report of the failure, or undefined if the run passed. */
  readonly failure?: string | undefined;
}

const msPerHour = 3_600_000;

export function resultOf(report: RunReport): SeedResult {
  const { plan, steps, virtualMs, injected, violation, hash } = report;
  const { acknowledged, unknown, rejected, reads, leaders, repaired, compressed, trims } = report;
  return {
    run: report.run,
    steps,
    nodeHours: (virtualMs * plan.nodeCount) / msPerHour,
    acknowledged,
    unknown,
    rejected,
    reads,
    leaders,
    repaired,
    compressed,
    trims,
    hash,
    injected: [...injected],
    counts: [...report.counts],
    failure: violation?.message,
  };
}

/** The result of a run that didn't end. */
export function unfinished(run: SeedRun, failure: string): SeedResult {
  const nothing = { steps: 0, nodeHours: 0, acknowledged: 0, unknown: 0, rejected: 0, reads: 0 };
  const none = { leaders: 0, repaired: 0, compressed: 0, trims: 0, injected: [], counts: [] };
  return { run, ...nothing, ...none, hash: "", failure };
}

export class Summary {
  #runs: SeedResult[] = [];

  add(result: SeedResult): void {
    this.#runs.push(result);
  }

  get steps(): number {
    return this.#sum((run) => run.steps);
  }

  get failureCount(): number {
    return this.#runs.filter((run) => run.failure !== undefined).length;
  }

  #sum(of: (run: SeedResult) => number): number {
    return this.#runs.reduce((sum, run) => sum + of(run), 0);
  }

  text(): string {
    const counts = totals(this.#runs.flatMap((run) => run.counts));
    const failed = this.#runs.filter((run) => run.failure !== undefined);
    return [
      `${this.#runs.length} seeds: ${totals(this.#runs.map(({ run }) => [run.family, 1]))}`,
      `${this.steps} steps, ${this.#sum((run) => run.nodeHours).toFixed(2)} node-hours of virtual time`,
      `${this.#sum((run) => run.acknowledged)} appends acknowledged, ` +
        `${this.#sum((run) => run.unknown)} unknown, ${this.#sum((run) => run.rejected)} rejected; ` +
        `${this.#sum((run) => run.reads)} reads; ${this.#sum((run) => run.leaders)} leaders; ` +
        `${this.#sum((run) => run.repaired)} segments repaired, ` +
        `${this.#sum((run) => run.compressed)} compressed; ` +
        `logs trimmed ${this.#sum((run) => run.trims)} times`,
      ...(counts === "" ? [] : [counts]),
      `faults: ${totals(this.#runs.flatMap((run) => run.injected))}`,
      `${failed.length} failed`,
      ...failed.map(({ run }) => `  ${replayCommand(run)}`),
    ].join("\n");
  }
}

/** Adds up the numbers of each name. */
function totals(counts: SeedResult["counts"]): string {
  const sums = new Map<string, number>();
  for (const [name, count] of counts) sums.set(name, (sums.get(name) ?? 0) + count);
  const sorted = [...sums].sort(([one], [other]) => one.localeCompare(other));
  return sorted.map(([name, count]) => `${name} ${count}`).join(", ");
}
