/** Work queues over REST, at a leader, a follower and a gateway in this process. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { startGateway } from "../../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import { startNode } from "../../../../src/index.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { until } from "../../../support/cluster/poll.ts";
import { accessContent, tokenOf } from "../../../support/security/tokens.ts";
import { call } from "../harness.ts";

interface Answer {
  readonly status: number;
  readonly body: { jobs: { offset: number; lease: string }[]; next: string | null; id: number };
}
type Send = (method: string, target: string, body?: unknown, token?: string) => Promise<Answer>;

const scoped = "token-of-the-own-logs";
const urls = new Map<string, string>();
const servers: { close(): Promise<void> }[] = [];
let directory: string;
let accessFile: string;
let seed: string;

async function addGateway(name: string, more: Record<string, string> = {}) {
  const argv = { "access-file": accessFile, join: seed, "http-addr": "127.0.0.1:0", ...more };
  const inputs = { argv, env: {}, hostname: name, readFile: () => "" };
  const gateway = await startGateway(gatewayOptions(resolveOptions(inputs)), silentLogger);
  servers.unshift(gateway);
  const url = `http://${gateway.httpAddr}`;
  urls.set(name, url);
  await until("a gateway", async () => (await fetch(`${url}/readyz`)).ok || undefined);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-queues-"));
  accessFile = join(directory, "access.json");
  const own = { name: "own", right: "write", token: scoped, logs: ["own*"] };
  await writeFile(accessFile, JSON.stringify({ tokens: [...accessContent.tokens, own] }));
  for (const nodeName of ["leader", "follower"]) {
    const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
    const options = { ...addresses, nodeName, accessFile, dataDir: join(directory, nodeName) };
    const node = await startNode(
      { ...options, join: nodeName === "leader" ? [] : [seed] },
      silentLogger,
    );
    if (nodeName === "leader") seed = node.rpcAddr;
    servers.unshift(node);
    urls.set(nodeName, `http://${node.httpAddr}`);
  }
  await addGateway("gateway");
  const send = sender("leader");
  for (const log of ["other", "own", "own-b", "zoo"]) {
    await until("a log", async () => (await send("PUT", `/logs/${log}`)).status < 300 || undefined);
    await send("PUT", `/logs/${log}/queues/q`);
    await send("PUT", `/logs/${log}/cursors/q`, { offset: 0 });
  }
}, 60_000);

afterAll(async () => {
  for (const server of servers) await server.close();
  await rm(directory, { recursive: true, force: true });
}, 60_000);

function sender(server: string): Send {
  return async (method, target, given, token = tokenOf("admin")) => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const body =
      typeof given === "string" ? given : given === undefined ? null : JSON.stringify(given);
    const answer = await call({ url: urls.get(server) ?? "" }, target, { method, headers, body });
    const { status } = answer;
    return { status, body: (status === 204 ? {} : await answer.json()) as Answer["body"] };
  };
}

const refusal = (status: number, code: string): object => ({ status, body: { code } });

describe.each(["leader", "follower", "gateway"])("at the %s", { timeout: 30_000 }, (server) => {
  const send = sender(server);
  let logCount = 0;

  /** A new log with a queue, and one job for each of the appends. */
  async function start(settings: object, ...appends: object[]) {
    const log = `jobs-${server}-${++logCount}`;
    const [data, queue] = [`/logs/${log}/data`, `/logs/${log}/queues/q`];
    await send("PUT", `/logs/${log}`);
    expect(await send("PUT", queue, settings)).toMatchObject({ status: 201, body: settings });
    for (const append of appends) expect((await send("POST", data, append)).status).toBe(201);
    const take = async () =>
      (await send("POST", `${queue}/take`, { worker: "w", max: 10, waitMs: 9000 })).body;
    return { log, data, queue, take };
  }

  test("a queue is created, changed, shown, listed and deleted", async () => {
    const { log, queue } = await start({ attempts: 2, deadMs: 2 ** 40 }, { message: 1 });
    const changed = { status: 200, body: { name: "q", attempts: 2, order: "none", waiting: 1 } };
    expect(await send("PUT", queue, '\ufeff{"order":"none"}')).toMatchObject(changed);
    expect(await send("PUT", queue, { attempts: 9, ifNew: true })).toMatchObject(changed);
    const shown = await send("GET", queue);
    expect(shown).toMatchObject(changed);
    for (const from of ["latest", 1])
      expect((await send("PUT", `${queue}${from}`, { from })).body).toMatchObject({ waiting: 0 });
    const queues = [{ name: "q" }, { name: "q1" }, { name: "qlatest" }];
    expect((await send("GET", `/logs/${log}/queues`)).body).toMatchObject({ queues, next: null });
    expect(await send("DELETE", `${queue}?id=9999`)).toMatchObject(refusal(404, "unknown-queue"));
    expect(await send("GET", `${queue}?logId=9999`)).toMatchObject(refusal(404, "unknown-log"));
    expect((await send("DELETE", `${queue}?id=${shown.body.id}`)).status).toBe(204);
    expect(await send("GET", queue)).toMatchObject(refusal(404, "unknown-queue"));
  });

  test("an append finishes its job once", async () => {
    const message = "é".repeat(100_000);
    const { log, queue, take } = await start({}, { message, key: "k" });
    const { jobs } = await take();
    expect(jobs).toMatchObject([{ offset: 0, message, key: "k", attempt: 1 }]);
    const { data } = await start({});
    const result = { message: 1, job: { log, queue: "q", lease: jobs[0]?.lease } };
    expect(await send("POST", data, { ...result, w: 1 })).toMatchObject({ status: 400 });
    expect(await send("POST", data, result)).toMatchObject({ status: 201, body: { offset: 0 } });
    expect(await send("POST", data, result)).toMatchObject(refusal(409, "job-finished"));
    expect((await send("GET", data)).body).toMatchObject({ endOffset: 1 });
    expect((await send("GET", queue)).body).toMatchObject({ done: 1, active: 0 });
  });

  test("jobs are settled, and dead ones are listed, retried and dropped", async () => {
    const { queue, take } = await start({}, { messages: [0, 1, 2, 3] });
    const [done, ...others] = (await take()).jobs.map(({ lease }) => lease);
    const failed = others.map((lease) => ({ lease, error: "bad", giveUp: true }));
    const settled = await send("POST", `${queue}/settle`, { worker: "w", done: [done], failed });
    expect(settled).toMatchObject({ status: 200, body: { lost: [] } });
    const dead = {
      offset: 2,
      message: 2,
      attempt: 1,
      error: "bad",
      diedAt: expect.stringMatching(/Z$/) as unknown,
    };
    expect((await send("GET", `${queue}/dead?from=2&limit=1`)).body).toMatchObject({
      jobs: [dead],
      next: 3,
    });
    expect((await send("DELETE", `${queue}/dead`, { offsets: [] })).body).toEqual({ count: 0 });
    expect((await send("DELETE", `${queue}/dead?offsets=1,3`)).body).toEqual({ count: 2 });
    expect((await send("POST", `${queue}/dead/retry`)).body).toEqual({ count: 1 });
    expect((await take()).jobs).toMatchObject([{ offset: 2, attempt: 1 }]);
  });

  test("delayed jobs are listed, run and cancelled", async () => {
    const dueAt = new Date(Date.now() + 3_600_000).toISOString();
    const batch = { messages: [1, 2], key: "b", delayMs: 600_000 };
    const { queue, take } = await start({}, { message: 0, runAt: dueAt }, batch);
    const later = { headers: { "proglog-delay-ms": "600000" } };
    const jobs = [{ dueAt, attempt: 0, error: null }, later, later];
    expect((await send("GET", `${queue}/delayed`)).body).toMatchObject({ jobs, next: null });
    expect((await send("DELETE", `${queue}/delayed?key=b`)).body).toEqual({ count: 2 });
    expect((await send("POST", `${queue}/delayed/run`, { offsets: [0] })).body).toEqual({
      count: 1,
    });
    expect((await take()).jobs).toMatchObject([{ offset: 0 }]);
  });

  test("the largest settling fits", async () => {
    const { queue } = await start({});
    const leases = Array.from({ length: 10_000 }, (_, at) => String(at).padStart(40, "x"));
    const failed = leases
      .slice(9000)
      .map((lease) => ({ lease, error: "e".repeat(2000), retryMs: 1 }));
    const asked = { worker: "w", renew: leases.slice(0, 9000), failed };
    expect((await send("POST", `${queue}/settle`, asked)).body).toHaveProperty(
      "lost.length",
      10_000,
    );
  });

  test.each(["queues", "cursors"])("/%s pages through the caller's logs only", async (kind) => {
    const first = await send("GET", `/${kind}?limit=1`, undefined, scoped);
    expect(first.body).toMatchObject({ [kind]: [{ log: "own" }], next: "own/q" });
    const second = await send("GET", `/${kind}?limit=1&after=own/q`, undefined, scoped);
    expect(second.body).toMatchObject({ [kind]: [{ log: "own-b" }], next: null });
  });

  test("a caller needs the right for the queue's log", async () => {
    const denied = refusal(403, "permission-denied");
    const reads = ["GET ", "GET /dead", "GET /delayed"];
    const writes = [
      "PUT ",
      "DELETE ",
      "POST /take",
      "POST /settle",
      "POST /dead/retry",
      "DELETE /dead",
      "POST /delayed/run",
      "DELETE /delayed",
    ];
    for (const route of [...reads, ...writes]) {
      const [method = "", suffix = ""] = route.split(" ");
      const target = `/logs/other/queues/q${suffix}`;
      expect(await send(method, target, undefined, scoped)).toMatchObject(denied);
      const asReader = await send(method, target, undefined, tokenOf("read"));
      expect(asReader).toMatchObject(reads.includes(route) ? { status: 200 } : denied);
    }
    const append = { message: 1, job: { log: "other", queue: "q", lease: "x" } };
    expect(await send("POST", "/logs/own/data", append, scoped)).toMatchObject(denied);
  });
});

