/** The families of runs. A family says which features a run has, and its seed decides the rest. */
import { SeededRandom } from "../../src/testing/seeded-random.ts";
import { withAdverseConditions, withBlackouts } from "./adverse-conditions.ts";
import { withBucket, withMishap } from "./bucket/plan.ts";
import { withDisasterRecoveries } from "./disaster-recovery/plan.ts";
import { withSmallDisks } from "./disk-space/plan.ts";
import { withLateAnswers } from "./late-answers.ts";
import { withBurst } from "./liveness/burst.ts";
import { withLastingFaults } from "./liveness/lasting-faults.ts";
import { withSlowTenants } from "./liveness/slow-tenants.ts";
import { withAtomic } from "./model/atomic/plan.ts";
import { withCareless } from "./model/careless/plan.ts";
import { withGroup } from "./model/groups/plan.ts";
import { withKafka } from "./model/kafka/plan.ts";
import { withPipelines } from "./model/pipelines.ts";
import { modelPlan } from "./model/plan.ts";
import { withChains } from "./model/queues/chains.ts";
import { withOldDeadJobs } from "./model/queues/old-dead-jobs.ts";
import {
  withControls,
  withCrashes,
  withEvents,
  withJobOptions,
  withLongJobs,
  withQueues,
} from "./model/queues/plan.ts";
import { withRewinds } from "./model/queues/rewinds.ts";
import { withStrictOrder } from "./model/queues/strict.ts";
import { withTenants } from "./model/queues/tenants.ts";
import { withRemoval } from "./model/removal/plan.ts";
import { withSchedules } from "./model/schedules/plan.ts";
import { withTransactions } from "./model/transactions.ts";
import { withTrims } from "./model/trims.ts";
import { basePlan, departureClasses, spoilingClasses } from "./plan.ts";
import type { FaultClass, Plan } from "./plan.ts";
import { withSlowness } from "./slowness.ts";
import { withUpgrade } from "./upgrade/plan.ts";

interface Family {
  /** Added to each seed, so that the same seed has other faults in another family. */
  readonly salt: number;
  /** The default number of steps with faults. */
  readonly steps: number;
  readonly extend: (plan: Plan, random: SeededRandom, nodeCount?: number) => Plan;
}

function ofModel(salt: number, extend: Family["extend"], steps = 7000): Family {
  return { salt, steps, extend: (plan, random, count) => extend(modelPlan(plan, count), random) };
}

/** Some seeds of a family of queues have rewinds, some have chains, and some have old dead jobs. */
function ofQueues(family: Family, rewindRate = 0.3): Family {
  const extend: Family["extend"] = (...given) =>
    withOldDeadJobs(withChains(withRewinds(family.extend(...given), rewindRate)));
  return { ...family, extend };
}

function seldomDamaged(extend: (plan: Plan) => Plan): Family["extend"] {
  return (plan, random) => (random.chance(0.1) ? damagePlan(extend(plan)) : extend(plan));
}

const badQueues = (plan: Plan): Plan => withQueues(withAdverseConditions(plan));
const badKafka = (plan: Plan): Plan => withKafka(withAdverseConditions(plan));
const badSchedules = (plan: Plan): Plan => schedulePlan(badQueues(plan), plan);
const unchanged = (plan: Plan): Plan => plan;

const families = {
  core: { salt: 0, steps: 14_000, extend: unchanged },
  damage: { salt: 1_000_000, steps: 14_000, extend: damagePlan },
  alone: { salt: 27_000_000, steps: 5000, extend: alonePlan },
  late: { salt: 28_000_000, steps: 14_000, extend: withLateAnswers },
  logs: { salt: 2_000_000, steps: 14_000, extend: logPlan },
  slow: ofModel(20_000_000, withSlowness, 10_000),
  model: ofModel(3_000_000, seldomDamaged(unchanged)),
  queues: ofQueues(ofModel(4_000_000, seldomDamaged(withQueues))),
  crashes: ofQueues({ salt: 4_500_000, steps: 7000, extend: crashPlan }),
  jobs: ofQueues(ofModel(4_700_000, jobPlan)),
  tenants: ofQueues(ofModel(26_000_000, tenantPlan, 5000)),
  strict: ofQueues(ofModel(33_000_000, strictPlan, 6000), 0.5),
  events: ofQueues(ofModel(4_800_000, eventPlan)),
  kafka: ofModel(5_000_000, seldomDamaged(withKafka)),
  "bad-day": ofQueues(ofModel(6_000_000, seldomDamaged(badQueues))),
  "bad-kafka": ofModel(7_000_000, seldomDamaged(badKafka)),
  schedules: ofModel(8_000_000, seldomDamaged(badSchedules)),
  takeovers: ofQueues(ofModel(23_000_000, takeoverPlan, 5000)),
  pipelines: ofModel(
    17_000_000,
    (plan, random) => withPipelines(random.chance(0.5) ? withAdverseConditions(plan) : plan),
    5000,
  ),
  careless: { salt: 24_000_000, steps: 1000, extend: carelessPlan },
  transactions: { salt: 25_000_000, steps: 3000, extend: transactionPlan },
  removal: ofModel(9_000_000, removalPlan),
  bucket: ofModel(9_010_000, (plan, random) => withBucket(anyFeatures(plan, random))),
  restore: ofModel(10_000_000, restorePlan, 4000),
  atomic: ofModel(22_000_000, atomicPlan, 6000),
  room: ofModel(11_000_000, (plan) => withSmallDisks(withRemoval(plan)), 6000),
  backup: ofModel(12_000_000, (plan, random) => withMishap(anyFeatures(plan, random)), 2000),
  liveness: { salt: 13_000_000, steps: 2000, extend: withLastingFaults },
  burst: { salt: 29_000_000, steps: 500, extend: withBurst },
  fairness: { salt: 30_000_000, steps: 500, extend: withSlowTenants },
  groups: ofModel(31_000_000, groupPlan, 5000),
  trims: ofModel(34_000_000, trimPlan),
  upgrade: { salt: 32_000_000, steps: 4000, extend: withUpgrade },
} satisfies Record<string, Family>;

