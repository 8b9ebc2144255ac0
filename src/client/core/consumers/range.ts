/**
 * What a consumer reads, and the fields of its records that the core looks at. Transports and
 * features share these types.
 */
import type { Sharded } from "../../../common/api/cursors/shares.ts";
import type { RecordMatch } from "../../../common/api/keys/keys.ts";
import type { Consistency, Start } from "../options/read-options.ts";
import type { Deadline } from "../servers/retries.ts";
import type { ConsumerTimeout } from "./wait-timeout.ts";
import type { Bookmark, Fingerprint } from "./bookmark.ts";

/** The records to read. `signal` aborts when the caller's signal does, or at the timeout. */
export interface Range extends Deadline {
  readonly from: Start;
  /** True: wait for new records at the end of the log. */
  readonly follow: boolean;
  /** Only these records. */
  readonly match?: RecordMatch | undefined;
  /** Leaves out the records for which it returns false, after they have arrived. */
  readonly wants?: ((record: Fingerprint & Sharded) => boolean) | undefined;
  readonly consistency: Consistency;
  readonly limit: ConsumerTimeout;
  /** The bookmark of an earlier reader, if this one continues its work. */
  readonly bookmark?: Bookmark | undefined;
  /**
   * For a reader that must see every tombstone: the log's `purgeCount` before its first read. It
   * fails with `tombstones-purged` if tombstones that it hasn't passed were removed since.
   */
  readonly purgeCount?: number | undefined;
  /** True if the client itself collects all records, so the program can't pause the read. */
  readonly isCollected?: true;
}

/** The fields of a record that a table needs. */
export interface Keyed {
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: string | undefined;
}
