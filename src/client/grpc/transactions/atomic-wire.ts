/**
 * Encodes and sends the atomic appends of a client over gRPC.
 * core/transactions/atomic/atomic-producer.ts handles the retries.
 */
import { bytesOfAtomic } from "../../../common/api/transactions/atomic.ts";
import { decodeFrom, encodeRecords } from "../../../common/record.ts";
import type { AtomicWire } from "../../core/transactions/atomic/atomic-producer.ts";
import { CursorRecord } from "../cursors/cursor-record.ts";
import { withDelay } from "../../core/options/delay.ts";
import { overdueMs } from "../../core/servers/liveness-probe.ts";
import type { ResolvedOptions } from "../options.ts";
import { ConsumedRecord } from "../record.ts";
import { checkInput, contentOfInput } from "../produce/producer.ts";
import { heldMsOf, lateAppend } from "../produce/stream-connection.ts";
import type { GrpcTransport } from "../transport.ts";

export function atomicOverGrpc(
  { channels, servers }: GrpcTransport,
  options: ResolvedOptions,
): AtomicWire<Uint8Array> {
  return {
    encode(inputs, delay) {
      const contents = inputs.map((input) => contentOfInput(checkInput(input)));
      const records = encodeRecords(withDelay(contents, delay, options.clock));
      return { records, piece: records };
    },
    decode(piece) {
      // Copy the bytes, because the program may modify the value that it gets.
      const records = Buffer.from(piece as Uint8Array);
      return new ConsumedRecord(decodeFrom({ offset: 0, timestampMs: 0, count: 1, records }, 0, 0));
    },
    join: (pieces) => Buffer.concat(pieces as Uint8Array[]),
    send: (server, request, { signal, timeoutMs, deadlineMs, traceparent }) =>
      servers.liveness.guard(
        { server, kind: "append", patienceMs: overdueMs, heldMs: heldMsOf(bytesOfAtomic(request)) },
        { signal, lateError: () => lateAppend(server) },
        (guarded) =>
          channels.to(server).call("produceAtomic", request, {
            timeoutMs,
            deadlineMs,
            traceparent,
            signal: guarded,
          }),
      ),
    defer: (run) => options.clock.defer(run),
    loopOf: (after) => CursorRecord.loopOf(after),
    traceparent: options.traceparent,
    callsMax: 10_000,
    bytesMax: options.bufferedBytesMax,
  };
}
