/**
 * GET /Data: one record, a page or a stream.
 *
 * Caches may store records, but not the answer that there is no record. A cache must revalidate a
 * record with the node before each use. Nothing replaces a record, but retention, compaction or an
 * erasure may remove it, and a new cluster may get the same address.
 */
import { containsBytesMax, lastMax } from "../../common/api/keys/keys.ts";
import { isStub } from "../../common/api/cleaning/removal.ts";
import { finish } from "../../common/work-budget.ts";
import type { Steps } from "../../common/work-budget.ts";
import { recordWork } from "../../common/record.ts";
import type { LogRecord } from "../../common/record.ts";
import type { Consistency, ListPage, ListRequest } from "../../service/api.ts";
import { searchPage } from "../../service/keys/search.ts";
import type { SearchPage } from "../../service/keys/search.ts";
import { largeAnswerBytes } from "../exchange.ts";
import type { Exchange } from "../exchange.ts";
import { integer, json, query, schema, text, timestamp } from "../openapi/description.ts";
import { preferredType } from "../request/accept.ts";
import { invalid } from "../request/json-body.ts";
import { checkOwnQuery, checkOwnRecord, ownPage } from "../keys/access.ts";
import { tokenParameter } from "../request/query-token.ts";
import { Query } from "../request/query.ts";
import {
  isLarge,
  joinInSteps,
  recordHeaders,
  recordJson,
  recordJsonInSteps,
} from "../response/representation.ts";
import { serveStream } from "../response/stream.ts";
import { mayMissKeys } from "../keys/missing-keys.ts";
import { rangeStart } from "./range-start.ts";
import type { Route } from "./route-table.ts";

const singleNames: ReadonlySet<string> = new Set(["offset", "wait", "consistency"]);
const pageNames: ReadonlySet<string> = new Set([
  ...["from", "cursor", "key", "keyPrefix", "last", "limit", "consistency"],
  ...["to", "contains", "scan", "shards", "purgeCount"],
]);
const pageLimit = { minimum: 1, maximum: 10_000 } as const;
const pageLimitDefault = 1000;
const pageBytesMax = 4 * 1024 * 1024;
/** The work of one step for a page, in the units of `WorkBudget`. */
const stepWork = 100;

const read: Route = {
  method: "GET",
  path: "/Data",
  needs: "read",
  log: "default",
  readsRecords: true,
  startsTraces: true,
  operationId: "read",
  summary: "Read one record, a page, or a stream",
  description:
    "With `offset`, the answer is one record, as JSON or as its bare bytes " +
    "(application/octet-stream). Without `offset`, it is a page, or a stream of the records from " +
    "`from` on as application/x-ndjson or text/event-stream.",
  parameters: [
    query("offset", "Read only the record at this offset", integer),
    query("wait", "With offset: how long to wait for the record, such as 30s or 500ms", text),
    // `from` has no `default` here. Some generated clients send every default, and a request with
    // both `from` and `offset` is refused.
    query("from", "Where to start: earliest (default), an offset, latest, -N or timestamp:…", text),
    query("cursor", "Start where this cursor of the log stands, instead of at from", text),
    query("to", "End before this place, which has the forms of from", text),
    query("contains", `Only values with this text, of at most ${containsBytesMax} bytes`, text),
    query("scan", "Look for key or keyPrefix even if the log has no index", { type: "boolean" }),
    query("key", "Only records with this key", text),
    query("keyPrefix", "Only records whose keys start with this", text),
    query("shards", "For a consumer group: only records of these shards, such as 3,4:120", text),
    query("last", "With key: only its newest this many records", {
      type: "integer",
      minimum: 1,
      maximum: lastMax,
    }),
    query("limit", "The most records to return; in a page 1000 by default, at most 10 000", {
      type: "integer",
      minimum: 1,
    }),
    tokenParameter,
    query("purgeCount", "The log's purgeCount at first; fails if a deletion was missed", integer),
    query("follow", "In a stream: keep sending new records (default for text/event-stream)", {
      type: "boolean",
    }),
    query("consistency", "Whether the leader must confirm where the log ends", {
      type: "string",
      enum: ["linearizable", "local"],
      default: "linearizable",
    }),
    {
      name: "Last-Event-ID",
      in: "header",
      description: "With text/event-stream: continue after this offset, or -1 for the start",
      schema: { ...integer, minimum: -1 },
    },
    {
      name: "If-None-Match",
      in: "header",
      description: "With offset: the tags of answers that the client has",
      schema: text,
    },
  ],
  responses: {
    200: {
      description: "The record, the page or the stream",
      headers: {
        ETag: { description: "With offset: the record's strong tag", schema: text },
        "X-Proglog-Offset": { description: "Bare bytes: the record's offset", schema: integer },
        "X-Proglog-Timestamp": { description: "Bare bytes: the record's time", schema: timestamp },
        "X-Proglog-Key": { description: "Bare bytes: the key, percent-encoded", schema: text },
        "X-Proglog-Headers": {
          description: "Bare bytes: the headers as name=value&..., percent-encoded",
          schema: text,
        },
        "X-Proglog-Key-Bytes": { description: "Bare bytes: keyBytes, in base64", schema: text },
        "X-Proglog-Header-List": {
          description: "Bare bytes: headerList as name=value&..., with values in base64url",
          schema: text,
        },
        "X-Proglog-Null": { description: "Bare bytes: true if the value is null", schema: text },
        "X-Proglog-Removed": { description: "Bare bytes: true for a stub", schema: text },
        "X-Proglog-Produced-At-Ms": { description: "Bare bytes: producedAtMs", schema: text },
        "X-Proglog-Keys-May-Be-Missing": {
          description: "A stream with to: true if compaction may hide keys that have later records",
          schema: text,
        },
        "X-Proglog-Headers-Omitted": {
          description: "Bare bytes: true if key and headers are too long for HTTP headers",
          schema: text,
        },
      },
      content: {
        ...json({ oneOf: [schema("Record"), schema("Page")] }),
        "application/octet-stream": { schema: { type: "string", format: "binary" } },
        "application/x-ndjson": { schema: { oneOf: [schema("Record"), schema("Progress")] } },
        "text/event-stream": { schema: text },
      },
    },
    204: { description: "An event stream has reached its end, and has nothing left to send" },
    304: { description: "The client has the current answer" },
  },
  problems: [
    "not-leader",
    "offset-out-of-range",
    "offset-trimmed",
    "tombstones-purged",
    "unknown-cursor",
    "keys-not-kept",
    "data-damaged",
    "cannot-confirm",
    "unavailable",
  ],
  serve: serveRead,
};

