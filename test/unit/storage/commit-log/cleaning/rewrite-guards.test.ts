/** A rewrite keeps the remaining records, and nothing brings back what it has removed. */
import { crc32 } from "node:zlib";

import { afterEach, describe, expect, test } from "vitest";

import { holeOf } from "../../../../../src/common/holes.ts";
import { encodeRecords, isHole } from "../../../../../src/common/record.ts";
import type { CommitLogOptions } from "../../../../../src/storage/commit-log/commit-log.ts";
import { batchesIn } from "../../../../../src/storage/commit-log/cleaning/compacted-frames.ts";
import { compressAtOnce } from "../../../../../src/storage/commit-log/compressed-file.ts";
import { intactFrames } from "../../../../../src/storage/commit-log/salvage.ts";
import { segmentPath } from "../../../../../src/storage/commit-log/segment.ts";
import { gatedDisk } from "../../gated-disk.ts";
import { outcomeOf, quickDisk, settled } from "../../simulated.ts";
import { add, checkpointOf, closeAll, long, open } from "../commit-logs-fixture.ts";
import {
  afterPowerCut,
  bytesAt,
  filesIn,
  pack,
  paired,
  planned,
  refAt,
  served,
  stride,
} from "../paired-log.ts";

afterEach(closeAll);

describe.each([0, 1])("in log %i", (log) => {
  const id = { log, baseOffset: 2, generation: 1 };

  async function ready(options: Partial<CommitLogOptions> = {}, disk = quickDisk()) {
    const node = await paired(log, options, disk);
    return { node, logs: node.logs, old: refAt(node, log, 2), plan: await planned(node, id) };
  }

  test("the cache serves nothing that waiting rewrites remove, in any order", async () => {
    const { disk, hold, release } = gatedDisk();
    const { node, logs, plan } = await ready({ tailCacheBytes: 1e6 }, disk);
    const earlier = await planned(node, { log, baseOffset: 0, generation: 2 });
    hold(({ path }) => path.includes(".g"));
    logs.rewrite(log, plan);
    logs.rewrite(log, earlier);
    const [reading, syncing] = [logs.at(log).read(2, 1), logs.sync()];
    await settled();
    release();
    hold(({ path }) => path.includes(".g2"));
    const early = await outcomeOf(syncing);
    release();
    await syncing;
    expect([early, await reading]).toEqual(["pending", [holeOf(2, 1, 20)]]);
    for (const one of [node, await afterPowerCut(node)]) {
      expect([one.logs.generationOf(log), one.logs.at(log).generation]).toEqual([2, 2]);
      expect(await served(one, log)).toBe("13456");
    }
  });

  test("work that was planned for the former generation is refused", async () => {
    const { node, logs, old, plan } = await ready();
    const freed: number[] = [];
    logs.onRewritten((_, bytes) => freed.push(bytes));
    logs.rewrite(log, plan);
    await logs.sync();
    expect(logs.rewrite(log, { ...plan, result: { ...plan.result, generation: 2 } })).toBe(false);
    await expect(pack(node, old)).rejects.toThrow("trimmed");
    await expect(logs.at(log).readSegment(old, () => undefined)).rejects.toThrow("trimmed");
    expect(freed).toEqual([old.bytes - plan.file.length]);
    expect(await logs.readRaw(old, 0, old.bytes)).toEqual(bytesAt(node, old));
    expect(await logs.readRaw(id, 0, plan.file.length)).toEqual(plan.file);
    await logs.removeTrimmed(checkpointOf(node));
    await expect(logs.readRaw(old, 0, 8)).rejects.toMatchObject({ code: "unavailable" });
  });

  test("readers whose file a rewrite has removed start again", async () => {
    const { disk, hold, release } = gatedDisk();
    const { node, logs, plan, old } = await ready({}, disk);
    hold(({ operation, path }) => operation === "read" && path === segmentPath(old));
    const reads = Promise.all([logs.at(log).read(2, 1), logs.at(log).offsetAt(25)]);
    await settled();
    hold(() => false);
    logs.rewrite(log, plan);
    await logs.sync();
    disk.truncateFile(segmentPath(old), 0);
    release();
    expect([await reads, node.damaged]).toEqual([[[holeOf(2, 1, 20)], 3], []]);
  });

  test.each([
    ["bytes", false],
    ["checksum", false],
    ["checksum", true],
  ] as const)(
    "a mismatch in the result's %s stops a node that can't be repaired, salvage: %s",
    async (field, isKept) => {
      const { node, logs, plan } = await ready({
        isRepairable: isKept,
        keepsRemains: () => isKept,
      });
      logs.rewrite(log, { ...plan, index: 9, result: { ...plan.result, [field]: 8 } });
      await expect(logs.sync()).rejects.toThrow("differs");
      await settled();
      expect(node.failures.splice(0)).toMatchObject([{ entry: { index: 9 } }]);
      expect(await filesIn(node.disk, log)).toBe("0 2 4 6");
    },
  );

  test.each(["write", "sync", "syncDirectory"])(
    "a failed %s stops the node, and blames no entry",
    async (failing) => {
      const { node, logs, plan } = await ready({ isRepairable: true });
      node.disk.onCall = ({ operation }) => (operation === failing ? "io" : "ok");
      logs.rewrite(log, { ...plan, index: 9 });
      await settled();
      expect(node.failures.splice(0)).toMatchObject([{ fault: "io" }]);
    },
  );

  test("a damaged input blames no entry", async () => {
    const { node, logs, plan, old } = await ready();
    node.disk.corrupt(segmentPath(old), 100, 1);
    logs.rewrite(log, { ...plan, index: 9 });
    await settled();
    expect(node.failures.splice(0)).toMatchObject([{ file: segmentPath(old) }]);
  });

  test.each([
    [0, [], [3]],
    [1, [], [2]],
    [0, [1, 1], []],
  ])("damage in frame %i with the runs %j salvages the offsets %j", async (frame, runs, kept) => {
    const { node, logs, old } = await ready({ isRepairable: true, keepsRemains: () => true });
    const plan = await planned(node, id, runs);
    node.disk.corrupt(segmentPath(old), frame * stride + 100, 1);
    logs.rewrite(log, plan);
    await logs.sync();
    const remains = bytesAt(await afterPowerCut(node), id);
    const batches = [...intactFrames(refAt(node, log, 2), remains)].flatMap((one) => [
      ...batchesIn(one),
    ]);
    expect(batches.filter((one) => !isHole(one)).map(({ offset }) => offset)).toEqual(kept);
    expect(node.damaged).toEqual([id]);
  });

  test("a salvaged segment that is longer than planned stays readable", async () => {
    const { node, logs, old, plan } = await ready({ isRepairable: true, keepsRemains: () => true });
    node.disk.corrupt(segmentPath(old), 100, 1);
    logs.rewrite(log, { ...plan, result: { ...plan.result, bytes: 80 } });
    await logs.sync();
    expect(await logs.at(log).readExcess(id)).toHaveLength(400);
    expect(await logs.at(log).readExcess(id)).toEqual(bytesAt(node, id).subarray(80));
    expect(await logs.at(log).readExcess(old)).toHaveLength(0);
  });

  test("an accepted loss keeps the records beside the damage", async () => {
    const { node, logs, old, plan } = await ready();
    node.disk.corrupt(segmentPath(old), 100, 1);
    logs.rewrite(log, { ...plan, lost: { firstMs: 20 } });
    expect(await served(node, log)).toBe("013456");
  });

  test("a replaced file is durable at once", async () => {
    const { node, old } = await ready();
    await pack(node, old);
    expect(bytesAt(await afterPowerCut(node), old)).toEqual(bytesAt(node, old));
  });

  test("a second seal changes nothing, and a large record fills the empty segment", async () => {
    const { node, logs } = await ready();
    logs.seal(log);
    logs.seal(log);
    const bases = () => logs.stateOf(log).segments.map(({ baseOffset }) => baseOffset);
    expect(bases()).toEqual([0, 2, 4, 6, 7]);
    logs.trim(log, 7);
    expect(bases()).toEqual([7]);
    await logs.sync();
    expect(await served(await afterPowerCut(node), log)).toBe("");
    add(node, log, long + long);
    expect(bases()).toEqual([7]);
  });
});

