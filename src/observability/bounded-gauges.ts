/**
 * The gauges whose labels are names that users choose. Only the leader has values for them.
 *
 * Invariant: together, they never have more than `--metrics-series-max` series. A subject, such as
 * a queue, is shown with all of its series or with none.
 */
import { Gauge } from "prom-client";
import type { Registry } from "prom-client";

import type { QueueStatus } from "../common/api/queues.js";
import { jobStates } from "../common/api/queues.js";

export const boundedGaugeTable = {
  proglog_queue_jobs: {
    help: "Jobs by log, queue and state, on the leader.",
    labelNames: ["log", "queue", "state"],
  },
  proglog_queue_oldest_seconds: {
    help: "Time since the oldest waiting job became due, by log and queue, on the leader.",
    labelNames: ["log", "queue"],
  },
  proglog_series_left_out: {
    help: "Series that are missing from this scrape, because there are too many.",
    labelNames: [],
  },
} as const;

/** Something that has series. Those with the largest `backlog` are kept. */
export interface Subject {
  readonly backlog: number;
  readonly series: readonly (readonly [
    name: keyof typeof boundedGaugeTable,
    labels: Readonly<Record<string, string>>,
    value: number,
  ])[];
}

export interface BoundedReading {
  readonly seriesMax: number;
  readonly subjects: readonly Subject[];
  /** The number of series of the subjects that weren't even read. */
  readonly unreadCount: number;
}

export const seriesPerQueue = jobStates.length + 1;

/** The series of a queue. */
export function queueSubject(status: QueueStatus): Subject {
  const labels = { log: status.log, queue: status.name };
  const counts = jobStates.map(
    (state) => ["proglog_queue_jobs", { ...labels, state }, status[state]] as const,
  );
  const oldest = ["proglog_queue_oldest_seconds", labels, status.oldestMs / 1000] as const;
  return { backlog: status.waiting + status.active + status.dead, series: [...counts, oldest] };
}

/** Registers the gauges. @returns A function that replaces their values. */
export function boundedGauges(registry: Registry): (reading: BoundedReading) => void {
  const gauges = new Map(
    Object.entries(boundedGaugeTable).map(([name, row]) => [
      name,
      new Gauge<string>({ name, ...row, registers: [registry] }),
    ]),
  );
  return ({ seriesMax, subjects, unreadCount }) => {
    for (const gauge of gauges.values()) gauge.reset();
    let count = 0;
    let leftOut = unreadCount;
    for (const { series } of [...subjects].sort((one, other) => other.backlog - one.backlog)) {
      count += series.length;
      if (count > seriesMax) leftOut += series.length;
      else for (const [name, labels, value] of series) gauges.get(name)?.set(labels, value);
    }
    gauges.get("proglog_series_left_out")?.set(leftOut);
  };
}
