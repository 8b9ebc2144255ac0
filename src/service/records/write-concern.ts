/**
 * The write concern: how many disks must have an append before the append is answered.
 *
 * The write concern decides when the answer comes, never what is committed. A committed record is
 * always on a majority, and no append waits for the copies of another append. A number below a
 * majority counts as a majority, except 1: the leader then answers as soon as its own disk has the
 * append.
 */
import { ProglogError } from "../../common/errors.ts";
import { quorumCount } from "../../raft/index.ts";
import type { Appended } from "../../replica/proposals.ts";
import type { Replica } from "../../replica/replica.ts";
import type { CopyCount } from "../../replica/replication-waits.ts";
import type { AppendRequest } from "../api.ts";
import { knownOutcome } from "./outcome.ts";

/** Which copies to wait for: the leader's alone, as many as the commit needs, or more. */
type Copies = "leader" | "majority" | CopyCount;

/** The largest number that fits into a message between nodes. No cluster has this many members. */
const copiesMax = 2 ** 32 - 1;

/**
 * Runs those checks of a write concern that don't depend on the members. Every node that accepts an
 * append must run these checks, even if it only relays the append. The reason is that the message
 * to the leader can't carry an invalid number: 0 would mean a majority, and a number that doesn't
 * fit would end the stream.
 *
 * @throws ProglogError invalid-request, write-concern-unsatisfiable.
 */
export function checkConcern(request: AppendRequest): void {
  const { writeConcern, expectedOffset, cursor, job, ifUnchanged } = request;
  if (writeConcern === undefined || typeof writeConcern === "string") return;
  if (!Number.isSafeInteger(writeConcern)) {
    const detail = 'A write concern must be a number of members, "majority" or "all".';
    throw new ProglogError("invalid-request", detail);
  }
  if (writeConcern < 1) throw unsatisfiable("A write concern must be at least 1.");
  if (writeConcern > copiesMax)
    throw unsatisfiable("The write concern asks for more members than a cluster can have.");
  if (writeConcern !== 1) return;
  const condition =
    (expectedOffset !== undefined && "expectedOffset") ||
    (cursor !== undefined && "a cursor") ||
    (job !== undefined && "a job") ||
    (ifUnchanged !== undefined && "ifUnchanged");
  if (condition === false) return;
  const what = `A write concern of 1 can't be combined with ${condition}`;
  throw new ProglogError(
    "invalid-request",
    `${what}, because such an append is acknowledged before it's committed.`,
  );
}

/** True if the write concern exceeds the number of members in this node's configuration. */
export function exceedsMembers(replica: Replica, { writeConcern }: AppendRequest): boolean {
  if (typeof writeConcern !== "number") return false;
  const { voters, learners } = replica.status().configuration;
  return writeConcern > voters.length + learners.length;
}

/**
 * How many copies the leader has to wait for.
 *
 * @throws ProglogError write-concern-unsatisfiable, overloaded; write-concern-timeout if the append
 *   repeats one that is in the log, and the cluster now has fewer members than the requested
 *   copies.
 */
export function copiesOf(
  replica: Replica,
  { writeConcern = "majority", producer }: Pick<AppendRequest, "writeConcern" | "producer">,
  log: number,
): Copies {
  if (writeConcern === "majority") return "majority";
  const { voters, learners } = replica.status().configuration;
  const memberCount = voters.length + learners.length;
  const majority = quorumCount(voters.length);
  if (typeof writeConcern === "number") {
    if (writeConcern > memberCount) {
      const known = producer === undefined ? undefined : knownOutcome(replica, producer, log);
      if (known?.type === "applied") throw tooFewCopies(writeConcern, majority, known);
      const wanted = `${String(writeConcern)} copies were requested`;
      throw unsatisfiable(`${wanted}, but the cluster has ${String(memberCount)} members.`);
    }
    if (writeConcern === 1 && majority > 1) return "leader";
    if (writeConcern <= majority) return "majority";
  }
  if (replica.replicationWaits.isFull) {
    throw new ProglogError("overloaded", "Too many appends are waiting for replication. Retry.");
  }
  return writeConcern;
}

/**
 * Waits for the copies until the deadline (monotonic milliseconds), or until the signal aborts.
 *
 * @throws ProglogError write-concern-timeout: the append is committed all the same.
 */
export async function whenCopied(
  replica: Replica,
  copies: CopyCount,
  { deadline, signal }: { readonly deadline: number; readonly signal: AbortSignal | undefined },
  receipt: Appended,
): Promise<Appended> {
  // The append is committed, so a majority has it, even if this node no longer leads and can't
  // tell.
  const committedOn = quorumCount(replica.status().configuration.voters.length);
  return new Promise((resolve, reject) => {
    let giveUp = (): void => undefined;
    const leave = (): void => giveUp();
    const index = replica.appliedIndex;
    // Register the listener before calling `add`, because `add` may end the wait at once, which
    // removes the listener.
    signal?.addEventListener("abort", leave, { once: true });
    giveUp = replica.replicationWaits.add(index, copies, deadline, ({ isMet, acks }) => {
      signal?.removeEventListener("abort", leave);
      if (isMet) resolve(receipt);
      else reject(tooFewCopies(copies, Math.max(acks, committedOn), receipt, replica.isLeader));
    });
    if (signal?.aborted === true) leave();
  });
}

function tooFewCopies(
  copies: CopyCount,
  acks: number,
  receipt: Omit<Appended, "isDuplicate">,
  isLeader = true,
): ProglogError {
  const { offset, count, timestampMs } = receipt;
  const wanted = copies === "all" ? "all members" : `${String(copies)} members`;
  const why = isLeader
    ? `wasn't on the disks of ${wanted} in time`
    : `the leader changed before ${wanted} had confirmed it`;
  const known = `${acks} are known to have it.`;
  const detail = `The append is committed at offset ${offset}, but ${why}. ${known}`;
  const fields = { offset, count, timestampMs, acks };
  return new ProglogError("write-concern-timeout", detail, { fields });
}

function unsatisfiable(detail: string): ProglogError {
  return new ProglogError("write-concern-unsatisfiable", detail);
}
