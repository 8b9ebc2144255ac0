/**
 * Limits the erasures that aren't done, because every member keeps a row for each in its memory.
 *
 * A topic may use only as much capacity as it leaves free, so it never starves other topics. An
 * erasure counts once, even if it continues in logs of events and results.
 */
import { ProglogError } from "../../common/errors.ts";
import type { Replica } from "../../replica/replica.ts";
import { sourcesOfResults } from "./erased-results.ts";

type State = Replica["state"];

/** Maximum number of erasures that aren't done, in one topic. All topics have twice as many. */
export const unfinishedMax = 100_000;

/** How many of `wantedCount` further erasures a log can take now. */
export function allowedCount(state: State, log: number, wantedCount: number): number {
  const { cleaning, logTable } = state;
  if (cleaning.unfinishedCount + wantedCount <= unfinishedMax) return wantedCount;
  const counts = new Map(
    cleaning.erasedLogs().map((one) => [one, cleaning.unfinishedCountOf(one)]),
  );
  const sum = (logs: Iterable<number>, countOf: (log: number) => number): number =>
    Array.from(logs, countOf).reduce((total, count) => total + count, 0);
  const ownOf = (one: number): number => counts.get(one) ?? 0;
  // Only a log without sources pays for others. Otherwise, two logs could pay for each other.
  const paidFor = (one: number): number =>
    sum(sourcesOf(state, one), (from) => (sourcesOf(state, from).length === 0 ? ownOf(from) : 0));
  const countedOf = (one: number): number => Math.max(0, ownOf(one) - paidFor(one));
  const topic = new Set([log, ...logTable.partitionsOf(logTable.firstPartitionOf(log))]);
  const leftCount = 2 * unfinishedMax - sum(counts.keys(), countedOf) - sum(topic, countedOf);
  const paidCount = Math.max(0, paidFor(log) - ownOf(log));
  return Math.min(wantedCount, paidCount + Math.max(0, Math.ceil(leftCount / 2)));
}

/** The logs whose erasures continue in a log. */
function sourcesOf(state: State, log: number): number[] {
  const source = state.logTable.sourceOf(log);
  return source === undefined ? sourcesOfResults(state, log) : [source];
}

/** The refusal of erasures beyond the quota. */
export function quotaError({ cleaning, logTable }: State, log: number): ProglogError {
  const partitions = new Set([log, ...logTable.partitionsOf(logTable.firstPartitionOf(log))]);
  const count = [...partitions].reduce((sum, one) => sum + cleaning.unfinishedCountOf(one), 0);
  const detail = `The log has ${count} unfinished erasures, and can't accept more.`;
  return new ProglogError("overloaded", `${detail} Retry later.`);
}
