/** What findings, metrics, descriptions and the command say about a simulated bucket. */
import { PassThrough } from "node:stream";

import { expect, onTestFinished, test } from "vitest";

import type { NodeCore } from "../../../src/agent/node-core.ts";
import { boundedReadingOf, readingOf } from "../../../src/agent/node-metrics.ts";
import { runProglog } from "../../../src/cli/proglog/command-line.ts";
import { Metrics } from "../../../src/observability/metrics.ts";
import { explainBucket } from "../../../src/service/bucket/findings.ts";
import { SimulatedBucket } from "../../../src/testing/bucket/simulated-bucket.ts";
import type { TestCluster, TestNode } from "../../../src/testing/index.ts";
import { read } from "../../repo/tidy/tree.ts";
import { startBucketCluster } from "../../support/bucket-cluster.ts";
import type { BucketCluster, BucketClusterOptions } from "../../support/bucket-cluster.ts";
import { drained } from "../../support/drained.ts";
import { surroundingsOf } from "../cli/proglog/run-with.ts";

const address = "s3://simulated/proglog";

/** Starts a cluster, and lets it take its first base. */
async function start(options?: BucketClusterOptions): Promise<BucketCluster> {
  const world = await startBucketCluster(options);
  await world.cluster.client().produce("first");
  await world.cluster.advance(3000);
  return world;
}

/** Appends records that fill several segments. */
async function fill(cluster: TestCluster, log = "default"): Promise<void> {
  const client = cluster.client();
  for (let count = 0; count < 20; count += 1) await client.log(log).produce("x".repeat(1000));
}

function leaderOf(cluster: TestCluster): TestNode {
  return cluster.leader() ?? expect.unreachable("a leader");
}

/** The findings as a follower reports them, each as `severity code member`. */
async function findingsOf(cluster: TestCluster): Promise<string[]> {
  const via = (cluster.followers()[0] ?? leaderOf(cluster)).rpcAddr;
  const { findings } = await cluster.client({ servers: [via] }).cluster.explain();
  return findings.map(({ severity, code, member }) => `${severity} ${code} ${member?.name ?? "-"}`);
}

function coreOf({ life }: TestNode): NodeCore {
  return life?.core ?? expect.unreachable("a running node");
}

async function scrape(node: TestNode): Promise<string> {
  const core = coreOf(node);
  return (await new Metrics(() => readingOf(core, undefined, undefined)).text()).body;
}

/** The gauges of the bucket, without the start of their names. */
async function gaugesOf(node: TestNode): Promise<Record<string, number>> {
  const lines = (await scrape(node)).matchAll(/^proglog_((?:backup|bucket)_\w+) (.*)$/gm);
  return Object.fromEntries([...lines].map(([, name, value]) => [name, Number(value)]));
}

async function printed(cluster: TestCluster, line: string): Promise<string> {
  const stdout = new PassThrough();
  await runProglog(line.split(" "), surroundingsOf(cluster.client(), [], stdout));
  return drained(stdout);
}

const quiet = { bucket_failing_seconds: 0, bucket_missing_objects: 0, bucket_is_unused: 0 };

test("without a bucket, nothing mentions one until a log gets a local limit", async () => {
  const { cluster } = await start({ nodes: 1, options: { bucket: undefined } });
  expect(JSON.stringify(await cluster.client().cluster.explain())).not.toMatch(/bucket|backup/);
  expect(await scrape(leaderOf(cluster))).not.toMatch(/proglog_(backup|bucket)/);
  await cluster.client().createLog("orders", { localBytes: 1, localMs: 1 });
  await fill(cluster, "orders");
  await cluster.advance(3000);
  expect(await cluster.client().logs({ prefix: "o" })).toMatchObject([{ localOffset: 0 }]);
  expect(await printed(cluster, "status --explain")).toContain(
    "The local limit of the log orders has no effect, because there is no bucket.",
  );
  await printed(cluster, "logs set orders --local-bytes 0 --local-ms 0");
  expect(await findingsOf(cluster)).toEqual([]);
});

