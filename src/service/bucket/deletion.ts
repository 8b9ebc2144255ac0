/**
 * Deletes the objects that nothing needs, for one term of a leader. Every deletion is part of a
 * sweep, which lists all objects first, and deletes nothing if a second history wrote any of them.
 *
 * Invariant: an object is deleted only if a committed state shows that no later state, no kept base
 * and no journal after such a base can need it. So a deposed leader's late deletion does no harm.
 * Tested in `test/unit/service/bucket/offloading.test.ts`: "a deposed leader's sweep doesn't take
 * its successor's objects for orphans", "retention never reads the bucket, and objects stay while a
 * base needs them".
 */
import { BucketError, KeptObjects } from "../../storage/bucket/bucket.js";
import { journalRangeOf } from "../../storage/bucket/objects.js";
import { markOf } from "../../storage/bucket/writers.js";
import { Deadlines } from "../cleaning/deadlines.js";
import { oldestNeeded } from "./bases.js";
import type { Journal } from "./journal.js";
import { lostButInBackup, mayBeInBackup } from "./last-copies.js";
import { orphanStatusOf } from "./orphaned-objects.js";
import type { OrphanStatus } from "./orphaned-objects.js";
import { floorOf, scanBucket, storedSegments } from "./scan.js";
import type { BucketScan, BucketScanParts } from "./scan.js";
import { change, keepMsOf, stateOf } from "./term.js";
import { interimVersions } from "./versions.js";

export interface DeletionParts extends BucketScanParts {
  readonly journal: BucketScanParts["journal"] & Pick<Journal, "end">;
  /** When this node started, by its monotonic clock. */
  readonly startedMs: number;
  /** Gets each listing, before anything is deleted. */
  readonly onSurvey: (found: BucketScan) => Promise<void>;
}

/** Retired objects are deleted together, this many times in `retiredMs`. */
const waveCount = 10;
const entryNamesMax = 1000;
/** After this many failed deletions in a row, the next try waits for `retiredMs`. */
const quickTriesMax = 5;

export class Deletion {
  /** The last entry before the newest sweep of this term that has ended. */
  sweptIndex = 0;
  /** The lost object because of which the last `expire` has kept bases that are too old. */
  heldBy: string | undefined;
  readonly #parts: DeletionParts;
  readonly #dates: Deadlines;
  #waveMs = -Infinity;
  /** When the last sweep of this term has ended, or was refused. */
  #sweptMs = -Infinity;
  /** A term starts with a sweep, because its leader may have another store than the one before. */
  #isSweepDue = true;
  /** What the last sweep has left to do. With `all`, another one wouldn't help soon. */
  #left: "nothing" | "orphans" | "all" = "nothing";
  /** The highest `cleanIndex` that a sweep of this term has tried to reach. */
  #triedIndex = 0;
  #failedCount = 0;
  /** The indexes of the bases in the last listing. */
  #listedBases: readonly number[] = [];

  constructor(parts: DeletionParts) {
    this.#parts = parts;
    this.#dates = new Deadlines(() => parts.replica.nowMs());
  }

