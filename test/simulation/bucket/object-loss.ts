/**
 * A bucket that loses and damages any object, fails some keys permanently, and fills up, while the
 * cluster writes and its leaders die. A read-back must end after that, and two rules hold:
 *
 * - If a read-back began after the last damage and has found the backup whole, a restore succeeds,
 *   and equals the model at the last uploaded entry. The same holds if `bucket check` passes.
 * - The backup stays broken only if an evicted segment has lost its object, and only until an
 *   operator gives up its records (accept-damage.ts).
 */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { Ledger } from "../model/ledger.ts";
import type { World } from "../world.ts";
import { giveUp, lostSegments } from "./accept-damage.ts";
import { BackgroundWriter } from "./background-writer.ts";
import type { BucketRun } from "./bucket-run.ts";
import type { Restores } from "./restores.ts";

export async function decay(
  world: World,
  run: BucketRun,
  restores: Restores,
  ledger: Ledger,
): Promise<void> {
  const random = new SeededRandom(world.plan.seed, "decay");
  const scribe = new BackgroundWriter(world, world.network, "scribe");
  const { site, objects } = run;
  await scribe.begin();
  // A check reads all that is there, so a loss is what it could overlook.
  for (let left = 3; left > 0; left -= 1) {
    const source = run.copyOfBucket();
    const key = anyKey(run, random);
    world.note("", "check", `without ${key ?? "any loss"}`);
    if (key !== undefined) source.site.spoil(key, "lose");
    await restores.checkAndProve(source);
  }
  run.beginStage("the writes during the decay don't end");
  if (random.chance(0.3)) {
    site.capacityBytes = site.usedBytes + random.pick([0, 500, 5000]);
    world.inject("bucket-full", "", `${site.capacityBytes} bytes`);
  }
  let damageIndex = 0;
  for (let left = random.pick([1, 1, 2, 4]); left > 0; left -= 1) {
    damageAny(world, run, random);
    damageIndex = objects.state.appliedIndex;
    if (random.chance(0.2)) killLeader(world);
    await scribe.write(random.pick([0, 1, 4]));
  }
  if (site.capacityBytes < Infinity) await scribe.pause(random.exponential(2000));
  site.capacityBytes = Infinity;
  const { isWhole, source } = await readBackAfter(damageIndex, { world, run, random, scribe });
  const isLost = lostSegments(source).length > 0;
  if (isWhole) await restores.prove(source, "a read-back");
  else if (isLost) world.count("read-backs that found a loss");
  else world.violate("backup", "a read-back leaves a finding, but no evicted segment is lost");
  await restores.checkAndProve(source);
  if (!isLost && random.chance(0.8)) return;
  const disturb = async (): Promise<void> => {
    await scribe.pause(random.exponential(100));
    if (random.chance(0.2)) killLeader(world);
  };
  await giveUp({ world, run, ledger, scribe, disturb });
  const last = await readBackAfter(objects.state.appliedIndex, { world, run, random, scribe });
  if (!last.isWhole) world.violate("backup", "a read-back leaves a finding after accept-damage");
  await restores.prove(last.source, "a read-back");
}

async function readBackAfter(
  index: number,
  {
    world,
    run,
    random,
    scribe,
  }: { world: World; run: BucketRun; random: SeededRandom; scribe: BackgroundWriter },
): Promise<BucketRun["readBacks"][number]> {
  run.awaited = `no read-back ends that began after entry ${index}`;
  for (;;) {
    const readBack = run.readBacks.find((one) => one.index > index && !isOvertaken(one));
    if (readBack !== undefined) {
      run.beginStage("a restore or a check after a read-back doesn't end");
      return readBack;
    }
    if (run.objects.state.bucket?.notes?.reading && random.chance(0.03)) killLeader(world);
    await scribe.pause(100);
  }
}

/**
 * True if a lost segment has left its log, by a trim for example, while the read-back was under
 * way. Its verdict was right, but the state no longer shows why. So the next read-back decides.
 */
function isOvertaken({ isWhole, index, source }: BucketRun["readBacks"][number]): boolean {
  const { clusterId, retired } = source.state;
  const isSpoiled = (name: string): boolean => source.site.spoiled.has(`${clusterId}/${name}`);
  return !isWhole && retired.some((object) => object.index > index && isSpoiled(object.name));
}

/** The run's operator starts it again. */
export function killLeader(world: World): void {
  const leader = world.leader();
  if (leader === undefined) return;
  world.inject("kill", leader.name, "");
  leader.crash("kill");
}

/** The newest objects matter most, so they are hit more often. */
function anyKey({ site, objects }: BucketRun, random: SeededRandom): string | undefined {
  const folder = random.pick(["segments", "journal", "journal", "bases"]);
  const all = site.store.keys(`${objects.clusterId}/${folder}/`);
  const keys = all.filter((key) => !site.spoiled.has(key)).slice(random.pick([0, -3]));
  return keys.length === 0 ? undefined : random.pick(keys);
}

function damageAny(world: World, run: BucketRun, random: SeededRandom): void {
  const key = anyKey(run, random);
  if (key === undefined) return;
  const kind = random.pick(["flip", "flip", "lose", "cut", "fail"] as const);
  world.inject(`object-${kind}`, "", key);
  run.site.decay(key, kind);
}
