/** Backlogs as the gRPC client makes them. */
import { Backlog } from "../../../../src/client/core/appends/backlog.ts";
import { SharedBuffer } from "../../../../src/client/core/appends/shared-buffer.ts";
import { EncodedRecords } from "../../../../src/client/grpc/produce/encoded-records.ts";
import type { ProduceCall } from "../../../../src/client/grpc/produce/produce-call.ts";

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
