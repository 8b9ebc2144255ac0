/**
 * Retention: the leader regularly checks which of the oldest segments may be deleted, and proposes
 * an entry that trims the log. So every node deletes the same records at the same entry (ADR-0017).
 *
 * The rules below are for the default log; log-trims.ts has the rules for named logs.
 *
 * Only whole sealed segments are deleted, the oldest first. A segment is deleted if the remaining
 * ones still hold the minimum number of bytes, or if its newest record is older than the minimum
 * age, by the leader's wall clock. If a leader's clock was ahead, records have timestamps in the
 * future, and seem newer than they are. So a segment is also deleted once the leader itself has had
 * it for the minimum age.
 */
import type { Clock } from "../../common/clock.js";
import { sleep } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import type { Logger } from "../../observability/logger.js";
import type { DefaultRetention, LogRow } from "../../storage/checkpoint/checkpoint.js";
import type { CommitLog } from "../../storage/commit-log/commit-log.js";
import type { SegmentRef } from "../../storage/commit-log/segment.js";
import type { LogTrim } from "./log-trims.js";

export interface RetentionParts {
  readonly commitLog: CommitLog;
  readonly replica: {
    readonly isLeader: boolean;
    /** False while a change of retention may be in the log without being applied. */
    readonly isLogTableSettled: boolean;
    /** The named logs, and what each log of the cluster keeps. */
    readonly logTable: {
      readonly defaultRetention: DefaultRetention;
      readonly size: number;
      rows(): Iterable<LogRow>;
    };
    trim(startOffset: number): Promise<void>;
    changeLogs(changes: { readonly trim: readonly LogTrim[] }): Promise<void>;
    retryRemoval(): void;
  };
  /** Decides where named logs should start. */
  readonly trims: { wanted(rows: Iterable<LogRow>): Promise<readonly LogTrim[]> };
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /**
   * Minimum bytes of records to keep, unless the cluster has set another value; 0 keeps everything.
   */
  readonly bytes: number;
  /** Minimum time to keep records, unless the cluster has set another value; 0 keeps everything. */
  readonly ageMs: number;
  /** Time between two checks. */
  readonly intervalMs: number;
}

export class Retention {
  readonly #parts: RetentionParts;
  /** Newest timestamp of segments that were checked and still exist, by base offset. */
  #newest = new Map<number, number>();
  /** When this node first saw each sealed segment, by a clock that never jumps. */
  #seen = new Map<number, number>();

  constructor(parts: RetentionParts) {
    this.#parts = parts;
  }

  start(): void {
    void this.#run();
  }

  get #bytes(): number {
    return this.#parts.replica.logTable.defaultRetention.retentionBytes ?? this.#parts.bytes;
  }

  get #ageMs(): number {
    return this.#parts.replica.logTable.defaultRetention.retentionMs ?? this.#parts.ageMs;
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    const { clock, intervalMs, logger, signal } = this.#parts;
    while (!signal.aborted) {
      await sleep(clock, intervalMs, signal).catch(() => undefined);
      if (signal.aborted) return;
      try {
        await this.#look();
      } catch (thrown) {
        // There is no leader, or a damaged segment is being repaired. The next check tries again.
        logger.debug({ error: ProglogError.from(thrown).message }, "retention-postponed");
      }
    }
  }

  async #look(): Promise<void> {
    const { replica, logger } = this.#parts;
    replica.retryRemoval();
    if (!replica.isLeader) return;
    if (this.#bytes > 0 || this.#ageMs > 0) {
      const settings = replica.logTable.defaultRetention;
      const startOffset = await this.#startWanted();
      const isCurrent = settings === replica.logTable.defaultRetention && this.#mayTrim;
      if (startOffset !== undefined && isCurrent) {
        await replica.trim(startOffset);
        logger.info({ startOffset }, "log-trimmed");
      }
    }
    if (replica.logTable.size > 0) await this.#trimNamed();
  }

  /** A trim must not follow an entry that tells the cluster to keep the records. */
  get #mayTrim(): boolean {
    const { replica } = this.#parts;
    return replica.isLeader && replica.isLogTableSettled;
  }

  /** All trims share one entry. */
  async #trimNamed(): Promise<void> {
    const { replica, trims, logger } = this.#parts;
    const rows = new Set(replica.logTable.rows());
    const wanted = await trims.wanted(rows);
    if (wanted.length === 0) return;
    // A row is replaced when the log's settings change.
    const unchanged = [...replica.logTable.rows()].filter((row) => rows.has(row));
    const logs = new Set(unchanged.map(({ log }) => log));
    const trim = wanted.filter(([log]) => logs.has(log));
    if (trim.length === 0 || !this.#mayTrim) return;
    await replica.changeLogs({ trim });
    logger.debug({ logs: trim.length }, "logs-trimmed");
  }

  /** Where the log should start; undefined if it can stay as it is. */
  async #startWanted(): Promise<number | undefined> {
    const { commitLog } = this.#parts;
    const bytes = this.#bytes;
    const sealed = commitLog.sealedSegments();
    for (const { baseOffset } of sealed) {
      if (!this.#seen.has(baseOffset)) this.#seen.set(baseOffset, this.#parts.clock.now());
    }
    this.#forgetBelow(commitLog.startOffset);
    let left = commitLog.state().segments.reduce((sum, ref) => sum + ref.bytes, 0);
    let startOffset: number | undefined;
    for (const ref of sealed) {
      const isTooMuch = bytes > 0 && left - ref.bytes >= bytes;
      if (!isTooMuch && !(await this.#isTooOld(ref))) break;
      startOffset = ref.endOffset;
      left -= ref.bytes;
    }
    return startOffset;
  }

  async #isTooOld(ref: SegmentRef): Promise<boolean> {
    const { clock } = this.#parts;
    const ageMs = this.#ageMs;
    if (ageMs === 0) return false;
    const seenMs = this.#seen.get(ref.baseOffset) ?? Infinity;
    return seenMs < clock.now() - ageMs || (await this.#newestOf(ref)) < clock.wallNow() - ageMs;
  }

  /** Timestamp of a segment's last record. Timestamps never decrease along the log. */
  async #newestOf({ baseOffset, endOffset }: SegmentRef): Promise<number> {
    const known = this.#newest.get(baseOffset);
    if (known !== undefined) return known;
    const [last] = await this.#parts.commitLog.read(endOffset - 1, 1);
    const timestampMs = last?.timestampMs ?? Infinity;
    this.#newest.set(baseOffset, timestampMs);
    return timestampMs;
  }

  #forgetBelow(startOffset: number): void {
    const isHere = ([base]: readonly [number, number]): boolean => base >= startOffset;
    this.#newest = new Map([...this.#newest].filter(isHere));
    this.#seen = new Map([...this.#seen].filter(isHere));
  }
}
