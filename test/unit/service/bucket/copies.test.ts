/**
 * How markers reveal that a copy of the cluster has written to its bucket, and how the cluster
 * recovers (docs/operate/bucket.md).
 */
import { expect, test } from "vitest";

import { checkBucket } from "../../../../src/restore/bucket/check-bucket.ts";
import { isForked } from "../../../../src/storage/bucket/bucket-state.ts";
import { startSource } from "../../restore/bucket/source.ts";
import type { Source } from "../../restore/bucket/source.ts";
import { codesOf, copyDirectory, restart, runTask } from "./operator.ts";
import { startWithBucket } from "./world.ts";

const noBackup = { nodes: 1, options: { backupKeepMs: 0 }, bucketLimits: { markerMs: 1000 } };
/** Only an operator makes the leader look again. */
const patient = { bucketLimits: { retiredMs: 3_600_000, markerMs: 1000 } };

test.each(["stopped", "running"])(
  "a copy of a %s node deletes nothing after one append to its original",
  async (when) => {
    const world = await startWithBucket({ localBytes: 1 }, noBackup);
    const { cluster } = world;
    await world.fill(4);
    await cluster.advance(3000);
    if (when === "stopped") await cluster.node("n1").stop();
    const putBack = await copyDirectory(world);
    if (when === "stopped") await restart(world);
    await world.add("a=1");
    await cluster.advance(1500);
    await cluster.node("n1").stop();
    const [names, marker] = [world.names(), world.names("markers/").at(-1)];
    await putBack();
    await restart(world);
    await cluster.client().deleteLog("users");
    await cluster.advance(12_000);
    expect(world.names()).toEqual(expect.arrayContaining(names));
    expect(JSON.stringify(await cluster.client().cluster.explain())).toContain(marker);
  },
);

test("a cluster knows its own markers, and keeps the newest", async () => {
  const world = await startWithBucket({}, noBackup);
  await restart(world);
  await restart(world);
  const newest = world.names("markers/").slice(-1);
  world.store.requests.length = 0;
  await world.cluster.advance(5000);
  expect([world.store.requests, await codesOf(world)]).toEqual([[], []]);
  world.store.faults.set("*", "full");
  await restart(world);
  expect(world.names()).toEqual(newest);
});

/** Runs a copy, and puts the original's directory back. @returns The copy's objects. */
async function runCopy(
  source: Source,
  count: number,
  { takesBase = false } = {},
): Promise<Map<string, Buffer>> {
  const { cluster, store } = source;
  await source.fill(1);
  await cluster.node("n1").stop();
  const [putBack, before] = [await copyDirectory(source), source.keys()];
  await restart(source);
  await source.fill(count, "copy");
  if (takesBase) await runTask(source, "base");
  source.texts.length = 1;
  await cluster.node("n1").stop();
  await putBack();
  const added = source.keys().filter((key) => !before.includes(key));
  return new Map(added.map((key) => [key, store.read(key)]));
}

async function faultyKeys({ time, calls, clusterId }: Source): Promise<string[]> {
  return (await time.wait(checkBucket(calls, clusterId))).faults.map(({ key }) => key);
}

async function followTheManual(source: Source, firstEvent = 0): Promise<void> {
  await expect(runTask(source, "base")).rejects.toThrow("A new base backup won't help");
  for (const { event, fields } of source.events.slice(firstEvent)) {
    const { object = "" } = fields as { object?: string };
    if (event === "bucket-object-foreign") source.store.lose(`${source.clusterId}/${object}`);
  }
  await runTask(source, "base");
  await source.fill(1);
  expect((await codesOf(source)).filter((code) => code !== "backup-has-gap")).toEqual([]);
  expect(await (await source.revive()).texts()).toEqual(source.texts);
  expect(await faultyKeys(source)).toEqual([]);
}

