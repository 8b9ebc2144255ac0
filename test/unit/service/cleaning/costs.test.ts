/** What compaction and erasure write, and how logs share the leader. */
import { expect, test, vi } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { explainCleaning } from "../../../../src/service/cleaning/findings.ts";
import type { CleaningTable } from "../../../../src/state-machine/cleaning/table.ts";
import { hourMs, recordOf, start } from "./world.ts";

type World = Awaited<ReturnType<typeof start>>;
const small = { nodes: 1, options: { segmentBytes: 256 * 1024 } };

/** Returns a function that says how much has been rewritten since, against the log's size now. */
function watchRewrites(world: World): () => number {
  const { logs } = world.core().replica;
  const bytes = logs.bytesOf(world.id);
  const { mock } = vi.spyOn(logs, "rewrite");
  return () => mock.calls.reduce((sum, [, { result }]) => sum + result.bytes, 0) / bytes;
}

function codesOf(world: World): string[] {
  return explainCleaning(world.core().cleaning.facts()).map(({ code }) => code);
}

test.each([1, 10])("60 erasures in a minute, %i at a time, share their rewrites", async (burst) => {
  const world = await start({ keys: true }, small);
  const records = Array.from({ length: 300 }, (_, at) => `k${at}=${"x".repeat(700)}`);
  for (let round = 0; round < 8; round += 1) await world.add(...records);
  const written = watchRewrites(world);
  for (let nth = 1; nth <= 60; nth += 1) {
    await world.erase(`k${nth}`);
    await world.erasures();
    if (nth === 30) expect(codesOf(world)).toEqual(["erasures-gathered"]);
    if (nth % burst === 0) await world.cluster.advance(burst * 950);
  }
  await world.untilErased("values-removed");
  expect(await world.read()).toHaveLength(8 * 240 + 60);
  expect(written()).toBeLessThan(3);
  expect(codesOf(world)).toEqual([]);
});

test("a topic with many partitions doesn't hold up another log's erasure", async () => {
  const world = await start({ keys: true }, { nodes: 1 });
  const { replica, logs } = world.core();
  await world.call("growTopic", { log: "users", partitions: 40, isTrial: false });
  const { log: other } = await world.call("putLog", { log: "staff", settings: { keys: true } });
  const records = encodeRecords([recordOf("ann=1")]);
  const partitions = replica.state.logTable.partitionsOf(world.id);
  for (const log of [...partitions, other.id])
    await world.run(logs.records(log).produce({ records }));
  await world.erase("ann");
  await world.call("erase", { log: "staff", key: "ann" });
  const isRemoved = (log: number) =>
    replica.state.cleaning.erasuresOf(log).get(1)?.removed !== undefined;
  await world.cluster.until(() => isRemoved(other.id));
  expect(partitions.filter(isRemoved).length).toBeLessThan(20);
});

test("a log at its limit of erasures leaves room for the others", async () => {
  const world = await start({ keys: true }, { nodes: 1 });
  await world.call("putLog", { log: "staff", settings: { keys: true } });
  const cleaning = world.core().replica.state.cleaning as CleaningTable;
  // These erasures have no tombstones, so the leader must not start on them.
  cleaning.onChange = undefined;
  for (let nth = 1; nth < 100_000; nth += 1) cleaning.begin(world.id, nth, 0);
  expect(codesOf(world)).not.toContain("erasures-refused");
  await world.erase("ann");
  await expect(world.erase("bob")).rejects.toHaveProperty("code", "overloaded");
  expect(codesOf(world)).toContain("erasures-refused");
  expect(await world.call("erase", { log: "staff", key: "bob" })).toMatchObject({ offset: 0 });
});

test.each([
  ["a pass writes each segment once, even if the keys exceed its memory", 2 ** 16, true],
  ["without memory for marks, several passes do the work", 2 ** 14, false],
])("%s", async (_, memoryBytes, isOnce) => {
  const world = await start({ compact: true, compactAfterMs: hourMs }, { ...small, memoryBytes });
  const count = 6000;
  const inOrder = (step: number): string[] =>
    Array.from({ length: count }, (_none, at) => `${(at * step) % count}=${"x".repeat(100)}`);
  const records = [...inOrder(1), ...inOrder(1777)];
  for (let at = 0; at < records.length; at += 500) await world.add(...records.slice(at, at + 500));
  const written = watchRewrites(world);
  await world.set({ compactAfterMs: 0 });
  await world.compact();
  expect(await world.read()).toEqual(inOrder(1777).map((text, at) => `${count + at}:${text}`));
  expect(written() < 0.75).toBe(isOnce);
});
