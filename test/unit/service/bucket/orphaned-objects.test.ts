/** Uploads of earlier terms that were never recorded, and that another history may need. */
import { expect, test } from "vitest";

import { contentsOf, withChecksum } from "../../../../src/storage/bucket/objects.ts";
import { codesOf, copyDirectory, restart, runTask } from "./operator.ts";
import { startWithBucket } from "./world.ts";

const settings = { localBytes: 1, keys: true, tombstoneMs: 0 };
const alone = { nodes: 1, bucketLimits: { sweepMs: 1000, retiredMs: 500 } };
const noBackup = { ...alone, options: { backupKeepMs: 0 } };

type World = Awaited<ReturnType<typeof startWithBucket>>;

/** Goes on from a copy that was made during an upload. @returns The original's objects there. */
async function copyDuring(
  world: World,
  folder: string,
  cause: () => Promise<unknown>,
): Promise<string[]> {
  const { cluster, store } = world;
  await cluster.advance(1000);
  let isUnderWay = false;
  store.onRequest = ({ operation, keys }) => {
    if (operation !== "put") return undefined;
    if (!keys.join().includes(folder)) return "down";
    isUnderWay = true;
    return { delayMs: 1000 };
  };
  await cause();
  await cluster.until(() => isUnderWay);
  const putBack = await copyDirectory(world);
  await cluster.advance(4000);
  await cluster.node("n1").stop();
  const names = world.names(folder);
  store.onRequest = undefined;
  await putBack();
  await restart(world);
  return names;
}

test("a copy keeps a segment that its original was uploading, until an erasure", async () => {
  const world = await startWithBucket(settings, noBackup);
  const names = await copyDuring(world, "segments/", async () => world.fill(4, "ada"));
  await world.cluster.advance(5000);
  expect(names).toHaveLength(1);
  expect(world.names()).toEqual(expect.arrayContaining(names));
  expect(await codesOf(world)).toEqual([]);
  await world.erase("ada");
  await world.untilErased();
  expect(world.objectsWith("ada-value")).toEqual([]);
});

test("a copy keeps a base that its original was uploading", async () => {
  const world = await startWithBucket({}, alone);
  const names = await copyDuring(world, "bases/", async () =>
    world.run(world.core().bucket.task({ action: "base", index: 0 })),
  );
  await runTask(world, "base");
  await world.cluster.advance(3000);
  expect(names).toHaveLength(4);
  expect(world.names()).toEqual(expect.arrayContaining(names));
});

test.each([true, false])(
  "an upload without a mark goes only with an equal twin: %s",
  async (isEqual) => {
    const world = await startWithBucket(settings, noBackup);
    await world.fill(4, "ada");
    await world.cluster.advance(2000);
    const [twin = ""] = world.names("segments/");
    const name = twin.replace(/_.*/, "");
    const contents = contentsOf(twin, world.store.read(world.keyOf(twin)));
    world.store.plant(world.keyOf(name), Buffer.concat(withChecksum(name, [contents])));
    if (!isEqual) world.store.flip(world.keyOf(name), 100);
    await world.erase("ada");
    await world.untilErased(isEqual ? "done" : "values-removed");
    await world.cluster.advance(5000);
    expect(world.objectsWith("ada-value")).toEqual(isEqual ? [] : [world.keyOf(name)]);
    expect(await codesOf(world)).toEqual(isEqual ? [] : ["bucket-foreign-objects"]);
  },
);

test("the next leader deletes the tries that the last one has replaced", async () => {
  const world = await startWithBucket({}, { nodes: 1 });
  await world.cluster.advance(1000);
  let count = 0;
  world.store.onRequest = ({ operation, keys }) =>
    operation === "put" && keys.join().includes("segments/") && (count += 1) < 3
      ? "lost-answer"
      : undefined;
  await world.fill(4);
  await world.cluster.advance(3000);
  expect(world.names("segments/")).toHaveLength(3);
  await restart(world);
  expect(world.names("segments/")).toEqual([world.segments()[0]?.stored?.name]);
});

test("the next leader knows the uploads whose answers were lost", async () => {
  const world = await startWithBucket(settings, {
    ...noBackup,
    bucketLimits: { retiredMs: 500, lookMs: 1000 },
  });
  await world.cluster.advance(3000);
  world.store.onRequest = ({ operation, keys }) =>
    operation === "put" && keys.join().includes("segments/") ? "lost-answer" : undefined;
  await world.fill(4, "ada");
  await world.cluster.until(() => world.objectsWith("ada-value").length > 0);
  world.cluster.node("n1").crash();
  await restart(world);
  expect(await codesOf(world)).not.toContain("bucket-foreign-objects");
  await world.erase("ada");
  await world.cluster.advance(5000);
  world.store.onRequest = undefined;
  await world.untilErased();
  expect(world.objectsWith("ada-value")).toEqual([]);
});
