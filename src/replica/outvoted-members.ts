/**
 * Tracks the "outvoted" members, which have stopped serving because their state differs from the
 * majority's.
 *
 * Invariant: once this node has stopped serving, it never serves again in this process.
 */
import type { NodeId } from "../raft/index.ts";
import { outvoted } from "./refusals.ts";

export class OutvotedMembers {
  readonly #onStop: () => void;
  readonly #outvotedIds = new Set<NodeId>();
  #isOutvoted = false;
  /** Called while the leader contradicts a committed entry. The consistency check sets it. */
  onCommittedLost: (index: number) => void = () => undefined;
  /**
   * Must be awaited before this node's state is copied to a member or a backup. It rejects with
   * ProglogError `unavailable` if the state differs from another member's. The consistency check
   * sets it.
   *
   * @param laggingBelow The members below this index wait for a snapshot, and aren't compared.
   */
  checkSource: (laggingBelow?: number) => Promise<void> = async () => undefined;

  constructor(onStop: () => void) {
    this.#onStop = onStop;
  }

  /** True if this node has stopped serving. */
  get isOutvoted(): boolean {
    return this.#isOutvoted;
  }

  /** The other members that have stopped serving, and so shouldn't lead. */
  get outvotedIds(): ReadonlySet<NodeId> {
    return this.#outvotedIds;
  }

  /**
   * Stops serving. From now on, this node proposes only membership changes, and doesn't send its
   * data to clients or peers. It still stores and applies entries, and votes.
   */
  stop(): void {
    this.#isOutvoted = true;
    this.#onStop();
  }

  /** @throws ProglogError `unavailable` if this node has stopped serving. */
  check(): void {
    if (this.#isOutvoted) throw outvoted();
  }

  /** Notes whether another member has stopped serving. */
  noteOutvoted(id: NodeId, isOutvoted: boolean): void {
    if (isOutvoted) this.#outvotedIds.add(id);
    else this.#outvotedIds.delete(id);
  }
}
