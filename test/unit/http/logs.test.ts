/** The routes of named logs, with a real node in this process. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";

import type { LogDescription } from "../../../src/common/api/log-description.ts";
import { systemBudget, systemClock } from "../../../src/common/system.ts";
import { ClusterServiceClient } from "../../../src/gen/cluster/v1/cluster.ts";
import { LogClient } from "../../../src/gen/log/v1/log.ts";
import type { GetLogResponse, ListLogsResponse } from "../../../src/gen/log/v1/log.ts";
import { HttpServer } from "../../../src/http/server.ts";
import { startNode } from "../../../src/index.ts";
import type { RunningNode } from "../../../src/index.ts";
import { fromServiceError } from "../../../src/wire/call-errors.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { accessContent, bearer } from "../../support/security/tokens.ts";
import { ask, Collected, failureOf, produceRequest } from "../rpc/loopback.ts";
import { servicesOf } from "../service/calls.ts";
import { call, expectProblem, jsonOf, nodeLimits, startGateway } from "./harness.ts";
import { MemoryNode } from "./memory-services.ts";

const limited = "token-for-some-logs";
const logs = ["orders", "audit-*"];
const auditors = { name: "auditors", right: "admin", token: "a".repeat(16), logs: ["audit-*"] };
const file = {
  tokens: [
    ...accessContent.tokens,
    { name: "some", right: "write", token: limited, logs },
    auditors,
  ],
};
/** More than the number of appends that may wait for their answers at once. */
const refusedCount = 5120;
const admin = bearer("admin");
const some = { authorization: `Bearer ${limited}` };

let directory: string;
let node: RunningNode;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-http-logs-"));
  const accessFile = join(directory, "access.json");
  await writeFile(accessFile, JSON.stringify(file));
  const at = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  node = await startNode({ dataDir: join(directory, "data"), accessFile, ...at });
  for (const name of ["orders", "audit-1", "private"]) {
    // The node first has to elect itself.
    await vi.waitFor(
      async () => {
        expect((await send("PUT", `/logs/${name}`, admin)).status).toBe(201);
      },
      { timeout: 20_000 },
    );
  }
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function send(
  method: string,
  target: string,
  shown: Readonly<Record<string, string>>,
  body?: string | object,
): Promise<Response> {
  const type = typeof body === "object" ? "application/json" : "text/plain";
  const headers = { ...shown, ...(body === undefined ? {} : { "content-type": type }) };
  const text = typeof body === "object" ? JSON.stringify(body) : body;
  const init = { method, headers, ...(text === undefined ? {} : { body: text }) };
  return call({ url: `http://${node.httpAddr}` }, target, init);
}

