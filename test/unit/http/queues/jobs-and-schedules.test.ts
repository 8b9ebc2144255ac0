/**
 * Jobs' states, limits and schedules over REST and through both clients, at a leader, a follower
 * and a gateway in this process.
 */
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { startGateway } from "../../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import { HttpClient } from "../../../../src/client/http.ts";
import { Client, json, startNode } from "../../../../src/index.ts";
import { silentLogger } from "../../../../src/observability/logger.ts";
import { until } from "../../../support/cluster/poll.ts";
import { accessContent, tokenOf } from "../../../support/security/tokens.ts";
import { all } from "../../client/queues/cluster.ts";
import { call } from "../harness.ts";

interface Server {
  readonly httpAddr: string;
  readonly rpcAddr?: string | undefined;
  close(): Promise<void>;
}

const scoped = "token-of-the-own-logs";
const hourly = { everyMs: 3_600_000 };
const servers = new Map<string, Server>();
let directory: string;
let logCount = 0;

const urlOf = (server: string): string => `http://${servers.get(server)?.httpAddr}`;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-jobs-"));
  const accessFile = join(directory, "access.json");
  const own = { name: "own", right: "write", token: scoped, logs: ["own*"] };
  await writeFile(accessFile, JSON.stringify({ tokens: [...accessContent.tokens, own] }));
  const address = "127.0.0.1:0";
  const optionsOf = (nodeName: string) => {
    const dataDir = join(directory, nodeName);
    return { httpAddr: address, rpcAddr: address, nodeName, accessFile, dataDir };
  };
  const leader = await startNode(optionsOf("leader"), silentLogger);
  servers.set("leader", leader);
  const seed = leader.rpcAddr;
  servers.set(
    "follower",
    await startNode({ ...optionsOf("follower"), join: [seed] }, silentLogger),
  );
  const argv = { "access-file": accessFile, join: seed, "http-addr": address };
  const inputs = { argv, env: {}, hostname: "gateway", readFile: () => "" };
  servers.set("gateway", await startGateway(gatewayOptions(resolveOptions(inputs)), silentLogger));
  for (const name of servers.keys())
    await until(`the ${name}`, async () => (await fetch(`${urlOf(name)}/readyz`)).ok || undefined);
}, 60_000);

afterAll(async () => {
  for (const server of [...servers.values()].reverse()) await server.close();
  await rm(directory, { recursive: true, force: true });
}, 60_000);

function sender(server: string) {
  return async (method: string, target: string, given?: unknown, token = tokenOf("write")) => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const body = given === undefined ? null : JSON.stringify(given);
    const answer = await call({ url: urlOf(server) }, target, { method, headers, body });
    const { status } = answer;
    return { status, body: status === 204 ? {} : await answer.json() };
  };
}

async function newLog(prefix = "own"): Promise<string> {
  const name = `${prefix}-${++logCount}`;
  await sender("leader")("PUT", `/logs/${name}`, { keys: true }, tokenOf("admin"));
  return name;
}

const refusal = (status: number, code: string): object => ({ status, body: { code } });

