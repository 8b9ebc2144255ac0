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
 *   then by id. Idempotency keys have a list of their own. From format 3 on, so do the ids that
 *   clients generate, and Kafka's producers. A node that starts from a checkpoint sorts all lists
 *   again, so nothing else may affect the order. From format 8 on, keys are in idempotency-keys.ts.
 * - All logs share one table. An id starts with a one-letter prefix. In a named log, the log's
 *   number follows that letter (`idIn`).
 * - The sequences of a producer rise. Only those of appends with a digest may wrap.
 * - The limits below hold. They decide what an entry does, so changing a limit requires a new disk
 *   format.
 */
import { assert } from "../common/assert.ts";
import type { Clock } from "../common/clock.ts";
import { positionOf } from "../storage/checkpoint/rows.ts";
import type { IdempotencyPageRow, ProducerRow } from "../storage/checkpoint/rows.ts";
import { IdempotencyKeys } from "./idempotency-keys.ts";
import { distance, epochOf, epochSequences, wrapSequence } from "./kafka/sequences.ts";
import { ProducerList, appendCountMax, isAfter } from "./producer-list.ts";
import type { DeduplicationStore, RememberedAppend } from "./producer-list.ts";

export { appendCountMax } from "./producer-list.ts";
export type { RememberedAppend } from "./producer-list.ts";

/** Identifies an append. An append with the same id and sequence is the same append. */
export interface ProducerSequence {
  readonly id: string;
  /** From 0 to 2^53-1. It rises with each append, and gaps are allowed unless `isGapless`. */
  readonly sequence: number;
  /**
   * A position (a count of the records in all logs) that the cluster had reached before the append
   * was first sent, or 0. The cluster uses it to tell whether it may have applied an earlier try
   * and then forgotten the producer. If so, it refuses the append instead of risking a duplicate.
   */
  readonly since?: number | undefined;
  /** The digest of the append's records. Only for Kafka's producers, from format 4 on. */
  readonly digest?: number | undefined;
  /**
   * Allows a gap before this sequence, because a restore may have lost the appends in between. Used
   * only together with `digest`.
   */
  readonly maySkip?: boolean | undefined;
  /**
   * If true, the append is refused unless the producer's append with the previous sequence added
   * records to the log (ADR-0070, format 7). False sets no condition, but unlike undefined, it asks
   * the leader to say in its receipt whether it supports chaining.
   */
  readonly isChained?: boolean | undefined;
}

/** Prefix of the ids that stand for idempotency keys. */
export const keyPrefix = "k/";
/** Matches the id of an idempotency key, with or without the number of a named log. */
const keyPattern = /^k\d*\//;
/** Matches a producer id that a client generated, as opposed to one that the application chose. */
const clientPattern = /^p\d*\/~/;

/**
 * Prefix of Kafka's producers (format 3), which are "gapless": their sequences count records, and
 * may not skip a number. Several appends can be in flight, and none may overtake a lost one.
 */
export const gaplessPrefix = "q/";

export function isGapless(id: string): boolean {
  return id.startsWith("q");
}

/** The id of a log's producer in the table: `k7/order` for `k/order` in log 7. */
export function idIn(log: number, id: string): string {
  return log === 0 ? id : `${id.slice(0, 1)}${String(log)}${id.slice(1)}`;
}
/**
 * Maximum number of remembered producers. The one whose last append is oldest is forgotten first.
 */
export const producerCountMax = 8192;
/**
 * Maximum number of remembered idempotency keys. They have their own limit, so they never push out
 * a producer.
 */
export const keyCountMax = 1_048_576;
/** Maximum number of remembered idempotency keys before format 8. */
const unpackedKeyCountMax = 32_768;
/**
 * Maximum number of remembered client-generated ids. A client needs one for each log that it
 * appends to. They have their own limit, so they never evict a producer that an application named.
 */
export const clientCountMax = 32_768;

/**
 * How many producers of each kind are remembered. Only the simulator overrides `producerLimits`.
 */
export interface ProducerLimits {
  readonly named: number;
  /**
   * The limit for client-generated ids. Kafka's producers have a separate list of the same size.
   */
  readonly clients: number;
  readonly keys: number;
  /**
   * Salts the hash of keys, so that an attacker can't force collisions. It doesn't affect results.
   */
  readonly salt?: string;
}

