/**
 * Compares the order of the log with the order in time, in one pass.
 *
 * An acknowledgement, a record that was read or an end that was read proves how far the log reached
 * at that moment. Operations that begin later must not contradict it: an append must be at or after
 * that end, and a linearizable miss must not return a lower one. docs/internals/checker.md explains
 * why these checks are enough. They take two sorts and one pass.
 */
import type { AppendAttempt, History, ReadOperation } from "./history.ts";
import { nameOf, nameOfRead } from "./violations.ts";
import type { Violations } from "./violations.ts";
import type { LogicalWrite } from "./writes.ts";

/** Proof that the log had reached `endOffset`, exclusive, at a time. */
interface Proof {
  readonly at: number;
  readonly endOffset: number;
  readonly by: { readonly append: AppendAttempt } | { readonly read: ReadOperation };
}

/** An operation that began at a time. An earlier proof of more than `endOffset` contradicts it. */
interface Claim {
  readonly at: number;
  readonly endOffset: number;
  readonly by: { readonly write: LogicalWrite } | { readonly read: ReadOperation };
}

/** @param places Offset of the first value of each write that is in the log. */
export function checkOrder(
  history: History,
  places: ReadonlyMap<LogicalWrite, number>,
  violations: Violations,
): void {
  const proofs = proofsOf(history).sort((a, b) => a.at - b.at);
  const claims = claimsOf(history, places).sort((a, b) => a.at - b.at);
  let next = 0;
  let best: Proof | undefined;
  for (const claim of claims) {
    for (; next < proofs.length; next += 1) {
      const proof = proofs[next];
      if (proof === undefined || proof.at >= claim.at) break;
      if (best === undefined || proof.endOffset > best.endOffset) best = proof;
    }
    if (best !== undefined && best.endOffset > claim.endOffset) report(claim, best, violations);
  }
}

function proofsOf({ appends, reads }: History): Proof[] {
  const proofs: Proof[] = [];
  for (const append of appends) {
    const { outcome, values, returnedAt } = append;
    if (outcome.type !== "ok") continue;
    proofs.push({ at: returnedAt, endOffset: outcome.offset + values.length, by: { append } });
  }
  for (const read of reads) {
    const { result, returnedAt } = read;
    // A local miss counts too, because a node never reports a record that isn't committed.
    const endOffset =
      result.type === "hit" ? result.offset + result.values.length : result.endOffset;
    proofs.push({ at: returnedAt, endOffset, by: { read } });
  }
  return proofs;
}

function claimsOf({ reads }: History, places: ReadonlyMap<LogicalWrite, number>): Claim[] {
  const claims: Claim[] = [];
  for (const [write, offset] of places) {
    // If all attempts of a write were rejected, that is a violation of another kind.
    if (write.invokedAt === Infinity) continue;
    claims.push({ at: write.invokedAt, endOffset: offset, by: { write } });
  }
  for (const read of reads) {
    if (read.result.type === "hit" || read.consistency === "local") continue;
    claims.push({ at: read.invokedAt, endOffset: read.result.endOffset, by: { read } });
  }
  return claims;
}

function report(claim: Claim, proof: Proof, violations: Violations): void {
  const known =
    "append" in proof.by
      ? `${nameOf(proof.by.append)} had been acknowledged up to offset ${proof.endOffset - 1}`
      : `${nameOfRead(proof.by.read)} had seen the log reach offset ${proof.endOffset - 1}`;
  if ("write" in claim.by) {
    const name = nameOf(claim.by.write.first);
    violations.add("real-time", `${known} before ${name} began, which is at ${claim.endOffset}`);
  } else {
    const name = nameOfRead(claim.by.read);
    violations.add("stale-read", `${name} saw the end at ${claim.endOffset} after ${known}`);
  }
}
