/**
 * Restores and checks of a backup with bad objects or two histories, or with few permissions.
 */
import { describe, expect, test } from "vitest";

import { checkBucket } from "../../../../src/restore/bucket/check-bucket.ts";
import { describeCluster } from "../../../../src/restore/bucket/describe-cluster.ts";
import { restoreFromBucket } from "../../../../src/restore/bucket/restore-from-bucket.ts";
import { recover } from "../../../../src/restore/recover.ts";
import { BusyStore, StaleCredentials } from "../../../../src/storage/bucket/bucket.ts";
import { contentsOf, withChecksum } from "../../../../src/storage/bucket/objects.ts";
import { inspectLogs } from "../../../../src/storage/inspect/inspect-logs.ts";
import { Report } from "../../../../src/storage/inspect/inspect-report.ts";
import { restart } from "../../service/bucket/operator.ts";
import { quickDisk } from "../../storage/simulated.ts";
import { startSource, startWith } from "./source.ts";
import type { Source } from "./source.ts";

const withBases = { bucketLimits: { baseMs: 60_000 } };

async function faultsOf({ time, calls, clusterId }: Source): Promise<string> {
  const { faults } = await time.wait(checkBucket(calls, clusterId));
  return faults.map(({ key, what }) => `${key}: ${what}`).join("\n");
}

/** Stops the cluster, and leaves it only its newest base. */
async function stopWithOneBase(source: Source): Promise<void> {
  await source.cluster.node("n1").stop();
  const newest = source.keys("bases/").at(-1)?.replace(/end$/, "") ?? "";
  for (const key of source.keys("bases/")) if (!key.startsWith(newest)) source.store.lose(key);
}

describe("a bad segment that every base names", () => {
  test.each(["flipped", "missing", "down", "refused", "hang", "busy", "stops"] as const)(
    "costs only itself with the fault: %s",
    async (how) => {
      const source = await startSource({ keys: true }, withBases);
      await source.client.log("orders").queue("mails").set({});
      await source.fill(12);
      await source.nextBase();
      await source.fill(2);
      await stopWithOneBase(source);
      const key = source.keys("segments/")[1] ?? "";
      if (how === "flipped") source.store.flip(key);
      else if (how === "missing") source.store.lose(key);
      else {
        source.store.onRequest = ({ operation, keys, range }) => {
          if (operation !== "get" || keys[0] !== key) return undefined;
          if (how === "busy") throw new BusyStore("503");
          if (how !== "stops") return how;
          return range && range.position + range.bytes < 2000 ? undefined : "hang";
        };
      }

      expect(await faultsOf(source)).toContain(key);
      await expect(source.restore()).rejects.toThrow(new RegExp(`${key}.*add --accept-damage`));
      const { restored, texts, time, nodes } = await startWith(undefined, async (disk, clock) => {
        const bucket = source.store.view({ caller: "restore" });
        return restoreFromBucket({ ...source.partsFor(disk), bucket, clock, acceptsDamage: true });
      });
      expect(restored.holes).toMatchObject([{ baseOffset: 3, endOffset: 6 }]);
      expect(restored.checkpoint.queues).toMatchObject([{ skipped: 3 }]);
      expect(await texts()).toEqual(source.texts.toSpliced(3, 3));
      const report = new Report();
      await time.wait(
        inspectLogs(nodes.get("n1")?.disk ?? quickDisk(), report, restored.checkpoint),
      );
      expect(report.faults).toEqual([]);
    },
  );

  test("costs nothing if it was compacted since", async () => {
    const source = await startSource({}, withBases);
    await source.fill(12);
    await source.nextBase();
    const [key = ""] = source.keys("segments/");
    await source.client.createLog("orders", { compact: true, force: true });
    await source.client.log("orders").compact();
    await source.mark();
    await source.mark();
    await stopWithOneBase(source);
    source.store.flip(key);

    expect(await (await source.revive()).texts()).toEqual(["k 11"]);
  });
});

test.each([new BusyStore("slow down"), new StaleCredentials("expired")])(
  "a restore outlasts a minute of %s, and gives up no record",
  async (error) => {
    const source = await startSource({}, withBases);
    await source.fill(7);
    await source.nextBase();
    await stopWithOneBase(source);
    const endMs = source.cluster.nowMs + 60_000;
    source.store.onRequest = ({ keys }) => {
      if (keys[0] === source.keys("segments/")[0] && source.cluster.nowMs < endMs) throw error;
      return undefined;
    };
    expect(await source.restore({ acceptsDamage: true })).toMatchObject({ holes: [] });
    expect(source.cluster.nowMs).toBeGreaterThanOrEqual(endMs);
  },
);

