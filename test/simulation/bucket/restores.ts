/**
 * Restores from a bucket, and recoveries. A restore ends at the right entry, and equals the
 * original there. It may fail only for a time that the backup doesn't have, or with an error
 * about an object that was spoiled, or deleted meanwhile.
 */
import { UnreachableTime } from "../../../src/restore/bucket/backup-catalog.ts";
import { BucketCalls } from "../../../src/restore/bucket/bucket-calls.ts";
import { checkBucket } from "../../../src/restore/bucket/check-bucket.ts";
import { restoreFromBucket } from "../../../src/restore/bucket/restore-from-bucket.ts";
import type { RestoredFromBucket } from "../../../src/restore/bucket/restore-from-bucket.ts";
import { recover } from "../../../src/restore/recover.ts";
import { isLocal } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { SegmentRef } from "../../../src/storage/commit-log/segment.ts";
import { baseName } from "../../../src/storage/bucket/objects.ts";
import type { BaseId } from "../../../src/storage/bucket/objects.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { toolOn } from "../disaster-recovery/offline-tool.ts";
import { wholeBytes } from "../durable-image.ts";
import type { Ledger } from "../model/ledger.ts";
import type { World } from "../world.ts";
import { journalEntriesOf, reachOf, storedBytes } from "./contents.ts";
import { concerns } from "./expected-failures.ts";
import type { RestoredClusterParts } from "./restored-cluster.ts";
import { differenceOf, heldRecords, logsOf } from "./restored.ts";
import type { SharedStore } from "./shared-store.ts";

/** The original cluster after one of its entries. */
export interface Past {
  readonly state: Checkpoint;
  /** Undefined for an entry without a time. */
  readonly stampMs: number | undefined;
}

/** A bucket, and the original's state when the restore starts. */
export interface Source {
  readonly site: SharedStore;
  readonly state: Checkpoint;
}

/** A copy of the bucket, which no cluster changes. */
export interface StillSource extends Source {
  /** The last entry that a leader had reported as uploaded. */
  readonly uploadedIndex: number;
}

/** The entry that a restore has to reach, by the newest kept base that is old enough. */
interface Goal {
  readonly index: number;
  /** The last entry of the journal that follows without a gap. */
  readonly reach: number;
}

type Founded = Omit<RestoredClusterParts, "name">;

export class Restores {
  /** By index. */
  readonly history: Past[] = [];
  readonly #world: World;
  readonly #ledger: Ledger;
  readonly #random: SeededRandom;

  constructor(world: World, ledger: Ledger) {
    this.#world = world;
    this.#ledger = ledger;
    this.#random = new SeededRandom(world.plan.seed, "restores");
  }

  /** Mostly the time of an entry that the backup has. */
  anyTime({ state }: Source): number {
    const random = this.#random;
    const first = random.chance(0.1) ? 0 : (state.bucket?.bases[0]?.index ?? 0);
    const stamps = this.history
      .slice(first, state.appliedIndex + 1)
      .flatMap(({ stampMs }) => stampMs ?? []);
    return stamps.length === 0 ? 0 : random.pick(stamps) + random.pick([-1, 0, 0, 1]);
  }

  /** @returns undefined if the restore has rightly failed. */
  async restore(source: Source, untilMs: number | undefined): Promise<Founded | undefined> {
    const world = this.#world;
    const { site, state } = source;
    const goal = this.#goalOf(source, untilMs);
    const what = `a restore until ${untilMs ?? "the end"} after entry ${state.appliedIndex}`;
    world.note("", "restore", `${what}: ${JSON.stringify([goal, state.bucket])}`);
    const removedCount = site.removed.length;
    const { disk, result } = await this.attempt(source, untilMs);
    // A living original may delete what the restore has chosen.
    const isStill = site.removed.length === removedCount;
    if (result instanceof Error) {
      const isUnreachable = result instanceof UnreachableTime;
      world.note("", "restore", result.message);
      world.count(isUnreachable ? "restores out of reach" : "restores that failed");
      const gone = [...site.spoiled, ...site.removed.slice(removedCount)];
      const isExcused = gone.some((key) => concerns(result, key, state.clusterId));
      if (isExcused || (goal === undefined && isUnreachable)) return undefined;
      return world.violate("restore", `${what} fails: ${result.stack ?? ""}`);
    }
    const fault = this.#faultOfEnd(source, result.index, untilMs, goal);
    if (fault !== undefined) world.violate("restore", `${what} ends at ${result.index}, ${fault}`);
    world.count("restores");
    const made = { site, disk: disk.crash("lose-unsynced"), state: result.checkpoint };
    const isWarned = result.erasures.hasGap && site.spoiled.size > 0;
    const erasedIndex = isStill && !isWarned ? (goal?.reach ?? 0) : 0;
    return this.#compared(what, made, { index: result.index, erasedIndex });
  }