export const readRoutes: readonly Route[] = [
  read,
  {
    ...read,
    path: "/data",
    operationId: "readLowerCase",
    headOperationId: "readHeadLowerCase",
  },
];

async function serveRead(exchange: Exchange): Promise<void> {
  const isSingle = /(?:^|&)offset(?:=|&|$)/.test(exchange.query);
  const type = isSingle
    ? "application/json"
    : preferredType(exchange.request.headers.accept, [
        "application/json",
        "application/x-ndjson",
        "text/event-stream",
      ]);
  checkOwnQuery(exchange, type !== "application/json");
  if (type !== "application/json") return serveStream(exchange, type);
  await exchange.findLog();
  return isSingle ? serveRecord(exchange) : servePage(exchange);
}

async function serveRecord(exchange: Exchange): Promise<void> {
  const { log, span } = exchange;
  const { options, largeReads } = exchange.host;
  const given = new Query(exchange.query, (name) => singleNames.has(name));
  const offset = given.integer("offset", integer) ?? 0;
  const waitMs = given.durationMs("wait", options.waitMsMax);
  const consistency = given.consistency();
  // At a node, a read that doesn't wait gets no signal. The read ends before it could be aborted,
  // and creating a signal would take longer than the read.
  const record = await (waitMs === undefined
    ? log.read(offset, { consistency, span, signal: log.isRemote && exchange.signal })
    : exchange.patiently((signal) =>
        log.read(offset, { consistency, waitMs, signal, span }).catch((error: unknown) => {
          signal.throwIfAborted();
          throw error;
        }),
      ));
  checkOwnRecord(exchange, record);
  if (record.value.length <= largeAnswerBytes && !isLarge(record)) {
    finish(answerRecord(exchange, record));
    return;
  }
  // Large records that wait in the queue would fill the memory. So if the queue is busy, the record
  // is dropped here, and read again when its turn comes. This function doesn't await the queue,
  // because that would keep the record in memory too.
  const held = largeReads.hasPlace ? record : undefined;
  return serveLargeRecord(exchange, { offset, consistency }, held);
}

async function serveLargeRecord(
  exchange: Exchange,
  { offset, consistency }: { readonly offset: number; readonly consistency: Consistency },
  held: LogRecord | undefined,
): Promise<void> {
  const { signal, host } = exchange;
  await host.coldReads.runFrom(host.largeReads, signal, async (beforeCold) => {
    const record = held ?? (await exchange.log.read(offset, { consistency, signal, beforeCold }));
    await host.lane.run(answerRecord(exchange, record), signal);
  });
}

