/**
 * /cluster and below: who is in the cluster, and changes to it.
 *
 * A web page from another origin must never change the cluster through its visitor's browser.
 */
import type { AddedMember } from "../../common/api/cluster-change.js";
import { requireAdded } from "../../common/api/cluster-change.js";
import type { ErrorCode } from "../../common/errors.js";
import { ProglogError } from "../../common/errors.js";
import type { ClusterService, MemberStatus } from "../../service/api.js";
import { readBody } from "../request/body.js";
import { integer, json, query, schema } from "../openapi/description.js";
import type { Exchange } from "../exchange.js";
import { invalid, parseJsonObject, refuseUnknownFields } from "../request/json-body.js";
import { Query, refuseQuery } from "../request/query.js";
import type { Route } from "./route-table.js";
import { refuseOtherOrigin } from "../request/same-origin.js";

const eventsLimit = { type: "integer", minimum: 1, maximum: 1000, default: 100 } as const;
const bodyBytesMax = 64 * 1024;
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
  "no-leader",
  "no-quorum",
  "unavailable",
  "outcome-unknown",
  "disk-full",
];

const status: Route = {
  method: "GET",
  path: "/cluster",
  needs: "read",
  operationId: "clusterStatus",
  summary: "Show the cluster, as the leader knows it if it can be reached",
  responses: { 200: { description: "The cluster", content: json(schema("ClusterStatus")) } },
  problems: ["unavailable"],
  async serve(exchange) {
    refuseQuery(exchange.query);
    exchange.sendJson(200, JSON.stringify(await exchange.host.cluster.status()));
  },
};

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

const explanation: Route = {
  method: "GET",
  path: "/cluster/explain",
  needs: "read",
  operationId: "explainCluster",
  summary: "Ask all members, and explain in sentences what is wrong and what to do",
  responses: { 200: { description: "The explanation", content: json(schema("Explanation")) } },
  problems: ["unavailable"],
  async serve(exchange) {
    refuseQuery(exchange.query);
    exchange.sendJson(200, JSON.stringify(await exchange.host.cluster.explain()));
  },
};

const addMember: Route = {
  method: "POST",
  path: "/cluster/members",
  needs: "admin",
  operationId: "addMember",
  summary: "Add the node that answers at an address",
  requestBody: {
    required: true,
    content: json({
      type: "object",
      required: ["rpcAddr"],
      additionalProperties: false,
      properties: { rpcAddr: { type: "string", examples: ["10.0.0.4:8400"] } },
    }),
  },
  responses: { 201: { description: "Added", content: json(schema("Member")) } },
  problems: changeProblems,
  async serve(exchange) {
    checkChange(exchange);
    const { rpcAddr } = await readFields(exchange, "rpcAddr");
    const port = typeof rpcAddr === "string" ? addressPattern.exec(rpcAddr)?.[1] : undefined;
    if (typeof rpcAddr !== "string" || !(Number(port) >= 1 && Number(port) <= 65_535)) {
      throw invalid("The field rpcAddr must be an address such as 10.0.0.4:8400.", "rpcAddr");
    }
    const { cluster } = exchange.host;
    const added = requireAdded(await cluster.change({ type: "add", rpcAddr }));
    exchange.sendJson(201, JSON.stringify(await statusOf(cluster, added)));
  },
};

const changeMember: Route = {
  method: "PATCH",
  path: "/cluster/members/{id}",
  needs: "admin",
  operationId: "changeMember",
  summary: "Make a member a voter or a learner",
  description:
    "A learner can become a voter once it has caught up. A member that becomes a learner stays " +
    "one until you change it back. A request that changes nothing succeeds.",
  requestBody: {
    required: true,
    content: json({
      type: "object",
      required: ["voter"],
      additionalProperties: false,
      properties: { voter: { type: "boolean" } },
    }),
  },
  responses: { 200: { description: "The member as it is now", content: json(schema("Member")) } },
  problems: changeProblems,
  async serve(exchange, id) {
    checkChange(exchange);
    const { voter } = await readFields(exchange, "voter");
    if (typeof voter !== "boolean")
      throw invalid("The field voter must be true or false.", "voter");
    const { cluster } = exchange.host;
    const refusal = await cluster.change({ type: voter ? "promote" : "demote", id }).then(
      () => undefined,
      (error: unknown) => ProglogError.from(error),
    );
    // The leader may have refused because the member already has the requested role.
    const isFinal = refusal?.code === "unsafe-change" && !refusal.retryable;
    if (refusal !== undefined && !isFinal) throw refusal;
    const { members } = await cluster.status();
    const member = members.find((known) => known.id === id);
    if (member?.voter !== voter) throw refusal ?? unseen();
    exchange.sendJson(200, JSON.stringify(member));
  },
};

const removeMember: Route = {
  method: "DELETE",
  path: "/cluster/members/{id}",
  needs: "admin",
  operationId: "removeMember",
  summary: "Remove a member",
  responses: { 204: { description: "Removed" } },
  problems: changeProblems,
  async serve(exchange, id) {
    checkChange(exchange);
    await exchange.host.cluster.change({ type: "remove", id });
    exchange.send(204, { "Cache-Control": "no-store" }, "");
  },
};

const transferLeader: Route = {
  method: "POST",
  path: "/cluster/leader",
  needs: "admin",
  operationId: "transferLeader",
  summary: "Transfer leadership to a member, or to the most suitable one",
  requestBody: {
    required: false,
    content: json({
      type: "object",
      additionalProperties: false,
      properties: { id: { type: "string", description: "The member's id" } },
    }),
  },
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
  async serve(exchange) {
    checkChange(exchange);
    const { id } = await readFields(exchange, "id");
    if (id !== undefined && (typeof id !== "string" || id === "" || id.length > 100)) {
      throw invalid("The field id must be a member's id.", "id");
    }
    const { cluster } = exchange.host;
    await cluster.change({ type: "transfer", id });
    const { term, leader } = cluster.localStatus();
    exchange.sendJson(202, JSON.stringify({ term, leader }));
  },
};

export const clusterRoutes: readonly Route[] = [
  status,
  events,
  explanation,
  addMember,
  changeMember,
  removeMember,
  transferLeader,
];

function checkChange(exchange: Exchange): void {
  refuseOtherOrigin(exchange, "A page from another origin may not change the cluster.");
  refuseQuery(exchange.query);
}

/**
 * The error for a change that was made but can't be seen here. The leader that made it has gone, or
 * somebody has already changed the member again.
 */
function unseen(): ProglogError {
  const detail = "The change was made, but this node doesn't see it now. Look at the members.";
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

/** Reads a JSON object whose only known field is `known`. Without a body, the object is empty. */
async function readFields(
  exchange: Exchange,
  known: string,
): Promise<Readonly<Record<string, unknown>>> {
  const body = await readBody(exchange, bodyBytesMax);
  try {
    if (body.bytes.length === 0) return {};
    const { fields } = parseJsonObject(body.bytes);
    refuseUnknownFields(fields, new Set([known]));
    return fields;
  } finally {
    body.release();
  }
}
