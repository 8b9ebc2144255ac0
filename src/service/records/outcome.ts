/**
 * What became of an append whose answer was lost: it was applied at an offset, or it never will be.
 *
 * While the outcome is undecided, a copy of the append may still be on its way. So before the
 * leader answers "never", it uses up the sequence with a void append, which has no records. An
 * append that arrives later with this sequence adds no records.
 *
 * If the cluster may have forgotten the producer, "never" could be wrong. In that case, the leader
 * first applies all entries that were in its log when it was asked. If the outcome is still
 * undecided then, the answer is "unknown". An outcome that follows from applied entries is final,
 * so any node may report it.
 */
import { ProglogError } from "../../common/errors.ts";
import type { Appended } from "../../replica/proposals.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ProducerSequence, SequenceOutcome } from "../../state-machine/producers.ts";
import type { AppendOutcome } from "../api.ts";

const noRecords = Buffer.alloc(0);

/** The outcome as far as this node knows it; undefined if the leader has to be asked. */
export function knownOutcome(
  replica: Replica,
  producer: ProducerSequence,
  log: number,
): AppendOutcome | undefined {
  return outcomeOf(replica.state.settlementOf(producer, log));
}

/**
 * Decides the outcome, on the leader.
 *
 * @throws ProglogError no-leader, cannot-confirm, overloaded, disk-full, unavailable.
 */
export async function decidedOutcome(
  replica: Replica,
  producer: ProducerSequence,
  { timeoutMs, log }: { readonly timeoutMs: number; readonly log: number },
): Promise<AppendOutcome> {
  // If many appends are unapplied, the append in question may be one of them. It could then be
  // applied and forgotten before the void append is applied. So everything that is already in the
  // log is applied first.
  if (replica.mayForgetUnapplied) {
    const waited = await proposeVoid(replica, { log }, timeoutMs);
    if (waited instanceof ProglogError) {
      throw waited.outcome === "unknown" ? undecidedError(waited) : waited;
    }
  }
  const known = knownOutcome(replica, producer, log);
  if (known !== undefined) return known;
  // A client with a random producer id never appends with the highest sequence. It asks for the
  // outcome of that sequence to fence all appends of the id (ADR-0070).
  const isUnused = producer.sequence === Number.MAX_SAFE_INTEGER && producer.id.startsWith("p/~");
  const isCertain = isUnused || replica.state.settlementOf(producer, log) !== "uncertain";
  if (isCertain && !isUnused && replica.mayForgetUnapplied) {
    throw new ProglogError("overloaded", "Too many appends are waiting to be committed. Retry.");
  }
  const result = await proposeVoid(replica, isCertain ? { producer, log } : { log }, timeoutMs);
  if (!(result instanceof ProglogError)) {
    if (!isCertain) return knownOutcome(replica, producer, log) ?? { type: "unknown" };
    return result.count === 0 ? { type: "never" } : { type: "applied", ...positionOf(result) };
  }
  // The producer may have used a later sequence in the meantime, which decides the outcome.
  const decided = knownOutcome(replica, producer, log);
  if (decided !== undefined) return decided;
  throw result.outcome === "unknown" ? undecidedError(result) : result;
}

/** Proposes a void append. Once it is applied, everything that came before it is applied, too. */
export async function proposeVoid(
  replica: Replica,
  target: { readonly producer?: ProducerSequence; readonly log: number },
  timeoutMs: number,
): Promise<Appended | ProglogError> {
  return new Promise((resolve) => {
    replica.propose({ records: noRecords, count: 0, ...target }, timeoutMs, resolve);
  });
}

/** The error if the void append wasn't committed in time. */
function undecidedError(cause: unknown): ProglogError {
  const detail = "The leader couldn't determine the outcome of the append in time. Ask again.";
  return new ProglogError("cannot-confirm", detail, { cause });
}

function outcomeOf(outcome: SequenceOutcome): AppendOutcome | undefined {
  switch (outcome) {
    case "open":
    case "uncertain":
      return undefined;
    case "never":
      return { type: "never" };
    case "forgotten":
      return { type: "unknown" };
    default:
      return { type: "applied", ...positionOf(outcome) };
  }
}

function positionOf({ offset, count, timestampMs }: Appended): Omit<Appended, "isDuplicate"> {
  return { offset, count, timestampMs };
}
