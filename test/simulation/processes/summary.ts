/**
 * Summarizes runs: steps, virtual time, results of clients, and the number of faults of each kind.
 */
import { isPairName, requiredPairs } from "../event-pairs.ts";
import type { SeedRun } from "../families.ts";
import type { RunReport } from "../run.ts";
import { stages, strikesAt } from "../upgrade/plan.ts";
import { replayCommand } from "./failure.ts";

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
  readonly violation?: { readonly invariant: string; readonly message: string } | undefined;
  /** Measured only for a run that has ended in a process of its own. */
  readonly processorMs?: number;
  /** The report of the failure, or undefined if the run passed. */
  readonly failure?: string | undefined;
}

const msPerHour = 3_600_000;
const slowestCount = 5;
const requiredDamages = [
  "damaged-end",
  "damages while a member is away",
  "refusals of a single node",
];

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
    violation: violation && { invariant: violation.invariant, message: violation.message },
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

  get runCount(): number {
    return this.#runs.length;
  }

  get steps(): number {
    return this.#sum((run) => run.steps);
  }

  get failureCount(): number {
    return this.#runs.filter((run) => run.failure !== undefined).length;
  }

  /** The rare situations that a long run must reach, and that these runs haven't reached. */
  get unreached(): string[] {
    const reached = new Set(
      this.#runs.flatMap(({ counts, injected }) => [...counts, ...injected].map(([name]) => name)),
    );
    const required = [...requiredPairs, ...requiredDamages, ...stages.map(strikesAt)];
    return required.filter((name) => !reached.has(name));
  }

  #sum(of: (run: SeedResult) => number): number {
    return this.#runs.reduce((sum, run) => sum + of(run), 0);
  }

  /** Where the processor time went. @param availableMs The time on the clock, times the processors. */
  costText(availableMs: number): string {
    const msOf = ({ processorMs = 0 }: SeedResult): number => processorMs;
    const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
    const families = Array.from(new Set(this.#runs.map(({ run }) => run.family)), (family) => ({
      family,
      ms: this.#sum((result) => (result.run.family === family ? msOf(result) : 0)),
    }))
      .sort((one, other) => other.ms - one.ms)
      .map(({ family, ms }) => `${family} ${seconds(ms)}`);
    const slowest = this.#runs
      .toSorted((one, other) => msOf(other) - msOf(one))
      .slice(0, slowestCount)
      .map((result) => `${result.run.family} ${result.run.seed} (${seconds(msOf(result))})`);
    const [count, allMs] = [this.#runs.length, this.#sum(msOf)];
    const share = `${Math.round((100 * allMs) / availableMs)} % of the processors`;
    return [
      `${count} seeds, ${seconds(allMs / count)} of processor time each, ${share}`,
      `By family: ${families.join(", ")}`,
      `Slowest: ${slowest.join(", ")}`,
    ].join("\n");
  }

  text(): string {
    const counts = totals(
      this.#runs.flatMap((run) => run.counts).filter(([name]) => !isPairName(name)),
    );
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
