/**
 * Creating logs, changing what they keep, and deleting them while programs use them. A log is
 * deleted or trimmed only if somebody asked for that, and there are never too many logs.
 */
import { topicOf } from "../../../src/common/api/log-description.ts";
import type { LogSettings } from "../../../src/common/api/log-description.ts";
import { mayActAt } from "./call.ts";
import type { Feature, Scene } from "./feature.ts";
import type { TrueLog } from "./ledger.ts";
import type { Program } from "./program.ts";
import { anyRemoval } from "./removal/plan.ts";
import type { Settings } from "./settings.ts";

const hourMs = 3_600_000;

export function logs(scene: Scene): Feature {
  const keeper = new Keeper(scene);
  return {
    actions: {
      create: { weight: 1.5, run: async (program) => keeper.createAny(program) },
      replace: { weight: 0.4, run: async (program) => keeper.replace(program) },
      ...(scene.world.plan.badDay && {
        changeTwice: { weight: 6, run: async (program) => keeper.changeTwice(program) },
      }),
      ...(scene.world.plan.model?.removal && {
        change: { weight: 2, run: async (program) => keeper.createAny(program) },
      }),
    },
    prepare: async (program) => keeper.prepare(program),
    probe: async (program) => keeper.probe(program),
    judge: () => keeper.judge(),
  };
}

function anySettings({ world }: Scene, { random, plan }: Program): LogSettings {
  const retention = random.chance(plan.retentionRate)
    ? random.pick(plan.retentions)
    : random.pick([{}, { retentionBytes: 0, retentionMs: 0 }]);
  const keys = random.chance(0.95);
  const local = world.plan.bucket && random.pick(world.plan.bucket.locals);
  return { ...retention, keys, ...(plan.removal && anyRemoval(random, plan.removal)), ...local };
}

