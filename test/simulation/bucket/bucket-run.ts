/**
 * The bucket's part of a run. cluster-objects.ts checks each entry and each deletion. After the
 * faults, the backup must catch up and every orphan must go. Then come the restores: from the
 * bucket as it was at a random step of the faults, and in some seeds beside the living original.
 */
import { sleep } from "../../../src/common/clock.ts";
import { StateMachine } from "../../../src/state-machine/state-machine.ts";
import type { Input } from "../../../src/state-machine/state-machine.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { readHeader } from "../../../src/storage/frame.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { Ledger } from "../model/ledger.ts";
import type { World } from "../world.ts";
import { BucketFaults } from "./bucket-faults.ts";
import { ClusterObjects } from "./cluster-objects.ts";
import { Copy } from "./copy.ts";
import { decay } from "./object-loss.ts";
import type { BucketPlan, Mishap } from "./plan.ts";
import { RestoredCluster } from "./restored-cluster.ts";
import type { RestoredClusterParts } from "./restored-cluster.ts";
import { Restores } from "./restores.ts";
import type { StillSource } from "./restores.ts";
import { SharedStore } from "./shared-store.ts";

/** As it is before any run watches it. */
const plainApply = Reflect.get(StateMachine.prototype, "apply");
const lookMs = 100;

interface ReadBack {
  /** It began after this entry. */
  readonly index: number;
  readonly isWhole: boolean;
}

export class BucketRun {
  readonly site: SharedStore;
  readonly faults: BucketFaults;
  /** Of the cluster that the programs use. */
  objects: ClusterObjects;
  /** Describes what the run is waiting for. */
  awaited = "";
  /** When the last stage began. */
  stageMs = 0;
  /** In runs with decay, each with the bucket at its end. */
  readonly readBacks: (ReadBack & { readonly source: StillSource })[] = [];
  readonly #world: World;
  readonly #ledger: Ledger;
  readonly #plan: BucketPlan;
  readonly #random: SeededRandom;
  readonly #clock: SimulatedProcess;
  readonly #restores: Restores;
  readonly #clusters: ClusterObjects[];
  /** The objects that would be left if all nodes had been destroyed at a random entry. */
  #remains: StillSource | undefined;
  #remainsCount = 0;
  #copy: Copy | undefined;
  #isFaulty = (): boolean => false;

  constructor(world: World, plan: BucketPlan, ledger: Ledger) {
    this.#world = world;
    this.#ledger = ledger;
    this.#plan = plan;
    this.#random = new SeededRandom(world.plan.seed, "bucket run");
    this.#clock = new SimulatedProcess(world.simulation);
    this.#restores = new Restores(world, ledger);
    this.site = new SharedStore(world);
    this.faults = new BucketFaults(world, plan, this.site);
    this.objects = new ClusterObjects(world, this.site, world.nodes);
    this.#clusters = [this.objects];
  }

  start(isOver: () => boolean): void {
    this.#isFaulty = () => !isOver();
    this.faults.start(isOver);
  }

  /**
   * Watches all state machines of this process, and hides those of other clusters and of restores
   * from the ledger. Call it after the ledger's `watch`.
   *
   * @returns A function that ends the watch.
   */
  watch(): () => void {
    const machines = StateMachine.prototype;
    const watched = Reflect.get(machines, "apply");
    const apply = (machine: StateMachine, input: Input): ReturnType<typeof watched> => {
      if (this.#world.isRecovering) return watched.call(machine, input);
      const cluster = this.#clusters.find(({ nodes }) =>
        nodes.some(({ life }) => life?.core.replica.state.bucket === machine.bucket),
      );
      const applied = (cluster === this.objects ? watched : plainApply).call(machine, input);
      this.#copy?.note(machine);
      if (cluster === undefined || input.index <= cluster.state.appliedIndex) return applied;
      cluster.note(machine.capture());
      if (cluster === this.objects) this.#note(input);
      return applied;
    };
    machines.apply = function (input) {
      return apply(this, input);
    };
    return () => void (machines.apply = watched);
  }

  #note(input: Input): void {
    const { state } = this.objects;
    const { history } = this.#restores;
    const stampMs = input.kind === "command" ? readHeader(input.frame, 0)?.timestampMs : undefined;
    if (history.at(-1)?.state.clusterId !== state.clusterId) this.site.plantNear(state.clusterId);
    history[input.index] = { state, stampMs };
    this.faults.spoil(state);
    if (!this.#isFaulty() || (state.bucket?.bases.length ?? 0) === 0) return;
    this.#remainsCount += 1;
    if (this.#random.chance(1 / this.#remainsCount)) {
      this.#remains = this.copyOfBucket();
    }
  }

