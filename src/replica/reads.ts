/**
 * Reads that wait: first for the leader to say how far the log is committed (ReadIndex, thesis
 * §6.4), then for this node to apply the log up to that index.
 *
 * Reads that arrive in the same turn of the event loop share one request to the leader. Every read
 * ends: either it's confirmed, or it's rejected because there is no leader, the leader has changed,
 * too many reads wait, or the node stops.
 */
import { ProglogError } from "../common/errors.ts";
import type { Random } from "../common/random.ts";

interface Waiting {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

interface Confirmed {
  readonly index: number;
  readonly waiting: readonly Waiting[];
}

/** Maximum number of waiting reads. A read counts until it ends, even if the caller gives up. */
const waitingCountMax = 16_384;

export class Reads {
  #count = 0;
  #nextId: number;
  #gathered: Waiting[] = [];
  readonly #asked = new Map<number, Waiting[]>();
  /** Reads that the leader has confirmed at an index that isn't applied yet, oldest first. */
  #confirmed: Confirmed[] = [];

  constructor(random: Random) {
    // Start at a random id, so that ids from before a restart aren't reused. A late response to an
    // old id could otherwise confirm a new read (raft/effects.ts, `read`).
    this.#nextId = Math.floor(random.next() * 2 ** 31) * 2 ** 20 + 1;
  }

  /**
   * Waits until this node has everything that was acknowledged before the call.
   *
   * @param first Called for the first read of a turn. It must arrange for `take` to be called.
   * @throws ProglogError cannot-confirm
   */
  async wait(first: () => void): Promise<void> {
    if (this.#count >= waitingCountMax) throw cannotConfirm();
    this.#count += 1;
    try {
      await this.#waitForAnswer(first);
    } finally {
      this.#count -= 1;
    }
  }

  #waitForAnswer(first: () => void): Promise<void> {
    return new Promise<void>((resolve, reject) => {
      this.#gathered.push({ resolve, reject });
      if (this.#gathered.length === 1) first();
    });
  }

  /**
   * Groups the new reads into one ReadIndex request, and returns its id. Undefined if there are
   * none.
   */
  take(): number | undefined {
    if (this.#gathered.length === 0) return undefined;
    const readId = this.#nextId;
    this.#nextId += 1;
    this.#asked.set(readId, this.#gathered);
    this.#gathered = [];
    return readId;
  }

  /**
   * Called with the leader's ReadIndex. The reads resolve once this node has applied that index.
   */
  ready(readId: number, index: number, appliedIndex: number): void {
    const waiting = this.#asked.get(readId);
    if (waiting === undefined) return;
    this.#asked.delete(readId);
    this.#confirmed.push({ index, waiting });
    this.applied(appliedIndex);
  }

  rejected(readId: number): void {
    const waiting = this.#asked.get(readId);
    this.#asked.delete(readId);
    for (const { reject } of waiting ?? []) reject(cannotConfirm());
  }

  applied(appliedIndex: number): void {
    if (this.#confirmed.length === 0) return;
    const left: Confirmed[] = [];
    for (const read of this.#confirmed) {
      if (read.index > appliedIndex) left.push(read);
      else for (const { resolve } of read.waiting) resolve();
    }
    this.#confirmed = left;
  }

  close(): void {
    const groups = [
      this.#gathered,
      ...this.#asked.values(),
      ...this.#confirmed.map((read) => read.waiting),
    ];
    this.#gathered = [];
    this.#asked.clear();
    this.#confirmed = [];
    for (const waiting of groups) for (const { reject } of waiting) reject(cannotConfirm());
  }
}

/**
 * The error for a read if there is no leader, the leader doesn't answer, or too many reads wait.
 */
export function cannotConfirm(): ProglogError {
  return new ProglogError(
    "cannot-confirm",
    "The end of the log can't be confirmed without a leader. Retry, or use consistency=local.",
    { retryAfterMs: 1000 },
  );
}

export function stillCopying(): ProglogError {
  const detail = "This node has just joined, and is still copying the records. Ask another node.";
  return new ProglogError("cannot-confirm", detail, { retryAfterMs: 1000 });
}
