/**
 * Programs that use the clients carelessly. They mix all kinds of appends without awaiting them,
 * send bad records, give up early, repeat idempotency keys, and throw from their callbacks.
 * guarantees.ts compares what each call was told with the logs.
 */
import { ProglogError } from "../../../../src/common/errors.ts";
import type { Call } from "../call.ts";
import type { Feature, Scene } from "../feature.ts";
import type { Handle } from "../handle.ts";
import { checkConditions } from "../keys.ts";
import type { Program } from "../program.ts";
import { checkResults } from "../results.ts";
import { Caller, describe } from "./caller.ts";
import type { CarelessCall } from "./caller.ts";
import { Guarantees } from "./guarantees.ts";
import { Pipeline } from "./pipeline.ts";
import type { CarelessPlan } from "./plan.ts";

export function careless(scene: Scene, plan: CarelessPlan): Feature {
  const programs = new CarelessPrograms(scene, plan);
  return {
    actions: {
      burst: { weight: 6, isEssential: true, run: async (program) => programs.burst(program) },
      pipe: { weight: 3, run: async (program) => programs.pipe(program) },
      throwAmidCalls: { weight: 1, run: async (program) => programs.throwAmidCalls(program) },
      ...(!plan.isCalm && {
        loseAnswers: { weight: 0.5, run: async (program) => loseAnswers(scene, program) },
      }),
    },
    prepare: async (program) => createLogs(program),
    probe: async () => programs.probe(),
    judge: () => programs.judge(),
  };
}

async function createLogs(program: Program): Promise<void> {
  const create = async (name: string): Promise<void> => {
    while (!program.isStopped) {
      const work = program.client.createLog(name, { keys: true });
      if ((await program.call(`creation of ${name}`, work)).answer !== undefined) return;
      await program.pause(50);
    }
  };
  await Promise.all(program.plan.logNames.map(create));
}

async function loseAnswers({ world }: Scene, program: Program): Promise<void> {
  world.inject("silence", program.name, "answers");
  for (const { host } of world.nodes) world.network.cut(host, program.name);
  await program.pause(program.random.exponential(200));
  for (const { host } of world.nodes) world.network.mend(host, program.name);
}

class CarelessPrograms {
  readonly #scene: Scene;
  readonly #plan: CarelessPlan;
  readonly #callers = new Map<Program, Caller>();
  readonly #pipelines: Pipeline[] = [];
  /** Each `flush()`, with the calls that it must wait for. */
  readonly #flushes = new Map<Call, readonly CarelessCall[]>();

  constructor(scene: Scene, plan: CarelessPlan) {
    this.#scene = scene;
    this.#plan = plan;
  }

