/** Encodes and sends the atomic appends of a client over gRPC. */
import { sendUnlessOlder } from "../../../common/api/older-servers.js";
import { encodeRecords } from "../../../common/record.js";
import type { AtomicWire } from "../../core/atomic/atomic-producer.js";
import { CursorRecord } from "../../core/cursors/cursor-record.js";
import { withDelay } from "../../core/queues/delay.js";
import type { ClientChannels } from "../node-calls.js";
import type { ResolvedOptions } from "../options.js";
import { contentOfInput } from "./producer.js";

export function atomicOverGrpc(
  channels: ClientChannels,
  { clock, traceparent, bufferedBytesMax }: ResolvedOptions,
): AtomicWire<Uint8Array> {
  return {
    encode: (records, delay) => encodeRecords(withDelay(records.map(contentOfInput), delay, clock)),
    send: async (server, request, one) =>
      sendUnlessOlder("produceAtomic", request, async (...asked) =>
        channels.to(server).call(...asked, one),
      ),
    loopOf: (after) => CursorRecord.loopOf(after),
    traceparent,
    callsMax: 10_000,
    bytesMax: bufferedBytesMax,
  };
}
