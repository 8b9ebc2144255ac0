/**
 * Creates the data directory of a new cluster of one node from the backup in a bucket: from a base,
 * and the entries of the journal after it (founding.ts).
 *
 * Invariants:
 * - The result is the whole cluster at one entry, plus a tombstone for each later erasure.
 * - It never ends earlier than was asked for, unless the backup itself ends there.
 * - The new cluster has its own copies of the objects that it needs, because the original may be
 *   alive and delete them. Nothing is written or deleted outside the new cluster's id.
 */
import { present } from "../../../common/assert.js";
import type { Entry } from "../../../raft/index.js";
import { withInheritedObjects } from "../../../storage/bucket/bucket-state.js";
import { basePartOf } from "../../../storage/bucket/objects.js";
import { allSegments, isLocal } from "../../../storage/checkpoint/checkpoint.js";
import type { Checkpoint } from "../../../storage/checkpoint/checkpoint.js";
import { bytesIn, isEvicted, logDirectory } from "../../../storage/commit-log/segment.js";
import { namedDirectory } from "../../../storage/commit-log/segment.js";
import type { SegmentRef } from "../../../storage/commit-log/segment.js";
import { DamageError } from "../../../storage/damage.js";
import { badEntryPage, badEntryText, EntryError } from "../../../storage/entry-error.js";
import { foundCluster, founded, whileLocked } from "../founding.js";
import type { FoundingParts, RestoredIds } from "../founding.js";
import type { RestoreRoom } from "../restore-room.js";
import { writeCluster } from "../restore-writing.js";
import { basesOf, chooseCluster, openBase, timeText, UnreachableTime } from "./backup-catalog.js";
import type { Base, Bases } from "./backup-catalog.js";
import { asDamage, BucketCalls } from "./bucket-calls.js";
import type { BucketCallsParts } from "./bucket-calls.js";
import { forgetCluster } from "./forget-cluster.js";
import { journalFromEntry, stampOf } from "./journal-reading.js";
import type { Hole } from "./journal-reading.js";
import { LaterErasures } from "./later-erasures.js";
import type { RepeatedErasures } from "./later-erasures.js";
import { Replay } from "../replay.js";
import { copySegments, downloadSegment, isStored } from "./segment-objects.js";
import { workAhead } from "./work-ahead.js";

/** Stamps may fall by this much when another member starts to lead. */
const clocksApartMsMax = 5000;

/** `base` counts bytes, `copies` objects, and the others bytes of the journal. */
export type RestoreStep = "base" | "journal" | "erasures" | "copies";

export interface BucketRestoreParts extends FoundingParts, BucketCallsParts {
  /** May be missing if the bucket has only one cluster. */
  readonly clusterId?: string | undefined;
  /** The restore stops before the first entry that is stamped later. */
  readonly untilMs?: number | undefined;
  /** The restore stops before the entry with this index at the latest. */
  readonly beforeEntry?: number | undefined;
  /** The segment size of the new cluster. Default: that of the original. */
  readonly segmentBytes?: number | undefined;
  /** True to restore even if objects of evicted segments are lost. */
  readonly acceptsDamage?: boolean | undefined;
  /** True to copy the objects of evicted segments without reading them. */
  readonly skipsCheck?: boolean | undefined;
  readonly onProgress?: ((step: RestoreStep, done: number, all?: number) => void) | undefined;
}

interface Replayed {
  readonly checkpoint: Checkpoint;
  /** The last entry of the original that the state has. */
  readonly index: number;
  /** The time of that entry or of the base, whichever is later. */
  readonly atMs: number;
  /** True if the backup has nothing later. */
  readonly isNewest: boolean;
  /** True if entries that were left out have earlier stamps, because a clock was set back. */
  readonly hasEarlierStamps: boolean;
  readonly erasures: RepeatedErasures;
}

export interface RestoredFromBucket extends RestoredIds, Replayed {
  readonly sourceClusterId: string;
  /** Why an older base was used. */
  readonly passedOver: readonly DamageError[];
  /** The objects of evicted segments that are missing or damaged. Their records are lost. */
  readonly lost: readonly string[];
}

/**
 * Restores a cluster. If that fails, it removes what it has created.
 *
 * @throws UsageError if the directory can't be used, or the cluster isn't clear; UnreachableTime;
 *   DamageError; BucketError; ProglogError `disk-full`; DiskError; the signal's reason.
 */