  #callerOf(program: Program): Caller {
    const caller = this.#callers.get(program) ?? new Caller(this.#scene, this.#plan, program);
    this.#callers.set(program, caller);
    return caller;
  }

  /** Makes calls in one turn of the event loop, or with short gaps. */
  async burst(program: Program, handle = this.#callerOf(program).anyHandle()): Promise<void> {
    const { random } = program;
    const caller = this.#callerOf(program);
    const gapRate = random.pick([0, 0, 0.2, 1]);
    const calls: CarelessCall[] = [];
    const ends: Promise<void>[] = [];
    for (let left = random.integer(2, 20); left > 0 && !program.isStopped; left -= 1) {
      const call = caller.append(handle);
      calls.push(call);
      ends.push(this.#repeatAfter(caller, call));
      if (random.chance(gapRate))
        await (random.chance(0.3) ? handle.api.ready() : program.pause(random.exponential(3)));
    }
    if (random.chance(0.2)) {
      const flush = await program.call("flush", program.client.flush());
      this.#flushes.set(flush, calls);
    }
    await Promise.all(ends);
  }

  /** Repeats a key until its outcome is known, and even later if the cluster forgets no keys. */
  async #repeatAfter(caller: Caller, first: CarelessCall): Promise<void> {
    const { random, plan } = caller.program;
    await first.ended;
    if (first.options.idempotencyKey === undefined) return;
    const isUnknown = first.error?.outcome === "unknown";
    const forgets = (plan.limits.producers?.keys ?? Infinity) < 1000;
    if (!isUnknown && (forgets || random.chance(0.9))) return;
    for (let left = 3; left > 0; left -= 1) {
      if (random.chance(0.7)) await caller.program.pause(random.exponential(100));
      if (isUnknown) this.#scene.world.count("keys repeated after an unknown outcome");
      const repeat = caller.repeat(first);
      await repeat.ended;
      if (repeat.error === undefined || repeat.error.outcome === "applied") return;
    }
  }

  async pipe(program: Program): Promise<void> {
    const pipeline = new Pipeline(this.#scene, this.#callerOf(program), this.#pipelines.length);
    this.#pipelines.push(pipeline);
    const { error } = await pipeline.run();
    // A loop ends with `cursor-moved` if it has gone on after a failed append.
    if (this.#plan.isCalm && error !== undefined && error.code !== "cursor-moved")
      this.#scene.world.violate("innocent", `a loop failed with ${error.code}: ${error.message}`);
  }

  /** Ends a read with an error, often one about another log, while appends are under way. */
  async throwAmidCalls(program: Program): Promise<void> {
    const caller = this.#callerOf(program);
    const handle = caller.anyHandle();
    if (caller.reasons.length < 3) {
      const { error } = await program.call(
        "read of a missing log",
        program.handle("missing").api.endOffset(),
      );
      if (error !== undefined) caller.reasons.push(error);
    }
    const reason = program.random.pick(caller.reasons);
    const bursts: Promise<void>[] = [];
    const fail = (): Error => {
      this.#scene.world.count("errors from callbacks");
      bursts.push(this.burst(program, handle));
      return reason;
    };
    await readAndFail(program, handle, fail).catch((error: unknown) => {
      if (error !== reason && !(error instanceof ProglogError)) throw error;
    });
    await Promise.all([...bursts, this.burst(program, handle)]);
  }

  /** No mix of calls may leave a client unable to append. */
  async probe(): Promise<boolean> {
    const { writes } = this.#scene;
    const calls = [...this.#callers.keys()].flatMap((program) =>
      program.plan.logNames.map(async (name) =>
        writes.send(program, writes.make(program.handle(name), [undefined])),
      ),
    );
    return (await Promise.all(calls)).every(({ answer }) => answer !== undefined);
  }

  judge(): void {
    const scene = this.#scene;
    for (const write of scene.writes.all) checkConditions(scene, write);
    checkResults(
      scene,
      this.#pipelines.flatMap(({ results }) => results),
    );
    for (const caller of this.#callers.values()) new Guarantees(scene, this.#plan, caller).judge();
    for (const [flush, calls] of this.#flushes) {
      const open = calls.find(({ endedAt }) => endedAt > flush.endedAt);
      if (open) scene.world.violate("flush", `flush() didn't wait for ${describe(open)}`);
    }
  }
}

/** Reads a log, until a callback throws the error that `fail` returns, or a signal aborts with it. */
async function readAndFail(
  { client, random }: Program,
  { api, name }: Handle,
  fail: () => Error,
): Promise<unknown> {
  const thrower = (): never => {
    throw fail();
  };
  const method = random.pick(["consume", "batches"] as const);
  const ways: (() => Promise<unknown>)[] = [
    // No value of the model is JSON.
    async () => client.log(name, { json: true })[method]({ onInvalid: thrower }).next(),
    async () => client.log(name, { json: true }).stream("b").read({ onInvalid: thrower }),
    async () => api[method]({ key: "unused", onProgress: thrower }).next(),
    async () => api.stream("b").update(thrower),
    async () => {
      const aborting = new AbortController();
      const { signal } = aborting;
      const read = random.chance(0.5) ? api.endOffset({ signal }) : api[method]({ signal }).next();
      aborting.abort(fail());
      return read;
    },
  ];
  return random.pick(ways)();
}
