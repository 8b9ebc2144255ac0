/**
 * POST /Data, which appends, and POST /appends, which appends to several logs at once.
 *
 * The number of appends in flight is limited (append-slots.ts). An append takes its slot only when
 * its body has arrived, so that slow senders don't occupy slots.
 */
import { ProglogError } from "../../common/errors.js";
import { finish } from "../../common/work-budget.js";
import { isCommitted, waitsForReplication } from "../../service/api.js";
import type { AppendAnswer, AppendRequest } from "../../service/api.js";
import { waitFor } from "../../service/waiting.js";
import type { Exchange } from "../exchange.js";
import { atomicAppend, atomicReceipt } from "../openapi/atomic-schemas.js";
import { integer, json, query, schema, text } from "../openapi/description.js";
import { delayMs, jobRules, producerId, timeoutMs, writeConcern } from "../openapi/schemas.js";
import { isJsonType, parseJsonAppend, parseRawAppend } from "../request/append-body.js";
import type { ParsedAppend } from "../request/append-body.js";
import { idempotencyKey, idempotencyKeyOf } from "../request/append-producer.js";
import type { AppendSlots } from "../request/append-slots.js";
import { parseAtomic } from "../request/atomic-body.js";
import { Body, readBody } from "../request/body.js";
import { ingestParameters, IngestRequest } from "../request/ingest-request.js";
import { requireJobOptions } from "../request/job-options.js";
import { invalid } from "../request/json-body.js";
import { refuseQuery } from "../request/query.js";
import { refuseOtherOrigin } from "../request/same-origin.js";
import { mayBeEnvelope, warningFor } from "../request/unread-envelope.js";
import { timestampText } from "../response/representation.js";
import { isFromProxy } from "../request/proxy.js";
import { retryDuringElection, withStoredHeaders } from "./ingest-retries.js";
import type { Borrower } from "./lent-appends.js";
import type { Route } from "./route-table.js";

const location = {
  Location: { description: "The address of the first record", schema: text },
};

const append: Route = {
  method: "POST",
  path: "/Data",
  needs: "write",
  log: "default",
  startsTraces: true,
  operationId: "append",
  summary: "Append one record, or several as a batch",
  description:
    "A JSON body is an Append. With any other content type, the body's bytes are one record, and " +
    "its options are query parameters. The answer comes when the records are committed. Send an " +
    "Idempotency-Key if you, a library or a proxy may repeat the request. After a 500, a 504 or " +
    "no answer, the records may be in the log, and a repeat without the key adds them again. " +
    "With the parameter body, a JSON body isn't an Append either. The server then never " +
    "redirects, retries for up to 8 s without storing anything twice, and answers every " +
    "temporary failure with 503. " +
    "Any body may have Content-Encoding: gzip.",
  security: [{}, { token: [] }, { basic: [] }],
  parameters: [
    query("key", "If the body isn't an Append: the record's key", text),
    query("expectedOffset", "If the body isn't an Append: append only at this offset", integer),
    query(
      "producerId",
      "If the body isn't an Append: the producer's id; needs sequence",
      producerId,
    ),
    query(
      "sequence",
      "If the body isn't an Append: the producer's number for this append",
      integer,
    ),
    query("since", "If the body isn't an Append: the field since of an Append", integer),
    query("timeoutMs", "If the body isn't an Append: how long to wait, in milliseconds", timeoutMs),
    {
      ...query("header", "If the body isn't an Append: headers, each as `header[NAME]=value`", {
        type: "object",
        additionalProperties: text,
      }),
      style: "deepObject",
      explode: true,
    },
    query("w", "If the body isn't an Append: how many members must store it", writeConcern),
    query("writeConcern", "The long name of w", writeConcern),
    query("create", "If the body isn't an Append: create the log if it doesn't exist", {
      type: "boolean",
    }),
    query("cursor", "If the body isn't an Append: the field cursor of an Append, as JSON", text),
    query("job", "If the body isn't an Append: the field job of an Append, as JSON", text),
    query("delayMs", "If the body isn't an Append: the field delayMs of an Append", delayMs),
    query("runAt", "If the body isn't an Append: the field runAt of an Append", text),
    query("ifUnchanged", "If the body isn't an Append: the field ifUnchanged, as JSON", text),
    query("unique", "If the body isn't an Append: the field unique, as JSON", text),
    ...Object.entries(jobRules).map(([name, one]) =>
      query(name, `If the body isn't an Append: the field ${name} of an Append`, one),
    ),
    idempotencyKey,
    ...ingestParameters,
  ],
  requestBody: {
    required: true,
    content: {
      ...json(schema("Append")),
      "application/octet-stream": { schema: { type: "string", format: "binary" } },
      "*/*": { schema: { type: "string", format: "binary" } },
    },
  },
  responses: {
    200: {
      description: "Appended by an earlier attempt, at this offset. With status=200, any success",
      headers: location,
      content: json({
        anyOf: [
          schema("DuplicateReceipt"),
          schema("AppendReceipt"),
          schema("Uncommitted"),
          schema("EmptyReceipt"),
        ],
      }),
    },
    201: { description: "Committed", headers: location, content: json(schema("AppendReceipt")) },
    202: {
      description: "On the leader's disk, but not committed, because the request has w = 1",
      content: json(schema("Uncommitted")),
    },
    204: { description: "Nothing was stored, because the lines or the array had no records" },
  },
  problems: [
    "not-leader",
    "sequence-too-old",
    "sequence-reused",
    "expected-offset-mismatch",
    "unknown-cursor",
    "cursor-moved",
    "cursor-taken",
    "unknown-queue",
    "job-finished",
    "lease-lost",
    "keys-not-kept",
    "key-changed",
    "unsafe-change",
    "record-too-large",
    "unsupported-media-type",
    "write-concern-unsatisfiable",
    "no-leader",
    "no-quorum",
    "unavailable",
    "outcome-unknown",
    "write-concern-timeout",
    "disk-full",
  ],
  serve: (exchange) => serveAppend(exchange, exchange.host.appends),
};

