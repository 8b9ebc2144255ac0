/**
 * POST /logs/{name}/trim: deletes the oldest records of a log. The leader resolves a time or
 * `latest`, and checks who still needs the records.
 */
import { isTrimPoint, trimForms } from "../../common/api/cleaning/trim.ts";
import { integer, json, logId, objectOf, text } from "../openapi/description.ts";
import { invalid } from "../request/json-body.ts";
import { jsonRoute } from "../routes/json-route.ts";
import { ticketParameter } from "../routes/ticket-routes.ts";

const trim = objectOf({
  startOffset: { ...integer, description: "The log's first offset after the trim" },
  trimmed: { ...integer, description: "The number of deleted offsets" },
  skipped: { ...integer, description: "The number of unfinished and dead jobs among them" },
});

export const trimRoute = jsonRoute({
  method: "POST",
  path: "/logs/{name}/trim",
  operation: "trimLog",
  operationId: "trimLog",
  summary: "Delete the records before an offset or a time, or all of them",
  description:
    "Offsets continue. With a ticket from `GET /ticket?log=NAME`, a late or repeated request " +
    "never deletes a record that was appended after the ticket was taken.",
  parameters: [ticketParameter],
  body: {
    required: ["before"],
    properties: {
      logId,
      before: {
        oneOf: [text, integer],
        description: "The first record to keep: an offset, a past time (RFC 3339), or latest",
      },
      force: {
        type: "boolean",
        description: "Trim even if a queue, a cursor or a Kafka group still needs the records",
      },
    },
  },
  responses: { 200: { description: "The records are deleted", content: json(trim) } },
  problems: [
    ...(["unknown-log", "offset-out-of-range", "unsafe-change", "not-leader"] as const),
    ...(["no-leader", "no-quorum", "cannot-confirm", "unavailable", "outcome-unknown"] as const),
    ...(["record-too-large", "unsupported-media-type"] as const),
  ],
  async answer(exchange, given, log = "") {
    if (!isTrimPoint(given.before)) throw invalid(`before must be ${trimForms}.`, "before");
    return [200, await exchange.call("trimLog", { ...given, log })];
  },
});
