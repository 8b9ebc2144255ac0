/**
 * Writes the log of the process: the name of an event and its fields, as a line of JSON, or in a
 * readable form on a terminal.
 *
 * The log must never contain record data, so a buffer among the fields is replaced by its length.
 * Logging must never stop the node either. So the destination writes lines in the background, and
 * drops lines if too many are waiting to be written (cli/proglog-node/log-output.ts).
 */
import { pino } from "pino";
import type { DestinationStream, Logger as PinoLogger } from "pino";

import type { Clock } from "../common/clock.ts";
import { isError } from "../common/realms.ts";
import type { LogLevel, ProcessLogger } from "./logger.ts";

/** Rewrites a line of JSON. */
export type LineFormat = (line: string) => string;

export interface LoggerOptions {
  readonly level: LogLevel;
  readonly clock: Clock;
  /** Turns each line of JSON into another form, such as that of `readableFormat`. */
  readonly format?: LineFormat | undefined;
  /** Fields to add to every line. */
  readonly fields?: object;
  /** Where lines go. */
  readonly destination: DestinationStream;
}

/** Creates the process's logger. */
export function createLogger(options: LoggerOptions): ProcessLogger {
  const { destination, format } = options;
  const logger = pino(
    {
      level: options.level,
      base: options.fields ?? {},
      timestamp: () => `,"time":"${new Date(options.clock.wallNow()).toISOString()}"`,
      formatters: { level: (label) => ({ level: label }), log: withoutBytes },
      serializers: { err: describeError, error: describeError },
    },
    format === undefined
      ? destination
      : {
          write: (line) => {
            destination.write(format(line));
          },
        },
  );
  return processLogger(logger);
}

function processLogger(logger: PinoLogger): ProcessLogger {
  // No level hides the audit trail.
  const trail = logger.child({}, { level: "info" });
  return {
    debug: (fields, event) => {
      logger.debug(fields, event);
    },
    info: (fields, event) => {
      (event.startsWith("audit") ? trail : logger).info(fields, event);
    },
    warn: (fields, event) => {
      logger.warn(fields, event);
    },
    error: (fields, event) => {
      logger.error(fields, event);
    },
    fatal: (fields, event) => {
      logger.fatal(fields, event);
    },
  };
}

/**
 * The format for people who read the log on a terminal. pino-pretty is loaded only here, because
 * most nodes don't need it.
 */
export async function readableFormat(colorize: boolean): Promise<LineFormat> {
  const { default: pretty } = await import("pino-pretty");
  return pretty.prettyFactory({
    colorize,
    ignore: "node,gateway",
    singleLine: true,
    translateTime: "SYS:HH:MM:ss.l",
  });
}

/** Replaces buffers by their length, because record data doesn't belong in a log. */
function withoutBytes(fields: object): Record<string, unknown> {
  const kept: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(fields)) {
    kept[name] = ArrayBuffer.isView(value) ? { bytes: value.byteLength } : (value as unknown);
  }
  return kept;
}

/** The fields of an error: what a person needs to find its cause. */
function describeError(error: unknown): unknown {
  if (!isError(error)) return error;
  const code = "code" in error ? { code: error.code } : {};
  const cause = error.cause === undefined ? {} : { cause: describeError(error.cause) };
  return { type: error.name, message: error.message, ...code, stack: error.stack, ...cause };
}
