/** What pages of other origins may do (CORS), with and without `--allow-origin`. */
import { describe, expect, test } from "vitest";

import { openApi } from "../../../../src/http/routes/routes.ts";
import { send, startGateway } from "../harness.ts";

const app = "https://app.example";
const stranger = "https://stranger.example";
const json = { "content-type": "application/json" };

const preflight = {
  method: "OPTIONS",
  headers: {
    origin: app,
    "access-control-request-method": "POST",
    "access-control-request-headers": "authorization,content-type,idempotency-key",
  },
} as const;

const operations = Object.entries(openApi.paths as Record<string, object>).flatMap(([path, item]) =>
  Object.keys(item).map((method) => {
    const target = path
      .replace("{name}", "orders")
      .replace("{cursor}", "till")
      .replace("{file}", "main.js")
      .replace("{id}", "nobody");
    return [method.toUpperCase(), target] as const;
  }),
);
const reads = operations.filter(([method]) => method === "GET");
/** GET /Data/outcome is one of them, because it can use up a sequence. */
const changes = operations.filter(
  ([method, target]) => !/^(GET|HEAD)$/.test(method) || target.endsWith("/outcome"),
);

/** The headers that let a page read an answer, or tell a browser what it may send. */
function granted(headers: object): string[] {
  return Object.keys(headers).filter((name) => name.startsWith("access-control-"));
}

describe("a page of another origin", () => {
  test("can read nothing by default", async () => {
    const gateway = await startGateway();
    const read = await send(gateway, "/Data", { headers: { origin: app } });
    expect(granted(read.headers)).toEqual([]);
    const asked = await send(gateway, "/Data", preflight);
    expect([asked.status, granted(asked.headers)]).toEqual([405, []]);
  });

  test("can read every answer if its origin is allowed, even errors and streams", async () => {
    const gateway = await startGateway({ allowedOrigins: ["http://localhost:3000", app] });
    const headers = { origin: app };
    for (const [target, accept, status] of [
      ["/Data", "*/*", 200],
      ["/Data?offset=5", "*/*", 404],
      ["/Data?follow=false", "text/event-stream", 200],
      ["/nowhere", "*/*", 404],
    ] as const) {
      const answer = await send(gateway, target, { headers: { ...headers, accept } });
      expect(answer.status).toBe(status);
      expect(answer.headers["access-control-allow-origin"]).toBe(app);
      expect(answer.headers["access-control-allow-credentials"]).toBeUndefined();
      expect(answer.headers.vary).toMatch(/\bOrigin$/);
    }
    const other = await send(gateway, "/Data", { headers: { origin: stranger } });
    expect([granted(other.headers), other.headers.vary]).toEqual([[], "Accept, Origin"]);
  });

  test("can read every header that the OpenAPI document describes", async () => {
    const gateway = await startGateway({ allowedOrigins: ["*"] });
    const { headers } = await send(gateway, "/livez", { headers: { origin: app } });
    const exposed = headers["access-control-expose-headers"]?.split(", ") ?? [];
    const described = new Set<string>();
    for (const [, names = ""] of JSON.stringify(openApi).matchAll(
      /"headers":(\{(?:"[\w-]+":\{"desc.*?\}\},?)+)/g,
    )) {
      for (const [, name = ""] of names.matchAll(/"([A-Z][\w-]+)":\{"description"/g))
        described.add(name);
    }
    described.delete("Content-Security-Policy");
    expect(described.size).toBeGreaterThan(10);
    expect([...described].filter((name) => !exposed.includes(name))).toEqual([]);
  });

  test("may send the headers that it asks for, if its origin is allowed", async () => {
    const gateway = await startGateway({ allowedOrigins: [app] });
    const asked = await send(gateway, "/Data", preflight);
    expect(asked.status).toBe(204);
    expect(asked.headers).toMatchObject({
      "access-control-allow-origin": app,
      "access-control-allow-methods": "GET, HEAD, POST, PUT, PATCH, DELETE",
      "access-control-allow-headers": preflight.headers["access-control-request-headers"],
    });
    const headers = { ...preflight.headers, origin: stranger };
    expect((await send(gateway, "/Data", { ...preflight, headers })).status).toBe(405);
  });

  test.each([
    [[], 403],
    [[stranger], 403],
    [["*"], 403],
    [[app], 201],
    [["*", app], 201],
  ])("that appends with %j as allowed origins gets %i", async (allowedOrigins, status) => {
    const gateway = await startGateway({ allowedOrigins });
    const headers = { ...json, origin: app, "sec-fetch-site": "cross-site" };
    const body = '{"message":1}';
    const answer = await send(gateway, "/Data", { method: "POST", headers, body });
    expect(answer.status).toBe(status);
    if (status === 403) expect(answer.text).toContain("--allow-origin");
    expect(gateway.node.endOffset).toBe(status === 201 ? 1 : 0);
  });
});

test.each(changes)("%s %s refuses a page whose origin isn't allowed", async (method, target) => {
  const gateway = await startGateway({ allowedOrigins: ["*", app] });
  for (const origin of [stranger, "null"]) {
    const { status, text } = await send(gateway, target, { method, headers: { origin } });
    expect(status).toBe(403);
    if (method !== "HEAD") expect(text).toMatch(/"code":"permission-denied"/);
  }
});

test("an answer has the same headers however often a page asks for it", async () => {
  const gateway = await startGateway({ allowedOrigins: [app] });
  gateway.node.add({ value: Buffer.from("x") });
  const targets = [...reads.map(([, target]) => target), "/Data?offset=0", "/nowhere"];
  // This answer takes a quarter of a second each time.
  targets.splice(targets.indexOf("/cluster/explain"), 1);
  for (const target of targets) {
    for (const accept of ["*/*", "application/x-ndjson"]) {
      const headersAfter = async (tag: string): Promise<object> => {
        const asked = { origin: app, accept, "if-none-match": tag };
        const { headers } = await send(gateway, target, { headers: asked });
        expect(headers.vary, target).toMatch(/^(Accept(-Encoding)?, )?Origin$/);
        return { ...headers, date: undefined, "x-proglog-busy": undefined };
      };
      const first = await headersAfter("none");
      expect(await headersAfter("none"), target).toEqual(first);
      const tag = "etag" in first ? String(first.etag) : "none";
      expect(await headersAfter(tag), target).toEqual(await headersAfter(tag));
    }
  }
});

test("an append from a page, an HttpClient or a proxy is relayed to the leader, not redirected", async () => {
  const gateway = await startGateway();
  const clusterId = String(
    (await send(gateway, "/livez", { headers: {} })).headers["x-proglog-cluster-id"],
  );
  const marks = [{ origin: gateway.url }, { "x-proglog-cluster-id": clusterId }, { via: "1.1 a" }];
  for (const headers of [json, ...marks.map((mark) => ({ ...json, ...mark }))]) {
    await send(gateway, "/Data", { method: "POST", headers, body: '{"message":1}' });
  }
  expect(gateway.node.terms.map((terms) => terms?.relay)).toEqual([false, true, true, true]);
});