describe.each(["leader", "follower", "gateway"])(
  "REST at the %s",
  { timeout: 30_000 },
  (server) => {
    const send = sender(server);

    test("jobs are shown, listed and cancelled in any state", async () => {
      const log = `/logs/${await newLog()}`;
      const queue = `${log}/queues/q`;
      const settings = { activeMax: 1, startsMax: 1000, startsPerMs: 5, only: "newest" };
      expect(await send("PUT", queue, settings)).toMatchObject({ status: 201, body: settings });
      await sender("leader")("POST", `${log}/data`, { messages: [0, 1, 2, 3] });
      const take = async (waitMs: number) =>
        send("POST", `${queue}/take`, { worker: "w", max: 5, waitMs });
      expect((await take(9000)).body).toMatchObject({ jobs: [{ offset: 0 }], isLimited: true });
      const active = { offset: 0, attempt: 1, error: null, worker: "w" };
      expect((await send("GET", `${queue}/jobs/0`)).body).toMatchObject({
        ...active,
        state: "active",
      });
      expect((await send("GET", `${queue}/active`)).body).toMatchObject({
        jobs: [active],
        next: null,
      });
      const page = { jobs: [{ message: 1 }, { message: 2 }], next: 3 };
      expect((await send("GET", `${queue}/waiting?limit=2`)).body).toMatchObject(page);
      const waiting = send("GET", `${queue}/jobs/3?waitMs=20000`);
      expect((await send("DELETE", `${queue}/waiting?offsets=0,1`)).body).toEqual({ count: 1 });
      expect((await send("DELETE", `${queue}/active`)).body).toEqual({ count: 1 });
      expect((await take(0)).body).toMatchObject({ jobs: [], cancelled: [expect.any(String)] });
      expect((await send("DELETE", `${queue}/jobs`)).body).toEqual({ count: 2 });
      expect((await waiting).body).toEqual({
        offset: 3,
        state: "finished",
        outcome: "cancelled",
        attempt: 0,
        error: null,
      });
      expect((await send("GET", `${queue}/jobs/4`)).body).toMatchObject({
        code: "offset-out-of-range",
      });
      for (const wrong of ["x", "-1", "0?waitMs=60001"])
        expect(await send("GET", `${queue}/jobs/${wrong}`)).toMatchObject(
          refusal(400, "invalid-request"),
        );
      const withoutKeys = await send("PUT", "/logs/default/queues/q", { only: "newest" });
      expect(withoutKeys.body).toMatchObject({ code: "keys-not-kept" });
    });

    test("a run that is repeated with its key appends once", async () => {
      const list = `/logs/${await newLog()}/schedules`;
      for (const name of ["a", "b"])
        await send("PUT", `${list}/${name}`, { ...hourly, message: 1 });
      const answers = [];
      for (const name of ["a", "a", "b", "c"])
        answers.push((await send("POST", `${list}/${name}/run`, { idempotencyKey: "k" })).body);
      const unknown = { code: "unknown-schedule" };
      expect(answers).toMatchObject([{ offset: 0 }, { offset: 0 }, { offset: 1 }, unknown]);
      expect((await send("POST", `${list}/a/run`)).body).toEqual({ offset: 2 });
    });

    test("an empty error, or one for jobs that aren't dead, selects nothing", async () => {
      const queue = `/logs/${await newLog()}/queues/q`;
      await send("PUT", queue, {});
      for (const wrong of ["dead?error=", "jobs?error=x"])
        expect(await send("DELETE", `${queue}/${wrong}`)).toMatchObject(
          refusal(400, "invalid-request"),
        );
    });

    test("a schedule is set, listed and deleted, and bad input changes nothing", async () => {
      const list = `/logs/${await newLog()}/schedules`;
      const given = { cron: "0 6 * * *", timeZone: "Europe/Berlin", message: { a: 1 }, key: "k" };
      const made = await send("PUT", `${list}/s`, given);
      expect(made).toMatchObject({ status: 201, body: { name: "s", key: "k", lastOffset: null } });
      expect(await send("PUT", `${list}/s`, given)).toEqual({ ...made, status: 200 });
      const wrongs = [
        { cron: "0 0 30 2 *" },
        { timeZone: "Mars" },
        { everyMs: 99 },
        { message: undefined },
      ];
      for (const wrong of wrongs) {
        const detail = expect.stringContaining(Object.keys(wrong).join()) as string;
        const answer = await send("PUT", `${list}/s`, { ...given, ...wrong });
        expect(answer).toMatchObject({ status: 400, body: { code: "invalid-request", detail } });
      }
      const large = { ...given, message: "x".repeat(5000) };
      expect(await send("PUT", `${list}/s`, large)).toMatchObject(refusal(413, "record-too-large"));
      expect((await send("GET", list)).body).toEqual({ schedules: [made.body], next: null });
      expect((await send("DELETE", `${list}/s`)).status).toBe(204);
      expect(await send("DELETE", `${list}/s`)).toMatchObject(refusal(404, "unknown-schedule"));
    });
  },
);

