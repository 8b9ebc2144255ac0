/**
 * Converts between priorities and ranks. A rank (`level` in stored rows) is a number from -2 for
 * the highest priority to 2 for the lowest. A parked job's rank is in the queue table. An open
 * job's rank must be read from its record.
 */
import { ruleHeaders } from "../../common/api/queues/job-options.ts";
import type { Priority } from "../../common/api/queues/queues.ts";
import { priorities } from "../../common/api/queues/queues.ts";
import { decodeRecord, recordAttributes, recordHeaderBytes } from "../../common/record.ts";

/** The highest first. */
export const priorityRanks = priorities.map(priorityRankOf);

const nameBytes = Buffer.from(ruleHeaders.priority);
const valueBytes = priorities.map((priority) => Buffer.from(priority));

/** A missing or unknown priority counts as `normal`. */
export function priorityRankOf(priority: string | undefined): number {
  return rankOfIndex(priorities.findIndex((one) => one === priority));
}

function rankOfIndex(nth: number): number {
  return nth < 0 ? 0 : nth - 2;
}

export function priorityOf(rank = 0): Priority {
  return priorities[rank + 2] ?? "normal";
}

/** The priority rank of an encoded record. Decoding its headers would take seven times as long. */
export function priorityRankAt(records: Buffer, position: number): number {
  const attributes = records[position + 4] ?? 0;
  if ((attributes & recordAttributes.hasHeaderList) !== 0)
    return priorityRankOf(decodeRecord(records, position).headers?.[ruleHeaders.priority]);
  if ((attributes & recordAttributes.hasHeaders) === 0) return 0;
  let at = position + recordHeaderBytes;
  if ((attributes & recordAttributes.hasKey) !== 0) at += 2 + records.readUInt16BE(at);
  let left = records.readUInt16BE(at);
  let nth = -1;
  for (at += 2; left > 0; left -= 1) {
    const value = at + 2 + records.readUInt16BE(at);
    if (isTextAt(records, at, nameBytes))
      nth = valueBytes.findIndex((bytes) => isTextAt(records, value, bytes));
    at = value + 2 + records.readUInt16BE(value);
  }
  return rankOfIndex(nth);
}

function isTextAt(records: Buffer, position: number, text: Buffer): boolean {
  if (records.readUInt16BE(position) !== text.length) return false;
  for (let at = 0; at < text.length; at += 1)
    if (records[position + 2 + at] !== text[at]) return false;
  return true;
}
