/**
 * Explains the cluster: combines what this node knows, what the leader knows, and what each member
 * knows about itself.
 *
 * Only the leader knows how far each member has replicated the log. Only the member itself knows
 * that it's low on disk space, or why it refused a vote. So every member is asked for its own view.
 *
 * Invariants: only one `local` and one `whole` explanation are in progress at a time, and callers
 * that ask in the meantime share the result. At most `askedMax` members are asked, each once, with
 * the usual deadline of a call.
 */
import { topicOf } from "../../common/api/log-description.ts";
import { sleep } from "../../common/clock.ts";
import type { Clock } from "../../common/clock.ts";
import type { Replica } from "../../replica/replica.ts";
import type { ClusterStatus } from "../api.ts";
import type { BucketFacts } from "../bucket/facts.ts";
import type { CleaningFacts } from "../cleaning/cleaning.ts";
import type { CatchUp } from "../cluster/catch-up.ts";
import type { FormerMembers } from "../cluster/former-members.ts";
import type { VoteRefusals } from "../cluster/vote-refusals.ts";
import type { PeerCalls } from "../peer-calls.ts";
import type { MemberAddress } from "./addresses.ts";
import type { BucketView } from "../bucket/findings.ts";
import type { DifferenceFacts } from "./difference-findings.ts";
import type { AccessFacts } from "./access-findings.ts";
import { explainLocally, summaryOf } from "./findings.ts";
import type { ExpiringCertificate, ExplainFacts, PromotionBlock } from "./findings.ts";
import type { PlacementFacts } from "./placement-findings.ts";
import type { ReaderFacts } from "./reader-facts.ts";
import { bySeverity } from "./types.ts";
import type { AskedMember, Explanation, Finding, NamedMember, VoteRefusal } from "./types.ts";

/** An explanation ends no sooner than this after the last one, so frequent callers share it. */
const leastMs = 250;
/** Time limit for looking up the members' addresses. */
const resolveMsMax = 1000;
const askedMax = 32;

/** The parts that only the node's setup code can provide. */
export interface ExplainingParts {
  readonly votes: VoteRefusals;
  readonly votersMax: number;
  readonly timeouts: ExplainFacts["timeouts"];
  /** Number of sealed segments that are known to be damaged. */
  readonly damagedCount: () => number;
  /** The share of the recent time in which the event loop was busy. */
  readonly busyShare: () => number;
  /** The kinds of streams that this node has refused recently. */
  readonly refusedStreams?: () => readonly string[];
  readonly readers?: () => Promise<ReaderFacts | undefined>;
  readonly options?: () => Promise<ExplainFacts["options"]>;
  readonly outsideZone?: () => PlacementFacts["outside"];
  readonly scrub?: () => ExplainFacts["scrub"];
  readonly limits?: () => ExplainFacts["limits"];
  readonly cleaning?: () => CleaningFacts;
  readonly differences?: () => DifferenceFacts;
  readonly bucket?: () => BucketFacts;
  readonly promotionBlock: (learnerId: string) => PromotionBlock;
  /** This node's certificate, if it expires soon or has expired. */
  readonly certificate?: (() => ExpiringCertificate | undefined) | undefined;
  readonly access?: (() => AccessFacts | undefined) | undefined;
  /** All addresses that a host name resolves to; empty if the name is unknown. */
  readonly resolve: (address: string) => Promise<readonly string[]>;
}

export interface ExplainerParts extends ExplainingParts {
  readonly replica: Replica;
  readonly formerMembers?: FormerMembers;
  readonly catchUp: Pick<CatchUp, "isDone" | "entriesLeft" | "obstacle">;
  readonly clock: Clock;
  readonly peers: Pick<PeerCalls, "call">;
  readonly status: () => ClusterStatus;
}

export class Explainer {
  readonly #parts: ExplainerParts;
  #local: Promise<Explanation> | undefined;
  #whole: Promise<Explanation> | undefined;
  #endedMs = -Infinity;

  constructor(parts: ExplainerParts) {
    this.#parts = parts;
  }

