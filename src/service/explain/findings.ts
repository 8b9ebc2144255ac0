/**
 * Describes the state of the cluster in sentences, from what one node knows. The description is a
 * pure function of `ExplainFacts`.
 *
 * This module must never guess. If only another node can know something, gather.ts asks that
 * node. Each finding says what is going on, which member it's about, and what to do.
 */
import { lossAdvice } from "../../common/api/damage.ts";
import { memberLabel } from "../../common/api/member-label.ts";
import { quorumCount } from "../../raft/index.ts";
import type { RaftStatus } from "../../raft/index.ts";
import type { FailingTask } from "../../replica/background.ts";
import type { ScrubProgress } from "../../replica/repair/scrub.ts";
import type { LeaderHealth } from "../../replica/watch/leader-health.ts";
import type { ClusterStatus, MemberStatus } from "../api.ts";
import type { CleaningFacts } from "../cleaning/cleaning.ts";
import { explainAccess } from "./access-findings.ts";
import type { AccessFacts } from "./access-findings.ts";
import { explainAddresses } from "./addresses.ts";
import type { MemberAddress } from "./addresses.ts";
import { bucketStatusOf, explainBucket } from "../bucket/findings.ts";
import type { BucketView } from "../bucket/findings.ts";
import { explainCleaning } from "../cleaning/findings.ts";
import { explainDifferences } from "./difference-findings.ts";
import type { DifferenceFacts } from "./difference-findings.ts";
import { explainDiskSpace } from "./disk-space-findings.ts";
import type { DiskSpaceFacts } from "./disk-space-findings.ts";
import { explainFitness } from "./fitness-findings.ts";
import { explainLimits } from "./limit-findings.ts";
import type { Limit } from "./limit-findings.ts";
import { explainOptions } from "./option-findings.ts";
import type { OptionFacts } from "./option-findings.ts";
import { explainPlacement } from "./placement-findings.ts";
import type { PlacementFacts } from "./placement-findings.ts";
import { explainLoad, explainStreams } from "./load-findings.ts";
import type { LoadFacts } from "./load-findings.ts";
import type { ReaderFacts } from "./reader-facts.ts";
import { explainReaders, listed } from "./reader-findings.ts";
import { explainScrub } from "./scrub-findings.ts";
import { explainTasks } from "./task-findings.ts";
import { bySeverity, counted, countedEntries, joined, timeText } from "./types.ts";
import type { Explanation, Finding, IfStopped, NamedMember, VoteRefusal } from "./types.ts";

/** Why a learner isn't a voter; `soon` if nothing prevents it. */
export type PromotionBlock =
  "standby" | "enough-voters" | "not-caught-up" | "odd-number-kept" | "soon";

/** A certificate that expires soon, or has expired. */
export interface ExpiringCertificate {
  /** RFC 3339. */
  readonly expiresAt: string;
  readonly hasExpired: boolean;
}

/** What a node knows. */
export interface ExplainFacts extends DiskSpaceFacts {
  readonly status: ClusterStatus;
  readonly raft: RaftStatus;
  readonly votersMax: number;
  /** Number of sealed segments that are known to be damaged. */
  readonly damagedCount: number;
  readonly scrub?: ScrubProgress | undefined;
  /** The logs whose index by key is still being built, and how many records it lacks. */
  readonly unindexed?: readonly { readonly log: string; readonly lag: number }[];
  /** How far the newest record's timestamp is ahead of this leader's clock. */
  readonly timestampsAheadMs: number;
  /** How far this node's clock is ahead of the cluster's time. */
  readonly clockOffMs?: number;
  readonly access?: AccessFacts | undefined;
  readonly certificate?: ExpiringCertificate | undefined;
  readonly commits: LeaderHealth["commits"];
  readonly timeouts: Readonly<Record<"electionTimeoutMs" | "requestTimeoutMs", number>>;
  readonly addresses: readonly MemberAddress[];
  readonly refusals: readonly VoteRefusal[];
  readonly formerMembers?: { explain(member: ClusterStatus["node"]): Finding[] } | undefined;
  readonly load: LoadFacts;
  readonly failingTasks?: readonly FailingTask[];
  readonly placement?: PlacementFacts;
  readonly refusedStreams?: readonly string[] | undefined;
  /** Only the leader knows them. */
  readonly readers?: ReaderFacts | undefined;
  /** Only given on the leader. */
  readonly cleaning?: CleaningFacts | undefined;
  /** Only given on the leader. */
  readonly options?: OptionFacts | undefined;
  /** Only given on the leader. */
  readonly limits?: readonly Limit[] | undefined;
  readonly differences?: DifferenceFacts | undefined;
  readonly bucket?: BucketView | undefined;
  /** The entries that this node must apply before it's ready. */
  readonly catchUpCount?: number;
  /** True if it has none of the cluster's state yet. */
  readonly isCopying?: boolean;
  /** Why it can't apply them. */
  readonly obstacle?: string | undefined;
  /** Only meaningful on the leader. */
  readonly promotionBlock: (learnerId: string) => PromotionBlock;
}

