/**
 * The caller's side of Raft/ReadSegment, and helpers that it shares with the calls for snapshots.
 *
 * Each call has a connection of its own, so that the call and Raft messages don't delay each other.
 */
import { status } from "@grpc/grpc-js";
import type { Metadata, ServiceError } from "@grpc/grpc-js";

import type { Clock, Timer } from "../../common/clock.ts";
import { isErrorCode, ProglogError } from "../../common/errors.ts";
import { setIdleTimer } from "../../common/idle-timeout.ts";
import { RaftService } from "../../gen/raft/v1/raft.ts";
import type { ReadSegmentRequest, ReadSegmentResponse } from "../../gen/raft/v1/raft.ts";
import type { Peer } from "../../replica/transport.ts";
import { requireAddress } from "../../wire/addresses.ts";
import type { Address } from "../../wire/addresses.ts";
import type { ManagedChannel } from "../../wire/managed-channel.ts";

/** The trailer with the code of a ProglogError. */
export const errorCodeKey = "proglog-code";

/** The peer to call, and how to reach it. */
export interface PeerTarget {
  readonly peer: Peer;
  /** The handshake, or undefined if this node has no cluster. */
  readonly metadata: Metadata | undefined;
  readonly openChannel: (address: Address) => ManagedChannel;
  readonly signal: AbortSignal;
  readonly clock: Clock;
  /** How long the peer may send no data. */
  readonly idleMsMax: number;
}

/** Opens a connection to a peer. The caller must close it. @throws ProglogError */
export function dial({ peer, metadata, openChannel, signal }: PeerTarget): {
  readonly channel: ManagedChannel;
  readonly metadata: Metadata;
} {
  const address = requireAddress(peer.rpcAddr, `The rpcAddr of node ${peer.id}`);
  if (metadata === undefined) {
    throw new ProglogError("unavailable", "The node is not a member of a cluster yet.");
  }
  signal.throwIfAborted();
  return { channel: openChannel(address), metadata };
}

/** Converts the error of a failed call to a peer. */
export function peerError(error: Partial<ServiceError>): ProglogError {
  const [code] = error.metadata?.get(errorCodeKey) ?? [];
  const detail = error.details ?? "The call to a peer broke.";
  if (typeof code === "string" && isErrorCode(code)) return new ProglogError(code, detail);
  const isRefused =
    error.code === status.FAILED_PRECONDITION || error.code === status.PERMISSION_DENIED;
  const fallback = isRefused ? "permission-denied" : "unavailable";
  return new ProglogError(fallback, detail, { cause: error });
}

function cameToNothing(): ProglogError {
  return new ProglogError("unavailable", "The call to a peer ended without an answer.");
}

/** Reads a piece of a segment from a peer. See PeerTransport.readSegment. */
export async function readSegment(
  request: ReadSegmentRequest,
  asking: PeerTarget,
): Promise<ReadSegmentResponse> {
  const { signal, clock, idleMsMax } = asking;
  const { channel, metadata } = dial(asking);
  const { path, requestSerialize, responseDeserialize } = RaftService.readSegment;
  let cancel = (): void => undefined;
  let timer: Timer | undefined;
  try {
    return await new Promise<ReadSegmentResponse>((resolve, reject) => {
      const call = channel.client.makeUnaryRequest(
        ...([path, requestSerialize, responseDeserialize, request, metadata] as const),
        (error: ServiceError | null, response?: ReadSegmentResponse) => {
          if (error === null && response !== undefined) resolve(response);
          else reject(error === null ? cameToNothing() : peerError(error));
        },
      );
      const limit = { timeoutMs: idleMsMax, receivedBytes: channel.receivedBytes };
      timer = setIdleTimer(clock, limit, () => {
        reject(cameToNothing());
        call.cancel();
      });
      cancel = () => {
        call.cancel();
      };
      signal.addEventListener("abort", cancel, { once: true });
    });
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    timer?.cancel();
    signal.removeEventListener("abort", cancel);
    await channel.drop();
  }
}
