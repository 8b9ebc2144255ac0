/**
 * The requests and responses for paginating a log's keys, and one key's history.
 * Both need a log that keeps an index by key.
 */
import type { JobRecord } from "../queues/queues.ts";

/** How many records a page may have. */
export const pageLimit = { minimum: 1, maximum: 1000, default: 100 } as const;

/** Asks for the newest record of each key, in the order of the keys' UTF-8 bytes. */
export interface KeysRequest {
  readonly keyPrefix?: string | undefined;
  /** Start beyond this key, in the direction of the listing. Empty: at the start. */
  readonly after?: string | undefined;
  readonly reverse?: boolean | undefined;
  readonly limit?: number | undefined;
}

/** Asks for the records of a key, newest first. */
export interface KeyHistoryRequest {
  readonly key: string;
  /** Only records below this offset. */
  readonly before?: number | undefined;
  readonly limit?: number | undefined;
}

/** A page as a server gives it. It can be empty although more follows. */
export interface RecordPage<Next, Item = JobRecord> {
  readonly records: readonly Item[];
  /** `after` or `before` for the next page; null if nothing follows. */
  readonly next: Next | null;
}
