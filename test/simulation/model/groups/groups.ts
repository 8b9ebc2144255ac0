/**
 * Consumers that share a cursor. They join, leave, freeze and crash, while records arrive and an
 * operator moves the group. history.ts has the checks, and deploy.ts those of waits.
 */
import type { CursorRecord } from "../../../../src/client/grpc/cursors/cursor-record.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import type { Feature, Scene } from "../feature.ts";
import type { Program } from "../program.ts";
import { Deploy } from "./deploy.ts";
import { GroupHistory } from "./history.ts";
import type { GroupPlan } from "./plan.ts";

const cursor = "group";
const names = { input: "a", output: "b" };
/** Errors after which the consumer continues with its next share. */
const losses = new Set(["cursor-taken", "cursor-moved"]);
const left = new ProglogError("outcome-unknown", "The consumer has left.");

export function groups(scene: Scene, plan: GroupPlan): Feature {
  const group = new Group(scene, plan);
  const move = async (program: Program): Promise<void> => group.move(program);
  const consume = async (program: Program): Promise<void> => group.consume(program);
  return {
    actions: {
      append: { weight: 30, isEssential: true, run: async (program) => group.append(program) },
      consume: { weight: 20, isEssential: true, isLong: true, run: consume },
      visit: { weight: 2, isLong: true, run: consume },
      intrude: { weight: 0.5, isLong: true, run: async (program) => group.intrude(program) },
      ...(plan.isMoved && { move: { weight: 1, isEssential: true, run: move } }),
    },
    prepare: async (program) => group.create(program),
    finish: async (program) => (await group.drain(program)) ?? group.deploy(program),
    judge: () => group.judge(),
  };
}

class Group {
  readonly #scene: Scene;
  readonly #plan: GroupPlan;
  readonly #history: GroupHistory;
  /** Where the input ended when the group had no lag. */
  #drainedOffset = 0;
  #hasDeployed = false;

  constructor(scene: Scene, plan: GroupPlan) {
    this.#scene = scene;
    this.#plan = plan;
    this.#history = new GroupHistory(scene);
  }

  async create(program: Program): Promise<void> {
    const { retentionMs } = this.#plan;
    for (const [name, settings] of [
      [names.input, { retentionMs }],
      [names.output, {}],
    ] as const) {
      while (this.#scene.ledger.liveLog(name) === undefined && !program.isStopped) {
        await program.call(`creation of ${name}`, program.client.createLog(name, settings));
        await program.pause(20);
      }
    }
  }

  async append(program: Program): Promise<void> {
    const { random } = program;
    const keys = Array.from({ length: random.integer(1, 6) }, () =>
      random.chance(0.1) ? undefined : `ü${random.integer(1, this.#plan.keyCount)}`,
    );
    const { writes } = this.#scene;
    await writes.send(program, writes.make(program.handle(names.input), keys));
  }

  async move(program: Program): Promise<void> {
    const { random } = program;
    const end = this.#scene.ledger.liveLog(names.input)?.records.length ?? 0;
    const to = random.pick([random.integer(Math.max(0, end - 30), end), "latest" as const]);
    const reset = random.chance(0.6);
    const { api } = program.handle(names.input);
    await program.call(`move of the group to ${to}`, api.setCursor(cursor, to, { reset }));
  }

  /** A plain consumer's commit must not move the cursor while others share it. */
  async intrude(program: Program): Promise<void> {
    const { ledger, world } = this.#scene;
    const sharesNow = () => ledger.state.cursors.find(({ name }) => name === cursor)?.shares ?? [];
    const [first] = sharesNow();
    if (first === undefined) return;
    const shared = (): boolean => sharesNow().some(({ consumer }) => consumer === first.consumer);
    const row = ledger.state.cursors.find(({ name }) => name === cursor);
    const put = {
      type: "put",
      log: names.input,
      name: cursor,
      id: row?.cursor,
      offset: 0,
    } as const;
    const { host } = program.random.pick(world.nodes);
    const asking = program.reach(host, 0, async (at) => at.core().cursors.change(put));
    const { answer } = await program.call("a plain commit", asking);
    if (answer !== undefined && shared()) world.violate("unasked", "a plain commit has succeeded");
  }

