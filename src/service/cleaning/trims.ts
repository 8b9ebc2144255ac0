/**
 * Trims on request, on the leader: `trim()` and Kafka's DeleteRecords. Both propose the same entry
 * as retention does, and trimmed-space.ts frees what that leaves on disk.
 *
 * Invariant: a request with a ticket never deletes a record that was appended after the ticket was
 * taken, however late it arrives.
 * Tested in `test/unit/service/cleaning/trim.test.ts`: "a late or repeated trim spares the records
 * that follow its ticket".
 */
import { isTrimPoint, trimForms } from "../../common/api/cleaning/trim.ts";
import type { Trim } from "../../common/api/cleaning/trim.ts";
import type { In } from "../../common/api/operations.ts";
import { parseTimestamp } from "../../common/api/time-text.ts";
import { unixTimeOf } from "../../common/api/unix-time.ts";
import { invalid, ProglogError } from "../../common/errors.ts";
import { formatVersionNext } from "../../common/formats.ts";
import { unknownLog } from "../../replica/refusals.ts";
import type { Replica } from "../../replica/replica.ts";
import type { Holder } from "../../state-machine/cleaning/trims.ts";
import { committerOf } from "../kafka/group-names.ts";
import { noLeaderError } from "../leader.ts";
import type { ReplicatedLogs } from "../logs/replicated-logs.ts";
import { offsetAtPastTime } from "../records/past-time.ts";

export interface TrimsParts {
  readonly replica: Replica;
  readonly logs: Pick<ReplicatedLogs, "findAsLeader" | "records">;
}

/** A refusal names this many holders, and counts the others. */
const namedMax = 5;

/**
 * @param notedEnd The log's end as the request's ticket has it; Infinity if it doesn't.
 * @throws ProglogError `unsafe-change` if the records are needed, or a member is too old;
 *   `invalid-request`, `offset-out-of-range`, `unknown-log`, and the errors of any change.
 */
export async function trimLog(
  { replica, logs }: TrimsParts,
  request: In<"trimLog">,
  notedEnd: number,
): Promise<Trim> {
  const { before, ticket, force = false } = request;
  if (!isTrimPoint(before)) throw invalid(`before must be ${trimForms}.`);
  const { term } = replica;
  const { id: log, endOffset: ownEnd } = await logs.findAsLeader(request);
  if (ticket !== undefined && notedEnd === Infinity)
    throw invalid("The ticket wasn't taken for this log. Take one with the log's name.");
  const endOffset = Math.min(ownEnd, notedEnd);
  const timeMs = typeof before === "string" ? parseTimestamp(before) : undefined;
  let offset = typeof before === "number" ? checkWithin(before, endOffset) : endOffset;
  if (timeMs !== undefined) {
    const future = (time: string): string =>
      `A log can't be trimmed to ${time}, a future time. To delete all records, use "latest".`;
    const terms = { nowMs: replica.nowMs(), future };
    offset = Math.min(endOffset, await offsetAtPastTime(logs.records(log), timeMs, terms));
  }
  await replica.formats.ensure(formatVersionNext);
  // The ticket, and the order that it gives, end with the term.
  if (replica.term !== term) throw noLeaderError(replica);
  return trimTo(replica, log, { offset, force });
}

/** @returns The offset. @throws ProglogError `offset-out-of-range` */
export function checkWithin(offset: number, endOffset: number): number {
  if (Number.isSafeInteger(offset) && offset >= 0 && offset <= endOffset) return offset;
  const detail = `The offset must be from 0 to ${endOffset}, the end of the log.`;
  const timeMs = unixTimeOf(offset);
  const advice = timeMs ? ` For a time, write ${new Date(timeMs).toISOString()}.` : "";
  const terms = { fields: { endOffset }, outcome: "not_applied" } as const;
  throw new ProglogError("offset-out-of-range", detail + advice, terms);
}

/**
 * Deletes the records below an offset. Without `force`, the cluster must have format 13.
 *
 * @throws ProglogError `unsafe-change`, `unknown-log`, and the errors of any change.
 */
export async function trimTo(
  replica: Replica,
  log: number,
  { offset, force }: { readonly offset: number; readonly force: boolean },
): Promise<Trim> {
  if (!replica.logs.has(log)) throw deleted();
  const { startOffset } = replica.logs.boundsOf(log);
  if (offset <= startOffset) return { startOffset, trimmed: 0, skipped: 0 };
  const terms = force ? "force" : "unless-needed";
  const isOld = force && replica.state.format < formatVersionNext;
  const [answer] = await replica.trim([[log, offset]], isOld ? undefined : terms);
  if (answer === undefined) throw deleted();
  const { holders, ...trim } = answer;
  if (holders.length > 0) throw stillNeeded(holders, offset);
  return trim;
}

function deleted(): ProglogError {
  return unknownLog("The log was deleted.");
}

function stillNeeded(holders: readonly Holder[], below: number): ProglogError {
  const sorted = holders.toSorted((one, other) => one.offset - other.offset);
  const named = sorted.slice(0, namedMax).map(holderText);
  if (sorted.length > namedMax) named.push(`${sorted.length - namedMax} more need them too`);
  const remedies = [
    holders.some((one) => "queue" in one) && "let the jobs finish or drop them",
    holders.some((one) => "cursor" in one) && "let the consumers catch up",
  ].filter((remedy) => remedy !== false);
  const detail =
    `Nothing was trimmed, because records before offset ${below} are still needed: ` +
    `${named.join("; ")}. First ${remedies.join(", and ")}. ` +
    "To delete the records anyway, use force.";
  return new ProglogError("unsafe-change", detail, { retryable: false });
}

function holderText(holder: Holder): string {
  const at = `at offset ${holder.offset}`;
  if ("queue" in holder) {
    const job = holder.isDead ? "a dead job" : "an unfinished job";
    return `the queue ${JSON.stringify(holder.queue)} has ${job} ${at}`;
  }
  const group = committerOf(holder.cursor);
  const name = JSON.stringify(group ?? holder.cursor.name);
  return `the ${group === undefined ? "cursor" : "Kafka group"} ${name} is ${at}`;
}
