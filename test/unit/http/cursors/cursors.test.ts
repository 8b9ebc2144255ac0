/** The routes of cursors: what each request asks for, and which requests are refused. */
import { expect, test } from "vitest";

import type { CursorRequest } from "../../../../src/service/api.ts";
import { call, expectProblem, jsonOf, startGateway } from "../harness.ts";
import type { Gateway } from "../harness.ts";

const till = { log: "orders", name: "till" } as const;

async function send(
  gateway: Gateway,
  method: string,
  target: string,
  body?: object,
): Promise<Response> {
  const headers = { "content-type": "application/json" };
  const init = body === undefined ? { method } : { method, headers, body: JSON.stringify(body) };
  return call(gateway, `/logs/orders/cursors/till${target}`, init);
}

test.each<[string, string, object | undefined, CursorRequest]>([
  ["PUT", "", { offset: 7 }, { ...till, type: "put", offset: 7 }],
  [
    "PUT",
    "",
    { id: 3, offset: 0, epoch: 2, reset: true },
    { ...till, type: "put", id: 3, offset: 0, epoch: 2, reset: true },
  ],
  [
    "PUT",
    "",
    { logId: 4, offset: 7, from: 5 },
    { ...till, type: "put", logId: 4, offset: 7, from: 5 },
  ],
  ["DELETE", "?logId=4", undefined, { ...till, type: "delete", logId: 4 }],
  [
    "POST",
    "/claim",
    { holder: "me", logId: 4 },
    { ...till, type: "claim", holder: "me", logId: 4 },
  ],
  ["DELETE", "/claim?epoch=2&logId=4", undefined, { ...till, type: "release", epoch: 2, logId: 4 }],
  ["DELETE", "", undefined, { ...till, type: "delete" }],
  ["DELETE", "?id=3", undefined, { ...till, type: "delete", id: 3 }],
  ["POST", "/claim", { holder: "me" }, { ...till, type: "claim", holder: "me" }],
  [
    "POST",
    "/claim",
    { id: 3, holder: "me", epoch: 2, waitMs: 500, leaseMs: 2000 },
    { ...till, type: "claim", id: 3, holder: "me", epoch: 2, waitMs: 500, leaseMs: 2000 },
  ],
  ["DELETE", "/claim?epoch=2", undefined, { ...till, type: "release", epoch: 2 }],
  ["DELETE", "/claim?epoch=2&id=3", undefined, { ...till, type: "release", id: 3, epoch: 2 }],
])("%s %s with %j asks for exactly this change", async (method, target, body, request) => {
  const gateway = await startGateway();
  const answer = await send(gateway, method, target, body);
  expect(gateway.node.cursorRequests).toEqual([request]);
  expect(answer.status).toBe(method === "DELETE" ? 204 : 200);
  if (method !== "DELETE") expect(await jsonOf(answer)).toMatchObject(till);
});

test.each([
  ["PUT", "", { id: 3 }, "offset"],
  ["PUT", "", { offset: -1 }, "offset"],
  ["PUT", "", { offset: 1, from: -1 }, "from"],
  ["PUT", "", { offset: 1, logId: "4" }, "logId"],
  ["PUT", "", { offset: 1, id: 0 }, "id"],
  ["PUT", "", { offset: 1, epoch: 0 }, "epoch"],
  ["PUT", "", { offset: 1, reset: "yes" }, "reset"],
  ["PUT", "", { offset: 1, holder: "me" }, "holder"],
  ["PUT", "?id=3", { offset: 1 }, "id"],
  ["DELETE", "?id=0", undefined, "id"],
  ["DELETE", "?epoch=1", undefined, "epoch"],
  ["POST", "/claim", { id: 3 }, "holder"],
  ["POST", "/claim", { holder: "me", id: "3" }, "id"],
  ["POST", "/claim", { holder: "me", epoch: 0 }, "epoch"],
  ["POST", "/claim", { holder: "me", waitMs: 300_001 }, "waitMs"],
  ["POST", "/claim", { holder: "me", leaseMs: 999 }, "leaseMs"],
  ["POST", "/claim", { holder: "me", offset: 1 }, "offset"],
  ["POST", "/claim?id=3", { holder: "me" }, "id"],
  ["DELETE", "/claim", undefined, "epoch"],
  ["DELETE", "/claim?id=3", undefined, "epoch"],
  ["DELETE", "/claim?epoch=0", undefined, "epoch"],
  ["DELETE", "/claim?epoch=1&id=0", undefined, "id"],
  ["DELETE", "/claim?epoch=1&holder=me", undefined, "holder"],
])("%s %s with %j is refused because of the field %s", async (method, target, body, field) => {
  const gateway = await startGateway();
  const refused = await send(gateway, method, target, body);
  expect(await expectProblem(refused, 400, "invalid-request")).toMatchObject({ field });
  expect(gateway.node.cursorRequests).toEqual([]);
});