export type FamilyName = keyof typeof families;
export const familyNames = Object.keys(families) as readonly FamilyName[];

/** Everything that is needed to repeat a run. */
export interface SeedRun {
  readonly family: FamilyName;
  readonly seed: number;
  /** Number of steps with faults, in each cluster. Healing and the checks take some more. */
  readonly steps: number;
  readonly nodeCount?: number | undefined;
}

/** A run of the family's usual length. */
export function runOf(family: FamilyName, seed: number): SeedRun {
  return { family, seed, steps: families[family].steps };
}

export function planOf({ family, seed, nodeCount }: Omit<SeedRun, "steps">): Plan {
  const { salt, extend }: Family = families[family];
  const random = new SeededRandom(salt + seed, "storm");
  const plan = extend(basePlan(salt + seed, random, nodeCount), random, nodeCount);
  return withSmallPieces(withQuickWrites(plan));
}

/** No simulated frame is as large as a real piece. */
function withSmallPieces(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "pieces");
  if (random.chance(0.5)) return plan;
  const commitLog = { ...plan.limits.commitLog, pieceBytes: random.pick([16, 64, 256]) };
  return { ...plan, limits: { ...plan.limits, commitLog } };
}

/**
 * With the real delay, few faults would meet a write of the commit log. A node that may hold almost
 * no unwritten bytes would also wait that long for each entry.
 */
function withQuickWrites(plan: Plan): Plan {
  if (plan.seed % 8 === 0 && plan.limits.commitLog?.unwrittenBytesMax === undefined) return plan;
  const commitLog = { ...plan.limits.commitLog, writeDelayMs: 10 };
  return { ...plan, limits: { ...plan.limits, commitLog } };
}

function jobPlan(usual: Plan, random: SeededRandom): Plan {
  const plan = withJobOptions(random.chance(0.3) ? badQueues(usual) : withQueues(usual));
  return random.chance(0.3) ? withControls(plan) : plan;
}

/** Events must last through elections, crashed workers, erasures and restores. */
function eventPlan(usual: Plan, random: SeededRandom): Plan {
  const plain = withQueues(usual);
  const plans = [
    ...[jobPlan(usual, random), withLongJobs(plain), withCrashes(withControls(plain))],
    ...[withAtomic(plain), withRemoval(usual, true), withDisasterRecoveries(plain)],
  ];
  return withEvents(random.pick(plans));
}

/** Most of these clusters have one node, as a program with an embedded node has. */
function crashPlan(plan: Plan, random: SeededRandom, nodeCount = random.pick([1, 1, 1, 3])): Plan {
  return withCrashes(withControls(withQueues(modelPlan(plan, nodeCount))));
}

/** A single node is the cheapest, and can lose answers too. */
function carelessPlan(
  plan: Plan,
  random: SeededRandom,
  nodeCount = random.pick([1, 1, 1, 3]),
): Plan {
  return withCareless(modelPlan(plan, nodeCount));
}

function tenantPlan(plan: Plan, random: SeededRandom): Plan {
  const others = [jobPlan, jobPlan, takeoverPlan, eventPlan];
  const controlled = (): Plan => withControls(withJobOptions(withQueues(plan)));
  return withTenants(random.chance(0.3) ? controlled() : random.pick(others)(plan, random));
}

/** Dead jobs must block their keys through elections, erasures, restores and cancellations. */
function strictPlan(usual: Plan, random: SeededRandom): Plan {
  const plain = withQueues(usual);
  const plans = [
    ...[plain, badQueues(usual), withControls(plain), withTenants(withControls(plain))],
    ...[withLongJobs(plain), withRemoval(usual, true), withDisasterRecoveries(plain)],
  ];
  return withStrictOrder(random.pick(plans));
}

