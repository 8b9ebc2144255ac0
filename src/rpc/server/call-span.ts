/**
 * The spans of gRPC calls, with the names of OpenTelemetry's conventions for RPC.
 *
 * Nodes ask each other for their status all the time. So only appends and reads start traces.
 */
import type { ServerUnaryCall, StatusObject } from "@grpc/grpc-js";
import { status } from "@grpc/grpc-js";

import { errorTable, isErrorCode } from "../../common/errors.ts";
import { parseTraceparent, withState } from "../../common/traceparent.ts";
import { LogService } from "../../gen/log/v1/log.ts";
import type { Span, SpanAttributes, Tracer } from "../../observability/tracing.ts";
import { parseAddress } from "../../wire/addresses.ts";
import { produceBatchMethod } from "../../wire/log-codec.ts";
import { traceparentKey } from "../../wire/node-connection.ts";

/** The service that appends and reads records. Calls of other services aren't traced. */
const tracedService = "log.v1.Log/";
/** Calls that may start a trace. Other calls only continue the caller's trace. */
const startsTraces: ReadonlySet<string> = new Set(
  [
    "Produce",
    "Consume",
    "ConsumeStream",
    "ConsumeBatches",
    "ReadKey",
    "ListKeys",
    "GetKeyHistory",
  ].map((name) => tracedService + name),
);
/** Statuses that mean that the server failed, not its caller. */
const faults: ReadonlySet<number> = new Set([
  ...[status.UNKNOWN, status.DEADLINE_EXCEEDED, status.UNIMPLEMENTED],
  ...[status.INTERNAL, status.UNAVAILABLE, status.DATA_LOSS],
]);
/** The streams that append. Each of their appends has a span of its own. */
const produceBatch = described(produceBatchMethod.path.slice(1));
const produceStream = described(LogService.produceStream.path.slice(1));

function described(name: string): { readonly name: string; readonly attributes: SpanAttributes } {
  return { name, attributes: { "rpc.system.name": "grpc", "rpc.method": name } };
}

type Call = Pick<ServerUnaryCall<unknown, unknown>, "metadata">;

/** A call's method, and the trace that it names. */
export interface TracedCall {
  readonly path: string;
  readonly traceparent: string | undefined;
}

export function traceparentOf({ metadata }: Call): string | undefined {
  const traceparent = metadata.get(traceparentKey)[0]?.toString();
  if (traceparent === undefined) return undefined;
  return withState(traceparent, metadata.get("tracestate").join());
}

/**
 * The id of the call's trace, for log events. Even calls that aren't recorded can have a trace id.
 */
export function traceIdOf(call: TracedCall, span: Span | undefined): string | undefined {
  return span?.traceId ?? parseTraceparent(call.traceparent)?.traceId;
}

/** Starts the span of a unary call, or of a stream that reads; undefined if it isn't traced. */
export function traceCall(tracer: Tracer | undefined, call: TracedCall): Span | undefined {
  if (tracer === undefined) return undefined;
  const name = call.path.slice(1);
  if (!name.startsWith(tracedService)) return undefined;
  return tracer.begin({
    ...described(name),
    traceparents: [call.traceparent],
    mayStart: startsTraces.has(name),
  });
}

/** Ends the span of a call with the call's status. */
export function endCall(
  span: Span,
  { code }: Pick<StatusObject, "code"> = { code: status.OK },
): void {
  const name = status[code];
  span.set({ "rpc.status_code": name });
  span.end(faults.has(code) ? name : undefined);
}

/**
 * Starts the span of a batch that came over a ProduceBatch stream.
 *
 * @param isForwarded True if another node relayed the batch. That node has decided whether the
 *   batch is traced.
 */
export function traceBatch(
  tracer: Tracer,
  traceparents: readonly string[] | undefined,
  isForwarded: boolean,
): Span | undefined {
  if (isForwarded && traceparents === undefined) return undefined;
  const mayStart = !isForwarded;
  return tracer.begin({ ...produceBatch, traceparents: traceparents ?? [], mayStart });
}

/**
 * Starts the span of an append that came over a ProduceStream. The messages of such a stream don't
 * name a trace, so all appends belong to the trace that the call names.
 *
 * @param isForwarded As for `traceBatch`.
 */
export function traceStreamed(tracer: Tracer, call: Call, isForwarded: boolean): Span | undefined {
  const traceparent = traceparentOf(call);
  if (isForwarded && traceparent === undefined) return undefined;
  return tracer.begin({ ...produceStream, traceparents: [traceparent], mayStart: !isForwarded });
}

/** Ends the span of an append that came over a stream. @param failure The code of its error. */
export function endBatch(span: Span, failure: string | undefined): void {
  const code = failure === undefined ? status.OK : codeOf(failure);
  span.set({ "rpc.status_code": status[code] ?? "UNKNOWN" });
  span.end(faults.has(code) ? failure : undefined);
}

function codeOf(failure: string): number {
  return isErrorCode(failure) ? errorTable[failure].grpc : status.UNKNOWN;
}

/** Starts the span of a batch that goes to the node at this address. */
export function callBatch(span: Span, address: string): Span {
  const { host = "", port = 0 } = parseAddress(address) ?? {};
  const server = { "server.address": host, "server.port": port };
  return span.call(produceBatch.name, { ...produceBatch.attributes, ...server });
}
