/** The permission that each route needs if the nodes have an access file. */
import { expect, test } from "vitest";

import { openApi } from "../../../../src/http/routes/routes.ts";
import { Access, rights } from "../../../../src/security/access.ts";
import type { Right } from "../../../../src/security/access.ts";
import { accessContent, bearer } from "../../../support/security/tokens.ts";
import { call, expectProblem, startGateway } from "../harness.ts";
import type { Gateway } from "../harness.ts";

const access = new Access(accessContent);

/** The right that each operation needs. Everyone may use the others. */
const needs: Readonly<Record<string, Right>> = {
  "post /Data": "write",
  "post /data": "write",
  "post /appends": "write",
  "post /dashboard/append": "write",
  "get /dashboard/rights": "read",
  "get /Data/outcome": "write",
  "get /data/outcome": "write",
  "post /Data/outcome": "write",
  "post /data/outcome": "write",
  "get /Data": "read",
  "get /data": "read",
  "get /cluster": "read",
  "get /cluster/events": "read",
  "get /cluster/explain": "read",
  "get /metrics": "read",
  "post /cluster/members": "admin",
  "patch /cluster/members/{id}": "admin",
  "delete /cluster/members/{id}": "admin",
  "post /cluster/leader": "admin",
  "get /logs": "read",
  "get /logs/{name}/cursors": "read",
  "get /logs/{name}/cursors/{cursor}": "read",
  "put /logs/{name}/cursors/{cursor}": "write",
  "delete /logs/{name}/cursors/{cursor}": "write",
  "post /logs/{name}/cursors/{cursor}/claim": "write",
  "delete /logs/{name}/cursors/{cursor}/claim": "write",
  "post /logs/{name}/cursors/{cursor}/share": "write",
  "get /logs/{name}/keys": "read",
  "get /logs/{name}/history": "read",
  "get /cursors": "read",
  "get /topics": "read",
  "get /topics/{name}": "read",
  "get /groups": "read",
  "get /groups/{group}": "read",
  "post /groups/{group}/reset": "write",
  "get /ticket": "read",
  "get /queues": "read",
  "get /logs/{name}/queues": "read",
  "get /logs/{name}/queues/{queue}": "read",
  "put /logs/{name}/queues/{queue}": "write",
  "delete /logs/{name}/queues/{queue}": "write",
  "post /logs/{name}/queues/{queue}/take": "write",
  "post /logs/{name}/queues/{queue}/settle": "write",
  "post /logs/{name}/queues/{queue}/rewind": "write",
  "get /logs/{name}/queues/{queue}/unfinished": "read",
  "get /logs/{name}/queues/{queue}/blocked": "read",
  "delete /logs/{name}/queues/{queue}/blocked": "write",
  "get /logs/{name}/queues/{queue}/dead": "read",
  "delete /logs/{name}/queues/{queue}/dead": "write",
  "post /logs/{name}/queues/{queue}/dead/retry": "write",
  "get /logs/{name}/queues/{queue}/delayed": "read",
  "delete /logs/{name}/queues/{queue}/delayed": "write",
  "post /logs/{name}/queues/{queue}/delayed/run": "write",
  "get /logs/{name}/queues/{queue}/waiting": "read",
  "delete /logs/{name}/queues/{queue}/waiting": "write",
  "get /logs/{name}/queues/{queue}/active": "read",
  "delete /logs/{name}/queues/{queue}/active": "write",
  "get /logs/{name}/queues/{queue}/jobs/{offset}": "read",
  "get /logs/{name}/queues/{queue}/jobs": "read",
  "get /logs/{name}/queues/{queue}/finished": "read",
  "get /logs/{name}/queues/{queue}/jobs/{offset}/history": "read",
  "get /logs/{name}/job-result": "read",
  "get /logs/{name}/job-options": "write",
  "delete /logs/{name}/queues/{queue}/jobs": "write",
  "get /logs/{name}/schedules": "read",
  "put /logs/{name}/schedules/{schedule}": "write",
  "delete /logs/{name}/schedules/{schedule}": "write",
  "post /logs/{name}/schedules/{schedule}/run": "write",
  "post /logs/{name}/compaction": "admin",
  "post /logs/{name}/trim": "admin",
  "post /logs/{name}/series": "write",
  "post /logs/{name}/accept-damage": "admin",
  "post /logs/{name}/erasures": "admin",
  "get /logs/{name}/erasures": "admin",
  "get /logs/{name}": "read",
  "get /logs/{name}/rights": "read",
  "put /logs/{name}": "admin",
  "delete /logs/{name}": "admin",
  "get /logs/{name}/data": "read",
  "post /logs/{name}/data": "write",
  "get /logs/{name}/data/outcome": "write",
  "post /logs/{name}/data/outcome": "write",
};

const operations = Object.entries(openApi.paths as Record<string, object>).flatMap(([path, item]) =>
  Object.keys(item).map((method) => [method, path] as const),
);

/**
 * Sends a request with these headers. If it would change something, its body or id is invalid, so
 * that nothing changes.
 */
async function statusOf(
  gateway: Gateway,
  [method, path]: readonly [string, string],
  shown: Readonly<Record<string, string>>,
): Promise<Response> {
  const target = path.replace("{id}", "nobody").replace("{file}", "main.js");
  const headers = { "content-type": "application/json", ...shown };
  const body = method === "post" ? { body: "{" } : {};
  return call(gateway, target, { method: method.toUpperCase(), ...body, headers });
}

test.each(operations)("%s %s checks the caller's right", async (method, path) => {
  const gateway = await startGateway({}, undefined, access);
  const needed = needs[`${method.replace("head", "get")} ${path}`];
  const stranger = await statusOf(gateway, [method, path], {});
  if (needed === undefined) {
    expect([401, 403]).not.toContain(stranger.status);
    return;
  }
  expect(stranger.status).toBe(401);
  expect(stranger.headers.get("www-authenticate")).toBe("Bearer");
  for (const right of rights) {
    const { status } = await statusOf(gateway, [method, path], bearer(right));
    if (rights.indexOf(right) < rights.indexOf(needed)) expect(status).toBe(403);
    else expect([401, 403]).not.toContain(status);
  }
});

test("the error of a refused append says what to do, and nothing is appended", async () => {
  const gateway = await startGateway({}, undefined, access);
  const append = { method: "POST", body: "hello", headers: { "content-type": "text/plain" } };
  const unknown = await expectProblem(await call(gateway, "/Data", append), 401, "unauthenticated");
  expect(unknown).toMatchObject({ outcome: "not_applied", retryable: false });
  expect(unknown["detail"]).toContain("Authorization: Bearer <token>");
  const headers = { ...append.headers, ...bearer("read") };
  const reader = await call(gateway, "/Data", { ...append, headers });
  const denied = await expectProblem(reader, 403, "permission-denied");
  expect(denied).toMatchObject({ outcome: "not_applied", retryable: false });
  expect(denied["detail"]).toContain("append");
  expect(gateway.node.records).toHaveLength(0);
});
