/**
 * Turns any error into one line for people: the cause, the error code and what to do.
 *
 * The line never has a stack trace.
 */
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import { networkAdvice } from "../../common/permission-model.ts";
import { messageOf } from "../usage.ts";

const noMajority =
  "A majority of the voters must be running and connected; see proglog status --explain.";

/** What to do about an error, for codes whose message doesn't say it. */
const remedies: Readonly<Partial<Record<ErrorCode, string>>> = {
  unavailable:
    networkAdvice() ??
    "Check that a node is running there, and give its gRPC address with --server.",
  "no-leader": noMajority,
  "no-quorum": noMajority,
  "cannot-confirm": "Without a leader, consume --local prints what one node has.",
  "outcome-unknown": "Check whether it was applied before you try again.",
  "unknown-member": "Run proglog members to see them.",
  "unknown-log": "Run proglog logs to see them.",
  "unknown-cursor": "Run proglog cursors to see them.",
  "unknown-queue": "Run proglog queues to see them, and name the log with --log.",
  "unknown-schedule": "Run proglog schedules to see them, and name the log with --log.",
  "keys-not-kept": "Run proglog logs set NAME --keys.",
  "cursor-taken": "consume --cursor --follow waits for the cursor, and --shared joins a group.",
  "disk-full": "To keep fewer records, run proglog logs set NAME --retention-bytes SIZE --force.",
  overloaded: "Try again later, or send less at once.",
};

/** Returns the line for an error. @param own Remedies that replace the usual ones. */
export function errorLineOf(error: unknown, own: typeof remedies = {}): string {
  const message = messageOf(error).replace(/\.*$/, "");
  if (!(error instanceof ProglogError)) return `${message}.`;
  // At a limit of the cluster, waiting doesn't help, and the message says what does.
  const isLasting = error.code === "overloaded" && !error.retryable;
  const remedy = isLasting ? undefined : (own[error.code] ?? remedies[error.code]);
  return `${message} (${error.code}).${remedy === undefined ? "" : ` ${remedy}`}`;
}
