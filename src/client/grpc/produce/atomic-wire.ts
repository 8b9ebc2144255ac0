/**
 * Encodes and sends the atomic appends of a client over gRPC.
 * core/atomic/atomic-producer.ts decides about further tries.
 */
import { encodeRecords } from "../../../common/record.js";
import type { AtomicWire } from "../../core/atomic/atomic-producer.js";
import { CursorRecord } from "../../core/cursors/cursor-record.js";
import { withDelay } from "../../core/queues/delay.js";
import type { ClientChannels } from "../node-calls.js";
import type { ResolvedOptions } from "../options.js";
import { AtomicRequests } from "./atomic-requests.js";
import { contentOfInput } from "./producer.js";

export function atomicOverGrpc(
  channels: ClientChannels,
  { clock, traceparent, bufferedBytesMax }: ResolvedOptions,
): AtomicWire<Uint8Array> {
  const requests = new AtomicRequests(channels, clock);
  return {
    encode: (records, delay) => encodeRecords(withDelay(records.map(contentOfInput), delay, clock)),
    send: async (...asked) => requests.send(...asked),
    loopOf: (after) => CursorRecord.loopOf(after),
    traceparent,
    callsMax: 10_000,
    bytesMax: bufferedBytesMax,
  };
}