function trimPlan(usual: Plan, random: SeededRandom): Plan {
  const plans = [
    () => withRewinds(strictPlan(usual, random), 0.5),
    () => withJobOptions(badQueues(usual)),
    () => anyFeatures(usual, random),
    () => withBucket(anyFeatures(usual, random)),
  ];
  return withTrims(random.pick(plans)());
}

function groupPlan(usual: Plan, random: SeededRandom): Plan {
  const plan = withGroup(random.chance(0.3) ? withAdverseConditions(usual) : usual);
  return random.chance(0.15) ? withDisasterRecoveries(plan) : plan;
}

function transactionPlan(plan: Plan, random: SeededRandom, nodeCount = random.pick([1, 3])): Plan {
  return withTransactions(carelessPlan(plan, random, nodeCount));
}

/** A new leader must learn which jobs still run, and what time it is. */
function takeoverPlan(usual: Plan, random: SeededRandom): Plan {
  return withLongJobs(random.chance(0.5) ? withBlackouts(badQueues(usual)) : withQueues(usual));
}

/** Between them, these seeds have rows in every table. */
function restorePlan(usual: Plan, random: SeededRandom): Plan {
  const model = random.chance(0.2) ? withAdverseConditions(usual) : usual;
  const schedules = schedulePlan(withQueues(model), usual);
  const others = [model, withQueues(model), withKafka(model), withRemoval(model)];
  const plan = random.chance(0.3) ? schedules : random.pick(others);
  return withDisasterRecoveries(random.chance(0.4) ? withBucket(plan) : plan);
}

function atomicPlan(usual: Plan, random: SeededRandom): Plan {
  const model = random.chance(0.5) ? withAdverseConditions(usual) : usual;
  const plan = withAtomic(random.pick([model, model, withQueues(model), withRemoval(model)]));
  return random.pick([plan, plan, plan, plan, withBucket(plan), withDisasterRecoveries(plan)]);
}

function anyFeatures(usual: Plan, random: SeededRandom): Plan {
  if (random.chance(0.55)) return removalPlan(usual, random);
  const model = random.chance(0.25) ? withAdverseConditions(usual) : usual;
  const queues = withQueues(model);
  const plan = random.pick([model, queues, withKafka(model), schedulePlan(queues, usual)]);
  return random.chance(0.15) ? damagePlan(plan) : plan;
}

/** Some of these seeds are bad days, because tombstones expire by the clock. */
function removalPlan(usual: Plan, random: SeededRandom): Plan {
  const plan = withRemoval(random.chance(0.15) ? withAdverseConditions(usual) : usual);
  return random.chance(0.25) ? damagePlan(plan) : plan;
}

/** Limits and schedules are most at risk when the leader changes, so that happens more often. */
function schedulePlan(plan: Plan, usual: Plan): Plan {
  const random = new SeededRandom(plan.seed, "changes of leaders");
  // Some of their promises hold even if clocks run at the wrong speed.
  const { faults: given } = random.chance(0.4) ? usual : plan;
  const more = (["transfers", "kills"] as const).filter(() => random.chance(0.7));
  const faults = new Set([...given, ...more]);
  return withSchedules(withControls({ ...plan, faults, faultMeanMs: random.pick([250, 500]) }));
}

function logPlan(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed, "named logs");
  const logs = {
    keepers: random.integer(1, 3),
    pipeWorkers: random.pick([0, 1, 2, 3]),
    isPipeExclusive: random.chance(0.5),
  };
  const keyed = new SeededRandom(plan.seed, "keys");
  const clerks = keyed.pick([0, 2, 4]);
  const replica = { ...plan.limits.replica, recentKeysMax: keyed.pick([3, 30, 1000]) };
  const limits = { ...plan.limits, replica, claimMs: random.pick([500, 3000]) };
  const whole = { ...plan, logs: { ...logs, clerks }, limits };
  return random.chance(0.3) ? damagePlan(whole) : whole;
}

/** A single node with damaged files, which no other node can depose. */
function alonePlan(plan: Plan): Plan {
  const faults = new Set([...plan.faults].filter((kind) => kind !== "usurpers"));
  return { ...damagePlan({ ...plan, faults }), nodeCount: 1 };
}

/**
 * Leaves out other faults that cost a node its disk. They could take away the last good copy of
 * damaged data.
 */
function damagePlan(plan: Plan): Plan {
  const others = new Set<FaultClass>([
    ...spoilingClasses,
    ...departureClasses,
    "membership",
    "wipes",
  ]);
  return {
    ...plan,
    damagesFiles: true,
    faults: new Set([...plan.faults].filter((kind) => !others.has(kind))),
    flipsBits: false,
    healsQuorumFirst: false,
    options: { ...plan.options, deadServerAfter: 0 },
  };
}
