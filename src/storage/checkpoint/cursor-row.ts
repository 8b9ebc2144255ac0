/**
 * A cursor as a checkpoint stores it. rows.ts has its codec.
 * Invariant: a row is never changed in place.
 */

/** A cursor (state-machine/cursors/table.ts). */
export interface CursorRow {
  /** Its number, which is never used again. */
  readonly cursor: number;
  readonly log: number;
  readonly name: string;
  /** The next offset to read. */
  readonly offset: number;
  /** Rises with each claim and release. */
  readonly epoch: number;
  /** Who has claimed the cursor; empty if nobody has. */
  readonly holder: string;
  /** Set while the newest claim has lapsed, so that its holder can still resume it (format 12). */
  readonly isLapsed?: true | undefined;
  /** The lease of the newest claim, if it has named one (format 3). */
  readonly leaseMs?: number | undefined;
  /** When the cursor was last moved. */
  readonly movedMs: number;
  /**
   * What a consumer group gets if it asks for its offset (format 3). The offset may be outside the
   * log. Missing if no group has committed the cursor.
   */
  readonly commit?: { readonly offset: number; readonly note: string } | undefined;
  /** Only if a group has created the cursor (format 3): when the group last used it. */
  readonly usedMs?: number | undefined;
  /** The consumers that share the cursor, oldest first; missing if there are none (format 11). */
  readonly shares?: readonly ShareRow[] | undefined;
  /** The next offset of each shard, unless all are equal. `offset` is the lowest (format 11). */
  readonly shardOffsets?: readonly number[] | undefined;
  /** Identifies the key filter of the cursor's consumers; missing if it's unknown (format 13). */
  readonly filter?: string | undefined;
  /** The range from the first to the last tombstone that a consumer has ignored (format 13). */
  readonly skippedErasures?: Readonly<Record<"from" | "to", number>> | undefined;
}

/** The part of a shared cursor that one consumer holds (state-machine/cursors/shares.ts). */
export interface ShareRow {
  /** The consumer's random id. */
  readonly consumer: string;
  readonly holder: string;
  readonly epoch: number;
  readonly leaseMs?: number | undefined;
  /** In ascending order. */
  readonly shards: readonly number[];
  /** The offset from which its next move must start. None of its shards is behind that. */
  readonly offset: number;
  /** When it was taken, or last moved. */
  readonly movedMs: number;
  /** Set once somebody else has moved one of its shards. */
  readonly isMoved?: true | undefined;
  /** Set if the consumer didn't take its part of the free shards in time, so that others get it. */
  readonly isLate?: true | undefined;
}
