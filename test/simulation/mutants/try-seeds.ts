/**
 * A process with a planted bug. It runs the seeds that it receives, one at a time, and
 * reports each result. If a run throws, that counts as a find too, because the code under test has
 * failed.
 */
import { Simulation as CoreSimulation } from "../../unit/raft/simulation.ts";
import { runSeed } from "../run.ts";
import { RaftLogSchedule } from "../../unit/storage/raft-log/raft-log-schedule.ts";
import type { Trial, TrialResult } from "./mutant-runner.ts";

/**
 * Runs a random schedule of cores alone. An error of its checker starts with the name of the
 * invariant.
 */
function attemptCores({ seed, steps }: Trial): TrialResult {
  let done = 0;
  try {
    const simulation = new CoreSimulation(seed);
    for (; done < steps; done += 1) simulation.run(1);
    simulation.settle();
    return { steps };
  } catch (error) {
    const { message } = error as Error;
    const invariant = /^(I\d+) /.exec(message)?.[1];
    const isUnsettled = message.startsWith("no agreement");
    return { steps: done, invariant: invariant ?? (isUnsettled ? "rest" : "assertion"), message };
  }
}

/**
 * Runs a Raft log through several restarts. An error starts with the name of the rule or invariant.
 */
async function attemptRaftLog({ seed, steps }: Trial): Promise<TrialResult> {
  const schedule = new RaftLogSchedule(seed);
  try {
    await schedule.run(steps);
    return { steps };
  } catch (error) {
    const { message } = error as Error;
    const invariant = /^([IR]-?\w+):/.exec(message)?.[1] ?? "assertion";
    return { steps: schedule.lives, invariant, message };
  }
}

async function attempt(trial: Trial): Promise<TrialResult> {
  if (trial.arena === "cores") return attemptCores(trial);
  if (trial.arena === "raft-log") return attemptRaftLog(trial);
  const { arena: family, seed, steps } = trial;
  try {
    const report = await runSeed({ family, seed, steps, keepEvents: 0 });
    const { invariant, message } = report.violation ?? {};
    return { steps: report.steps, invariant, message };
  } catch (error) {
    return { steps: 0, invariant: "crash", message: String((error as Error).stack) };
  }
}

// Stacks take time, and only the first line of a failure is shown.
Error.stackTraceLimit = 0;

process.on("message", (trial: Trial) => {
  void attempt(trial).then((result) => process.send?.(result));
});
