/**
 * GET /Data as a stream: NDJSON and server-sent events.
 *
 * Invariants: nothing is read ahead of a reader that doesn't keep up. A stream that didn't reach
 * its end never looks complete. With NDJSON, the connection is cut, not closed. With server-sent
 * events, the last event says why the stream ends.
 */
import { resumed as resumedMatch, withoutShards } from "../../common/api/keys/keys.ts";
import type { Timer } from "../../common/clock.ts";
import { ProglogError, stopping } from "../../common/errors.ts";
import { decodeBatch, slicesOf, timestampOf } from "../../common/record.ts";
import type { RangeStart } from "../../service/api.ts";
import { offsetAt, streamTo } from "../../service/keys/search.ts";
import { kindOfRead } from "../../service/records/stream-permits.ts";
import type { StreamKind } from "../../service/records/stream-permits.ts";
import { batchesOf, Round } from "../../service/records/tails.ts";
import type { Delivery } from "../../service/records/tails.ts";
import { clientGone } from "../exchange.ts";
import type { Exchange } from "../exchange.ts";
import { integer } from "../openapi/description.ts";
import { invalid } from "../request/json-body.ts";
import { parseInteger, Query } from "../request/query.ts";
import { traceIdOf } from "../request/request-span.ts";
import { mayMissKeys } from "../keys/missing-keys.ts";
import { rangeStart } from "../routes/range-start.ts";
import { eventBatches } from "./event-source.ts";
import type { EventSourceRequest, StreamStart } from "./event-source.ts";
import { isLarge } from "./representation.ts";
import { problemEvent, sliceCount, StreamWriter } from "./stream-writer.ts";
import type { StreamType } from "./stream-writer.ts";

const streamNames: ReadonlySet<string> = new Set([
  ...["from", "cursor", "key", "keyPrefix", "last", "limit", "follow", "consistency"],
  ...["to", "contains", "scan", "shards", "purgeCount"],
]);
/**
 * How long a stream that follows the log waits for its first batch before it sends its headers. If
 * an error comes in this time, the answer still has the error's status.
 */
const firstBatchMs = 100;
/** How much work it is to open a stream, in the units of `WorkBudget`. */
const openWork = 20;

interface StreamPlan {
  readonly type: StreamType;
  /** Finds the log and where the stream starts. Can be called again after an error. */
  readonly find: () => Promise<StreamStart>;
  readonly request: Omit<EventSourceRequest, "signal">;
  /** True if the client reconnects by itself when the stream ends (event-source.ts). */
  readonly isEventSource: boolean;
  /** Maximum number of records; undefined for all. */
  readonly limit: number | undefined;
  /** The time in `from`. If it's in the future, the stream starts before it. */
  readonly sinceMs: number | undefined;
}

interface StreamSource {
  readonly batches: AsyncGenerator<Delivery, void>;
  /** The first batch, which has already been requested from the log. */
  readonly pending: Promise<IteratorResult<Delivery, void>>;
  readonly signal: AbortSignal;
}

/** Answers with a stream; resolves when it has ended. */
export async function serveStream(exchange: Exchange, type: StreamType): Promise<void> {
  const { clock, streams, streamPlaces, lane, isClosing } = exchange.host;
  const plan = planOf(exchange, type);
  const start = plan.isEventSource ? undefined : await plan.find();
  const kind = kindOfRead(plan.request.follow, withoutShards(plan.request.match));
  const refusal = takePermit(exchange, kind);
  if (refusal !== undefined) {
    if (!plan.isEventSource) throw refusal;
    sendProblem(exchange, refusal);
    return;
  }
  const stop = new AbortController();
  streams.add(stop);
  exchange.auth.onRevoked = (reason) => stop.abort(reason);
  const gone = (): void => {
    stop.abort(exchange.signal.reason);
  };
  exchange.signal.addEventListener("abort", gone, { once: true });
  const { signal } = stop;
  const turn = lane.take(openWork);
  if (turn !== undefined) await turn;
  const request = { ...plan.request, signal };
  const batches =
    start === undefined
      ? eventBatches(plan.find, clock, request)
      : start.stream({ ...request, from: start.from });
  try {
    const pending = batches.next();
    await firstBatch(exchange, pending, plan.request.follow);
    // Only this status keeps an event source from reconnecting (HTML §9.2.3).
    if (type === "text/event-stream" && start !== undefined && (await isOver(start, pending)))
      exchange.send(204, { "Cache-Control": "no-store", Vary: "Accept" }, "");
    else if (!exchange.signal.aborted) await run(exchange, plan, { batches, pending, signal });
  } catch (error) {
    const mayComeBack = plan.isEventSource && isClosing();
    if (!mayComeBack || exchange.response.headersSent) throw error;
    sendProblem(exchange, stopping());
  } finally {
    streams.delete(stop);
    streamPlaces.free(kind);
    exchange.signal.removeEventListener("abort", gone);
    // Abort first, because `return()` doesn't resolve while the generator waits for records.
    stop.abort(clientGone);
    await batches.return().catch(() => undefined);
  }
}

