/**
 * The calls that a client makes to one node. They go through gRPC (channel.ts) or through a
 * simulated network.
 *
 * The stream types have only those methods of a grpc-js call that the client uses. Every unary call
 * ends: with an answer, with an error, by its timeout or by its signal.
 */
import type { RecordMatch } from "../../common/api/keys/keys.ts";
import type { Call } from "../../common/api/operations.ts";
import type { LogRecord, RecordBatch } from "../../common/record.ts";
import type { RpcCallOptions } from "../../wire/call-options.ts";
import type { BatchRequest, BatchResponse, Multiplexed } from "../../wire/log-codec.ts";
import type { ConnectionParts } from "../../wire/node-connection.ts";
import type { Consistency } from "../core/options/read-options.ts";
import type { TokenSource } from "../core/servers/token.ts";

/** How long a call may take, and a signal that ends it earlier. */
export interface CallLimits extends Pick<RpcCallOptions, "onSent"> {
  readonly timeoutMs: number;
  /** Until this time, the call outlasts `timeoutMs` if its answer is on the way. */
  readonly deadlineMs?: number | undefined;
  /** True for a copy of an overdue read, which should reach another node. */
  readonly isCopy?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** The trace that the call belongs to, if it isn't that of the calling code. */
  readonly traceparent?: string | undefined;
}

/** A stream. `status` is its last event, except for data that is still buffered. */
export interface StreamCall<Response> {
  /** True once all buffered data has been emitted. */
  readonly readableEnded: boolean;
  on(event: "data", listener: (response: Response) => void): unknown;
  on(event: "error", listener: (error: unknown) => void): unknown;
  on(event: "metadata" | "drain" | "status", listener: () => void): unknown;
  once(event: "end", listener: () => void): unknown;
  cancel(): void;
}

/**
 * A stream of appends and their answers. The event `metadata` means that the node has accepted the
 * stream.
 */
export interface ProduceBatchCall extends StreamCall<BatchResponse | Multiplexed<BatchResponse>> {
  /**
   * Sends one batch, or several together.
   *
   * @returns False if the next write should wait for the event `drain`.
   */
  write(request: BatchRequest | Multiplexed<BatchRequest>): boolean;
}

/** A stream of batches from the log. The node sends them only as fast as they are read. */
export interface ConsumeBatchesCall extends StreamCall<RecordBatch> {
  /** How many bytes are missing of the batch that is arriving; 0 between two batches. */
  missingBytes?(): number;
  /** True if the next batch may wait behind those of other streams, on a thin link. */
  readonly isBacklogged?: (() => boolean) | undefined;
  pause(): unknown;
  resume(): unknown;
  removeAllListeners(event: "data"): unknown;
}

/** The log that a request is about. Both fields are undefined for the default log. */
export interface WhichLog {
  /** Number of the log. */
  readonly log?: number | undefined;
  /** Its name. If the log with this number has another name, the call fails with `unknown-log`. */
  readonly logName?: string | undefined;
}

/** What to read from a node. With `follow`, the stream waits for new records at the end. */
export interface BatchesRequest extends WhichLog {
  readonly offset: number;
  readonly consistency: Consistency;
  readonly follow: boolean;
  /**
   * Only these records. A batch without records then says that there are no further matches before
   * its offset.
   */
  readonly match?: RecordMatch | undefined;
  /** For a table: the log's `purgeCount` before its first read. See `tombstones-purged`. */
  readonly purgeCount?: number | undefined;
  /** The trace that the stream belongs to, if it isn't that of the calling code. */
  readonly traceparent?: string | undefined;
}

/** Which record to read from a node. */
export interface ReadRequest extends Omit<
  BatchesRequest,
  "follow" | "match" | "purgeCount" | "traceparent"
> {
  /** The first record from this time on, if there is one. */
  readonly sinceMs?: number;
}

/** The calls to one node that append and read records. */
export interface RecordCalls {
  readonly address: string;
  /** Each batch on the stream names its own log. */
  produceBatch(): ProduceBatchCall;
  consumeBatches(request: BatchesRequest): ConsumeBatchesCall;
  read(request: ReadRequest, limits: CallLimits): Promise<LogRecord>;
}

/**
 * Calls to one node. A unary call throws a ProglogError or the signal's reason. If a call may or
 * may not have changed the cluster, it throws `outcome-unknown`.
 */
export interface NodeCalls extends RecordCalls {
  /** With `isForAnybody`, a node of any cluster may answer. */
  readonly call: Call<CallLimits & { readonly isForAnybody?: boolean }>;
}

/** What the connections ask about the members, and report of them. */
export type MemberHooks = Pick<ConnectionParts, "isMember" | "onBusy">;

/** The connections to all nodes. */
export interface ClientChannels {
  /** Only if the token is a function. */
  readonly tokens?: Pick<TokenSource, "epoch" | "denied" | "isAwaited">;
  /** @throws ProglogError `unavailable` once closed. */
  to(address: string): NodeCalls;
  /** Makes all calls name this cluster, so that the nodes of other clusters refuse them. */
  nameCluster?(clusterId: () => string | null, members?: MemberHooks): void;
  /** The addresses behind a host name, if it has several. Ends soon, and never rejects. */
  resolve?(address: string): Promise<readonly string[]>;
  /** Closes the connections to all addresses except these. */
  keepOnly(addresses: ReadonlySet<string>): void;
  /** Ends all calls, and resolves when all connections are closed. */
  close(): Promise<void>;
}
