/** An item that keeps failing holds up no independent one. */
import { expect, onTestFinished, test, vi } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { RoundRobin } from "../../../../src/service/bucket/round-robin.ts";
import { Eraser } from "../../../../src/service/cleaning/eraser.ts";
import { BucketError, KeptObjects } from "../../../../src/storage/bucket/bucket.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { SimulatedBucket } from "../../../../src/testing/bucket/simulated-bucket.ts";
import { codesOf, runTask } from "./operator.ts";
import { startWithBucket } from "./world.ts";

const noBackup = { nodes: 1, options: { backupKeepMs: 0 }, bucketLimits: { retiredMs: 1000 } };
const erasable = { keys: true, tombstoneMs: 0 };

test("a round ends after three failures, and the next one starts with the other items", async () => {
  const [turns, tried] = [new RoundRobin<number>((item) => item), [] as number[]];
  const work = async (item: number): Promise<void> => {
    tried.push(item);
    if (item < 5) throw new Error("it always fails");
  };
  for (let left = 2; left > 0; left -= 1) await turns.round([1, 2, 3, 4, 5], work);
  expect(tried).toEqual([1, 2, 3, 4, 5, 1, 2]);
});

test("a listing ends even if every third request for a page fails", async () => {
  const world = await startWithBucket({}, { nodes: 1 });
  await world.cluster.advance(1000);
  let count = 0;
  world.store.onRequest = ({ operation }) =>
    operation === "list" && (count += 1) % 3 === 0 ? "down" : undefined;
  expect(await runTask(world, "expire")).toMatchObject({ isDone: true });
});

test("a segment that the store refuses holds up neither later ones nor a base", async () => {
  const world = await startWithBucket({}, { nodes: 1 });
  world.store.onRequest = ({ operation, keys }) =>
    operation === "put" && /segments.*0{20}/.test(keys.join()) ? "refused" : undefined;
  await world.fill(10);
  await world.cluster.advance(2000);
  await runTask(world, "base");
  expect(world.names("segments/")).toHaveLength(2);
  expect(await codesOf(world)).toEqual(["bucket-failing"]);
});

test("a locked object holds up its own erasure, but no other deletion", async () => {
  const world = await startWithBucket(erasable, noBackup);
  await world.fill(7, "ann");
  await world.cluster.advance(1000);
  const name = world.names("segments/")[0] ?? "";
  const locked = world.keyOf(name);
  const removing = vi
    .spyOn(SimulatedBucket.prototype, "remove")
    .mockImplementation(async (keys) => {
      for (const key of keys) if (key !== locked) world.store.lose(key);
      if (keys.includes(locked)) throw new KeptObjects(new BucketError("refused", "No."), [locked]);
    });
  onTestFinished(() => removing.mockRestore());
  await world.erase("ann");
  await expect(world.untilErased()).rejects.toThrow("the deletion of the older objects");
  expect([...world.core().replica.state.bucket.retired.keys()]).toEqual([name]);
  expect(await codesOf(world)).toEqual(["bucket-failing"]);
  removing.mockRestore();
  await world.untilErased();
  expect(world.objectsWith("ann-value")).toEqual([]);
});

test.each(["file", "object"])("a bad %s holds up only the erasures of its keys", async (kind) => {
  const isFile = kind === "file";
  const options = isFile ? { nodes: 1, options: { bucket: undefined } } : noBackup;
  const world = await startWithBucket({ ...erasable, localBytes: Number(!isFile) }, options);
  for (const key of ["bob", "x", "x", "ann", "x", "x", "ann", "bob", "x", "x"])
    await world.fill(1, key);
  await world.cluster.advance(3000);
  await world.run(world.core().replica.checkpoint(true));
  const bad = present(world.segments()[1], "it's sealed");
  const key = world.keyOf(bad.stored?.name ?? "");
  const bytes = world.store.bytesOf(key);
  if (isFile) world.nodes.get("n1")?.disk.corrupt(segmentPath(bad), 2000, 1);
  else world.store.lose(key);
  await world.erase("ann");
  await world.erase("bob");
  const states = async () => (await world.erasures()).map(({ state }) => state);
  for (let left = 30; left > 0 && (await states())[1] !== "done"; left -= 1)
    await world.cluster.advance(1000);
  expect(await states()).toEqual(["pending", "done"]);
  expect([await world.filesWith("bob-value"), world.objectsWith("bob-value")]).toEqual([[], []]);
  // A key never loses a newer record before an older one.
  expect((await world.cluster.client().log("users").read(6)).text()).toContain("ann-value");
  if (bytes === undefined) await world.cluster.client().cluster.acceptDamage("users");
  else world.store.plant(key, bytes);
  await world.untilErased();
  expect([await world.filesWith("ann-value"), world.objectsWith("ann-value")]).toEqual([[], []]);
});

test("an erasure isn't done while a bad object has an earlier tombstone of its key", async () => {
  const world = await startWithBucket({ keys: true, tombstoneMs: 20_000, localBytes: 1 }, noBackup);
  for (const key of ["ann", "ann", "bob"]) {
    await world.fill(1, key);
    await world.erase(key);
    await world.fill(7, "x");
  }
  const states = async () => (await world.erasures()).map(({ state }) => state);
  for (let left = 10; left > 0; left -= 1) await states().then(() => world.cluster.advance(1000));
  const key = world.keyOf(
    world.segments().find(({ endOffset }) => endOffset > 1)?.stored?.name ?? "",
  );
  const bytes = present(world.store.bytesOf(key), "it's uploaded");
  world.store.lose(key);
  for (let left = 90; left > 0 && (await states())[2] !== "done"; left -= 1)
    await world.cluster.advance(1000);
  expect(await states()).toEqual(["values-removed", "values-removed", "done"]);
  world.store.plant(key, bytes);
  await world.untilErased();
});

test.each([true, false])(
  "a tombstone waits for an earlier one of its key (keys: %s)",
  async (keys) => {
    const world = await startWithBucket(erasable, noBackup);
    const lateMs = world.core().replica.nowMs() + 60_000;
    const { expiryOf } = Eraser.prototype;
    const asking = vi.spyOn(Eraser.prototype, "expiryOf").mockImplementation(function (
      this: Eraser,
      row,
    ) {
      return Math.max(expiryOf.call(this, row), row.offset === 0 ? lateMs : 0);
    });
    onTestFinished(() => asking.mockRestore());
    for (const key of ["ann", "ann", "bob"]) await world.erase(key);
    await world.set({ keys });
    const states = async () => (await world.erasures()).map(({ state }) => state);
    for (let left = 30; left > 0 && (await states())[2] !== "done"; left -= 1)
      await world.cluster.advance(1000);
    // Without an index, any earlier tombstone may have the key.
    const ofBob = keys ? "done" : "values-removed";
    expect(await states()).toEqual(["values-removed", "values-removed", ofBob]);
    asking.mockClear();
    await world.cluster.advance(10_000);
    expect(asking.mock.calls.length, "the leader rests meanwhile").toBeLessThan(100);
    await world.cluster.advance(60_000);
    await world.untilErased();
  },
);