/** True if the log has reached the end of the range, and the range has nothing left to send. */
async function isOver({ log, from, end }: StreamStart, pending: StreamSource["pending"]) {
  if (end === undefined) return false;
  if (from.kind === "offset" && from.offset >= end) return true;
  return (await pending).done === true && end <= log.bounds().endOffset;
}

/** Takes a permit for the stream. @returns The error for the caller, if it gets none. */
function takePermit({ host, auth }: Exchange, kind: StreamKind): ProglogError | undefined {
  const { streamsMax } = host.options;
  if (host.isClosing()) return stopping();
  return (
    auth.revoked ??
    auth.takeShare("streams", streamsMax) ??
    host.streamPlaces.take(kind, streamsMax)
  );
}

/**
 * Answers an event source with a stream that contains only an error, so that the event source
 * reconnects.
 */
function sendProblem(exchange: Exchange, error: ProglogError): void {
  exchange.send(200, streamHeaders("text/event-stream"), problemEvent(error));
}

/**
 * Reads what the client asks for. A stream of server-sent events follows the log by default.
 * Otherwise, it would end after the last record, and the event source would reconnect again and
 * again.
 */
function planOf(exchange: Exchange, type: StreamType): StreamPlan {
  const given = new Query(exchange.query, (name) => streamNames.has(name));
  const isEvents = type === "text/event-stream";
  const lastEventId = exchange.request.headers["last-event-id"];
  const isResumed = isEvents && typeof lastEventId === "string" && lastEventId !== "";
  const to = given.to();
  const follow = given.boolean("follow") ?? (isEvents && to === undefined);
  if (follow && to !== undefined) throw invalid('Give either "to" or "follow", not both.', "to");
  const resumed = isResumed ? startAfter(lastEventId) : undefined;
  const from = given.from();
  const match = isResumed ? resumedMatch(given.match()) : given.match();
  return {
    type,
    sinceMs: from.kind === "timestamp" ? from.timestampMs : undefined,
    find: async () => {
      await exchange.findLog();
      const { host, log, logId, logName, signal } = exchange;
      const end = to && (await offsetAt(log, to, { consistency: given.consistency(), signal }));
      if (end !== undefined && (await mayMissKeys(exchange, end, "before"))) {
        exchange.response.setHeader("X-Proglog-Keys-May-Be-Missing", "true");
      }
      const isFuture = to?.kind === "timestamp" && to.timestampMs > host.clock.wallNow();
      return {
        log,
        end: isFuture ? undefined : end,
        from: resumed ?? (await rangeStart(exchange, given)),
        stream: (request) =>
          host.readerMemory.stream(
            { log, signal: request.signal ?? signal, cut: () => exchange.cut() },
            request,
            (beforeCold) =>
              end === undefined
                ? host.tails.stream({ log: logId, logName }, log, { ...request, beforeCold })
                : streamTo(log, { ...request, beforeCold }, end),
          ),
      };
    },
    isEventSource: isEvents && follow,
    request: {
      isResumed,
      follow,
      merges: true,
      // A batch with gaps can't be cut at `to`.
      match: match && to === undefined ? { ...match, gaps: true } : match,
      purgeCount: given.integer("purgeCount", integer),
      consistency: given.consistency(),
      span: exchange.span,
    },
    limit: given.integer("limit", { ...integer, minimum: 1 }),
  };
}

