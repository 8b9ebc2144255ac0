/**
 * Converts logs, their settings and the outcomes of appends to and from their messages. In the
 * messages, offsets, sizes and durations are bigints.
 */
import type { AppendOutcome, LogDescription, LogSettings } from "../common/api/log-description.ts";
import { numberSettings, pickSettings, spelled, switchesOn } from "../common/api/log-settings.ts";
import type { NumberName, SettingName } from "../common/api/log-settings.ts";
import { ProglogError } from "../common/errors.ts";
import { Outcome as WireOutcome } from "../gen/log/v1/log.ts";
import type {
  GetOutcomeResponse,
  LogDescription as WireLog,
  PutLogRequest,
  Topic as WireTopic,
} from "../gen/log/v1/log.ts";
import { offsetFrom } from "./records.ts";

export function logToWire(log: LogDescription): WireLog {
  return {
    name: log.name,
    id: log.id,
    startOffset: BigInt(log.startOffset),
    endOffset: BigInt(log.endOffset),
    bytes: BigInt(log.bytes),
    retentionBytes: BigInt(log.retentionBytes),
    retentionMs: BigInt(log.retentionMs),
    ...switchesOn(log),
    keys: log.keys === true,
    indexedOffset: log.indexedOffset === undefined ? undefined : BigInt(log.indexedOffset),
    partitions: log.partitions,
    eventsOf: log.eventsOf,
    erasing: log.erasing,
    ...converted(log, (value: number) => BigInt(value)),
  };
}

/** The numbers that a description may lack. */
const optionalNumbers = [
  ...numberSettings.filter((name) => name !== "retentionBytes" && name !== "retentionMs"),
  "compactedOffset",
  "compactingOffset",
  "purgedOffset",
  "purgeCount",
  "localOffset",
  "localBytesUsed",
  "indexBytes",
] as const;

/** Converts those optional numbers that a description has. */
export function converted<From, To>(
  log: Readonly<Partial<Record<(typeof optionalNumbers)[number], From | undefined>>>,
  convert: (value: From, name: string) => To,
): Partial<Record<(typeof optionalNumbers)[number], To>> {
  return Object.fromEntries(
    optionalNumbers.flatMap((name) => {
      const value = log[name];
      return value === undefined ? [] : [[name, convert(value, name)]];
    }),
  );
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
    ...switchesOn(wire),
    ...(wire.indexedOffset !== undefined && {
      indexedOffset: offsetFrom(wire.indexedOffset, "indexed_offset"),
    }),
    ...(wire.partitions !== undefined && { partitions: wire.partitions }),
    ...(wire.eventsOf !== undefined && { eventsOf: wire.eventsOf }),
    ...(wire.erasing !== undefined && { erasing: wire.erasing }),
    ...converted(wire, offsetFrom),
  };
}

type Numbers<Count> = Readonly<Partial<Record<NumberName, Count | undefined>>>;
type WithNumbers<Fields, Count> = {
  [Name in keyof Fields]: Name extends NumberName
    ? Count | Extract<Fields[Name], undefined>
    : Fields[Name];
};

function withNumbers<From, To, Fields extends Numbers<From>>(
  fields: Fields,
  convert: (value: From, name: NumberName) => To,
): WithNumbers<Fields, To> {
  const result: Record<string, unknown> = { ...fields };
  for (const name of numberSettings) {
    const value = fields[name];
    if (value !== undefined) result[name] = convert(value, name);
  }
  return result as WithNumbers<Fields, To>;
}

/** Converts the settings in a request, and keeps its other fields. */
export function withWireSettings<Fields extends Numbers<number>>(
  fields: Fields,
): WithNumbers<Fields, bigint> {
  return withNumbers(fields, (value: number) => BigInt(value));
}

/** The reverse of `withWireSettings`. @throws ProglogError `invalid-request` */
export function withPlainSettings<Fields extends Numbers<bigint>>(
  fields: Fields,
): WithNumbers<Fields, number> {
  return withNumbers(fields, (value: bigint, name) => offsetFrom(value, spelled(name, "_")));
}

/** This doesn't compile if one of the messages lacks a setting. */
type WireSettings = Pick<PutLogRequest, keyof Pick<WireLog | WireTopic, SettingName>>;

export function settingsToWire(settings: LogSettings): WireSettings {
  return withWireSettings(pickSettings(settings));
}

/** @throws ProglogError `invalid-request` */
export function settingsFromWire(wire: WireSettings): LogSettings {
  return pickSettings(withPlainSettings(wire));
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
