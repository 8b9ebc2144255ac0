/**
 * The README's promise, on whole nodes (rules R-E9, R-E16). A minority of the voters gets any
 * combination of full, slow or hung disks, a backlog of rewrites and cut links. Whatever the load
 * is, work must go on within 5 s, and the leadership must then settle.
 */
import type { Client } from "../../../src/client/client.ts";
import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import type { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Plan } from "../plan.ts";
import type { World } from "../world.ts";
import { crashLeader } from "./crashed-leader.ts";
import { steadyClient } from "./steady-work.ts";

const promisedMs = 5000;
/** The leader may change for this long. The check then goes on for as long again. */
const settlingMs = 9000;
const intervalMs = 300;
const idleMsMax = 6000;
const reserveBytes = 128 * 1024;
const tenantCount = 12;

const loads = ["appends", "conditional appends", "due jobs", "nothing"] as const;
const diskTroubles = ["hung", "hung syncs", "hung reads", "slow writes", "slow reads"] as const;

/** The default timeouts. So few keys stay in memory that a conditional append has to read. */
export function withFaultyMinority(plan: Plan, random: SeededRandom): Plan {
  const timeouts = { electionTimeoutMs: 600, heartbeatMs: 60 };
  const nodeCount = plan.nodeCount === 3 ? random.pick([3, 5]) : plan.nodeCount;
  return {
    ...plan,
    nodeCount,
    troublesMinority: true,
    limits: { ...plan.limits, replica: { recentKeysMax: 16 } },
    options: { ...plan.options, ...timeouts, voters: nodeCount, diskFreeBytesMin: reserveBytes },
  };
}

/** Runs on a cluster that is whole and at rest. */
export async function breakMinority(world: World, clock: SimulatedProcess): Promise<void> {
  // With a zone, the lead may move at any time.
  if (!world.plan.options.leaderZone) await crashLeader(world, clock);
  const random = world.randomOfCluster("troubled minority");
  const client = steadyClient(world, clock);
  const load = new Load(client, clock, random.pick(loads));
  const hasBacklog = random.chance(0.3);
  await load.prepare();
  const tenants = hasBacklog ? await fillTenants(client) : [];
  const leader = random.chance(0.85) ? world.leader() : undefined;
  const minority = random
    .shuffled(world.nodes)
    .sort((a, b) => Number(b === leader) - Number(a === leader))
    .slice(0, Math.floor((world.nodes.length - 1) / 2));
  await sleep(clock, 2000);
  if (load.kind !== "nothing") load.start();
  for (const log of tenants) log.erase("ada").catch(ignoreRefusal);
  const troubled = minority.filter((node) => afflict(world, node, random, hasBacklog));
  if (load.kind === "nothing") {
    await sleep(clock, random.between(0, idleMsMax));
    load.start();
  }
  load.note();
  const settledMs = clock.now() + settlingMs;
  // A trouble may show late, such as at the leader's first read. That costs its node one term.
  const excused = new Set(minority);
  let reign: { readonly node: SimulatedNode; readonly term: number } | undefined;
  while (clock.now() < settledMs + settlingMs) {
    await sleep(clock, 100);
    if (load.gapMs > promisedMs)
      world.violate("R-E16", `Under a load of ${load.kind}, nothing was served for 5 s.`);
    const node = world.leader();
    const term = node?.life?.core.replica.term ?? 0;
    if (node === undefined || term <= (reign?.term ?? 0)) continue;
    const movesToZone = node.name === world.plan.options.leaderZone && !troubled.includes(node);
    const isExcused = reign === undefined || excused.delete(reign.node) || movesToZone;
    if (!isExcused && clock.now() > settledMs)
      world.violate("R-E16", "The leadership doesn't settle.");
    reign = { node, term };
  }
  world.count("majorities that served beside a troubled minority");
}

/** Erasing a key in all these logs takes a slow disk a long time. */
async function fillTenants(client: Client): Promise<ReturnType<Client["log"]>[]> {
  const logs = Array.from({ length: tenantCount }, (_, nth) =>
    client.log(`tenant-${nth}`, { create: { keys: true } }),
  );
  const records = ["ada", "bob"].map((key) => ({ key, value: "x" }));
  await Promise.all(logs.map(async (log) => log.produceBatch(records)));
  return logs;
}

