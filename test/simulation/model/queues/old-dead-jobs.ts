/**
 * Clusters that have many dead jobs before the programs start: more pages of them than the table may
 * have, and some in the programs' own queues. grants.ts checks that priorities still count.
 */
import { delayHeaders } from "../../../../src/common/api/queues/queues.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import type { Plan } from "../../plan.ts";
import type { Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { Program } from "../program.ts";
import type { QueuePlan } from "./plan.ts";
import type { Runs } from "./runs.ts";

/** No program uses this log. Each of its queues has a page. */
const oldLog = "old-jobs";
/** With strict order, the last key starts with several dead jobs that block it. */
const oldKeys = [undefined, "old", "older", "a1"];
const pagesMax = 8;
const oldQueues = Array.from({ length: pagesMax + 1 }, (_, nth) => `old-${nth}`);

/** Adds old dead jobs to some of the seeds with queues. */
export function withOldDeadJobs(plan: Plan): Plan {
  const { model, limits, options } = plan;
  const random = new SeededRandom(plan.seed, "old dead jobs");
  if (model?.queues === undefined || limits.queues === undefined || !random.chance(0.15))
    return plan;
  const settings = { ...model.queues.settings, deadMs: 0 };
  const queues = { ...model.queues, settings, oldDeadCount: random.pick([10, 30]) };
  return {
    ...plan,
    model: { ...model, queues },
    options: { ...options, logsMax: options.logsMax + 1 },
    limits: { ...limits, queues: { ...limits.queues, pagesMax, parkedMax: 1000 } },
  };
}

/** A job with an unreadable delay dies as soon as its queue reads it. */
export async function addUnreadable(
  { writes }: Scene,
  runs: Runs,
  { program, handle, keys }: { program: Program; handle: Handle; keys: (string | undefined)[] },
): Promise<void> {
  const write = writes.make(handle, keys);
  for (const { value } of write.records) runs.delays.set(value, "unreadable");
  const headers = { [delayHeaders.delayMs]: "soon" };
  const records = write.records.map((record) => ({ ...record, headers }));
  await writes.follow(program, write, handle.api.produceBatch(records));
}

export async function addOldDeadJobs(
  scene: Scene,
  runs: Runs,
  { program, plan }: { readonly program: Program; readonly plan: QueuePlan },
): Promise<void> {
  const { ledger, world } = scene;
  while (!program.isStopped && ledger.liveLog(oldLog) === undefined) {
    const call = program.begin(`creation of ${oldLog}`, program.client.createLog(oldLog, {}));
    scene.creations.push({ name: oldLog, call });
    await call.ended;
    await program.pause(20);
  }
  const fill = async (log: string, names: readonly string[], length: number): Promise<void> => {
    const handle = program.handle(log);
    const keys = Array.from({ length }, (_, nth) => oldKeys[nth % oldKeys.length]);
    await addUnreadable(scene, runs, { program, handle, keys });
    const look = async (name: string): Promise<unknown> => {
      const queue = handle.api.queue(name, { ...plan.settings, from: "earliest" });
      return program.call(`first status of ${name} through ${String(handle)}`, queue.status());
    };
    await Promise.all(names.map(look));
  };
  await Promise.all([
    fill(oldLog, oldQueues, 10),
    ...program.plan.logNames.map(async (log) => fill(log, plan.names, plan.oldDeadCount ?? 0)),
  ]);
  world.count("old dead jobs", ledger.queues.parkedCount);
}
