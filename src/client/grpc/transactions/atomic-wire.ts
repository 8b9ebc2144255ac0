/**
 * Encodes and sends the atomic appends of a client over gRPC.
 * core/transactions/atomic/atomic-producer.ts handles the retries.
 */
import { decodeFrom, encodeRecords } from "../../../common/record.ts";
import type { AtomicWire } from "../../core/transactions/atomic/atomic-producer.ts";
import { CursorRecord } from "../cursors/cursor-record.ts";
import { withDelay } from "../../core/options/delay.ts";
import type { ResolvedOptions } from "../options.ts";
import { ConsumedRecord } from "../record.ts";
import { AtomicRequests } from "./atomic-requests.ts";
import { checkInput, contentOfInput } from "../produce/producer.ts";
import type { GrpcTransport } from "../transport.ts";

export function atomicOverGrpc(
  transport: GrpcTransport,
  { clock, traceparent, bufferedBytesMax }: ResolvedOptions,
): AtomicWire<Uint8Array> {
  const requests = new AtomicRequests(transport);
  return {
    encode(inputs, delay) {
      const contents = inputs.map((input) => contentOfInput(checkInput(input)));
      const records = encodeRecords(withDelay(contents, delay, clock));
      return { records, piece: records };
    },
    decode(piece) {
      // Copy the bytes, because the program may modify the value that it gets.
      const records = Buffer.from(piece as Uint8Array);
      return new ConsumedRecord(decodeFrom({ offset: 0, timestampMs: 0, count: 1, records }, 0, 0));
    },
    join: (pieces) => Buffer.concat(pieces as Uint8Array[]),
    send: (...asked) => requests.send(...asked),
    loopOf: (after) => CursorRecord.loopOf(after),
    traceparent,
    callsMax: 10_000,
    bytesMax: bufferedBytesMax,
  };
}
