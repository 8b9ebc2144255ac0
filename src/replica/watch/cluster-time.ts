/**
 * The cluster's shared clock. Timestamps, delays, retention and expiry all take "now" from here
 * (ADR-0036). These are its rules:
 *
 * 1. A node ignores a jump of its wall clock, in either direction, until the jump has lasted more
 *    than a minute. Meanwhile it keeps time with its monotonic clock.
 * 2. The leader takes the median of the voters' times, so a minority of wrong clocks changes
 *    nothing. If there is no single median, it stays as close as it can to the previously agreed
 *    time, unless that is before the newest record, or seems to come from a delayed message.
 * 3. Other nodes take the leader's time.
 *
 * Times are kept as offsets: the wall time minus this node's monotonic time. That time includes
 * the machine's sleep (elapsed-time.ts), so a sleep isn't a jump, and changes no offset.
 */
import type { Clock } from "../../common/clock.ts";
import type { NodeId } from "../../raft/index.ts";
import { ElapsedTime } from "./elapsed-time.ts";

/** Times that are this close count as the same, because messages take time to arrive. */
const toleranceMs = 1000;
/** A delayed message makes its sender's clock seem behind. This is how long that may last. */
const delayMsMax = 5000;
/** Messages are assumed never to be reordered by more than this time. */
const overtakenMsMax = 60_000;

export interface ClusterTimeParts {
  readonly clock: Clock;
  readonly isLeader: () => boolean;
  /** Timestamp of the newest record, or of the last entry that the node found at its start. */
  readonly timestampMs: () => number;
  /** How long a jump of the wall clock must last before the node believes it. */
  readonly patienceMs: number;
}

export class ClusterTime {
  readonly #parts: ClusterTimeParts;
  readonly #elapsed: ElapsedTime;
  readonly #own: SteadyOffset;
  /**
   * The times of the members that have answered this node since it last followed a leader. A
   * learner's time is only used once it's promoted.
   */
  readonly #members = new Map<NodeId, SteadyOffset>();
  #otherVoters: readonly NodeId[] = [];
  #others: readonly NodeId[] = [];
  /** The last agreed cluster time. Undefined until this node has received another node's time. */
  #agreed: SteadyOffset | undefined;
  /** The same object as `#agreed` while that time comes only from a voter (`hearAgreed`). */
  #fromVoter: SteadyOffset | undefined;
  #hasHeardLeader = false;

  constructor(parts: ClusterTimeParts) {
    this.#parts = parts;
    this.#elapsed = new ElapsedTime(parts.clock);
    const now = this.#elapsed.now();
    this.#own = new SteadyOffset(parts.clock.wallNow() - now, now);
  }

