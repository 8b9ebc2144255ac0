/** Measures the points of a run, each together with the disk, and with etcd if that is wanted. */
import { EtcdCluster } from "../etcd/cluster.ts";
import { findConnections, measureEtcd } from "../etcd/point.ts";
import type { EtcdMeasured } from "../etcd/point.ts";
import { timeFdatasync, timeRoundTrip } from "../machine/yardsticks.ts";
import type { BenchOptions } from "../options.ts";
import type { Timing } from "./measure.ts";
import { pointGroups } from "./points.ts";
import type { Point } from "./points.ts";
import { pointLine } from "./results.ts";
import type { PointResult } from "./results.ts";
import { Rounds, takeTurns, warmUp } from "./rounds.ts";
import type { Stage } from "./stage.ts";

/** Number of syncs that are timed before each measured point, and again after it. */
const syncCount = 300;

interface Surroundings {
  readonly stage: Stage;
  readonly etcd: EtcdCluster | undefined;
  readonly roundTripMs: number;
  readonly timing: Timing;
  readonly warmCalls: number;
}

export async function measurePoints(
  stage: Stage,
  options: BenchOptions,
  say: (line: string) => void,
): Promise<{ readonly roundTrip: object; readonly points: readonly PointResult[] }> {
  const trip = await timeRoundTrip(2_000);
  const roundTrip = { p50Ms: trip.percentile(0.5), p99Ms: trip.percentile(0.99) };
  const times = `p50 ${roundTrip.p50Ms.toFixed(3)} ms, p99 ${roundTrip.p99Ms.toFixed(3)} ms`;
  say(`round trip of 128 B, no disk: ${times}`);
  const { timing, warmCalls, peer, within } = options;
  const etcd = peer === "etcd" ? await EtcdCluster.start(within) : undefined;
  const surroundings = { stage, etcd, roundTripMs: roundTrip.p50Ms, timing, warmCalls };
  try {
    const points: PointResult[] = [];
    for (const group of pointGroups(options)) {
      const results = await measureGroup(group, surroundings);
      points.push(...results);
      say(results.map(pointLine).join("\n"));
    }
    return { roundTrip, points };
  } catch (error) {
    if (etcd !== undefined) process.stderr.write(`${etcd.logs()}\n`);
    throw error;
  } finally {
    await etcd?.close();
  }
}

/** Measures points in several rounds, in turn with each other and with etcd. */
async function measureGroup(
  group: readonly Point[],
  surroundings: Surroundings,
): Promise<PointResult[]> {
  const { stage, etcd, timing, warmCalls } = surroundings;
  const all: { readonly own: Rounds<PointResult>; readonly puts?: Rounds<EtcdMeasured> }[] = [];
  for (const point of group) {
    await warmUp(warmCalls, async (first) => point.measure(stage, first));
    const own = new Rounds(async () => measurePoint(point, surroundings));
    const inFlight = point.putsInFlight;
    if (etcd === undefined || inFlight === undefined) {
      all.push({ own });
      continue;
    }
    const connections = await findConnections(etcd, inFlight, timing);
    const shape = { inFlight, connections };
    await warmUp(warmCalls, async (first) => measureEtcd(etcd, shape, first));
    all.push({ own, puts: new Rounds(async () => measureEtcd(etcd, shape, timing)) });
  }
  await takeTurns(all.flatMap(({ own, puts }) => (puts === undefined ? [own] : [own, puts])));
  await stage.client.close();
  return all.map(({ own, puts }) =>
    puts === undefined ? own.median : { ...own.median, etcd: puts.median },
  );
}

/** Measures a point once, and the disk just before and after it. */
async function measurePoint(
  { name, measure }: Point,
  { stage, roundTripMs, timing }: Surroundings,
): Promise<PointResult> {
  const syncs = await timeFdatasync(stage.cluster.directory, syncCount);
  const measured = await measure(stage, timing);
  await timeFdatasync(stage.cluster.directory, syncCount, syncs);
  const fdatasyncMs = syncs.percentile(0.5);
  const { p50Ms } = measured;
  return {
    name,
    ...measured,
    fdatasyncMs,
    p50OverFdatasync: p50Ms === undefined ? undefined : p50Ms / fdatasyncMs,
    p50OverFloor: p50Ms === undefined ? undefined : p50Ms / (fdatasyncMs + roundTripMs),
  };
}
