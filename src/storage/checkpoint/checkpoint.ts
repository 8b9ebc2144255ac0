/**
 * The checkpoint port: the state machine's state at an index, saved in one atomic step.
 *
 * A checkpoint says how much of the commit log is durable, and after which entry the Raft log must
 * be replayed. Losing the newest checkpoint is harmless if the Raft log reaches back to the
 * previous checkpoint. The node checks this when it starts.
 */
import type { GivenSettings } from "../../common/api/log-settings.ts";
import { formatFor } from "../../common/formats.ts";
import type { SegmentRef } from "../commit-log/segment.ts";
import { noRows } from "./rows.ts";
import type { Rows } from "./rows.ts";

/** The newest disk format that this release knows. */
export const formatVersionMax = 13;

/** A named log's description. Never changed in place. */
export interface LogRow extends GivenSettings {
  /** Its number, which is never used again. */
  readonly log: number;
  readonly name: string;
  /** Minimum bytes of records to keep; 0 keeps everything. */
  readonly retentionBytes: number;
  /** Minimum time to keep records; 0 keeps everything. */
  readonly retentionMs: number;
  /** Format 3, only in the first partition of a topic: the number of partitions. By default, 1. */
  readonly partitions?: number;
  /** Set in the first partition if the topic got its second one in format 13 or later. */
  readonly needsSuffix?: true;
  /** Format 3, only in the first partition of a topic: the settings from Kafka's clients. */
  readonly config?: Readonly<Record<string, string>>;
  /** Format 7: the number of the log whose queues have appended events to this one. */
  readonly eventsOf?: number;
  /** Set if `keys` was turned on in format 9 or later (keys/key-width.ts). */
  readonly hasWideKeys?: true;
}

/** Those settings of the default log that an entry has set. */
export type DefaultRetention = Partial<
  Omit<LogRow, "log" | "name" | "partitions" | "needsSuffix" | "config">
>;

/** A log's segments, and its start and end offsets. Never changed in place. */
export interface LogState {
  /** Oldest first. The last one is active, so its file may be longer than `bytes`. */
  readonly segments: readonly SegmentRef[];
  /** First offset in the log. This offset is in the first segment, or equals `endOffset`. */
  readonly startOffset: number;
  readonly endOffset: number;
}

/** The named logs, and the counters that format 2 adds. */
export interface NamedLogs {
  /** The number that the next log gets. */
  readonly nextLog: number;
  /** Number of records ever appended to all logs, which is the position of the next record. */
  readonly position: number;
  readonly defaultRetention: DefaultRetention;
  /** By rising number. */
  readonly logs: readonly { readonly row: LogRow; readonly state: LogState }[];
  /** The number that the next cursor gets. */
  readonly nextCursor: number;
}

/** What format 3 adds to the state. */
export interface Floors {
  /** Every new claim of a cursor gets a higher epoch than this. */
  readonly epoch: number;
  /** Producers whose newest append is below this position may have been forgotten. */
  readonly position: number;
  /** Every new queue gets a higher number than this. */
  readonly queue: number;
  /** Every new consumer group starts with a higher generation than this. Missing if it's 0. */
  readonly generation?: number;
  /** Every new schedule gets a higher number than this. Missing if it's 0. */
  readonly schedule?: number;
  /** Format 4: when a leader last looked for groups' cursors that have expired. */
  readonly lookedMs?: number;
  /** Format 8: an older format may have forgotten idempotency keys below this position. */
  readonly keys?: number;
  /** Format 12, if there are any: the logs of which a deleted queue had finished a job. */
  readonly workedLogs?: readonly number[];
}

/** How far the members have cleared their disks of removed records (format 4). */
export interface Wipes {
  /** The last entry that told every member to wipe its disk, or 0. */
  readonly index: number;
  /** Every member has carried out the entry with this index. */
  readonly doneIndex: number;
  /** When the first removal since the last wipe happened; missing if none has. */
  readonly wantedMs?: number;
}

