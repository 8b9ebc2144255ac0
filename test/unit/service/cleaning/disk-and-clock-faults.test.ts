/** Compaction and erasure with a full disk, a wrong clock, a node that lags and odd records. */
import { expect, test, vi } from "vitest";

import { coreOf, hourMs, start } from "./world.ts";

const one = { nodes: 1 };
const filling = (count: number, bytes: number): string[] =>
  Array.from({ length: count }, (_, at) => `f${at}=${"x".repeat(bytes)}`);

test.each([3, 9, 12, 14, 17, 21])(
  "a wipe needs no room for another Raft file (%i)",
  async (count) => {
    const world = await start({ keys: true, tombstoneMs: 0, retentionBytes: 100_000 }, one);
    for (let at = 0; at < count; at += 1) await world.add(...filling(50, 10_000));
    await world.add("secret=1");
    await world.cluster.advance(15_000);
    world.cluster.nodes[0]?.fillDisk({ leaveBytes: 1_900_000 });
    await world.erase("secret");
    await world.untilErased();
    expect(await world.filesWith("secret")).toEqual([]);
    expect(await world.add("a=1")).toMatchObject({ count: 1 });
  },
);

test.each(["before", "during"])("a trim %s an index's filter hides no erased key", async (when) => {
  const world = await start({ keys: true, tombstoneMs: 0 }, one);
  await world.add("b=1", "secret=1", "c=1");
  await world.cluster.advance(2000);
  const { replica } = world.core();
  await world.erase("secret");
  await world.add("d=1", "e=1");
  const index = await world.run(replica.keys.open(world.id));
  await world.run(index.write());
  await world.cluster.advance(1000);
  await world.add("f=1");
  let [isWiping, isTrimmed] = [false, false];
  const trim = (): void => {
    if (!isWiping || isTrimmed) return;
    isTrimmed = true;
    replica.logs.trim(world.id, 4);
  };
  const [purge, lane] = [index.purge.bind(index), replica.budget.lane.bind(replica.budget)];
  vi.spyOn(index, "purge").mockImplementation(async (isThorough) => {
    isWiping = isThorough === true;
    const purging = purge(isThorough);
    // The purge has noted the log's start by then.
    if (when === "before") void Promise.resolve().then(trim);
    return purging;
  });
  vi.spyOn(replica.budget, "lane").mockImplementation((name) => {
    if (name === "key-merges") trim();
    return lane(name);
  });
  await world.untilErased();
  expect(isTrimmed).toBe(true);
  expect(await world.filesWith("secret")).toEqual([]);
});

test("records get old enough even after a clock was a year ahead", async () => {
  const world = await start({ compact: true, compactAfterMs: 60_000 }, one);
  for (const stepMs of [365 * 24 * hourMs, 0]) {
    world.cluster.nodes[0]?.skewClock({ stepMs });
    await world.cluster.advance(140_000);
    await world.add("a=1");
    await world.cluster.advance(140_000);
  }
  await world.add("a=2", "a=3");
  await world.compact();
  expect(await world.read()).toContain("2:a=2");
  await world.cluster.advance(130_000);
  await world.compact();
  expect(await world.read()).toEqual(["3:a=3"]);
});

test("a node that lags doesn't join a key's erased records to its later ones", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 });
  await world.add("ann=old", "bob=1");
  await world.cluster.advance(1000);
  const [follower] = world.cluster.followers();
  if (follower === undefined) throw new Error("there is a follower");
  world.cluster.partition([follower]);
  await world.erase("ann");
  await world.add("ann=new");
  await world.cluster.advance(100);
  expect(coreOf(follower).replica.logs.boundsOf(world.id).endOffset).toBe(2);
  const reading = world.read(follower, { match: { key: "ann" } });
  world.cluster.heal();
  expect(await reading).not.toContain("0:ann=old");
  expect(await reading).toContain("3:ann=new");
});

test("a record with a key is never taken for a stub", async () => {
  const world = await start({ compact: true }, one);
  const log = world.cluster.client().log("users");
  await log.produce("1", { key: "ann" });
  await log.produce("", { key: "ann", headers: { "proglog-removed": "true" } });
  const table = await log.table();
  await table.close();
  expect(table.size).toBe(0);
});

test("an erasure names a follower without room for the rewrite, and ends once it has room", async () => {
  const world = await start({ keys: true, tombstoneMs: 0 });
  await world.add("secret=1", ...filling(800, 1000));
  await world.cluster.advance(2000);
  const [follower] = world.cluster.followers();
  await world.run(coreOf(follower).replica.checkpoint(true));
  follower?.fillDisk({ leaveBytes: 300_000 });
  await world.erase("secret");
  await world.erasures();
  await world.cluster.advance(8000);
  const waitsFor = [`member ${follower?.name}: its disk is full`];
  expect(await world.erasures()).toMatchObject([{ state: "pending", waitsFor }]);
  follower?.healDisk();
  await world.untilErased();
  expect(await world.filesWith("secret")).toEqual([]);
});
