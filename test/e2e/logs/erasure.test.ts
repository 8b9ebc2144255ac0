/**
 * An erasure on real processes and disks. Each test goes on with the directories that the one
 * before it has left.
 */
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { brotliDecompressSync } from "node:zlib";

import { afterAll, beforeAll, expect, test } from "vitest";

import { Client } from "../../../src/client/client.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { proglogNode } from "../commands/proglog-node.ts";

const flags = [
  ...["--max-record-bytes", "256KiB", "--segment-bytes", "1MiB", "--raft-log-file-bytes", "1MiB"],
  ...["--log-level", "debug"],
];
const erased = { key: "ann@example.com", value: "lives in Secret Street" };
/** With one of the erased key before each, they fill two segments and start a third. */
const otherCount = 24;
const otherValue = "as usual ".repeat(11_000);

let cluster: TestCluster;
let client: Client;
let compressing: NodeProcess;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = new TestCluster({ flags });
  compressing = await cluster.prepare([...flags, "--compress"]);
  compressing.start();
  for (let at = 1; at < 3; at += 1) (await cluster.prepare()).start();
  await cluster.untilVoters(3);
  client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
});

afterAll(async () => {
  await client.close();
  await cluster.close();
});

function isCompressed(bytes: Buffer): boolean {
  return bytes.toString("latin1", 0, 8) === "PLBROTLI";
}

/** The plain bytes of a compressed segment (docs/internals/formats.md). */
function unpack(bytes: Buffer): Buffer {
  const count = Math.ceil(bytes.readUInt32BE(16) / bytes.readUInt32BE(12));
  const endOf = (block: number): number =>
    block < 0 ? 28 + 8 * count : bytes.readUInt32BE(24 + 8 * block);
  const blocks = Array.from({ length: count }, (_, at) => bytes.subarray(endOf(at - 1), endOf(at)));
  return Buffer.concat(blocks.map((block) => brotliDecompressSync(block)));
}

/** The files that have a text, among all data directories and the output of the nodes. */
function filesWith(text: string): string[] {
  return readdirSync(cluster.directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .flatMap(({ parentPath, name }) => {
      const path = join(parentPath, name);
      const bytes = readFileSync(path);
      if (!(isCompressed(bytes) ? unpack(bytes) : bytes).includes(text)) return [];
      return `${relative(cluster.directory, path)}${isCompressed(bytes) ? ", compressed" : ""}`;
    });
}

async function othersIn(of: Client): Promise<number> {
  let count = 0;
  for await (const record of of.log("users").consume()) {
    expect([record.key, record.text() === otherValue]).toEqual([`other-${count}`, true]);
    count += 1;
  }
  return count;
}

test("an erasure isn't done while a member is down, and then no file has the key", async () => {
  await client.createLog("users", { keys: true, tombstoneMs: 100 });
  const users = client.log("users");
  for (let nth = 0; nth < otherCount; nth += 1) {
    await users.produce(erased.value, { key: erased.key });
    await users.produce(otherValue, { key: `other-${nth}` });
  }
  // The search must be able to find each kind of copy.
  await until("the copies", async () => {
    const found = filesWith(erased.value).join("\n");
    return [/^n1.*compressed$/m, /^n2\/logs/m, /^n3\/raft/m].every((one) => one.test(found))
      ? true
      : undefined;
  });
  const absent = cluster.node(2);
  await absent.terminate();

  const { offset } = await users.erase(erased.key);
  await until("the tombstone to go", async () => (await users.read(offset)).isRemoved || undefined);
  // For a minute, the leader expects the member back.
  const waiting = await until(
    "the other members to wipe their disks",
    async () => {
      const [erasure] = await users.erasures();
      return /^member n3[^\n]*$/.test(erasure?.waitsFor.join("\n") ?? "") ? erasure : undefined;
    },
    { timeoutMs: 120_000 },
  );
  expect(waiting).toMatchObject({ offset, state: "pending" });

  absent.restart();
  await until("the end", async () => (await users.erasures())[0]?.state === "done" || undefined);
  expect(await othersIn(client)).toBe(otherCount);
  // A clean stop would give the nodes another chance to tidy up.
  await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
  expect([...filesWith(erased.key), ...filesWith(erased.value)]).toEqual([]);
});

test("inspect and recover accept rewritten and empty segments", async () => {
  const { dataDir } = compressing;
  const directory = join(dataDir, "logs/0000000001");
  const segments = readdirSync(directory).filter((name) => name.endsWith(".log"));
  const sizes = segments.sort().map((name) => statSync(join(directory, name)).size);
  expect(segments.map((name) => /\.g\d+\./.test(name))).toEqual(sizes.map((bytes) => bytes > 0));
  expect(sizes.at(-1)).toBe(0);
  const inspected = await proglogNode(["inspect", dataDir]);
  expect(inspected).toMatchObject({ code: 0, stderr: "" });
  for (const name of segments) expect(inspected.stdout).toContain(name);

  const { clusterId } = JSON.parse(readFileSync(join(dataDir, "identity.json"), "utf8"));
  const recovery = ["recover", "--data-dir", dataDir, "--yes-i-lose-data", clusterId];
  expect(await proglogNode(recovery)).toMatchObject({ code: 0 });
  compressing.restart();
  await compressing.untilAnswering();
  await using recovered = new Client({ servers: [compressing.rpcAddr] });
  expect(await othersIn(recovered)).toBe(otherCount);
  const users = recovered.log("users");
  expect(await users.erasures()).toMatchObject([{ state: "done" }]);
  expect(await users.produce("later")).toMatchObject({ offset: 2 * otherCount + 1 });
});
