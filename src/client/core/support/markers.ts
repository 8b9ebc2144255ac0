/**
 * Finds stubs and the tombstones of erasures among the records of both clients. The rule is that of
 * common/api/cleaning/removal.ts, but a record over HTTP has no bytes to measure.
 */
import { erasedHeader, removedHeader } from "../../../common/api/cleaning/removal.ts";

/** The fields that show whether a record is a stub or an erasure's tombstone. */
export interface Markable {
  readonly headers: Readonly<Record<string, string>>;
  readonly key?: unknown;
  readonly isNull?: true;
  text(): string;
}

/** The header counts only on a record without a value, so that copied headers hide nothing. */
function isMarked(record: Markable, header: string): boolean {
  return record.headers[header] !== undefined && (record.isNull === true || record.text() === "");
}

export function isStubMarker(record: Markable): boolean {
  return isMarked(record, removedHeader) && record.key === undefined;
}

/** True for the tombstone of an erasure, and for a copy of one. No schema fits either. */
export function isErasureMarker(record: Markable): boolean {
  return isMarked(record, erasedHeader);
}
