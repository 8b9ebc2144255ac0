/**
 * Encodes a record together with its details, and checks the details that a client has sent
 * (record.ts has the table of bytes). This is how an import stores what Kafka's producers wrote.
 *
 * Invariant: a client can store no details that a Kafka producer couldn't.
 */
import { isUtf8 } from "node:buffer";

import { invalid } from "../errors.ts";
import {
  countStoredRecords,
  detailAttributes,
  nextRecordPosition,
  nullHeaderBytes,
  recordAttributes,
  recordHeaderBytes,
  recordTimeBytes,
  textBytesAt,
  timeAt,
  valuePosition,
} from "../record.ts";
import type { NewContent, RecordContent } from "../record.ts";
import type { RecordDetails, RecordHeader } from "./record-details.ts";

const { hasKey, hasKeyBytes, hasHeaders, hasHeaderList, isJson, isNull, hasTime } =
  recordAttributes;
/** The most headers in a list, as for a Kafka producer. */
const listedMax = 1024;

/**
 * Returns what to append for a record that may have details.
 *
 * @throws ProglogError `invalid-request` if a key or header is too long.
 */
export function wholeContentOf(record: RecordContent & RecordDetails): NewContent {
  const { keyBytes, headerList, producedAtMs } = record;
  const isPlain = (keyBytes ?? headerList ?? producedAtMs ?? record.isNull) === undefined;
  if (isPlain) return record;
  let attributes = (record.json === true ? isJson : 0) | (record.isNull === true ? isNull : 0);
  const parts: Uint8Array[] = [];
  const key = keyBytes ?? (record.key === undefined ? undefined : Buffer.from(record.key));
  if (key !== undefined) {
    attributes |= isUtf8(key) ? hasKey : hasKey | hasKeyBytes;
    parts.push(lengthOf(key.length), key);
  }
  const headers: readonly RecordHeader[] =
    headerList ?? Object.entries(record.headers ?? {}).map(([name, value]) => ({ name, value }));
  if (headers.length > 0) {
    attributes |= headerList === undefined ? hasHeaders : hasHeaders | hasHeaderList;
    parts.push(lengthOf(headers.length));
  }
  for (const { name, value } of headers) parts.push(...sized(name), ...sized(value));
  if (producedAtMs !== undefined) {
    attributes |= hasTime;
    const time = Buffer.allocUnsafe(recordTimeBytes);
    time.writeBigInt64BE(BigInt(producedAtMs));
    parts.push(time);
  }
  return { attributes, value: Buffer.concat([...parts, record.value]) };
}

function sized(text: RecordHeader["value"]): Uint8Array[] {
  if (text === null) return [Buffer.from([0xff, 0xff])];
  const bytes = Buffer.from(text);
  return [lengthOf(bytes.length), bytes];
}

function lengthOf(length: number): Buffer {
  if (length < nullHeaderBytes) return Buffer.from([length >> 8, length & 0xff]);
  throw invalid(`A key or a header may have at most ${nullHeaderBytes - 1} bytes.`);
}

/** True if a record to append has details. */
export function hasDetails({ attributes = 0 }: NewContent): boolean {
  return (attributes & detailAttributes) !== 0;
}

/** @throws ProglogError `invalid-request` if records are malformed, or a detail is out of range. */
export function checkDetails(records: Buffer): void {
  countStoredRecords(records);
  for (let at = 0, end = 0; at < records.length; at = end) {
    end = nextRecordPosition(records, at);
    const attributes = records[at + 4] ?? 0;
    const start = at + recordHeaderBytes;
    const listAt = (attributes & hasKey) === 0 ? start : start + 2 + textBytesAt(records, start);
    if ((attributes & hasHeaderList) !== 0 && textBytesAt(records, listAt) > listedMax) {
      throw invalid(`A list of headers may have at most ${listedMax} headers.`);
    }
    if ((attributes & hasTime) === 0) continue;
    const timeMs = timeAt(records, valuePosition(records, at, end) - recordTimeBytes);
    if (timeMs < 0 || !Number.isSafeInteger(timeMs)) {
      throw invalid("A producer's time must be in milliseconds since 1970.");
    }
  }
}
