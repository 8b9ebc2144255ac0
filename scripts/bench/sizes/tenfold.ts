/**
 * Compares the usual sizes with ten times as much: records in flight, connections, readers, and
 * records in the log. Both sizes are measured in turn.
 */
import { performance } from "node:perf_hooks";

import { Client } from "../../../src/index.js";
import type {
  ClusterOptions,
  NodeProcess,
  TestCluster,
} from "../../../test/support/cluster/harness.js";
import { FollowedLoad } from "../loads/followed-load.js";
import { HttpLoad } from "../loads/http-load.js";
import type { Load } from "../loads/load.js";
import { RpcLoad } from "../loads/rpc-load.js";
import { Samples } from "../loads/samples.js";
import { markdownTable } from "../markdown-table.js";
import { measureLoad } from "../points/measure.js";
import type { Measured, Timing } from "../points/measure.js";
import { Rounds, takeTurns } from "../points/rounds.js";
import { pidsOf } from "../points/stage.js";
import { startOne, startRecords } from "../points/starts.js";

const factor = 10;
const readCount = 2000;

interface Growth {
  readonly what: string;
  readonly size: number;
  readonly figure: string;
  readonly usual: number;
  /** The figure at ten times the size. */
  readonly grown: number;
}

/** A load whose cost depends on a size. */
interface Sized {
  readonly what: string;
  readonly size: number;
  open(node: NodeProcess, size: number): Load;
}

const valueBytes = 128;
const sizedLoads: readonly Sized[] = [
  {
    what: "records in flight",
    size: 16_384,
    open: ({ rpcAddr }, inFlight) => new RpcLoad({ rpcAddr, inFlight, valueBytes }),
  },
  {
    what: "HTTP connections that append",
    size: 64,
    open: ({ httpAddr }, connections) => new HttpLoad({ httpAddr, connections, valueBytes }),
  },
  {
    what: "readers that wait for each record",
    size: 10,
    open: (node, count) => new FollowedLoad(node, { protocol: "gRPC", count }),
  },
];

/** Measures loads on a cluster. */
export async function growLoads(
  cluster: TestCluster,
  timing: Timing,
  say: (line: string) => void,
): Promise<Growth[]> {
  const rows: Growth[] = [];
  for (const { what, size, open } of sizedLoads) {
    const sizes = [size, factor * size].map(
      (wanted) =>
        new Rounds(async () =>
          measureLoad(open(await cluster.leader(), wanted), await pidsOf(cluster), timing),
        ),
    );
    await takeTurns(sizes);
    const [usual, grown] = sizes.map(({ median }) => median);
    if (usual === undefined || grown === undefined) throw new Error("there are two sizes");
    const add = (figure: string, of: (median: Measured) => number): void => {
      rows.push({ what, size, figure, usual: of(usual), grown: of(grown) });
    };
    add("records/s", ({ recordsPerSecond }) => recordsPerSecond);
    add("leader µs/rec", (median) => median.leaderCpuMicrosecondsPerRecord);
    add("leader RSS MiB", (median) => median.leaderResidentBytes / 2 ** 20);
    say(rows.slice(-3).map(growthLine).join("\n"));
  }
  return rows;
}

/** Measures single reads from a log, and the start of its node. */
export async function growLog(
  options: ClusterOptions,
  say: (line: string) => void,
): Promise<Growth[]> {
  const figures: { readonly readMs: number; readonly startS: number }[] = [];
  for (const records of [startRecords, factor * startRecords]) {
    let readMs = 0;
    const { seconds } = await startOne(options, records, async (node) => {
      readMs = await timeReads(node, records);
    });
    figures.push({ readMs, startS: seconds });
  }
  const [usual, grown] = figures;
  if (usual === undefined || grown === undefined) throw new Error("there are two sizes");
  const log = { what: "records in the log", size: startRecords };
  const rows = [
    { ...log, figure: "read of one, p50 ms", usual: usual.readMs, grown: grown.readMs },
    { ...log, figure: "start of one node, s", usual: usual.startS, grown: grown.startS },
  ];
  say(rows.map(growthLine).join("\n"));
  return rows;
}

/** Reads records from all over the log. @returns The median in milliseconds. */
async function timeReads({ rpcAddr }: NodeProcess, records: number): Promise<number> {
  const client = new Client({ servers: [rpcAddr] });
  const samples = new Samples();
  for (let nth = 0; nth < readCount; nth += 1) {
    // The steps between the offsets are much longer than what one read brings into memory.
    const offset = (nth * 7_368_787) % (records / 2);
    const startMs = performance.now();
    await client.read(offset);
    samples.add(performance.now() - startMs);
  }
  await client.close();
  return samples.percentile(0.5);
}

export function growthTable(rows: readonly Growth[]): string[] {
  return markdownTable<Growth>(
    [
      {
        title: "size",
        of: ({ size, what }) => `${size} and ${factor * size} ${what}`,
        isText: true,
      },
      { title: "figure", of: ({ figure }) => figure, isText: true },
      { title: "usual", of: ({ usual }) => short(usual) },
      { title: "ten times", of: ({ grown }) => short(grown) },
    ],
    rows,
  );
}

function growthLine({ size, what, figure, usual, grown }: Growth): string {
  return `${size} and ${factor * size} ${what}: ${short(usual)} and ${short(grown)} ${figure}`;
}

function short(value: number): string {
  return value >= 100 ? value.toFixed(0) : value.toPrecision(3);
}
