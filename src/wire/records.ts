/**
 * Converts records between the log's types and the messages of `log.v1`, for both ends of a call.
 *
 * This is where bigints become numbers. An offset above 2^53-1 is refused, not rounded.
 */
import { withDetails } from "../common/api/record-details.ts";
import { ProglogError } from "../common/errors.ts";
import { headerValueOf } from "../common/record.ts";
import type { LogRecord, RecordContent } from "../common/record.ts";
import { Consistency as WireConsistency } from "../gen/log/v1/log.ts";
import type { Record as WireRecord } from "../gen/log/v1/log.ts";

const offsetMax = BigInt(Number.MAX_SAFE_INTEGER);

/**
 * Converts an offset, or a similar value, to a number.
 *
 * @param name The name of the field, for the error message.
 * @throws ProglogError `invalid-request` above 2^53-1.
 */
export function offsetFrom(value: bigint, name: string): number {
  if (value >= 0n && value <= offsetMax) return Number(value);
  throw new ProglogError("invalid-request", `${name} must be from 0 to 2^53-1, not ${value}.`);
}

/** Reads what a caller wants to append. */
export function contentFromWire({ value, key, headers, json }: WireRecord): RecordContent {
  return {
    value,
    ...(key === undefined ? {} : { key }),
    ...(Object.keys(headers).length === 0 ? {} : { headers }),
    ...(json ? { json } : {}),
  };
}

/** @throws ProglogError `invalid-request` if a number is above 2^53-1. */
export function recordFromWire(record: WireRecord): LogRecord {
  const offset = offsetFrom(record.offset, "record.offset");
  const timestampMs = offsetFrom(record.timestampMs, "record.timestamp_ms");
  const { keyBytes, headerList, isNull, producedAtMs } = record;
  return withDetails(
    { offset, timestampMs, ...contentFromWire(record) },
    {
      keyBytes,
      headerList: headerList?.items.map(({ name, value }) => {
        return { name, value: value === undefined ? null : headerValueOf(value) };
      }),
      isNull: isNull === true || undefined,
      producedAtMs: producedAtMs === undefined ? undefined : Number(producedAtMs),
    },
  );
}

export function recordToWire(record: LogRecord): WireRecord {
  const { keyBytes, headerList, isNull, producedAtMs } = record;
  const items = headerList?.map(({ name, value }) => {
    return { name, value: value === null ? undefined : Buffer.from(value) };
  });
  return {
    value: record.value,
    offset: BigInt(record.offset),
    key: record.key,
    headers: record.headers ?? {},
    timestampMs: BigInt(record.timestampMs),
    json: record.json === true,
    keyBytes: keyBytes && Buffer.from(keyBytes),
    headerList: items && { items },
    isNull,
    producedAtMs: producedAtMs === undefined ? undefined : BigInt(producedAtMs),
  };
}

/** `linearizable` asks the leader whether a record exists; `local` uses only one node. */
type Consistency = "linearizable" | "local";

export function wireConsistency(consistency: Consistency): WireConsistency {
  return consistency === "local" ? WireConsistency.LOCAL : WireConsistency.LINEARIZABLE;
}

/** @throws ProglogError `invalid-request` for an unknown value. */
export function consistencyFrom(value: WireConsistency): Consistency {
  switch (value) {
    case WireConsistency.UNSPECIFIED:
    case WireConsistency.LINEARIZABLE:
      return "linearizable";
    case WireConsistency.LOCAL:
      return "local";
    default:
      throw new ProglogError("invalid-request", `consistency ${String(value)} is unknown.`);
  }
}
