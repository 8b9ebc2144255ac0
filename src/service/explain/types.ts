/**
 * The types of an explanation of the cluster: findings in sentences for people, each with a code
 * for programs.
 *
 * Codes are part of the contract: a code never changes its meaning.
 */
import type {
  Explanation as ClientExplanation,
  Finding as ClientFinding,
} from "../../common/api/cluster-status.ts";

/** Each code and its meaning. docs/troubleshooting.md says what to do about each. */
export const findingTable = {
  "not-joined": "the node that you asked doesn't belong to a cluster yet",
  "not-a-member": "a node is running but isn't a member of its cluster any more",
  "no-quorum": "too few voters are in contact to elect a leader, so writes are refused",
  "no-leader": "enough voters are in contact, but none of them is the leader",
  "cut-off": "a member answers, but knows no leader or a different one",
  "leader-not-ready": "the leader hasn't committed an entry of its term yet",
  "commit-stalled": "entries are waiting for voters that don't have them",
  "leader-failed": "a node has recently stepped down as the leader, and the finding says why",
  "leader-saturated": "the leader's event loop has been busy almost all the time",
  "leader-outside-zone": "the leader isn't in its --leader-zone, and the finding says why",
  "disk-slow": "a node's disk hangs or can't keep up, or did so in the last two minutes",
  "streams-full": "a member has refused streams in the last minute, because too many were open",
  "limit-near":
    "the cluster uses at least 80 % of a limit, and the finding names the largest users",
  "keys-forgotten": "idempotency keys are forgotten after less than ten minutes",
  "disk-low": "a node's disk is nearly full; if it is the leader, writes are refused",
  "voters-full": "too few voters have free disk space, so writes are refused",
  "options-differ": "a member has a different value for an option that should be the same on all",
  "retention-waits": "the default log isn't trimmed, because a voter's options aren't known",
  "data-damaged": "a node has damaged segments and is repairing them from other members",
  "members-differ": "members have different tables, or ends of logs, after the same entry",
  "scrub-mismatch": "members have different copies of a sealed segment, and each is intact",
  "scrub-overdue": "a node's scrub hasn't completed a pass over its segments in time",
  "clock-behind": "the leader's clock is behind the newest record, so timestamps stand still",
  "clock-ignored": "a node's clock is far from the cluster's time, so it isn't used",
  "certificate-expires": "a node's certificate expires soon, or has expired",
  "access-not-replaced":
    "a server can't use its changed access file, so the old permissions still apply",
  "issuer-failing": "a server can't read the keys of an issuer of tokens",
  "catching-up": "a node has many entries left to apply",
  "member-stuck": "a member can't catch up, because its disk is full or too small for a snapshot",
  "index-building": "a node is still building a key index, so calls by key are slow",
  "task-failing": "a background task of a node keeps failing",
  "member-silent": "a member hasn't been heard from recently",
  "member-forgot": "a member lacks entries that it had acknowledged: its disk is an old copy",
  "member-unfit": "a member couldn't serve as the leader, and the finding says why",
  "member-lags": "a member is far behind the leader's log",
  "member-unreachable": "a member didn't answer the status request",
  "address-taken": "another node, or another cluster, answers at a member's address",
  "former-cluster-running": "the cluster that this one was recovered from has running nodes",
  "address-unresolved": "a member's address can't be looked up",
  "address-doubtful": "a member's address can't be right, or differs from the configuration",
  "learner-not-promoted": "a learner isn't a voter, and the finding says why",
  "no-spare-voter": "writes stop if one more voter stops",
  "even-voters": "the number of voters is even, so one of them adds no safety",
  "process-held": "a process gets no other jobs, because one job must run alone there",
  "queue-crowded": "old jobs start before urgent ones, because they keep a queue's table large",
  "queue-stalled": "a queue can't read new jobs, because too many jobs are delayed or dead",
  "events-lost": "events weren't recorded for some attempts of a queue's jobs",
  "jobs-skipped": "retention has deleted jobs of a queue before they were done",
  "no-workers": "jobs are waiting in a queue that has no worker",
  "jobs-wait": "a job has been due for at least a minute, although its queue has workers",
  "queue-limited": "jobs have waited for at least a minute, and their queue is at its limit",
  "queue-paused": "a queue is paused",
  "queue-on-partition": "a queue gets the jobs of only one of its topic's partitions",
  "jobs-dead": "a queue has jobs that failed permanently",
  "jobs-blocked": "in a queue with strict order, jobs wait behind a dead job of their key",
  "jobs-postponed": "a handler has postponed a job with RetryAfter for at least two hours",
  "jobs-not-counted": "the leader couldn't count the waiting jobs in time",
  "retention-held": "retention keeps expired records, because a queue hasn't finished them",
  "schedule-late": "the run of a schedule is more than a minute late",
  "compaction-with-retention": "a compacted log has the node's retention, which deletes live keys",
  "compaction-behind": "a log's compaction has been due for a quarter of an hour, or fails",
  "erasure-stuck": "an erasure hasn't made progress for an hour, and the finding says why",
  "erasures-gathered": "erasures wait for up to a minute, so that one rewrite serves many",
  "erasures-refused": "a log accepts no more erasures, because too many are unfinished",
  "bucket-failing": "a node's requests fail, because the bucket is down, full or refuses them",
  "bucket-unused": "a node has --bucket, but the cluster doesn't use a bucket yet",
  "bucket-differs": "a node's bucket differs from the cluster's, or it has none",
  "bucket-forked": "the bucket has entries that the cluster lacks, so the cluster doesn't use it",
  "bucket-objects-missing": "the bucket lacks objects with offloaded records",
  "bucket-foreign-objects": "the bucket has objects that a copy of the cluster may have written",
  "bucket-keeps-versions": "the bucket keeps old versions of objects, which erasures can't reach",
  "bucket-other-clusters": "other clusters in the bucket may still have erased values",
  "backup-damaged": "the backup lacks an intact object, and has no new base yet",
  "backup-has-gap": "some earlier times can't be restored",
  "backup-keep-differs": "the voters have different values of --backup-keep-ms",
  "backup-keep-lowered": "a lower --backup-keep-ms doesn't apply yet",
  "backup-expiry-held": "the older backup stays, because the clock may have jumped",
  "bucket-copying": "the leader is still copying the objects of the cluster that was recovered",
  "bucket-work-failed": "the leader can't upload or delete, although the bucket works",
  "backup-behind": "the backup lags by more than its interval and ten seconds",
  "local-limit-ignored": "a log's local limit has no effect: it's compacted, or there is no bucket",
  "unread-deleted": "retention has deleted records that a cursor or a group hadn't reached",
  "consumer-stuck": "a consumer of a shared cursor holds keys, but has stopped committing",
  "reader-behind": "a cursor or a group is far behind the end of its logs",
} as const;

