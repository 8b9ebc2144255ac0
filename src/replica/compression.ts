/**
 * Compresses a node's sealed segments in the background, one at a time (`--compress`).
 *
 * A segment is compressed only after a durable checkpoint of disk format 4 names it as sealed. So
 * no older release opens a compressed file, and a start cuts one only if that checkpoint is lost.
 *
 * Appends come first: they use up the rate, and compression gets what is left.
 */
import { crc32 } from "node:zlib";

import { setRoutineTimer } from "../common/clock.js";
import type { Clock } from "../common/clock.js";
import { formatFor } from "../common/formats.js";
import type { Logger } from "../observability/logger.js";
import { formatOf } from "../storage/checkpoint/checkpoint.js";
import type { Checkpoint } from "../storage/checkpoint/checkpoint.js";
import type { CommitLogs } from "../storage/commit-log/commit-logs.js";
import { writeCompressed } from "../storage/commit-log/compressed-file.js";
import type { CompressBlock } from "../storage/commit-log/compressed-file.js";
import { segmentName } from "../storage/commit-log/segment.js";
import type { SegmentRef } from "../storage/commit-log/segment.js";
import { SpareRateLimit } from "./rate-limit.js";

export interface CompressionParts {
  readonly logs: CommitLogs;
  /** The disk format that this node has applied. */
  readonly format: () => number;
  /** The newest durable checkpoint. With `isWanted`, it first takes one. */
  readonly checkpoint: (isWanted: boolean) => Promise<Checkpoint | undefined>;
  readonly compressBlock: CompressBlock;
  readonly bytesPerSecond: number;
  readonly clock: Clock;
  readonly logger: Pick<Logger, "debug" | "warn">;
  readonly signal: AbortSignal;
}

const lookMs = 1000;
/** A busy node takes checkpoints by itself. An idle one is asked after this many looks. */
const looksBeforeCheckpoint = 2;
/** After a failure, such as a full disk or damage, the segment is left alone for this long. */
const retryMs = 10_000;
/** However much is appended, compression keeps this share of its rate. */
const shareMin = 1 / 8;

export class Compression {
  readonly #parts: CompressionParts;
  readonly #rateLimit: SpareRateLimit;
  /** For each log, an offset below which all segments are compressed. */
  readonly #doneBelow = new Map<number, number>();
  /** Segments that failed, by name, and when to try them again. */
  readonly #retryAtMs = new Map<string, number>();
  #replacedCount: number;
  #looksWithoutCheckpoint = 0;

  constructor(parts: CompressionParts) {
    this.#parts = parts;
    this.#rateLimit = new SpareRateLimit({ ...parts, creditMsMax: 50, shareMin });
    this.#replacedCount = parts.logs.replacedCount;
  }