export async function restoreFromBucket(parts: BucketRestoreParts): Promise<RestoredFromBucket> {
  const { disk, random, skipsCheck = false } = parts;
  const calls = new BucketCalls(parts);
  const clusterId = await chooseCluster(calls, parts.clusterId);
  const bases = await basesOf(calls, clusterId);
  const usable = basesWithout(basesBefore(bases, parts.untilMs ?? Infinity), parts);
  const ids = { nodeId: random.uuid(), clusterId: random.uuid() };
  const copies = { hasBegun: false };
  const write = async (room: RestoreRoom) => {
    const source = { ...parts, calls, clusterId, bases, room };
    const { checkpoint: state, ...replayed } = await fromAny(source, usable);
    await checkNotForgotten(calls, clusterId);
    const refs = allSegments(state).filter(isEvicted);
    copies.hasBegun = refs.length > 0;
    const owners = [clusterId, ...(state.bucket?.sources ?? [])] as const;
    const onCopied = (count: number): void => parts.onProgress?.("copies", count, refs.length);
    const wanted = { owners, clusterId: ids.clusterId, refs, skipsCheck, onCopied };
    const lost = copies.hasBegun ? await copySegments(calls, wanted) : [];
    parts.signal?.throwIfAborted();
    if (lost[0] !== undefined && parts.acceptsDamage !== true) {
      const count = `${lost.length} of ${refs.length} evicted segments are missing or damaged`;
      const remedy = "to restore all other records, add --accept-damage";
      throw new DamageError(`${clusterId}/${lost[0]}`, 0, `${count}; ${remedy}`);
    }
    const { segmentBytes = state.segmentBytes } = parts;
    const checkpoint = founded(parts, ids, { ...withInheritedObjects(state), segmentBytes });
    return { ...replayed, checkpoint, lost, sourceClusterId: clusterId };
  };
  try {
    const found = async () => foundCluster(parts, { ids, bytes: 0 }, write);
    return await whileLocked(disk, undefined, found);
  } catch (error) {
    const { bucket, clock } = parts;
    const cleaning = new BucketCalls({ bucket, clock, random, patienceMs: 10_000 });
    // Why the restore failed matters more. `bucket list` shows what is left.
    if (copies.hasBegun) await forgetCluster(cleaning, ids.clusterId).catch(() => undefined);
    if (!(error instanceof EntryError)) throw error;
    const remedy = `To restore the state before it, add --before-entry ${error.entry.index}.`;
    throw new UnreachableTime(`${badEntryText(error.entry)} ${remedy} See ${badEntryPage}`, {
      cause: error,
    });
  }
}

/** The bases that don't include the entry to leave out. @throws UnreachableTime without any. */
function basesWithout(
  bases: readonly Base[],
  { beforeEntry = Infinity }: BucketRestoreParts,
): Base[] {
  const usable = bases.filter(({ index }) => index < beforeEntry);
  if (usable.length > 0) return usable;
  const first = Math.min(...bases.map(({ index }) => index));
  const fact = `the oldest base includes the entries up to ${first}`;
  throw new UnreachableTime(`--before-entry can't be ${beforeEntry}, because ${fact}.`);
}

/** The bases from which a time can be reached, best first. @throws Without any. */
function basesBefore({ whole, broken }: Bases, untilMs: number): Base[] {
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
  const fault = `The backup doesn't go back to ${timeText(untilMs)}`;
  throw new UnreachableTime(`${fault}. The earliest time that can be restored is ${first}.`);
}

/**
 * `forget` deletes the end markers first. Without this check, a journal that it has deleted would
 * look like one that ends there.
 *
 * @throws UnreachableTime
 */
async function checkNotForgotten(calls: BucketCalls, clusterId: string): Promise<void> {
  for await (const { name } of calls.objectsOf(clusterId, "bases/")) {
    if (basePartOf(name)?.part === "end") return;
  }
  throw new UnreachableTime("The backup was deleted during the restore.");
}

interface Source extends BucketRestoreParts {
  readonly calls: BucketCalls;
  readonly clusterId: string;
  readonly bases: Bases;
  readonly room: RestoreRoom;
}

/** Tries one base after the other. The journal has what lies between them. */
async function fromAny(source: Source, usable: readonly Base[]) {
  const { disk, bases } = source;
  const passedOver: DamageError[] = [];
  for (const base of usable) {
    const result = await fromBase(source, base).catch((error: unknown) => {
      if (!(error instanceof UnreachableTime) || passedOver[0] === undefined)
        return asDamage(error);
      throw new UnreachableTime(
        `A base can't be used (${passedOver[0].message}). ${error.message}`,
      );
    });
    if (!(result instanceof DamageError)) {
      const isPassed = ({ index }: Pick<Base, "index">) =>
        base.index < index && index <= result.index;
      const broken = bases.broken.filter(isPassed).map(({ damage }) => damage);
      return { ...result, passedOver: [...passedOver, ...broken] };
    }
    passedOver.push(result);
    for (const directory of [logDirectory(0), namedDirectory]) await disk.removeTree(directory);
  }
  throw present(passedOver[0], "a base was tried");
}

async function fromBase(source: Source, base: Base): Promise<Replayed> {
  const replay = await Replay.open(source, await writeBase(source, base));
  try {
    const reached = await replayJournal(source, replay, base);
    return { ...reached, checkpoint: await replay.finish() };
  } finally {
    await replay.close();
  }
}

