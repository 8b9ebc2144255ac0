/**
 * The options of a client: their types, defaults and ranges.
 *
 * Invariant: everything in a client that can grow or wait is limited by an option.
 */
import { ProglogError } from "../../common/errors.ts";
import { formatValue } from "../../common/format-value.ts";
import { systemClock, systemRandom } from "../../common/system.ts";
import { withNumbers } from "../../common/time-values.ts";
import type { Milliseconds, WithDurations, WithNumbers } from "../../common/time-values.ts";
import { isAddress } from "../../wire/addresses.ts";
import { traceSourceOf } from "../core/support/active-trace.ts";
import { rememberedAppends } from "../core/appends/batches.ts";
import type { TraceSource } from "../core/support/active-trace.ts";
import { checkPorts, checkRanges, refuseUnknownOptions } from "../core/options/known-options.ts";
import type { CommonOptions } from "../core/options/known-options.ts";
import { secretNames } from "./secrets.ts";
import type { SecretOptions } from "./secrets.ts";

const mebibyte = 1024 * 1024;

/** How a producer groups records into appends, and how many records it may hold. */
export interface ProducerLimits {
  /**
   * How long a record waits for others when no append is in flight, in milliseconds; default 0, at
   * most 60 000. While an append is in flight, records are collected for the next append anyway.
   */
  readonly lingerMs: number;
  /** Maximum bytes of records in one append; default 256 KiB, at most 4 MiB. */
  readonly batchBytesMax: number;
  /** Maximum number of records in one append; default 4096, at most 1 000 000. */
  readonly batchRecordsMax: number;
  /**
   * Maximum number of appends in flight at once, from 1 to 5; default 5. They keep their order. The
   * limit is 1 if the producer has an id.
   */
  readonly appendsInFlightMax: number;
  /**
   * Maximum bytes of unacknowledged records, across all logs; default 32 MiB. Logs with few pending
   * records may exceed the limit by an eighth, so that a stuck log doesn't block them.
   */
  readonly bufferedBytesMax: number;
  /**
   * What `produce` does when `bufferedBytesMax` is reached: `wait` for space (the default), or
   * `reject` the call with `overloaded`. At most 65 536 calls can wait. Don't change the bytes of a
   * value while its call waits, because they are copied only once the buffer has space.
   */
  readonly whenFull: "wait" | "reject";
  /** How long an append may take, retries included, in milliseconds; default 30 000. */
  readonly deliveryTimeoutMs: number;
}

/** Options of a `Client`. Only `servers` is required. */
export interface ClientOptions
  extends WithDurations<Partial<ProducerLimits>>, SecretOptions, CommonOptions {
  /**
   * gRPC addresses of some nodes, `host:port` (port 8400 by default). The client finds the other
   * nodes by itself, and never forgets these addresses.
   */
  readonly servers: readonly string[];
  /**
   * False: connect only to `servers`. Use this if the client can't reach the nodes at their own
   * addresses, for example behind port mappings or a load balancer. Default true.
   */
  readonly discovery?: boolean;
  /**
   * Timeout for `read`, `endOffset`, `status` and calls that manage logs or the cluster, in
   * milliseconds; default 10 000. It also limits how long a consumer without `follow` waits.
   */
  readonly readTimeoutMs?: Milliseconds;
  /** How long a node waits for each attempt of an append to commit, in ms; default 10 000. */
  readonly requestTimeoutMs?: Milliseconds;
  /**
   * How old the list of members may be before it is fetched again, in ms; default 5000. At least
   * 100.
   */
  readonly refreshMs?: Milliseconds;
}

export interface ResolvedOptions
  extends
    WithNumbers<Required<Omit<ClientOptions, keyof SecretOptions | "traceparent" | "onWarning">>>,
    Pick<ClientOptions, "onWarning">,
    SecretOptions,
    ProducerLimits {
  readonly traceparent: TraceSource;
}

