/**
 * Three nodes of an older release were killed under load, with their checkpoints at different
 * entries (write-cluster.ts). They raise the format at the same entry, and lose nothing.
 */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, onTestFinished, test } from "vitest";

import { startNode } from "../../src/index.ts";
import type { EmbeddedNode } from "../../src/index.ts";
import type { Checkpoint } from "../../src/storage/checkpoint/checkpoint.ts";
import { readCheckpointFiles } from "../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { NodeDisk } from "../../src/storage/disk/node-disk.ts";
import { inspectDirectory } from "../../src/storage/inspect/inspect.ts";
import { until } from "../support/cluster/poll.ts";
import { freePort } from "../support/cluster/ports.ts";
import { ask } from "./answers.ts";
import { unpackFormat } from "./packed.ts";
import type { Writer } from "./write-cluster.ts";

const names = ["n1", "n2", "n3"];

/** The nodes have other addresses than they had, so `join` tells them where the others are. */
async function startAll(directory: string): Promise<EmbeddedNode[]> {
  const addresses: string[] = [];
  for (const _ of names) addresses.push(`127.0.0.1:${await freePort()}`);
  const starts = names.map(async (nodeName, at) => {
    const own = { nodeName, dataDir: join(directory, nodeName), rpcAddr: addresses[at] ?? "" };
    const node = await startNode({ ...own, httpAddr: "127.0.0.1:0", join: addresses });
    onTestFinished(async () => node.close());
    return node;
  });
  return Promise.all(starts);
}

async function checkpointsIn(directory: string): Promise<(Checkpoint | undefined)[]> {
  const reads = names.map(async (name) => {
    const dataDir = join(directory, name);
    expect((await inspectDirectory(dataDir)).faults).toEqual([]);
    return (await readCheckpointFiles(new NodeDisk(dataDir, "read"), "checkpoint")).checkpoint;
  });
  return Promise.all(reads);
}

test.each([1, 4, 8])("three killed nodes of format %i keep every record", async (format) => {
  const directory = await mkdtemp(join(tmpdir(), "proglog-format-"));
  onTestFinished(async () => rm(directory, { recursive: true, force: true }));
  unpackFormat(`${format}-cluster`, directory);
  const writers = JSON.parse(await readFile(join(directory, "writers.json"), "utf8")) as Writer[];
  const before = await checkpointsIn(directory);
  expect(new Set(before.map((one) => one?.appliedIndex)).size).toBe(3);
  const nodes = await startAll(directory);

  // Each producer repeats the append that was in flight, which must be stored once.
  for (const { producerId, path, offsets } of writers) {
    const send = async (sequence: number): Promise<unknown> =>
      until("an append", async () => {
        const body = { message: `${producerId} ${sequence}`, producerId, sequence };
        return (await ask(nodes[0]?.httpAddr ?? "", `POST ${path}`, body))["offset"];
      });
    const acknowledged = offsets.length;
    offsets.push(Number(await send(acknowledged + 1)));
    expect(await send(acknowledged + 1)).toBe(offsets.at(-1));
  }

  for (const path of new Set(writers.map((writer) => writer.path))) {
    const expected = writers
      .filter((writer) => writer.path === path)
      .flatMap(({ producerId, offsets }) =>
        offsets.map((offset, at) => ({ offset, message: `${producerId} ${at + 1}` })),
      )
      .sort((one, other) => one.offset - other.offset);
    const pages = nodes.map(async ({ httpAddr }) =>
      until("a read", async () => (await ask(httpAddr, `GET ${path}?limit=1000`))["messages"]),
    );
    const [first, ...others] = await Promise.all(pages);
    expect(first).toMatchObject(expected);
    expect(others).toEqual([first, first]);
  }
  await Promise.all(nodes.map(async (node) => node.close()));
  expect(await checkpointsIn(directory)).toMatchObject(names.map(() => ({ format: 13 })));
});
