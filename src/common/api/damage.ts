/**
 * The operation that gives up the lost records of a log (docs/operate/damage.md). A record is lost
 * if no member and no object of its segment has a good copy.
 */

/** The end of errors and findings about records that may be lost. */
export const lossAdvice =
  "If a bucket has a backup, try proglog restore --local. " +
  "If no copy is left, run proglog logs accept-damage.";

export interface AcceptDamageRequest {
  readonly log: string;
  /** Only list the records that would be discarded. */
  readonly dryRun?: boolean | undefined;
  /** Count copies that can't be reached as lost, and the readable records of a damaged batch. */
  readonly force?: boolean | undefined;
  /** In a repeat: the `run` of the first answer. */
  readonly run?: string | undefined;
}

/** Adjacent offsets whose records can't be read. */
export interface LostRange {
  /** The first offset. */
  readonly from: number;
  /** The offset after the last one. */
  readonly to: number;
}

/** The results so far of a search for a log's lost records. */
export interface DamageReport {
  /** The id of this search. */
  readonly run: string;
  /** False while the search continues. */
  readonly isDone: boolean;
  /** From 0 to 1. */
  readonly progress: number;
  /** The first 10 000 ranges that were discarded, or would be without `dryRun`. */
  readonly lost: readonly LostRange[];
  /** The number of offsets in all such ranges. */
  readonly lostCount: number;
  /** The first 10 000 ranges that were kept, for a reason that `notes` gives. */
  readonly kept: readonly LostRange[];
  /** The number of damaged segments that can be repaired from other copies. */
  readonly repairedCount: number;
  /** Human-readable notes on which copies weren't read, and what to do next. */
  readonly notes: readonly string[];
  /** Why the search ended early, if it did. */
  readonly error?: string | undefined;
}
