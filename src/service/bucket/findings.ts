/**
 * The findings about the bucket. Each node reports its own requests and its own address. Only the
 * leader knows how far the backup has come, and which objects are missing.
 *
 * Invariant: without a bucket, the only findings are about local limits and offloaded records.
 * Tested in `test/unit/service/explain-bucket.test.ts`: "without a bucket, nothing mentions one
 * until a log gets a local limit".
 */
import { lossAdvice } from "../../common/api/damage.ts";
import type { BucketStatus } from "../../common/api/cluster-status.ts";
import type { BucketFault } from "../../storage/bucket/bucket.ts";
import type { BucketFacts } from "./facts.ts";
import { copyAdvice, explainChecks } from "./backup-findings.ts";
import { listed, warning } from "../explain/reader-findings.ts";
import { counted, timeText } from "../explain/types.ts";
import type { Finding, NamedMember } from "../explain/types.ts";

/** A log, or a topic, with `localBytes` or `localMs`. */
export interface LimitedLog {
  readonly log: string;
  readonly isCompacted: boolean;
}

/** What a node knows about the bucket. */
export interface BucketView {
  readonly facts: BucketFacts;
  readonly limited: readonly LimitedLog[];
}

interface Self extends BucketFacts {
  readonly member: NamedMember;
  readonly isLeader: boolean;
}

/** The time that an upload may take after the interval, even under load. */
const lagMarginMs = 10_000;
/** A store that is busy or restarts is back within this time. */
const transientMsMax = 60_000;

/** Says what keeps a node from using the bucket, and what the backup lacks. */
export function explainBucket(
  { facts, limited }: BucketView,
  member: NamedMember,
  isLeader: boolean,
): Finding[] {
  const self = { ...facts, member, isLeader };
  return [
    ...explainFailure(self),
    ...explainAddress(self),
    ...explainMissingBucket(self),
    ...explainObjects(facts),
    ...(facts.checks === undefined ? [] : explainChecks(facts.checks)),
    ...explainVersions(self),
    ...explainWork(facts),
    ...explainLimits(facts, limited),
  ];
}

/** A lifecycle rule may take care of them, which no answer shows. So this isn't a warning. */
function explainVersions({ keepsVersions, isLeader }: Self): Finding[] {
  if (keepsVersions !== true || !isLeader) return [];
  const detail =
    "The bucket has versioning, so old versions of deleted objects remain. They still contain " +
    "erased records, even when the erasure is done.";
  const action =
    "Give the bucket a lifecycle rule that expires noncurrent versions and delete markers, and " +
    "allow that much longer for each erasure.";
  return [{ code: "bucket-keeps-versions", severity: "info", member: null, detail, action }];
}

/** The field `bucket` of an explanation. Undefined until the cluster has a bucket. */
export function bucketStatusOf(facts: BucketFacts): BucketStatus | undefined {
  const { clusterAddress: address, backupLagMs, pendingBytes = null } = facts;
  if (address === undefined) return undefined;
  const lagMs = backupLagMs === undefined ? null : Math.round(backupLagMs);
  const { wholeMs } = facts.checks ?? {};
  const verified = wholeMs !== undefined && { verifiedAt: new Date(wholeMs).toISOString() };
  return { address, backupLagMs: lagMs, pendingBytes, ...verified };
}

const faultTexts: Readonly<Record<BucketFault, readonly [what: string, action: string]>> = {
  unavailable: [
    "is down or too slow",
    "Check the bucket's server, --bucket-endpoint and the network.",
  ],
  refused: [
    "refuses requests",
    "Check the address, the region, the credentials and the node's clock. The credentials need " +
      "permission to read, write, list and delete.",
  ],
  full: [
    "is full",
    "Raise its quota. Or lower --backup-keep-ms on all nodes, and run proglog bucket expire. The " +
      "newest base backup still holds deleted records. Only --backup-keep-ms 0 frees that space, " +
      "but it deletes the whole backup, so run proglog backup FILE first.",
  ],
  "not-found": ["lacks an object", "Run proglog bucket check, and find out what deletes objects."],
};

function explainFailure({ failure, address = "", member, isLeader }: Self): Finding[] {
  if (failure === undefined) return [];
  const { fault, message, forMs } = failure;
  const [what, action] = faultTexts[fault];
  const isLasting = fault !== "unavailable" || forMs >= transientMsMax;
  const effect = isLeader
    ? "Appends continue, but the backup and offloading are paused, so the disks may fill up."
    : "The node may be unable to read offloaded records.";
  return [
    {
      code: "bucket-failing",
      severity: isLeader && isLasting ? "error" : "warning",
      member,
      detail:
        `The bucket ${address} ${what}: requests from ${member.name} have failed for ` +
        `${timeText(forMs)}. ${effect} The last error: ${message}`,
      action: `${action} The node keeps trying, and catches up by itself.`,
    },
  ];
}

