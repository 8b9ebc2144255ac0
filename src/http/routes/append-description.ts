/**
 * The OpenAPI description of POST /Data, and the permission that it needs. The code that serves it
 * is in append-routes.ts.
 */
import { integer, json, query, schema, text } from "../openapi/description.ts";
import { delayMs, jobRules, producerId, timeoutMs, writeConcern } from "../openapi/schemas.ts";
import { idempotencyKey } from "../request/append-producer.ts";
import { ingestParameters } from "../request/ingest-request.ts";
import type { Route } from "./route-table.ts";

const location = {
  Location: { description: "The address of the first record", schema: text },
};

export const appendDescription: Omit<Route, "serve"> = {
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
};
