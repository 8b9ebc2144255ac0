/**
 * Calls that aren't awaited, and so share commits: appends with and without keys here, and those
 * with `after` in results.ts. Some calls give up early, so that the others must go on without them.
 */
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { Plan } from "../plan.ts";
import type { Feature, Scene } from "./feature.ts";
import { anyKeys } from "./keys.ts";
import type { Program } from "./program.ts";
import type { Write } from "./writes.ts";

/** The keys of an append that needs twice the room of a usual one. */
const large = Array<undefined>(30).fill(undefined);

/** True if most calls are plain or have `after`. Other kinds would keep breaking their chains. */
export function favoursChains({ seed }: Plan): boolean {
  return seed % 2 === 1;
}

export function withPipelines(plan: Plan): Plan {
  if (plan.model === undefined) return plan;
  const random = new SeededRandom(plan.seed, "pipelines");
  const { producers } = plan.model.limits;
  const own = producers && { producers: { ...producers, keys: random.pick([3, 20, 1000]) } };
  // With small entries, a new leader may have only the start of a series.
  const replica = { ...plan.limits.replica, entryBytesMax: random.pick([64, 1024 * 1024]) };
  const isChaining = favoursChains(plan);
  const calm = isChaining && { httpRate: 0, waveMs: 60, waveActionsMax: 3 };
  return {
    ...plan,
    faultMeanMs: isChaining ? 200 : plan.faultMeanMs,
    // A leader that is nearly full refuses a large append, but has room for a small one.
    options: { ...plan.options, pendingBytesMax: random.pick([1120, 1400, 65_536]) },
    model: { ...plan.model, ...calm, hasPipelines: true },
    limits: { ...plan.limits, ...own, replica },
  };
}

/** The options of a call that may give up early. */
export function anyPatience({ plan, random }: Program): { readonly timeoutMs?: number } {
  if (plan.hasPipelines !== true || random.chance(0.92)) return {};
  return { timeoutMs: random.pick([10, 40, 150]) };
}

export function pipelines({ world, writes }: Scene): Feature {
  if (world.plan.model?.hasPipelines !== true) return { actions: {} };
  const series = async (program: Program): Promise<void> => {
    const { random } = program;
    const handle = program.anyHandle();
    const made = Array.from({ length: random.integer(2, 16) }, () =>
      writes.make(handle, random.chance(0.15) ? large : anyKeys(program)),
    );
    const keyRate = random.pick([0.93, 0.93, 0.5]);
    const send = async (write: Write): Promise<unknown> => {
      const idempotencyKey = random.chance(keyRate) ? write.records[0]?.value : undefined;
      return writes.send(program, write, {
        ...(idempotencyKey && { idempotencyKey }),
        ...anyPatience(program),
      });
    };
    await Promise.all(made.map(send));
  };
  /** Each call comes while earlier ones are under way. */
  const trickle = async (program: Program): Promise<void> => {
    const { random } = program;
    const handle = program.anyHandle();
    const gapMs = random.pick([1, 5, 20]);
    const calls: Promise<unknown>[] = [];
    for (let left = random.integer(3, 20); left > 0 && !program.isStopped; left -= 1) {
      const write = writes.make(handle, random.chance(0.25) ? large : anyKeys(program));
      calls.push(writes.send(program, write, anyPatience(program)));
      await program.pause(random.exponential(gapMs));
    }
    await Promise.all(calls);
  };
  const copies = async (program: Program): Promise<void> => {
    const handle = program.anyHandle();
    const made = Array.from({ length: 20 }, () => writes.make(handle, anyKeys(program)));
    await Promise.all(made.map(async (write) => writes.send(program, write, { w: "all" })));
  };
  const isChaining = favoursChains(world.plan);
  writes.reroute = (program, write, options) => {
    if (options.after === undefined || !program.random.chance(0.2)) return undefined;
    const work = program.client.produceAtomic(
      [{ log: write.handle.api, records: write.records }],
      options,
    );
    return writes.follow(
      program,
      write,
      work.then(({ results }) => ({ offset: results[0]?.offset ?? -1 })),
    );
  };
  return {
    actions: {
      series: { weight: isChaining ? 3 : 20, isEssential: true, run: series },
      trickle: { weight: isChaining ? 80 : 10, isEssential: true, run: trickle },
      copies: { weight: 1, run: copies },
    },
  };
}
