/**
 * The attributes and stages of spans for appends and reads. Attribute names follow OpenTelemetry's
 * conventions for messaging.
 */
import type { Span, SpanAttributes } from "../../observability/tracing.ts";
import type { EntryTimes } from "../../replica/proposals.ts";
import { defaultLogName } from "../../state-machine/log-table.ts";

/** Describes an append. @param log The name of the log; undefined for the default log. */
export function appendAttributes(log = defaultLogName, count = 1): SpanAttributes {
  return {
    ...common(log),
    "messaging.operation.name": "append",
    "messaging.operation.type": "send",
    "messaging.batch.message_count": count,
  };
}

/** Describes a read. @param log The name of the log; undefined for the default log. */
export function readAttributes(log = defaultLogName): SpanAttributes {
  return {
    ...common(log),
    "messaging.operation.name": "read",
    "messaging.operation.type": "receive",
  };
}

function common(log: string): SpanAttributes {
  return { "messaging.system.name": "proglog", "messaging.destination.name": log };
}

/**
 * Adds the stages of an append on the leader, up to its answer. The last stage ends with the span.
 *
 * @param times The times of the append's entry; undefined if the append never got into an entry.
 */
export function addStages(
  span: Span,
  arrivedMs: number,
  times: EntryTimes | undefined,
  appliedMs: number,
): void {
  if (times === undefined) return;
  const { takenMs, durableMs, committedMs } = times;
  span.add("queued", arrivedMs, takenMs);
  if (durableMs !== undefined) span.add("synced", takenMs, durableMs);
  if (committedMs !== undefined) {
    span.add("committed", takenMs, committedMs);
    span.add("applied", committedMs, appliedMs);
  }
  span.start("answered");
}
