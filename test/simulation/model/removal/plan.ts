/** The part of a seed's plan that covers compaction and erasure. */
import type { LogSettings } from "../../../../src/common/api/log-description.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";
import { withJobOptions, withQueues } from "../queues/plan.ts";

export interface RemovalPlan {
  /** Share of the changes of a log that turn compaction on. Most others turn it off. */
  readonly compactRate: number;
  /** Each change also sets one of these. */
  readonly delays: readonly LogSettings[];
  /** Share of the program's own records that delete their key. */
  readonly tombstoneRate: number;
  /** Share of the rewrites and wipes during which a node crashes or the leader is deposed. */
  readonly strikeRate: number;
  readonly hasBackups: boolean;
}

/** Adds compaction and erasure to a plan of the model. Some of these plans have queues too. */
export function withRemoval(given: Plan, needsQueues = false): Plan {
  const random = new SeededRandom(given.seed, "removal");
  const hasQueues = random.chance(0.25) || needsQueues;
  const plain = hasQueues ? withQueues(given) : given;
  // These jobs have results, which an erasure covers.
  const hasResults = new SeededRandom(given.seed, "erased results").chance(0.3);
  const plan = hasQueues && hasResults ? withJobOptions(plain) : plain;
  if (plan.model === undefined) return plan;
  const anyDelays = (): LogSettings => ({
    compactAfterMs: random.pick([0, 0, 0, 300]),
    tombstoneMs: random.pick([1, 50, 200, 600]),
  });
  const removal: RemovalPlan = {
    compactRate: random.pick(hasQueues ? [0, 0, 0.5] : [0, 0.7, 0.9, 1, 1, 1]),
    delays: [anyDelays(), anyDelays()],
    tombstoneRate: random.pick([0.1, 0.3]),
    strikeRate: random.pick([0, 0.1, 0.3]),
    hasBackups: new SeededRandom(given.seed, "backups").chance(0.5),
  };
  // The seeds in seeds.test.ts need this draw to keep their plans.
  random.next();
  // Passes and wipes take time, so programs do less at once.
  const waves = { waveMs: random.pick([100, 200]), waveActionsMax: random.pick([3, 5]) };
  const retentionRate = random.pick([0, 0, 0.3]);
  return {
    ...plan,
    model: { ...plan.model, ...waves, retentionRate, removal },
    healsQuorumFirst: random.chance(0.25),
    options: {
      ...plan.options,
      // Passes and wipes save checkpoints too.
      checkpointBytes: random.pick([2048, 16_384, 16_384]),
      // Below the range of the option, so that a few keys fill the memory.
      compactionMemoryBytes: random.pick([1, 500, 1 << 20]),
      compactionBytesPerSecond: random.pick([16_384, 1 << 25, 1 << 25]),
    },
  };
}

/** Returns the settings for a change of a log. */
export function anyRemoval(random: SeededRandom, plan: RemovalPlan): LogSettings {
  const delays = random.pick(plan.delays);
  if (random.chance(plan.compactRate)) return { ...delays, compact: true };
  return random.chance(0.8) ? { ...delays, compact: false } : delays;
}
