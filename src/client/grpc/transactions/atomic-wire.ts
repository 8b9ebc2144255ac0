/**
 * Encodes and sends the atomic appends of a client over gRPC.
 * core/transactions/atomic/atomic-producer.ts handles the retries.
 */
import { decodeFrom, encodeRecords } from "../../../common/record.js";
import type { AtomicWire } from "../../core/transactions/atomic/atomic-producer.js";
import { CursorRecord } from "../../core/cursors/cursor-record.js";
import { withDelay } from "../../core/queues/delay.js";
import type { ResolvedOptions } from "../options.js";
import { ConsumedRecord } from "../record.js";
import { AtomicRequests } from "./atomic-requests.js";
import type { LinkParts } from "../produce/producer-link.js";
import { contentOfInput } from "../produce/producer.js";

export function atomicOverGrpc(
  { nodes, watch, servers }: Pick<LinkParts, "nodes" | "watch" | "servers">,
  { clock, traceparent, bufferedBytesMax }: ResolvedOptions,
): AtomicWire<Uint8Array> {
  const requests = new AtomicRequests(nodes, watch, clock);
  return {
    encode(inputs, delay) {
      const records = encodeRecords(withDelay(inputs.map(contentOfInput), delay, clock));
      return { records, piece: records };
    },
    decode(piece) {
      // Copy the bytes, because the program may modify the value that it gets.
      const records = Buffer.from(piece as Uint8Array);
      return new ConsumedRecord(decodeFrom({ offset: 0, timestampMs: 0, count: 1, records }, 0, 0));
    },
    join: (pieces) => Buffer.concat(pieces as Uint8Array[]),
    send: async (...asked) => requests.send(...asked),
    loopOf: (after) => CursorRecord.loopOf(after),
    position: servers.position,
    traceparent,
    callsMax: 10_000,
    bytesMax: bufferedBytesMax,
  };
}
