/**
 * Applies a cluster's journal up to the restore target, and then the later erasures.
 *
 * Invariant: it applies no entry after a hole, none of which the journal has two versions, and none
 * that follows another history.
 */
import type { JournalRange } from "../../storage/bucket/objects.ts";
import type { Replay } from "../replay.ts";
import { timeText, UnreachableTime } from "./backup-catalog.ts";
import type { Base, Catalog } from "./backup-catalog.ts";
import type { BucketCalls } from "./bucket-calls.ts";
import { forkAt, forkText } from "./forks.ts";
import type { Fork } from "./forks.ts";
import { journalFromEntry, stampOf } from "./journal-reader.ts";
import type { Hole, JournalPiece } from "./journal-reader.ts";
import { LaterErasures } from "./later-erasures.ts";
import type { RepeatedErasures } from "./later-erasures.ts";
import { hasForeignEntries } from "./lineage.ts";
import type { Lineage } from "./lineage.ts";

/** Timestamps may go back by this much when the leader changes. */
const clockSkewMsMax = 5000;

/** `copies` counts objects, and the others count bytes. */
export type RestoreStep = "base" | "journal" | "erasures" | "downloads" | "copies";

export interface RestoreTarget {
  /** The restore stops before the first entry with a later timestamp. */
  readonly untilMs?: number | undefined;
  /** The restore stops before the entry with this index at the latest. */
  readonly beforeEntry?: number | undefined;
  readonly onProgress?: ((step: RestoreStep, done: number, all?: number) => void) | undefined;
}

export interface JournalSource extends RestoreTarget {
  readonly calls: BucketCalls;
  readonly clusterId: string;
  readonly catalog: Catalog;
  readonly signal?: AbortSignal | undefined;
}

export interface Reached {
  /** The index of the original cluster's last entry that the restored state includes. */
  readonly index: number;
  /** The time of that entry or of the base, whichever is later. */
  readonly atMs: number;
  /** True if the backup has nothing later. */
  readonly isNewest: boolean;
  /** True if entries that were left out have earlier timestamps, because a clock was set back. */
  readonly hasEarlierStamps: boolean;
  readonly erasures: RepeatedErasures;
}

/** @param replay Must start at the state of the base. @throws UnreachableTime */
export async function replayJournal(
  source: JournalSource,
  replay: Replay,
  base: Base,
  lineage: Lineage,
): Promise<Reached> {
  const { calls, clusterId, catalog, untilMs = Infinity, beforeEntry, signal, onProgress } = source;
  let [index, atMs, bytes] = [replay.index, base.atMs, 0];
  let later: LaterErasures | undefined;
  let hasEarlierStamps = false;
  const isEarlier = (at: number, stampMs: number): boolean =>
    untilMs < Infinity &&
    at < (beforeEntry ?? Infinity) &&
    stampMs > 0 &&
    stampMs < untilMs - clockSkewMsMax;
  let fork = catalog.forks.find(({ last }) => last > base.index);
  const isNeeded = (range: JournalRange): boolean => later?.needs(range) ?? true;
  for await (const piece of journalFromEntry(calls, clusterId, index + 1, isNeeded)) {
    signal?.throwIfAborted();
    if (piece.kind === "hole") {
      if (later === undefined) checkReached(source, { index, atMs }, piece);
      later ??= await LaterErasures.open({ ...source, replay });
      await later.add(piece);
      continue;
    }
    if (later === undefined) fork = forkIn(piece, lineage, catalog) ?? fork;
    for (const entry of later === undefined ? piece.entries : []) {
      const stampMs = stampOf(entry);
      const forkHere = entry.index === fork?.first ? fork : undefined;
      // The other version of the entry may be earlier than this one.
      if (forkHere && entry.index !== beforeEntry && untilMs > atMs)
        throw forkError(forkHere, atMs);
      if (stampMs > untilMs || entry.index === beforeEntry || forkHere) {
        later = await LaterErasures.open({ ...source, replay });
        break;
      }
      const pause = replay.apply(entry);
      if (pause !== undefined) await pause;
      [index, atMs] = [entry.index, Math.max(atMs, stampMs)];
    }
    const entries = piece.entries.filter((entry) => entry.index > index);
    await later?.add({ ...piece, entries });
    hasEarlierStamps ||= entries.some((entry) => isEarlier(entry.index, stampOf(entry)));
    for (const { data } of piece.entries) bytes += data.length;
    onProgress?.(later === undefined ? "journal" : "erasures", bytes);
  }
  const { broken, plan } = catalog;
  const last = plan.lastIndex;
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
  // The entries before a later base may not have been read.
  hasEarlierStamps ||= catalog.whole.some(
    (one) => one.index > index && isEarlier(one.index, one.atMs),
  );
  const erasures = await (later ?? (await LaterErasures.open({ ...source, replay }))).finish();
  return { index, atMs, isNewest, hasEarlierStamps, erasures };
}

/** Advances the lineage over an object. @returns The fork, if the object has another history. */
function forkIn(
  { object, all }: Exclude<JournalPiece, Hole>,
  lineage: Lineage,
  { newest }: Catalog,
): Fork | undefined {
  const isForeign = newest !== undefined && hasForeignEntries(newest, object, all);
  return isForeign || !lineage.extendWith(object, all) ? forkAt(lineage, object) : undefined;
}

/** @throws UnreachableTime unless the entries before a hole reach the wanted time. */
function checkReached(
  { catalog, untilMs = Infinity, beforeEntry }: JournalSource,
  { index, atMs }: Pick<Reached, "index" | "atMs">,
  { first, last, damage }: Hole,
): void {
  // A base shows that nothing happened between its last entry and its own time.
  const times = catalog.whole.filter((base) => base.index <= index).map((base) => base.atMs);
  const reachedMs = Math.max(atMs, ...times);
  if (untilMs <= reachedMs || first === beforeEntry) return;
  const why = damage === undefined ? "" : ` (${damage.file}: ${damage.what})`;
  const next = catalog.whole.find((base) => base.index > index && base.atMs > untilMs);
  const then = next === undefined ? "" : `, and the next one is ${timeText(next.atMs)}`;
  throw new UnreachableTime(
    `The backup lacks the entries ${first} to ${last}${why}. The last time before them that ` +
      `can be restored is ${timeText(reachedMs)}${then}. Choose a time with --until.`,
  );
}

function forkError(fork: Fork, atMs: number): UnreachableTime {
  const fact = `The backup has two histories: ${forkText(fork)} (${fork.keys.join(" and ")}).`;
  const remedy = `To restore the state of ${timeText(atMs)}, add --before-entry ${fork.first}.`;
  return new UnreachableTime(`${fact} ${remedy}`);
}
