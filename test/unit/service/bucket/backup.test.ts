/** The journal and the bases that a leader keeps in a simulated bucket. */
import { expect, test } from "vitest";

import { encodeRecords } from "../../../../src/common/record.ts";
import { oldestNeeded } from "../../../../src/service/bucket/bases.ts";
import { bucketLimits } from "../../../../src/service/bucket/limits.ts";
import { withChecksum } from "../../../../src/storage/bucket/objects.ts";
import type { TestNode } from "../../../../src/testing/index.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { SimulatedStore } from "../../../../src/testing/bucket/simulated-bucket.ts";
import { coreOf } from "../cleaning/world.ts";
import { restart as restartAll, runTask } from "./operator.ts";
import { dayMs, range, startWithBucket } from "./world.ts";

type World = Awaited<ReturnType<typeof startWithBucket>>;

/** Every checkpoint would drop all older files of the Raft log. */
const shortRaftLog = { raftLogFileBytes: 16_384, checkpointBytes: 8192, raftLogKeepBytes: 0 };

async function expectWholeJournal(world: World): Promise<void> {
  await world.cluster.until(() => world.facts().backupLagMs === 0);
  const { journal, bases = [] } = world.state() ?? {};
  const first = Math.max(journal?.startIndex ?? 0, bases[0]?.index ?? 0) + 1;
  const found = world.journal().filter((index) => index >= first);
  expect(found).toEqual(range(first, world.core().replica.appliedIndex));
}

test.each(["down", "hang", "full", "refused", "lost-answer"] as const)(
  "appends and elections go on while the bucket is %s, and the journal catches up",
  async (fault) => {
    const world = await startWithBucket({}, { options: shortRaftLog });
    await world.fill(3);
    await expectWholeJournal(world);
    world.store.faults.set("*", fault);
    await world.fill(40);
    const first = world.cluster.leader() as TestNode;
    first.crash({ loseUnsynced: true });
    await world.cluster.until(() => world.cluster.leader() !== undefined);
    await world.fill(40);
    await world.cluster.advance(5000);
    expect(world.facts().failure).toBeDefined();
    expect(world.facts().backupLagMs).toBeGreaterThan(4000);
    expect(world.facts().pendingBytes).toBeGreaterThan(80_000);
    world.store.faults.clear();
    await expectWholeJournal(world);
    await world.cluster.until(() => !world.facts().failure && world.facts().pendingBytes === 0);
    expect(world.logged("backup-gap")).toEqual([]);
    expect(world.logged("bucket-recovered")).not.toEqual([]);
  },
);

test("after a long outage, the Raft log stays short, and a new base follows the gap", async () => {
  const options = { options: shortRaftLog, bucketLimits: { heldBytesMax: 50_000 } };
  const world = await startWithBucket({}, options);
  await expectWholeJournal(world);
  world.store.faults.set("*", "down");
  await world.fill(200);
  expect(world.core().replica.disk.raftLogBytes).toBeLessThan(150_000);
  world.store.faults.clear();
  await expectWholeJournal(world);
  expect(world.logged("backup-gap")).not.toEqual([]);
  const { bases = [], journal } = world.state() ?? {};
  expect(bases.map(({ index }) => index > (journal?.startIndex ?? 0))).toEqual([false, true]);
});

test.each([
  ["refused", 160_000, 170_000],
  ["full", 60_000, 70_000],
] as const)("a restart doesn't reset the lag while requests are %s", async (fault, min, max) => {
  const world = await startWithBucket({}, { nodes: 1 });
  // A leader that can't list the journal doesn't know that it has these 100 seconds.
  await world.cluster.advance(101_000);
  world.store.faults.set("*", fault);
  await world.fill(1);
  await world.cluster.advance(60_000);
  await restartAll(world);
  expect(world.facts().backupLagMs).toBeGreaterThan(min);
  expect(world.facts().backupLagMs).toBeLessThan(max);
  world.store.faults.clear();
  await expectWholeJournal(world);
});

test("a leader that stops uploads its last entries", async () => {
  const options = { nodes: 1, options: { backupIntervalMs: 60_000 } };
  const world = await startWithBucket({}, options);
  await world.cluster.until(() => world.state()?.bases.length === 1);
  await world.fill(2);
  const { appliedIndex } = world.core().replica;
  await world.cluster.leader()?.stop();
  expect(world.journal().at(-1)).toBe(appliedIndex);
});

test("a thousand idle logs cause no request in ten minutes", async () => {
  const world = await startWithBucket({}, { nodes: 1, bucketLimits });
  const { replica, logs } = world.core();
  const create = range(1, 1000).map((nth) => ({
    ...{ name: `idle-${nth}`, retentionBytes: 0, retentionMs: 0 },
    localMs: 1000,
  }));
  await world.run(replica.changeLogs({ create }));
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  await world.run(
    Promise.all(replica.logs.all().map(async (log) => logs.records(log).produce({ records }))),
  );
  await world.cluster.advance(10_000);
  await expectWholeJournal(world);
  world.store.requests.length = 0;
  await world.cluster.advance(10 * 60_000);
  expect(world.store.requests).toEqual([]);
});