const dashboardAppend: Route = {
  ...append,
  path: "/dashboard/append",
  operationId: "dashboardAppend",
  summary: "Append as POST /Data does, but never redirect to the leader",
  serve: (exchange) => serveAppend(exchange, exchange.host.dashboardAppends, true),
};

const atomic: Route = {
  method: "POST",
  path: "/appends",
  needs: "write",
  log: "given",
  startsTraces: true,
  operationId: "appendAtomic",
  summary: "Append to several logs in one commit: either all parts, or none",
  description:
    "The caller must be allowed to write every log. An error that one part has caused has the " +
    "fields part and log. Repeat a request only if it has an Idempotency-Key or a producerId.",
  parameters: [idempotencyKey],
  requestBody: { required: true, content: json(atomicAppend) },
  responses: {
    200: { description: "Appended by an earlier attempt", content: json(atomicReceipt) },
    201: { description: "Committed", content: json(atomicReceipt) },
  },
  problems: [
    ...(append.problems ?? []).filter((code) => !code.startsWith("write-concern")),
    "unknown-log",
  ],
  serve: serveAtomic,
};

export const appendRoutes: readonly Route[] = [
  append,
  { ...append, path: "/data", operationId: "appendLowerCase" },
  dashboardAppend,
  atomic,
];

