/**
 * /logs/{name}/cursors: cursors, and claims on them. A cursor is a named position in a log. Readers
 * move it forward.
 */
import { filterPattern } from "../../common/api/cursors/filters.ts";
import { claimLeaseMs, shareActions } from "../../common/api/log-description.ts";
import type { ErrorCode } from "../../common/errors.ts";
import {
  cursorId,
  integer,
  json,
  listing,
  logId as logIdSchema,
  pageOf,
  query,
  schema,
  text,
} from "../openapi/description.ts";
import { jsonRoute } from "../routes/json-route.ts";
import type { Route } from "../routes/route-table.ts";
import { ticketParameter } from "../routes/ticket-routes.ts";

const epochSchema = { type: "integer", minimum: 1, maximum: 2 ** 32 - 1 } as const;
const idParameter = query("id", cursorId.description, cursorId);
const logIdParameter = query("logId", logIdSchema.description, logIdSchema);
const lagParameter = query("withLagMs", "Also find each cursor's lagMs and stuckMs", {
  type: "boolean",
} as const);
const fromSchema = {
  ...integer,
  description: "Where you last saw the cursor. If it stands below that, it isn't moved",
} as const;
const filterSchema = {
  ...text,
  pattern: filterPattern.source,
  description: "Identifies the consumer's filter. The cursor remembers it, and refuses another one",
} as const;
const waitSchema = { type: "integer", minimum: 0, maximum: 300_000 } as const;

const changeProblems: readonly ErrorCode[] = [
  ...(["unknown-log", "unknown-cursor", "cursor-taken"] as const),
  ...(["no-leader", "no-quorum", "cannot-confirm", "unavailable", "outcome-unknown"] as const),
];
const bodyProblems: readonly ErrorCode[] = ["record-too-large", "unsupported-media-type"];
const cursorAnswer = { 200: { description: "The cursor", content: json(schema("Cursor")) } };

const list = jsonRoute({
  method: "GET",
  path: "/logs/{name}/cursors",
  operation: "listCursors",
  operationId: "listCursors",
  summary: "List the cursors of a log",
  parameters: [logIdParameter, lagParameter],
  responses: {
    200: {
      description: "All cursors of the log",
      content: json({
        type: "object",
        required: ["cursors"],
        properties: { cursors: { type: "array", items: schema("Cursor") } },
      }),
    },
  },
  problems: ["unknown-log", "cannot-confirm"],
  async answer(exchange, given, log = "") {
    return [200, { cursors: await exchange.call("listCursors", { ...given, log }) }];
  },
});

const listAll = jsonRoute({
  method: "GET",
  path: "/cursors",
  operation: "listAllCursors",
  operationId: "listAllCursors",
  summary: "List the cursors of all logs",
  parameters: [...listing, lagParameter],
  responses: pageOf("cursors", "Cursor"),
  problems: ["cannot-confirm", "unavailable"],
  answer: async (exchange, page) => [200, await exchange.call("listAllCursors", page)],
});

const show = jsonRoute({
  method: "GET",
  path: "/logs/{name}/cursors/{cursor}",
  operation: "findCursor",
  operationId: "showCursor",
  summary: "Show where a cursor stands, and who holds it",
  parameters: [logIdParameter],
  responses: cursorAnswer,
  problems: ["unknown-log", "unknown-cursor", "cannot-confirm"],
  async answer(exchange, { logId }, log = "", name = "") {
    return [200, await exchange.call("findCursor", { log, name, logId })];
  },
});