describe.each([
  ["gRPC", "leader"],
  ["gRPC", "follower"],
  ["HTTP", "follower"],
  ["HTTP", "gateway"],
])("a client over %s at the %s", { timeout: 30_000 }, (kind, server) => {
  function clientOf(token: string): Client {
    // The calls below are the same for both clients.
    const client =
      kind === "HTTP"
        ? (new HttpClient({ servers: [urlOf(server)], token }) as unknown as Client)
        : new Client({ servers: [servers.get(server)?.rpcAddr ?? ""], token, discovery: false });
    onTestFinished(async () => client.close());
    return client;
  }

  test("runs a schedule now, if it may write to the log", async () => {
    const name = await newLog();
    const log = clientOf(scoped).log<string>(name, { json: true });
    const schedule = await log.schedule("s", hourly, "go");
    await expect(clientOf(tokenOf("read")).log(name).runSchedule("s")).rejects.toMatchObject({
      code: "permission-denied",
    });
    for (const offset of [0, 1]) expect(await log.runSchedule("s")).toEqual({ offset });
    expect(await log.read(1)).toMatchObject({ data: "go", key: "s" });
    expect(await log.schedules()).toEqual([schedule]);
  });

  test("selects dead jobs by the message of their error", async () => {
    const queue = clientOf(scoped)
      .log<string>(await newLog(), { json: true })
      .queue("q", { attempts: 1 });
    await queue.addBatch(["no inbox", "time is up", "full inbox"].map((data) => ({ data })));
    const worker = queue.work(async ({ data }) => Promise.reject(new RangeError(data)), {
      onError: () => {},
    });
    for (const offset of [0, 1, 2]) await queue.job(offset, { waitMs: 20_000 });
    await worker.close();
    expect(await all(queue.dead({ error: "inbox" }))).toMatchObject([{ offset: 0 }, { offset: 2 }]);
    for (const error of ["", undefined, /inbox/ as never])
      await expect(queue.dropDead({ error })).rejects.toThrow("Option error");
    await expect(queue.cancel({ error: "inbox" } as never)).rejects.toThrow("error");
    expect(await queue.dropDead({ error: "RangeError" })).toBe(0);
    expect(await queue.dropDead({ error: "inbox", offsets: [0, 1] })).toBe(1);
    expect(await queue.retryDead({ error: "time" })).toBe(1);
    expect(await all(queue.dead())).toMatchObject([{ offset: 2 }]);
  });

  test("finds a key's result, once a worker without slots gets one", async () => {
    const client = clientOf(scoped);
    const results = client.log<number>(await newLog(), { json: true });
    const queue = client.log(await newLog()).queue("q", { results });
    await queue.addBatch(["a", "b"].map((data) => ({ data, key: "k" })));
    const worker = queue.work(({ offset }) => offset, { concurrency: 0 });
    await worker.ready;
    expect(await queue.result({ key: "other" })).toBeUndefined();
    expect(await queue.status()).toMatchObject({ waiting: 2 });
    worker.set({ concurrency: 1 });
    expect(await queue.result({ key: "k" }, { waitMs: 20_000 })).toMatchObject({
      record: { data: 1 },
    });
  });

  test("looks up, lists and cancels jobs", async () => {
    const log = clientOf(scoped).log<string>(await newLog(), { json: true });
    await log.produceBatch(["a", "b", "c"].map((data) => ({ data, key: data })));
    const queue = log.queue("q", { activeMax: 1, only: "newest" });
    const seen: unknown[] = [];
    const worker = queue.work(
      async ({ data, signal }) => {
        if (data !== "a") return;
        seen.push(data);
        await once(signal, "abort");
        seen.push(signal.reason);
      },
      { name: "w", concurrency: 2, onError: (error) => seen.push(error) },
    );
    await until("the handler", async () => Promise.resolve(seen[0]));
    expect(await queue.job(0)).toMatchObject({ state: "active", attempt: 1, worker: "w" });
    expect(await all(queue.active())).toMatchObject([{ data: "a", worker: "w", error: null }]);
    expect(await all(queue.waiting({ key: "c" }))).toMatchObject([{ data: "c", attempt: 0 }]);
    expect(await queue.cancel({ offsets: [0, 1], state: "waiting" })).toBe(1);
    const last = queue.job(2, { waitMs: 120_000 });
    expect(await queue.cancel({ key: "a", state: "any" })).toBe(1);
    expect(await last).toEqual({
      offset: 2,
      state: "finished",
      outcome: "done",
      attempt: 0,
      error: null,
    });
    await worker.close();
    expect(seen).toMatchObject(["a", { message: "The job was cancelled." }]);
    const limits = { activeMax: 0, startsMax: 5, startsPerMs: 100 };
    expect(await queue.set(limits)).toMatchObject({ ...limits, only: "newest", done: 1 });
    await expect(queue.job(3)).rejects.toMatchObject({ code: "offset-out-of-range" });
  });

  test("sets, lists and deletes schedules", async () => {
    const logName = await newLog();
    const log = clientOf(scoped).log(logName);
    const values = { text: "é", bytes: Uint8Array.of(255), object: { a: 1 }, quoted: json("7") };
    for (const [name, value] of Object.entries(values))
      await log.schedule(name, { everyMs: 100 }, value, { headers: { h: name } });
    await until(
      "all runs",
      async () => (await log.schedules()).every(({ lastMs }) => lastMs) || undefined,
    );
    for (const name of Object.keys(values)) expect(await log.unschedule(name)).toBe(true);
    expect(await log.unschedule("text")).toBe(false);
    const first = async (key: string) =>
      (await sender("leader")("GET", `/logs/${logName}/data?key=${key}&limit=1`)).body;
    expect(await Promise.all(Object.keys(values).map(first))).toMatchObject(
      [
        { message: "é", headers: { h: "text" } },
        { message: "/w==", encoding: "base64" },
        { message: { a: 1 } },
        { message: "7" },
      ].map((record) => ({ messages: [record] })),
    );
    const made = await log.schedule("daily", { cron: "@daily" }, "", { key: "k" });
    expect(made).toMatchObject({ cron: "@daily", timeZone: "UTC", key: "k", lastOffset: null });
    expect(await log.schedules()).toEqual([made]);
    await expect(log.schedule("daily", { cron: "61 * * * *" }, "")).rejects.toThrow(/cron/);
    const large = log.schedule("daily", hourly, "x".repeat(100_000));
    await expect(large).rejects.toMatchObject({ code: "record-too-large" });
  });

  test("needs write for changes, and the log for every call", async () => {
    const name = await newLog("other");
    const writer = clientOf(tokenOf("write")).log(name);
    await Promise.all([writer.produce("a"), writer.queue("q", { create: true }).status()]);
    const codesOf = async (token: string): Promise<unknown[]> => {
      const log = clientOf(token).log(name);
      const queue = log.queue("q");
      const reads = [queue.job(0), all(queue.waiting()), all(queue.active()), log.schedules()];
      const changes = [queue.cancel({ state: "any" }), queue.set({ activeMax: 1 })];
      const calls = [...reads, ...changes, log.schedule("s", hourly, ""), log.unschedule("s")];
      const ends = await Promise.allSettled(calls);
      return ends.map((end) =>
        end.status === "rejected" ? (end.reason as { code: string }).code : "ok",
      );
    };
    const four = (code: string): string[] => Array.from({ length: 4 }, () => code);
    const denied = four("permission-denied");
    expect(await codesOf(tokenOf("read"))).toEqual([...four("ok"), ...denied]);
    expect(await codesOf(scoped)).toEqual([...denied, ...denied]);
    // The default log needs no lookup, so these calls reach the server themselves.
    const outside = clientOf(scoped);
    for (const one of [
      () => outside.schedules(),
      () => outside.schedule("s", hourly, ""),
      () => outside.unschedule("s"),
    ])
      await expect(one()).rejects.toMatchObject({ code: "permission-denied" });
    for (const path of ["queues/q/jobs/0", "queues/q/waiting", "queues/q/active", "schedules"]) {
      const answer = await sender(server)("GET", `/logs/${name}/${path}`, undefined, scoped);
      expect(answer).toMatchObject(refusal(403, "permission-denied"));
    }
  });
});

