/**
 * Finds out whether a node lets anybody in, by making one call without a token or a certificate.
 *
 * The call is in plain text. A node that requires TLS refuses it, and would refuse an anonymous
 * caller over TLS too. All other nodes treat both kinds of connection alike.
 *
 * This uses HTTP/2 directly, because a channel of grpc-js reconnects silently. The answer is only
 * true of the process at the other end of this one connection.
 */
import { connect } from "node:http2";
import type { IncomingHttpHeaders } from "node:http2";

import { status } from "@grpc/grpc-js";

import type { Clock } from "../common/clock.ts";

/**
 * `open`: the node has served the call. `protected`: it has refused the caller. `late`: this side
 * has ended the call first. `unknown`: the other side has ended it in any other way.
 */
export type Protection = "open" | "protected" | "late" | "unknown";

/** One call, and the connection that it was made on. */
export interface AnonymousProbe {
  /** Never rejects. */
  readonly answer: Promise<Protection>;
  readonly isConnected: () => boolean;
  readonly close: () => void;
}

const answerMsMax = 2000;
/** This method needs the lowest permission, and no leader. */
const request = {
  ":method": "POST",
  ":path": "/cluster.v1.ClusterService/Identify",
  "content-type": "application/grpc",
  te: "trailers",
};
/** A gRPC frame with an empty message. */
const emptyMessage = Buffer.alloc(5);
const byStatus: Readonly<Partial<Record<string, Protection>>> = {
  [status.OK]: "open",
  [status.UNAUTHENTICATED]: "protected",
  [status.PERMISSION_DENIED]: "protected",
};

/** Starts the call. The connection stays open until `close`, or until the node ends it. */
export function probeAnonymously(rpcAddr: string, clock: Clock): AnonymousProbe {
  const url = `http://${rpcAddr}`;
  if (!URL.canParse(url)) {
    // For example, an IPv6 address with a zone.
    return { answer: Promise.resolve("unknown"), isConnected: () => false, close: () => undefined };
  }
  // An error closes the session and its stream, and that event is handled.
  const session = connect(url).on("error", () => undefined);
  let unanswered: Protection = "unknown";
  const close = (): void => {
    unanswered = "late";
    session.destroy();
  };
  const timer = clock.setTimer(answerMsMax, close);
  const answer = new Promise<Protection>((resolve) => {
    const read = (headers: IncomingHttpHeaders): void => {
      const code = headers["grpc-status"];
      if (typeof code === "string") resolve(byStatus[code] ?? "unknown");
    };
    const stream = session.request(request).on("error", () => undefined);
    stream.on("response", read).on("trailers", read);
    stream.on("close", () => resolve(unanswered));
    stream.resume().end(emptyMessage);
  }).finally(() => timer.cancel());
  return { answer, close, isConnected: () => !session.closed && !session.destroyed };
}
