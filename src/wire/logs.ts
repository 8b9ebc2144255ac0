/**
 * Converts logs, their settings and the outcomes of appends to and from their messages. In the
 * messages, offsets, sizes and durations are bigints.
 */
import type { AppendOutcome, LogDescription, LogSettings } from "../common/api/log-description.js";
import { ProglogError } from "../common/errors.js";
import { Outcome as WireOutcome } from "../gen/log/v1/log.js";
import type {
  GetOutcomeResponse,
  LogDescription as WireLog,
  PutLogRequest,
} from "../gen/log/v1/log.js";
import { offsetFrom } from "./records.js";

export function logToWire(log: LogDescription): WireLog {
  return {
    name: log.name,
    id: log.id,
    startOffset: BigInt(log.startOffset),
    endOffset: BigInt(log.endOffset),
    bytes: BigInt(log.bytes),
    retentionBytes: BigInt(log.retentionBytes),
    retentionMs: BigInt(log.retentionMs),
    keys: log.keys === true,
    indexedOffset: log.indexedOffset === undefined ? undefined : BigInt(log.indexedOffset),
    partitions: log.partitions,
  };
}

/** @throws ProglogError */
export function logFromWire(wire: WireLog | undefined): LogDescription {
  if (wire === undefined) throw new ProglogError("internal", "The answer has no log.");
  return {
    name: wire.name,
    id: wire.id,
    startOffset: offsetFrom(wire.startOffset, "start_offset"),
    endOffset: offsetFrom(wire.endOffset, "end_offset"),
    bytes: offsetFrom(wire.bytes, "bytes"),
    retentionBytes: offsetFrom(wire.retentionBytes, "retention_bytes"),
    retentionMs: offsetFrom(wire.retentionMs, "retention_ms"),
    ...(wire.keys ? { keys: true } : {}),
    ...(wire.indexedOffset !== undefined && {
      indexedOffset: offsetFrom(wire.indexedOffset, "indexed_offset"),
    }),
    ...(wire.partitions !== undefined && { partitions: wire.partitions }),
  };
}

type WireSettings = Pick<PutLogRequest, "retentionBytes" | "retentionMs" | "keys">;

export function settingsToWire({ retentionBytes, retentionMs, keys }: LogSettings): WireSettings {
  return {
    retentionBytes: retentionBytes === undefined ? undefined : BigInt(retentionBytes),
    retentionMs: retentionMs === undefined ? undefined : BigInt(retentionMs),
    keys,
  };
}

/** @throws ProglogError `invalid-request` */
export function settingsFromWire({ retentionBytes, retentionMs, keys }: WireSettings): LogSettings {
  const valueOf = (wire: bigint | undefined, name: string): number | undefined =>
    wire === undefined ? undefined : offsetFrom(wire, name);
  return {
    retentionBytes: valueOf(retentionBytes, "retention_bytes"),
    retentionMs: valueOf(retentionMs, "retention_ms"),
    ...(keys === undefined ? {} : { keys }),
  };
}

/** Converts an outcome to the answer of GetOutcome. */
export function outcomeToWire(outcome: AppendOutcome): GetOutcomeResponse {
  const nothing = { offset: 0n, count: 0, timestampMs: 0n };
  switch (outcome.type) {
    case "never":
      return { outcome: WireOutcome.NEVER, ...nothing };
    case "unknown":
      return { outcome: WireOutcome.UNSPECIFIED, ...nothing };
    case "applied": {
      const { offset, count, timestampMs } = outcome;
      const [at, when] = [BigInt(offset), BigInt(timestampMs)];
      return { outcome: WireOutcome.APPLIED, offset: at, count, timestampMs: when };
    }
  }
}

/** Reads another node's answer to GetOutcome. An unknown value counts as `unknown`. */
export function outcomeFromWire(wire: GetOutcomeResponse): AppendOutcome {
  switch (wire.outcome) {
    case WireOutcome.APPLIED: {
      const offset = offsetFrom(wire.offset, "offset");
      const timestampMs = offsetFrom(wire.timestampMs, "timestamp_ms");
      return { type: "applied", offset, count: wire.count, timestampMs };
    }
    case WireOutcome.NEVER:
      return { type: "never" };
    default:
      return { type: "unknown" };
  }
}