const put = jsonRoute({
  method: "PUT",
  path: "/logs/{name}/cursors/{cursor}",
  operation: "changeCursor",
  operationId: "putCursor",
  summary: "Create a cursor, or move it forward",
  description:
    "An offset lower than the current one changes nothing, unless reset is true. While somebody " +
    "holds the cursor, a request with from or id needs the epoch of the claim, or reset.",
  parameters: [ticketParameter],
  body: {
    required: ["offset"],
    properties: {
      id: cursorId,
      logId: logIdSchema,
      offset: {
        oneOf: [text, integer],
        description: "The next record to read: an offset, or a past time (RFC 3339)",
      },
      from: fromSchema,
      epoch: epochSchema,
      reset: { type: "boolean" },
      filter: filterSchema,
      skippedErasures: {
        type: "object",
        required: ["from", "to"],
        properties: { from: integer, to: { ...integer, description: "After the last offset" } },
        description: "The consumer has ignored the tombstones of erasures in this range",
      },
    },
  },
  responses: cursorAnswer,
  problems: [...changeProblems, "cursor-moved", ...bodyProblems],
  async answer(exchange, given, log = "", name = "") {
    return [200, await exchange.call("changeCursor", { ...given, type: "put", log, name })];
  },
});

const remove = jsonRoute({
  method: "DELETE",
  path: "/logs/{name}/cursors/{cursor}",
  operation: "changeCursor",
  operationId: "deleteCursor",
  summary: "Delete a cursor",
  parameters: [idParameter, logIdParameter, ticketParameter],
  responses: { 204: { description: "Deleted" } },
  problems: changeProblems,
  async answer(exchange, given, log = "", name = "") {
    await exchange.call("changeCursor", { ...given, type: "delete", log, name });
    return [204];
  },
});

const claim = jsonRoute({
  method: "POST",
  path: "/logs/{name}/cursors/{cursor}/claim",
  operation: "changeCursor",
  operationId: "claimCursor",
  summary: "Claim a cursor, so that no other consumer can move it",
  description:
    "A request with the epoch of a claim renews that claim. A request without an epoch makes a " +
    "new claim, and waits up to waitMs while somebody else holds the cursor. The claim lasts " +
    "for leaseMs, or for 30 seconds. After that, it can be renewed until somebody else claims " +
    "the cursor.",
  body: {
    required: ["holder"],
    properties: {
      id: cursorId,
      logId: logIdSchema,
      holder: text,
      epoch: epochSchema,
      waitMs: waitSchema,
      leaseMs: { type: "integer", ...claimLeaseMs },
      filter: filterSchema,
    },
  },
  responses: cursorAnswer,
  problems: [...changeProblems, ...bodyProblems],
  async answer(exchange, given, log = "", name = "") {
    return [200, await exchange.call("changeCursor", { ...given, type: "claim", log, name })];
  },
});

const release = jsonRoute({
  method: "DELETE",
  path: "/logs/{name}/cursors/{cursor}/claim",
  operation: "changeCursor",
  operationId: "releaseCursor",
  summary: "Release a cursor, so that another reader can claim it",
  parameters: [
    { ...query("epoch", "The epoch of the claim", epochSchema), required: true },
    idParameter,
    logIdParameter,
  ],
  responses: { 204: { description: "Released" } },
  problems: changeProblems,
  async answer(exchange, given, log = "", name = "") {
    await exchange.call("changeCursor", { ...given, type: "release", log, name });
    return [204];
  },
});

const share = jsonRoute({
  method: "POST",
  path: "/logs/{name}/cursors/{cursor}/share",
  operation: "shareCursor",
  operationId: "shareCursor",
  summary: "Join or leave the consumers that share a cursor, or renew a share",
  description:
    "take joins the group, or trades the share with this epoch for a new one. renew extends the " +
    "share's lease, and waits up to waitMs for it to be outdated. leave gives up the share.",
  body: {
    required: ["action", "consumer"],
    properties: {
      id: cursorId,
      action: { type: "string", enum: shareActions },
      consumer: { ...text, description: "A random id of the consumer" },
      holder: text,
      epoch: epochSchema,
      waitMs: waitSchema,
      leaseMs: { type: "integer", ...claimLeaseMs },
      filter: filterSchema,
    },
  },
  responses: { 200: { description: "The consumer's share", content: json(schema("Share")) } },
  problems: [...changeProblems, "overloaded", ...bodyProblems],
  async answer(exchange, given, log = "", name = "") {
    return [200, await exchange.call("shareCursor", { ...given, log, name })];
  },
});

export const cursorRoutes: readonly Route[] = [
  list,
  listAll,
  show,
  put,
  remove,
  claim,
  release,
  share,
];
