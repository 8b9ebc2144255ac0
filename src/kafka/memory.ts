/**
 * A memory budget that all connections share. A caller waits in a queue if too little is left.
 *
 * Invariant: a holder never waits for more of the same memory, so the queue always moves.
 */
import { Semaphore } from "../common/semaphore.ts";

/** Each permit is a byte. The limit on connections bounds the queue. */
export class SharedMemory extends Semaphore {
  readonly #bytesMax: number;

  constructor(bytesMax: number) {
    super({ placesMax: bytesMax, waitingMax: Infinity });
    this.#bytesMax = bytesMax;
  }

  get usedBytes(): number {
    return this.takenCount;
  }

  /** True while somebody waits. */
  get isShort(): boolean {
    return this.hasWaiters || this.usedBytes > this.#bytesMax;
  }

  /**
   * How much a caller should take if it can also work with less. The shares shrink as the memory
   * fills, and leave half of it for the smallest ones. So it takes 128 holders to make others wait.
   */
  get shareBytes(): number {
    return Math.floor(Math.max(this.#bytesMax / 256, (this.#bytesMax / 2 - this.usedBytes) / 4));
  }

  /** Counts memory that is already in use. @returns False beyond twice the amount. */
  overdraw(bytes: number): boolean {
    if (this.usedBytes + bytes > 2 * this.#bytesMax) return false;
    this.force(bytes);
    return true;
  }
}
