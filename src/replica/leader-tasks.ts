/**
 * Starts and stops the work that only a leader does, such as giving out jobs or ending claims.
 *
 * Invariant: work starts once in each term in which this node leads, and only when the node has
 * applied all entries of earlier terms. Its signal aborts before any work of a later term starts.
 */

/** Starts work for a term. The signal aborts when this node no longer leads in that term. */
export type LeaderWork = (term: number, signal: AbortSignal) => void;

export class LeaderTasks {
  /** Each registered task, with the controller that aborts it while it is running. */
  readonly #works = new Map<LeaderWork, AbortController | undefined>();
  readonly #termNow: () => number | undefined;
  #term: number | undefined;

  /** @param termNow Returns the term if this node leads and has applied an entry of that term. */
  constructor(termNow: () => number | undefined) {
    this.#termNow = termNow;
  }

  /** @returns A function that ends the work permanently. */
  add(work: LeaderWork): () => void {
    this.checkTerm();
    this.#start(work);
    return () => {
      const running = this.#works.get(work);
      this.#works.delete(work);
      running?.abort();
    };
  }

  /** Call this when the role or the term may have changed, or entries were applied. */
  checkTerm(): void {
    const term = this.#termNow();
    if (term === this.#term) return;
    this.#term = term;
    for (const running of this.#works.values()) running?.abort();
    for (const work of this.#works.keys()) this.#start(work);
  }

  #start(work: LeaderWork): void {
    const term = this.#term;
    const running = new AbortController();
    this.#works.set(work, term === undefined ? undefined : running);
    if (term !== undefined) work(term, running.signal);
  }
}
