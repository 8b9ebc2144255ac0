/** What proglog should reach on a machine with two processors, and whether a run has reached it. */
import { pointNames } from "./points/points.js";
import type { PointResult } from "./points/results.js";
import { startNames } from "./points/starts.js";
import type { Start } from "./points/starts.js";

export interface Outcome {
  readonly point: string;
  readonly figure: string;
  /** Undefined if the run didn't measure what the figure needs. */
  readonly value: number | undefined;
  readonly aim: { readonly atMost: number } | { readonly atLeast: number };
  readonly isReached: boolean | undefined;
}

type Aim = Omit<Outcome, "value" | "isReached"> & {
  readonly of: (result: PointResult, all: readonly PointResult[]) => number | undefined;
};

const overEtcd = (point: string, atLeast: number): Aim => ({
  point,
  figure: "records/s ÷ etcd",
  of: ({ recordsPerSecond, etcd }) => etcd && recordsPerSecond / etcd.recordsPerSecond,
  aim: { atLeast },
});

const recordsPerSecond = (point: string, atLeast: number): Aim => ({
  point,
  figure: "records/s",
  of: (result) => result.recordsPerSecond,
  aim: { atLeast },
});

const aims: readonly Aim[] = [
  {
    point: pointNames.one,
    figure: "p50 ÷ etcd",
    of: ({ p50Ms, etcd }) => quotient(p50Ms, etcd?.p50Ms),
    aim: { atMost: 0.5 },
  },
  {
    point: pointNames.one,
    figure: "leader µs/rec",
    of: (result) => result.leaderCpuMicrosecondsPerRecord,
    aim: { atMost: 300 },
  },
  {
    point: pointNames.awaited,
    figure: `p50 ÷ ${pointNames.one}`,
    of: ({ p50Ms }, all) => quotient(p50Ms, all.find(({ name }) => name === pointNames.one)?.p50Ms),
    aim: { atMost: 1.1 },
  },
  recordsPerSecond(pointNames.produced, 300_000),
  {
    point: pointNames.produced,
    figure: "client RSS MB",
    of: ({ clientResidentBytesMax: bytes }) => quotient(bytes, 1_000_000),
    aim: { atMost: 200 },
  },
  overEtcd(pointNames.some, 10),
  overEtcd(pointNames.many, 35),
  overEtcd(pointNames.most, 70),
  recordsPerSecond(pointNames.http, 22_000),
  recordsPerSecond(pointNames.consumed, 2_000_000),
];

const startSecondsMax = { [startNames.one]: 0.8, [startNames.all]: 2 };

/** The outcomes of all aims whose points were measured. */
export function outcomesOf(points: readonly PointResult[], starts: readonly Start[]): Outcome[] {
  const ofPoints = aims.flatMap(({ of, ...aim }) => {
    const result = points.find(({ name }) => name === aim.point);
    return result === undefined ? [] : [outcome(aim, of(result, points))];
  });
  const ofStarts = starts.map(({ name, seconds }) =>
    outcome({ point: name, figure: "seconds", aim: { atMost: startSecondsMax[name] } }, seconds),
  );
  return [...ofPoints, ...ofStarts];
}

function outcome(aim: Omit<Outcome, "value" | "isReached">, value: number | undefined): Outcome {
  return { ...aim, value, isReached: value === undefined ? undefined : isWithin(value, aim.aim) };
}

function isWithin(value: number, aim: Outcome["aim"]): boolean {
  return "atMost" in aim ? value <= aim.atMost : value >= aim.atLeast;
}

function quotient(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? undefined : one / other;
}
