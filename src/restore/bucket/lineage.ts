/**
 * Follows one history from a base through the journal, and rejects the objects of any other.
 *
 * A copy goes through the same terms and indexes as its original, but a writer's id belongs to one
 * process. So two histories that share a writer, and have its term at an entry, are equal up to
 * that entry (Raft §5.3). Before format 5, no entry notes the writers, and only terms are compared.
 */
import type { Entry } from "../../raft/index.js";
import { parentOf } from "../../storage/bucket/writers.js";
import type { Checkpoint } from "../../storage/checkpoint/checkpoint.js";
import { bucketChangesIn } from "../replay.js";
import type { JournalObject } from "./journal-reading.js";

export class Lineage {
  /** The last entry so far, and the key of the object that has it. */
  index: number;
  key: string;
  #term: number;
  #writer: string | undefined;

  constructor({ appliedIndex, appliedTerm, bucket }: Checkpoint, key = "") {
    this.index = appliedIndex;
    this.key = key;
    this.#term = appliedTerm;
    this.#writer = bucket?.notes?.writers?.at(-1)?.id;
  }

  /**
   * Goes on to the end of an object, if that has the next entry.
   *
   * @param entries All that the object has.
   * @returns False if its next entry follows another history.
   */
  follow({ name, key, first, last, term }: JournalObject, entries: readonly Entry[]): boolean {
    if (first > this.index + 1 || last <= this.index) return true;
    const parent = parentOf(name);
    const known = entries.slice(0, this.index + 1 - first);
    const theirTerm = known.at(-1)?.term ?? parent.term;
    if (theirTerm > 0 && theirTerm !== this.#term) return false;
    const noted = lastWriterIn(known);
    const theirs = noted === undefined ? parent.writers : [noted];
    if (this.#writer !== undefined && theirs.length > 0 && !theirs.includes(this.#writer))
      return false;
    this.index = last;
    this.key = key;
    this.#term = term;
    this.#writer = lastWriterIn(entries) ?? this.#writer;
    return true;
  }
}

function lastWriterIn(entries: readonly Entry[]): string | undefined {
  const changes = entries.flatMap(bucketChangesIn);
  return changes.flatMap((one) => (one.type === "noted" ? (one.notes.writers ?? []) : [])).at(-1)
    ?.id;
}
