/**
 * Creates the data directory of a new cluster of one node from the backup in a bucket: from a base,
 * and the entries of the journal after it (bootstrap.ts).
 *
 * Invariants:
 * - The result is the whole cluster at one entry, plus a tombstone for each later erasure.
 * - It never joins two histories (forks.ts).
 * - It never ends earlier than was asked for, unless the backup itself ends there.
 * - The new cluster has its own copies of the objects that it needs, because the original may be
 *   alive and delete them. Nothing is written or deleted outside the new cluster's id.
 */
import { withInheritedObjects } from "../../storage/bucket/bucket-state.ts";
import type { Bucket } from "../../storage/bucket/bucket.ts";
import { basePartOf } from "../../storage/bucket/objects.ts";
import { allSegments } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import { isEvicted } from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import { badEntryPage, badEntryText, EntryError } from "../../storage/entry-error.ts";
import { replacing } from "../advance-counters.ts";
import { bootstrapCluster, bootstrapState, whileLocked } from "../bootstrap.ts";
import type { BootstrapParts, RestoredIds } from "../bootstrap.ts";
import type { RestoreSpace } from "../restore-space.ts";
import {
  catalogOf,
  chooseCluster,
  clustersIn,
  timeText,
  UnreachableTime,
} from "./backup-catalog.ts";
import type { Base, Catalog } from "./backup-catalog.ts";
import { BucketCalls } from "./bucket-calls.ts";
import type { BucketCallsParts } from "./bucket-calls.ts";
import { forgetCluster } from "./forget-cluster.ts";
import { foreignMarkerOf, foreignMarkerText, forkText, isInFork } from "./forks.ts";
import type { ForeignMarker, Fork } from "./forks.ts";
import type { HistoryPrefix } from "./lineage.ts";
import { replaceWithHoles } from "./missing-files.ts";
import type { JournalSource, Reached, RestoreTarget } from "./replay-journal.ts";
import { restoreLogs } from "./restore-logs.ts";
import { copySegments, ownersOf } from "./segment-objects.ts";
import { successorsOf } from "./successors.ts";
import type { Successors } from "./successors.ts";

const damageRemedy = "to restore all other records, add --accept-damage";
const wholeSegments = "which leaves out each whole segment, including its readable records";
const evictedRemedy = `first try restore --local, which may get them back; ${damageRemedy}`;
/** How long a failing call for another cluster's objects may delay a restore. */
const othersPatienceMs = 5000;

/** What to restore. */
export interface BucketSourceParts extends BucketCallsParts, RestoreTarget {
  /** May be missing if the bucket has only one cluster. */
  readonly clusterId?: string | undefined;
  /** True to restore even if objects of segments are lost. */
  readonly acceptsDamage?: boolean | undefined;
  /** Called before anything is written, so that the operator can still choose another cluster. */
  readonly onSuccessors?: ((clusterId: string, successors: Successors) => void) | undefined;
}

/** The backup that a restore starts from. */
export interface ChosenBackup extends Pick<Successors, "replacedBy"> {
  readonly calls: BucketCalls;
  readonly clusterId: string;
  readonly catalog: Catalog;
  /** The bases from which the target can be reached, best first. There is at least one. */
  readonly usable: readonly Base[];
}

export interface BucketRestoreParts extends BootstrapParts, BucketSourceParts {
  /** The segment size of the new cluster. Default: that of the original. */
  readonly segmentBytes?: number | undefined;
  /** True to copy the objects of evicted segments without reading them. */
  readonly skipsCheck?: boolean | undefined;
  /** True to download evicted segments too. Nothing is written to any bucket then. */
  readonly isLocal?: boolean | undefined;
  /** The bucket for the copies of evicted segments; default `bucket`. It copies from `bucket`. */
  readonly target?: Bucket | undefined;
}

export interface RestoredFromBucket extends RestoredIds, Reached, Pick<Successors, "replacedBy"> {
  readonly checkpoint: Checkpoint;
  readonly sourceClusterId: string;
  /** Why an older base was used. */
  readonly passedOver: readonly DamageError[];
  /** The objects of evicted segments that are missing or damaged. Their records are lost. */
  readonly lost: readonly string[];
  /** The segments that needed a local file, but have no intact object. They are holes now. */
  readonly holes: readonly SegmentRef[];
  /** The fork, if the backup has two histories and the longer one was restored. */
  readonly fork: Fork | undefined;
  readonly foreignMarker: ForeignMarker | undefined;
}

/**
 * The first step of a restore, and all of a dry run. It only reads.
 *
 * @throws UsageError if the cluster isn't clear; UnreachableTime; DamageError; BucketError.
 */
