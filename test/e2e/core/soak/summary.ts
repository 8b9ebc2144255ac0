/** Summarizes a soak test in figures that can be compared between runs. */
import type { HistoryRecorder } from "../../../simulation/history/history.ts";

export interface Availability {
  /** Share of seconds with at least one acknowledgement, from 0 to 1. */
  readonly share: number;
  /** The longest time without an acknowledgement. */
  readonly gap: Span;
}

export interface Span {
  readonly startMs: number;
  readonly endMs: number;
}

/** @param ackTimesMs In order of arrival. */
export function availabilityOf(ackTimesMs: readonly number[], span: Span): Availability {
  const { startMs, endMs } = span;
  const within = ackTimesMs.filter((atMs) => atMs >= startMs && atMs < endMs);
  const seconds = new Set(within.map((atMs) => Math.floor((atMs - startMs) / 1000)));
  let gap: Span = { startMs, endMs: startMs };
  let lastMs = startMs;
  for (const atMs of [...within, endMs]) {
    if (atMs - lastMs > gap.endMs - gap.startMs) gap = { startMs: lastMs, endMs: atMs };
    lastMs = atMs;
  }
  return { share: seconds.size / Math.max(1, Math.ceil((endMs - startMs) / 1000)), gap };
}

/** Counts the outcomes of appends and reads. */
export function outcomesOf({ appends, reads }: HistoryRecorder): Record<string, number> {
  const counts = { ok: 0, unknown: 0, rejected: 0, hit: 0, miss: 0, local: 0 };
  for (const { outcome } of appends) counts[outcome.type] += 1;
  for (const { result, consistency } of reads) {
    if (consistency === "local") counts.local += 1;
    else counts[result.type] += 1;
  }
  return counts;
}

/** Returns the counts as text, the highest first. */
export function listOf(counts: ReadonlyMap<string, number>): string {
  const sorted = [...counts].sort((a, b) => b[1] - a[1]);
  return sorted.map(([name, count]) => `${name} ${count}`).join(", ");
}
