/**
 * A restore from a bucket gives the whole cluster as of a time, or fails and leaves nothing.
 */
import { describe, expect, test } from "vitest";

import { timeText } from "../../../../src/restore/bucket/backup-catalog.ts";
import { forgetCluster } from "../../../../src/restore/bucket/forget-cluster.ts";
import { recover } from "../../../../src/restore/recover.ts";
import { restore } from "../../../../src/restore/restore.ts";
import { ClusterBackups } from "../../../../src/service/logs/cluster-backups.ts";
import { BackupReader } from "../../../../src/storage/backup-file.ts";
import { contentsOf, journalName, withChecksum } from "../../../../src/storage/bucket/objects.ts";
import { allSegments, isLocal } from "../../../../src/storage/checkpoint/checkpoint.ts";
import type { Checkpoint } from "../../../../src/storage/checkpoint/checkpoint.ts";
import { replaceFile } from "../../../../src/storage/disk/disk.ts";
import { controlFrame, frameKinds, stampSlot } from "../../../../src/storage/frame.ts";
import { inspectLogs } from "../../../../src/storage/inspect/inspect-logs.ts";
import { Report } from "../../../../src/storage/inspect/inspect-report.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";
import { checkpointFile } from "../../../../src/testing/simulated/checkpoints.ts";
import { badFrame, recordFrame } from "../../../support/bad-entry.ts";
import { quickDisk } from "../../storage/simulated.ts";
import { startSource, startWith } from "./source.ts";
import type { Source } from "./source.ts";

const mebibyte = 2 ** 20;
const withBases = { bucketLimits: { baseMs: 60_000 } };

function endOf({ checkpoint }: { readonly checkpoint: Checkpoint }): number | undefined {
  return checkpoint.named?.logs.find(({ row }) => row.name === "orders")?.state.endOffset;
}

/** Stores the contents of an object under a name that ends differently. */
function plantTwin({ store, clusterId }: Source, key: string): void {
  const name = key.slice(clusterId.length + 1);
  const twin = `${name.slice(0, -12)}ffffffffffff`;
  const contents = contentsOf(name, store.bytesOf(key) ?? Buffer.alloc(0));
  store.plant(`${clusterId}/${twin}`, Buffer.concat(withChecksum(twin, [contents])));
}

