/**
 * One model for all features. Programs with the real client mix the actions of all features at
 * random, and each feature checks its promises against what really happened (ledger.ts).
 */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { writeFillerLog } from "../disk-space/filler-log.ts";
import type { FinalLog } from "../history/history.ts";
import type { World } from "../world.ts";
import { appends } from "./appends.ts";
import { atomic } from "./atomic/atomic.ts";
import { isRefused } from "./call.ts";
import { careless } from "./careless/careless.ts";
import { cursors } from "./cursors.ts";
import type { Action, Feature, Scene } from "./feature.ts";
import { groups } from "./groups/groups.ts";
import { kafka } from "./kafka/kafka.ts";
import { keys } from "./keys.ts";
import { Ledger } from "./ledger.ts";
import type { TrueLog } from "./ledger.ts";
import { logs } from "./logs.ts";
import { Moves } from "./moves.ts";
import { pipelines } from "./pipelines.ts";
import type { ModelPlan } from "./plan.ts";
import { Program } from "./program.ts";
import { queues } from "./queues/queues.ts";
import { reads } from "./reads.ts";
import { removal } from "./removal/removal.ts";
import { results } from "./results.ts";
import { schedules } from "./schedules/schedules.ts";
import { Settings } from "./settings.ts";
import { transactions } from "./transactions.ts";
import { trims } from "./trims.ts";
import { Writes } from "./writes.ts";

/** A new feature joins the model here. */
const features: Readonly<Record<string, (scene: Scene) => Feature>> = {
  // Its probe comes first, because others delete topics to make room.
  kafka,
  // It finds out which trims were asked for, before the others judge them.
  trims,
  logs,
  appends,
  reads,
  keys,
  cursors,
  results,
  pipelines,
  // Its probe ends the schedules, whose jobs would keep the queues busy.
  schedules,
  queues,
  removal,
  atomic,
};

function featuresOf(scene: Scene, plan: ModelPlan): [string, Feature][] {
  if (plan.group) return [["groups", groups(scene, plan.group)]];
  if (plan.transactionKeys) return [["transactions", transactions(scene, plan.transactionKeys)]];
  if (plan.careless) return [["careless", careless(scene, plan.careless)]];
  return Object.entries(features).map(([name, make]) => [name, make(scene)]);
}

/** A program skips a wave while this many actions are under way. Mere retries show little. */
const actionsMax = 12;
const sleepy = { waveMs: 300, waveActionsMax: 2 };
const probePauseMs = 200;

export class Model {
  readonly plan: ModelPlan;
  readonly ledger: Ledger;
  /** The feature whose probe hasn't succeeded yet. */
  probing = "";
  /** While this is true, programs skip most waves. */
  isSlow = false;
  readonly #scene: Scene;
  readonly #features: readonly (readonly [string, Feature])[];
  readonly #actions: readonly Action[];
  readonly #programs: readonly [Program, ...Program[]];

