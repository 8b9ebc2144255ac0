/**
 * Remembers which appends of each producer are in the log, so that a retry adds nothing.
 *
 * A producer numbers its appends with rising sequences. The newest few appends of each producer are
 * remembered, with their offsets. An idempotency key is a producer with a single append.
 *
 * Every node must forget the same appends at the same entry. So what is forgotten depends only on
 * the log (thesis §6.3): on how many other producers have appended since, and never on a clock. The
 * records' timestamps can't be used either, because a leader whose clock is a day ahead would make
 * all nodes forget everything.
 *
 * Invariants:
 *
 * - Producers are ordered by the position of their newest append among the records of all logs, and
 *   then by id. Idempotency keys are ordered in the same way, in a list of their own. A node that
 *   starts from a checkpoint sorts both lists again, so nothing else may affect the order.
 * - All logs share one table. An id starts with a one-letter prefix. In a named log, the log's
 *   number follows that letter (`idIn`).
 * - The sequences of a producer rise.
 * - The limits below hold. They decide what an entry does, so changing a limit requires a new disk
 *   format.
 */
import { assert, present } from "../common/assert.js";
import type { Clock } from "../common/clock.js";
import type { ProducerRow } from "../storage/checkpoint.js";
import { compareProducers, positionOf } from "../storage/checkpoint.js";

/** Identifies an append. An append with the same id and sequence is the same append. */
export interface ProducerSequence {
  readonly id: string;
  /** From 0 to 2^53-1. It rises with each append, and gaps are allowed. */
  readonly sequence: number;
  /**
   * A position that the cluster had reached before the append was first sent, or 0. With it, the
   * append is refused if the cluster may have applied and forgotten it.
   */
  readonly since?: number | undefined;
}

/**
 * A producer's append that is in the log. A void append has a count of 0: it uses up a sequence
 * without adding a record, so that a late append with that sequence adds nothing either.
 */
export type Remembered = ProducerRow["appends"][number];

/** Prefix of the ids that stand for idempotency keys. */
export const keyPrefix = "k/";
/** Matches the id of an idempotency key, with or without the number of a named log. */
const keyPattern = /^k\d*\//;

/** The id of a log's producer in the table: `k7/order` for `k/order` in log 7. */
export function idIn(log: number | undefined, id: string): string {
  return log === undefined ? id : `${id.slice(0, 1)}${String(log)}${id.slice(1)}`;
}
/**
 * Maximum number of remembered producers. The one whose last append is oldest is forgotten first.
 */
export const producerCountMax = 8192;
/**
 * Maximum number of remembered keys. They have their own limit, so they never push out a producer.
 */
export const keyCountMax = 32_768;
/** Number of appends that are remembered for each producer. */
export const appendCountMax = 5;
/**
 * An append that isn't remembered may have been applied and then forgotten. A node rules that out
 * only if it still remembers every producer that has appended in the last `certaintyMs`, by its own
 * clock. So a client must ask for the outcome of an append within this time.
 */
export const certaintyMs = 10 * 60 * 1000;

/** What is known about an append with this producer and sequence. */
export type Verdict = "new" | "too-old" | Remembered;

/**
 * What happened to an append:
 *
 * - its place, if it is in the log
 * - `never`: it isn't in the log and never will be
 * - `open`: it isn't in the log yet, but may still get there
 * - `forgotten`: it is too old to tell
 * - `uncertain`: nothing is known about its producer, which may have been forgotten
 */
export type Settlement = Remembered | "never" | "open" | "forgotten" | "uncertain";

/** Everything that is remembered about producers. */
export class Producers {
  readonly #named: Kind;
  readonly #keys: Kind;

  /**
   * @param clock Only decides whether an append that isn't remembered may have been forgotten. It
   *   never affects what is remembered.
   */
  constructor(states: readonly ProducerRow[], clock: Pick<Clock, "now">) {
    const isKey = ({ id }: ProducerRow): boolean => keyPattern.test(id);
    const named = states.filter((state) => !isKey(state));
    this.#named = new Kind(named, producerCountMax, clock);
    this.#keys = new Kind(states.filter(isKey), keyCountMax, clock);
  }

  #kindOf(id: string): Kind {
    return keyPattern.test(id) ? this.#keys : this.#named;
  }

  /** All producers, then all keys, each in the order of their newest appends. */
  states(): readonly ProducerRow[] {
    return [...this.#named.states(), ...this.#keys.states()];
  }

  /** Looks up an append. */
  find(producer: ProducerSequence): Verdict {
    return this.#kindOf(producer.id).find(producer);
  }

  /**
   * What happened to an append. Sequences rise, so an append whose sequence was skipped is never
   * applied. If the sequence is below the oldest remembered one, the outcome can't be determined.
   */
  settlementOf(producer: ProducerSequence): Settlement {
    return this.#kindOf(producer.id).settlementOf(producer);
  }

  /**
   * Remembers an append that is now in the log. A void append has a count of 0.
   *
   * @param position The append's position among the records of all logs; undefined if the position
   *   equals the offset.
   */
  note(id: string, append: Remembered, position?: number): void {
    this.#kindOf(id).note(id, append, position);
  }
}

