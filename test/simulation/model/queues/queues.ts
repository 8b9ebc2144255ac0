/**
 * Work queues: producers of jobs, workers that start, close and die, and operators. runs.ts checks
 * each start of a handler, and job-history.ts each change of a job. After the faults, all jobs must
 * get done.
 */
import type { JobStatus, QueueSettings } from "../../../../src/common/api/queues/queues.ts";
import {
  optionalQueueDefaults,
  queueSettings,
} from "../../../../src/common/api/queues/settings.ts";
import { lessSafeSettings } from "../../../../src/common/api/safer-settings.ts";
import type { Feature, Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import type { Program } from "../program.ts";
import { Settings } from "../settings.ts";
import { Answers } from "./answers.ts";
import { Chains } from "./chains.ts";
import type { Selection } from "./chains.ts";
import { Events } from "./events.ts";
import { JobHistory } from "./job-history.ts";
import type { Order } from "./job-history.ts";
import { JobOptions } from "./job-options.ts";
import { addOldDeadJobs, addUnreadable } from "./old-dead-jobs.ts";
import { eventLogOf } from "./plan.ts";
import type { QueuePlan } from "./plan.ts";
import { Progress } from "./progress.ts";
import type { TrueQueue } from "./queue-ledger.ts";
import { Rewinds } from "./rewinds.ts";
import { Runs } from "./runs.ts";
import { deadBefore } from "./strict.ts";
import { Worker } from "./workers.ts";
import type { WorkerParts } from "./workers.ts";

const usualKeys = ["a1", "a1", "a2", "b", "c"];
/** The keys of a bad day. The first is the busy one, and has the same CRC-32 as the second. */
const [busyKey, twinKey] = ["plumless", "buckeroo"];
/** A delay that no run outlasts. */
const farMs = 3_600_000;
/** After the faults, low limits stay only for this many jobs, because more would take too long. */
const limitedJobsMax = 6;

export function queues(scene: Scene): Feature {
  const plan = scene.world.plan.model?.queues;
  if (plan === undefined) return { actions: {} };
  const office = new Office(scene, plan);
  const work = async (program: Program): Promise<void> => office.work(program);
  const crash = async (program: Program): Promise<void> => office.crashWithLeaders(program);
  return {
    actions: {
      add: { weight: 45, run: async (program) => office.add(program) },
      addToo: { weight: 15, run: async (program) => office.add(program) },
      work: { weight: 30, isLong: true, run: work },
      workToo: { weight: 10, isLong: true, run: work },
      die: { weight: 10, isLong: true, run: async (program) => office.workAndDie(program) },
      set: { weight: 5, run: async (program) => office.set(program) },
      status: { weight: 4, run: async (program) => office.status(program, office.any(program)) },
      select: { weight: 12, run: async (program) => office.select(program) },
      jobs: { weight: 6, run: async (program) => office.jobs(program) },
      ...(scene.world.plan.badDay && {
        list: { weight: 6, run: async (program) => office.list(program, office.any(program)) },
        setToo: { weight: 8, run: async (program) => office.set(program) },
      }),
      ...(plan.controls && {
        control: { weight: 3, run: async (program) => office.control(program) },
        cancel: { weight: 10, run: async (program) => office.cancel(program) },
        lookUp: { weight: 14, run: async (program) => office.lookUp(program) },
      }),
      ...(plan.hasCrashes === true && {
        work: { weight: 40, isLong: true, isEssential: true, run: crash },
        workToo: { weight: 20, isLong: true, run: crash },
        die: { weight: 1, isLong: true, run: async (program) => office.workAndDie(program) },
        look: { weight: 50, run: async (program) => office.look(program) },
      }),
      ...(plan.hasJobOptions === true && {
        add: { weight: 60, isEssential: true, run: async (program) => office.addJobs(program) },
        work: { weight: 40, isLong: true, isEssential: true, run: work },
        toggle: { weight: 3, run: async (program) => office.togglePriorities(program) },
      }),
      ...(plan.hasEvents === true && {
        events: {
          weight: 25,
          isEssential: true,
          run: async (program) => office.setEvents(program),
        },
        history: { weight: 12, run: async (program) => office.history(program) },
      }),
      ...(plan.rewinds === true && {
        rewind: { weight: 15, isEssential: true, run: async (program) => office.rewind(program) },
      }),
      ...(plan.chainRate !== undefined && {
        stop: { weight: 30, isEssential: true, run: async (program) => office.stopChain(program) },
      }),
      ...((plan.settings.order === "strict" || (plan.rewinds ?? plan.chainRate) !== undefined) &&
        plan.hasCrashes !== true && {
          work: { weight: 40, isLong: true, isEssential: true, run: work },
        }),
      delete: {
        weight: 0.8,
        run: async (program) => office.order(program, office.any(program), "delete"),
      },
    },
    prepare: async (program) => office.prepare(program),
    watch: () => office.events.watch(),
    probe: async (program) => office.probe(program),
    judge: () => office.judge(),
  };
}

/** A program's object for a queue. */
type QueueRef = Pick<WorkerParts, "handle" | "queue">;

class Office {
  readonly events: Events;
  readonly #history: JobHistory;
  readonly #options: JobOptions;
  readonly #answers: Answers;
  readonly #chains: Chains;
  readonly #rewinds: Rewinds;
  readonly #settings: Settings<TrueQueue>;
  readonly #scene: Scene;
  readonly #plan: QueuePlan;
  readonly #runs: Runs;
  /** The workers of the probe. */
  readonly #finishers = new Map<
    TrueQueue,
    { readonly worker: Worker; readonly progress: Progress }
  >();

  constructor(scene: Scene, plan: QueuePlan) {
    this.#scene = scene;
    this.#plan = plan;
    this.#runs = new Runs(scene);
    this.events = new Events(scene, this.#runs);
    this.#chains = new Chains(scene, this.#runs);
    this.#history = new JobHistory(scene, this.#runs, this.#chains);
    this.#options = new JobOptions(scene, this.#runs, plan);
    this.#answers = new Answers(scene, this.#runs);
    this.#rewinds = new Rewinds(scene, this.#runs, this.#answers);
    this.#settings = new Settings(scene.world);
  }

  async prepare(program: Program): Promise<void> {
    if (this.#plan.oldDeadCount === undefined) return;
    await addOldDeadJobs(this.#scene, this.#runs, { program, plan: this.#plan });
  }

  judge(): void {
    this.#rewinds.judge();
    this.#history.judge();
    this.#options.judge();
    if (this.#plan.hasEvents === true) this.events.judge();
    for (const queue of this.#scene.ledger.queues.all.values()) {
      if (queue.isRewound) continue;
      this.#settings.judge(queue);
      if (queue.deletedAt === Infinity) continue;
      const deletions = this.#history.ordersFor(queue, "delete", queue.deletedAt);
      this.#settings.judgeDeletion(
        queue,
        deletions.map(({ call }) => call),
      );
    }
  }

  #anyKey({ random }: Program): string {
    const { badDay } = this.#scene.world.plan;
    if (badDay === undefined) return random.pick(usualKeys);
    return random.chance(badDay.busyRate) ? busyKey : random.pick([twinKey, twinKey, "a1", "b"]);
  }

  any(program: Program): QueueRef {
    const { random } = program;
    return this.#place(program.anyHandle(), random.pick(this.#plan.names), random.chance(0.2));
  }

  #place(handle: Handle, name: string, isLatest = false): QueueRef {
    const from = isLatest ? "latest" : "earliest";
    return { handle, queue: handle.api.queue(name, { ...this.#plan.settings, from }) };
  }

  async add(program: Program): Promise<void> {
    const { ledger, writes } = this.#scene;
    const { random } = program;
    const handle = program.anyHandle();
    const length = random.pick([1, 1, 2, 4]);
    const keys = Array.from({ length }, () =>
      random.chance(0.85) ? this.#anyKey(program) : undefined,
    );
    if (!random.chance(this.#plan.delayRate)) {
      await writes.send(program, writes.make(handle, keys));
      return;
    }
    const delayMs = random.pick([30, 200, 200, 1000, farMs]);
    const delay = random.chance(0.7) ? { delayMs } : { runAtMs: ledger.wallMs + delayMs };
    if (random.chance(0.1)) {
      await addUnreadable(this.#scene, this.#runs, { program, handle, keys });
      return;
    }
    const write = writes.make(handle, keys);
    for (const { value } of write.records) this.#runs.delays.set(value, delay);
    await writes.send(
      program,
      write,
      "delayMs" in delay ? delay : { runAt: new Date(delay.runAtMs) },
    );
  }

  async addJobs(program: Program): Promise<void> {
    await this.#options.add(program, this.any(program), () => this.#anyKey(program));
  }

  async togglePriorities(program: Program): Promise<void> {
    const place = this.any(program);
    await this.#change(program, place, { priorities: false });
    await program.pause(program.random.between(0, 600));
    await this.#change(program, place, { priorities: true });
  }

  /** Turns events on, and seldom off. */
  async setEvents(program: Program): Promise<void> {
    const place = this.any(program);
    const { handle } = place;
    const events = program.random.chance(0.05) ? null : eventLogOf(handle.name);
    if (this.#storedAt(place)?.events === events) return;
    await this.events.createLog(program, handle.name);
    await this.#change(program, place, { events });
  }

  async history(program: Program): Promise<void> {
    const place = this.any(program);
    await this.events.history(program, place, this.#anyOffset(program, place.handle));
  }

  /** Most workers have options that the queue accepts. */
  #start(program: Program, place: QueueRef, isDiligent = false, slowKey?: string): Worker {
    const parts = { scene: this.#scene, runs: this.#runs, chains: this.#chains, plan: this.#plan };
    const {
      handle,
      queue: { name },
    } = place;
    const stored = isDiligent || program.random.chance(0.9) ? this.#storedAt(place) : undefined;
    const mayHaveResults = this.#plan.hasJobOptions === true && !isDiligent;
    const any = (): Handle =>
      typeof stored?.results === "string" ? program.handle(stored.results) : program.anyHandle();
    const other = mayHaveResults ? any() : handle;
    const results = other.name === handle.name ? undefined : other;
    const declared = this.#plan.settings;
    const settings = { ...optionalQueueDefaults, ...(stored ?? declared) };
    const lax = lessSafeSettings(queueSettings, { stored: settings, declared });
    // Without its period, a rate would be declared for the default one.
    const left = lax.includes("startsPerMs") ? [...lax, "startsMax"] : lax;
    const omitted = Object.fromEntries(left.map((setting) => [setting, undefined]));
    const options = { ...declared, ...omitted, from: "earliest" } as const;
    const queue =
      results === undefined && lax.length === 0
        ? place.queue
        : handle.api.queue(name, { ...options, ...(results && { results: results.api }) });
    return new Worker({ ...parts, handle, queue, results, program, isDiligent, slowKey });
  }

  /** Undefined if there is no such queue, or it will take the first options that it gets. */
  #storedAt({ handle, queue }: QueueRef): QueueSettings | undefined {
    const known = this.#scene.ledger.queues
      .live()
      .find(({ name, log }) => name === queue.name && log.name === handle.name);
    return known?.uses.at(-1) === "look" ? undefined : known?.settings.at(-1);
  }

  async work(program: Program): Promise<void> {
    const { random } = program;
    const worker = this.#start(program, this.any(program));
    await program.pause(random.between(100, 4000));
    await worker.close(random.pick([0, 50, 2000]));
  }

  async workAndDie(parent: Program): Promise<void> {
    const program = parent.spawn();
    const worker = this.#start(program, this.any(program));
    await parent.pause(parent.random.between(100, 2000));
    if (program.random.chance(0.3)) await worker.closeClient();
    else worker.die();
  }

  /** A worker in the leader's process, which is restarted. Its jobs of one key never end. */
  async crashWithLeaders(parent: Program): Promise<void> {
    const { world } = this.#scene;
    const { handle, queue } = this.any(parent);
    for (let life = 0; life < 6 && !parent.isStopped; life += 1) {
      const program = parent.spawn();
      const place = this.#place(program.handle(handle.name), queue.name);
      const worker = this.#start(program, place, true, "a1");
      let leader = world.leader();
      while (!parent.isStopped && (leader ??= world.leader()) === world.leader())
        await parent.pause(25);
      worker.die();
    }
  }

  /** Asks for the status without settings. That creates the queue, unless it would repeat jobs. */
  async look(program: Program): Promise<void> {
    const { handle, queue } = this.any(program);
    await this.status(program, { handle, queue: handle.api.queue(queue.name, { create: true }) });
  }

  async set(program: Program): Promise<void> {
    const { random } = program;
    const place = this.any(program);
    if (random.chance(0.5)) {
      await this.#change(program, place, { paused: true });
      await program.pause(random.between(0, 600));
      await this.#change(program, place, { paused: false });
      return;
    }
    const leaseMs = random.pick([150, this.#plan.settings.leaseMs, 1500]);
    const strict = this.#plan.settings.order === "strict" ? (["strict", "strict"] as const) : [];
    const settings = this.#plan.reorders
      ? { order: random.pick(["key", "none", ...strict] as const) }
      : { leaseMs };
    await this.#change(program, place, settings);
  }

  /** Changes a limit, or which jobs of a key run. */
  async control(program: Program): Promise<void> {
    await this.#change(program, this.any(program), program.random.pick(this.#plan.controls ?? []));
  }

  /** Mostly the offset of a job that runs or is new, because these are about to change. */
  #anyOffset({ random }: Program, { likelyLog: log }: Handle): number {
    const endOffset = log?.records.length ?? 0;
    const runs = this.#runs.all.filter(({ queue }) => queue.log === log).slice(-3);
    const started = runs.map(({ record }) => record.offset);
    const recent = Math.max(0, endOffset - random.integer(1, 5));
    return random.pick([...started, recent, random.integer(0, endOffset)]);
  }

  async cancel(program: Program): Promise<void> {
    const { random } = program;
    const place = this.any(program);
    const offsets = [1, 2].map(() => this.#anyOffset(program, place.handle));
    const many = random.chance(0.2) ? {} : { key: this.#anyKey(program) };
    const selection = random.chance(0.75) ? { offsets } : many;
    await this.order(program, place, "cancel", { ...selection, state: "any" });
  }

  /** Cancels or erases a chain at the moment at which one of its steps ends. */
  async stopChain(program: Program): Promise<void> {
    const { random } = program;
    const { erase } = this.#scene.erasures;
    const { queue, record: { key } = {} } = (await this.#chains.nextStep(program)) ?? {};
    if (queue === undefined || key === undefined) return;
    const place = this.#place(program.handle(queue.log.name), queue.name);
    const selection = random.pick([{}, { key }, { key }, { keyPrefix: key.slice(0, 1) }]);
    if (erase !== undefined && random.chance(0.5)) await erase(program, place.handle, key);
    else await this.order(program, place, "cancel", { ...selection, state: "any" });
  }

  async lookUp(program: Program): Promise<void> {
    const { handle, queue } = this.any(program);
    const offset = this.#anyOffset(program, handle);
    const waitMs = program.random.pick([0, 0, 100, 1000]);
    const what = `job ${offset} of ${queue.name} within ${waitMs} ms through ${String(handle)}`;
    const call = await program.call(what, queue.job(offset, { waitMs }));
    this.#answers.checkState({ handle, name: queue.name, call }, offset);
  }

  async #change(program: Program, place: QueueRef, values: Partial<QueueSettings>): Promise<void> {
    const { handle, queue } = place;
    const what = `change to ${JSON.stringify(values)} of ${queue.name} through ${String(handle)}`;
    const call = program.begin(what, queue.set(values));
    const mayBeFor = ({ id, name, log }: TrueQueue): boolean =>
      name === queue.name && handle.mayUse(log) && id === (call.answer?.value.id ?? id);
    this.#settings.calls.push({ values, call, mayBeFor });
    await call.ended;
  }

  /** Looking at jobs must not change their order. */
  async list(program: Program, { handle, queue }: QueueRef): Promise<void> {
    const state = program.random.pick(["dead", "delayed", "delayed"] as const);
    const offsetsOf = async (): Promise<number[]> => {
      const offsets = [];
      for await (const { offset } of queue[state]()) offsets.push(offset);
      return offsets;
    };
    await program.call(
      `list of ${state} jobs of ${queue.name} through ${String(handle)}`,
      offsetsOf(),
    );
  }

  async jobs(program: Program): Promise<void> {
    const { handle, queue } = this.any(program);
    const key = this.#anyKey(program);
    const filter = program.random.pick([{}, { key }, { key }, { keyPrefix: key.slice(0, 1) }]);
    const listed = async (): Promise<Pick<JobStatus, "offset" | "state">[]> =>
      Array.fromAsync(queue.jobs(filter), ({ offset, state }) => ({ offset, state }));
    const what = `jobs ${JSON.stringify(filter)} of ${queue.name} through ${String(handle)}`;
    const call = await program.call(what, listed());
    this.#answers.checkList({ handle, name: queue.name, call }, filter);
  }

  /** Changes dead or delayed jobs. */
  async select(program: Program): Promise<void> {
    const { random } = program;
    const place = this.any(program);
    const parked = this.#scene.ledger.queues.live().flatMap((queue) => queue.parked());
    const offsets = parked.filter(() => random.chance(0.5)).map(({ offset }) => offset);
    const selection = random.pick([
      {},
      { offsets: [0, ...offsets] },
      { key: this.#anyKey(program) },
    ]);
    const type = random.pick(["retryDead", "retryDead", "dropDead", "runNow", "cancel"] as const);
    await this.order(program, place, type, selection);
  }

  async rewind(program: Program): Promise<void> {
    const place = this.any(program);
    await this.#rewinds.rewind(program, place, this.#anyOffset(program, place.handle));
  }

  async order(
    program: Program,
    { handle, queue }: QueueRef,
    type: Order["type"],
    selection: Selection & Pick<Order, "state"> = {},
  ): Promise<void> {
    const what = `${type} ${JSON.stringify(selection)} of ${queue.name} through ${String(handle)}`;
    const work: Promise<unknown> = type === "delete" ? queue.delete() : queue[type](selection);
    const call = program.begin(what, work);
    this.#history.orders.push({ type, handle, name: queue.name, call, ...selection });
    await call.ended;
  }

  /** @returns false if the call fails. */
  async status(program: Program, { handle, queue }: QueueRef): Promise<boolean> {
    const what = `status of ${queue.name} through ${String(handle)}`;
    const { answer, beganAt } = await program.call(what, queue.status());
    if (answer !== undefined) this.#answers.checkCounts(handle, answer.value, beganAt);
    return answer !== undefined;
  }

  /** Puts a worker on each queue. @returns true once no job is left. */
  async probe(program: Program): Promise<boolean> {
    const live = this.#scene.ledger.queues.live();
    const placeOf = ({ log, name }: TrueQueue): QueueRef =>
      this.#place(program.handle(log.name), name);
    // The worker of a deleted queue may serve a new one of that name, and hold up its busy key.
    for (const [queue, { worker }] of this.#finishers) if (!live.includes(queue)) worker.goOn();
    const busy = live.filter((queue) => queue.unfinished().length > 0);
    for (const queue of busy) this.#finish(program, queue);
    if (busy.length > 0) {
      await Promise.all(live.map(async (queue) => this.#clear(program, queue, placeOf(queue))));
      return false;
    }
    await Promise.all([...this.#finishers.values()].map(async ({ worker }) => worker.close(0)));
    this.#finishers.clear();
    const shown = await Promise.all(
      live.map(async (queue) => this.status(program, placeOf(queue))),
    );
    return shown.every(Boolean);
  }

  /** On a bad day, a job of the busy key runs until the jobs of all other keys are done. */
  #finish(program: Program, queue: TrueQueue): void {
    const known = this.#finishers.get(queue);
    // A worker ends at once if its program only knew an earlier log of this name.
    if (known?.worker.hasFailed === false) {
      const mayStart = known.progress.look(known.worker.slowKey);
      const { activeMax, tenantActiveMax } = queue.settings.at(-1) ?? {};
      if (!mayStart || activeMax === 1 || tenantActiveMax === 1) known.worker.goOn();
      return;
    }
    const isSlow = this.#scene.world.plan.badDay && queue.settings.at(-1)?.order !== "none";
    // A worker takes over its client's option `results`, which may name a log that is gone.
    const own = this.#plan.hasJobOptions === true ? program.spawn() : program;
    const place = this.#place(own.handle(queue.log.name), queue.name);
    const worker = this.#start(own, place, true, isSlow ? busyKey : undefined);
    this.#finishers.set(queue, { worker, progress: new Progress(this.#scene, this.#runs, queue) });
  }

  /**
   * Removes only what may rightly hold up a queue: a pause, a low limit, a far due time, too many
   * dead jobs, a dead job that blocks others, and a lease that may end before the worker's answer
   * can arrive.
   */
  async #clear(program: Program, queue: TrueQueue, place: QueueRef): Promise<void> {
    const { ledger, world } = this.#scene;
    if (queue.settings.at(-1)?.paused === true)
      await this.#change(program, place, { paused: false });
    // The worker that finishes the jobs has no log of results.
    if (typeof queue.settings.at(-1)?.results === "string")
      await this.#change(program, place, { results: null });
    const { activeMax = 0, startsMax = 0, leaseMs = Infinity } = queue.settings.at(-1) ?? {};
    // The call, the leader's confirmation there and back, the answer, and the report.
    const tripMs = 5 * world.plan.link.delayMsMax;
    if (leaseMs < tripMs) await this.#change(program, place, { leaseMs: Math.ceil(2 * tripMs) });
    const count = queue.unfinished().length;
    const low = Object.entries({ activeMax, startsMax }).filter(
      ([, max]) => max > 0 && 2 * max < count,
    );
    if (count > limitedJobsMax && low.length > 0)
      await this.#change(program, place, Object.fromEntries(low.map(([name]) => [name, count])));
    const isFull = ledger.queues.parkedCount >= (world.plan.limits.queues?.parkedMax ?? Infinity);
    if (isFull && queue.parked().some(({ state }) => state === "dead")) {
      await this.order(program, place, "dropDead");
    }
    const isBlocked = (offset: number): boolean =>
      queue.log.records
        .slice(offset, offset + 1)
        .some((job) => deadBefore(queue, job) !== undefined);
    if (queue.settings.at(-1)?.order === "strict" && queue.unfinished().some(isBlocked))
      await this.order(program, place, program.random.pick(["retryDead", "dropDead"] as const));
    const isFar = ({ state, offset }: { state: string; offset: number }): boolean => {
      const record = queue.log.records[offset];
      if (!world.wallClocks.areTrusted) return state === "delayed" || state === "retry";
      if (state !== "delayed" || record === undefined) return false;
      return this.#runs.dueMs(record, record.wallMs) > ledger.wallMs + 5000;
    };
    const offsets = queue
      .parked()
      .filter(isFar)
      .map(({ offset }) => offset);
    if (offsets.length > 0) await this.order(program, place, "runNow", { offsets });
  }
}
