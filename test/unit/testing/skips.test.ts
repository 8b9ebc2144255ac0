/** `cluster.skip()` passes days with few events, and a program sees what it would have seen. */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import { EventQueue } from "../../../src/testing/event-queue.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClient } from "../../../src/testing/index.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;

async function start(nodes: number) {
  const cluster = await TestCluster.start({ nodes, seed: 5 });
  onTestFinished(async () => cluster.close());
  const seen: string[] = [];
  const errors: unknown[] = [];
  return {
    cluster,
    seen,
    errors,
    client: cluster.client(),
    onError: (error: unknown) => void errors.push(error),
    /** Notes an event with the minute in which it happens. The cluster starts at midnight. */
    note: (what: string): void => {
      seen.push(`${new Date(cluster.clock.wallNow()).toISOString().slice(8, 16)} ${what}`);
    },
  };
}

describe.each([1, 3])("with %i nodes, a skip", (nodes) => {
  test("keeps the order and the times of what is due", async () => {
    const { cluster, client, seen, errors, note, onError } = await start(nodes);
    const jobs = client.log("jobs", { create: true });
    const short = client.log("short", { create: { retentionMs: 30 * hourMs } });
    await short.produce("expires");
    const queue = jobs.queue("q", { backoffMs: 5 * hourMs, backoffMsMax: 5 * hourMs });
    queue.work(
      async (job) => {
        const [{ startOffset } = {}] = await client.logs({ prefix: "short" });
        note(`${job.text()}, start ${startOffset}`);
        if (job.text() === "fails" && job.attempt === 1) throw new Error("once");
      },
      { onError, backoff: () => 5 * hourMs },
    );
    await jobs.schedule("nightly", { cron: "0 4 * * *" }, "nightly");
    await queue.add("last", { delayMs: 50 * hourMs });
    await queue.add("too late", { delayMs: 4 * dayMs });
    await queue.add("fails", { delayMs: hourMs });
    await queue.add("after the expiry", { delayMs: 31 * hourMs });
    cluster.clock.setTimer(2 * hourMs, () => note("timer"));
    cluster.timeoutSignal(29 * hourMs).onabort = () => note("signal");
    const startMs = cluster.nowMs;
    await cluster.skip(3 * dayMs);
    expect(cluster.nowMs - startMs).toBeCloseTo(3 * dayMs);
    expect(seen).toEqual([
      "01T01:00 fails, start 0",
      "01T02:00 timer",
      "01T04:00 nightly, start 0",
      "01T06:00 fails, start 0",
      "02T04:00 nightly, start 0",
      "02T05:00 signal",
      "02T07:00 after the expiry, start 1",
      "03T02:00 last, start 1",
      "03T04:00 nightly, start 1",
    ]);
    expect(errors).toHaveLength(1);
    const { timestampMs } = await short.produce("now");
    expect(cluster.clock.wallNow() - timestampMs).toBeLessThan(100);
  });

  test("takes few events, and loses no lease, claim or share", async () => {
    const { cluster, client, seen, errors, onError } = await start(nodes);
    await client.createLog("work", { keys: true });
    const follow = (name: string, reader: TestClient, cursor: string, shared: boolean): void => {
      const read = async (): Promise<void> => {
        for await (const record of reader.log("work").consume({ follow: true, cursor, shared })) {
          seen.push(`${name} ${record.text()}`);
          await record.commit();
        }
      };
      read().catch(onError);
    };
    const log = client.log("work");
    const queue = log.queue("q", { leaseMs: 1000 });
    queue.work(
      async (job) => {
        seen.push(`attempt ${job.attempt}`);
        await cluster.clock.sleep(2 * dayMs, job.signal);
      },
      { onError },
    );
    follow("holder", cluster.client(), "one", false);
    await cluster.advance(1000);
    follow("standby", cluster.client({ onWarning: () => undefined }), "one", false);
    for (const member of [cluster.client(), cluster.client()]) follow("group", member, "all", true);
    const { offset } = await queue.add("before", { key: "a" });
    await cluster.skip(2 * minuteMs);
    const state = async () => [(await client.cluster.status()).term, await log.cursors()];
    const before = await state();
    const events = vi.spyOn(EventQueue.prototype, "push");
    await cluster.skip(dayMs);
    // With advance(), there are millions.
    expect(events.mock.calls.length).toBeLessThan(5000);
    events.mockRestore();
    expect(await state()).toEqual(before);
    await cluster.skip(2 * dayMs);
    expect(await queue.job(offset)).toMatchObject({ outcome: "done" });
    await queue.pause();
    await log.produce("after", { key: "b" });
    await cluster.advance(1000);
    expect({ errors, seen: seen.toSorted() }).toEqual({
      errors: [],
      seen: ["attempt 1", "group after", "group before", "holder after", "holder before"],
    });
  });
});

