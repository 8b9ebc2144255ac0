/**
 * `proglog queues work`: a worker that runs a program for each job (ADR-0105).
 * The first signal closes it as `worker.close()` does, and it then ends with the exit code 0.
 */
import type { RunningWorker } from "../../../../client/core/queues/worker.ts";
import { onAbort } from "../../../../common/abort.ts";
import { queueRanges } from "../../../../common/api/queues/queues.ts";
import { sleep } from "../../../../common/clock.ts";
import { listedName } from "../../../../common/api/log-description.ts";
import { ProglogError } from "../../../../common/errors.ts";
import { isError } from "../../../../common/realms.ts";
import { UsageError } from "../../../../common/usage-error.ts";
import type { SplitArguments } from "../../../proglog-node/node-flags.ts";
import type { RunCommand, Session } from "../../command.ts";
import { errorLineOf } from "../../error-line.ts";
import { exitCodes } from "../../exit-codes.ts";
import { durationOf, integerOf, isOn, textFlag, textOf, textsOf } from "../../flags.ts";
import { Program } from "./program.ts";
import { sharedOutputsOf } from "./shared-output.ts";
import type { SharedOutputs } from "./shared-output.ts";

export const workFlags = {
  concurrency: { ...textFlag, describe: "work: jobs to run concurrently; default 1" },
  "job-timeout": { ...textFlag, describe: "work: timeout per attempt, such as 10m" },
  results: { ...textFlag, describe: "set, job, work: the log that stores results" },
  grace: { ...textFlag, describe: "work: graceful shutdown timeout; default 30s" },
  "until-drained": { boolean: true, describe: "work: exit when no job is waiting or active" },
} as const;

/** A timer can't wait much longer. */
const timeMsMax = 24 * 86_400_000;
/** How long the worker's last messages may wait for their reader. */
const lastWordsMs = 1000;

/** @throws UsageError */
export function planWork(name: string, split: SplitArguments): RunCommand {
  const plan = planOf(name, split);
  return async (session) => work(plan, session);
}

function planOf(name: string, split: SplitArguments) {
  const words = textsOf(split, "--");
  if (words.length === 0) throw new UsageError("queues work needs a program after --.");
  return {
    name,
    words,
    concurrency: integerOf(split, "concurrency", { min: 1, max: queueRanges.concurrency.maximum }),
    timeoutMs: durationOf(split, "job-timeout", { minimum: 1, maximum: timeMsMax }),
    graceMs: durationOf(split, "grace", { minimum: 0, maximum: timeMsMax }),
    results: textOf(split, "results"),
    endsWhenDrained: isOn(split, "until-drained"),
  };
}

async function work(plan: ReturnType<typeof planOf>, session: Session): Promise<number> {
  const { name, words, concurrency = 1, timeoutMs, graceMs, results } = plan;
  const { client, logName, stopping, context } = session;
  if (results === logName) throw new UsageError("--results can't be the log that holds the jobs.");
  const broken = new AbortController();
  const onBroken = (error: Error): void => broken.abort(error);
  const outlets = sharedOutputsOf(context, onBroken);
  let worker: RunningWorker | undefined;
  const warn = (line: string): void => {
    void pauseWhileBusy(outlets, worker, concurrency);
    void outlets.stderr.write(Buffer.from(`proglog: ${line}\n`));
  };
  const modes = { hasResults: results !== undefined, isConcurrent: concurrency > 1 };
  const unstartable = new AbortController();
  const onUnstartable = (error: Error): void => unstartable.abort(error);
  const program = new Program({ ...modes, words, session, outlets, warn, onUnstartable });
  const quit = (): void => void process.emit("SIGTERM", "SIGTERM");
  process.on("SIGQUIT", quit);
  try {
    const create = await isFirstQueue(name, session);
    stopping.throwIfAborted();
    const options = { create, ...(results !== undefined && { results: client.log(results) }) };
    const queue = client.log(logName).queue(name, options);
    let reported: unknown;
    worker = queue.work(async (job) => program.run(job), {
      concurrency,
      timeoutMs,
      onError: (error, job) => {
        const start = job ? `Attempt ${job.attempt} of job ${job.offset} failed: ` : "";
        if (job === undefined) reported = error;
        // The further lines repeat the program's standard error.
        const shown =
          isError(error) && error.stack === "" ? error.message.split("\n", 1)[0] : error;
        warn(start + errorLineOf(shown).replace("(timeoutMs)", "(--job-timeout)"));
      },
    });
    onAbort(broken.signal, () => void worker?.close({ graceMs: 0 }));
    onAbort(unstartable.signal, () => void worker?.close({ graceMs }));
    onAbort(stopping, () => {
      warn("Stopping after the running jobs. A second signal kills them.");
      void worker?.close({ graceMs });
    });
    if (plan.endsWhenDrained) void closeWhenDrained(worker, graceMs, onBroken);
    try {
      await worker.closed;
    } catch (error) {
      if (error === reported) return exitCodes.couldNot;
      throw error;
    }
    unstartable.signal.throwIfAborted();
    // The command line reports that failure itself.
    if (session.output.failure === undefined) broken.signal.throwIfAborted();
    return exitCodes.done;
  } finally {
    await program.close();
    await Promise.race([outlets.stderr.written(), sleep(session.clock, lastWordsMs)]);
    process.off("SIGQUIT", quit);
  }
}

async function closeWhenDrained(
  worker: RunningWorker,
  graceMs: number | undefined,
  onBroken: (error: Error) => void,
): Promise<void> {
  try {
    await worker.drained();
    await worker.close({ graceMs });
  } catch (error) {
    // If the worker has ended first, `closed` says why.
    if (error instanceof ProglogError) onBroken(error);
  }
}

/** Behind a stalled reader, one job after another would time out, and their errors pile up. */
async function pauseWhileBusy(
  { stdout, stderr }: SharedOutputs,
  worker: RunningWorker | undefined,
  concurrency: number,
): Promise<void> {
  if (!stdout.isBusy && !stderr.isBusy) return;
  worker?.set({ concurrency: 0 });
  await Promise.all([stdout.written(), stderr.written()]);
  worker?.set({ concurrency });
}

/**
 * True if the queue should be created. With a mistyped name or a forgotten `--log`, a new queue
 * would run old records as jobs.
 *
 * @throws ProglogError `unknown-queue` if it's missing, and another one may be meant.
 */
async function isFirstQueue(name: string, session: Session): Promise<boolean> {
  const { client, logName, timeoutMs, stopping: signal } = session;
  const queues = await client.allQueues({ timeoutMs, signal });
  if (queues.some((queue) => queue.log === listedName(logName) && queue.name === name))
    return false;
  const isMeant = (queue: { log: string; name: string }): boolean =>
    queue.log === listedName(logName) || (queue.name === name && logName === "default");
  if (!queues.some(isMeant)) return true;
  const what = `The log ${logName} has no queue ${JSON.stringify(name)}`;
  throw new ProglogError("unknown-queue", `${what}. To add it, use queues set.`);
}