const defaultClientOptions = Object.freeze({
  discovery: true,
  readTimeoutMs: 10_000,
  requestTimeoutMs: 10_000,
  refreshMs: 5000,
  lingerMs: 0,
  batchBytesMax: mebibyte / 4,
  batchRecordsMax: 4096,
  appendsInFlightMax: 5,
  bufferedBytesMax: 32 * mebibyte,
  whenFull: "wait",
  deliveryTimeoutMs: 30_000,
} as const);

/** The smallest and largest value of each option that is a number. */
const ranges: Readonly<Record<string, readonly [number, number]>> = {
  readTimeoutMs: [1, 2 ** 31 - 1],
  requestTimeoutMs: [1, 2 ** 31 - 1],
  refreshMs: [100, 2 ** 31 - 1],
  lingerMs: [0, 60_000],
  batchBytesMax: [1, 4 * mebibyte],
  batchRecordsMax: [1, 1_000_000],
  appendsInFlightMax: [1, rememberedAppends],
  bufferedBytesMax: [1, Number.MAX_SAFE_INTEGER],
  deliveryTimeoutMs: [1, 2 ** 31 - 1],
};

/** Converts durations, and leaves out what is `undefined`, so that it doesn't replace a default. */
function given(options: object): object {
  return Object.fromEntries(
    Object.entries(withNumbers(options)).filter(([, value]) => value !== undefined),
  );
}

function checkLimits(options: object): void {
  checkRanges(options, ranges);
  const whenFull: unknown = Reflect.get(options, "whenFull");
  if (whenFull === undefined || whenFull === "wait" || whenFull === "reject") return;
  throw new ProglogError("invalid-request", 'Option whenFull must be "wait" or "reject".');
}

function checkServers(servers: unknown): void {
  if (!Array.isArray(servers) || servers.length === 0) {
    const detail = "Option servers must be a list of at least one address.";
    throw new ProglogError("invalid-request", detail);
  }
  for (const server of servers) {
    if (isAddress(server)) continue;
    const wanted = "host:port (a gRPC address, such as 127.0.0.1:8400)";
    const detail = `Option servers: ${formatValue(server)} isn't ${wanted}.`;
    throw new ProglogError("invalid-request", detail);
  }
}

const clientNames = [
  ...secretNames,
  ...["servers", "discovery", "clock", "random", "whenFull", "traceparent", "onWarning"],
  ...Object.keys(ranges),
];

/** Checks the options and adds the defaults. @throws ProglogError `invalid-request` */
export function resolveClientOptions(options: ClientOptions): ResolvedOptions {
  refuseUnknownOptions(options, clientNames);
  const resolved: ResolvedOptions = {
    ...defaultClientOptions,
    clock: systemClock,
    random: systemRandom,
    ...(given(options) as WithNumbers<ClientOptions>),
    traceparent: traceSourceOf(options.traceparent),
  };
  checkServers(resolved.servers);
  checkPorts(resolved);
  checkLimits(resolved);
  return { ...resolved, servers: [...new Set(resolved.servers)] };
}

/** The limits of one producer. Two of them have short names. */
export interface OwnLimits extends WithDurations<Partial<ProducerLimits>> {
  /** See `ClientOptions`. For a producer, it limits each lookup of its log. */
  readonly readTimeoutMs?: Milliseconds;
  /** See `ClientOptions`. */
  readonly requestTimeoutMs?: Milliseconds;
  /** See `ClientOptions`. */
  readonly refreshMs?: Milliseconds;
  /** An alias of `lingerMs`. */
  readonly linger?: Milliseconds;
  /** An alias of `batchRecordsMax`. */
  readonly batch?: number;
}

const limitNames = [...Object.keys(ranges), "whenFull", "linger", "batch", "id", "sequence"];

/** Replaces the client's limits with a producer's own. @throws ProglogError `invalid-request` */
export function resolveProducerLimits(options: ResolvedOptions, own: OwnLimits): ResolvedOptions {
  refuseUnknownOptions(own, limitNames);
  const { linger: lingerMs, batch: batchRecordsMax, ...limits } = own;
  const resolved = { ...options, ...given({ lingerMs, batchRecordsMax }), ...given(limits) };
  checkLimits(resolved);
  return resolved;
}
