/**
 * `npm run test:mutants`: plants one mutant after another, and runs the simulator until a seed
 * fails. Then the unchanged code must pass the same seeds.
 *
 * A mutant first gets the seed that found it last time (kill-cache.ts), and then seeds from 1 on
 * until its time is up. The exit code is 1 if a mutant survives or the unchanged code fails.
 */
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";

import { planOf, runOf } from "../families.ts";
import { cachedKills, cacheKill } from "./kill-cache.ts";
import { MutantRunner } from "./mutant-runner.ts";
import type { Trial } from "./mutant-runner.ts";
import { mutants } from "./mutants.ts";
import { editsOf } from "./mutant.ts";
import type { Edit, Mutant } from "./mutant.ts";

const help = `Usage: npm run test:mutants -- [options]

  --only A,B       only mutants whose names contain A or B
  --seeds A..B     seeds to try after the one that worked last time (default 1..5000)
  --steps K        steps of a run of the family core (default 20000)
  --seconds S      time limit for each mutant (default 60)
  --jobs N         number of processes (default: one per processor)
  --cold           don't try the seeds that worked last time first
`;

const { values: options } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    seeds: { type: "string", default: "1..5000" },
    steps: { type: "string", default: "20000" },
    seconds: { type: "string", default: "60" },
    jobs: { type: "string", default: String(availableParallelism()) },
    cold: { type: "boolean", default: false },
    help: { type: "boolean", default: false },
  },
});

const steps = Number(options.steps);
const [seedFrom = 1, seedTo = 5000] = options.seeds.split("..").map(Number);

/** The result for a mutant. */
interface Kill {
  readonly mutant: Mutant;
  readonly runs: number;
  readonly seconds: number;
  /** The run that found it, or undefined if none did. */
  readonly trial?: Trial;
  readonly invariant?: string;
  /** The step at which the run failed. */
  readonly stepCount?: number;
  readonly message?: string;
}

/**
 * Smaller arenas, and the files whose mutants are tried there too. A run costs a fraction of one
 * with whole nodes.
 */
const arenas = {
  cores: { runsAtATime: 150, steps: 4000, isOf: (file: string) => file.startsWith("src/raft/") },
  "raft-log": {
    runsAtATime: 10,
    steps: 30,
    isOf: (file: string) => file.startsWith("src/storage/raft-"),
  },
} as const;

/**
 * Returns storms and other seeds in turn, because storms find most mutants. In between, mutants of
 * the core run on cores alone, and those of the Raft log on a log alone. Such runs are a hundred
 * times as fast at finding bugs that need a rare order of events.
 */
function* coreTrials(all: readonly number[], file: string): Generator<Trial, void, undefined> {
  const arena = (["cores", "raft-log"] as const).find((name) => arenas[name].isOf(file));
  let arenaSeed = seedFrom;
  const isStorm = (seed: number): boolean =>
    planOf({ family: "core", seed }).faults.has("usurpers");
  const storms = all.filter(isStorm);
  const others = all.filter((seed) => !isStorm(seed));
  for (let at = 0; at < Math.max(storms.length, others.length); at += 1) {
    for (const seed of [storms[at], others[at]]) {
      if (seed !== undefined) yield { arena: "core", seed, steps };
    }
    if (arena === undefined) continue;
    const { runsAtATime, steps: arenaSteps } = arenas[arena];
    for (let run = 0; run < runsAtATime; run += 1) {
      yield { arena, seed: arenaSeed, steps: arenaSteps };
      arenaSeed += 1;
    }
  }
}

/** Returns the runs to try: the one that worked last time, and then the seeds that fit the bug. */
function* trialsFor(mutant: Mutant, hint: Trial | undefined): Generator<Trial, void, undefined> {
  if (hint !== undefined && !options.cold) yield hint;
  const { family = "core", needs, file } = mutant;
  const all = Array.from({ length: seedTo - seedFrom + 1 }, (_, at) => seedFrom + at);
  const seeds = all.filter((seed) => needs?.(planOf({ family, seed })) ?? true);
  if (family === "core") yield* coreTrials(seeds, file);
  else yield* seeds.map((seed) => ({ arena: family, seed, steps: runOf(family, seed).steps }));
}

