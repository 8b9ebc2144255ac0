/**
 * Runs the program of `queues work` for a job, and turns its exit status into the job's outcome.
 *
 * Invariants: the program's environment has none of the worker's credentials. A job doesn't lose an
 * attempt if the program can't be started. No job is done before its output is written.
 */
import { GiveUp, RetryAfter } from "../../../../client/core/queues/job.ts";
import { onAbort } from "../../../../common/abort.ts";
import type { Session } from "../../command.ts";
import { lostInterpreter, refuseMissing } from "./executable.ts";
import { ErrorText, keep, passBytes, passLines, resultBytesMax } from "./job-output.ts";
import { ProcessGroup } from "./process-group.ts";
import { processTable } from "./process-table.ts";
import type { SharedOutputs } from "./shared-output.ts";

/** How long the last output of a stopped program may wait for its reader. */
const lastOutputMs = 1000;
const cutOutput =
  "The output may be incomplete, because a child of the program kept standard output open. " +
  "Wait for that child, or redirect its output.";

interface Job {
  readonly offset: number;
  readonly attempt: number;
  readonly key?: string | undefined;
  readonly value: Uint8Array;
  readonly signal: AbortSignal;
}

interface ProgramParts {
  readonly words: readonly string[];
  readonly hasResults: boolean;
  readonly isConcurrent: boolean;
  readonly session: Session;
  readonly outlets: SharedOutputs;
  readonly warn: (line: string) => void;
  /** Must close the worker, or it would get the same job again at once. */
  readonly onUnstartable: (error: Error) => void;
}

export class Program {
  readonly #parts: ProgramParts;
  readonly #env: NodeJS.ProcessEnv;
  readonly #running = new Set<ProcessGroup>();
  /** A second signal ends the worker's process at once. */
  readonly #killAll = (): void => {
    const table = processTable();
    for (const group of this.#running) group.signal("SIGKILL", table);
  };

  /** @throws UsageError if there is no such program. */
  constructor(parts: ProgramParts) {
    this.#parts = parts;
    this.#env = withoutSecrets(parts.session);
    refuseMissing(parts.words[0] ?? "", this.#env);
    process.on("exit", this.#killAll);
  }

  /** @returns The job's result. @throws what fails the attempt. */
  async run(job: Job): Promise<Buffer | undefined> {
    const { words, hasResults, warn } = this.#parts;
    const errors = new ErrorText();
    const { failure, isWhole, result } = await this.#collectOutput(
      await this.#start(job),
      errors,
      job,
    );
    if (hasResults && result === undefined)
      throw new GiveUp(`The output is too large for a result: over ${resultBytesMax} bytes.`);
    job.signal.throwIfAborted();
    if (failure !== undefined) {
      // A script with `#!/usr/bin/env NAME` starts even if NAME is gone, and exits with 127.
      const lost = failure === "exit code 127" && lostInterpreter(words[0] ?? "", this.#env);
      if (typeof lost === "string")
        this.#giveBack(`its interpreter ${JSON.stringify(lost)} isn't found`);
      // The worker's stack says nothing about the program.
      throw Object.assign(new Error(errors.messageAfter(failure)), { code: failure, stack: "" });
    }
    if (!isWhole && hasResults)
      throw Object.assign(new Error(`exit code 0: ${cutOutput}`), { stack: "" });
    if (!isWhole) warn(`Job ${job.offset}: ${cutOutput}`);
    return result;
  }

  /** Resolves when the processes are gone, and their output is kept or written. */
  async #collectOutput(group: ProcessGroup, errors: ErrorText, { signal }: Job) {
    const { session, outlets, hasResults, isConcurrent } = this.#parts;
    const pass = isConcurrent ? passLines : passBytes;
    const late = new AbortController();
    const stop = (): void => {
      void group.stop();
      session.clock.setTimer(lastOutputMs, () => late.abort(signal.reason));
    };
    const forget = onAbort(signal, stop);
    if (signal.aborted) stop();
    const readOutput = async (): Promise<Buffer | undefined> => {
      const chunks = group.stdout.chunks();
      if (!hasResults) return pass(chunks, outlets.stdout, late.signal).then(() => undefined);
      return (await keep(chunks)) ?? group.stop().then(() => undefined);
    };
    const passing = pass(errors.read(group.stderr.chunks()), outlets.stderr, late.signal);
    const steps = [group.ended, readOutput(), passing] as const;
    await Promise.allSettled(steps);
    forget();
    this.#running.delete(group);
    const [ending, result] = await Promise.all(steps);
    return { ...ending, result };
  }

  /** Stops what still runs. */
  async close(): Promise<void> {
    await Promise.all([...this.#running].map(async (group) => group.stop()));
    process.off("exit", this.#killAll);
  }

  async #start({ offset, attempt, key = "", value }: Job): Promise<ProcessGroup> {
    const { words, session } = this.#parts;
    // With a part of the key, the program could act on something else.
    if (key.includes("\0")) throw new GiveUp("PROGLOG_JOB_KEY can't hold a key with a NUL byte.");
    const env = {
      ...this.#env,
      PROGLOG_JOB_OFFSET: `${offset}`,
      PROGLOG_JOB_KEY: key,
      PROGLOG_JOB_ATTEMPT: `${attempt}`,
    };
    try {
      const group = new ProcessGroup(words, value, env, session.clock);
      if (group.child.pid === undefined) await group.ended;
      this.#running.add(group);
      return group;
    } catch (cause) {
      const { code = "unknown error" } = cause as NodeJS.ErrnoException;
      // A huge key is the job's fault, and would otherwise end every worker.
      if (code !== "E2BIG") this.#giveBack(code);
      throw cause;
    }
  }

  /** Ends the worker, and postpones the job. An interruption would cost a job its only attempt. */
  #giveBack(fault: string): never {
    const { words, onUnstartable } = this.#parts;
    onUnstartable(new Error(`Can't start ${JSON.stringify(words[0])}: ${fault}.`));
    throw new RetryAfter(0);
  }
}

/**
 * `--token "$SECRET"` leaves the token in a variable of any name, and `sudo` and `npm` copy the
 * whole command line into one.
 */
function withoutSecrets({ context, secrets: { token, tlsKey } }: Session): NodeJS.ProcessEnv {
  // A short text could be part of any value by chance.
  const hasToken = (value: string): boolean =>
    token === value || (typeof token === "string" && token.length >= 16 && value.includes(token));
  const isSecret = (name: string, value = ""): boolean =>
    /^PROGLOG_(?:TOKEN|TLS_KEY|TLS_CERT)$/i.test(name) || hasToken(value) || value === tlsKey;
  return Object.fromEntries(Object.entries(context.env).filter((entry) => !isSecret(...entry)));
}