describe("a restore", () => {
  test.each([false, true])("has records and cursors, with compress: %s", async (compress) => {
    const source = await startSource({}, { ...withBases, options: { compress } });
    await source.fill(20);
    await source.nextBase();
    await source.fill(10);
    await source.client.log("orders").setCursor("reader", 25);
    await source.client.produce("in the default log");
    await source.mark();

    const { client, restored, texts } = await source.revive({ segmentBytes: mebibyte });
    expect(await texts()).toEqual(source.texts);
    expect(await client.log("orders").cursors()).toMatchObject([{ name: "reader", offset: 25 }]);
    expect((await client.read(0)).text()).toBe("in the default log");
    expect(restored).toMatchObject({ isNewest: true, checkpoint: { segmentBytes: mebibyte } });
    expect(restored.clusterId).not.toBe(source.clusterId);
    expect(allSegments(restored.checkpoint)).toHaveLength(11);
  });

  test.each([false, true])("replaces its source only if asked to: %s", async (replacesSource) => {
    const source = await startSource();
    await source.fill(1);
    const { client } = await source.revive({ replacesSource });
    const { recoveredFrom } = await client.cluster.status();
    expect(recoveredFrom).toEqual(replacesSource ? [source.clusterId] : undefined);
  });

  test("stops at the time, and so brings back a deleted log", async () => {
    const source = await startSource({}, withBases);
    const times = [await source.fill(4), await source.fill(4)];
    await source.nextBase();
    times.push(await source.fill(4));
    await source.client.deleteLog("orders");
    const lastMs = await source.mark();

    const ends = [];
    for (const untilMs of times) ends.push(endOf(await source.restore({ untilMs })));
    expect(ends).toEqual([4, 8, 12]);
    const late = await source.restore({ untilMs: lastMs + 86_400_000 });
    expect([endOf(late), late.isNewest, late.atMs <= lastMs]).toEqual([undefined, true, true]);
    const first = timeText(source.bases()[0]?.atMs ?? 0);
    await expect(source.restore({ untilMs: 5 })).rejects.toThrow(`can be restored is ${first}`);
  });

  test.each([
    ["logs", badFrame(), false],
    [
      "logRecords",
      controlFrame(frameKinds.logRecords, { key: 0, term: 0 }, Buffer.from("?")),
      true,
    ],
  ])("names a bad entry of kind %s, and can end before it", async (kind, bad, hasGap) => {
    const source = await startSource();
    await source.fill(4, "kept");
    const { appliedIndex, term } = source.core().replica;
    const first = appliedIndex + 1;
    const frames = [bad, recordFrame("lost", 1), recordFrame("", 1, true)];
    for (const [at, frame] of frames.entries()) stampSlot(frame, first + at, term);
    const name = journalName({ first, last: first + 2, term }, new SeededRandom(1));
    source.store.plant(`${source.clusterId}/${name}`, Buffer.concat(withChecksum(name, frames)));

    await expect(source.restore({ beforeEntry: 1 })).rejects.toThrow("the oldest base includes");
    const named = new RegExp(`Entry ${first} of kind ${kind}.*--before-entry ${first}`);
    await expect(source.restore()).rejects.toThrow(named);
    const { restored, texts } = await source.revive({ beforeEntry: first });
    expect(await texts()).toEqual(source.texts);
    expect(restored).toMatchObject({
      hasEarlierStamps: false,
      erasures: { repeatedCount: 1, hasGap },
    });
  });

  test("takes a base before the entry to leave out, and refuses an entry beyond the end", async () => {
    const source = await startSource({}, withBases);
    await source.fill(4);
    const beforeEntry = source.core().replica.appliedIndex + 1;
    await source.fill(4);
    await source.nextBase();
    expect(endOf(await source.restore({ beforeEntry }))).toBe(4);
    await expect(source.restore({ beforeEntry: 9999 })).rejects.toThrow("backup's last entry is");
  });

  test("refuses a time in a gap, and names the times around it", async () => {
    const source = await startSource();
    await source.fill(3);
    const untilMs = await source.inGap();

    const { message } = (await source
      .restore({ untilMs })
      .catch((error: unknown) => error)) as Error;
    const times = (message.match(/\d{4}-\S+Z/g) ?? []).map((time) => Date.parse(time));
    const ends = [];
    for (const time of times) ends.push(endOf(await source.restore({ untilMs: time })));
    expect(ends).toEqual([3, 203]);
  });

  test("refuses if retention would empty a log, until the operator has chosen", async () => {
    const source = await startSource({ localBytes: 4000, retentionMs: 3_600_000 });
    await source.fill(12);
    await source.cluster.node("n1").stop();
    await source.restore();
    const { clock } = source.partsFor(quickDisk());
    const wallNow = () => clock.wallNow() + 7_200_000;
    const later = {
      clock: new Proxy(clock, {
        get: (_, name) =>
          name === "wallNow" ? wallNow : (Reflect.get(clock, name) as () => void).bind(clock),
      }),
    };
    await expect(source.restore(later)).rejects.toThrow("--no-retention");
    await source.restore({ ...later, keepsRetention: true });
  });

  test("replays compaction, and clears it with `keepsRetention: false`", async () => {
    const source = await startSource({ compact: true, localBytes: 5000 });
    await source.fill(12);
    await source.client.log("orders").compact();
    await source.mark();

    const { texts, restored } = await source.revive({ keepsRetention: false });
    expect(await texts()).toEqual(["k 11"]);
    const row = restored.checkpoint.named?.logs[0]?.row;
    expect([row?.compact, row?.localBytes]).toEqual([undefined, 5000]);
  });

  test("doesn't guess among several clusters", async () => {
    const source = await startSource({ localBytes: 1 });
    await source.fill(8);
    source.store.plant("staging/anything", Buffer.of(1));
    const { clusterId } = await source.restore({ clusterId: undefined });

    const ids = [clusterId, source.clusterId].sort().join(", ");
    await expect(source.restore({ clusterId: undefined })).rejects.toThrow(`--cluster: ${ids}.`);
    await expect(source.restore({ clusterId })).rejects.toThrow("no complete backup");
  });

  test("repeats calls that fail or hang, and gives up after a while", async () => {
    const source = await startSource({ localBytes: 1 });
    await source.fill(8);
    const verdicts = ["down", undefined, "hang", undefined, "lost-answer", undefined] as const;
    let count = 0;
    source.store.onRequest = ({ caller }) =>
      caller === "test" ? verdicts[(count += 1) % verdicts.length] : undefined;
    expect(endOf(await source.restore())).toBe(8);

    source.store.onRequest = ({ caller }) => (caller === "test" ? "hang" : undefined);
    await expect(source.restore()).rejects.toThrow("doesn't answer");
  });

  test("needs only about the local size on the disk, and fails on a full one", async () => {
    const options = { segmentBytes: mebibyte, raftLogFileBytes: 4 * mebibyte };
    // Evictions must keep up even while the cluster rests.
    const bucketLimits = { heldBytesMax: 2 ** 30, lookMs: 5 };
    const source = await startSource({ localBytes: mebibyte }, { options, bucketLimits });
    await source.client.createLog("trimmed", { retentionBytes: mebibyte });
    for (let at = 0; at < 100; at += 1) {
      const log = source.client.log(at % 2 === 0 ? "orders" : "trimmed");
      await log.produce(Buffer.alloc(500_000));
      await source.cluster.advance(1000);
    }
    // A cluster that rests looks for work less often.
    const isUploaded = () => source.core().bucket.facts().pendingBytes === 0;
    await source.cluster.until(isUploaded, { timeoutMs: 600_000 });
    await source.mark();

    const disk = quickDisk(1, { capacityBytes: 26 * mebibyte });
    expect(endOf(await source.restore({ disk }))).toBe(50);
    expect(disk.fileSystem.usedBytes()).toBeLessThan(8 * mebibyte);
    const small = quickDisk(1, { capacityBytes: 8 * mebibyte });
    await expect(source.restore({ disk: small })).rejects.toMatchObject({ code: "disk-full" });
    expect(await small.list("")).toEqual([]);
  });
});

