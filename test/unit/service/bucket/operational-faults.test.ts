/** A cluster with a bucket under clock faults, operator mistakes and disk faults. */
import { describe, expect, test } from "vitest";

import { forgetCluster } from "../../../../src/restore/bucket/forget-cluster.ts";
import { present } from "../../../../src/common/assert.ts";
import { startSource } from "../../restore/bucket/source.ts";
import type { Source } from "../../restore/bucket/source.ts";
import { copyDirectory, recoverNode } from "./operator.ts";
import { dayMs } from "./world.ts";

async function textsOf({ cluster }: Pick<Source, "cluster">): Promise<string[]> {
  const texts: string[] = [];
  for await (const record of cluster.client().log("orders").consume()) {
    texts.push(record.text().trim());
  }
  return texts;
}

async function start({ cluster }: Source): Promise<void> {
  await cluster.node("n1").restart();
  await cluster.advance(3000);
}

test("a recovered cluster doesn't take a bucket that lacks its evicted records", async () => {
  let bucket = "s3://simulated/proglog";
  const source = await startSource({ localBytes: 1 }, { optionsOf: () => ({ bucket }) });
  await source.fill(10);
  await recoverNode(source);
  // All addresses lead to the same store, so the objects are taken out meanwhile.
  const objects = source.keys().map((key) => [key, source.store.bytesOf(key)] as const);
  for (const [key] of objects) source.store.lose(key);
  bucket = "s3://simulated/porglog";
  await start(source);
  const { error } = source.core().bucket.facts();

  for (const [key, bytes] of objects) source.store.plant(key, present(bytes, "it was listed"));
  bucket = "s3://simulated/proglog";
  await start(source);
  expect(await textsOf(source)).toEqual(source.texts);
  expect(error).toMatch("porglog lacks this cluster's offloaded records");
  expect(source.core().bucket.facts()).toMatchObject({ clusterAddress: bucket, isCopying: false });
});

test("a directory that was rolled back is noticed, even if it has outrun the journal", async () => {
  const options = { raftLogKeepBytes: 2 ** 20 };
  const source = await startSource({}, { options });
  const node = source.cluster.node("n1");
  await source.fill(2);
  await node.stop();
  const rollBack = await copyDirectory(source);
  await start(source);
  await source.fill(2, "original");
  const original = [...source.texts];
  await node.stop();
  await rollBack();
  source.store.faults.set("n1", "refused");
  await start(source);
  await source.fill(10, "copy");
  source.store.faults.clear();
  await start(source);

  expect(await (await source.revive()).texts()).toEqual(original);
  expect(source.core().bucket.facts().isForked).toBe(true);
});

