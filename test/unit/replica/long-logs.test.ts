/**
 * What a cluster does for long logs: compression, times of segments, and work that doesn't grow.
 */
import { expect, onTestFinished, test, vi } from "vitest";

import { readingOf } from "../../../src/agent/node-metrics.ts";
import type { NodeOptions } from "../../../src/agent/options/options.ts";
import { CommitLog } from "../../../src/storage/commit-log/commit-log.ts";
import { segmentPath } from "../../../src/storage/commit-log/segment.ts";
import { KeyIndex } from "../../../src/storage/keys/key-index.ts";
import { TestCluster } from "../../../src/testing/index.ts";
import type { TestNode } from "../../../src/testing/index.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { countingReads } from "../storage/simulated.ts";

/** Two batches of `fill` make a segment. */
const small = { segmentBytes: 2 ** 20, tailCacheBytes: 0 };
const simulated = new WeakMap<TestNode, SimulatedNode>();

async function start(options: Partial<NodeOptions> = {}, nodes = 3) {
  const starts = vi.spyOn(SimulatedNode.prototype, "start");
  const cluster = await TestCluster.start({ seed: 1, nodes, options: { ...small, ...options } });
  for (const node of cluster.nodes) {
    const inner = (starts.mock.contexts as SimulatedNode[]).find(({ name }) => name === node.name);
    simulated.set(node, inner ?? expect.unreachable());
  }
  starts.mockRestore();
  onTestFinished(async () => cluster.close());
  return { cluster, client: cluster.client(), node: cluster.leader() ?? expect.unreachable() };
}

function coreOf(node: TestNode | undefined) {
  return node?.life?.core ?? expect.unreachable();
}

function diskOf(node: TestNode): SimulatedDisk {
  return simulated.get(node)?.disk ?? expect.unreachable();
}

/** Lets virtual time pass until the work is done. */
async function done<T>(cluster: TestCluster, work: Promise<T>): Promise<T> {
  let isDone = false;
  const ending = work.finally(() => (isDone = true));
  await cluster.until(() => isDone);
  return ending;
}

function eventOf(nth: number): string {
  return JSON.stringify({ nth, type: "order-placed", note: "as usual ".repeat(4500) });
}

type Log = ReturnType<ReturnType<TestCluster["client"]>["log"]>;

async function fill(log: Log, batchCount: number): Promise<void> {
  for (let batch = 0; batch < batchCount; batch += 1) {
    await log.produceBatch(
      Array.from({ length: 10 }, (_, at) => ({ value: eventOf(10 * batch + at) })),
    );
  }
}

/** For each sealed segment of a node, whether it takes less than a third of its plain bytes. */
function smallFiles(node: TestNode): boolean[] {
  const { logs } = coreOf(node).replica;
  const sealed = logs.all().flatMap((log) => logs.sealedFrom(log, 0));
  return sealed.map(
    (ref) => (diskOf(node).snapshotBytes(segmentPath(ref))?.length ?? 0) < ref.bytes / 3,
  );
}

test("an idle node compresses all sealed segments of all logs, and repairs them", async () => {
  const { cluster, client, node } = await start({ compress: true, scrubRestMs: 1000 });
  const log = client.log("events", { create: true });
  await fill(log, 12);
  await fill(client.log("default"), 5);
  const pending = (one: TestNode): number =>
    readingOf(coreOf(one), undefined, undefined).uncompressedBytes;
  expect(pending(node)).toBeGreaterThan(5 * 800_000);
  await cluster.until(() => cluster.nodes.every((one) => pending(one) === 0));
  const all = Array.from({ length: 7 }, () => true);
  expect(cluster.nodes.map(smallFiles)).toEqual([all, all, all]);

  const path = segmentPath({ log: 1, baseOffset: 0 });
  const whole = diskOf(node).snapshotBytes(path) ?? expect.unreachable();
  for (const position of [3, 26, whole.length - 1]) {
    diskOf(node).corrupt(path, position, 2);
    await cluster.until(() => diskOf(node).snapshotBytes(path)?.equals(whole) === true);
  }
  node.crash();
  await node.restart();
  const values: string[] = [];
  for await (const record of log.consume({ from: 0 })) values.push(record.text());
  expect([values.length, values.every((value, nth) => value === eventOf(nth))]).toEqual([
    120,
    true,
  ]);
});

