/**
 * Alternates between two systems in short runs, called slices, so both see the same machine load.
 *
 * - Both make the same number of calls, so their code is equally warm and their data as large.
 * - A side's processor time also counts while it waits. So it can't hide work by postponing it.
 *   Only the idle cost that both sides have is deducted, because it would pull each ratio toward 1.
 * - A side never waits for more than one slice, because clients close their streams after a second.
 */
import { setTimeout as pause } from "node:timers/promises";

import { sum } from "./statistics.ts";

export const roles = ["client", "gateway", "leader", "followers"] as const;
export type Role = (typeof roles)[number];
type ByRole = Readonly<Record<Role, number>>;

export interface Timed {
  readonly ms: number;
  /** How long each call took. */
  readonly latenciesMs: readonly number[];
}

export interface Runner {
  /** Makes calls, and waits for all answers. A warm-up ignores the row's rate of arrivals. */
  run(calls: number, isWarmUp?: boolean): Promise<Timed>;
  /** Adds what this many calls will use up, such as jobs. */
  supply(calls: number): Promise<unknown>;
  /** Microseconds of processor time since the previous lap. */
  lap(): ByRole;
}

export interface Slice extends Timed {
  readonly calls: number;
  readonly microseconds: ByRole;
  /** The part of that time that was used during the other side's slice. */
  readonly waitingMicroseconds: number;
}

/** One slice of each side. */
export type Pair = readonly Slice[];

export interface Plan {
  readonly calls: number;
  readonly pairs: number;
}

export const sliceMs = 350;
const pairsMin = 4;

/** Runs all sides at once, which saves time. @returns The calls that each has made. */
export async function warmUp(
  runners: readonly Runner[],
  { calls, callsMin, msMax }: Readonly<Record<"calls" | "callsMin" | "msMax", number>>,
): Promise<number> {
  let [done, ms] = [0, 0];
  while (done < calls && ms < msMax) {
    const step = Math.max(callsMin, Math.min(calls - done, Math.ceil(done / 2)));
    await Promise.all(runners.map(async (runner) => runner.supply(step)));
    const times = await Promise.all(runners.map(async (runner) => runner.run(step, true)));
    ms += Math.max(...times.map((timed) => timed.ms));
    done += step;
  }
  return done;
}

/** Finds how many calls the slower side makes in a slice, and supplies all sides for the plan. */
export async function planSlices(
  runners: readonly Runner[],
  { callsMin, measureMs }: Readonly<Record<"callsMin" | "measureMs", number>>,
): Promise<Plan> {
  let [calls, callMs] = [callsMin, 0];
  for (const aimMs of [sliceMs / 4, sliceMs / 2, sliceMs]) {
    callMs = 0;
    for (const runner of runners) {
      await runner.supply(calls);
      callMs = Math.max(callMs, (await runner.run(calls)).ms / calls);
    }
    calls = Math.max(callsMin, Math.round(aimMs / callMs));
  }
  const pairs = Math.max(pairsMin, Math.round(measureMs / (calls * callMs)));
  await Promise.all(runners.map(async (runner) => runner.supply(calls * (pairs + 1))));
  return { calls, pairs };
}

/** One side's calls, and the processor time of each side in the meantime. */
interface Turn {
  readonly timed: Timed;
  readonly laps: readonly ByRole[];
}

function byRole(of: (role: Role) => number): ByRole {
  return {
    client: of("client"),
    gateway: of("gateway"),
    leader: of("leader"),
    followers: of("followers"),
  };
}

/** @returns The milliseconds that have really passed. */
async function restBriefly(): Promise<number> {
  const startMs = performance.now();
  await pause(sliceMs);
  return performance.now() - startMs;
}

export async function takeSlices(
  runners: readonly Runner[],
  { calls, pairs }: Plan,
  rest = restBriefly,
): Promise<Pair[]> {
  const lap = (): ByRole[] => runners.map((runner) => runner.lap());
  const all = Array.from({ length: pairs + 1 }, (): Turn[] => []);
  for (const turns of all) {
    for (const runner of runners) turns.push({ timed: await runner.run(calls), laps: lap() });
  }
  // The first side has had a whole slice to finish its work, so at least one side is idle now.
  const restMs = await rest();
  const resting = lap();
  const idlePerMs = byRole((role) => Math.min(...resting.map((used) => used[role])) / restMs);
  // The first pair is charged with all that came before it.
  return all.slice(1).map((turns) => pairOf(turns, calls, idlePerMs));
}

function pairOf(turns: readonly Turn[], calls: number, idlePerMs: ByRole): Pair {
  return turns.map((own, side) => {
    const used = ({ laps }: Turn, role: Role): number => laps[side]?.[role] ?? 0;
    const others = turns.filter((turn) => turn !== own);
    const waiting = byRole((role) =>
      sum(others.map((turn) => Math.max(0, used(turn, role) - idlePerMs[role] * turn.timed.ms))),
    );
    return {
      ...own.timed,
      calls,
      microseconds: byRole((role) => used(own, role) + waiting[role]),
      waitingMicroseconds: sum(Object.values(waiting)),
    };
  });
}

interface Plant {
  readonly percent: number;
  /** Like `Runner.lap`, for all roles together. */
  readonly lap: () => number;
  readonly waste: (microseconds: number) => Promise<unknown>;
}

/**
 * Plants a slowdown: each slice wastes a share of its processor time. Extra calls would add less
 * than their share, because a slice also has fixed costs.
 */
export function slowed(runner: Runner, { percent, lap, waste }: Plant): Runner {
  return {
    ...runner,
    async run(calls, isWarmUp) {
      lap();
      const timed = await runner.run(calls, isWarmUp);
      if (isWarmUp !== true) await waste((lap() * percent) / 100);
      return timed;
    },
  };
}