test.each([1, 3])("%i disks that filled up during an outage get room again", async (nodes) => {
  const options = { diskFreeBytesMin: 300_000 };
  const source = await startSource({ localBytes: 4096 }, { nodes, options });
  const { cluster, store } = source;
  await source.fill(4);
  for (const node of cluster.nodes) node.fillDisk({ leaveBytes: 600_000 });
  store.faults.set("*", "down");
  const filling = async (): Promise<void> => {
    for (let left = 100; left > 0; left -= 1) await source.fill(10);
  };
  await expect(filling()).rejects.toMatchObject({ code: "disk-full" });
  source.texts.pop();
  await cluster.advance(30_000);
  store.faults.clear();
  await cluster.advance(30_000);
  await source.fill(10);
  expect(await textsOf(source)).toEqual(source.texts);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

test("evicted records outlive two recoveries in a row, and both former clusters", async () => {
  const source = await startSource({ localBytes: 1 });
  await source.fill(10);
  const second = await recoverNode(source);
  source.store.onRequest = ({ operation }) => (operation === "copy" ? "down" : undefined);
  await start(source);
  await source.fill(10);
  const clusterId = await recoverNode(source);
  source.store.onRequest = undefined;
  await start(source);
  await source.cluster.until(() => !source.core().bucket.facts().isCopying);
  for (const id of [source.clusterId, second]) {
    await source.time.wait(forgetCluster(source.calls, id));
  }
  await start(source);
  expect(await textsOf(source)).toEqual(source.texts);
  expect(await (await source.revive({ clusterId })).texts()).toEqual(source.texts);
});

test("a damaged journal isn't taken for that of another history", async () => {
  const source = await startSource({}, { options: { raftLogKeepBytes: 2 ** 20 } });
  await source.fill(2);
  const key = source.keys("journal/").at(-1) ?? "";
  const damaged = Buffer.alloc(source.store.bytesOf(key)?.length ?? 0);
  source.store.lose(key);
  source.store.plant(key, damaged);
  source.store.requests.length = 0;
  await start(source);
  const reads = source.store.requests.filter(({ keys }) => keys.includes(key));
  expect(reads).toHaveLength(2);
  expect(source.core().bucket.facts()).toMatchObject({ isForked: false, backupLagMs: 0 });
});

test("a restore fails if its cluster is forgotten meanwhile", async () => {
  const source = await startSource();
  await source.fill(10);
  await source.cluster.node("n1").stop();
  const { bucket, calls, clusterId } = source;
  let hasPlan = false;
  const forgetting = Object.assign(Object.create(null) as typeof bucket, {
    address: bucket.address,
    get: bucket.get.bind(bucket),
    async list(...call: Parameters<typeof bucket.list>) {
      hasPlan ||= call[0].prefix.endsWith("bases/");
      if (hasPlan && call[0].prefix.endsWith("journal/")) await forgetCluster(calls, clusterId);
      return bucket.list(...call);
    },
  });
  await expect(source.restore({ bucket: forgetting })).rejects.toThrow("deleted");
});

describe("a restore after a clock that was wrong for some minutes", () => {
  /** Restores to before, to after, and to the end. The log had 2, 10 and 12 records then. */
  async function restoresAround(stepMs: number) {
    const source = await startSource();
    const times = [await source.fill(2)];
    await source.fill(2);
    for (const offMs of [stepMs, 0]) {
      await source.cluster.node("n1").stop();
      source.cluster.node("n1").skewClock({ stepMs: offMs });
      await start(source);
      await source.fill(2);
      await source.cluster.advance(120_000);
    }
    times.push(await source.fill(2));
    await source.fill(2);
    const results = [];
    for (const untilMs of [...times, undefined]) results.push(await source.restore({ untilMs }));
    const ends = results.map(({ checkpoint }) => checkpoint.named?.logs[0]?.state.endOffset);
    return { source, ends, results };
  }

  test.each([-365, -1 / 24, 365])("has the right records if that was %d days", async (days) => {
    const { source, ends, results } = await restoresAround(Math.round(days * dayMs));
    expect(ends).toEqual([2, 10, 12]);
    expect(results[1]?.hasEarlierStamps).toBe(false);
    const untilMs = source.core().replica.nowMs() - 30 * dayMs;
    await expect(source.restore({ untilMs })).rejects.toThrow("doesn't go back");
  });

  test("says so if it has stopped at the jump", async () => {
    const { ends, results } = await restoresAround(dayMs / 24);
    expect(ends).toEqual([2, 4, 12]);
    expect(results.map(({ hasEarlierStamps }) => hasEarlierStamps)).toEqual([false, true, false]);
  });
});

test("a clock that was a year ahead neither stops `localMs` nor ends the backup", async () => {
  const source = await startSource({ localMs: 1000 });
  const node = source.cluster.node("n1");
  const untilMs = await source.fill(2);
  for (const stepMs of [365 * dayMs, 0]) {
    await node.stop();
    node.skewClock({ stepMs });
    await start(source);
    await source.fill(1);
  }
  await source.fill(10);
  await source.cluster.until(() => source.core().replica.logs.localOffsetOf(1) === 12);
  expect(await (await source.revive({ untilMs })).texts()).toEqual(source.texts.slice(0, 2));
});
