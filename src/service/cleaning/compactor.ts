/**
 * Compaction keeps only the newest record of each key. This file decides when each log gets a pass,
 * for one term of a leader. The whole algorithm (ADR-0051):
 *
 *     | clean: compacted before | dirty | younger than compactAfterMs |
 *
 * 1. A pass reads the whole log. So it starts only when half of the log is dirty, when a dirty
 *    record is a day old, when tombstones have expired, or when somebody asks for it.
 * 2. The pass reads the dirty records, and notes the newest offset of each key
 *    (compaction-pass.ts). If the keys don't fit in memory, it takes them in rounds.
 * 3. It then reads the segments, oldest first. A record goes if its key has a newer offset. The
 *    active segment is sealed first, and small segments are merged (rewriter.ts).
 * 4. A `rewrite` entry lists the offsets that a segment loses. Every member writes the same new
 *    segment from its own copy (state-machine/cleaning/table.ts). The other records keep their
 *    offsets.
 * 5. A checkpoint lets the old files go, and a `passed` entry moves the end of the clean part.
 * 6. A tombstone stays for `tombstoneMs` after the pass that removed its key's records, so that
 *    readers can see it. A later pass removes it.
 *
 * Only the entries last. A new leader starts an unfinished pass again, and finds less to remove.
 */
import { present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Task } from "../../replica/background.ts";
import type { Replica } from "../../replica/replica.ts";
import { CompactionPass, configOf, expiredPasses } from "./compaction-pass.ts";
import type { PassParts } from "./compaction-pass.ts";
import { LogScheduler } from "./log-scheduler.ts";
import { SettingsChanged } from "./rewriter.ts";

export interface CompactorParts extends PassParts {
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info">;
  readonly signal: AbortSignal;
  readonly task: Task;
}

/** An offset up to which a log is being compacted, perhaps in several passes. */
interface Goal {
  readonly from: number;
  readonly to: number;
  /** By the monotonic clock. */
  readonly sinceMs: number;
}

/** The records below `oldEnd` are at least `ageMs` old. Those below `end` existed at `sinceMs`. */
interface Age {
  readonly ageMs: number;
  readonly oldEnd: number;
  readonly end: number;
  readonly sinceMs: number;
}

/** Two passes run at once, so that a large log doesn't block all others. They share the memory. */
const passesMax = 2;
/** A log is checked this long after an append, and after a pass. */
const intervalMs = 1000;
const dayMs = 24 * 60 * 60 * 1000;
/** Fewer dirty bytes aren't worth a rewrite and a checkpoint, unless segments are smaller. */
const dirtyBytesMin = 1024 * 1024;

/** About how many bytes a log has in a range of offsets. */
export function bytesBetween({ logs }: Replica, log: number, from: number, to: number): number {
  let sum = 0;
  for (const { baseOffset, endOffset, bytes } of logs.stateOf(log).segments) {
    const count = Math.min(endOffset, to) - Math.max(baseOffset, from);
    if (count > 0) sum += (bytes * count) / (endOffset - baseOffset);
  }
  return Math.round(sum);
}

export class Compactor {
  readonly #parts: CompactorParts;
  readonly #scheduler: LogScheduler;
  /** The unsubscribe function for each compacted log. */
  readonly #watched = new Map<number, () => void>();
  readonly #goals = new Map<number, Goal>();
  readonly #ages = new Map<number, Age>();
  readonly #passes = new Map<number, CompactionPass>();
  /** The timestamp of each log's first dirty record. */
  readonly #oldest = new Map<number, { readonly offset: number; readonly atMs: number }>();

