/**
 * One group with Kafka's classic protocol. It collects the members' joins, names one member the
 * group's leader, and hands out what that member has assigned. It never reads an assignment.
 *
 *     Empty ─ join ─▶ PreparingRebalance ─ all have joined ─▶ CompletingRebalance
 *                            ▲                                        │ the leader syncs
 *                            └── a member comes, goes or changes ── Stable
 *
 * Invariants: the generation rises each time that all members have joined. A member has a session
 * timer unless it waits for an answer. Every wait has a timer, and ends when the group closes.
 */
import type { Clock, Timer } from "../../common/clock.js";
import { KafkaError } from "../wire/codes.js";
import type { CodeName } from "../wire/codes.js";
import { chosenProtocol, copyOf, isSame, sharedProtocols } from "./member.js";
import type { Caller, Profile } from "./member.js";

export type GroupState = "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Stable";

/** Names a member, and the generation that it believes to be the current one. */
export interface Membership {
  readonly memberId: string;
  readonly generation: number;
}

/** The answer to a join. */
export interface Joined extends Membership {
  readonly protocol: string;
  readonly leaderId: string;
  /** Empty, except for the group's leader. */
  readonly members: readonly MemberDescription[];
}

export interface MemberDescription extends Pick<Profile, "instanceId" | "clientId" | "clientHost"> {
  readonly memberId: string;
  readonly metadata: Buffer;
  readonly assignment: Buffer;
}

export interface Assignment {
  readonly memberId: string;
  readonly assignment: Buffer;
}

export interface GroupParts {
  readonly clock: Clock;
  /** How long a new group waits for more members before its first assignment. */
  readonly gatherMs: number;
  readonly membersMax: number;
  /** The memory that is left for the members of all groups. */
  readonly room: { bytes: number };
}

interface Member {
  readonly id: string;
  profile: Profile;
  assignment: Buffer;
  /** True until a join has been answered. */
  isNew: boolean;
  timer?: Timer;
  /** Its join while the group prepares a rebalance, or its sync while the group completes one. */
  wait?: ((error?: KafkaError) => void) | undefined;
}

const nothing = Buffer.alloc(0);

export class Group {
  readonly #parts: GroupParts;
  /** In the order in which they came. The first one is the group's leader. */
  readonly #members = new Map<string, Member>();
  #state: GroupState = "Empty";
  #generation = 0;
  #protocolType = "";
  #protocol = "";
  #isGathering = false;
  /** Ends the current phase of a rebalance. */
  #timer: Timer | undefined;

  constructor(parts: GroupParts) {
    this.#parts = parts;
  }

  get state(): GroupState {
    return this.#state;
  }

  get protocolType(): string {
    return this.#protocolType;
  }

  /** Empty unless the group is stable. */
  get protocol(): string {
    return this.#state === "Stable" ? this.#protocol : "";
  }

  has(memberId: string): boolean {
    return this.#members.has(memberId);
  }

