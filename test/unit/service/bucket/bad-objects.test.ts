/**
 * Objects that fail in other ways than by being lost, and whether the leader then reports the
 * backup as complete.
 */
import { expect, test } from "vitest";

import { BusyStore } from "../../../../src/storage/bucket/bucket.ts";
import { startSource } from "../../restore/bucket/source.ts";
import { codesOf, recoverNode, restart, runTask } from "./operator.ts";

const bucketLimits = { sweepMs: 5000, readBackPauseMs: 10, requestMs: 500, retryMsMax: 200 };

const stalls = {
  hangs: () => "hang" as const,
  "stops after a byte": (bytes?: number) => (bytes === 1 ? undefined : ("hang" as const)),
  "is busy": () => {
    throw new BusyStore("The store answered 503.");
  },
};

test.each(["hangs", "stops after a byte", "is busy"] as const)(
  "an object that always %s is replaced",
  async (how) => {
    const source = await startSource({}, { bucketLimits });
    await source.fill(7);
    await runTask(source, "base");
    const [first, second = ""] = source.keys("segments/");
    source.store.onRequest = ({ operation, keys, range }) =>
      operation === "get" && keys[0] === first ? stalls[how](range?.bytes) : undefined;
    source.store.flip(second);
    await source.cluster.advance(20_000);
    expect(source.core().replica.state.bucket.retired.size).toBe(2);
    expect(await (await source.revive()).texts()).toEqual(source.texts);
  },
);

test("a new leader uploads even if each read of the journal's end hangs", async () => {
  const source = await startSource({}, { bucketLimits });
  await source.fill(1);
  await source.cluster.node("n1").stop();
  const before = source.keys("journal/");
  source.store.onRequest = ({ operation, keys }) =>
    operation === "get" && keys[0] === before.at(-1) ? "hang" : undefined;
  await restart(source);
  await source.cluster.advance(10_000);
  expect(source.keys("journal/").at(-1)).not.toBe(before.at(-1));
});

test.each([0, 1])("nothing counts as lost if all reads above %i bytes hang", async (bytesMax) => {
  const source = await startSource({}, { bucketLimits });
  await source.fill(4);
  source.store.onRequest = ({ range }) => ((range?.bytes ?? 0) > bytesMax ? "hang" : undefined);
  await source.cluster.advance(20_000);
  expect(source.events.filter(({ event }) => event === "bucket-object-lost")).toEqual([]);
});

test("after a recovery, an object that can't be copied holds up no other", async () => {
  const source = await startSource({ localBytes: 1 }, { options: { backupKeepMs: 2000 } });
  await source.fill(10);
  const [bad, ...others] = source.keys("segments/");
  source.store.onRequest = ({ from }) => (from === bad ? "down" : undefined);
  const id = await recoverNode(source);
  await restart(source);
  expect(source.store.keys(`${id}/segments/`)).toHaveLength(others.length);
  expect(await codesOf(source)).toContain("bucket-copying");
  await source.cluster.client().deleteLog("orders");
  await source.cluster.advance(15_000);
  expect(await codesOf(source)).toEqual([]);
});

test("the backup isn't called whole while the store damages each new base", async () => {
  const source = await startSource({}, { bucketLimits });
  const damagedMs = await source.fill(1);
  const flipped = new Set<string>();
  source.store.onRequest = () => {
    for (const key of source.keys("bases/")) {
      if (!flipped.has(key)) source.store.flip(key);
      flipped.add(key);
    }
    return undefined;
  };
  await source.cluster.advance(12_000);
  await expect(source.restore()).rejects.toThrow("checksum");
  expect(source.core().bucket.facts().checks?.wholeMs).toBeLessThan(damagedMs);
});

test("the last good base stays while a full bucket can't replace a lost one", async () => {
  let options = {};
  const source = await startSource({}, { bucketLimits, optionsOf: () => options });
  await source.fill(1);
  await runTask(source, "base");
  await source.fill(1);
  source.store.lose(source.keys("bases/").at(-2) ?? "");
  source.store.faults.set("n1", "full");
  options = { backupKeepMs: 3000 };
  await restart(source);
  await runTask(source, "expire");
  expect(await (await source.revive({ isLocal: true })).texts()).toEqual(source.texts);
});

test("a read-back waits for a new base if an object that it found bad leaves its log", async () => {
  const slow = { ...bucketLimits, readBackPauseMs: 300 };
  const source = await startSource({ localBytes: 1 }, { bucketLimits: slow });
  const { cluster, events } = source;
  await source.fill(60);
  await runTask(source, "base");
  const [key = ""] = source.keys("segments/");
  source.store.flip(key);
  const long = { timeoutMs: 600_000 };
  await cluster.until(() => source.core().bucket.facts().missingCount > 0, long);
  const { appliedIndex } = source.core().replica;
  const { length } = events;
  await source.client.deleteLog("orders");
  const hasEnded = () => events.slice(length).some(({ event }) => event === "backup-read-back");
  await cluster.until(hasEnded, long);
  expect(source.bases().at(-1)?.index).toBeGreaterThan(appliedIndex);
});
