/**
 * A planted bug: an edit of the production code that breaks one rule.
 *
 * `find` must occur exactly once in its file, so that an edit never lands in the wrong place.
 * mutants.test.ts checks this.
 */
import type { FamilyName } from "../families.ts";
import type { Plan } from "../plan.ts";

/** A place in the code, and its replacement. */
export interface Edit {
  /** Path from the root of the project. */
  readonly file: string;
  /** The exact text, which must occur once. */
  readonly find: string;
  readonly replace: string;
}

export interface Mutant extends Edit {
  /** Unique, in kebab case. */
  readonly name: string;
  /** The rule that the bug breaks, such as R-E1. */
  readonly rule: string;
  /** The effect on a cluster. */
  readonly why: string;
  /** The runs that have the bug's feature. The default is `core`. */
  readonly family?: FamilyName;
  /** For a rare bug: the seeds that are worth a run, by the faults and limits that they plan. */
  readonly needs?: (plan: Plan) => boolean;
  /**
   * For a bug that only `npm run sim:core` finds: a run that shows it. `npm run test:mutants` leaves
   * such a bug to test/unit/raft/unfair/unfair.test.ts.
   */
  readonly unfairPlan?: string;
  /** More edits, if one alone would have no effect or would trip an assertion. */
  readonly also?: readonly Edit[];
  /**
   * Other limits, just as correct as the released ones, under which the bug shows sooner. With
   * these limits, the unchanged code must pass the seed that found the bug.
   */
  readonly tuning?: readonly Edit[];
}

/** Returns all edits of a mutant, including its tuning. */
export function editsOf(mutant: Mutant): readonly Edit[] {
  return [mutant, ...(mutant.also ?? []), ...(mutant.tuning ?? [])];
}

/** Returns a file's text with the edits that belong to that file. */
export function withEdits(path: string, text: string, edits: readonly Edit[]): string {
  return edits.filter(({ file }) => file === path).reduce(edited, text);
}

function edited(text: string, { file, find, replace }: Edit): string {
  const parts = text.split(find);
  if (parts.length === 2) return parts.join(replace);
  throw new Error(`${file} has this text ${parts.length - 1} times instead of once:\n${find}`);
}
