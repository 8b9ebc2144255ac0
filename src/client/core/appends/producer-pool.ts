/**
 * A pool of separate producers for appends that wait for replication beyond the commit (`w`).
 *
 * Such an append keeps its producer busy until the copies exist, or until its timeout if a member
 * is down. So each such append gets an idle producer, and doesn't delay other calls. Producers are
 * reused, because the log remembers only a limited number of them (ADR-0011). The gRPC client and
 * the HTTP client also use `IdleProducers` for appends with `ifUnchanged`.
 */

/** Time that the client reserves for a node's answer, in case the wait for copies times out. */
const answerMsMax = 500;

/** True if the options ask for more copies than the commit needs. */
export function waitsForCopies(options: unknown): boolean {
  const w: unknown = Reflect.get(Object(options) as object, "w");
  return w !== undefined && w !== "majority";
}

/** Returns how long a node may wait for copies, so that its answer still arrives in time. */
export function copiesMs(leftMs: number): number {
  return Math.max(1, Math.ceil(leftMs - Math.min(answerMsMax, leftMs / 4)));
}

export class IdleProducers<Producer> {
  readonly #make: () => Producer;
  readonly #countMax: number;
  /** The number of unsettled calls of each producer. */
  readonly #calls = new Map<Producer, number>();

  /**
   * @param countMax Maximum number of producers. If all are busy, calls share them and wait for
   *   each other.
   */
  constructor(make: () => Producer, countMax: number) {
    this.#make = make;
    this.#countMax = countMax;
  }

  get all(): readonly Producer[] {
    return [...this.#calls.keys()];
  }

  /**
   * Runs a call on an idle producer, and makes one if none is idle. If there can't be more
   * producers, the call uses the one with the fewest calls.
   */
  async run<T>(call: (producer: Producer) => Promise<T>): Promise<T> {
    const [producer, before] = this.#idlest();
    this.#calls.set(producer, before + 1);
    try {
      return await call(producer);
    } finally {
      this.#calls.set(producer, (this.#calls.get(producer) ?? 1) - 1);
    }
  }

  #idlest(): readonly [Producer, number] {
    let idlest: readonly [Producer, number] | undefined;
    for (const each of this.#calls) {
      if (each[1] === 0) return each;
      if (idlest === undefined || each[1] < idlest[1]) idlest = each;
    }
    if (idlest === undefined || this.#calls.size < this.#countMax) return [this.#make(), 0];
    return idlest;
  }
}
