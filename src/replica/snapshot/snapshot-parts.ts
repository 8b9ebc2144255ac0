/**
 * The parts of a snapshot on its way between two nodes: a checkpoint, then the segments that the
 * receiver lacks, in chunks. Sealed segments have the same bytes on every node, so any member can
 * send them, and a broken transfer continues where it stopped.
 */
import { parseInSteps, stringifyInSteps } from "../../common/json-steps.js";
import type { Member } from "../../raft/index.js";
import type {
  Checkpoint,
  CursorRow,
  Floors,
  LogRow,
  LogState,
  NamedLogs,
  ProducerRow,
  StoredCheckpoint,
} from "../../storage/checkpoint/checkpoint.js";
import { withStart } from "../../storage/checkpoint/checkpoint.js";
import type { SegmentId, SegmentRef } from "../../storage/commit-log/segment.js";

/** The first bytes of a segment, which the receiver already has. */
export interface HeldSegment extends SegmentId {
  readonly bytes: number;
  /** CRC-32 of these bytes. */
  readonly checksum: number;
}

export interface SnapshotRequest {
  /** The lowest applied index that helps the receiver. */
  readonly indexMin: number;
  readonly held: readonly HeldSegment[];
}

export interface SegmentChunk extends SegmentId {
  readonly position: number;
  readonly data: Buffer;
}

export type SnapshotPart =
  | { readonly kind: "checkpoint"; readonly checkpoint: Checkpoint }
  | { readonly kind: "chunk"; readonly chunk: SegmentChunk };

/** Asks a peer for a snapshot. */
export type SnapshotSource = (
  peer: Member,
  request: SnapshotRequest,
  signal: AbortSignal,
) => AsyncIterable<SnapshotPart>;

/**
 * The checkpoint as text, in parts that are quick to make. There may be many producers, so their
 * fields are listed without names.
 *
 * Older releases ignore fields that they don't know. So in format 3 the producers have another
 * name, and such a release refuses the checkpoint instead of going on with its old rules.
 */
export function checkpointTexts(checkpoint: Checkpoint): Iterable<string> {
  const { producers } = checkpoint;
  const rows =
    checkpoint.floors === undefined ? {} : { producers: undefined, producers3: producers };
  return stringifyInSteps({ ...checkpoint, ...rows }, (list, from, to) =>
    list === producers ? producers.slice(from, to).map(listOf) : list.slice(from, to),
  );
}

function listOf({ id, position, appends }: ProducerRow): unknown[] {
  return [
    id,
    ...(position === undefined ? [] : [position]),
    ...appends.map((append) => [append.sequence, append.offset, append.count, append.timestampMs]),
  ];
}

/** The whole text of a checkpoint, as bytes. */
export function encodeCheckpoint(checkpoint: Checkpoint): Buffer {
  return Buffer.from([...checkpointTexts(checkpoint)].join(""));
}

/** @returns undefined if the bytes aren't a checkpoint. */
export function decodeCheckpoint(bytes: Buffer): Checkpoint | undefined {
  const steps = decodeInSteps(bytes);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Number of producers that are checked in one step. */
const stepProducers = 1024;

/** Like `decodeCheckpoint`, in many short steps. */
export function* decodeInSteps(bytes: Buffer): Generator<undefined, Checkpoint | undefined> {
  let value: unknown;
  try {
    value = yield* parseInSteps(bytes);
  } catch {
    return undefined;
  }
  if (typeof value !== "object" || value === null) return undefined;
  const { producers3, ...fields } = value as Record<string, unknown>;
  const areNumbers = ["appliedIndex", "appliedTerm", "configurationIndex", "endOffset"]
    .concat(["timestampMs", "segmentBytes"])
    .every((name) => isCount(fields[name]));
  const areTexts = ["configuration", "clusterId"].every((name) => typeof fields[name] === "string");
  const { segments, floors } = fields;
  if (floors !== undefined && !areFloors(floors)) return undefined;
  const producers = floors === undefined ? fields["producers"] : producers3;
  if (!areNumbers || !areTexts || !Array.isArray(segments)) return undefined;
  if (!segments.every(isRef) || !Array.isArray(producers)) return undefined;
  const rows: ProducerRow[] = [];
  for (const producer of producers) {
    const row = producerOf(producer);
    if (row === undefined) return undefined;
    if (rows.push(row) % stepProducers === 0) yield;
  }
  const stored = { ...fields, producers: rows } as unknown as StoredCheckpoint;
  if (stored.named !== undefined && !areNamedLogs(stored.named)) return undefined;
  return stored.startOffset === undefined || isCount(stored.startOffset)
    ? withStart(stored)
    : undefined;
}

function producerOf(value: unknown): ProducerRow | undefined {
  const [id, ...rest] = Array.isArray(value) ? (value as unknown[]) : [];
  // If the producer has a position, the position follows the id.
  const [position, ...appends] = isCount(rest[0]) ? rest : [undefined, ...rest];
  if (typeof id !== "string" || appends.length === 0) return undefined;
  const rows: ProducerRow["appends"][number][] = [];
  for (const append of appends) {
    if (!Array.isArray(append) || append.length !== 4 || !append.every(isCount)) return undefined;
    const [sequence = 0, offset = 0, count = 0, timestampMs = 0] = append as number[];
    rows.push({ sequence, offset, count, timestampMs });
  }
  return position === undefined
    ? { id, appends: rows }
    : { id, position: position as number, appends: rows };
}

function areFloors(value: unknown): boolean {
  const { epoch, position } = Object(value) as Partial<Floors>;
  return isCount(epoch) && isCount(position);
}

function areNamedLogs(value: unknown): value is NamedLogs {
  if (typeof value !== "object" || value === null) return false;
  const { defaultRetention, logs, cursors, ...counts } = value as Partial<NamedLogs>;
  const isRetention = typeof defaultRetention === "object" && defaultRetention !== null;
  const areCounts = [counts.nextLog, counts.position, counts.nextCursor].every(isCount);
  if (!areCounts || !isRetention || !Array.isArray(logs)) return false;
  if (!Array.isArray(cursors) || !cursors.every(isCursor)) return false;
  return logs.every((log: Partial<NamedLogs["logs"][number]>) => isRow(log.row) && isState(log));
}

function isRow(row: LogRow | undefined): boolean {
  const isNamed = typeof row?.name === "string";
  return isNamed && [row.log, row.retentionBytes, row.retentionMs].every(isCount);
}

function isCursor(row: Partial<CursorRow>): boolean {
  const areTexts = typeof row.name === "string" && typeof row.holder === "string";
  const counts = [row.cursor, row.log, row.offset, row.epoch, row.movedMs];
  return areTexts && counts.every(isCount);
}

function isState({ state }: { readonly state?: LogState }): boolean {
  const areEnds = isCount(state?.startOffset) && isCount(state?.endOffset);
  return areEnds && Array.isArray(state?.segments) && state.segments.every(isRef);
}

function isRef(value: unknown): value is SegmentRef {
  if (typeof value !== "object" || value === null) return false;
  const ref = value as Record<string, unknown>;
  return ["baseOffset", "endOffset", "bytes", "checksum"].every((name) => isCount(ref[name]));
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