  /** The cluster's time, in whole milliseconds since 1970. Only a correction moves it back. */
  nowMs(): number {
    const now = this.#elapsed.now();
    const own = this.#ownOffset(now);
    const common =
      (this.#parts.isLeader() ? this.#median(own, now) : this.#agreed?.offsetMs) ?? own;
    // Prefer the local clock if it's close, because times from peers include network delay.
    return Math.round(now + (isNear(own, common) ? own : common));
  }

  /** The time by this node's clock alone, which it tells a leader or a candidate. */
  ownMs(): number {
    const now = this.#elapsed.now();
    return Math.round(now + this.#ownOffset(now));
  }

  /** The last agreed cluster time, which this node sends to candidates. Undefined if unknown. */
  agreedMs(): number | undefined {
    return this.#agreed && Math.round(this.#elapsed.now() + this.#agreed.offsetMs);
  }

  /**
   * Notes the `agreedMs` of a voter. A candidate that has just started has none of its own. The
   * first answer may have been held up, so a later one can move this time forward.
   */
  hearAgreed(clusterMs: number): void {
    const heard = this.#heard(undefined, clusterMs);
    const gainMs = heard.offsetMs - (this.#agreed?.offsetMs ?? 0);
    const isFresher = this.#agreed === this.#fromVoter && gainMs > 0 && gainMs < overtakenMsMax;
    if (this.#agreed === undefined || isFresher) this.#agreed = this.#fromVoter = heard;
  }

  /** Call this when the members change. The lists don't include this node. */
  setOthers(voters: readonly NodeId[], learners: readonly NodeId[]): void {
    this.#otherVoters = voters;
    this.#others = [...voters, ...learners];
    for (const id of this.#members.keys()) if (!this.#others.includes(id)) this.#members.delete(id);
  }

  /** Notes the `ownMs` of a member. */
  hearMember(id: NodeId, wallMs: number): void {
    if (this.#others.includes(id))
      this.#members.set(id, this.#heard(this.#members.get(id), wallMs));
  }

  /** Notes the `nowMs` of the leader. */
  hearLeader(wallMs: number): void {
    this.#agreed = this.#heard(this.#agreed, wallMs);
    this.#fromVoter = undefined;
    this.#hasHeardLeader = true;
    this.#members.clear();
  }

  #heard(known: SteadyOffset | undefined, wallMs: number): SteadyOffset {
    const now = this.#elapsed.now();
    const offsetMs = wallMs - now;
    if (known === undefined) return new SteadyOffset(offsetMs, now);
    const mayBeLate = offsetMs < known.offsetMs && wallMs > known.believedMs - overtakenMsMax;
    known.observe(offsetMs, { now, patienceMs: mayBeLate ? delayMsMax : 0 });
    return known;
  }

  #ownOffset(now: number): number {
    const offsetMs = this.#parts.clock.wallNow() - now;
    // A jump to the cluster's time is a correction, so there is no reason to doubt it.
    const isCorrection = isNear(offsetMs, this.#agreed?.offsetMs ?? Infinity);
    this.#own.observe(offsetMs, { now, patienceMs: isCorrection ? 0 : this.#parts.patienceMs });
    return this.#own.offsetMs;
  }

  /** Returns the median of the voters' offsets, or undefined if no other voter has been heard. */
  #median(own: number, now: number): number | undefined {
    const offsets = [own];
    for (const id of this.#otherVoters) {
      const heard = this.#members.get(id);
      if (heard !== undefined) offsets.push(heard.offsetMs);
    }
    if (offsets.length === 1) return undefined;
    offsets.sort((one, other) => one - other);
    // The voters that haven't told their times could put the median anywhere between these two.
    const half = Math.min((this.#otherVoters.length + 1) >> 1, offsets.length - 1);
    const low = offsets[offsets.length - 1 - half] ?? own;
    const high = offsets[half] ?? own;
    // With no agreed time yet, the earlier bound is safer: nothing runs or expires too soon.
    const median = Math.min(Math.max(this.#offsetSoFar(offsets) ?? low, low), high);
    // If the median is before the newest record, one of them is wrong. Prefer a later clock.
    const least = this.#parts.timestampMs() - now - toleranceMs;
    const later = offsets.find((offset) => median < least && least <= offset && offset <= high);
    this.#agreed = new SteadyOffset(later ?? median, now);
    return this.#agreed.offsetMs;
  }

  /**
   * Returns the offset of the last agreed time, corrected for message delay. A leader resends its
   * time, so a delay corrects itself. But a vote is sent only once, so its delay would persist. If
   * a time from a vote matches no voter's clock, a slightly later clock is used instead.
   *
   * @param clocks The voters' offsets, in ascending order.
   */
  #offsetSoFar(clocks: readonly number[]): number | undefined {
    const told = this.#agreed?.offsetMs;
    if (told === undefined || this.#hasHeardLeader) return told;
    if (clocks.some((clock) => isNear(clock, told))) return told;
    return clocks.find((clock) => told < clock && clock <= told + delayMsMax) ?? told;
  }
}

/** A clock offset that accepts small changes at once, but a jump only after it has persisted. */
class SteadyOffset {
  offsetMs: number;
  /** The most recent time that was accepted as correct. */
  believedMs: number;
  /** Where the offset has jumped to, and since when, by the monotonic clock. */
  #jump: { readonly offsetMs: number; readonly since: number } | undefined;

  constructor(offsetMs: number, now: number) {
    this.offsetMs = offsetMs;
    this.believedMs = now + offsetMs;
  }

  observe(offsetMs: number, terms: { readonly now: number; readonly patienceMs: number }): void {
    const { now, patienceMs } = terms;
    const jump = this.#jump;
    const since = jump !== undefined && isNear(jump.offsetMs, offsetMs) ? jump.since : now;
    const isBelieved = isNear(this.offsetMs, offsetMs) || now - since >= patienceMs;
    this.#jump = isBelieved ? undefined : { offsetMs, since };
    if (!isBelieved) return;
    this.offsetMs = offsetMs;
    this.believedMs = now + offsetMs;
  }
}

function isNear(oneMs: number, otherMs: number): boolean {
  return Math.abs(oneMs - otherMs) <= toleranceMs;
}