test.each([false, true])(
  "a rewrite of several writes is whole, compressed: %s",
  async (isPacked) => {
    const node = await open(undefined, undefined, { compress: compressAtOnce, syncBytes: 1000 });
    const values = Array.from({ length: 9 }, (_, at) => Buffer.alloc(70_000, 65 + at));
    for (const value of values) {
      const records = encodeRecords([{ value }]);
      node.logs.default.append(
        { count: 1, term: 1, timestampMs: 1, records, recordsCrc: crc32(records) },
        Infinity,
      );
    }
    node.logs.seal(0);
    await node.logs.sync();
    if (isPacked) await pack(node, refAt(node, 0, 0));
    node.logs.rewrite(0, await planned(node, { log: 0, baseOffset: 0, generation: 1 }));
    await node.logs.sync();
    const again = await afterPowerCut(node);
    const log = again.logs.default;
    expect([await served(again, 0), await log.isCompressed(0), await log.findDamage(0)]).toEqual([
      "12345678",
      isPacked,
      undefined,
    ]);
    const [last] = await log.read(8, 1);
    expect(last?.records.includes(Buffer.alloc(70_000, 73))).toBe(true);
  },
);

test("a segment spans no more offsets than its index can count", async () => {
  const { logs } = await open();
  const hole = { term: 1, timestampMs: 1, records: Buffer.alloc(0), recordsCrc: 0 };
  for (const count of [2 ** 32 - 2, 1, 1]) logs.default.append({ ...hole, count }, 1000);
  expect(logs.stateOf(0).segments).toMatchObject([{ baseOffset: 0 }, { baseOffset: 2 ** 32 - 1 }]);
});
