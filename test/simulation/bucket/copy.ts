/**
 * Copies of the nodes run on a network of their own, with the original's id and bucket, and both
 * clusters take writes. All nodes are copied, because only a leader uses the bucket.
 *
 * The copy may delete nothing that the original needs (shared-store.ts). A restore may refuse two
 * histories, but whatever it returns is one of them at one entry. Once the copy's objects are
 * deleted, the original's backup must catch up, and a restore must give its records.
 */
import { UnreachableTime } from "../../../src/restore/bucket/backup-catalog.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import type { StateMachine } from "../../../src/state-machine/state-machine.ts";
import { allSegments } from "../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import type { World } from "../world.ts";
import { backgroundLog, BackgroundWriter } from "./background-writer.ts";
import type { BucketRun } from "./bucket-run.ts";
import { concerns } from "./expected-failures.ts";
import { killLeader } from "./object-loss.ts";
import type { Restores } from "./restores.ts";
import { copyPrefix } from "./shared-store.ts";

export class Copy {
  readonly #world: World;
  readonly #run: BucketRun;
  readonly #restores: Restores;
  readonly #random: SeededRandom;
  readonly #network: SimulatedNetwork;
  /** The copy's records after each entry. */
  readonly #prints = new Map<number, string>();
  #nodes: SimulatedNode[] = [];

  constructor(world: World, run: BucketRun, restores: Restores) {
    this.#world = world;
    this.#run = run;
    this.#restores = restores;
    this.#random = new SeededRandom(world.plan.seed, "copy");
    this.#network = new SimulatedNetwork(world.simulation, this.#random);
  }

