/**
 * How far a follower is behind what its leader has committed, in entries and in time.
 *
 * The follower's own commit index doesn't show this, because it only rises when entries arrive. So
 * this class uses the leader's commit index, which comes with every append and heartbeat. A node's
 * readiness is judged by time, not by entries: one entry may hold a single record or thousands.
 */
import type { Clock } from "../../common/clock.ts";
import type { Message } from "../../raft/index.ts";

interface Leadership {
  readonly hasLeader: () => boolean;
  readonly electionMs: number;
}

export class Lag {
  readonly #clock: Clock;
  readonly #leadership: Leadership;
  readonly #appliedIndex: () => number;
  /** The highest index that a leader has reported as committed. */
  #committedIndex = 0;
  /**
   * A committed index that wasn't applied here yet at the last check. `atMs` is when this node
   * heard of the index.
   */
  #mark: { readonly index: number; readonly atMs: number } | undefined;
  /** Every commit that this node had heard of by this time has since been applied. */
  #levelMs = -Infinity;

  constructor(clock: Clock, appliedIndex: () => number, leadership: Leadership) {
    this.#leadership = leadership;
    this.#clock = clock;
    this.#appliedIndex = appliedIndex;
  }

  hear(message: Message): void {
    if (message.type === "appendRequest") this.#note(message.commitIndex);
    // The leader has applied the offered index, so it's committed.
    else if (message.type === "snapshotOffer") this.#note(message.index);
  }

  #note(committedIndex: number): void {
    this.#committedIndex = Math.max(this.#committedIndex, committedIndex);
    this.#look();
    this.#mark ??= { index: this.#committedIndex, atMs: this.#clock.now() };
  }

  #look(): void {
    if (this.#mark === undefined || this.#appliedIndex() < this.#mark.index) return;
    this.#levelMs = this.#mark.atMs;
    this.#mark = undefined;
  }

  get entries(): number {
    return Math.max(0, this.#committedIndex - this.#appliedIndex());
  }

  /** How long this node has been waiting for an entry that it knows to be committed. */
  get waitMs(): number {
    this.#look();
    return this.#mark === undefined ? 0 : this.#clock.now() - this.#mark.atMs;
  }

  /**
   * True if this node has no state yet, and is taking long to get it: usually a new member that
   * copies a large snapshot. Calls then shouldn't wait for it. A short copy is waited for.
   */
  get isCopying(): boolean {
    const { hasLeader, electionMs } = this.#leadership;
    return this.#appliedIndex() === 0 && hasLeader() && this.waitMs > electionMs;
  }

  /** Infinity until this node has caught up for the first time. */
  get ms(): number {
    this.#look();
    return this.entries === 0 ? 0 : this.#clock.now() - this.#levelMs;
  }
}