test("skipped time counts for rate limits, tenants' intervals and handlers' timeouts", async () => {
  const { cluster, client, seen, note } = await start(1);
  const open = (name: string) => client.log(name, { create: { keys: true } });
  const limited = open("limited").queue("q", { startsMax: 1, startsPerMs: hourMs });
  const tenants = open("tenants").queue("q", { tenantSeparator: "/", tenantIntervalMs: minuteMs });
  const slow = open("slow").queue("q", { attempts: 1 });
  for (const queue of [limited, tenants]) queue.work((job) => note(job.text()));
  slow.work(
    async ({ signal }) => cluster.clock.sleep(dayMs, signal).finally(() => note("timeout")),
    { timeoutMs: 90 * minuteMs, onError: () => undefined },
  );
  await slow.add("slow");
  for (const name of ["l1", "l2", "l3"]) await limited.add(name);
  for (const name of ["t1", "t2"]) await tenants.add(name, { key: "a/1", delayMs: 5 * hourMs });
  await cluster.skip(Temporal.Duration.from({ days: 1 }));
  expect(seen).toEqual([
    "01T00:00 l1",
    "01T01:00 l2",
    "01T01:30 timeout",
    "01T02:00 l3",
    "01T05:00 t1",
    "01T05:01 t2",
  ]);
});

test("a skip compacts a log, and drops dead jobs that expire", async () => {
  const { cluster, client } = await start(1);
  const log = client.log("table", { create: { keys: true, compact: true } });
  for (const value of ["old", "new"]) await log.produce(value, { key: "a" });
  const queue = client.log("jobs", { create: true }).queue("q", { attempts: 1, deadMs: dayMs });
  queue.work(async () => Promise.reject(new Error("always")), { onError: () => undefined });
  await queue.add("dies");
  await cluster.skip(dayMs - minuteMs);
  expect(await queue.status()).toMatchObject({ dead: 1 });
  await cluster.skip(30 * dayMs);
  expect(await queue.status()).toMatchObject({ dead: 0 });
  expect(await Array.fromAsync(log.consume(), (record) => record.text())).toEqual(["new"]);
});

test("a call that waits during a skip ends on time", async () => {
  const { cluster, client, seen, note } = await start(1);
  const queue = client.log("jobs", { create: true }).queue("q");
  const { offset } = await queue.add("has no worker");
  const waiting = queue.job(offset, { waitMs: 10 * minuteMs }).finally(() => note("over"));
  await Promise.allSettled([waiting, cluster.skip(dayMs)]);
  expect(seen).toEqual(["01T00:10 over"]);
});

test.each<[string, (cluster: TestCluster) => void]>([
  ["has crashed", (cluster) => cluster.leader()?.crash()],
  ["is paused", (cluster) => cluster.leader()?.pause()],
  ["is cut off", (cluster) => cluster.partition(cluster.followers())],
])("a job is on time in a skip after the leader %s", async (_, fault) => {
  const { cluster, client, seen, note } = await start(3);
  const queue = client.log("jobs", { create: true }).queue("q");
  queue.work((job) => note(job.text()), { onError: () => undefined });
  await queue.add("due", { delayMs: dayMs });
  fault(cluster);
  await cluster.skip(3 * dayMs);
  expect(seen).toEqual(["02T00:00 due"]);
});

test("the same seed gives the same run", async () => {
  const run = async (): Promise<string> => {
    const { cluster, client } = await start(3);
    const queue = client.log("jobs", { create: true }).queue("q");
    queue.work(() => undefined);
    await queue.add("due", { delayMs: hourMs });
    await cluster.skip(dayMs);
    return cluster.fingerprint;
  };
  expect(await run()).toBe(await run());
});

test.each([undefined, null, -1, Number.NaN, Infinity, "3 days", { days: 3 }])(
  "skip(%o) is refused, and no time passes",
  async (length) => {
    const { cluster } = await start(1);
    const { nowMs } = cluster;
    await expect(cluster.skip(length as number)).rejects.toThrow(/milliseconds/);
    expect(cluster.nowMs).toBe(nowMs);
  },
);
