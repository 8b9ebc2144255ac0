/**
 * /livez, /readyz and /metrics, which orchestrators and monitoring systems request.
 *
 * Liveness must never depend on the cluster. Otherwise, an orchestrator would restart healthy nodes
 * because others are down.
 */
import { ProglogError } from "../../common/errors.ts";
import type { LogScope } from "../../security/log-scope.ts";
import { json, query, schema, text } from "../openapi/description.ts";
import { problemAnswer } from "../response/problem.ts";
import type { Route } from "./route-table.ts";

const live: Route = {
  method: "GET",
  path: "/livez",
  needs: "nothing",
  isProbe: true,
  operationId: "live",
  summary: "Check that the process answers",
  responses: {
    200: {
      description: "Alive",
      content: json({ type: "object", required: ["live"], properties: { live: { const: true } } }),
    },
  },
  serve: (exchange) => exchange.sendJson(200, '{"live":true}'),
};

const ready: Route = {
  method: "GET",
  path: "/readyz",
  needs: "nothing",
  isProbe: true,
  operationId: "ready",
  summary: "Check that the node knows a leader and has caught up",
  parameters: [
    { ...query("verbose", "List the checks", { type: "boolean" }), allowEmptyValue: true },
  ],
  responses: { 200: { description: "Ready", content: json(schema("Readiness")) } },
  problems: ["unavailable"],
  serve(exchange) {
    const readiness = exchange.host.cluster.readiness();
    const { ready, checks } = readiness;
    const isVerbose = /(?:^|&)verbose(?:=(?!false)|&|$)/.test(exchange.query);
    const fields = isVerbose ? { ...readiness } : { ready };
    // Lets a client count each node once (ADR-0057). A gateway has no id.
    const { id } = exchange.host.cluster.identify().member;
    const headers: Record<string, string> = id === "" ? {} : { "X-Proglog-Node-Id": id };
    if (ready) {
      exchange.sendJson(200, JSON.stringify(fields), headers);
      return;
    }
    const failed = checks.filter((check) => !check.ok).map((check) => check.detail);
    const error = new ProglogError(
      "unavailable",
      `The node is not ready: ${failed.join("; ") || "its checks have not passed"}.`,
      { outcome: null },
    );
    const answer = problemAnswer(error, { isRead: true, fields, headers });
    exchange.send(answer.status, answer.headers, answer.body);
  },
};

const metrics: Route = {
  method: "GET",
  path: "/metrics",
  needs: "read",
  operationId: "metrics",
  summary: "Show metrics in the text format of Prometheus",
  responses: { 200: { description: "The metrics", content: { "text/plain": { schema: text } } } },
  problems: ["not-found"],
  async serve(exchange) {
    const { metrics } = exchange.host;
    if (metrics === undefined) {
      throw new ProglogError("not-found", "This server has no metrics.");
    }
    const { contentType, body } = await metrics();
    const headers = { "Content-Type": contentType, "Cache-Control": "no-store" };
    exchange.send(200, headers, Buffer.from(seriesWithin(exchange.scopeOf("read"), body)));
  },
};

/** Leaves out the series of other logs. Every series with a user's name has the label `log`. */
function seriesWithin(scope: LogScope, body: string): string {
  if (scope.isWhole) return body;
  const series = /^\w+\{(?:.*,)?log="([^"]*)".*\n/gm;
  return body.replaceAll(series, (line, log: string) => (scope.has(log) ? line : ""));
}

export const healthRoutes: readonly Route[] = [live, ready, metrics];
