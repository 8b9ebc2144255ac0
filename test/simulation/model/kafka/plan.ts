/** The part of a seed's plan that covers Kafka's topics, producers and groups. */
import type { GroupLimits } from "../../../../src/kafka/groups/coordinator.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";

export interface KafkaPlan {
  readonly topics: readonly [string, ...string[]];
  readonly groups: readonly string[];
  /** What a member picks its instance id from. Null makes it a dynamic member. */
  readonly instanceIds: readonly (string | null)[];
  readonly sessionMs: number;
  /** The pause of a member between two rounds of reading. */
  readonly pollMs: number;
  readonly limits: Partial<GroupLimits> & Pick<GroupLimits, "unusedMs">;
}

/** Adds Kafka to a plan of the model. The other features then keep to the default log. */
export function withKafka(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "kafka");
  const tiny = random.pick([{ membersMax: 2 }, { groupsMax: 1 }, { bytesMax: 4000 }]);
  const kafka: KafkaPlan = {
    topics: random.chance(0.7) ? ["t"] : ["t", "u"],
    groups: random.pick([["g"], ["g"], ["g", "h é"]]),
    instanceIds: random.pick([[null], [null, null, "a", "b"], ["a", "b", "c", "d"]]),
    sessionMs: random.pick([300, 800, 2000]),
    pollMs: random.pick([30, 80]),
    limits: {
      gatherMs: random.pick([0, 50]),
      entryBytes: random.pick([1, 1e6, 1e6]),
      ...random.pick([{ unusedMs: 1e9 }, { unusedMs: 600, lookMs: 200 }]),
      ...(random.chance(0.3) ? { ...tiny, offeredMax: random.pick([1, 100]) } : {}),
    },
  };
  const limits = {
    ...plan.model.limits,
    producers: { named: 100, clients: random.pick([3, 1000, 1000, 1000]), keys: 100 },
    cursorsMax: random.pick([2, 1000, 1000, 1000]),
  };
  const waves = { waveMs: random.pick([100, 200]), waveActionsMax: 2 };
  return {
    ...plan,
    model: { ...plan.model, ...waves, logNames: ["default"], limits, kafka },
    options: { ...plan.options, logsMax: random.pick([3, 1000, 1000]) },
    limits: { ...plan.limits, ...limits },
  };
}