describe("evicted segments", () => {
  async function offloaded(): Promise<Source> {
    const source = await startSource({ localBytes: 4000 }, withBases);
    await source.fill(60);
    await source.nextBase();
    await source.fill(30);
    return source;
  }

  const downloads = [
    { skipsCheck: false, count: 28 },
    { skipsCheck: true, count: 0 },
  ];
  test.each(downloads)(
    "are copied, and outlive the original: %o",
    async ({ skipsCheck, count }) => {
      const source = await offloaded();
      await source.cluster.node("n1").stop();
      const read: string[] = [];
      source.store.onRequest = ({ caller, operation, keys }) => {
        if (caller === "restore" && operation === "get") read.push(...keys);
        return undefined;
      };
      const { restored, texts, time, nodes } = await source.revive({ skipsCheck });
      await source.time.wait(forgetCluster(source.calls, source.clusterId));

      // One stored segment is local.
      expect(read.filter((key) => key.includes("/segments/"))).toHaveLength(1 + count);
      expect(await texts()).toEqual(source.texts);
      const report = new Report();
      await time.wait(
        inspectLogs(nodes.get("n1")?.disk ?? quickDisk(), report, restored.checkpoint),
      );
      expect(report.faults).toEqual([]);
      expect(report.lines.filter((line) => line.endsWith("yet"))).toEqual([]);
      expect(report.lines.filter((line) => line.includes("evicted"))).toHaveLength(28);
    },
  );

  const troubles = ["missing", "short", "flipped", "stopped"];
  test.each(troubles)("leave no copy if one is %s", async (trouble) => {
    const source = await offloaded();
    const { store } = source;
    const key = source.keys("segments/")[17] ?? "";
    if (trouble === "missing" || trouble === "short") store.lose(key);
    if (trouble === "flipped") store.flip(key, 100);
    if (trouble === "short") store.plant(key, Buffer.alloc(10));
    const stop = new AbortController();
    store.onRequest = ({ operation }) => {
      if (operation !== "copy") return undefined;
      if (trouble === "stopped") stop.abort(new Error(key));
      return { delayMs: 500 };
    };
    const disk = quickDisk();

    await expect(source.restore({ disk, signal: stop.signal })).rejects.toThrow(key);
    await source.cluster.advance(2000);
    expect(store.keys()).toEqual(source.keys());
    expect(await disk.list("")).toEqual([]);
  });

  test("that are lost don't keep the others from being restored, if that is accepted", async () => {
    const source = await offloaded();
    const key = source.keys("segments/")[17] ?? "";
    source.store.lose(key);
    await expect(source.restore()).rejects.toThrow(/1 of 28 .* add --accept-damage/);
    const { lost, clusterId } = await source.restore({ acceptsDamage: true });
    expect(lost).toEqual([key.slice(key.indexOf("/") + 1)]);
    expect(source.store.keys(`${clusterId}/`)).toHaveLength(27);
  });

  test("come from the former cluster, if a recovered one hasn't copied them yet", async () => {
    const source = await offloaded();
    const { cluster, time, store } = source;
    await cluster.node("n1").stop();
    const parts = source.partsFor(source.nodes.get("n1")?.disk ?? quickDisk());
    const recovered = await time.wait(recover({ ...parts, acceptsDamage: false }));
    expect(recovered.evictedCount).toBe(28);
    await cluster.node("n1").restart();
    await cluster.advance(1000);
    await source.nextBase();
    const { clusterId } = recovered;
    const copied = store.keys(`${clusterId}/segments/`);
    await cluster.node("n1").stop();
    // Only the backup from before the copying stays.
    const [oldest = ""] = store.keys(`${clusterId}/bases/`);
    const isOldest = (key: string): boolean => key.startsWith(oldest.replace(/\d+$/, ""));
    for (const key of store.keys(`${clusterId}/`)) {
      if (!isOldest(key) && !copied.slice(28).includes(key)) store.lose(key);
    }

    expect(await (await source.revive({ clusterId })).texts()).toEqual(source.texts);
  });

  test("aren't copied to the replacement of a damaged member", async () => {
    const source = await startSource({ localBytes: 4000 }, { nodes: 3 });
    await source.fill(30);
    const { cluster, time } = source;
    const [damaged = cluster.node("n3")] = cluster.followers();
    await damaged.stop();
    const { disk = quickDisk() } = source.nodes.get(damaged.name) ?? {};
    await time.wait(replaceFile(disk, checkpointFile, Buffer.from("damaged")));
    damaged.launch();
    const logs = () => damaged.life?.core.replica.logs;
    await cluster.until(() => logs()?.has(1) === true && logs()?.boundsOf(1).endOffset === 30);
    await source.mark();

    const names = await time.wait(disk.list("logs/0000000001"));
    expect(names.filter((name) => name.endsWith(".log"))).toHaveLength(2);
    const [batch] = await time.wait(logs()?.at(1).read(0, 1) ?? Promise.resolve([]));
    expect(batch?.records.includes("k 0 ")).toBe(true);
    expect(await time.wait(disk.list("damaged"))).toHaveLength(1);
  });

  test("are in a backup of the cluster, which then needs no bucket", async () => {
    const source = await offloaded();
    const { replica, snapshots: sending } = source.core();
    const { clock } = source.time;
    const backups = new ClusterBackups({ replica, sending, clock, random: new SeededRandom(1) });
    const pieces: Buffer[] = [];
    await source.time.wait(backups.send(async (bytes) => void pieces.push(bytes)));
    // A stream would need the real event loop, for which simulated time doesn't wait.
    async function* chunks(): AsyncGenerator<Buffer> {
      yield await Promise.resolve(Buffer.concat(pieces));
    }
    const backup = await BackupReader.open("backup", chunks());

    const { restored, texts } = await startWith(undefined, async (disk) =>
      restore({ ...source.partsFor(disk), backup, segmentBytes: 4096 }),
    );
    expect(allSegments(restored.checkpoint).every(isLocal)).toBe(true);
    expect(await texts()).toEqual(source.texts);
  });
});

