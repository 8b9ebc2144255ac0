/**
 * Decides whether an atomic append is a retry. Each log remembers only its own part, and the parts
 * are forgotten one by one (ADR-0066). The state machine and the leader share this rule.
 *
 * Invariant: an atomic append is new only if all of its parts are.
 */
import type { RememberedAppend, SequenceFault } from "../producers.ts";

/** Why an atomic append isn't new. `part` is the index of the part that revealed this. */
export type AtomicDuplicate =
  /** The whole append is a duplicate. `originals` has undefined for each part without records. */
  | { readonly type: "whole"; readonly originals: readonly (RememberedAppend | undefined)[] }
  /** Only some of its logs know the sequence. The others may have forgotten it. */
  | { readonly type: "partial"; readonly part: number }
  | { readonly type: "refused"; readonly part: number; readonly why: SequenceFault };

/** @returns undefined if the append is new. */
export function atomicDuplicateOf<Part extends { readonly count: number }>(
  parts: readonly Part[],
  faultOf: (part: Part) => SequenceFault | undefined,
): AtomicDuplicate | undefined {
  const faults = parts.map(faultOf);
  const originals = faults.map((one) => (one?.type === "duplicate" ? one.original : undefined));
  const known = originals.findIndex((original) => original !== undefined);
  if (known >= 0) {
    const isWhole = parts.every(({ count }, at) => count === 0 || originals[at] !== undefined);
    return isWhole ? { type: "whole", originals } : { type: "partial", part: known };
  }
  for (const [part, why] of faults.entries()) {
    if (why !== undefined) return { type: "refused", part, why };
  }
  return undefined;
}
