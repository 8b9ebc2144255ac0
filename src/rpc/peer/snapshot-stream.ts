/**
 * Both sides of Raft/FetchSnapshot: sends and receives the parts of a snapshot in order, with
 * back-pressure. This module doesn't inspect the parts.
 *
 * A receiver that stops early cancels the call, which aborts the sender's signal. So neither side
 * leaves a stream open.
 */
import type { ClientReadableStream, ServerWritableStream, ServiceError } from "@grpc/grpc-js";

import { ProglogError } from "../../common/errors.ts";
import { setIdleTimer } from "../../common/idle-timeout.ts";
import { RaftService } from "../../gen/raft/v1/raft.ts";
import type { FetchSnapshotRequest, FetchSnapshotResponse } from "../../gen/raft/v1/raft.ts";
import { dial, peerError } from "./segment-call.ts";
import type { PeerTarget } from "./segment-call.ts";

/**
 * Sends a snapshot part by part. `write` resolves when the next part may follow. If the receiver
 * disconnects, `write` rejects and the signal aborts.
 */
export type SnapshotHandler = (
  request: FetchSnapshotRequest,
  write: (part: FetchSnapshotResponse) => Promise<void>,
  signal: AbortSignal,
) => Promise<void>;

/** Reads the parts of a snapshot from a peer. See PeerTransport.fetchSnapshot. */
export async function* readSnapshot(
  request: FetchSnapshotRequest,
  reading: PeerTarget,
): AsyncGenerator<FetchSnapshotResponse, void, undefined> {
  const { peer, clock, idleMsMax, signal } = reading;
  const { channel, metadata } = dial(reading);
  const { path, requestSerialize, responseDeserialize } = RaftService.fetchSnapshot;
  const call: ClientReadableStream<FetchSnapshotResponse> = channel.client.makeServerStreamRequest(
    path,
    requestSerialize,
    responseDeserialize,
    request,
    metadata,
  );
  // If the loop ends early, the call is cancelled, and grpc-js emits an error. Without a listener,
  // that error would be thrown.
  call.on("error", () => undefined);
  const limit = { timeoutMs: idleMsMax, receivedBytes: channel.receivedBytes };
  let isIdle = false;
  const cancel = (): void => {
    call.cancel();
  };
  signal.addEventListener("abort", cancel, { once: true });
  try {
    const parts = call[Symbol.asyncIterator]() as AsyncIterator<FetchSnapshotResponse>;
    for (;;) {
      const timer = setIdleTimer(clock, limit, () => {
        isIdle = true;
        cancel();
      });
      const next = await parts.next().finally(() => {
        timer.cancel();
      });
      if (next.done === true) return;
      yield next.value;
    }
  } catch (error) {
    signal.throwIfAborted();
    throw isIdle
      ? new ProglogError("unavailable", `Node ${peer.id} stopped sending its snapshot.`)
      : peerError(error as ServiceError);
  } finally {
    signal.removeEventListener("abort", cancel);
    cancel();
    await channel.drop();
  }
}

/**
 * Maximum number of parts that may be queued for the connection. The stream's own limit counts
 * messages, not bytes, and would buffer 16 chunks for every receiver.
 */
const partsAheadMax = 3;

/**
 * Runs the handler for a call with an accepted handshake, and ends the call. Rejects only if `fail`
 * throws, as it does for a broken invariant.
 */
export async function sendSnapshot(
  call: ServerWritableStream<FetchSnapshotRequest, FetchSnapshotResponse>,
  handler: SnapshotHandler,
  fail: (error: ProglogError) => void,
): Promise<void> {
  const gone = new AbortController();
  const stop = (): void => {
    gone.abort(new ProglogError("unavailable", "The receiver of the snapshot has disconnected."));
  };
  call.on("cancelled", stop);
  call.on("close", stop);
  let ahead = 0;
  let go = (): void => undefined;
  const write = async (part: FetchSnapshotResponse): Promise<void> => {
    gone.signal.throwIfAborted();
    ahead += 1;
    call.write(part, () => {
      ahead -= 1;
      go();
    });
    if (ahead < partsAheadMax) return;
    await new Promise<void>((resolve) => {
      go = () => {
        gone.signal.removeEventListener("abort", go);
        resolve();
      };
      gone.signal.addEventListener("abort", go);
    });
    gone.signal.throwIfAborted();
  };
  try {
    await handler(call.request, write, gone.signal);
    call.end();
  } catch (error) {
    if (!gone.signal.aborted) fail(ProglogError.from(error));
  }
}