/** A base in the bucket: the state at an entry, from which a restore replays the journal. */
export interface BaseRow {
  readonly index: number;
  /** Of the leader that wrote it. */
  readonly term: number;
  readonly atMs: number;
}

/** A leader that has written to the bucket (bucket/writers.ts). */
export interface WriterRow {
  readonly id: string;
  /** An entry of its term. The writers before it haven't applied a later one as leaders. */
  readonly index: number;
}

/** A full read-back of the bucket that is under way. */
export interface ReadBackRow {
  /** The cluster's time and its last entry when it began. */
  readonly beganMs: number;
  readonly index: number;
  /** It leaves out the bases and the journal before this entry. */
  readonly fromIndex: number;
  /** The name of the last object that was read. */
  readonly after: string;
}

/** What leaders have found out about the bucket (service/bucket/notes.ts, format 5). */
export interface BucketNotes {
  /** Oldest first. */
  readonly writers?: readonly WriterRow[];
  /** The last digits of the writers that have left that list, while they may have a marker. */
  readonly formerWriters?: readonly string[];
  /** How far back a restore can go. 0 keeps no backup. */
  readonly keepMs?: number;
  /** A lower value that doesn't apply yet, and since when all voters have it. */
  readonly lowering?: { readonly keepMs: number; readonly sinceMs: number } | null;
  /** The objects of evicted segments that the last listing lacked, or that have failed a read. */
  readonly missing?: readonly string[];
  readonly damaged?: readonly string[];
  /** The bases before this entry name an object that was replaced. */
  readonly replacedIndex?: number;
  /** Restores from the bases before this entry may fail. */
  readonly gapIndex?: number;
  /** Objects that this history can't prove to be its own. With `isForeign`, they surely aren't. */
  readonly strangers?: {
    readonly count: number;
    /** The first few. */
    readonly names: readonly string[];
    readonly isForeign: boolean;
    /** Only while their journal is ahead. Release 0.5.0 keeps this field, and ignores it. */
    readonly isAhead?: true;
  } | null;
  /** Once a key was erased: the first few ids of the other clusters at the same address. */
  readonly neighbors?: readonly string[];
  readonly reading?: ReadBackRow | null;
  /** The last full read-back that has ended. */
  readonly read?: Pick<ReadBackRow, "beganMs" | "index">;
  /** When the last one began after which the newest state could be restored. */
  readonly wholeMs?: number;
}

/**
 * What the cluster has in its bucket, beside segments (state-machine/bucket/table.ts, format 4).
 */
export interface BucketState {
  /** Missing after a restore or a recovery, until a leader has used its bucket. */
  readonly address?: string;
  /** After a recovery: the former clusters whose objects aren't all copied yet, newest first. */
  readonly sources?: readonly string[];
  /** While a backup is kept: the journal has all entries after one index, up to the other one. */
  readonly journal?: { readonly startIndex: number; readonly shippedIndex: number };
  /** The bases that are kept, oldest first. */
  readonly bases: readonly BaseRow[];
  /** No object has anything that was removed by the entry with this index, or before it. */
  readonly cleanIndex: number;
  /** When a leader last looked for objects that nothing names. */
  readonly sweptMs?: number;
  /** Set once the bucket was seen to have entries that this cluster lacks. */
  readonly isForked?: true;
  readonly notes?: BucketNotes;
}