describe("a token that lists logs", () => {
  test("may use these logs over HTTP, and no others", async () => {
    for (const name of ["orders", "audit-1"]) {
      expect((await send("POST", `/logs/${name}/data`, some, "a")).status).toBe(201);
      expect((await send("GET", `/logs/${name}/data?offset=0`, some)).status).toBe(200);
      expect((await send("GET", `/logs/${name}`, some)).status).toBe(200);
    }
    const targets = [
      "/logs/private/data",
      "/logs/default/data",
      "/Data",
      "/data",
      "/logs/none/data",
    ];
    for (const target of targets) {
      await expectProblem(await send("POST", target, some, "a"), 403, "permission-denied");
      await expectProblem(await send("GET", target, some), 403, "permission-denied");
      const outcome = `${target}/outcome?producerId=a&sequence=1`;
      await expectProblem(await send("POST", outcome, some), 403, "permission-denied");
    }
    await expectProblem(
      await send("POST", "/dashboard/append", some, "a"),
      403,
      "permission-denied",
    );
    await expectProblem(await send("GET", "/logs/private", some), 403, "permission-denied");
    expect((await send("GET", "/cluster", some)).status).toBe(200);
  });

  test("can't block later appends with refused ones that would move another log's cursor", async () => {
    const cursor = { log: "private", name: "till", from: 0, to: 0 };
    const body = { message: "a", cursor };
    for (let batch = 0; batch < refusedCount / 256; batch += 1) {
      const answers = Array.from({ length: 256 }, async () =>
        send("POST", "/logs/orders/data", some, body),
      );
      for (const { status } of await Promise.all(answers)) expect(status).toBe(403);
    }
    expect((await send("POST", "/logs/orders/data", some, "a")).status).toBe(201);
  });

  test("sees only these logs in the list, whatever the size of its pages", async () => {
    const namesIn = async (target: string): Promise<unknown> => {
      const page = await jsonOf(await send("GET", target, some));
      return [(page["logs"] as { name: string }[]).map(({ name }) => name), page["next"]];
    };
    expect(await namesIn("/logs")).toEqual([["audit-1", "orders"], null]);
    expect(await namesIn("/logs?limit=1")).toEqual([["audit-1"], "audit-1"]);
    expect(await namesIn("/logs?limit=1&after=audit-1")).toEqual([["orders"], null]);
  });

  test("may use these logs over gRPC, and each message of a stream is checked", async () => {
    const client = new LogClient(node.rpcAddr, credentialsWith({ token: limited }));
    onTestFinished(() => client.close());
    const { log: orders } = await ask<GetLogResponse>((answer) =>
      client.getLog({ name: "orders" }, answer),
    );
    const log = orders?.id ?? 0;
    const stream = client.produceStream();
    const receipts = new Collected(stream);
    stream.write({ ...produceRequest("mine"), log });
    await receipts.count(1);
    stream.write({ ...produceRequest("not mine"), log: 0 });
    expect(await receipts.end()).toMatchObject({
      code: status.PERMISSION_DENIED,
      details: expect.stringContaining('"default"') as string,
    });
    const codeOf = async (asked: Promise<unknown>): Promise<unknown> =>
      asked.then(
        () => "allowed",
        (error: unknown) => fromServiceError(error)?.code,
      );
    const request = { offset: 0n, consistency: 0 } as const;
    const read = async (id: number): Promise<unknown> =>
      codeOf(ask((answer) => client.consume({ ...request, log: id }, answer)));
    expect(await read(log)).toBe("allowed");
    expect(await read(0)).toBe("permission-denied");
    expect(await read(3)).toBe("permission-denied");
    expect(await read(99)).toBe("unknown-log");
    const find = ask((answer) => client.getLog({ name: "private" }, answer));
    expect(await codeOf(find)).toBe("permission-denied");
    const page = await ask<ListLogsResponse>((answer) =>
      client.listLogs({ prefix: "", after: "", limit: 0 }, answer),
    );
    expect(page.logs.map(({ name }) => name)).toEqual(["audit-1", "orders"]);
  });
});

describe("an append with create", () => {
  test("creates a missing log, whether the body is JSON or bytes", async () => {
    await expectProblem(await send("POST", "/logs/new/data", admin, "a"), 404, "unknown-log");
    const body = { message: "a", create: false };
    await expectProblem(await send("POST", "/logs/new/data", admin, body), 404, "unknown-log");
    const first = await send("POST", "/logs/new/data", admin, { ...body, create: true });
    expect([first.status, first.headers.get("location")]).toEqual([201, "/logs/new/data?offset=0"]);
    const id = first.headers.get("x-proglog-log");
    const next = await send("POST", "/logs/new/data?create=true", admin, "b");
    expect(next.headers.get("x-proglog-log")).toBe(id);
    expect(await jsonOf(next)).toMatchObject({ offset: 1 });
    expect((await send("POST", "/logs/newer/data?create=true", admin, "b")).status).toBe(201);
    expect((await send("POST", "/Data?create=true", admin, "b")).status).toBe(201);
  });

  test("needs the right admin to create a log, but not to use one", async () => {
    const shown = bearer("write");
    const refused = await send("POST", "/logs/newest/data?create=true", shown, "a");
    await expectProblem(refused, 403, "permission-denied");
    await expectProblem(await send("GET", "/logs/newest", shown), 404, "unknown-log");
    expect((await send("POST", "/logs/orders/data?create=true", shown, "a")).status).toBe(201);
  });

  test("doesn't replace a log that the request names by its id", async () => {
    const target = "/logs/gone/data?id=99&create=true";
    await expectProblem(await send("POST", target, admin, "a"), 404, "unknown-log");
    const wrong = await send("POST", "/logs/gone/data", admin, { message: "a", create: "yes" });
    expect(await expectProblem(wrong, 400, "invalid-request")).toMatchObject({ field: "create" });
  });

  test("says that nothing was appended if the log may not have been created in time", async () => {
    const gateway = await startGateway();
    const request = { method: "POST", body: "a", headers: { "content-type": "text/plain" } };
    const answer = await call(gateway, "/logs/new/data?create=true", request);
    const problem = await expectProblem(answer, 503, "unavailable");
    expect(problem).toMatchObject({ outcome: "not_applied", retryable: true });
  });
});