describe.each(["leader", "follower", "gateway"])("single jobs at the %s", (server) => {
  test("HttpClient has ids, priorities, retries, progress and results", async () => {
    const client = new HttpClient({ servers: [urlOf(server)], token: tokenOf("admin") });
    onTestFinished(async () => client.close());
    const log = client.log(`single-${server}`, { create: { keys: true } });
    const results = client.log<number>(`results-${server}`, { create: { keys: true }, json: true });
    const queue = log.queue("q", { priorities: true, attempts: 1, backoffMs: 600_000, results });
    await log.produce("x", { priority: "low", key: "a" });
    const id = { key: "b", unique: true, priority: "high", attempts: 2 } as const;
    const racing = await Promise.all(
      Array.from({ length: 12 }, async () => queue.add(Uint8Array.of(1), id)),
    );
    expect(racing.filter(({ duplicate }) => !duplicate)).toMatchObject([{ offset: 1 }]);
    const part = { log, records: [{ key: "b", value: "x" }], unique: { queue: "q" } };
    await expect(client.produceAtomic([part])).rejects.toMatchObject({
      fields: { taken: [{ key: "b", offset: 1 }] },
    });
    let count = 0;
    const worker = queue.work(
      async (job) => {
        if ((count += 1) === 1) throw new Error("no");
        job.progress({ count });
        await until("progress", async () => (await all(queue.active()))[0]?.progress);
        return job.attempt;
      },
      { backoff: () => 0, onError: () => undefined },
    );
    expect((await queue.result(1, { waitMs: 20_000 })).record?.data).toBe(2);
    expect(await queue.job({ key: "a" }, { waitMs: 20_000 })).toMatchObject({ outcome: "done" });
    await worker.close();
    expect(await all(queue.finished())).toMatchObject([
      { key: "b", outcome: "done" },
      { key: "a" },
    ]);
    await client.produceAtomic([part]);
    const batch = Array.from({ length: 1000 }, (_, at) => ({ data: "x", key: `user-${at}` }));
    await queue.addBatch(batch.slice(1), { unique: true });
    const again = await queue.addBatch(batch, { unique: true });
    expect(again.filter(({ duplicate }) => !duplicate)).toMatchObject([{ offset: 1002 }]);
  });

  test("REST takes the options as fields", async () => {
    const path = `/logs/single-${server}`;
    const headers = {
      authorization: `Bearer ${tokenOf("admin")}`,
      "content-type": "application/json",
      "x-forwarded-for": "127.0.0.1",
    };
    const post = async (fields: object): Promise<unknown> => {
      const body = JSON.stringify({ message: "x", key: "rest", unique: { queue: "q" }, ...fields });
      return (
        await fetch(`${urlOf(server)}${path}/data`, { method: "POST", headers, body })
      ).json();
    };
    expect(await post({ priority: 1 })).toMatchObject({ field: "priority" });
    expect(await post({ key: undefined })).toMatchObject({ field: "unique" });
    expect(await post({ priority: "lowest" })).toMatchObject({ offset: 1003 });
    expect(await post({})).toMatchObject({ taken: [{ key: "rest", offset: 1003 }] });
    const found = await fetch(`${urlOf(server)}${path}/queues/q/jobs?key=rest`, { headers });
    expect(await found.json()).toMatchObject({ jobs: [{ offset: 1003, priority: "lowest" }] });
  });
});