test.each([[[1, 2, 3]], [[2, 3, 3]]])(
  "compressed copies that are damaged in the blocks %j repair each other",
  async (blocks) => {
    const { cluster, client } = await start({ compress: true, scrubRestMs: 1000 });
    await fill(client.log("default"), 3);
    await cluster.until(() => cluster.nodes.every((one) => smallFiles(one)[0] === true));
    const path = segmentPath({ log: 0, baseOffset: 0 });
    const disks = cluster.nodes.map(diskOf);
    const whole = disks[0]?.snapshotBytes(path) ?? expect.unreachable();
    for (const [at, block] of blocks.entries()) {
      const blockEnd = whole.readUInt32BE(24 + 8 * block);
      disks[at]?.corrupt(path, blockEnd - 5, 1);
    }
    await cluster.advance(20_000);
    expect(disks.map((disk) => disk.snapshotBytes(path)?.equals(whole))).toEqual([
      true,
      true,
      true,
    ]);
  },
);

test("nothing is compressed without the option", async () => {
  const { cluster, client, node } = await start({}, 1);
  await fill(client.log("default"), 5);
  await cluster.advance(30_000);
  expect(smallFiles(node)).toEqual([false, false]);
});

test("a damaged segment without another copy stays as it is, and holds up no other", async () => {
  const { cluster, client, node } = await start({ compress: true }, 1);
  await fill(client.log("default"), 7);
  await done(cluster, coreOf(node).replica.logs.sync());
  diskOf(node).corrupt(segmentPath({ log: 0, baseOffset: 0 }), 100, 1);
  await cluster.advance(30_000);
  expect(smallFiles(node)).toEqual([false, true, true]);
  expect(coreOf(node).damagedCount).toBe(1);
});

test("the times of segments outlast a crash, and are read again only if their file is damaged", async () => {
  const { cluster, client, node } = await start(
    { kafkaAddr: "n1:9092", scrubBytesPerSecond: 0 },
    1,
  );
  const log = client.log("events", { create: true });
  for (let round = 0; round < 6; round += 1) {
    await fill(log, 2);
    await cluster.advance(1000);
  }
  const times = await done(cluster, coreOf(node).replica.times.of(1));
  expect(times).toHaveLength(5);
  for (const { endOffset, latestMs } of times) {
    expect((await log.read(endOffset - 1)).timestampMs).toBe(latestMs);
  }
  await cluster.advance(2000);
  for (const isDamaged of [false, true]) {
    if (isDamaged) diskOf(node).corrupt("times/0000000001", 12, 1);
    node.crash();
    await node.restart();
    const counting = countingReads(diskOf(node), (path) => path.startsWith("logs/"));
    expect(await done(cluster, coreOf(node).replica.times.of(1))).toEqual(times);
    await cluster.advance(2000);
    expect(counting.bytes() > 0).toBe(isDamaged);
  }
  await client.deleteLog("events");
  await cluster.advance(2000);
  expect(await done(cluster, diskOf(node).list("times"))).toEqual([]);
});

test("appends, commits and jobs don't list the segments of their log", async () => {
  const { client } = await start({}, 1);
  await client.createLog("jobs", { keys: true });
  const log = client.log("jobs");
  let doneCount = 0;
  const worker = log.queue("work").work(() => void (doneCount += 1));
  await worker.ready;
  await log.produce("first");
  const state = vi.spyOn(CommitLog.prototype, "state");
  onTestFinished(() => state.mockRestore());
  for (let offset = 1; offset <= 50; offset += 1) {
    await log.produce("job", { key: "a" });
    await log.setCursor("reader", offset);
  }
  await log.queue("work").job(50, { waitMs: 10_000 });
  await worker.close();
  expect([doneCount, state.mock.calls.length < 5]).toEqual([51, true]);
});

