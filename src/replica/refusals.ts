/**
 * The errors for appends and changes that weren't applied. A handover of leadership is the only
 * change that may still happen after its error (`transfer-unconfirmed`).
 */
import { otherFilterError } from "../common/api/cursors/filters.ts";
import { sharedConsumersMax } from "../common/api/cursors/shares.ts";
import { ProglogError } from "../common/errors.ts";
import type { Refusal } from "../raft/index.ts";
import type { CursorAnswer } from "../state-machine/cursors/table.ts";
import type { JobFault } from "../state-machine/queues/table.ts";

/** The error for a log that never existed or was deleted. */
export function unknownLog(detail: string): ProglogError {
  return new ProglogError("unknown-log", detail);
}

/** The error for an append that never reached a log. */
export function stopping(): ProglogError {
  return new ProglogError("unavailable", "The node is stopping. The record wasn't applied.");
}

/** The error for a cursor that can't be changed as requested. */
export function cursorError({ row, fault }: CursorAnswer): ProglogError {
  if (row === undefined && fault === "unknown") {
    return new ProglogError("unknown-cursor", "There is no such cursor, or its log was deleted.");
  }
  if (row !== undefined && fault === "other-filter") return otherFilterError(row);
  const { name = "", offset = 0, holder = "" } = row ?? {};
  if (fault === "taken" && row?.shares !== undefined) {
    const detail = "A consumer group shares the cursor now, and this caller has no share of it.";
    const fields = { holder: "A consumer group", offset };
    return new ProglogError("cursor-taken", detail, { fields });
  }
  if (fault === "full") {
    const detail = `The cursor has reached its limit of ${sharedConsumersMax} consumers.`;
    return new ProglogError("overloaded", detail, { retryable: false });
  }
  if (fault === "taken") {
    const detail =
      holder === ""
        ? "Nobody holds the cursor now. Claim it again, or change it without an epoch."
        : `${holder} holds the cursor now. To change it, pass the epoch of the latest claim.`;
    return new ProglogError("cursor-taken", detail, { fields: { holder, offset } });
  }
  if (fault === "beyond-end") {
    return new ProglogError("invalid-request", "A cursor can't be beyond the end of its log.");
  }
  const detail = `The cursor ${JSON.stringify(name)} is at offset ${String(offset)}.`;
  return new ProglogError("cursor-moved", detail, { fields: { offset } });
}

const jobFaults = {
  "unknown-queue": "There is no such queue, or its log was deleted.",
  "job-finished": "The job is done, dead, cancelled or skipped. Nothing was appended.",
  "lease-lost": "The job's lease has ended, and another worker may have the job.",
} as const satisfies Record<JobFault, string>;

/** The error for a queue or a job that can't be changed as requested. */
export function jobError(fault: JobFault): ProglogError {
  return new ProglogError(fault, jobFaults[fault]);
}

/** The error for a refusal by the core. Unless it's `transfer-unconfirmed`, nothing was applied. */
export function refusalError(reason: Refusal): ProglogError {
  switch (reason) {
    case "overloaded":
      return new ProglogError("overloaded", "Too many writes are waiting to be committed. Retry.");
    case "transferring":
      return new ProglogError("no-leader", "Leadership is being handed over. Retry.");
    case "not-leader":
    case "leadership-lost":
      return new ProglogError("no-leader", "This node is no longer the leader. Retry.");
    case "unknown-member":
      return new ProglogError("unknown-member", "There is no member with this id.");
    case "transfer-unconfirmed": {
      const detail = "The leadership transfer hasn't finished, but may still succeed.";
      return new ProglogError("outcome-unknown", `${detail} Check which node is the leader.`);
    }
    case "already-member":
      return new ProglogError("unsafe-change", "The node is already a member.", {
        retryable: false,
      });
    default: {
      const retryable = !finalRefusals.has(reason);
      return new ProglogError("unsafe-change", changeRefusals[reason], { retryable });
    }
  }
}

/**
 * Refusals of requests that are wrong in themselves, or that a later request has replaced. Such
 * requests aren't retryable.
 */
const finalRefusals = new Set<Refusal>([
  ...(["already-voter", "not-voter", "no-other-voter"] as const),
  ...(["no-voter-left", "is-leader", "superseded"] as const),
]);

const changeRefusals = {
  "address-taken": "Another member was recently active at this address. Retry.",
  "change-pending": "Another membership change isn't committed yet. Retry.",
  "no-commit-in-term": "The leader is new and hasn't committed anything yet. Retry.",
  "already-voter": "That member is already a voter.",
  "not-voter": "That member isn't a voter.",
  "no-other-voter": "There is no other voter to hand leadership over to.",
  "no-voter-left": "This change would leave the cluster without a voter.",
  "no-live-quorum":
    "This change would leave too few healthy voters for a quorum. See proglog status --explain.",
  lagging: "The learner hasn't caught up yet. Retry.",
  "is-leader": "That member is already the leader.",
  "transfer-aborted": "The member didn't take over in time. The leader stays the same.",
  superseded: "A later request to transfer leadership replaced this one.",
} as const satisfies Partial<Record<Refusal, string>>;

/** The answer of a node that has stopped serving (service/consistency-check). */
export function outvoted(): ProglogError {
  const what = "This node has stopped serving, because its state differs from that of most members";
  return new ProglogError(
    "unavailable",
    `${what}. Ask another node, and see proglog status --explain.`,
  );
}
