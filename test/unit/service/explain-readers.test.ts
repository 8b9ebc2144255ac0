/** What any node explains about queues and cursors, and how unread records are counted. */
import { expect, onTestFinished, test, vi } from "vitest";

import { boundedReadingOf, readingOf } from "../../../src/agent/node-metrics.ts";
import { GiveUp } from "../../../src/index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import { anybody } from "./calls.ts";

const hourMs = 3_600_000;
const quiet = { onError: () => undefined };

async function start() {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const run = async <T>(call: Promise<T>): Promise<T> => {
    let isOver = false;
    const ending = call.finally(() => (isOver = true));
    await cluster.until(() => isOver);
    return ending;
  };
  /** The details of the findings by their codes, which must be the same on every node. */
  const explain = async (): Promise<Record<string, string>> => {
    const answers = await run(
      Promise.all(
        cluster.nodes.map(async ({ life }) =>
          (life ?? expect.unreachable()).core.call("explain", {}, anybody),
        ),
      ),
    );
    const [first = [], ...others] = answers.map(({ findings }) => findings);
    for (const other of others) expect(other).toEqual(first);
    for (const { summary } of answers) {
      expect(summary.includes("Nothing needs to be done")).toBe(
        first.every(({ severity }) => severity === "info"),
      );
    }
    return Object.fromEntries(first.map(({ code, detail }) => [code, detail]));
  };
  const client = cluster.client();
  await client.createLog("mails");
  return { cluster, client, log: client.log("mails"), explain, run };
}

test("names a queue with dead jobs, without workers, paused, or with jobs that wait", async () => {
  const { cluster, log, explain } = await start();
  const queue = log.queue("senders");
  await log.produce("bad");
  await log.produce("later", { delayMs: hourMs });
  const failing = queue.work(async () => Promise.reject(new GiveUp("550")), quiet);
  await cluster.until(async () => (await queue.status()).dead === 1);
  await failing.close();
  expect(await explain()).toEqual({
    "jobs-dead": "1 job of the queue mails/senders failed permanently.",
  });
  await queue.dropDead();
  expect(await explain()).toEqual({});

  await log.produceBatch(["a", "b", "c"]);
  expect(await explain()).toEqual({
    "no-workers": "No worker is processing the 3 waiting jobs of the queue mails/senders.",
  });
  await queue.pause();
  expect(Object.keys(await explain())).toEqual(["queue-paused"]);
  await queue.resume();

  const stuck = queue.work(async () => new Promise<void>(() => undefined), quiet);
  await cluster.advance(5000);
  expect(await explain()).toEqual({});
  await cluster.advance(180_000);
  expect(await explain()).toEqual({
    "jobs-wait": "Jobs have waited for up to 3 min in the queue mails/senders.",
  });
  await stuck.close({ graceMs: 0 });
});

test.each([{ activeMax: 1 }, { startsMax: 1, startsPerMs: hourMs }])(
  "says that the limit %o holds a queue, but only while it does",
  async (limit) => {
    const { cluster, log, explain } = await start();
    const queue = log.queue("senders", limit);
    await log.produceBatch(["a", "b", "c"]);
    const hang = async (): Promise<void> => new Promise(() => undefined);
    const worker = queue.work(hang, { ...quiet, concurrency: 2 });
    await cluster.advance(70_000);
    expect(Object.keys(await explain())).toEqual(["queue-limited"]);
    await queue.set({ activeMax: 10, startsMax: 10 });
    await cluster.advance(5000);
    expect(Object.keys(await explain())).toEqual(["jobs-wait"]);
    await worker.close({ graceMs: 0 });
  },
);

test("names a schedule that is more than a minute late, until it has run", async () => {
  const { cluster, log, explain } = await start();
  await log.schedule("poll", { everyMs: 1000 }, "tick");
  const { core } = cluster.leader()?.life ?? expect.unreachable();
  const records = core.logs.records(core.logs.idOf("mails") ?? 0);
  vi.spyOn(records, "produce").mockRejectedValue(new Error("No room."));
  const failing = vi.spyOn(core.logs, "records").mockReturnValue(records);
  await cluster.advance(30_000);
  expect(await explain()).toEqual({});
  await cluster.advance(40_000);
  expect((await explain())["schedule-late"]).toMatch(/schedule mails\/poll is \d+ s late.*failed/);
  const reading = readingOf(core, undefined, undefined);
  expect(reading.scheduleCount).toBe(1);
  expect(reading.scheduleOverdueMs).toBeGreaterThan(60_000);
  failing.mockRestore();
  await cluster.advance(3000);
  expect(await explain()).toEqual({});
});

test("names only the queue that holds back retention, until it's deleted", async () => {
  const { cluster, client, explain } = await start();
  await client.createLog("short", { retentionMs: 60_000 });
  const log = client.log("short");
  await log.produceBatch(["a", "b", "c"]);
  await log.queue("forgotten", { from: 1 }).status();
  await log.queue("current", { from: 3 }).status();
  expect(await explain()).not.toHaveProperty("retention-held");
  await cluster.advance(180_000);
  expect((await explain())["retention-held"]).toBe(
    "Retention keeps expired records because of unfinished jobs in the queue short/forgotten. " +
      "In short, it keeps 2 records for that reason.",
  );
  await log.queue("forgotten").delete();
  expect(await explain()).toEqual({});
});

test("counts a cursor's deleted records apart from its lag", async () => {
  const { cluster, log, explain, run } = await start();
  await log.produceBatch(Array<string>(150).fill("x"));
  expect(await log.setCursor("billing", 10)).not.toHaveProperty("deleted");
  expect(await explain()).toEqual({
    "reader-behind": "Up to 140 records are waiting for the cursor mails/billing.",
  });

  const { core, process: clock } = cluster.leader()?.life ?? expect.unreachable();
  await run(core.replica.trim([[core.logs.idOf("mails") ?? 0, 120]]));
  expect(await log.cursors()).toMatchObject([{ offset: 10, lag: 30, deleted: 110 }]);
  expect(await explain()).toEqual({
    "unread-deleted":
      "Retention has deleted 110 records that the cursor mails/billing hadn't reached.",
  });
  const metrics = await run(boundedReadingOf(core, clock, 100));
  expect(metrics).toContain('\nproglog_cursor_lag{log="mails",cursor="billing"} 30\n');
  expect(metrics).toContain('\nproglog_cursor_deleted{log="mails",cursor="billing"} 110\n');
  expect(metrics).toContain("\nproglog_series_left_out 0\n");

  await log.setCursor("billing", 120);
  expect(await explain()).toEqual({});
});
