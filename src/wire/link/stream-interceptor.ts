/**
 * Applies three rules of HTTP/2 that grpc-js leaves out, to every call of a connection. They matter
 * behind a proxy (ADR-0086).
 *
 * - A call beyond the peer's limit of streams fails unsent. Node.js would queue it without a limit.
 * - An answer that isn't gRPC ends the call. Its headers would look like a node's acceptance.
 * - A request beyond a GOAWAY's last stream is reported as unsent (RFC 9113 §8.7). REFUSED_STREAM
 *   proves nothing: HAProxy also sends it if a node dies between its commit and its answer.
 *
 * Invariant: a call that has any answer never counts as unprocessed.
 */
import { status } from "@grpc/grpc-js";

import { statusOfPage, unprocessedText } from "../call-errors.ts";
import { keepProcessFor } from "./client-internals.ts";
import type { StreamInterceptor, Transport } from "./client-internals.ts";

/** What is known of the other side of the connections to one address. */
export interface Peer {
  /** The limit of streams that it has announced last. */
  streamsMax: number;
}

export function streamInterceptorOf(
  { session, activeCalls }: Transport,
  peer: Peer,
): StreamInterceptor {
  let streamsMax = Infinity;
  const noteLimit = (): void => {
    streamsMax = peer.streamsMax = session.remoteSettings.maxConcurrentStreams ?? Infinity;
  };
  noteLimit();
  session.on("remoteSettings", noteLimit);
  let lastId = Infinity;
  session.on("goaway", (_code: number, id: number) => (lastId = id));
  return (listener, start) => {
    if (activeCalls.size >= streamsMax) throw new Error("the connection has no free stream");
    // grpc-js does this only for a first call, but an idle stream of calls may have undone it.
    keepProcessFor(session);
    const exchange = start({
      onReceiveMetadata: (metadata) => {
        const { httpStatusCode = 0 } = exchange;
        const isGrpc = String(metadata.get("content-type")[0]).startsWith("application/grpc");
        if (httpStatusCode === 200 && isGrpc) {
          listener.onReceiveMetadata(metadata);
          return;
        }
        const { code, details } = statusOfPage(httpStatusCode);
        exchange.cancelWithStatus(code, details);
      },
      onReceiveMessage: listener.onReceiveMessage,
      onReceiveStatus: (end) => {
        const { httpStatusCode } = exchange;
        if (httpStatusCode === undefined && id > lastId) {
          listener.onReceiveStatus({ ...end, code: status.UNAVAILABLE, details: unprocessedText });
        } else if (end.details.startsWith("Received HTTP status code")) {
          listener.onReceiveStatus({ ...end, ...statusOfPage(httpStatusCode ?? 0) });
        } else listener.onReceiveStatus(end);
      },
    });
    const { id = 0 } = exchange.http2Stream;
    return exchange;
  };
}
