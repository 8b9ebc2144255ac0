/**
 * Refuses an append if its idempotency key or sequence was already used for other records.
 *
 * A duplicate append gets the offset of the first one. To detect a different append with the same
 * key or sequence, the new records are compared with those of the first append, which are still in
 * the log. Only the answer depends on this comparison. Whether the records are equal or not, the
 * state machine adds nothing. If the records of the first append were trimmed, removed or evicted,
 * or can't be read on this node, they count as equal to the new records.
 */
import { isDeepStrictEqual } from "node:util";

import { ProglogError } from "../../common/errors.ts";
import {
  batchWork,
  decodeRecord,
  isHole,
  nextRecordPosition,
  recordPosition,
} from "../../common/record.ts";
import type { Appended } from "../../replica/proposals.ts";
import type { Append } from "../../state-machine/command.ts";
import { isGapless, keyPrefix } from "../../state-machine/producers.ts";
import type { LogHandle } from "./log-handle.ts";

/** Larger appends are only compared byte by byte, because decoding them would hold up the node. */
const decodingWorkMax = 4096;
const emptyHeadersBytes = 2;

/** @throws ProglogError `sequence-reused` if the log has other records under this sequence. */
export async function checkDuplicate(
  log: LogHandle,
  { records, producer }: Append,
  { offset, count, isDuplicate }: Appended,
): Promise<void> {
  // gapless-appends.ts compares the batches of Kafka's producers.
  if (isDuplicate !== true || producer === undefined || isGapless(producer.id)) return;
  const known = await recordsAt(log, offset, count).catch(() => undefined);
  if (known === undefined || areAlike({ known, records }, count)) return;
  const { id, sequence } = producer;
  const isKey = id.startsWith(keyPrefix);
  const name = isKey
    ? `the idempotency key ${JSON.stringify(id.slice(keyPrefix.length))}`
    : `sequence ${String(sequence)} of this producer`;
  const detail = `A different append with ${name} is already at offset ${String(offset)}.`;
  const remedy = `Use another ${isKey ? "key" : "sequence"}.`;
  throw new ProglogError("sequence-reused", `${detail} ${remedy}`, { fields: { offset } });
}

/**
 * True if two batches have the same content. The order of headers is ignored, because some
 * languages shuffle a map for each request. Empty headers equal missing headers, because some
 * request formats can't tell them apart.
 */
function areAlike({ known, records }: Record<"known" | "records", Buffer>, count: number): boolean {
  if (known.equals(records)) return true;
  const isNear = Math.abs(known.length - records.length) <= count * emptyHeadersBytes;
  if (!isNear || batchWork({ count, records: known }) > decodingWorkMax) return false;
  let own = 0;
  for (let at = 0; at < known.length; at = nextRecordPosition(known, at)) {
    if (own === records.length) return false;
    if (!isDeepStrictEqual(contentAt(known, at), contentAt(records, own))) return false;
    own = nextRecordPosition(records, own);
  }
  return own === records.length;
}

function contentAt(records: Buffer, position: number): object {
  const { headers, ...rest } = decodeRecord(records, position);
  return { headers: { ...headers }, rest };
}

/** The encoded records from an offset on; undefined if any of them was removed or evicted. */
async function recordsAt(
  log: LogHandle,
  offset: number,
  count: number,
): Promise<Buffer | undefined> {
  const found: Buffer[] = [];
  for (let left = count; left > 0;) {
    const from = offset + count - left;
    if (log.records.evicted.at(from) !== undefined) return undefined;
    const [batch] = await log.records.read(from, 1);
    if (batch === undefined) throw new Error("an applied record is in the log");
    if (isHole(batch)) return undefined;
    const taken = Math.min(left, batch.count);
    const isWhole = taken === batch.count;
    found.push(
      isWhole ? batch.records : batch.records.subarray(0, recordPosition(batch.records, taken)),
    );
    left -= taken;
  }
  return Buffer.concat(found);
}
