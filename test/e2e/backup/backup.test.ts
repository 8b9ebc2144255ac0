/**
 * Backup and restore on real processes. A backup of a cluster that keeps writing is restored,
 * offset by offset and byte for byte, as another cluster that goes on from there.
 */
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { keepBackup, locationOf } from "../../../src/cli/proglog/backup/backup-location.ts";
import { backup } from "../../../src/cli/proglog/backup/backup.ts";
import type { BackupOptions } from "../../../src/cli/proglog/backup/backup.ts";
import { restore } from "../../../src/cli/proglog/backup/restore.ts";
import { Client } from "../../../src/client/client.ts";
import { json } from "../../../src/client/grpc/record.ts";
import type { ConsumedRecord } from "../../../src/client/grpc/record.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import { startNode } from "../../../src/index.ts";
import type { EmbeddedNode } from "../../../src/index.ts";
import { BackupWriter } from "../../../src/storage/backup-file.ts";
import type { BackupSummary } from "../../../src/storage/backup-file.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { post } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

/** Small segments and files, so that the log has several of each. */
const flags = ["--max-record-bytes", "256KiB", "--segment-bytes", "1MiB"];

let cluster: TestCluster;
let directory: string;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "proglog-backup-"));
  cluster = await TestCluster.start({ nodeCount: 3, flags });
});

afterAll(async () => {
  await cluster.close();
  rmSync(directory, { recursive: true, force: true });
});

showLogsOnFailure(() => cluster);

function context(stop = new AbortController()) {
  const printed: string[] = [];
  const shown: string[] = [];
  return {
    printed,
    shown,
    stop,
    clock: systemClock,
    random: systemRandom,
    hostname: "here",
    print: (line: string) => void printed.push(line),
    note: () => undefined,
    openOutput: () => expect.unreachable(),
    openInput: () => expect.unreachable(),
    showProgress: (line: string) => void shown.push(line),
    signal: stop.signal,
  };
}

function clientOf(nodes: readonly NodeProcess[]): Client {
  const client = new Client({ servers: nodes.map((node) => node.rpcAddr) });
  onTestFinished(async () => client.close());
  return client;
}

/** A record in a form that can be compared. */
function plain(record: ConsumedRecord): string {
  const { offset, timestampMs, key, headers, isJson, value } = record;
  return JSON.stringify([offset, timestampMs, key, headers, isJson, value.toString("base64")]);
}

async function recordsOf(client: Client, from = 0): Promise<string[]> {
  const found: string[] = [];
  for await (const record of client.consume({ from })) found.push(plain(record));
  return found;
}

/** Appends records of every kind, enough of them for several segments. */
async function fill(client: Client): Promise<void> {
  const named = client.producer({ id: "orders" });
  await named.produce("by a named producer", {
    sequence: 1,
    key: "k",
    headers: { a: "1", ü: "ß" },
  });
  await client.produce(Buffer.from([0, 255, 254, 128, 10]), { key: "binary" });
  await client.produce(json({ nested: [1, null, "x"] }), { headers: { only: "" } });
  await client.produce("");
  await client.produceBatch(["one", { value: "two", key: "2" }, "three"]);
  const [node] = cluster.nodes;
  await post(node?.httpUrl ?? "", { message: "over HTTP", key: "h", headers: { via: "http" } });
  for (let at = 0; at < 30; at += 1) await client.produce(Buffer.alloc(100_000 + at, at));
  await Promise.all(Array.from({ length: 2000 }, async (_, at) => client.produce(`many ${at}`)));
}

async function backUp(name: string, options: Partial<BackupOptions> = {}): Promise<BackupSummary> {
  const servers = cluster.nodes.map((node) => node.rpcAddr);
  return backup(
    { file: join(directory, name), servers, logName: "default", ...options },
    context(),
  );
}

/** Restores a backup to the directory of a new node, without starting the node. */
async function restoredNode(file: string): Promise<{
  readonly restored: TestCluster;
  readonly node: NodeProcess;
  readonly clusterId: string;
}> {
  const restored = new TestCluster();
  onTestFinished(async () => restored.close());
  const node = await restored.prepare(flags);
  const { clusterId } = await restore(
    {
      file: join(directory, file),
      dataDir: node.dataDir,
      nodeName: node.name,
      advertiseRpcAddr: node.rpcAddr,
      advertiseHttpAddr: node.httpAddr,
    },
    context(),
  );
  return { restored, node, clusterId };
}