class Keeper {
  readonly #scene: Scene;
  readonly #settings: Settings<TrueLog>;
  #probeCount = 0;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.#settings = scene.logSettings;
  }

  async prepare(program: Program): Promise<void> {
    const { logNames } = program.plan;
    await Promise.all(
      logNames.map(async (name) => this.create(program, name, anySettings(this.#scene, program))),
    );
    await this.#keepOne(program);
  }

  /** Without any log, the other features have nothing to work with. */
  async #keepOne(program: Program): Promise<void> {
    const isLive = (name: string): boolean => this.#scene.ledger.liveLog(name) !== undefined;
    while (!program.isStopped && !program.plan.logNames.some(isLive)) {
      await this.createAny(program);
      await program.pause(50);
    }
  }

  async createAny(program: Program): Promise<void> {
    const { logNames } = program.plan;
    const missing = logNames.filter((name) => this.#scene.ledger.liveLog(name) === undefined);
    const name = program.random.pick([...logNames, ...missing, ...missing]);
    await this.create(program, name, anySettings(this.#scene, program));
  }

  /** An operator changes a log, and then thinks better of it. */
  async changeTwice(program: Program): Promise<void> {
    const { name } = program.anyHandle();
    await this.create(program, name, { retentionMs: program.random.pick([1, 2, 3]) * hourMs });
    await this.create(program, name, { retentionMs: program.random.pick([0, 4 * hourMs]) });
  }

  async create(program: Program, name: string, settings: LogSettings): Promise<boolean> {
    const { ledger, world } = this.#scene;
    const what = `creation of ${name} ${JSON.stringify(settings)}`;
    const call = program.begin(what, program.client.createLog(name, { ...settings, force: true }));
    // An earlier try may have changed a log that was deleted during the call.
    const mayBeFor = (log: TrueLog): boolean =>
      log.name === name &&
      (log.id === (call.answer?.value.id ?? log.id) || log.deletedAt <= call.endedAt);
    this.#settings.calls.push({ values: settings, call, mayBeFor });
    this.#scene.creations.push({ name, call });
    await call.ended;
    const { answer, beganAt } = call;
    if (answer === undefined) return false;
    const log = ledger.logs.get(answer.value.id);
    if (log?.name !== name || log.deletedAt < beganAt) {
      const truth = `which isn't the log with this name since step ${beganAt}`;
      world.violate("wrong-log", `the ${what} returns the id ${answer.value.id}, ${truth}`);
    }
    return true;
  }

  /** Deletes a log. Usually, another log gets its name at once. */
  async replace(program: Program): Promise<void> {
    const name = program.random.pick(program.plan.logNames);
    if (name === "default") return;
    await this.#delete(program, name);
    if (program.random.chance(0.8))
      await this.create(program, name, anySettings(this.#scene, program));
    await this.#keepOne(program);
  }

  async #delete(program: Program, name: string): Promise<void> {
    const { ledger, world } = this.#scene;
    const call = program.begin(`deletion of ${name}`, program.client.deleteLog(name));
    this.#scene.deletions.push({ name, call });
    await call.ended;
    const isDone = [...ledger.logs.values()].some(
      (log) => log.name === name && mayActAt(call, log.deletedAt),
    );
    if (call.answer === undefined || isDone) return;
    world.violate("lost", `${program.name} has deleted ${name}, but no such log was deleted`);
  }

  async probe(program: Program): Promise<boolean> {
    const { ledger, world } = this.#scene;
    const named = ledger.liveLogs().slice(1);
    for (const { name } of named.slice(world.plan.options.logsMax - 1)) {
      await this.#delete(program, topicOf(name));
    }
    this.#probeCount += 1;
    return this.create(program, `probe-${this.#probeCount}`, {});
  }

  judge(): void {
    const { ledger, world } = this.#scene;
    for (const log of ledger.logs.values()) {
      this.#judgeTrims(log);
      // Kafka's topics have calls of their own.
      if (world.plan.model?.logNames.includes(log.name) === true) this.#settings.judge(log);
      if (log.deletedAt === Infinity) continue;
      const deletions = this.#scene.deletions
        .filter(({ name, call }) => name === topicOf(log.name) && mayActAt(call, log.deletedAt))
        .map(({ call }) => call);
      if (deletions.length === 0) {
        const what = `${String(log)} went at step ${log.deletedAt}`;
        world.violate("unasked", `no call explains that ${what}`);
      }
      this.#settings.judgeDeletion(log, deletions);
    }
    const { logsMax } = world.plan.options;
    if (ledger.peaks.logs <= logsMax) return;
    world.violate("limit", `there were ${ledger.peaks.logs} logs, but the limit is ${logsMax}`);
  }

  /** Retention by age deletes no record before its time. */
  #judgeTrims(log: TrueLog): void {
    const { world } = this.#scene;
    const unasked = log.trims.filter(({ isAsked }) => isAsked !== true);
    if (unasked[0] === undefined || log.hasHadSizeLimit) return;
    const keptMs = Math.min(...log.settings.map(({ retentionMs }) => retentionMs || Infinity));
    if (keptMs === Infinity) {
      const what = `was trimmed at step ${unasked[0].at}, but never had a retention`;
      world.violate("unasked", `${String(log)} ${what}, and no call explains that`);
    }
    if (!world.wallClocks.areTrusted) return;
    for (const { startOffset, wallMs } of unasked) {
      const newest = log.records
        .slice(0, startOffset)
        .findLast(({ removed }) => (removed?.wallMs ?? Infinity) > wallMs);
      const { timestampMs = 0, wallMs: appendedMs = 0 } = newest ?? {};
      const ageMs = wallMs - Math.min(timestampMs, appendedMs);
      if (ageMs >= keptMs - world.wallClocks.slackMs) continue;
      const what = `lost a record after ${ageMs} ms, but keeps them for ${keptMs} ms`;
      world.violate("unasked", `${String(log)} ${what}`);
    }
  }
}
