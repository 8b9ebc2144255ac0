/**
 * Every route of the HTTP server, and /openapi.json, which describes them.
 *
 * To add a route, define it next to its handler, and add it to that file's list of routes.
 */
import { json } from "../openapi/description.ts";
import { openApiOf } from "../openapi/openapi.ts";
import { appendRoutes } from "./append-routes.ts";
import { atomicRoute } from "../transactions/atomic-routes.ts";
import { seriesRoute } from "./series-routes.ts";
import { clusterRoutes } from "./cluster-routes.ts";
import { cursorRoutes } from "../cursors/routes.ts";
import { dashboardRoutes } from "./dashboard-routes.ts";
import { healthRoutes } from "./health-routes.ts";
import { keyRoutes } from "../keys/routes.ts";
import { logRoutes } from "./log-routes.ts";
import { outcomeRoutes } from "./outcome-routes.ts";
import { queueRoutes } from "../queues/routes.ts";
import { readRoutes } from "./read-routes.ts";
import { removalRoutes } from "../cleaning/removal-routes.ts";
import { trimRoute } from "../cleaning/trim-route.ts";
import type { Route } from "./route-table.ts";
import { scheduleRoutes } from "../queues/schedule-routes.ts";
import { ticketRoute } from "./ticket-routes.ts";
import { topicRoutes } from "../kafka/topic-routes.ts";

const self: Route = {
  method: "GET",
  path: "/openapi.json",
  needs: "nothing",
  operationId: "openApi",
  summary: "Describe this API",
  responses: {
    200: { description: "The OpenAPI 3.1 document", content: json({ type: "object" }) },
  },
  serve: (exchange) => exchange.sendJson(200, openApiText, { "Cache-Control": "no-cache" }),
};

export const routes: readonly Route[] = [
  ...dashboardRoutes,
  ...readRoutes,
  ...appendRoutes,
  atomicRoute,
  seriesRoute,
  ...outcomeRoutes,
  ...logRoutes,
  ...keyRoutes,
  ...removalRoutes,
  trimRoute,
  ...cursorRoutes,
  ...queueRoutes,
  ...scheduleRoutes,
  ...topicRoutes,
  ticketRoute,
  ...clusterRoutes,
  ...healthRoutes,
  self,
];

export const openApi = openApiOf(routes);
const openApiText = JSON.stringify(openApi);
