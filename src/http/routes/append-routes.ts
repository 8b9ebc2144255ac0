/**
 * POST /Data, which appends one record or a batch.
 *
 * The number of appends in flight is limited (append-slots.ts). An append takes its slot only when
 * its body has arrived, so that slow senders don't occupy slots.
 */
import { finish } from "../../common/work-budget.ts";
import type { Steps } from "../../common/work-budget.ts";
import type { Exchange } from "../exchange.ts";
import { isJsonType, parseJsonAppend, parseRawAppend } from "../request/append-body.ts";
import type { ParsedAppend } from "../request/append-body.ts";
import { idempotencyKeyOf } from "../request/append-producer.ts";
import type { AppendSlots } from "../request/append-slots.ts";
import { Body } from "../request/body.ts";
import { invalid } from "../request/json-body.ts";
import { isFromProxy } from "../request/proxy.ts";
import { refuseQuery } from "../request/query.ts";
import { refuseOtherOrigin } from "../request/same-origin.ts";
import { mayBeEnvelope, refuseEnvelope } from "../request/unread-envelope.ts";
import { appendDescription } from "./append-description.ts";
import {
  answerAppend,
  isParsing,
  parseInOrder,
  prepare,
  produce,
  withAdvice,
} from "./append-steps.ts";
import { serveIngest } from "./ingest-append.ts";
import type { Route } from "./route-table.ts";

/** A body up to this size is parsed without yielding to the event loop. */
const smallBodyBytes = 16 * 1024;

const append: Route = {
  ...appendDescription,
  serve: (exchange) => serveAppend(exchange, exchange.host.appends),
};

const dashboardAppend: Route = {
  ...append,
  path: "/dashboard/append",
  operationId: "dashboardAppend",
  summary: "Append as POST /Data does, but never redirect to the leader",
  serve: (exchange) => serveAppend(exchange, exchange.host.dashboardAppends, true),
};

export const appendRoutes: readonly Route[] = [
  append,
  { ...append, path: "/data", operationId: "appendLowerCase" },
  dashboardAppend,
];

/**
 * True if a follower must relay the append to the leader instead of redirecting the caller.
 *
 * Web pages, `HttpClient` (recognized by its cluster id header) and callers behind a proxy aren't
 * redirected, because from their network, the leader's address may be unreachable or may lead to
 * another cluster. Nor is a caller with a chunked body, which it may be unable to send again.
 */
function needsRelay({ request: { headers }, isStreamed }: Exchange): boolean {
  const namesCluster = "x-proglog-cluster-id" in headers;
  return isStreamed || namesCluster || "origin" in headers || isFromProxy(headers);
}

async function serveAppend(
  exchange: Exchange,
  slots: AppendSlots,
  relay = needsRelay(exchange),
): Promise<void> {
  refuseOtherOrigin(exchange, "A page from another origin may not append.");
  if (exchange.isIngest) return serveIngest(exchange, slots);
  const parsed = await parseAppend(exchange);
  await prepare(exchange, parsed);
  const { request } = parsed;
  const release = slots.take(request);
  try {
    // Ingest requests that arrived earlier on the same connection must stay ahead.
    exchange.host.lentAppends.flush();
    answerAppend(exchange, parsed, await produce(exchange, request, relay));
  } catch (error) {
    throw withAdvice(error, request.producer !== undefined);
  } finally {
    release();
  }
}

async function parseAppend(exchange: Exchange): Promise<ParsedAppend> {
  const { options, appendLane } = exchange.host;
  const contentType = exchange.request.headers["content-type"];
  const key = idempotencyKeyOf(exchange.request);
  const isJson = isJsonType(contentType);
  if (isJson) refuseQuery(exchange.query);
  const body = new Body(exchange, isJson ? options.bodyBytesMax : options.recordBytesMax);
  await body.receive();
  const parse = (): Steps<ParsedAppend> =>
    isJson ? parseJsonAppend(body.bytes, key, options) : parseRaw(exchange, body.bytes, key);
  try {
    const isLong =
      body.bytes.length > smallBodyBytes && (isJson || mayBeEnvelope(body.bytes, contentType));
    if (!body.isGzip && !isLong && !isParsing(exchange)) return finish(parse());
    return await parseInOrder(exchange, body, async () => appendLane.run(parse()));
  } finally {
    body.release();
  }
}

/** Not a closure, because V8 makes a prototype for each, which adds a fifth to a request's cost. */
function* parseRaw(
  exchange: Exchange,
  bytes: Buffer,
  key: string | undefined,
): Steps<ParsedAppend> {
  const { query, request, host } = exchange;
  const contentType = request.headers["content-type"];
  if (contentType === undefined && bytes.length === 0) {
    throw invalid(
      "There is nothing to append, because the request has no body and no Content-Type.",
    );
  }
  if (mayBeEnvelope(bytes, contentType)) yield* refuseEnvelope(bytes, query);
  return parseRawAppend(bytes, { query, idempotencyKey: key }, host.options);
}
