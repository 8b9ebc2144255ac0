/**
 * Every route of the HTTP server, and /openapi.json, which describes them.
 *
 * To add a route, define it next to its handler, and add it to that file's list of routes.
 */
import { json } from "../openapi/description.js";
import { openApiOf } from "../openapi/openapi.js";
import { appendRoutes } from "./append-routes.js";
import { atomicRoute } from "../transactions/atomic-routes.js";
import { seriesRoute } from "./series-routes.js";
import { clusterRoutes } from "./cluster-routes.js";
import { cursorRoutes } from "../cursors/routes.js";
import { dashboardRoutes } from "./dashboard-routes.js";
import { healthRoutes } from "./health-routes.js";
import { keyRoutes } from "../keys/routes.js";
import { logRoutes } from "./log-routes.js";
import { outcomeRoutes } from "./outcome-routes.js";
import { queueRoutes } from "../queues/routes.js";
import { readRoutes } from "./read-routes.js";
import { removalRoutes } from "../cleaning/removal-routes.js";
import type { Route } from "./route-table.js";
import { scheduleRoutes } from "../queues/schedule-routes.js";
import { ticketRoute } from "./ticket-routes.js";
import { topicRoutes } from "../kafka/topic-routes.js";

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
