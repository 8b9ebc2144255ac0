/**
 * /logs and below: the named logs, and the records of each.
 *
 * A log's records have the same routes as those of the default log at /Data. A web page from
 * another origin must never create or delete a log through its visitor's browser.
 */
import type { ErrorCode } from "../../common/errors.js";
import type { LogSettings } from "../../common/api/log-description.js";
import { listVisible } from "../../service/logs/visible-logs.js";
import { appendRoutes } from "./append-routes.js";
import { readBody } from "../request/body.js";
import { integer, json, logId, query, schema, text } from "../openapi/description.js";
import type { Exchange } from "../exchange.js";
import {
  booleanField,
  invalid,
  parseJsonObject,
  refuseUnknownFields,
} from "../request/json-body.js";
import { outcomeRoutes } from "./outcome-routes.js";
import { Query, refuseQuery } from "../request/query.js";
import { readRoutes } from "./read-routes.js";
import type { Route } from "./route-table.js";
import { refuseOtherOrigin } from "../request/same-origin.js";

const bodyBytesMax = 64 * 1024;
const pageLimit = { type: "integer", minimum: 1, maximum: 1000, default: 1000 } as const;
const idParameter = query("id", logId.description, logId);
const settingNames = ["retentionBytes", "retentionMs"] as const;

const changeProblems: readonly ErrorCode[] = [
  ...(["not-leader", "unknown-log", "too-many-logs", "unsafe-change"] as const),
  ...(["no-leader", "no-quorum", "cannot-confirm", "unavailable", "outcome-unknown"] as const),
];

const list: Route = {
  method: "GET",
  path: "/logs",
  needs: "read",
  operationId: "listLogs",
  summary: "List the logs by name",
  parameters: [
    query("prefix", "Only logs whose names start with this", text),
    query("after", "Only logs whose names come after this one", text),
    query("limit", "The most logs to return", pageLimit),
  ],
  responses: { 200: { description: "A page of logs", content: json(schema("Logs")) } },
  problems: ["unknown-log", "cannot-confirm"],
  async serve(exchange) {
    const names: readonly string[] = ["prefix", "after", "limit"];
    const given = new Query(exchange.query, (name) => names.includes(name));
    const [prefix, after] = [given.text("prefix") ?? "", given.text("after") ?? ""];
    const limit = given.integer("limit", pageLimit) ?? pageLimit.default;
    const request = { prefix, after, limit };
    const { logs, hasMore } = await listVisible(exchange.logs, request, exchange.scopeOf("read"));
    const next = hasMore ? (logs.at(-1)?.name ?? null) : null;
    exchange.sendJson(200, JSON.stringify({ logs, next }));
  },
};

const show: Route = {
  method: "GET",
  path: "/logs/{name}",
  needs: "read",
  log: "named",
  operationId: "showLog",
  summary: "Describe a log",
  responses: { 200: { description: "The log", content: json(schema("Log")) } },
  problems: ["unknown-log", "cannot-confirm"],
  async serve(exchange, name) {
    refuseQuery(exchange.query);
    exchange.sendJson(200, JSON.stringify(await exchange.logs.find(name)));
  },
};

const put: Route = {
  method: "PUT",
  path: "/logs/{name}",
  needs: "admin",
  log: "named",
  operationId: "putLog",
  summary: "Create a log, or change its settings",
  description:
    "A new log gets its retention from the leader's options, unless the request sets it. An " +
    "existing log keeps the settings that the request doesn't name.",
  requestBody: {
    required: false,
    content: json({
      type: "object",
      additionalProperties: false,
      properties: {
        retentionBytes: integer,
        retentionMs: integer,
        keys: { type: "boolean", description: "Keep an index by key" },
      },
    }),
  },
  responses: {
    200: { description: "Changed, or the same as before", content: json(schema("Log")) },
    201: { description: "Created", content: json(schema("Log")) },
  },
  problems: [...changeProblems, "record-too-large", "unsupported-media-type"],
  async serve(exchange, name) {
    checkChange(exchange);
    refuseQuery(exchange.query);
    const { log, isNew } = await exchange.logs.put(name, await readSettings(exchange));
    exchange.sendJson(isNew ? 201 : 200, JSON.stringify(log));
  },
};

const remove: Route = {
  method: "DELETE",
  path: "/logs/{name}",
  needs: "admin",
  log: "named",
  operationId: "deleteLog",
  summary: "Delete a log with all its records",
  parameters: [idParameter],
  responses: { 204: { description: "Deleted" } },
  problems: changeProblems,
  async serve(exchange, name) {
    checkChange(exchange);
    const id = new Query(exchange.query, (one) => one === "id").integer("id", logId);
    await exchange.logs.delete(name, id);
    exchange.send(204, { "Cache-Control": "no-store" }, "");
  },
};

export const logRoutes: readonly Route[] = [
  list,
  show,
  put,
  remove,
  ...[...readRoutes, ...appendRoutes, ...outcomeRoutes]
    .filter(({ path }) => path.startsWith("/Data"))
    .map(ofNamedLog),
];

/** The same route for the records of a named log. */
function ofNamedLog(route: Route): Route {
  const { serve, headOperationId: _head, ...rest } = route;
  const isAppend = appendRoutes.includes(route);
  const problems: readonly ErrorCode[] = isAppend
    ? changeProblems
    : ["cannot-confirm", "unknown-log"];
  return {
    ...rest,
    log: "named",
    path: `/logs/{name}${route.path.toLowerCase()}`,
    operationId: `${route.operationId}InLog`,
    parameters: [...(route.parameters ?? []), idParameter],
    problems: [...new Set([...(route.problems ?? []), ...problems])],
    async serve(exchange, name) {
      exchange.nameLog(name);
      // Routes that read find the log themselves, because a stream for an event source may have to
      // wait for the log (event-source.ts).
      if (!readRoutes.includes(route)) await exchange.findLog(isAppend);
      await serve(exchange, "");
    },
  };
}

function checkChange(exchange: Exchange): void {
  refuseOtherOrigin(exchange, "A page from another origin may not change the logs.");
}

async function readSettings(exchange: Exchange): Promise<LogSettings> {
  const body = await readBody(exchange, bodyBytesMax);
  try {
    if (body.bytes.length === 0) return {};
    const { fields } = parseJsonObject(body.bytes);
    refuseUnknownFields(fields, new Set([...settingNames, "keys"]));
    const keys = booleanField("keys", fields["keys"]);
    const settings: { -readonly [Name in keyof LogSettings]: LogSettings[Name] } =
      keys === undefined ? {} : { keys };
    for (const name of settingNames) {
      const value = fields[name];
      if (value === undefined) continue;
      if (!Number.isSafeInteger(value) || Number(value) < 0) {
        throw invalid(`The field ${name} must be an integer from 0 to 2^53-1.`, name);
      }
      settings[name] = Number(value);
    }
    return settings;
  } finally {
    body.release();
  }
}