export const producerLimits: ProducerLimits = Object.freeze({
  named: producerCountMax,
  clients: clientCountMax,
  keys: keyCountMax,
});
/**
 * How long after an append a client may still ask for its outcome.
 *
 * If a node has no record of an append, the append either wasn't applied, or was applied and then
 * forgotten. The node rules out the second case only if it still remembers every producer that has
 * appended within this time, measured by its own clock.
 */
export const certaintyMs = 10 * 60 * 1000;

/** What is known about an append with this producer and sequence. */
export type Verdict = "new" | "too-old" | RememberedAppend;

/**
 * What happened to an append:
 *
 * - its position, if it is in the log
 * - `never`: it isn't in the log and never will be
 * - `open`: it isn't in the log yet, but may still get there
 * - `forgotten`: it is too old to tell
 * - `uncertain`: nothing is known about its producer, which may have been forgotten
 */
export type SequenceOutcome = RememberedAppend | "never" | "open" | "forgotten" | "uncertain";

/** The producer doesn't allow gaps, and must continue with `nextSequence`. */
interface OutOfSequence {
  readonly type: "out-of-sequence";
  readonly nextSequence: number;
}

/** Why an append fails the check of its producer's sequence. */
export type SequenceFault =
  | OutOfSequence
  /** It is already in the log. */
  | { readonly type: "duplicate"; readonly original: RememberedAppend }
  /**
   * A client was told that this append will never be applied. To make sure of that, a void append
   * (one without records) has used up its sequence.
   */
  | { readonly type: "void" }
  /** Its producer has used later sequences. */
  | { readonly type: "too-old"; readonly mayBeApplied: boolean }
  /** Its producer may have been forgotten since the first try. */
  | { readonly type: "forgotten"; readonly position: number };

/** What the state machine knows about one of Kafka's producers (see `gaplessPrefix`). */
export interface ProducerState {
  /** Its remembered appends, oldest first. */
  readonly appends: readonly RememberedAppend[];
  /**
   * True if the producer is unknown but may have existed before, so it may start with any sequence.
   */
  readonly mayBeForgotten: boolean;
  /** True if the cluster was restored, and the producer hasn't appended since. */
  readonly mayBeLost: boolean;
}

/** How far back the remembered idempotency keys reach. */
export interface KeyMemory {
  readonly count: number;
  /** Maximum number of keys, which depends on the disk format. */
  readonly countMax: number;
  /** Age of the oldest key, or 0 if there are no keys. */
  readonly oldestAgeMs: number;
  /** True if old keys were evicted for new ones, or may have been before this node started. */
  readonly hasForgotten: boolean;
}

/** Everything that is remembered about producers. */
export class Producers {
  readonly #limits: ProducerLimits;
  readonly #clock: Pick<Clock, "now">;
  #keys: ProducerList | IdempotencyKeys;
  #named: ProducerList;
  /** Producers with client-generated ids. Undefined before format 3. */
  #clients: ProducerList | undefined;
  readonly #gapless: ProducerList;
  /**
   * The logs that each Kafka producer has appended to, for `#mayStartAnywhere`. Once `#gapless` is
   * full, any unknown producer may start with any sequence, so this map is no longer updated or
   * used.
   */
  readonly #logsOf = new Map<string, number[]>();
  #floor: number;
  /** The last result of `states`, and the lists that it was made of. */
  #states: { readonly all: readonly ProducerRow[]; readonly lists: readonly unknown[] } | undefined;

  /**
   * @param clock Only decides whether an append that isn't remembered may have been forgotten. It
   *   never affects what is remembered.
   * @param floor `Floors.position`; undefined before format 3.
   */
  constructor(
    states: readonly ProducerRow[],
    clock: Pick<Clock, "now">,
    limits = producerLimits,
    floor?: number,
  ) {
    const keys: ProducerRow[] = [];
    const clients: ProducerRow[] = [];
    const named: ProducerRow[] = [];
    const gapless: ProducerRow[] = [];
    for (const row of states) {
      if (keyPattern.test(row.id)) keys.push(row);
      else if (isGapless(row.id)) gapless.push(row);
      else (floor !== undefined && clientPattern.test(row.id) ? clients : named).push(row);
    }
    this.#limits = limits;
    this.#clock = clock;
    this.#floor = floor ?? 0;
    const mayHaveForgotten = this.#floor > 0;
    this.#keys = new ProducerList(keys, Math.min(limits.keys, unpackedKeyCountMax), clock);
    this.#gapless = new ProducerList(gapless, limits.clients, clock);
    for (const { id } of gapless) this.#noteLog(id);
    this.#named = new ProducerList(named, limits.named, clock, mayHaveForgotten);
    if (floor !== undefined) {
      this.#clients = new ProducerList(clients, limits.clients, clock, mayHaveForgotten);
    }
  }

