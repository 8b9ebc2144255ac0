/**
 * Detects forks, where two diverging histories have written to one cluster's backup. That happens
 * if a copy of a data directory runs beside its original.
 *
 * Both continue from the same entry, so their objects overlap and disagree. The objects of a single
 * history overlap only after a failed upload or an election, so comparing them costs little.
 */
import type { Entry } from "../../raft/index.ts";
import { entryOfMarker } from "../../storage/bucket/objects.ts";
import type { BaseId, JournalRange } from "../../storage/bucket/objects.ts";
import { markOf, originOf } from "../../storage/bucket/writers.ts";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../storage/damage.ts";
import { readHeader } from "../../storage/frame.ts";
import { bucketChangesIn } from "../replay.ts";
import { asDamage } from "./bucket-calls.ts";
import type { BucketCalls, ClusterObject } from "./bucket-calls.ts";
import { entriesIn, journalFromEntry } from "./journal-reader.ts";
import type { JournalObject } from "./journal-reader.ts";
import { Lineage } from "./lineage.ts";
import type { HistoryPrefix } from "./lineage.ts";

/** Entries of which the journal has two versions. No restore applies any of them. */
export interface Fork {
  readonly first: number;
  last: number;
  /** Two objects that disagree about the first of these entries. */
  readonly keys: readonly [string, string];
}

/** The fork at an object that a lineage has rejected. */
export function forkAt({ index, key }: Lineage, other: JournalObject): Fork {
  return { first: index + 1, last: other.last, keys: [key, other.key] };
}

export function forkText({ first, last }: Fork): string {
  return `the entries ${first} to ${last} have two versions, because a copy of a node has run`;
}

/** True if a base with this last entry could be of either history. */
export function isInFork(forks: readonly Fork[], index: number): boolean {
  return forks.some(({ first, last }) => first <= index && index <= last);
}

/**
 * The journal range that each leader has uploaded, perhaps with gaps, by writer id (writers.ts).
 */
export type Writers = ReadonlyMap<string, JournalRange>;

/** True if a base has another history than the journal. */
export async function isForeignBase(
  calls: BucketCalls,
  writers: Writers,
  base: Checkpoint,
): Promise<boolean> {
  return (await lacksWriter(calls, writers, base)) || hasForeignNextEntry(calls, writers, base);
}

/**
 * True if the entry after a base follows another history. A base may be ahead of its own journal,
 * so that only the other history has uploaded that entry.
 */
async function hasForeignNextEntry(
  calls: BucketCalls,
  writers: Writers,
  base: Checkpoint,
): Promise<boolean> {
  const own = writers.get(base.bucket?.notes?.writers?.at(-1)?.id ?? "");
  const next = base.appliedIndex + 1;
  const hasNext = ({ first, last }: JournalRange): boolean => first <= next && next <= last;
  if ([...writers.values()].filter(hasNext).every((uploads) => uploads === own)) return false;
  for await (const piece of journalFromEntry(calls, base.clusterId, next, hasNext)) {
    return piece.kind === "entries" && !new Lineage(base).extendWith(piece.object, piece.all);
  }
  return false;
}

/**
 * True if the journal lacks the entry with which a base's leader became a writer. A copy that was
 * killed may have written a base, but no journal that could overlap.
 */
async function lacksWriter(
  calls: BucketCalls,
  writers: Writers,
  { clusterId, appliedIndex, bucket }: Checkpoint,
): Promise<boolean> {
  const writer = bucket?.notes?.writers?.at(-1);
  if (writer === undefined || writers.has(writer.id)) return false;
  for await (const piece of journalFromEntry(calls, clusterId, writer.index + 1, () => true)) {
    if (piece.kind === "hole") return false;
    for (const change of piece.entries.flatMap(bucketChangesIn)) {
      const noted = change.type === "noted" ? change.notes.writers : undefined;
      if (noted !== undefined) return !noted.some(({ id }) => id === writer.id);
    }
    if (piece.last >= appliedIndex) return true;
  }
  return false;
}