/**
 * A member that lacks this many entries counts as behind. So does a node that has this many entries
 * left to apply.
 */
const behindCountMax = 1000;

/** Clocks of healthy machines differ by less than this. */
const clockOffMsMax = 10_000;

/** Explains what a node knows by itself. */
export function explainLocally(facts: ExplainFacts): Explanation {
  const { status, refusals } = facts;
  const { clusterId, node, term, leader, source } = status;
  const found = [
    ...(facts.differences ? explainDifferences(facts.differences, node) : []),
    ...explainSelf(facts),
    ...(facts.formerMembers?.explain(node) ?? []),
    ...explainClock(facts),
    ...explainOwnClock(facts),
    ...explainCertificate(facts),
    ...explainAccess(status.node, facts.access),
    ...explainLeadership(facts),
    ...explainCommit(facts),
    ...status.members.flatMap((member) => explainMember(facts, member)),
    ...status.members.flatMap(explainFitness),
    ...explainAddresses(facts.addresses, node.id),
    ...explainVoters(facts),
    ...(facts.options ? explainOptions(facts.options) : []),
    ...explainIndexes(facts),
    ...explainScrub(facts.scrub, node),
    ...(facts.placement
      ? explainPlacement(facts.placement, node, facts.raft.role === "leader")
      : []),
    ...(facts.raft.role === "leader" ? explainLoad(facts.load, node) : []),
    ...explainStreams(facts.refusedStreams ?? [], node),
    ...(facts.readers === undefined ? [] : explainReaders(facts.readers)),
    ...(facts.cleaning === undefined ? [] : explainCleaning(facts.cleaning)),
    ...explainLimits(facts.limits ?? []),
    ...(facts.bucket ? explainBucket(facts.bucket, node, facts.raft.role === "leader") : []),
  ];
  const bucket = facts.bucket && bucketStatusOf(facts.bucket.facts);
  const findings = bySeverity([...found, ...explainTasks(facts.failingTasks ?? [], node, found)]);
  return {
    clusterId,
    node,
    term,
    leader,
    source,
    findings,
    refusals,
    summary: summaryOf({ leader, term, findings, members: status.members }),
    ifStopped: status.members
      .filter(({ alive }) => alive)
      .map((member) => ifStopped(facts, member)),
    asked: [],
    ...(bucket && { bucket }),
  };
}

/** The most important facts of an explanation, in a few sentences. */
export function summaryOf({
  leader,
  term,
  findings,
  members,
}: Pick<Explanation, "leader" | "term" | "findings"> & {
  readonly members: readonly Pick<MemberStatus, "voter" | "alive">[];
}): string {
  const voters = members.filter(({ voter }) => voter);
  const live = voters.filter(({ alive }) => alive).length;
  const who = leader === null ? "No leader" : `${leader.name} leads in term ${String(term)}`;
  const contact = `${String(live)} of ${counted(voters.length, "voter")} in contact`;
  const errors = findings.filter(({ severity }) => severity === "error");
  const warnings = findings.filter(({ severity }) => severity === "warning");
  const [gravest] = errors.length > 0 ? errors : warnings;
  if (gravest === undefined) return `${who}, ${contact}. Nothing needs to be done.`;
  const more = errors.length + warnings.length - 1;
  const rest = more === 0 ? "" : ` ${counted(more, "more finding")} below.`;
  return `${who}, ${contact}. ${gravest.detail}${rest}`;
}

