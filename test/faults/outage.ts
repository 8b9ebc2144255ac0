/** An outage is a time in which a majority of the nodes is healthy, but no append is acknowledged. */
import { availabilityOf } from "../e2e/core/soak/summary.ts";
import type { Span } from "../e2e/core/soak/summary.ts";

export interface Periods {
  /** The time under load. */
  readonly span: Span;
  /** The part of it in which the scenario kept a majority of the nodes down. */
  readonly noMajority: Span | undefined;
}

/** @param ackTimesMs In order of arrival. */
export function longestOutage(ackTimesMs: readonly number[], { span, noMajority }: Periods): Span {
  if (noMajority === undefined) return availabilityOf(ackTimesMs, span).gap;
  const before = availabilityOf(ackTimesMs, { ...span, endMs: noMajority.startMs }).gap;
  const after = availabilityOf(ackTimesMs, { ...span, startMs: noMajority.endMs }).gap;
  return lengthMsOf(before) > lengthMsOf(after) ? before : after;
}

export function lengthMsOf({ startMs, endMs }: Span): number {
  return endMs - startMs;
}
