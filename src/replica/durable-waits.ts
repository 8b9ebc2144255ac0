/**
 * Waits for entries to be durable on this node's own disk, because a checkpoint may only cover
 * durable ones.
 *
 * Invariant: every wait ends, either when its entry is durable or when the Raft log accepts no more
 * entries.
 */

interface Wait {
  readonly index: number;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

export class DurableWaits {
  readonly #durableIndex: () => number;
  #waits: Wait[] = [];
  #isAllDurable = false;
  #isClosed = false;

  /** @param durableIndex The last entry that is durable, according to the core. */
  constructor(durableIndex: () => number) {
    this.#durableIndex = durableIndex;
  }

  /** Resolves when the entry is durable; rejects if it never will be. */
  async until(index: number): Promise<void> {
    if (this.#isDurable(index)) return;
    if (this.#isClosed) throw new Error("the node is stopping");
    await new Promise<void>((resolve, reject) => {
      this.#waits.push({ index, resolve, reject });
    });
  }

  #isDurable(index: number): boolean {
    return this.#isAllDurable || index <= this.#durableIndex();
  }

  /** Called when the durable index may have grown. Ends the waits whose entries are durable now. */
  wake(): void {
    const left: Wait[] = [];
    for (const wait of this.#waits) {
      if (this.#isDurable(wait.index)) wait.resolve();
      else left.push(wait);
    }
    this.#waits = left;
  }

  /**
   * While this flag is set, every wait ends at once. The flag is needed while a snapshot is being
   * installed: the core has already replaced its log, and no longer reports which entries of the
   * old log are durable.
   */
  setAllDurable(isAllDurable: boolean): void {
    this.#isAllDurable = isAllDurable;
    this.wake();
  }

  /** The Raft log takes no more entries. Entries that aren't durable now never will be. */
  close(): void {
    this.#isClosed = true;
    for (const { reject } of this.#waits) reject(new Error("the node is stopping"));
    this.#waits = [];
  }
}
