/** Each limit of a cluster has a gauge, and a finding that names its users before it's reached. */
import { expect, test } from "vitest";

import type { NodeOptions } from "../../../src/agent/options/options.ts";
import { readingOf } from "../../../src/agent/node-metrics.ts";
import { explainLimits, nearShare, ranking } from "../../../src/service/explain/limit-findings.ts";
import { limitsOf, limitTable } from "../../../src/service/explain/limit-table.ts";
import { readerFacts } from "../../../src/service/explain/reader-facts.ts";
import { alertRules } from "../../deploy/monitoring/alerts.ts";
import { codeIn, rowsUnder } from "../../repo/docs/tables.ts";
import { tunedCluster } from "../../support/tuned-cluster.ts";

async function start(nodes: number, options: Partial<NodeOptions> = {}) {
  const cluster = await tunedCluster(nodes, () => options);
  const core = cluster.leader()?.life?.core ?? expect.unreachable();
  return { cluster, core, client: cluster.client() };
}

test("a limit is reported once from 80 % on, until something is deleted", async () => {
  const { client, core } = await start(3, { logsMax: 5 });
  const findings = async () => (await client.cluster.explain()).findings;
  for (const name of ["a", "b", "c"]) await client.log(name, { create: true }).produce(name);
  await client.log("b").produce("more");
  expect(await findings()).toEqual([]);
  await client.createLog("unused");
  expect(await findings()).toMatchObject([
    {
      code: "limit-near",
      detail: expect.stringMatching(
        /80 %: 4 of 5 named logs.* bytes: b .*no records .* unused/,
      ) as string,
      action: expect.stringContaining("proglog logs delete") as string,
    },
  ]);
  expect(readingOf(core, undefined, undefined).limits[0]).toMatchObject({ used: 4, max: 5 });
  await client.deleteLog("unused");
  expect(await findings()).toEqual([]);
});

test("the facts about readers wait to measure rates only if a cursor lags", async () => {
  const { cluster, client, core } = await start(1);
  const { replica, clock, cursors, queues, schedules } = core;
  const parts = { replica, clock, ages: cursors.ages, queues, schedules };
  const collectMs = async () => {
    const startMs = cluster.nowMs;
    let endMs = Infinity;
    void readerFacts({ ...parts, expiredBelow: () => undefined }).then(() => {
      endMs = cluster.nowMs;
    });
    await cluster.advance(1000);
    return endMs - startMs;
  };
  await client.setCursor("reader", 0);
  expect(await collectMs()).toBeLessThan(100);
  await client.produce("unread");
  expect(await collectMs()).toBeCloseTo(250, -2);
});

test("a limit of 0 is never reported", async () => {
  const { client } = await start(1, { logsMax: 0, metricsSeriesMax: 0 });
  await client.setCursor("reader", 0);
  expect((await client.cluster.explain()).findings).toEqual([]);
});

