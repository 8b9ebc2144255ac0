/**
 * The names by which the checks know records. Values and the keys of people hold a marker, which is
 * long enough that a search of a disk never finds it by chance.
 */
import type { LogRecord } from "../../../../src/common/record.ts";

/** A tombstone has no value, so this header holds its name. */
export const nameHeader = "name";

type Named = Pick<LogRecord, "offset" | "timestampMs"> & {
  readonly headers?: Readonly<Record<string, string>> | undefined;
};

export type RecordKind = "value" | "tombstone" | "erasure";

export function kindOf({ headers }: Named): RecordKind {
  if (headers?.["proglog-erased"] !== undefined) return "erasure";
  return headers?.[nameHeader] === undefined ? "value" : "tombstone";
}

/** Returns the text of a record's value, or what stands for it in a tombstone. */
export function valueOf(record: Named, text: string): string {
  if (kindOf(record) === "erasure") return `erasure ${record.offset} at ${record.timestampMs}`;
  return record.headers?.[nameHeader] ?? text;
}

export function markedValue(nth: number): string {
  return `<value-${nth}>`;
}

/** The number comes first too, so that an index can't share the marker with the key before it. */
export function personKey(nth: number): string {
  return `a${nth}<person-${nth}>`;
}

export function markersIn(bytes: Buffer | string): string[] {
  return bytes.toString("latin1").match(/<(?:value|person)-\d+>/g) ?? [];
}