  /** Call this after any state machine has applied an entry. */
  note(machine: StateMachine): void {
    if (!this.#nodes.some(({ life }) => life?.core.replica.state.bucket === machine.bucket)) return;
    this.#prints.set(machine.appliedIndex, printOf(machine.capture()));
  }

  async run(): Promise<void> {
    const [world, run, random] = [this.#world, this.#run, this.#random];
    const scribe = new BackgroundWriter(world, world.network, "scribe");
    const rival = new BackgroundWriter(world, this.#network, "rival");
    const hasBackup = world.plan.options.backupKeepMs > 0;
    const isFirst = hasBackup && random.chance(0.7);
    await scribe.begin();
    if (random.chance(0.5)) await this.#untilUnderWay(scribe);
    this.#nodes = world.nodes.map((node) => this.#copyOf(node, isFirst));
    world.inject("copy", "", isFirst ? "uploads first" : "starts after the original's uploads");
    if (isFirst) for (const { name } of world.nodes) run.faults.barred.add(name);
    else if (!hasBackup) await this.#untilMarked(scribe);
    else await this.#untilUploaded(scribe);
    for (const node of this.#nodes) node.start();
    await Promise.all([scribe.write(random.integer(0, 6)), rival.write(random.integer(1, 6))]);
    await scribe.pause(random.exponential(300));
    // Only a new leader stops its uploads if the copy is ahead.
    if (isFirst && random.chance(0.5)) killLeader(world);
    run.faults.barred.clear();
    await Promise.all([scribe.write(random.integer(0, 9)), rival.write(random.integer(0, 9))]);
    await scribe.pause(random.exponential(1000));
    if (this.#nodes.some(({ life }) => life?.core.replica.isLeader)) world.count("copies that led");
    for (const node of this.#nodes) node.crash("kill");
    if (!hasBackup) return;
    await this.#restore(undefined);
    await scribe.write(random.integer(0, 9));
    await this.#restore(undefined);
    await this.#restore(this.#restores.anyTime(run.copyOfBucket()));
    await this.#cure(scribe);
  }

  async #cure(scribe: BackgroundWriter): Promise<void> {
    const { site } = this.#run;
    this.#run.beginStage("the backup doesn't come back after a copy");
    for (const key of site.ofCopies) site.store.lose(key);
    this.#prints.clear();
    await this.#untilUploaded(scribe);
    await this.#restore(undefined, { isCured: true });
    this.#world.count("backups that came back after a copy");
  }

  /** Waits for a marker of an entry that the copy lacks. The original may fill no segment. */
  async #untilMarked(scribe: BackgroundWriter): Promise<void> {
    const { site, objects } = this.#run;
    const ends = this.#world.nodes.map(({ life }) => life?.core.replica.status().lastIndex ?? 0);
    const folder = `${objects.clusterId}/markers/`;
    const isLater = (key: string): boolean =>
      parseInt(key.slice(folder.length)) > Math.max(...ends);
    this.#run.awaited = "the original uploads no marker";
    await scribe.write(1);
    while (!site.store.keys(folder).some(isLater)) await scribe.pause(100);
  }

  /** Tries to reach a moment at which the bucket has a segment whose entry is still to come. */
  async #untilUnderWay(scribe: BackgroundWriter): Promise<void> {
    const { site, objects } = this.#run;
    const count = (): number => site.store.keys(`${objects.clusterId}/segments/`).length;
    await scribe.write(3);
    const before = count();
    for (let left = 300; left > 0 && count() <= before; left -= 1) await scribe.pause(1);
    if (count() > before) this.#world.count("copies during an upload");
  }

  async #untilUploaded(scribe: BackgroundWriter): Promise<void> {
    const { objects } = this.#run;
    await scribe.write(9);
    const { appliedIndex } = objects.state;
    while ((this.#run.awaited = objects.workLeft({ ...objects.state, appliedIndex }) ?? "") !== "")
      await scribe.pause(100);
  }

  #copyOf({ name, disk }: SimulatedNode, isFirst: boolean): SimulatedNode {
    const world = this.#world;
    const caller = copyPrefix + name;
    const say = (fields: object, event: string): void =>
      world.note(caller, "copy", `${event} ${JSON.stringify(fields)}`);
    // Until the original writes, a copy can't know that it is one, and lets old bases expire
    // (ADR-0060). With real times, that takes days.
    const keep = isFirst && { backupKeepMs: 3_600_000 };
    return new SimulatedNode({
      simulation: world.simulation,
      network: this.#network,
      random: new SeededRandom(world.plan.seed, caller),
      disk: disk.fork("kill"),
      options: { ...world.optionsOf(name, false), ...keep },
      logger: { ...silentLogger, info: say, warn: say, error: say },
      membershipLookMs: 0,
      limits: world.plan.limits,
      adjust: (parts) => ({ ...parts, bucket: this.#run.site.view(caller, parts.clock) }),
      onFailed: (_node, error) => {
        if (!world.mayBeDamaged(name)) world.fail("crash", `${caller}: ${error.stack ?? ""}`);
      },
    });
  }

  async #restore(untilMs: number | undefined, { isCured = false } = {}): Promise<void> {
    const world = this.#world;
    const source = this.#run.copyOfBucket();
    this.#run.awaited = "a restore after a copy doesn't end";
    const { result } = await this.#restores.attempt(source, untilMs);
    if (result instanceof Error) {
      world.note("", "restore", result.message);
      const isFork = /two (histories|versions)/.test(result.message);
      if (isFork && !isCured) {
        world.count("restores that refused two histories");
        return;
      }
      if (untilMs !== undefined && result instanceof UnreachableTime) return;
      const { site, state } = source;
      if ([...site.spoiled].some((key) => concerns(result, key, state.clusterId))) return;
      return world.violate("histories", `a restore after a copy fails: ${result.stack ?? ""}`);
    }
    const { index, checkpoint } = result;
    const original = this.#restores.history[index]?.state;
    const print = printOf(checkpoint);
    if (original && print === printOf(original)) world.count("restores of a copied original");
    else if (print === this.#prints.get(index)) world.count("restores of a copy");
    else world.violate("histories", `a restore of entry ${index} has neither history: ${print}`);
  }
}

/** Of the log that both clusters write. Repeated erasures may add to the others. */
function printOf(state: Checkpoint): string {
  const log = state.named?.logs.find(({ row }) => row.name === backgroundLog)?.row.log;
  const refs = allSegments(state).filter((ref) => ref.log === log && ref.bytes > 0);
  return refs.map((ref) => `${ref.baseOffset}-${ref.endOffset}:${ref.checksum}`).join();
}
