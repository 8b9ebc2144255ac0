/**
 * Liveness while faults last. Any nodes get faults. Then a majority of the voters heals, with its
 * links to each other, and the other nodes keep their faults. Programs reach all nodes, and their
 * work must go on (rule R-E14).
 */
import { present } from "../../../src/common/assert.ts";
import { sleep } from "../../../src/common/clock.ts";
import { raftDefaults } from "../../../src/raft/index.ts";
import type { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { goodLink } from "../../../src/testing/simulated/network.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { spoilingClasses } from "../plan.ts";
import type { Plan } from "../plan.ts";
import type { World } from "../world.ts";
import { burst } from "./burst.ts";
import { breakMinority, withFaultyMinority } from "./faulty-minority.ts";
import { fillDisks, withFillingDisks } from "./filling-disks.ts";
import { slowTenants } from "./slow-tenants.ts";
import { SteadyWork } from "./steady-work.ts";

/** The longest gap for each voter with a fault, because each of them may get the lead once. */
const gapMsPerFault = 30_000;
/** Added if a node with a fault can't tell that the others are a majority. In election timeouts. */
const lastResort = raftDefaults.slowTimeoutsMax;
/** The time in which the faults start. */
const onsetMs = 4000;

export function withLastingFaults(plan: Plan, random: SeededRandom, nodeCount?: number): Plan {
  const electionTimeoutMs = random.pick([600, 1000]);
  const raft = { ...plan.limits.raft, ...(random.chance(0.8) && { cacheCountMax: 4 }) };
  const lasting: Plan = {
    ...plan,
    checksLiveness: true,
    nodeCount: nodeCount ?? random.pick([3, 3, 3, 3, 5]),
    faults: new Set(
      [...plan.faults].filter((kind) => !spoilingClasses.some((one) => one === kind)),
    ),
    flipsBits: false,
    healsQuorumFirst: false,
    limits: { raft },
    options: {
      ...plan.options,
      ...(random.chance(0.5) && { leaderZone: "n1" }),
      electionTimeoutMs,
      heartbeatMs: electionTimeoutMs / 4,
      requestTimeoutMs: 10_000,
      pendingBytesMax: 1024 * 1024,
      deadServerAfter: 0,
      retentionBytes: 0,
      retentionMs: 0,
      scrubBytesPerSecond: 0,
      segmentBytes: 64 * 1024,
      checkpointBytes: 32 * 1024,
    },
  };
  const endings = [withFillingDisks, withFaultyMinority, () => lasting];
  return present(endings[plan.seed % endings.length], "each seed has an ending")(lasting, random);
}

/** Runs on a cluster that is whole and at rest. */
export async function endure(world: World): Promise<void> {
  const { nodes, network, simulation } = world;
  const random = world.randomOfCluster("lasting faults");
  const clock = new SimulatedProcess(simulation);
  const voterCount = (): number =>
    world.leader()?.life?.core.replica.status().configuration.voters.length ?? 0;
  network.faults = goodLink;
  while (voterCount() < Math.min(nodes.length, world.plan.options.voters)) await sleep(clock, 200);
  if (world.plan.load === "burst") return burst(world, clock);
  if (world.plan.load === "slow tenants") return slowTenants(world, clock);
  if (world.plan.fillsDisks === true) return fillDisks(world, clock);
  if (world.plan.troublesMinority === true) return breakMinority(world, clock);
  const faultyCount = random.integer(1, Math.floor((voterCount() - 1) / 2));
  const work = new SteadyWork(world, clock);
  await work.start();
  const first = random.chance(0.75) ? world.leader() : undefined;
  const order = random.shuffled(nodes).sort((a, b) => Number(b === first) - Number(a === first));
  const majority = order.slice(faultyCount);
  let slowCount = 0;
  for (const node of order) {
    const heals = majority.includes(node);
    if (heals && random.chance(0.6)) continue;
    const kind = random.pick(heals ? passingKinds : lastingKinds);
    if (kind === "thin" || kind.startsWith("hung")) slowCount += 1;
    // A member that goes first has to catch up beside the other faults.
    clock.setTimer(random.between(0, heals ? onsetMs / 4 : onsetMs), () =>
      afflict(world, node, kind, random),
    );
  }
  await sleep(clock, onsetMs);
  world.note("", "heal", `a majority: ${majority.map(({ name }) => name).join(" ")}`);
  for (const node of majority) {
    for (const other of majority) network.mend(node.host, other.host);
    if (!node.isRunning) node.start();
  }
  const isBlind = nodes.some((a) => nodes.some((b) => network.isCut(a.host, b.host)));
  const blindMs = isBlind && slowCount > 0 ? lastResort * world.plan.options.electionTimeoutMs : 0;
  const gapMsMax = faultyCount * gapMsPerFault + blindMs;
  await work.watch({ gapMsMax, forMs: gapMsMax + 15_000 });
}

const passingKinds = ["down", "down", "mute", "deaf"] as const;
const lastingKinds = [
  "hung disk",
  "hung disk",
  "hung syncs",
  "thin",
  "thin",
  "no entries",
  "mute",
  "deaf",
  "frozen",
  "down",
] as const;

function afflict(
  world: World,
  node: SimulatedNode,
  kind: (typeof lastingKinds)[number],
  random: SeededRandom,
): void {
  const { network, nodes } = world;
  const bytesPerSecond = random.pick([40, 100, 300]);
  world.inject("lasting-fault", node.name, kind);
  if (kind === "down") node.crash("kill");
  if (kind === "frozen") node.pause();
  if (kind === "hung disk") node.disk.onCall = () => ({ hangs: true });
  if (kind === "hung syncs")
    node.disk.onCall = ({ operation }) => ({ hangs: operation === "sync" });
  for (const { host } of nodes.filter((other) => other !== node)) {
    if (kind === "mute") network.cut(node.host, host);
    if (kind === "deaf") network.cut(host, node.host);
    if (kind === "no entries") network.silenceEntries(node.host, host);
    if (kind === "thin") network.thin(node.host, host, bytesPerSecond);
  }
}
