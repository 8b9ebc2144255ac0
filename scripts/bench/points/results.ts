/** The results of a run, and the Markdown tables that show them. */
import type { EtcdMeasured } from "../etcd/point.ts";
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { Measured } from "./measure.ts";

const mebibyte = 1024 * 1024;

export interface PointResult extends Measured {
  readonly name: string;
  /**
   * Measured right before and right after this point, because the speed of the disk changes over
   * time.
   */
  readonly fdatasyncMs: number;
  readonly p50OverFdatasync: number | undefined;
  readonly p50OverFloor: number | undefined;
  /** The same load on etcd, if it was measured. */
  readonly etcd?: EtcdMeasured;
}

const pointColumns: readonly Column<PointResult>[] = [
  { title: "point", of: ({ name }) => name, isText: true },
  { title: "records/s", of: (row) => fixed(row.recordsPerSecond, 0) },
  { title: "p50 ms", of: (row) => fixed(row.p50Ms, 2) },
  { title: "p99 ms", of: (row) => fixed(row.p99Ms, 2) },
  { title: "leader µs/rec", of: (row) => fixed(row.leaderCpuMicrosecondsPerRecord, 2) },
  { title: "follower µs/rec", of: (row) => fixed(row.followerCpuMicrosecondsPerRecord, 2) },
  { title: "client µs/rec", of: (row) => fixed(row.clientCpuMicrosecondsPerRecord, 2) },
  { title: "leader RSS MiB", of: (row) => fixed(row.leaderResidentBytes / mebibyte, 0) },
  { title: "fdatasync ms", of: (row) => fixed(row.fdatasyncMs, 3) },
  { title: "p50 ÷ fdatasync", of: (row) => fixed(row.p50OverFdatasync, 1) },
  { title: "p50 ÷ floor", of: (row) => fixed(row.p50OverFloor, 1) },
];

interface Pair {
  readonly own: PointResult;
  readonly etcd: EtcdMeasured;
}

const etcdColumns: readonly Column<Pair>[] = [
  { title: "point", of: ({ own }) => own.name, isText: true },
  { title: "records/s", of: ({ own }) => fixed(own.recordsPerSecond, 0) },
  { title: "etcd puts/s", of: ({ etcd }) => fixed(etcd.recordsPerSecond, 0) },
  {
    title: "records/s ÷ etcd",
    of: ({ own, etcd }) => fixed(own.recordsPerSecond / etcd.recordsPerSecond, 1),
  },
  { title: "p50 ms", of: ({ own }) => fixed(own.p50Ms, 2) },
  { title: "etcd p50 ms", of: ({ etcd }) => fixed(etcd.p50Ms, 2) },
  { title: "etcd connections", of: ({ etcd }) => String(etcd.connections) },
];

export function pointTable(points: readonly PointResult[]): string[] {
  return points.length === 0 ? [] : markdownTable(pointColumns, points);
}

/** The points that etcd was compared with. */
export function etcdTable(points: readonly PointResult[]): string[] {
  const pairs = points.flatMap((own) => (own.etcd === undefined ? [] : [{ own, etcd: own.etcd }]));
  return pairs.length === 0 ? [] : markdownTable(etcdColumns, pairs);
}

/** One line about a point, to show while the others are measured. */
export function pointLine({ name, etcd, ...own }: PointResult): string {
  return `${name}: ${speed(own)}${etcd === undefined ? "" : `; etcd: ${speed(etcd)}`}`;
}

function speed({ recordsPerSecond, p50Ms }: Measured): string {
  const perSecond = `${fixed(recordsPerSecond, 0)}/s`;
  return p50Ms === undefined ? perSecond : `${perSecond}, p50 ${fixed(p50Ms, 2)} ms`;
}

function fixed(value: number | undefined, digits: number): string {
  return value === undefined ? "–" : value.toFixed(digits);
}
