/**
 * The HTTP server's limits, their defaults, and the check of their ranges.
 *
 * Invariant: every resource that a client can use up has a limit here, and no limit can be turned
 * off.
 */
import { invalid } from "../common/errors.ts";

export interface HttpOptions {
  /** Maximum size of a record, with its value, key and headers. */
  readonly recordBytesMax: number;
  /** Maximum size of an append's JSON body, and of its encoded records. */
  readonly bodyBytesMax: number;
  /** Maximum bytes of request bodies in memory, over all connections. */
  readonly bodyBytesInFlightMax: number;
  /** Maximum bytes of large answers that wait for their readers, over all connections. */
  readonly answerBytesInFlightMax: number;
  /**
   * Maximum number of pages, and of records over 16 KiB, that are read and encoded at once. Pages
   * that may have to wait for the leader are counted separately, up to the same number.
   */
  readonly largeReadsInFlightMax: number;
  /** Maximum number of such reads that wait because `largeReadsInFlightMax` is reached. */
  readonly largeReadsWaitingMax: number;
  /** Maximum number of appends that wait for their commit. */
  readonly appendsInFlightMax: number;
  /** Maximum number of records in one batch (`messages`). */
  readonly batchCountMax: number;
  /** Maximum number of open streams, as NDJSON or server-sent events. */
  readonly streamsMax: number;
  /** Maximum memory for the records that wait for streams. By default, `streamsMax` limits it. */
  readonly readerMemoryBytes?: number;
  /** Maximum number of open connections. Further ones are closed at once. */
  readonly connectionsMax: number;
  /** How long a request's headers may take to arrive. */
  readonly headersTimeoutMs: number;
  /** How long a whole request may take to arrive. */
  readonly requestTimeoutMs: number;
  /**
   * How long a connection may stay open without a request. Load balancers must close unused
   * connections sooner. Otherwise a balancer may send a request while the node closes the
   * connection, and get no answer.
   */
  readonly keepAliveTimeoutMs: number;
  /**
   * The idle timeout that the header `Keep-Alive` announces. Clients that read this header, such as
   * `fetch`, close an unused connection before this time is over. Load balancers ignore the header.
   */
  readonly keepAliveToldMs: number;
  /**
   * How long a reader may take to read a large answer (over 16 KiB), or pause in a stream, before
   * it is cut off.
   */
  readonly stallTimeoutMs: number;
  /**
   * How long a write may wait for copies or a result after its sender has closed its side. The
   * server can't tell whether that sender still reads, and meanwhile it holds a connection.
   */
  readonly endedWaitMs: number;
  /** The longest `wait` of a read. */
  readonly waitMsMax: number;
  /** The time between the heartbeats that keep a quiet stream open. */
  readonly heartbeatMs: number;
  /** How long `close()` waits for the answers that are in flight. */
  readonly closeTimeoutMs: number;
  /** Origins whose pages may use the HTTP server; `*` lets all pages read. */
  readonly allowedOrigins: readonly string[];
  /** Public names that a request's Host may have (request/allowed-hosts.ts). `*` allows all. */
  readonly allowedHosts: readonly string[];
}

const mebibyte = 1024 * 1024;

/** Limits without a default. They follow from the options of the node or the gateway. */
type RequiredLimit = "recordBytesMax" | "bodyBytesMax" | "streamsMax" | "connectionsMax";

export type GivenHttpOptions = Partial<HttpOptions> & Pick<HttpOptions, RequiredLimit>;

const defaults: Omit<HttpOptions, RequiredLimit> = Object.freeze({
  bodyBytesInFlightMax: 128 * mebibyte,
  answerBytesInFlightMax: 256 * mebibyte,
  largeReadsInFlightMax: 16,
  largeReadsWaitingMax: 1024,
  appendsInFlightMax: 4096,
  batchCountMax: 10_000,
  headersTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  keepAliveTimeoutMs: 620_000,
  keepAliveToldMs: 10_000,
  stallTimeoutMs: 60_000,
  endedWaitMs: 10_000,
  waitMsMax: 300_000,
  heartbeatMs: 15_000,
  closeTimeoutMs: 5_000,
  allowedOrigins: [],
  allowedHosts: ["*"],
});

/**
 * Completes options with the defaults and checks them.
 *
 * @throws ProglogError `invalid-request` that names the option.
 */
export function resolveHttpOptions(options: GivenHttpOptions): HttpOptions {
  const resolved: HttpOptions = { ...defaults, ...options };
  const { allowedOrigins, allowedHosts, ...limits } = resolved;
  for (const [name, value] of Object.entries(limits)) {
    if (!Number.isSafeInteger(value) || value < 1) {
      throw invalid(`Option ${name} must be a positive integer, not ${String(value)}.`);
    }
  }
  if (resolved.bodyBytesMax < resolved.recordBytesMax) {
    throw invalid("Option bodyBytesMax must not be below recordBytesMax.");
  }
  if (resolved.bodyBytesInFlightMax < resolved.bodyBytesMax) {
    throw invalid("Option bodyBytesInFlightMax must not be below bodyBytesMax.");
  }
  if (resolved.requestTimeoutMs < resolved.headersTimeoutMs) {
    throw invalid("Option requestTimeoutMs must not be below headersTimeoutMs.");
  }
  return resolved;
}
