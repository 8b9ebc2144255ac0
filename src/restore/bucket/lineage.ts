/**
 * Follows one history from a base through the journal, and rejects the objects of any other.
 *
 * A copy goes through the same terms and indexes as its original, but a writer's id belongs to one
 * process. So two histories that share a writer, and have its term at an entry, are equal up to
 * that entry (Raft §5.3). Before format 5, no entry records the writers, and only terms are
 * compared.
 */
import type { Entry } from "../../raft/index.ts";
import { historyOf, markOf, originOfMark, parentOf } from "../../storage/bucket/writers.ts";
import type { History } from "../../storage/bucket/writers.ts";
import type { Checkpoint, WriterRow } from "../../storage/checkpoint/checkpoint.ts";
import { bucketChangesIn } from "../replay.ts";
import type { JournalObject } from "./journal-reader.ts";

/** A cluster's history up to and including one entry. */
export interface HistoryPrefix extends History {
  readonly index: number;
  readonly term: number;
}

export function historyPrefixOf(state: Checkpoint): HistoryPrefix {
  return { ...historyOf(state), index: state.appliedIndex, term: state.appliedTerm };
}

/**
 * True if an object has entries from another history. This works even if the journal has only one
 * version of those entries.
 */
export function hasForeignEntries(
  history: HistoryPrefix,
  { name }: JournalObject,
  entries: readonly Entry[],
): boolean {
  const mark = markOf(name);
  // An unknown writer may be a later leader that has uploaded its predecessor's remaining entries.
  const isKnown = history.writers.some(({ id }) => id === mark?.writer);
  if (isKnown) return originOfMark(mark, history) === "foreign";
  const earlier = entries.filter(({ index }) => index <= history.index);
  const noted = writersIn(earlier)?.at(-1);
  if (noted === undefined || history.writers.some(({ id }) => id === noted.id)) return false;
  return noted.index >= (history.writers[0]?.index ?? Infinity);
}

export class Lineage implements HistoryPrefix {
  readonly clusterId: string;
  /** The last entry so far, and the key of the object that has it. */
  index: number;
  key: string;
  term: number;
  writers: readonly WriterRow[];

  constructor({ clusterId, appliedIndex, appliedTerm, bucket }: Checkpoint, key = "") {
    this.clusterId = clusterId;
    this.index = appliedIndex;
    this.key = key;
    this.term = appliedTerm;
    this.writers = bucket?.notes?.writers ?? [];
  }

  /**
   * Advances to the end of an object, if it contains the next entry.
   *
   * @param entries All entries of the object.
   * @returns False if its next entry follows another history.
   */
  extendWith({ name, key, first, last, term }: JournalObject, entries: readonly Entry[]): boolean {
    if (first > this.index + 1 || last <= this.index) return true;
    const parent = parentOf(name);
    const known = entries.slice(0, this.index + 1 - first);
    const theirTerm = known.at(-1)?.term ?? parent.term;
    if (theirTerm > 0 && theirTerm !== this.term) return false;
    const noted = writersIn(known)?.at(-1)?.id;
    const ours = this.writers.at(-1)?.id;
    const theirs = noted === undefined ? parent.writers : [noted];
    if (ours !== undefined && theirs.length > 0 && !theirs.includes(ours)) return false;
    this.index = last;
    this.key = key;
    this.term = term;
    this.writers = writersIn(entries) ?? this.writers;
    return true;
  }
}

/** The last list of writers that these entries record. */
function writersIn(entries: readonly Entry[]): readonly WriterRow[] | undefined {
  const changes = entries.flatMap(bucketChangesIn);
  return changes
    .map((one) => (one.type === "noted" ? one.notes.writers : undefined))
    .findLast((writers) => writers !== undefined);
}