test.each([
  ["lose", "/0000000000"],
  ["flip", "/end"],
] as const)("an error names the damaged base that a time needs (%s %s)", async (harm, part) => {
  const source = await startSource({}, withBases);
  const untilMs = await source.fill(7);
  await source.nextBase();
  await source.cluster.node("n1").stop();
  const key = source.keys("bases/").find((each) => each.endsWith(part)) ?? "";
  source.store[harm](key);

  await expect(source.restore({ untilMs })).rejects.toThrow(`an older base is damaged (${key}: `);
});

describe("a flipped byte", () => {
  test("in any one object changes nothing, or gives an error with the last time", async () => {
    const source = await startSource({}, { ...withBases, options: { compress: true } });
    await source.fill(7);
    await source.nextBase();
    await source.fill(4);
    const { segments } = source.core().replica.logs.stateOf(1);
    await source.cluster.node("n1").stop();
    const outcomes = new Set<string>();

    for (const key of source.keys()) {
      source.store.flip(key, 9);
      const outcome = await source.restore().then(
        ({ checkpoint, passedOver }) => {
          const sums = allSegments(checkpoint).map(({ checksum }) => checksum);
          expect(sums).toEqual(segments.map(({ checksum }) => checksum));
          return passedOver.length > 0 ? "older base" : "not needed";
        },
        (error: unknown) => (String(error).includes(key) ? "error" : String(error)),
      );
      outcomes.add(`${key.split("/")[1]}: ${outcome}`);
      source.store.flip(key, 9);
    }
    expect([...outcomes].sort()).toEqual([
      ...["bases: not needed", "bases: older base", "journal: error", "journal: not needed"],
      ...["markers: not needed", "segments: not needed", "segments: older base"],
    ]);
  });

  test("in the end marker of a base doesn't hide that the journal ends before it", async () => {
    const source = await startSource({}, withBases);
    await source.fill(7);
    const shipped = new Set(source.keys("journal/"));
    await source.fill(4);
    await source.nextBase();
    for (const node of source.cluster.nodes) node.crash();
    for (const key of source.keys("journal/")) if (!shipped.has(key)) source.store.lose(key);
    const end = source.keys("bases/").at(-1) ?? "";
    source.store.flip(end);

    await expect(source.restore()).rejects.toThrow(end);
  });

  test("is passed over if another object has the same entries or segment", async () => {
    const source = await startSource({}, withBases);
    await source.fill(7);
    await source.nextBase();
    await source.fill(4);
    for (const key of [...source.keys("journal/"), ...source.keys("segments/")]) {
      plantTwin(source, key);
      source.store.flip(key);
    }

    const { texts, restored } = await source.revive();
    expect(restored.passedOver).toEqual([]);
    expect(await texts()).toEqual(source.texts);
  });
});

