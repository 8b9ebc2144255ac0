/** Giving up lost records, in simulated clusters. Three records fill a segment. */
import { PassThrough } from "node:stream";

import { describe, expect, test, vi } from "vitest";

import { runProglog } from "../../../src/cli/proglog/command-line.ts";
import type { LogSettings } from "../../../src/common/api/log-description.ts";
import { present } from "../../../src/common/assert.ts";
import { segmentPath } from "../../../src/storage/commit-log/segment.ts";
import type { BucketClusterOptions } from "../../support/bucket-cluster.ts";
import { drained } from "../../support/drained.ts";
import { startSource } from "../restore/bucket/source.ts";
import { surroundingsOf } from "../cli/proglog/run-with.ts";
import { startWithBucket } from "./bucket/world.ts";
import { coreOf } from "./cleaning/world.ts";

const noBucket = { bucket: undefined };
const alone = { nodes: 1, options: { ...noBucket, repair: "tolerate" } } as const;

/** Eleven records, each with a key of its own. */
async function start(options: BucketClusterOptions, settings: LogSettings = { keys: true }) {
  const world = await startWithBucket(settings, options);
  const { cluster, nodes, id, expected } = world;
  for (let offset = 0; offset < 11; offset += 1) await world.fill(1, `k${offset}`);
  await cluster.advance(8000);
  for (const node of cluster.nodes) await world.run(coreOf(node).replica.checkpoint(true));
  const refs = world.segments();
  const refAt = (offset: number) => present(refs[Math.floor(offset / 3)], "it's in the log");
  const disk = (name = "n1") => present(nodes.get(name), "the node exists").disk;
  const path = (offset: number): string => segmentPath(refAt(offset));
  const positionOf = (offset: number): number => ((offset % 3) * refAt(0).bytes) / 3;
  const restart = async (): Promise<void> => {
    for (const node of cluster.nodes) await node.restart();
    await cluster.settle();
  };
  return {
    ...world,
    disk,
    path,
    positionOf,
    restart,
    log: cluster.client().log("users"),
    objectAt: (offset: number): string => world.keyOf(refAt(offset).stored?.name ?? ""),
    /** A frame's header has 64 bytes. */
    flip(name: string, offset: number, at = 500): void {
      disk(name).corrupt(path(offset), positionOf(offset) + at, 1);
    },
    async accept(...flags: string[]) {
      const complaints: string[] = [];
      const stdout = new PassThrough();
      const around = surroundingsOf(cluster.client(), complaints, stdout);
      const code = await runProglog(["logs", "accept-damage", "users", ...flags], around);
      return { code, printed: drained(stdout).trim(), notes: complaints.join("\n") };
    },
    /** All members have the same intact segments with all other records, even after a restart. */
    async expectWithout(...lost: number[]): Promise<void> {
      await world.fill(1);
      await cluster.advance(5000);
      await restart();
      await cluster.advance(3000);
      for (const node of cluster.nodes) {
        const { logs } = coreOf(node).replica;
        expect(await world.read(node)).toEqual(expected.filter((_, at) => !lost.includes(at)));
        expect(logs.stateOf(id).segments).toEqual(world.segments());
        for (const { baseOffset } of world.segments()) {
          expect(await world.run(logs.at(id).findDamage(baseOffset))).toBeUndefined();
        }
      }
      expect((await this.accept()).printed).toBe("users: no record is lost");
    },
  };
}

type World = Awaited<ReturnType<typeof start>>;

describe("a damaged batch", () => {
  /** Offsets 11 to 50 share a frame. Each node gets a flipped bit in one of its records. */
  async function damaged(offsets: number[], tailCacheBytes = 0): Promise<World> {
    const world = await start({
      nodes: offsets.length,
      options: { ...alone.options, tailCacheBytes },
    });
    const values = Array.from({ length: 40 }, (_, at) => `order-${11 + at}-`.padEnd(1000));
    await Promise.all(values.map(async (value) => world.log.produce(value)));
    await world.fill(1);
    await world.cluster.advance(3000);
    for (const node of world.cluster.nodes) await world.run(coreOf(node).replica.checkpoint(true));
    for (const [at, offset] of offsets.entries()) {
      const ref = world.segments().find(({ endOffset }) => endOffset > offset);
      const [disk, path] = [world.disk(`n${at + 1}`), segmentPath(present(ref, "it's there"))];
      disk.corrupt(path, disk.snapshotBytes(path)?.indexOf(`order-${offset}-`) ?? 0, 1);
    }
    return world;
  }

  test.each([
    ["in its pieces", 0, /^3\d of .* still be read one by one: offsets 11 to \d+, \d+ to 50\./],
    ["in the cache", 1e6, /^40 of .* still be read one by one: offsets 11 to 50\./],
  ])("needs --force while records are readable %s", async (_, cacheBytes, note) => {
    const world = await damaged([30], cacheBytes);
    expect((await world.accept("--dry-run", "--force")).notes).toMatch(note);
    expect(await world.accept()).toMatchObject({ code: 1, notes: expect.stringMatching(note) });
    expect((await world.log.read(50)).text()).toContain("order-50-");
    expect((await world.accept("--force")).printed).toBe("users: gave up offsets 11 to 50");
  });

  test("is repaired from the pieces of several members", async () => {
    const world = await damaged([12, 30, 49]);
    expect((await world.accept()).printed).toMatch(/repaired 1 .*no record is lost/s);
  });
});

