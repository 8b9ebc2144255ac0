/**
 * An upgrade from an old disk format. Nodes first run with `limits.format`, and store what that
 * format can hold. They then restart without the limit, while clients and faults continue, and a
 * leader raises the format to `formatVersionMin`, and to the newest one once all members know it. In
 * the end, every member must have that format, and its features must work. The run's usual checks
 * cover the records.
 */
import type { NodeCoreParts } from "../../../src/agent/node-core.ts";
import type { Client } from "../../../src/client/client.ts";
import { formatFor, formatVersionMin } from "../../../src/common/formats.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { NodeLife, SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Faults } from "../faults.ts";
import { SimulatedProgram } from "../programs/programs.ts";
import type { World } from "../world.ts";
import type { UpgradePlan } from "./plan.ts";
import { Raise } from "./raise.ts";
import { Strikes } from "./strikes.ts";

/** Before format 12, a leader released an expired claim. */
function releaseInsteadOfLapse({ core: { replica } }: NodeLife): void {
  if (Object.hasOwn(replica, "change")) return;
  const change = replica.change.bind(replica);
  replica.change = async (name, given, weight) => {
    const isLapse = "type" in given && given.type === "lapse";
    return change(name, isLapse ? { ...given, type: "release" } : given, weight);
  };
}

async function deleteQueue(client: Client): Promise<void> {
  const queue = client.queue("deleted", { from: "latest" });
  await queue.set({});
  await queue.delete();
}

export class Upgrade {
  readonly plan: UpgradePlan;
  readonly raise: Raise;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #strikes: Strikes;
  /** The nodes whose next start is without the limit. */
  readonly #upgraded = new Set<SimulatedNode>();
  /** The processes that have started with the limit. */
  readonly #limited = new WeakSet<SimulatedProcess>();
  /** The work that would store more than the old format can hold. */
  readonly #deferred: (() => void)[] = [];
  #laggard: SimulatedNode | undefined;
  #hasBegun = false;
  #tryCount = 0;