/** One finding for all indexes that this node is building. It names the one that lacks most. */
function explainIndexes({ unindexed = [], status: { node: member } }: ExplainFacts): Finding[] {
  const [most] = unindexed.toSorted((one, other) => other.lag - one.lag);
  if (most === undefined) return [];
  const more = unindexed.length > 1 ? `, and of ${counted(unindexed.length - 1, "other log")}` : "";
  const detail =
    `${member.name} is still building the key index of the log ${most.log}, which lacks ` +
    `${counted(most.lag, "record")}${more}.`;
  const action =
    "Wait, and read by key from other nodes meanwhile. If the number doesn't fall, " +
    "key-index-fault in the node's log says why.";
  return [{ code: "index-building", severity: "info", member, detail, action }];
}

/** Findings about this node itself. */
function explainSelf(facts: ExplainFacts): Finding[] {
  const { status, raft, damagedCount } = facts;
  const { node: member } = status;
  const findings: Finding[] = [];
  if (status.clusterId === null) {
    findings.push({
      code: "not-joined",
      severity: "error",
      member,
      detail: `${member.name} doesn't belong to a cluster yet: no member has accepted it.`,
      action:
        "Check that --join names the rpc addresses of running members, and that they can reach " +
        "--advertise-rpc-addr. The log event join-refused says why joining failed.",
    });
  } else if (status.members.length > 0 && !status.members.some(({ id }) => id === member.id)) {
    findings.push({
      code: "not-a-member",
      severity: "warning",
      member,
      detail: `${member.name} isn't a member of cluster ${status.clusterId}, as far as it knows.`,
      action:
        "If it left because of --leave-on-terminate, it joins again by itself once the other " +
        "members run. If it was removed, stop it; it can join again with an empty directory.",
    });
  }
  findings.push(...explainDiskSpace(facts, member, raft.role === "leader"));
  if (damagedCount > 0) {
    findings.push({
      code: "data-damaged",
      severity: "warning",
      member,
      detail: `${member.name} has ${counted(damagedCount, "damaged segment")}.`,
      action:
        "The node repairs them from other members. If it can't, segment-not-repaired in its log " +
        "says why. If this happens repeatedly, its disk is failing. " +
        lossAdvice,
    });
  }
  return [...findings, ...explainCatchUp(facts)];
}

function explainCatchUp(facts: ExplainFacts): Finding[] {
  const { status, obstacle, catchUpCount = 0 } = facts;
  const { node: member } = status;
  if (obstacle !== undefined) {
    const detail = `${member.name} is stuck: ${obstacle}.`;
    const action =
      "Free some disk space. Or stop the node, remove it, and start it with an empty directory " +
      "and --join. Don't stop another voter meanwhile.";
    return [{ code: "member-stuck", severity: "error", member, detail, action }];
  }
  const behind = Math.max(catchUpCount, status.commitIndex - status.appliedIndex);
  if (catchUpCount === 0 && behind < behindCountMax) return [];
  const left = counted(behind, "committed entry", "committed entries");
  const detail =
    facts.isCopying === true
      ? `${member.name} is still copying the records. It passes on writes, but serves no reads.`
      : `${member.name} has ${left} left to apply.`;
  const action = "Wait: it is catching up.";
  return [{ code: "catching-up", severity: "info", member, detail, action }];
}

/** Reports that timestamps stand still, because this leader's clock is behind the newest record. */
function explainClock({ status, timestampsAheadMs }: ExplainFacts): Finding[] {
  if (timestampsAheadMs === 0) return [];
  const { node: member } = status;
  return [
    {
      code: "clock-behind",
      severity: "warning",
      member,
      detail:
        `The clock of ${member.name} is ${timeText(timestampsAheadMs)} behind the newest record. ` +
        "Until it has caught up, all new records get that record's timestamp.",
      action:
        "Compare the clocks of all members. If this leader's clock is right, an earlier " +
        "leader's clock was ahead: correct the clock of that member, and wait.",
    },
  ];
}

function explainOwnClock({ status, clockOffMs = 0 }: ExplainFacts): Finding[] {
  if (Math.abs(clockOffMs) <= clockOffMsMax) return [];
  const { node: member } = status;
  const off = `${timeText(Math.abs(clockOffMs))} ${clockOffMs > 0 ? "ahead of" : "behind"}`;
  return [
    {
      code: "clock-ignored",
      severity: "warning",
      member,
      detail: `The clock of ${member.name} is ${off} the cluster's time, so it isn't used.`,
      action: "Correct the clock. If most voters' clocks stay wrong, the cluster follows them.",
    },
  ];
}

