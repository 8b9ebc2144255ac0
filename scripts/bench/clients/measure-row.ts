/** Runs one benchmark case on running systems: starts its clients, warms up, and measures. */
import type { BenchOptions } from "../options.ts";
import { ratioText, resultOf, valuesText } from "../paired/figures.ts";
import { processorClock } from "../paired/processor-clock.ts";
import { planSlices, sliceMs, slowed, takeSlices, warmUp } from "../paired/slices.ts";
import type { Pair, Runner, Timed } from "../paired/slices.ts";
import { withProfiles } from "./profiles.ts";
import type { Row } from "./rows.ts";
import type { Side } from "./sides.ts";

/** Creates the logs of the rows, with their records. */
export async function fillLogs(side: Side, rows: readonly Pick<Row, "call">[]): Promise<void> {
  for (const row of rows) await side.ask("fill", { row });
  await side.settle?.();
}

/** @param percent The slowdown to plant. */
function runnerOf({ ask, clientPids, gatewayPid, pids }: Side, percent: number): Runner {
  const client = processorClock(clientPids);
  const gatewayPids = gatewayPid === undefined ? [] : [gatewayPid];
  const gateway = processorClock(gatewayPids);
  const leader = processorClock([pids.leader]);
  const followers = processorClock(pids.followers);
  const runner: Runner = {
    async run(calls, isWarmUp) {
      const parts = (await ask("run", { calls, isWarmUp })) as Timed[];
      const latenciesMs = parts.flatMap((part) => part.latenciesMs);
      return { ms: Math.max(...parts.map(({ ms }) => ms)), latenciesMs };
    },
    supply: async (calls) => ask("supply", { calls }),
    lap: () => ({ client: client(), gateway: gateway(), leader: leader(), followers: followers() }),
  };
  if (percent === 0) return runner;
  const lap = processorClock([...clientPids, ...gatewayPids, pids.leader, ...pids.followers]);
  const waste = async (microseconds: number) => ask("waste", { microseconds });
  return slowed(runner, { percent, lap, waste });
}

function profiledPids(sides: readonly Side[], { name, shape }: Row): Record<string, number> {
  const pids: Record<string, number> = {};
  for (const side of sides.filter(({ cluster }) => cluster !== undefined)) {
    const prefix = `${side.name}-${name}-${shape.clients}x${shape.depth}`;
    pids[`${prefix}-leader`] = side.pids.leader;
    for (const [at, pid] of side.clientPids.entries()) pids[`${prefix}-client${at || ""}`] = pid;
    if (side.gatewayPid !== undefined) pids[`${prefix}-gateway`] = side.gatewayPid;
  }
  return pids;
}

/** @param sides The side that is judged comes first, in the pairs too. */
export async function measureRow(
  sides: readonly Side[],
  { row, round }: { readonly row: Row; readonly round: number },
  { warmCalls, timing, plant = 0, profiles, set }: BenchOptions,
  say: (line: string) => void,
): Promise<Pair[]> {
  const startMs = performance.now();
  const inOrder = <T>(both: readonly T[]): readonly T[] =>
    round % 2 === 0 ? both : both.toReversed();
  await Promise.all(inOrder(sides).map(async ({ ask }) => ask("start", { row })));
  const runners = inOrder(sides.map((side, at) => runnerOf(side, at === 0 ? plant : 0)));
  const { shape, perSecond = 0, sliceCallsMin = shape.clients * shape.depth } = row;
  const callsMin = Math.max(sliceCallsMin, Math.ceil((perSecond * sliceMs) / 1000));
  const calls = Math.ceil(warmCalls * (row.warmShare ?? 1));
  // A call that age makes a hundred times slower must not hold up the verdict.
  const msMax = set === "age" ? 5000 : Infinity;
  const warmed = await warmUp(runners, { calls, callsMin, msMax });
  const plan = await planSlices(runners, { callsMin, measureMs: timing.measureMs });
  const take = async () => (await takeSlices(runners, plan)).map(inOrder);
  const pairs = await (profiles === undefined
    ? take()
    : withProfiles(profiles, profiledPids(sides, row), take));
  await Promise.all(sides.map(async ({ ask }) => ask("end")));
  for (const { name, pids, leaderPid } of sides) {
    if ((await leaderPid()) !== pids.leader) throw new Error(`The leader of ${name} has changed.`);
  }
  const { microseconds } = resultOf(row.title, [pairs]);
  const ratio = sides.length > 1 ? ` = ${ratioText(microseconds, 3)}` : "";
  const seconds = ((performance.now() - startMs) / 1000).toFixed(0);
  say(
    `round ${round + 1}, ${row.title}: ${valuesText(microseconds)} µs${ratio}; ` +
      `${plan.pairs} slices of ${plan.calls} calls after ${warmed}, ${seconds} s`,
  );
  return pairs;
}
