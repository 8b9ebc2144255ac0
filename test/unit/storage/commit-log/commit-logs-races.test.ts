/**
 * Things that happen to a small named log at the same time: repairs, deletions, trims, snapshots,
 * cleanups and power cuts. Nothing is lost, and the node goes on.
 */
import { afterEach, expect, test } from "vitest";

import { incomingName, segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { readWholeFile, syncFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import { settled } from "../simulated.ts";
import { add, checkpointOf, closeAll, long, open, restarted } from "./commit-logs-fixture.ts";
import type { Node } from "./commit-logs-fixture.ts";

const directory = "logs/0000000001";
const path = segmentPath({ log: 1, baseOffset: 0 });

afterEach(closeAll);

async function withRecords(...texts: string[]): Promise<Node> {
  const node = await open();
  node.logs.create(1);
  for (const text of texts) add(node, 1, text);
  await node.logs.sync();
  return node;
}

test("a log is deleted while its newest segment is repaired", async () => {
  const node = await withRecords("a");
  const bytes = await readWholeFile(node.disk, path);
  const repair = node.logs.at(1).rewriteActive(0, async (_ref, draft) => {
    node.logs.delete(1);
    await node.logs.removeTrimmed(checkpointOf(node));
    await writeAll(draft, 0, bytes);
  });
  await expect(repair).rejects.toThrow();
  expect(await node.disk.list("logs")).toEqual([]);
});

test("a log is trimmed to its end while its newest segment is repaired", async () => {
  const node = await withRecords("a");
  const bytes = await readWholeFile(node.disk, path);
  const repair = node.logs.at(1).rewriteActive(0, async (_ref, draft) => {
    await writeAll(draft, 0, bytes);
    node.logs.trim(1, 1);
    await node.logs.sync();
    await node.logs.removeTrimmed(checkpointOf(node));
  });
  await repair.catch(() => undefined);
  add(node, 1, "b");
  await node.logs.sync();
  expect(node.logs.stateOf(1)).toMatchObject({ startOffset: 1, endOffset: 2 });
});

test("a snapshot replaces a log while its newest segment is repaired", async () => {
  const node = await restarted([long]);
  const { disk, logs } = node;
  const bytes = await readWholeFile(disk, path);
  const leader = await withRecords(long, long, long);
  const snapshot = checkpointOf(leader);
  const fetched = new Set<string>();
  await disk.makeDirectory("incoming");
  for (const ref of snapshot.named?.logs[0]?.state.segments.slice(1) ?? []) {
    const file = await disk.create(`incoming/${incomingName(ref)}`);
    await writeAll(file, 0, await readWholeFile(leader.disk, segmentPath(ref)));
    await syncFile(file);
    await file.close();
    fetched.add(incomingName(ref));
  }
  const repair = logs.at(1).rewriteActive(0, async (_ref, draft) => {
    await logs.install(snapshot, "incoming", fetched);
    await logs.removeTrimmed(snapshot);
    await writeAll(draft, 0, bytes);
  });
  await expect(repair).rejects.toThrow();
  const held = (await disk.list(directory)).filter((name) => name.endsWith(".log"));
  expect(held).toHaveLength(3);
});

test("a failed sync of the directory of all logs stops the node", async () => {
  const node = await open();
  node.logs.create(1);
  add(node, 1, "a");
  node.disk.onCall = (call) =>
    call.operation === "syncDirectory" && call.path === "logs" ? "io" : "ok";
  await expect(node.logs.sync()).rejects.toThrow("io");
  expect(node.failures.splice(0)).toHaveLength(1);
});

test("if a log's directory is missing, the next write creates it durably", async () => {
  const before = await withRecords("a");
  const disk = before.disk.crash("lose-unsynced");
  await disk.removeTree(directory);
  await disk.syncDirectory("logs");
  const node = await open(disk, checkpointOf(before), { isRepairable: true });
  add(node, 1, "b");
  await node.logs.sync();
  expect(await disk.crash("lose-unsynced").list(directory)).toHaveLength(1);
});

test("a crash before trimmed segments are removed leaks no space", async () => {
  const before = await withRecords(long, long);
  before.logs.trim(1, 2);
  const checkpoint = checkpointOf(before);
  const node = await open(before.disk.crash("lose-unsynced"), checkpoint);
  expect(await node.disk.list(directory)).not.toEqual([]);
  expect(node.logs.hasTrimmed).toBe(true);
  await node.logs.removeTrimmed(checkpoint);
  expect(await node.disk.list(directory)).toEqual([]);
});

test("a cleanup and a log's first write may remove the same file", async () => {
  const before = await withRecords(long, long, long, long);
  before.logs.trim(1, 2);
  const checkpoint = checkpointOf(before);
  const node = await open(before.disk.crash("lose-unsynced"), checkpoint);
  const remove = node.disk.remove.bind(node.disk);
  let first: Promise<void> | undefined;
  let syncing: Promise<void> | undefined;
  node.disk.remove = async (name) => {
    if (first !== undefined) {
      await first;
      return remove(name);
    }
    // The log is written to, and looks for files to remove, before this removal is done.
    add(node, 1, "new");
    syncing = node.logs.sync();
    first = settled().then(async () => remove(name));
    return first;
  };
  await node.logs.removeTrimmed(checkpoint);
  await syncing;
  expect(node.logs.stateOf(1).endOffset).toBe(5);
});