/** The offset after an event's id. The id -1 stands for the position before offset 0. */
function startAfter(lastEventId: string): RangeStart {
  if (lastEventId === "-1") return { kind: "offset", offset: 0 };
  const range = { minimum: 0, maximum: integer.maximum - 1 };
  return { kind: "offset", offset: parseInteger(lastEventId, "Last-Event-ID", range) + 1 };
}

/**
 * Waits for the first batch before the headers are sent, so that the answer has the error's status
 * if the range can't be read. A stream that follows the log waits only for a moment, because at the
 * end of the log the next batch may not come soon.
 */
async function firstBatch(
  { host }: Exchange,
  pending: Promise<unknown>,
  follow: boolean,
): Promise<void> {
  if (!follow) {
    await pending;
    return;
  }
  let timer: Timer | undefined;
  const waited = new Promise<void>((resolve) => {
    timer = host.clock.setTimer(firstBatchMs, resolve);
  });
  try {
    await Promise.race([pending, waited]);
  } finally {
    timer?.cancel();
  }
}

async function run(exchange: Exchange, plan: StreamPlan, source: StreamSource): Promise<void> {
  const { response } = exchange;
  response.writeHead(200, exchange.headers(streamHeaders(plan.type)));
  if (exchange.isHead) {
    response.end();
    return;
  }
  response.flushHeaders();
  const writer = new StreamWriter(exchange, plan.type, plan.request.follow);
  try {
    await pump(writer, plan, source);
    writer.end();
  } catch (error) {
    endEarly(exchange, plan, { writer, error });
  } finally {
    writer.stopHeartbeat();
  }
}

function streamHeaders(type: StreamType): Record<string, string> {
  return {
    "Content-Type": type === "text/event-stream" ? `${type}; charset=utf-8` : type,
    "Cache-Control": "no-store",
    Vary: "Accept",
    // Proxies that buffer would hold back new records.
    "X-Accel-Buffering": "no",
  };
}

/** Moves records from the log to the reader, at the reader's pace. */
async function pump(writer: StreamWriter, plan: StreamPlan, source: StreamSource): Promise<void> {
  const { batches, pending, signal } = source;
  let left = plan.limit ?? Infinity;
  let { sinceMs } = plan;
  for (let result = await pending; result.done !== true; result = await batches.next()) {
    const delivery = result.value;
    if (delivery instanceof Round && delivery.count < left && sinceMs === undefined) {
      await writer.addRound(delivery, signal);
      left -= delivery.count;
      continue;
    }
    for (const batch of batchesOf(delivery)) {
      if (batch.count === 0) writer.progress(batch.offset, plan.request.match);
      if (batch.count === 0 || timestampOf(batch, batch.count - 1) < (sinceMs ?? 0)) continue;
      for (const slice of slicesOf(batch, sliceCount)) {
        await writer.turn(slice, signal);
        for (const record of decodeBatch(slice)) {
          if (record.timestampMs < (sinceMs ?? 0)) continue;
          sinceMs = undefined;
          const keepsUp = isLarge(record)
            ? await writer.addLarge(record, signal)
            : writer.add(record);
          if (!keepsUp) await writer.flushed(signal);
          left -= 1;
          if (left === 0) return;
        }
      }
    }
    await writer.settled(signal);
  }
  // If the signal aborts, the generator may simply end. That doesn't mean that the range is
  // complete.
  signal.throwIfAborted();
}

/**
 * Ends a stream because of an error, or because the HTTP server stops. If the HTTP server stops, a
 * stream that follows the log ends normally, because it has no end to reach. In all other cases,
 * the reader must notice that records are missing.
 */
function endEarly(
  exchange: Exchange,
  plan: StreamPlan,
  { writer, error: thrown }: { readonly writer: StreamWriter; readonly error: unknown },
): void {
  if (exchange.signal.aborted) return;
  const { isClosing, logger } = exchange.host;
  if (isClosing() && plan.request.follow) {
    writer.end();
    return;
  }
  const error = ProglogError.from(thrown);
  if (error.code === "internal") {
    const fields = { path: exchange.path, traceId: traceIdOf(exchange) };
    logger.error({ error: thrown, ...fields }, "http-stream-failed");
  }
  if (plan.type === "text/event-stream") writer.problem(error);
  else exchange.cut();
}