async function serveAtomic(exchange: Exchange): Promise<void> {
  refuseOtherOrigin(exchange, "A page from another origin may not append.");
  refuseQuery(exchange.query);
  const { options, appendLane, appends } = exchange.host;
  const key = idempotencyKeyOf(exchange.request);
  const body = await readBody(exchange, options.bodyBytesMax);
  let release: (() => void) | undefined;
  let isRepeatable = false;
  try {
    const used = { hasJobOptions: false };
    const request = await appendLane.run(parseAtomic(body.bytes, key, options, used));
    if (used.hasJobOptions) await requireJobOptions(exchange, request.parts[0]?.log);
    isRepeatable = (key ?? request.producerId) !== undefined;
    release = appends.take({ records: body.bytes });
    const { results, timestampMs, duplicate } = await exchange.call("produceAtomic", request);
    const receipt = { results, timestamp: timestampText(timestampMs) };
    if (duplicate) exchange.sendJson(200, JSON.stringify({ ...receipt, duplicate }));
    else exchange.sendJson(201, JSON.stringify(receipt));
  } catch (error) {
    throw withAdvice(error, isRepeatable);
  } finally {
    release?.();
    // The body stays in the memory budget until now, because nothing else limits the bytes that are
    // held while the append is relayed to the leader.
    body.release();
  }
}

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
  const { request, suspectBody } = parsed;
  const release = slots.take(request);
  try {
    // Ingest requests that arrived earlier on the same connection must stay ahead.
    exchange.host.lentAppends.flush();
    const answer = await produce(exchange, request, relay);
    const warning = suspectBody && (await exchange.host.appendLane.run(warningFor(suspectBody)));
    answerAppend(exchange, parsed, answer, { warning });
  } catch (error) {
    throw withAdvice(error, request.producer !== undefined);
  } finally {
    release();
  }
}

/** Serves an append with `?body=`. It holds its slot and memory while it waits for a leader. */
async function serveIngest(exchange: Exchange, slots: AppendSlots): Promise<void> {
  const ingest = new IngestRequest(exchange);
  await ingest.body.receive();
  const { clock, lentAppends } = exchange.host;
  const borrower: Borrower = {};
  let release: (() => void) | undefined;
  let isRepeatable = false;
  try {
    const parsed = await parseInOrder(exchange, ingest.body, async () => ingest.parse());
    const { request } = parsed;
    isRepeatable = request.producer !== undefined;
    release = slots.take(request);
    const mayRepeat = (): boolean => lentAppends.mayRepeat(borrower);
    const answer = await retryDuringElection(exchange, request, mayRepeat, async (timeoutMs) => {
      // A gateway that reaches no member would search for longer than the sender waits.
      if ((await waitFor(clock, exchange.findLog(true), { timeoutMs })) === "timeout")
        throw new ProglogError("unavailable", "No member has answered in time. Retry.");
      await prepare(exchange, parsed);
      if (request.records.length === 0) return undefined;
      const { log, logId = 0, span } = exchange;
      if (request.producer === undefined) {
        const send = (one: AppendRequest) => produce(exchange, one, true, log);
        // A group has only one span, so a traced append doesn't share one.
        const isAlone = span !== undefined;
        return lentAppends.send(borrower, { request, logId, timeoutMs, isAlone, produce: send });
      }
      lentAppends.flush();
      const send = (one: AppendRequest) => produce(exchange, { ...one, timeoutMs }, true);
      return send(request).catch(async (error: unknown) =>
        send(await withStoredHeaders(exchange, ingest, error)),
      );
    });
    if (answer !== undefined) answerAppend(exchange, parsed, answer, { status: ingest.status });
    else if (ingest.status === undefined) exchange.send(204, {}, "");
    else exchange.sendJson(ingest.status, '{"count":0}');
  } catch (error) {
    throw withAdvice(error, isRepeatable);
  } finally {
    lentAppends.leave(borrower);
    release?.();
    ingest.body.release();
  }
}

/** Checks what an append needs from the cluster and from its caller, and may create its log. */
async function prepare(exchange: Exchange, parsed: ParsedAppend): Promise<void> {
  const { cursor, job } = parsed.request;
  if (parsed.hasJobOptions) await requireJobOptions(exchange, exchange.logName);
  await exchange.requireLog(parsed.mayCreate);
  if (cursor !== undefined) exchange.scopeOf("write").check(cursor.log);
  if (job !== undefined) exchange.scopeOf("write").check(job.log);
}

function produce(
  exchange: Exchange,
  given: AppendRequest,
  relay: boolean,
  log = exchange.log,
): Promise<AppendAnswer> {
  const { span } = exchange;
  const request = span === undefined ? given : { ...given, span };
  return waitsForReplication(request.writeConcern)
    ? exchange.patiently((signal) => log.produce(request, { relay, signal }))
    : log.produce(request, { relay });
}

