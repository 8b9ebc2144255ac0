/**
 * This version opens the data of every release and loses nothing: the records have the same
 * offsets, and the node, the cluster and the producers are the same. Each format's data comes from
 * a node that was killed.
 */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, test } from "vitest";

import { startNode } from "../../src/index.ts";
import type { EmbeddedNode } from "../../src/index.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { unpackFormat } from "./packed.ts";
import { restoreInto } from "./unpacked.ts";

const formats = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13];
const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
const values = [
  "first",
  { n: 1 },
  ...[1, 2, 3, 4, 5].map((n) => `before ${String(n)}`),
  ...[6, 7, 8].map((n) => `after ${String(n)}`),
];

let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-format-"));
});

afterEach(async () => {
  await rm(directory, { recursive: true, force: true });
});

function unpacked(format: number): string {
  unpackFormat(format, directory);
  return join(directory, "data");
}

async function post(node: EmbeddedNode, body: object, headers = {}): Promise<unknown> {
  const answer = await fetch(`http://${node.httpAddr}/Data`, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
  return answer.json();
}

async function recordsOf(node: EmbeddedNode): Promise<unknown[]> {
  const records: unknown[] = [];
  for await (const record of node.client.consume()) {
    const text = record.value.toString();
    records.push(record.isJson ? JSON.parse(text) : text);
    if (record.offset === 0) expect(record).toMatchObject({ key: "k1", headers: { h: "1" } });
  }
  return records;
}

test.each(formats)("opens a data directory of format %i, and loses nothing", async (format) => {
  const dataDir = unpacked(format);
  expect((await inspectDirectory(dataDir)).faults).toEqual([]);
  const identity = JSON.parse(await readFile(join(dataDir, "identity.json"), "utf8")) as {
    readonly nodeId: string;
    readonly clusterId: string;
  };
  for (let start = 0; start < 2; start += 1) {
    const node = await startNode({ ...anywhere, dataDir });
    try {
      expect([node.id, node.clusterId]).toEqual([identity.nodeId, identity.clusterId]);
      const added = Array.from({ length: start }, () => "new");
      expect(await recordsOf(node)).toEqual([...values, ...added]);
      // The node still recognizes repeats of appends from before and after the last checkpoint.
      const key = { "Idempotency-Key": "order-1" };
      expect(await post(node, { message: { n: 1 } }, key)).toMatchObject({ offset: 1 });
      const repeat = { message: "after 8", producerId: "p", sequence: 8 };
      expect(await post(node, repeat)).toMatchObject({ offset: 9, duplicate: true });
      expect(await post(node, { message: "new" })).toMatchObject({ offset: 10 + start });
    } finally {
      await node.close();
    }
  }
});

test.each(formats)("restores a backup of format %i, and loses nothing", async (format) => {
  unpacked(format);
  const dataDir = join(directory, "restored");
  await restoreInto(dataDir, join(directory, "log.backup"));
  const node = await startNode({ ...anywhere, dataDir });
  expect(await recordsOf(node)).toEqual(values);
  await node.close();
});
