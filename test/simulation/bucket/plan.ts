/** What a seed decides for the bucket: its faults, and limits that a short run reaches. */
import type { LogSettings } from "../../../src/common/api/log-description.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { Plan } from "../plan.ts";

export interface BucketPlan {
  readonly latencyMsMax: number;
  readonly pageKeysMax: number;
  /** Share of the requests that go wrong. */
  readonly faultRate: number;
  /** Mean time between two outages, for one node or for all. Infinity turns them off. */
  readonly outageMeanMs: number;
  /** Share of the segments whose first object is damaged or lost before it is read back. */
  readonly spoilRate: number;
  /** Share of the uploads during which a node crashes or the leader is deposed. */
  readonly strikeRate: number;
  /** Each change of a log also sets one of these. */
  readonly locals: readonly LogSettings[];
  /** Whether a restored cluster runs beside the original, after the faults. */
  readonly hasTwin: boolean;
  /** Whether the run ends with a recovery from one node. */
  readonly hasRecovery: boolean;
  /** Whether the first read of each rewritten segment is slow, even after the other faults. */
  readonly slowsRewrites: boolean;
  /** What happens to the bucket at the end of the run. */
  readonly mishap?: Mishap;
}

/** See object-loss.ts and copy.ts. */
export type Mishap = "decay" | "copy";

export const bucketAddress = "s3://simulated/proglog";

/** Adds a bucket to a plan of the model. */
export function withBucket(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "bucket");
  const locals = [{ localBytes: 1 }, { localBytes: 1 }, { localBytes: 600 }, { localMs: 300 }];
  const bucket: BucketPlan = {
    latencyMsMax: random.pick([1, 5, 20]),
    pageKeysMax: random.pick([5, 30, 1000]),
    faultRate: random.pick([0, 0.03, 0.1, 0.25]),
    outageMeanMs: random.pick([Infinity, 1000, 3000]),
    spoilRate: random.pick([0, 0, 0, 0.2]),
    strikeRate: random.pick([0, 0.01, 0.05]),
    locals: [random.pick(locals), random.pick([...locals, { localBytes: 0, localMs: 0 }])],
    hasTwin: random.chance(0.3),
    hasRecovery: random.chance(0.3),
    slowsRewrites: new SeededRandom(plan.seed, "slow rewrites").chance(0.3),
  };
  const limits = {
    lookMs: random.pick([50, 200]),
    journalBytes: random.pick([500, 1 << 20]),
    markBytes: random.pick([2000, 1 << 20]),
    markCount: random.pick([3, 1000]),
    heldBytesMax: random.pick([4096, 1 << 30, 1 << 30]),
    baseMs: random.pick([700, 1500]),
    baseBytes: random.pick([10_000, 1 << 30]),
    partBytes: random.pick([2048, 1 << 20]),
    sealBytes: random.pick([200, 1 << 20]),
    retiredMs: random.pick([50, 1000]),
    sweepMs: random.pick([1000, 3000]),
    requestMs: random.pick([300, 1500]),
    retryMsMax: random.pick([100, 500]),
    markerMs: 500,
  };
  const options = {
    bucket: bucketAddress,
    backupIntervalMs: random.pick([50, 300]),
    backupKeepMs: random.pick([0, 700, 700, 1500, 1500, 1500, 3000, 3000]),
    segmentBytes: random.pick([128, 256, 256, 1024]),
  };
  // A restore replays entries with the released limits for producers, which no option changes.
  const { producers: _ofModel, ...modelLimits } = plan.model.limits;
  const { producers: _ofNodes, ...nodeLimits } = plan.limits;
  const { removal } = plan.model;
  // A compacted log is never evicted.
  const rarely = removal && { ...removal, compactRate: random.pick([0, 0, 0.5, 1]) };
  return {
    ...plan,
    bucket,
    model: { ...plan.model, limits: modelLimits, ...(rarely && { removal: rarely }) },
    options: { ...plan.options, ...options },
    limits: { ...nodeLimits, bucket: limits },
  };
}

/** Adds a bucket that decays in the end, or that a copy of the cluster uses too. */
export function withMishap(given: Plan): Plan {
  const { bucket, options, limits, ...plan } = withBucket(given);
  if (bucket === undefined) return given;
  const random = new SeededRandom(plan.seed, "mishap");
  const mishap = options.backupKeepMs === 0 || random.chance(0.3) ? "copy" : "decay";
  const reading = {
    readBackPauseMs: random.pick([1, 20]),
    checkBytes: random.pick([1500, 1 << 20]),
  };
  // With rare bases, damage isn't made harmless before anybody could find it.
  const bases = random.chance(0.7) && { baseMs: 60_000, baseBytes: 1 << 30 };
  // An erasure isn't done until the backup has expired.
  const isLong = options.backupKeepMs > 0 && plan.model?.removal === undefined;
  return {
    ...plan,
    healsQuorumFirst: false,
    bucket: { ...bucket, mishap, hasTwin: false, hasRecovery: false },
    options: { ...options, logsMax: 1000, ...(isLong && { backupKeepMs: 60_000 }) },
    limits: { ...limits, bucket: { ...limits.bucket, ...reading, ...bases } },
  };
}
