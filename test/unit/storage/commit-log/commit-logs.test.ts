/** The commit logs of a node: what a full disk, damage and cleanups do to small named logs. */
import { afterEach, describe, expect, test } from "vitest";

import { emptyCheckpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import {
  commitLogDefaults,
  emptyCommitLog,
} from "../../../../src/storage/commit-log/commit-log.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { SparseIndex } from "../../../../src/storage/commit-log/sparse-index.ts";
import { readWholeFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { settledSegments } from "../settled-segments.ts";
import { countingOpenFiles, quickDisk, settled } from "../simulated.ts";
import {
  add,
  checkpointOf,
  closeAll,
  crashed,
  long,
  open,
  restarted,
  textsOf,
} from "./commit-logs-fixture.ts";

afterEach(closeAll);

test("a small log that met a full disk is written as soon as there is space", async () => {
  const node = await open();
  node.logs.create(1);
  add(node, 1, "small");
  node.disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  await expect(node.logs.sync()).rejects.toThrow("full");
  expect(node.logs.isFull).toBe(true);
  node.clock.advance(commitLogDefaults.fullRetryMs);
  await settled();
  expect(node.logs.isFull).toBe(true);
  node.disk.onCall = undefined;
  // Nobody asks for a sync, because a node with a full disk takes no appends.
  node.clock.advance(commitLogDefaults.fullRetryMs);
  await settled();
  expect(node.logs.isFull).toBe(false);
  expect(await textsOf(node, 1)).toEqual(["small"]);
});

test("the files of more than a thousand logs in use don't all stay open", async () => {
  const { disk, openCount, openCountMax } = countingOpenFiles(quickDisk());
  const node = await open(disk as unknown as SimulatedDisk);
  for (let log = 1; log <= 1200; log += 1) {
    node.logs.create(log);
    add(node, log, "first");
  }
  await node.logs.sync();
  expect(openCountMax()).toBeLessThan(100);
  add(node, 7, "second");
  await node.logs.sync();
  expect(await textsOf(node, 7)).toEqual(["first", "second"]);
  expect(openCount()).toBeLessThan(100);
});

test("many small logs are written without a checkpoint before their records fill the memory", async () => {
  const node = await open(quickDisk(), emptyCheckpoint, { unwrittenBytesMax: 20_000 });
  for (let log = 1; log <= 100; log += 1) node.logs.create(log);
  for (let round = 1; round <= 3; round += 1) {
    // Most records arrive while the first one is being written. They exceed the limit above which a
    // node applies no more entries, so no later append can start the next write.
    node.disk.onCall = ({ operation }) => {
      if (operation !== "write") return "ok";
      node.disk.onCall = undefined;
      queueMicrotask(() => {
        for (let log = 2; log <= 100; log += 1) add(node, log, long);
      });
      return "ok";
    };
    add(node, 1, "x".repeat(15_000));
    await settled();
    expect(node.logs.stateOf(100).endOffset).toBe(round);
    expect(node.logs.isBehind).toBe(false);
  }
  expect(await textsOf(node, 100)).toEqual([long, long, long]);
});

test("small logs are written in the background even after the disk was full several times", async () => {
  const node = await open(quickDisk(), emptyCheckpoint, { unwrittenBytesMax: 1000 });
  node.logs.create(1);
  for (let round = 1; round <= 3; round += 1) {
    node.disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
    add(node, 1, long);
    await settled();
    expect(node.logs.isFull).toBe(true);
    node.disk.onCall = undefined;
    node.clock.advance(commitLogDefaults.fullRetryMs);
    await settled();
    expect(node.logs.isFull).toBe(false);
    for (let at = 0; at < 3; at += 1) add(node, 1, long);
    expect(node.logs.isBehind).toBe(true);
    await settled();
    expect(node.logs.isBehind).toBe(false);
  }
});

test("records that arrive during the sync of a checkpoint are written too, if there are many", async () => {
  const node = await open(quickDisk(), emptyCheckpoint, { unwrittenBytesMax: 1000 });
  node.logs.create(1);
  add(node, 1, "small");
  node.disk.onCall = ({ operation }) => {
    if (operation !== "write") return "ok";
    node.disk.onCall = undefined;
    queueMicrotask(() => {
      add(node, 1, long);
      add(node, 1, long);
    });
    return "ok";
  };
  await node.logs.sync();
  await settled();
  expect(node.logs.stateOf(1).endOffset).toBe(3);
  expect(node.logs.isBehind).toBe(false);
});

test("records are written even if they arrive while other logs have nothing to write", async () => {
  const node = await open(quickDisk(), emptyCheckpoint, { unwrittenBytesMax: 1000 });
  for (const log of [1, 2]) node.logs.create(log);
  add(node, 1, "small");
  await node.logs.write(1);
  add(node, 0, "x".repeat(600));
  // This starts a pass over the named logs, which doesn't include the second one.
  node.logs.appended(1);
  add(node, 2, "x".repeat(1200));
  await settled();
  expect(node.logs.isBehind).toBe(false);
});

test("a checkpoint has the records of a log that is deleted while they are being synced", async () => {
  const node = await open();
  node.logs.create(1);
  add(node, 1, "last");
  const [ref] = node.logs.stateOf(1).segments;
  const syncing = node.logs.sync();
  node.logs.delete(1);
  await syncing;
  expect(node.disk.durableBytes(segmentPath({ log: 1, baseOffset: 0 }))).toHaveLength(
    ref?.bytes ?? 0,
  );
});

test("a start with 10 000 logs reads only the files that exist", async () => {
  const before = await open();
  for (let log = 1; log <= 10_000; log += 1) before.logs.create(log);
  for (const log of [1, 5000, 10_000]) add(before, log, "kept");
  await before.logs.sync();
  const disk = before.disk.crash("lose-unsynced");
  const callCount = disk.callCount;
  const paths = new Set<string>();
  disk.onCall = ({ path }) => {
    paths.add(path);
    return "ok";
  };
  const after = await open(disk, checkpointOf(before));
  const files = [1, 5000, 10_000].map((log) => segmentPath({ log, baseOffset: 0 }));
  expect([...paths].sort()).toEqual(["", "log", "logs", ...files]);
  expect(disk.callCount - callCount).toBeLessThan(10 + 2 * files.length);
  expect(after.logs.all().slice(1)).toHaveLength(10_000);
  expect(await textsOf(after, 5000)).toEqual(["kept"]);
});

test("a search by time works if the log starts after everything that is written", async () => {
  const node = await open();
  node.logs.create(1);
  add(node, 1, "written");
  await node.logs.sync();
  for (const text of ["trimmed", "kept"]) add(node, 1, text);
  node.logs.trim(1, 2);
  expect(await node.logs.at(1).offsetAt(2)).toBe(3);
});

describe("after a restart", () => {
  test("damage in a log's newest segment doesn't keep the next segment from starting", async () => {
    const before = await restarted([long]);
    before.disk.corrupt(segmentPath({ log: 1, baseOffset: 0 }), 200, 2);
    // This start can't build the segment's index, so sealing the segment tries again.
    const node = await crashed(before, "kill", checkpointOf(before), { isRepairable: true });
    expect(node.damaged.splice(0)).toMatchObject([{ log: 1, baseOffset: 0 }]);
    add(node, 1, long);
    await node.logs.sync();
    expect(node.damaged).toEqual([{ log: 1, baseOffset: 0 }]);
    // The repair looks for it among the sealed segments.
    expect(node.logs.at(1).sealedSegment(0)).toBeDefined();
    expect((await node.logs.at(1).read(1, 1)).map(({ offset }) => offset)).toEqual([1]);
  });

  test("a log's newest segment can be repaired before its next append, even if it is missing", async () => {
    const node = await restarted([long]);
    const path = segmentPath({ log: 1, baseOffset: 0 });
    const bytes = await readWholeFile(node.disk, path);
    await node.disk.remove(path);
    await expect(textsOf(node, 1)).rejects.toThrow("the file is missing");
    expect(node.damaged).toEqual([{ log: 1, baseOffset: 0 }]);
    await node.logs.at(1).rewriteActive(0, async (_ref, draft) => writeAll(draft, 0, bytes));
    expect(await textsOf(node, 1)).toEqual([long]);
    expect(node.disk.durableBytes(path)).toEqual(bytes);
  });

  test("a repair works although an earlier one was interrupted by the crash", async () => {
    const node = await restarted([long, long, "end"]);
    const commitLog = node.logs.at(1);
    const [ref] = settledSegments(commitLog);
    if (ref === undefined) throw new Error("the log has a sealed segment");
    const bytes = await readWholeFile(node.disk, segmentPath(ref));
    await (await node.disk.create(`${segmentPath(ref)}.repair`)).close();
    await commitLog.replaceSegment(ref, async (draft) => {
      await writeAll(draft, 0, bytes);
      const index = new SparseIndex();
      index.add(0, 0);
      return index;
    });
    expect(await textsOf(node, 1)).toEqual([long, long, "end"]);
  });

  test("a log's first write doesn't delete the file that a repair is writing", async () => {
    const node = await restarted([long, long, "end"]);
    const commitLog = node.logs.at(1);
    const [ref] = settledSegments(commitLog);
    if (ref === undefined) throw new Error("the log has a sealed segment");
    const bytes = await readWholeFile(node.disk, segmentPath(ref));
    await commitLog.replaceSegment(ref, async (draft) => {
      await writeAll(draft, 0, bytes);
      add(node, 1, "more");
      await node.logs.sync();
      const index = new SparseIndex();
      index.add(0, 0);
      return index;
    });
    expect(await textsOf(node, 1)).toEqual([long, long, "end", "more"]);
  });
});

test("a snapshot in which a log starts later frees the space of its older segments", async () => {
  const node = await open();
  const { disk, logs } = node;
  logs.create(1);
  for (let at = 0; at < 4; at += 1) add(node, 1, long);
  await logs.sync();
  const before = checkpointOf(node);
  const held = await disk.list("logs/0000000001");
  const later = before.named?.logs.map(({ row, state }) => {
    const segments = state.segments.slice(2);
    return { row, state: { ...state, segments, startOffset: segments[0]?.baseOffset ?? 0 } };
  });
  const named = before.named === undefined ? undefined : { ...before.named, logs: later ?? [] };
  const snapshot = { ...before, named };
  await logs.install(snapshot, "incoming", new Set());
  expect(await disk.list("logs/0000000001")).toEqual(held);
  await logs.removeTrimmed(snapshot);
  const left = await disk.list("logs/0000000001");
  expect(left).toEqual(held.filter((name) => name >= "00000000000000000002"));
  expect(left.length).toBeGreaterThan(0);
});

test("a snapshot can be sent with segments that have been trimmed since, until they are removed", async () => {
  const node = await open();
  const { logs } = node;
  logs.create(1);
  for (let at = 0; at < 3; at += 1) add(node, 1, long);
  await logs.sync();
  const first = { log: 1, baseOffset: 0 };
  const bytes = await logs.readRaw(first, 0, 100);
  const release = logs.removal.hold("snapshot");
  logs.trim(1, 2);
  await logs.removeTrimmed(checkpointOf(node));
  expect(await logs.readRaw(first, 0, 100)).toEqual(bytes);
  release();
  await logs.removeTrimmed(checkpointOf(node));
  await expect(logs.readRaw(first, 0, 100)).rejects.toMatchObject({ code: "unavailable" });
});

test("the files of a log that is created during a cleanup stay", async () => {
  const node = await open();
  const { disk, logs } = node;
  for (const log of [1, 2]) {
    logs.create(log);
    add(node, log, "old");
  }
  await logs.sync();
  // A snapshot replaces the logs. The directory of log 2 is left for a cleanup.
  const first = checkpointOf(node).named?.logs.slice(0, 1) ?? [];
  const snapshot = checkpointOf(node);
  const named = snapshot.named === undefined ? undefined : { ...snapshot.named, logs: first };
  await logs.install({ ...snapshot, named }, "incoming", new Set());
  const list = disk.list.bind(disk);
  disk.list = async (directory) => {
    if (directory === "logs" && !logs.has(3)) {
      logs.create(3);
      add(node, 3, "new");
      await logs.sync();
    }
    return list(directory);
  };
  await logs.removeTrimmed({ ...snapshot, named });
  expect(await list("logs")).toEqual(["0000000001", "0000000003"]);
  expect(await textsOf(node, 3)).toEqual(["new"]);
  expect(logs.stateOf(1)).not.toEqual(emptyCommitLog);
});
