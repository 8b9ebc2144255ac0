/**
 * The bucket's status, as metrics and findings report it. It comes from the node's memory, so
 * reading it never waits for the bucket.
 */
import type { BucketFault } from "../../storage/bucket/bucket.ts";
import type { BucketNotes } from "../../storage/checkpoint/checkpoint.ts";

export interface RetentionFacts {
  /** How far back the cluster keeps its backup. */
  readonly keepMs: number;
  /** Each voter's `--backup-keep-ms`, if the voter has reported it. */
  readonly voters: readonly { readonly name: string; readonly keepMs: number | undefined }[];
  /** A pending decrease. `leftMs` is Infinity if only an operator can apply it. */
  readonly lowering?: { readonly keepMs: number; readonly leftMs: number };
}

/** What the leaders' checks have found. */
export interface CheckFacts {
  /** The objects of evicted segments that are missing or damaged. */
  readonly lost: readonly string[];
  /** True if the backup may still have such records. It doesn't expire meanwhile. */
  readonly hasLastCopy: boolean;
  /** True if an object that the newest base needs is lost, until there is a new base. */
  readonly isBroken: boolean;
  /** Some points in time before this one can't be restored, although they haven't expired. */
  readonly gapBeforeMs: number | undefined;
  readonly strangers: NonNullable<BucketNotes["strangers"]> | undefined;
  /** The other clusters at the same address. They are looked up only once a key was erased. */
  readonly neighbors: readonly string[];
  /** The start time of the last read-back that found the newest state restorable. */
  readonly wholeMs: number | undefined;
  readonly keep: RetentionFacts | undefined;
  /** The time of the oldest base, if it's kept only because the clock may have jumped. */
  readonly heldFromMs?: number | undefined;
}

export interface BucketFacts {
  /** This node's `--bucket`. */
  readonly address: string | undefined;
  /** The cluster's bucket. A leader with another `address` uploads and deletes nothing. */
  readonly clusterAddress: string | undefined;
  /** Only while requests of this node fail: the last error, and how long ago the first one was. */
  readonly failure:
    { readonly fault: BucketFault; readonly message: string; readonly forMs: number } | undefined;
  /** Why the leader's last round of uploads and deletions failed, unless the bucket caused it. */
  readonly error: string | undefined;
  /** True if the bucket has entries that this cluster lacks. */
  readonly isForked: boolean;
  /**
   * Only on a leader that keeps a backup: the age of the oldest entry that a restore wouldn't bring
   * back, or 0. If the leader can't find that entry, it takes the earliest possible one.
   */
  readonly backupLagMs: number | undefined;
  /** This node's `--backup-interval-ms`. */
  readonly intervalMs: number;
  /** Only on a leader: bytes of the sealed segments that have no object yet. */
  readonly pendingBytes: number | undefined;
  /** On a leader: the number of evicted segments whose objects are missing or damaged. */
  readonly missingCount: number;
  /** True until the leader has copied the objects of the cluster that was recovered. */
  readonly isCopying: boolean;
  /** True if some records are only in a bucket. */
  readonly hasEvicted?: boolean;
  /** True if the store keeps the versions of deleted objects. */
  readonly keepsVersions?: boolean;
  /** Only on a leader. */
  readonly checks?: CheckFacts | undefined;
}
