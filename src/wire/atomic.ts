/** Converts an atomic append and its answer to the messages of `log.v1`, and back. */
import { checkPartList, inPart } from "../common/api/atomic.js";
import type { AtomicReceipt, AtomicRequest, RequestPart } from "../common/api/atomic.js";
import type { AtomicPart, ProduceAtomicRequest, ProduceAtomicResponse } from "../gen/log/v1/log.js";
import { longFromWire, longToWire } from "./queues.js";
import { offsetFrom } from "./records.js";

export function requestToWire(request: AtomicRequest): ProduceAtomicRequest {
  const { parts, producerId, idempotencyKey, cursor, job, timeoutMs = 0 } = request;
  return {
    parts: parts.map(partToWire),
    producerId,
    sequence: longToWire(request.sequence),
    since: longToWire(request.since),
    idempotencyKey,
    cursor: cursor && {
      ...cursor,
      from: BigInt(cursor.from),
      to: BigInt(cursor.to),
      epoch: cursor.epoch ?? 0,
      cursorId: cursor.id ?? 0,
    },
    job: job && { ...job, count: 0 },
    timeoutMs,
  };
}

/** @throws ProglogError `invalid-request` */
export function requestFromWire(wire: ProduceAtomicRequest): AtomicRequest {
  const { parts, producerId, idempotencyKey, cursor, job, timeoutMs } = wire;
  checkPartList(parts);
  return {
    parts: parts.map(partFromWire),
    producerId,
    sequence: longFromWire(wire.sequence, "sequence"),
    since: longFromWire(wire.since, "since"),
    idempotencyKey,
    cursor: cursor && {
      log: cursor.log,
      name: cursor.name,
      id: cursor.cursorId === 0 ? undefined : cursor.cursorId,
      from: offsetFrom(cursor.from, "from"),
      to: offsetFrom(cursor.to, "to"),
      epoch: cursor.epoch,
    },
    job: job && { log: job.log, queue: job.queue, lease: job.lease },
    timeoutMs: timeoutMs === 0 ? undefined : timeoutMs,
  };
}

function partToWire(part: RequestPart): AtomicPart {
  const { buffer, byteOffset, length } = part.records;
  const conditions = part.ifUnchanged?.map(({ key, lastOffset }) => ({
    key,
    lastOffset: longToWire(lastOffset),
  }));
  return {
    ...part,
    records: Buffer.from(buffer, byteOffset, length),
    expectedOffset: longToWire(part.expectedOffset),
    ifUnchanged: conditions && { conditions },
  };
}

function partFromWire(wire: AtomicPart, part: number): RequestPart {
  try {
    return {
      ...wire,
      expectedOffset: longFromWire(wire.expectedOffset, "expected_offset"),
      ifUnchanged: wire.ifUnchanged?.conditions.map(({ key, lastOffset }) => ({
        key,
        lastOffset: longFromWire(lastOffset, "last_offset") ?? null,
      })),
    };
  } catch (error) {
    throw inPart(error, { part, log: wire.log });
  }
}

export function receiptToWire(receipt: AtomicReceipt): ProduceAtomicResponse {
  const results = receipt.results.map((one) => ({ ...one, offset: longToWire(one.offset) }));
  return { ...receipt, results };
}

export function receiptFromWire(wire: ProduceAtomicResponse): AtomicReceipt {
  const results = wire.results.map(({ offset, count }) => ({
    offset: longFromWire(offset, "offset") ?? null,
    count,
  }));
  return { ...wire, results };
}
