/**
 * Garbage-collects the bucket, for one term of a leader. Every deletion is part of a sweep, which
 * lists all objects first, and deletes nothing if a copy of this cluster wrote any of them.
 *
 * Invariant: an object is deleted only if a committed state shows that no later state, no kept base
 * and no journal after such a base can need it. So a deposed leader's late deletion does no harm.
 * Tested in `test/unit/service/bucket/offloading.test.ts`: "a deposed leader's sweep doesn't take
 * its successor's objects for orphans", "retention never reads the bucket, and objects stay while a
 * base needs them".
 */
import { BucketError, KeptObjects } from "../../storage/bucket/bucket.ts";
import { journalRangeOf } from "../../storage/bucket/objects.ts";
import { markOf } from "../../storage/bucket/writers.ts";
import { Deadlines } from "../cleaning/deadlines.ts";
import { oldestNeeded } from "./bases.ts";
import type { Journal } from "./journal.ts";
import { lostButInBackup, mayBeInBackup } from "./last-copies.ts";
import { orphanStatusOf } from "./orphaned-objects.ts";
import type { OrphanStatus } from "./orphaned-objects.ts";
import { floorOf, scanBucket, storedSegments } from "./scan.ts";
import type { BucketScan, BucketScanParts } from "./scan.ts";
import { change, keepMsOf, stateOf } from "./term.ts";
import { interimVersions } from "./versions.ts";

export interface DeletionParts extends BucketScanParts {
  readonly journal: BucketScanParts["journal"] & Pick<Journal, "end">;
  /** When this node started, by its monotonic clock. */
  readonly startedMs: number;
  /** Called with the result of each scan, before anything is deleted. */
  readonly onScan: (found: BucketScan) => Promise<void>;
}

/** Retired objects are deleted in batches, up to this many times per `retiredMs`. */
const batchCount = 10;
const entryNamesMax = 1000;
/** After this many failed deletions in a row, the next try waits for `retiredMs`. */
const quickTriesMax = 5;

export class Deletion {
  /** The applied index at the start of this term's last completed sweep. */
  sweptIndex = 0;
  /** The lost object that made the last `expire` keep bases beyond their retention. */
  heldBy: string | undefined;
  readonly #parts: DeletionParts;
  readonly #deadlines: Deadlines;
  #batchMs = -Infinity;
  /** When this term's last sweep ended or was refused. */
  #sweptMs = -Infinity;
  /** Each term starts with a sweep, because the previous leader may have used a different store. */
  #isSweepDue = true;
  /** What the last sweep couldn't delete. After `all`, an early retry wouldn't help. */
  #left: "nothing" | "orphans" | "all" = "nothing";
  /** The highest `cleanIndex` that a sweep of this term has tried to reach. */
  #triedIndex = 0;
  #failedCount = 0;
  /** The indexes of the bases in the last listing. */
  #listedBases: readonly number[] = [];

  constructor(parts: DeletionParts) {
    this.#parts = parts;
    this.#deadlines = new Deadlines(() => parts.replica.nowMs());
  }

