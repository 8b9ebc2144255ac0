/**
 * An amount of memory that all connections share. A caller waits in line if too little is left.
 *
 * Invariant: a holder never waits for more of the same memory, so the line always moves.
 */

interface Waiter {
  readonly bytes: number;
  readonly go: () => void;
}

export class SharedMemory {
  readonly #bytesMax: number;
  readonly #line = new Set<Waiter>();
  #usedBytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** True while somebody waits. */
  get isShort(): boolean {
    return this.#line.size > 0 || this.#usedBytes > this.#bytesMax;
  }

  /**
   * How much a caller should take if it can also work with less. The shares shrink as the memory
   * fills, and leave half of it for the smallest ones. So it takes 128 holders to make others wait.
   */
  get shareBytes(): number {
    return Math.floor(Math.max(this.#bytesMax / 256, (this.#bytesMax / 2 - this.#usedBytes) / 4));
  }

  /**
   * Takes memory. More than the whole amount is granted when nothing else is used.
   *
   * @throws The signal's reason, if the signal aborts while the caller has to wait.
   */
  async take(bytes: number, signal: AbortSignal): Promise<void> {
    if (this.#line.size === 0 && this.#fits(bytes)) {
      this.#usedBytes += bytes;
      return;
    }
    signal.throwIfAborted();
    await new Promise<void>((resolve, reject) => {
      const leave = (): void => {
        this.#line.delete(waiter);
        this.give(0);
        reject(signal.reason as Error);
      };
      const go = (): void => {
        signal.removeEventListener("abort", leave);
        resolve();
      };
      const waiter = { bytes, go };
      this.#line.add(waiter);
      signal.addEventListener("abort", leave, { once: true });
    });
  }

  /** Counts memory that is already in use. @returns False beyond twice the amount. */
  overdraw(bytes: number): boolean {
    if (this.#usedBytes + bytes > 2 * this.#bytesMax) return false;
    this.#usedBytes += bytes;
    return true;
  }

  give(bytes: number): void {
    this.#usedBytes -= bytes;
    for (const waiter of this.#line) {
      if (!this.#fits(waiter.bytes)) return;
      this.#line.delete(waiter);
      this.#usedBytes += waiter.bytes;
      waiter.go();
    }
  }

  #fits(bytes: number): boolean {
    return this.#usedBytes === 0 || this.#usedBytes + bytes <= this.#bytesMax;
  }
}