/**
 * A marker object from another history. A leader that has detected a fork uploads only markers, and
 * it may belong to the original cluster.
 */
export type ForeignMarker = ClusterObject & BaseId;

export function foreignMarkerText({ index }: ForeignMarker): string {
  return `a copy of a node has run, and the other history has reached entry ${index}`;
}

/** Finds the furthest marker that belongs neither to this history nor to a continuation of it. */
export async function foreignMarkerOf(
  calls: BucketCalls,
  history: HistoryPrefix,
): Promise<ForeignMarker | undefined> {
  const markers: ForeignMarker[] = [];
  for await (const object of calls.objectsOf(history.clusterId, "markers/")) {
    const entry = entryOfMarker(object.name);
    if (entry !== undefined) markers.push({ ...object, ...entry });
  }
  const own = markers.filter(({ name }) => originOf(name, history) === "own");
  // The history may end before the entry that records the writer of its last term.
  const knownTerm = Math.max(history.term - 1, own.at(-1)?.term ?? 0);
  return markers.findLast(
    ({ name, index, term }) =>
      originOf(name, history) === "foreign" && (index <= history.index || term <= knownTerm),
  );
}

interface Compared {
  readonly object: JournalObject;
  /** The fingerprints of the object's entries, once it's read. Empty if it's damaged. */
  prints?: readonly string[];
}

export class ForkSearch {
  /** Oldest first. */
  readonly forks: Fork[] = [];
  readonly writers = new Map<string, JournalRange>();
  readonly #calls: BucketCalls;
  /** The objects that a later one may overlap. The one that reaches furthest is first. */
  #open: Compared[] = [];

  constructor(calls: BucketCalls) {
    this.#calls = calls;
  }

  /** Takes the next object of the journal's listing. */
  async add(object: JournalObject): Promise<void> {
    const mark = markOf(object.name);
    if (mark !== undefined) {
      const known = this.writers.get(mark.writer);
      this.writers.set(mark.writer, {
        first: known?.first ?? object.first,
        last: Math.max(known?.last ?? 0, object.last),
        term: object.term,
      });
    }
    const added = { object };
    const open = this.#open.filter((one) => one.object.last >= object.first);
    for (const earlier of open) if (await this.#compare(earlier, added)) break;
    this.#open = [...open, added].sort((one, other) => other.object.last - one.object.last);
  }

  /** @returns False if the earlier object can't be read. */
  async #compare(earlier: Compared, later: Compared): Promise<boolean> {
    const { first, key } = later.object;
    const last = Math.min(earlier.object.last, later.object.last);
    const known = this.forks.at(-1);
    // Histories that have diverged never meet again, so this needs no read.
    if (known !== undefined && known.first <= first && first <= known.last + 1) {
      known.last = Math.max(known.last, last);
      return true;
    }
    const ours = (await this.#fingerprintsOf(earlier)).slice(first - earlier.object.first);
    const theirs = await this.#fingerprintsOf(later);
    const at = ours.findIndex((fingerprint, nth) => fingerprint !== (theirs[nth] ?? fingerprint));
    if (at >= 0) this.forks.push({ first: first + at, last, keys: [earlier.object.key, key] });
    this.forks.sort((one, other) => one.first - other.first);
    return ours.length > 0;
  }

  async #fingerprintsOf(compared: Compared): Promise<readonly string[]> {
    if (compared.prints !== undefined) return compared.prints;
    const entries = await entriesIn(this.#calls, compared.object).catch(asDamage);
    compared.prints = entries instanceof DamageError ? [] : entries.map(fingerprintOf);
    return compared.prints;
  }
}

/** Identifies an entry. It omits the parts of a frame that depend on the file it was read from. */
function fingerprintOf(entry: Entry): string {
  const { kind, timestampMs, bodyCrc } = readHeader(entry.data, 0) ?? {};
  const members = entry.kind === "configuration" ? entry.configuration : undefined;
  return JSON.stringify([entry.term, kind, timestampMs, bodyCrc, members]);
}