  constructor(world: World, faults: Faults, plan: UpgradePlan) {
    this.plan = plan;
    this.raise = new Raise(world, (node) => this.#upgraded.has(node) && !this.#isLimited(node));
    this.#world = world;
    this.#random = new SeededRandom(world.plan.seed, "upgrade");
    this.#strikes = new Strikes(world, faults, plan.strikes);
  }

  /** Returns the limits for a node that starts now, and sets the format that it announces. */
  limitsOf(node: SimulatedNode, { self }: NodeCoreParts): NodeCoreParts["limits"] {
    if (this.#upgraded.has(node) || node.process === undefined) return {};
    this.#limited.add(node.process);
    Object.assign(self, { format: formatVersionMin });
    // No entry raises the format to 2. It starts with the first named log.
    return { format: this.plan.format === formatFor.logs ? 1 : this.plan.format };
  }

  #isLimited({ process }: SimulatedNode): boolean {
    return process !== undefined && this.#limited.has(process);
  }

  /** Starts work now if the old format can hold its data, or else once no node has the limit. */
  from(format: number, start: () => void): void {
    if (format <= this.plan.format) start();
    else this.#deferred.push(start);
  }

  /** Keeps a follower down in some seeds, so that it needs a snapshot. */
  loseFollower(): void {
    if (this.plan.laggardReturns === undefined) return;
    const leader = this.#world.leader();
    const node = this.#random.pick(this.#world.nodes.filter((other) => other !== leader));
    if (node.life === undefined) return;
    this.#world.inject("laggard", node.name, `returns ${this.plan.laggardReturns}`);
    node.crash("kill");
    this.#laggard = node;
  }

  /** Restarts all nodes without the limit, at once or one by one. */
  begin(): void {
    const { nodes, simulation, plan } = this.#world;
    const { isRolling, staysFull, laggardReturns } = this.plan;
    this.#hasBegun = true;
    this.#world.count(isRolling ? "rolling upgrades" : "upgrades of all nodes at once");
    if (staysFull) this.#leaveOnlyReserves();
    if (laggardReturns === "with the upgrade") this.#startLaggard();
    let delayMs = 0;
    for (const node of this.#random.shuffled(nodes)) {
      simulation.schedule(delayMs, () => this.#restart(node));
      if (isRolling) delayMs += this.#random.exponential(1.5 * plan.options.electionTimeoutMs);
    }
  }

  /** Appends are refused then, but the raise must succeed. Without it, nothing can be deleted. */
  #leaveOnlyReserves(): void {
    const { nodes, plan } = this.#world;
    this.#world.inject("raise: only reserves left", "", "on all disks");
    for (const { disk } of nodes)
      disk.capacityBytes = disk.fileSystem.usedBytes() + plan.options.diskFreeBytesMin / 2;
  }

  #restart(node: SimulatedNode): void {
    this.#upgraded.add(node);
    if (!this.#isLimited(node)) return;
    this.#world.note(node.name, "upgrade", "");
    const { process, life, isPaused } = node;
    const crash = (): void => {
      if (node.process === process) this.#strikes.crash([node]);
    };
    if (life === undefined || isPaused || !this.#random.chance(this.plan.stopRate)) {
      crash();
      return;
    }
    void node.stop().then(() => this.#strikes.restart(node));
    // A service manager kills a process that doesn't stop in time.
    this.#world.simulation.schedule(3000, crash);
  }

  #startLaggard(): void {
    if (this.#laggard === undefined) return;
    this.#upgraded.add(this.#laggard);
    this.#strikes.restart(this.#laggard);
    this.#laggard = undefined;
  }

  /** Call this after each step of a node. */
  look(node: SimulatedNode): void {
    const { nodes } = this.#world;
    const isEarly = this.#isLimited(node) && this.plan.format < formatVersionMin;
    if (isEarly && node.life !== undefined) releaseInsteadOfLapse(node.life);
    if (!this.#hasBegun) {
      const { format = 1 } = node.life?.core.replica.state ?? {};
      if (format <= this.plan.format) return;
      this.#world.violate("format", `${node.name} has format ${format} before the upgrade`);
    }
    const stage = this.raise.stageOf(node);
    if (stage !== undefined) this.#strikes.look(node, stage);
    // The newest format needs every member, so the laggard can only miss the first raise.
    if (this.raise.applied >= formatVersionMin) this.#startLaggard();
    const isDone = this.#upgraded.size === nodes.length && !nodes.some((n) => this.#isLimited(n));
    if (isDone) for (const start of this.#deferred.splice(0)) start();
  }

  /** Ends the faults, and the processes that still have the limit. */
  end(): void {
    this.#strikes.end();
    this.#deferred.length = 0;
    for (const node of this.#world.nodes) {
      this.#upgraded.add(node);
      if (this.#isLimited(node)) node.crash("kill");
    }
  }

  /** Uses features that the old formats lack, in a cluster at rest. */
  async useNewFeatures(): Promise<void> {
    const program = new SimulatedProgram(this.#world, "upgrader");
    await program.insist(async (client) => this.#shareCursor(client));
    await program.insist(deleteQueue);
    await program.close();
  }

  /** An atomic append writes the records, and a consumer of a shared cursor commits them. */
  async #shareCursor(client: Client): Promise<void> {
    this.#tryCount += 1;
    const name = `upgraded-${this.#tryCount}`;
    await client.createLog(name, { keys: true, retentionBytes: 0, retentionMs: 0 });
    const log = client.log(name);
    await client.transaction((transaction) => {
      for (const key of ["a", "b"]) transaction.produce(log, key, { key });
    });
    const keys = new Set<string | undefined>();
    for await (const record of log.consume({ cursor: "group", shared: true, follow: true })) {
      await record.commit();
      if (keys.add(record.key).size === 2) break;
    }
    const { offset } = await log.cursor("group");
    if (offset === 2) this.#world.count("shared cursors after an upgrade");
    else this.#world.violate("lost", `a shared cursor is at ${offset} after a commit of offset 1`);
  }

  /** Call this when all members have applied all entries. */
  judge(): void {
    for (const { name, life } of this.#world.nodes) {
      const format = life?.core.replica.state.format;
      if (format === formatVersionMax) continue;
      this.#world.violate("format", `${name} has format ${String(format)} after the upgrade`);
    }
  }
}
