/**
 * Manages a node's own membership. The node joins a cluster or forms one with other new nodes,
 * makes sure that the members know its address, and leaves.
 *
 * Invariants: a node that belongs to a cluster never forms one. A node that has started to leave
 * doesn't ask for membership any more. A node relies on another node's list of the members only
 * until its own log names members.
 */
import type { Call } from "../common/api/operations.ts";
import { assert } from "../common/assert.ts";
import { setRoutineTimer } from "../common/clock.ts";
import type { Clock } from "../common/clock.ts";
import { ProglogError } from "../common/errors.ts";
import type { Random } from "../common/random.ts";
import type { Logger } from "../observability/logger.ts";
import type { Member } from "../raft/index.ts";
import type { Replica } from "../replica/replica.ts";
import { everyLog } from "../security/log-scope.ts";
import type { FormAnswer, FormRequest } from "../service/api.ts";
import type { Cluster } from "../service/cluster/cluster.ts";
import type { Context } from "../service/handlers.ts";
import type { PeerCalls } from "../service/peer-calls.ts";
import type { FormationState, Identity } from "../storage/identity.ts";
import { Formation } from "./formation.ts";
import { join } from "./joining.ts";
import type { Joined } from "./joining.ts";
import { leave } from "./leaving.ts";

const membershipCheckMs = 1000;
/** After this many checks without a leader, a node asks whether it's still a member. */
const leaderlessChecksMin = 5;
/**
 * Maximum number of members that a new node remembers after they have called it, to ask them for
 * membership. Asking more of them wouldn't help.
 */
const invitationsMax = 16;
/** Share of the shutdown time that leaving may take. The rest is for the shutdown itself. */
const leaveTimeShare = 0.6;

/** Where the node records its membership. Every change is durable. */
export interface IdentityStore {
  readonly identity: Identity;
  /** Notes that the node belongs to this cluster. */
  bindTo(clusterId: string): Promise<void>;
  /** Notes that the node is the founder of this cluster. */
  found(clusterId: string): Promise<void>;
  /** Notes that the node has left its cluster, or belongs to it again. */
  noteLeft(hasLeft: boolean): Promise<void>;
  keepFormation(state: FormationState): Promise<void>;
  /** Notes the gRPC addresses of the other members. */
  keepMembers(members: readonly string[]): Promise<void>;
}

export interface OwnMembershipOptions {
  /** Addresses of `--join`. */
  readonly join: readonly string[];
  /** True if a new node may form a cluster with other new nodes. */
  readonly formation: boolean;
  readonly formationSettleMs: number;
  readonly shutdownTimeoutMs: number;
}

export interface OwnMembershipParts {
  readonly directory: IdentityStore;
  readonly self: Member;
  readonly replica: Replica;
  readonly cluster: Pick<Cluster, "join">;
  /** Runs an operation in this node, which relays it to the leader. */
  readonly call: Call<Context>;
  readonly peers: PeerCalls;
  /** All addresses that an entry of `--join` stands for. */
  readonly resolve: (address: string) => Promise<readonly string[]>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly options: OwnMembershipOptions;
  /** Aborts when the node stops. */
  readonly signal: AbortSignal;
  /** Called if the node must stop, because it was removed or permanently refused. */
  readonly onFailed: (error: Error) => void;
  /**
   * Called if this node founds a cluster. The node must then be closed and opened again.
   */
  readonly onFounding: () => void;
}

export class OwnMembership {
  readonly #parts: OwnMembershipParts;
  readonly #formation: Formation | undefined;
  /** Ends the search for a cluster to join, and for new nodes to form one with. */
  readonly #searching = new AbortController();
  /** The latest answer to a request for membership. */
  #joined: Joined | undefined;
  /**
   * Aborts when the node starts to leave. From then on, the node doesn't ask for membership, and
   * doesn't treat its removal as an error.
   */
  readonly #leaving = new AbortController();
  /**
   * Addresses of members that have called this node by its id before it joined their cluster.
   * Someone has added this node to that cluster, so this node asks these members for membership.
   */
  readonly #inviting = new Set<string>();
  /**
   * The members' addresses as other nodes have reported them, by member id. If all members have
   * moved, they find each other at these addresses.
   */
  readonly #reportedAddresses = new Map<string, string>();

  constructor(parts: OwnMembershipParts) {
    this.#parts = parts;
    this.#formation = this.#openFormation();
  }

