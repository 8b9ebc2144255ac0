/** Runs many seeds in child processes, each process one seed at a time. */
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";

import { Bundle } from "./bundle.ts";
import { replayCommand } from "./failure.ts";
import type { SeedRun } from "../families.ts";
import type { Edit } from "../mutants/mutant.ts";
import type { SeedResult } from "./summary.ts";
import { Summary, unfinished } from "./summary.ts";

const program = join(import.meta.dirname, "child.ts");

/** A run that takes longer than this is stuck in a loop. Most take less than a second. */
const runMsMax = 300_000;
/**
 * A process is replaced after this many runs. Simulated nodes end amid their waits and connections,
 * and Node.js keeps those signals and HTTP parsers alive, with about 3 MB for each run.
 */
const runsPerProcess = 250;

export interface ManyOptions {
  /** The number of processes. */
  readonly jobs: number;
  readonly env?: NodeJS.ProcessEnv;
  /** The bugs to plant in the code that runs. */
  readonly edits?: readonly Edit[];
}

/** Does all runs. Calls `onResult` after each one. */
export async function runMany(
  runs: Iterable<SeedRun>,
  { jobs, edits, ...options }: ManyOptions,
  onResult: (result: SeedResult) => void = () => undefined,
): Promise<Summary> {
  const summary = new Summary();
  const waiting = runs[Symbol.iterator]();
  const bundle = new Bundle();
  const work = async (): Promise<void> => {
    let child: ChildProcess | undefined;
    let count = 0;
    try {
      for (let next = waiting.next(); next.done !== true; next = waiting.next()) {
        const run = next.value;
        child ??= bundle.start(options);
        const result = await answerOf(child, run);
        const isOver = typeof result === "string";
        count += 1;
        // The process may spin, so it must be killed. The next run gets another one.
        if (isOver || count % runsPerProcess === 0) child = void child.kill("SIGKILL");
        const counted = isOver
          ? unfinished(run, `${result}; repeat it with ${replayCommand(run)}`)
          : result;
        summary.add(counted);
        onResult(counted);
      }
    } finally {
      child?.kill();
    }
  };
  try {
    await bundle.build(program, edits);
    await Promise.all(Array.from({ length: jobs }, work));
  } finally {
    bundle.remove();
  }
  return summary;
}

/** Returns the result, or says why there is none. */
async function answerOf(child: ChildProcess, run: SeedRun): Promise<SeedResult | string> {
  return new Promise((resolve) => {
    const finish = (result: SeedResult | string): void => {
      clearTimeout(timer);
      child.removeListener("exit", ended);
      child.removeListener("message", finish);
      resolve(result);
    };
    const ended = (): void => finish("the process ended during a run");
    const timer = setTimeout(finish, runMsMax, `a run didn't end within ${runMsMax / 1000} s`);
    child.once("exit", ended);
    child.once("message", finish);
    child.send(run);
  });
}
