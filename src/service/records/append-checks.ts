/**
 * The checks that plain and atomic appends share. Some validate the request itself, and others
 * compare it with the leader's applied state.
 *
 * A "step" is a change that commits together with the append: it moves a cursor, or finishes a job.
 */
import type { Conditions } from "../../common/api/append-batching.ts";
import { invalid, ProglogError } from "../../common/errors.ts";
import { cursorError, jobError, unknownLog } from "../../replica/refusals.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CursorStep } from "../../state-machine/cursors/table.ts";
import type { ProducerSequence } from "../../state-machine/producers.ts";
import type { JobStep } from "../../state-machine/queues/table.ts";
import type { CursorMove } from "../api.ts";
import { checkConditions, keepsKeys, keysNotKept } from "../keys/guard.ts";
import { isOffset } from "./log-handle.ts";
import type { LogHandle, ReplicatedLogOptions, ReplicatedLogParts } from "./log-handle.ts";
import { proposeVoid } from "./outcome.ts";
import { storedFrom } from "../cursors/unread.ts";

/** Maximum timeout of an append. A waiting append uses memory even if its client has gone. */
const timeoutMsMax = 600_000;

interface AppendOptions extends Conditions {
  readonly timeoutMs?: number | undefined;
  readonly producer?: ProducerSequence | undefined;
}

/** How long an append may wait for its answer. */
export function timeoutOf({ timeoutMs }: AppendOptions, options: ReplicatedLogOptions): number {
  return Math.min(timeoutMs ?? options.requestTimeoutMs, timeoutMsMax);
}

/** @throws ProglogError `record-too-large` */
export function checkBytes(bytes: number, { appendBytesMax }: ReplicatedLogOptions): void {
  if (bytes <= appendBytesMax) return;
  const detail = `The append has ${bytes} bytes; the limit is ${appendBytesMax}.`;
  throw new ProglogError("record-too-large", detail, { fields: { bytesMax: appendBytesMax } });
}

/** @throws ProglogError `invalid-request` */
export function checkAppendOptions(request: AppendOptions): void {
  const { expectedOffset, timeoutMs, cursor, ifUnchanged } = request;
  if (expectedOffset !== undefined && !isOffset(expectedOffset)) {
    throw invalid("expectedOffset must be an integer from 0 to 2^53-1.");
  }
  if (timeoutMs !== undefined && !(timeoutMs > 0)) throw invalid("timeoutMs must be above 0.");
  if (cursor !== undefined) checkMove(cursor);
  if (ifUnchanged !== undefined) checkConditions(ifUnchanged);
  if (!isOffset(request.producer?.since ?? 0)) {
    throw invalid("since must be an integer from 0 to 2^53-1.");
  }
}

/** Refuses values that don't fit an entry and would crash the leader. @throws ProglogError */
function checkMove({ from, to, epoch = 0 }: CursorMove): void {
  const isEpoch = Number.isInteger(epoch) && epoch >= 0 && epoch < 2 ** 32;
  if (isOffset(from) && isOffset(to) && from <= to && isEpoch) return;
  throw invalid(
    `A cursor move needs valid offsets and a valid epoch, and "to" can't be less than "from".`,
  );
}

/** The error for an append to this log according to the applied state, which may be stale. */
export function logRefusalOf(
  replica: Replica,
  log: LogHandle,
  { ifUnchanged }: Pick<Conditions, "ifUnchanged">,
): ProglogError | undefined {
  if (log.isGone) return unknownLog("The log was deleted, or never existed.");
  if (ifUnchanged === undefined) return undefined;
  // Job events are appended without passing the `KeyGuard`, so an event could change a key between
  // the check and the append.
  if (replica.state.logTable.sourceOf(log.id) !== undefined)
    return invalid(
      "The log stores the events of queues, so appends to it can't have conditions on keys, such " +
        "as ifUnchanged.",
    );
  return keepsKeys(replica, log.id) ? undefined : keysNotKept();
}

/** Like `logRefusalOf`, for the job that the append finishes or the cursor that it moves. */
export function stepRefusalOf(
  parts: ReplicatedLogParts,
  conditions: Conditions,
): ProglogError | undefined {
  const job = jobStepOf(parts, conditions);
  if (job instanceof ProglogError) return job;
  const isUnknown =
    conditions.cursor !== undefined && cursorStepOf(parts, conditions) === undefined;
  return isUnknown ? cursorError({ row: undefined, fault: "unknown" }) : undefined;
}

/**
 * The step that finishes the append's job, or why it can't be finished; undefined without a job.
 */
export function jobStepOf(
  { jobs }: ReplicatedLogParts,
  { job }: Conditions,
): JobStep | ProglogError | undefined {
  return job && (jobs?.().stepOf(job) ?? jobError("unknown-queue"));
}

/**
 * Returns a read to run before `jobStepOf`, if one is needed. If an earlier leader leased the job,
 * its record must be read to build its event.
 */
export function jobReadOf(
  { jobs }: ReplicatedLogParts,
  { job }: Conditions,
): (() => Promise<void>) | undefined {
  return job && jobs?.().readFor(job);
}

/**
 * The step that moves the append's cursor; undefined if there is none, or this node doesn't know
 * the cursor.
 */
export function cursorStepOf(
  { replica }: ReplicatedLogParts,
  { cursor }: Conditions,
): CursorStep | undefined {
  if (cursor === undefined) return undefined;
  const { log, name, id, from, to, epoch = 0 } = cursor;
  const row = replica.state.cursors.find(replica.state.logTable.find(log) ?? -1, name);
  const isMatch = row !== undefined && (id ?? row.cursor) === row.cursor;
  if (!isMatch) return undefined;
  return { cursor: row.cursor, from: storedFrom(replica, row, from, epoch), to, epoch };
}

/**
 * Waits until the earlier appends to a log are applied.
 *
 * @throws ProglogError whose outcome is `not_applied`.
 */
export async function awaitEarlier(
  replica: Replica,
  { id }: LogHandle,
  timeoutMs: number,
): Promise<void> {
  const waited = await proposeVoid(replica, { log: id }, timeoutMs);
  if (!(waited instanceof ProglogError)) return;
  if (waited.outcome !== "unknown") throw waited;
  throw new ProglogError("unavailable", "The leader can't commit entries now. Retry.");
}
