/** Runs many seeds in child processes, each process one seed at a time. */
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";

import { Bundle } from "./bundle.js";
import { replayCommand } from "./failure.js";
import type { SeedRun } from "./failure.js";
import type { SeedResult } from "./summary.js";
import { Summary, unfinished } from "./summary.js";

const program = join(import.meta.dirname, "child.ts");

/** A run that takes longer than this is stuck in a loop. Most take less than a second. */
const runMsMax = 300_000;

/** Does all runs. Calls `onResult` after each one. */
export async function runMany(
  runs: readonly SeedRun[],
  { jobs, ...options }: { readonly jobs: number; readonly env?: NodeJS.ProcessEnv },
  onResult: (result: SeedResult) => void = () => undefined,
): Promise<Summary> {
  const summary = new Summary();
  const waiting = [...runs];
  const bundle = new Bundle();
  const work = async (): Promise<void> => {
    let child: ChildProcess | undefined;
    try {
      for (let run = waiting.shift(); run !== undefined; run = waiting.shift()) {
        child ??= bundle.start(options);
        const result = await answerOf(child, run);
        // The process spins, so it must be killed. The next run gets another one.
        if (result === undefined) child = void child.kill("SIGKILL");
        const counted = result ?? unfinished(run.seed, stuck(run));
        summary.add(counted);
        onResult(counted);
      }
    } finally {
      child?.kill();
    }
  };
  try {
    await bundle.build(program);
    await Promise.all(Array.from({ length: Math.min(jobs, runs.length) }, work));
  } finally {
    bundle.remove();
  }
  return summary;
}

function stuck(run: SeedRun): string {
  const seconds = String(runMsMax / 1000);
  return `seed ${run.seed} didn't end within ${seconds} s; repeat it with ${replayCommand(run)}`;
}

/** Returns the result, or undefined if the run doesn't end. */
async function answerOf(child: ChildProcess, run: SeedRun): Promise<SeedResult | undefined> {
  return new Promise((resolve, reject) => {
    const finish = (result: SeedResult | undefined): void => {
      clearTimeout(timer);
      child.removeListener("exit", ended);
      child.removeListener("message", finish);
      resolve(result);
    };
    const ended = (): void => {
      clearTimeout(timer);
      reject(new Error(`the process ended during a run; repeat it with ${replayCommand(run)}`));
    };
    const timer = setTimeout(finish, runMsMax, undefined);
    child.once("exit", ended);
    child.once("message", finish);
    child.send(run);
  });
}