export type FindingCode = keyof typeof findingTable;

export type { NamedMember } from "../../common/api/cluster-status.ts";

/** The client's type for a finding, narrowed to the codes of this release. */
export interface Finding extends ClientFinding {
  readonly code: FindingCode;
}

/** The body of GET /cluster/explain. */
export interface Explanation extends ClientExplanation {
  readonly findings: readonly Finding[];
}

export type FindingSeverity = Finding["severity"];
/** A vote or a pre-vote that a voter didn't grant. */
export type VoteRefusal = Explanation["refusals"][number];
/** What would happen if a member stopped now. */
export type IfStopped = Explanation["ifStopped"][number];
/** A member that was asked for this explanation. */
export type AskedMember = Explanation["asked"][number];

const ranks: Readonly<Record<FindingSeverity, number>> = { error: 0, warning: 1, info: 2 };

/** Sorts the most serious first, and otherwise keeps the given order. */
export function bySeverity(findings: readonly Finding[]): Finding[] {
  return [...findings].sort((a, b) => ranks[a.severity] - ranks[b.severity]);
}

/** `1 voter`, `2 voters`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${String(count)} ${count === 1 ? one : many}`;
}

export function countedEntries(count: number): string {
  return counted(count, "entry", "entries");
}

/** `a`, `a and b`, `a, b and c`. */
export function joined(names: readonly string[]): string {
  if (names.length < 2) return names.join("");
  return `${names.slice(0, -1).join(", ")} and ${names.at(-1) ?? ""}`;
}

/** A duration for people. */
export function timeText(ms: number): string {
  if (ms < 1000) return `${String(Math.round(ms))} ms`;
  if (ms < 120_000) return `${String(Math.round(ms / 1000))} s`;
  if (ms < 48 * 3_600_000) return `${Math.round(ms / 60_000)} min`;
  return `${Math.round(ms / 86_400_000)} days`;
}
