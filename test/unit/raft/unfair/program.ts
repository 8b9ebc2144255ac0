/**
 * The process of `npm run sim:core`, which command.ts bundles and starts with its options.
 * It searches or repeats one plan, and exits with 1 if a run fails.
 */
import { requiredPairs } from "../../../simulation/event-pairs.ts";
import type { Options } from "./command.ts";
import { formatPlan, parsePlan, UnfairRun } from "./run.ts";
import { UnfairSearch } from "./search.ts";

const print = (line: string): boolean => process.stdout.write(`${line}\n`);
const printedFailuresMax = 3;
/** A search of this length must bring every event to every role. */
const longSecondsMin = 60;

function brief(key: string, value: unknown): unknown {
  return ["parent", "data", "commitTerm", "name", "rpcAddr", "httpAddr"].includes(key)
    ? undefined
    : value;
}

function repeat(plan: string, isTraced: boolean): boolean {
  const run: UnfairRun = new UnfairRun(parsePlan(plan), ({ id }, event, role) => {
    if (isTraced && event.type !== "tick")
      print(`${run.scheduler.now} ${id} ${role} ${JSON.stringify(event, brief)}`);
  });
  try {
    run.run();
    print("The run passed.");
    return true;
  } catch (error) {
    print(`Broken: ${(error as Error).message}`);
    return false;
  }
}

function search({ seed, seconds, focus }: Options): boolean {
  const searching = new UnfairSearch(Number(seed), new RegExp(focus));
  const usedSeconds = (): number => Math.round(process.cpuUsage().user / 1e6);
  const counts = new Map<string, number>();
  while (usedSeconds() < Number(seconds)) {
    const { plan, rule } = searching.next() ?? {};
    if (plan === undefined || rule === undefined) continue;
    const count = (counts.get(rule) ?? 0) + 1;
    counts.set(rule, count);
    if (count <= printedFailuresMax)
      print(`Broken after ${usedSeconds()} s: ${rule}. Repeat it with --plan ${formatPlan(plan)}`);
  }
  const failed = [...counts.values()].reduce((sum, count) => sum + count, 0);
  print(`${searching.runCount} runs, ${searching.known.size} situations, ${failed} failed`);
  const isLong = Number(seconds) >= longSecondsMin;
  const unreached = requiredPairs.filter((pair) => isLong && !searching.pairs.has(pair));
  if (unreached.length > 0) print(`Never reached: ${unreached.join(", ")}`);
  return failed === 0 && unreached.length === 0;
}

const options = JSON.parse(process.env["PROGLOG_UNFAIR_OPTIONS"] ?? "") as Options;
const passed = options.plan === "" ? search(options) : repeat(options.plan, options.trace);
process.exitCode = passed ? 0 : 1;
process.disconnect?.();
