/**
 * `--compress` on real processes: a kill in the middle of a file, and everything that reads
 * compressed files. Each test goes on with the directories that the one before it has left.
 */
import { execFile } from "node:child_process";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { proglogNode } from "../commands/proglog-node.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
/** The Raft log keeps little, so a new node needs a snapshot. */
const flags = [
  ...["--max-record-bytes", "256KiB", "--segment-bytes", "1MiB"],
  ...["--raft-log-keep-bytes", "0", "--raft-log-file-bytes", "1MiB", "--tail-cache-bytes", "0"],
];
const logs = { default: "log", events: "logs/0000000001" };
/** Enough for two sealed segments in each log. */
const fillCount = 600;

let cluster: TestCluster;
let node: NodeProcess;
let count = 0;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = new TestCluster({ flags });
  node = await cluster.prepare();
});

afterAll(async () => cluster.close());

function clientOf({ rpcAddr }: NodeProcess): Client {
  const client = new Client({ servers: [rpcAddr] });
  onTestFinished(async () => client.close());
  return client;
}

function eventOf(nth: number): string {
  return JSON.stringify({ nth, type: "order-placed", note: "as usual ".repeat(450) });
}

async function fill(): Promise<void> {
  const client = clientOf(node);
  for (const end = count + fillCount; count < end; count += 20) {
    const events = Array.from({ length: 20 }, (_, at) => eventOf(count + at));
    for (const log of Object.keys(logs))
      await client.log(log, { create: true }).produceBatch(events);
  }
}

async function expectAllRecords(of: NodeProcess): Promise<void> {
  await of.untilAnswering();
  const client = clientOf(of);
  for (const log of Object.keys(logs)) {
    const areRight: boolean[] = [];
    for await (const record of client.log(log).consume({ from: 0 })) {
      areRight.push(record.text() === eventOf(areRight.length));
    }
    expect([areRight.length, areRight.indexOf(false)]).toEqual([count, -1]);
  }
}

function filesOf({ dataDir }: NodeProcess, directory: string, ending: string): string[] {
  const names = readdirSync(join(dataDir, directory)).filter((name) => name.endsWith(ending));
  return names.sort().map((name) => join(dataDir, directory, name));
}

function sealedOf(of: NodeProcess): string[] {
  return Object.values(logs).flatMap((directory) => filesOf(of, directory, ".log").slice(0, -1));
}

function drafts(): string[] {
  return Object.values(logs).flatMap((directory) => filesOf(node, directory, ".repair"));
}

function isCompressed(path: string): boolean {
  return readFileSync(path).toString("latin1", 0, 8) === "PLBROTLI";
}

async function proglog(...args: string[]): Promise<void> {
  await promisify(execFile)(process.execPath, [bin, ...args], { env: cleanEnvironment() });
}

test("a node that is killed while it compresses loses nothing, and finishes the work", async () => {
  // At this rate, a segment takes 17 minutes.
  node.start(["--compress", "--compress-bytes-per-second", "1KiB"]);
  await node.untilAnswering();
  await fill();
  await until("a draft", async () => drafts()[0]);
  await node.kill9();
  node.restart(["--compress"]);
  await until("all sealed segments to be compressed", async () => {
    return (sealedOf(node).length === 4 && sealedOf(node).every(isCompressed)) || undefined;
  });
  expect(drafts()).toEqual([]);
  await expectAllRecords(node);
});

test("a backup of compressed files is restored", async () => {
  const file = join(cluster.directory, "all.backup");
  await proglog("backup", file, "--all", "--server", node.rpcAddr);
  const other = new TestCluster({ flags });
  onTestFinished(async () => other.close());
  const restored = await other.prepare();
  await proglog("restore", file, "--data-dir", restored.dataDir);
  restored.start();
  await expectAllRecords(restored);
});

test("a new node gets plain bytes, from which it repairs a flipped byte", async () => {
  const second = await cluster.prepare();
  second.start();
  // The logs are installed one after the other, so the default log's end would be too early.
  await until("the snapshot", async () => sealedOf(second).length === 4 || undefined);
  await until("its records", async () => (await second.status()).endOffset === count || undefined);
  expect(second.log(100_000)).toContain("snapshot-transfer-ended");
  expect(sealedOf(second).map(isCompressed)).toEqual([false, false, false, false]);

  await node.terminate();
  const path = sealedOf(node)[2] ?? expect.unreachable();
  const whole = readFileSync(path);
  writeFileSync(path, whole.with(whole.length - 9, ~whole.readUInt8(whole.length - 9)));
  const found = await proglogNode(["inspect", node.dataDir]);
  expect(found).toMatchObject({ code: 1, stderr: expect.stringContaining("block is damaged") });
  node.restart(["--compress"]);
  await until("the repair", async () => readFileSync(path).equals(whole) || undefined);
  await Promise.all([second.kill9(), node.kill9()]);
});

test("inspect and recover read compressed files, and so does a node without the option", async () => {
  const { code, stdout } = await proglogNode(["inspect", node.dataDir]);
  expect([code, stdout.match(/\(compressed to \d+\)/g)?.length]).toEqual([0, 4]);
  const identity = readFileSync(join(node.dataDir, "identity.json"), "utf8");
  const yes = ["--yes-i-lose-data", JSON.parse(identity).clusterId];
  expect(await proglogNode(["recover", "--data-dir", node.dataDir, ...yes])).toMatchObject({
    code: 0,
  });
  node.restart();
  await node.untilAnswering();
  await fill();
  await expectAllRecords(node);
  await node.terminate();
  const forms = [true, true, false, false];
  expect(sealedOf(node).map(isCompressed)).toEqual([...forms, ...forms]);
});
