/**
 * A bounded list of producers, with one row for each. The one whose newest append is oldest is
 * forgotten first. producers.ts has the invariants.
 */
import { assert, present } from "../common/assert.ts";
import type { Clock } from "../common/clock.ts";
import { compareProducers, positionOf } from "../storage/checkpoint/rows.ts";
import type { ProducerRow } from "../storage/checkpoint/rows.ts";
import { distance } from "./kafka/sequences.ts";

/**
 * A producer's append that is in the log. A void append has a count of 0: it uses up a sequence
 * without adding a record, so that a late append with that sequence adds nothing either.
 */
export type RememberedAppend = ProducerRow["appends"][number];

/** Number of appends that are remembered for each producer. */
export const appendCountMax = 5;

/** The newest append of the producer that will be forgotten next. */
export interface Oldest {
  readonly timestampMs: number;
  /** When this node learnt of the append. See `Known.learntMs`. */
  readonly learntMs: number;
}

/** A bounded store of recent appends by producer id, used to recognize retries. */
export interface DeduplicationStore {
  readonly size: number;
  readonly countMax: number;
  /**
   * Every forgotten producer last appended below this position. It's 0 if none can have been
   * forgotten yet.
   */
  readonly forgottenBelow: number;
  /** When this node learnt of the newest forgotten append that this producer may have made. */
  forgottenMs(id?: string): number;
  oldest(): Oldest | undefined;
  /** Returns a producer's remembered appends, oldest first, or none if it's unknown. */
  appendsOf(id: string): readonly RememberedAppend[];
  note(id: string, append: RememberedAppend, position: number | undefined): void;
}

/** A remembered producer, with the times needed to tell if any of its appends were forgotten. */
interface Known {
  readonly row: ProducerRow;
  /**
   * The time at which this node applied the producer's newest append, or the time at which the node
   * started, whichever is later.
   */
  readonly learntMs: number;
  /**
   * The value of `#forgottenMs` when the producer was last added to the table. The producer
   * may have been in the table earlier, and been forgotten.
   */
  readonly forgottenBeforeMs: number;
}

/** How many ids are cached in `#oldest` at a time. */
const oldestCount = 128;

export class ProducerList implements DeduplicationStore {
  readonly countMax: number;
  /** The remembered producers, by id. */
  readonly #known = new Map<string, Known>();
  /** Rows whose newest append is at a lower position than `#lastPosition`, in order. */
  readonly #older = new Map<string, ProducerRow>();
  /**
   * Caches the first ids of `#older`, because finding the first key of a large Map gets slow after
   * many deletions from its start.
   */
  readonly #oldest = new Set<string>();
  /**
   * The sorted ids whose newest append is at `#lastPosition`. Void appends can share a position.
   */
  #last: string[] = [];
  #lastPosition = -1;
  /** The result of `rows`, until the next change. */
  #rows: readonly ProducerRow[] | undefined;
  readonly #clock: Pick<Clock, "now">;
  /** The latest `learntMs` of all producers that have been forgotten. */
  #forgottenMs: number;

  /** @param hasForgotten True if producers may have been forgotten although the list has room. */
  constructor(
    states: readonly ProducerRow[],
    countMax: number,
    clock: Pick<Clock, "now">,
    hasForgotten = false,
  ) {
    this.countMax = countMax;
    this.#clock = clock;
    const learntMs = clock.now();
    this.#forgottenMs = states.length < countMax && !hasForgotten ? -Infinity : learntMs;
    for (const row of [...states].sort(compareProducers)) {
      assert(row.appends.length > 0, "a producer that is remembered has appended");
      this.#put({ row, learntMs, forgottenBeforeMs: this.#forgottenMs });
    }
  }

