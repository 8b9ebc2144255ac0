/**
 * Writes the commit logs of a restore, from the base that loses the fewest records. An older base
 * and the journal after it can rebuild a segment whose object is missing or damaged. If that
 * journal ends too early for the whole restore, only the segment's file is taken from it.
 */
import { present } from "../../common/assert.ts";
import type { Clock } from "../../common/clock.ts";
import { isError } from "../../common/realms.ts";
import { withoutBucket } from "../../storage/bucket/bucket-state.ts";
import { allSegments, isLocal } from "../../storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import {
  bytesIn,
  logDirectory,
  namedDirectory,
  segmentPath,
} from "../../storage/commit-log/segment.ts";
import type { SegmentRef } from "../../storage/commit-log/segment.ts";
import { DamageError } from "../../storage/damage.ts";
import type { Disk } from "../../storage/disk/disk.ts";
import { Replay } from "../replay.ts";
import type { RestoreSpace } from "../restore-space.ts";
import { writeCluster } from "../restore-writing.ts";
import { openBase, UnreachableTime } from "./backup-catalog.ts";
import type { Base } from "./backup-catalog.ts";
import { asDamage } from "./bucket-calls.ts";
import { historyPrefixOf, Lineage } from "./lineage.ts";
import type { HistoryPrefix } from "./lineage.ts";
import { downloadMissing, setAside, sparesDirectory } from "./missing-files.ts";
import type { LostSegment } from "./missing-files.ts";
import { prefetch } from "./prefetch.ts";
import { replayJournal } from "./replay-journal.ts";
import type { JournalSource, Reached } from "./replay-journal.ts";
import { downloadSegment, isStored, ownersOf } from "./segment-objects.ts";

interface Source extends JournalSource {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly space: RestoreSpace;
  readonly isLocal?: boolean | undefined;
}

interface Attempt extends Reached {
  readonly base: Base;
  readonly past: HistoryPrefix;
  readonly checkpoint: Checkpoint;
  /** The segments of that state that should have a file, but have none. */
  readonly lost: readonly LostSegment[];
}

/** @param usable Best first. @throws UnreachableTime, DamageError */
export async function restoreLogs(
  source: Source,
  usable: readonly Base[],
): Promise<Attempt & { readonly passedOver: readonly DamageError[] }> {
  const passedOver: DamageError[] = [];
  for (const [at, base] of usable.entries()) {
    const first = await fromBase(source, base).catch((error: unknown) => {
      const [why] = passedOver;
      if (!(error instanceof UnreachableTime) || why === undefined) return asDamage(error);
      throw new UnreachableTime(`A base can't be used (${why.message}). ${error.message}`);
    });
    if (first instanceof DamageError) {
      passedOver.push(first);
      continue;
    }
    const best = await tryOlderBases(source, first, usable.slice(at + 1)).finally(async () =>
      source.disk.removeTree(sparesDirectory),
    );
    const isSkipped = ({ index }: Pick<Base, "index">): boolean =>
      best.base.index < index && index <= best.index;
    const causes = [
      ...(best.base === base && best.lost.length === first.lost.length ? [] : first.lost),
      ...source.catalog.broken.filter(isSkipped),
    ];
    return { ...best, passedOver: [...passedOver, ...causes.map(({ damage }) => damage)] };
  }
  throw present(passedOver[0], "a base was tried");
}

/** Tries older bases that may lose fewer records, and leaves the best attempt on the disk. */
async function tryOlderBases(
  source: Source,
  first: Attempt,
  older: readonly Base[],
): Promise<Attempt> {
  const lossOf = ({ lost }: Attempt): number => bytesIn(lost.map(({ ref }) => ref));
  let [best, isOnDisk] = [first, true];
  /** The paths of the segments whose files are set aside. */
  const spared = new Set<string>();
  for (const base of older) {
    const lost = best.lost.filter(({ ref }) => !spared.has(segmentPath(ref)));
    if (lost.length === 0 || !(await mayHelp(source, base, lost))) continue;
    // The journal may have a gap, and a new base is ahead of it for a moment.
    const { lastIndex = 0 } = source.catalog.plan.starts.find((one) => one.base === base) ?? {};
    const target = lastIndex < best.index && { beforeEntry: lastIndex + 1 };
    const other = await fromBase({ ...source, ...target }, base).catch((error: unknown) =>
      error instanceof UnreachableTime ? error : asDamage(error),
    );
    isOnDisk = false;
    if (isError(other)) continue;
    if (other.index >= best.index && lossOf(other) < lossOf(best)) [best, isOnDisk] = [other, true];
    else {
      for (const ref of rebuiltBy(source, other, lost)) {
        await setAside(source.disk, ref);
        spared.add(segmentPath(ref));
      }
    }
  }
  return isOnDisk ? best : fromBase(source, best.base);
}

