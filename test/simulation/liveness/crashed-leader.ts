/**
 * Followers soon abandon a leader whose process has crashed, and keep one that is alive (R-E17).
 */
import { sleep } from "../../../src/common/clock.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { World } from "../world.ts";

/** Runs on a cluster that is whole and at rest, and leaves it so. */
export async function crashLeader(world: World, clock: SimulatedProcess): Promise<void> {
  const { electionTimeoutMs } = world.plan.options;
  await sleep(clock, 3 * electionTimeoutMs);
  const leader = world.leader();
  if (leader === undefined) return;
  const { id, host } = leader;
  const others = world.nodes.filter((node) => node !== leader);
  const isFollowed = (): boolean =>
    others.every((node) => node.life?.core.replica.status().leaderId === id);
  if (!isFollowed()) return;

  for (const node of others) world.network.reset(node.host, host, { isRefused: true });
  await sleep(clock, 2 * electionTimeoutMs);
  if (!isFollowed()) world.violate("R-E17", "A false alarm has deposed the leader.");

  world.inject("kill", leader.name, "the leader of a cluster at rest");
  leader.crash("kill");
  await sleep(clock, electionTimeoutMs / 2);
  if (isFollowed()) world.violate("R-E17", "All followers still wait for a crashed leader.");
  world.count("crashed leaders that were given up early");
  leader.start();
  await sleep(clock, 8 * electionTimeoutMs);
}