function explainAddress({ address, clusterAddress, failure, member, isLeader }: Self): Finding[] {
  if (address === clusterAddress) return [];
  if (clusterAddress === undefined) {
    if (failure !== undefined) return [];
    return [
      {
        code: "bucket-unused",
        severity: "warning",
        member,
        detail:
          `${member.name} has --bucket, but the cluster doesn't use a bucket yet. ` +
          "Nothing is backed up.",
        action: "If this persists, give every node the same --bucket.",
      },
    ];
  }
  const own = address === undefined ? "no --bucket" : `--bucket ${address}`;
  const effect = isLeader
    ? "It is the leader, so nothing is backed up or offloaded."
    : "It can't read offloaded records, and backups would stop if it became the leader.";
  return [
    {
      code: "bucket-differs",
      severity: isLeader ? "error" : "warning",
      member,
      detail: `${member.name} has ${own}, but the cluster uses ${clusterAddress}. ${effect}`,
      action:
        `Restart it with --bucket ${clusterAddress}. To move the cluster to another bucket, ` +
        "restore it from a backup.",
    },
  ];
}

/** After a restore or a recovery, the cluster has no bucket address until a leader records one. */
function explainMissingBucket({ address, clusterAddress, hasEvicted, member }: Self): Finding[] {
  if ((address ?? clusterAddress) !== undefined || hasEvicted !== true) return [];
  return [
    {
      code: "bucket-differs",
      severity: "error",
      member,
      detail: `${member.name} has no --bucket, so the offloaded records can't be read.`,
      action: "Restart it with the --bucket that has them, or restore again with --local.",
    },
  ];
}

function explainObjects({ isForked, missingCount, isCopying, checks }: BucketFacts): Finding[] {
  const findings: Finding[] = [];
  if (isForked) {
    findings.push({
      code: "bucket-forked",
      severity: "error",
      member: null,
      detail:
        "The bucket has entries that this cluster lacks: its data directories are old copies, or " +
        "a copy of the cluster has run. Nothing is backed up, offloaded or deleted.",
      action: `${copyAdvice} To get the newer entries, restore from the bucket instead.`,
    });
  }
  if (missingCount > 0) {
    findings.push({
      code: "bucket-objects-missing",
      severity: "error",
      member: null,
      detail:
        `The bucket lacks an intact copy of ${counted(missingCount, "offloaded segment")}. ` +
        `Those records can't be read: ${listed(checks?.lost ?? [], "object")}.` +
        (checks?.hasLastCopy === true
          ? " The backup may still have them, so it doesn't expire, and erasures are blocked."
          : ""),
      action:
        "Put the objects back, such as from a versioned bucket. The leader checks again within " +
        "an hour. Turn off any lifecycle rule that expires objects, and check --bucket-endpoint " +
        "on every node. If a member has kept the files, the leader uploads them again. " +
        lossAdvice,
    });
  }
  if (isCopying) {
    findings.push({
      code: "bucket-copying",
      severity: "info",
      member: null,
      detail: "After the recovery, the leader is still copying the objects of the old cluster.",
      action: "Wait. Until it's done, don't run proglog bucket forget, or start the old cluster.",
    });
  }
  return findings;
}

function explainWork({ error, failure, backupLagMs = 0, intervalMs }: BucketFacts): Finding[] {
  const isBehind = backupLagMs > intervalMs + lagMarginMs;
  return [
    ...warning("bucket-work-failed", error === undefined ? [] : [error], (message) => [
      `The leader's last round of uploads and deletions has failed: ${message}`,
      "The leader keeps trying. Look for damaged data or a full disk in the other findings.",
    ]),
    ...warning("backup-behind", isBehind ? [backupLagMs] : [], (lagMs) => [
      `The backup is ${timeText(lagMs)} behind. A restore wouldn't bring back newer changes.`,
      (failure ?? error) === undefined
        ? "The bucket is slower than the writes, or the first base backup is being taken. If the " +
          "backup doesn't catch up, check the leader's network, and raise " +
          "--bucket-bytes-per-second."
        : "See the other findings about the bucket.",
    ]),
  ];
}

function explainLimits(facts: BucketFacts, limited: readonly LimitedLog[]): Finding[] {
  const hasBucket =
    (facts.address ?? facts.clusterAddress) !== undefined || facts.hasEvicted === true;
  const names = limited.filter((one) => !hasBucket || one.isCompacted).map(({ log }) => log);
  const [why, remedy] = hasBucket
    ? ["compacted logs are never offloaded", "Set compact: false"]
    : ["there is no bucket", "Start the nodes with --bucket"];
  const place =
    facts.hasEvicted === true
      ? "New records stay on the disks, but any that were offloaded before are only in the bucket."
      : "All records stay on the disks.";
  return warning("local-limit-ignored", names, (log) => [
    `The local limit of ${listed(names, "log")} has no effect, because ${why}. ${place}`,
    `${remedy}, or remove the limit: proglog logs set ${log} --local-bytes 0 --local-ms 0`,
  ]);
}