  /** Restores to a new disk, and checks nothing. */
  async attempt(
    { site, state }: Source,
    untilMs: number | undefined,
  ): Promise<{ disk: SimulatedDisk; result: RestoredFromBucket | Error }> {
    const disk = this.#world.newDisk();
    const tool = toolOn(this.#world, disk, this.#random);
    const result = await restoreFromBucket({
      ...tool,
      bucket: site.view("restore", tool.clock),
      clusterId: state.clusterId,
      untilMs,
      nodeName: "restored",
      keepsRetention: true,
    }).catch((error: unknown) => error as Error);
    return { disk, result };
  }

  /** Restores a backup that has been found whole. No damage excuses a failure. */
  async prove(source: StillSource, witness: "a read-back" | "a check"): Promise<void> {
    const world = this.#world;
    const { site, uploadedIndex } = source;
    const what = `${witness} has found the backup whole, but a restore`;
    const { disk, result } = await this.attempt(source, undefined);
    if (result instanceof Error)
      return world.violate("backup", `${what} fails: ${result.stack ?? ""}`);
    const { index, checkpoint: state } = result;
    if (index < uploadedIndex)
      world.violate("backup", `${what} ends at ${index}, not ${uploadedIndex}`);
    this.#compared(
      what,
      { site, disk: disk.crash("lose-unsynced"), state },
      { index, erasedIndex: 0 },
    );
    world.count(`restores after ${witness}`);
  }

  /**
   * Runs `bucket check`. It may fail only at damage or a gap. If it passes, a restore must work.
   */
  async checkAndProve(source: StillSource): Promise<void> {
    const world = this.#world;
    const { site, state } = source;
    const clock = new SimulatedProcess(world.simulation);
    const calls = new BucketCalls({
      bucket: site.view("check", clock),
      clock,
      random: this.#random,
    });
    const { faults, lastIndex } = await checkBucket(calls, state.clusterId, {
      toEntry: source.uploadedIndex,
    });
    const [fault] = faults;
    if (fault !== undefined) {
      if (site.spoiled.size > 0) {
        world.count("checks that found damage");
        return;
      }
      // After an outage, the leader may have left a gap. Until a base follows, the check is right.
      const { journal, bases = [] } = state.bucket ?? {};
      const last = Number(/^the entries \d+ to (\d+) are missing$/.exec(fault.what)?.[1]);
      if (last <= (journal?.startIndex ?? 0) && bases.every(({ index }) => index < last)) {
        world.count("checks that found an open gap");
        return;
      }
      return world.violate("backup", `a check wrongly reports ${JSON.stringify(fault)}`);
    }
    const uploadedIndex = Math.max(source.uploadedIndex, lastIndex);
    await this.prove({ ...source, uploadedIndex }, "a check");
  }

