/**
 * The span that covers an HTTP request in a trace. The span's name and attributes follow
 * OpenTelemetry's conventions for HTTP servers.
 *
 * A query can hold a record's key and headers, so the query is never recorded.
 */
import { parseTraceparent, withState } from "../../common/traceparent.ts";
import type { Exchange } from "../exchange.ts";

/** The fields of a span that describe the route of its request. */
export interface TracedRoute {
  readonly method: string;
  readonly path: string;
  /**
   * True if the route's requests may start a trace. Otherwise, they only continue the caller's
   * trace.
   */
  readonly startsTraces?: true;
}

/** Starts the span of the request, which ends with the exchange. */
export function traceRequest(exchange: Exchange, route: TracedRoute): void {
  const { request, response, host, caller } = exchange;
  const span = host.tracer?.begin({
    name: `${route.method} ${route.path}`,
    traceparents: [headerOf(exchange)],
    mayStart: route.startsTraces === true,
  });
  if (span === undefined) return;
  exchange.span = span;
  span.set({
    "http.request.method": request.method ?? "",
    "http.route": route.path,
    "url.path": exchange.path,
    "url.scheme": caller.isSecure ? "https" : "http",
  });
  exchange.whenClosed(() => {
    const { statusCode, headersSent } = response;
    if (headersSent) span.set({ "http.response.status_code": statusCode });
    span.end(
      headersSent && statusCode >= 500 ? (exchange.failure ?? String(statusCode)) : undefined,
    );
  });
}

/**
 * The id of the request's trace, for log events. If the trace isn't recorded, the id comes from the
 * caller's `traceparent`.
 */
export function traceIdOf(exchange: Exchange): string | undefined {
  return exchange.span?.traceId ?? parseTraceparent(headerOf(exchange))?.traceId;
}

function headerOf({ request }: Exchange): string | undefined {
  const { traceparent, tracestate } = request.headers;
  return typeof traceparent === "string"
    ? withState(traceparent, tracestate?.toString())
    : undefined;
}