  /** A list with some of these producers. */
  part(isWanted: (id: string) => boolean, countMax: number): ProducerList {
    const part = new ProducerList([], countMax, this.#clock);
    part.#forgottenMs = this.#forgottenMs;
    for (const id of [...this.#older.keys(), ...this.#last].filter(isWanted)) {
      part.#put(this.#listed(id));
    }
    part.#forget();
    return part;
  }

  get size(): number {
    return this.#known.size;
  }

  get forgottenBelow(): number {
    if (this.#known.size < this.countMax) return 0;
    const oldest = this.#firstOlder();
    const known = oldest === undefined ? undefined : this.#known.get(oldest);
    return (known === undefined ? this.#lastPosition : positionOf(known.row)) + 1;
  }

  forgottenMs(id = ""): number {
    return this.#known.get(id)?.forgottenBeforeMs ?? this.#forgottenMs;
  }

  oldest(): Oldest | undefined {
    const id = this.#firstOlder() ?? this.#last[0];
    if (id === undefined) return undefined;
    const { row, learntMs } = this.#listed(id);
    return { timestampMs: row.appends.at(-1)?.timestampMs ?? 0, learntMs };
  }

  has(id: string): boolean {
    return this.#known.has(id);
  }

  rowOf(id: string): ProducerRow | undefined {
    return this.#known.get(id)?.row;
  }

  appendsOf(id: string): readonly RememberedAppend[] {
    return this.rowOf(id)?.appends ?? [];
  }

  /** Returns the rows, starting with the producer that has been idle for longest. */
  rows(): readonly ProducerRow[] {
    this.#rows ??= [...this.#older.values()].concat(this.#last.map((id) => this.#listed(id).row));
    return this.#rows;
  }

  #listed(id: string): Known {
    return present(this.#known.get(id), "every listed producer is remembered");
  }

  note(id: string, append: RememberedAppend, position: number | undefined): void {
    const known = this.#known.get(id);
    const before = known?.row.appends ?? [];
    assert(isAfter(before.at(-1), append), "sequences of a producer rise");
    const appends = [...before.slice(1 - appendCountMax), append];
    this.#put({
      row: position === undefined ? { id, appends } : { id, position, appends },
      learntMs: this.#clock.now(),
      forgottenBeforeMs: known?.forgottenBeforeMs ?? this.#forgottenMs,
    });
    this.#forget();
  }

  /** Inserts a producer, keeping the list sorted by position and then by id. */
  #put(known: Known): void {
    const { id: newest } = known.row;
    const position = positionOf(known.row);
    assert(position >= this.#lastPosition, "a log only grows");
    if (position > this.#lastPosition) {
      // A producer that appends again stays out of `#older`. Adding and removing it each time would
      // be slow.
      for (const id of this.#last) if (id !== newest) this.#older.set(id, this.#listed(id).row);
      this.#last = [];
      this.#lastPosition = position;
    }
    const at = placeOf(this.#last, newest);
    if (this.#last[at] !== newest) this.#last.splice(at, 0, newest);
    this.#leaveOlder(newest);
    this.#known.set(newest, known);
    this.#rows = undefined;
  }

  #firstOlder(): string | undefined {
    if (this.#oldest.size === 0) {
      for (const id of this.#older.keys()) if (this.#oldest.add(id).size === oldestCount) break;
    }
    const [first] = this.#oldest;
    return first;
  }

  #leaveOlder(id: string): void {
    if (this.#older.delete(id)) this.#oldest.delete(id);
  }

  #forget(): void {
    while (this.#known.size > this.countMax) {
      this.#forgottenMs = Math.max(this.#forgottenMs, this.shift().learntMs);
    }
  }

  /** Removes the first producer. */
  shift(): Known {
    const id = this.#firstOlder() ?? present(this.#last.shift(), "there is a producer");
    const known = this.#listed(id);
    this.#leaveOlder(id);
    this.#known.delete(id);
    this.#rows = undefined;
    return known;
  }
}

/** True if a sequence comes after that of a producer's newest append. */
export function isAfter(
  last: RememberedAppend | undefined,
  next: { readonly sequence: number; readonly digest?: number | undefined },
): boolean {
  if (last === undefined || next.digest === undefined)
    return next.sequence > (last?.sequence ?? -1);
  return distance({ from: last.sequence, to: next.sequence }) > 0;
}

/** Returns the index of an id in a sorted list, or its insertion point. */
function placeOf(ids: readonly string[], id: string): number {
  let low = 0;
  let high = ids.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ids[middle] ?? "") < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