test("a bucket that works causes no finding, and has each gauge of the panels and alerts", async () => {
  const { cluster } = await start();
  expect(await findingsOf(cluster)).toEqual([]);
  const [follower = leaderOf(cluster)] = cluster.followers();
  const { bucket } = await cluster.client({ servers: [follower.rpcAddr] }).cluster.explain();
  expect(bucket).toEqual({
    address,
    backupLagMs: 0,
    pendingBytes: 0,
    verifiedAt: expect.any(String),
  });
  expect(await printed(cluster, "status --explain")).toContain(
    `\nThe bucket is ${address}. The backup is up to date.\n`,
  );
  const usual = { ...quiet, backup_interval_seconds: 0.1 };
  const gauges = await gaugesOf(leaderOf(cluster));
  expect(gauges).toEqual({
    ...usual,
    backup_lag_seconds: 0,
    bucket_pending_bytes: 0,
    backup_is_damaged: 0,
    backup_keep_is_lowered: 0,
    bucket_foreign_objects: 0,
    backup_verified_timestamp_seconds: Date.parse(bucket?.verifiedAt ?? "") / 1000,
  });
  expect(await gaugesOf(follower)).toEqual(usual);
  const queries = read("deploy/grafana/proglog.json") + read("deploy/prometheus/alerts.yaml");
  const used = new Set(queries.match(/(?<=proglog_)(backup|bucket)_\w+/g));
  expect(used).toEqual(new Set(Object.keys(gauges)));
});

test.each([
  ["down", "warning", "is down or too slow"],
  ["hang", "warning", "is down or too slow"],
  ["refused", "error", "refuses requests"],
  ["full", "error", "is full"],
] as const)("the fault %s is reported until it ends", async (fault, severity, words) => {
  const { cluster, store } = await start();
  const leader = leaderOf(cluster);
  store.faults.set("*", fault);
  await fill(cluster);
  await cluster.advance(15_000);
  expect(await findingsOf(cluster)).toEqual([
    `${severity} bucket-failing ${leader.name}`,
    "warning backup-behind -",
  ]);
  expect(await printed(cluster, "status --explain")).toContain(`The bucket ${address} ${words}`);
  const gauges = await gaugesOf(leader);
  for (const name of ["backup_lag_seconds", "bucket_failing_seconds", "bucket_pending_bytes"])
    expect(gauges[name], name).toBeGreaterThan(10);
  store.faults.clear();
  await cluster.advance(10_000);
  expect(await findingsOf(cluster)).toEqual([]);
  expect(await gaugesOf(leader)).toMatchObject({ ...quiet, backup_lag_seconds: 0 });
});

test("a long interval isn't a slow bucket, but a late upload is", async () => {
  const options = { backupIntervalMs: 30_000 };
  const { cluster, store } = await start({ nodes: 1, options, bucketLimits: { requestMs: 1e6 } });
  await cluster.advance(40_000);
  await cluster.client().produce("waits");
  store.faults.set("*", { delayMs: 100_000 });
  await cluster.advance(20_000);
  expect((await gaugesOf(leaderOf(cluster)))["backup_lag_seconds"]).toBeGreaterThan(15);
  expect(await findingsOf(cluster)).toEqual([]);
  await cluster.advance(25_000);
  expect(await findingsOf(cluster)).toEqual(["warning backup-behind -"]);
});

test("a follower whose credentials are refused is named", async () => {
  const { cluster, store } = await start();
  const [, follower = leaderOf(cluster)] = cluster.followers();
  store.faults.set(follower.name, "refused");
  await follower.restart();
  await cluster.advance(3000);
  expect(await findingsOf(cluster)).toEqual([`warning bucket-failing ${follower.name}`]);
  expect((await gaugesOf(follower))["bucket_failing_seconds"]).toBeGreaterThan(0);
});

test.each([undefined, "s3://other"])("a node with the bucket %s is named", async (other) => {
  let odd = "";
  const { cluster } = await start({ optionsOf: (name) => (name === odd ? { bucket: other } : {}) });
  const [, node = leaderOf(cluster)] = cluster.followers();
  odd = node.name;
  await node.restart();
  await cluster.advance(3000);
  expect(await findingsOf(cluster)).toEqual([`warning bucket-differs ${odd}`]);
  expect(await gaugesOf(node)).toMatchObject(quiet);
  await cluster.client().cluster.transferLeader(coreOf(node).replica.status().id);
  await cluster.advance(1000);
  expect(await findingsOf(cluster)).toEqual([`error bucket-differs ${odd}`]);
  expect(await gaugesOf(node)).toMatchObject({ bucket_is_unused: 1 });
});