  /** What this node knows itself. */
  async local(): Promise<Explanation> {
    this.#local ??= this.#explain().finally(() => {
      this.#local = undefined;
    });
    return this.#local;
  }

  /** What this node knows, combined with what the other members say. */
  async whole(): Promise<Explanation> {
    this.#whole ??= this.#gather().finally(() => {
      this.#whole = undefined;
    });
    return this.#whole;
  }

  async #gather(): Promise<Explanation> {
    const { peers, status } = this.#parts;
    const { node, members } = status();
    const others = members.filter(({ id }) => id !== node.id);
    const own = this.local();
    const answers = await askAll(others, peers);
    return combineExplanations(await own, answers);
  }

  async #explain(): Promise<Explanation> {
    const { replica, clock, status, votersMax, promotionBlock, damagedCount } = this.#parts;
    const [addresses, readers, options] = await Promise.all([
      this.#addresses(),
      this.#parts.readers?.(),
      replica.isLeader ? this.#parts.options?.() : undefined,
      sleep(clock, Math.max(0, this.#endedMs + leastMs - clock.now())),
    ]);
    this.#endedMs = clock.now();
    const { isDone, entriesLeft, obstacle } = this.#parts.catchUp;
    return explainLocally({
      votersMax,
      promotionBlock,
      commits: replica.leaderHealth.commits,
      timeouts: this.#parts.timeouts,
      addresses,
      status: status(),
      raft: replica.status(),
      isDiskLow: replica.disk.isLow,
      fullVoters: replica.disk.fullVoters,
      options,
      damagedCount: damagedCount(),
      scrub: this.#parts.scrub?.(),
      certificate: this.#parts.certificate?.(),
      access: this.#parts.access?.(),
      load: { busyShare: this.#parts.busyShare(), keys: replica.state.keyMemory(replica.nowMs()) },
      placement: {
        diskSlowAgoMs: replica.disk.slowAgoMs,
        failure: replica.leaderHealth.failureOf(replica.status().id),
        outside: this.#parts.outsideZone?.(),
      },
      refusedStreams: this.#parts.refusedStreams?.(),
      readers,
      formerMembers: this.#parts.formerMembers,
      failingTasks: replica.background.failing,
      limits: replica.isLeader ? this.#parts.limits?.() : undefined,
      cleaning: replica.isLeader ? this.#parts.cleaning?.() : undefined,
      bucket: this.#bucket(),
      differences: this.#parts.differences?.(),
      unindexed: replica.keys
        .building()
        .map(({ log, lag }) => ({ lag, log: replica.state.logTable.nameOf(log) ?? "" })),
      obstacle,
      isCopying: replica.lag.isCopying,
      catchUpCount: isDone ? 0 : entriesLeft,
      clockOffMs: clock.wallNow() - replica.nowMs(),
      timestampsAheadMs: replica.timestampsAheadMs,
      refusals: this.#refusals(),
    });
  }

  #bucket(): BucketView | undefined {
    const { logTable } = this.#parts.replica.state;
    const facts = this.#parts.bucket?.();
    if (facts === undefined) return undefined;
    const limited = logTable.all().flatMap((id) => {
      const { localBytes = 0, localMs = 0, compact = false } = logTable.settingsOf(id) ?? {};
      const log = logTable.nameOf(id) ?? "";
      return localBytes + localMs > 0 && topicOf(log) === log ? { log, isCompacted: compact } : [];
    });
    return { facts, limited };
  }

  async #addresses(): Promise<MemberAddress[]> {
    const { replica, clock, resolve } = this.#parts;
    const { voters, learners } = replica.status().configuration;
    const lookUp = async (address: string): Promise<boolean | undefined> => {
      const late = sleep(clock, resolveMsMax).then(() => undefined);
      const found = resolve(address).then(
        (all) => all.length > 0,
        () => false,
      );
      return Promise.race([found, late]);
    };
    return Promise.all(
      [...voters, ...learners].slice(0, askedMax).map(async (listed) => {
        const current = replica.addresses.current(listed);
        return { listed, current, isResolved: await lookUp(current.rpcAddr) };
      }),
    );
  }

  #refusals(): VoteRefusal[] {
    const { replica, clock, votes } = this.#parts;
    const { voters, learners } = replica.status().configuration;
    const members = [...voters, ...learners];
    const named = (id: string): NamedMember => ({
      id,
      name: members.find((member) => member.id === id)?.name ?? id,
    });
    const nameIds = (reason: string): string =>
      members.reduce((text, { id, name }) => text.replaceAll(id, name), reason);
    return votes.refusals.map(({ candidateId, voterId, preVote, term, reason, count, atMs }) => ({
      candidate: named(candidateId),
      voter: named(voterId),
      preVote,
      term,
      count,
      reason: reason === undefined ? null : nameIds(reason),
      agoMs: Math.round(clock.now() - atMs),
    }));
  }
}

