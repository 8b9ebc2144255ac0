/** How a leader finds damage in its bucket, repairs it, and says what it can't repair. */
import { expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { bucketLimits } from "../../../../src/service/bucket/limits.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../../../src/testing/bucket/simulated-bucket.ts";
import { startSource } from "../../restore/bucket/source.ts";
import type { Source } from "../../restore/bucket/source.ts";
import { codesOf, restart, runTask } from "./operator.ts";
import { dayMs, startWithBucket } from "./world.ts";

const quick = { sweepMs: 5000, readBackPauseMs: 10 };

const harms = {
  lost: (store: SimulatedStore, key: string) => store.lose(key),
  flipped: (store: SimulatedStore, key: string) => store.flip(key),
  unreadable: (store: SimulatedStore, key: string) => {
    store.onRequest = ({ operation, keys }) =>
      operation === "get" && keys.includes(key) ? "down" : undefined;
  },
};
const allHarms = ["lost", "flipped", "unreadable"] as const;

async function untilWhole({ cluster, core }: Source): Promise<void> {
  const nowMs = core().replica.nowMs();
  await cluster.until(() => (core().bucket.facts().checks?.wholeMs ?? 0) > nowMs);
}

test.each(
  allHarms.flatMap((harm) => ["segments/", "bases/", "journal/"].map((at) => [harm, at] as const)),
)("the backup heals after a %s object in %s", async (harm, folder) => {
  const source = await startSource({}, { bucketLimits: quick });
  await source.fill(7);
  await runTask(source, "base");
  await source.fill(1);
  await source.fill(1);
  harms[harm](source.store, source.keys(folder).at(-2) ?? "");
  await untilWhole(source);
  expect(source.bases()).toHaveLength(3);
  expect(await codesOf(source)).toEqual(folder === "segments/" ? [] : ["backup-has-gap"]);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

test("a new leader finds a hole in the journal, and says so until it has a base", async () => {
  const source = await startSource({}, { bucketLimits: { markCount: 2 } });
  for (let left = 4; left > 0; left -= 1) await source.fill(1);
  source.store.lose(source.keys("journal/")[2] ?? "");
  source.store.onRequest = ({ operation, keys }) =>
    operation === "put" && keys[0]?.includes("bases/") ? "full" : undefined;
  await restart(source);
  expect(await codesOf(source)).toContain("backup-damaged");
  expect(source.core().bucket.facts().backupLagMs).toBeGreaterThan(0);
  source.store.onRequest = undefined;
  await source.nextBase();
  expect(await (await source.revive()).texts()).toEqual(source.texts);
});

test.each(allHarms)(
  "a follower's read of a %s object is reported until it's back",
  async (harm) => {
    const world = await startWithBucket({ localBytes: 1 });
    const { cluster, store } = world;
    await world.fill(7);
    await cluster.advance(3000);
    const key = world.keyOf(world.names("segments/")[0] ?? "");
    const bytes = present(store.bytesOf(key), "it was listed");
    harms[harm](store, key);
    await expect(world.read(cluster.followers()[0])).rejects.toThrow();
    await cluster.until(() => world.facts().missingCount === 1);
    await restart(world);
    expect(await codesOf(world)).toContain("bucket-objects-missing");
    store.plant(key, bytes);
    store.onRequest = undefined;
    await cluster.until(() => world.facts().missingCount === 0);
  },
);

test("an unreadable object is replaced before its eviction, but not in an outage", async () => {
  const world = await startWithBucket({}, { nodes: 1 });
  await world.fill(7);
  await world.cluster.advance(2000);
  world.store.onRequest = ({ operation }) => (operation === "get" ? "down" : undefined);
  await world.set({ localBytes: 1 });
  await world.fill(3);
  await world.cluster.advance(5000);
  expect([world.logged("bucket-object-lost"), world.facts().pendingBytes]).toEqual([[], 0]);
  harms.unreadable(world.store, world.keyOf(world.names("segments/")[0] ?? ""));
  await world.cluster.until(() => world.core().replica.logs.localOffsetOf(world.id) === 9);
  await world.cluster.advance(1000);
  expect(await world.read()).toEqual(world.expected);
});

test("uploads of the journal don't hide that those of segments fail", async () => {
  const world = await startWithBucket({}, { nodes: 1 });
  world.store.onRequest = ({ operation, keys }) =>
    operation === "put" && keys[0]?.includes("segments/") ? "refused" : undefined;
  for (let left = 10; left > 0; left -= 1) {
    await world.fill(2);
    await world.cluster.advance(1000);
  }
  expect(world.facts().failure?.forMs).toBeGreaterThan(5000);
  expect(world.logged("bucket-recovered")).toEqual([]);
});

test("without the right to delete, an idle node adds no objects", async () => {
  const store = new SimulatedStore({ random: new SeededRandom(1), pageKeysMax: 1000 });
  store.onRequest = ({ operation }) => (operation === "remove" ? "refused" : undefined);
  const world = await startWithBucket({}, { nodes: 1, store, bucketLimits });
  await world.cluster.advance(10_000);
  const before = world.names();
  await world.cluster.advance(30 * 60_000);
  expect(world.names()).toEqual(before);
  expect(store.requests.length).toBeLessThan(100);
  expect(await codesOf(world)).toEqual(["bucket-failing"]);
});

test("an idle cluster with 10 GiB is read back with under 1000 requests a day", async () => {
  // To scale: 160 segments, each of which takes 8 reads, as one of 64 MiB does.
  const store = new SimulatedStore({ random: new SeededRandom(1), pageKeysMax: 1000 });
  const limits = { ...bucketLimits, checkBytes: 512 };
  const world = await startWithBucket({}, { nodes: 1, store, bucketLimits: limits });
  await world.cluster.advance(5000);
  await world.fill(3 * 160 + 1);
  await world.cluster.advance(20_000);
  const filledMs = world.core().replica.nowMs();
  // At its real size, each object of the journal takes one read.
  const counted = () =>
    store.requests.filter(({ keys, range }) => !keys[0]?.includes("journal/") || !range?.position);
  let readCount = 0;
  for (let day = 0; day < 4; day += 1) {
    store.requests.length = 0;
    await restart(world);
    await world.cluster.advance(dayMs);
    expect(counted().length).toBeLessThan(1000);
    readCount += counted().filter(({ keys, range }) => range && keys[0]?.includes("segm")).length;
  }
  expect(readCount).toBeGreaterThanOrEqual((10 * 2 ** 30) / bucketLimits.checkBytes);
  expect(world.facts().checks?.wholeMs).toBeGreaterThan(filledMs);
});

test("a gap that the leader has left itself isn't logged as a lost object", async () => {
  const source = await startSource({}, { bucketLimits: quick });
  await source.inGap();
  await source.cluster.advance(6000);
  expect(await codesOf(source)).toEqual(["backup-has-gap"]);
  expect(source.events.filter(({ event }) => event === "bucket-object-lost")).toEqual([]);
});