  get #clusterId(): string | null {
    return this.#parts.directory.identity.clusterId;
  }

  get #isEnding(): boolean {
    return this.#parts.signal.aborted || this.#leaving.signal.aborted;
  }

  /**
   * The members that this node's log names. If the log doesn't name any yet, these are the members
   * that another node has reported.
   */
  get members(): readonly Member[] {
    const { voters, learners } = this.#parts.replica.status().configuration;
    return voters.length === 0 ? (this.#joined?.members ?? []) : [...voters, ...learners];
  }

  /** The clusters that this node's cluster replaces. A node knows them before it has any state. */
  get recoveredFrom(): readonly string[] | undefined {
    return this.#parts.replica.state.restored?.recoveredFrom ?? this.#joined?.recoveredFrom;
  }

  /** The members without this node. */
  get others(): readonly Member[] {
    return this.members.filter((member) => member.id !== this.#parts.self.id);
  }

  /**
   * Orders members as sources of a copy, with their current addresses. Standbys are probably far
   * away, so they come last, unless `--join` names them.
   */
  asSources(members: readonly Member[]): Member[] {
    const { replica, options } = this.#parts;
    const rank = ({ isStandby, rpcAddr }: Member): number =>
      Number(isStandby === true && !options.join.includes(rpcAddr));
    return members
      .toSorted((one, other) => rank(one) - rank(other))
      .map((member) => replica.addresses.current(member));
  }

  /** The members to ask for a snapshot, in order. The leader is busy, so followers come first. */
  snapshotSources(leaderId: string): Member[] {
    const { replica, self } = this.#parts;
    const { members } = this;
    // Start with the member after this node in the list, so that nodes that fetch at the same
    // time ask different members.
    const at = members.findIndex(({ id }) => id === self.id);
    const others = [...members.slice(at + 1), ...members.slice(0, Math.max(0, at))];
    const leader = others.find(({ id }) => id === leaderId) ?? replica.addresses.heard(leaderId);
    const followers = others.filter((member) => member !== leader);
    return this.asSources(leader === undefined ? followers : [...followers, leader]);
  }

  /**
   * The last known addresses of the other members, from this node's identity. They are known even
   * if the node's log was damaged.
   */
  get #savedAddresses(): readonly string[] {
    return this.#parts.directory.identity.members ?? [];
  }

  /**
   * Joins a cluster. If the node is already a member, makes sure that the others know its address.
   */
  start(): void {
    // A node that was added but has no entries yet asks again, to learn who the members are.
    const { hasLeft } = this.#parts.directory.identity;
    const isOutside = this.#clusterId === null || hasLeft || this.members.length === 0;
    const searched = isOutside ? this.#search() : Promise.resolve();
    searched.then(
      () => {
        this.#watchMembership();
      },
      (error: unknown) => {
        if (!this.#isEnding) this.#parts.onFailed(error as Error);
      },
    );
  }

  /**
   * Answers another new node that is trying to form a cluster. Returns undefined if this node
   * doesn't take part in formation.
   */
  hearForming(request: FormRequest): Promise<FormAnswer> | undefined {
    return this.#formation?.hear(request);
  }

  /**
   * Called when a member calls this node by its id. If this node has no cluster yet, someone has
   * added this node to the caller's cluster.
   */
  hearInvitation({ rpcAddr }: Member): void {
    if (this.#clusterId === null && this.#inviting.size < invitationsMax) {
      this.#inviting.add(rpcAddr);
    }
  }

  /**
   * Returns undefined unless this node may form a cluster: it must be new, and know addresses of
   * other nodes.
   */
  #openFormation(): Formation | undefined {
    const { directory, options, clock, random, self, resolve, peers, logger } = this.#parts;
    const isFresh = this.#clusterId === null && this.#parts.replica.state.clusterId === "";
    if (!options.formation || options.join.length === 0 || !isFresh) return undefined;
    return new Formation({
      clock,
      random,
      self,
      resolve,
      logger,
      settleMs: options.formationSettleMs,
      addresses: options.join,
      ask: async (rpcAddr, request) => peers.form(rpcAddr, request),
      state: () => directory.identity.formation,
      keep: async (state) => directory.keepFormation(state),
    });
  }

  /**
   * Looks for an existing cluster, and joins it. At the same time, a new node tries to form a
   * cluster with other new nodes.
   */
  async #search(): Promise<void> {
    const end = (): void => this.#searching.abort(this.#parts.signal.reason);
    this.#parts.signal.addEventListener("abort", end, { once: true });
    const joining = this.#join();
    if (this.#formation === undefined) return joining;
    const forming = this.#form(this.#formation, joining);
    await Promise.all([joining.catch(unlessEnded), forming.catch(unlessEnded)]);
  }

  /** Asks until the node is a member, and notes that it belongs to that cluster. */
  async #join(): Promise<void> {
    const { length: configuredCount } = this.#parts.options.join;
    // A member that knows no other node's address can't ask anyone, and stays a member. A node
    // without a cluster continues below even if it knows no address. It waits until it hears of a
    // member, or until a member calls it.
    const knownCount = configuredCount + this.others.length + this.#savedAddresses.length;
    const isAlone = this.#clusterId !== null && knownCount === 0;
    if (isAlone) return this.#parts.directory.noteLeft(false);
    try {
      const { clusterId } = await this.#askUntilLeading(this.#searching.signal);
      // A node that is leaving must not note that it is a member. Otherwise, it would later seem
      // that others had removed the node against its will, and it couldn't come back.
      this.#leaving.signal.throwIfAborted();
      await this.#parts.directory.bindTo(clusterId);
    } catch (error) {
      // If the only voter was killed while it was leaving, no other node can answer it after the
      // restart. It becomes the leader instead, so it is still a member.
      if (!(error instanceof LeadingError) || this.#leaving.signal.aborted) throw error;
      await this.#parts.directory.noteLeft(false);
    }
    this.#searching.abort(new SearchEndedError());
  }

  /**
   * Founds a cluster when all new nodes have pledged to this node's proposal, unless this node has
   * joined a cluster meanwhile.
   */
  async #form(formation: Formation, joining: Promise<void>): Promise<void> {
    const clusterId = await formation.run(this.#searching.signal);
    this.#searching.abort(new SearchEndedError());
    await joining.catch(() => undefined);
    const { directory } = this.#parts;
    if (directory.identity.clusterId !== null || this.#parts.signal.aborted) return;
    assert(this.#parts.replica.status().lastIndex === 0, "a node without a cluster has no entries");
    await directory.found(clusterId);
    this.#parts.onFounding();
  }

  /**
   * Asks the members to add this node, or to record its new addresses. Remembers who the members
   * are.
   */
  async #ask(signal = this.#parts.signal): Promise<Joined> {
    const { clock, random, self, peers, resolve, logger, options } = this.#parts;
    const { clusterId } = this.#parts.replica.state;
    const joined = await join({
      clock,
      random,
      self,
      resolve,
      logger,
      // The node may have been killed after it was added to a cluster, but before it wrote that to
      // its identity. Then only its log has the cluster's id.
      clusterId: this.#clusterId ?? (clusterId === "" ? null : clusterId),
      wasMember: this.#clusterId !== null && !this.#parts.directory.identity.hasLeft,
      addresses: () => [
        ...options.join,
        ...this.members.map((member) => member.rpcAddr),
        ...(this.members.length === 0 ? this.#savedAddresses : []),
        ...(this.#formation?.memberAddresses ?? []),
        ...this.#inviting,
        ...this.#reportedAddresses.values(),
      ],
      greet: async (rpcAddr) => peers.identify(rpcAddr),
      ask: async (rpcAddr, request) => {
        try {
          return await peers.join(rpcAddr, request, { isOwn: true });
        } catch (error) {
          await this.#learnAddresses(rpcAddr, ProglogError.from(error));
          throw error;
        }
      },
      signal,
    });
    this.#joined = joined;
    this.#reportedAddresses.clear();
    return joined;
  }

  /**
   * If the node at `rpcAddr` knows no leader, asks it which addresses it has for the other members.
   * Without a leader, new addresses don't get into the configuration.
   */
  async #learnAddresses(rpcAddr: string, { code }: ProglogError): Promise<void> {
    const others = this.others;
    if (others.length === 0 || (code !== "no-leader" && code !== "no-quorum")) return;
    const status = await this.#parts.peers
      .call(rpcAddr, "status", { isLocal: true })
      .catch(() => undefined);
    for (const { id, rpcAddr: known } of others) {
      const reported = status?.members.find((member) => member.id === id)?.rpcAddr;
      // Addresses in the configuration needn't be remembered, because they are asked anyway.
      if (reported !== undefined && reported !== known) this.#reportedAddresses.set(id, reported);
    }
  }

  /**
   * Checks regularly whether the configuration has this node's current name and addresses, and if
   * not, asks the leader to correct them. The node also asks whether it is still a member if it has
   * had no leader for a while, or if its own log doesn't list it.
   */
  #watchMembership(): void {
    const { clock, logger } = this.#parts;
    this.#saveAddresses();
    this.#parts.replica.onChange(() => {
      this.#saveAddresses();
    });
    let withoutLeaderCount = 0;
    const run = (): void => {
      if (this.#isEnding) return;
      this.#parts.replica.disk.tidy();
      withoutLeaderCount =
        this.#parts.replica.status().leaderId === null ? withoutLeaderCount + 1 : 0;
      this.#announce(withoutLeaderCount >= leaderlessChecksMin)
        .catch((error: unknown) => {
          const { code, message } = ProglogError.from(error);
          if (code === "member-removed" && !this.#isEnding) this.#parts.onFailed(error as Error);
          else logger.debug({ error: message }, "address-not-updated");
        })
        .finally(() => {
          setRoutineTimer(clock, membershipCheckMs, run);
        });
    };
    run();
  }

  /**
   * Saves the addresses of the other members. If this node's log is damaged one day, the node finds
   * its cluster at these addresses.
   */
  #saveAddresses(): void {
    const { directory, replica, logger, signal } = this.#parts;
    if (signal.aborted) return;
    const addresses = this.others.map((member) => replica.addresses.current(member).rpcAddr);
    directory.keepMembers(addresses).catch((error: unknown) => {
      // The next change tries again. If the disk has failed, other code stops the node.
      logger.debug({ error: String(error) }, "members-not-noted");
    });
  }

  async #announce(isLeaderless: boolean): Promise<void> {
    const { self } = this.#parts;
    const listed = this.members.find((member) => member.id === self.id);
    const isUpToDate =
      listed?.rpcAddr === self.rpcAddr &&
      listed.httpAddr === self.httpAddr &&
      listed.name === self.name;
    if (isUpToDate && !isLeaderless) return;
    if (this.#parts.replica.isLeader) {
      const clusterId = this.#clusterId;
      if (!isUpToDate) await this.#parts.cluster.join({ clusterId, member: self, wasMember: true });
      return;
    }
    // The only member of a cluster can't ask anyone. It soon leads, and then records its address
    // itself.
    if (this.others.length > 0) await this.#askUntilLeading();
  }

  /**
   * Like `#ask`, but stops asking when this node becomes the leader. A leader can record its
   * address itself. Asking might never end, because the other members may all be gone permanently.
   */
  async #askUntilLeading(signal = this.#parts.signal): Promise<Joined> {
    const leading = new AbortController();
    const unlisten = this.#parts.replica.onChange(() => {
      if (this.#parts.replica.isLeader) leading.abort(new LeadingError("This node is the leader."));
    });
    try {
      return await this.#ask(AbortSignal.any([signal, leading.signal, this.#leaving.signal]));
    } finally {
      unlisten();
    }
  }

  /**
   * Asks the cluster to remove this node. The data stays on the disk, and the node joins again when
   * it's restarted. If the cluster can't do without the node, the node stays a member, and logs a
   * warning.
   */
  async leave(): Promise<void> {
    const { clock, self, directory, logger, options } = this.#parts;
    if (!this.members.some(({ id }) => id === self.id)) return;
    // This ends a request for membership that is in flight. Otherwise, that request could add the
    // node again after its removal.
    this.#leaving.abort(new ProglogError("unavailable", "The node is leaving."));
    try {
      await directory.noteLeft(true);
      await leave({
        clock,
        patienceMs: options.shutdownTimeoutMs * leaveTimeShare,
        ask: async () => this.#parts.call("leave", { id: self.id }, { scope: everyLog }),
      });
      logger.info({ memberId: self.id }, "left");
    } catch (error) {
      const { code, message, outcome } = ProglogError.from(error);
      // A node that may have been removed keeps the note that it has left, so that it can come
      // back. Any other node is still a member, and withdraws the note. If withdrawing the note
      // fails, there's no harm, because the members accept the node in any case.
      if (outcome !== "unknown") await directory.noteLeft(false).catch(() => undefined);
      logger.warn({ code, error: message }, "not-left");
    }
  }
}

/** The reason why the search ends: the node has found its cluster. */
class SearchEndedError extends Error {}

/** The reason why the node stops asking for membership: it was elected leader. */
class LeadingError extends Error {}

/** Rethrows every error except the end of a search. */
function unlessEnded(error: unknown): void {
  if (!(error instanceof SearchEndedError)) throw error;
}
