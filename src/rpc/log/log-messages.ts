/**
 * Converts requests and answers between the messages of `log.v1` and the types of the services.
 *
 * wire/records.ts converts the records in them.
 */
import { conditionsIn } from "../../common/api/append-batching.ts";
import { checkDetails } from "../../common/api/whole-record.ts";
import { ProglogError } from "../../common/errors.ts";
import {
  checkEncodable,
  countRecords,
  encodeRecords,
  recordBytes,
  recordHeaderBytes,
} from "../../common/record.ts";
import type { NewContent } from "../../common/record.ts";
import type { ProduceResponse, Server } from "../../gen/log/v1/log.ts";
import { isCommitted } from "../../service/api.ts";
import type {
  AppendAnswer,
  AppendRequest,
  ClusterStatus,
  MemberStatus,
  WriteConcern,
} from "../../service/api.ts";
import { namedProducer, producerFrom, relayedProducer } from "../../service/records/producer.ts";
import type { ProducerSequence } from "../../service/records/producer.ts";
import type { BatchRequest } from "../../wire/log-codec.ts";
import type { SplitRequest } from "../../wire/many-headers.ts";
import { contentFromWire, offsetFrom } from "../../wire/records.ts";

/** A record to append, and its conditions. */
export interface SingleAppend {
  readonly content: NewContent;
  /** The size of the encoded record. */
  readonly bytes: number;
  readonly expectedOffset: number | undefined;
  readonly timeoutMs: number | undefined;
  readonly producer: ProducerSequence | undefined;
  readonly writeConcern: WriteConcern | undefined;
  /** Number of the log; undefined for the default log. */
  readonly log: number | undefined;
  readonly logName: string | undefined;
}

/**
 * Reads a ProduceRequest.
 *
 * @throws ProglogError `invalid-request`, `record-too-large`.
 */
export function singleAppendFrom(request: SplitRequest, bytesMax: number): SingleAppend {
  const { record, expectedOffset, timeoutMs, producerId, sequence, since } = request;
  if (record === undefined) {
    throw new ProglogError("invalid-request", "The request has no record.");
  }
  const { headers } = request;
  const plain = contentFromWire(record);
  const content = headers === undefined ? plain : { ...plain, headers };
  const bytes = recordBytes(content);
  const contentBytes = bytes - recordHeaderBytes;
  if (contentBytes > bytesMax) {
    const detail = `The record has ${contentBytes} bytes, and the limit is ${bytesMax}.`;
    throw new ProglogError("record-too-large", detail, { fields: { bytesMax } });
  }
  // Check the record now. Otherwise an invalid record could be appended together with others, and
  // all of them would fail.
  checkEncodable(content, bytes);
  return {
    content,
    bytes,
    expectedOffset: optionalFrom(expectedOffset, "expected_offset"),
    timeoutMs: timeoutMs === 0 ? undefined : timeoutMs,
    // Nodes relay appends only with ProduceBatch, so this id comes from a client.
    producer: producerFrom(
      {
        producerId,
        sequence: optionalFrom(sequence, "sequence"),
        since: optionalFrom(since, "since"),
      },
      namedProducer,
    ),
    writeConcern: concernFrom(request).writeConcern,
    log: request.log === 0 ? undefined : request.log,
    logName: request.logName,
  };
}

/** The fields of a request that say how many copies it waits for. */
export interface CopyFields {
  readonly copies?: number | undefined;
  readonly allCopies?: boolean | undefined;
}

/** @throws ProglogError `invalid-request`. */
export function concernFrom({ copies, allCopies = false }: CopyFields): {
  readonly writeConcern?: WriteConcern;
} {
  if (copies === undefined) return allCopies ? { writeConcern: "all" } : {};
  if (!allCopies) return { writeConcern: copies };
  throw new ProglogError("invalid-request", "Give either copies or all_copies, not both.");
}