test("no request about a missing log is answered by the default log", async () => {
  const outcome = "data/outcome?producerId=p&sequence=1";
  for (const [method, target, body] of [
    ["POST", outcome],
    ["GET", outcome],
    ["GET", "data"],
    ["GET", "data?offset=0"],
    ["POST", "data?producerId=p&sequence=1", "a"],
  ] as const) {
    const answer = await send(method, `/logs/missing/${target}`, admin, body);
    await expectProblem(answer, 404, "unknown-log");
  }
});

test("a node that is behind asks the leader before it says that an id is wrong", async () => {
  const memory = new MemoryNode();
  const found: number[] = [];
  // The node learns of the new log when it reads the end of the default one.
  const find = async (name: string): Promise<LogDescription> => {
    const id = memory.pagesAsked === 0 ? 1 : 2;
    found.push(id);
    const bounds = { startOffset: 0, endOffset: 0, bytes: 0 };
    return Promise.resolve({ name, id, ...bounds, retentionBytes: 0, retentionMs: 0 });
  };
  const gateway = new HttpServer({
    budget: systemBudget,
    ...servicesOf(memory.world, { logs: { find, records: () => memory } }),
    clock: systemClock,
    logger: { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() },
    options: nodeLimits,
  });
  onTestFinished(async () => gateway.close());
  const { port } = await gateway.listen("127.0.0.1", 0);
  const url = `http://127.0.0.1:${String(port)}`;
  const read = async (id: number): Promise<Response> =>
    call({ url }, `/logs/orders/data?id=${String(id)}&from=latest`);
  expect((await read(2)).status).toBe(200);
  expect(found).toEqual([1, 2]);
  await expectProblem(await read(1), 404, "unknown-log");
  await expectProblem(await read(3), 404, "unknown-log");
});

test.each([
  ["log", "/logs/again", {}],
  ["cursor", "/logs/orders/cursors/again", { offset: 0 }],
])("a %s is deleted only if it still has the id in the request", async (kind, target, content) => {
  const create = async (): Promise<string> =>
    String((await jsonOf(await send("PUT", target, admin, content)))["id"]);
  const former = await create();
  expect((await send("DELETE", `${target}?id=${former}`, admin)).status).toBe(204);
  const id = await create();
  const late = await send("DELETE", `${target}?id=${former}`, admin);
  await expectProblem(late, 404, `unknown-${kind}`);
  const wrong = await send("DELETE", `${target}?id=4294967296`, admin);
  expect(await expectProblem(wrong, 400, "invalid-request")).toMatchObject({ field: "id" });
  expect(await jsonOf(await send("GET", target, admin))).toMatchObject({ id: Number(id) });
  expect((await send("DELETE", `${target}?id=${id}`, admin)).status).toBe(204);
});

test("a worker that has gone doesn't get the cursor that it was waiting for", async () => {
  const claim = "/logs/orders/cursors/line/claim";
  await send("PUT", "/logs/orders/cursors/line", admin, { offset: 0 });
  const first = await jsonOf(await send("POST", claim, admin, { holder: "first" }));
  const gone = new AbortController();
  const headers = { ...admin, "content-type": "application/json" };
  const body = JSON.stringify({ holder: "gone", waitMs: 20_000 });
  const terms = { method: "POST", headers, body, signal: gone.signal };
  const waiting = fetch(`http://${node.httpAddr}${claim}`, terms);
  waiting.catch(() => undefined);
  await new Promise((resolve) => setTimeout(resolve, 300));
  gone.abort();
  // Gives the node time to notice that the worker has gone, even on a busy machine.
  await new Promise((resolve) => setTimeout(resolve, 2000));
  await send("DELETE", `${claim}?epoch=${String(first["epoch"])}`, admin);
  const next = await send("POST", claim, admin, { holder: "next" });
  expect([next.status, await next.text()]).toEqual([200, expect.stringContaining("epoch")]);
});

test("an administrator of some logs may create and delete these, but not change members", async () => {
  const shown = { authorization: `Bearer ${auditors.token}` };
  expect((await send("PUT", "/logs/audit-2", shown)).status).toBe(201);
  expect((await send("DELETE", "/logs/audit-2", shown)).status).toBe(204);
  for (const [method, target] of [
    ["PUT", "/logs/new"],
    ["DELETE", "/logs/orders"],
    ["POST", "/cluster/leader"],
    ["DELETE", "/cluster/members/a"],
  ] as const) {
    await expectProblem(await send(method, target, shown), 403, "permission-denied");
  }
  const client = new ClusterServiceClient(node.rpcAddr, credentialsWith({ token: auditors.token }));
  onTestFinished(() => client.close());
  const removal = ask((answer) => client.removeMember({ id: "a" }, answer));
  expect(fromServiceError(await failureOf(removal)).code).toBe("permission-denied");
});
