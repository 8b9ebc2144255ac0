/**
 * How long a disk takes for its reads, in ticks of the node that uses it (raft/fitness.ts).
 *
 * A read counts from the moment that the disk gets it. The time in a queue doesn't, because a
 * healthy disk under load has one too.
 */

export class ReadLatency {
  #tick = 0;
  /** The numbers of the reads in flight, by the tick at which they started. Oldest first. */
  readonly #counts = new Map<number, number>();
  /** How long the latest read took, unless the disk has been idle since. */
  #latestTicks = 0;

  /** @returns What to pass to `end`. */
  start(): number {
    this.#counts.set(this.#tick, (this.#counts.get(this.#tick) ?? 0) + 1);
    return this.#tick;
  }

  end(startTick: number): void {
    const count = this.#counts.get(startTick) ?? 0;
    if (count > 1) this.#counts.set(startTick, count - 1);
    else this.#counts.delete(startTick);
    this.#latestTicks = this.#tick - startTick;
  }

  /** @returns The age of the oldest read, or of the one before it if that took longer. */
  tick(): number {
    this.#tick += 1;
    if (this.#counts.size === 0) return (this.#latestTicks = 0);
    const [oldestTick = this.#tick] = this.#counts.keys();
    return Math.max(this.#tick - oldestTick, this.#latestTicks);
  }
}