/** What a member said, or undefined if it didn't answer. */
export interface Answer {
  readonly member: NamedMember & { readonly rpcAddr: string };
  readonly explanation: Explanation | undefined;
}

/** Asks the members in parallel for their own explanations. */
export async function askAll(
  members: readonly Answer["member"][],
  peers: Pick<PeerCalls, "call">,
): Promise<Answer[]> {
  const asked = members.slice(0, askedMax);
  return Promise.all(
    asked.map(async ({ id, name, rpcAddr }) => {
      const answer = peers.call(rpcAddr, "explain", { isLocal: true }, { isForAnybody: true });
      // A later release may have more codes. They are passed on as they are.
      const explanation = (await answer.catch(() => undefined)) as Explanation | undefined;
      return { member: { id, name, rpcAddr }, explanation };
    }),
  );
}

/** Findings that a node can make only about itself. */
const ownCodes: ReadonlySet<string> = new Set([
  "not-joined",
  "not-a-member",
  "former-cluster-running",
  "disk-low",
  "disk-slow",
  "leader-failed",
  "data-damaged",
  "scrub-mismatch",
  "scrub-overdue",
  "clock-behind",
  "clock-ignored",
  "certificate-expires",
  "access-not-replaced",
  "issuer-failing",
  "catching-up",
  "member-stuck",
  "index-building",
  "task-failing",
  "bucket-failing",
  "bucket-unused",
  "bucket-differs",
]);

/**
 * Combines the answers: the leader's explanation, plus what each other node says about itself.
 *
 * @param own The explanation of the node that received the request.
 */
export function combineExplanations(
  own: Explanation,
  answers: readonly Answer[],
  ofGateway: readonly Finding[] = [],
): Explanation {
  const foreign = answers.filter((answer) => isForeignNode(answer, own.clusterId));
  const heard = answers.filter((answer) => !foreign.includes(answer));
  const said = heard.flatMap(({ explanation }) => explanation ?? []);
  const all = [own, ...said];
  const [first, ...further] = all.filter(({ leader, node }) => leader?.id === node.id);
  // A leader that was cut off may not know yet that it has been replaced.
  const base = further.reduce((best, next) => (next.term > best.term ? next : best), first ?? own);
  const hasLeader = first !== undefined;
  const answered = new Set(said.map(({ node }) => node.id));
  const stuck = all.flatMap((one) => one.findings).filter(({ code }) => code === "member-stuck");
  const findings = [
    ...ofGateway,
    ...base.findings.filter(({ code, member }) => {
      // The leader would advise to wait.
      if (code === "member-lags") return !stuck.some((one) => one.member?.id === member?.id);
      // A learner doesn't talk to this node while there is no leader. But the learner has answered,
      // so it is running.
      const isThere = member !== null && answered.has(member.id);
      return !(code === "member-silent" && isThere && !hasLeader);
    }),
    ...all.filter((one) => one !== base).flatMap((one) => ownFindings(one, base)),
    ...furtherDifferences(base, all),
    ...(hasLeader ? all.filter((one) => isCutOff(one, base)).map(cutOff) : []),
    ...foreign.map(addressTaken),
    ...heard.filter((answer) => isUnexpectedlyQuiet(answer, base)).map(unreachable),
  ];
  const asked: AskedMember[] = answers.map(({ member: { id, name }, explanation }) => ({
    member: { id, name },
    answered: explanation !== undefined,
  }));
  const sorted = bySeverity(findings);
  const isSame =
    findings.length === base.findings.length &&
    findings.every((one) => base.findings.includes(one));
  const { leader, term } = base;
  return {
    ...base,
    node: own.node,
    source: hasLeader ? "leader" : "local",
    findings: sorted,
    refusals: combineRefusals(all),
    summary: isSame ? base.summary : resummarized(base, sorted),
    leader,
    term,
    asked,
  };
}

/** Keeps the first sentence, and adds the most serious finding. */
function resummarized(base: Explanation, findings: readonly Finding[]): string {
  const [opening = ""] = base.summary.split(". ");
  const rest = summaryOf({ leader: null, term: 0, findings, members: [] });
  return `${opening}. ${rest.slice(rest.indexOf(". ") + 2)}`;
}