describe("later erasures", () => {
  test("are repeated, even in evicted segments and beyond a gap", async () => {
    const source = await startSource({ keys: true, localBytes: 4000 });
    const log = source.client.log("orders");
    let untilMs = 0;
    for (const key of ["ada", "bob", "cy", "dee"]) untilMs = await source.fill(4, key);
    await log.erase("ada");
    await source.mark();
    await source.inGap(async () => log.erase("bob"));
    await log.erase("dee");
    await source.mark();

    const { cluster, client, texts, restored } = await source.revive({ untilMs });
    expect(restored.erasures).toEqual({ repeatedCount: 3, unknownCount: 0, hasGap: true });
    const states = async () => (await client.log("orders").erasures()).map(({ state }) => state);
    await cluster.until(async () => !(await states()).includes("pending"), { timeoutMs: 600_000 });
    expect(await texts()).toEqual(["cy 8", "cy 9", "cy 10", "cy 11"]);
  });

  test("of a prefix are repeated for each key", async () => {
    const source = await startSource({ keys: true });
    let untilMs = 0;
    for (const key of ["acme/1", "bob", "acme/2"]) untilMs = await source.fill(1, key);
    await source.client.log("orders").erase({ keyPrefix: "acme/" });
    await source.mark();

    const { cluster, texts, restored } = await source.revive({ untilMs });
    expect(restored.erasures).toMatchObject({ repeatedCount: 2 });
    await cluster.until(async () => (await texts()).length === 1, { timeoutMs: 600_000 });
    expect(await texts()).toEqual(["bob 1"]);
  });

  test("are counted if a gap has taken their keys", async () => {
    const source = await startSource({ keys: true, tombstoneMs: 1000 });
    const untilMs = await source.fill(2, "ada");
    await source.fill(1);
    await source.inGap(async () => source.client.log("orders").erase("ada"));

    const { erasures } = await source.restore({ untilMs });
    expect(erasures).toEqual({ repeatedCount: 0, unknownCount: 1, hasGap: true });
  });
});