  constructor(world: World, plan: ModelPlan) {
    const random = new SeededRandom(world.plan.seed, "actions");
    const ledger = new Ledger(world.simulation);
    const writes = new Writes(world, ledger, plan.limits.producers?.named ?? Infinity);
    const moves = new Moves(world, ledger);
    const scene = {
      world,
      ledger,
      writes,
      moves,
      deletions: [],
      creations: [],
      erasures: { calls: [] },
      logSettings: new Settings<TrueLog>(world),
      tally: { reads: 0 },
    };
    this.plan = plan;
    this.ledger = ledger;
    this.#scene = scene;
    this.#features = featuresOf(scene, plan);
    // Each seed leaves out some actions and prefers others, as it does with faults.
    this.#actions = this.#features
      .flatMap(([, { actions }]) => Object.values(actions))
      .map((action) => {
        const factor = random.pick([action.isEssential === true ? 1 : 0, 1, 1, 1, 4]);
        return { ...action, weight: action.weight * factor };
      });
    const [first = "", ...others] = plan.programs;
    const onlyHost = (): string | undefined =>
      random.chance(0.25) ? random.pick(["n1", random.pick(world.nodes).host]) : undefined;
    this.#programs = [
      new Program(scene, plan, first),
      ...others.map((name) => new Program(scene, plan, name, onlyHost())),
    ];
  }

  /** Watches the nodes of this process. @returns A function that ends the watch. */
  watch(): () => void {
    const ends = [
      this.ledger.watch(),
      ...this.#features.flatMap(([, { watch }]) => watch?.() ?? []),
    ];
    return () => {
      for (const end of ends) end();
    };
  }

  /** Fills most of each small disk. */
  async fill(): Promise<void> {
    await writeFillerLog(this.#scene, this.#programs[0]);
  }

  /** Lets the programs work. Resolves when they are stopped and all their calls have ended. */
  async work(): Promise<void> {
    const [first] = this.#programs;
    await Promise.all(this.#features.map(async ([, { prepare }]) => prepare?.(first)));
    await Promise.all([
      ...this.#programs.map(async (program) => this.#work(program)),
      ...this.#features.map(async ([, { accompany }]) => accompany?.(first)),
    ]);
  }

  /**
   * All programs start their actions in waves, at the same moments. So calls race with each other,
   * and share messages and syncs, which take most steps.
   */
  async #work(program: Program): Promise<void> {
    const { random } = program;
    const { simulation } = this.#scene.world;
    const isSleeper = this.plan.sleepers.includes(program.name);
    const { waveMs, waveActionsMax } = isSleeper ? sleepy : this.plan;
    const total = this.#actions.reduce((sum, { weight }) => sum + weight, 0);
    const underWay = new Map<Promise<unknown>, Action>();
    const startAny = (): void => {
      let left = random.between(0, total);
      const action = this.#actions.find(({ weight }) => (left -= weight) < 0);
      if (action === undefined) return;
      if (action.isLong === true && [...underWay.values()].includes(action)) return;
      const work: Promise<unknown> = action.run(program).then(() => underWay.delete(work));
      underWay.set(work, action);
    };
    while (!program.isStopped) {
      const skips = underWay.size >= actionsMax || (this.isSlow && random.chance(0.9));
      const count = skips ? 0 : random.integer(0, waveActionsMax);
      for (let nth = 0; nth < count; nth += 1) startAny();
      await program.pause(waveMs - (simulation.nowMs % waveMs) + 0.01);
    }
    await Promise.all(underWay.keys());
  }

  stop(): void {
    for (const program of this.#programs) program.stop();
  }

  /** Resolves when the probe of each feature has succeeded. */
  async serve({ isWhole }: { readonly isWhole: boolean }): Promise<void> {
    const [first] = this.#programs;
    for (const [name, { probe, finish }] of this.#features) {
      this.probing = name;
      while ((await probe?.(first)) === false) await this.#pause();
      while (isWhole && finish !== undefined) {
        const lack = await finish(first);
        if (lack === undefined) break;
        this.probing = `${name}: ${lack}`;
        await this.#pause();
      }
    }
  }

  async #pause(): Promise<void> {
    const { simulation } = this.#scene.world;
    await new Promise<void>((resolve) => void simulation.schedule(probePauseMs, resolve));
  }

  /** Checks the whole history. */
  judge(): void {
    this.#scene.writes.judge();
    for (const [, { judge }] of this.#features) judge?.();
    if (this.plan.group === undefined) this.#scene.moves.judge();
  }

  /** Checks that a node still holds the records that were appended to a log. */
  judgeCopy(log: TrueLog, { node, startOffset = 0, records, mayLag }: FinalLog): void {
    const wanted = log.records.slice(log.startOffset).filter(({ removed }) => !removed);
    const isWhole = startOffset === log.startOffset && records.length === wanted.length;
    const isSame = records.every(({ offset, value }) => {
      const record = log.records[offset];
      return record?.value === value && record.removed === undefined;
    });
    if (isSame && (isWhole || mayLag === true)) return;
    this.#scene.world.violate("divergence", `${node} doesn't hold the records of ${String(log)}`);
  }

  /** How the calls that append have ended, and how many records loops have got. */
  counts(): { acknowledged: number; unknown: number; rejected: number; reads: number } {
    const calls = this.#scene.writes.all.flatMap((write) => write.calls);
    const acknowledged = calls.filter(({ answer }) => answer !== undefined).length;
    const rejected = calls.filter(isRefused).length;
    const unknown = calls.length - acknowledged - rejected;
    return { acknowledged, unknown, rejected, reads: this.#scene.tally.reads };
  }
}
