/**
 * Keeps track of who is a member, each member's role, whether the member is alive, and since when.
 * Recent changes are kept as events.
 *
 * The history is given the result of each check, and finds what has changed since the one before.
 * It has no clock and makes no calls. Invariants: the first check is the starting point and causes
 * no events. A member only counts as failed once two checks in a row have found it dead, because a
 * single check may come too early after an election. Sequences rise by one. Only the latest
 * `eventsMax` events are kept.
 */
import type { Tags } from "../../common/tags.ts";
import type {
  MemberRole,
  MembershipEvent,
  MembershipEventType,
  MembershipPage,
  MembershipRange,
} from "../api.ts";

/** A member at the time of one check. */
export interface SeenMember {
  readonly id: string;
  readonly name: string;
  readonly voter: boolean;
  readonly tags?: Tags | undefined;
  /** undefined if this is currently unknown. */
  readonly alive: boolean | undefined;
}

/** The cluster at the time of one check. */
export interface MembershipView {
  readonly term: number;
  readonly leaderId: string | null;
  /**
   * undefined while the latest configuration isn't committed. The members then stay as they were.
   */
  readonly members: readonly SeenMember[] | undefined;
}

/** Since when a member has had its role, and since when it has been alive or dead. */
export interface Since {
  /** undefined if it was a member at the first check. */
  readonly joinedMs?: number | undefined;
  readonly roleMs: number;
  /** undefined until a check finds out whether the member is alive. */
  readonly aliveMs: number | undefined;
  /** What that check found out. */
  readonly alive: boolean | undefined;
}

interface Known {
  joinedMs?: number;
  name: string;
  tags: Tags | undefined;
  voter: boolean;
  role: MemberRole;
  roleMs: number;
  alive: boolean | undefined;
  aliveMs: number | undefined;
  /** Number of checks in a row that found the member dead while it still counts as alive. */
  deadLooks: number;
}

export type MembershipListener = (event: MembershipEvent) => void;

const eventsMax = 1000;
const deadChecksMin = 2;

export class MembershipHistory {
  readonly #startedMs: number;
  readonly #known = new Map<string, Known>();
  readonly #listeners = new Set<MembershipListener>();
  readonly #events: MembershipEvent[] = [];
  #nextSequence = 0;
  /** The leader at the last change, or null if there was none; undefined before the first check. */
  #leaderId: string | null | undefined;
  #leaderlessChecks = 0;

  /**
   * @param startedMs Milliseconds since 1970. A new history numbers its events from 0 again, so
   *   this time tells the histories apart.
   */
  constructor(startedMs: number) {
    this.#startedMs = startedMs;
  }

  /** Number of members at the last check; 0 before the first. */
  get count(): number {
    return this.#known.size;
  }

  /** Number of members that don't count as dead. */
  get aliveCount(): number {
    return [...this.#known.values()].filter(({ alive }) => alive !== false).length;
  }

  since(id: string): Since | undefined {
    return this.#known.get(id);
  }

  /** Calls the listener at each event, until the returned function is called. */
  onEvent(listener: MembershipListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The events that are still kept, from the sequence `from` on. */
  page({ from = 0, limit }: MembershipRange): MembershipPage {
    const startSequence = this.#nextSequence - this.#events.length;
    const at = Math.min(Math.max(0, from - startSequence), this.#events.length);
    const events = this.#events.slice(at, at + limit);
    return {
      startedAt: timeOf(this.#startedMs),
      events,
      startSequence,
      nextSequence: startSequence + at + events.length,
    };
  }

  /** Records the result of a check. @param nowMs Milliseconds since 1970. */
  observe(view: MembershipView, nowMs: number): void {
    const { term, members } = view;
    const emit = (type: MembershipEventType, id: string | null): void => {
      const joined = type === "member-joined" ? this.#known.get(id ?? "") : undefined;
      if (joined !== undefined) joined.joinedMs = nowMs;
      this.#emit({ type, term, member: this.#named(id), at: timeOf(nowMs) });
    };
    if (members !== undefined) {
      const isFirst = this.#known.size === 0;
      this.#observeLeft(members, emit);
      for (const member of members) {
        this.#observeMember(member, view, nowMs, isFirst ? () => undefined : emit);
      }
    }
    this.#observeLeader(view, emit);
  }

  #observeLeft(members: readonly SeenMember[], emit: Emit): void {
    const ids = new Set(members.map(({ id }) => id));
    for (const id of [...this.#known.keys()]) {
      if (ids.has(id)) continue;
      emit("member-left", id);
      this.#known.delete(id);
    }
  }

  #observeMember(member: SeenMember, view: MembershipView, nowMs: number, emit: Emit): void {
    const { id, name, tags, voter, alive } = member;
    const role = view.leaderId === id ? "leader" : voter ? "follower" : "learner";
    const known = this.#known.get(id);
    if (known === undefined) {
      const aliveMs = alive === undefined ? undefined : nowMs;
      const common = { name, tags, voter, role, roleMs: nowMs, deadLooks: 0 } as const;
      this.#known.set(id, { ...common, alive, aliveMs });
      emit("member-joined", id);
      return;
    }
    Object.assign(known, { name, tags });
    if (known.role !== role) Object.assign(known, { role, roleMs: nowMs });
    if (known.voter !== voter) {
      known.voter = voter;
      emit(voter ? "member-promoted" : "member-demoted", id);
    }
    if (alive !== undefined) this.#observeAlive(known, { id, alive }, nowMs, emit);
  }

  #observeAlive(
    known: Known,
    { id, alive }: { readonly id: string; readonly alive: boolean },
    nowMs: number,
    emit: Emit,
  ): void {
    known.deadLooks = alive ? 0 : known.deadLooks + 1;
    if (known.alive === alive) return;
    if (!alive && known.deadLooks < deadChecksMin) return;
    const before = known.alive;
    Object.assign(known, { alive, aliveMs: nowMs });
    // The first check that finds out whether the member is alive causes no event.
    if (before !== undefined) emit(alive ? "member-recovered" : "member-failed", id);
  }

  /**
   * Reports each new leader, and a loss of the leader that lasts for two checks. During a short
   * election, it reports nothing.
   */
  #observeLeader({ leaderId }: MembershipView, emit: Emit): void {
    this.#leaderlessChecks = leaderId === null ? this.#leaderlessChecks + 1 : 0;
    if (leaderId === this.#leaderId) return;
    if (leaderId === null && this.#leaderlessChecks < deadChecksMin) return;
    const isFirst = this.#leaderId === undefined;
    this.#leaderId = leaderId;
    if (!isFirst) emit("leader-changed", leaderId);
  }

  #named(id: string | null): MembershipEvent["member"] {
    if (id === null) return null;
    const { name = id, tags } = this.#known.get(id) ?? {};
    return { id, name, tags };
  }

  #emit(found: Omit<MembershipEvent, "sequence">): void {
    const event = { sequence: this.#nextSequence, ...found };
    this.#nextSequence += 1;
    this.#events.push(event);
    if (this.#events.length > eventsMax) this.#events.shift();
    for (const listener of [...this.#listeners]) listener(event);
  }
}

type Emit = (type: MembershipEventType, id: string | null) => void;

/** RFC 3339. */
export function timeOf(ms: number): string {
  return new Date(ms).toISOString();
}