/** The lost segments for which an attempt has a file with the same bytes. */
function rebuiltBy(source: Source, attempt: Attempt, lost: readonly LostSegment[]): SegmentRef[] {
  const fingerprintOf = (ref: SegmentRef): string =>
    `${segmentPath(ref)} ${ref.bytes} ${ref.checksum}`;
  const made = new Set(keptOf(source, attempt.checkpoint).map(fingerprintOf));
  for (const { ref } of attempt.lost) made.delete(fingerprintOf(ref));
  return lost.map(({ ref }) => ref).filter((ref) => made.has(fingerprintOf(ref)));
}

async function mayHelp(
  { calls }: Source,
  base: Base,
  lost: readonly LostSegment[],
): Promise<boolean> {
  const opened = await openBase(calls, base).catch(asDamage);
  if (opened instanceof DamageError) return false;
  const named = new Set(allSegments(opened.checkpoint).map(({ stored }) => stored?.name));
  return lost.some(({ damage }) => !named.has(damage.file.replace(/^[^/]*\//, "")));
}

async function fromBase(source: Source, base: Base): Promise<Attempt> {
  const { disk, clusterId, space } = source;
  for (const directory of [logDirectory(0), namedDirectory]) await disk.removeTree(directory);
  const { checkpoint: saved, lost } = await writeBase(source, base);
  const replay = await Replay.open({ ...source, lacksSegments: lost.length > 0 }, saved);
  const replayed = await replayJournal(source, replay, base, new Lineage(saved, base.end.key))
    .then(async (reached) => ({ ...reached, base, checkpoint: await replay.finish() }))
    .finally(async () => replay.close());
  const { checkpoint: state, index } = replayed;
  const past = { ...historyPrefixOf(state), index };
  if (lost.length === 0 && source.isLocal !== true) return { ...replayed, past, lost };
  const refs = keptOf(source, state);
  space.check(bytesIn(refs));
  const onProgress = (bytes: number, all: number): void =>
    source.onProgress?.("downloads", bytes, all);
  const owners = ownersOf(clusterId, state);
  return {
    ...replayed,
    past,
    checkpoint: source.isLocal === true ? withoutBucket(state) : state,
    lost: await downloadMissing({ ...source, owners, lost, onProgress }, refs),
  };
}

/** The segments that get a file. */
function keptOf(source: Source, state: Checkpoint): SegmentRef[] {
  return allSegments(state).filter((ref) => source.isLocal === true || isLocal(ref));
}

/** Writes the local segments of a base. A lost one gets an empty file. */
async function writeBase(
  source: Source,
  base: Base,
): Promise<Pick<Attempt, "checkpoint" | "lost">> {
  const { calls, disk, signal, onProgress } = source;
  const { backup, checkpoint } = await openBase(calls, base);
  const local = allSegments(checkpoint).filter(isLocal);
  const all = bytesIn(local);
  source.space.check(all);
  const owners = ownersOf(source.clusterId, checkpoint);
  const downloads = prefetch(local.filter(isStored), async (ref) => ({
    ref,
    plain: await downloadSegment(calls, owners, ref).catch(asDamage),
  }));
  const lost: LostSegment[] = [];
  async function* downloaded(): AsyncGenerator<Buffer, void, undefined> {
    const next = await downloads.next();
    if (next.done === true) return;
    const { ref, plain } = next.value;
    if (plain instanceof DamageError)
      lost.push({ ref, damage: plain, firstMs: ref.stored.firstMs });
    else yield plain;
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
  return { checkpoint, lost };
}
