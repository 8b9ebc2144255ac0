/** What has gone wrong with object storage in other systems. Each test names its report. */
import { expect, test } from "vitest";

import { checkBucket } from "../../../../src/restore/bucket/check-bucket.ts";
import { present } from "../../../../src/common/assert.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { startSource } from "../../restore/bucket/source.ts";
import { coreOf } from "../cleaning/world.ts";
import { dayMs, startWithBucket } from "./world.ts";

const local = { localBytes: 1 };
const shortRaftLog = { raftLogFileBytes: 16_384, checkpointBytes: 8192, raftLogKeepBytes: 0 };
const isSegmentPut = ({ operation, keys }: { operation: string; keys: readonly string[] }) =>
  operation === "put" && keys.some((key) => key.includes("/segments/"));

// https://github.com/redpanda-data/redpanda/issues/4624
test("a leader that reaches only the bucket harms nothing that the next one evicts", async () => {
  const source = await startSource(local, { nodes: 3, bucketLimits: { sweepMs: 3000 } });
  const { cluster, store } = source;
  const old = present(cluster.leader(), "there is a leader");
  store.onRequest = (request) =>
    request.caller === old.name && isSegmentPut(request) ? { lateMs: 4000 } : undefined;
  await source.fill(10);
  cluster.partition(
    [old],
    cluster.nodes.filter((node) => node !== old),
  );
  await cluster.advance(8000);
  cluster.heal();
  store.onRequest = undefined;
  await cluster.settle();
  await source.fill(10);
  await cluster.advance(5000);
  // The former leader's uploads stay with their segment, because a copy would see the same.
  const writer = source.core().replica.state.bucket.state?.notes?.writers?.at(-1)?.id ?? "none";
  expect(source.keys("segments/").filter((key) => key.includes(writer))).toHaveLength(6);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

// https://github.com/redpanda-data/redpanda/pull/9138
test("offloading goes on after retention has taken every record", async () => {
  const world = await startWithBucket(local, { options: { backupKeepMs: 0 } });
  await world.fill(10);
  await world.set({ retentionMs: 5000 });
  await world.cluster.advance(60_000);
  expect([await world.read(), world.names("segments/")]).toEqual([[], []]);
  await world.set({ retentionMs: 0 });
  await world.fill(10);
  // A cluster that has rested looks for work a thousand times less often.
  await world.cluster.advance(600_000);
  for (const node of world.cluster.nodes) {
    expect(await world.storesOf(node)).toHaveLength(1);
    expect(await world.read(node)).toEqual(world.expected.slice(10));
  }
});

// https://github.com/redpanda-data/redpanda/pull/6683
// https://github.com/apache/pulsar/issues/13219
test("a log that is deleted during an upload leaves nothing to its namesake", async () => {
  const options = { options: { backupKeepMs: 5000 } };
  const source = await startSource(local, options);
  await source.fill(7, "former");
  source.store.onRequest = (request) => (isSegmentPut(request) ? { delayMs: 1900 } : undefined);
  await source.fill(3, "former");
  await source.client.deleteLog("orders");
  source.store.onRequest = undefined;
  await source.client.createLog("orders", local);
  source.texts.length = 0;
  await source.fill(7);
  await source.cluster.advance(30_000);
  const { store } = source;
  expect(store.keys().filter((key) => store.bytesOf(key)?.includes("former "))).toEqual([]);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

// https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/562
test("a node that was away gets a snapshot, and keeps no file of an evicted segment", async () => {
  const options = { options: shortRaftLog, bucketLimits: { markCount: 1 } };
  const world = await startWithBucket({ keys: true }, options);
  const [away] = world.cluster.followers() as [TestNode];
  await world.fill(1, "early");
  await world.fill(7);
  await world.cluster.advance(2000);
  away.crash({ loseUnsynced: true });
  await world.set(local);
  await world.fill(1, "missed");
  await world.fill(60);
  await world.cluster.advance(3000);
  const sentCount = world.logged("snapshot-sent").length;
  await away.restart();
  await world.fill(10);
  await world.cluster.advance(5000);
  expect(world.logged("snapshot-sent").length).toBeGreaterThan(sentCount);
  expect(await world.storesOf(away)).toEqual(await world.storesOf());
  expect(await world.read(away)).toEqual(world.expected);
  await world.run(world.core().replica.transfer(coreOf(away).replica.status().id));
  await world.cluster.settle();
  const log = world.cluster.client().log("users");
  const found = [await log.stream("early").last(), await log.stream("missed").last()];
  expect(found.map((record) => record?.offset)).toEqual([0, 8]);
});

// https://github.com/apache/pulsar/issues/21737
test("a slow reader misses nothing while its segments are evicted", async () => {
  const world = await startWithBucket({});
  await world.fill(90);
  const offsets: number[] = [];
  const request = { from: { kind: "earliest" }, follow: false, maxBytes: 1 } as const;
  const stream = world.core().logs.records(world.id).stream(request)[Symbol.asyncIterator]();
  for (let next = await world.run(stream.next()); next.done !== true;) {
    for (let at = 0; at < next.value.count; at += 1) offsets.push(next.value.offset + at);
    if (offsets.length === next.value.count) {
      await world.set(local);
      await world.cluster.advance(3000);
      expect(await world.storesOf()).toHaveLength(1);
    }
    next = await world.run(stream.next());
  }
  expect(offsets).toEqual(world.expected.map((_, offset) => offset));
});

// https://github.com/benbjohnson/litestream/issues/224
test("a restore that expiry overtakes fails, and never ends early", async () => {
  const source = await startSource({}, { options: { backupKeepMs: 10_000 } });
  const untilMs = await source.fill(10);
  // The cluster drops a base before it deletes the objects, and in between a restore still works.
  const baseKeys = source.keys("bases/");
  const hasPlan = () =>
    source.store.requests.some(
      ({ caller, keys }) => caller === "test" && keys[0]?.endsWith("bases/"),
    );
  const isJournalList = (keys: readonly string[]) => keys.some((key) => key.endsWith("journal/"));
  source.store.onRequest = ({ caller, keys }) =>
    caller === "test" &&
    isJournalList(keys) &&
    hasPlan() &&
    baseKeys.some((key) => source.store.bytesOf(key) !== undefined)
      ? "down"
      : undefined;
  await expect(source.restore({ untilMs })).rejects.toThrow("The base has expired");
});

// https://github.com/benbjohnson/litestream/pull/527
// https://github.com/wal-g/wal-g/issues/81
test("what an expiry leaves behind disturbs neither a restore nor a check", async () => {
  const source = await startSource(local, { options: { backupKeepMs: 5000 } });
  const { store } = source;
  await source.fill(7);
  const [end = ""] = source.keys("bases/").filter((key) => key.endsWith("end"));
  const strays = [end, source.keys("journal/")[1] ?? ""];
  const bytes = strays.map((key) => present(store.bytesOf(key), "it was listed"));
  await source.cluster.advance(20_000);
  await source.fill(7);
  strays.forEach((key, at) => store.plant(key, present(bytes[at], "it was read")));
  expect(await (await source.revive()).texts()).toEqual(source.texts);
  expect((await source.time.wait(checkBucket(source.calls, source.clusterId))).faults).toEqual([]);
  await source.cluster.advance(10_000);
  expect(strays.filter((key) => store.bytesOf(key) !== undefined)).toEqual([]);
});

// https://github.com/benbjohnson/litestream/issues/251
test.each(["sweep", "restart"])("a backup that has lost its base gets one at a %s", async (by) => {
  const source = await startSource({}, { bucketLimits: by === "sweep" ? { sweepMs: 5000 } : {} });
  await source.fill(2);
  for (const key of source.keys()) source.store.lose(key);
  if (by === "restart") await source.cluster.node("n1").restart();
  await source.cluster.advance(10_000);
  expect(source.core().bucket.facts().backupLagMs).toBe(0);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

// https://github.com/wal-g/wal-g/issues/636
test("a restored cluster, whose terms start again, expires only what is its own", async () => {
  const settings = { ...local, keys: true, tombstoneMs: 0 };
  let backupKeepMs = dayMs;
  const source = await startSource(settings, { optionsOf: () => ({ backupKeepMs }) });
  for (const key of ["ada-lovelace", "k", "ada-lovelace"]) {
    await source.cluster.node("n1").restart();
    await source.fill(4, key);
  }
  const untilMs = await source.fill(4);
  await source.client.log("orders").erase("ada-lovelace");
  await source.cluster.advance(10_000);
  await source.cluster.node("n1").stop();
  const before = source.keys();

  const { disk } = present(source.nodes.get("n1"), "the cluster has a node");
  for (const name of await source.time.wait(disk.list(""))) {
    await source.time.wait(disk.removeTree(name));
  }
  const { clusterId } = await source.restore({ disk, untilMs });
  backupKeepMs = 5000;
  await source.cluster.node("n1").restart();
  const log = source.cluster.client().log("orders");
  for (let left = 100; left > 0 && (await log.erasures())[0]?.state !== "done"; left -= 1) {
    await source.cluster.advance(1000);
  }
  const kept = source.texts.filter((text) => text.startsWith("k"));
  expect(await log.erasures()).toMatchObject([{ state: "done" }]);
  const { store } = source;
  const own = store.keys(`${clusterId}/`);
  expect(own.filter((key) => store.bytesOf(key)?.includes("ada-lovelace"))).toEqual([]);
  expect(source.keys()).toEqual(before);
  expect(await (await source.revive({ clusterId })).texts()).toEqual(kept);
});
