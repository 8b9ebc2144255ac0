/**
 * Liveness while disks fill (rule R-E15). A program appends until it's refused, and an operator
 * enlarges disks and moves the lead, in any order. The cluster must go on reading and backing up,
 * and in the end, deleting records must let appends go on.
 */
import type { Client } from "../../../src/client/client.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { ClusterBackups } from "../../../src/service/logs/cluster-backups.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Plan } from "../plan.ts";
import type { World } from "../world.ts";
import { steadyClient } from "./steady-work.ts";

const kibibyte = 1024;
const reserveBytes = 128 * kibibyte;
const batch = Array.from({ length: 4 }, () => Buffer.alloc(2 * kibibyte));
/** A disk that can spare this much has room, whatever is under way. */
const ampleBytes = 96 * kibibyte;

/** The reserve holds several files of the Raft log, as with the default options. */
export function withFillingDisks(plan: Plan): Plan {
  const sizes = { diskFreeBytesMin: reserveBytes, raftLogFileBytes: 32 * kibibyte };
  return { ...plan, fillsDisks: true, options: { ...plan.options, ...sizes } };
}

/** Records that wait in memory need room too. After a full disk, they can exceed `ampleBytes`. */
function hasRoom({ disk, life }: SimulatedNode): boolean {
  const unwrittenBytes = life?.core.replica.logs.unwrittenBytes ?? 0;
  return disk.roomBytes() - unwrittenBytes > reserveBytes + ampleBytes;
}

/** Runs on a cluster that is whole and at rest, and whose nodes all vote. */
export async function fillDisks(world: World, clock: SimulatedProcess): Promise<void> {
  const { nodes } = world;
  const random = world.randomOfCluster("filling disks");
  const client = steadyClient(world, clock);
  const must = async (what: string, work: Promise<unknown>): Promise<unknown> =>
    work.catch((error: unknown) =>
      world.violate("R-E15", `A cluster with full disks can't ${what}: ${String(error)}`),
    );
  await client.createLog("filler");
  const moreBytes = (): number => random.pick([400, 400, 400, 440, 1200]) * kibibyte;
  for (const { disk } of nodes)
    disk.capacityBytes = disk.fileSystem.usedBytes() + reserveBytes + moreBytes();
  // Nodes look at their disks once a second, and until then believe in the former, endless size.
  await sleep(clock, 2000);
  for (let round = random.integer(1, 4); round > 0; round -= 1) {
    const node = random.pick(nodes);
    if (random.chance(0.4)) node.disk.capacityBytes += moreBytes();
    const next = random.shuffled(nodes).find(hasRoom);
    // It may lead already, or still be catching up.
    if (next !== undefined) await client.cluster.transferLeader(next.id).catch(() => undefined);
    await must("refuse appends", appendUntilFull(world, client));
    await sleep(clock, random.pick([1000, 15_000]));
    await must("read", client.log("filler").read(0));
    await must("back up", backUp(world, clock));
  }
  await must("delete", client.deleteLog("filler"));
  await must("append after a deletion", client.log("more", { create: {} }).produce("x"));
  world.count("clusters that deleted on full disks");
}

async function appendUntilFull(world: World, client: Client): Promise<void> {
  const random = world.randomOfCluster("filler");
  try {
    for (;;) {
      // Some nodes compress, so the bytes must not repeat.
      const values = batch.map((value) => value.map(() => random.integer(0, 255)));
      await client.log("filler").produceBatch(values);
    }
  } catch (error) {
    if (!isRefusedAsFull(error)) throw error;
  }
  const leader = world.leader();
  const level = leader?.life?.core.replica.appliedIndex;
  const fit = world.nodes.filter(
    (node) => hasRoom(node) && node.life?.core.replica.appliedIndex === level,
  );
  if (fit.some((node) => node === leader) && 2 * fit.length > world.nodes.length)
    world.violate("R-E15", "A leader with room refuses appends, although a majority has room.");
}

/**
 * The client retries a refused append until its deadline. If a retry is in flight at that moment,
 * the client must report an unknown outcome, with the last refusal as the cause.
 */
function isRefusedAsFull(error: unknown): boolean {
  if (!(error instanceof ProglogError)) return false;
  return error.code === "outcome-unknown"
    ? isRefusedAsFull(error.cause)
    : error.code === "disk-full";
}

async function backUp(world: World, clock: SimulatedProcess): Promise<void> {
  const core = world.leader()?.life?.core;
  if (core === undefined) throw new Error("there is no leader");
  const { replica, snapshots: sending } = core;
  const random = world.randomOfCluster("backup");
  await replica.confirm();
  await new ClusterBackups({ replica, sending, clock, random }).send(async () => Promise.resolve());
}
