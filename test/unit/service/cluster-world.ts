/**
 * The cluster service of one node, on a Raft group that does what a test says. There is no network:
 * only the nodes that a test lists answer.
 *
 * cluster-contract.test.ts checks that the group behaves as real replicas do.
 */
import type { Clock } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { ConfigurationChange, Member, Refusal } from "../../../src/raft/index.ts";
import { refusalError } from "../../../src/replica/refusals.ts";
import type { Replica } from "../../../src/replica/replica.ts";
import type { NodeInfo, Transport } from "../../../src/replica/transport.ts";
import type {
  ClusterStatus,
  FormAnswer,
  JoinRequest,
  NodeIdentity,
} from "../../../src/service/api.ts";
import { CatchUp } from "../../../src/service/cluster/catch-up.ts";
import { Cluster } from "../../../src/service/cluster/cluster.ts";
import type { ClusterParts } from "../../../src/service/cluster/cluster.ts";
import { MembershipHistory } from "../../../src/service/cluster/membership-history.ts";
import { VoteRefusals } from "../../../src/service/cluster/vote-refusals.ts";
import type { PeerCalls } from "../../../src/service/peer-calls.ts";
import { manualClock, settled } from "../storage/simulated.ts";
import { answering } from "./calls.ts";

export function memberOf(id: string, fields: Partial<Member> = {}): Member {
  return { id, name: id, rpcAddr: `${id}:1`, httpAddr: `${id}:2`, ...fields };
}

/** A member as it introduces itself when it joins. */
export function newcomerOf(member: Member): NodeInfo {
  return { ...member, format: 12 };
}

type Surroundings = Pick<ClusterParts, "self" | "clock" | "clusterId"> &
  Partial<Pick<ClusterParts, "hearForming" | "history">> & {
    /** The calls to other nodes that the test expects. */
    readonly peers: Partial<PeerCalls>;
    readonly lastContact: (id: string) => number | undefined;
  };

/** The cluster service of a node, on a replica. */
export function clusterOn(
  replica: Replica,
  { peers, lastContact, clock, ...context }: Surroundings,
): Cluster {
  return new Cluster({
    hearForming: () => undefined,
    history: new MembershipHistory(0),
    recoveredFrom: () => undefined,
    ...context,
    replica,
    clock,
    peers: peers as PeerCalls,
    transport: { lastContact } as Transport,
    electionTimeoutMs: 1000,
    tickMs: 50,
    catchUp: new CatchUp({
      replica,
      clock,
      electionTimeoutMs: 1000,
      confirm: async () => replica.confirm(),
    }),
    explaining: {
      votes: new VoteRefusals(clock),
      votersMax: 5,
      timeouts: { electionTimeoutMs: 600, requestTimeoutMs: 10_000 },
      damagedCount: () => 0,
      busyShare: () => 0,
      promotionBlock: () => "soon",
      resolve: async (address) => Promise.resolve([address]),
    },
  });
}

export interface WorldParts {
  readonly self?: Member;
  readonly clusterId?: string;
  /** The node's log, if it has one. */
  readonly log?: { readonly startOffset: number; readonly endOffset: number };
  /** The clock of the service. By default, time passes only when the test says so. */
  readonly clock?: Clock;
}

/** By default, the node is `a` and leads a cluster of three. */
export class ClusterWorld {
  readonly clock = manualClock();
  readonly self: Member;
  clusterId: string | null;
  voters: readonly Member[];
  learners: readonly Member[] = [];
  leaderId: string | null;
  configurationIndex = 1;
  commitIndex = 10;
  appliedIndex = 10;
  hasQuorum = true;
  isDiskLow = false;
  /** The disk format that members have to know. */
  format = 12;
  readonly lag = { entries: 0, ms: 0 };
  readonly matched = new Map<string, number>();
  /** The members that lack entries which they had confirmed. */
  readonly forgetful = new Set<string>();
  /** The members as they last introduced themselves, by id. */
  readonly heard = new Map<string, NodeInfo>();
  /** When each node was last in contact. */
  readonly contacts = new Map<string, number>();
  /** The nodes that answer, by address. */
  readonly nodes = new Map<string, NodeIdentity>();
  /** The changes that the service asked the Raft group for. */
  readonly changes: ConfigurationChange[] = [];
  /** The next changes fail with these errors. */
  readonly refusals: ProglogError[] = [];
  /** Called before a change is made. */
  onChange = async (_id: string): Promise<void> => Promise.resolve();
  /** Called when this node confirms that it still leads. */
  onConfirm = async (): Promise<void> => Promise.resolve();
  /** Requests that were passed on to other nodes, with the addresses of these nodes. */
  readonly asked: (readonly [string, object])[] = [];
  /** What another node answers about the cluster. */
  askStatus = async (): Promise<object> => Promise.reject(new Error("no answer"));
  /** Called when another new node asks this one, which forms a cluster. */
  hearForming: () => Promise<FormAnswer> | undefined = () => undefined;
  readonly history = new MembershipHistory(0);
  readonly peers = {
    call: answering({
      status: async () => (await this.askStatus()) as ClusterStatus,
      removeMember: async (request, rpcAddr) =>
        Promise.resolve(void this.asked.push([rpcAddr, request])),
    }),
  };
  readonly replica: Replica;
  readonly cluster: Cluster;
  readonly #clock: Clock;

