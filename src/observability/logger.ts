/**
 * The interface through which the rest of the program logs events with their fields.
 *
 * process-logger.ts implements the interface. That file is separate because it imports pino, which
 * takes a while to load.
 */
import { callSafely, printFirstError } from "../common/callbacks.ts";

/** Log levels, from the most detailed to none. */
export const logLevels = ["trace", "debug", "info", "warn", "error", "fatal", "silent"] as const;

export type LogLevel = (typeof logLevels)[number];

/**
 * Logs events. `event` is a fixed name in kebab-case that docs/reference/log-events.md lists.
 * Values go into the fields.
 */
export interface Logger {
  debug(fields: object, event: string): void;
  info(fields: object, event: string): void;
  warn(fields: object, event: string): void;
  error(fields: object, event: string): void;
}

/** The logger of a whole process. */
export interface ProcessLogger extends Logger {
  /** Logs why the process ends. The caller must not exit until this line has been written. */
  fatal(fields: object, event: string): void;
}

/** A logger that writes nothing. */
export const silentLogger: Logger = {
  debug() {},
  info() {},
  warn() {},
  error() {},
};

/**
 * Wraps the logger of a program, so that its errors can't interrupt the node that logs. A broken
 * logger usually fails for every event, so only its first error is printed.
 */
export function guardedLogger(logger: Logger): Logger {
  const onFailure = printFirstError("a node's logger");
  const at = (level: keyof Logger) => (fields: object, event: string) =>
    callSafely(() => logger[level](fields, event), onFailure);
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}
