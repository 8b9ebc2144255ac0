/**
 * What a leader has found out about the bucket, for itself and for the next leaders. Before disk
 * format 5, no entry can hold the notes, so they last only for the term.
 */
import { formatFor } from "../../common/formats.js";
import type { Random } from "../../common/random.js";
import type { Replica } from "../../replica/replica.js";
import type { BaseId } from "../../storage/bucket/objects.js";
import {
  newWriterId,
  markOf,
  originOf,
  withMark,
  withParent,
} from "../../storage/bucket/writers.js";
import type { Origin } from "../../storage/bucket/writers.js";
import type { BucketNotes } from "../../storage/checkpoint/checkpoint.js";

/** An orphan of an older writer than these is reported instead of deleted. */
const writersMax = 256;
/** What is kept of an older writer's id. So there are at most 4096 of those. */
const formerDigits = 3;
/** The parts of older tries stay until they expire. */
const startedBasesMax = 1000;

interface NotesParts {
  readonly replica: Replica;
  readonly random: Random;
  readonly term: number;
  /** Commits these fields in this term. */
  readonly save: (notes: BucketNotes) => Promise<unknown>;
}

export class Notes {
  /** Who wrote the bases of the last listing that no entry records (unrecorded-bases.ts). */
  baseOrigins: ReadonlyMap<string, Origin> = new Map();
  readonly #parts: NotesParts;
  readonly #writerId: string;
  #startedBases: readonly BaseId[] = [];
  #unsaved: BucketNotes = {};
  #updating: Promise<unknown> = Promise.resolve();

  constructor(parts: NotesParts) {
    this.#parts = parts;
    this.#writerId = newWriterId(parts.replica.state.clusterId, parts.random);
  }

  get now(): BucketNotes {
    return { ...this.#parts.replica.state.bucket.state?.notes, ...this.#unsaved };
  }

  /**
   * Replaces the fields that `edit` returns, after all earlier updates. If they are the same, it
   * makes no entry.
   *
   * @throws ProglogError; the signal's reason.
   */
  async update(edit: (notes: BucketNotes) => BucketNotes): Promise<void> {
    const updating = this.#updating.then(async () => this.#save(edit(this.now)));
    // The caller gets the error.
    this.#updating = updating.catch(() => undefined);
    return updating;
  }

  async #save(edited: BucketNotes): Promise<void> {
    const { replica } = this.#parts;
    const notes = { ...this.#unsaved, ...edited };
    if (replica.formats.applied < formatFor.bucketNotes) {
      this.#unsaved = notes;
      return;
    }
    const saved = replica.state.bucket.state?.notes ?? {};
    const isSame = (field: keyof BucketNotes): boolean =>
      JSON.stringify(notes[field]) === JSON.stringify(saved[field]);
    if (!(Object.keys(notes) as (keyof BucketNotes)[]).every(isSame)) {
      await this.#parts.save(notes);
    }
    this.#unsaved = {};
  }

  /** Makes this leader a writer of this history, unless it is one. */
  async addWriter(): Promise<void> {
    const { replica, term } = this.#parts;
    // An earlier writer that names an entry of this term has gone on in another history.
    let index = replica.appliedIndex;
    while (replica.termAt(index) === term) index -= 1;
    const row = { id: this.#writerId, index };
    await this.update(({ writers = [], formerWriters = [] }) => {
      if (writers.at(-1)?.id === row.id) return {};
      const all = [...writers, row];
      const former = all.slice(0, -writersMax).map(({ id }) => id.slice(-formerDigits));
      return {
        writers: all.slice(-writersMax),
        ...(former.length > 0 && { formerWriters: [...new Set([...formerWriters, ...former])] }),
      };
    });
  }

  /** True if an object is older than the list of writers, and fits one that has left it. */
  isOfFormerWriter(name: string): boolean {
    const { formerWriters = [] } = this.now;
    return this.originOf(name) === "unknown" && formerWriters.includes(digitsOf(name));
  }

  /** Forgets the former writers that have none of these objects, so that a copy fits none. */
  async keepFormerWriters(names: readonly string[]): Promise<void> {
    const used = new Set(names.map(digitsOf));
    await this.update(({ formerWriters }) =>
      formerWriters ? { formerWriters: formerWriters.filter((one) => used.has(one)) } : {},
    );
  }

  /** True once later leaders know this one's marks. */
  get isCommittedWriter(): boolean {
    return this.#parts.replica.state.bucket.state?.notes?.writers?.at(-1)?.id === this.#writerId;
  }

  /** Asks for a base after this entry, because the earlier ones name an object that is lost. */
  async replaced(index: number): Promise<void> {
    await this.update(({ replacedIndex = 0 }) => ({
      replacedIndex: Math.max(replacedIndex, index),
    }));
  }

  /** Adds the mark to a name. A leader that stops before it's a writer has no mark to add. */
  marked(name: string, index: number): string {
    const writer = this.#writerId;
    const isWriter = this.now.writers?.some(({ id }) => id === writer) === true;
    return isWriter ? withMark(name, { writer, index }) : name;
  }

  /** The name of a base has no mark, so only this shows that the leader wrote it. */
  startBase(base: BaseId): void {
    this.#startedBases = [...this.#startedBases, base].slice(-startedBasesMax);
  }

  hasStarted({ index, term }: BaseId): boolean {
    return this.#startedBases.some((base) => base.index === index && base.term === term);
  }

  /** Adds to the name of a journal's object which history its first entry goes on from. */
  linked(name: string, first: number): string {
    const { replica } = this.#parts;
    const { writers = [] } = replica.state.bucket.state?.notes ?? {};
    // The entry that notes the last of them may come after `first`.
    const ids = writers
      .filter(({ index }) => index < first)
      .slice(-2)
      .map(({ id }) => id);
    const isForgotten = writers.length === writersMax && ids.length < 2;
    return withParent(name, {
      term: replica.termAt(first - 1) ?? 0,
      writers: isForgotten ? [] : ids,
    });
  }

  isOfThisTerm(name: string): boolean {
    return markOf(name)?.writer === this.#writerId;
  }

  originOf(name: string): Origin {
    const { clusterId, bucket } = this.#parts.replica.state;
    const strangers = bucket.state?.notes?.strangers;
    // The entries that have shown it may have left the Raft log since.
    if (strangers?.isForeign === true && strangers.names.includes(name)) return "foreign";
    const writers = this.#unsaved.writers ?? bucket.state?.notes?.writers ?? [];
    return originOf(name, { clusterId, writers });
  }
}

function digitsOf(name: string): string {
  return markOf(name)?.writer.slice(-formerDigits) ?? "";
}
