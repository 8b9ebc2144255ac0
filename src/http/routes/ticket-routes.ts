/**
 * /ticket, which issues tickets, and the parameter that passes one with a change. A ticket keeps a
 * delayed request from undoing a later change (service/tickets.ts).
 */
import { integer, json, objectOf, query, text } from "../openapi/description.ts";
import { jsonRoute } from "./json-route.ts";
import type { Route } from "./route-table.ts";

export const ticketParameter = query(
  "ticket",
  "From GET /ticket. Only if no later change of the same thing has been made",
  text,
);

const level = {
  ...integer,
  description: "N, if the oldest server on the way to the leader runs release 0.N",
};
const ticketSchema = objectOf({ ticket: text }, { level });

export const ticketRoute: Route = jsonRoute({
  method: "GET",
  path: "/ticket",
  operation: "takeTicket",
  operationId: "takeTicket",
  summary: "Take a ticket, which keeps a change that arrives late from undoing a later one",
  parameters: [query("log", "For a change of jobs: leave the later jobs of this log alone", text)],
  responses: { 200: { description: "A new ticket", content: json(ticketSchema) } },
  problems: ["not-leader", "no-leader", "no-quorum", "unavailable"],
  answer: async (exchange, { log }) => [200, await exchange.call("takeTicket", { log })],
});
