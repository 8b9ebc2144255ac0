/**
 * The exit codes of `proglog`, for scripts.
 *
 * A test checks that docs/reference/cli.md has the same table.
 */
import { UsageError } from "../../common/usage-error.ts";
import { ProglogError } from "../../common/errors.ts";

export const exitCodes = {
  done: 0,
  couldNot: 1,
  usage: 2,
  outcomeUnknown: 3,
  offsetDiffers: 4,
  interrupted: 130,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** What each code means, for the help. */
export const exitCodeMeanings: Readonly<Record<ExitCode, string>> = {
  [exitCodes.done]: "success",
  [exitCodes.couldNot]: "refused, or no node answered; the message has the error code",
  [exitCodes.usage]: "wrong usage; nothing was done",
  [exitCodes.outcomeUnknown]: "sent, but it isn't known whether it was applied",
  [exitCodes.offsetDiffers]: "the next offset wasn't --expected-offset",
  [exitCodes.interrupted]: "stopped by a signal before it was done",
};

/** Returns the exit code for an error that a command threw. */
export function exitCodeOf(error: unknown): ExitCode {
  if (error instanceof UsageError) return exitCodes.usage;
  if (!(error instanceof ProglogError)) return exitCodes.couldNot;
  if (error.code === "outcome-unknown" || error.outcome === "unknown") {
    return exitCodes.outcomeUnknown;
  }
  return error.code === "expected-offset-mismatch" ? exitCodes.offsetDiffers : exitCodes.couldNot;
}
