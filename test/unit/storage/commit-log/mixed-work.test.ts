/** Interleaved appends, trims, rewrites, idle periods and checkpoints of one log. */
import { afterEach, describe, expect, test } from "vitest";

import { randomInteger } from "../../../../src/common/random.ts";
import { checkFrames } from "../../../../src/storage/commit-log/segment-check.ts";
import { Segment, bytesIn, segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { SparseIndex } from "../../../../src/storage/commit-log/sparse-index.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import { replaceFile, writeAll } from "../../../../src/storage/disk/disk.ts";
import { gatedDisk } from "../gated-disk.ts";
import { outcomeOf, quickDisk, randomFrom, settled } from "../simulated.ts";
import { checkpointOf, closeAll, open } from "./commit-logs-fixture.ts";
import {
  afterPowerCut,
  bytesAt,
  filesIn,
  grow,
  pack,
  paired,
  planned,
  refAt,
  served,
} from "./paired-log.ts";

afterEach(closeAll);

describe.each([0, 1])("log %i", (log) => {
  test.each([1, 2, 3, 4])(
    "agrees with a model, and opens at its last checkpoint: %i",
    async (seed) => {
      const random = randomFrom(seed);
      const pick = (count: number): number => randomInteger(random, count);
      const options = {
        tailCacheBytes: (seed % 2) * 3000,
        openFilesMax: 2,
        pieceBytes: 100 * seed,
        openLogsMax: seed - 1,
      };
      const node = await paired(log, options, quickDisk(seed));
      const { logs } = node;
      let kept = [0, 1, 2, 3, 4, 5, 6];
      let saved = { checkpoint: checkpointOf(node), text: kept.join("") };
      for (let generation = 1; generation < 30; generation += 1) {
        const next = { checkpoint: checkpointOf(node), text: kept.join("") };
        const { startOffset, endOffset } = logs.boundsOf(log);
        const offset = startOffset + pick(endOffset - startOffset + 1);
        const ref = logs.sealedFrom(log, 0)[pick(2)];
        const choice = pick(6);
        if (choice === 0) {
          logs.trim(log, offset);
          kept = kept.filter((one) => one >= offset);
        } else if (choice === 1) logs.seal(log);
        else if (choice < 4 && ref !== undefined) {
          await logs.write(log);
          const [{ baseOffset }, nth] = [ref, pick(ref.endOffset - ref.baseOffset)];
          logs.rewrite(log, await planned(node, { log, baseOffset, generation }, [nth, 1]));
          kept = kept.filter((one) => one !== baseOffset + nth);
        } else {
          grow(node, log, endOffset + 3);
          kept.push(endOffset, endOffset + 1, endOffset + 2);
        }
        expect([await served(node, log), logs.bytesOf(log)]).toEqual([
          kept.join(""),
          bytesIn(logs.stateOf(log).segments),
        ]);
        expect(await logs.at(log).offsetAt(0)).toBe(logs.at(log).startOffset);
        if (pick(3) > 0) continue;
        await logs.sync();
        if (pick(3) > 0) await logs.removeTrimmed((saved = next).checkpoint);
        const image = node.disk.fork(pick(2) === 0 ? "kill" : "lose-unsynced");
        expect(await served(await open(image, saved.checkpoint), log)).toBe(saved.text);
        for (let minutes = pick(4); minutes > 0; minutes -= 1) {
          node.clock.advance(60_000);
          await settled(1);
        }
      }
      expect(node.damaged).toEqual([]);
    },
  );

  test.each([2, 5])("tells readers of a trim to %i that overtakes them", async (startOffset) => {
    const { disk, hold, release } = gatedDisk();
    const { logs, damaged } = await paired(log, {}, disk);
    const id = { log, baseOffset: 0 };
    hold(({ operation, path }) => operation === "read" && path === segmentPath(id));
    const reads = Promise.allSettled([
      logs.at(log).read(1, 1),
      logs.readRaw(id, 0, 8),
      logs.at(log).offsetAt(5),
    ]);
    await settled();
    logs.trim(log, startOffset);
    disk.truncateFile(segmentPath(id), 0);
    release();
    expect(await reads).toMatchObject([
      { reason: { code: "offset-trimmed" } },
      { reason: { code: "unavailable" } },
      { value: startOffset },
    ]);
    expect([damaged, logs.at(log).isTrimmed(0), logs.at(log).isTrimmed(4)]).toEqual([
      [],
      true,
      false,
    ]);
  });

  test.each(["trim", "eviction"])(
    "leaves no file if a replacement ends after its segment's %s",
    async (kind) => {
      const { disk, hold, release } = gatedDisk();
      const node = await paired(log, {}, disk);
      const [{ logs }, ref] = [node, refAt(node, log, 0)];
      hold(({ operation }) => operation === "rename");
      const packing = pack(node, ref);
      await settled();
      const sizes = { storeBytes: 0, indexBytes: 0, keysBytes: 0, firstMs: 0, lastMs: 0 };
      logs.store(ref, undefined, { name: "object", isCompressed: false, ...sizes });
      if (kind === "trim") logs.trim(log, 2);
      else logs.evict(ref, "object");
      const state = logs.stateOf(log);
      const removing =
        kind === "trim"
          ? logs.removeTrimmed(checkpointOf(node))
          : logs.at(log).evicted.removeFiles(ref);
      await settled();
      release();
      await Promise.all([packing, removing]);
      expect([await filesIn(disk, log), logs.stateOf(log)]).toEqual(["2 4 6", state]);
    },
  );

  test("doesn't report a rewrite as durable if it is closed first", async () => {
    const node = await paired(log);
    const plan = await planned(node, { log, baseOffset: 0, generation: 1 });
    node.disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
    node.logs.rewrite(log, plan);
    await settled();
    const commitLog = node.logs.at(log);
    await commitLog.close();
    await expect(commitLog.sync()).rejects.toThrow("closed");
    expect([node.logs.isFull, await filesIn(node.disk, log)]).toEqual([false, "0 2 4 6"]);
  });

  test("writes what waits before it installs a snapshot", async () => {
    const node = await paired(log);
    grow(node, log, 9);
    await node.logs.install(checkpointOf(node), "incoming", new Set());
    expect(await served(await afterPowerCut(node), log)).toBe("012345678");
  });

  test("counts a repair as a change of its records, but not a compression", async () => {
    const node = await paired(log);
    const ref = refAt(node, log, 2);
    await pack(node, refAt(node, log, 0));
    expect(node.logs.replacedCount).toBe(0);
    await node.logs.at(log).replaceSegment(ref, async (draft) => {
      await writeAll(draft, 0, bytesAt(node, ref));
      return new SparseIndex();
    });
    await node.logs.install(checkpointOf(node), "incoming", new Set());
    expect(node.logs.replacedCount).toBe(2);
  });

  test("doesn't take a file that it may not read for a damaged one", async () => {
    const node = await paired(log);
    const image = node.disk.fork("kill");
    for (const disk of [node.disk, image])
      disk.onCall = ({ operation }) => (operation === "read" ? "denied" : "ok");
    for (const read of [
      async () => served(node, log),
      async () => node.logs.checkNewest(log, async () => undefined),
      async () => open(image, checkpointOf(node), { isRepairable: true }),
    ])
      await expect(read()).rejects.toMatchObject({ fault: "denied" });
    expect(node.damaged).toEqual([]);
  });

  test("refuses a start with another checksum for its active segment", async () => {
    const node = await paired(log);
    const ref = { ...refAt(node, log, 6), checksum: 1 };
    await expect(checkFrames(node.disk, ref, { writtenBytes: ref.bytes })).rejects.toThrow(
      "checksum",
    );
  });
});

test("a rewrite overwrites the file that a crashed attempt has left", async () => {
  const node = await paired(1);
  const id = { log: 1, baseOffset: 0, generation: 1 };
  const plan = await planned(node, id);
  await replaceFile(node.disk, segmentPath(id), Buffer.alloc(2000, 1));
  node.logs.rewrite(1, plan);
  await node.logs.sync();
  expect(bytesAt(node, id)).toEqual(plan.file);
});

test("with too many logs in use, a file is synced before it is closed", async () => {
  const options = { tailCacheBytes: 0, openLogsMax: 0 };
  const node = await paired(1, options);
  grow(node, 1, 8);
  await node.logs.write(1);
  expect(await served(await afterPowerCut(node), 1)).toBe("01234567");
});

test.each(["trimmed", "deleted"])(
  "damage in a segment that is %s during its check isn't reported",
  async (fate) => {
    const { logs, disk, damaged } = await paired(1);
    disk.corrupt(segmentPath({ log: 1, baseOffset: 6 }), 100, 1);
    const checking = logs.checkNewest(1, async () => undefined);
    if (fate === "trimmed") logs.trim(1, 7);
    else logs.delete(1);
    await checking;
    expect(damaged).toEqual([]);
  },
);

test("a search by time reports a header that was damaged after it was indexed", async () => {
  const node = await paired(0, { tailCacheBytes: 1e6 });
  node.disk.corrupt(segmentPath(refAt(node, 0, 2)), 50, 1);
  await expect(node.logs.default.offsetAt(25)).rejects.toThrow(DamageError);
  expect(node.damaged).toEqual([{ log: 0, baseOffset: 2 }]);
});

test("an expansion writes zeros for a damaged block, but not for one that can't be read now", async () => {
  const node = await paired(0);
  const ref = refAt(node, 0, 0);
  await pack(node, ref);
  node.disk.corrupt(segmentPath(ref), 50, 1);
  const packed = bytesAt(node, ref);
  const segment = new Segment(node.disk, { log: 0, directory: "log" }, 0).resumeAsActive(ref);
  node.disk.onCall = ({ operation, position }) =>
    operation === "read" && position !== 0 ? "io" : "ok";
  await expect(segment.expand()).rejects.toThrow("can't read");
  expect(bytesAt(node, ref)).toEqual(packed);
  node.disk.onCall = undefined;
  await segment.expand();
  expect(bytesAt(node, ref)).toEqual(Buffer.alloc(ref.bytes));
});

test("a log that fails during a repair writes nothing more", async () => {
  const node = await paired(0);
  const repairing = node.logs.default.rewriteActive(6, async (_, draft) => {
    node.disk.onCall = () => "io";
    grow(node, 0, 8);
    await outcomeOf(node.logs.sync());
    node.disk.onCall = undefined;
    await writeAll(draft, 0, Buffer.alloc(8));
  });
  await expect(repairing).rejects.toMatchObject({
    cause: { message: "the commit log has failed" },
  });
  expect(node.failures.splice(0)).toHaveLength(1);
});