  constructor({ self = memberOf("a"), clusterId = "c1", log, clock }: WorldParts = {}) {
    this.self = self;
    this.clusterId = clusterId;
    this.voters = [self, memberOf("b"), memberOf("c")];
    this.leaderId = self.id;
    this.#clock = clock ?? this.clock;
    const replica = {
      lag: this.lag,
      logs: { at: () => log ?? { startOffset: 3, endOffset: 8 } },
      timestampsAheadMs: 0,
      keys: { building: () => [] },
      background: { failing: [] },
      leaderHealth: { commits: { waitMs: 0, slowLeaderCount: 0 }, failureOf: () => undefined },
      state: { keyMemory: () => ({ count: 0, oldestAgeMs: 0, hasForgotten: false }) },
      outvotedMembers: { isOutvoted: false },
      nowMs: () => this.#clock.wallNow(),
      addresses: {
        current: (member: Member) => this.heard.get(member.id) ?? member,
        heard: (id: string) => this.heard.get(id),
      },
      status: () => this.#raftStatus(),
      contact: () => ({ hasQuorum: this.hasQuorum }),
      confirm: async () => this.onConfirm(),
      hearAddress: (member: Member) => void this.heard.set(member.id, member),
      onApplied: () => () => undefined,
      onChange: () => () => undefined,
      changeConfiguration: async (change: ConfigurationChange) => this.#change(change),
      transfer: async (id: string | undefined) => this.#transfer(id),
    };
    Object.defineProperties(replica, {
      term: { value: 1 },
      isLeader: { get: () => this.leaderId === this.self.id },
      disk: {
        get: () => ({
          isLow: this.isDiskLow,
          slowAgoMs: Infinity,
          refusal: () => (this.isDiskLow ? new ProglogError("disk-full", "Full.") : undefined),
        }),
      },
      appliedIndex: { get: () => this.appliedIndex },
      formats: { get: () => ({ needed: this.format }) },
      hasAppliedInTerm: { get: () => this.commitIndex > 0 },
    });
    this.replica = replica as unknown as Replica;
    const peers: Partial<PeerCalls> = {
      identify: async (rpcAddr: string) => {
        const found = this.nodes.get(rpcAddr);
        return found === undefined ? Promise.reject(new Error("no answer")) : found;
      },
      join: async (rpcAddr: string, request: JoinRequest) => {
        this.asked.push([rpcAddr, request]);
        return Promise.resolve({ clusterId, members: [] });
      },
      ...this.peers,
    };
    this.cluster = clusterOn(this.replica, {
      self,
      peers,
      clock: this.#clock,
      lastContact: (id) => this.contacts.get(id),
      clusterId: () => this.clusterId,
      hearForming: () => this.hearForming(),
      history: this.history,
    });
  }

  #raftStatus(): object {
    const { voters, learners, leaderId, configurationIndex, commitIndex } = this;
    const followers = [...this.matched].map(([id, matchIndex]) => ({
      id,
      matchIndex,
      hasForgotten: this.forgetful.has(id),
    }));
    const configuration = { voters, learners };
    const place = { commitIndex, configurationIndex, durableIndex: commitIndex };
    const isLeader = leaderId === this.self.id;
    const role = { role: isLeader ? "leader" : "follower", leaderId, isReady: isLeader };
    const log = { ...place, lastIndex: commitIndex };
    return { id: this.self.id, term: 1, ...role, configuration, followers, ...log };
  }

  async #change(change: ConfigurationChange): Promise<void> {
    this.changes.push(change);
    const refusal = this.refusals.shift();
    if (refusal !== undefined) throw refusal;
    const id = "member" in change ? change.member.id : change.id;
    await this.onChange(id);
    const reason = this.#refusalOf(change, id);
    if (reason !== undefined) throw refusalError(reason);
    const known = [...this.voters, ...this.learners].find((member) => member.id === id);
    const isVoter = this.voters.some((member) => member.id === id);
    const without = (members: readonly Member[]) => members.filter((member) => member.id !== id);
    this.voters = without(this.voters);
    this.learners = without(this.learners);
    if (change.type === "remove") return;
    const member = "member" in change ? change.member : (known ?? memberOf(id));
    const votes = change.type === "promote" || (change.type === "update" && isVoter);
    if (votes) this.voters = [...this.voters, member];
    else this.learners = [...this.learners, member];
  }

  #refusalOf({ type }: ConfigurationChange, id: string): Refusal | undefined {
    const isVoter = this.voters.some((member) => member.id === id);
    const isMember = isVoter || this.learners.some((member) => member.id === id);
    if (type === "addLearner") return isMember ? "already-member" : undefined;
    if (!isMember) return "unknown-member";
    if (type === "promote") return isVoter ? "already-voter" : undefined;
    if (type === "demote" && !isVoter) return "not-voter";
    const isLast = isVoter && this.voters.length === 1;
    return type !== "update" && isLast ? "no-voter-left" : undefined;
  }

  async #transfer(id: string | undefined): Promise<void> {
    const heir = id ?? this.voters.find((voter) => voter.id !== this.self.id)?.id;
    if (heir === undefined) throw refusalError("no-other-voter");
    if (heir === this.self.id) throw refusalError("is-leader");
    if (!this.voters.some((voter) => voter.id === heir)) {
      const isLearner = this.learners.some((learner) => learner.id === heir);
      throw refusalError(isLearner ? "not-voter" : "unknown-member");
    }
    this.leaderId = heir;
    return Promise.resolve();
  }

  /** These nodes answer at their addresses, and are in contact. */
  run(...members: readonly Member[]): void {
    for (const member of members) {
      this.nodes.set(member.rpcAddr, { clusterId: this.clusterId, member });
      this.contacts.set(member.id, this.#clock.now());
    }
  }

  /** Lets time pass. The nodes that run stay in contact. */
  async pass(ms: number): Promise<void> {
    for (let at = 0; at < ms; at += 50) {
      this.clock.advance(50);
      for (const { member } of this.nodes.values()) this.contacts.set(member.id, this.clock.now());
      await settled(1);
    }
  }
}