describe("a backup of a cluster that is being written to", () => {
  let expected: string[];
  let summary: BackupSummary;

  beforeAll(async () => {
    const client = new Client({ servers: cluster.nodes.map((node) => node.rpcAddr) });
    await fill(client);
    let isOver = false;
    const acked: number[] = [];
    const writing = (async () => {
      while (!isOver) acked.push((await client.produce(`meanwhile ${acked.length}`)).offset);
    })();
    await until("writes", async () => (acked.length > 20 ? true : undefined));
    const ackedBefore = acked.at(-1) ?? 0;
    summary = await backUp("full.backup");
    expect(summary.endOffset).toBeGreaterThan(ackedBefore);
    await until("more writes", async () => (acked.at(-1) ?? 0) > summary.endOffset || undefined);
    isOver = true;
    await writing;
    expected = (await recordsOf(client)).slice(0, summary.endOffset);
    await client.close();
  });

  test("has every record acknowledged before it, and leaves no temporary file", async () => {
    const { clusterId } = await cluster.node(0).status();
    expect(summary).toMatchObject({ clusterId, startOffset: 0, count: summary.endOffset });
    expect(expected).toHaveLength(summary.count);
    expect(summary.bytes).toBe(readFileSync(join(directory, "full.backup")).length);
    expect(readdirSync(directory).filter((name) => name.endsWith(".part"))).toEqual([]);
  });

  test("is restored byte for byte as another cluster, which accepts writes and members", async () => {
    const { restored, node, clusterId } = await restoredNode("full.backup");
    expect((await inspectDirectory(node.dataDir)).faults).toEqual([]);
    expect(clusterId).not.toBe(summary.clusterId);
    node.start();
    const status = await restored.untilVoters(1);
    expect(status).toMatchObject({ clusterId, startOffset: 0, endOffset: summary.endOffset });
    const client = clientOf([node]);
    expect(await recordsOf(client)).toEqual(expected);

    const receipt = await client.produce("after", { key: "new" });
    expect(receipt.offset).toBe(summary.endOffset);
    const { timestampMs } = await client.read(summary.endOffset - 1);
    expect(receipt.timestampMs).toBeGreaterThanOrEqual(timestampMs);

    const second = await restored.prepare(flags);
    second.start();
    await second.untilAnswering();
    await until("the second node to have all records", async () => {
      const { endOffset, clusterId: joined } = await second.status();
      return joined === clusterId && endOffset === summary.endOffset + 1 ? true : undefined;
    });
    // Read from the second node alone, which got its records by snapshot.
    const local = await fetch(
      `${second.httpUrl}/Data?offset=${summary.endOffset - 1}&consistency=local`,
    );
    expect(local.status).toBe(200);
    await node.kill9();
    const other = new Client({ servers: [second.rpcAddr], discovery: false });
    onTestFinished(async () => other.close());
    const held: string[] = [];
    for await (const record of other.consume({ consistency: "local" })) held.push(plain(record));
    expect(held.slice(0, summary.count)).toEqual(expected);
    expect(held).toHaveLength(summary.count + 1);

    node.restart();
    await restored.untilLevel();
    await second.terminate();
    await node.terminate();
    expect((await inspectDirectory(node.dataDir)).faults).toEqual([]);
    expect((await inspectDirectory(second.dataDir)).faults).toEqual([]);
  });

  test("keeps its offsets if it starts at a later offset than the log", async () => {
    const from = 1000;
    expect(await backUp("part.backup", { from })).toMatchObject({ startOffset: from });
    const { restored, node } = await restoredNode("part.backup");
    node.start();
    expect(await restored.untilVoters(1)).toMatchObject({ startOffset: from });
    const client = clientOf([node]);
    const found = await recordsOf(client, from);
    expect(found.slice(0, expected.length - from)).toEqual(expected.slice(from));
    await expect(client.read(from - 1)).rejects.toMatchObject({ code: "offset-trimmed" });
    const second = await restored.prepare(flags);
    second.start();
    await second.untilAnswering();
    await until("the second node to have all records", async () => {
      const { startOffset, endOffset } = await second.status();
      return startOffset === from && endOffset === from + found.length ? true : undefined;
    });
  });

  test("is completed even if the node that it reads from is killed", async () => {
    const stop = new AbortController();
    const [victim] = await cluster.followers();
    if (victim === undefined) throw new Error("there is no follower");
    let isKilled = false;
    const killing: Promise<unknown>[] = [];
    const file = join(directory, "killed.backup");
    const servers = cluster.nodes.map((node) => node.rpcAddr);
    const again = await backup(
      { file, servers, logName: "default" },
      {
        ...context(stop),
        // Called while the copy is in progress.
        showProgress: () => {
          if (!isKilled) killing.push(victim.kill9());
          isKilled = true;
        },
      },
    );
    await Promise.all(killing);
    expect(isKilled).toBe(true);
    expect(again.endOffset).toBeGreaterThanOrEqual(summary.endOffset);
    victim.restart();
    await cluster.untilVoters(3);
  });
});

