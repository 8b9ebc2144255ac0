/**
 * Defines how a new cluster inherits the state of a lost one, in a restore or a recovery. Each
 * table's file exports an `Inherit` rule, and restore/advance-counters.ts applies them all.
 */
import type { Checkpoint, Floors, NamedLogs } from "../storage/checkpoint/checkpoint.ts";

/** A checkpoint in which the optional counters are all present. */
export type Inherited = Checkpoint & { readonly named: NamedLogs; readonly floors: Floors };

/**
 * Advances counters past any values that the lost cluster may have issued after its state was
 * saved.
 */
export interface AdvanceCounters {
  /** Advances a counter of row numbers. */
  readonly number: (counter: number) => number;
  /**
   * Advances an epoch or a generation. The result has a minimum that grows with the wall clock, so
   * restoring the same state again later gives a higher value.
   */
  readonly epoch: (counter: number) => number;
}

/** Adapts one table's state for the new cluster. State that no rule changes is kept as it is. */
export type Inherit = (saved: Inherited, skip: AdvanceCounters) => Inherited;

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