test("an idle cluster makes a few dozen requests a day, and keeps eight or nine bases", async () => {
  const store = new SimulatedStore({ random: new SeededRandom(1), pageKeysMax: 1000 });
  const world = await startWithBucket({}, { nodes: 1, bucketLimits, store });
  await world.cluster.advance(10 * dayMs);
  store.requests.length = 0;
  await world.cluster.advance(dayMs);
  expect(store.requests.length).toBeLessThan(36);
  const ends = world.names("bases/").filter((name) => name.endsWith("end"));
  expect([8, 9]).toContain(ends.length);
  expect(world.journal()[0]).toBeGreaterThan((world.state()?.bases[0]?.index ?? 0) - 5);
});

test("a clock that jumps by a year doesn't shorten the backup", () => {
  const bases = range(0, 7).map((day) => ({ index: day, term: 1, atMs: day * dayMs }));
  const parts = { limits: bucketLimits, keepMs: 7 * dayMs };
  expect(oldestNeeded(parts, bases, 8.5 * dayMs)?.index).toBe(1);
  expect(oldestNeeded(parts, bases, 400 * dayMs)?.index).toBe(0);
  for (const atMs of [400 * dayMs, -400 * dayMs]) {
    const later = [...bases, { index: 8, term: 1, atMs }];
    expect(oldestNeeded(parts, later, atMs + 60_000)?.index).toBe(0);
    expect(oldestNeeded(parts, later, 7.5 * dayMs)?.index).toBe(0);
  }
  expect(oldestNeeded(parts, bases, -400 * dayMs)?.index).toBe(0);
});

test("turning the backup off deletes it, and turning it on starts a new one", async () => {
  let backupKeepMs = dayMs;
  const world = await startWithBucket({}, { nodes: 1, optionsOf: () => ({ backupKeepMs }) });
  const restart = async (keepMs: number): Promise<void> => {
    backupKeepMs = keepMs;
    await world.cluster.node("n1").stop();
    await world.cluster.node("n1").restart();
    await world.cluster.advance(5000);
  };
  await world.fill(7);
  await expectWholeJournal(world);
  await restart(0);
  await runTask(world, "expire");
  expect(world.names().map((name) => name.split("/")[0])).toEqual([
    "markers",
    "segments",
    "segments",
  ]);
  expect(world.facts().backupLagMs).toBeUndefined();
  await restart(dayMs);
  await expectWholeJournal(world);
  expect(world.state()?.bases).toHaveLength(1);
});

test("a leader that finds a journal beyond its log stops uploading and deleting", async () => {
  const world = await startWithBucket({}, { nodes: 1, bucketLimits: { sweepMs: 1000 } });
  await expectWholeJournal(world);
  await world.cluster.node("n1").stop();
  const name = `journal/${"500".padStart(20, "0")}-${"501".padStart(20, "0")}-1-ab`;
  world.store.plant(world.keyOf(name), Buffer.concat(withChecksum(name, [])));
  world.store.plant(world.keyOf("segments/0000000001/unknown"), Buffer.alloc(1));
  const before = world.names();
  await world.cluster.node("n1").restart();
  await world.cluster.settle();
  await world.fill(7);
  await world.cluster.advance(10_000);
  expect(world.names()).toEqual([...before, world.names("markers/")[1]].sort());
  expect(world.facts().isForked).toBe(true);
  expect(world.logged("bucket-forked")).toHaveLength(1);
});

test("an address is recorded only once it works, and a node with another says so", async () => {
  const addresses = new Map<string, string | undefined>();
  const optionsOf = (name: string) => (addresses.has(name) ? { bucket: addresses.get(name) } : {});
  const store = new SimulatedStore({ random: new SeededRandom(1) });
  store.faults.set("*", "refused");
  const world = await startWithBucket({}, { store, optionsOf });
  await world.cluster.advance(3000);
  expect(world.state()).toBeUndefined();
  expect(new Set(world.logged("bucket-failed").map(({ node }) => node)).size).toBe(3);
  store.faults.clear();
  await expectWholeJournal(world);
  const [other] = world.cluster.followers() as [TestNode];
  addresses.set(other.name, "s3://other/place");
  await other.restart();
  await world.cluster.advance(1000);
  await world.run(world.core().replica.transfer(coreOf(other).replica.status().id));
  await world.cluster.settle();
  store.requests.length = 0;
  await world.fill(7);
  await world.cluster.advance(3000);
  expect(store.requests).toEqual([]);
  expect(world.logged("bucket-differs").map(({ node }) => node)).toEqual([other.name]);
  other.crash();
  await world.cluster.until(() => world.cluster.leader() !== undefined);
  await world.cluster.advance(1000);
  await expectWholeJournal(world);
});