async function servePage(exchange: Exchange): Promise<void> {
  const { log } = exchange;
  const { largeReads, confirmedPages, searches, coldReads, lane, clock } = exchange.host;
  const given = new Query(exchange.query, (name) => {
    if (name === "follow") {
      throw invalid("To follow the log, accept application/x-ndjson or text/event-stream.", name);
    }
    return pageNames.has(name);
  });
  const { signal } = exchange;
  const request: ListRequest = {
    from: await rangeStart(exchange, given),
    match: given.match(),
    purgeCount: given.integer("purgeCount", integer),
    limit: given.integer("limit", pageLimit) ?? pageLimitDefault,
    bytesMax: pageBytesMax,
    consistency: given.consistency(),
    signal,
    span: exchange.span,
  };
  const to = given.to();
  const isSearch = (to ?? request.match?.contains ?? request.match?.shards) !== undefined;
  const pages = request.consistency === "local" ? largeReads : confirmedPages;
  await coldReads.runFrom(isSearch ? searches : pages, signal, async (beforeCold) => {
    const page = isSearch
      ? await searchPage(log, { ...request, to, beforeCold }, { clock, lane })
      : await log.list({ ...request, beforeCold });
    const cutAt = cutOf(page);
    const isInDoubt = cutAt !== undefined && (await mayMissKeys(exchange, cutAt, "after"));
    const body = await lane.run(pageJson(ownPage(exchange, page), isInDoubt), signal);
    exchange.sendJson(200, body, { Vary: "Accept" });
  });
}

/**
 * A record can be sent as JSON or as its bare value. These have different bytes, so each has its
 * own strong tag. The tag includes the record's time, because a new cluster at this address would
 * have a different record at the same offset. A stub has a tag of its own, so that a cache drops
 * the removed record.
 */
function* answerRecord(exchange: Exchange, record: LogRecord): Steps<void> {
  yield recordWork(record);
  const type = preferredType(exchange.request.headers.accept, [
    "application/json",
    "application/octet-stream",
  ]);
  const isRaw = type === "application/octet-stream";
  const name = `${record.offset}-${record.timestampMs}${isStub(record) ? ".removed" : ""}`;
  const tag = isRaw ? `"${name}.raw"` : `"${name}"`;
  const headers = { ETag: tag, "Cache-Control": "no-cache", Vary: "Accept" };
  if (exchange.isHeld(tag)) {
    exchange.send(304, headers, "");
  } else if (isRaw) {
    const all = { ...headers, ...recordHeaders(record), "Content-Type": type };
    exchange.send(200, all, record.value);
  } else if (isLarge(record)) {
    exchange.sendJson(200, yield* joinInSteps(yield* recordJsonInSteps(record)), headers);
  } else {
    exchange.sendJson(200, recordJson(record), headers);
  }
}

/**
 * Returns the page as JSON. If the JSON would exceed `pageBytesMax`, the last records are left out.
 * The service has limited the size of the encoded records, but escapes and base64 make the JSON
 * larger.
 */
function* pageJson(page: ListPage | SearchPage, keysMayBeMissing: boolean): Steps<Buffer> {
  const parts: Buffer[] = [];
  let text = '{"messages":[';
  let { next } = page;
  let [bytes, workLeft] = [0, 0];
  for (const record of page.records) {
    if (workLeft <= 0) {
      parts.push(Buffer.from(text));
      [text, workLeft] = ["", stepWork];
      yield stepWork;
    }
    workLeft -= recordWork(record);
    const json = isLarge(record)
      ? yield* joinInSteps(yield* recordJsonInSteps(record))
      : recordJson(record);
    const isFirst = bytes === 0;
    bytes += Buffer.byteLength(json) + 1;
    if (bytes > pageBytesMax && !isFirst) {
      next = record.offset;
      break;
    }
    if (!isFirst) text += ",";
    if (typeof json === "string") {
      text += json;
    } else {
      parts.push(Buffer.from(text), json);
      text = "";
    }
  }
  const bounds = `"startOffset":${String(page.startOffset)},"endOffset":${String(page.endOffset)}`;
  const doubt = keysMayBeMissing ? ',"keysMayBeMissing":true' : "";
  const end = `${text}],${bounds},"next":${String(next)}${searchJson(page, next)}${doubt}}`;
  return yield* joinInSteps([...parts, Buffer.from(end)]);
}

function cutOf(page: ListPage | SearchPage): number | undefined {
  return "range" in page ? page.cutAt : undefined;
}

/** The fields that say how far a search has come. */
function searchJson(page: ListPage | SearchPage, next: number): string {
  if (!("range" in page)) return "";
  const { from, to } = page.range;
  return `,"from":${from},"to":${to},"done":${String(next >= to)}`;
}
