/**
 * Converts an atomic append and its answer to the messages of `log.v1`, and back.
 * Records stay encoded. The leader checks them.
 */
import { atomicCallsMax, checkPartList, inPart } from "../../common/api/transactions/atomic.ts";
import type {
  AtomicAnswer,
  AtomicCalls,
  AtomicReceipt,
  AtomicRequest,
  RequestPart,
} from "../../common/api/transactions/atomic.ts";
import { ProglogError } from "../../common/errors.ts";
import type {
  AtomicPart,
  ProduceAtomicRequest,
  ProduceAtomicResponse,
  ProduceAtomicsRequest,
  ProduceAtomicsResponse,
} from "../../gen/log/v1/log.ts";
import { fromProduceError, takenToText } from "../described-error.ts";
import { conditionFromWire, conditionToWire, longFromWire, longToWire } from "../queues/queues.ts";
import { offsetFrom } from "../records.ts";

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
  const conditions = part.ifUnchanged?.map(conditionToWire);
  return {
    log: part.log,
    logId: part.logId,
    count: part.count,
    records: Buffer.from(buffer, byteOffset, length),
    expectedOffset: longToWire(part.expectedOffset),
    ifUnchanged: conditions && { conditions },
  };
}

function partFromWire(wire: AtomicPart, part: number): RequestPart {
  try {
    return {
      log: wire.log,
      logId: wire.logId,
      records: wire.records,
      count: wire.count,
      expectedOffset: longFromWire(wire.expectedOffset, "expected_offset"),
      ifUnchanged: wire.ifUnchanged?.conditions.map(conditionFromWire),
    };
  } catch (error) {
    throw inPart(error, { part, log: wire.log });
  }
}

export function receiptToWire(receipt: AtomicReceipt): ProduceAtomicResponse {
  const results = receipt.results.map(({ offset, count }) => ({
    offset: longToWire(offset),
    count,
  }));
  return { ...receipt, results };
}

export function receiptFromWire(wire: ProduceAtomicResponse): AtomicReceipt {
  const results = wire.results.map(({ offset, count }) => ({
    offset: longFromWire(offset, "offset") ?? null,
    count,
  }));
  return { ...wire, results };
}

export function callsToWire({ calls }: AtomicCalls): ProduceAtomicsRequest {
  return { calls: calls.map(requestToWire) };
}

/** @throws ProglogError `invalid-request` */
export function callsFromWire({ calls }: ProduceAtomicsRequest): AtomicCalls {
  if (calls.length <= atomicCallsMax) return { calls: calls.map(requestFromWire) };
  throw new ProglogError("invalid-request", `A request may have at most ${atomicCallsMax} calls.`);
}

export function answersToWire(all: readonly AtomicAnswer[]): ProduceAtomicsResponse {
  const answers = all.map((one) => {
    if (!(one instanceof ProglogError)) return { receipt: receiptToWire(one), error: undefined };
    const { code, message: detail, retryable, outcome } = one;
    const fields = takenToText(one, 16 * 1024);
    for (const [name, value] of Object.entries(one.fields)) {
      if (typeof value !== "object") fields[name] = String(value);
    }
    // Only the whole request can be told to go to another leader.
    const error = { code, detail, retryable, outcome: outcome ?? "", fields, leader: undefined };
    return { receipt: undefined, error };
  });
  return { answers };
}

export function answersFromWire({ answers }: ProduceAtomicsResponse): AtomicAnswer[] {
  return answers.map(({ receipt, error }) => {
    if (receipt !== undefined) return receiptFromWire(receipt);
    const detail = "The node returned no result for this call.";
    return error ? fromProduceError(error) : new ProglogError("internal", detail);
  });
}
