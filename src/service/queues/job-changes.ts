/**
 * Retries, drops and cancels the jobs that a call selects. The caller has validated the request,
 * and has found the queue on the leader (queues.ts).
 *
 * Invariant: when a cancellation in the state `any` returns, no selected job is unfinished, and
 * neither is a selected successor of such a job.
 * Tested in `test/unit/service/queues/cancelled-chains.test.ts`: "%s ends a chain, whenever its
 * step commits".
 */
import { isUtf8 } from "node:buffer";

import type * as api from "../../common/api/queues/queues.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { endOf, whenKnown } from "./job-calls.ts";
import type { Selection } from "./job-search.ts";
import { hasKey, selectJobs, selectsKeys } from "./job-search.ts";
import { inState } from "./job-states.ts";
import type { Step } from "./successors.ts";

/** One call's change, and how far it has come. */
interface Change {
  readonly dispatcher: Dispatcher;
  readonly action: api.ChangeJobsRequest["action"] | "erase";
  count: number;
}

/** @param to Jobs from here on stay, unless they are successors. @returns How many have changed. */
export async function changeJobs(
  dispatcher: Dispatcher,
  request: api.ChangeJobsRequest,
  to: number,
): Promise<number> {
  const { state, action, offsets } = request;
  const change = { dispatcher, action, count: 0 };
  const end = Math.min(to, endOf(dispatcher));
  // A worker whose lease isn't known yet wouldn't learn of the change until its next renewal.
  if (state !== "dead" && state !== "delayed") await whenKnown(dispatcher);
  try {
    await changeBelow(change, request, end);
    if (state === "any" && offsets === undefined) await followSuccessors(change, request, end);
  } catch (error) {
    throw change.count > 0 ? afterChange(error) : error;
  }
  return change.count;
}

/**
 * Ends the jobs of keys that are being erased, without waiting until their records are removed.
 *
 * @param keys The bytes of one key, or a prefix.
 * @returns True if one of them has added a record with such a key after the tombstone.
 */
export async function endErasedJobs(
  dispatcher: Dispatcher,
  keys: Buffer | { readonly keyPrefix: string },
  tombstone: number,
): Promise<boolean> {
  const change: Change = { dispatcher, action: "erase", count: 0 };
  const nameOf = (key: Buffer) => (isUtf8(key) ? { key: key.toString() } : { keyBytes: key });
  const selection = { state: "any", ...("keyPrefix" in keys ? keys : nameOf(keys)) } as const;
  await changeBelow(change, selection, tombstone);
  const successors = await followSuccessors(change, selection, tombstone);
  return (await withoutOtherKeys(dispatcher, selection, successors)).size > 0;
}

async function changeBelow(change: Change, selection: Selection, to: number): Promise<void> {
  const { dispatcher, action } = change;
  const { backlog, queue } = dispatcher;
  const { state } = selection;
  // Cancelling a dead job releases its key, so the jobs behind it must be cancelled first.
  const keepsDead = state === "any" && queue.settings.order === "strict";
  const dead: number[][] = [];
  const apply = async (offsets: readonly number[]): Promise<void> => {
    if (action === "erase") change.count += await backlog.cancel(offsets, "erased");
    else if (state !== "dead" && state !== "delayed") change.count += await backlog.cancel(offsets);
    else change.count += await backlog.changeParked(action, state === "dead", offsets);
  };
  for await (const selected of selectJobs(dispatcher, selection, { from: 0, to })) {
    const { now = [], later } = Object.groupBy(
      inState(dispatcher, selection, selected),
      (offset) => (keepsDead && queue.jobs.isDead(offset) ? "later" : "now"),
    );
    if (later !== undefined) dead.push(later);
    await apply(now);
  }
  // These are cancelled even if somebody has retried them meanwhile.
  for (const offsets of dead) await apply(offsets);
}

/**
 * Changes what the selected jobs have added since the call was made, and what those jobs have
 * added, until no step is left. A job that is cancelled can't add more.
 *
 * @param end Where the log ended when the call was made.
 * @returns The offsets of all these records.
 */
async function followSuccessors(
  change: Change,
  selection: Selection,
  end: number,
): Promise<Set<number>> {
  const { dispatcher } = change;
  const all = new Set<number>();
  for (let from = end; ;) {
    const steps = stepsSince(dispatcher, from);
    const jobs = new Set(steps.map(({ job }) => job));
    const selected = await withoutOtherKeys(dispatcher, selection, jobs);
    const offsets: number[] = [];
    for (const step of steps) {
      from = step.to;
      if (!selected.has(step.job) || (step.job >= end && !all.has(step.job))) continue;
      for (let offset = step.from; offset < step.to; offset += 1) {
        all.add(offset);
        offsets.push(offset);
      }
    }
    if (offsets.length === 0) return all;
    await changeBelow(change, { ...selection, offsets }, from);
  }
}

function stepsSince({ queue, parts }: Dispatcher, offset: number): Step[] {
  const steps = parts.successors.since(queue.log, offset);
  if (steps !== undefined) return steps;
  const detail = "Too many jobs have added others since the call was made. Repeat it.";
  throw new ProglogError("unavailable", detail);
}

/** Removes the offsets whose records aren't selected. An erased record may have had the key. */
async function withoutOtherKeys(
  { queue, parts }: Dispatcher,
  selection: Selection,
  offsets: Set<number>,
): Promise<Set<number>> {
  if (!selectsKeys(selection)) return offsets;
  const ascending = [...Float64Array.from(offsets).sort()];
  for await (const records of parts.reader.records(queue.log, ascending))
    for (const record of records) if (!hasKey(record, selection)) offsets.delete(record.offset);
  return offsets;
}

/** The error of a call that has already changed something. */
export function afterChange(cause: unknown): ProglogError {
  const detail = `The change was only partly applied. ${ProglogError.from(cause).message}`;
  return new ProglogError("outcome-unknown", detail, { cause });
}
