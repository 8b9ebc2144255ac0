/**
 * The part of a seed's plan that covers careless programs: their mix of calls, and small limits.
 * The clients are under test here, so the cluster is small, and has only faults that a client can
 * notice.
 */
import type { ProducerLimits } from "../../../../src/client/grpc/options.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { FaultClass, Plan } from "../../plan.ts";

export const recordBytesMax = 1024;

/** The traits of calls, each with the shares of such calls that a seed chooses from. */
const traitRates = {
  idempotencyKey: [0, 0.1, 0.5, 0.9],
  expectedOffset: [0, 0, 0.05, 0.2],
  ifUnchanged: [0, 0, 0.1, 0.5],
  atomic: [0, 0, 0.1, 0.5],
  w: [0, 0, 0.1, 0.5],
  producer: [0, 0, 0.3, 0.9],
  stream: [0, 0, 0.2],
  queue: [0, 0, 0, 0.2],
  large: [0, 0.05, 0.2],
  oversized: [0, 0.03, 0.1],
  invalid: [0, 0.02, 0.1],
  aborted: [0, 0.05, 0.3],
  timeoutMs: [0, 0.05, 0.3],
};

export type Trait = keyof typeof traitRates;

export interface CarelessPlan {
  /** True if there are no faults, so that a call can fail only for a reason of its own. */
  readonly isCalm: boolean;
  /** Whether streams of appends pass busy gateways (gateways.ts). */
  readonly hasGateways: boolean;
  readonly rates: Readonly<Record<Trait, number>>;
  /** Whether the programs open their logs with the option `create`. */
  readonly creates: boolean;
  readonly grpc: ProducerLimits;
  readonly http: { readonly deliveryTimeoutMs: number; readonly appendsWaitingMax: number };
}

/** Turns a plan of the model into one that has only careless programs. */
export function withCareless(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "careless");
  const careless = planCalls(random);
  const producers = {
    named: 100,
    clients: random.pick([6, 1000, 1000]),
    keys: random.pick([4, 20, 10_000]),
  };
  const limits = { producers };
  // The seeds in seeds.test.ts need this draw to keep their plans.
  random.next();
  const mebibyte = 1024 * 1024;
  const calm: Plan = {
    ...plan,
    faults: new Set(),
    flipsBits: false,
    healsQuorumFirst: false,
    link: { ...plan.link, lossRate: 0, duplicateRate: 0, longDelayRate: 0 },
    limits,
    options: {
      ...plan.options,
      maxRecordBytes: recordBytesMax,
      segmentBytes: mebibyte,
      checkpointBytes: mebibyte,
      pendingBytesMax: mebibyte,
      raftLogFileBytes: mebibyte / 8,
      scrubBytesPerSecond: 0,
      deadServerAfter: 0,
      logsMax: 1000,
    },
    model: {
      ...plan.model,
      careless,
      limits,
      programs: random.pick([["p1"], ["p1"], ["p1", "p2"]]),
      sleepers: [],
      httpRate: random.pick([0, 0, 0.5, 1]),
      waveMs: random.pick([40, 150]),
      waveActionsMax: 2,
      logNames: random.pick([["a"], ["a", "b"], ["a", "default"]]),
    },
  };
  if (!careless.isCalm) return withFaults(calm, random);
  // A refused read waits a second before it tries again, which can be longer than its timeout.
  return { ...calm, options: { ...calm.options, streamsMax: 100 } };
}

function planCalls(random: SeededRandom): CarelessPlan {
  const isCalm = random.chance(0.4);
  const deliveryTimeoutMs = isCalm ? 30_000 : random.pick([600, 3000]);
  const rates = Object.entries(traitRates).map(([trait, some]) => [trait, random.pick(some)]);
  return {
    isCalm,
    hasGateways: !isCalm && random.chance(0.5),
    rates: Object.fromEntries(rates) as CarelessPlan["rates"],
    creates: random.chance(0.5),
    grpc: {
      deliveryTimeoutMs,
      lingerMs: random.pick([0, 0, 0, 5]),
      batchBytesMax: random.pick([100, 2000, 262_144, 262_144]),
      batchRecordsMax: random.pick([2, 7, 4096, 4096]),
      appendsInFlightMax: random.pick([1, 2, 5, 5]),
      bufferedBytesMax: random.pick([4096, 2 ** 25, 2 ** 25]),
      whenFull: random.pick(["wait", "wait", "wait", "reject"] as const),
    },
    http: { deliveryTimeoutMs, appendsWaitingMax: random.pick([16, 10_000, 10_000, 10_000]) },
  };
}

function withFaults(plan: Plan, random: SeededRandom): Plan {
  const kinds: FaultClass[] = ["kills", "pauses", "stalls"];
  if (plan.nodeCount > 1) kinds.push("transfers", "partitions", "stale-leaders");
  const lateRates = { settings: 0, others: random.pick([0, 0, 0.03]) };
  return {
    ...plan,
    faults: new Set(kinds.filter(() => random.chance(0.4))),
    link: { ...plan.link, lossRate: random.pick([0, 0, 0.03]) },
    options: { ...plan.options, pendingBytesMax: random.pick([4096, 65_536]) },
    badDay: { jumpMeanMs: Infinity, hasWrongClocks: false, idleMs: 0, busyRate: 0, lateRates },
  };
}