describe("a single node", () => {
  test.each<[string, number[], (world: World) => unknown]>([
    ["a damaged record", [4], (one) => one.flip("n1", 4)],
    ["a damaged header", [3], (one) => one.flip("n1", 3, 9)],
    ["a short file", [4, 5], (one) => one.disk().truncateFile(one.path(4), one.positionOf(4) + 3)],
    ["a missing file", [0, 1, 2], async (one) => one.run(one.disk().remove(one.path(0)))],
    ["damage in the newest segment", [9], (one) => one.flip("n1", 9, 9)],
    ["a missing newest segment", [9, 10], async (one) => one.run(one.disk().remove(one.path(9)))],
  ])("gives up only what %s has cost", async (_, lost, damage) => {
    const world = await start(alone);
    await world.cluster.node("n1").stop();
    await damage(world);
    await world.restart();
    const before = world.segments();
    const text = lost.length > 1 ? `offsets ${lost[0]} to ${lost.at(-1)}` : `offset ${lost[0]}`;
    expect((await world.accept("--dry-run")).printed).toBe(`users: would give up ${text}`);
    expect(world.segments()).toEqual(before);
    expect(await world.accept()).toEqual({ code: 0, printed: `users: gave up ${text}`, notes: "" });
    await world.expectWithout(...lost);
  });

  test("gives up a damaged block of a compressed file", async () => {
    const world = await start({ ...alone, options: { ...alone.options, compress: true } });
    const isCompressed = () => world.disk().snapshotBytes(world.path(3))?.includes("PLBROTLI");
    await world.cluster.until(() => isCompressed() === true, { timeoutMs: 3_600_000 });
    world.flip("n1", 3, 60);
    expect((await world.accept()).printed).toBe("users: gave up offsets 3 to 5");
    await world.expectWithout(3, 4, 5);
  });

  test("goes on with its queues, keys and erasures", async () => {
    const world = await start(alone, { keys: true, tombstoneMs: 1000 });
    world.flip("n1", 4);
    await world.restart();
    const worked: number[] = [];
    world.log
      .queue("mail")
      .work((job) => void worked.push(job.offset), { onError: () => undefined });
    await world.erase("k5");
    await world.cluster.advance(3000);
    expect(worked).not.toContain(10);
    expect(await world.erasures()).toMatchObject([{ state: "pending" }]);
    await expect(world.read()).rejects.toThrow("proglog logs accept-damage");
    expect(await world.log.stream("k10").last()).toMatchObject({ offset: 10 });
    await world.accept();
    await world.untilErased();
    await world.cluster.until(() => worked.includes(10));
    expect(await world.filesWith("k5")).toEqual([]);
    await world.log.stream("k4").append("again", { lastOffset: null });
  });

  test.each([
    ["in the middle", 3, 4],
    ["at the end", 3, 5],
    ["smaller than a header", 9, 11],
  ])("loses only a record %s if that is damaged during a rewrite", async (_, first, offset) => {
    const world = await start(alone);
    await world.add("k=tiny");
    world.expected.push("11:k=tiny");
    await world.fill(2);
    await world.run(world.core().replica.checkpoint(true));
    world.flip("n1", first);
    const { replica } = world.core();
    const change = replica.change.bind(replica);
    vi.spyOn(replica, "change").mockImplementation(async (table, wanted, weight) => {
      if ("lost" in wanted) world.flip("n1", offset, 70);
      return change(table, wanted, weight);
    });
    await world.accept();
    await world.restart();
    await expect(world.read()).rejects.toMatchObject({ code: "data-damaged" });
    expect(await world.accept()).toMatchObject({ code: 0 });
    await world.expectWithout(first, offset);
  });

  test("refuses a request that a later dry run has overtaken", async () => {
    const world = await start(alone);
    world.flip("n1", 4);
    const { ticket } = await world.call("takeTicket", {});
    await world.accept("--dry-run");
    const late = world.call("acceptDamage", { log: "users", force: true, ticket });
    await expect(late).rejects.toMatchObject({ code: "ticket-outdated" });
  });

  test("names an erasure whose key is lost", async () => {
    const world = await start(alone);
    world.flip("n1", 4);
    await world.erase("k5");
    await world.restart();
    world.flip("n1", 11, 70);
    expect((await world.accept()).notes).toContain("The erasure at offset 11 has lost its key.");
  });
});