test("logs are restored one by one into the same new cluster", async () => {
  const client = clientOf(cluster.nodes);
  await client.createLog("orders");
  const orders = client.log("orders");
  await orders.produceBatch(["one", { value: "two", key: "2", headers: { a: "b" } }]);
  await backUp("default.backup", { from: 1000 });
  expect(await backUp("orders.backup", { logName: "orders" })).toMatchObject({ count: 2 });
  const expected = [];
  for await (const record of orders.consume()) expected.push(plain(record));

  const { restored, node } = await restoredNode("default.backup");
  const file = join(directory, "orders.backup");
  await restore({ file, dataDir: node.dataDir, logName: "orders" }, context());
  expect((await inspectDirectory(node.dataDir)).faults).toEqual([]);
  node.start();
  await restored.untilVoters(1);
  const second = await restored.prepare(flags);
  second.start();
  await second.untilAnswering();
  // The second node gets the log by snapshot.
  const other = new Client({ servers: [second.rpcAddr], discovery: false });
  onTestFinished(async () => other.close());
  const found = await until("the second node to have the log", async () => {
    const records = [];
    for await (const record of other.log("orders").consume()) records.push(plain(record));
    return records;
  });
  expect(found).toEqual(expected);
  expect(await other.log("orders").produce("three")).toMatchObject({ offset: 2 });
});

test("logs whose records have all expired keep their ends, also on a node that joins", async () => {
  const options = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const started = async (name: string, join?: readonly string[]): Promise<EmbeddedNode> => {
    const node = await startNode({
      ...options,
      dataDir: `${directory}/${name}`,
      ...(join && { join }),
    });
    onTestFinished(async () => node.close());
    return node;
  };
  const old = await started("expired");
  for (const name of ["default", "short"]) {
    await old.client.createLog(name, { retentionMs: 1000 });
    await old.client.log(name).produceBatch(["one", "two", "three"]);
  }
  await until("the records to expire", async () =>
    (await old.client.logs()).some((log) => log.startOffset === 3) ? true : undefined,
  );
  const servers = [old.rpcAddr];
  await backUp("expired-all", { servers, logName: undefined });
  expect(await backUp("expired-short", { servers, logName: "short" })).toMatchObject({ count: 0 });
  // The default log keeps its newest segment for long, so its empty backup is made here.
  await keepBackup(locationOf(join(directory, "expired-default")), systemRandom, async (sink) => {
    const origin = { clusterId: "old", startOffset: 3, takenMs: 1 };
    return new BackupWriter(sink, systemRandom, origin, { kind: "log", log: undefined }).finish();
  });

  for (const [name, files] of Object.entries({ whole: ["all"], single: ["default", "short"] })) {
    const dataDir = join(directory, name);
    for (const file of files) {
      await restore({ file: join(directory, `expired-${file}`), dataDir }, context());
    }
    const first = await started(name);
    const second = await started(`${name}-second`, [first.rpcAddr]);
    await until("the second node to have the logs", async () =>
      (await second.status()).endOffset === 3 ? true : undefined,
    );
    for (const log of ["default", "short"]) {
      expect(await second.client.log(log).produce("four")).toMatchObject({ offset: 3 });
    }
    const local = new Client({ servers: [second.rpcAddr], discovery: false });
    onTestFinished(async () => local.close());
    expect((await local.read(3)).text()).toBe("four");
    await second.close();
    expect((await inspectDirectory(`${dataDir}-second`)).faults).toEqual([]);
  }
});

