/**
 * Decides where each log should start, according to its retention.
 *
 * Retention by size deletes whole segments, as long as the remaining ones still hold
 * `retentionBytes`. Retention by age deletes individual records, because a small log may never fill
 * a segment. The default log loses only whole segments. Records are only read when a log's first
 * record may have expired, so checking many logs costs little.
 *
 * Retention by age never deletes a job that its queue still needs. Retention by size does, because
 * a full disk is worse.
 *
 * If a leader's clock was ahead, records have timestamps in the future, and seem newer than they
 * are. So records are also deleted once this node has had them for the retention time.
 */
import type { Clock } from "../../common/clock.ts";
import type { LogTrim } from "../../state-machine/log-table.ts";
import type { CommitLogs } from "../../storage/commit-log/commit-logs.ts";
import { DamageError } from "../../storage/damage.ts";

/** The minimum that a log retains. A limit of 0 keeps everything. */
export interface RetentionLimits {
  readonly retentionBytes: number;
  readonly retentionMs: number;
}

export interface Kept extends RetentionLimits {
  readonly log: number;
}

/** The age that triggers a trim. Named logs get 1% of slack, so that trims are batched. */
function lateMs(log: number, retentionMs: number): number {
  return log === 0 ? retentionMs : retentionMs * 1.01;
}

export class LogTrims {
  /** For each log where a queue delays retention: the offset below which records have expired. */
  readonly heldBack = new Map<number, number>();
  readonly #logs: CommitLogs;
  readonly #clock: Pick<Clock, "now" | "wallNow">;
  /** The timestamp of a log's first record, as far as it is known. */
  readonly #oldestMs = new Map<number, number>();
  /** Each log's end offset at an earlier check, and the monotonic time of that check. */
  readonly #earlier = new Map<number, { readonly endOffset: number; readonly atMs: number }>();

  readonly #firstNeeded: (log: number, below: number) => number;

  /**
   * @param clock Its `wallNow` is the cluster's time.
   * @param firstNeeded The first record of a log that a queue still needs, if it's below an offset.
   */
  constructor(
    logs: CommitLogs,
    clock: Pick<Clock, "now" | "wallNow">,
    firstNeeded: (log: number, below: number) => number = () => Infinity,
  ) {
    this.#firstNeeded = firstNeeded;
    this.#logs = logs;
    this.#clock = clock;
  }

  /** The logs to trim now. The timestamps of a damaged log are ignored until it is repaired. */
  async wanted(rows: readonly Kept[]): Promise<LogTrim[]> {
    const trims: LogTrim[] = [];
    const seen = new Set<number>();
    for (const row of rows) {
      seen.add(row.log);
      const byTimestamps = await this.#byTimestamps(row).catch(zeroIfDamaged);
      if (!this.#logs.has(row.log)) continue;
      const { startOffset } = this.#logs.boundsOf(row.log);
      const byAge = Math.max(this.#byTimeHeld(row), byTimestamps);
      const needed = byAge > startOffset ? this.#firstNeeded(row.log, byAge) : Infinity;
      if (needed < byAge) this.heldBack.set(row.log, byAge);
      else this.heldBack.delete(row.log);
      const byBytes = this.#byBytes(row);
      const wanted = Math.max(byBytes, needed < byAge ? this.#cutAt(row.log, needed) : byAge);
      if (wanted > startOffset)
        trims.push(wanted > byBytes ? [row.log, wanted, byBytes] : [row.log, wanted]);
    }
    for (const byLog of [this.#oldestMs, this.#earlier, this.heldBack]) {
      for (const log of byLog.keys()) if (!seen.has(log)) byLog.delete(log);
    }
    return trims;
  }

  #byBytes({ log, retentionBytes }: Kept): number {
    if (retentionBytes === 0) return 0;
    const { segments } = this.#logs.stateOf(log);
    let left = segments.reduce((sum, { bytes }) => sum + bytes, 0);
    let startOffset = 0;
    for (const { bytes, endOffset } of segments.slice(0, -1)) {
      if (left - bytes < retentionBytes) break;
      left -= bytes;
      startOffset = endOffset;
    }
    return startOffset;
  }

  #byTimeHeld({ log, retentionMs }: Kept): number {
    if (retentionMs === 0) return 0;
    const { startOffset } = this.#logs.boundsOf(log);
    const endOffset = this.#cutAt(log, this.#logs.boundsOf(log).endOffset);
    const nowMs = this.#clock.now();
    const earlier = this.#earlier.get(log);
    if (earlier === undefined || earlier.endOffset <= startOffset) {
      this.#earlier.set(log, { endOffset, atMs: nowMs });
      return 0;
    }
    return nowMs - earlier.atMs >= lateMs(log, retentionMs) ? earlier.endOffset : 0;
  }

  async #byTimestamps({ log, retentionMs }: Kept): Promise<number> {
    const nowMs = this.#clock.wallNow();
    if (retentionMs === 0 || !this.#logs.has(log)) return 0;
    const { startOffset, endOffset } = this.#logs.boundsOf(log);
    const expiresMs = (this.#oldestMs.get(log) ?? -Infinity) + lateMs(log, retentionMs);
    if (startOffset === endOffset || nowMs < expiresMs) return 0;
    const commitLog = this.#logs.at(log);
    // Evicted segments are only deleted whole, so that retention never reads the bucket.
    for (
      let ref = commitLog.evicted.at(startOffset);
      ref;
      ref = commitLog.evicted.at(ref.endOffset)
    ) {
      if (ref.stored.lastMs >= nowMs - retentionMs) return ref.baseOffset;
    }
    const wanted = await commitLog.offsetAt(nowMs - retentionMs);
    const [next] = await commitLog.read(wanted, 1);
    // If the log has to be trimmed, its first timestamp isn't noted. The trim may fail, and then
    // the next check must look again.
    if (wanted <= startOffset) this.#oldestMs.set(log, next?.timestampMs ?? nowMs);
    return this.#cutAt(log, wanted);
  }

  /** The last place at or before an offset where a log may be cut. */
  #cutAt(log: number, offset: number): number {
    if (log !== 0) return offset;
    const { segments } = this.#logs.stateOf(log);
    return segments.findLast(({ baseOffset }) => baseOffset <= offset)?.baseOffset ?? 0;
  }
}

function zeroIfDamaged(error: unknown): number {
  if (error instanceof DamageError) return 0;
  throw error;
}
