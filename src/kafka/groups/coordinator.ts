/**
 * The coordinator of all groups, which is the Raft leader. Members exist only in its memory, and
 * only for one term. After an election, they are told that they are unknown, and join again.
 *
 * A leader may have been replaced without knowing it. It may then still form generations, but it
 * can neither commit offsets nor confirm them.
 *
 * Invariant: a member's id is valid only in the term and the group for which it was made.
 */
import type { Clock, Timer } from "../../common/clock.js";
import { ProglogError } from "../../common/errors.js";
import type { Random } from "../../common/random.js";
import { isGroupName } from "../../service/cursors/group-names.js";
import type { GroupOffsets } from "../../service/cursors/group-offsets.js";
import { KafkaError } from "../wire/codes.js";
import { Group } from "./group.js";
import type { GroupParts, Joined, Membership } from "./group.js";
import { profileOf } from "./member.js";
import type { Application, Caller } from "./member.js";

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;

const groupLimits = {
  groupsMax: 10_000,
  /** In one group. */
  membersMax: 1000,
  /** The memory for the members of all groups, with their subscriptions and assignments. */
  bytesMax: 32 * 1024 * 1024,
  /** Ids that were given out, but that nobody has joined with yet. The oldest are forgotten. */
  offeredMax: 10_000,
  sessionMsMin: 100,
  sessionMsMax: 30 * minuteMs,
  rebalanceMsMax: dayMs,
  gatherMs: 500,
  /** The offsets of a group expire after this long without members or commits. */
  unusedMs: 7 * dayMs,
  /** How often to look for such offsets. After an election, members have this long to return. */
  lookMs: 10 * minuteMs,
};

export type GroupLimits = typeof groupLimits;

interface CoordinatorParts {
  readonly offsets: Pick<GroupOffsets, "leadingTerm" | "onChange" | "expire">;
  readonly clock: Clock;
  readonly random: Random;
  readonly stopping: AbortSignal;
  /** Tests make the limits small. */
  readonly limits?: Partial<GroupLimits> | undefined;
}

export interface JoinRequest extends Application {
  readonly groupId: string;
  /** Empty for a new member. */
  readonly memberId: string;
  /** True if a new member gets its id first, and then joins again. */
  readonly needsId: boolean;
}

export class Coordinator {
  readonly #parts: CoordinatorParts;
  readonly #limits: GroupLimits;
  readonly #groupParts: GroupParts;
  /** Has the groups with members, and those that have had members since the last look. */
  readonly #groups = new Map<string, Group>();
  /** The group of each id that is on offer. */
  readonly #offered = new Map<string, string>();
  #term: number | undefined;
  #timer: Timer | undefined;

