/**
 * The client's uses of private fields of grpc-js, besides direct.ts. Check both files when you
 * upgrade grpc-js. The tests of slow and dead links fail if a field is gone.
 */
import type { Http2Session, Http2Stream } from "node:http2";

import { status } from "@grpc/grpc-js";
import type { Client, Metadata, StatusObject } from "@grpc/grpc-js";

/** One connection of a channel. */
export interface Transport {
  readonly session: Http2Session;
  readonly activeCalls: ReadonlySet<unknown>;
  /** Fails the calls as `UNAVAILABLE`, and ends the session. */
  handleDisconnect(): void;
}

/** The lowest layer of a call: one stream of HTTP/2. */
export interface Exchange {
  readonly http2Stream: Http2Stream;
  /** Undefined until the headers of the answer have arrived. */
  readonly httpStatusCode?: number;
  cancelWithStatus(code: status, details: string): void;
}

export interface ExchangeListener {
  readonly onReceiveMetadata: (metadata: Metadata) => void;
  readonly onReceiveMessage: (message: Buffer) => void;
  readonly onReceiveStatus: (end: StatusObject & { readonly rstCode?: number }) => void;
}

/** Stands between grpc-js and each stream of a connection. If it throws, the call fails unsent. */
export type StreamInterceptor = (
  listener: ExchangeListener,
  start: (listener: ExchangeListener) => Exchange,
) => Exchange;

interface Subchannel {
  createCall: (...call: [Metadata, string, string, ExchangeListener, number]) => Exchange;
  readonly transport: Transport | null;
  addConnectivityStateListener(listener: (subchannel: Subchannel) => void): void;
}

interface Channel {
  readonly internalChannel: {
    readonly subchannelPool: {
      readonly pool: Readonly<Record<string, readonly { readonly subchannel: Subchannel }[]>>;
    };
  };
}

/**
 * Reports each connection of a client once, when it's ready.
 *
 * @returns A function to call whenever the client has opened a socket.
 */
export function onTransport(
  report: (transport: Transport) => StreamInterceptor,
): (client: Client) => void {
  const interceptors = new WeakMap<Transport, StreamInterceptor>();
  const interceptorOf = ({ transport }: Subchannel): StreamInterceptor | undefined => {
    if (transport === null) return undefined;
    if (!interceptors.has(transport)) interceptors.set(transport, report(transport));
    return interceptors.get(transport);
  };
  return (client) => {
    const { pool } = (client.getChannel() as unknown as Channel).internalChannel.subchannelPool;
    for (const { subchannel } of Object.values(pool).flat()) {
      if (Object.hasOwn(subchannel, "createCall")) continue;
      // A subchannel gets its transport only after it has told its listeners that it is ready.
      subchannel.addConnectivityStateListener(() =>
        queueMicrotask(() => interceptorOf(subchannel)),
      );
      const create = subchannel.createCall.bind(subchannel);
      subchannel.createCall = (metadata, host, method, listener, id) => {
        const start = (own: ExchangeListener): Exchange => create(metadata, host, method, own, id);
        return interceptorOf(subchannel)?.(listener, start) ?? start(listener);
      };
    }
  };
}

/** A call consists of layers, each of which has some of these fields. */
interface Layer {
  readonly call?: Layer;
  readonly nextCall?: Layer;
  readonly child?: Layer | null;
  readonly underlyingCalls?: readonly Layer[];
  readonly transport?: Transport;
  readonly http2Stream?: Http2Stream;
  readonly deadlineTimer?: unknown;
  readonly decoder?: { readonly readMessageRemaining: number };
  cancelWithStatus?: (code: status, details: string) => void;
}

function layerWith(field: keyof Layer, layer: Layer | undefined): Layer | undefined {
  if (layer === undefined || field in layer) return layer;
  const { call, nextCall, child, underlyingCalls } = layer;
  return layerWith(field, call ?? nextCall ?? child ?? underlyingCalls?.at(-1));
}

/** How many bytes are missing of the message that is arriving; 0 between two messages. */
export function missingBytesOf(call: object): number {
  return layerWith("decoder", call)?.decoder?.readMessageRemaining ?? 0;
}

/** The connection and the stream of a call. Both are undefined until the call is sent. */
export function transportOf(call: object): Pick<Layer, "transport" | "http2Stream"> {
  return layerWith("decoder", call) ?? {};
}

/** The sessions that `keepProcess` has released. */
const released = new WeakSet<Transport["session"]>();

/** Decides whether a connection that has only this call keeps the process alive. */
export function keepProcess(call: object, isKept: boolean): void {
  const { transport } = transportOf(call);
  if (transport === undefined) return;
  if (isKept) keepProcessFor(transport.session);
  else if (transport.activeCalls.size === 1) {
    released.add(transport.session);
    transport.session.unref();
  }
}

/** Undoes a release, and only that, because each `ref()` adds a listener to a closed socket. */
export function keepProcessFor(session: Transport["session"]): void {
  if (released.delete(session)) session.ref();
}

/** Lets `decide` choose when a call that has reached its deadline ends on this side. */
export function onDeadline(call: object, decide: (expire: () => void) => void): void {
  const layer = layerWith("deadlineTimer", call);
  const cancel = layer?.cancelWithStatus;
  if (layer === undefined || cancel === undefined) return;
  layer.cancelWithStatus = (code, details) => {
    const end = (): void => cancel.call(layer, code, details);
    // The text says whether the request was sent. If it wasn't, that must stay true.
    if (code === status.DEADLINE_EXCEEDED && details.includes("remote_addr=")) decide(end);
    else end();
  };
}
