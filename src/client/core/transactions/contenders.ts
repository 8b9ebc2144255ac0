/**
 * Indexes a client's transactions that have had a conflict, by the keys that they update. The
 * transaction that commits next (the "host") finds others here to share its commit (its "guests";
 * see commit-group.ts).
 */
import type { Clock } from "../../../common/clock.ts";
import { restoreMsMin } from "../consumers/bookmark.ts";
import type { KeyReadOptions } from "../keys/key-stream.ts";
import { GuestReads, remoteCalls } from "./guest-reads.ts";
import type { ReadCall } from "./read-set.ts";
import { SharingBudget } from "./sharing-budget.ts";

const guestsMax = 99;
/** A host looks only at the head of a long queue. */
const scannedMax = 4 * guestsMax;
/** A transaction with more reads isn't invited, because all guests prefetch theirs at once. */
const readsMax = 16;
/** How many keys keep their budget. It must outlive a queue, which may often be empty. */
const budgetsMax = 1000;

export class Contender<Invitation> {
  /** The ids of the keys that its last run has both read and written. */
  updated: readonly string[] = [];
  /** The reads of that run. */
  calls: readonly ReadCall[] = [];
  canJoin = true;
  canHost = true;
  /**
   * True if its function has waited. No group would wait for it, and its own turn would have to
   * wait for that useless run, so it isn't invited.
   */
  hasWaited = false;
  /** Set while it waits for its keys, and has no invitation. */
  invite: ((invitation: Invitation) => void) | undefined;
  readonly #clock: Clock;
  readonly #options: KeyReadOptions;
  /** Prefetched reads. They are kept for the next host if the current one writes nothing. */
  #prefetched: { readonly reads: GuestReads; readonly untilMs: number } | undefined;
  /** Runs one task at a time in the caller's async context, which a schema may use. */
  #asCaller: (task: () => void) => void = () => undefined;

  constructor(clock: Clock, options: KeyReadOptions) {
    this.#clock = clock;
    this.#options = options;
    this.#awaitTask();
  }

  #awaitTask(): void {
    void new Promise<() => void>((resolve) => (this.#asCaller = resolve)).then((task) => {
      this.#awaitTask();
      task();
    });
  }

  /** A restore may have replaced the records of older reads, which no condition detects. */
  get #fresh(): GuestReads | undefined {
    const { reads, untilMs = -Infinity } = this.#prefetched ?? {};
    return this.#clock.now() < untilMs ? reads : undefined;
  }

  /** Prefetches the reads that it needs as the guest of a host that writes these keys. */
  prefetch(written: readonly string[]): Promise<void> | undefined {
    const calls = remoteCalls(this.calls, written);
    if (this.#fresh !== undefined || calls.length === 0) return undefined;
    const reads = new GuestReads(this.#options);
    this.#prefetched = { reads, untilMs: this.#clock.now() + restoreMsMin };
    return new Promise((resolve) =>
      this.#asCaller(() => resolve(reads.load(this.#options, calls))),
    );
  }

  /** The reads for one run as a guest, or undefined if the run would wait for a server. */
  takeReads(written: readonly string[]): GuestReads | undefined {
    if (remoteCalls(this.calls, written).length === 0) return new GuestReads(this.#options);
    const reads = this.#fresh;
    if (reads?.isLoaded !== true) return undefined;
    this.#prefetched = undefined;
    return reads;
  }
}

export class Contenders<Invitation> {
  /** The contenders for each key, in the order of their conflicts. */
  readonly #byKey = new Map<string, Set<Contender<Invitation>>>();
  readonly #budgets = new Map<string, SharingBudget>();

  /** Returns the budget of the key with the longest queue, or undefined without any key. */
  budgetAt(ids: readonly string[]): SharingBudget | undefined {
    const lengthOf = (id: string): number => this.#byKey.get(id)?.size ?? 0;
    const busiest = ids.reduce((best, id) => (lengthOf(id) > lengthOf(best) ? id : best), "");
    if (busiest === "") return undefined;
    const budget = this.#budgets.get(busiest) ?? new SharingBudget();
    this.#budgets.delete(busiest);
    this.#budgets.set(busiest, budget);
    const [leastRecent = ""] = this.#budgets.keys();
    if (this.#budgets.size > budgetsMax) this.#budgets.delete(leastRecent);
    return budget;
  }

  /** Sets the keys of a contender. Without any, it's forgotten. */
  move(contender: Contender<Invitation>, updated: readonly string[]): void {
    for (const id of contender.updated) {
      const queue = this.#byKey.get(id);
      queue?.delete(contender);
      if (queue?.size === 0) this.#byKey.delete(id);
    }
    contender.updated = updated;
    for (const id of updated)
      this.#byKey.set(id, (this.#byKey.get(id) ?? new Set()).add(contender));
  }

  /**
   * Called after a contender's function has run again. If it no longer waits, it has probably
   * filled a cache, so the others at its keys get a new chance too.
   */
  noteRun(contender: Contender<Invitation>, hasWaited: boolean): void {
    if (hasWaited || !contender.hasWaited) return;
    for (const id of contender.updated)
      for (const other of this.#byKey.get(id) ?? []) other.hasWaited = false;
  }

  /**
   * Returns the contenders that wait for any of these keys, and wouldn't overtake another at their
   * other keys.
   */
  guestsAt(ids: readonly string[]): Contender<Invitation>[] {
    const behind = new Set<Contender<Invitation>>();
    for (const id of ids) {
      for (const contender of this.#byKey.get(id) ?? []) {
        if (behind.add(contender).size >= scannedMax) break;
      }
    }
    const isFree = (id: string): boolean => {
      if (ids.includes(id)) return true;
      for (const other of this.#byKey.get(id) ?? []) if (!behind.has(other)) return false;
      return true;
    };
    const isGuest = ({ invite, canJoin, calls, updated }: Contender<Invitation>): boolean =>
      invite !== undefined && canJoin && calls.length <= readsMax && updated.every(isFree);
    return [...behind].filter((one) => !one.hasWaited && isGuest(one)).slice(0, guestsMax);
  }
}