  constructor(parts: CompactorParts) {
    this.#parts = { ...parts, memoryBytes: parts.memoryBytes / passesMax };
    this.#scheduler = new LogScheduler({
      ...parts,
      concurrency: passesMax,
      run: async (log) => this.#check(log),
    });
    parts.signal.addEventListener("abort", () => {
      for (const stop of this.#watched.values()) stop();
    });
  }

  /** Call this for each log at the start, and when its settings have changed or it is deleted. */
  logChanged(log: number): void {
    const { replica } = this.#parts;
    if (replica.state.cleaning.settingsOf(log).compact) {
      const appended = (): void => this.#scheduler.plan(log, intervalMs);
      if (!this.#watched.has(log)) this.#watched.set(log, replica.onApplied(appended, log));
      this.#scheduler.plan(log, 0);
      return;
    }
    this.#watched.get(log)?.();
    for (const byLog of [this.#watched, this.#goals, this.#ages, this.#oldest]) byLog.delete(log);
  }

  /** The offset below which a log's records are old enough to be compacted. */
  async endOf(log: number): Promise<number> {
    const { replica, deadlines } = this.#parts;
    const { compactAfterMs } = replica.state.cleaning.settingsOf(log);
    if (compactAfterMs === 0) return replica.logs.boundsOf(log).endOffset;
    const end = await replica.logs.at(log).offsetAt(deadlines.nowMs() - compactAfterMs + 1);
    if (replica.timestampsAheadMs > 0) return Math.max(end, this.#agedEnd(log, compactAfterMs));
    this.#ages.delete(log);
    return end;
  }

  /**
   * Measures the age of records by this leader's monotonic clock. Timestamps never decrease, so
   * they don't show a record's age after a clock has been ahead.
   */
  #agedEnd(log: number, ageMs: number): number {
    const { replica, clock } = this.#parts;
    const age = this.#ages.get(log);
    if (age?.ageMs === ageMs && clock.now() - age.sinceMs < ageMs) return age.oldEnd;
    const oldEnd = age?.ageMs === ageMs ? age.end : 0;
    const end = replica.logs.boundsOf(log).endOffset;
    this.#ages.set(log, { ageMs, oldEnd, end, sinceMs: clock.now() });
    return oldEnd;
  }

  /** Compacts a log up to an offset, which must not be beyond `endOf`. */
  ask(log: number, to: number): void {
    const goal = this.#goals.get(log);
    const from = this.#dirtyFrom(log);
    if (to > Math.max(from, goal?.to ?? 0)) {
      this.#goals.set(log, { from, sinceMs: this.#parts.clock.now(), ...goal, to });
    }
    this.#scheduler.plan(log, 0);
  }

  /** True if nothing below an offset waits for a pass. */
  isDone(log: number, offset: number): boolean {
    const { tombstoneOffset } = this.#parts.replica.state.cleaning.compactionOf(log);
    const hasExpired = tombstoneOffset < offset && expiredPasses(this.#parts, log).length > 0;
    return this.#dirtyFrom(log) >= offset && !hasExpired;
  }

  /** How far the passes up to an offset have come, from 0 to 1. */
  progressOf(log: number, offset: number): number {
    const { from = offset } = this.#goals.get(log) ?? {};
    const reached = Math.max(this.#passes.get(log)?.reached ?? 0, this.#dirtyFrom(log));
    return reached >= offset ? 1 : Math.max(0, (reached - from) / (offset - from));
  }

  /** How long a pass has been due, and why it has failed, if it has. */
  troubleOf(log: number): { readonly dueMs: number; readonly error: string | undefined } {
    const nowMs = this.#parts.clock.now();
    const goalMs = nowMs - (this.#goals.get(log)?.sinceMs ?? nowMs);
    const dueMs = Math.round(Math.max(goalMs, this.#scheduler.waitingMs(log)));
    return { dueMs, error: this.#scheduler.errorOf(log) };
  }

  #dirtyFrom(log: number): number {
    const { logs } = this.#parts.replica;
    const { cleaning } = this.#parts.replica.state;
    return Math.max(cleaning.compactionOf(log).offset, logs.boundsOf(log).startOffset);
  }

  /** @returns The time until the next check. */
  async #check(log: number): Promise<number> {
    try {
      return this.#watched.has(log) ? await this.#compactIfDue(log) : Infinity;
    } catch (error) {
      // In both cases, `logChanged` has already been called.
      if (error instanceof SettingsChanged || !this.#watched.has(log)) return Infinity;
      throw error;
    }
  }

  async #compactIfDue(log: number): Promise<number> {
    const { replica, deadlines } = this.#parts;
    const settings = replica.state.cleaning.settingsOf(log);
    const end = await this.endOf(log);
    const dirtyMs = await this.#untilDirtyAreDue(log, end);
    if (!replica.state.cleaning.hasSettings(log, settings)) throw new SettingsChanged();
    if (dirtyMs <= 0 && !this.#goals.has(log)) this.ask(log, end);
    // The log's `compactAfterMs` may have been raised since the goal was set.
    const to = Math.min(this.#goals.get(log)?.to ?? 0, end);
    if (to > this.#dirtyFrom(log) || expiredPasses(this.#parts, log).length > 0) {
      await this.#pass(log, to > this.#dirtyFrom(log) ? to : 0);
      if (this.#dirtyFrom(log) < (this.#goals.get(log)?.to ?? 0)) return 0;
      this.#goals.delete(log);
      return expiredPasses(this.#parts, log).length > 0 ? 0 : intervalMs;
    }
    if (
      (this.#goals.get(log)?.to ?? 0) <= this.#dirtyFrom(log) ||
      end < replica.logs.boundsOf(log).endOffset
    )
      this.#goals.delete(log);
    const [first] = replica.state.cleaning.compactionOf(log).passes;
    const expiryMs =
      first === undefined ? Infinity : deadlines.expiryOf(first.atMs, settings.tombstoneMs);
    return Math.max(intervalMs / 10, Math.min(dirtyMs, expiryMs - deadlines.nowMs()));
  }

  /** The time until the dirty records below `end` start a pass, unless more are appended. */
  async #untilDirtyAreDue(log: number, end: number): Promise<number> {
    const { replica, deadlines } = this.#parts;
    const from = this.#dirtyFrom(log);
    const { endOffset } = replica.logs.boundsOf(log);
    const { compactAfterMs } = replica.state.cleaning.settingsOf(log);
    const agingMs = end < endOffset ? Math.max(intervalMs, compactAfterMs / 16) : Infinity;
    if (from >= end) return agingMs;
    const bytes = bytesBetween(replica, log, from, end);
    const isHalf = bytes >= bytesBetween(replica, log, 0, from);
    if (isHalf && bytes >= Math.min(dirtyBytesMin, replica.state.segmentBytes)) return 0;
    if (this.#oldest.get(log)?.offset !== from) {
      const [first] = await replica.logs.at(log).read(from, 1);
      this.#oldest.set(log, { offset: from, atMs: first?.timestampMs ?? deadlines.nowMs() });
    }
    const lagMs = Number(configOf(replica, log)["max.compaction.lag.ms"]);
    const withinMs = lagMs > 0 ? Math.min(lagMs, dayMs) : dayMs;
    const { atMs } = present(this.#oldest.get(log), "the oldest dirty record has been read");
    const oldestMs = deadlines.believed(atMs);
    // Counted from when the record became old enough. Otherwise, a pass would always be due.
    const dueMs = oldestMs + (withinMs > compactAfterMs ? withinMs : compactAfterMs + withinMs);
    return Math.min(agingMs, dueMs - deadlines.nowMs());
  }

  async #pass(log: number, to: number): Promise<void> {
    const { replica, clock, logger } = this.#parts;
    const [startMs, before] = [clock.now(), replica.logs.bytesOf(log)];
    const pass = new CompactionPass(this.#parts, log);
    this.#passes.set(log, pass);
    await pass.run(to).finally(() => this.#passes.delete(log));
    const { offset } = replica.state.cleaning.compactionOf(log);
    const [bytes, ms] = [replica.logs.bytesOf(log), Math.round(clock.now() - startMs)];
    logger.info(
      { log: replica.state.logTable.nameOf(log), offset, before, bytes, ms },
      "log-compacted",
    );
  }
}
