/**
 * Plain appends, and appends of a producer with an id, which any program may repeat. writes.ts
 * checks each append. This file checks their order.
 */
import { isRefused } from "./call.ts";
import type { Feature, Scene } from "./feature.ts";
import type { Handle } from "./handle.ts";
import { anyKeys, conditionOn } from "./keys.ts";
import type { Program } from "./program.ts";
import { isEventLog } from "./queues/plan.ts";
import { conditionsOf, nameOf } from "./writes.ts";
import type { Write } from "./writes.ts";

export function appends(scene: Scene): Feature {
  const { ledger, writes } = scene;
  /** The plain appends, by the order of the calls. */
  const ordered: Write[] = [];
  const named = new NamedAppends(scene);

  const append = async (program: Program, handle: Handle): Promise<boolean> => {
    const write = writes.make(handle, anyKeys(program));
    ordered.push(write);
    return (await writes.send(program, write)).answer !== undefined;
  };
  const burst = async (program: Program): Promise<unknown> => {
    const handle = program.anyHandle();
    const length = program.random.integer(2, 12);
    return Promise.all(Array.from({ length }, async () => append(program, handle)));
  };
  const expect = async (program: Program): Promise<unknown> => {
    const handle = program.anyHandle();
    const expectedOffset = handle.likelyLog?.records.length ?? 0;
    return writes.send(program, writes.make(handle, anyKeys(program), { expectedOffset }));
  };
  const waitForAll = async (program: Program): Promise<unknown> =>
    writes.send(program, writes.make(program.anyHandle(), anyKeys(program)), { w: "all" });

  return {
    actions: {
      append: { weight: 14, run: async (program) => append(program, program.anyHandle()) },
      burst: { weight: 5, run: burst },
      expect: { weight: 1, run: expect },
      waitForAll: { weight: 1, run: waitForAll },
      named: { weight: 4, run: async (program) => named.append(program) },
      repeat: { weight: 4, run: async (program) => named.repeat(program) },
      ...(scene.world.plan.slowness !== undefined && {
        insist: { weight: 20, isEssential: true, run: async (program) => named.insist(program) },
      }),
    },
    probe: async (program) => {
      const name = ledger.liveLogs().findLast((log) => !isEventLog(log))?.name ?? "default";
      return append(program, program.handle(name));
    },
    judge: () => checkOrder(scene, ordered),
  };
}

function checkOrder({ world, writes }: Scene, ordered: readonly Write[]): void {
  const newest = new Map<Handle, number>();
  for (const write of ordered) {
    const offset = writes.copiesOf(write)[0]?.offset;
    if (offset === undefined) continue;
    if (offset < (newest.get(write.handle) ?? 0)) {
      world.violate("producer-order", `${nameOf(write)} is before the append of an earlier call`);
    }
    newest.set(write.handle, offset);
  }
}

/** An id has fewer appends than the cluster remembers, so that each of them can be repeated. */
const appendsOfAnId = 3;

class NamedAppends {
  readonly #scene: Scene;
  /** By sequence. */
  readonly #sent: Write[] = [];

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  async append(program: Program): Promise<void> {
    if (program.usesHttp) return;
    const handle = program.anyHandle();
    const producer = `till-${Math.floor(this.#sent.length / appendsOfAnId)}`;
    const { key, ifUnchanged } = conditionOn(program, handle);
    const terms = program.random.chance(0.6) ? { producer, ifUnchanged } : { producer };
    const write = this.#scene.writes.make(handle, [key], terms);
    this.#sent.push(write);
    await this.#send(program, handle, write);
  }

  /** Repeats an append with a condition while its first try is under way. */
  async insist(program: Program): Promise<void> {
    if (program.usesHttp) return;
    const { writes, world } = this.#scene;
    const handle = program.anyHandle();
    const { key, ifUnchanged } = conditionOn(program, handle);
    // A key can be without records again, so a later call may rightly succeed.
    if (Object.values(ifUnchanged).includes(null)) return;
    const terms = { producer: `insistent-${this.#sent.length}`, ifUnchanged };
    // On a thin link, a large entry commits long after the one before it.
    const rest = Array.from({ length: 60 }, () => undefined);
    const write = writes.make(handle, program.random.chance(0.3) ? [key, ...rest] : rest, terms);
    this.#sent.push(write);
    const tries: Promise<void>[] = [];
    while (tries.length < 6 && write.calls.every(({ endedAt }) => endedAt === Infinity)) {
      tries.push(this.#send(program, handle, write));
      await program.pause(program.random.exponential(10 * 2 ** tries.length));
    }
    await Promise.all(tries);
    const isDenied = write.calls.some(
      (call) => isRefused(call) && call.error?.code === "key-changed",
    );
    if (!isDenied || writes.copiesOf(write).length === 0 || writes.mayBeForgotten(write)) return;
    world.violate("rejected-applied", `a try of ${nameOf(write)} got key-changed`);
  }

  /** Repeats a recent append of any program, as that program would after a restart. */
  async repeat(program: Program): Promise<void> {
    const write = this.#sent.at(-program.random.integer(1, 3));
    if (program.usesHttp || write?.handle.log === undefined) return;
    const handle = program.handle(write.handle.name);
    if (handle.log === write.handle.log) await this.#send(program, handle, write);
  }

  async #send(program: Program, handle: Handle, write: Write): Promise<void> {
    const { producer: id, records } = write;
    const producer = handle.api.producer({ id });
    const options = { sequence: this.#sent.indexOf(write), ...conditionsOf(write) };
    await this.#scene.writes.follow(program, write, producer.produceBatch(records, options));
    await producer.close();
  }
}