  /** Runs one consumer for a while. Some get a process of their own, which freezes or dies. */
  async consume(parent: Program): Promise<void> {
    const { random } = parent;
    const lifeMs = random.pick([random.between(0, 60), random.between(200, 3000), 8000]);
    const leaving = new AbortController();
    const hasMishap = random.chance(this.#plan.mishapRate);
    const program = hasMishap ? parent.spawn() : parent;
    const call = program.begin("shared consumer", this.#loop(program, leaving.signal));
    await Promise.race([parent.pause(lifeMs), call.ended]);
    if (hasMishap && random.chance(0.5)) {
      program.die();
      return;
    }
    if (hasMishap) {
      program.freeze();
      await parent.pause(random.between(500, 3000));
      program.thaw();
      await parent.pause(random.between(0, 1000));
    }
    leaving.abort(left);
    await call.ended;
    this.#checkError(call.error);
  }

  #checkError(error: ProglogError | undefined): void {
    if (error === undefined || error === left || error.retryable || error.outcome === "unknown")
      return;
    if (error.code === "unknown-log") return;
    this.#scene.world.violate("group-error", `a shared consumer has failed: ${error.message}`);
  }

  async #loop(program: Program, signal: AbortSignal): Promise<void> {
    const { random } = program;
    const { api } = program.handle(names.input);
    const leaseMs = random.pick([1000, 2000]);
    const onTrimmed = (): void => this.#scene.world.count("shared consumers that were overtaken");
    const options = { cursor, shared: true, follow: true, leaseMs, signal, onTrimmed };
    const size = { max: random.pick([2, 10, 1000]), waitMs: random.pick([0, 0, 20, 500]) };
    const loop = random.chance(0.3) ? api.consume(options) : api.batches({ ...options, ...size });
    const meanMs = random.pick([0.1, 5, 50]);
    for await (const item of loop) {
      const work = program.pause(random.chance(0.01) ? 2500 : random.exponential(meanMs));
      await this.#handle(program, [item].flat(), work).catch((error: unknown) => {
        if (!(error instanceof ProglogError) || !losses.has(error.code)) throw error;
        this.#scene.world.count(`shared commits that failed with ${error.code}`);
      });
    }
  }

  async #handle(program: Program, records: CursorRecord[], work: Promise<void>): Promise<void> {
    const end = this.#history.begin(records);
    try {
      await work;
      await this.#finish(program, records);
      this.#history.finished(records);
    } finally {
      end();
    }
  }

  async #finish(program: Program, records: readonly CursorRecord[]): Promise<unknown> {
    const after = records.at(-1);
    if (!this.#plan.hasOutput) return after?.commit();
    const outputs = records.map((record) => this.#history.outputOf(record));
    return program.handle(names.output).api.produceBatch(outputs, { after });
  }

  /** Runs two consumers for a moment. @returns What is missing until the group has no lag. */
  async drain(program: Program): Promise<string | undefined> {
    const { ledger, world } = this.#scene;
    if (Object.values(names).some((name) => ledger.liveLog(name) === undefined)) return undefined;
    const end = ledger.liveLog(names.input)?.records.length ?? 0;
    const row = () => ledger.state.cursors.find(({ name }) => name === cursor);
    const leaving = new AbortController();
    const calls = [1, 2].map(() =>
      program.begin("last consumer", this.#loop(program, leaving.signal)),
    );
    const isDrained = (): boolean =>
      Math.max(row()?.offset ?? -1, ledger.liveLog(names.input)?.startOffset ?? 0) >= end;
    for (let waits = 0; waits < 100 && !isDrained(); waits += 1)
      await new Promise<void>((resolve) => void world.simulation.schedule(100, resolve));
    const lack = isDrained() ? undefined : `offset ${row()?.offset} of ${end}`;
    leaving.abort(left);
    for (const call of calls) await call.ended.then(() => this.#checkError(call.error));
    if (lack === undefined) this.#drainedOffset = end;
    return lack;
  }

  /** Runs the plan's deploy once. @returns What `drain` returns afterwards. */
  async deploy(program: Program): Promise<string | undefined> {
    const [scene, plan] = [this.#scene, this.#plan.deploy];
    const hasLogs = Object.values(names).every((name) => scene.ledger.liveLog(name) !== undefined);
    if (plan === undefined || this.#hasDeployed || !hasLogs) return undefined;
    this.#hasDeployed = true;
    const calls = { append: this.append.bind(this), handle: this.#handle.bind(this) };
    await new Deploy({ scene, plan, log: names.input, cursor, ...calls }, program).run();
    return this.drain(program);
  }

  judge(): void {
    const [input, output] = Object.values(names).map((name) => this.#scene.ledger.liveLog(name));
    if (input === undefined || output === undefined) return;
    // A rewind that the network has held back may apply after the last consumers have stopped.
    const row = this.#scene.ledger.state.cursors.find(({ name }) => name === cursor);
    const endOffset = Math.min(this.#drainedOffset, row?.offset ?? Infinity);
    if (this.#plan.hasOutput) this.#history.judgeOutput(input, output, endOffset);
    else this.#history.judgeDeliveries(input, endOffset);
  }
}
