/**
 * Outgoing messages that have to wait. Some wait for this node's own disk, because what they
 * promise must be durable first (Raft, figure 2). Others wait because a newer message may replace
 * them.
 *
 * Invariant: a message is sent only once the persist that it depends on is durable, and never after
 * a failure. Acknowledgements are cumulative, so if several for one peer become ready together,
 * only the last is sent. A heartbeat that doesn't start a read round is delayed until the next
 * tick, or by `commitDelayMs` if it announces a commit. Under load, the next append carries the
 * same information and replaces it.
 */
import { assert } from "../common/assert.ts";
import type { Clock, Timer } from "../common/clock.ts";
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  Message,
  NodeId,
} from "../raft/index.ts";

/**
 * How long a heartbeat that announces a commit is delayed, in the hope that an append replaces it.
 * The delay is short, because readers on the follower are waiting for the commit. Under load, it is
 * still long enough for the next append to be sent first.
 */
const commitDelayMs = 2;

interface PendingMessage {
  readonly message: Message;
  readonly after: number;
}

export class Outbox {
  readonly #clock: Pick<Clock, "setTimer">;
  readonly #send: (message: Message) => void;
  #held: PendingMessage[] = [];
  #durableToken = 0;
  /** The delayed heartbeat for each peer. */
  readonly #delayed = new Map<NodeId, AppendEntriesRequest>();
  /** The last append or heartbeat that was sent to each peer. */
  readonly #lastSent = new Map<
    NodeId,
    Pick<AppendEntriesRequest, "term" | "round" | "commitIndex">
  >();
  /** Set while a waiting heartbeat announces a commit. */
  #commitTimer: Timer | undefined;

  constructor(clock: Pick<Clock, "setTimer">, send: (message: Message) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  /** Sends the message as soon as the persist with the token `after` is durable. */
  put(message: Message, after: number): void {
    if (after <= this.#durableToken) {
      if (message.type === "appendRequest") this.#putAppend(message);
      else this.#send(message);
      return;
    }
    // While a disk hangs, the answer to every heartbeat has to wait here. The newest answer
    // replaces the one before, so that answers don't pile up.
    const last = this.#held.at(-1);
    if (last?.after === after && isCoveredBy(message, last.message)) this.#held.pop();
    this.#held.push({ message, after });
  }

  #putAppend(request: AppendEntriesRequest): void {
    const { to, term, round } = request;
    if (request.followsEntries === true) {
      this.#send(request);
      return;
    }
    const lastSent = this.#lastSent.get(to);
    if (request.entries.length > 0 || lastSent?.term !== term || round > lastSent.round) {
      this.#sendAppend(request);
      return;
    }
    this.#delayed.set(to, request);
    if (request.commitIndex > lastSent.commitIndex)
      this.#commitTimer ??= this.#clock.setTimer(commitDelayMs, () => this.tick());
  }

  #sendAppend(request: AppendEntriesRequest): void {
    const { to, term, round, commitIndex } = request;
    this.#lastSent.set(to, { term, round, commitIndex });
    if (this.#delayed.delete(to) && this.#delayed.size === 0) this.#stopTimer();
    this.#send(request);
  }

  /** Sends the delayed heartbeats that no append has replaced. */
  tick(): void {
    if (this.#delayed.size === 0) return;
    for (const request of [...this.#delayed.values()]) this.#sendAppend(request);
  }

  #stopTimer(): void {
    this.#commitTimer?.cancel();
    this.#commitTimer = undefined;
  }

  /**
   * Called when all persists up to `token` are durable. Sends the messages that waited for them.
   */
  release(token: number): void {
    assert(token >= this.#durableToken, "durability only grows");
    this.#durableToken = token;
    const free: Message[] = [];
    const held: PendingMessage[] = [];
    for (const waiting of this.#held) {
      if (waiting.after <= token) free.push(waiting.message);
      else held.push(waiting);
    }
    this.#held = held;
    for (const [ordinal, message] of free.entries()) {
      if (!isSuperseded(message, free, ordinal)) this.#send(message);
    }
  }

  /** Drops everything, because the disk has failed or the node stops. */
  clear(): void {
    this.#held = [];
    this.#delayed.clear();
    this.#stopTimer();
  }
}

/** True if a later acknowledgement in the same batch says everything that this one does. */
function isSuperseded(message: Message, free: readonly Message[], ordinal: number): boolean {
  if (message.type !== "appendResponse" || message.rejected) return false;
  for (let later = ordinal + 1; later < free.length; later += 1) {
    const other = free[later];
    if (other?.type === "appendResponse" && covers(other, message)) return true;
  }
  return false;
}

function isCoveredBy(newer: Message, older: Message): boolean {
  if (newer.type !== "appendResponse" || older.type !== "appendResponse") return false;
  return !older.rejected && covers(newer, older);
}

function covers(other: AppendEntriesResponse, message: AppendEntriesResponse): boolean {
  return (
    !other.rejected &&
    other.to === message.to &&
    other.term === message.term &&
    other.index >= message.index &&
    other.round >= message.round
  );
}
