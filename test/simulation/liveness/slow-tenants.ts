/**
 * A tenant with short jobs beside tenants whose long jobs could fill all slots (rule R-L21). The
 * model checks each choice of the leader. This checks the outcome as the handlers see it: with any
 * options, the short jobs take about as long as they would in a slot of their own.
 */
import { sleep } from "../../../src/common/clock.ts";
import type { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Plan } from "../plan.ts";
import type { World } from "../world.ts";
import { withBurst } from "./burst.ts";
import { steadyClient } from "./steady-work.ts";

const shortCount = 200;
const longMs = 10_000;

export function withSlowTenants(plan: Plan, random: SeededRandom, nodeCount?: number): Plan {
  return { ...withBurst(plan, random, nodeCount), load: "slow tenants" };
}

function anyOptions(random: SeededRandom) {
  const hasOneKey = random.chance(0.5);
  const settings = {
    order: random.pick(["key", "none"] as const),
    priorities: random.chance(0.3),
    only: !hasOneKey && random.chance(0.3) ? "newest" : "all",
  } as const;
  const slots = random.pick([[4], [10], [3, 3], [1, 1, 1, 1]]);
  const slotCount = slots.reduce((sum, count) => sum + count);
  return {
    settings,
    slots,
    slotCount,
    hasOneKey,
    slowCount: random.integer(1, slotCount - 1),
    tenantActiveMax: random.pick([0, 0, 0, slotCount]),
    isSetLater: random.chance(0.4),
    shortMs: random.pick([0, 2, 20]),
  };
}

/** Runs on a cluster that is whole and at rest. */
export async function slowTenants(world: World, clock: SimulatedProcess): Promise<void> {
  const random = world.randomOfCluster("slow tenants");
  const options = anyOptions(random);
  const { settings, slots, slotCount, hasOneKey, slowCount, isSetLater, shortMs } = options;
  const fair = { tenantSeparator: "/", tenantActiveMax: options.tenantActiveMax };
  const log = (name?: string) =>
    steadyClient(world, clock, name).log("tenants", { create: { keys: true } });
  const queue = log().queue("q", { ...settings, ...(!isSetLater && fair), create: true });
  await queue.status();
  let [addedCount, doneCount] = [0, 0];
  const handle = async ({
    key = "",
    signal,
  }: {
    key?: string | undefined;
    signal: AbortSignal;
  }) => {
    const ms = key.startsWith("short/") ? shortMs : longMs + random.integer(0, 1000);
    if (ms > 0) await sleep(clock, ms, signal);
    if (ms < longMs) doneCount += 1;
  };
  const workers = slots.map((concurrency, nth) =>
    log(`worker ${nth}`)
      .queue("q")
      .work(handle, { concurrency, onError: () => undefined }),
  );
  for (const { ready } of workers) await ready;
  if (isSetLater) await queue.set(fair);
  const jobOf = (tenant: string) => {
    addedCount += 1;
    return { data: "", key: `${tenant}/${tenant === "short" && hasOneKey ? "" : addedCount}` };
  };
  const timeOf = async (tenants: readonly string[], msMax: number): Promise<number> => {
    const startMs = clock.now();
    doneCount = 0;
    await queue.addBatch([...Array<string>(shortCount).fill("short"), ...tenants].map(jobOf));
    while (doneCount < shortCount && clock.now() - startMs <= msMax) await sleep(clock, 100);
    return clock.now() - startMs;
  };
  const aloneMs = await timeOf([], 600_000);
  world.inject("slow tenants", "", JSON.stringify(options));
  // At first, a long job may get the slot that a short one has just freed.
  const msMax =
    1.2 * longMs + 1.5 * (hasOneKey && settings.order === "key" ? 1 : slotCount) * aloneMs;
  const slow = Array.from({ length: 150 }, (_, nth) => `slow ${nth % slowCount}`);
  if ((await timeOf(slow, msMax)) > msMax) {
    const count = `${doneCount} of ${shortCount} short jobs`;
    world.violate(
      "R-L21",
      `Beside slow tenants, only ${count} ran in ${Math.round(msMax)} ms: ${JSON.stringify(options)}`,
    );
  }
  await Promise.all(workers.map(async (worker) => worker.close({ graceMs: 0 })));
  world.count("tenants that were served fairly");
}
