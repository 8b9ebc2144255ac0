/** The routes under /cluster, health, the OpenAPI document, and unknown paths and methods. */
import { randomUUID } from "node:crypto";
import { request } from "node:http";
import { describe, expect, test } from "vitest";

import { errorTable } from "../../../src/common/errors.ts";
import type { Route } from "../../../src/http/routes/route-table.ts";
import { openApi, routes } from "../../../src/http/routes/routes.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { read } from "../../repo/tidy/tree.ts";
import { call, eventually, expectProblem, jsonOf, RawClient, startGateway } from "./harness.ts";
import type { Gateway } from "./harness.ts";

const other = { id: randomUUID(), name: "two", rpcAddr: "127.0.0.1:2", httpAddr: "127.0.0.1:3" };
const otherPath = `/cluster/members/${other.id}`;

async function change(
  gateway: Gateway,
  path: string,
  body?: unknown,
  method = "POST",
): Promise<Response> {
  return await call(gateway, path, {
    method,
    headers: { "content-type": "application/json" },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
}

describe("/cluster", () => {
  test("shows the cluster, even without a leader", async () => {
    const gateway = await startGateway();
    const shown = await jsonOf(await call(gateway, "/cluster"));
    expect(shown).toMatchObject({ clusterId: "c1", quorum: true, source: "leader" });
    const { id } = gateway.node.self;
    expect(shown["members"]).toMatchObject([{ id, role: "leader", voter: true }]);
    gateway.node.state = "no-quorum";
    const alone = await jsonOf(await call(gateway, "/cluster"));
    expect(alone).toMatchObject({ leader: null, quorum: false, source: "local" });
    await expectProblem(await call(gateway, "/cluster?x=1"), 400, "invalid-request");
  });

  test("explains the cluster in sentences and codes", async () => {
    const gateway = await startGateway();
    const explained = await jsonOf(await call(gateway, "/cluster/explain"));
    expect(explained).toMatchObject({ clusterId: "c1", source: "leader", findings: [] });
    const required: readonly string[] = openApi.components.schemas.Explanation.required;
    expect(Object.keys(explained).sort()).toEqual([...required].sort());
    await expectProblem(await call(gateway, "/cluster/explain?x=1"), 400, "invalid-request");
    const head = await call(gateway, "/cluster/explain", { method: "HEAD" });
    expect(head.status).toBe(200);
  });

  test("lists the events of members in pages", async () => {
    const gateway = await startGateway();
    const { self, world } = gateway.node;
    for (const members of [[self], [self, other]]) {
      const seen = members.map(({ id, name }) => ({ id, name, voter: true, alive: true }));
      world.history.observe({ term: 1, leaderId: self.id, members: seen }, 0);
    }
    const page = await jsonOf(await call(gateway, "/cluster/events?from=0&limit=10"));
    expect(page).toMatchObject({ startSequence: 0, nextSequence: 1 });
    expect(page["events"]).toMatchObject([{ sequence: 0, type: "member-joined" }]);
    const rest = await jsonOf(await call(gateway, "/cluster/events?from=1"));
    expect(rest).toMatchObject({ events: [], nextSequence: 1 });
    for (const query of ["limit=0", "limit=1001", "from=-1", "from=latest", "x=1"]) {
      const refused = await call(gateway, `/cluster/events?${query}`);
      await expectProblem(refused, 400, "invalid-request");
    }
  });

  test("adds a member, promotes it, removes it, and transfers leadership", async () => {
    const gateway = await startGateway();
    const { world } = gateway.node;
    const member = { ...other, format: formatVersionMax };
    world.nodes.set(other.rpcAddr, { clusterId: null, member });
    const added = await change(gateway, "/cluster/members", { rpcAddr: other.rpcAddr });
    expect(added.status).toBe(201);
    expect(await jsonOf(added)).toMatchObject({ id: other.id, name: "two", role: "learner" });
    const removed = await call(gateway, otherPath, { method: "DELETE" });
    expect(removed.status).toBe(204);
    expect(await removed.text()).toBe("");
    expect(world.learners).toEqual([]);
    world.voters = [...world.voters, other];
    const moved = await change(gateway, "/cluster/leader", { id: other.id });
    expect(moved.status).toBe(202);
    expect(await jsonOf(moved)).toEqual({ term: 1, leader: other });
    gateway.node.lead();
    expect((await change(gateway, "/cluster/leader")).status).toBe(202);
  });

  test("makes a member a learner and a voter, and succeeds if it is one already", async () => {
    const gateway = await startGateway();
    const { world } = gateway.node;
    world.voters = [...world.voters, other];
    for (const voter of [false, false, true, true]) {
      const changed = await change(gateway, otherPath, { voter }, "PATCH");
      expect(changed.status).toBe(200);
      expect(await jsonOf(changed)).toMatchObject({ id: other.id, voter });
    }
    for (const body of [
      undefined,
      {},
      { voter: 1 },
      { voter: "true" },
      { voter: true, name: "x" },
    ]) {
      await expectProblem(await change(gateway, otherPath, body, "PATCH"), 400, "invalid-request");
    }
    const nobody = await change(gateway, "/cluster/members/nobody", { voter: true }, "PATCH");
    await expectProblem(nobody, 404, "unknown-member");
    await change(gateway, otherPath, { voter: false }, "PATCH");
    const own = `/cluster/members/${gateway.node.self.id}`;
    const last = await change(gateway, own, { voter: false }, "PATCH");
    await expectProblem(last, 409, "unsafe-change");
  });

  test("refuses unsafe and malformed changes, and members that it can't find", async () => {
    const gateway = await startGateway();
    const remove = async (id: string): Promise<Response> =>
      await call(gateway, `/cluster/members/${id}`, { method: "DELETE" });
    await expectProblem(await remove("nobody"), 404, "unknown-member");
    await expectProblem(await remove(gateway.node.self.id), 409, "unsafe-change");
    const absent = await change(gateway, "/cluster/members", { rpcAddr: "127.0.0.1:2" });
    await expectProblem(absent, 422, "member-unreachable");
    const unknown = await change(gateway, "/cluster/leader", { id: "nobody" });
    await expectProblem(unknown, 404, "unknown-member");
    for (const body of [
      {},
      { rpcAddr: 1 },
      { rpcAddr: "a" },
      { rpcAddr: "a:0" },
      { rpcAddr: "a:65536" },
      { rpcAddr: "a/b:1" },
      { rpcAddr: "a:1", x: 1 },
      [],
    ]) {
      await expectProblem(await change(gateway, "/cluster/members", body), 400, "invalid-request");
    }
    await expectProblem(
      await change(gateway, "/cluster/leader", { id: 1 }),
      400,
      "invalid-request",
    );
    const large = await change(gateway, "/cluster/leader", { id: "x".repeat(65 * 1024) });
    await expectProblem(large, 413, "record-too-large");
  });

  test("passes a change on to the leader, and returns 503 without a leader", async () => {
    const gateway = await startGateway();
    gateway.node.follow(other);
    const response = await call(gateway, "/cluster/members/a%20b", { method: "DELETE" });
    expect(response.status).toBe(204);
    const { asked } = gateway.node.world;
    expect(asked).toEqual([[other.rpcAddr, { id: "a b" }]]);
    gateway.node.state = "no-leader";
    await expectProblem(await change(gateway, "/cluster/leader", {}), 503, "no-leader");
  });

  test("refuses changes from web pages of another origin", async () => {
    const gateway = await startGateway();
    gateway.node.world.voters = [gateway.node.self, other];
    const withOrigin = async (origin: string, method: string, path: string): Promise<number> =>
      await new Promise((resolve, reject) => {
        const sent = request(`${gateway.url}${path}`, { method, headers: { origin } }, (answer) => {
          answer.resume();
          resolve(answer.statusCode ?? 0);
        });
        sent.on("error", reject).end();
      });
    const host = `127.0.0.1:${String(gateway.port)}`;
    for (const origin of ["http://evil.example", "null", "http://127.0.0.1", `ftp://${host}`]) {
      expect(await withOrigin(origin, "POST", "/cluster/leader")).toBe(403);
      expect(await withOrigin(origin, "POST", "/cluster/members")).toBe(403);
      expect(await withOrigin(origin, "DELETE", "/cluster/members/x")).toBe(403);
      expect(await withOrigin(origin, "PATCH", "/cluster/members/x")).toBe(403);
    }
    expect(await withOrigin(`http://${host}`, "POST", "/cluster/leader")).toBe(202);
  });
});

describe("health", () => {
  test("/livez doesn't need the cluster, and /readyz says why a node isn't ready", async () => {
    const gateway = await startGateway();
    expect(await jsonOf(await call(gateway, "/readyz"))).toEqual({ ready: true });
    const verbose = await jsonOf(await call(gateway, "/readyz?verbose"));
    expect(verbose["checks"]).toContainEqual({ name: "leader", ok: true, detail: "known" });
    gateway.node.state = "no-leader";
    expect(await jsonOf(await call(gateway, "/livez"))).toEqual({ live: true });
    const unready = await expectProblem(await call(gateway, "/readyz"), 503, "unavailable");
    expect(unready).toMatchObject({ ready: false, outcome: null });
    expect(unready["detail"]).toContain("leader");
    expect(unready["checks"]).toBeUndefined();
    const checks = await jsonOf(await call(gateway, "/readyz?verbose=true"));
    expect(checks["checks"]).toHaveLength(3);
    expect((await call(gateway, "/livez", { method: "HEAD" })).status).toBe(200);
  });
});

describe("paths and methods", () => {
  test.each([
    "/nothing",
    "/Data//",
    "/logs/data/",
    "/DATA",
    "/cluster/members/",
    "/cluster/members/a/b",
    "/cluster/members/%zz",
    "/__proto__",
    "//Data",
  ])("%s returns 404", async (path) => {
    const gateway = await startGateway();
    const method = path.startsWith("/cluster") ? "DELETE" : "GET";
    const client = new RawClient(gateway.port).send(
      `${method} ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`,
    );
    const received = await client.closed();
    expect(received).toMatch(/^HTTP\/1\.1 404 /);
    expect(received).toContain('"code":"not-found"');
  });

  test.each([
    ["PUT", "/Data", "GET, HEAD, POST"],
    ["OPTIONS", "/data", "GET, HEAD, POST"],
    ["POST", "/cluster", "GET, HEAD"],
    ["GET", "/cluster/leader", "POST"],
    ["GET", "/cluster/members/x", "PATCH, DELETE"],
    ["DELETE", "/livez", "GET, HEAD"],
  ])("%s %s returns 405 with Allow: %s", async (method, path, allow) => {
    const gateway = await startGateway();
    const response = await call(gateway, path, { method });
    expect(response.headers.get("allow")).toBe(allow);
    expect(await expectProblem(response, 405, "method-not-allowed")).toMatchObject({
      outcome: null,
    });
  });

  test("a request line may contain a whole URL", async () => {
    const gateway = await startGateway();
    const client = new RawClient(gateway.port).send(
      "GET http://a.example/livez HTTP/1.1\r\nHost: a\r\n\r\n",
    );
    await eventually(() => client.received.includes('{"live":true}'), "the request is answered");
  });
});

test("docs/reference/http.md lists every route with the right that it needs", () => {
  const rows = read("docs/reference/http.md").match(/^\|.*$/gm) ?? [];
  for (const { method, path, needs } of routes) {
    if (path.startsWith("/data") || path.startsWith("/dashboard/")) continue;
    const row = rows.find((line) => line.includes(`\`${method} ${path}\``));
    expect(row, path).toContain(needs === "nothing" ? " none " : ` \`${needs}\` `);
  }
});

describe("the OpenAPI document", () => {
  test("is served at /openapi.json", async () => {
    const gateway = await startGateway();
    const served = await jsonOf(await call(gateway, "/openapi.json"));
    expect(served).toEqual(JSON.parse(JSON.stringify(openApi)));
    expect(served["openapi"]).toBe("3.1.0");
  });

  test("has unique operation ids and no broken references", () => {
    const text = JSON.stringify(openApi);
    const ids = [...text.matchAll(/"operationId":"(\w+)"/g)].map((match) => match[1]);
    expect(new Set(ids).size).toBe(ids.length);
    for (const [, name = ""] of text.matchAll(/"#\/components\/schemas\/(\w+)"/g)) {
      expect(openApi.components.schemas).toHaveProperty(name);
    }
  });

  test("has defaults that a client can send with any request", async () => {
    const gateway = await startGateway();
    const defaultsOf = ({ parameters = [] }: Pick<Route, "parameters">): string =>
      (parameters as { name: string; in: string; schema: { default?: unknown } }[])
        .filter(({ in: place, schema }) => place === "query" && schema.default !== undefined)
        .map(({ name, schema }) => `&${name}=${String(schema.default)}`)
        .join("");
    const of = (method: string) =>
      routes.find((route) => route.path === "/Data" && route.method === method);
    const init = { method: "POST", headers: { "content-type": "application/json" } };
    const query = defaultsOf(of("POST") ?? {}).replace("&", "?");
    const body = '{"message":1}';
    expect((await call(gateway, `/Data${query}`, { ...init, body })).status).toBe(201);
    const defaults = defaultsOf(of("GET") ?? {});
    for (const target of ["/Data?offset=0", "/Data?from=0"]) {
      expect((await call(gateway, target + defaults)).status).toBe(200);
    }
  });

  test("describes the errors that any request may meet, for each operation", async () => {
    const gateway = await startGateway();
    const operations = Object.entries(openApi.paths as Record<string, object>).flatMap(
      ([path, item]) =>
        (Object.entries(item) as [string, { responses: object }][]).map(
          ([method, { responses }]) => ({ path, method, statuses: Object.keys(responses) }),
        ),
    );
    const requests = (host: string): string =>
      operations
        .map(({ method, path }) => `${method.toUpperCase()} ${path} HTTP/1.1\r\n${host}\r\n`)
        .join("");
    const client = new RawClient(gateway.port).send(requests(""));
    // One connection may have this many requests that wait for answers, and no more.
    const waiting = "GET /Data?offset=0&wait=60s HTTP/1.1\r\nHost: a\r\n\r\n".repeat(1024);
    const crowded = new RawClient(gateway.port).send(waiting + requests("Host: a\r\n"));
    await eventually(() => gateway.node.waiting >= 1024, "all wait");
    gateway.node.add({ value: Buffer.from("a") });
    const statusesOf = ({ received }: RawClient): string[] =>
      [...received.matchAll(/HTTP\/1\.1 (\d+)/g)].map(([, status = ""]) => status);
    await eventually(() => statusesOf(client).length === operations.length, "all are refused");
    await eventually(() => statusesOf(crowded).length === 1024 + operations.length, "all answer");
    const refusals = [statusesOf(client), statusesOf(crowded).slice(1024)];
    expect(new Set(refusals.flat())).toEqual(new Set(["400", "429"]));
    for (const { method, path, statuses } of operations) {
      expect(statuses, `${method} ${path}`).toEqual(expect.arrayContaining(["400", "429", "500"]));
    }
  });

  test("names every error code that a route can return", () => {
    const text = JSON.stringify(openApi.paths);
    // Only clients raise invalid-value.
    const unrouted = new Set(["not-found", "method-not-allowed", "invalid-value"]);
    for (const code of Object.keys(errorTable)) {
      if (!unrouted.has(code)) expect(text, code).toMatch(new RegExp(`["; ]${code}: `));
    }
  });
});
