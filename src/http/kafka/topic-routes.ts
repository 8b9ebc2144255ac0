/**
 * /topics and /groups: Kafka's topics and consumer groups, each as one thing with its partitions.
 * The operations check which topics the caller may use, because most paths don't name one.
 */
import type { ErrorCode } from "../../common/errors.ts";
import { integer, json, listing, pageOf, query, schema, text } from "../openapi/description.ts";
import { invalid } from "../request/json-body.ts";
import { jsonRoute } from "../routes/json-route.ts";
import type { Route } from "../routes/route-table.ts";
import { ticketParameter } from "../routes/ticket-routes.ts";

const nodeProblems: readonly ErrorCode[] = ["cannot-confirm", "unavailable"];
const leaderProblems: readonly ErrorCode[] = [...nodeProblems, "no-leader", "no-quorum"];

/** URLs drop the segments `.` and `..`, and some proxies decode a slash. */
const nameParameter = query("name", "The group's name, if the path has - in its place", text);

function groupIn(segment: string, name: string | undefined): string {
  if (name === undefined || segment === "-") return name ?? segment;
  throw invalid(
    `If the query parameter "name" is set, use "-" as the group's name in the path.`,
    "name",
  );
}

const listTopics = jsonRoute({
  method: "GET",
  path: "/topics",
  operation: "listTopics",
  operationId: "listTopics",
  summary: "List the topics by name, each with its partitions",
  description: "A log that isn't a further partition of a topic is a topic itself.",
  parameters: [query("prefix", "Only topics whose names start with this", text), ...listing],
  responses: pageOf("topics", "Topic"),
  problems: nodeProblems,
  answer: async (exchange, page) => [200, await exchange.call("listTopics", page)],
});

const showTopic = jsonRoute({
  method: "GET",
  path: "/topics/{name}",
  operation: "findTopic",
  operationId: "showTopic",
  summary: "Describe a topic",
  responses: { 200: { description: "The topic", content: json(schema("Topic")) } },
  problems: ["unknown-log", ...nodeProblems],
  answer: async (exchange, _, log = "") => [200, await exchange.call("findTopic", { log })],
});

const listGroups = jsonRoute({
  method: "GET",
  path: "/groups",
  operation: "listGroups",
  operationId: "listGroups",
  summary: "List the consumer groups by name",
  parameters: [query("topic", "Only the groups of this topic", text), ...listing],
  responses: pageOf("groups", "GroupSummary"),
  problems: leaderProblems,
  async answer(exchange, { topic, ...page }) {
    return [200, await exchange.call("listGroups", { ...page, log: topic })];
  },
});

const showGroup = jsonRoute({
  method: "GET",
  path: "/groups/{group}",
  operation: "findGroup",
  operationId: "showGroup",
  summary: "Show a group's members, and its lag in each partition",
  parameters: [nameParameter],
  responses: { 200: { description: "The group", content: json(schema("Group")) } },
  problems: ["unknown-cursor", ...leaderProblems],
  async answer(exchange, { name }, segment = "") {
    return [200, await exchange.call("findGroup", { name: groupIn(segment, name) })];
  },
});

const reset = jsonRoute({
  method: "POST",
  path: "/groups/{group}/reset",
  operation: "resetGroup",
  operationId: "resetGroup",
  summary: "Set a group's offsets in all partitions of a topic",
  description: "This is refused while the group has members. A group that is missing is created.",
  parameters: [nameParameter, ticketParameter],
  body: {
    required: ["topic", "to"],
    properties: {
      topic: text,
      to: {
        oneOf: [{ type: "string", enum: ["earliest", "latest"] }, integer],
        description: "A number is a past time, in milliseconds since 1970",
      },
    },
  },
  responses: { 200: { description: "The new offsets", content: json(schema("GroupReset")) } },
  problems: [
    ...leaderProblems,
    ...(["unknown-log", "cursor-taken", "outcome-unknown", "data-damaged"] as const),
    ...(["record-too-large", "unsupported-media-type"] as const),
  ],
  async answer(exchange, { name, topic, to, ticket }, segment = "") {
    const request = { name: groupIn(segment, name), log: topic, to, ticket };
    return [200, await exchange.call("resetGroup", request)];
  },
});

export const topicRoutes: readonly Route[] = [
  listTopics,
  showTopic,
  listGroups,
  showGroup,
  { ...reset, log: "given" },
];
