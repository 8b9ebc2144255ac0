/**
 * Sends snapshots: this node's newest checkpoint, and the bytes that it names.
 *
 * These bytes can be read while appends go on, until a trim or a rewrite deletes them. Then the
 * transfer ends, and the receiver asks for a newer snapshot. The sender holds one chunk in memory
 * for each receiver. All transfers share the node's rate limit, so the sender is protected no
 * matter how many receivers ask (ADR-0018).
 */
import { crc32 } from "node:zlib";

import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import type { Logger } from "../../observability/logger.ts";
import { withoutBucket } from "../../storage/bucket/bucket-state.ts";
import { allSegments, isLocal } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import { segmentId, segmentPath } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { RateLimit } from "../rate-limit.ts";
import type { HeldSegment, SnapshotPart, SnapshotRequest } from "./snapshot-parts.ts";

const chunkBytes = 256 * 1024;

/** How much lost time a busy node may make up for if its timers fire late. */
const creditMsMax = 50;

export interface SnapshotSenderParts {
  /** The parts, as fast as they can be read. @throws ProglogError */
  readonly read: (request: SnapshotRequest) => AsyncIterable<SnapshotPart>;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info">;
  readonly bytesPerSecond: number;
  /** Called for each chunk that is sent. */
  readonly onSent: (bytes: number) => void;
  /** Called when a transfer has ended, if it has sent anything. */
  readonly onEnd?: (ms: number, isWhole: boolean) => void;
}

/** Sends a node's snapshots, with one rate limit for all receivers. */
export class SnapshotSender {
  readonly #parts: SnapshotSenderParts;
  readonly #rateLimit: RateLimit;

  constructor(parts: SnapshotSenderParts) {
    this.#parts = parts;
    this.#rateLimit = new RateLimit({ ...parts, creditMsMax });
  }

  /** The parts of a snapshot for a peer, at the node's rate. @throws ProglogError */
  async *send(request: SnapshotRequest): AsyncGenerator<SnapshotPart, void, undefined> {
    const { read, clock, logger, onSent } = this.#parts;
    const startMs = clock.now();
    let bytes = 0;
    let isWhole = false;
    try {
      for await (const part of read(request)) {
        if (part.kind === "chunk") {
          const { length } = part.chunk.data;
          await this.#rateLimit.spend(length);
          bytes += length;
          onSent(length);
        }
        yield part;
      }
      isWhole = true;
    } finally {
      // Both sides log this. So even if one of the nodes is killed, the other one has logged the
      // size of the transfer.
      const ms = Math.round(clock.now() - startMs);
      if (isWhole || bytes > 0) {
        logger.info({ bytes, ms, isWhole }, "snapshot-sent");
        this.#parts.onEnd?.(ms, isWhole);
      }
    }
  }
}

/** The parts of a snapshot, in order. */
export async function* sendSnapshot(
  logs: CommitLogs,
  checkpoint: Checkpoint | undefined,
  request: SnapshotRequest,
): AsyncGenerator<SnapshotPart, void, undefined> {
  if (checkpoint === undefined || checkpoint.appliedIndex < request.indexMin) {
    const detail =
      "This node doesn't have a checkpoint that is new enough. Retry, or ask another node.";
    throw new ProglogError("unavailable", detail);
  }
  const sent = request.isWhole === true ? withoutBucket(checkpoint) : checkpoint;
  yield { kind: "checkpoint", checkpoint: sent };
  const held = new Map(request.held.map((segment) => [segmentPath(segment), segment]));
  for (const ref of allSegments(sent).filter(isLocal)) {
    const { log, baseOffset, generation } = ref;
    const id = segmentId(log, baseOffset, generation);
    let position = resumeAt(ref, held.get(segmentPath(ref)));
    const isSentWhole = position === 0;
    let checksum = 0;
    while (position < ref.bytes) {
      const bytes = Math.min(chunkBytes, ref.bytes - position);
      const data = await logs.readRaw(ref, position, bytes);
      checksum = crc32(data, checksum);
      const isEnd = position + data.length === ref.bytes;
      if (isEnd && isSentWhole && checksum !== ref.checksum) {
        // The receiver would notice the damage too, but this call starts the repair on this node.
        if (logs.holds(ref)) await logs.at(log).findDamage(baseOffset);
        throw new ProglogError(
          "data-damaged",
          "A segment is damaged on this node. Ask another node.",
        );
      }
      yield { kind: "chunk", chunk: { ...id, position, data } };
      position += data.length;
    }
  }
}

/** The first byte that the receiver lacks. The receiver checks the segment when it's complete. */
function resumeAt(ref: SegmentRef, held: HeldSegment | undefined): number {
  if (held === undefined) return 0;
  if (held.bytes === ref.bytes && held.checksum !== ref.checksum) return 0;
  // The receiver may have more, if another member's newer checkpoint named more bytes of the active
  // segment.
  return Math.min(held.bytes, ref.bytes);
}