test.each<readonly [string, string, unknown, string]>([
  ["PUT", "queues/new", { attempts: 0 }, "attempts"],
  ["PUT", "queues/new", { order: "fifo" }, "order"],
  ["PUT", "queues/new", { from: "now" }, "from"],
  ["PUT", "queues/new", { from: 1.5 }, "from"],
  ["POST", "queues/q/rewind", { from: "2026-02-30T00:00:00Z" }, "from"],
  ["POST", "queues/q/rewind", {}, "from"],
  ["PUT", "queues/new", { tries: 1 }, "tries"],
  ["POST", "queues/q/take", undefined, "worker"],
  ["POST", "queues/q/take", { worker: "w", max: 1, holding: [1] }, "holding"],
  ["POST", "queues/q/settle", { worker: "w", done: "a" }, "done"],
  ["POST", "queues/q/settle", { worker: "w", failed: [null] }, "failed"],
  ["POST", "queues/q/settle", { worker: "w", failed: [{ lease: "a", why: 1 }] }, "why"],
  ["DELETE", "queues/q/dead?offsets=1,x", undefined, "offsets"],
  ["DELETE", "queues/q/dead?key=a", { key: "b" }, "key"],
  ["POST", "data", { message: 1, delayMs: -1 }, "delayMs"],
  ["POST", "data", { message: 1, runAt: "2030-02-30T00:00:00Z" }, "runAt"],
  ["POST", "data", { message: 1, delayMs: 1, runAt: "2030-01-01T00:00:00Z" }, "runAt"],
  ["POST", "data", { message: 1, job: { log: "own" } }, "job"],
])("%s %s refuses %j", async (method, target, body, field) => {
  const send = sender("follower");
  const refused = { status: 400, body: { code: "invalid-request", field } };
  expect(await send(method, `/logs/own/${target}`, body)).toMatchObject(refused);
  expect((await send("GET", "/logs/own/queues")).body).toMatchObject({ queues: [{ waiting: 0 }] });
});

test("only half of the connections may wait for jobs", { timeout: 30_000 }, async () => {
  await addGateway("small", { "http-connections-max": "16" });
  const queue = "/logs/zoo/queues/waiting";
  await sender("leader")("PUT", queue);
  const takes = Array.from({ length: 9 }, async (_, at) =>
    sender("small")("POST", `${queue}/take`, { worker: `w${at}`, max: 1, waitMs: 20_000 }),
  );
  onTestFinished(async () => {
    await sender("leader")("DELETE", queue);
    await Promise.all(takes);
  });
  expect(await Promise.race(takes)).toMatchObject(refusal(429, "overloaded"));
});
