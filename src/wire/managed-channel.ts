/**
 * Opens gRPC channels to nodes, for all callers: programs, gateways and other nodes.
 *
 * When an ordinary channel is closed, its connection stays open until the other side closes it too.
 * A node that hangs or is cut off never does that, and the open socket would keep the process
 * alive. The channels made here destroy their sockets when they are dropped.
 *
 * A channel learns of a socket only after grpc-js has connected the socket, so the channel can't
 * destroy a socket that is still connecting. If a host drops packets, the operating system tries to
 * connect for minutes. So with a `dialClock`, a channel first tries the address with a socket of
 * its own, for a limited time. The channel lets grpc-js connect only if this attempt succeeds.
 */
import { connect } from "node:net";

import { Client } from "@grpc/grpc-js";
import type { ChannelCredentials, ChannelOptions } from "@grpc/grpc-js";

import type { Clock } from "../common/clock.ts";
import { dialTarget } from "./addresses.ts";
import type { Address } from "./addresses.ts";
import { authorityOf, ManagedCredentials } from "./credentials.ts";
import { missingBytesOf, onTransport, transportOf } from "./link/client-internals.ts";
import type { Transport } from "./link/client-internals.ts";
import { watchLateCall } from "./link/deadline-extension.ts";
import type { LinkWatch } from "./link/link-watch.ts";
import { watchSession } from "./link/session-link.ts";
import { streamInterceptorOf } from "./link/stream-interceptor.ts";
import type { Peer } from "./link/stream-interceptor.ts";

/** The first flow-control window of a session and of each stream in it, in both directions. */
export const windowBytes = 1024 * 1024;
/** What the window for records, snapshots and backups grows to on a long, fast link. */
export const wideWindowBytes = 8 * windowBytes;
/** Each stream may buffer a whole window, so only this many share a connection with a wide one. */
const wideCallsMax = 8;
const checkMsMax = 250;
/** The default for the largest message. */
export const messageBytesMaxDefault = 8 * 1024 * 1024;
/** How long an address may take to accept a connection. */
const dialMsMax = 3000;

export interface ChannelLimits {
  /** The largest message to send or receive, in bytes. The default is 8 MiB. */
  readonly messageBytesMax?: number | undefined;
  /**
   * Interval of keepalive pings on a connection with calls in flight. The default is 5 s. The node
   * must then show life within this interval or within 2 s, whichever is longer.
   */
  readonly keepAliveMs?: number | undefined;
  /**
   * How long a new connection may stay silent; by default, for any time. A load balancer may have
   * given it to a node that hangs, and may choose another node for the next one.
   */
  readonly greetingMs?: number | undefined;
  /** The flow-control window: how many unread bytes a node may send. The default is 1 MiB. */
  readonly windowBytes?: number | undefined;
  /** What the window may grow to. By default, it doesn't grow. */
  readonly windowBytesMax?: number | undefined;
}

export interface ManagedChannel {
  readonly client: Client;
  /** How many calls the connection should have at most. */
  readonly capacity: () => number;
  /** True if answers wait behind data that is still arriving. */
  readonly isBacklogged?: () => boolean;
  /** Counts the bytes that the current connection has received. */
  readonly receivedBytes: () => number;
  /** Ends all calls and destroys the connection. Resolves when the sockets are closed. */
  drop(): Promise<void>;
}

/** The options that limit the messages of channels and servers. */
export function messageLimits({ messageBytesMax }: ChannelLimits): ChannelOptions {
  const bytesMax = messageBytesMax ?? messageBytesMaxDefault;
  return {
    "grpc.max_receive_message_length": bytesMax,
    "grpc.max_send_message_length": bytesMax,
  };
}

/**
 * The options of a channel.
 *
 * The backoff for reconnects starts at 50 ms and grows to 500 ms at most. So a channel finds a
 * restarted node after 0.3 s, instead of 3.5 s with the defaults of grpc-js. Proxies from the
 * environment are never used. Channels don't share connections, so that bulk data never delays
 * small messages.
 */
