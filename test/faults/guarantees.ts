/** The guarantees that `npm run faults` checks, and which of them a checker's finding breaks. */
import type { ViolationKind } from "../simulation/history/violations.ts";

export const guarantees = {
  durability: "An acknowledged record is never lost.",
  order: "The log has one order, and reads are linearizable.",
  agreement: "An offset means the same record on every node.",
  outcomes: "An append is stored at most once, and never if it was rejected.",
  integrity: "Reads return only the bytes that were appended.",
  availability: "A healthy majority keeps accepting appends.",
  stability: "No node crashes, or breaks one of its own invariants.",
  quorum: "A node without a majority acknowledges nothing.",
  repair: "A node repairs a damaged file from the other nodes.",
} as const;

export type Guarantee = keyof typeof guarantees;

/** Every scenario checks these. The others need a certain fault. */
export const alwaysChecked: readonly Guarantee[] = [
  "durability",
  "order",
  "agreement",
  "outcomes",
  "integrity",
  "availability",
  "stability",
];

/** A broken guarantee, and the observation that proves it. */
export class Breach extends Error {
  readonly guarantee: Guarantee;

  constructor(guarantee: Guarantee, evidence: string) {
    super(evidence);
    this.guarantee = guarantee;
  }
}

const byHistory = {
  lost: "durability",
  gap: "order",
  "torn-batch": "order",
  condition: "order",
  "producer-order": "order",
  "real-time": "order",
  "stale-read": "order",
  divergence: "agreement",
  behind: "agreement",
  duplicate: "outcomes",
  "rejected-applied": "outcomes",
  "unequal-answers": "outcomes",
  stranger: "integrity",
  "wrong-read": "integrity",
  malformed: "stability",
} satisfies Record<ViolationKind, Guarantee>;

/** docs/internals/simulator.md explains these invariants. */
const bySimulator = {
  I1: "order",
  I2: "agreement",
  I3: "durability",
  I4: "agreement",
  I6: "agreement",
  I7: "durability",
  I10: "durability",
  "R-L1": "agreement",
  "R-D9": "repair",
  damage: "integrity",
  F4: "availability",
} satisfies Record<string, Guarantee>;

const byFinding: Readonly<Record<string, Guarantee>> = { ...byHistory, ...bySimulator };

/** @param finding A kind of violation in a history, or an invariant of the simulator. */
export function guaranteeOf(finding: string): Guarantee {
  return byFinding[finding] ?? "stability";
}