test.each(["leader", "follower", "gateway"])("the %s lists jobs of all states", async (server) => {
  const send = sender(server);
  const log = `/logs/states-${server}`;
  await send("PUT", log, {}, tokenOf("admin"));
  await send("PUT", `${log}/queues/q`, {});
  const each = ["a/1", "b", "a/2", "a/1"].map((key) => ({ key }));
  await send("POST", `${log}/data`, { messages: [0, 1, 2, 3], each });
  const { body } = await send("POST", `${log}/queues/q/take`, { worker: "w", max: 3 });
  const [{ lease }] = (body as { jobs: [{ lease: string }] }).jobs;
  await send("POST", `${log}/queues/q/settle`, { worker: "w", failed: [{ lease, giveUp: true }] });
  const list = `${log}/queues/q/unfinished?keyPrefix=a/&limit=2`;
  const time = expect.any(String) as string;
  expect((await send("GET", list, undefined, tokenOf("read"))).body).toMatchObject({
    jobs: [
      { offset: 0, state: "dead", diedAt: time },
      { offset: 2, state: "active", dueAt: time, worker: "w" },
    ],
    next: 3,
  });
  const rest = { jobs: [{ offset: 3, state: "waiting" }], next: null };
  expect((await send("GET", `${list}&from=3`)).body).toMatchObject(rest);
  expect((await send("GET", list, undefined, scoped)).status).toBe(403);
});
