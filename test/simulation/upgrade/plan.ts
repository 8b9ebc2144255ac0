/** The part of a seed's plan that covers an upgrade from an old disk format. */
import { formatFor, formatVersionMin } from "../../../src/common/formats.ts";
import type { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { FaultClass, Plan } from "../plan.ts";

/** How far a node is with the raise. raise.ts tells these stages apart. */
export const stages = [
  "before the proposal",
  "before the sync",
  "before the commit",
  "before it is applied",
  "before the checkpoint",
  "during the checkpoint",
] as const;
export type Stage = (typeof stages)[number];

/** The name under which a run counts its faults at a stage. */
export function strikesAt(stage: Stage): string {
  return `strikes at a raise ${stage}`;
}

/** A fault that happens once, when a node with this role is seen at this stage. */
export interface Strike {
  readonly stage: Stage;
  readonly role: "leader" | "follower";
  readonly kind: (typeof nodeStrikes)[number] | (typeof leaderStrikes)[number];
}

const nodeStrikes = ["crash", "blackout", "full disk", "all disks full"] as const;
const leaderStrikes = ["transfer", "cut", "all links cut", "full minority"] as const;

export interface UpgradePlan {
  /** The format that the cluster has before the upgrade. */
  readonly format: number;
  readonly isRolling: boolean;
  /** Share of the nodes that stop cleanly for the upgrade. The others crash. */
  readonly stopRate: number;
  /** If given, a follower is down from long before the upgrade until then. */
  readonly laggardReturns: "with the upgrade" | "after the raise" | undefined;
  /** If true, the other faults end, and all disks have only their reserve until the raise. */
  readonly staysFull: boolean;
  readonly strikes: readonly Strike[];
}

const kibibyte = 1024;
const faultsOfOneNode: readonly FaultClass[] = ["kills", "power-cuts", "failed-syncs", "stops"];

export function withUpgrade(given: Plan, random: SeededRandom, nodeCount?: number): Plan {
  const plan = withNodes(given, nodeCount ?? random.pick([1, 3, 3, 3, 3, 3, 3, 4, 5, 5]));
  const upgrade = planUpgrade(random, plan.nodeCount);
  const hasLogs = upgrade.format === formatFor.logs || random.chance(0.5);
  return {
    ...plan,
    upgrade,
    // With fewer classes, most clusters are whole when the upgrade starts.
    faults: new Set([...plan.faults].filter(() => random.chance(0.6))),
    clients: { ...plan.clients, idempotentRate: random.pick([0.5, 1]), singleRate: 0.4 },
    logs: {
      keepers: hasLogs ? 1 : 0,
      pipeWorkers: hasLogs ? random.pick([0, 0, 2]) : 0,
      isPipeExclusive: random.chance(0.5),
      clerks: hasLogs ? random.pick([0, 2]) : 0,
    },
    options: {
      ...plan.options,
      // A trim would start format 2.
      ...(upgrade.format < formatFor.logs && { retentionBytes: 0, retentionMs: 0 }),
      ...(upgrade.staysFull && { diskFreeBytesMin: 512 * kibibyte }),
      ...(upgrade.laggardReturns && {
        raftLogFileBytes: 8 * kibibyte,
        raftLogKeepBytes: 0,
        checkpointBytes: kibibyte * random.pick([1, 4]),
      }),
    },
  };
}

function withNodes(plan: Plan, nodeCount: number): Plan {
  if (nodeCount > 1) return { ...plan, nodeCount };
  const faults = new Set(faultsOfOneNode.filter((kind) => plan.faults.has(kind)));
  return { ...plan, nodeCount, faults, flipsBits: false };
}

function planUpgrade(random: SeededRandom, nodeCount: number): UpgradePlan {
  const staysFull = random.chance(0.15);
  const anyStrike = (): Strike => {
    const role = nodeCount === 1 ? "leader" : random.pick(["leader", "follower"] as const);
    const kinds = [...nodeStrikes, ...(role === "leader" ? leaderStrikes : [])];
    const kind = staysFull || random.chance(0.45) ? "crash" : random.pick(kinds);
    return { stage: random.pick(stages), role, kind };
  };
  return {
    format: random.chance(0.4) ? formatVersionMin : random.integer(1, formatVersionMin - 1),
    isRolling: random.chance(0.5),
    stopRate: random.pick([0, 0, 0.5, 1]),
    laggardReturns:
      nodeCount > 1 && !staysFull && random.chance(0.4)
        ? random.pick(["with the upgrade", "after the raise"] as const)
        : undefined,
    staysFull,
    strikes: Array.from({ length: random.integer(1, 5) }, anyStrike),
  };
}
