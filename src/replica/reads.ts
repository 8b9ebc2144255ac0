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

/** The reads of one turn. They share their promise. */
interface Group extends PromiseWithResolvers<undefined> {
  count: number;
}

interface Confirmed {
  readonly index: number;
  readonly group: Group;
}

/** Maximum number of waiting reads. A read counts until it ends, even if the caller gives up. */
const waitingCountMax = 16_384;

export class Reads {
  #count = 0;
  #nextId: number;
  #gathered: Group | undefined;
  readonly #asked = new Map<number, Group>();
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
  wait(first: () => void): Promise<void> {
    if (this.#count >= waitingCountMax) return Promise.reject(cannotConfirm());
    const group = (this.#gathered ??= { count: 0, ...Promise.withResolvers<undefined>() });
    this.#count += 1;
    group.count += 1;
    if (group.count === 1) first();
    return group.promise;
  }

  #end(group: Group | undefined, error?: Error): void {
    this.#count -= group?.count ?? 0;
    if (error === undefined) group?.resolve(undefined);
    else group?.reject(error);
  }

  /**
   * Groups the new reads into one ReadIndex request, and returns its id. Undefined if there are
   * none.
   */
  take(): number | undefined {
    if (this.#gathered === undefined) return undefined;
    const readId = this.#nextId;
    this.#nextId += 1;
    this.#asked.set(readId, this.#gathered);
    this.#gathered = undefined;
    return readId;
  }

  /**
   * Called with the leader's ReadIndex. The reads resolve once this node has applied that index.
   */
  ready(readId: number, index: number, appliedIndex: number): void {
    const group = this.#asked.get(readId);
    if (group === undefined) return;
    this.#asked.delete(readId);
    this.#confirmed.push({ index, group });
    this.applied(appliedIndex);
  }

  rejected(readId: number): void {
    this.#end(this.#asked.get(readId), cannotConfirm());
    this.#asked.delete(readId);
  }

  applied(appliedIndex: number): void {
    if (this.#confirmed.length === 0) return;
    const left: Confirmed[] = [];
    for (const read of this.#confirmed) {
      if (read.index > appliedIndex) left.push(read);
      else this.#end(read.group);
    }
    this.#confirmed = left;
  }

  close(): void {
    const groups = [
      this.#gathered,
      ...this.#asked.values(),
      ...this.#confirmed.map((read) => read.group),
    ];
    this.#gathered = undefined;
    this.#asked.clear();
    this.#confirmed = [];
    for (const group of groups) this.#end(group, cannotConfirm());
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
