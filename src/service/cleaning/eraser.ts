/**
 * Removes the records of erased keys from their logs, and later the tombstones, for one term of a
 * leader. One pass handles all pending erasures of a log. Once passes have rewritten much of a log,
 * the next one waits to batch more erasures. Logs take turns, segment by segment (ADR-0052).
 *
 * If a segment can't be read or replaced, only the erasures that may have a record in it wait. The
 * pass goes on with the others, and fails at its end, so that it's repeated.
 *
 * Invariant: only its own erasure removes a tombstone, because nothing else has the key.
 * Tested in `test/unit/service/cleaning/erasure.test.ts`: "neither compaction nor a later erasure
 * removes an erasure's tombstone".
 *
 * So a key's tombstones go in their order. Otherwise, an erasure would be done while an earlier
 * tombstone still has its key.
 */
import { present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { ProglogError } from "../../common/errors.ts";
import { cutOut, eachKey, isHole, nextRecordPosition } from "../../common/record.ts";
import type { RecordBatch } from "../../common/record.ts";
import { Semaphore } from "../../common/semaphore.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Task } from "../../replica/background.ts";
import { eventLogsIn } from "../../state-machine/queues/events.ts";
import { BucketError } from "../../storage/bucket/bucket.ts";
import type { ErasureRow } from "../../storage/checkpoint/rows.ts";
import { segmentWith } from "../../storage/commit-log/obsolete-files.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { isDamage } from "../../storage/damage.ts";
import { keepsKeys } from "../keys/guard.ts";
import type { PassParts } from "./compaction-pass.ts";
import { collidingKeysIn, isEventBefore, jobNameAt, sharedWith } from "./erased-events.ts";
import { unfinishedMax } from "./erasure-quota.ts";
import { hasKeyAt, KeyOffsets } from "./key-offsets.ts";
import { LogScheduler } from "./log-scheduler.ts";
import { SettingsChanged } from "./rewriter.ts";
import type { Choice, Verdict } from "./rewriter.ts";

export interface EraserParts extends Omit<PassParts, "memoryBytes"> {
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info">;
  readonly signal: AbortSignal;
  readonly task: Task;
}

/** The limits of one pass, which can serve all that an erasure by prefix has started. */
const erasuresMax = unfinishedMax;
const keysBytes = { min: 4 * 1024 * 1024, each: 512 };
/** An entry advances at most this many erasures, so that it's quick to apply. */
const changedMax = 2000;
/** Each pass holds its keys in memory. */
const passesMax = 16;
/** The batching delay grows with each pending erasure, because more are then likely to follow. */
const gatherMs = { each: 5000, most: 60_000 };
/** With this many erasures, a pass is worth its cost. */
const gatheredMax = 10_000;
/** A check reads all erasures of its log. To batch new ones, it's delayed by 1 ms per this many. */
const erasuresPerMs = 100;
/** Erasures aren't delayed for batching until recent passes have rewritten this many bytes. */
const gatherBytesMin = 1024 * 1024;

/** The erasures that one pass handles. */
interface Wanted {
  /** The offsets of their tombstones, in ascending order. */
  readonly offsets: number[];
  /** The offset of each key's newest tombstone. `rawKeys` has the keys in the form of `eachKey`. */
  readonly keys: KeyOffsets;
  readonly rawKeys: Map<string, number>;
  /** The key of each tombstone, by its offset. */
  readonly keyAt: Map<number, string>;
  /** The newest tombstone that has been trimmed, or 0. Its key is unknown. */
  trimmedOffset: number;
}

/** One check of a log, with the errors of the segments that it has skipped. */
interface Pass {
  readonly log: number;
  readonly faults: unknown[];
}

export class Eraser {
  readonly #parts: EraserParts;
  readonly #scheduler: LogScheduler;
  /** Limits concurrent rewrite plans, because each can hold a whole segment in memory. */
  readonly #planning = new Semaphore({ placesMax: 2, waitingMax: passesMax });
  /**
   * For each log, the bytes that its latest burst of passes rewrote, and when the last one ended.
   */
  readonly #recent = new Map<number, { readonly bytes: number; readonly endMs: number }>();
  /** For each pair of event log and job log, the offset of the last erasure that `#catchUp` did. */
  readonly #caughtUp = new Map<string, number>();
  /** For each log, the number of calls that are still appending tombstones to it. */
  readonly #holds = new Map<number, number>();

  constructor(parts: EraserParts) {
    this.#parts = parts;
    this.#scheduler = new LogScheduler({
      ...parts,
      concurrency: passesMax,
      groupOf: (log) => parts.replica.state.logTable.firstPartitionOf(log),
      run: async (log) => this.#check(log),
    });
  }

  /** Call this for each log at the start, and when it has a new erasure or other settings. */
  logChanged(log: number): void {
    const { size } = this.#parts.replica.state.cleaning.erasuresOf(log);
    if (size > 0) this.#scheduler.plan(log, Math.floor(size / erasuresPerMs));
    else this.#recent.delete(log);
  }

  /** Delays a log's next pass until the result is called, but for a minute at most. */
  hold(log: number): () => void {
    this.#holds.set(log, (this.#holds.get(log) ?? 0) + 1);
    return () => {
      const count = (this.#holds.get(log) ?? 0) - 1;
      if (count > 0) this.#holds.set(log, count);
      else if (this.#holds.delete(log)) this.logChanged(log);
    };
  }

  /** Why the last pass over a log has failed, if it has. */
  errorOf(log: number): string | undefined {
    return this.#scheduler.errorOf(log);
  }

  /** True while a log's next pass waits for more erasures. */
  isGathering(log: number): boolean {
    const startMs = this.#holds.has(log) ? Infinity : this.#startOf(this.#pendingIn(log));
    return startMs < Infinity && startMs > this.#parts.deadlines.nowMs();
  }

  /** The erasures that the next pass serves. */
  #pendingIn(log: number): ErasureRow[] {
    const rows = [...this.#parts.replica.state.cleaning.erasuresOf(log).values()];
    return rows.filter(({ removed, purged }) => !removed && !purged).slice(0, erasuresMax);
  }

  /** When the tombstone of an erasure may go; Infinity while its records are still there. */
  expiryOf({ log, removed }: ErasureRow): number {
    const { replica, deadlines } = this.#parts;
    const { tombstoneMs } = replica.state.cleaning.settingsOf(log);
    return removed === undefined ? Infinity : deadlines.expiryOf(removed.atMs, tombstoneMs);
  }

  /** @returns The time until the next check. */
  async #check(log: number): Promise<number> {
    const { replica, deadlines } = this.#parts;
    const open = (): ErasureRow[] =>
      [...replica.state.cleaning.erasuresOf(log).values()].filter(
        ({ purged }) => purged === undefined,
      );
    const pending = (): ErasureRow[] => this.#pendingIn(log);
    const pass: Pass = { log, faults: [] };
    let tried = new Set<number>();
    try {
      if (this.#startOf(pending()) <= deadlines.nowMs()) await this.#removeRecords(pass, pending());
      if (replica.state.restored !== undefined)
        for (const events of eventLogsIn(replica.state, log))
          await this.#catchUp(log, events, open());
      tried = await this.#removeTombstones(pass, open());
      if (pass.faults.length > 0) throw pass.faults[0];
    } catch (error) {
      if (!(error instanceof SettingsChanged) && replica.logs.has(log)) throw error;
    }
    const startMs = this.#startOf(pending());
    // A tombstone that was tried and is still there waits for an earlier one.
    const nextMs = firstOfEachStep(open().filter(({ offset }) => !tried.has(offset))).reduce(
      (first, row) => Math.min(first, this.expiryOf(row)),
      startMs,
    );
    return Math.max(0, nextMs - deadlines.nowMs());
  }

  /** When the pass for these erasures of a log is due; Infinity if there are none. */
  #startOf(rows: readonly ErasureRow[]): number {
    const { replica, deadlines } = this.#parts;
    const [first] = rows;
    if (first === undefined) return Infinity;
    if (this.#holds.has(first.log)) return deadlines.believed(first.atMs) + gatherMs.most;
    const freeBytes = Math.max(gatherBytesMin, replica.logs.bytesOf(first.log) / 2);
    if (this.#bytesBefore(first) < freeBytes || rows.length >= gatheredMax) return 0;
    return deadlines.believed(first.atMs) + Math.min(gatherMs.most, gatherMs.each * rows.length);
  }

  /** How many bytes the passes shortly before an erasure have rewritten. */
  #bytesBefore({ log, atMs }: ErasureRow): number {
    const recent = this.#recent.get(log);
    return recent && this.#parts.deadlines.believed(atMs) < recent.endMs + gatherMs.most
      ? recent.bytes
      : 0;
  }

  async #removeRecords(pass: Pass, rows: readonly ErasureRow[]): Promise<void> {
    const { replica, deadlines, logger } = this.#parts;
    const { log } = pass;
    const { appliedIndex } = replica;
    let offsets = rows.map(({ offset }) => offset);
    for (let from = 0; from < Infinity;) {
      const wanted = await this.#readTombstones(pass, offsets);
      if (wanted.offsets.length === 0) return;
      const choice = this.#choiceFor(
        log,
        wanted,
        await collidingKeysIn(replica, log, wanted.keyAt),
      );
      const failed = await this.#rewrite(pass, await this.#rangesOf(log, wanted), choice, from);
      offsets = failed ? await this.#unaffectedBy(failed, wanted) : wanted.offsets;
      from = failed?.endOffset ?? Infinity;
    }
    const before = this.#bytesBefore(present(rows[0], "a pass serves an erasure"));
    const written = replica.logs
      .stateOf(log)
      .segments.filter(({ generation = 0 }) => generation > appliedIndex);
    const bytes = written.reduce((sum, segment) => sum + segment.bytes, before);
    this.#recent.set(log, { bytes, endMs: deadlines.nowMs() });
    await this.#advance("removed", log, offsets);
    logger.info({ log: replica.state.logTable.nameOf(log), count: offsets.length }, "keys-erased");
  }

  async #advance(type: "removed" | "purged", log: number, all: readonly number[]): Promise<void> {
    for (let from = 0; from < all.length; from += changedMax)
      await this.#parts.rewriter.change({ type, log, offsets: all.slice(from, from + changedMax) });
  }

  #choiceFor(
    log: number,
    { keys, keyAt, trimmedOffset }: Wanted,
    collidingKeys: ReadonlySet<string>,
  ): Choice {
    const tombstones = new Set(this.#parts.replica.state.cleaning.erasuresOf(log).keys());
    const judge = (offset: number, records: Buffer, position: number): Verdict => {
      const isOfKey = hasKeyAt(records, position) && keys.get(records, position) > offset;
      const key =
        isOfKey && collidingKeys.size > 0 ? keyAt.get(keys.get(records, position)) : undefined;
      if (key !== undefined && collidingKeys.has(key) && key === jobNameAt(records, position))
        return "keep";
      return (isOfKey || offset < trimmedOffset) && !tombstones.has(offset) ? "remove" : "keep";
    };
    return { settings: {}, judge };
  }

  /**
   * Removes the events that erasures have missed, because their log was restored on its own. A
   * tombstone there would also erase the events of the key's newer jobs.
   *
   * @throws Any failure, so that the tombstones stay. Only they have the keys.
   */
  async #catchUp(log: number, events: number, rows: readonly ErasureRow[]): Promise<void> {
    const { replica } = this.#parts;
    const [pair, isShared] = [`${events} ${log}`, sharedWith(replica, events)];
    const missed = new Map(rows.filter((row) => !isShared(row)).map((row) => [row.offset, row]));
    const faults: unknown[] = [];
    for (;;) {
      const offsets = [...missed.keys()].filter((one) => one > (this.#caughtUp.get(pair) ?? -1));
      if (offsets.length === 0 || !replica.logs.has(events)) return;
      const { endOffset } = replica.logs.boundsOf(events);
      const wanted = await this.#readTombstones({ log, faults }, offsets.slice(0, erasuresMax));
      const judge = (_offset: number, records: Buffer, at: number): Verdict => {
        const erasure = hasKeyAt(records, at) && missed.get(wanted.keys.get(records, at));
        return erasure && isEventBefore(erasure, records, at) ? "purge" : "keep";
      };
      const rawKeys = new Map([...wanted.rawKeys.keys()].map((key) => [key, endOffset]));
      const ranges = await this.#rangesOf(events, { ...wanted, offsets: [endOffset], rawKeys });
      await this.#rewrite({ log: events, faults }, ranges, { settings: {}, judge }, 0);
      if (faults.length > 0) throw faults[0];
      this.#caughtUp.set(pair, present(wanted.offsets.at(-1), "a tombstone was read"));
    }
  }

  /** The erasures that certainly have no record in a range of offsets. */
  async #unaffectedBy(
    { log, baseOffset, endOffset }: Pick<SegmentRef, "log" | "baseOffset" | "endOffset">,
    { offsets, keyAt }: Wanted,
  ): Promise<number[]> {
    const { replica } = this.#parts;
    const index = keepsKeys(replica, log) ? await replica.keys.open(log) : undefined;
    const unaffected: number[] = [];
    for (const offset of offsets) {
      const rawKey = keyAt.get(offset);
      const found = rawKey === undefined ? undefined : await index?.firstFrom(rawKey, baseOffset);
      // The index doesn't cover trimmed records.
      const isCovered =
        (index?.to ?? 0) >= offset && replica.logs.boundsOf(log).startOffset <= baseOffset;
      const first = isCovered ? (found ?? baseOffset) : baseOffset;
      if (first >= Math.min(offset, endOffset)) unaffected.push(offset);
    }
    return unaffected;
  }

  async #readTombstones(pass: Pass, offsets: readonly number[]): Promise<Wanted> {
    const { logs, appliedIndex, budget } = this.#parts.replica;
    const [{ log }, count] = [pass, offsets.length];
    const bytesMax = Math.max(keysBytes.min, count * keysBytes.each);
    const limits = { bytesMax, count, keyBytes: count * 0x10001 };
    const keys = new KeyOffsets(limits, appliedIndex);
    const wanted: Wanted = {
      offsets: [],
      keys,
      rawKeys: new Map(),
      keyAt: new Map(),
      trimmedOffset: 0,
    };
    /** A bucket read takes long to fail, so skip the rest of an object after one failure. */
    let readableFrom = 0;
    /** The tombstones of a prefix are adjacent, so one read serves many. */
    let batch: RecordBatch | undefined;
    for (const offset of offsets) {
      if (offset < readableFrom) continue;
      batch &&= cutOut(batch, offset, Infinity);
      await budget.lane("background").take(batch === undefined ? 5 : 1);
      try {
        if (offset < logs.boundsOf(log).startOffset) batch = undefined;
        else batch ??= (await logs.at(log).read(offset, 1))[0];
      } catch (error) {
        const { endOffset, isEvicted } = this.#skipSegment(pass, offset, error);
        if (isEvicted === true) readableFrom = endOffset;
        continue;
      }
      if (batch === undefined) wanted.trimmedOffset = offset;
      else if (!isHole(batch)) {
        if (!keys.set(batch.records, 0, offset)) break;
        const tombstone = batch.records.subarray(0, nextRecordPosition(batch.records, 0));
        eachKey(tombstone, (rawKey) => {
          wanted.rawKeys.set(rawKey, offset);
          wanted.keyAt.set(offset, rawKey);
        });
      }
      wanted.offsets.push(offset);
    }
    return wanted;
  }

  /** The offset ranges that may have records of the keys, sorted by their start. */
  async #rangesOf(log: number, { offsets, rawKeys }: Wanted): Promise<OffsetRange[]> {
    const { replica } = this.#parts;
    const { logs } = replica;
    const end = present(offsets.at(-1), "a pass serves an erasure");
    if (!keepsKeys(replica, log)) return [{ from: 0, to: end }];
    const index = await replica.keys.open(log);
    await index.reach(end);
    const endAt = (offset: number): number =>
      segmentWith(logs.stateOf(log).segments, offset)?.endOffset ?? 0;
    /** One matching record per segment, keyed by the segment's end offset. */
    const found = new Map<number, OffsetRange>();
    /** Skips the segments that are rewritten anyway. It remembers each jump. */
    const jumps = new Map<number, number>();
    const pastFound = (start: number): number => {
      let from = jumps.get(start) ?? start;
      for (let next = endAt(from); next > from && found.has(next); next = endAt(from)) from = next;
      jumps.set(start, from);
      return from;
    };
    for (const [rawKey, to] of rawKeys) {
      await replica.budget.lane("background").take(1 / 4);
      for (
        let from = pastFound(logs.boundsOf(log).startOffset);
        from < to;
        from = pastFound(from)
      ) {
        const offset = await index.firstFrom(rawKey, from);
        if (index.to < end || offset === undefined) {
          throw new ProglogError("unavailable", "The log's key index is still being built.");
        }
        if (offset >= to) break;
        from = Math.max(offset + 1, endAt(offset));
        found.set(from, { from: offset, to: offset + 1 });
      }
    }
    // The index doesn't cover trimmed records, but the first segment may still have some.
    const trimmed = { from: 0, to: logs.boundsOf(log).startOffset };
    return [trimmed, ...found.values()].sort((one, other) => one.from - other.from);
  }

  /** Removes the expired tombstones of these erasures. @returns The offsets that it tried. */
  async #removeTombstones(pass: Pass, open: readonly ErasureRow[]): Promise<Set<number>> {
    const { replica, deadlines } = this.#parts;
    const { log } = pass;
    const { tombstoneMs } = replica.state.cleaning.settingsOf(log);
    const due = firstOfEachStep(open).filter((row) => this.expiryOf(row) <= deadlines.nowMs());
    const dueTimes = new Set(due.map(({ removed }) => removed?.atMs));
    const expired = open.filter(({ removed }) => dueTimes.has(removed?.atMs));
    if (expired.length === 0) return new Set();
    let offsets = expired.slice(0, erasuresMax).map(({ offset }) => offset);
    const tried = new Set(offsets);
    const staying = open.find(({ offset }) => !tried.has(offset))?.offset;
    if (staying !== undefined)
      offsets = await this.#removableDespite(pass, offsets, { from: staying, to: staying + 1 });
    for (let from = 0; ;) {
      const going = new Set(offsets);
      const ranges = rangesWith(offsets);
      const judge = (offset: number): Verdict => (going.has(offset) ? "purge" : "keep");
      const failed = await this.#rewrite(pass, ranges, { settings: { tombstoneMs }, judge }, from);
      if (failed === undefined) break;
      from = failed.endOffset;
      offsets = await this.#removableDespite(pass, offsets, { from: failed.baseOffset, to: from });
    }
    await this.#advance("purged", log, offsets);
    return tried;
  }

  /**
   * The tombstones that may be removed although those in the range remain: all earlier ones, and
   * each later one that is the first record of its key since the range's start.
   */
  async #removableDespite(
    pass: Pass,
    offsets: readonly number[],
    { from, to }: OffsetRange,
  ): Promise<number[]> {
    const earlier = offsets.filter((offset) => offset < from);
    const later = offsets.filter((offset) => offset >= to);
    if (later.length === 0) return earlier;
    const rest = { log: pass.log, baseOffset: from, endOffset: Infinity };
    return earlier.concat(await this.#unaffectedBy(rest, await this.#readTombstones(pass, later)));
  }

  /**
   * Rewrites each segment that has a part of these ranges, from an offset on.
   *
   * @returns The segment at which it has stopped, if one has failed.
   */
  async #rewrite(
    pass: Pass,
    ranges: readonly OffsetRange[],
    choice: Choice,
    start: number,
  ): Promise<SegmentRef | undefined> {
    let next = start;
    try {
      for (const { from, to } of ranges) {
        for (next = Math.max(next, from); next < to;) {
          next = await this.#planning.run(undefined, async () =>
            this.#parts.rewriter.rewriteAt(pass.log, next, choice),
          );
        }
      }
      return undefined;
    } catch (error) {
      return this.#skipSegment(pass, next, error);
    }
  }

  /**
   * Records an error, so that the pass can skip the failed segment.
   *
   * @returns The segment with this offset.
   * @throws The error, unless it affects only that segment.
   */
  #skipSegment({ log, faults }: Pass, offset: number, error: unknown): SegmentRef {
    const { replica, signal } = this.#parts;
    if (signal.aborted || !replica.logs.has(log)) throw error;
    const segment = segmentWith(replica.logs.stateOf(log).segments, offset);
    if (segment === undefined || offset >= segment.endOffset) throw error;
    const isOutage = error instanceof BucketError || error instanceof ProglogError;
    if (!isDamage(error) && !(isOutage && segment.isEvicted === true)) throw error;
    faults.push(error);
    return segment;
  }
}

/** One of the erasures whose records were removed at each time. The others expire with it. */
function firstOfEachStep(rows: readonly ErasureRow[]): ErasureRow[] {
  return rows.filter(({ removed }, at) => removed && removed.atMs !== rows[at - 1]?.removed?.atMs);
}

/** Joins ascending offsets into ranges. */
function rangesWith(offsets: readonly number[]): OffsetRange[] {
  const ranges: { from: number; to: number }[] = [];
  for (const offset of offsets) {
    const last = ranges.at(-1);
    if (last?.to === offset) last.to += 1;
    else ranges.push({ from: offset, to: offset + 1 });
  }
  return ranges;
}

interface OffsetRange {
  readonly from: number;
  readonly to: number;
}