/** Writes the local segments of a base. @returns Its state. */
async function writeBase(source: Source, base: Base): Promise<Checkpoint> {
  const { calls, disk, signal, onProgress } = source;
  const { backup, checkpoint } = await openBase(calls, base);
  const local = allSegments(checkpoint).filter(isLocal);
  const all = bytesIn(local);
  source.room.check(all);
  const owners = [source.clusterId, ...(checkpoint.bucket?.sources ?? [])] as const;
  const downloads = workAhead(local.filter(isStored), async (ref) =>
    downloadSegment(calls, owners, ref),
  );
  async function* downloaded(): AsyncGenerator<Buffer, void, undefined> {
    const next = await downloads.next();
    if (next.done !== true) yield next.value;
  }
  const bytesOf = (ref: SegmentRef) => (isStored(ref) ? downloaded() : backup.segment(ref));
  let done = 0;
  const beforeWrite = (bytes: number): void => {
    signal?.throwIfAborted();
    done += bytes;
    onProgress?.("base", done, all);
  };
  await writeCluster({ disk, bytesOf, beforeWrite }, checkpoint);
  await backup.finish();
  return checkpoint;
}

/** Applies the journal up to the time, and then the erasures in the rest of it. */
async function replayJournal(source: Source, replay: Replay, base: Base) {
  const { calls, clusterId, untilMs = Infinity, beforeEntry, signal, onProgress } = source;
  let [index, atMs, bytes] = [replay.index, base.atMs, 0];
  let later: LaterErasures | undefined;
  let hasEarlierStamps = false;
  const isEarlier = (entry: Entry): boolean =>
    untilMs < Infinity &&
    entry.index < (beforeEntry ?? Infinity) &&
    stampOf(entry) > 0 &&
    stampOf(entry) < untilMs - clocksApartMsMax;
  for await (const piece of journalFromEntry(calls, clusterId, index + 1)) {
    signal?.throwIfAborted();
    if (piece.kind === "hole") {
      if (later === undefined) checkReached(source, { index, atMs }, piece);
      later ??= new LaterErasures({ ...source, replay });
      await later.add(piece);
      continue;
    }
    for (const entry of later === undefined ? piece.entries : []) {
      const stampMs = stampOf(entry);
      if (stampMs > untilMs || entry.index === beforeEntry) {
        later = new LaterErasures({ ...source, replay });
        break;
      }
      const pause = replay.apply(entry);
      if (pause !== undefined) await pause;
      [index, atMs] = [entry.index, Math.max(atMs, stampMs)];
    }
    const entries = piece.entries.filter((entry) => entry.index > index);
    await later?.add({ ...piece, entries });
    hasEarlierStamps ||= entries.some(isEarlier);
    for (const { data } of piece.entries) bytes += data.length;
    onProgress?.(later === undefined ? "journal" : "erasures", bytes);
  }
  // Even a base that can't be used shows that the cluster has come that far.
  const { whole, broken } = source.bases;
  const last = Math.max(whole.at(-1)?.index ?? 0, broken.at(-1)?.index ?? 0);
  const isNewest = later === undefined && last <= index;
  // An entry that has stopped the leader was never uploaded, so the backup may end just before it.
  if (isNewest && beforeEntry !== undefined && beforeEntry > index + 1) {
    const fact = `the backup's last entry is ${index}`;
    throw new UnreachableTime(`--before-entry can't be ${beforeEntry}, because ${fact}.`);
  }
  if (later === undefined && !isNewest) {
    const { damage } = broken.find((one) => one.index === last) ?? {};
    checkReached(source, { index, atMs }, { kind: "hole", first: index + 1, last, damage });
  }
  const erasures = await (later ?? new LaterErasures({ ...source, replay })).finish();
  return { index, atMs, isNewest, hasEarlierStamps, erasures };
}

/** @throws UnreachableTime unless the entries before a hole reach the wanted time. */
function checkReached(
  { bases, untilMs = Infinity, beforeEntry }: Source,
  { index, atMs }: Pick<Replayed, "index" | "atMs">,
  { first, last, damage }: Hole,
): void {
  // A base shows that nothing happened between its last entry and its own time.
  const times = bases.whole.filter((base) => base.index <= index).map((base) => base.atMs);
  const reachedMs = Math.max(atMs, ...times);
  if (untilMs <= reachedMs || first === beforeEntry) return;
  const why = damage === undefined ? "" : ` (${damage.file}: ${damage.what})`;
  const next = bases.whole.find((base) => base.index > index && base.atMs > untilMs);
  const then = next === undefined ? "" : `, and the next one is ${timeText(next.atMs)}`;
  throw new UnreachableTime(
    `The backup lacks the entries ${first} to ${last}${why}. The last time before them that ` +
      `can be restored is ${timeText(reachedMs)}${then}. Choose a time with --until.`,
  );
}