export async function chooseBackup(parts: BucketSourceParts): Promise<ChosenBackup> {
  const calls = callsTo(parts.bucket, parts);
  const clusterId = await chooseCluster(calls, parts.clusterId);
  const brief = { ...parts, patienceMs: othersPatienceMs, firstPatienceMs: undefined };
  const others = (await clustersIn(calls)).filter((id) => id !== clusterId);
  const successors = await successorsOf(new BucketCalls(brief), clusterId, others);
  parts.onSuccessors?.(clusterId, successors);
  const catalog = await catalogOf(calls, clusterId);
  const usable = outsideForks(
    catalog,
    basesWithout(basesBefore(catalog, parts.untilMs ?? Infinity), parts),
  );
  return { calls, clusterId, catalog, usable, replacedBy: successors.replacedBy };
}

/**
 * Restores a cluster. If that fails, it removes what it has created.
 *
 * @throws UsageError if the directory can't be used, or the cluster isn't clear; UnreachableTime;
 *   DamageError; BucketError; ProglogError `disk-full`; DiskError; the signal's reason.
 */
export async function restoreFromBucket(parts: BucketRestoreParts): Promise<RestoredFromBucket> {
  const { disk, random, skipsCheck = false, target = parts.bucket } = parts;
  const { calls, clusterId, catalog, usable, replacedBy } = await chooseBackup(parts);
  const ids = { nodeId: random.uuid(), clusterId: random.uuid() };
  const copies = { hasBegun: false };
  const write = async (space: RestoreSpace) => {
    const source = { ...parts, calls, clusterId, catalog, space };
    const logs = await restoreLogs(source, usable).catch(async (error: unknown) => {
      const mayBeDeleted = error instanceof UnreachableTime || error instanceof DamageError;
      if (mayBeDeleted) await checkStillThere(calls, clusterId, usable[0]);
      throw error;
    });
    const { base, past, lost: bad, ...replayed } = logs;
    const foreignMarker = await checkForeignMarker(source, past);
    await checkStillThere(calls, clusterId, bad.length > 0 ? base : undefined);
    let state = replayed.checkpoint;
    if (bad[0] !== undefined) {
      const { file, what } = bad[0].damage;
      const fault = `${what}, and ${bad.length} of ${allSegments(state).length} segments are lost`;
      if (parts.acceptsDamage !== true)
        throw new DamageError(file, 0, `${fault}; ${damageRemedy}, ${wholeSegments}`);
      state = await replaceWithHoles(source, state, bad);
    }
    const refs = allSegments(state).filter(isEvicted);
    copies.hasBegun = refs.length > 0;
    const owners = ownersOf(clusterId, state);
    const onCopied = (count: number): void => parts.onProgress?.("copies", count, refs.length);
    const to = target === parts.bucket ? calls : callsTo(target, parts);
    const wanted = { to, owners, clusterId: ids.clusterId, refs, skipsCheck, onCopied };
    const lost = copies.hasBegun ? await copySegments(calls, wanted) : [];
    parts.signal?.throwIfAborted();
    if (lost.length > 0) await checkStillThere(calls, clusterId, base);
    if (lost[0] !== undefined && parts.acceptsDamage !== true) {
      const count = `${lost.length} of ${refs.length} evicted segments are missing or damaged`;
      throw new DamageError(`${clusterId}/${lost[0]}`, 0, `${count}; ${evictedRemedy}`);
    }
    const { segmentBytes = state.segmentBytes } = parts;
    const copy = bootstrapState(parts, ids, { ...withInheritedObjects(state), segmentBytes });
    const checkpoint = parts.replacesSource === true ? replacing(copy, clusterId, state) : copy;
    const fork = catalog.forks.findLast(({ last }) => last < base.index);
    const holes = bad.map(({ ref }) => ref);
    const found = { lost, holes, fork, foreignMarker, replacedBy };
    return { ...replayed, ...found, checkpoint, sourceClusterId: clusterId };
  };
  try {
    const bootstrap = async () => bootstrapCluster(parts, { ids, bytes: 0 }, write);
    return await whileLocked(disk, undefined, bootstrap);
  } catch (error) {
    const { clock } = parts;
    const cleaning = new BucketCalls({ bucket: target, clock, random, patienceMs: 10_000 });
    // Ignore a failed cleanup, to report the original error. `bucket list` shows what is left.
    if (copies.hasBegun) await forgetCluster(cleaning, ids.clusterId).catch(() => undefined);
    if (!(error instanceof EntryError)) throw error;
    const remedy = `To restore the state before it, add --before-entry ${error.entry.index}.`;
    throw new UnreachableTime(`${badEntryText(error.entry)} ${remedy} See ${badEntryPage}`, {
      cause: error,
    });
  }
}