function explainCertificate({ status, certificate }: ExplainFacts): Finding[] {
  if (certificate === undefined) return [];
  const { node: member } = status;
  const { expiresAt, hasExpired } = certificate;
  const effect = hasExpired
    ? `expired at ${expiresAt}, so others refuse new connections with it`
    : `expires at ${expiresAt}`;
  return [
    {
      code: "certificate-expires",
      severity: hasExpired ? "error" : "warning",
      member,
      detail: `The certificate of ${member.name} ${effect}.`,
      action: "Replace the files that --tls-cert and --tls-key name. The node notices by itself.",
    },
  ];
}

/** Who leads, or why there is no leader. */
function explainLeadership({ status, raft }: ExplainFacts): Finding[] {
  if (status.clusterId === null) return [];
  if (status.leader !== null) {
    if (raft.role !== "leader" || raft.isReady) return [];
    return [
      {
        code: "leader-not-ready",
        severity: "warning",
        member: status.node,
        detail: `${status.node.name} leads, but hasn't committed an entry of its term yet.`,
        action:
          "Wait. If this persists, the finding commit-stalled says which voters don't answer.",
      },
    ];
  }
  const voters = status.members.filter(({ voter }) => voter);
  const live = voters.filter(({ alive }) => alive);
  const needed = quorumCount(voters.length);
  const silent = voters.filter(({ alive }) => !alive).map(({ name }) => name);
  if (!status.quorum) {
    const heard = `${status.node.name} is in contact with ${String(live.length)} of`;
    const what = `${heard} ${counted(voters.length, "voter")} (including itself if it votes)`;
    return [
      {
        code: "no-quorum",
        severity: "error",
        member: null,
        detail:
          `There is no leader: ${what}, and ${String(needed)} are needed. Silent: ` +
          `${joined(silent)}. Writes are refused. Records that a node has can still be read.`,
        action:
          "Start the silent voters, or repair the network between them. If most of them are " +
          "permanently lost, see proglog-node recover.",
      },
    ];
  }
  return [
    {
      code: "no-leader",
      severity: "error",
      member: null,
      detail:
        `There is no leader in term ${String(raft.term)}, although ` +
        `${String(live.length)} of ${counted(voters.length, "voter")} are in contact: ` +
        "an election is under way.",
      action:
        "Wait a second or two. If this persists, check why votes were refused, and look for " +
        "hanging disks and for members that reach each other in one direction only.",
    },
  ];
}

/** Why entries aren't committed. Only the leader knows. */
function explainCommit({ raft, status, commits, timeouts }: ExplainFacts): Finding[] {
  const { waitMs, slowLeaderCount } = commits;
  const isTimingOut = waitMs > timeouts.requestTimeoutMs;
  if (!isTimingOut && waitMs <= timeouts.electionTimeoutMs) return [];
  const tried =
    ` Before this leader, ${counted(slowLeaderCount, "leader")} stepped down because ` +
    "of slow commits.";
  const { voters } = raft.configuration;
  const matchOf = (id: string): number =>
    id === raft.id
      ? raft.durableIndex
      : (raft.followers.find((follower) => follower.id === id)?.matchIndex ?? 0);
  const lacking = voters.filter(({ id }) => matchOf(id) <= raft.commitIndex);
  const count = raft.lastIndex - raft.commitIndex;
  const held = voters.length - lacking.length;
  const need = `${String(quorumCount(voters.length))} of ${counted(voters.length, "voter")}`;
  const who = joined(lacking.map(({ name }) => name));
  return [
    {
      code: "commit-stalled",
      severity: isTimingOut ? "error" : "warning",
      member: null,
      detail:
        `Not committed yet: ${countedEntries(count)} after index ${String(status.commitIndex)}. ` +
        `The oldest must be on the disks of ${need}, but is on ${String(held)}. ` +
        `It's missing on ${who}.` +
        (slowLeaderCount > 0 ? tried : ""),
      action:
        "Look at the findings about these voters. Writes continue once a majority has the entry.",
    },
  ];
}

/** How a command names a member. A replacement often has the old member's name. */
function argumentFor({ id, name }: NamedMember, { members }: ClusterStatus): string {
  return members.some((other) => other.name === name && other.id !== id) ? id : name;
}

