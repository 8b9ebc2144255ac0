/**
 * Passes a worker's errors to its `onError`, or prints them. An outage fails all running jobs in
 * the same way, so those errors get one line instead of a stack for each job.
 */
import { callSafely, printError } from "../../../common/callbacks.ts";
import type { Clock } from "../../../common/clock.ts";
import type { ProglogError } from "../../../common/errors.ts";
import { contextText, errorIn } from "../support/error-context.ts";
import type { Context } from "../support/error-context.ts";
import { hasCode } from "../support/errors.ts";
import type { AnyJob } from "../options/append-options.ts";

const outageCodes = [
  "unavailable",
  "outcome-unknown",
  "not-leader",
  "no-leader",
  "no-quorum",
  "cannot-confirm",
] as const;
/** How long a printed error of an outage stands for the later ones with its code. */
const quietMs = 10_000;

/** True if the error only says that the cluster doesn't work at the moment. */
export function isOutage(error: unknown): error is ProglogError {
  return outageCodes.some((code) => hasCode(error, code));
}

/** Returns the function that reports errors. With a job, the error may be the handler's own. */
export function errorReporter<Job extends AnyJob>(
  context: Context,
  clock: Pick<Clock, "now">,
  onError: ((error: unknown, job?: Job) => void) | undefined,
): (error: unknown, job?: Job) => void {
  const quietUntilMs = new Map<string, number>();
  const print = (where: string, thrown: unknown): void =>
    printError(`${where} (${contextText(context)})`, thrown);
  const printOfJob = (error: unknown, { attempt, offset }: Job): void => {
    const where = `attempt ${attempt} of job ${offset}`;
    if (!isOutage(error) && !hasCode(error, "lease-lost")) print(where, error);
    else if (clock.now() >= (quietUntilMs.get(error.code) ?? -Infinity)) {
      quietUntilMs.set(error.code, clock.now() + quietMs);
      const more = `More ${error.code} errors aren't printed for ${quietMs / 1000} s.`;
      print(where, `${error.message} ${more}`);
    }
  };
  return (cause, job) => {
    const error = job === undefined ? errorIn(cause, context) : cause;
    if (onError !== undefined) {
      callSafely(
        () => onError(error, job),
        (thrown) => print("a worker's onError", thrown),
      );
    } else if (job === undefined) print("a worker", error);
    else printOfJob(error, job);
  };
}