  /** Sweeps if that is due. Otherwise, it makes no request. */
  async round(): Promise<void> {
    if (!this.#isSweepDue && !this.#isTime()) return;
    this.#isSweepDue = true;
    const due = this.#dueRetired();
    const reachable = this.#reachableIndex(new Set(due));
    const found = await scanBucket(this.#parts);
    this.#listedBases = found.baseIndexes;
    await this.#parts.onScan(found);
    await this.#noteNeighbors();
    try {
      this.#left = found.foreign.length > 0 ? "all" : await this.#delete(found, due, reachable);
      this.sweptIndex = found.index;
      this.#failedCount = 0;
    } catch (error) {
      // Retries are limited, because each one appends entries, and so adds more objects that can't
      // be deleted.
      if (!(error instanceof BucketError)) throw error;
      this.#failedCount += 1;
      if (error.fault !== "refused" && this.#failedCount < quickTriesMax) throw error;
      this.#left = "all";
    }
    // This entry triggers the repair of lost objects (damage/kept-files.ts).
    if (this.#left === "all") await change(this.#parts, { type: "swept", cleanIndex: 0 });
    this.#isSweepDue = false;
    this.#sweptMs = this.#parts.clock.now();
    this.#batchMs = this.#sweptMs;
  }

  #isTime(): boolean {
    const { replica, notes, clock, limits } = this.#parts;
    const { missing = [], damaged = [], strangers } = notes.now;
    const hasProblem =
      this.#left !== "nothing" || missing.length + damaged.length > 0 || !!strangers;
    if (hasProblem && clock.now() - this.#sweptMs >= limits.retiredMs) return true;
    if (this.#left === "all") return false;
    const { sweptMs = -Infinity } = stateOf(this.#parts);
    if (Math.abs(replica.nowMs() - sweptMs) >= limits.sweepMs) return true;
    if (clock.now() - this.#batchMs < limits.retiredMs / batchCount) return false;
    this.#batchMs = clock.now();
    return this.#dueRetired().length + this.#dueVersions().length > 0 || this.#helpsErasure();
  }

  /** Expires the bases that are too old. The next sweep deletes their objects. */
  async expire({ trustsClock }: { readonly trustsClock: boolean }): Promise<void> {
    const { replica, notes, limits, onScan } = this.#parts;
    const { bases, journal } = stateOf(this.#parts);
    const keepMs = keepMsOf(this.#parts);
    const oldest = oldestNeeded({ limits, keepMs, trustsClock }, bases, replica.nowMs());
    const isEnding = keepMs === 0 && journal !== undefined;
    const isDue = isEnding || oldest !== bases[0];
    // If the newest base is lost, a gap is recorded just after it. Keep the previous base then.
    const isAlone = !isEnding && oldest === bases.at(-1);
    const firstKept = () =>
      isAlone && notes.now.gapIndex === (oldest?.index ?? 0) + 1 ? bases.at(-2) : oldest;
    const canExpire = (): boolean => {
      this.heldBy = isDue ? lostButInBackup(replica, notes.now) : undefined;
      return isDue && this.heldBy === undefined && (isEnding || firstKept() !== bases[0]);
    };
    if (!canExpire()) return;
    // Expiry can't be undone, so scan for lost objects first.
    if (isAlone || this.#backsUpEvicted()) await onScan(await scanBucket(this.#parts));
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
      ({ index, atMs }) =>
        index <= floor && this.#deadlines.believed(atMs) + limits.retiredMs <= nowMs,
    );
    return due.map(({ name }) => name);
  }

  /** The retired objects that needn't wait for the backup to expire. */
  #dueVersions(): string[] {
    const { replica, notes, limits } = this.#parts;
    const state = stateOf(this.#parts);
    const [floor, beforeMs] = [floorOf(state), replica.nowMs() - limits.retiredMs];
    const rows = [...replica.state.bucket.retired.values()].filter(
      ({ name, index, atMs }) =>
        index > floor &&
        this.#deadlines.believed(atMs) <= beforeMs &&
        notes.originOf(name) === "own",
    );
    const bases = [...state.bases.map(({ index }) => index), ...this.#listedBases];
    return interimVersions(replica, rows, bases);
  }

  /** The highest `cleanIndex` that a sweep could record now. */
  #reachableIndex(deleted?: ReadonlySet<string>): number {
    const { replica, journal } = this.#parts;
    const state = stateOf(this.#parts);
    let index = Math.min(replica.appliedIndex, floorOf(state));
    for (const row of replica.state.bucket.retired.values()) {
      if (deleted?.has(row.name) !== true) index = Math.min(index, row.index - 1);
    }
    return state.journal === undefined ? index : Math.min(index, journal.index);
  }

  /**
   * True if a sweep would advance an erasure. A wipe follows the last step of each erasure, so
   * entries after the last wipe don't matter.
   */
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
    const byStatus: Record<OrphanStatus, string[]> = { spare: [], early: [], unknown: [], due: [] };
    for (const one of backup.leftovers)
      byStatus[await orphanStatusOf(this.#parts, one, sweep)].push(one.name);
    // Without a retired duplicate, nothing records when an orphan's segment was removed. If this
    // cluster is a copy, it removed the segment after it started, so count from this node's start.
    const isYoung = clock.now() - startedMs < limits.retiredMs;
    const single = new Set(
      backup.leftovers.flatMap(({ name, duplicates }) => (duplicates.length === 0 ? name : [])),
    );
    const orphans = byStatus.due.filter((name) => !isYoung || !single.has(name));
    // Drop their rows first, because a missing object above the floor would count as lost.
    const versions = this.#dueVersions();
    await this.#forget(versions);
    const refusal = await access
      .remove([...backup.needless, ...orphans, ...due, ...versions], signal)
      .then(() => access.forget("deletion"), asKept);
    const kept = new Set(refusal?.keys);
    await this.#forget(due.filter((name) => !kept.has(name)));
    const isClean = orphans.length === byStatus.due.length && byStatus.unknown.length === 0;
    const cleanIndex = [
      ...[...byStatus.early, ...backup.unused].map((name) => markOf(name)?.index ?? 0),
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

  /**
   * Records the other clusters in the bucket. Erasures don't apply to the objects of a former
   * cluster, or of one that was restored from this one.
   */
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