test("an offloaded log shows its local part, and lost objects are reported", async () => {
  const { cluster, store, time } = await start({ nodes: 1, bucketLimits: { sweepMs: 5000 } });
  await cluster.client().createLog("orders", { localBytes: 5000 });
  await fill(cluster, "orders");
  await cluster.advance(3000);
  const [log] = await cluster.client().logs({ prefix: "orders" });
  const { bytes = 0, localOffset = 0, localBytesUsed: used = 0 } = log ?? {};
  expect([localOffset > 0, used >= 5000, used < bytes / 2]).toEqual([true, true, true]);
  expect(await printed(cluster, "logs show orders")).toMatch(
    new RegExp(
      `^local limit +5000 ?B?\nbytes on disk +${used}\non disk from +${localOffset}$`,
      "m",
    ),
  );
  expect(await printed(cluster, "logs")).toMatch(new RegExp(`ON DISK +LOCAL LIMIT[^]* ${used} `));
  expect(await printed(cluster, "topics show orders")).toMatch(new RegExp(`on disk +${used}\n`));
  const core = coreOf(leaderOf(cluster));
  const text = await time.wait(boundedReadingOf(core, time.clock, 100));
  expect(text).toContain(`proglog_per_log_bytes{log="orders"} ${used}\n`);
  expect(readingOf(core, undefined, undefined).recordBytes).toBeLessThan(bytes / 2);

  await cluster.client().createLog("orders", { compact: true, force: true });
  expect(await findingsOf(cluster)).toEqual(["warning local-limit-ignored -"]);
  await cluster.client().createLog("orders", { compact: false });
  store.lose(store.keys("").find((key) => key.includes("/segments/")) ?? "");
  await cluster.advance(15_000);
  expect(await findingsOf(cluster)).toEqual(["error bucket-objects-missing -"]);
  expect(await gaugesOf(leaderOf(cluster))).toMatchObject({ bucket_missing_objects: 1 });
});

const healthy = {
  address,
  clusterAddress: address,
  failure: undefined,
  error: undefined,
  intervalMs: 1000,
  isForked: false,
  isCopying: false,
  backupLagMs: 0,
  pendingBytes: 0,
  missingCount: 0,
};

test.each([
  [{ isForked: true }, "error bucket-forked", "proglog-node recover"],
  [{ isCopying: true }, "info bucket-copying", "don't run proglog bucket forget"],
  [{ clusterAddress: undefined }, "warning bucket-unused", "the same --bucket"],
  [{ error: "EIO" }, "warning bucket-work-failed", "damaged data"],
  [
    { failure: { fault: "unavailable", message: "No answer.", forMs: 60_000 } },
    "error bucket-failing",
    "--bucket-endpoint",
  ],
] as const)("%j is the finding %s, with its remedy", (differs, finding, remedy) => {
  const facts = { ...healthy, ...differs };
  const findings = explainBucket({ facts, limited: [] }, { id: "a", name: "n1" }, true);
  expect(findings.map(({ severity, code }) => `${severity} ${code}`)).toEqual([finding]);
  expect(findings[0]?.action).toContain(remedy);
});

test("a compacted log isn't called local if records have been offloaded", () => {
  const limited = [{ log: "prices", isCompacted: true }];
  const facts = { ...healthy, hasEvicted: true };
  const [finding] = explainBucket({ facts, limited }, { id: "a", name: "n1" }, true);
  expect(finding?.detail).toContain("only in the bucket");
});

test("if the store keeps versions, a finding and each erasure say so", async () => {
  Object.defineProperty(SimulatedBucket.prototype, "keepsVersions", {
    value: true,
    configurable: true,
  });
  onTestFinished(() => void Reflect.deleteProperty(SimulatedBucket.prototype, "keepsVersions"));
  const { cluster } = await start();
  expect(await findingsOf(cluster)).toEqual(["info bucket-keeps-versions -"]);
  const log = cluster.client().log("people", { create: { keys: true } });
  const remains = [expect.stringContaining("old versions")];
  expect([await log.erase("ann"), ...(await log.erasures())]).toMatchObject([
    { remains },
    { remains },
  ]);
});
