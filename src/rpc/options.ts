/**
 * The gRPC server's limits, their defaults, and the check of their ranges.
 *
 * Invariant: everything that a client can make grow has a limit here, and no limit can be turned
 * off.
 */
import { invalid } from "../common/errors.ts";
import { messageBytesMaxDefault } from "../wire/managed-channel.ts";

export interface RpcOptions {
  /**
   * Maximum bytes of a record's value, key and headers, with the length fields of key and headers.
   * The first 5 bytes of an encoded record don't count.
   */
  readonly recordBytesMax: number;
  /** The largest message to receive or send. */
  readonly messageBytesMax: number;
  /** Maximum number of unary calls in flight, over all connections. */
  readonly callsInFlightMax: number;
  /** Maximum number of unary calls that wait on purpose. They don't count as in flight. */
  readonly waitingCallsMax: number;
  /**
   * Maximum number of open streams, over all connections. The limit applies separately to streams
   * that append and to all other streams.
   */
  readonly streamsMax: number;
  /**
   * Maximum number of open streams over which nodes and gateways relay appends. They don't count
   * towards `streamsMax`, so that clients can't crowd them out.
   */
  readonly relayStreamsMax: number;
  /**
   * Maximum number of unary calls in flight on one connection. HTTP/2 has a single limit for calls
   * and streams together. The server sets that limit to the sum of this option and `streamsMax`. A
   * client delays calls that would exceed this sum.
   */
  readonly callsPerConnectionMax: number;
  /** Maximum number of open connections. A few more are accepted (server/connection-limit.ts). */
  readonly connectionsMax: number;
  /**
   * Maximum number of records that wait for answers on one produce stream. At the limit, the stream
   * isn't read.
   */
  readonly streamRecordsInFlightMax: number;
  /** The same limit in bytes. */
  readonly streamBytesInFlightMax: number;
  /**
   * Maximum bytes of appends in flight, over all calls. Further appends are refused as
   * `overloaded`.
   */
  readonly appendBytesInFlightMax: number;
  /** Maximum bytes of incomplete messages over all calls, and as many of large unary requests. */
  readonly partialBytesMax: number;
  /** Maximum bytes that may be buffered for one reader, until its connection takes them. */
  readonly readerBytesMax: number;
  /** Maximum memory for the records that wait for streams. By default, `streamsMax` limits it. */
  readonly readerMemoryBytes?: number;
  /** How long `close()` waits for the calls that are in flight. */
  readonly closeTimeoutMs: number;
}

const mebibyte = 1024 * 1024;

/** Limits without a default. They follow from the options of the node. */
type RequiredLimit = "recordBytesMax" | "streamsMax";

export type GivenRpcOptions = Partial<RpcOptions> & Pick<RpcOptions, RequiredLimit>;

const defaults: Omit<RpcOptions, RequiredLimit> = Object.freeze({
  messageBytesMax: messageBytesMaxDefault,
  callsInFlightMax: 4096,
  waitingCallsMax: 16_384,
  relayStreamsMax: 1024,
  callsPerConnectionMax: 1024,
  connectionsMax: 4096,
  streamRecordsInFlightMax: 16_384,
  streamBytesInFlightMax: 32 * mebibyte,
  appendBytesInFlightMax: 256 * mebibyte,
  partialBytesMax: 256 * mebibyte,
  readerBytesMax: mebibyte,
  closeTimeoutMs: 5000,
});

/** The default of `connectionsMax`. */
export const rpcConnectionsMax = defaults.connectionsMax;

/**
 * Adds the defaults to the given options and checks them.
 *
 * @throws ProglogError `invalid-request` that names the option.
 */
export function resolveRpcOptions(options: GivenRpcOptions): RpcOptions {
  const resolved: RpcOptions = { ...defaults, ...options };
  for (const [name, value] of Object.entries(resolved) as [string, number][]) {
    if (!Number.isSafeInteger(value) || value < 1) {
      throw invalid(`Option ${name} must be a positive integer, not ${String(value)}.`);
    }
  }
  if (resolved.messageBytesMax < resolved.recordBytesMax) {
    throw invalid("Option messageBytesMax must not be below recordBytesMax.");
  }
  if (resolved.appendBytesInFlightMax < resolved.messageBytesMax) {
    throw invalid("Option appendBytesInFlightMax must not be below messageBytesMax.");
  }
  if (resolved.partialBytesMax < resolved.messageBytesMax) {
    throw invalid("Option partialBytesMax must not be below messageBytesMax.");
  }
  return resolved;
}
