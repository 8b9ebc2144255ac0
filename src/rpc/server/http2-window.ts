/**
 * Options for a node's gRPC server: HTTP/2 windows, message sizes, resets and keepalive.
 *
 * A grpc-js server has flow-control windows of 64 KiB, HTTP/2's default, for each session and each
 * stream. There is no option to change this. With a round trip of 1 ms, such a window limits a
 * peer's stream to 65 MB/s. On loopback, a window of 1 MiB gave 3.8 times the throughput with a
 * third of the CPU. So `enlargeServerWindow` uses a private field of grpc-js. If a later version
 * doesn't have this field, the windows stay small, clients get no pings, and the reason is reported
 * once.
 */
import type { ServerHttp2Session, ServerHttp2Stream } from "node:http2";

import type { ChannelOptions, Server } from "@grpc/grpc-js";

import type { Clock } from "../../common/clock.ts";
import { RaftService } from "../../gen/raft/v1/raft.ts";
import { watchSession } from "../../wire/link/session-link.ts";
import { messageLimits, windowBytes } from "../../wire/managed-channel.ts";
import type { ChannelLimits } from "../../wire/managed-channel.ts";
import { addHttp2Options, listenersOf } from "./grpc-internals.ts";

/** Options for a node's gRPC server. */
export function serverChannelOptions(limits: ChannelLimits = {}): ChannelOptions {
  return {
    ...messageLimits(limits),
    // Nothing reads these statistics, and they cost time for each call and message.
    "grpc.enable_channelz": 0,
  };
}

/**
 * How many streams a client may reset on one connection: `streamResetBurst` at once, and then
 * `streamResetRate` a second. Each call that is cancelled or reaches its deadline resets its
 * stream.
 */
const resetsMax = { streamResetBurst: 100_000, streamResetRate: 10_000 };

/**
 * Lets clients cancel many calls. If a client resets too many streams, Node.js ends the whole
 * connection, with all other calls on it. By default, Node.js allows 1000 resets at once and then
 * 33 a second. A proxy may have such a limit too, so proglog's own clients stay below it
 * (wire/connection-pool.ts).
 *
 * Call it before `bindAsync`.
 */
export function allowResets(server: Server): void {
  addHttp2Options(server, resetsMax);
}

/** What the window for a leader's entries grows to: twice what Raft keeps in flight. */
const entriesWindowBytes = 32 * windowBytes;

function enlargeSession(session: ServerHttp2Session, clock: Clock): void {
  if (session.destroyed || session.closed) return;
  session.setLocalWindowSize(windowBytes);
  session.settings({ initialWindowSize: windowBytes });
  // A Raft peer stream has its own connection. An unauthorized one is closed at once.
  let peerStream: ServerHttp2Stream | undefined;
  session.once("stream", (stream, headers) => {
    if (headers[":path"] === RaftService.exchange.path) peerStream = stream;
  });
  watchSession(session, clock, {
    checkMs: 500,
    pingMs: 10_000,
    timeoutMs: 5000,
    windowBytes,
    windowBytesMax: () => (peerStream?.writable === true ? entriesWindowBytes : 0),
    isInUse: () => true,
    onDead: () => session.destroy(),
  });
}

/**
 * Gives each new session of the server, and its streams, a window of 1 MiB, and watches it. Call
 * this after `bindAsync` has called back, because the server has no listeners until then.
 *
 * @param report Called once with a reason if this version of grpc-js lacks the private field. The
 *   server then works with small windows.
 * @returns True if the windows will be large.
 */
export function enlargeServerWindow(
  server: Server,
  clock: Clock,
  report: (reason: string) => void,
): boolean {
  const listeners = listenersOf(server);
  if (listeners.length === 0) {
    report("this grpc-js doesn't expose its HTTP/2 servers; flow-control windows stay at 64 KiB");
    return false;
  }
  for (const listener of listeners) {
    listener.on("session", (session: ServerHttp2Session) => enlargeSession(session, clock));
  }
  return true;
}
