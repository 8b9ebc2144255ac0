/** Each option for a time or a length of time takes Temporal's values, and gets their meaning. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { describe, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { nodeOptions } from "../../../../src/agent/options/options.ts";
import { RetryAfter, startNode, UsageError } from "../../../../src/index.ts";
import type { Milliseconds } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { refusedWith } from "../../../support/refused.ts";
import { withHttp } from "../pipelines/fixture.ts";
import { all, start } from "../queues/cluster.ts";

const seconds = (count: number) => Temporal.Duration.from({ seconds: count });
const days = (count: number) => Temporal.Duration.from({ days: count });
const dayMs = 86_400_000;
const month = Temporal.Duration.from({ months: 1 });
const overHttp = withHttp();

async function overGrpc() {
  const { client } = await start({ create: true });
  return { client, log: client.log("keyed", { create: { keys: true } }) };
}

describe.each([
  ["Client", overGrpc, "keyed"],
  ["HttpClient", async () => overHttp(), "other"],
])("%s", (_, open, name) => {
  test("every call takes a duration as its timeout, and refuses months", async () => {
    const { client, log } = await open();
    const queue = log.queue("q", { create: true });
    await log.produce("first", { key: "k" });
    const table = await log.table();
    const calls: Record<string, (options: { timeoutMs: Milliseconds }) => Promise<unknown>> = {
      produce: async (options) => log.produce("a", options),
      produceBatch: async (options) => log.produceBatch(["a"], options),
      produceAtomic: async (options) => client.produceAtomic([{ log, records: ["a"] }], options),
      transaction: async (options) => client.transaction((tx) => tx.produce(log, "a"), options),
      read: async (options) => log.read(0, options),
      endOffset: async (options) => log.endOffset(options),
      consume: async (options) => all(log.consume(options)),
      batches: async (options) => all(log.batches({ cursor: "c", ...options })),
      last: async (options) => log.stream("k").last(options),
      history: async (options) => log.stream("k").history(options),
      update: async (options) => log.stream("k").update(() => "a", options),
      listKeys: async (options) => log.listKeys(options),
      table: async (options) => (await log.table(options)).close(),
      waitFor: async (options) => table.waitFor(0, options),
      add: async (options) => queue.add("a", { key: "u", unique: true, ...options }),
      status: async (options) => queue.status(options),
      waiting: async (options) => all(queue.waiting(options)),
      work: async (options) => queue.work(() => undefined, options).close(),
      apply: async (options) => client.apply({ logs: { [name]: {} } }, options),
      logs: async (options) => client.logs(options),
    };
    for (const [method, call] of Object.entries(calls)) {
      await call({ timeoutMs: seconds(30) });
      await expect(call({ timeoutMs: month }), method).rejects.toEqual(
        refusedWith("invalid-request", "timeoutMs can't have months"),
      );
    }
  });

  test("settings and schedules store the milliseconds of a duration", async () => {
    const { client, log } = await open();
    const created = await client.createLog("kept", { retentionMs: days(7) });
    expect(created.retentionMs).toBe(7 * dayMs);
    await client.log("lazy", { create: { retentionMs: days(2) } }).produce("a");
    expect(await client.logs({ prefix: "lazy" })).toMatchObject([{ retentionMs: 2 * dayMs }]);
    const queue = log.queue("q", { leaseMs: seconds(20), backoffMsMax: days(1) });
    expect(await queue.set({ deadMs: days(3) })).toMatchObject({
      leaseMs: 20_000,
      backoffMsMax: dayMs,
      deadMs: 3 * dayMs,
    });
    const schedule = await log.schedule("s", { everyMs: days(1) }, "a", { backoffMs: seconds(2) });
    expect(schedule.everyMs).toBe(dayMs);
    const run = await log.read((await log.runSchedule("s")).offset);
    expect(run.headers["proglog-backoff-ms"]).toBe("2000");
    const described = (length: Milliseconds) => ({
      retentionMs: length,
      queues: { q: { deadMs: length } },
      schedules: { s: { everyMs: length, value: "a" } },
    });
    expect(await client.apply({ logs: { described: described(days(1)) } })).toHaveLength(3);
    expect(await client.apply({ logs: { described: described(dayMs) } })).toEqual([]);
  });

  test("a position takes every form of a time", async () => {
    const { log } = await open();
    const first = await log.produce("old");
    let receipt = first;
    while (receipt.timestampMs === first.timestampMs) receipt = await log.produce("new");
    const { offset } = receipt;
    const instant = Temporal.Instant.fromEpochMilliseconds(receipt.timestampMs);
    const zoned = instant.toZonedDateTimeISO("Asia/Tokyo");
    for (const [nth, time] of [instant, zoned, String(instant), String(zoned)].entries()) {
      const name = `n${nth}`;
      expect(await all(log.consume({ from: time }))).toMatchObject([{ offset }]);
      expect(await all(log.consume({ to: time }))).toHaveLength(offset);
      expect(await all(log.consume({ cursor: name, start: time }))).toMatchObject([{ offset }]);
      expect(await log.setCursor(`set-${name}`, time)).toMatchObject({ offset });
      expect(await log.queue(name, { from: time, create: true }).status()).toMatchObject({
        waiting: 1,
      });
      const rewound = log.queue(`rewound-${name}`, { create: true });
      expect(await rewound.rewind(time)).toMatchObject({ waiting: 1 });
    }
    for (const option of ["from", "to"]) {
      await expect(all(log.consume({ [option]: zoned.toPlainDateTime() }))).rejects.toEqual(
        refusedWith("invalid-request", "with a time zone"),
      );
    }
  });

  test("a delay takes a duration, and runAt every form of a time", async () => {
    const { log } = await open();
    const headersOf = async (options: object) =>
      (await log.read((await log.produce("a", options)).offset)).headers;
    expect(await headersOf({ delayMs: days(3), backoffMs: seconds(5) })).toEqual({
      "proglog-delay-ms": String(3 * dayMs),
      "proglog-backoff-ms": "5000",
    });
    const atMs = (await log.read(0)).timestampMs + dayMs;
    const zoned = Temporal.Instant.fromEpochMilliseconds(atMs).toZonedDateTimeISO("Asia/Tokyo");
    for (const runAt of [zoned, zoned.toInstant(), String(zoned)])
      expect(await headersOf({ runAt })).toEqual({
        "proglog-run-at": new Date(atMs).toISOString(),
      });
    await expect(headersOf({ delayMs: zoned })).rejects.toThrow("use runAt");
    await expect(headersOf({ runAt: zoned.toPlainDateTime() })).rejects.toThrow("time zone");
  });
});

test("a worker and its jobs wait as long as their durations say", async () => {
  const { cluster, queue } = await start({ create: true, attempts: 5 });
  const startsMs: number[] = [];
  const worker = queue.work(
    async ({ signal }) => {
      if (startsMs.push(cluster.nowMs) === 1) throw new RetryAfter(seconds(4));
      await cluster.clock.sleep(days(1), signal);
    },
    { timeoutMs: seconds(3), backoff: () => seconds(5), onError() {} },
  );
  await queue.add("a");
  await cluster.until(() => startsMs.length === 3, { timeoutMs: seconds(30) });
  const [first = 0, second = 0, third = 0] = startsMs;
  expect([second - first, third - second].map((ms) => Math.round(ms / 1000))).toEqual([4, 8]);
  const secondsOf = async (call: () => Promise<unknown>): Promise<number> => {
    const startMs = cluster.nowMs;
    await call();
    return Math.round((cluster.nowMs - startMs) / 1000);
  };
  expect(await secondsOf(async () => worker.close({ graceMs: seconds(2) }))).toBe(2);
  expect(await secondsOf(async () => queue.job(0, { waitMs: seconds(6) }))).toBe(6);
  expect(await secondsOf(async () => cluster.advance(seconds(7)))).toBe(7);
});

test("a client, a producer and a consumer wait as long as their durations say", async () => {
  const startTime = Temporal.Instant.from("2030-01-01T00:00:00Z");
  await using cluster = await TestCluster.start({ nodes: 1, startTime });
  const client = cluster.client({ readTimeoutMs: seconds(2), deliveryTimeoutMs: seconds(3) });
  const secondsOf = async (call: Promise<unknown>): Promise<number> => {
    const startMs = cluster.nowMs;
    await Promise.allSettled([call]);
    return Math.round((cluster.nowMs - startMs) / 1000);
  };
  expect(await secondsOf(client.producer({ lingerMs: seconds(1) }).produce("a"))).toBe(1);
  expect(await secondsOf(client.producer({ linger: seconds(1) }).produce("a"))).toBe(1);
  expect(new Date((await client.read(0)).timestampMs).getUTCFullYear()).toBe(2030);
  const batches = client.batches({
    cursor: "c",
    follow: true,
    waitMs: seconds(4),
    leaseMs: seconds(9),
  });
  expect(await secondsOf(batches.next())).toBe(4);
  await batches.return();
  cluster.node("n1").pause();
  expect(await secondsOf(client.read(0))).toBe(2);
  expect(await secondsOf(client.produce("a"))).toBe(3);
  expect(await secondsOf(client.produce("a", { timeoutMs: seconds(5) }))).toBe(5);
});

test("a node's options take durations, even those that count in seconds", async () => {
  const given = { retentionMs: days(2), deadServerAfter: Temporal.Duration.from({ minutes: 2 }) };
  expect(nodeOptions(given, "n1")).toMatchObject({ retentionMs: 2 * dayMs, deadServerAfter: 120 });
  await expect(startNode({ retentionMs: month })).rejects.toBeInstanceOf(UsageError);
  const dataDir = await mkdtemp(join(tmpdir(), "proglog-temporal-"));
  onTestFinished(async () => rm(dataDir, { recursive: true, force: true }));
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  await using node = await startNode({ dataDir, ...addresses, ...given });
  const timeouts = { readTimeoutMs: seconds(30), deliveryTimeoutMs: seconds(30) };
  await using client = new HttpClient({ servers: [`http://${node.httpAddr}`], ...timeouts });
  await client.produce("a");
  expect(await client.createLog("new")).toMatchObject({ retentionMs: 2 * dayMs });
});