  constructor(parts: CoordinatorParts) {
    this.#parts = parts;
    this.#limits = { ...groupLimits, ...parts.limits };
    const room = { bytes: this.#limits.bytesMax };
    this.#groupParts = { ...this.#limits, clock: parts.clock, room };
    const unsubscribe = parts.offsets.onChange(() => this.#followTerm());
    parts.stopping.addEventListener("abort", () => {
      unsubscribe();
      this.#followTerm();
    });
    this.#followTerm();
  }

  /** @throws KafkaError if this node doesn't lead. */
  groups(): ReadonlyMap<string, Group> {
    this.#followTerm();
    if (this.#term === undefined) throw new KafkaError("notCoordinator");
    return this.#groups;
  }

  /** @throws KafkaError if this node doesn't lead, or if no group can have this name. */
  find(groupId: string): Group | undefined {
    if (!isGroupName(groupId)) throw new KafkaError("invalidGroupId");
    return this.groups().get(groupId);
  }

  /** As `find`. @throws KafkaError if the members read topics that the caller may not read. */
  findFor(caller: Caller, groupId: string): Group | undefined {
    const group = this.find(groupId);
    if (group?.isOpenTo(caller) === false) throw new KafkaError("groupAuthorizationFailed");
    return group;
  }

  /** The group of a caller that believes to be its member. Knowing a member's id is enough. */
  groupOf(groupId: string): Group {
    const group = this.find(groupId);
    if (group === undefined) throw new KafkaError("unknownMemberId");
    return group;
  }

  /** Resolves when the member's next generation is complete, or at once with a new member's id. */
  async join(
    request: JoinRequest,
    call: Caller & { readonly signal: AbortSignal },
  ): Promise<Joined | { readonly offeredId: string }> {
    const { groupId, memberId, sessionTimeoutMs } = request;
    const { sessionMsMin, sessionMsMax, rebalanceMsMax } = this.#limits;
    const isMember = this.find(groupId)?.has(memberId) === true;
    if (sessionTimeoutMs < sessionMsMin || sessionTimeoutMs > sessionMsMax) {
      throw new KafkaError("invalidSessionTimeout");
    }
    const wantedMs = request.rebalanceTimeoutMs > 0 ? request.rebalanceTimeoutMs : sessionTimeoutMs;
    const rebalanceTimeoutMs = Math.min(wantedMs, rebalanceMsMax);
    const profile = profileOf({ ...request, rebalanceTimeoutMs }, call);
    if (isMember) return this.groupOf(groupId).join(memberId, profile, call.signal);
    const known = this.findFor(call, groupId);
    if (memberId === "" && request.needsId) return { offeredId: this.#offer(request) };
    if (memberId !== "" && this.#offered.get(memberId) !== groupId) {
      throw new KafkaError("unknownMemberId");
    }
    this.#offered.delete(memberId);
    const id = memberId === "" ? this.#newId(request) : memberId;
    return (known ?? this.#create(groupId)).join(id, profile, call.signal);
  }

  #newId({ clientId }: JoinRequest): string {
    return `${clientId.slice(0, 100).replace(/[^ -~]/g, "_")}-${this.#parts.random.uuid()}`;
  }

  #offer(request: JoinRequest): string {
    const id = this.#newId(request);
    this.#offered.set(id, request.groupId);
    const [oldest = ""] = this.#offered.keys();
    if (this.#offered.size > this.#limits.offeredMax) this.#offered.delete(oldest);
    return id;
  }

  #create(groupId: string): Group {
    if (this.#groups.size >= this.#limits.groupsMax) this.#dropEmpty();
    if (this.#groups.size >= this.#limits.groupsMax) throw new KafkaError("groupMaxSizeReached");
    const group = new Group(this.#groupParts);
    this.#groups.set(groupId, group);
    return group;
  }

  /** @throws KafkaError unless the current generation commits, or the group has no members. */
  allowCommit(groupId: string, membership: Membership): void {
    const { state = "Empty" } = this.find(groupId) ?? {};
    if (state === "Empty" && membership.generation < 0) return;
    this.groupOf(groupId).allowCommit(membership);
  }

  /** Forgets a group, unless it has members. */
  drop(groupId: string): void {
    if (this.#groups.get(groupId)?.state === "Empty") this.#groups.delete(groupId);
  }

  #dropEmpty(): void {
    for (const groupId of this.#groups.keys()) this.drop(groupId);
  }

  /** Forgets all members if this node's term as the leader has ended. */
  #followTerm(): void {
    const { offsets, stopping } = this.#parts;
    const term = stopping.aborted ? undefined : offsets.leadingTerm;
    if (term === this.#term) return;
    this.#term = term;
    for (const group of this.#groups.values()) group.close();
    this.#groups.clear();
    this.#offered.clear();
    this.#timer?.cancel();
    if (term !== undefined) this.#lookLater();
  }

  #lookLater(): void {
    const { clock, offsets } = this.#parts;
    this.#timer = clock.setTimer(this.#limits.lookMs, () => {
      offsets.expire([...this.#groups.keys()], this.#limits.unusedMs).catch((error: unknown) => {
        // The next look, or the next leader, tries again.
        if (!(error instanceof ProglogError)) throw error;
      });
      this.#dropEmpty();
      this.#lookLater();
    });
  }
}