  #goalOf({ site, state }: Source, untilMs = Infinity): Goal | undefined {
    const base = state.bucket?.bases.findLast(({ atMs }) => atMs <= untilMs);
    if (base === undefined) return undefined;
    const prefix = `${state.clusterId}/`;
    const names = site.store.keys(prefix).map((key) => key.slice(prefix.length));
    // If a clock was set back, a time comes twice, and the restore may stop at the first one.
    const times = names
      .filter((name) => name.endsWith("/end"))
      .map((name) => Number(/"atMs":(\d+)/.exec(site.store.read(prefix + name).toString())?.[1]));
    const hasFallen = times.some((atMs, at) => atMs < (times[at - 1] ?? 0));
    if (hasFallen && untilMs < Infinity) return undefined;
    const reach = reachOf(names, base.index);
    const later = this.#firstAfter(base.index, untilMs);
    if (later <= reach) return { index: later - 1, reach };
    const hasGap = names.some((name) => (journalEntriesOf(name)?.[0] ?? 0) > reach);
    return untilMs === Infinity && !hasGap ? { index: reach, reach } : undefined;
  }

  /** The first entry after an index that is stamped later than a time. */
  #firstAfter(index: number, untilMs: number): number {
    for (let at = index + 1; at < this.history.length; at += 1) {
      if ((this.history[at]?.stampMs ?? -Infinity) > untilMs) return at;
    }
    return Infinity;
  }

  #faultOfEnd(
    { site, state }: Source,
    index: number,
    untilMs = Infinity,
    goal?: Goal,
  ): string | undefined {
    // The goal doesn't know of damage. The last time before a damaged object is the one that an
    // error recommends, so it must work, although that object may have entries of the same time.
    const isBeforeDamage =
      this.history.slice(0, index + 1).some(({ stampMs }) => stampMs === untilMs) &&
      [...site.spoiled].some(
        (key) => journalEntriesOf(key.slice(state.clusterId.length + 1))?.[0] === index + 1,
      );
    if (goal !== undefined && index < goal.index && !isBeforeDamage) return `not at ${goal.index}`;
    // After a leader with a fast clock, a base may have entries that are stamped later than it is.
    const { areTrusted, slackMs } = this.#world.wallClocks;
    const bases = areTrusted && slackMs === 0 ? [] : site.store.keys(`${state.clusterId}/bases/`);
    const indexes = bases.map((key) => Number(/bases\/(\d+)/.exec(key)?.[1]));
    const from = Math.max(0, ...indexes.filter((base) => base <= index));
    const later = this.#firstAfter(from, untilMs);
    if (later <= index) return `but entry ${later} is stamped later`;
    // A base that has lost its end marker looks like one that was never finished.
    const isMarked = (base: BaseId): boolean =>
      site.store.bytesOf(`${state.clusterId}/${baseName(base, "end")}`) !== undefined;
    const hasMore = state.bucket?.bases.some((base) => base.index > index && isMarked(base));
    const skipped = this.#firstAfter(index, -1);
    // A time doesn't say which entries of its own millisecond it means.
    const isSameTime = this.history[skipped]?.stampMs === untilMs;
    if (hasMore !== true || skipped >= later || isSameTime) return undefined;
    return `and doesn't report the gap with entry ${skipped}`;
  }

  /** Recovers from a node that is down, and whose entries are all committed. */
  async recover(site: SharedStore, node: SimulatedNode): Promise<Founded> {
    const { disk } = node;
    const { formerClusterId } = await recover({
      ...toolOn(this.#world, disk, this.#random),
      acceptsDamage: false,
    });
    const state = await new SimulatedCheckpoints(disk).load();
    if (state === undefined) return this.#world.violate("restore", "a recovery has no checkpoint");
    this.#world.count("recoveries");
    // The recovery adds an entry of its own.
    const at = { index: state.appliedIndex - 1, erasedIndex: 0, holder: formerClusterId };
    return this.#compared(`a recovery of ${node.name}`, { site, disk, state }, at);
  }

  /** @param at `holder` is the cluster that has the objects, if it isn't the new one. */
  #compared(
    what: string,
    made: Omit<Founded, "records">,
    at: { readonly index: number; readonly erasedIndex: number; readonly holder?: string },
  ): Founded {
    const { site, disk, state: restored } = made;
    const { index, erasedIndex, holder = restored.clusterId } = at;
    const bytesOf = (ref: SegmentRef): Buffer | undefined =>
      isLocal(ref) ? wholeBytes(disk, ref) : storedBytes(site.store, holder, ref);
    const original = this.history[index]?.state;
    const fault =
      original === undefined
        ? "isn't committed"
        : differenceOf({ ledger: this.#ledger, original, restored, bytesOf, erasedIndex });
    if (fault !== undefined) this.#world.violate("restore", `${what}, at entry ${index}, ${fault}`);
    const records = Array.from(logsOf(restored), ([log, state]) => {
      const held = heldRecords(state, bytesOf);
      return [log, typeof held === "string" ? [] : held] as const;
    });
    return { ...made, records: new Map(records) };
  }
}
