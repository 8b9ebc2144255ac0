/** What findings and metrics say about compaction and erasure. */
import { expect, onTestFinished, test, vi } from "vitest";

import { boundedReadingOf, readingOf } from "../../../../src/agent/node-metrics.ts";
import { explainCleaning } from "../../../../src/service/cleaning/findings.ts";
import { TestCluster } from "../../../../src/testing/index.ts";
import { start } from "./world.ts";

const minuteMs = 60_000;

test("compaction is behind after a quarter of an hour, or as soon as it fails", () => {
  const explain = (...logs: [string, number, string?][]) =>
    explainCleaning({
      compacted: logs.map(([log, dueMs, error]) => ({
        log,
        dueMs,
        error,
        bytes: 9,
        dirtyBytes: 9,
      })),
      erasing: [{ log: "a", pending: 1, valuesRemoved: 0, stuckMs: 55 * minuteMs, waitsFor: [] }],
    });
  expect(explain(["a", 14 * minuteMs])).toEqual([]);
  expect(explain(["a", 16 * minuteMs], ["b", 0], ["c", 20 * minuteMs])).toMatchObject([
    {
      code: "compaction-behind",
      detail: "Compaction has been due for up to 20 min in the logs c and a.",
    },
  ]);
  expect(explain(["a", 0, "It is damaged."])[0]?.detail).toMatch(/In a, .* It is damaged\.$/);
});

test("an erasure that waits for a member is reported, and its jobs aren't lost ones", async () => {
  const cluster = await TestCluster.start({ nodes: 3, seed: 1 });
  onTestFinished(async () => cluster.close());
  const client = cluster.client();
  const findings = async () =>
    (await client.cluster.explain()).findings.filter(({ code }) => /erasure|skipped/.test(code));
  const leader = () => cluster.leader()?.life ?? expect.unreachable();
  await client.createLog("users", { keys: true });
  const log = client.log("users");
  await log.produce("unrelated");
  await log.produce("secret", { key: "ann" });
  await log.queue("mails", { create: true }).status();
  const [down = expect.unreachable()] = cluster.followers();
  await down.stop();
  await log.erase("ann");
  await log.erasures();
  await cluster.advance(15_000);
  expect(await log.queue("mails").status()).toMatchObject({ skipped: 1, erased: 1 });
  expect(await findings()).toEqual([]);
  const { core, process: clock } = leader();
  let text = "";
  void boundedReadingOf(core, clock, 100).then((read) => (text = read));
  await cluster.until(() => text !== "");
  expect(text).toContain('state="skipped"} 0\n');

  // With a member down, the cluster doesn't rest, so simulating an hour would take long.
  const facts = core.cleaning.facts();
  const erasing = facts.erasing.map((one) => ({ ...one, stuckMs: one.stuckMs + 60 * minuteMs }));
  const later = vi.spyOn(core.cleaning, "facts").mockReturnValue({ ...facts, erasing });
  const [stuck, ...others] = await findings();
  expect([stuck?.code, others]).toEqual(["erasure-stuck", []]);
  expect(stuck?.detail).toMatch(new RegExp(`in the log users\\..* waits for .*${down.name}`));
  const reading = readingOf(leader().core, undefined, undefined);
  expect(reading).toMatchObject({ pendingErasureCount: 1, valuesRemovedCount: 0 });
  expect(reading.erasureStuckMs).toBeGreaterThan(60 * minuteMs);

  later.mockRestore();
  await down.restart();
  await cluster.until(async () => (await log.erasures())[0]?.state === "values-removed");
  expect(await findings()).toEqual([]);
});

const withRetention = { nodes: 1, options: { retentionMs: minuteMs, segmentBytes: 2 ** 20 } };

test.each([
  ["users", true],
  ["users", false],
  ["default", false],
])("the compacted log %s has only its own retention; new: %s", async (log, compact) => {
  const world = await start({ compact }, { ...withRetention, log });
  await world.set({ compact: true });
  expect(await world.describe()).toMatchObject({ retentionMs: 0 });
  expect(explainCleaning(world.core().cleaning.facts())).toEqual([]);
  for (const key of ["a", "b", "c", "d"]) await world.add({ key, value: Buffer.alloc(600_000) });
  await world.cluster.advance(3 * minuteMs);
  expect(await world.describe()).toMatchObject({ startOffset: 0 });
  await world.set({ retentionMs: 2 * minuteMs });
  const isTrimmed = () => world.core().replica.logs.boundsOf(world.id).startOffset > 0;
  await world.cluster.until(isTrimmed, { timeoutMs: 120 * minuteMs });
});

test("turning compaction on keeps a log's own retention", async () => {
  const world = await start({ retentionMs: 2 * minuteMs }, withRetention);
  expect((await world.set({ compact: true })).log.retentionMs).toBe(2 * minuteMs);
  await world.set({ compact: false, retentionMs: minuteMs });
  const { log } = await world.set({ compact: true, retentionMs: minuteMs });
  expect(log.retentionMs).toBe(minuteMs);
});

test("turning compaction on keeps a topic's retention.ms, even if it equals the node's", async () => {
  const { core, run, call } = await start({}, withRetention);
  const config = { "retention.ms": String(minuteMs) };
  await run(core().topics.create("prices", 1, { config, retentionMs: minuteMs }));
  const { log } = await call("putLog", { log: "prices", settings: { compact: true } });
  expect(log.retentionMs).toBe(minuteMs);
});

test("a compacted log with a copy of the node's retention is reported", async () => {
  const world = await start({ compact: true, retentionMs: minuteMs }, withRetention);
  const codes = () => explainCleaning(world.core().cleaning.facts()).map(({ code }) => code);
  expect(codes()).toEqual(["compaction-with-retention"]);
  for (const retentionMs of [0, 2 * minuteMs]) {
    await world.set({ retentionMs });
    expect(codes()).toEqual([]);
  }
});
