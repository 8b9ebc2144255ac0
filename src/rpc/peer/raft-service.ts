/**
 * Serves `raft.v1.Raft` over gRPC. Exchange goes to the transport. FetchSnapshot and ReadSegment go
 * to the handlers that are passed to `addRaftService`.
 *
 * The service definition is generated, but leaves the messages of Exchange as bytes. A malformed
 * message must end the stream with a reason and a log event, not with INTERNAL from grpc-js.
 */
import { Metadata, status } from "@grpc/grpc-js";
import type {
  handleBidiStreamingCall,
  handleServerStreamingCall,
  handleUnaryCall,
  Server,
  StatusObject,
} from "@grpc/grpc-js";

import { InvariantError } from "../../common/assert.ts";
import { ProglogError } from "../../common/errors.ts";
import { RaftService } from "../../gen/raft/v1/raft.ts";
import type {
  ExchangeResponse,
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  ReadSegmentRequest,
  ReadSegmentResponse,
} from "../../gen/raft/v1/raft.ts";
import { isRefusal } from "./peer-handshake.ts";
import { endWith } from "./peer-transport.ts";
import type { PeerTransport } from "./peer-transport.ts";
import { errorCodeKey } from "./segment-call.ts";
import type { SegmentHandler } from "./segment-wire.ts";
import { sendSnapshot } from "./snapshot-stream.ts";
import type { SnapshotHandler } from "./snapshot-stream.ts";

const identity = (wire: Buffer): Buffer => wire;

/**
 * The definition of `raft.v1.Raft` with Exchange's requests as bytes, which raft-codec.ts reads.
 */
const raftServiceDefinition = {
  exchange: {
    ...RaftService.exchange,
    requestSerialize: identity,
    requestDeserialize: identity,
  },
  fetchSnapshot: RaftService.fetchSnapshot,
  readSegment: RaftService.readSegment,
} as const;

/**
 * Maximum number of snapshots that are sent at the same time. Further requests are refused until a
 * transfer ends.
 */
const snapshotCountMax = 4;

/** The same limit for pieces of segments. */
const segmentCountMax = 4;

/**
 * Adds the Raft service to a server.
 *
 * @param snapshots Sends snapshots. Without it, FetchSnapshot is answered with UNIMPLEMENTED.
 * @param segments Reads pieces of segments. Without it, ReadSegment is answered with UNIMPLEMENTED.
 */
export function addRaftService(
  server: Server,
  transport: PeerTransport,
  snapshots?: SnapshotHandler,
  segments?: SegmentHandler,
): void {
  let snapshotCount = 0;
  const exchange: handleBidiStreamingCall<Buffer, ExchangeResponse> = (call) => {
    transport.accept(call);
  };
  const fetchSnapshot: handleServerStreamingCall<FetchSnapshotRequest, FetchSnapshotResponse> = (
    call,
  ) => {
    call.on("error", () => undefined);
    const outcome = transport.checkHandshake(call);
    if (isRefusal(outcome)) {
      endWith(call, outcome);
    } else if (snapshots === undefined) {
      endWith(call, { code: status.UNIMPLEMENTED, details: "This node doesn't send snapshots." });
    } else if (snapshotCount >= snapshotCountMax) {
      const details = "The node is sending too many snapshots.";
      endWith(call, { code: status.RESOURCE_EXHAUSTED, details });
    } else {
      snapshotCount++;
      void sendSnapshot(call, snapshots, (error) => {
        call.emit("error", statusOf(error));
      }).finally(() => {
        snapshotCount--;
      });
    }
  };
  const readSegment = segmentService(transport, segments);
  server.addService(raftServiceDefinition, { exchange, fetchSnapshot, readSegment });
}

function segmentService(
  transport: PeerTransport,
  segments: SegmentHandler | undefined,
): handleUnaryCall<ReadSegmentRequest, ReadSegmentResponse> {
  let count = 0;
  return (call, answer) => {
    const outcome = transport.checkHandshake(call);
    if (isRefusal(outcome)) {
      answer(outcome);
    } else if (segments === undefined) {
      answer({ code: status.UNIMPLEMENTED, details: "This node doesn't send segments." });
    } else if (count >= segmentCountMax) {
      const details = "The node is sending too many segments.";
      answer({ code: status.RESOURCE_EXHAUSTED, details });
    } else {
      count++;
      segments(call.request)
        .then(
          (response) => {
            answer(null, response);
          },
          (error: unknown) => {
            answer(statusOf(ProglogError.from(error)));
          },
        )
        .finally(() => {
          count--;
        });
    }
  };
}

/** Converts an error to a gRPC status, with its code in a trailer. */
function statusOf(error: ProglogError): Pick<StatusObject, "code" | "details" | "metadata"> {
  if (error.cause instanceof InvariantError) throw error.cause;
  const metadata = new Metadata();
  metadata.set(errorCodeKey, error.code);
  // eslint-disable-next-line @typescript-eslint/no-unsafe-enum-assignment -- a number of the enum
  const code: status = error.grpc;
  return { code, details: error.message, metadata };
}
