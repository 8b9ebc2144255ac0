/**
 * /cluster and below: who is in the cluster, and changes to it. Any node or gateway takes a change,
 * and passes it on to the leader.
 */
import type { AddedMember } from "../../common/api/cluster-change.ts";
import { ProglogError } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import type { ClusterService, MemberStatus } from "../../service/api.ts";
import { integer, json, query, schema } from "../openapi/description.ts";
import { invalid } from "../request/json-body.ts";
import { Query } from "../request/query.ts";
import { jsonRoute } from "./json-route.ts";
import type { Route } from "./route-table.ts";
import { ticketParameter } from "./ticket-routes.ts";

const eventsLimit = { type: "integer", minimum: 1, maximum: 1000, default: 100 } as const;
/** Matches `host:port`. The host is a name, an IPv4 address, or an IPv6 address in brackets. */
const addressPattern = /^(?:[A-Za-z0-9._-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\]):(\d{1,5})$/;

/** The errors that a change of the cluster can cause. */
const changeProblems: readonly ErrorCode[] = [
  "unknown-member",
  "unsafe-change",
  "member-removed",
  "wrong-cluster",
  "record-too-large",
  "unsupported-media-type",
  "member-unreachable",
  "not-leader",
  "no-leader",
  "no-quorum",
  "unavailable",
  "outcome-unknown",
  "disk-full",
];

const status = jsonRoute({
  method: "GET",
  path: "/cluster",
  operation: "status",
  operationId: "clusterStatus",
  summary: "Show the cluster, as the leader knows it if it can be reached",
  responses: { 200: { description: "The cluster", content: json(schema("ClusterStatus")) } },
  problems: ["unavailable"],
  answer: async (exchange) => [200, await exchange.call("status", {})],
});

const events: Route = {
  method: "GET",
  path: "/cluster/events",
  needs: "read",
  operationId: "membershipEvents",
  summary: "List recent joins, leaves, failures and other events that this node has seen",
  parameters: [
    query("from", "The first sequence to return; by default, the oldest that is kept", integer),
    query("limit", "The most events to return", eventsLimit),
  ],
  responses: {
    200: { description: "A page of events", content: json(schema("MembershipEvents")) },
  },
  serve(exchange) {
    const given = new Query(exchange.query, (name) => name === "from" || name === "limit");
    const from = given.integer("from", integer);
    const limit = given.integer("limit", eventsLimit) ?? eventsLimit.default;
    exchange.sendJson(200, JSON.stringify(exchange.host.cluster.events({ from, limit })));
  },
};

const explanation = jsonRoute({
  method: "GET",
  path: "/cluster/explain",
  operation: "explain",
  operationId: "explainCluster",
  summary: "Ask all members, and explain in sentences what is wrong and what to do",
  responses: { 200: { description: "The explanation", content: json(schema("Explanation")) } },
  problems: ["unavailable"],
  answer: async (exchange) => [200, await exchange.call("explain", {})],
});

const addMember = jsonRoute({
  method: "POST",
  path: "/cluster/members",
  operation: "addMember",
  operationId: "addMember",
  summary: "Add the node that answers at an address",
  parameters: [ticketParameter],
  body: {
    required: ["rpcAddr"],
    properties: { rpcAddr: { type: "string", examples: ["10.0.0.4:8400"] } },
  },
  responses: { 201: { description: "Added", content: json(schema("Member")) } },
  problems: changeProblems,
  async answer(exchange, { rpcAddr, ticket }) {
    const port = Number(addressPattern.exec(rpcAddr)?.[1]);
    if (!(port >= 1 && port <= 65_535)) {
      throw invalid("The field rpcAddr must be an address such as 10.0.0.4:8400.", "rpcAddr");
    }
    const added = await exchange.call("addMember", { rpcAddr, ticket });
    return [201, await statusOf(exchange.host.cluster, added)];
  },
});

const changeMember = jsonRoute({
  method: "PATCH",
  path: "/cluster/members/{id}",
  operation: "promoteMember",
  operationId: "changeMember",
  summary: "Make a member a voter or a learner",
  description:
    "A learner can become a voter once it has caught up. A member that becomes a learner stays " +
    "one until you change it back. A request that changes nothing succeeds.",
  parameters: [ticketParameter],
  body: { required: ["voter"], properties: { voter: { type: "boolean" } } },
  responses: { 200: { description: "The member as it is now", content: json(schema("Member")) } },
  problems: changeProblems,
  async answer(exchange, { voter, ticket }, id = "") {
    const refusal = await exchange
      .call(voter ? "promoteMember" : "demoteMember", { id, ticket })
      .catch((error: unknown) => ProglogError.from(error));
    // The leader may have refused because the member already has the requested role.
    const isFinal = refusal?.code === "unsafe-change" && !refusal.retryable;
    if (refusal !== undefined && !isFinal) throw refusal;
    const { members } = await exchange.host.cluster.status();
    const member = members.find((known) => known.id === id);
    if (member?.voter !== voter) throw refusal ?? unseen();
    return [200, member];
  },
});

const removeMember = jsonRoute({
  method: "DELETE",
  path: "/cluster/members/{id}",
  operation: "removeMember",
  operationId: "removeMember",
  summary: "Remove a member",
  parameters: [ticketParameter],
  responses: { 204: { description: "Removed" } },
  problems: changeProblems,
  async answer(exchange, { ticket }, id = "") {
    await exchange.call("removeMember", { id, ticket });
    return [204];
  },
});

const transferLeader = jsonRoute({
  method: "POST",
  path: "/cluster/leader",
  operation: "transferLeader",
  operationId: "transferLeader",
  summary: "Transfer leadership to a member, or to the most suitable one",
  parameters: [ticketParameter],
  body: { properties: { id: { type: "string", description: "The member's id" } } },
  responses: {
    202: {
      description: "Transferred; the new leader may not be known here yet",
      content: json({
        type: "object",
        required: ["term", "leader"],
        properties: { term: integer, leader: { oneOf: [schema("Leader"), { type: "null" }] } },
      }),
    },
  },
  problems: changeProblems,
  async answer(exchange, { id, ticket }) {
    if (id !== undefined && (id === "" || id.length > 100)) {
      throw invalid("The field id must be a member's id.", "id");
    }
    await exchange.call("transferLeader", { id, ticket });
    const { term, leader } = exchange.host.cluster.localStatus();
    return [202, { term, leader }];
  },
});

export const clusterRoutes: readonly Route[] = [
  status,
  events,
  explanation,
  addMember,
  changeMember,
  removeMember,
  transferLeader,
];

/**
 * The error for a change that was made but can't be seen here. The leader that made it has gone, or
 * somebody has already changed the member again.
 */
function unseen(): ProglogError {
  const detail =
    "The change was made, but this node can't see the result. Check it with proglog members.";
  return new ProglogError("outcome-unknown", detail);
}

/** The member as the leader sees it. A new member that isn't listed yet is shown as a learner. */
async function statusOf(cluster: ClusterService, added: AddedMember): Promise<MemberStatus> {
  const { members } = await cluster.status();
  const since = { roleSince: null, aliveSince: null };
  const unknown = { alive: true, matchIndex: null, lag: null, lastContactMs: null, ...since };
  const listed = members.find(({ id }) => id === added.id);
  return listed ?? { ...added, ...unknown, role: "learner", voter: false };
}