describe("backup", () => {
  test("prints one JSON object that describes the copy", async () => {
    const around = context();
    const file = join(directory, "json.backup");
    const servers = [cluster.node(0).rpcAddr];
    const summary = await backup({ file, servers, logName: "default", json: true }, around);
    expect(around.printed).toHaveLength(1);
    const { takenMs, ...rest } = summary;
    const takenAt = new Date(takenMs).toISOString();
    expect(JSON.parse(around.printed[0] ?? "")).toEqual({ file, ...rest, takenAt });
    expect(around.shown.at(-1)).toBe("");
  });

  test("replaces an older backup, but no other file", async () => {
    await backUp("twice.backup");
    await backUp("twice.backup");
    writeFileSync(join(directory, "mine.txt"), "mine");
    await expect(backUp("mine.txt")).rejects.toThrow("isn't a complete backup");
    expect(readFileSync(join(directory, "mine.txt"), "utf8")).toBe("mine");
    await expect(backUp("nowhere/b")).rejects.toThrow("There is no directory");
  });

  test("leaves no file if it's stopped", async () => {
    const around = context();
    const servers = cluster.nodes.map((node) => node.rpcAddr);
    const file = join(directory, "stopped.backup");
    const showProgress = (): void => around.stop.abort(new Error("asked to stop"));
    await expect(
      backup({ file, servers, logName: "default" }, { ...around, showProgress }),
    ).rejects.toThrow("asked to stop");
    expect(readdirSync(directory).filter((name) => name.startsWith("stopped"))).toEqual([]);
  });

  test("refuses servers of two clusters", async () => {
    const other = new TestCluster();
    onTestFinished(async () => other.close());
    const stranger = await other.prepare(flags);
    stranger.start();
    await other.untilVoters(1);
    const servers = [cluster.node(0).rpcAddr, stranger.rpcAddr];
    await expect(backUp("mixed.backup", { servers })).rejects.toMatchObject({
      code: "wrong-cluster",
    });
  });

  test("reports an offset that isn't there and a server that doesn't answer", async () => {
    await expect(backUp("x", { from: 10_000_000 })).rejects.toMatchObject({
      code: "offset-out-of-range",
    });
    const nobody = [`127.0.0.1:${await freePort()}`];
    await expect(backUp("x", { servers: nobody })).rejects.toMatchObject({ code: "unavailable" });
  });
});

describe("restore", () => {
  test("refuses a directory that isn't empty, and a backup that is cut short", async () => {
    await backUp("good.backup");
    const { node } = await restoredNode("good.backup");
    const file = join(directory, "good.backup");
    await expect(restore({ file, dataDir: node.dataDir }, context())).rejects.toThrow(
      "is not empty",
    );
    const cut = join(directory, "cut.backup");
    writeFileSync(cut, readFileSync(file).subarray(0, -1));
    const dataDir = join(directory, "never");
    await expect(restore({ file: cut, dataDir }, context())).rejects.toThrow("cut short");
    expect(existsSync(dataDir)).toBe(false);
    const missing = join(directory, "missing");
    await expect(restore({ file: missing, dataDir }, context())).rejects.toThrow("no file");
  });

  test("that is killed in the middle leaves a directory that a node refuses", async () => {
    await backUp("killed-restore.backup");
    const { restored, node } = await restoredNode("killed-restore.backup");
    // The state on disk just before the last step.
    rmSync(join(node.dataDir, "checkpoint"), { recursive: true });
    node.start();
    expect(await node.exit()).toMatchObject({ code: 1 });
    expect(restored.logs()).toContain("the checkpoint is missing");
  });
});
