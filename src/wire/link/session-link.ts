/**
 * Attaches a `LinkWatch` to an HTTP/2 session of Node.js, to detect a dead connection.
 *
 * The counters come from a private field of the socket. Without it, only answers to pings count as
 * activity, and windows don't grow.
 */
import type { Http2Session } from "node:http2";

import type { Clock } from "../../common/clock.ts";
import { LinkWatch } from "./link-watch.ts";
import type { Link, LinkRules, Traffic } from "./link-watch.ts";

interface Handle {
  /** With TLS: the handle of the TCP socket. */
  readonly _parent?: Handle;
  readonly bytesRead?: number;
  readonly bytesWritten?: number;
  readonly writeQueueSize?: number;
}

function handleOf(session: Http2Session): Handle {
  const socket = (session.destroyed ? {} : session.socket) as { readonly _handle?: Handle | null };
  return socket._handle?._parent ?? socket._handle ?? {};
}

function trafficOf(handle: Handle): Traffic {
  const { bytesRead = 0, bytesWritten = 0, writeQueueSize = 0 } = handle;
  const sentBytes = bytesWritten - writeQueueSize;
  return { receivedBytes: bytesRead, sentBytes, isBlocked: writeQueueSize > 0 };
}

/** Watches a session until it closes. */
export function watchSession(session: Http2Session, clock: Clock, rules: LinkRules): LinkWatch {
  let streamWindowBytes = rules.windowBytes;
  /** Sends one change at a time, because Node.js ends a session with ten unanswered ones. */
  const announce = (): void => {
    if (session.destroyed || session.pendingSettingsAck) return;
    if (session.localSettings.initialWindowSize === streamWindowBytes) return;
    session.settings({ initialWindowSize: streamWindowBytes });
  };
  // The socket is behind a proxy object, which is slow to ask at every check.
  const handle = handleOf(session);
  const link: Link = {
    traffic: () => trafficOf(session.destroyed ? {} : handle),
    ping: (onAnswer) => {
      if (session.destroyed) return;
      session.ping((error) => {
        if (error === null) onAnswer();
      });
    },
    setConnectionWindow: (bytes) => {
      if (!session.destroyed) session.setLocalWindowSize(bytes);
    },
    setStreamWindow: (bytes) => {
      streamWindowBytes = bytes;
      announce();
    },
  };
  const watch = new LinkWatch(link, clock, rules);
  session.on("localSettings", announce);
  session.once("close", () => watch.stop());
  return watch;
}