/** A body up to this size is parsed without yielding to the event loop. */
const smallBodyBytes = 16 * 1024;
/**
 * For each connection, the latest parse that is still running. Pipelined appends wait for it, so
 * that they keep their order.
 */
const parsing = new WeakMap<object, Promise<unknown>>();

/** Inflates and parses a received body, after the earlier bodies of its connection. */
async function parseInOrder(
  { request: { socket } }: Exchange,
  body: Body,
  parse: () => Promise<ParsedAppend> | ParsedAppend,
): Promise<ParsedAppend> {
  const run = async (): Promise<ParsedAppend> => {
    if (body.isGzip) await body.inflate();
    return parse();
  };
  const work = parsing.get(socket)?.then(run, run) ?? run();
  parsing.set(socket, work);
  try {
    return await work;
  } finally {
    if (parsing.get(socket) === work) parsing.delete(socket);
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
  const parseNow = (): ParsedAppend => {
    if (isJson) return finish(parseJsonAppend(body.bytes, key, options));
    if (contentType === undefined && body.bytes.length === 0) {
      throw invalid(
        "There is nothing to append, because the request has no body and no Content-Type.",
      );
    }
    const { query } = exchange;
    const parsed = parseRawAppend(body.bytes, { query, idempotencyKey: key }, options);
    const isSuspect = query === "" && mayBeEnvelope(body.bytes, contentType);
    return isSuspect ? { ...parsed, suspectBody: body.bytes } : parsed;
  };
  try {
    const isQuick = !body.isGzip && (!isJson || body.bytes.length <= smallBodyBytes);
    if (isQuick && !parsing.has(exchange.request.socket)) return parseNow();
    return await parseInOrder(exchange, body, () =>
      isJson ? appendLane.run(parseJsonAppend(body.bytes, key, options)) : parseNow(),
    );
  } finally {
    body.release();
  }
}

/**
 * If the append is, or may be, in the log, adds a sentence to the error that says whether it's safe
 * to repeat the append. The advice matters because many programs and proxies repeat a request after
 * a status such as 500 or 504.
 */
function withAdvice(thrown: unknown, isRepeatable: boolean): unknown {
  if (!(thrown instanceof ProglogError)) return thrown;
  const { message, outcome, retryable, fields, cause } = thrown;
  if (outcome !== "unknown" && outcome !== "applied") return thrown;
  // Give no advice for these two errors. They mean that the cluster may have forgotten the append,
  // so sending it again would only return the same error.
  if (thrown.code === "sequence-too-old" || thrown.code === "sequence-reused") return thrown;
  const advice = !isRepeatable
    ? "Don't repeat it blindly: without an Idempotency-Key, a repeat can add it twice."
    : "You can safely send it again: a repeat adds nothing.";
  const options = { outcome, retryable, fields, cause };
  return new ProglogError(thrown.code, `${message} ${advice}`, options);
}

interface AnswerOptions {
  /** Replaces the status of every success. */
  readonly status?: number | undefined;
  readonly warning?: string | undefined;
}

/**
 * Answers with the records' offset and timestamp. If an earlier attempt has appended them, the
 * status is 200 and not 201, because this request has created nothing.
 */
function answerAppend(
  exchange: Exchange,
  { isBatch }: ParsedAppend,
  answer: AppendAnswer,
  { status, warning }: AnswerOptions,
): void {
  if (!isCommitted(answer)) {
    exchange.sendJson(status ?? 202, '{"committed":false}');
    return;
  }
  const offset = String(answer.offset);
  const count = isBatch ? `,"count":${String(answer.count)}` : "";
  const timestamp = timestampText(answer.timestampMs);
  const isDuplicate = answer.isDuplicate === true;
  const duplicate = isDuplicate ? ',"duplicate":true' : "";
  const warned = warning === undefined ? "" : `,"warning":${JSON.stringify(warning)}`;
  const body = `{"offset":${offset}${count},"timestamp":"${timestamp}"${duplicate}${warned}}`;
  exchange.sendJson(status ?? (isDuplicate ? 200 : 201), body, {
    Location: `${exchange.dataPath}?offset=${offset}`,
  });
}
