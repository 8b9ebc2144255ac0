/**
 * `npm run sim`: runs seeds of the simulator, either one in detail or many at a time.
 *
 * Child processes run many seeds in parallel, each process one seed at a time. For a failure, `npm
 * run sim` prints what broke, the last events before it, and the command that repeats the run. The
 * exit code is 1 if any seed failed.
 */
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";

import type { RunReport } from "./run.js";
import { runSeed } from "./run.js";
import { htmlOf } from "../../scripts/viewer/html.js";
import { failureText, replayCommand } from "./processes/failure.js";
import type { SeedRun } from "./processes/failure.js";
import { runMany } from "./processes/many.js";
import { Summary, resultOf } from "./processes/summary.js";

const help = `npm run sim -- [options]
  --seed N         run one seed
  --seeds A..B     run all seeds from A to B
  --steps K        number of steps with faults (default 5000)
  --nodes N        number of nodes: 3, 5 or 7 (default: the seed decides)
  --until STEP     stop after this step, before anything is healed
  --events N       print the last N events (default: 60 if the run fails)
  --html FILE      write the run of --seed to an HTML page
  --jobs N         number of processes (default: one per processor)
`;

const { values: options } = parseArgs({
  options: {
    seed: { type: "string" },
    seeds: { type: "string" },
    steps: { type: "string", default: "5000" },
    nodes: { type: "string" },
    until: { type: "string" },
    events: { type: "string" },
    html: { type: "string" },
    jobs: { type: "string" },
    help: { type: "boolean", default: false },
  },
});

const steps = wholeNumber("steps", options.steps);
const nodeCount = options.nodes === undefined ? undefined : wholeNumber("nodes", options.nodes);

function wholeNumber(name: string, text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0)
    throw new Error(`--${name} must be a whole number`);
  return value;
}

function runOf(seed: number): SeedRun {
  return { seed, steps, nodeCount };
}

async function run({ seed, steps, nodeCount }: SeedRun, keepEvents: number): Promise<RunReport> {
  return runSeed({
    seed,
    steps,
    keepEvents,
    isRecorded: options.html !== undefined,
    nodeCount,
    ...(options.until === undefined ? {} : { until: wholeNumber("until", options.until) }),
  });
}

async function runOne(seed: number): Promise<boolean> {
  const eventCount = wholeNumber("events", options.events ?? "60");
  const report = await run(runOf(seed), options.html === undefined ? eventCount : Infinity);
  const hasFailed = report.violation !== undefined;
  if (hasFailed || options.events !== undefined) {
    process.stdout.write(`${failureText(runOf(seed), report, eventCount)}\n`);
  }
  if (options.html !== undefined) {
    writeFileSync(options.html, htmlOf(report, { replay: replayCommand(runOf(seed)) }));
  }
  const summary = new Summary();
  summary.add(resultOf(report));
  process.stdout.write(`${summary.text()}\ntrace hash ${report.hash}\n`);
  return !hasFailed;
}

async function runRange(from: number, to: number): Promise<boolean> {
  const jobs = options.jobs === undefined ? availableParallelism() : Number(options.jobs);
  const runs = Array.from({ length: to - from + 1 }, (_, at) => runOf(from + at));
  const startMs = performance.now();
  const summary = await runMany(runs, { jobs }, ({ failure }) => {
    if (failure !== undefined) process.stdout.write(`\n${failure}\n`);
  });
  const seconds = (performance.now() - startMs) / 1000;
  process.stdout.write(`${summary.text()}\n`);
  const rate = Math.round(summary.steps / seconds);
  process.stdout.write(`${seconds.toFixed(0)} s, ${rate} steps/s with ${jobs} processes\n`);
  return summary.failureCount === 0;
}

async function main(): Promise<boolean> {
  if (options.help || (options.seed === undefined && options.seeds === undefined)) {
    process.stdout.write(help);
    return true;
  }
  if (options.seed !== undefined) return runOne(wholeNumber("seed", options.seed));
  const [from = "", to = from] = (options.seeds ?? "").split("..");
  return runRange(wholeNumber("seeds", from), wholeNumber("seeds", to));
}

process.exitCode = (await main()) ? 0 : 1;
