/**
 * The API types that describe a log and its cursors: names, what a log holds and keeps, and how far
 * readers have got.
 */
import { ProglogError } from "../errors.ts";

/** The name under which a partition of a topic is stored and listed. The first has the topic's. */
export function partitionName(topic: string, partition: number): string {
  return partition === 0 ? topic : `${topic}~${String(partition)}`;
}

/** The topic that a log belongs to: `orders` for `orders` and for `orders~2`. */
export function topicOf(log: string): string {
  return log.includes("~") ? log.replace(/~(?:0|[1-9]\d{0,3})$/, "") : log;
}

/** Which partition of its topic a log is: 0 for `orders`, and 2 for `orders~2`. */
export function partitionOf(log: string): number {
  return Number(log.slice(topicOf(log).length + 1));
}

/** The name under which a log is stored and listed: `orders` for `orders~0`. */
export function listedName(log: string): string {
  return log.endsWith("~0") ? log.slice(0, -2) : log;
}

type NamedLog = Pick<LogDescription, "name"> & { readonly partitions?: number | undefined };

/** True if the name is that of a topic with several partitions. */
export function isWholeTopic({ name, partitions = 1 }: NamedLog): boolean {
  return partitions > 1 && topicOf(name) === name;
}

/** The name that opens a listed log: `orders~0` for the first of several partitions. */
export function openingName(log: NamedLog): string {
  return isWholeTopic(log) ? `${log.name}~0` : log.name;
}

/** The refusal of a topic's name in a call that can cover only one partition. */
export function topicNameError(topic: string, partitions: number): ProglogError {
  const detail =
    `The topic ${topic} has ${partitions} partitions, and this call covers only one. Name a ` +
    `partition, from ${topic}~0 to ${topic}~${partitions - 1}. The cursors, queues and ` +
    `schedules of ${topic} are in ${topic}~0.`;
  return new ProglogError("invalid-request", detail, { fields: { partitions } });
}

/** The settings of a log. For retention, 0 keeps everything. */
export interface LogSettings {
  /** Minimum bytes of records to keep. */
  readonly retentionBytes?: number | undefined;
  /** Minimum time to keep records, in milliseconds. */
  readonly retentionMs?: number | undefined;
  /** True: keep a key index, so that records can be read by key. */
  readonly keys?: boolean | undefined;
  /** True: keep only the newest record of each key. A log with queues can't have this. */
  readonly compact?: boolean | undefined;
  /** Minimum age of a record before compaction can remove it, in milliseconds; default 0. */
  readonly compactAfterMs?: number | undefined;
  /** How long a tombstone outlives the records of its key, in milliseconds; default a day. */
  readonly tombstoneMs?: number | undefined;
  /**
   * How many bytes of recent records to keep on the nodes' disks. Older records are offloaded to
   * the bucket. The default, 0, means no limit. No effect without a bucket, or with `compact`.
   */
  readonly localBytes?: number | undefined;
  /** Like `localBytes`, but by age, in milliseconds. Records beyond either limit are offloaded. */
  readonly localMs?: number | undefined;
}

/** Describes a log, as GET /logs/{name} does. */
export interface LogDescription {
  readonly name: string;
  /** Never used again for another log. 0 is the default log. */
  readonly id: number;
  /** The first offset in the log. */
  readonly startOffset: number;
  /** The offset that the next record gets. */
  readonly endOffset: number;
  /** Bytes of its records, including those that are only in the bucket. */
  readonly bytes: number;
  readonly retentionBytes: number;
  readonly retentionMs: number;
  /** True if the log keeps a key index; otherwise missing. */
  readonly keys?: true;
  /** The offset that the key index has reached, while the answering node is still building it. */
  readonly indexedOffset?: number;
  /**
   * Disk space that the key index takes on the node that answers, in addition to `bytes`. Missing
   * if the index has no files. A small index is only in memory.
   */
  readonly indexBytes?: number;
  /** If the log is one of several partitions of a Kafka topic: how many the topic has. */
  readonly partitions?: number;
  /**
   * If this log holds job events: the id of the log whose queues write them. Queues of other logs
   * can't use it.
   */
  readonly eventsOf?: number;
  /** True if the log keeps only the newest record of each key; otherwise missing. */
  readonly compact?: true;
  /** Only if the log is compacted, or has been given this setting. */
  readonly compactAfterMs?: number;
  /** Only if the log is compacted, or has been given this setting. */
  readonly tombstoneMs?: number;
  /**
   * Only if the log is or was compacted: compaction has processed the records below this offset.
   */
  readonly compactedOffset?: number;
  /** While a pass of compaction is unfinished: the offset that it reaches. Listings lack it. */
  readonly compactingOffset?: number;
  /** The offset after the last tombstone that was removed; missing if none was. */
  readonly purgedOffset?: number;
  /** Increases whenever tombstones are removed; missing if none were. */
  readonly purgeCount?: number;
  /** The number of erasures that aren't done; missing if there are none. */
  readonly erasing?: number;
  /** Only if the log has been given this setting. */
  readonly localBytes?: number;
  /** Only if the log has been given this setting. */
  readonly localMs?: number;
  /**
   * The records below this offset are only in the bucket. Missing if there are none, unless the log
   * has been given `localBytes` or `localMs`.
   */
  readonly localOffset?: number;
  /** The part of `bytes` that is on the nodes' disks. Present together with `localOffset`. */
  readonly localBytesUsed?: number;
}