export interface Checkpoint extends Rows {
  /** The last entry that was applied. */
  readonly appliedIndex: number;
  readonly appliedTerm: number;
  /** The configuration in force at that entry: its index and JSON text. Index 0 means none. */
  readonly configurationIndex: number;
  readonly configuration: string;
  /** First offset in the log. Records below it have been trimmed. */
  readonly startOffset: number;
  /** Offset after the last record. */
  readonly endOffset: number;
  /** Timestamp of the last record, or 0. Later records never have a lower timestamp. */
  readonly timestampMs: number;
  /** The cluster's segment size, or 0 before the settings entry. */
  readonly segmentBytes: number;
  /** Id of the cluster that this state belongs to, or empty before the settings entry. */
  readonly clusterId: string;
  /**
   * Only if a restore or a recovery has founded the cluster: the position of its first new record,
   * and the number that it adds to a term to get Kafka's leader epoch. From format 5 on, it also
   * has the id of the cluster whose state it took.
   */
  readonly restored?:
    | {
        readonly position: number;
        readonly leaderEpoch: number;
        readonly fromClusterId?: string;
        /** From format 6 on: the clusters that it replaces, newest first. A copy has none. */
        readonly recoveredFrom?: readonly string[];
      }
    | undefined;
  /**
   * The cluster that this state belonged to before a recovery. The recovery takes effect with this
   * checkpoint. If the node's identity still names the former cluster, the node updates its
   * identity at the next start.
   */
  readonly formerClusterId?: string;
  /**
   * Sequence of the file in this node's Raft log that held the last applied entry.
   *
   * At startup, the node checks that the Raft log's newest file has at least this sequence.
   * Otherwise, a log that has lost its end could look like a log that a snapshot replaced. A
   * checkpoint that is sent to a peer doesn't have this field.
   */
  readonly raftFile?: number | undefined;
  /** Oldest first. The last one is active, so its file may be longer than `bytes`. */
  readonly segments: readonly SegmentRef[];
  /** Missing until the first change of logs or cursors, or of the default log's settings. */
  readonly named?: NamedLogs | undefined;
  /** Missing until the cluster has format 3. */
  readonly floors?: Floors | undefined;
  /** Missing until a key is erased or a log is deleted in format 4. */
  readonly wipes?: Wipes | undefined;
  /** Missing until a leader has used a bucket. */
  readonly bucket?: BucketState | undefined;
  /** The disk format, from format 4 on. For earlier ones, see `formatOf`. */
  readonly format?: number | undefined;
}

/** The disk format that a node must know to go on from this state. */
export function formatOf(state: Pick<Checkpoint, "named" | "floors" | "format">): number {
  const { named, floors, format } = state;
  if (floors !== undefined) return format ?? formatFor.floors;
  return named === undefined ? 1 : formatFor.logs;
}

/** The segments of all logs. */
export function allSegments({ segments, named }: Checkpoint): readonly SegmentRef[] {
  if (named === undefined) return segments;
  // `flatMap` takes several times as long, and each checkpoint needs this list.
  const all = [...segments];
  for (const { state } of named.logs) for (const ref of state.segments) all.push(ref);
  return all;
}

/** True if every node has the segment's file. An evicted segment may be only in the bucket. */
export function isLocal({ isEvicted }: Pick<SegmentRef, "isEvicted">): boolean {
  return isEvicted !== true;
}

export const emptyCheckpoint: Checkpoint = Object.freeze({
  appliedIndex: 0,
  appliedTerm: 0,
  configurationIndex: 0,
  configuration: "",
  startOffset: 0,
  endOffset: 0,
  timestampMs: 0,
  segmentBytes: 0,
  clusterId: "",
  ...noRows,
  segments: [],
});

/** A stored checkpoint. Old versions, which couldn't trim, stored no `startOffset`. */
export type StoredCheckpoint = Omit<Checkpoint, "startOffset"> & { readonly startOffset?: number };

/** Adds what isn't stored. A log without `startOffset` starts with its first segment. */
export function fromStored(stored: StoredCheckpoint): Checkpoint {
  const startOffset = stored.startOffset ?? stored.segments[0]?.baseOffset ?? 0;
  return { ...stored, startOffset, segments: stored.segments.map((ref) => ({ ...ref, log: 0 })) };
}

/** A segment of the default log is stored without the number of its log. */
export function storedRef({ log, ...ref }: SegmentRef): object {
  return log === 0 ? ref : { log, ...ref };
}

export interface CheckpointStore {
  /** @throws DamageError if a checkpoint exists but can't be read. */
  load(): Promise<Checkpoint | undefined>;
  /** Durable when it resolves. After a crash, this checkpoint or the previous one is complete. */
  save(checkpoint: Checkpoint): Promise<void>;
  close(): Promise<void>;
}