/** The state of a member, as far as this node can know it. */
function explainMember(facts: ExplainFacts, member: MemberStatus): Finding[] {
  const { status, raft } = facts;
  const { id } = member;
  const named: NamedMember = { id, name: member.name };
  const name = memberLabel(member, status.members);
  const isLeader = raft.role === "leader";
  const findings: Finding[] = [];
  // Without a leader, only voters talk to each other. With a leader, only the leader hears from
  // every member.
  const isJudged = isLeader || (status.leader === null && member.voter);
  if (id !== status.node.id && isJudged && !member.alive) {
    const { lastContactMs } = member;
    const heard =
      lastContactMs === null
        ? "hasn't heard from it yet"
        : `last heard from it ${timeText(lastContactMs)} ago`;
    const kind = member.voter ? "voter" : member.isStandby === true ? "standby" : "learner";
    const who = `${name}, a ${kind} at ${member.rpcAddr}`;
    const silence = `${who}, is silent: ${status.node.name} ${heard}.`;
    const argument = argumentFor(member, status);
    const removal =
      status.leader === null
        ? "Members can only be removed while there is a leader."
        : `If it's permanently lost, remove it: proglog members remove ${argument}.`;
    findings.push({
      code: "member-silent",
      severity: "warning",
      member: named,
      detail: kind === "standby" ? `${silence} ${waitsForStandby(facts)}` : silence,
      action:
        "Start it, or repair the network to it. If it's running, look for peer-refused in the " +
        `log of ${status.node.name}. ${removal}`,
    });
  }
  if (!isLeader || id === status.node.id) return findings;
  const follower = raft.followers.find((candidate) => candidate.id === id);
  const lag = member.lag ?? 0;
  if (member.alive && follower?.hasForgotten === true) {
    findings.push({
      code: "member-forgot",
      severity: "error",
      member: named,
      detail:
        `${name} lacks entries that it had acknowledged: its data directory is an old copy, or ` +
        "its disk lost writes. The leader sends it nothing more. It may also have forgotten a " +
        "vote.",
      action:
        `Stop it, remove it (proglog members remove ${id}), and start it with an empty directory ` +
        "and --join.",
    });
  } else if (member.alive && lag >= behindCountMax) {
    const how =
      follower?.state === "snapshot"
        ? "is fetching a snapshot"
        : "is receiving them from the leader";
    findings.push({
      code: "member-lags",
      severity: "info",
      member: named,
      detail: `${name} is ${countedEntries(lag)} behind and ${how}.`,
      action:
        "Wait. If it doesn't catch up, its disk or its network is too slow for the write rate.",
    });
  }
  if (!member.voter) findings.push(explainLearner(facts, member));
  return findings;
}

/** What needs every member, and so can't finish while a standby is silent. */
function waitsForStandby({ cleaning }: ExplainFacts): string {
  const logs = cleaning?.erasing.map(({ log }) => log) ?? [];
  return (
    'It is never removed automatically. Erasures, appends with w: "all" and a new disk format ' +
    "wait for it." +
    (logs.length === 0 ? "" : ` There are unfinished erasures in ${listed(logs, "log")}.`)
  );
}

function explainLearner(facts: ExplainFacts, learner: MemberStatus): Finding {
  const { votersMax, raft, status } = facts;
  const { id, name, lag } = learner;
  const behind = lag === null ? "" : `is ${countedEntries(lag)} behind, or `;
  const promotion = `proglog members promote ${argumentFor(learner, status)}`;
  const { length } = raft.configuration.voters;
  const silent = status.members.find(({ voter, alive }) => voter && !alive);
  const replaceAdvice =
    silent &&
    `If the silent voter ${memberLabel(silent, status.members)} is permanently lost, remove it, ` +
      `and this learner takes its place: proglog members remove ${argumentFor(silent, status)}.`;
  const sentences: Readonly<Record<PromotionBlock, readonly [detail: string, action: string]>> = {
    standby: [
      "it was demoted by hand, and stays a learner until someone promotes it",
      `Nothing to do: it is a standby. ${promotion} makes it a voter again.`,
    ],
    "enough-voters": [
      `there are ${counted(length, "voter")}, and --voters is ${String(votersMax)}`,
      replaceAdvice ??
        "Nothing to do: it serves reads. To make it a voter, set a higher --voters on all nodes.",
    ],
    "not-caught-up": [
      `it hasn't caught up: it ${behind}doesn't answer`,
      "Wait, or look at the other findings about it.",
    ],
    "odd-number-kept": [
      `${String(length + 1)} voters would survive no more failures than ${String(length)}`,
      replaceAdvice ??
        "Nothing to do: it serves reads. When a second learner has caught up, both become " +
          `voters. To promote this one by hand, run ${promotion}.`,
    ],
    soon: ["it is about to be promoted", "Wait."],
  };
  const [why, action] = sentences[facts.promotionBlock(id)];
  return {
    code: "learner-not-promoted",
    severity: "info",
    member: { id, name },
    action,
    detail: `${memberLabel(learner, status.members)} is a learner and doesn't vote: ${why}.`,
  };
}