  members(protocol = this.protocol): MemberDescription[] {
    return Array.from(this.#members.values(), ({ id, profile, assignment }) => {
      const { instanceId, clientId, clientHost, protocols } = profile;
      const metadata = protocols.get(protocol) ?? nothing;
      return { memberId: id, instanceId, clientId, clientHost, metadata, assignment };
    });
  }

  /** The topics that its members subscribe to. */
  topics(): Set<string> {
    return new Set(this.#profiles().flatMap(({ topics = [] }) => topics));
  }

  /** True if the caller may read everything that the members are known to work on. */
  isOpenTo(caller: Caller): boolean {
    if (caller.may("read")) return true;
    if (this.#profiles().some((one) => one.topics === undefined && one.isUnlimited)) return false;
    return [...this.topics()].every((topic) => caller.may("read", topic));
  }

  #profiles(): Profile[] {
    return Array.from(this.#members.values(), ({ profile }) => profile);
  }

  get #leader(): Member | undefined {
    return this.#members.values().next().value;
  }

  /** Adds a member, or takes its new profile. Resolves when its next generation is complete. */
  async join(memberId: string, profile: Profile, signal: AbortSignal): Promise<Joined> {
    const known = this.#members.get(memberId);
    this.#checkJoin(known, profile);
    // A member repeats its join if the answer was lost. The leader also joins to assign again.
    const isRepeat =
      known !== undefined &&
      isSame(known.profile, profile) &&
      (this.#state === "Stable" ? known !== this.#leader : this.#state === "CompletingRebalance");
    const member = known ?? { id: memberId, profile, assignment: nothing, isNew: true };
    this.#parts.room.bytes -= profile.bytes - (known?.profile.bytes ?? 0);
    member.profile = profile;
    this.#members.set(memberId, member);
    this.#protocolType = profile.protocolType;
    if (isRepeat) {
      this.#hear(member);
      return this.#joined(member);
    }
    this.#prepare();
    const joined = this.#wait(member, signal, () => this.#joined(member));
    this.#completeIfReady();
    return joined;
  }

  #checkJoin(known: Member | undefined, profile: Profile): void {
    const { room, membersMax } = this.#parts;
    const others = this.#profiles().filter((other) => other !== known?.profile);
    const isOtherType = others.length > 0 && profile.protocolType !== this.#protocolType;
    if (isOtherType || sharedProtocols([profile, ...others]).length === 0) {
      throw new KafkaError("inconsistentGroupProtocol");
    }
    if (others.length >= membersMax || profile.bytes - (known?.profile.bytes ?? 0) > room.bytes) {
      throw new KafkaError("groupMaxSizeReached");
    }
  }

  #joined(member: Member): Joined {
    return {
      memberId: member.id,
      generation: this.#generation,
      protocol: this.#protocol,
      leaderId: this.#leader?.id ?? "",
      members: member === this.#leader ? this.members(this.#protocol) : [],
    };
  }

  /** Resolves with the member's assignment. Only the assignments of the group's leader count. */
  async sync(
    membership: Membership,
    assignments: readonly Assignment[],
    signal: AbortSignal,
  ): Promise<Buffer> {
    const member = this.#current(membership);
    if (this.#state === "PreparingRebalance") throw new KafkaError("rebalanceInProgress");
    if (this.#state === "Stable") return member.assignment;
    if (member !== this.#leader) return this.#wait(member, signal, () => member.assignment);
    const assigned = new Map(assignments.map(({ memberId, assignment }) => [memberId, assignment]));
    const members = [...this.#members.values()];
    const bytes = members.reduce((sum, { id }) => sum + (assigned.get(id)?.length ?? 0), 0);
    if (bytes > this.#parts.room.bytes) {
      this.#remove([member]);
      throw new KafkaError("groupMaxSizeReached");
    }
    for (const one of members) this.#assign(one, copyOf(assigned.get(one.id) ?? nothing));
    this.#enter("Stable");
    for (const one of members) one.wait?.();
    return member.assignment;
  }

  /** @throws KafkaError if the member has to join again. */
  heartbeat(membership: Membership): void {
    this.#current(membership);
    if (this.#state === "PreparingRebalance") throw new KafkaError("rebalanceInProgress");
  }

  /**
   * A member may still commit while a rebalance is being prepared, because nobody else has its
   * partitions yet.
   *
   * @throws KafkaError if the member may not commit now.
   */
  allowCommit(membership: Membership): void {
    this.#current(membership);
    if (this.#state === "CompletingRebalance") throw new KafkaError("rebalanceInProgress");
  }

  /** Removes members by their ids, or else by their instance ids. @returns Which were found. */
  leave(leaving: readonly Pick<MemberDescription, "memberId" | "instanceId">[]): boolean[] {
    const members = [...this.#members.values()];
    const byInstance = new Map(members.map((member) => [member.profile.instanceId, member]));
    byInstance.delete(null);
    const found = leaving.map(({ memberId, instanceId }) =>
      memberId === "" ? byInstance.get(instanceId) : this.#members.get(memberId),
    );
    const meant = new Set(found.filter((member) => member !== undefined));
    if (meant.size > 0) this.#remove([...meant]);
    return found.map((member) => member !== undefined);
  }

  /** Drops all members, because this node doesn't coordinate any more. */
  close(): void {
    this.#remove([...this.#members.values()], "notCoordinator");
  }

  /** Returns a member of the current generation, and notes that it's alive. */
  #current({ memberId, generation }: Membership): Member {
    const member = this.#members.get(memberId);
    if (member === undefined) throw new KafkaError("unknownMemberId");
    if (generation !== this.#generation || member.isNew) throw new KafkaError("illegalGeneration");
    this.#hear(member);
    return member;
  }

  #hear(member: Member): void {
    member.timer?.cancel();
    if (member.wait !== undefined) return;
    const expire = (): void => this.#remove([member]);
    member.timer = this.#parts.clock.setTimer(member.profile.sessionTimeoutMs, expire);
  }

  /** Holds a member's request until `member.wait` is called. */
  async #wait<T>(member: Member, signal: AbortSignal, answer: () => T): Promise<T> {
    member.wait?.(new KafkaError("rebalanceInProgress"));
    member.timer?.cancel();
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        member.wait?.(new KafkaError("notCoordinator"));
        // A new member may not even know its id, so it would only hold up the others.
        if (member.isNew) this.#remove([member]);
      };
      member.wait = (error) => {
        signal.removeEventListener("abort", abort);
        member.wait = undefined;
        this.#hear(member);
        if (error === undefined) resolve(answer());
        else reject(error);
      };
      if (signal.aborted) abort();
      else signal.addEventListener("abort", abort);
    });
  }

  #assign(member: Member, assignment: Buffer): void {
    this.#parts.room.bytes -= assignment.length - member.assignment.length;
    member.assignment = assignment;
  }

  #remove(members: readonly Member[], code: CodeName = "unknownMemberId"): void {
    for (const member of members) {
      member.wait?.(new KafkaError(code));
      member.timer?.cancel();
      this.#members.delete(member.id);
      this.#parts.room.bytes += member.profile.bytes + member.assignment.length;
    }
    if (this.#members.size === 0) this.#enter("Empty");
    else this.#prepare();
    this.#completeIfReady();
  }

  /** Starts a rebalance. Members that don't wait learn about it from their next heartbeat. */
  #prepare(): void {
    if (this.#state === "PreparingRebalance") return;
    for (const member of this.#members.values()) {
      member.wait?.(new KafkaError("rebalanceInProgress"));
      this.#assign(member, nothing);
    }
    this.#enter("PreparingRebalance");
  }

  #completeIfReady(): void {
    const members = [...this.#members.values()];
    if (this.#state !== "PreparingRebalance" || this.#isGathering) return;
    if (members.some(({ wait }) => wait === undefined)) return;
    this.#generation += 1;
    this.#protocol = chosenProtocol(this.#profiles());
    this.#enter("CompletingRebalance");
    for (const member of members) {
      member.isNew = false;
      member.wait?.();
    }
  }

  /** Changes the state. A phase of a rebalance goes on without the members that are too late. */
  #enter(state: GroupState): void {
    const { clock, gatherMs } = this.#parts;
    this.#isGathering = this.#state === "Empty";
    this.#state = state;
    this.#timer?.cancel();
    if (state === "Empty" || state === "Stable") return;
    const timeoutsMs = this.#profiles().map(({ rebalanceTimeoutMs }) => rebalanceTimeoutMs);
    this.#timer = clock.setTimer(this.#isGathering ? gatherMs : Math.max(...timeoutsMs), () => {
      this.#isGathering = false;
      this.#remove([...this.#members.values()].filter(({ wait }) => wait === undefined));
    });
  }
}
