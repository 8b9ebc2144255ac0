/**
 * Finds out whether a silent stream with a filter is at a node that has fallen behind.
 *
 * That doesn't depend on the filter. So the consumers of a log share a good result for a moment,
 * and thousands of idle followers cost the node a few calls.
 */
import { unlessAborted } from "../../../common/abort.ts";
import type { Clock } from "../../../common/clock.ts";

const trustMs = 500;

/** What one consumer asks the nodes. */
export interface LagQuestions {
  /** The consumer's own position, which is used if its node doesn't answer. */
  readonly next: number;
  /** Ends the wait for the check of another consumer. */
  readonly signal: AbortSignal;
  /** Another node that has the record at an offset. */
  readonly holderOf: (offset: number) => Promise<string | undefined>;
}

/** Asks a node where the log ends there; undefined if it doesn't answer. */
type EndAt = (address: string, signal: AbortSignal) => Promise<number | undefined>;

export class LagCheck {
  readonly #clock: Pick<Clock, "now">;
  readonly #endAt: EndAt;
  /** When each node was last found to keep up. */
  readonly #levelMs = new Map<string, number>();
  /** Consumers that started together fall silent together, before any of them has a result. */
  readonly #inFlight = new Map<string, Promise<unknown>>();

  constructor(clock: Pick<Clock, "now">, endAt: EndAt) {
    this.#clock = clock;
    this.#endAt = endAt;
  }

  /** @returns A node at which the consumer should continue, if there is one. */
  async betterThan(address: string, ask: LagQuestions): Promise<string | undefined> {
    const other = this.#inFlight.get(address);
    if (other !== undefined) await unlessAborted(other, ask.signal);
    const own = this.#check(address, ask);
    if (!this.#inFlight.has(address)) {
      const end = (): boolean => this.#inFlight.delete(address);
      this.#inFlight.set(address, own.then(end, end));
    }
    return own;
  }

  async #check(address: string, ask: LagQuestions): Promise<string | undefined> {
    for (const [node, atMs] of this.#levelMs) {
      if (this.#clock.now() - atMs >= trustMs) this.#levelMs.delete(node);
    }
    if (this.#levelMs.has(address)) return undefined;
    const end = await this.#endAt(address, ask.signal);
    const holder = await ask.holderOf(end ?? ask.next);
    if (end === undefined) return holder;
    // In a busy log, the node that is asked later always has more.
    if (holder !== undefined && ((await this.#endAt(address, ask.signal)) ?? end) <= end)
      return holder;
    this.#levelMs.set(address, this.#clock.now());
    return undefined;
  }
}