test("a copy's objects in a gap are named, and no restore uses them", async () => {
  const source = await startSource({}, patient);
  const objects = await runCopy(source, 2, { takesBase: true });
  const untilMs = source.time.clock.wallNow();
  await restart(source);
  await source.fill(100);
  const { length: eventCount } = source.events;
  await restart(source);
  await followTheManual(source, eventCount);
  expect(source.keys().filter((key) => objects.has(key))).toEqual([]);

  await source.cluster.node("n1").stop();
  for (const folder of ["/bases/", "/journal/"]) {
    const planted = [...objects].filter(([key]) => key.includes(folder));
    for (const [key, bytes] of planted) source.store.plant(key, bytes);
    expect(await faultyKeys(source)).toContain(planted[0]?.[0]);
    const refusal = await source.restore({ untilMs }).then(() => "", String);
    const offered = Date.parse(/\d{4}-[\d-]+T[\d:.]+Z/.exec(refusal)?.[0] ?? "");
    const { checkpoint } = await source.restore({ untilMs: offered });
    expect(checkpoint.named?.logs[0]?.state.endOffset).toBe(1);
  }
});

test("a restore notices a forked original by its markers", async () => {
  const source = await startSource({}, patient);
  await runCopy(source, 5);
  await restart(source);
  const { foreignMarker, index } = await source.restore();
  expect(await faultyKeys(source)).toEqual([foreignMarker?.key]);
  await source.fill(20);
  await expect(source.restore()).rejects.toThrow(`anyway, add --before-entry ${index + 1}.`);
  expect((await source.restore({ beforeEntry: index + 1 })).foreignMarker).toBeDefined();
  const untilMs = source.bases()[0]?.atMs;
  expect((await source.restore({ untilMs })).foreignMarker).toBeUndefined();
});

test("a cluster knows its marker after more elections than it remembers", async () => {
  const source = await startSource();
  const notes = () => source.core().replica.state.bucket.state?.notes;
  const [marker] = source.keys("markers/");
  source.store.faults.set("n1", "down");
  const { replica } = source.core();
  const later = Array.from({ length: 255 }, () => ({ id: "0", index: replica.appliedIndex }));
  const writers = [...(notes()?.writers ?? []), ...later];
  await source.time.wait(replica.change("bucket", { type: "noted", notes: { writers } }, 1));
  await restart(source);
  source.store.faults.clear();
  await restart(source);
  await runTask(source, "base");
  await runTask(source, "base");
  expect(source.keys("markers/")).not.toContain(marker);
  expect([notes()?.strangers, notes()?.formerWriters]).toEqual([null, []]);
});

test.each([false, true])(
  "a fork ends with the copy's objects; with a forked entry: %s",
  async (isOld) => {
    const source = await startSource({}, patient);
    await runCopy(source, 0);
    await restart(source);
    if (isOld)
      await source.time.wait(source.core().replica.change("bucket", { type: "forked" }, 1));
    const { length } = source.keys("markers/");
    await source.fill(20);
    expect(source.keys("markers/").length).toBeGreaterThan(length);
    await restart(source);
    expect(source.events.map(({ event }) => event)).toContain("backup-incomplete");
    expect(await codesOf(source)).toContain("bucket-forked");
    await expect(runTask(source, "expire")).rejects.toThrow("Nothing was deleted");
    await followTheManual(source);
    await restart(source);
    expect(source.core().bucket.facts()).toMatchObject({ isForked: false, backupLagMs: 0 });
  },
);

test("`bucket base` notices a copy that has got ahead during the leader's term", async () => {
  const source = await startSource({}, patient);
  const objects = await runCopy(source, 20);
  for (const key of objects.keys()) source.store.lose(key);
  await restart(source);
  for (const [key, bytes] of objects) source.store.plant(key, bytes);
  await followTheManual(source);
});

test.each([
  [{ isForked: true }, true],
  [{ isForked: true, notes: { strangers: null } }, false],
  [{ notes: { strangers: { count: 1, names: [], isForeign: true } } }, false],
  [{ notes: { strangers: { count: 1, names: [], isForeign: true, isAhead: true } } }, true],
] as const)("the state %j is forked: %s", (state, is) => {
  expect(isForked({ bases: [], cleanIndex: 0, ...state })).toBe(is);
});
