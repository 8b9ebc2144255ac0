/**
 * Converts the request and the answer of a trim to their gRPC messages, and back. A message
 * without a point is refused, so that a missing field never means "all records".
 */
import type { Trim, TrimPoint, TrimRequest } from "../../common/api/cleaning/trim.ts";
import { parseTimestamp } from "../../common/api/time-text.ts";
import { invalid } from "../../common/errors.ts";
import type { TrimLogRequest, TrimLogResponse } from "../../gen/log/v1/log.ts";
import { offsetFrom } from "../records.ts";

/** RFC 3339 has no later time. */
const timeMsMax = Date.UTC(10_000, 0, 1) - 1;

export const trimRequest = [
  ({ before, ...rest }: TrimRequest): TrimLogRequest => ({ ...rest, ...pointToWire(before) }),
  (wire: TrimLogRequest): TrimRequest => {
    const { log, logId, force } = wire;
    return { log, logId, before: pointFromWire(wire), force };
  },
] as const;

export const trimAnswer = [
  ({ startOffset, ...counts }: Trim): TrimLogResponse => ({ firstOffset: startOffset, ...counts }),
  ({ firstOffset, ...counts }: TrimLogResponse): Trim => ({ startOffset: firstOffset, ...counts }),
] as const;

/** An invalid point gets no field, so that the receiver refuses it. */
function pointToWire(before: TrimPoint): Partial<TrimLogRequest> {
  if (before === "latest") return { beforeLatest: true };
  if (typeof before === "number") return before < 0 ? {} : { beforeOffset: BigInt(before) };
  const timeMs = parseTimestamp(before);
  return timeMs === undefined ? {} : { beforeMs: BigInt(Math.max(0, timeMs)) };
}

/** @throws ProglogError `invalid-request` */
function pointFromWire({ beforeOffset, beforeMs, beforeLatest }: TrimLogRequest): TrimPoint {
  const given = [beforeOffset !== undefined, beforeMs !== undefined, beforeLatest === true];
  if (given.filter(Boolean).length !== 1)
    throw invalid("Set exactly one of before_offset, before_ms and before_latest.");
  if (beforeOffset !== undefined) return offsetFrom(beforeOffset, "before_offset");
  if (beforeMs === undefined) return "latest";
  return new Date(Math.min(Number(beforeMs), timeMsMax)).toISOString();
}