/** The voters that are in contact, but store no new entries (`member-forgot`). */
function forgetfulVoters({ status, raft }: ExplainFacts): MemberStatus[] {
  const ids = raft.followers.filter(({ hasForgotten }) => hasForgotten).map(({ id }) => id);
  return status.members.filter(({ id, voter, alive }) => voter && alive && ids.includes(id));
}

/** How many more voters may stop. */
function explainVoters(facts: ExplainFacts): Finding[] {
  const { status } = facts;
  const voters = status.members.filter(({ voter }) => voter);
  if (status.leader === null || status.source !== "leader" || voters.length < 2) return [];
  const findings: Finding[] = [];
  const forgetful = forgetfulVoters(facts).map(({ name }) => name);
  const live = voters.filter(({ alive }) => alive).length - forgetful.length;
  if (live <= quorumCount(voters.length)) {
    const of = counted(voters.length, "voter");
    const state = forgetful.length > 0 ? "store new entries" : "are in contact";
    const remedy =
      forgetful.length > 0
        ? `Replace ${joined(forgetful)} as the finding member-forgot describes, before you stop ` +
          "another voter."
        : "Start the silent voters, replace them, or add members.";
    findings.push({
      code: "no-spare-voter",
      severity: "warning",
      member: null,
      detail:
        `${live} of ${of} ${state}, and all of them are needed: writes ` +
        "stop if one more stops.",
      action:
        live < voters.length
          ? remedy
          : "Add a member, or promote a learner. With three voters, the cluster survives " +
            "the loss of one.",
    });
  }
  if (voters.length % 2 === 0) {
    findings.push({
      code: "even-voters",
      severity: "info",
      member: null,
      detail:
        `${String(voters.length)} voters survive no more failures than ` +
        `${String(voters.length - 1)} would.`,
      action: "Add a member, or remove one.",
    });
  }
  return findings;
}

/** What would happen if a member stopped now, as far as this node knows who is in contact. */
function ifStopped(facts: ExplainFacts, { id, name }: MemberStatus): IfStopped {
  const { status } = facts;
  const member = { id, name };
  const voters = status.members.filter(({ voter }) => voter);
  const needed = quorumCount(voters.length);
  const left = voters.filter((voter) => voter.alive && voter.id !== id).length;
  if (left < needed) {
    const have = `${String(left)} of ${counted(voters.length, "voter")} would be left`;
    const isStopped = voters.filter(({ alive }) => alive).length < needed;
    const what = isStopped ? "Writes would stay refused" : "Writes would stop";
    const detail = `${what}: ${have}, ${String(needed)} ${needed === 1 ? "is" : "are"} needed.`;
    return { member, writes: "stop", detail };
  }
  const forgetful = forgetfulVoters(facts).filter((voter) => voter.id !== id);
  const spare = left - forgetful.length - needed;
  if (spare < 0) {
    // A new leader doesn't know what the voter had confirmed, and counts on it again.
    const who = joined(forgetful.map((voter) => voter.name));
    const detail =
      "Writes would stop until an election. That election would depend on the outdated disk of " +
      `${who}, and could lose acknowledged records. Replace ${who} first, as the finding ` +
      "member-forgot describes.";
    return { member, writes: "stop", detail };
  }
  const needsSnapshot = (voter: MemberStatus): boolean =>
    facts.raft.followers.some((one) => one.id === voter.id && one.state === "snapshot");
  const lacking = voters.filter((voter) => voter.alive && voter.id !== id && needsSnapshot(voter));
  if (spare < lacking.length) {
    const who = joined(lacking.map((voter) => voter.name));
    return {
      member,
      writes: "stop",
      detail: `Writes would stop until a snapshot has reached ${who}.`,
    };
  }
  if (status.leader?.id === id) {
    const detail = "Another voter would take over. Writes would pause for about a second.";
    return { member, writes: "pause", detail };
  }
  const detail = `Writes would continue. After that, ${counted(spare, "more voter")} could stop.`;
  return { member, writes: "go-on", detail };
}
