/**
 * /Data/outcome: says whether an append was applied. If the append isn't in the log yet, the
 * request makes sure that the append is never applied.
 *
 * To do that, the request uses up the append's sequence permanently. So a request that nobody chose
 * to make, such as a browser's prefetch or a link checker's HEAD, must never reach the log.
 */
import { operations } from "../../common/api/operations.ts";
import { ProglogError } from "../../common/errors.ts";
import type { AppendOutcome } from "../../service/api.ts";
import type { ProducerSequence } from "../../service/records/producer.ts";
import type { Exchange } from "../exchange.ts";
import { integer, json, query, schema } from "../openapi/description.ts";
import { producerId } from "../openapi/schemas.ts";
import {
  idempotencyKey,
  idempotencyKeyOf,
  producerOfFields,
  producerOfQuery,
} from "../request/append-producer.ts";
import { readBody } from "../request/body.ts";
import { invalid, parseJsonObject, refuseUnknownFields } from "../request/json-body.ts";
import { Query, refuseQuery } from "../request/query.ts";
import { refuseOtherOrigin } from "../request/same-origin.ts";
import { timestampText } from "../response/representation.ts";
import type { Route } from "./route-table.ts";

const bodyBytesMax = 64 * 1024;
const names: ReadonlySet<string> = new Set(["producerId", "sequence"]);

const decide: Route = {
  method: "POST",
  path: "/Data/outcome",
  needs: operations.outcome.right,
  log: "default",
  operationId: "decideOutcome",
  summary: "Find out whether an append was applied. If it isn't in the log yet, it never will be",
  description:
    "Name the append by its Idempotency-Key, or by producerId and sequence, which are query " +
    "parameters or fields of a JSON body.",
  parameters: [
    query("producerId", "The producer's id; needs sequence", producerId),
    query("sequence", "The producer's number for the append", integer),
    idempotencyKey,
  ],
  requestBody: {
    required: false,
    content: json({
      type: "object",
      additionalProperties: false,
      properties: { producerId, sequence: integer },
    }),
  },
  responses: {
    200: {
      description: "Applied, never applied, or too long ago to know",
      content: json(schema("AppendOutcome")),
    },
  },
  problems: [
    "record-too-large",
    "unsupported-media-type",
    "no-leader",
    "no-quorum",
    "cannot-confirm",
    "unavailable",
    "disk-full",
  ],
  serve: serveOutcome,
};

/** The same route with GET. It refuses requests that a browser may have made by itself. */
const ask: Route = {
  method: "GET",
  path: decide.path,
  needs: decide.needs,
  log: "default",
  operationId: "appendOutcome",
  summary: "Do what POST does; prefer POST, which no browser or proxy sends by itself",
  description: "HEAD answers only whether the request is valid, and decides nothing.",
  parameters: decide.parameters ?? [],
  responses: decide.responses,
  problems: ["no-leader", "no-quorum", "cannot-confirm", "unavailable", "disk-full"],
  serve: serveOutcome,
};

export const outcomeRoutes: readonly Route[] = [
  ask,
  decide,
  { ...ask, path: "/data/outcome", operationId: "appendOutcomeLowerCase" },
  { ...decide, path: "/data/outcome", operationId: "decideOutcomeLowerCase" },
];

async function serveOutcome(exchange: Exchange): Promise<void> {
  refuseOtherOrigin(
    exchange,
    "A page from another origin may not ask for an outcome, because asking can stop a pending " +
      "append from being applied.",
  );
  const producer = await producerOfRequest(exchange);
  if (exchange.isHead) {
    exchange.sendJson(200, "");
    return;
  }
  if (exchange.isRead) refuseUnasked(exchange);
  exchange.sendJson(200, outcomeJson(await exchange.log.outcome(producer)));
}

/**
 * Refuses a GET that a browser makes by itself, for a prefetch, a link or an image. Browsers mark
 * these requests, except for images and scripts over plain HTTP.
 *
 * @throws ProglogError `permission-denied`
 */
function refuseUnasked({ request }: Exchange): void {
  const { headers } = request;
  const mode = headers["sec-fetch-mode"] ?? "cors";
  const marks = ["sec-purpose", "purpose", "x-moz", "upgrade-insecure-requests"];
  if (mode === "cors" && marks.every((name) => headers[name] === undefined)) return;
  throw new ProglogError(
    "permission-denied",
    "A browser may have sent this GET automatically, and asking for an outcome can stop a " +
      "pending append from being applied. Send POST instead.",
  );
}

async function producerOfRequest(exchange: Exchange): Promise<ProducerSequence> {
  const key = idempotencyKeyOf(exchange.request);
  const body = exchange.isRead ? undefined : await readBody(exchange, bodyBytesMax);
  try {
    const producer =
      body === undefined || body.bytes.length === 0
        ? producerOfQuery(new Query(exchange.query, (name) => names.has(name)), key)
        : producerOfFields(fieldsOf(exchange, body.bytes), key);
    if (producer !== undefined) return producer;
  } finally {
    body?.release();
  }
  throw invalid(
    "Identify the append by producerId and sequence, or by the header Idempotency-Key.",
  );
}

function fieldsOf({ query }: Exchange, body: Buffer): Readonly<Record<string, unknown>> {
  refuseQuery(query);
  const { fields } = parseJsonObject(body);
  refuseUnknownFields(fields, names);
  return fields;
}

function outcomeJson(outcome: AppendOutcome): string {
  if (outcome.type !== "applied") return `{"outcome":"${outcome.type}"}`;
  const { offset, count, timestampMs } = outcome;
  const position = `"offset":${String(offset)},"count":${String(count)}`;
  return `{"outcome":"applied",${position},"timestamp":"${timestampText(timestampMs)}"}`;
}
