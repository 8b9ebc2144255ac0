/**
 * Reads the entries of a cluster's journal in their order, each one once.
 *
 * Objects may overlap, and are listed by their first entry. So every object that has the next entry
 * is tried before that entry counts as missing. Memory doesn't depend on the length of the journal.
 */
import type { Entry } from "../../raft/index.ts";
import { decodeEntries } from "../../replica/entry-frame.ts";
import { journalRangeOf } from "../../storage/bucket/objects.ts";
import type { JournalRange } from "../../storage/bucket/objects.ts";
import { DamageError } from "../../storage/damage.ts";
import { readHeader } from "../../storage/frame.ts";
import { refuseNewerFrames } from "../../storage/newer-format.ts";
import { asDamage } from "./bucket-calls.ts";
import type { BucketCalls, ClusterObject } from "./bucket-calls.ts";
import { prefetch } from "./prefetch.ts";

export type JournalObject = ClusterObject & JournalRange;

/** Entries that no intact object has. */
export interface Hole {
  readonly kind: "hole";
  readonly first: number;
  readonly last: number;
  /** The damage of an object that should contain the first of these entries. */
  readonly damage?: DamageError | undefined;
}

export type JournalPiece =
  | Hole
  /** An object that wasn't read gives no entries. */
  | {
      readonly kind: "entries";
      readonly entries: readonly Entry[];
      readonly last: number;
      /** The object that the entries come from, and all entries in it. */
      readonly object: JournalObject;
      readonly all: readonly Entry[];
    };

/** The objects of a journal, by their first entry. */
export async function* journalOf(
  calls: BucketCalls,
  clusterId: string,
): AsyncGenerator<JournalObject, void, undefined> {
  for await (const object of calls.objectsOf(clusterId, "journal/")) {
    const range = journalRangeOf(object.name);
    if (range !== undefined) yield { ...object, ...range };
  }
}

/** @throws DamageError */
export async function entriesIn(calls: BucketCalls, object: JournalObject): Promise<Entry[]> {
  const { key, first, last } = object;
  const frames = await calls.contentsOf(object);
  refuseNewerFrames(key, frames);
  const entries = decodeEntries(frames) ?? [];
  const isInOrder = entries.every(({ index }, at) => index === first + at);
  if (isInOrder && entries.length === last - first + 1) return entries;
  throw new DamageError(key, 0, "the object's entries don't match its name");
}

/** When the leader made an entry; 0 for no-ops and configurations. */
export function stampOf({ data }: Entry): number {
  return readHeader(data, 0)?.timestampMs ?? 0;
}

/**
 * The journal from an entry on. The pieces follow each other without gaps or overlaps.
 *
 * @param isNeeded Called for each object, in order, to decide whether to read it.
 */
export async function* journalFromEntry(
  calls: BucketCalls,
  clusterId: string,
  firstIndex: number,
  isNeeded: (range: JournalRange) => boolean,
): AsyncGenerator<JournalPiece, void, undefined> {
  let next = firstIndex;
  /** Of the damaged objects so far, the one that reaches furthest. */
  let bad: { readonly last: number; readonly damage: DamageError } | undefined;
  const holeTo = (last: number): Hole => {
    const damage = bad !== undefined && bad.last >= next ? bad.damage : undefined;
    return { kind: "hole", first: next, last, damage };
  };
  async function* wanted(): AsyncGenerator<JournalObject, void, undefined> {
    for await (const object of journalOf(calls, clusterId)) if (object.last >= next) yield object;
  }
  const read = async (object: JournalObject) =>
    [object, isNeeded(object) ? await entriesIn(calls, object).catch(asDamage) : []] as const;
  for await (const [object, entries] of prefetch(wanted(), read)) {
    const { first, last } = object;
    if (last < next) continue;
    if (first > next) {
      yield holeTo(first - 1);
      next = first;
    }
    if (entries instanceof DamageError) {
      if (last > (bad?.last ?? 0)) bad = { last, damage: entries };
      continue;
    }
    yield { kind: "entries", entries: entries.slice(next - first), last, object, all: entries };
    next = last + 1;
  }
  if (bad !== undefined && bad.last >= next) yield holeTo(bad.last);
}