/** @throws ProglogError `invalid-request`, `record-too-large`. */
function checkBatch(request: BatchRequest, recordBytesMax: number): void {
  const { records, count, hasDetails = false } = request;
  // The log's own limit leaves room for details, as it does for the records of Kafka's producers.
  const counted = countRecords(records, hasDetails ? Infinity : recordBytesMax, hasDetails);
  if (counted === 0) throw new ProglogError("invalid-request", "The batch has no records.");
  if (counted === count) return;
  const detail = `The count of the batch is ${count}, but it has ${counted} records.`;
  throw new ProglogError("invalid-request", detail);
}

/**
 * Reads and checks the append of a ProduceBatchRequest.
 *
 * @param isForwarded True if another node relays the append. Then the producer's id already has its
 *   prefix.
 * @throws ProglogError `invalid-request`, `record-too-large`.
 */
export function batchAppendFrom(
  request: BatchRequest,
  isForwarded: boolean,
  recordBytesMax: number,
): AppendRequest {
  const { records, timeoutMs, hasDetails = false } = request;
  if (hasDetails) checkDetails(records);
  const producer = producerFrom(request, isForwarded ? relayedProducer : namedProducer);
  checkBatch(request, recordBytesMax);
  return {
    records,
    ...(hasDetails ? { hasDetails } : {}),
    ...conditionsIn(request),
    ...(producer === undefined ? {} : { producer }),
    ...(timeoutMs === 0 ? {} : { timeoutMs }),
    ...concernFrom(request),
    ...(isForwarded ? { forwarded: true } : {}),
  };
}

/** Converts a write concern to the fields of a request. */
export function copyFields(writeConcern: WriteConcern | undefined): CopyFields {
  if (writeConcern === "all") return { allCopies: true };
  return typeof writeConcern === "number" ? { copies: writeConcern } : {};
}

/** Like `offsetFrom`, for a field that may be missing. */
export function optionalFrom(value: bigint | undefined, name: string): number | undefined {
  return value === undefined ? undefined : offsetFrom(value, name);
}

/** Combines records into one append. If there are several, their conditions must be equal. */
export function appendRequestFrom(
  appends: readonly SingleAppend[],
  isForwarded: boolean,
): AppendRequest {
  const [first] = appends;
  return {
    records: encodeRecords(appends.map((append) => append.content)),
    ...(first?.expectedOffset === undefined ? {} : { expectedOffset: first.expectedOffset }),
    ...(first?.producer === undefined ? {} : { producer: first.producer }),
    ...(first?.timeoutMs === undefined ? {} : { timeoutMs: first.timeoutMs }),
    ...(first?.writeConcern === undefined ? {} : { writeConcern: first.writeConcern }),
    ...(isForwarded ? { forwarded: true } : {}),
  };
}

/** The answer for one record. `ordinal` is its position among the records appended together. */
export function produceResponseFrom(answer: AppendAnswer, ordinal = 0): ProduceResponse {
  const met = { writeConcernTimeout: undefined };
  if (!isCommitted(answer)) {
    return { offset: 0n, timestampMs: 0n, duplicate: false, uncommitted: true, ...met };
  }
  return {
    offset: BigInt(answer.offset + ordinal),
    timestampMs: BigInt(answer.timestampMs),
    duplicate: answer.isDuplicate === true,
    ...met,
  };
}

/**
 * The answer for a record that is committed, but didn't reach the requested number of disks in
 * time. The client gets a regular answer for this case, not an error.
 *
 * @throws The given error, unless its code is `write-concern-timeout`.
 */
export function tooFewCopiesFrom(thrown: unknown): ProduceResponse {
  const error = ProglogError.from(thrown);
  if (error.code !== "write-concern-timeout") throw thrown;
  const { offset = 0, timestampMs = 0, acks = 0 } = error.fields;
  return {
    offset: BigInt(Number(offset)),
    timestampMs: BigInt(Number(timestampMs)),
    duplicate: false,
    writeConcernTimeout: { acks: Number(acks), detail: error.message },
  };
}

function serverFrom(member: MemberStatus, leaderId: string | undefined): Server {
  const { id, name, rpcAddr, httpAddr, voter } = member;
  return { id, name, rpcAddr, httpAddr, voter, isLeader: id === leaderId };
}

/** Converts the members to the answer of GetServers. */
export function serversFrom(status: ClusterStatus): Server[] {
  return status.members.map((member) => serverFrom(member, status.leader?.id));
}
