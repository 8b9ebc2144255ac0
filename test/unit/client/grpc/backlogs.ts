/** Backlogs as the gRPC client makes them. */
import { Backlog } from "../../../../src/client/core/appends/backlog.js";
import { SharedBuffer } from "../../../../src/client/core/shared-buffer.js";
import { EncodedRecords } from "../../../../src/client/grpc/produce/encoded-records.js";
import type { ProduceCall } from "../../../../src/client/grpc/produce/produce-call.js";

export function backlogOf(
  limits: { readonly bufferedBytesMax: number; readonly whenFull: "wait" | "reject" },
  buffer = new SharedBuffer(limits.bufferedBytesMax),
): Backlog<ProduceCall> {
  const encoder = new EncodedRecords();
  return new Backlog<ProduceCall>(limits, {
    buffer,
    bufferUnit: "bytes",
    encoder,
    defer: (run) => run(),
  });
}