test.each(["refused", "hang", "expired", "slow"] as const)(
  "a fault of all reads is no damage: %s",
  async (how) => {
    const source = await startSource({}, withBases);
    await source.fill(12);
    await source.nextBase();
    await stopWithOneBase(source);
    for (const run of [
      async () => faultsOf(source),
      async () => source.restore({ acceptsDamage: true }),
    ]) {
      let hasBegun = false;
      source.store.onRequest = ({ operation, keys, range }) => {
        hasBegun ||= keys[0] === source.keys("segments/")[1];
        if (!hasBegun || operation !== "get") return undefined;
        if (how === "expired") throw new StaleCredentials("expired");
        if (how === "slow") return range?.bytes === 1 ? undefined : "hang";
        return how;
      };
      await expect(run()).rejects.toMatchObject({ name: "BucketError" });
    }
  },
);

test("a restore passes over a refused base only with --accept-damage", async () => {
  const source = await startSource({}, withBases);
  await source.fill(7);
  await source.nextBase();
  const key = source.keys("bases/").at(-1);
  source.store.onRequest = ({ keys }) => (keys[0] === key ? "refused" : undefined);
  await expect(source.restore()).rejects.toThrow("add --accept-damage");
  expect(await source.restore({ acceptsDamage: true })).toMatchObject({ holes: [] });
});

test("a local restore only reads, and its result needs no bucket", async () => {
  const source = await startSource({ localBytes: 4000 }, withBases);
  await source.fill(15);
  await source.nextBase();
  await source.fill(15);
  await stopWithOneBase(source);
  source.store.onRequest = ({ operation }) =>
    operation === "get" || operation === "list" ? undefined : "refused";
  const local = { bucket: source.store.view({ caller: "restore" }), isLocal: true };
  const textsOf = async (acceptsDamage: boolean): Promise<string[]> => {
    const { texts } = await startWith(undefined, async (disk) =>
      restoreFromBucket({ ...source.partsFor(disk), ...local, acceptsDamage }),
    );
    return texts();
  };

  await expect(source.restore()).rejects.toThrow("add --local");
  expect(await textsOf(false)).toEqual(source.texts);
  // The journal still has the records of the second one.
  for (const at of [0, 6]) source.store.flip(source.keys("segments/")[at] ?? "");
  expect(await textsOf(true)).toEqual(source.texts.slice(3));
});

describe("a restore to an early time", () => {
  test("reads later journal only for erasures, and after the newest base", async () => {
    const source = await startSource({ keys: true }, withBases);
    for (const key of ["ada", "bob"]) await source.fill(1, key);
    const untilMs = await source.mark();
    const ownCount = source.keys("journal/").length;
    for (let day = 0; day < 5; day += 1) {
      if (day === 2) await source.client.log("orders").erase("ada");
      for (let at = 0; at < 30; at += 1) await source.fill(1);
      await source.nextBase();
    }
    await source.client.log("orders").erase("bob");
    await source.cluster.node("n1").stop();
    source.store.requests.length = 0;

    const { erasures } = await source.restore({ untilMs });
    expect(erasures).toEqual({ repeatedCount: 2, unknownCount: 0, hasGap: false });
    const gets = source.store.requests.filter(
      ({ operation, keys }) => operation === "get" && keys.join().includes("/journal/"),
    );
    expect(source.keys("journal/").length).toBeGreaterThan(150);
    // It reads 16 objects ahead.
    expect(gets.length).toBeLessThan(ownCount + 16 + 8);
  });

  test("repeats an erasure in a log that no later base has", async () => {
    const source = await startSource({ keys: true }, withBases);
    const untilMs = await source.fill(1, "ada");
    for (let at = 0; at < 25; at += 1) await source.fill(1);
    await source.client.log("orders").erase("ada");
    await source.client.deleteLog("orders");
    await source.nextBase();

    expect((await source.restore({ untilMs })).erasures.repeatedCount).toBe(1);
  });
});

describe("a check", () => {
  test("fails without a backup, because it can't know which segments are needed", async () => {
    const source = await startSource({ localBytes: 1 });
    await source.fill(8);
    await source.cluster.node("n1").stop();
    for (const key of source.keys()) if (!key.includes("/segments/")) source.store.lose(key);
    expect(await faultsOf(source)).toContain("no backup");
  });

  test("misses the object with which an erasure has replaced an evicted segment", async () => {
    const source = await startSource({ keys: true, localBytes: 1 });
    await source.fill(1, "ada");
    await source.fill(8);
    await source.client.log("orders").erase("ada");
    const first = () => source.core().replica.logs.stateOf(1).segments[0];
    await source.cluster.until(() => first()?.generation !== undefined, { timeoutMs: 600_000 });
    const key = `${source.clusterId}/${first()?.stored?.name}`;
    await source.cluster.node("n1").stop();
    expect(await faultsOf(source)).toBe("");
    source.store.lose(key);
    expect(await faultsOf(source)).toBe(`${key}: the object is missing`);
  });
});

