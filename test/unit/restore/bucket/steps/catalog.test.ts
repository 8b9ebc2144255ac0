/** Which clusters and times a bucket offers, and which objects its later entries need. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import { present } from "../../../../../src/common/assert.ts";
import { catalogOf, chooseCluster } from "../../../../../src/restore/bucket/backup-catalog.ts";
import { checkBucket } from "../../../../../src/restore/bucket/check-bucket.ts";
import { describeCluster } from "../../../../../src/restore/bucket/describe-cluster.ts";
import { forgetCluster } from "../../../../../src/restore/bucket/forget-cluster.ts";
import { downloadMissing, setAside } from "../../../../../src/restore/bucket/missing-files.ts";
import { encodeCommand } from "../../../../../src/state-machine/command.ts";
import { segmentObjectName } from "../../../../../src/storage/bucket/objects.ts";
import { logDirectory, segmentPath } from "../../../../../src/storage/commit-log/segment.ts";
import { readWholeFile, replaceFile } from "../../../../../src/storage/disk/disk.ts";
import { frameKinds, stampSlot } from "../../../../../src/storage/frame.ts";
import { quickDisk } from "../../../storage/simulated.ts";
import { changeAt, clusterId, minuteMs, recordAt, startBackup } from "./backup-fixture.ts";

test("only a folder with a cluster's id can be chosen, and forgetting it spares the others", async () => {
  const { calls, store, journal } = startBackup();
  const others = [`${clusterId}-old/a`, `${clusterId}x`, "photos/a"];
  for (const key of others) store.plant(key, Buffer.alloc(1));
  await expect(chooseCluster(calls)).rejects.toThrow("has no cluster");
  journal(3, 3);
  expect(await chooseCluster(calls)).toBe(clusterId);
  expect((await forgetCluster(calls, clusterId)).count).toBe(1);
  expect(store.keys()).toEqual(others);
});

test.each([
  [false, [[3, 5]]],
  [true, [[3, 3]]],
])("the times of two bases are joined, unless there is a fork: %s", async (hasFork, minutes) => {
  const { calls, base, journal } = startBackup();
  for (const index of [3, 5]) await base(index);
  journal(4, 5);
  journal(7, 7);
  if (hasFork) journal(5, 5, recordAt(5, { key: "other" }));
  const { spans, newestMs } = await describeCluster(calls, clusterId);
  expect(spans.map(({ fromMs, toMs }) => [fromMs / minuteMs, toMs / minuteMs])).toEqual(minutes);
  expect(newestMs).toBe(7 * minuteMs);
});

test.each([
  ["uploaded", false],
  ["evicted", true],
  ["rewritten", true],
  ["rewritten in vain", false],
  ["rewritten and retired", true],
])("a check needs the object of a segment that was %s after a base: %s", async (how, isNeeded) => {
  const { calls, base, journal, random } = startBackup();
  const id = { log: 0, baseOffset: 0 };
  const name = segmentObjectName(id, 1, random);
  const stored = {
    name,
    storeBytes: 1,
    indexBytes: 1,
    keysBytes: 0,
    isCompressed: false,
    firstMs: 0,
    lastMs: 0,
  };
  const data = encodeCommand(frameKinds.cleaning, [{ type: "rewrite", stored }], 1);
  stampSlot(data, 4, 1);
  await base(3);
  journal(
    4,
    4,
    how.startsWith("rewritten")
      ? { ...recordAt(4), data }
      : changeAt(4, { type: "stored", id, stored }),
  );
  if (how === "evicted") journal(5, 5, changeAt(5, { type: "evict", id, name }));
  if (how.startsWith("rewritten "))
    await base(4, { retired: isNeeded ? [{ name, index: 4, atMs: 0 }] : [] });
  const { faults } = await checkBucket(calls, clusterId);
  expect(faults.map(({ key }) => key)).toEqual(isNeeded ? [`${clusterId}/${name}`] : []);
});

test("a base gives only the erasures in a gap, not those beside it", async () => {
  const { base, journal, restore } = startBackup(
    ...[4, 5, 6].map((index) => recordAt(index, { erases: true })),
  );
  for (const index of [3, 7]) await base(index);
  journal(4, 4);
  journal(6, 7);
  expect((await restore({ beforeEntry: 5 })).keys).toEqual([3, 4, 6, 5]);
});

test.each([true, false])(
  "a base that is deleted during a restore is no damage to accept; others stay: %s",
  async (hasOthers) => {
    const { base, restore, store } = startBackup();
    if (hasOthers) await base(3);
    const { end, object } = await base(9, { oldest: "evicted" });
    store.onRequest = ({ operation }) => {
      if (operation === "copy") for (const key of [end, object]) store.lose(key);
      return "ok";
    };
    await expect(restore({ acceptsDamage: true })).rejects.toThrow("deleted during the restore");
  },
);

test("a refused copy of an intact object is no damage to accept", async () => {
  const { base, restore, store } = startBackup();
  await base(9, { oldest: "evicted" });
  store.faults.set("*", "full");
  await expect(restore({ acceptsDamage: true })).rejects.toThrow("can't be copied");
});

test("a file that was set aside is used only if it's intact", async () => {
  const { base, calls } = startBackup();
  const ref = present((await base(9, { oldest: "stored" })).segments[0], "the log has records");
  const disk = quickDisk();
  await disk.makeDirectory(logDirectory(0));
  await replaceFile(disk, segmentPath(ref), Buffer.alloc(ref.bytes));
  await setAside(disk, ref);
  const parts = {
    calls,
    disk,
    owners: [clusterId] as const,
    lost: [],
    onProgress: () => undefined,
  };
  expect(await downloadMissing(parts, [ref])).toEqual([]);
  expect(crc32(await readWholeFile(disk, segmentPath(ref)))).toBe(ref.checksum);
  const { stored: _, ...rewritten } = { ...ref, generation: 1 };
  await expect(downloadMissing(parts, [rewritten])).rejects.toThrow("can't be rebuilt");
});

test("a restore and a check fail if the only base is damaged", async () => {
  const { base, restore, store, calls } = startBackup();
  const { part } = await base(3);
  store.flip(part);
  await expect(restore({ acceptsDamage: true })).rejects.toMatchObject({ file: part });
  expect((await checkBucket(calls, clusterId)).faults).toMatchObject([{ key: part }]);
});

test("a check misses the part of a base that is ahead of the journal", async () => {
  const { base, store, calls } = startBackup();
  await base(3);
  const { part } = await base(4);
  store.lose(part);
  expect((await checkBucket(calls, clusterId)).faults).toMatchObject([{ key: part }]);
});

test.each(["part", "journal"])(
  "an older base with a bad %s leaves the best result on the disk",
  async (what) => {
    const { base, journal, restore, store } = startBackup();
    const [{ part }, entries] = [await base(3), journal(4, 9)];
    store.flip(what === "part" ? part : entries);
    const { object, segments } = await base(9, { oldest: "stored" });
    store.lose(object);
    const { keys } = await restore({ acceptsDamage: true });
    expect(keys).toEqual([3, 4, 5, 6, 7, 8, 9].slice(segments[0]?.endOffset));
  },
);

test("objects that overlap and agree are one history", async () => {
  const { journal, calls } = startBackup();
  journal(3, 9);
  journal(4, 5);
  journal(6, 7);
  expect((await catalogOf(calls, clusterId)).forks).toEqual([]);
});
