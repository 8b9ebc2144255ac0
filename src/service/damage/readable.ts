/**
 * Finds the records of damaged frames that members still serve. A rewrite gives up whole frames,
 * but a read by offset needs only an intact piece (ADR-0050), or the cache.
 */
import { crc32 } from "node:zlib";

import type { LostRange } from "../../common/api/damage.ts";
import type { Steps } from "../../common/work-budget.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import type { Piece } from "../../storage/commit-log/pieces/piece-table.ts";
import type { FrameRange } from "../../storage/commit-log/salvage.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { pieceBytes } from "../../storage/record-cuts.ts";

export class ReadableRecords {
  readonly #ref: SegmentRef;
  /** The pieces of this node's damaged frames, in order, with their bytes once a copy had them. */
  readonly #pieces = new Map<Piece, Buffer | undefined>();
  #cachedOffset = Infinity;
  /** This node's table of pieces ends before this offset. */
  #unknownOffset = Infinity;

  constructor(ref: SegmentRef) {
    this.#ref = ref;
  }

  /** Looks up the pieces in the gaps of this node's file. */
  async load(logs: CommitLogs, gaps: readonly FrameRange[]): Promise<void> {
    const ref = this.#ref;
    if (!logs.holds(ref)) return;
    const log = logs.at(ref.log);
    if ((ref.generation ?? 0) === 0) this.#cachedOffset = log.cachedOffset;
    for (const { from, to } of ref.isEvicted === true ? [] : gaps) {
      for (let offset = from; offset < to;) {
        const piece = await log.findPiece(ref, offset);
        if (piece === undefined) {
          this.#unknownOffset = offset;
          return;
        }
        if (piece.timestampMs !== undefined) this.#pieces.set(piece, undefined);
        offset = ref.baseOffset + piece.end.offset;
      }
    }
  }

  /**
   * Saves the intact pieces of a copy, and fills in those of earlier copies, which may repair a
   * frame.
   */
  *merge(plain: Buffer): Steps<void> {
    for (const [piece, known] of this.#pieces) {
      const { start, end } = piece;
      const bytes = plain.subarray(start.position, end.position);
      if (known !== undefined) known.copy(bytes);
      else if (crc32(bytes, start.crc) === end.crc) this.#pieces.set(piece, Buffer.from(bytes));
      yield bytes.length / 8192;
    }
  }

  /** The offsets of a gap that can be read, in order. */
  within(gap: FrameRange): LostRange[] {
    const { baseOffset } = this.#ref;
    const cached = { from: Math.max(gap.from, this.#cachedOffset), to: gap.to };
    const intact = [...this.#pieces].flatMap(([{ start, end }, bytes]) => {
      const from = baseOffset + start.offset;
      const isInside = gap.from <= from && from < Math.min(cached.from, gap.to);
      return bytes !== undefined && isInside ? { from, to: baseOffset + end.offset } : [];
    });
    return cached.from < cached.to ? [...intact, cached] : intact;
  }

  /** True if only another member's table could show what is readable in a gap. */
  isUnknown({ from, to, position, endPosition }: FrameRange): boolean {
    return to > this.#unknownOffset && to - from > 1 && endPosition - position > pieceBytes;
  }
}
