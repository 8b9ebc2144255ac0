/**
 * The terms on which a new cluster inherits the state of a lost one, in a restore or a recovery.
 * Each table has its rule beside it, and restore/new-numbers.ts applies them all.
 */
import type { Checkpoint, Floors, NamedLogs } from "../storage/checkpoint/checkpoint.js";

/** A state that has all counters. */
export type Inherited = Checkpoint & { readonly named: NamedLogs; readonly floors: Floors };

/** Skips what the lost cluster may have given out after its state was saved. */
export interface Skip {
  /** For the numbers of rows. */
  readonly number: (counter: number) => number;
  /** For epochs and generations, which also rise if one state is restored twice. */
  readonly epoch: (counter: number) => number;
}

/** A table's rule. The new cluster keeps whatever no rule changes. */
export type Inherit = (saved: Inherited, skip: Skip) => Inherited;

/** The highest value of a field, or the floor if that is higher. */
export function highest<Field extends string>(
  rows: Iterable<Readonly<Record<Field, number>>>,
  field: Field,
  floor = 0,
): number {
  let found = floor;
  for (const row of rows) found = Math.max(found, row[field]);
  return found;
}