function ownFindings({ findings, node }: Explanation, base: Explanation): Finding[] {
  const isAboutIt = ({ member }: Finding): boolean => member?.id === node.id;
  const own = findings.filter((one) => ownCodes.has(one.code) && isAboutIt(one));
  // Such a member believes that it's catching up, but it never will.
  const hasForgotten = base.findings.some((one) => one.code === "member-forgot" && isAboutIt(one));
  return hasForgotten ? own.filter(({ code }) => code !== "catching-up") : own;
}

/** Any member may have found a difference that the leader doesn't know of. */
function furtherDifferences(base: Explanation, all: readonly Explanation[]): Finding[] {
  const found = [base, ...all]
    .flatMap(({ findings }) => findings)
    .filter(({ code }) => code === "members-differ");
  const isFirst = (one: Finding): boolean =>
    found.find(({ member }) => member?.id === one.member?.id) === one;
  return found.filter((one) => isFirst(one) && !base.findings.includes(one));
}

function isCutOff(one: Explanation, base: Explanation): boolean {
  return one !== base && one.leader?.id !== base.leader?.id && one.clusterId !== null;
}

function cutOff({ node, leader }: Explanation): Finding {
  const whom = leader === null ? "knows no leader" : `considers ${leader.name} the leader`;
  return {
    code: "cut-off",
    severity: "warning",
    member: { id: node.id, name: node.name },
    detail: `${node.name} answers, but ${whom}. It isn't getting the leader's messages in time.`,
    action:
      `Check the network from the leader to ${node.name}, in both directions, and whether ` +
      "both have the same access file.",
  };
}

/** True if another node, or a node of another cluster, answers at the member's address. */
function isForeignNode({ member, explanation }: Answer, clusterId: string | null): boolean {
  if (explanation === undefined) return false;
  const isOther = explanation.clusterId !== null && explanation.clusterId !== clusterId;
  return explanation.node.id !== member.id || (clusterId !== null && isOther);
}

function addressTaken({ member: { id, name, rpcAddr }, explanation }: Answer): Finding {
  const node = explanation?.node;
  const who = node === undefined ? "Another node" : `${node.name} (${node.id})`;
  const clusterId = explanation?.clusterId ?? null;
  const cluster = clusterId === null ? ", which has no cluster," : ` of cluster ${clusterId}`;
  // Only a recovery puts a node into another cluster and keeps its id.
  const wasRecovered = node?.id === id && clusterId !== null;
  return {
    code: "address-taken",
    severity: "warning",
    member: { id, name },
    detail: `${who}${cluster} answers at ${rpcAddr}, which is the address of ${name}.`,
    action: wasRecovered
      ? "It was recovered into a new cluster that replaces this one. Stop the remaining nodes " +
        "here, and start them with empty directories and --join."
      : `If ${name} is gone, remove it by its id. Otherwise start it at that address again.`,
  };
}

/** True if the member didn't answer this node, although no finding says that it's silent. */
function isUnexpectedlyQuiet({ member, explanation }: Answer, base: Explanation): boolean {
  if (explanation !== undefined || base.node.id === member.id) return false;
  const isSilent = base.findings.some(
    (finding) => finding.code === "member-silent" && finding.member?.id === member.id,
  );
  return !isSilent;
}

function unreachable({ member: { id, name, rpcAddr } }: Answer): Finding {
  return {
    code: "member-unreachable",
    severity: "warning",
    member: { id, name },
    detail: `${name} at ${rpcAddr} didn't answer the status request.`,
    action:
      "If this persists, check whether it's running, whether the node that you asked can reach " +
      "it, and whether both have the same access file.",
  };
}

/** If both sides reported a refusal, keeps the voter's report, which has the reason. */
function combineRefusals(all: readonly Explanation[]): VoteRefusal[] {
  const byKey = new Map<string, VoteRefusal>();
  for (const refusal of all.flatMap(({ refusals }) => refusals)) {
    const { candidate, voter, preVote } = refusal;
    const key = `${candidate.id} ${voter.id} ${String(preVote)}`;
    const known = byKey.get(key);
    if (known === undefined || (known.reason === null && refusal.reason !== null)) {
      byKey.set(key, refusal);
    }
  }
  return [...byKey.values()].sort((a, b) => a.agoMs - b.agoMs);
}
