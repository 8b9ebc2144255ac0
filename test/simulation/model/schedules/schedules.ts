/**
 * Schedules, which all programs declare again and again, and sometimes change or delete. Their
 * records are jobs like any other. planned-times.ts checks them. After the faults, each schedule
 * must run, and is then deleted, so that the cluster can come to rest.
 */
import type { Call } from "../call.ts";
import type { Feature, Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { Program } from "../program.ts";
import { lateMsMax } from "../queues/progress.ts";
import { Settings } from "../settings.ts";
import type { SchedulePlan } from "./plan.ts";
import { judgeTimes } from "./planned-times.ts";
import type { Meaning } from "./planned-times.ts";
import { noValue } from "./schedule-ledger.ts";
import type { TrueSchedule } from "./schedule-ledger.ts";

export function schedules(scene: Scene): Feature {
  const plan = scene.world.plan.model?.schedules;
  if (plan === undefined) return { actions: {} };
  const planner = new Planner(scene, plan);
  const onAny =
    (run: (program: Program, handle: Handle, name: string) => Promise<unknown>) =>
    async (program: Program): Promise<unknown> =>
      run(program, program.anyHandle(), program.random.pick(plan.names));
  return {
    actions: {
      declare: {
        weight: 16,
        isEssential: true,
        run: onAny(async (...terms) => planner.declare(...terms)),
      },
      delete: { weight: 1.5, run: onAny(async (...terms) => planner.delete(...terms)) },
      list: { weight: 2, run: onAny(async (...terms) => planner.list(...terms)) },
    },
    probe: async (program) => planner.probe(program),
    finish: async (program) => planner.finish(program),
    judge: () => planner.judge(),
  };
}

class Planner {
  readonly #scene: Scene;
  readonly #plan: SchedulePlan;
  readonly #settings: Settings<TrueSchedule>;
  /** By value. */
  readonly #meanings = new Map<string, Meaning>();
  /** The schedules that the probe waits for, and since when. */
  readonly #awaitedMs = new Map<TrueSchedule, number>();

  constructor(scene: Scene, plan: SchedulePlan) {
    this.#scene = scene;
    this.#plan = plan;
    this.#settings = new Settings(scene.world);
  }

  async declare(program: Program, handle: Handle, name: string): Promise<void> {
    const { random } = program;
    const { rules, changeRate } = this.#plan;
    const isChange = random.chance(changeRate);
    const even = isChange ? random.pick(rules) : rules[0];
    const key = isChange && random.chance(0.5) ? "a1" : undefined;
    // A loop's check finds a record's log by its value and its offset.
    const value = `${name}-${handle.likelyLog?.id ?? "new"}-${rules.indexOf(even)}-${key ?? name}`;
    if (!this.#meanings.has(value)) this.#scene.writes.expect([value]);
    this.#meanings.set(value, { ...even, name, key: key ?? name });
    const what = `schedule ${value} ${JSON.stringify(even.rule)} through ${String(handle)}`;
    const work = handle.api.schedule(name, even.rule, value, key === undefined ? {} : { key });
    await this.#follow(program.begin(what, work), handle, name, value);
  }

  async delete(program: Program, handle: Handle, name: string): Promise<void> {
    const what = `unschedule ${name} through ${String(handle)}`;
    await this.#follow(program.begin(what, handle.api.unschedule(name)), handle, name, noValue);
  }

  /** A change that is acknowledged has been in force at some moment of its call. */
  async #follow(call: Call, handle: Handle, name: string, value: string): Promise<void> {
    const mayBeFor = (schedule: TrueSchedule): boolean =>
      schedule.name === name && handle.mayUse(schedule.log);
    this.#settings.calls.push({ values: { value }, call, mayBeFor });
    await call.ended;
    if (call.answer === undefined || this.#valuesDuring(call, handle, name).includes(value)) return;
    const what = `the call of step ${call.beganAt} is acknowledged, but ${name} never was ${value}`;
    this.#scene.world.violate("lost", what);
  }

  async list(program: Program, handle: Handle, name: string): Promise<void> {
    const call = await program.call(`schedules through ${String(handle)}`, handle.api.schedules());
    const isListed = call.answer?.value.some((schedule) => schedule.name === name);
    // A node that has no leader answers with what it has, so only a name's past is certain.
    const values = this.#valuesDuring({ ...call, beganAt: 0 }, handle, name);
    if (isListed !== true || values.some((value) => value !== noValue)) return;
    this.#scene.world.violate("stranger", `${String(handle)} lists ${name}, which nobody has set`);
  }

  /** The values that a name has had since a call began, in any log that the call may have used. */
  #valuesDuring({ beganAt }: Call, handle: Handle, name: string): string[] {
    const { ledger } = this.#scene;
    return [...ledger.logs.values()]
      .filter((log) => handle.mayUse(log))
      .flatMap((log) => ledger.schedules.find(log, name)?.valuesSince(beganAt) ?? [noValue]);
  }

  /** @returns true once no schedule is left. */
  async probe(program: Program): Promise<boolean> {
    const live = this.#scene.ledger.schedules.all.filter(({ isLive }) => isLive);
    const over = live.filter((schedule) => !this.#isAwaited(schedule));
    await Promise.all(
      over.map(async ({ log, name }) => this.delete(program, program.handle(log.name), name)),
    );
    if (live.length === 0) this.#awaitedMs.clear();
    return live.length === 0;
  }

  /** A call or a late request that was under way during the probe can declare a schedule again. */
  async finish(program: Program): Promise<string | undefined> {
    if (this.#settings.calls.some(({ call }) => call.endedAt === Infinity)) return "a call is open";
    const { simulation, lateRequests } = this.#scene.world;
    if (simulation.nowMs < lateRequests.lastMs) return "a request is late";
    return (await this.probe(program)) ? undefined : "a schedule is left";
  }

  /** True until the schedule has run in a healthy cluster, or if nothing about time is promised. */
  #isAwaited(schedule: TrueSchedule): boolean {
    const { ledger, world } = this.#scene;
    const { log, name, declarations } = schedule;
    const { value = noValue, wallMs: setMs = 0 } = declarations.at(-1) ?? {};
    const sinceMs = this.#awaitedMs.get(schedule) ?? ledger.wallMs;
    this.#awaitedMs.set(schedule, sinceMs);
    const hasRun = ledger.schedules.records.some(
      (record) =>
        record.log === log &&
        record.wallMs >= sinceMs &&
        this.#meanings.get(record.value)?.name === name,
    );
    if (hasRun || !world.wallClocks.areTrusted) return false;
    const dueMs = Math.max(sinceMs, setMs) + (this.#meanings.get(value)?.periodMs ?? 0);
    if (ledger.wallMs <= dueMs + lateMsMax) return true;
    return world.violate("schedule-late", `${String(schedule)} is more than ${lateMsMax} ms late`);
  }

  judge(): void {
    const { ledger, world } = this.#scene;
    for (const schedule of ledger.schedules.all) {
      this.#settings.judge(schedule);
      judgeTimes(this.#scene, schedule, this.#meanings);
    }
    for (const [value, { name }] of this.#meanings) {
      const stranger = ledger.byValue.get(value)?.find(({ log, offset }) => {
        const isPlanned = ledger.schedules.records.some(
          (record) => record.log === log && record.offset === offset,
        );
        return !isPlanned || ledger.schedules.find(log, name) === undefined;
      });
      if (stranger === undefined) continue;
      const where = `${stranger.offset} of ${String(stranger.log)}`;
      world.violate("stranger", `no schedule has planned ${value} at ${where}`);
    }
  }
}