  /** Sweeps if that is due. Otherwise, it makes no request. */
  async round(): Promise<void> {
    if (!this.#isSweepDue && !this.#isTime()) return;
    this.#isSweepDue = true;
    const due = this.#dueRetired();
    const reachable = this.#reachableIndex(new Set(due));
    const found = await scanBucket(this.#parts);
    this.#listedBases = found.baseIndexes;
    await this.#parts.onSurvey(found);
    await this.#noteNeighbors();
    try {
      this.#left = found.foreign.length > 0 ? "all" : await this.#delete(found, due, reachable);
      this.sweptIndex = found.index;
      this.#failedCount = 0;
    } catch (error) {
      // Each try makes entries, and so adds objects that can't be deleted either.
      if (!(error instanceof BucketError)) throw error;
      this.#failedCount += 1;
      if (error.fault !== "refused" && this.#failedCount < quickTriesMax) throw error;
      this.#left = "all";
    }
    // The repair of lost objects follows this entry (damage/kept-files.ts).
    if (this.#left === "all") await change(this.#parts, { type: "swept", cleanIndex: 0 });
    this.#isSweepDue = false;
    this.#sweptMs = this.#parts.clock.now();
    this.#waveMs = this.#sweptMs;
  }

  #isTime(): boolean {
    const { replica, notes, clock, limits } = this.#parts;
    const { missing = [], damaged = [], strangers } = notes.now;
    const isAmiss = this.#left !== "nothing" || missing.length + damaged.length > 0 || !!strangers;
    if (isAmiss && clock.now() - this.#sweptMs >= limits.retiredMs) return true;
    if (this.#left === "all") return false;
    const { sweptMs = -Infinity } = stateOf(this.#parts);
    if (Math.abs(replica.nowMs() - sweptMs) >= limits.sweepMs) return true;
    if (clock.now() - this.#waveMs < limits.retiredMs / waveCount) return false;
    this.#waveMs = clock.now();
    return this.#dueRetired().length + this.#dueVersions().length > 0 || this.#helpsErasure();
  }

  /** Gives up the bases that are too old. The next sweep deletes them. */
  async expire({ trustsClock }: { readonly trustsClock: boolean }): Promise<void> {
    const { replica, notes, limits, onSurvey } = this.#parts;
    const { bases, journal } = stateOf(this.#parts);
    const keepMs = keepMsOf(this.#parts);
    const oldest = oldestNeeded({ limits, keepMs, trustsClock }, bases, replica.nowMs());
    const isEnding = keepMs === 0 && journal !== undefined;
    const isDue = isEnding || oldest !== bases[0];
    // If the newest base is lost, a gap follows it, and the one before it stays.
    const isAlone = !isEnding && oldest === bases.at(-1);
    const firstKept = () =>
      isAlone && notes.now.gapIndex === (oldest?.index ?? 0) + 1 ? bases.at(-2) : oldest;
    const canExpire = (): boolean => {
      this.heldBy = isDue ? lostButInBackup(replica, notes.now) : undefined;
      return isDue && this.heldBy === undefined && (isEnding || firstKept() !== bases[0]);
    };
    if (!canExpire()) return;
    // The entry can't be undone, so a loss must be known before it.
    if (isAlone || this.#backsUpEvicted()) await onSurvey(await scanBucket(this.#parts));
    if (!canExpire()) return;
    this.#isSweepDue = true;
    if (isEnding) await this.#parts.journal.end();
    else await change(this.#parts, { type: "expired", index: firstKept()?.index ?? 0 });
  }

  /** True if the backup may have the only other copy of an evicted segment. */
  #backsUpEvicted(): boolean {
    const { replica } = this.#parts;
    return [...storedSegments(replica.logs).values()].some(
      (ref) => ref.isEvicted === true && mayBeInBackup(replica, ref),
    );
  }

  #dueRetired(): string[] {
    const { replica, limits, signal } = this.#parts;
    signal.throwIfAborted();
    const [floor, nowMs] = [floorOf(stateOf(this.#parts)), replica.nowMs()];
    const due = [...replica.state.bucket.retired.values()].filter(
      ({ index, atMs }) => index <= floor && this.#dates.believed(atMs) + limits.retiredMs <= nowMs,
    );
    return due.map(({ name }) => name);
  }

  /** The retired objects that needn't wait for the backup to expire. */
  #dueVersions(): string[] {
    const { replica, notes, limits } = this.#parts;
    const state = stateOf(this.#parts);
    // If a deletion fails, the next leader must know the object as a leftover of its own history.
    if (!notes.isCommittedWriter) return [];
    const [floor, beforeMs] = [floorOf(state), replica.nowMs() - limits.retiredMs];
    const rows = [...replica.state.bucket.retired.values()].filter(
      ({ name, index, atMs }) =>
        index > floor && this.#dates.believed(atMs) <= beforeMs && notes.originOf(name) === "own",
    );
    const bases = [...state.bases.map(({ index }) => index), ...this.#listedBases];
    return interimVersions(replica, rows, bases);
  }

  /** The most that a sweep could make of `cleanIndex` now. */
  #reachableIndex(deleted?: ReadonlySet<string>): number {
    const { replica, journal } = this.#parts;
    const state = stateOf(this.#parts);
    let index = Math.min(replica.appliedIndex, floorOf(state));
    for (const row of replica.state.bucket.retired.values()) {
      if (deleted?.has(row.name) !== true) index = Math.min(index, row.index - 1);
    }
    return state.journal === undefined ? index : Math.min(index, journal.index);
  }

  /** A wipe follows the last step of each erasure, so later entries don't matter to any. */
  #helpsErasure(): boolean {
    const { cleaning } = this.#parts.replica.state;
    if (cleaning.unfinishedCount === 0) return false;
    const reached = Math.max(this.#triedIndex, stateOf(this.#parts).cleanIndex);
    return Math.min(this.#reachableIndex(), cleaning.wipes.index) > reached;
  }

  /** @returns What is left to delete. */
  async #delete(
    backup: BucketScan,
    due: readonly string[],
    reachable: number,
  ): Promise<"nothing" | "orphans"> {
    const { access, clock, startedMs, limits, signal } = this.#parts;
    const sweep = { floor: floorOf(stateOf(this.#parts)), due: new Set(due) };
    const fates: Record<OrphanStatus, string[]> = { spare: [], early: [], unknown: [], due: [] };
    for (const one of backup.leftovers)
      fates[await orphanStatusOf(this.#parts, one, sweep)].push(one.name);
    // Without a retired twin, no row says since when the segment is gone. A copy has removed it
    // after its start.
    const isYoung = clock.now() - startedMs < limits.retiredMs;
    const single = new Set(
      backup.leftovers.flatMap(({ name, twins }) => (twins.length === 0 ? name : [])),
    );
    const orphans = fates.due.filter((name) => !isYoung || !single.has(name));
    // Their rows go first, because a missing object above the floor would count as a loss.
    const versions = this.#dueVersions();
    await this.#forget(versions);
    const refusal = await access
      .remove([...backup.needless, ...orphans, ...due, ...versions], signal)
      .then(() => access.forget("deletion"), asKept);
    const kept = new Set(refusal?.keys);
    await this.#forget(due.filter((name) => !kept.has(name)));
    const isClean = orphans.length === fates.due.length && fates.unknown.length === 0;
    const cleanIndex = [
      ...[...fates.early, ...backup.unused].map((name) => markOf(name)?.index ?? 0),
      ...Array.from(kept, (name) => this.#cleanIndexWith(name)),
    ].reduce((least, index) => Math.min(least, index), reachable);
    const swept = {
      type: "swept",
      cleanIndex: Math.min(cleanIndex, backup.firstIndex),
    } as const;
    await change(this.#parts, isClean ? swept : { ...swept, cleanIndex: 0 });
    this.#triedIndex = reachable;
    if (refusal) throw refusal;
    return isClean ? "nothing" : "orphans";
  }

  /** Drops the rows of retired objects. */
  async #forget(names: readonly string[]): Promise<void> {
    for (let from = 0; from < names.length; from += entryNamesMax) {
      await change(this.#parts, {
        type: "deleted",
        names: names.slice(from, from + entryNamesMax),
      });
    }
  }

  /** The highest `cleanIndex` while the store keeps this object. */
  #cleanIndexWith(name: string): number {
    if (/^(?:probes|markers)\//.test(name)) return Infinity;
    const retired = this.#parts.replica.state.bucket.retired.get(name);
    return retired === undefined ? (journalRangeOf(name)?.first ?? 0) : retired.index - 1;
  }

  /** No erasure reaches the objects of a former cluster, or of one that was restored from this. */
  async #noteNeighbors(): Promise<void> {
    const { replica, access, notes, signal } = this.#parts;
    const hasErased = replica.logs
      .all()
      .some((log) => replica.state.cleaning.erasuresOf(log).size > 0);
    if (!hasErased && (notes.now.neighbors ?? []).length === 0) return;
    try {
      const neighbors = await access.neighbors(signal);
      await notes.update(() => ({ neighbors }));
    } catch (error) {
      // The failure is logged, no deletion depends on this, and the next sweep asks again.
      if (!(error instanceof BucketError)) throw error;
    }
  }

  /** Makes the next round list all objects. */
  sweepSoon(): void {
    this.#isSweepDue = true;
  }
}

function asKept(error: unknown): KeptObjects {
  if (error instanceof KeptObjects) return error;
  throw error;
}