/** Which logs to list. */
export interface LogsRequest {
  /** Only logs whose names start with this. */
  readonly prefix?: string;
  /** Only logs whose names come after this one. */
  readonly after?: string;
  readonly limit: number;
}

/** A page of logs. */
export interface LogsPage {
  /** By name. */
  readonly logs: readonly LogDescription[];
  /** True if there are more after the last one. */
  readonly hasMore: boolean;
}

/** What to do if the log exists. */
export interface PutLogOptions {
  /** True: it keeps its settings. */
  readonly ifNew?: boolean | undefined;
  /** True: it gets the settings even if they delete records that it has now. */
  readonly force?: boolean | undefined;
}

/** A log that was created or changed. */
export interface PutLog {
  readonly log: LogDescription;
  /** True if there was no log with this name. */
  readonly isNew: boolean;
}

/** Names an append by its producer, to ask what became of it. */
export interface OutcomeRequest {
  /** Number of the log. */
  readonly log: number;
  /** Its name. If the log with this number has another name, the call fails with `unknown-log`. */
  readonly logName?: string | undefined;
  /** A client sends the producer's own id. A relay sends it as the log stores it, with a prefix. */
  readonly producer: { readonly id: string; readonly sequence: number };
}

/** What became of an append. This is final: nothing that happens later changes it. */
export type AppendOutcome =
  | {
      readonly type: "applied";
      readonly offset: number;
      readonly count: number;
      readonly timestampMs: number;
    }
  /** The append isn't in the log and never will be, even if a copy of it is still on its way. */
  | { readonly type: "never" }
  /** The cluster has forgotten the append: it's too old, or too many others came after it. */
  | { readonly type: "unknown" };

/** Describes a cursor, as GET /logs/{name}/cursors/{cursor} does. */
export interface CursorDescription {
  readonly log: string;
  readonly name: string;
  /** Never used again for another cursor. */
  readonly id: number;
  /** The next offset to read. For a shared cursor, that of its slowest key. */
  readonly offset: number;
  /**
   * Number of offsets from the cursor to the end of the log, excluding those that retention has
   * deleted.
   */
  readonly lag: number;
  /**
   * The age of the oldest unread record, in milliseconds. Only a listing with `withLagMs` has it,
   * and only if there is such a record. It's an estimate if the record is offloaded.
   */
  readonly lagMs?: number;
  /**
   * How long a record has waited without a commit, if that is a minute or more. For a shared
   * cursor, the longest `stuckMs` of its consumers. Only a listing with `withLagMs` has it.
   */
  readonly stuckMs?: number;
  /** The offset before the change. Only the answer to a reset of an existing cursor has it. */
  readonly before?: number;
  /** Number of unread records that retention has deleted; missing if there are none. */
  readonly deleted?: number;
  /** The name of the exclusive consumer that has claimed it. */
  readonly holder: string | null;
  /** The consumers that share it, oldest first; missing if there are none. */
  readonly consumers?: readonly CursorConsumer[];
  /** Increases with each claim and release. */
  readonly epoch: number;
  /** When it was last moved (RFC 3339). */
  readonly movedAt: string;
  /** The name of the Kafka consumer group that commits it; missing if none does. */
  readonly group?: string;
  /**
   * The filter of its consumers: `none`, or the filter's options and a digest of their values. Null
   * if the next consumer may choose one. Missing until all nodes run 0.14.0 or later.
   */
  readonly filter?: string | null;
}

/**
 * A change of a cursor. While somebody holds the cursor, a change needs the epoch of the newest
 * claim, unless it's an operator's: a `delete`, or a `put` with `reset` or without `id` and `from`.
 */
