/**
 * The program of `queues work`: starts it for a job, and turns its end into the job's.
 *
 * Invariants: the program's environment has none of the worker's credentials. No job pays for a
 * program that can't be started.
 */
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";

import { GiveUp } from "../../../client/core/queues/job.js";
import { onAbort } from "../../../common/abort.js";
import { UsageError } from "../../../common/usage-error.js";
import type { Session } from "../command.js";
import { keepOutput, passErrors, passOutput, resultBytesMax } from "./job-output.js";
import { ProcessGroup } from "./process-group.js";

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
  readonly session: Session;
  /** Must close the worker, which aborts its jobs and gives them back. */
  readonly onUnstartable: (error: Error) => void;
}

export class Program {
  readonly #parts: ProgramParts;
  readonly #env: NodeJS.ProcessEnv;
  readonly #running = new Set<ProcessGroup>();
  /** A second signal ends the worker's process at once. */
  readonly #killAll = (): void => {
    for (const group of this.#running) group.signal("SIGKILL");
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
    const { session, hasResults } = this.#parts;
    const group = await this.#start(job);
    const { child } = group;
    const outputOf = hasResults ? keepOutput(group) : undefined;
    if (!hasResults) passOutput(group, session);
    const errorsOf = passErrors(group, session);
    const forget = onAbort(job.signal, () => void group.stop());
    if (job.signal.aborted) void group.stop();
    await group.ended.finally(() => {
      forget();
      this.#running.delete(group);
    });
    const result = outputOf?.();
    if (hasResults && result === undefined)
      throw new GiveUp(`The output is too large for a result: over ${resultBytesMax} bytes.`);
    if (child.exitCode === 0) return result;
    const code = child.signalCode ?? `exit code ${String(child.exitCode)}`;
    // The worker's stack says nothing about the program.
    throw Object.assign(new Error(errorsOf() || `The program ended with ${code}.`), {
      code,
      stack: "",
    });
  }

  /** Stops what still runs. */
  async close(): Promise<void> {
    await Promise.all([...this.#running].map(async (group) => group.stop()));
    process.off("exit", this.#killAll);
  }

  async #start({ offset, attempt, key = "", value, signal }: Job): Promise<ProcessGroup> {
    const { words, session, onUnstartable } = this.#parts;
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
      if (code === "E2BIG") throw cause;
      const aborted = new Promise<void>((done) => onAbort(signal, done));
      onUnstartable(new Error(`Can't start ${JSON.stringify(words[0])}: ${code}.`, { cause }));
      if (!signal.aborted) await aborted;
      throw cause;
    }
  }
}

/**
 * `--token "$SECRET"` leaves the token in a variable of any name, and `sudo` and `npm` copy the
 * whole command line into one.
 */
function withoutSecrets({ surroundings, secrets: { token, tlsKey } }: Session): NodeJS.ProcessEnv {
  // A short text could be part of any value by chance.
  const hasToken = (value: string): boolean =>
    token === value || (typeof token === "string" && token.length >= 16 && value.includes(token));
  const isSecret = (name: string, value = ""): boolean =>
    /^PROGLOG_(?:TOKEN|TLS_KEY|TLS_CERT)$/i.test(name) || hasToken(value) || value === tlsKey;
  return Object.fromEntries(
    Object.entries(surroundings.env).filter((entry) => !isSecret(...entry)),
  );
}

/** The first job may come at night, so a mistyped name is reported now. @throws UsageError */
function refuseMissing(file: string, { PATH = "/usr/bin:/bin" }: NodeJS.ProcessEnv): void {
  const folders = file.includes("/") ? [""] : PATH.split(delimiter);
  // Windows has its own rules for finding a program.
  if (process.platform === "win32" || folders.some((one) => canRun(resolve(one, file)))) return;
  const remedy = "For a line of shell, use -- sh -c 'LINE'.";
  throw new UsageError(
    `The program ${JSON.stringify(file)} isn't found, or isn't executable. ${remedy}`,
  );
}

function canRun(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