test("last() reads little, however long the key's history is", async () => {
  const { cluster, client, node } = await start(
    { segmentBytes: 2 ** 26, scrubBytesPerSecond: 0 },
    1,
  );
  const counting = countingReads(diskOf(node));
  await client.createLog("readings", { keys: true });
  const log = client.log("readings");
  const batchOf = (key: string) => Array.from({ length: 1000 }, () => ({ key, value: "21.5" }));
  for (let batch = 0; batch < 140; batch += 1)
    await log.produceBatch(batchOf(batch < 100 ? "a" : "b"));
  const costOfLast = async (counted: typeof counting): Promise<number> => {
    const before = counted.bytes();
    expect((await log.stream("a").last())?.offset).toBe(99_999);
    return counted.bytes() - before;
  };
  await cluster.advance(5000);
  expect(await costOfLast(counting)).toBeLessThan(64 * 1024);
  // The record is in the active segment, which has no index file.
  const { logs } = coreOf(node).replica;
  const awake = logs.at(1);
  await cluster.advance(130_000);
  expect(logs.at(1)).not.toBe(awake);
  expect(await costOfLast(counting)).toBeLessThan(64 * 1024);
  await node.stop();
  await node.restart();
  const again = countingReads(diskOf(node));
  await cluster.advance(5000);
  expect(await costOfLast(again)).toBeLessThan(64 * 1024);

  const before = again.bytes();
  const request = {
    from: { kind: "earliest" },
    match: { key: "a", last: 10 },
    limit: 10,
    bytesMax: 1000,
  } as const;
  const page = await done(cluster, coreOf(node).logs.records(1).list(request));
  expect([page.records.length, again.bytes() - before < 64 * 1024]).toEqual([10, true]);
});

test("an index that is being built is reported, and calls that wait for it say so", async () => {
  const { cluster, client, node } = await start({}, 1);
  const log = client.log("orders", { create: true });
  const batch = Array.from({ length: 10_000 }, () => ({ key: "a", value: "" }));
  for (let count = 0; count < 11; count += 1) await log.produceBatch(batch);
  const stuck = vi.spyOn(KeyIndex.prototype, "catchUp").mockRejectedValueOnce(new Error("not now"));
  let go = (): void => undefined;
  stuck.mockReturnValue(new Promise((resolve) => (go = resolve)));
  onTestFinished(() => stuck.mockRestore());
  await client.createLog("orders", { keys: true });
  await cluster.advance(2000);
  const described = async () => (await client.logs({ prefix: "orders" }))[0]?.indexedOffset;
  expect(await described()).toBe(0);
  expect(readingOf(coreOf(node), undefined, undefined).unindexedCount).toBe(110_000);
  expect((await client.cluster.explain()).findings).toMatchObject([
    {
      code: "index-building",
      detail: expect.stringMatching(/log orders, which lacks 110.?000 records/),
    },
  ]);
  const why = /still building the log's key index: it has reached offset 0 of 110000/;
  await expect(log.stream("a").last()).rejects.toThrow(why);
  await expect(log.produce("x", { key: "b", ifUnchanged: { b: null } })).rejects.toThrow(why);
  stuck.mockRestore();
  go();
  expect((await log.stream("a").last())?.offset).toBe(109_999);
  expect([await described(), (await client.cluster.explain()).findings]).toEqual([undefined, []]);
});

test("every node explains a follower's failing compression, until it works", async () => {
  const { cluster, client, node } = await start({ compress: true });
  const follower = cluster.nodes.find((one) => one !== node) ?? expect.unreachable();
  const log = client.log("orders", { create: true });
  diskOf(follower).onCall = ({ operation, path }) =>
    operation === "write" && path.endsWith(".repair") ? "io" : "ok";
  // Calls of `createLog` keep the cluster from resting.
  const pass = async (seconds: number): Promise<void> => {
    for (let count = 0; count < seconds; count += 1) {
      await client.createLog("orders");
      await cluster.advance(1000);
    }
  };
  for (let count = 0; count < 3; count += 1) await log.produce("x".repeat(600_000));
  const findings = async () =>
    done(
      cluster,
      Promise.all(cluster.nodes.map(async (one) => (await coreOf(one).cluster.explain()).findings)),
    );
  await pass(45);
  const detail = expect.stringMatching(/compressing segments has been failing for/);
  const found = [{ code: "task-failing", member: { name: follower.name }, detail }];
  expect(await findings()).toMatchObject([found, found, found]);
  diskOf(follower).onCall = undefined;
  await pass(15);
  expect(await findings()).toEqual([[], [], []]);
});
