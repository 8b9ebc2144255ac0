/**
 * Runs a node or a gateway until it's stopped or fails.
 *
 * Invariants: only log events go to standard output. Whatever the reason for the stop, the process
 * ends within the shutdown timeout, plus a moment to write its last output. It exits with 0 only if
 * it was asked to stop.
 */
import { sleep } from "../../common/clock.ts";
import type { LogLevel, Logger, ProcessLogger } from "../../observability/logger.ts";
import { createLogger, readableFormat } from "../../observability/process-logger.ts";
import { exitCodes } from "../process-context.ts";
import type { ProcessContext } from "../process-context.ts";
import { messageOf } from "../usage.ts";
import {
  adaptGcToHeap,
  collectBuffers,
  compileEarly,
  configureGc,
  keepNextTickOptimized,
} from "./v8-tuning.ts";
import { escapeKeepingColor } from "../terminal-text.ts";
import { LogOutput } from "./log-output.ts";
import type { StopRequest } from "./stop-request.ts";

/** How long an exiting process waits for its last log lines to be written. */
const lastLinesMs = 1000;

/** A node or a gateway that can be started. */
export interface Service {
  readonly what: "node" | "gateway";
  readonly name: string;
  readonly logLevel: LogLevel;
  readonly memoryBytes: number;
  readonly shutdownTimeoutMs: number;
  /** Options that were ignored, in sentences for the operator. */
  readonly warnings: readonly string[];
  /** The signal aborts if the service is told to stop before it has started. */
  readonly start: (logger: Logger, signal: AbortSignal) => Promise<Started>;
}

/** A node or a gateway that has started. */
export interface Started {
  /** The fields of the log event that reports the start. */
  readonly fields: object;
  readonly close: () => Promise<void>;
  /** After `close`: what the service has left undone, if anything. */
  readonly closeFault?: () => string | undefined;
  /** Resolves with the reason if the service has to stop by itself. */
  readonly failed?: Promise<Error>;
}

/** Runs a service, and resolves with the exit code after everything has been closed. */
export async function runService(service: Service, context: ProcessContext): Promise<number> {
  const { what, name } = service;
  const hasColors = (context.env["NO_COLOR"] ?? "") === "";
  const format = context.isTerminal ? await readableFormat(hasColors) : undefined;
  const output = new LogOutput(context.logTarget, context.clock);
  const logger = createLogger({
    level: service.logLevel,
    clock: context.clock,
    format: format && ((line) => escapeKeepingColor(format(line))),
    fields: { [what]: name },
    destination: output,
  });
  output.onRoom = (lines) => {
    logger.warn({ lines }, "log-lines-dropped");
  };
  for (const warning of service.warnings) logger.warn({ warning }, "option-ignored");
  context.onUncaught((error) => {
    logger.fatal({ error }, `${what}-crashed`);
    output.flush();
    context.complain(`The ${what} crashed: ${messageOf(error)}`);
    context.exit(exitCodes.couldNotRun);
  });
  configureGc();
  compileEarly();
  keepNextTickOptimized();
  if (service.memoryBytes > 0) {
    adaptGcToHeap(service.memoryBytes, context.clock);
    collectBuffers(service.memoryBytes, context.clock);
  }
  const stop = context.listenForStop();
  const lifecycle = new Lifecycle(service, logger, context, stop);
  const code = await lifecycle.run();
  await Promise.race([output.idle(), sleep(context.clock, lastLinesMs)]);
  return code;
}

/** Runs a service until it has stopped, the user forces the end, or the shutdown takes too long. */
class Lifecycle {
  readonly #service: Service;
  readonly #logger: ProcessLogger;
  readonly #context: ProcessContext;
  readonly #stop: StopRequest;
  /** Resolves when the service has to end. The shutdown timeout starts then. */
  readonly #due = Promise.withResolvers<unknown>();

  constructor(service: Service, logger: ProcessLogger, context: ProcessContext, stop: StopRequest) {
    this.#service = service;
    this.#logger = logger;
    this.#context = context;
    this.#stop = stop;
    void stop.asked.then(this.#due.resolve);
  }

  async run(): Promise<number> {
    return Promise.race([this.#live(), this.#force(), this.#overrun()]);
  }

  async #live(): Promise<number> {
    const { what } = this.#service;
    const { complain } = this.#context;
    const stopping = new AbortController();
    void this.#stop.asked.then(() => {
      stopping.abort();
    });
    let started;
    try {
      started = await this.#service.start(this.#logger, stopping.signal);
    } catch (error) {
      if (stopping.signal.aborted) return exitCodes.asAsked;
      complain(messageOf(error));
      return exitCodes.couldNotRun;
    }
    this.#logger.info(started.fields, `${what}-started`);
    const ends: Promise<string | Error>[] = [this.#stop.asked];
    if (started.failed !== undefined) ends.push(started.failed);
    const end = await Promise.race(ends);
    this.#due.resolve(undefined);
    if (typeof end === "string") this.#logger.info({ reason: end }, `${what}-stopping`);
    else {
      this.#logger.fatal({ error: end }, `${what}-failed`);
      complain(`The ${what} had to stop: ${messageOf(end)}`);
    }
    await started.close();
    this.#logger.info({}, `${what}-stopped`);
    const fault = started.closeFault?.();
    if (fault !== undefined) complain(fault);
    return typeof end === "string" && fault === undefined
      ? exitCodes.asAsked
      : exitCodes.couldNotRun;
  }

  async #force(): Promise<number> {
    await this.#stop.forced;
    this.#logger.warn({}, "stop-forced");
    return exitCodes.couldNotRun;
  }

  async #overrun(): Promise<number> {
    await this.#due.promise;
    const { what, shutdownTimeoutMs } = this.#service;
    await sleep(this.#context.clock, shutdownTimeoutMs);
    this.#logger.error({ shutdownTimeoutMs }, "stop-timed-out");
    this.#context.complain(
      `The ${what} didn't stop within ${String(shutdownTimeoutMs)} ms (--shutdown-timeout-ms). ` +
        "No acknowledged record is lost.",
    );
    return exitCodes.couldNotRun;
  }
}