  start(): void {
    this.#parts.logs.onRewritten(({ log, baseOffset }) => {
      this.#doneBelow.set(log, Math.min(baseOffset, this.#doneBelow.get(log) ?? 0));
    });
    this.#lookLater();
  }

  /** Plain bytes of the sealed segments that aren't known to be compressed. */
  get pendingBytes(): number {
    const pending = this.#parts.logs.all().flatMap((log) => this.#pendingIn(log));
    return pending.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  #pendingIn(log: number, countMax = Infinity): readonly SegmentRef[] {
    const { logs } = this.#parts;
    return logs.has(log) ? logs.sealedFrom(log, this.#doneBelow.get(log) ?? 0, countMax) : [];
  }

  #lookLater(): void {
    const { clock, logger, signal } = this.#parts;
    if (signal.aborted) return;
    const stop = (): void => timer.cancel();
    const timer = setRoutineTimer(clock, lookMs, () => {
      signal.removeEventListener("abort", stop);
      this.#look()
        .catch((error: unknown) => {
          if (!signal.aborted) logger.warn({ error: String(error) }, "segment-not-compressed");
        })
        .finally(() => this.#lookLater());
    });
    signal.addEventListener("abort", stop, { once: true });
  }

  async #look(): Promise<void> {
    const { logs, format, checkpoint, clock } = this.#parts;
    if (format() < formatFor.compression) return;
    // A repair or a snapshot has brought plain files.
    if (this.#replacedCount !== logs.replacedCount) this.#doneBelow.clear();
    this.#replacedCount = logs.replacedCount;
    for (const log of this.#doneBelow.keys()) if (!logs.has(log)) this.#doneBelow.delete(log);
    for (const [name, atMs] of this.#retryAtMs) {
      if (atMs <= clock.now()) this.#retryAtMs.delete(name);
    }
    const waiting = logs.all().filter((log) => this.#pendingIn(log).length > 0);
    if (waiting.length === 0) return;
    const isWanted = this.#looksWithoutCheckpoint >= looksBeforeCheckpoint;
    const sealedBelow = sealedIn(await checkpoint(isWanted));
    let lacksCheckpoint = false;
    for (const log of waiting) {
      const pending = this.#pendingIn(log);
      const sealed = pending.filter((ref) => ref.endOffset <= (sealedBelow.get(log) ?? 0));
      await this.#compressAll(sealed);
      lacksCheckpoint ||= sealed.length < pending.length;
    }
    this.#looksWithoutCheckpoint =
      lacksCheckpoint && !isWanted ? this.#looksWithoutCheckpoint + 1 : 0;
  }

  /** A segment that fails doesn't hold up the later ones. */
  async #compressAll(refs: readonly SegmentRef[]): Promise<void> {
    const { logs, clock, logger, signal } = this.#parts;
    let areAllDone = true;
    for (const ref of refs) {
      signal.throwIfAborted();
      const segment = segmentName(ref);
      const isGone = (): boolean =>
        !logs.holdsFile(ref) || logs.boundsOf(ref.log).startOffset >= ref.endOffset;
      try {
        if (this.#retryAtMs.has(segment)) areAllDone = false;
        else if (!isGone()) await this.#compress(ref);
      } catch (error) {
        if (signal.aborted || isGone()) continue;
        logger.warn({ segment, error: (error as Error).message }, "segment-not-compressed");
        this.#retryAtMs.set(segment, clock.now() + retryMs);
        return;
      }
      // A rewrite may have put a plain segment before this one, or in its place.
      const [next] = logs.has(ref.log) ? this.#pendingIn(ref.log, 1) : [];
      if (areAllDone && next && segmentName(next) === segment)
        this.#doneBelow.set(ref.log, ref.endOffset);
    }
  }

  async #compress(ref: SegmentRef): Promise<void> {
    const { logs, compressBlock: compress, logger } = this.#parts;
    const commitLog = logs.at(ref.log);
    if (await commitLog.isCompressed(ref.baseOffset)) return;
    let [checksum, storedBytes] = [0, 0];
    await logs.at(ref.log).replaceSegment(ref, async (draft, stopped) => {
      const signal = AbortSignal.any([stopped, this.#parts.signal]);
      const read = async (position: number, bytes: number): Promise<Buffer> => {
        await this.#rateLimit.spend(bytes, signal);
        signal.throwIfAborted();
        const plain = await logs.readRaw(ref, position, bytes);
        checksum = crc32(plain, checksum);
        return plain;
      };
      storedBytes = await writeCompressed(draft, { bytes: ref.bytes, read, compress });
      if (checksum === ref.checksum) return undefined;
      // This starts the repair.
      throw (await commitLog.findDamage(ref.baseOffset)) ?? new Error("the segment has changed");
    });
    logger.debug(
      { segment: segmentName(ref), bytes: ref.bytes, storedBytes },
      "segment-compressed",
    );
  }
}

/** For each log, the offset below which a checkpoint allows compression. */
function sealedIn(checkpoint: Checkpoint | undefined): ReadonlyMap<number, number> {
  if (checkpoint === undefined || formatOf(checkpoint) < formatFor.compression) return new Map();
  const states = [checkpoint, ...(checkpoint.named?.logs ?? []).map(({ state }) => state)];
  const newest = states.flatMap(({ segments }) => segments.at(-1) ?? []);
  return new Map(newest.map(({ log, baseOffset }) => [log, baseOffset]));
}
