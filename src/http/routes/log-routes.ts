/**
 * /logs and below: the named logs, and the records of each.
 *
 * A log's records have the same routes as those of the default log at /Data.
 */
import type { SettingName } from "../../common/api/log-settings.ts";
import type { ErrorCode } from "../../common/errors.ts";
import { integer, json, logId, query, schema, text } from "../openapi/description.ts";
import { localSettingSchemas } from "../bucket/offloading-schemas.ts";
import { removalSettingSchemas } from "../cleaning/removal-schemas.ts";
import { appendRoutes } from "./append-routes.ts";
import { jsonRoute } from "./json-route.ts";
import { outcomeRoutes } from "./outcome-routes.ts";
import { readRoutes } from "./read-routes.ts";
import type { Route } from "./route-table.ts";
import { ticketParameter } from "./ticket-routes.ts";

const pageLimit = { type: "integer", minimum: 1, maximum: 1000, default: 1000 } as const;
const idParameter = query("id", logId.description, logId);

const changeProblems: readonly ErrorCode[] = [
  ...(["not-leader", "unknown-log", "too-many-logs"] as const),
  ...(["no-leader", "no-quorum", "cannot-confirm", "unavailable", "outcome-unknown"] as const),
];

const list = jsonRoute({
  method: "GET",
  path: "/logs",
  operation: "listLogs",
  operationId: "listLogs",
  summary: "List the logs by name",
  parameters: [
    query("prefix", "Only logs whose names start with this", text),
    query("after", "Only logs whose names come after this one", text),
    query("limit", "The most logs to return", pageLimit),
  ],
  responses: { 200: { description: "A page of logs", content: json(schema("Logs")) } },
  problems: ["unknown-log", "cannot-confirm"],
  async answer(exchange, { prefix = "", after = "", limit = pageLimit.default }) {
    const { logs, hasMore } = await exchange.call("listLogs", { prefix, after, limit });
    return [200, { logs, next: hasMore ? (logs.at(-1)?.name ?? null) : null }];
  },
});

const show = jsonRoute({
  method: "GET",
  path: "/logs/{name}",
  operation: "findLog",
  operationId: "showLog",
  summary: "Describe a log",
  description:
    "A topic's name describes its partition 0. If the topic has several, the routes for " +
    "records, cursors, queues and schedules need the name of one, such as orders~0.",
  responses: { 200: { description: "The log", content: json(schema("Log")) } },
  problems: ["unknown-log", "cannot-confirm"],
  answer: async (exchange, _, log = "") => [200, await exchange.call("findLog", { log })],
});

const put = jsonRoute({
  method: "PUT",
  path: "/logs/{name}",
  operation: "putLog",
  operationId: "putLog",
  summary: "Create a log, or change its settings",
  description:
    "A new log gets its retention from the leader's options, unless the request sets it. An " +
    "existing log keeps the settings that the request doesn't name. A topic's name changes " +
    "all its partitions.",
  parameters: [ticketParameter],
  body: {
    properties: {
      retentionBytes: integer,
      retentionMs: integer,
      keys: { type: "boolean", description: "Keep an index by key" },
      ...removalSettingSchemas,
      ...localSettingSchemas,
      ifNew: { type: "boolean", description: "Leave the settings of an existing log as they are" },
      force: { type: "boolean", description: "Allow a change that deletes records now" },
    } as const satisfies Record<SettingName | "ifNew" | "force", unknown>,
  },
  responses: {
    200: { description: "Changed, or the same as before", content: json(schema("Log")) },
    201: { description: "Created", content: json(schema("Log")) },
  },
  problems: [...changeProblems, "unsafe-change", "record-too-large", "unsupported-media-type"],
  async answer(exchange, { ticket, ifNew, force, ...settings }, name = "") {
    const request = { log: name, settings, ifNew, force, ticket };
    const { log, isNew } = await exchange.call("putLog", request);
    return [isNew ? 201 : 200, log];
  },
});

const remove = jsonRoute({
  method: "DELETE",
  path: "/logs/{name}",
  operation: "deleteLog",
  operationId: "deleteLog",
  summary: "Delete a log with all its records",
  description: "A topic's name deletes all its partitions.",
  parameters: [idParameter, ticketParameter],
  responses: { 204: { description: "Deleted" } },
  problems: changeProblems,
  async answer(exchange, { id, ticket }, log = "") {
    await exchange.call("deleteLog", { log, logId: id, ticket });
    return [204];
  },
});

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
      // wait for the log (event-source.ts). So does an ingest request, which waits for a leader.
      if (!readRoutes.includes(route) && !exchange.isIngest) await exchange.findLog(isAppend);
      await serve(exchange, "");
    },
  };
}
