/**
 * The gauges of the bucket, which are part of those in metrics.ts.
 * A scrape has none of them unless the node or its cluster has a bucket.
 */
import type { GaugeTable } from "../gauges.ts";

export interface BucketReading {
  /** Only on a leader that keeps a backup. */
  readonly backupLagMs: number | undefined;
  readonly intervalMs: number;
  /** Only on a leader. */
  readonly pendingBytes: number | undefined;
  /** 0 while requests work. */
  readonly failingMs: number;
  readonly missingCount: number;
  readonly isUnused: boolean;
  /** These are only on a leader. */
  readonly wholeMs?: number | undefined;
  readonly isDamaged?: boolean | undefined;
  readonly foreignCount?: number | undefined;
  readonly isKeepLowered?: boolean | undefined;
}

function secondsOf(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : ms / 1000;
}

function flagOf(isSet: boolean | undefined): number | undefined {
  return isSet === undefined ? undefined : Number(isSet);
}

export const bucketGauges: GaugeTable<{ readonly bucket?: BucketReading | undefined }> = {
  proglog_backup_lag_seconds: {
    help: "Age of the oldest change that a restore would lack, on the leader.",
    read: ({ bucket }) => secondsOf(bucket?.backupLagMs),
  },
  proglog_backup_interval_seconds: {
    help: "This node's --backup-interval-ms.",
    read: ({ bucket }) => secondsOf(bucket?.intervalMs),
  },
  proglog_backup_verified_timestamp_seconds: {
    help: "When the last read-back began that found the backup whole, on the leader.",
    read: ({ bucket }) => secondsOf(bucket?.wholeMs),
  },
  proglog_backup_is_damaged: {
    help: "1 if the backup needs a new base because an object is lost, on the leader.",
    read: ({ bucket }) => flagOf(bucket?.isDamaged),
  },
  proglog_backup_keep_is_lowered: {
    help: "1 while a lower --backup-keep-ms waits to be applied, on the leader.",
    read: ({ bucket }) => flagOf(bucket?.isKeepLowered),
  },
  proglog_bucket_foreign_objects: {
    help: "Objects that a copy of the cluster may have written, on the leader.",
    read: ({ bucket }) => bucket?.foreignCount,
  },
  proglog_bucket_pending_bytes: {
    help: "Size of the sealed segments that are not uploaded, on the leader.",
    read: ({ bucket }) => bucket?.pendingBytes,
  },
  proglog_bucket_failing_seconds: {
    help: "How long this node's requests to the bucket have been failing.",
    read: ({ bucket }) => secondsOf(bucket?.failingMs),
  },
  proglog_bucket_missing_objects: {
    help: "Offloaded segments whose objects are missing or damaged, on the leader.",
    read: ({ bucket }) => bucket?.missingCount,
  },
  proglog_bucket_is_unused: {
    help: "1 if this node leads, and does not use the cluster's bucket.",
    read: ({ bucket }) => bucket && Number(bucket.isUnused),
  },
};