/** Runs seeds until one finds the mutant or the time is up. */
async function hunt(
  workshop: MutantRunner,
  mutant: Mutant,
  hint: Trial | undefined,
): Promise<Kill> {
  try {
    await workshop.plant(editsOf(mutant));
  } catch (error) {
    process.stdout.write(`${mutant.name} does not apply: ${(error as Error).message}\n`);
    return { mutant, runs: 0, seconds: 0 };
  }
  const startMs = performance.now();
  const secondsSoFar = (): number => (performance.now() - startMs) / 1000;
  let runs = 0;
  for (const trial of trialsFor(mutant, hint)) {
    if (secondsSoFar() > Number(options.seconds)) break;
    const result = await workshop.run(trial);
    runs += 1;
    if (result?.invariant === undefined) continue;
    if (mutant.tuning !== undefined && !(await isClean(workshop, mutant.tuning, trial))) {
      await workshop.plant(editsOf(mutant));
      continue;
    }
    const { invariant, message = "" } = result;
    const found = { invariant, message, stepCount: result.steps };
    return { mutant, runs, seconds: secondsSoFar(), trial, ...found };
  }
  return { mutant, runs, seconds: secondsSoFar() };
}

/** Returns true if the code without the mutant, but with the same limits, passes. */
async function isClean(
  workshop: MutantRunner,
  tuning: readonly Edit[],
  trial: Trial,
): Promise<boolean> {
  await workshop.plant(tuning);
  const result = await workshop.run(trial);
  if (result !== undefined && result.invariant === undefined) return true;
  process.stdout.write(`seed ${trial.seed} fails without the mutant: ${short(result?.message)}\n`);
  return false;
}

function say(kill: Kill): void {
  const { mutant, runs, seconds, trial, invariant, stepCount, message } = kill;
  const cost = `${runs} runs, ${seconds.toFixed(0)} s`;
  const what =
    trial === undefined
      ? "SURVIVES"
      : `${trial.arena}, seed ${trial.seed}, step ${stepCount ?? 0}: ${invariant ?? ""} (${short(message)})`;
  process.stdout.write(`${mutant.rule} ${mutant.name}: ${what}; ${cost}\n`);
}

function short(message: string | undefined): string {
  return (message ?? "").split("\n", 1)[0]?.slice(0, 160) ?? "";
}

/** Tries all mutants, each in the next free workshop. */
async function huntAll(workshops: readonly MutantRunner[]): Promise<Kill[]> {
  const known = cachedKills();
  const wanted = options.only.split(",");
  const chosen = mutants.filter(
    ({ name, unfairPlan }) =>
      unfairPlan === undefined && wanted.some((part) => name.includes(part)),
  );
  const kills = new Map<Mutant, Kill>();
  const waiting = [...chosen];
  const work = async (workshop: MutantRunner): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const kill = await hunt(workshop, next, known[next.name]);
      kills.set(next, kill);
      say(kill);
      if (kill.trial !== undefined) cacheKill(next.name, kill.trial);
    }
  };
  await Promise.all(workshops.map(work));
  return chosen.flatMap((mutant) => kills.get(mutant) ?? []);
}

/** Runs the unchanged code on every seed that found a mutant. */
async function tryUnmutated(
  workshops: readonly MutantRunner[],
  kills: readonly Kill[],
): Promise<string[]> {
  const failures: string[] = [];
  const keyOf = ({ arena, seed, steps: count }: Trial): string => `${arena} ${seed} ${count}`;
  const found = kills.flatMap(({ trial }) => trial ?? []);
  const trials = [...new Map(found.map((trial) => [keyOf(trial), trial])).values()];
  const runs = trials.length;
  const work = async (workshop: MutantRunner): Promise<void> => {
    await workshop.plant([]);
    for (let trial = trials.shift(); trial !== undefined; trial = trials.shift()) {
      const result = await workshop.run(trial);
      if (result !== undefined && result.invariant === undefined) continue;
      const what = result === undefined ? "didn't end in time" : short(result.message);
      failures.push(`seed ${trial.seed}: ${result?.invariant ?? ""} ${what}`);
    }
  };
  await Promise.all(workshops.map(work));
  process.stdout.write(`unchanged code: ${runs} runs, ${failures.length} failed\n`);
  for (const failure of failures) process.stdout.write(`  ${failure}\n`);
  return failures;
}

async function main(): Promise<number> {
  if (options.help) {
    process.stdout.write(help);
    return 0;
  }
  const workshops = Array.from({ length: Number(options.jobs) }, () => new MutantRunner());
  const close = (): void => {
    for (const workshop of workshops) workshop.close();
  };
  process.once("exit", close);
  process.once("SIGINT", () => process.exit(130));
  process.once("SIGTERM", () => process.exit(143));
  const kills = await huntAll(workshops);
  const survivors = kills.filter(({ trial }) => trial === undefined);
  const failures = await tryUnmutated(workshops, kills);
  close();
  const killed = kills.length - survivors.length;
  process.stdout.write(`\n${killed} of ${kills.length} mutants killed\n`);
  for (const { mutant } of survivors) process.stdout.write(`survives: ${mutant.name}\n`);
  return survivors.length + failures.length === 0 ? 0 : 1;
}

process.exitCode = await main();