/** @returns False if chance has spared the node, which is then as healthy as the majority. */
function afflict(
  world: World,
  node: SimulatedNode,
  random: SeededRandom,
  hasBacklog: boolean,
): boolean {
  const { disk } = node;
  let isTroubled = false;
  const note = (trouble: string): void => {
    isTroubled = true;
    world.inject("lasting-fault", node.name, trouble);
  };
  if (random.chance(0.3)) {
    note("full");
    disk.capacityBytes = disk.fileSystem.usedBytes() + random.pick([0, reserveBytes / 2]);
  }
  if (hasBacklog || random.chance(0.6)) {
    const trouble = hasBacklog ? "slow writes" : random.pick(diskTroubles);
    const delayMs = hasBacklog ? 150 : random.pick([800, 3000]);
    note(trouble.startsWith("slow") ? `${trouble} of ${delayMs} ms` : trouble);
    disk.onCall = ({ operation }) => {
      const isRead = operation === "read";
      const isWrite = operation === "write" || operation === "sync";
      if (trouble === "slow writes") return isWrite ? { delayMs } : "ok";
      if (trouble === "slow reads") return isRead ? { delayMs } : "ok";
      if (trouble === "hung syncs") return { hangs: operation === "sync" };
      return { hangs: trouble === "hung" || isRead };
    };
  }
  const cutRate = random.pick([0, 0.2, 0.5]);
  for (const other of world.nodes.filter((one) => one !== node)) {
    for (const [from, to] of [[node, other] as const, [other, node] as const]) {
      if (!random.chance(cutRate)) continue;
      note(`cut from ${from.name} to ${to.name}`);
      world.network.cut(from.host, to.host);
    }
  }
  if (random.chance(0.08)) {
    note("down");
    node.crash("kill");
  }
  return isTroubled;
}

function ignoreRefusal(error: unknown): void {
  if (!(error instanceof ProglogError) || error.code === "internal") throw error;
}

/** One kind of work. After "nothing", a program starts to append. */
class Load {
  readonly kind: (typeof loads)[number];
  readonly #client: Client;
  readonly #clock: SimulatedProcess;
  #doneMs = 0;

  constructor(client: Client, clock: SimulatedProcess, kind: Load["kind"]) {
    this.#client = client;
    this.#clock = clock;
    this.kind = kind;
  }

  get gapMs(): number {
    return this.#clock.now() - this.#doneMs;
  }

  note(): void {
    this.#doneMs = this.#clock.now();
  }

  async prepare(): Promise<void> {
    const users = this.#client.log("users", { create: { keys: true } });
    await users.produceBatch(Array.from({ length: 100 }, (_, at) => ({ key: `${at}`, value: "" })));
    await users.produce("x", { key: "admin", ifUnchanged: { admin: null } });
    if (this.kind !== "due jobs") return;
    // A worker waits a fifth of its lease for a node that is cut off from the leader, and twice as
    // long for a second one. Both waits must fit into the promised time.
    const queue = this.#client.log("jobs", { create: {} }).queue("q", { leaseMs: 5000 });
    const count = (2 * settlingMs + 2 * promisedMs) / intervalMs;
    const delays = Array.from({ length: count }, (_, at) => at * intervalMs);
    await Promise.all(delays.map(async (delayMs) => queue.add("x", { delayMs })));
    queue.work(() => this.note(), { onError: () => undefined });
  }

  /** New calls never wait for earlier ones. */
  start(nth = 0): void {
    if (this.kind === "due jobs") return;
    const key = `${nth}-new`;
    const condition = this.kind === "conditional appends" && { ifUnchanged: { [key]: null } };
    this.#client
      .log("users")
      .produce("x", { key, ...condition })
      .then(() => this.note(), ignoreRefusal);
    this.#clock.setTimer(intervalMs, () => this.start(nth + 1));
  }
}