  /** Follows the cluster that has replaced the lost one on its hosts. */
  noteNewCluster(state: Checkpoint): void {
    this.objects.nodes = [];
    this.objects = new ClusterObjects(this.#world, this.site, this.#world.nodes, state);
    this.#clusters.push(this.objects);
    this.#restores.history.length = 0;
    this.#remains = undefined;
    this.#remainsCount = 0;
  }

  /** Notes an event that a node of the original has logged. */
  noteEvent(event: string, fields: object): void {
    if (/^(bucket|backup)-|^segment-(uploaded|evicted)/.test(event)) this.#world.count(event);
    if (event === "backup-uploaded") this.objects.noteUpload((fields as { index: number }).index);
    if (event === "backup-read-back" && this.#plan.mishap === "decay") {
      this.readBacks.push({ ...(fields as ReadBack), source: this.copyOfBucket() });
    }
    const { object = "" } = fields as { object?: string };
    const isDecayed = this.site.decayed.has(`${this.objects.clusterId}/${object}`);
    const isWrong =
      event === "bucket-forked"
        ? this.#copy === undefined
        : event === "bucket-object-missing" && !isDecayed;
    if (isWrong) {
      this.#world.fail("bucket", `a node wrongly reports ${event} ${JSON.stringify(fields)}`);
    }
  }

  /**
   * Starts the time limit anew. A check and a restore of a long journal take half a minute in a
   * slow store with short pages, so several of them don't fit into one limit with a read-back.
   */
  beginStage(awaited: string): void {
    this.awaited = awaited;
    this.stageMs = this.#world.simulation.nowMs;
  }

  copyOfBucket(): StillSource {
    const { state, uploadedIndex } = this.objects;
    return { site: this.site.copy(), state, uploadedIndex };
  }

  /** Call this after all other checks, because records may be lost. */
  async suffer(mishap: Mishap): Promise<void> {
    this.awaited = `the ${mishap} doesn't end`;
    if (mishap === "decay") return decay(this.#world, this, this.#restores, this.#ledger);
    this.#copy = new Copy(this.#world, this, this.#restores);
    await this.#copy.run();
  }

  /** Call this once the healed cluster serves. */
  async finish(): Promise<void> {
    await sleep(this.#clock, this.faults.lastLateMs - this.#world.simulation.nowMs);
    await this.#tidy(this.objects);
    if (this.#plan.mishap !== undefined) return;
    if (this.#remains !== undefined) await this.#restoreRemains(this.#remains);
    if (this.#world.plan.options.backupKeepMs === 0) return;
    if (this.#plan.hasTwin || this.#remains === undefined) await this.#restoreBeside();
  }

  /** Waits until a cluster has done its work, and has deleted all that it doesn't need now. */
  async #tidy(objects: ClusterObjects): Promise<void> {
    const goal = objects.state;
    // With wrong clocks, an object may be retired for hours. Before a mishap, the backup is kept
    // for longer than the run takes.
    const keepsRetired = !this.#world.wallClocks.areTrusted || this.#plan.mishap !== undefined;
    const unneeded = new Set(objects.unneeded(keepsRetired));
    for (;;) {
      const orphan = objects.unneeded(keepsRetired).find((name) => unneeded.has(name));
      const left = objects.workLeft(goal) ?? (orphan && `${orphan} isn't deleted`);
      if (left === undefined) return;
      this.awaited = `${objects.nodes.map(({ name }) => name).join(" ")}: ${left}`;
      await sleep(this.#clock, lookMs);
    }
  }

  async #restoreRemains(source: StillSource): Promise<void> {
    const { site, state } = source;
    const random = this.#random;
    this.awaited = "a restore doesn't end";
    const own = site.store.keys(`${state.clusterId}/`);
    const whole = await this.#restores.restore(source, undefined);
    if (random.chance(0.2)) site.spoil(random.pick(own), random.pick(["flip", "flip", "lose"]));
    await this.#restores.checkAndProve(source);
    const early = await this.#restores.restore(source, this.#restores.anyTime(source));
    const founded = early ?? whole;
    if (founded === undefined || random.chance(0.5)) return;
    // The new cluster needs nothing of the old one.
    for (const key of own) site.store.lose(key);
    const heir = await this.#found({ ...founded, name: "restored" });
    await heir.check();
    heir.end();
  }

  async #restoreBeside(): Promise<void> {
    this.awaited = "a restore beside the original doesn't end";
    const source = { site: this.site, state: this.objects.state };
    const untilMs = this.#random.chance(0.5) ? this.#restores.anyTime(source) : undefined;
    const founded = await this.#restores.restore(source, untilMs);
    if (founded === undefined || !this.#plan.hasTwin) return;
    const twin = await this.#found({ ...founded, name: "twin" });
    await this.#tidy(twin.objects);
    await this.#tidy(this.objects);
    await twin.check();
    twin.end();
    this.#world.count("twins");
  }

  async #found(parts: RestoredClusterParts): Promise<RestoredCluster> {
    const heir = new RestoredCluster(this.#world, parts);
    this.#clusters.push(heir.objects);
    this.awaited = `${parts.name} doesn't lead`;
    while (!heir.isLeader) await sleep(this.#clock, lookMs);
    this.awaited = `${parts.name} doesn't serve its records`;
    return heir;
  }

  /** Ends the original, and recovers from its leader. The new cluster must copy what it needs. */
  async recover(): Promise<void> {
    const world = this.#world;
    const node = world.leader();
    if (node === undefined || world.mayBeDamaged(node.name)) return;
    for (const each of world.nodes) each.crash("kill");
    this.awaited = "a recovery doesn't end";
    const founded = await this.#restores.recover(this.site, node);
    const heir = await this.#found({ ...founded, name: "recovered" });
    await heir.check();
    await this.#tidy(heir.objects);
    const { store } = this.site;
    for (const key of store.keys(`${this.objects.clusterId}/`)) store.lose(key);
    await heir.check();
  }
}
