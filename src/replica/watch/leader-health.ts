/**
 * Tracks the health of leaders: how long commits wait, and which members have recently failed as
 * the leader. Such a member is passed over by `--leader-zone`, but can still win an election.
 *
 * A node knows why it has stepped down. A crash erases that memory, so the voters also note each
 * leader that they replace without a handover.
 */
import type { Clock } from "../../common/clock.ts";
import type { Message, NodeId, Raft, RoleCause } from "../../raft/index.ts";

/**
 * How long a failed leader is avoided. The time doubles with each failure, up to `maxMs`. It resets
 * once the member hasn't been avoided for `maxMs`.
 */
const avoidance = { firstMs: 60_000, maxMs: 3_600_000 };
const failures: ReadonlySet<RoleCause> = new Set<RoleCause>([
  "leader-silent",
  "no-quorum",
  "disk-full",
  "disk-stalled",
  "entries-stalled",
  "commits-slow",
]);

export interface LeaderFailure {
  readonly cause: RoleCause;
  /** For how much longer the member is passed over. */
  readonly leftMs: number;
}

interface RecordedFailure {
  readonly cause: RoleCause;
  readonly waitMs: number;
  readonly untilMs: number;
}

export interface LeaderHealthParts {
  readonly raft: Pick<Raft, "leaderId" | "term" | "commitWaitTicks" | "slowLeaderCount">;
  readonly clock: Pick<Clock, "now">;
  readonly options: { readonly tickMs: number };
}

export class LeaderHealth {
  readonly #parts: LeaderHealthParts;
  readonly #failures = new Map<NodeId, RecordedFailure>();
  /** The last known leader, until its failure is noted. */
  #last: { readonly id: NodeId; readonly term: number } | undefined;

  constructor(parts: LeaderHealthParts) {
    this.#parts = parts;
  }

  /** How long this leader's oldest entry has waited, and how many leaders before it were slow. */
  get commits(): { readonly waitMs: number; readonly slowLeaderCount: number } {
    const { commitWaitTicks, slowLeaderCount } = this.#parts.raft;
    return { waitMs: commitWaitTicks * this.#parts.options.tickMs, slowLeaderCount };
  }

  /** Returns the member's failure as leader, or undefined if it isn't being avoided now. */
  failureOf(id: NodeId): LeaderFailure | undefined {
    const recorded = this.#failures.get(id);
    const leftMs = (recorded?.untilMs ?? -Infinity) - this.#parts.clock.now();
    return recorded !== undefined && leftMs > 0 ? { cause: recorded.cause, leftMs } : undefined;
  }

  /** Call this when the role, the term or the leader has changed. */
  stateChanged(cause: RoleCause | undefined): void {
    const { leaderId, term } = this.#parts.raft;
    if (cause !== undefined && failures.has(cause)) this.#note(cause);
    if (leaderId !== null) this.#last = { id: leaderId, term };
  }

  /** Call this after the core has handled the message. */
  hear(message: Message): void {
    if (message.type !== "voteRequest" || message.preVote || message.transfer) return;
    if (this.#parts.raft.term > (this.#last?.term ?? Infinity)) this.#note("leader-silent");
  }

  #note(cause: RoleCause): void {
    if (this.#last === undefined) return;
    const nowMs = this.#parts.clock.now();
    for (const [id, { untilMs }] of this.#failures)
      if (nowMs > untilMs + avoidance.maxMs) this.#failures.delete(id);
    const before = this.#failures.get(this.#last.id);
    const waitMs = before ? Math.min(avoidance.maxMs, 2 * before.waitMs) : avoidance.firstMs;
    this.#failures.set(this.#last.id, { cause, waitMs, untilMs: nowMs + waitMs });
    this.#last = undefined;
  }
}