/** @throws UnreachableTime if another history went further, unless the operator names an entry. */
async function checkForeignMarker(
  { calls, catalog, beforeEntry }: JournalSource,
  history: HistoryPrefix,
): Promise<ForeignMarker | undefined> {
  const marker = await foreignMarkerOf(calls, history);
  const isAhead = marker !== undefined && marker.index > catalog.plan.lastIndex;
  if (!isAhead || beforeEntry !== undefined) return marker;
  throw new UnreachableTime(
    `The cluster has two histories: ${foreignMarkerText(marker)} (${marker.key}). ` +
      "So the backup may have the copy's records. " +
      "With --until, choose a time before the copy started. To restore this " +
      `history anyway, add --before-entry ${history.index + 1}.`,
  );
}

/** An object that the store withholds may be intact, so only the operator may skip it. */
function callsTo(bucket: Bucket, parts: BucketSourceParts): BucketCalls {
  const withheldAdvice =
    parts.acceptsDamage === true ? undefined : "To treat it as lost, add --accept-damage.";
  return new BucketCalls({ ...parts, bucket, withheldAdvice });
}

/** The bases that aren't inside a fork. @throws UnreachableTime if there are none. */
function outsideForks({ forks }: Catalog, bases: readonly Base[]): Base[] {
  const usable = bases.filter(({ index }) => !isInFork(forks, index));
  if (usable.length > 0 || forks[0] === undefined) return usable;
  throw new UnreachableTime(`The backup has two histories: ${forkText(forks[0])}.`);
}

/**
 * The bases that don't include the entry to leave out.
 *
 * @throws UnreachableTime if there are none.
 */
function basesWithout(bases: readonly Base[], { beforeEntry = Infinity }: RestoreTarget): Base[] {
  const usable = bases.filter(({ index }) => index < beforeEntry);
  if (usable.length > 0) return usable;
  const first = Math.min(...bases.map(({ index }) => index));
  const fact = `the oldest base includes the entries up to ${first}`;
  throw new UnreachableTime(`--before-entry can't be ${beforeEntry}, because ${fact}.`);
}

/** The bases from which a time can be reached, best first. @throws If there are none. */
function basesBefore({ whole, broken }: Catalog, untilMs: number): Base[] {
  // A base from a clock that was behind has entries that are later than its time.
  const dated = whole.filter(({ atMs }, at) => {
    const beforeMs = whole[at - 1]?.atMs ?? -Infinity;
    return atMs >= beforeMs || (whole[at + 1]?.atMs ?? -Infinity) < beforeMs;
  });
  const byTime = dated.toSorted((one, other) => one.atMs - other.atMs);
  const usable = untilMs === Infinity ? whole : byTime.filter(({ atMs }) => atMs <= untilMs);
  if (usable.length > 0) return usable.toReversed();
  if (whole.length === 0) {
    throw broken.at(-1)?.damage ?? new UnreachableTime("The cluster has no complete backup.");
  }
  const first = timeText(byTime[0]?.atMs ?? 0);
  const oldest = whole[0]?.index ?? 0;
  const { damage } = broken.findLast(({ index, atMs }) => index < oldest && atMs <= untilMs) ?? {};
  const why = damage ? `, and an older base is damaged (${damage.file}: ${damage.what})` : "";
  const fault = `The backup doesn't go back to ${timeText(untilMs)}${why}`;
  throw new UnreachableTime(`${fault}. The earliest time that can be restored is ${first}.`);
}

/**
 * `forget` and an expiry delete the end markers first. Without this check, a journal that they have
 * deleted would look like one that ends there, and a deleted segment like a lost one.
 *
 * @param base Only if something that it needs is missing.
 * @throws UnreachableTime
 */
async function checkStillThere(
  calls: BucketCalls,
  clusterId: string,
  base: Base | undefined,
): Promise<void> {
  let hasOthers = false;
  for await (const { name } of calls.objectsOf(clusterId, "bases/")) {
    if (basePartOf(name)?.part !== "end") continue;
    if (base === undefined || name === base.end.name) return;
    hasOthers = true;
  }
  throw new UnreachableTime(
    hasOthers
      ? "The base has expired, and was deleted during the restore. Run the restore again. If it " +
          "takes longer than the backup is kept, raise the cluster's --backup-keep-ms first."
      : "The backup was deleted during the restore.",
  );
}
