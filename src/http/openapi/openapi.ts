/**
 * Puts the OpenAPI 3.1 document together from the descriptions that the routes carry.
 *
 * It also adds what all routes have in common: the headers of every answer, the path parameters,
 * HEAD for each GET, and the errors that any route can return.
 */
import { errorTable } from "../../common/errors.ts";
import type { ErrorCode } from "../../common/errors.ts";
import type { Answer, Route } from "../routes/route-table.ts";
import { integer, schema, text } from "./description.ts";
import { schemas } from "./schemas.ts";

const positionHeaders = {
  "X-Proglog-Node": { description: "The name of the node that answers", schema: text },
  "X-Proglog-Cluster-Id": {
    description: "The id of the node's cluster, if it has one",
    schema: text,
  },
  "X-Proglog-Term": { description: "The node's Raft term", schema: integer },
  "X-Proglog-Position": { description: "A position for the `since` of an append", schema: integer },
  "X-Proglog-Commit-Offset": {
    description: "The offset after the last record that is committed on this node",
    schema: integer,
  },
} as const;

/** Headers of error answers, by status. */
const problemHeaders: Readonly<Record<number, object>> = {
  307: { Location: { description: "The same path and query on the leader", schema: text } },
  401: {
    "WWW-Authenticate": { description: "Bearer, or Basic for an append with body", schema: text },
  },
  429: { "Retry-After": { description: "When to try again, in seconds", schema: integer } },
  503: { "Retry-After": { description: "When to try again, in seconds", schema: integer } },
  504: { Location: { description: "The first record, if the append is committed", schema: text } },
};

/**
 * Errors that any request may get. For example, a request may lack the Host header, or there may be
 * too many other requests.
 */
const alwaysPossible = ["invalid-request", "overloaded", "internal"] as const;
/** Errors of routes that need a permission, on nodes with an access file or TLS. */
const refusals = ["unauthenticated", "permission-denied"] as const;

type Responses = Record<string, Answer>;

export interface Operation {
  readonly operationId: string;
  readonly responses: Responses;
  readonly parameters?: readonly object[];
}

/** The OpenAPI document that describes these routes. */
export function openApiOf(routes: readonly Route[]) {
  const paths: Record<string, Record<string, Operation>> = {};
  for (const route of routes) {
    const operation = operationOf(route);
    const operations = (paths[route.path] ??= {});
    operations[route.method.toLowerCase()] = operation;
    if (route.method === "GET") operations["head"] = headOf(operation, route.headOperationId);
  }
  return {
    openapi: "3.1.0",
    info: {
      title: "proglog",
      version: "1",
      description:
        "The REST gateway of a replicated commit log. Any request gets 421 if an open server " +
        "doesn't allow its Host, and 501 if it has a Transfer-Encoding other than chunked.",
      license: { name: "MIT", identifier: "MIT" },
    },
    servers: [{ url: "/" }],
    paths,
    // Nodes without an access file need no token.
    security: [{}, { token: [] }],
    components: {
      schemas,
      securitySchemes: {
        token: { type: "http", scheme: "bearer", description: "A token of the access file" },
        basic: {
          type: "http",
          scheme: "basic",
          description: "Only for appends with the parameter body. The password is the token",
        },
      },
    },
  } as const;
}

function operationOf(route: Route): Operation {
  const {
    method,
    path,
    needs,
    log,
    isProbe,
    readsRecords,
    startsTraces,
    serve,
    headOperationId,
    problems = [],
    ...described
  } = route;
  const names = path.match(/(?<=\{)\w+(?=\})/g) ?? [];
  const ofPath = names.map((name) => ({ name, in: "path", required: true, schema: text }));
  const parameters = [...ofPath, ...(route.parameters ?? [])];
  const responses: Responses = {};
  for (const [status, response] of Object.entries(route.responses)) {
    responses[status] = { ...response, headers: { ...positionHeaders, ...response.headers } };
  }
  // A node that requires TLS refuses unencrypted requests on all routes except probes.
  const refused = needs === "nothing" ? refusals.slice(0, isProbe === true ? 0 : 1) : refusals;
  const codes = [...alwaysPossible, ...refused, ...problems];
  return {
    ...described,
    ...(parameters.length > 0 && { parameters }),
    responses: { ...responses, ...problemsOf(codes) },
  };
}

/** The error answers for these codes. Codes with the same status share one answer. */
function problemsOf(codes: readonly ErrorCode[]): Responses {
  const answers: Responses = {};
  for (const status of new Set(codes.map((code) => errorTable[code].http))) {
    const names = codes.filter((code) => errorTable[code].http === status);
    answers[status] = {
      description: names.map((name) => `${name}: ${errorTable[name].title}`).join("; "),
      headers: { ...positionHeaders, ...problemHeaders[status] },
      content: { "application/problem+json": { schema: schema("Problem") } },
    };
  }
  return answers;
}

/** HEAD answers as GET does, without a body. */
function headOf(get: Operation, operationId = `${get.operationId}Head`): Operation {
  const responses: Responses = {};
  for (const [status, { content, ...response }] of Object.entries(get.responses)) {
    responses[status] = response;
  }
  return { ...get, operationId, responses };
}
