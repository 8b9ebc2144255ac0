/**
 * `npm run sim`: runs seeds of the simulator, one in detail, many at a time, or as a search.
 *
 * Child processes run many seeds in parallel, each process one seed at a time. For a failure, `npm
 * run sim` prints what broke, the last events before it, and the command that repeats the run. The
 * exit code is 1 if any seed failed.
 */
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";

import { familyNames, runOf } from "./families.ts";
import type { FamilyName, SeedRun } from "./families.ts";
import { runSeed } from "./run.ts";
import { htmlOf } from "../../scripts/viewer/html.ts";
import { failureText, replayCommand } from "./processes/failure.ts";
import { runMany } from "./processes/many.ts";
import { commitHash, firstSeedOf, searchLength, searchRuns } from "./processes/search.ts";
import { Summary, resultOf } from "./processes/summary.ts";

const help = `npm run sim -- [options]
  --seed N         run one seed
  --seeds A..B     run all seeds from A to B
  --search LENGTH  run new seeds: a number of them, or for a time such as 30s, 10m or 2h
  --families A,B   search only these families
  --salt TEXT      search other seeds at the same commit
  --family NAME    the kind of run (default: core; a search takes all in turn)
  --steps K        number of steps with faults (default: the family decides)
  --nodes N        number of nodes: 3, 5 or 7 (default: the seed decides)
  --until STEP     stop after this step, before anything is healed
  --events N       print the last N events (default: 60 if the run fails)
  --html FILE      write the run of --seed to an HTML page
  --jobs N         number of processes (default: one per processor)

Families: ${familyNames.join(", ")}
`;

const { values: options } = parseArgs({
  options: {
    seed: { type: "string" },
    seeds: { type: "string" },
    search: { type: "string" },
    salt: { type: "string", default: "" },
    family: { type: "string" },
    families: { type: "string" },
    steps: { type: "string" },
    nodes: { type: "string" },
    until: { type: "string" },
    events: { type: "string" },
    html: { type: "string" },
    jobs: { type: "string" },
    help: { type: "boolean", default: false },
  },
});

function wholeNumber(name: string, text: string, min = 0): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value >= min) return value;
  throw new Error(`--${name} must be a whole number of at least ${min}`);
}

function familyOf(text = "core"): FamilyName {
  const family = familyNames.find((name) => name === text);
  if (family === undefined)
    throw new Error(`"${text}" isn't a family. Use ${familyNames.join(", ")}`);
  return family;
}

function withOptions(run: SeedRun): SeedRun {
  const { steps, nodes } = options;
  return {
    ...run,
    ...(steps !== undefined && { steps: wholeNumber("steps", steps) }),
    ...(nodes !== undefined && { nodeCount: wholeNumber("nodes", nodes, 1) }),
  };
}

async function runOne(run: SeedRun): Promise<boolean> {
  const eventCount = wholeNumber("events", options.events ?? "60");
  const report = await runSeed({
    ...run,
    keepEvents: options.html === undefined ? eventCount : Infinity,
    isRecorded: options.html !== undefined,
    ...(options.until === undefined ? {} : { until: wholeNumber("until", options.until) }),
  });
  const hasFailed = report.violation !== undefined;
  if (hasFailed || options.events !== undefined) {
    process.stdout.write(`${failureText(run, report, eventCount)}\n`);
  }
  if (options.html !== undefined) {
    writeFileSync(options.html, htmlOf(report, { replay: replayCommand(run) }));
  }
  const summary = new Summary();
  summary.add(resultOf(report));
  process.stdout.write(`${summary.text()}\ntrace hash ${report.hash}\n`);
  return !hasFailed;
}

/** A search of all families with this many seeds must reach every rare situation. */
const longRunsMin = 2500;

async function runAll(runs: Iterable<SeedRun>): Promise<boolean> {
  const jobs = wholeNumber("jobs", options.jobs ?? String(availableParallelism()), 1);
  const startMs = performance.now();
  const summary = await runMany(runs, { jobs }, ({ failure }) => {
    if (failure !== undefined) process.stdout.write(`\n${failure}\n`);
  });
  const tookMs = performance.now() - startMs;
  const cost = summary.costText(tookMs * availableParallelism());
  const took = `${(tookMs / 1000).toFixed(0)} s with ${jobs} processes`;
  process.stdout.write(`${summary.text()}\n${took}: ${cost}\n`);
  const isLong =
    options.search !== undefined &&
    (options.families ?? options.family) === undefined &&
    summary.runCount >= longRunsMin;
  const unreached = isLong ? summary.unreached : [];
  if (unreached.length > 0) process.stdout.write(`Never reached: ${unreached.join(", ")}\n`);
  return summary.failureCount === 0 && unreached.length === 0;
}

function* search(length: string): Generator<SeedRun, void, undefined> {
  const { ms, seeds } = searchLength(length);
  const named = options.families ?? options.family;
  const families = named?.split(",").map((name) => familyOf(name.trim())) ?? familyNames;
  const commit = commitHash();
  const firstSeed = firstSeedOf({ commit, salt: options.salt });
  const endMs = performance.now() + ms;
  let count = 0;
  const isOver = (): boolean => (count += 1) > seeds || performance.now() >= endMs;
  process.stdout.write(`Searching commit ${commit.slice(0, 8)} from seed ${firstSeed}.\n`);
  for (const run of searchRuns([...new Set(families)], firstSeed, isOver)) {
    yield withOptions(run);
  }
}

async function main(): Promise<boolean> {
  const modes = [options.seed, options.seeds, options.search].filter((mode) => mode !== undefined);
  if (options.help || modes.length === 0) {
    process.stdout.write(help);
    return true;
  }
  if (modes.length > 1) throw new Error("Give only one of --seed, --seeds and --search");
  if (options.search !== undefined) return runAll(search(options.search));
  if (options.families !== undefined) throw new Error("--families needs --search");
  const chosen = (seed: number): SeedRun => withOptions(runOf(familyOf(options.family), seed));
  if (options.seed !== undefined) return runOne(chosen(wholeNumber("seed", options.seed)));
  const [from = "", to = from] = (options.seeds ?? "").split("..");
  const first = wholeNumber("seeds", from);
  const length = wholeNumber("seeds", to, first) - first + 1;
  return runAll(Array.from({ length }, (_, at) => chosen(first + at)));
}

process.exitCode = (await main()) ? 0 : 1;
