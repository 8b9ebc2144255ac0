/**
 * The cluster as a gateway shows it. The gateway asks the leader for the status. If the leader
 * doesn't answer, the gateway shows the latest status that it has from any member.
 *
 * The gateway itself isn't a member, and has no id.
 */
import { ProglogError } from "../common/errors.ts";
import type {
  ClusterService,
  ClusterStatus,
  FormAnswer,
  JoinReceipt,
  JoinRequest,
  MembershipPage,
  MembershipRange,
  MemberStatus,
  NodeIdentity,
  Readiness,
} from "../service/api.ts";
import { LeaderStatus } from "../service/cluster/leader-status.ts";
import type { MembershipHistory } from "../service/cluster/membership-history.ts";
import { explainAccess } from "../service/explain/access-findings.ts";
import type { AccessFacts } from "../service/explain/access-findings.ts";
import { askAll, combineExplanations } from "../service/explain/gather.ts";
import { counted } from "../service/explain/types.ts";
import type { Explanation } from "../service/explain/types.ts";
import type { PeerCalls } from "../service/peer-calls.ts";
import type { GatewayMembers } from "./members.ts";

export interface GatewayClusterParts {
  readonly members: GatewayMembers;
  readonly peers: PeerCalls;
  readonly name: string;
  readonly accessFacts?: () => AccessFacts | undefined;
  /** The events that the gateway itself has seen. */
  readonly history: MembershipHistory;
}

export class GatewayCluster implements ClusterService {
  readonly #parts: GatewayClusterParts;
  readonly #leaderStatus: LeaderStatus;
  #explaining: Promise<Explanation> | undefined;

  constructor(parts: GatewayClusterParts) {
    this.#parts = parts;
    this.#leaderStatus = new LeaderStatus(parts.peers, parts.members.clock);
  }

  identify(): NodeIdentity {
    const { members, name } = this.#parts;
    return { clusterId: members.clusterId, member: { id: "", name, rpcAddr: "", httpAddr: "" } };
  }

  /** A gateway belongs to the cluster that it serves, and doesn't form one. */
  async form(): Promise<FormAnswer> {
    return Promise.resolve({ ...this.identify(), isForming: false, view: [], pledge: null });
  }

  async join(request: JoinRequest): Promise<JoinReceipt> {
    const { members, peers } = this.#parts;
    return members.onLeader(({ rpcAddr }) => peers.join(rpcAddr, request));
  }

  async status(): Promise<ClusterStatus> {
    const { members } = this.#parts;
    const { leader } = members;
    if (leader === undefined) await members.refresh();
    const current = leader ?? members.leader;
    if (current === undefined) return this.localStatus();
    try {
      return await this.#leaderStatus.ask({ rpcAddr: current.rpcAddr, term: members.term });
    } catch (error) {
      members.miss(current.rpcAddr, ProglogError.from(error));
      await members.refresh(current.rpcAddr);
      return this.localStatus();
    }
  }

  localStatus(): ClusterStatus {
    const { members, name } = this.#parts;
    const { freshest } = members;
    if (freshest === undefined) return nothingKnown(name);
    return members.answeringCount === 0 ? withoutContact(freshest) : freshest;
  }

  readiness(): Readiness {
    const { members } = this.#parts;
    const { count, answeringCount, leader, clusterId, replacement } = members;
    const isFound = clusterId !== null && replacement === undefined;
    const answer = `${String(answeringCount)} of ${String(count)} members answer`;
    const checks = [
      { name: "cluster", ok: isFound, detail: replacement ?? clusterId ?? "not found yet" },
      { name: "members", ok: answeringCount > 0, detail: answer },
      {
        name: "leader",
        ok: leader !== undefined,
        detail: leader === undefined ? "the leader is not known" : "known",
      },
    ];
    const recoveredFrom = members.freshest?.recoveredFrom;
    return {
      ready: checks.every((check) => check.ok),
      checks,
      ...(recoveredFrom && { recoveredFrom }),
    };
  }

  async explain(): Promise<Explanation> {
    this.#explaining ??= this.#gather().finally(() => {
      this.#explaining = undefined;
    });
    return this.#explaining;
  }

  async #gather(): Promise<Explanation> {
    const { peers } = this.#parts;
    const { fallbacks } = this.#parts.members;
    const members = (await this.status()).members.map((member) => fallbacks.to(member));
    const answers = await askAll(members, peers);
    const nothing = await this.localExplanation();
    // The gateway itself knows nothing relevant, so the explanation starts from the first member
    // that answered.
    const first = answers.find(
      ({ member, explanation }) => explanation?.node.id === member.id,
    )?.explanation;
    if (first === undefined)
      return { ...nothing, asked: combineExplanations(nothing, answers).asked };
    const others = answers.filter(({ explanation }) => explanation !== first);
    const { node } = nothing;
    const combined = combineExplanations(
      first,
      others,
      explainAccess(node, this.#parts.accessFacts?.()),
    );
    const { id, name } = first.node;
    const asked = [{ member: { id, name }, answered: true }, ...combined.asked];
    return { ...combined, node, asked };
  }

  events(range: MembershipRange): MembershipPage {
    return this.#parts.history.page(range);
  }

  /** Says only that no member answers, because the gateway itself knows nothing else. */
  async localExplanation(): Promise<Explanation> {
    const { clusterId, term } = this.localStatus();
    const { members, name } = this.#parts;
    const { count, replacement } = members;
    const node = { id: "", name };
    const noAnswer = `None of ${counted(count, "member")} answers this gateway.`;
    const detail = replacement ?? noAnswer;
    const action =
      "Check that the nodes are running, that the gateway can reach them, and that --join has " +
      "their addresses.";
    return Promise.resolve({
      clusterId,
      node,
      term,
      leader: null,
      source: "local",
      summary: detail,
      findings: [{ code: "no-leader", severity: "error", member: null, detail, action }],
      refusals: [],
      ifStopped: [],
      asked: [],
    });
  }
}

/** The status before any member has answered. */
function nothingKnown(name: string): ClusterStatus {
  return {
    clusterId: null,
    node: { id: "", name },
    term: 0,
    leader: null,
    quorum: false,
    readOnly: true,
    commitIndex: 0,
    appliedIndex: 0,
    startOffset: 0,
    endOffset: 0,
    source: "local",
    members: [],
  };
}

/** The status when no member answers: the last known status, with no member marked as alive. */
function withoutContact(status: ClusterStatus): ClusterStatus {
  const members: MemberStatus[] = status.members.map((member) => ({
    ...member,
    role: member.voter ? "follower" : "learner",
    alive: false,
    matchIndex: null,
    lag: null,
    lastContactMs: null,
  }));
  const lost = { leader: null, quorum: false, readOnly: true, source: "local" } as const;
  return { ...status, ...lost, members };
}