describe("three members", () => {
  test("keep each record that one of them has", async () => {
    const world = await start({ options: noBucket });
    const [leader = "", second = "", third = ""] = world.cluster.nodes
      .toSorted((one) => (one === world.cluster.leader() ? -1 : 0))
      .map(({ name }) => name);
    world.disk(leader).truncateFile(world.path(3), 0);
    world.disk(second).truncateFile(world.path(3), world.positionOf(4) + 100);
    for (const offset of [3, 4]) world.flip(third, offset);
    expect((await world.accept()).printed).toBe("users: gave up offset 4");
    await world.expectWithout(4);
  });

  test.each([
    ["entries", 0],
    ["a snapshot", 60],
  ])("need --force while one is down, which follows by %s", async (_, count) => {
    const short = { raftLogFileBytes: 16_384, checkpointBytes: 8192, raftLogKeepBytes: 0 };
    const world = await start({ options: { ...noBucket, ...(count > 0 && short) } });
    const { nodes } = world.cluster;
    const down = present(
      nodes.find((one) => one !== world.cluster.leader()),
      "one follows",
    );
    await down.stop();
    for (const { name } of nodes) if (name !== down.name) world.flip(name, 3);
    const refused = await world.accept();
    expect(refused).toMatchObject({ code: 1, printed: "users: can't read offset 3" });
    expect(refused.notes).toContain(`The copy on ${down.name} can't be read`);
    expect(await world.accept("--force")).toMatchObject({ code: 0 });
    await world.fill(count);
    await down.restart();
    await world.expectWithout(3);
    expect(world.logged("segment-damaged").filter(({ node }) => node === down.name)).toEqual([]);
    expect(world.logged("snapshot-transfer-ended").length > 0).toBe(count > 0);
  });

  test("run one search at a time, which ends with the term", async () => {
    const world = await start({ options: { ...noBucket, repairBytesPerSecond: 100 } });
    const ask = async (more = {}) => world.call("acceptDamage", { log: "users", ...more });
    const { run } = await ask();
    expect(await ask()).toMatchObject({ run, isDone: false });
    await expect(ask({ force: true })).rejects.toMatchObject({ code: "overloaded" });
    await world.cluster.advance(16_000);
    await expect(ask({ run })).rejects.toThrow("was interrupted");
    const next = await ask({ force: true });
    await world.restart();
    await expect(ask({ run: next.run })).rejects.toThrow("was interrupted");
  });
});

