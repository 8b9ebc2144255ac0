/**
 * Options for a node's gRPC server: HTTP/2 windows, message sizes, resets and keepalive.
 *
 * A grpc-js server has flow-control windows of 64 KiB, HTTP/2's default, for each session and each
 * stream. There is no option to change this. With a round trip of 1 ms, such a window limits a
 * peer's stream to 65 MB/s. On loopback, a window of 1 MiB gave 3.8 times the throughput with a
 * third of the CPU. So `enlargeServerWindow` uses a private field of grpc-js. If a later version
 * doesn't have this field, the windows stay small, and the reason is reported once.
 */
import type { ServerHttp2Session } from "node:http2";

import type { ChannelOptions, Server } from "@grpc/grpc-js";

import { messageLimits, windowBytes } from "../../wire/held-channel.js";
import type { ChannelLimits } from "../../wire/held-channel.js";
import { addHttp2Options, listenersOf } from "./grpc-internals.js";

/** Options for a node's gRPC server. */
export function serverChannelOptions(limits: ChannelLimits = {}): ChannelOptions {
  return {
    ...messageLimits(limits),
    "grpc.keepalive_time_ms": 10_000,
    "grpc.keepalive_timeout_ms": 5000,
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
 * 33 a second. Node.js 20 has no option for this limit. proglog's own clients stay below the
 * default limit (wire/connection-pool.ts).
 *
 * Call it before `bindAsync`.
 */
export function allowResets(server: Server): void {
  addHttp2Options(server, resetsMax);
}

function enlargeSession(session: ServerHttp2Session): void {
  if (session.destroyed || session.closed) return;
  session.setLocalWindowSize(windowBytes);
  session.settings({ initialWindowSize: windowBytes });
}

/**
 * Gives each new session of the server, and its streams, a window of 1 MiB. Call it after
 * `bindAsync` has called back, because the server has no listeners until then.
 *
 * @param report Called once with a reason if this version of grpc-js lacks the private field. The
 *   server then works with small windows.
 * @returns True if the windows will be large.
 */
export function enlargeServerWindow(server: Server, report: (reason: string) => void): boolean {
  const listeners = listenersOf(server);
  if (listeners.length === 0) {
    report("this grpc-js doesn't expose its HTTP/2 servers; flow-control windows stay at 64 KiB");
    return false;
  }
  for (const listener of listeners) {
    listener.on("session", enlargeSession);
  }
  return true;
}
