/** A child process: runs the seeds that it receives, one at a time, and reports each result. */
import { failureText, replayCommand } from "./failure.ts";
import type { SeedRun } from "../families.ts";
import { runSeed } from "../run.ts";
import { resultOf } from "./summary.ts";
import type { SeedResult } from "./summary.ts";

const eventCount = 60;

/** Events and stacks take time, so only a failed run is repeated with them. */
async function attempt(run: SeedRun): Promise<SeedResult> {
  Error.stackTraceLimit = 0;
  const report = await runSeed({ ...run, keepEvents: 0 }).catch(() => undefined);
  if (report !== undefined && report.violation === undefined) return resultOf(report);
  Error.stackTraceLimit = 10;
  const again = await runSeed({ ...run, keepEvents: eventCount });
  const failure =
    again.violation === undefined
      ? `${replayCommand(run)} failed, but not when it was repeated: ${report?.violation?.message ?? ""}`
      : failureText(run, again, eventCount);
  return { ...resultOf(again), failure };
}

process.on("message", (run: SeedRun) => {
  const start = process.cpuUsage();
  attempt(run).then(
    (result) => {
      const { user, system } = process.cpuUsage(start);
      process.send?.({ ...result, processorMs: (user + system) / 1000 });
    },
    (error: unknown) => {
      process.stderr.write(`seed ${run.seed}: ${String((error as Error).stack)}\n`);
      process.exit(1);
    },
  );
});
