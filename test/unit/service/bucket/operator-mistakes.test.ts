/** Copies of a node, wrong options and stops, none of which may cost the backup. */
import { expect, test } from "vitest";

import { forgetCluster } from "../../../../src/restore/bucket/forget-cluster.ts";
import { present } from "../../../../src/common/assert.ts";
import { startSource } from "../../restore/bucket/source.ts";
import { codesOf, copyDirectory, recoverNode, restart, runTask } from "./operator.ts";
import { dayMs, startWithBucket } from "./world.ts";

const hourMs = dayMs / 24;

test.each(["stopped", "running"])("a copy of a %s node deletes nothing", async (when) => {
  const options = { options: { backupKeepMs: 0 }, bucketLimits: { sweepMs: 1000 } };
  const settings = { localBytes: 1, keys: true, tombstoneMs: 0 };
  const world = await startWithBucket(settings, { nodes: 1, ...options });
  const node = world.cluster.node("n1");
  await world.fill(4);
  await world.cluster.advance(1500);
  if (when === "stopped") await node.stop();
  const putBack = await copyDirectory(world);
  if (when === "stopped") await restart(world);
  await world.fill(10);
  await world.cluster.advance(2000);
  await node.stop();
  const names = world.names("segments/");
  await putBack();
  await restart(world);
  await world.erase("k");
  await world.untilErased("values-removed");
  for (let left = 10; left > 0; left -= 1) {
    await world.erasures();
    await world.cluster.advance(2000);
  }
  expect(world.names("segments/")).toEqual(expect.arrayContaining(names));
  expect(await codesOf(world)).toEqual(["bucket-foreign-objects"]);
  expect((await world.erasures())[0]?.waitsFor.join()).toContain(names.at(-1));
});

