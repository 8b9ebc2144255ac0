/**
 * /ticket, and the parameter with which a change says that it must not undo a later one
 * (service/tickets.ts).
 */
import { json, objectOf, query, text } from "../openapi/description.js";
import { jsonRoute } from "./json-route.js";
import type { Route } from "./route-table.js";

export const ticketParameter = query(
  "ticket",
  "From GET /ticket. Only if no later change of the same thing has been made",
  text,
);

export const ticketRoute: Route = jsonRoute({
  method: "GET",
  path: "/ticket",
  operation: "takeTicket",
  operationId: "takeTicket",
  summary: "Take a ticket, which keeps a change that arrives late from undoing a later one",
  parameters: [query("log", "For a change of jobs: leave the later jobs of this log alone", text)],
  responses: { 200: { description: "A new ticket", content: json(objectOf({ ticket: text })) } },
  problems: ["not-leader", "no-leader", "no-quorum", "unavailable", "unsafe-change"],
  answer: async (exchange, { log }) => [200, await exchange.call("takeTicket", { log })],
});
