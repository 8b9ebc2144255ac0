/** Named logs behind a gateway without data of its own, in front of a real node in this process. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";

import { startGateway } from "../../../src/agent/gateway.ts";
import { nodeOptions } from "../../../src/agent/options/options.ts";
import type { RunningGateway } from "../../../src/agent/running-gateway.ts";
import { startNode } from "../../../src/index.ts";
import type { RunningNode } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { CallStream } from "../../../src/wire/call-stream.ts";
import { until } from "../../support/cluster/poll.ts";
import {
  call,
  eventually,
  expectProblem,
  jsonOf,
  RawClient,
  readerOf,
  readUntil,
} from "./harness.ts";

let directory: string;
let node: RunningNode;
let gateway: RunningGateway;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-gateway-logs-"));
  node = await startNode({ dataDir: directory, httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" });
  const options = nodeOptions({ join: [node.rpcAddr], httpAddr: "127.0.0.1:0" }, "gw");
  gateway = await startGateway(options, silentLogger);
  await until("a ready gateway", async () =>
    (await send("GET", "/readyz")).ok ? true : undefined,
  );
});

afterAll(async () => {
  await gateway.close();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function send(method: string, target: string, body?: string): Promise<Response> {
  const init = body === undefined ? {} : { body, headers: { "content-type": "text/plain" } };
  return call({ url: `http://${gateway.httpAddr}` }, target, { method, ...init });
}

async function append(name: string, value: string): Promise<Record<string, unknown>> {
  const answer = await send("POST", `/logs/${name}/data`, value);
  expect(answer.status).toBe(201);
  return jsonOf(answer);
}

test("logs are created, described, listed and deleted", async () => {
  const created = await send("PUT", "/logs/short");
  expect(created.status).toBe(201);
  expect((await send("PUT", "/logs/short")).status).toBe(200);
  await append("short", "a");
  const log = await jsonOf(await send("GET", "/logs/short"));
  expect(log).toMatchObject({ ...(await jsonOf(created)), endOffset: 1, bytes: log["bytes"] });
  const listed = await jsonOf(await send("GET", "/logs?limit=1"));
  expect(listed).toMatchObject({ logs: [{ name: "default" }], next: "default" });
  const rest = await jsonOf(await send("GET", "/logs?after=default"));
  expect(rest).toEqual({ logs: [log], next: null });
  const { id } = log as { readonly id: number };
  const other = await send("DELETE", `/logs/short?id=${String(id + 1)}`);
  await expectProblem(other, 404, "unknown-log");
  expect((await send("DELETE", `/logs/short?id=${String(id)}`)).status).toBe(204);
  for (const [method, target] of [
    ["GET", "/logs/short"],
    ["DELETE", "/logs/short"],
    ["GET", "/logs/short/data"],
  ] as const) {
    await expectProblem(await send(method, target), 404, "unknown-log");
  }
});

test("each log has its own records, outcomes and end offset", async () => {
  await append("default", "in the default log");
  expect((await send("POST", "/logs/orders/data?create=true", "a")).status).toBe(201);
  expect(await append("orders", "b")).toMatchObject({ offset: 1 });
  const page = await send("GET", "/logs/orders/data");
  expect(page.headers.get("x-proglog-commit-offset")).toBe("2");
  expect(await jsonOf(page)).toMatchObject({
    messages: [{ message: "a" }, { message: "b" }],
    endOffset: 2,
  });
  expect(await jsonOf(await send("GET", "/logs/orders/data?offset=1"))).toMatchObject({
    message: "b",
  });
  const missing = await send("GET", "/logs/orders/data?offset=2");
  await expectProblem(missing, 404, "offset-out-of-range");
  const named = "producerId=till&sequence=1";
  const first = await send("POST", `/logs/orders/data?${named}`, "c");
  expect(await jsonOf(first)).toMatchObject({ offset: 2 });
  const outcome = await send("POST", `/logs/orders/data/outcome?${named}`);
  expect(await jsonOf(outcome)).toMatchObject({ outcome: "applied", offset: 2 });
  const elsewhere = await send("POST", `/Data/outcome?${named}`);
  expect(await jsonOf(elsewhere)).toMatchObject({ outcome: "never" });
});

test("a reader can wait for a record of a log, however far ahead it is", async () => {
  await send("PUT", "/logs/slow");
  const far = send("GET", "/logs/slow/data?offset=3&wait=20s");
  const next = send("GET", "/logs/slow/data?offset=0&wait=20s");
  await append("slow", "a");
  expect(await jsonOf(await next)).toMatchObject({ offset: 0, message: "a" });
  for (const value of ["b", "c", "d"]) await append("slow", value);
  expect(await jsonOf(await far)).toMatchObject({ offset: 3, message: "d" });
  const late = await send("GET", "/logs/slow/data?offset=4&wait=50ms");
  await expectProblem(late, 404, "offset-out-of-range");
});

test("cursors can be moved, claimed and read from", async () => {
  expect((await send("POST", "/logs/jobs/data?create=true", "a")).status).toBe(201);
  await append("jobs", "b");
  const change = async (method: string, target: string, body: object): Promise<Response> => {
    const headers = { "content-type": "application/json" };
    const url = `http://${gateway.httpAddr}/logs/jobs/cursors/till${target}`;
    return fetch(url, { method, headers, body: JSON.stringify(body) });
  };
  expect(await jsonOf(await change("PUT", "", { offset: 1 }))).toMatchObject({ offset: 1, lag: 1 });
  const { epoch } = await jsonOf(await change("POST", "/claim", { holder: "me" }));
  const taken = await change("POST", "/claim", { holder: "you" });
  await expectProblem(taken, 409, "cursor-taken");
  const from = await jsonOf(await send("GET", "/logs/jobs/data?cursor=till"));
  expect(from).toMatchObject({ messages: [{ offset: 1, message: "b" }] });
  const cursor = { log: "jobs", name: "till", from: 1, to: 2, epoch };
  const moved = await fetch(`http://${gateway.httpAddr}/Data`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ message: "done", cursor }),
  });
  expect(moved.status).toBe(201);
  const listed = await fetch(`http://${gateway.httpAddr}/logs/jobs/cursors`);
  expect(await jsonOf(listed)).toMatchObject({ cursors: [{ offset: 2, lag: 0, holder: "me" }] });
});

test("readers of a deleted log end, and never get records of a new log with the same name", async () => {
  const { id } = await jsonOf(await send("PUT", "/logs/gone"));
  await append("gone", "old");
  const headers = { accept: "application/x-ndjson" };
  const url = `http://${gateway.httpAddr}/logs/gone/data?follow=true`;
  const reader = readerOf(await fetch(url, { headers }));
  await readUntil(reader, "old");
  const waiting = send("GET", "/logs/gone/data?offset=1&wait=20s");
  const started = Date.now();
  expect((await send("DELETE", "/logs/gone")).status).toBe(204);
  await expectProblem(await waiting, 404, "unknown-log");
  expect(Date.now() - started).toBeLessThan(10_000);
  await send("PUT", "/logs/gone");
  await append("gone", "new");
  await expect(readUntil(reader, "new")).rejects.toThrow();
  const pinned = await send("GET", `/logs/gone/data?id=${String(id)}`);
  await expectProblem(pinned, 404, "unknown-log");
  expect(await jsonOf(await send("GET", "/logs/gone/data"))).toMatchObject({
    messages: [{ offset: 0, message: "new" }],
  });
});

test("an append that is under way when a gateway stops still gets its answer", async () => {
  const options = nodeOptions({ join: [node.rpcAddr], httpAddr: "127.0.0.1:0" }, "leaving");
  const leaving = await startGateway(options, silentLogger);
  onTestFinished(async () => leaving.close());
  await until("a ready gateway", async () =>
    (await fetch(`http://${leaving.httpAddr}/readyz`)).ok ? true : undefined,
  );
  const client = new RawClient(Number(leaving.httpAddr.split(":")[1]));
  client.send(
    "POST /Data HTTP/1.1\r\nHost: a\r\nContent-Type: text/plain\r\nContent-Length: 5\r\n" +
      "Expect: 100-continue\r\n\r\n",
  );
  await eventually(
    () => client.received.includes("100 Continue"),
    "the gateway waits for the body",
  );
  const closed = leaving.close();
  client.send("hello");
  expect(await client.closed()).toContain("HTTP/1.1 201 Created");
  await closed;
});

test.each([
  ["Consume", "/data?offset=0"],
  ["GetLog", ""],
])("the node answers the gateway's %s on the shared stream", async (method, path) => {
  const init = {
    method: "PUT",
    headers: { "content-type": "application/json" },
    body: '{"keys":true}',
  };
  await call({ url: `http://${gateway.httpAddr}` }, "/logs/shared", init);
  await append("shared", "a");
  const ask = vi.spyOn(CallStream.prototype, "ask");
  onTestFinished(() => ask.mockRestore());
  const index = (): number => ask.mock.calls.findIndex(([name]) => name === method);
  for (let nth = 0; nth < 100 && index() < 0; nth += 1)
    await jsonOf(await send("GET", `/logs/shared${path}`));
  expect(await ask.mock.results[index()]?.value).toBeInstanceOf(Buffer);
});