describe("after a copy of a node has run", () => {
  /** Two clusters with one seed are equal until they do different things. */
  async function twins(): Promise<readonly [Source, Source]> {
    const both = [await startSource({}, withBases), await startSource({}, withBases)] as const;
    for (const one of both) await one.fill(2);
    await both[1].fill(1, "copy");
    await both[0].fill(6);
    return both;
  }

  function plant(from: Source, to: Source, keys: readonly string[], end = ""): void {
    for (const key of keys) {
      const name = key.slice(from.clusterId.length + 1);
      const contents = contentsOf(name, from.store.read(key));
      to.store.plant(key + end, Buffer.concat(withChecksum(name + end, [contents])));
    }
  }

  test("a restore doesn't start from the copy's base", async () => {
    const [source, copy] = await twins();
    await copy.cluster.node("n1").stop();
    await copy.cluster.node("n1").restart();
    await copy.cluster.advance(2000);
    await copy.nextBase();
    await source.fill(20);
    plant(copy, source, copy.keys("bases/"));

    expect(await faultsOf(source)).toContain("different histories");
    expect(await (await source.revive()).texts()).toEqual(source.texts);
  });

  test.each([0, 1])("base %d isn't joined to the other history's longer journal", async (nth) => {
    const [source, copy] = await twins();
    await copy.cluster.node("n1").stop();
    await copy.cluster.node("n1").restart();
    await copy.cluster.advance(2000);
    const [short, long] = nth === 0 ? [source, copy] : [copy, source];
    const uploaded = short.keys("journal/");
    await short.fill(2, "short");
    await short.nextBase();
    await long.fill(30, "long");
    await long.cluster.node("n1").stop();
    plant(short, long, uploaded);
    plant(short, long, [...short.keys("bases/"), ...short.keys("segments/")]);

    await expect(long.restore()).rejects.toThrow(/different histories.*two histories/);
  });

  /** Each has a leader of its own in the same term. */
  async function restartedTwins(): Promise<readonly [Source, Source]> {
    const both = await twins();
    for (const one of both) await restart(one);
    const [ours, theirs] = both.map(
      (one) => one.core().replica.state.bucket.state?.notes?.writers?.at(-1)?.id,
    );
    expect(ours).not.toBe(theirs);
    return both;
  }

  test("a base isn't joined to what a later leader of the other history has uploaded", async () => {
    const [long, short] = await restartedTwins();
    const uploaded = short.keys("journal/");
    await short.fill(20, "short");
    await short.nextBase();
    long.store.faults.set("n1", "down");
    await long.fill(35, "long");
    await long.cluster.node("n1").stop();
    long.store.faults.clear();
    await restart(long);
    await long.cluster.node("n1").stop();
    plant(short, long, [...uploaded, ...short.keys("bases/"), ...short.keys("segments/")]);

    await expect(long.restore()).rejects.toThrow(/different histories.*two histories/);
  });

  test("two journals aren't joined where one ends and the other begins", async () => {
    const both = await restartedTwins();
    const [source, copy] = both;
    const index = source.core().replica.appliedIndex + 5;
    for (const one of both) {
      while (one.core().replica.appliedIndex < index) await one.client.produce("filler");
      await one.mark();
    }
    const before = copy.keys("journal/");
    await copy.fill(1, "copy");
    source.cluster.node("n1").pause();
    plant(copy, source, copy.keys("journal/").slice(before.length));

    await expect(source.restore()).rejects.toThrow(`--before-entry ${index + 1}.`);
    expect(await faultsOf(source)).toContain("two versions");
    const heir = await source.revive({ beforeEntry: index + 1 });
    expect(await heir.texts()).toEqual(source.texts);
  });

  test("a restore stops before the fork, until a later base has settled it", async () => {
    const [source, copy] = await twins();
    plant(copy, source, copy.keys("journal/"), "f");

    expect(await faultsOf(source)).toContain("two versions");
    const message = await source.restore().then(() => "", String);
    const beforeEntry = Number(/two histories.*--before-entry (\d+)/.exec(message)?.[1]);
    expect(await (await source.revive({ beforeEntry })).texts()).toEqual(["k 0", "k 1"]);
    await source.nextBase();
    const { restored, texts } = await source.revive();
    expect([restored.fork?.first, await texts()]).toEqual([beforeEntry, source.texts]);
  });
});

test("a list names the cluster that another was restored or recovered from", async () => {
  const source = await startSource({ localBytes: 1 });
  await source.fill(8);
  const { time, calls, cluster, clusterId } = source;
  const described = async (heir: { readonly clusterId: string }) =>
    time.wait(describeCluster(calls, heir.clusterId));
  expect(await described(await source.restore())).toMatchObject({ sharesWith: [clusterId] });
  const heir = await source.revive();
  await heir.cluster.advance(5000);
  await cluster.node("n1").stop();
  const parts = source.partsFor(source.nodes.get("n1")?.disk ?? quickDisk());
  const recovered = await time.wait(recover({ ...parts, acceptsDamage: false }));
  await cluster.node("n1").restart();
  await cluster.advance(5000);

  for (const one of [heir.restored, recovered]) {
    expect(await described(one)).toMatchObject({
      fromClusterId: clusterId,
      hasOriginal: true,
      missingCount: 0,
    });
  }
  expect((await described(source)).fromClusterId).toBeUndefined();
});
