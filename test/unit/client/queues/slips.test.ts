/** Common slips with queues and schedules are refused with a hint, and lose no reason. */
import { expect, onTestFinished, test } from "vitest";

import { GiveUp, RetryAfter } from "../../../../src/index.ts";
import type { ScheduleRule } from "../../../../src/index.ts";
import { TestCluster } from "../../../../src/testing/index.ts";

async function start() {
  const cluster = await TestCluster.start({ nodes: 1 });
  onTestFinished(async () => cluster.close());
  const warnings: string[] = [];
  const client = cluster.client({ onWarning: (text) => warnings.push(text) });
  const events = client.log("events", { create: { keys: true } });
  const log = client.log("jobs", { create: { keys: true } });
  const queue = log.queue("q", { events, backoffMs: 0, create: true });
  await queue.status();
  return { client, log, queue, warnings, nowMs: Math.round(cluster.clock.wallNow()) };
}

type World = Awaited<ReturnType<typeof start>>;

const appends: Record<string, (world: World, runAt: number | Date) => Promise<unknown>> = {
  add: async ({ queue }, runAt) => queue.add("job", { runAt }),
  addBatch: async ({ queue }, runAt) => queue.addBatch([{ data: "job", runAt }]),
  produce: async ({ log }, runAt) => log.produce("job", { runAt }),
  produceAtomic: async ({ client, log }, runAt) =>
    client.produceAtomic([{ log, records: ["job"], runAt }]),
  transaction: async ({ client, log }, runAt) =>
    client.transaction((tx) => tx.produce(log, "job", { runAt })),
};

test.each(Object.entries(appends))("%s refuses a runAt in seconds", async (_, append) => {
  const world = await start();
  const seconds = Math.round(world.nowMs / 1000) + 86_400;
  for (const runAt of [0, world.nowMs - 60_000]) await append(world, runAt);
  for (const runAt of [seconds, new Date(seconds)])
    await expect(append(world, runAt)).rejects.toThrow("multiply them by 1000");
  await expect(append(world, 60_000)).rejects.toThrow("use delayMs");
  expect(await world.queue.status()).toMatchObject({ waiting: 2, delayed: 0 });
});

test("a value in another unit or notation is refused with the right one", async () => {
  const { log, queue, nowMs } = await start();
  const add = async (options: object) => queue.add("job", options);
  const schedule = async (rule: object) => log.schedule("s", rule, "job");
  await expect(add({ delayMs: "5m" })).rejects.toThrow('write 300000 instead of "5m"');
  await expect(add({ backoffMs: 0.5 })).rejects.toThrow("a number of milliseconds");
  await expect(add({ delayMs: nowMs })).rejects.toThrow("use runAt");
  await expect(add({ runAt: nowMs * 1000 })).rejects.toThrow("milliseconds since 1970");
  await expect(add({ runAt: "2026-02-01T12:00" })).rejects.toThrow("a time zone");
  await expect(queue.set({ leaseMs: "30s" as never })).rejects.toThrow("write 30000");
  await expect(schedule({ everyMs: "1h" })).rejects.toThrow("write 3600000");
  await expect(schedule({ cron: "@every 5m" })).rejects.toThrow("an interval");
  const inZone = async (timeZone: string) => schedule({ cron: "@daily", timeZone });
  await expect(inZone("New York")).rejects.toThrow('Did you mean "America/New_York"?');
  await expect(inZone("UTC+2")).rejects.toThrow('a fixed offset such as "+03:00"');
});

test.each<[ScheduleRule, string]>([
  [{ cron: "@daily", timeZone: "BST" }, "is read as Asia/Dhaka"],
  [{ cron: "@daily", timeZone: "EST" }, "ignores daylight saving time"],
  [{ cron: "@daily", timeZone: "Etc/GMT+2" }, "is UTC-2"],
  [{ cron: "0 12 * * ? *" }, "the first is the second"],
])("the rule %j is refused", async (rule, text) => {
  for (const isApplied of [false, true]) {
    const { client, log } = await start();
    const spec = { logs: { jobs: { schedules: { s: { ...rule, value: "job" } } } } };
    const call = isApplied ? client.apply(spec) : log.schedule("s", rule, "job");
    await expect(call).rejects.toThrow(text);
    expect(await log.schedules()).toEqual([]);
  }
});

test("ordinary rules are accepted without a warning", async () => {
  const { log, warnings } = await start();
  for (const timeZone of ["UTC", "GMT", "CET", "Etc/UTC", "Etc/GMT+0", "Europe/London", "-03:30"])
    await log.schedule("s", { cron: "0 3 * * *", timeZone }, "job");
  for (const cron of ["0 0 12 * * ?", "0 0 12 ? * MON", "0 12 ? * MON"])
    await log.schedule("s", { cron }, "job");
  expect(warnings).toEqual([]);
});

const refusal = Object.assign(new Error("connect refused"), { code: "ECONNREFUSED" });
const fetchError = new TypeError("fetch failed", { cause: refusal });
const causeLine = "caused by Error [ECONNREFUSED]: connect refused";

test.each<[string, unknown, object]>([
  ["an error with a cause", fetchError, { errorDetails: `TypeError\n${causeLine}` }],
  ["a response", new Response(null, { status: 503 }), { error: "HTTP 503" }],
  ["GiveUp of an object", new GiveUp({ status: 410 } as never), { error: '{"status":410}' }],
  ...[
    new GiveUp(fetchError as never),
    new GiveUp("no", refusal),
    new RetryAfter(0, refusal),
    new RetryAfter(0, { cause: refusal }),
  ].map((thrown): [string, unknown, object] => [
    `${thrown.name} with a reason`,
    thrown,
    { errorDetails: expect.stringContaining(causeLine) },
  ]),
])("a job's history keeps the reason of %s", async (_, thrown, wanted) => {
  const { queue } = await start();
  const left = [thrown];
  queue.work(async () => (left.length > 0 ? Promise.reject(left.pop()) : undefined), {
    onError: () => undefined,
  });
  const { offset } = await queue.add("job");
  await queue.job(offset, { waitMs: 9000 });
  expect((await queue.history(offset))[0]).toMatchObject(wanted);
});

test("history() takes a key, like job() and result()", async () => {
  const { queue } = await start();
  queue.work(() => undefined);
  await queue.addBatch(["ada", "ada", "bob"].map((key) => ({ data: "job", key })));
  await queue.job({ key: "ada" }, { waitMs: 9000 });
  expect(await queue.history({ key: "ada" })).toMatchObject([{ offset: 1, outcome: "done" }]);
  expect(await queue.history({ key: "nobody" })).toEqual([]);
});

test.each(["ada", "7", null, undefined, -1, { offset: 0, duplicate: false }])(
  "a call about one job says what it takes instead of %j",
  async (which) => {
    const { queue } = await start();
    for (const call of ["job", "history"] as const) {
      await expect(queue[call](which as never)).rejects.toThrow(
        `${call}() takes a job's offset, such as 7, or { key }`,
      );
    }
  },
);

test("a log's duration that only apply() takes is refused with its milliseconds", async () => {
  const { client } = await start();
  const create = async () => client.createLog("mails", { retentionMs: "1m" as never });
  await expect(create()).rejects.toThrow('write 60000 instead of "1m"');
});
