/** Records and batches that are as large, or as many, as a node accepts. */
import { encodeRecords, recordBytes } from "../../../src/common/record.js";
import type { NewContent } from "../../../src/common/record.js";
import { mebibyte, times } from "./stage.js";

export const empty = Buffer.alloc(0);
export const batchBytes = 4 * mebibyte;
export const oneRecord = encodeRecords([{ value: Buffer.from("x") }]);

/** As many records as fit. They must all have the same size. */
export function fullBatch(record: (at: number) => NewContent, bytes = batchBytes): Buffer {
  return encodeRecords(times(Math.floor(bytes / recordBytes(record(0))), record));
}

/** A different text for each number, in no order. */
export function nameOf(at: number, length = 4): string {
  return ((at * 7919) % 36 ** 4).toString(36).padStart(length, "0");
}

export function mostHeaders(): Record<string, string> {
  return Object.fromEntries(times(0xffff, (at) => [`h${nameOf(at)}`, ""]));
}

/** A JSON array of about this size. All elements must have the same length. */
export function jsonArray(bytes: number, element: (at: number) => string): string {
  return `[${times(Math.floor((bytes - 2) / (element(0).length + 1)), element).join(",")}]`;
}

/** JSON values of about this size that take long to parse, by their names. */
export const slowJson: Readonly<Record<string, (bytes: number) => string>> = {
  "empty objects": (bytes) => jsonArray(bytes, () => "{}"),
  "different names": (bytes) => jsonArray(bytes, (at) => `{"${nameOf(at)}":0}`),
  "64 levels": (bytes) => jsonArray(bytes, () => `${"[".repeat(61)}${"]".repeat(61)}`),
  spaces: (bytes) => jsonArray(bytes, () => " 0"),
};