describe("with a bucket", () => {
  const evicting = { keys: true, localBytes: 1 };

  test("bad objects cost only their bad records", async () => {
    const world = await start({ options: { backupKeepMs: 0 } }, evicting);
    world.store.lose(world.objectAt(0));
    world.store.flip(world.objectAt(4), world.positionOf(4) + 9);
    // This hits the object's index.
    world.store.flip(world.objectAt(6), 3 * world.positionOf(1) + 9);
    expect(await world.cluster.client().cluster.acceptDamage("users")).toMatchObject({
      lost: [
        { from: 0, to: 3 },
        { from: 4, to: 5 },
      ],
      repairedCount: 1,
    });
    await world.expectWithout(0, 1, 2, 4);
    const { findings } = await world.cluster.client().cluster.explain();
    expect(findings.filter(({ severity }) => severity === "error")).toEqual([]);
  });

  test("another store's bucket of the same name needs --force, even after uploads to it", async () => {
    const world = await start({ nodes: 1, options: { backupKeepMs: 0 } }, evicting);
    await world.cluster.node("n1").stop();
    for (const key of world.store.keys()) world.store.lose(key);
    await world.restart();
    await world.fill(6);
    await world.cluster.until(() => world.names("segments/").length > 0);
    await world.restart();
    const refused = await world.accept();
    expect(refused).toMatchObject({ code: 1, printed: "users: can't read offsets 0 to 8" });
    expect(refused.notes).toContain("--bucket-endpoint");
    expect((await world.accept("--force")).printed).toBe("users: gave up offsets 0 to 8");
  });

  test("a file that a member has kept is uploaded again, but not to a doubtful store", async () => {
    const world = await start({ options: { backupKeepMs: 0 } });
    const { cluster, store } = world;
    store.faults.set(cluster.followers()[0]?.name ?? "", "down");
    await cluster.client().createLog("users", evicting);
    await cluster.advance(5000);
    const objects = store.keys().map((key) => [key, store.read(key)] as const);
    for (const [key] of objects) store.lose(key);
    store.faults.clear();
    await world.restart();
    await cluster.advance(10_000);
    const { findings } = await cluster.client().cluster.explain();
    expect(findings.map(({ action }) => action).join()).toContain("uploads them again");
    expect(world.names("segments/")).toEqual([]);
    expect(await world.accept()).toMatchObject({
      code: 1,
      printed: "users: can't read offsets 0 to 8",
    });
    for (const [key, bytes] of objects) if (key !== world.objectAt(3)) store.plant(key, bytes);
    await cluster.advance(15_000);
    expect(world.facts().missingCount).toBe(0);
    await world.expectWithout();
  });

  test("an object whose reads fail needs --force, and an outage costs nothing", async () => {
    const world = await start({ nodes: 1 }, evicting);
    world.store.onRequest = () => "down";
    expect(await world.accept("--force")).toMatchObject({ code: 1, printed: "" });
    world.store.onRequest = ({ operation, keys }) =>
      operation === "get" && keys[0] === world.objectAt(3) ? "down" : undefined;
    expect(await world.accept()).toMatchObject({
      code: 1,
      printed: "users: can't read offsets 3 to 5",
    });
    await world.accept("--force");
    await world.expectWithout(3, 4, 5);
  });

  test.each([false, true])("an object repairs a file; compressed: %s", async (compress) => {
    const world = await start({ nodes: 1, options: { compress } });
    world.flip("n1", 3, 60);
    expect((await world.accept()).printed).toContain("repaired 1 of its segments");
    await world.expectWithout();
  });

  test.each(["missing", "failing"])(
    "keys after a %s object work, and others don't guess",
    async (how) => {
      const world = await start({ nodes: 1 }, evicting);
      const key = world.objectAt(3);
      const object = present(world.store.bytesOf(key), "it's uploaded");
      if (how === "missing") world.store.lose(key);
      else world.store.onRequest = ({ keys }) => (keys[0] === key ? "down" : undefined);
      await world.restart();
      const later = world.log.stream("k7");
      await later.append("new", { lastOffset: 7 });
      await expect(later.append("old", { lastOffset: 7 })).rejects.toMatchObject({
        code: "key-changed",
      });
      expect(await later.last()).toMatchObject({ offset: 11 });
      const timeoutMs = 8000;
      await expect(world.log.stream("k1").last({ timeoutMs })).rejects.toThrow();
      await expect(
        world.log.stream("k4").append("first", { lastOffset: null, timeoutMs }),
      ).rejects.toThrow();
      world.store.onRequest = undefined;
      world.store.plant(key, object);
      expect(await world.log.stream("k4").last()).toMatchObject({ offset: 4 });
      await world.cluster.advance(5000);
      expect(await world.run(world.disk().list(""))).not.toContain("keys-later");
    },
  );

  test("a restore has the same holes", async () => {
    const source = await startSource({ localBytes: 1 });
    await source.fill(8);
    await source.cluster.advance(8000);
    const segments = () => source.core().replica.logs.stateOf(1).segments;
    await source.time.wait(source.core().replica.logs.sync());
    source.store.lose(source.keys("segments/")[0] ?? "");
    source.nodes.get("n1")?.disk.corrupt(segmentPath({ log: 1, baseOffset: 6 }), 500, 1);
    // The journal has the records of both segments.
    expect(await source.client.cluster.acceptDamage("orders")).toMatchObject({
      lost: [],
      kept: [
        { from: 0, to: 3 },
        { from: 6, to: 7 },
      ],
    });
    await source.client.cluster.acceptDamage("orders", { force: true });
    await source.mark();
    const heir = await source.revive();
    expect(await heir.texts()).toEqual(["k 3", "k 4", "k 5", "k 7"]);
    expect(heir.restored.checkpoint.named?.logs[0]?.state.segments).toMatchObject(
      segments().map(({ checksum }) => ({ checksum })),
    );
  });
});
