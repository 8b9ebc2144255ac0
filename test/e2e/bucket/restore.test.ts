/**
 * `proglog restore s3://…` and `proglog bucket`, with real nodes and a real S3 server.
 */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { expect, onTestFinished, test, vi } from "vitest";

import { openBucket } from "../../../src/agent/bucket/open-bucket.ts";
import { Client } from "../../../src/client/client.ts";
import { listAll } from "../../../src/storage/bucket/bucket.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { until } from "../../support/cluster/poll.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { skipWithout } from "../../support/needs.ts";
import { s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
const small = ["--max-record-bytes", "256KiB", "--segment-bytes", "1MiB", "--compress"];
const quick = ["--backup-interval-ms", "100", "--log-level", "debug"];
const large = Array.from({ length: 30 }, (_, at) => `${at} `.repeat(100_000).slice(0, 200_000));

interface Ended {
  readonly code: unknown;
  readonly out: string;
  readonly err: string;
}

async function proglog(...args: string[]): Promise<Ended> {
  const env = { ...cleanEnvironment(), ...s3Environment };
  return new Promise((resolve) => {
    execFile(process.execPath, [bin, ...args], { env }, (error, out, err) => {
      resolve({ code: error?.code ?? 0, out, err });
    });
  });
}

function clientOf(nodes: readonly NodeProcess[]): Client {
  const client = new Client({
    servers: nodes.map((node) => node.rpcAddr),
    deliveryTimeoutMs: 60_000,
  });
  onTestFinished(async () => client.close());
  return client;
}

async function textsOf(client: Client, log: string): Promise<string[]> {
  const texts = [];
  for await (const record of client.log(log).consume()) texts.push(record.text());
  return texts;
}

/** Copies `inputs` to `outputs`, each record once. With a signal, it follows the log. */
async function pipe(client: Client, signal?: AbortSignal): Promise<void> {
  const options = { cursor: "pipe", follow: signal !== undefined, signal };
  for await (const record of client.log("inputs").consume(options)) {
    await client.log("outputs").produce(record.text(), { after: record, signal });
  }
}

/** The field `index` of these log events, in all nodes. */
function indexesOf({ nodes }: TestCluster, event: string): number[] {
  const lines = nodes.flatMap(({ logPath }) => readFileSync(logPath, "utf8").split("\n"));
  const found = lines.filter((line) => line.includes(`"${event}"`));
  return found.map((line) => Number(/"index":(\d+)/.exec(line)?.[1] ?? 0));
}

/** Waits until the leader has reported the upload of everything that is acknowledged now. */
async function untilUploaded(cluster: TestCluster): Promise<void> {
  const { commitIndex } = await (await cluster.leader()).status();
  const isUploaded = (): boolean =>
    indexesOf(cluster, "backup-base-taken").length > 0 &&
    indexesOf(cluster, "backup-uploaded").some((index) => index >= commitIndex);
  await until("the upload", async () => isUploaded() || undefined);
}

/** Kills all nodes while inputs are appended and piped. @returns How many were safe by then. */
async function destroyUnderLoad(cluster: TestCluster, client: Client) {
  const stop = new AbortController();
  const { signal } = stop;
  let inputCount = 0;
  const load = async (): Promise<void> => {
    for (; ; inputCount += 1) await client.log("inputs").produce(`${inputCount}`, { signal });
  };
  const working = Promise.allSettled([pipe(client, signal), load()]);
  const outputCount = await until("the pipe to run", async () => {
    const count = await client.log("outputs").endOffset();
    return count > 20 ? count : undefined;
  });
  const safe = { inputCount, outputCount };
  await untilUploaded(cluster);
  await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
  stop.abort();
  await working;
  return safe;
}

test("a destroyed cluster comes back from its bucket, now or as it was before", async (context) => {
  skipWithout(context, "garage", whyNoS3Server);
  const server = await S3Server.start();
  onTestFinished(async () => server.close());
  const address = server.address("restore");
  const place = [address, "--bucket-endpoint", server.endpoint];
  const prepared = async (count: number): Promise<TestCluster> => {
    const cluster = new TestCluster();
    onTestFinished(async () => cluster.close());
    const flags = [...small, ...quick, ...calmFlags, ...server.flags("restore")];
    const launch = { env: s3Environment };
    for (let at = 0; at < count; at += 1) await cluster.prepare(flags, { launch });
    return cluster;
  };
  const lost = await prepared(3);
  for (const node of lost.nodes) node.start();
  const { clusterId: lostId } = await lost.untilVoters(3);
  const client = clientOf(lost.nodes);
  for (const name of ["inputs", "outputs", "doomed"]) await client.createLog(name);
  const { id: largeLog } = await client.createLog("large", { localBytes: 2 ** 20 });
  for (const text of large) await client.log("large").produce(text);
  await until("evictions", async () => indexesOf(lost, "segment-evicted")[2]);
  await untilUploaded(lost);
  const { timestampMs } = await client.log("doomed").produce("still wanted");
  await until(
    "time to pass",
    async () => (await client.produce("")).timestampMs > timestampMs || undefined,
  );
  await client.deleteLog("doomed");
  const safe = await destroyUnderLoad(lost, client);

  const [now, before] = [await prepared(1), await prepared(1)];
  const restored = await proglog("restore", ...place, "--data-dir", now.node(0).dataDir);
  expect(restored).toMatchObject({ code: 0, err: expect.stringContaining("only there") as string });
  expect(restored.out).toContain(`--bucket ${address} --bucket-endpoint`);
  expect((await inspectDirectory(now.node(0).dataDir)).faults).toEqual([]);
  const earlier = ["--until", new Date(timestampMs).toISOString(), "--cluster", lostId];
  const into = ["--data-dir", before.node(0).dataDir];
  expect(await proglog("restore", ...place, ...earlier, ...into)).toMatchObject({ code: 0 });
  expect(await proglog("bucket", "check", ...place)).toMatchObject({ code: 0 });

  // The restore must stop at a flipped byte, and `check` must find it.
  for (const [name, value] of Object.entries(s3Environment)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const unused = join(now.directory, "unused");
  const expectFound = async (prefix: string): Promise<void> => {
    const key = await flipLast({ address, endpoint: server.endpoint }, `${lostId}/${prefix}`);
    const { code, err } = await proglog(
      "restore",
      ...place,
      "--cluster",
      lostId,
      "--data-dir",
      unused,
    );
    expect([code, err.includes(key), existsSync(unused)]).toEqual([1, true, false]);
    const checked = await proglog("bucket", "check", ...place);
    expect([checked.code, checked.out.includes(key)]).toEqual([1, true]);
  };
  // The first segment of `large`, which is evicted.
  await expectFound(`segments/${`${largeLog}`.padStart(10, "0")}/${"0".repeat(20)}`);
  const unread = ["--cluster", lostId, "--data-dir", join(now.directory, "unread"), "--skip-check"];
  const hasty = await proglog("restore", ...place, ...unread);
  expect([hasty.code, hasty.err.includes("weren't read")]).toEqual([0, true]);
  await expectFound("journal/");
  expect(await proglog("bucket", "forget", lostId, ...place, "--yes")).toMatchObject({
    code: 0,
  });

  for (const cluster of [now, before]) cluster.node(0).start();
  const { clusterId } = await now.untilVoters(1);
  const again = clientOf(now.nodes);
  const inputs = await textsOf(again, "inputs");
  expect(inputs.length).toBeGreaterThanOrEqual(safe.inputCount);
  expect(inputs).toEqual(inputs.map((_, at) => `${at}`));
  expect(await again.log("outputs").endOffset()).toBeGreaterThanOrEqual(safe.outputCount);
  await pipe(again);
  expect(await textsOf(again, "outputs")).toEqual(inputs);
  expect((await textsOf(again, "large")).join() === large.join()).toBe(true);
  expect((await again.logs()).map(({ name }) => name)).not.toContain("doomed");
  await before.untilVoters(1);
  expect(await textsOf(clientOf(before.nodes), "doomed")).toEqual(["still wanted"]);

  const own = ["--server", now.node(0).rpcAddr, "--json"];
  const saved = await proglog("backup", join(now.directory, "all"), "--all", ...own);
  expect((JSON.parse(saved.out) as { bytes: number }).bytes).toBeGreaterThan(6_000_000);
  await proglog("backup", join(now.directory, "one"), "--log", "large", ...own);
  await proglog("restore", join(now.directory, "one"), "--data-dir", unused);
  const { checkpoint } = (await inspectDirectory(unused)).held;
  const one = { row: { localBytes: 2 ** 20 }, state: { endOffset: 30 } };
  expect(checkpoint).toMatchObject({ format: 13, named: { logs: [one] } });

  await untilUploaded(now);
  const third = ["--cluster", clusterId, "--data-dir", join(now.directory, "third"), "--json"];
  const { count } = JSON.parse(saved.out) as { count: number };
  expect(JSON.parse((await proglog("restore", ...place, ...third)).out)).toMatchObject({ count });
  const { out } = await proglog("bucket", "list", ...place);
  expect(out).toContain(`${clusterId}\n  restore  20`);
  expect(out).not.toContain(lostId);
}, 300_000);

test("offloaded records move or are downloaded, even if the store's files are damaged", async (context) => {
  skipWithout(context, "garage", whyNoS3Server);
  const [server, cluster] = [await S3Server.start(), new TestCluster()];
  onTestFinished(async () => server.close());
  onTestFinished(async () => cluster.close());
  const flags = [...small.slice(0, -1), ...quick, ...calmFlags, ...server.flags("from")];
  await cluster.prepare(flags, { launch: { env: s3Environment } });
  cluster.node(0).start();
  const client = clientOf(cluster.nodes);
  await client.createLog("large", { localBytes: 1 });
  await untilUploaded(cluster);
  for (const text of large.slice(0, 13)) await client.log("large").produce(text);
  await until("evictions", async () => indexesOf(cluster, "segment-evicted")[1]);
  expect(await proglog("bucket", "base", "--server", cluster.node(0).rpcAddr)).toMatchObject({
    code: 0,
  });
  await cluster.node(0).kill9();
  const endpoint = ["--bucket-endpoint", server.directEndpoint];
  const restore = async (name: string, ...more: string[]): Promise<Ended> =>
    proglog(
      "restore",
      server.address("from"),
      ...endpoint,
      "--data-dir",
      join(cluster.directory, name),
      ...more,
    );

  await server.createBucket("other");
  expect((await restore("moved", "--to-bucket", "s3://other/to")).out).toContain(
    "--bucket s3://other/to ",
  );
  expect((await proglog("bucket", "list", "s3://other/to", ...endpoint)).out).toContain(
    "in 2 objects",
  );

  // This hits the journal too. Without --cluster, the restore shows that the source got no copies.
  expect(server.damageFilesWith("2 2 2 2 ")).toBeGreaterThan(0);
  const [checked, local] = await Promise.all([
    proglog("bucket", "check", server.address("from"), ...endpoint),
    restore("local", "--local", "--accept-damage", "--json"),
  ]);
  expect([checked.code, checked.out.includes("/segments/")]).toEqual([1, true]);
  expect(local.code, local.err).toBe(0);
  expect(JSON.parse(local.out)).toMatchObject({ holes: [{ log: "large", from: 0, to: 5 }] });
  expect((await inspectDirectory(join(cluster.directory, "local"))).faults).toEqual([]);
}, 300_000);

test("a cluster moves to another store, and needs nothing of the old one", async (context) => {
  skipWithout(context, "garage", whyNoS3Server);
  const site = async () => {
    const [server, cluster] = [await S3Server.start(), new TestCluster()];
    onTestFinished(async () => server.close());
    onTestFinished(async () => cluster.close());
    const flags = [...small, ...quick, ...calmFlags, ...server.flags("shop")];
    await cluster.prepare(flags, { launch: { env: s3Environment } });
    const place = [server.address("shop"), "--bucket-endpoint", server.endpoint];
    return { cluster, node: cluster.node(0), place };
  };
  const [old, next] = [await site(), await site()];
  const texts = large.slice(0, 13);
  old.node.start();
  const client = clientOf([old.node]);
  await client.createLog("large", { localBytes: 1 });
  await untilUploaded(old.cluster);
  for (const text of texts) await client.log("large").produce(text);
  await until("evictions", async () => indexesOf(old.cluster, "segment-evicted")[1]);
  const { clusterId } = await old.node.status();
  await old.node.terminate();

  const done = { code: 0 };
  expect(
    await proglog("restore", ...old.place, "--data-dir", next.node.dataDir, "--local"),
  ).toMatchObject(done);
  next.node.start();
  await until("evictions", async () => indexesOf(next.cluster, "segment-evicted")[1]);
  const { commitIndex } = await next.node.status();
  await untilUploaded(next.cluster);
  expect(
    await proglog("bucket", "check", ...next.place, "--to-entry", `${commitIndex}`),
  ).toMatchObject(done);
  expect(await proglog("bucket", "forget", clusterId, ...old.place, "--yes")).toMatchObject(done);
  expect(await textsOf(clientOf([next.node]), "large")).toEqual(texts);
}, 300_000);

/** Changes one bit of the last object whose key starts like this. @returns Its key. */
async function flipLast(place: Parameters<typeof openBucket>[0], prefix: string): Promise<string> {
  const bucket = await openBucket(place);
  const { signal } = new AbortController();
  let last = "";
  for await (const { key } of listAll(bucket, { prefix }, signal)) last = key;
  const bytes = await bucket.get(last, undefined, signal);
  bytes.writeUInt8(bytes.readUInt8(30) ^ 1, 30);
  await bucket.put(last, [bytes], signal);
  bucket.close();
  return last;
}

test("restore names the cluster that has replaced the chosen one, even in a dry run", async (context) => {
  skipWithout(context, "garage", whyNoS3Server);
  const server = await S3Server.start();
  onTestFinished(async () => server.close());
  const place = [server.address("twice"), "--bucket-endpoint", server.endpoint];
  const liveAndDie = async (restoredId?: string) => {
    const cluster = new TestCluster();
    onTestFinished(async () => cluster.close());
    const flags = [...quick, ...server.flags("twice")];
    const node = await cluster.prepare(flags, { launch: { env: s3Environment } });
    if (restoredId !== undefined) {
      const { code, err } = await proglog(
        "restore",
        ...place,
        "--data-dir",
        node.dataDir,
        "--replace",
      );
      expect([code, err.includes("Warning")]).toEqual([0, false]);
    }
    node.start();
    const { clusterId } = await cluster.untilVoters(1);
    await clientOf([node]).produce("hello");
    await untilUploaded(cluster);
    await node.kill9();
    return { id: clusterId, unused: join(cluster.directory, "unused") };
  };
  const first = await liveAndDie();
  const { id, unused } = await liveAndDie(first.id);
  const restore = async (...flags: string[]) =>
    proglog("restore", ...place, "--data-dir", unused, ...flags);
  const warning = expect.stringMatching(
    `${first.id} was replaced by ${id}.* --cluster ${id}`,
  ) as string;

  const tried = await restore("--cluster", first.id, "--dry-run");
  expect(tried).toMatchObject({ code: 0, err: warning });
  expect(tried.out).toContain(`Would restore cluster ${first.id}`);
  const newest = await restore("--cluster", id, "--dry-run", "--json");
  expect([JSON.parse(newest.out), newest.err]).toMatchObject([
    { backupClusterId: id, replacedBy: [] },
    "",
  ]);
  expect(await restore("--cluster", id, "--dry-run", "--until", "-1h")).toMatchObject({ code: 1 });
  expect(existsSync(unused)).toBe(false);

  expect(await restore("--cluster", first.id, "--replace")).toMatchObject({
    code: 2,
    err: warning,
  });
  expect(existsSync(unused)).toBe(false);
  const done = await restore("--cluster", first.id, "--replace", "--until", "-1ms", "--json");
  expect(done).toMatchObject({ code: 0, err: warning });
  expect(JSON.parse(done.out)).toMatchObject({ replacedBy: [id] });
});