export function channelOptions(limits: ChannelLimits = {}): ChannelOptions {
  return {
    ...messageLimits(limits),
    "grpc.initial_reconnect_backoff_ms": 50,
    "grpc.max_reconnect_backoff_ms": 500,
    // Nothing reads these statistics, and they cost time for each call and message.
    "grpc.enable_channelz": 0,
    "grpc.enable_http_proxy": 0,
    "grpc.use_local_subchannel_pool": 1,
    "grpc-node.flow_control_window": limits.windowBytes ?? windowBytes,
    // A node that has moved keeps its host name, but has a new IP address. By default, grpc-js
    // looks for the new address only twice a minute.
    "grpc.dns_min_time_between_resolutions_ms": 1000,
    "grpc.service_config_disable_resolution": 1,
    // The callers do their own retries, and repeat only calls that are safe to send again.
    "grpc.enable_retries": 0,
    // grpc-js would still count each message into its buffer for retries, and never remove one
    // that was written just before its call was cancelled.
    "grpc.per_rpc_retry_buffer_size": 0,
  };
}

/** After a GOAWAY, a channel has calls on several connections. */
const watches = new WeakMap<Transport, LinkWatch>();

/** For a call that is late: returns a function that is true while its answer may be on the way. */
export function watchLate(call: object, clock: Clock): () => boolean {
  const { transport, http2Stream } = transportOf(call);
  const link = transport && watches.get(transport);
  if (link === undefined || http2Stream === undefined) return () => false;
  const isSending = (): boolean => http2Stream.bufferSize > 0;
  return watchLateCall(clock, { link, isSending, missingBytes: () => missingBytesOf(call) });
}

/** Creates a new channel to an address. It connects on the first call. */
export function openManagedChannel(
  address: Address,
  credentials: ChannelCredentials,
  limits: ChannelLimits & {
    readonly clock: Clock;
    /**
     * The clock that times a trial connection to the address. Without this clock, grpc-js connects
     * at once.
     */
    readonly dialClock?: Clock | undefined;
    /** Shared by the channels to one address, so that a new one knows its limit at once. */
    readonly peer?: Peer;
  },
): ManagedChannel {
  const { clock, dialClock, peer = { streamsMax: Infinity } } = limits;
  const managed = new ManagedCredentials(
    credentials,
    dialClock === undefined ? undefined : async (opening) => tryDial(address, dialClock, opening),
  );
  const client = new Client(dialTarget(address), managed, {
    ...channelOptions(limits),
    ...authorityOf(credentials),
  });
  let watch: LinkWatch | undefined;
  const findTransport = onTransport((transport) => {
    watch = watchTransport(transport, clock, limits);
    watches.set(transport, watch);
    return streamInterceptorOf(transport, peer);
  });
  let silentCount = 0;
  managed.onConnect = (socket, hasSpoken) => {
    findTransport(client);
    if (limits.greetingMs === undefined) return;
    const timer = clock.setTimer(limits.greetingMs * 2 ** Math.min(silentCount, 4), () => {
      silentCount = hasSpoken() ? 0 : silentCount + 1;
      if (silentCount > 0) socket.destroy();
    });
    socket.once("close", () => timer.cancel());
  };
  return {
    client,
    capacity: () =>
      Math.min(Math.max(1, peer.streamsMax), watch?.hasGrown === true ? wideCallsMax : Infinity),
    isBacklogged: () => watch?.isBacklogged ?? false,
    receivedBytes: () => watch?.receivedBytes ?? 0,
    drop: async () => {
      client.close();
      await managed.release();
    },
  };
}

function watchTransport(transport: Transport, clock: Clock, limits: ChannelLimits): LinkWatch {
  const { keepAliveMs = 5000, windowBytes: firstBytes = windowBytes, windowBytesMax = 0 } = limits;
  const { session, activeCalls } = transport;
  return watchSession(session, clock, {
    checkMs: Math.min(keepAliveMs, checkMsMax),
    pingMs: keepAliveMs,
    timeoutMs: Math.max(2000, keepAliveMs),
    windowBytes: firstBytes,
    windowBytesMax: () =>
      activeCalls.size <= wideCallsMax ? windowBytesMax : Math.min(windowBytesMax, firstBytes),
    isInUse: () => activeCalls.size > 0,
    onDead: () => transport.handleDisconnect(),
  });
}

/** Connects to the address and disconnects again. Rejects if that fails or takes too long. */
async function tryDial(address: Address, clock: Clock, managed: ManagedCredentials): Promise<void> {
  if (managed.isReleased) throw new Error("The channel was closed.");
  await new Promise<void>((resolve, reject) => {
    const socket = connect(address);
    const timer = clock.setTimer(dialMsMax, () => {
      socket.destroy(new Error(`${address.host} doesn't accept connections`));
    });
    managed.hold(socket);
    socket.once("connect", () => {
      resolve();
      socket.destroy();
    });
    socket.once("error", reject);
    socket.once("close", () => {
      timer.cancel();
      reject(new Error("The channel was closed."));
    });
  });
}
