/**
 * Decides whether the transactions that are queued for one key share their commits (ADR-0118).
 *
 * Sharing can be worse than committing alone. A group takes longer between its read and its commit,
 * so it may always lose to a quicker writer, and a guest's reads or run may be wasted. One rule
 * covers all such cases: sharing may waste only as much time as it has saved. Otherwise,
 * transactions commit alone, and a small part of their time pays for another attempt.
 */

/** The time for which one transaction has its keys: a run, its commit, and any backoff. */
export interface Turn {
  readonly budget: SharingBudget;
  readonly startMs: number;
  readonly mayShare: boolean;
  /** The guests whose reads or runs it has started, and those that were in its commit. */
  invitedCount: number;
  joinedCount: number;
  /** The time that it has waited for them. */
  guestsMs: number;
}

/** The share of the time of single commits that goes into further attempts. */
const allowance = 1 / 8;
/** Neither savings nor debts exceed the time of this many single commits. */
const commitsMax = 16;
/** Guests that lengthen a race by this share get all the blame for its loss, and others a part. */
const decisive = 1 / 4;
/** The weight of the earlier turns in the averages. */
const decay = 7 / 8;

export class SharingBudget {
  #savedMs = 0;
  /** Decaying sums over the turns without guests. */
  readonly #alone = { ms: 0, commits: 0 };
  /** The time from the read to the end of the commit, without guests, in the last success. */
  #plainMs = Infinity;
  /** The latest turn, until it ends. A turn can outlast its locks, and so overlap with the next. */
  #sharing: Turn | undefined;

  beginTurn(nowMs: number): Turn {
    const mayShare = this.#savedMs >= 0 && (this.#sharing?.invitedCount ?? 0) === 0;
    const counts = { invitedCount: 0, joinedCount: 0, guestsMs: 0 };
    const turn = { budget: this, startMs: nowMs, mayShare, ...counts };
    if (mayShare) this.#sharing = turn;
    return turn;
  }

  endTurn(turn: Turn, nowMs: number, isCommitted: boolean): void {
    if (this.#sharing === turn) this.#sharing = undefined;
    const { invitedCount, joinedCount, guestsMs } = turn;
    const ms = nowMs - turn.startMs;
    const alone = this.#alone;
    const isAlone = invitedCount + joinedCount === 0;
    if (isAlone) {
      alone.ms = decay * alone.ms + ms;
      alone.commits = decay * alone.commits + Number(isCommitted);
    }
    const ownMs = ms - guestsMs;
    if (isCommitted) this.#plainMs = ownMs;
    // Until it's measured, assume that a single commit would have succeeded at once.
    const commitMs = alone.ms > 0 ? alone.ms / Math.max(alone.commits, 1 / 2) : ownMs;
    const raceMs = Math.min(ownMs, this.#plainMs);
    const blame = guestsMs > 0 ? Math.min(1, guestsMs / (decisive * raceMs)) : 0;
    const gainMs = isCommitted ? (1 + joinedCount) * commitMs - ms : -guestsMs - blame * ownMs;
    const wastedCount = invitedCount - joinedCount;
    this.#savedMs += isAlone ? allowance * ms : gainMs - wastedCount * commitMs;
    const boundMs = commitsMax * commitMs;
    this.#savedMs = Math.min(Math.max(this.#savedMs, -boundMs), boundMs);
  }
}
