/** The backup keeps the last copy of live records, and no version that nobody needs. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { checkBucket } from "../../../../src/restore/bucket/check-bucket.ts";
import { isInterimVersion } from "../../../../src/service/bucket/versions.ts";
import { ClusterBackups } from "../../../../src/service/logs/cluster-backups.ts";
import { segmentObjectName, segmentOfObject } from "../../../../src/storage/bucket/objects.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { replaceFile } from "../../../../src/storage/disk/disk.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { startSource } from "../../restore/bucket/source.ts";
import { quickDisk } from "../../storage/simulated.ts";
import { restart, runTask } from "./operator.ts";

const offloaded = { localBytes: 1, keys: true, tombstoneMs: 0 };
const brief = { options: { backupKeepMs: 8000 }, bucketLimits: { baseMs: 3000 } };

test.each(["a repair", "accept-damage"])(
  "a lost segment's last copy stays until %s",
  async (end) => {
    const source = await startSource(offloaded, brief);
    const { cluster, client, store } = source;
    await source.fill(7);
    const [[base], [key = ""]] = [source.bases(), source.keys("segments/")];
    store.lose(key);
    await client.createLog("people", { keys: true, tombstoneMs: 0 });
    await client.log("people").erase("ann");
    for (let left = 10; left > 0; left -= 1) {
      await client.log("people").erasures();
      await cluster.advance(2000);
    }
    expect(source.bases()[0]).toEqual(base);
    expect(JSON.stringify(await client.cluster.explain())).toMatch(/n't expire.*restore --local/);
    expect(JSON.stringify(await client.log("people").erasures())).toContain("its last copy");
    await expect(runTask(source, "expire")).rejects.toThrow("restore --local");
    await expect(source.restore()).rejects.toThrow("restore --local");
    if (end === "accept-damage") await client.cluster.acceptDamage("orders", { force: true });
    else {
      const disk = quickDisk();
      await source.restore({ disk, isLocal: true });
      const path = segmentPath(present(segmentOfObject(key.slice(37)), "it's a segment"));
      const bytes = present(disk.snapshotBytes(path), "it was restored");
      await source.time.wait(
        replaceFile(present(source.nodes.get("n1"), "it runs").disk, path, bytes),
      );
      await cluster.until(() => source.core().bucket.facts().missingCount === 0);
      expect((await client.log("orders").read(0)).text().trim()).toBe("k 0");
    }
    await cluster.until(() => source.bases()[0]?.index !== base?.index);
  },
);

test("turning the backup off doesn't delete a last copy", async () => {
  let backupKeepMs = 3_600_000;
  const source = await startSource(offloaded, { optionsOf: () => ({ backupKeepMs }) });
  await source.fill(4);
  backupKeepMs = 0;
  await restart(source);
  source.store.lose(source.keys("segments/")[0] ?? "");
  await expect(runTask(source, "expire")).rejects.toThrow("last copy");
  expect(await (await source.revive({ isLocal: true })).texts()).toEqual(source.texts);
});

test("a loss that the backup can't undo doesn't stop its expiry", async () => {
  const source = await startSource(offloaded, brief);
  await source.fill(4);
  await source.cluster.advance(15_000);
  source.store.lose(source.keys("segments/")[0] ?? "");
  const { appliedIndex } = source.core().replica;
  await source.cluster.until(() => (source.bases()[0]?.index ?? 0) > appliedIndex);
  const { replica, snapshots } = source.core();
  const ports = { clock: source.time.clock, random: new SeededRandom(1) };
  const sending = new ClusterBackups({ ...ports, replica, sending: snapshots }).send(
    async () => undefined,
  );
  await expect(source.time.wait(sending)).rejects.toMatchObject({ code: "data-damaged" });
});

test("a restore makes a lost segment again even if the newest base is ahead of the journal", async () => {
  const source = await startSource(offloaded);
  await source.fill(4);
  source.store.onRequest = ({ operation, keys }) =>
    operation === "put" && keys.join().includes("journal/") ? "down" : undefined;
  await source.fill(1);
  await runTask(source, "base");
  source.store.lose(source.keys("segments/")[0] ?? "");
  const { texts, nodes, time } = await source.revive({ isLocal: true });
  expect(await texts()).toEqual(source.texts);
  expect(await time.wait(present(nodes.get("n1"), "it runs").disk.list(""))).not.toContain(
    "spares",
  );
});

test.each(["journal/", "segments/"])(
  "an expiry in %s during a restore isn't a loss",
  async (folder) => {
    const source = await startSource(offloaded, { ...brief, options: { backupKeepMs: 3000 } });
    const untilMs = await source.fill(4);
    await source.client.deleteLog("orders");
    let count = 0;
    source.store.onRequest = ({ caller, operation, keys }) =>
      caller === "test" && operation !== "list" && keys.join().includes(folder) && count++ === 0
        ? { delayMs: 18_000 }
        : undefined;
    await expect(source.restore({ untilMs, acceptsDamage: true })).rejects.toThrow("has expired");
  },
);

test.each(["deletion", "trim"])(
  "the object of a rewrite that a %s overtakes stays until its journal expires",
  async (change) => {
    const bucketLimits = { sweepMs: 1000, retiredMs: 500 };
    const source = await startSource(offloaded, {
      bucketLimits,
      options: { backupKeepMs: 20_000 },
    });
    const { cluster, client, store } = source;
    for (const key of ["a", "b", "c", "d"]) await source.fill(1, key);
    let unused = "";
    store.onRequest = ({ operation, keys: [key = ""] }) => {
      const { generation = 0 } = segmentOfObject(key.slice(source.clusterId.length + 1)) ?? {};
      if (operation !== "put" || generation === 0) return undefined;
      unused ||= key;
      return { delayMs: 1000 };
    };
    await client.log("orders").erase("a");
    await cluster.until(() => unused !== "");
    if (change === "deletion") await client.deleteLog("orders");
    else await source.time.wait(source.core().replica.changeLogs({ trim: [[1, 3, 3]] }));
    await cluster.advance(5000);
    const { faults } = await source.time.wait(checkBucket(source.calls, source.clusterId));
    expect(faults).toEqual([]);

    const bytes = store.read(unused);
    store.lose(unused);
    expect(await source.restore()).toMatchObject({ isNewest: true, lost: [], holes: [] });
    store.plant(unused, bytes);

    const oldest = source.bases()[0];
    await cluster.until(() => !source.keys().includes(unused), { timeoutMs: 70_000 });
    expect(source.bases()).not.toContainEqual(oldest);
  },
);

test("erasures leave no version of a segment that a restore makes again", async () => {
  const source = await startSource({ keys: true });
  for (const key of ["a", "b", "c", "d"]) await source.fill(1, key);
  for (const key of ["a", "b", "c"]) {
    await source.client.log("orders").erase(key);
    await source.mark();
    if (key === "a") await runTask(source, "base");
  }
  const versions = () => source.keys("segments/").filter((key) => key.includes("0".repeat(20)));
  const before = versions();
  await source.cluster.advance(7000);
  expect([before.length, versions().length]).toEqual([4, 3]);
  expect((await source.time.wait(checkBucket(source.calls, source.clusterId))).faults).toEqual([]);
  expect(await (await source.revive()).texts()).toEqual(["d 3"]);
});

test.each([
  ["between two bases", 10, {}, [9, 20], true],
  ["that a base may name", 10, {}, [10], false],
  ["that appends have made", 0, {}, [], false],
  ["that may have been evicted", 10, { isEvicted: true }, [], false],
  ["whose successor has no object", 10, { stored: undefined }, [], false],
  ["that is still in its log", 10, { generation: 10 }, [], false],
  ["that was trimmed", 10, { baseOffset: 5 }, [], false],
])("a version %s", (_, generation, now, bases, isInterim) => {
  const name = segmentObjectName({ log: 1, baseOffset: 0, generation }, 1, new SeededRandom(1));
  const segment = { baseOffset: 0, generation: 20, stored: {}, ...now } as SegmentRef;
  expect(isInterimVersion({ name, index: 20 }, [segment], bases)).toBe(isInterim);
});
