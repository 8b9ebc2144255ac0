/**
 * Decides from the members' checksums who differs, in what, and who is outvoted. These are pure
 * functions.
 *
 * Invariant: members are outvoted only by a majority that agrees in everything, and that still
 * serves. So a comparison never stops a quorum.
 */
import type { NamedMember } from "../../common/api/cluster-status.ts";
import type { Checksums } from "../../common/api/comparison.ts";
import { hasQuorum } from "../../raft/index.ts";
import type { Configuration } from "../../raft/index.ts";
import type { MemberAnswer } from "./collect-checksums.ts";

export interface Difference {
  /** The entry after which the members were compared. */
  readonly index: number;
  /** What differs, such as `the table cursors` or `the log orders`. */
  readonly parts: readonly string[];
  /** The members of one side agree with each other. The largest side is the first. */
  readonly sides: readonly (readonly NamedMember[])[];
  /** With `outvoted`, all sides but the first stop serving. Otherwise, it says why nobody does. */
  readonly verdict: "outvoted" | "no-majority" | "mixed-releases";
  /** True if the others lack entries up to `index` that the last side has committed. */
  readonly hasLostEntries?: boolean;
}

export const lostEntriesAdvice =
  "Keep this node's data directory, which may have the only copy of acknowledged records. Follow " +
  "the steps in docs/operate/damage.md#the-cluster-has-lost-entries.";

/** Groups the members that agree, the largest group first. */
export function groupByAgreement(answers: readonly MemberAnswer[]): MemberAnswer[][] {
  const sides: MemberAnswer[][] = [];
  for (const answer of answers) {
    const agrees = ({ tables }: MemberAnswer): boolean =>
      differing([tables, answer.tables]).length === 0;
    const side = sides.find((others) => others.every(agrees));
    if (side === undefined) sides.push([answer]);
    else side.push(answer);
  }
  return sides.sort((one, other) => other.length - one.length);
}

/** The names whose checksums aren't the same everywhere. */
export function differing(all: readonly Checksums[]): string[] {
  const names = new Set(all.flatMap((checksums) => Object.keys(checksums)));
  return [...names].filter((name) => all.some((one) => one[name] !== all[0]?.[name]));
}

/**
 * True if a side has most of the voters, and most of all members. Learners alone could otherwise
 * stop all voters, and the only voter could stop its only learner.
 */
export function isMajority(
  side: readonly MemberAnswer[],
  { voters, learners }: Configuration,
): boolean {
  const counts = (id: string): boolean => side.some((one) => one.id === id && !one.isOutvoted);
  return hasQuorum(voters, counts) && hasQuorum([...voters, ...learners], counts);
}

/** True if a member's state differs from another's, and no majority says that it's right. */
export function isDisputed({ verdict, sides }: Difference, id: string): boolean {
  const unproven = verdict === "outvoted" ? sides.slice(1) : sides;
  return unproven.flat().some((member) => member.id === id);
}

export function outvotedIn({ verdict, sides }: Difference): NamedMember[] {
  return verdict === "outvoted" ? sides.slice(1).flat() : [];
}