  /** Producers whose newest append is below this position may have been forgotten (`Floors`). */
  get floor(): number {
    return this.#floor;
  }

  /** Starts format 3, which moves client-generated ids to a separate list. */
  separateClients(): void {
    // Save the position below which producers may have been forgotten. A list reports that position
    // only while it is full, and after the split, the two lists may no longer be full.
    this.#floor = this.#named.forgottenBelow;
    const all = this.#named;
    this.#named = all.part((id) => !clientPattern.test(id), this.#limits.named);
    this.#clients = all.part((id) => clientPattern.test(id), this.#limits.clients);
  }

  /**
   * Moves the idempotency keys from individual rows into pages (idempotency-keys.ts). Called when
   * format 8 starts, and when a checkpoint that already has pages is loaded.
   */
  packKeys(rows: readonly IdempotencyPageRow[] = [], floor?: number): void {
    const pages = new IdempotencyKeys(rows, this.#limits, this.#clock, floor);
    assert(this.#keys instanceof ProducerList, "keys are packed once");
    pages.adopt(this.#keys);
    this.#keys = pages;
  }

  /** The pages of idempotency keys. Undefined before format 8. */
  get keyPages(): Pick<IdempotencyKeys, "rows" | "floor" | "index" | "pack"> | undefined {
    return this.#keys instanceof IdempotencyKeys ? this.#keys : undefined;
  }

  #kindOf(id: string): DeduplicationStore {
    if (id.startsWith("k") && keyPattern.test(id)) return this.#keys;
    if (isGapless(id)) return this.#gapless;
    return this.#clients !== undefined && clientPattern.test(id) ? this.#clients : this.#named;
  }

  /**
   * The rows of all producers, for a checkpoint. Each kind is ordered by its producers' last
   * appends.
   */
  states(): readonly ProducerRow[] {
    const keys = this.#keys instanceof IdempotencyKeys ? this.#keys.unpacked : this.#keys;
    const lists = [this.#named, this.#clients, keys, this.#gapless].map((kind) => kind?.rows());
    if (this.#states?.lists.every((list, at) => list === lists[at]) !== true) {
      const all = ([] as ProducerRow[]).concat(...lists.filter((list) => list !== undefined));
      this.#states = { all, lists };
    }
    return this.#states.all;
  }

  /** The smallest of the limits. After this many appends, a producer may have been forgotten. */
  get countMin(): number {
    const { named, clients, keys } = this.#limits;
    return Math.min(named, clients, keys);
  }

  /**
   * Statistics about idempotency keys, for operators. They never affect how entries are applied.
   *
   * @param nowMs The cluster's time.
   */
  keyMemory(nowMs: number): KeyMemory {
    const keys = this.#keys;
    const oldest = keys.oldest();
    // Measure the oldest key's age in two ways, and use the larger result. The age by the record's
    // timestamp is too low if timestamps are in the future. The time since this node learnt of the
    // key is too low after a restart.
    const agesMs = oldest ? [nowMs - oldest.timestampMs, this.#clock.now() - oldest.learntMs] : [0];
    return {
      count: keys.size,
      countMax: keys.countMax,
      oldestAgeMs: Math.max(...agesMs),
      hasForgotten: keys.forgottenMs() > -Infinity,
    };
  }

  /**
   * True if the append may look new only because its producer was forgotten after an earlier try
   * was applied. This can be detected only if the append has `since`.
   *
   * @param position The position of the next record.
   */
  mayBeForgotten({ id, since }: ProducerSequence, position: number): boolean {
    if (since === undefined || since >= position) return false;
    const kind = this.#kindOf(id);
    return kind.appendsOf(id).length === 0 && since < this.#forgottenBelow(kind);
  }

  /**
   * For an append that is refused as `too-old`: true if an earlier try of it may have been applied
   * and then forgotten.
   */
  mayHaveApplied({ id, sequence }: ProducerSequence): boolean {
    const kind = this.#kindOf(id);
    const appends = kind.appendsOf(id);
    if (sequence > (appends[0]?.sequence ?? 0)) return false;
    return appends.length === appendCountMax || this.#forgottenBelow(kind) > 0;
  }

  #forgottenBelow(kind: DeduplicationStore): number {
    return Math.max(kind === this.#keys ? 0 : this.#floor, kind.forgottenBelow);
  }

  /** The sequence that follows the newest append of a producer; 0 if it has none. */
  nextSequence(id: string): number {
    const last = this.#kindOf(id).appendsOf(id).at(-1);
    return last === undefined ? 0 : last.sequence + (isGapless(id) ? last.count : 1);
  }

  /**
   * True if a new append must directly follow its producer's last append, but doesn't. This is
   * required only of chained appends (`isChained`) and of Kafka's producers (`isGapless`).
   */
  leavesGap(producer: ProducerSequence, isDeleted: (log: number) => boolean): boolean {
    const { id, sequence, digest, maySkip = false } = producer;
    if (producer.isChained === true) {
      const last = this.#kindOf(id).appendsOf(id).at(-1);
      return last?.sequence !== sequence - 1 || last.count === 0;
    }
    if (!isGapless(id) || maySkip || this.#mayStartAnywhere(id, isDeleted)) return false;
    const next = this.nextSequence(id);
    const isStart = sequence % epochSequences === 0;
    if (digest === undefined || epochOf(sequence) !== epochOf(next))
      return !isStart && sequence !== next;
    // kafkajs wraps around to 0 one step early, where the next sequence should be 2^31 - 1.
    if (isStart && next % epochSequences === wrapSequence - 1) return false;
    return distance({ from: next, to: sequence }) !== 0;
  }

  /**
   * True if this Kafka producer is unknown in the log, but its first sequence doesn't have to be 0.
   * There are two cases: the producer may have been forgotten, or it has appended to a log that was
   * deleted since, and may be continuing its sequence in a new log of the same name.
   */
  #mayStartAnywhere(id: string, isDeleted: (log: number) => boolean): boolean {
    if (this.#gapless.has(id)) return false;
    if (this.#gapless.forgottenBelow > 0) return true;
    return this.#logsOf.get(id.slice(id.indexOf("/")))?.some(isDeleted) === true;
  }

  /**
   * Returns the state of a gapless producer.
   *
   * @param restoredAt The record position at which the cluster was last restored.
   */
  standingOf(id: string, isDeleted: (log: number) => boolean, restoredAt?: number): ProducerState {
    const row = this.#gapless.rowOf(id);
    return {
      appends: row?.appends ?? [],
      mayBeForgotten: this.#mayStartAnywhere(id, isDeleted),
      mayBeLost: restoredAt !== undefined && (row === undefined || positionOf(row) < restoredAt),
    };
  }

  #noteLog(id: string): void {
    if (this.#gapless.forgottenBelow > 0) return;
    const name = id.slice(id.indexOf("/"));
    const logs = this.#logsOf.get(name) ?? [];
    logs.push(Number(id.slice(1, -name.length)));
    this.#logsOf.set(name, logs);
  }

  /** Looks up an append. */
  find(producer: ProducerSequence): Verdict {
    const { id, sequence } = producer;
    const appends = this.#kindOf(id).appendsOf(id);
    if (isAfter(appends.at(-1), producer)) return "new";
    return appends.find((append) => append.sequence === sequence) ?? "too-old";
  }

  /**
   * What happened to an append. Sequences rise, so an append whose sequence was skipped is never
   * applied. If the sequence is below the oldest remembered one, the outcome can't be determined.
   */
  settlementOf(producer: ProducerSequence): SequenceOutcome {
    const kind = this.#kindOf(producer.id);
    const mayHaveForgotten = this.#clock.now() - kind.forgottenMs(producer.id) < certaintyMs;
    const verdict = this.find(producer);
    if (verdict === "new") return mayHaveForgotten ? "uncertain" : "open";
    if (verdict !== "too-old") return verdict.count === 0 ? "never" : verdict;
    if (mayHaveForgotten) return "forgotten";
    const [oldest] = kind.appendsOf(producer.id);
    return producer.sequence > (oldest?.sequence ?? 0) ? "never" : "forgotten";
  }

  /**
   * Remembers an append that is now in the log. A void append has a count of 0.
   *
   * @param position The append's position among the records of all logs; undefined if the position
   *   equals the offset.
   */
  note(id: string, append: RememberedAppend, position?: number): void {
    if (isGapless(id) && !this.#gapless.has(id)) this.#noteLog(id);
    this.#kindOf(id).note(id, append, position);
  }
}