/** A remembered producer, and what decides whether an answer about it is certain. */
interface Known {
  readonly row: ProducerRow;
  /**
   * The time at which this node applied the producer's newest append, or the time at which the node
   * started, whichever is later.
   */
  readonly learntMs: number;
  /**
   * The value of `Kind.#forgottenMs` when the producer was last added to the table. The producer
   * may have been in the table earlier, and been forgotten.
   */
  readonly forgottenBeforeMs: number;
}

/** Producers that share one limit: either the named ones or the keys. */
class Kind {
  readonly #countMax: number;
  /** By id. */
  readonly #known = new Map<string, Known>();
  /** Ids whose newest append is at a lower position than `#lastPosition`, in order. */
  readonly #older = new Set<string>();
  /** The other ids, in order. Many void appends can have the same position. */
  #last: string[] = [];
  #lastPosition = -1;
  readonly #clock: Pick<Clock, "now">;
  /** The latest `learntMs` of all producers that have been forgotten. */
  #forgottenMs: number;

  constructor(states: readonly ProducerRow[], countMax: number, clock: Pick<Clock, "now">) {
    this.#countMax = countMax;
    this.#clock = clock;
    const learntMs = clock.now();
    this.#forgottenMs = states.length < countMax ? -Infinity : learntMs;
    for (const row of [...states].sort(compareProducers)) {
      assert(row.appends.length > 0, "a producer that is remembered has appended");
      this.#put({ row, learntMs, forgottenBeforeMs: this.#forgottenMs });
    }
  }

  states(): Iterable<ProducerRow> {
    const ids = [...this.#older, ...this.#last];
    return ids.map((id) => present(this.#known.get(id), "every listed producer is remembered").row);
  }

  find({ id, sequence }: ProducerSequence): Verdict {
    const appends = this.#known.get(id)?.row.appends ?? [];
    if (sequence > (appends.at(-1)?.sequence ?? -1)) return "new";
    return appends.find((append) => append.sequence === sequence) ?? "too-old";
  }

  settlementOf(producer: ProducerSequence): Settlement {
    const verdict = this.find(producer);
    if (verdict === "new") return this.#mayHaveForgotten(producer.id) ? "uncertain" : "open";
    if (verdict !== "too-old") return verdict.count === 0 ? "never" : verdict;
    if (this.#mayHaveForgotten(producer.id)) return "forgotten";
    const oldest = this.#known.get(producer.id)?.row.appends[0];
    return producer.sequence > (oldest?.sequence ?? 0) ? "never" : "forgotten";
  }

  /** True if this producer's recent appends may already have been forgotten. */
  #mayHaveForgotten(id: string): boolean {
    const forgottenMs = this.#known.get(id)?.forgottenBeforeMs ?? this.#forgottenMs;
    return this.#clock.now() - forgottenMs < certaintyMs;
  }

  note(id: string, append: Remembered, position: number | undefined): void {
    const known = this.#known.get(id);
    const before = known?.row.appends ?? [];
    assert((before.at(-1)?.sequence ?? -1) < append.sequence, "sequences of a producer rise");
    const appends = [...before.slice(1 - appendCountMax), append];
    this.#put({
      row: position === undefined ? { id, appends } : { id, position, appends },
      learntMs: this.#clock.now(),
      forgottenBeforeMs: known?.forgottenBeforeMs ?? this.#forgottenMs,
    });
    this.#forget();
  }

  /**
   * Puts a producer into the order: by position, and by id if the position is the same.
   */
  #put(known: Known): void {
    const { id: newest } = known.row;
    const position = positionOf(known.row);
    assert(position >= this.#lastPosition, "a log only grows");
    if (position > this.#lastPosition) {
      // A producer that appends again stays out of `#older`. Adding and removing it each time would
      // be slow.
      for (const id of this.#last) if (id !== newest) this.#older.add(id);
      this.#last = [];
      this.#lastPosition = position;
    }
    const at = placeOf(this.#last, newest);
    if (this.#last[at] !== newest) this.#last.splice(at, 0, newest);
    this.#older.delete(newest);
    this.#known.set(newest, known);
  }

  #forget(): void {
    while (this.#known.size > this.#countMax) {
      const [oldest] = this.#older;
      const id = oldest ?? present(this.#last.shift(), "there are too many producers");
      const { learntMs } = present(this.#known.get(id), "every listed producer is remembered");
      this.#forgottenMs = Math.max(this.#forgottenMs, learntMs);
      this.#older.delete(id);
      this.#known.delete(id);
    }
  }
}

/** Where an id is, or belongs, in a sorted list. */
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
