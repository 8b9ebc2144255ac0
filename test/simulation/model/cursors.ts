/**
 * Consumers that commit or stall, and operators who set, reset, show and delete cursors. Each claim
 * has a higher epoch than all earlier claims under that name. A cursor keeps its consumers'
 * filter. moves.ts checks how cursors move.
 */
import type { CursorDescription } from "../../../src/common/api/log-description.ts";
import { mayActAt } from "./call.ts";
import type { Call } from "./call.ts";
import { CursorReader, shortLeaseMs } from "./cursor-reader.ts";
import type { Feature, Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import type { Program } from "./program.ts";

export function cursors(scene: Scene): Feature {
  const operator = new Operator(scene);
  const commit = async (program: Program): Promise<void> =>
    new CursorReader(scene, program).runCommits();
  scene.ledger.cursorWatchers.push(({ type }, { fault }) => {
    if (fault === undefined && (type === "lapse" || type === "resume"))
      scene.world.count(`changes of a claim: ${type}`);
  });
  const onAny =
    (run: (program: Program, handle: Handle, name: string) => Promise<unknown>) =>
    async (program: Program): Promise<unknown> =>
      run(program, program.anyHandle(), program.random.pick(program.plan.cursorNames));
  const setTwice = async (...terms: Parameters<Operator["set"]>): Promise<void> => {
    await operator.set(...terms);
    await operator.set(...terms);
  };
  return {
    actions: {
      commit: { weight: 7, isLong: true, run: commit },
      stall: { weight: 1, isLong: true, run: async (program) => stall(scene, program) },
      set: { weight: 5, run: onAny(async (...terms) => operator.set(...terms)) },
      show: { weight: 1, run: onAny(async (...terms) => operator.show(...terms)) },
      delete: { weight: 1.5, run: onAny(async (...terms) => operator.delete(...terms)) },
      ...(scene.world.plan.badDay && { setTwice: { weight: 6, run: onAny(setTwice) } }),
    },
    probe: async (program) => operator.probe(program),
    judge: () => {
      checkEpochs(scene);
      const { peaks } = scene.ledger;
      const { cursorsMax = Infinity } = scene.world.plan.model?.limits ?? {};
      if (peaks.cursors <= cursorsMax) return;
      scene.world.violate("limit", `there were ${peaks.cursors} cursors, not ${cursorsMax}`);
    },
  };
}

/** Runs a consumer whose process stands still. Half of them have a cursor without any rival. */
async function stall(scene: Scene, parent: Program): Promise<void> {
  const { random, plan } = parent;
  const own = `all-${parent.name}`;
  const name = random.chance(0.5) ? own : random.pick(plan.cursorNames);
  await parent.withChild(async (program) => {
    const reader = new CursorReader(scene, program, name);
    await reader.runStalling(async () => {
      program.freeze();
      await Promise.all([
        parent.pause(random.between(shortLeaseMs, 2.5 * shortLeaseMs)),
        name === own && tryOtherFilter(scene, parent, reader),
      ]);
      program.thaw();
    });
  });
}

/** A cursor that a consumer has claimed, and that no operator moves, refuses any other filter. */
async function tryOtherFilter(
  { ledger, world }: Scene,
  program: Program,
  { handle: { log }, name }: CursorReader,
): Promise<void> {
  const cursor = ledger.liveCursors().find((one) => one.name === name && one.log === log);
  if (cursor === undefined) return;
  const handle = program.handle(cursor.log.name);
  const read = async (): Promise<void> => {
    const options = { cursor: name, keyPrefix: "b", exclusive: false };
    for await (const _ of handle.api.consume(options)) return;
  };
  const what = `loop with another filter on ${name} through ${String(handle)}`;
  const { answer, error } = await program.call(what, read());
  if (error?.code === "invalid-request") world.count("other filters refused");
  if (answer !== undefined && cursor.deletedAt === Infinity)
    world.violate("skipped", `a ${what} isn't refused`);
}

/** A cursor at offset 0 is shown at the start of its log. */
function isShownAs(stored: number, shown: number, { likelyLog }: Handle): boolean {
  return shown === stored || (stored === 0 && shown <= (likelyLog?.startOffset ?? 0));
}

function checkEpochs({ ledger, world }: Scene): void {
  const highest = new Map<string, number>();
  for (const { log, name, states } of ledger.cursors.values()) {
    const path = `${log.name}/${name}`;
    for (const [nth, { epoch, holder, at }] of states.entries()) {
      if (holder === "" || states[nth - 1]?.epoch === epoch) continue;
      const before = highest.get(path) ?? 0;
      if (epoch <= before) {
        world.violate(
          "epoch",
          `a claim of ${path} got epoch ${epoch} after ${before}, at step ${at}`,
        );
      }
      highest.set(path, epoch);
    }
  }
}

class Operator {
  readonly #scene: Scene;
  #probeCount = 0;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  async set(program: Program, handle: Handle, name: string): Promise<boolean> {
    const { random } = program;
    const { startOffset = 0, records = [] } = handle.likelyLog ?? {};
    // Half of the calls rewind, to read records again.
    const stands = this.#scene.ledger
      .liveCursors()
      .find((cursor) => cursor.name === name && cursor.log === handle.likelyLog)
      ?.states.at(-1)?.offset;
    const limit = random.pick([stands ?? 0, records.length]);
    const to = random.integer(startOffset, Math.max(startOffset, limit));
    const reset = random.chance(0.6);
    const what = `${reset ? "reset" : "move"} of ${name} to ${to} through ${String(handle)}`;
    const call = program.begin(what, handle.api.setCursor(name, to, { reset }));
    this.#scene.moves.all.push({ type: "set", handle, name, call, to, reset });
    const offset = await this.#offsetIn(call, handle, what);
    if (offset === undefined) return false;
    if (reset ? isShownAs(to, offset, handle) : offset >= to) return true;
    // A cursor at the oldest record is already past a trimmed offset, so the move changes nothing.
    // The answer can still show a reader's first commit, of another record that is gone.
    const { log } = handle;
    const states = log === undefined ? [] : this.#scene.ledger.statesSince(log, name, call.beganAt);
    const wasAtOldest = states.some((state) => state.offset === 0);
    if (!reset && wasAtOldest && to < (log?.startOffset ?? 0)) return true;
    return this.#scene.world.violate("lost", `the ${what} leaves it at ${offset}`);
  }

  async show(program: Program, handle: Handle, name: string): Promise<void> {
    const { ledger, world } = this.#scene;
    const what = `look at ${name} through ${String(handle)}`;
    const call = program.begin(what, handle.api.cursor(name));
    const offset = await this.#offsetIn(call, handle, what);
    if (offset === undefined || handle.log === undefined) return;
    const states = ledger.statesSince(handle.log, name, call.beganAt);
    if (states.some((state) => isShownAs(state.offset, offset, handle))) return;
    world.violate("stale-read", `a ${what} shows ${offset}, where it didn't stand during the call`);
  }

  /** Checks that an answer is about the right log. @returns undefined if the call fails. */
  async #offsetIn(
    call: Call<CursorDescription>,
    handle: Handle,
    what: string,
  ): Promise<number | undefined> {
    await call.ended;
    handle.checkError(call);
    const cursor = this.#scene.ledger.cursors.get(call.answer?.value.id ?? 0);
    if (cursor !== undefined) handle.used(cursor.log, `the ${what}`);
    return call.answer?.value.offset;
  }

  async delete(program: Program, handle: Handle, name: string): Promise<void> {
    const { ledger, moves, world } = this.#scene;
    const what = `deletion of ${name} through ${String(handle)}`;
    const call = program.begin(what, handle.api.deleteCursor(name));
    moves.all.push({ type: "delete", handle, name, call });
    await call.ended;
    handle.checkError(call);
    const isDone = [...ledger.cursors.values()].some(
      (cursor) =>
        cursor.name === name && handle.mayUse(cursor.log) && mayActAt(call, cursor.deletedAt),
    );
    if (call.answer === undefined || isDone) return;
    world.violate("wrong-log", `the ${what} succeeded, but no such cursor of its log was deleted`);
  }

  async probe(program: Program): Promise<boolean> {
    const { ledger } = this.#scene;
    const { cursorsMax = Infinity } = program.plan.limits;
    for (const { log, name } of ledger.liveCursors().slice(cursorsMax - 1)) {
      // A topic's name is refused once the topic has several partitions.
      const isSplit = ledger.liveLogs().some((other) => other.name === `${log.name}~1`);
      await this.delete(program, program.handle(isSplit ? `${log.name}~0` : log.name), name);
    }
    this.#probeCount += 1;
    return this.set(program, program.handle("default"), `probe-${this.#probeCount}`);
  }
}