test("each limit counts its use, and names its users", async () => {
  const { cluster, client, core } = await start(1);
  const log = client.log("orders", { create: { keys: true } });
  await log.setCursor("retired", 0);
  await cluster.advance(5000);
  await log.setCursor("recent", 0);
  await log.schedule("yearly", { cron: "@yearly" }, "x".repeat(500));
  const queue = log.queue("packers");
  await queue.add("later", { delayMs: 3_600_000 });
  await client.queue("forgotten").add("never");
  await client.log("people", { create: { keys: true } }).erase("ann");
  const worker = queue.work(() => undefined);
  await queue.job((await queue.add("now")).offset, { waitMs: 5000 });
  const groups = {
    limits: { groupsMax: 9, membersMax: 9, bytesMax: 900 },
    groups: [
      { name: "few", memberCount: 1, bytes: 70 },
      { name: "many", memberCount: 3, bytes: 30 },
    ],
  };
  const options = { logsMax: 9, metricsSeriesMax: 99 };
  const limits = limitsOf({ replica: core.replica, options, groups, progressBytes: 7 });
  const said = limits.map(({ name, used, users }) => [name, `${used} ${users().join(" ")}`]);
  await worker.close();
  const like = (pattern: RegExp): unknown => expect.stringMatching(pattern);
  expect(Object.fromEntries(said)).toEqual({
    logs: like(/^2 .*orders/),
    cursors: like(/^2 .*orders \(2\).*longest: orders\/retired \(\d+ s\) and orders\/recent/),
    queues: like(/^2 .*and no worker: default\/forgotten \(1\)\.$/),
    "queue-workers": like(/^1 .*: orders\/packers \(1\)/),
    "parked-jobs": like(/^1 .*: orders\/packers \(1\)/),
    "blocked-jobs": "0 ",
    "job-pages": "0 ",
    "progress-bytes": like(/^7 .*: orders\/packers/),
    schedules: like(/^1 .*: orders \(1\)/),
    "schedule-bytes": like(/^(5\d\d) .*: orders \(\1\)/),
    erasures: like(/^1 .*: people \(1\)/),
    "kafka-groups": like(/^2 .*: "many"/),
    "kafka-group-members": like(/^3 .*: "many" \(3\)/),
    "kafka-member-bytes": like(/^100 .*: "few" \(70\)/),
    "metric-series": like(/^16 .*: orders \(9\) and default \(7\).*retired/),
  });
});

test("the findings about parked and blocked jobs name the dead ones, and a remedy", async () => {
  const { client, core } = await start(1);
  const log = client.log("orders", { create: true });
  const queue = log.queue("billing", { order: "strict", attempts: 1, from: "earliest" });
  await log.produceBatch(["a", "b", "c", "d", "a", "a"].map((key) => ({ key, value: "bad" })));
  const worker = queue.work(() => Promise.reject(new Error("bad")), { onError: () => undefined });
  await worker.drained();
  await worker.close();
  const parts = { replica: core.replica, options: { logsMax: 9, metricsSeriesMax: 99 } };
  const limits = { queues: { aheadMax: 9, parkedMax: 5 } };
  const all = limitsOf({ ...parts, limits, groups: undefined, progressBytes: 0 });
  expect(explainLimits(all).map(({ detail, action }) => `${detail} ${action}`)).toEqual([
    expect.stringMatching(/"parked-jobs".* 4 of 5 .*Dead jobs make up 4 .*orders\/billing.* drop /),
    expect.stringMatching(/"blocked-jobs".* 2 of 2 jobs behind a dead .*orders\/billing.* retry /),
  ]);
});

test("nobody looks for the users of a limit that is far away", () => {
  const limit = { name: "a", used: 79, max: 100, what: "", action: "" };
  expect(explainLimits([{ ...limit, users: () => expect.unreachable() }])).toEqual([]);
});

test("a finding names only the five largest users", () => {
  const terms = { sizeOf: (size: number) => size, nameOf: () => "n" };
  expect(ranking("Most", [3, 9, 0, 1, 7, 2, 8, 4], terms)).toEqual([
    "Most: n (9), n (8), n (7), n (4) and n (3).",
  ]);
  expect(ranking("Most", [0], terms)).toEqual([]);
});

test("the manual lists each limit, and the alert has the finding's share", () => {
  const rows = rowsUnder("docs/reference/metrics.md", "limit", "counts");
  expect(rows.map(([name]) => codeIn(name))).toEqual(Object.keys(limitTable));
  const rule = alertRules.find(({ alert }) => alert === "ProglogLimitNear");
  expect(rule).toHaveProperty("expr", expect.stringContaining(`>= ${nearShare}`));
});

test("a lone explanation waits for nothing, but frequent ones are spaced", async () => {
  const { cluster, client } = await start(1);
  const explainMs = async () => {
    const startMs = cluster.nowMs;
    await client.cluster.explain();
    return cluster.nowMs - startMs;
  };
  await cluster.advance(1000);
  expect(await explainMs()).toBeLessThan(100);
  expect(await explainMs()).toBeGreaterThan(200);
});
