/** The workloads, called points, that the benchmark measures on a cluster of three nodes. */
import type { ClientUse } from "../loads/client-process.ts";
import { HttpLoad } from "../loads/http-load.ts";
import { RpcLoad } from "../loads/rpc-load.ts";
import type { BenchOptions } from "../options.ts";
import { measureClient, measureLoad } from "./measure.ts";
import type { Measured, Timing } from "./measure.ts";
import type { ClientStage, Stage } from "./stage.ts";

export interface Point<On = Stage> {
  readonly name: string;
  /** How many puts into etcd are comparable with the point. */
  readonly putsInFlight?: number;
  /** The point that this one is divided by. */
  readonly yardstick?: string;
  readonly measure: (stage: On, timing: Timing) => Promise<Measured>;
}

const httpShape = { connections: 64, valueBytes: 128 };

/** The points that other systems have too. */
export const clientPoints = [
  clientPoint("await produce() 128 B", "await produce"),
  clientPoint("produce() 128 B", "produce"),
  clientPoint("consume() 128 B", "consume"),
] as const;

/**
 * The points that the options ask for. The points of a group are compared with each other.
 */
export function pointGroups({ only, set }: BenchOptions): Point[][] {
  const [single, many, reads] = clientPoints;
  const depths = [64, 1024, 16_384];
  const usual = [
    [rpcPoint(1), single],
    ...depths.map((inFlight) => [rpcPoint(inFlight)]),
    ...[1, ...depths].map((inFlight) => [rpcPoint(inFlight, 1024)]),
    [httpPoint],
    [many],
    [reads],
  ];
  // Many logs come last because they stay.
  const costs: Point[][] = [
    [batchPoint("messages"), { ...batchPoint("lines"), yardstick: "HTTP 1000 messages" }],
    pairPoints,
    // These don't take turns, because the files of many logs would be synced in the other's rounds.
    [clientPoint("logs: produce() to 1", "produce to one log")],
    [clientPoint("logs: produce() to 1000", "produce to many logs")],
  ];
  const groups = set === "costs" ? costs : usual;
  const wanted = selected(groups.flat(), only);
  return groups
    .map((group) => group.filter((point) => wanted.includes(point)))
    .filter(({ length }) => length > 0);
}

/** @param only Parts of names, separated by commas. A full name selects only its point. */
export function selected<Named extends { readonly name: string }>(
  points: readonly Named[],
  only: string | undefined,
): Named[] {
  const wanted = (only ?? "").split(",").flatMap((text) => {
    const whole = points.filter(({ name }) => name.toLowerCase() === text.trim());
    if (whole.length > 0) return whole;
    return points.filter(({ name }) => name.toLowerCase().includes(text.trim()));
  });
  return points.filter((point) => wanted.includes(point));
}

const plainPairs = clientPoint("pairs: 2 produce() × 64", "produce twice");
const pairPoints: Point[] = [
  plainPairs,
  {
    ...clientPoint("pairs: produceAtomic() × 64", "produce two parts"),
    yardstick: plainPairs.name,
  },
];

const httpPoint: Point = {
  name: "HTTP 128 B × 64 connections",
  measure: async (stage, timing) => {
    const { httpAddr } = await stage.cluster.leader();
    return measureLoad(new HttpLoad({ httpAddr, ...httpShape }), await stage.pids(), timing);
  },
};

function batchPoint(kind: "messages" | "lines"): Point {
  const events = Array<string>(1000).fill(JSON.stringify({ level: 30, msg: "a".repeat(107) }));
  const [path, body] =
    kind === "lines"
      ? ["/Data?body=lines", events.join("\n")]
      : ["/Data", `{"messages":[${events.join()}]}`];
  const shape = { ...httpShape, connections: 4, path, batch: { body, count: events.length } };
  return {
    name: `HTTP 1000 ${kind}`,
    measure: async (stage, timing) => {
      const { httpAddr } = await stage.cluster.leader();
      return measureLoad(new HttpLoad({ httpAddr, ...shape }), await stage.pids(), timing);
    },
  };
}

function rpcPoint(inFlight: number, valueBytes = 128): Point {
  return {
    name: `gRPC ${valueBytes === 1024 ? "1 KiB" : `${valueBytes} B`} × ${inFlight}`,
    ...(valueBytes === 128 ? { putsInFlight: inFlight } : {}),
    measure: async (stage, timing) => {
      const { rpcAddr } = await stage.cluster.leader();
      const load = new RpcLoad({ rpcAddr, inFlight, valueBytes });
      return measureLoad(load, await stage.pids(), timing);
    },
  };
}

function clientPoint(name: string, use: ClientUse): Point<ClientStage> {
  return {
    name,
    measure: async (stage, timing) =>
      measureClient(stage.client, { use, ...timing }, await stage.pids()),
  };
}
