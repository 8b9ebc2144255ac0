/** `npm run bench -- --cloud`: real nodes with the disks of a cloud, across zones and regions. */
import { spawnSync } from "node:child_process";

import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { warmUp } from "../points/rounds.ts";
import { floorMsOf, roundTripsMs, syncMs } from "./floors.ts";
import { arrivals, inFlight } from "./paces.ts";
import type { Result } from "./paces.ts";
import { cloudPoints, small } from "./points.ts";
import type { CloudPoint } from "./points.ts";
import { withEtcd, withLinks, withProglog } from "./systems.ts";

interface Row extends Result {
  readonly name: string;
  readonly system: string;
  readonly roundTripMs: number;
  readonly floorMs: number;
  readonly mebibytesPerRoundTrip: number | undefined;
}

type Say = (line: string) => void;

const columns: readonly Column<Row>[] = [
  { title: "point", of: (row) => row.name, isText: true },
  { title: "system", of: (row) => row.system, isText: true },
  { title: "per second", of: (row) => row.recordsPerSecond.toFixed(0) },
  { title: "floor ms", of: (row) => `${row.floorMs}` },
  { title: "p50 ms", of: (row) => row.p50Ms?.toFixed(1) ?? "" },
  { title: "p99 ms", of: (row) => row.p99Ms?.toFixed(1) ?? "" },
  { title: "MiB per round trip", of: (row) => row.mebibytesPerRoundTrip?.toFixed(1) ?? "" },
];

async function measureAt(roundTripMs: number, options: BenchOptions, say: Say): Promise<Row[]> {
  const { within, timing, runInMs, warmCalls, peer, only = "" } = options;
  const points = cloudPoints.filter(({ name }) => name.toLowerCase().includes(only));
  const rows: Row[] = [];
  const note = (system: string, { name, floor, bytes }: CloudPoint, result: Result): void => {
    const floorMs = floorMsOf(floor, roundTripMs);
    const perRoundTrip = (result.recordsPerSecond * roundTripMs) / 1000;
    const mebibytesPerRoundTrip = bytes && (bytes * perRoundTrip) / 2 ** 20;
    rows.push({ name, system, roundTripMs, floorMs, mebibytesPerRoundTrip, ...result });
    say(`${system}, ${name}: ${result.recordsPerSecond.toFixed(0)} per second`);
  };
  // Calls at random times travel alone, so they warm up other code than a full batch does.
  const warm = async (call: (nth: number) => Promise<unknown>): Promise<void> =>
    warmUp(warmCalls, async (first) => arrivals(500, first, call));
  await withLinks(roundTripMs, async (via) => {
    await withProglog({ within, via }, async (connect) => {
      const client = connect();
      await inFlight(256, { warmUpMs: 0, measureMs: runInMs }, async () => client.produce(small));
      await warm(async () => client.produce(small));
      for (const point of points)
        note("proglog", point, await point.proglog(client, timing, connect));
    });
    if (peer === undefined) return;
    await withEtcd({ within, via }, async (etcd) => {
      await warm(async (nth) => etcd.ask(`${nth}`, small));
      for (const point of points) {
        if (point.etcd !== undefined) note("etcd", point, await point.etcd(etcd, timing));
      }
    });
  });
  return points.flatMap(({ name }) => rows.filter((row) => row.name === name));
}

export async function measureCloud(options: BenchOptions, say: Say): Promise<object> {
  const { peer } = options;
  if (peer !== undefined && peer !== "etcd") throw new Error("--cloud has only the peer etcd");
  if (peer === "etcd" && spawnSync("strace", ["-V"]).status !== 0) {
    throw new Error("--cloud --peer etcd needs strace. On Debian: apt-get install strace");
  }
  const cloud: Row[] = [];
  for (const roundTripMs of Object.values(roundTripsMs)) {
    say(`Syncs take ${syncMs} ms longer, and all round trips ${roundTripMs} ms.`);
    const rows = await measureAt(roundTripMs, options, say);
    say(["", ...markdownTable(columns, rows), ""].join("\n"));
    cloud.push(...rows);
  }
  return { cloud };
}