test("the original keeps its backup after a copy has added to the journal", async () => {
  const source = await startSource();
  await source.cluster.node("n1").stop();
  const [putBack, before] = [await copyDirectory(source), source.keys()];
  await restart(source);
  await source.cluster.node("n1").stop();
  const added = source.keys().filter((key) => !before.includes(key));
  const objects = added.map((key) => [key, present(source.store.bytesOf(key), "listed")] as const);
  for (const key of added) source.store.lose(key);
  await putBack();
  await restart(source);
  await source.fill(8);
  for (const [key, bytes] of objects) source.store.plant(key, bytes);
  await restart(source);
  expect(await codesOf(source)).toEqual(["bucket-foreign-objects"]);
  for (const key of added) source.store.lose(key);
  await source.cluster.advance(10_000);
  expect(await codesOf(source)).toEqual([]);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

test("a lower --backup-keep-ms applies only some time after all voters have it", async () => {
  const lowered = new Set<string>();
  const optionsOf = (name: string) => ({ backupKeepMs: lowered.has(name) ? 0 : dayMs });
  const source = await startSource({}, { nodes: 3, optionsOf, bucketLimits: { loweringMs: 8000 } });
  const { cluster, client } = source;
  const [id, leader] = [source.core().replica.status().id, present(cluster.leader(), "it leads")];
  lowered.add(leader.name);
  await restart(source);
  if (cluster.leader() !== leader) await client.cluster.transferLeader(id);
  await cluster.advance(10_000);
  await source.fill(2);
  expect(await codesOf(source)).toEqual(["backup-keep-differs"]);
  await expect(runTask(source, "expire")).rejects.toThrow("different values of --backup-keep-ms");
  for (const { name } of cluster.nodes) lowered.add(name);
  await restart(source);
  expect(await codesOf(source)).toEqual(["backup-keep-lowered"]);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
  await cluster.until(() => source.keys().join() === source.keys("markers/")[0]);
});

test("a time without its unit applies only through `bucket expire`", async () => {
  let backupKeepMs = hourMs;
  const optionsOf = () => ({ backupKeepMs });
  const source = await startSource({}, { optionsOf, bucketLimits: { loweringMs: 1000 } });
  const bases = source.bases();
  backupKeepMs = 3000;
  await restart(source);
  await source.cluster.advance(10_000);
  expect([source.bases(), await codesOf(source)]).toEqual([bases, ["backup-keep-lowered"]]);
  expect(await runTask(source, "expire")).toMatchObject({ keepMs: 3000 });
  await source.cluster.until(() => source.bases()[0]?.index !== bases[0]?.index);
});

test("the advice for a full bucket makes room without an upload", async () => {
  let backupKeepMs = dayMs;
  const source = await startSource({}, { optionsOf: () => ({ backupKeepMs }) });
  await source.fill(10);
  source.store.faults.set("*", "full");
  await source.client.deleteLog("orders");
  backupKeepMs = 0;
  await restart(source);
  await runTask(source, "expire");
  expect(source.keys("journal/")).toEqual([]);
  await source.cluster.until(() => source.keys().join() === source.keys("markers/")[0]);
});

test("after a recovery, an erasure brings a finding about the former cluster", async () => {
  const options = { bucketLimits: { sweepMs: 2000 } };
  const source = await startSource({ keys: true }, options);
  await source.fill(2, "ada");
  await recoverNode(source);
  await restart(source);
  expect(await codesOf(source)).toEqual([]);
  await source.cluster.client().log("orders").erase("ada");
  await source.cluster.advance(3000);
  const { findings } = await source.cluster.client().cluster.explain();
  expect(JSON.stringify(findings)).toContain(`bucket forget ${source.clusterId}`);
  await source.time.wait(forgetCluster(source.calls, source.clusterId));
  await source.cluster.advance(3000);
  expect(await codesOf(source)).toEqual([]);
});

test("a recovered node without --bucket says that records can't be read", async () => {
  let options = {};
  const source = await startSource({ localBytes: 1 }, { optionsOf: () => options });
  await source.fill(7);
  await recoverNode(source);
  options = { bucket: undefined };
  await restart(source);
  expect(await codesOf(source)).toEqual(["bucket-differs"]);
});

test.each(["leader first", "leader last", "all at once"])(
  "a stop leaves a complete backup, even if a request fails: %s",
  async (order) => {
    const source = await startSource({}, { nodes: 3, options: { backupIntervalMs: 600_000 } });
    const { cluster, store } = source;
    await source.fill(2);
    let count = 0;
    store.onRequest = ({ operation }) =>
      operation === "put" && (count += 1) < 3 ? "down" : undefined;
    const nodes = [present(cluster.leader(), "it leads"), ...cluster.followers()];
    if (order === "all at once")
      await Promise.all(nodes.splice(0).map(async (node) => node.stop()));
    for (const node of order === "leader last" ? nodes.toReversed() : nodes) {
      await node.stop();
      await cluster.advance(5000);
    }
    expect(source.events.filter(({ event }) => event === "backup-incomplete")).toEqual([]);
    expect(await (await source.revive()).texts()).toEqual(source.texts);
  },
);

test("a node whose last upload fails says which entries are missing", async () => {
  const world = await startWithBucket({}, { nodes: 1 });
  await world.cluster.advance(2000);
  world.store.faults.set("*", "down");
  await world.fill(2);
  const { appliedIndex: last } = world.core().replica;
  await world.cluster.node("n1").stop();
  expect(JSON.stringify(world.logged("backup-incomplete"))).toContain(`${last - 1} to ${last}.`);
});

test("a finding says that a leap of the clock holds the backup, until `bucket expire`", async () => {
  const source = await startSource();
  await runTask(source, "base");
  await source.cluster.node("n1").stop();
  source.cluster.node("n1").skewClock({ stepMs: 365 * 86_400_000 });
  await restart(source);
  expect(await codesOf(source)).toEqual(["backup-expiry-held"]);
  await runTask(source, "expire");
  expect(await codesOf(source)).toEqual([]);
});