export type CursorRequest = {
  readonly log: string;
  readonly name: string;
  /** The cursor's id. If another cursor has the name now, the change is refused. */
  readonly id?: number | undefined;
  /** The log's id. If another log has the name now, the change is refused. */
  readonly logId?: number | undefined;
  /**
   * For a consumer's `put` or new `claim`: identifies its filter. The cursor remembers it, and the
   * change is refused if the cursor has another one.
   */
  readonly filter?: string | undefined;
} & (
  | {
      /** Creates the cursor, or moves it forward; with `reset`, also backwards. */
      readonly type: "put";
      /** An offset, or a past time (RFC 3339), which stands for the first record from then on. */
      readonly offset: number | string;
      readonly epoch?: number | undefined;
      readonly reset?: boolean | undefined;
      /**
       * Where the caller last saw the cursor. If the cursor stands below that, somebody has reset
       * it, and the move is refused.
       */
      readonly from?: number | undefined;
      /** Set if the consumer has ignored the tombstones of erasures in this range of offsets. */
      readonly skippedErasures?: Readonly<Record<"from" | "to", number>> | undefined;
    }
  | {
      /** Claims the cursor, or renews the claim with this epoch. */
      readonly type: "claim";
      readonly holder: string;
      readonly epoch?: number | undefined;
      /** How long to wait in line while somebody else holds the cursor. */
      readonly waitMs?: number | undefined;
      /** How long the claim lasts without a renewal (`claimLeaseMs`). */
      readonly leaseMs?: number | undefined;
    }
  | { readonly type: "release"; readonly epoch: number }
  | { readonly type: "delete" }
);

/**
 * The range of a claim's lease. The greatest value is the default. A new leader doesn't know the
 * leases, so it gives each holder that long.
 */
export const claimLeaseMs = { minimum: 1000, maximum: 30_000 } as const;

/** Moves a cursor together with an append. */
export interface CursorMove {
  readonly log: string;
  readonly name: string;
  /** The cursor's id. If another cursor has the name now, the append is refused. */
  readonly id?: number | undefined;
  /** The offset at which the cursor must stand before the move. */
  readonly from: number;
  readonly to: number;
  /** The epoch of the claim, if the cursor is claimed. */
  readonly epoch?: number | undefined;
}

/** A consumer of a shared cursor. */
export interface CursorConsumer {
  /** The consumer's name. */
  readonly holder: string;
  /** Number of offsets from its slowest key to the end of the log, with those of other keys. */
  readonly lag: number;
  /** How many of the 256 shards it reads. */
  readonly shardCount: number;
  /** Set if the consumer is stuck. See `stuckMs` of the cursor. */
  readonly stuckMs?: number;
}

/** A request of one consumer of a shared cursor. */
export interface ShareRequest {
  readonly log: string;
  readonly name: string;
  /** The cursor's id. If another cursor has the name now, the request is refused. */
  readonly id?: number | undefined;
  /**
   * `take` joins the group, or trades the share with `epoch` for a new one. `renew` extends the
   * lease of that share. `leave` gives up whichever share the consumer has.
   */
  readonly action: (typeof shareActions)[number];
  /** A random id. Unlike `holder`, it must be unique. */
  readonly consumer: string;
  /** The consumer's name; default `consumer`. */
  readonly holder?: string | undefined;
  /** The epoch of the consumer's latest share, if it has had one. */
  readonly epoch?: number | undefined;
  /** How long the share lasts without a renewal (`claimLeaseMs`). */
  readonly leaseMs?: number | undefined;
  /** How long `renew` waits for the share to be outdated, and `take` for a claim to end. */
  readonly waitMs?: number | undefined;
  /** For `take`: identifies the consumer's filter, as in a change of the cursor. */
  readonly filter?: string | undefined;
}

export const shareActions = ["take", "renew", "leave"] as const;

/** What a consumer of a shared cursor reads. After `leave`, it has no shards, and the epoch 0. */
export interface Share {
  /** The cursor's id. */
  readonly id: number;
  /** Pass it with each move of the cursor, which then moves only these shards. */
  readonly epoch: number;
  /** The next offset to read, and the `from` of the next move. */
  readonly offset: number;
  readonly lag: number;
  readonly shards: readonly number[];
  /** For each of `shards`: its records before this offset are done. */
  readonly offsets: readonly number[];
  /** True if the consumer should commit what it has got, and take a new share. */
  readonly isOutdated: boolean;
  /** True if somebody has moved the whole cursor, so that this share can't move any more. */
  readonly isMoved: boolean;
}
