/** Segments that have an object: when their files may go, and what readers get afterwards. */
import { afterEach, describe, expect, test } from "vitest";

import { present } from "../../../../../src/common/assert.ts";
import type { CommitLogOptions } from "../../../../../src/storage/commit-log/commit-log.ts";
import type {
  RemoteSegments,
  StoredRef,
} from "../../../../../src/storage/commit-log/bucket/remote-segments.ts";
import {
  Segment,
  logDirectory,
  segmentPath,
} from "../../../../../src/storage/commit-log/segment.ts";
import { SparseIndex } from "../../../../../src/storage/commit-log/sparse-index.ts";
import { quickDisk, settled } from "../../simulated.ts";
import { checkpointOf, closeAll } from "../commit-logs-fixture.ts";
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

const range = { position: 0, bytes: 8 };

describe.each([0, 1])("log %i", (log) => {
  /** The segments at 0 and 2 have the objects `at0` and `at2`. */
  async function offloaded(options: Partial<CommitLogOptions> = {}) {
    const objects = new Map<string, Buffer>();
    const forgotten: string[] = [];
    const remote: RemoteSegments = {
      open: ({ stored: { name }, bytes }) => ({
        path: name,
        read: async (at, count) => present(objects.get(name), "it exists").subarray(at, at + count),
        size: async () => bytes,
      }),
      indexOf: async () => ({ index: new SparseIndex(), marks: [] }),
      readKeys: async ({ stored }) => Buffer.from(stored.name),
      forget: ({ stored }) => void forgotten.push(stored.name),
    };
    const node = await paired(log, { remote, ...options });
    const offload = (offset: number): StoredRef => {
      const ref = refAt(node, log, offset);
      const sizes = { storeBytes: ref.bytes, indexBytes: 0, keysBytes: 0, isCompressed: false };
      const stored = {
        name: `at${offset}`,
        ...sizes,
        firstMs: 10 * offset,
        lastMs: 10 * offset + 10,
      };
      objects.set(stored.name, bytesAt(node, ref));
      expect(node.logs.store(ref, undefined, stored)).toBe(true);
      return { ...ref, stored };
    };
    const [first, second] = [offload(0), offload(2)];
    const { logs } = node;
    return { node, logs, evicted: logs.at(log).evicted, first, second, objects, forgotten, remote };
  }

  test("accepts an object only if it names a sealed segment and that segment's current object", async () => {
    const { node, logs, first, second } = await offloaded();
    logs.evict(first, "at0");
    const stored = { ...second.stored, name: "new" };
    for (const [id, name] of [
      [first, "at0"],
      [second, undefined],
      [second, "at0"],
      [{ ...second, generation: 1 }, "at2"],
      [{ log, baseOffset: 3 }, undefined],
      [{ log, baseOffset: 4 }, "at2"],
      [{ log, baseOffset: 6 }, undefined],
    ] as const)
      expect(logs.store(id, name, stored), `${id.baseOffset}`).toBe(false);
    expect([refAt(node, log, 2), logs.takeRetired()]).toEqual([second, []]);
    logs.store(second, "at2", stored);
    expect([refAt(node, log, 2).stored, logs.takeRetired()]).toEqual([stored, ["at2"]]);
    logs.store(second, "new", undefined);
    expect([refAt(node, log, 2).stored, logs.takeRetired()]).toEqual([undefined, ["new"]]);
  });

  test("evicts only its oldest local segment, and removes no other file", async () => {
    const { node, logs, evicted, first, second } = await offloaded();
    expect([logs.evict(second, "at2"), logs.evict(first, "other")]).toEqual([false, false]);
    expect(refAt(node, log, 0)).toEqual(first);
    expect([logs.evict(first, "at0"), logs.evict(first, "at0")]).toEqual([true, false]);
    expect(refAt(node, log, 0)).toEqual({ ...first, isEvicted: true });
    for (const id of [second, { log, baseOffset: 1 }, { ...first, generation: 1 }])
      await evicted.removeFiles(id);
    expect(await filesIn(node.disk, log)).toBe("0 2 4 6");
    expect([await evicted.timeMarksAt(0), await evicted.readKeys(first, range)]).toEqual([
      undefined,
      undefined,
    ]);
    await evicted.removeFiles(first);
    expect(await filesIn(node.disk, log)).toBe("2 4 6");
    expect([logs.holdsFile(first), logs.holdsFile(second)]).toEqual([false, true]);
    expect([0, 2].map((at) => logs.at(log).sealedSegment(at))).toEqual([undefined, second]);
    expect(await evicted.readKeys(first, range)).toEqual(Buffer.from("at0"));
    expect(await evicted.readKeys({ ...first, stored: second.stored }, range)).toBeUndefined();
    await expect(evicted.readFile({ ...first, isEvicted: true }, range)).rejects.toThrow("missing");
  });

  test("finds evicted records by offset and time, also after a start", async () => {
    const { node, logs, evicted, first, second, remote } = await offloaded();
    for (const ref of [first, second]) {
      logs.evict(ref, ref.stored.name);
      await evicted.removeFiles(ref);
    }
    await node.disk.syncDirectory(logDirectory(log));
    for (const one of [node, await afterPowerCut(node, { remote })]) {
      expect([one.logs.localOffsetOf(log), one.logs.localBytesOf(log)]).toEqual([4, 3 * stride]);
      expect(await served(one, log)).toBe("0123456");
      for (let ms = 0; ms <= 70; ms += 5)
        expect(await one.logs.at(log).offsetAt(ms)).toBe(Math.ceil(ms / 10));
    }
    await expect(served(await afterPowerCut(node), log)).rejects.toThrow("without --bucket");
    logs.trim(log, 5);
    for (const one of [logs, (await afterPowerCut(node)).logs])
      expect([one.localOffsetOf(log), one.localSealedOf(log)]).toEqual([5, [refAt(node, log, 4)]]);
  });

  test("finds the first of several evicted frames with the same time", async () => {
    const { first, remote } = await offloaded();
    const marks = [5, 7, 7, 9].map((ms, at) => ({
      offset: at,
      position: 8 * at,
      timestampMs: ms,
      latestMs: ms,
    }));
    remote.indexOf = async () => ({ index: new SparseIndex(), marks });
    const segment = new Segment(quickDisk(), { directory: "log", log, remote }, 0).sealAs({
      ...first,
      isEvicted: true,
    });
    expect(await Promise.all([5, 7, 8, 10].map(async (ms) => segment.positionBefore(ms)))).toEqual([
      0, 0, 16, 24,
    ]);
  });

  test("reads the object if an evicted segment's file is damaged, and asks for no repair", async () => {
    const { node, logs, first, objects, forgotten } = await offloaded();
    logs.evict(first, "at0");
    node.disk.corrupt(segmentPath(first), 100, 1);
    expect(await served(node, log)).toBe("0123456");
    objects.get("at0")?.fill(0, 100, 101);
    await expect(served(node, log)).rejects.toMatchObject({ file: "at0" });
    expect([forgotten, node.damaged]).toEqual([["at0", "at0"], []]);
  });

  test("repeats a search by time in the object if the file is damaged", async () => {
    const { node, logs, first } = await offloaded();
    logs.evict(first, "at0");
    node.disk.corrupt(segmentPath(first), 100, 1);
    expect(await logs.at(log).offsetAt(5)).toBe(1);
  });

  test("a file replacement keeps an object stored meanwhile, and fails after an eviction", async () => {
    const { node, logs, first, second } = await offloaded();
    const stored = { ...second.stored, name: "new" };
    await pack(
      node,
      second,
      settled(1).then(() => void logs.store(second, "at2", stored)),
    );
    expect(refAt(node, log, 2).stored).toEqual(stored);
    await expect(
      pack(
        node,
        first,
        settled(1).then(() => void logs.evict(first, "at0")),
      ),
    ).rejects.toThrow("trimmed");
    await expect(pack(node, first)).rejects.toThrow("trimmed");
  });

  test("rewrites evicted segments only with an object, and others only without one", async () => {
    const { node, logs, first, objects } = await offloaded({ tailCacheBytes: 1e6 });
    const plan = await planned(node, { log, baseOffset: 0, generation: 1 });
    const stored = { ...first.stored, name: "new" };
    objects.set("new", plan.file);
    expect(logs.rewrite(log, { ...plan, stored })).toBe(false);
    logs.evict(first, "at0");
    expect([logs.rewrite(log, plan), logs.rewrite(log, { ...plan, stored })]).toEqual([
      false,
      true,
    ]);
    expect(refAt(node, log, 0)).toEqual({ ...first, ...plan.result, stored, isEvicted: true });
    await logs.sync();
    await logs.removeTrimmed(checkpointOf(node));
    expect([await served(node, log), await filesIn(node.disk, log), logs.takeRetired()]).toEqual([
      "123456",
      "2 4 6",
      ["at0"],
    ]);
  });

  test("retires an object only when its last record is gone", async () => {
    const { logs } = await offloaded();
    logs.trim(log, 3);
    expect(logs.takeRetired()).toEqual(["at0"]);
    if (log === 0) logs.trim(log, 4);
    else logs.delete(log);
    expect(logs.takeRetired()).toEqual(["at2"]);
  });
});
