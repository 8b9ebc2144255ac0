/** Restores and checks that meet several faults at once, or objects in other locations. */
import { expect, test } from "vitest";

import { present } from "../../../../../src/common/assert.ts";
import { BucketCalls } from "../../../../../src/restore/bucket/bucket-calls.ts";
import { checkBucket } from "../../../../../src/restore/bucket/check-bucket.ts";
import { forgetCluster } from "../../../../../src/restore/bucket/forget-cluster.ts";
import { downloadMissing } from "../../../../../src/restore/bucket/missing-files.ts";
import { removeCountMax } from "../../../../../src/storage/bucket/bucket.ts";
import { DamageError } from "../../../../../src/storage/damage.ts";
import { SimulatedStore } from "../../../../../src/testing/bucket/simulated-bucket.ts";
import { quickDisk } from "../../../storage/simulated.ts";
import { clusterId, firstState, indexesOf, startBackup } from "./backup-fixture.ts";

test.each([
  [0, 1, false],
  [0, 2, true],
  [0, 5, true],
  [0, 6, false],
  [1, 2, false],
])(
  "a loss in log %i at offset %i explains a missing rewrite of 2 to 5: %s",
  async (log, baseOffset, isCause) => {
    const ref = { log: 0, baseOffset: 2, endOffset: 6, generation: 1, bytes: 8, checksum: 0 };
    const input = { ...ref, log, baseOffset, endOffset: baseOffset + 1, generation: 0 };
    const cause = { ref: input, damage: new DamageError("object", 0, "bad"), firstMs: 7 };
    const { calls } = startBackup();
    const left = downloadMissing(
      { calls, disk: quickDisk(), owners: [clusterId], lost: [cause], onProgress: () => undefined },
      [ref],
    );
    if (isCause) expect(await left).toEqual([{ ...cause, ref }]);
    else await expect(left).rejects.toThrow("can't be rebuilt");
  },
);

test("a segment that two bases have lost is made from a third", async () => {
  const { base, journal, restore, store } = startBackup();
  await base(3);
  journal(4, 9);
  for (const index of [7, 9]) store.lose((await base(index, { oldest: "stored" })).object);
  expect((await restore()).keys).toEqual(indexesOf(3, 9));
});

test("a refused copy of a damaged object is damage that can be accepted", async () => {
  const { base, restore, store } = startBackup();
  const { object, segments } = await base(9, { oldest: "evicted" });
  store.flip(object);
  store.faults.set("*", "full");
  await expect(restore()).rejects.toMatchObject({ file: object });
  expect((await restore({ acceptsDamage: true })).lost).toEqual([segments[0]?.stored?.name]);
});

test("a restore with another target writes only through that one", async () => {
  const { base, restore, store } = startBackup();
  await base(9, { oldest: "evicted" });
  const writers: string[] = [];
  store.onChange = ({ caller }) => void writers.push(caller);
  const { lost } = await restore({ target: store.view({ caller: "target" }) });
  expect([lost, writers]).toEqual([[], ["target"]]);
});

test("a check names the damaged object of a former cluster", async () => {
  const { base, calls, store } = startBackup();
  const { object } = await base(9, {
    oldest: "evicted",
    bucket: { ...firstState.bucket, sources: ["former"] },
  });
  const key = object.replace(clusterId, "former");
  store.plant(key, present(store.bytesOf(object), "the segment has an object"));
  store.lose(object);
  expect((await checkBucket(calls, clusterId)).faults).toEqual([]);
  store.flip(key);
  expect((await checkBucket(calls, clusterId)).faults).toMatchObject([{ key }]);
});

test("a cluster with more objects than one request removes is forgotten whole", async () => {
  const { clock, random } = startBackup();
  const store = new SimulatedStore({ random, pageKeysMax: 500 });
  const count = removeCountMax + 1;
  for (const nth of indexesOf(1, count)) store.plant(`${clusterId}/${nth}`, Buffer.alloc(2));
  const calls = new BucketCalls({ clock, random, bucket: store.view({ caller: "test" }) });
  expect(await forgetCluster(calls, clusterId)).toEqual({ count, bytes: 2 * count });
  expect([store.keys(), store.counts.remove]).toEqual([[], 2]);
});
