/** A compressed segment gives the plain bytes, whatever happens to its file or to the node. */
import { randomBytes } from "node:crypto";

import { expect, test } from "vitest";

import type { CommitLog } from "../../../../src/storage/commit-log/commit-log.ts";
import {
  compressAtOnce,
  CompressedFile,
  compressInPool,
  writeCompressed,
} from "../../../../src/storage/commit-log/compressed-file.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError } from "../../../../src/storage/damage.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { countingReads, quickDisk, randomFrom } from "../simulated.ts";
import { add, openCommitLog, readAll, uncached } from "./commit-log-fixture.ts";
import * as named from "./commit-logs-fixture.ts";

async function compress(log: CommitLog, ref: SegmentRef): Promise<void> {
  await log.replaceSegment(ref, async (draft) => {
    const read = async (position: number, bytes: number) =>
      log.readRaw(ref.baseOffset, position, bytes);
    await writeCompressed(draft, { bytes: ref.bytes, read, compress: compressAtOnce });
    return undefined;
  });
}

/** A durable log of three segments, and its state while it had half of the first. */
async function filled() {
  const disk = quickDisk();
  const { log } = await openCommitLog(disk, undefined, uncached);
  for (let batch = 0; batch < 10; batch += 1) add(log, 3, 1000 + batch);
  const early = log.state();
  while (log.state().segments.length < 3) add(log, 3, 1000 + log.endOffset);
  await log.sync();
  const [first = expect.unreachable()] = log.sealedFrom(0);
  return { disk, log, first, early, state: log.state(), path: segmentPath(first) };
}

test.each([
  ["text", () => Buffer.from(JSON.stringify(Array.from({ length: 200_000 }, (_, at) => at)))],
  ["random bytes", () => randomBytes(256 * 1024)],
  ["one byte", () => Buffer.from("x")],
])("any range of %s comes back as it was", async (_, make) => {
  const plain = make();
  const file = await quickDisk().create("file");
  const read = async (position: number, bytes: number) =>
    plain.subarray(position, position + bytes);
  await writeCompressed(file, { bytes: plain.length, read, compress: compressInPool });
  const compressed = new CompressedFile(file);
  expect(await compressed.size()).toBe(plain.length);
  const random = randomFrom(1);
  for (let round = 0; round < 60; round += 1) {
    const position = round === 0 ? 0 : Math.floor(random.next() * (plain.length + 10));
    const bytes = round === 0 ? plain.length : Math.floor(random.next() ** 3 * 400_000);
    const found = await compressed.read(position, bytes, round % 3 === 1);
    expect(found.equals(await read(position, bytes)), `${bytes} at ${position}`).toBe(true);
  }
});

test("overlapping reads decompress each block once", async () => {
  const plain = Buffer.from(JSON.stringify(Array.from({ length: 200_000 }, (_, at) => at)));
  const counting = countingReads(quickDisk());
  const file = await counting.disk.create("file");
  const read = async (position: number, bytes: number) =>
    plain.subarray(position, position + bytes);
  const size = await writeCompressed(file, { bytes: plain.length, read, compress: compressAtOnce });
  const compressed = new CompressedFile(file);
  for (let at = 0; at < plain.length; at += 100_000) await compressed.read(at, 2 * 256 * 1024);
  expect(counting.bytes()).toBe(size);
});

test("readers and peers get the same bytes, before and after a start", async () => {
  const { disk, log, first, path, state } = await filled();
  const plain = disk.snapshotBytes(path);
  const offset = await log.offsetAt(1005);
  const reading = readAll(log, 0, 100);
  await compress(log, first);
  expect(await reading).toBe(log.endOffset);
  expect(disk.snapshotBytes(path)?.length).toBeLessThan(first.bytes / 3);
  const again = (await openCommitLog(disk.fork("lose-unsynced"), state, uncached)).log;
  for (const one of [log, again]) {
    expect(one.state()).toEqual(state);
    expect(await one.isCompressed(0)).toBe(true);
    expect(await one.readRaw(0, 0, first.bytes)).toEqual(plain);
    expect([await readAll(one, 0), await one.offsetAt(1005)]).toEqual([state.endOffset, offset]);
    expect(await one.findDamage(0)).toBeUndefined();
  }
});

test("a crash at any call of the disk leaves one whole copy", async () => {
  const { disk, log, first, state } = await filled();
  const images: SimulatedDisk[] = [];
  disk.onCall = () => {
    for (const mode of ["kill", "lose-unsynced", "keep-some"] as const)
      images.push(disk.fork(mode));
    return "ok";
  };
  await compress(log, first);
  disk.onCall = undefined;
  const forms = new Set<boolean>();
  for (const image of images) {
    image.onCall = undefined;
    const { log: again } = await openCommitLog(image, state, uncached);
    expect([await again.findDamage(0), await readAll(again, 0)]).toEqual([
      undefined,
      state.endOffset,
    ]);
    expect((await image.list("log")).filter((name) => !/\.(log|index)$/.test(name))).toEqual([]);
    forms.add(await again.isCompressed(0));
  }
  expect(forms.size).toBe(2);
});

test("a flipped bit anywhere is found, even while the file is open and cached", async () => {
  const { disk, log, first, path } = await filled();
  await compress(log, first);
  await readAll(log, 0);
  const { length } = disk.snapshotBytes(path) ?? [];
  for (let position = 0; position < length; position += position < 60 ? 1 : 7) {
    disk.corrupt(path, position, position % 8);
    expect(await log.findDamage(0), `at ${position}`).toBeInstanceOf(DamageError);
    disk.corrupt(path, position, position % 8);
  }
  expect(await log.findDamage(0)).toBeUndefined();
});

test.each([0, 9, 30, -1])("a start finds a compressed file that is cut at %i", async (end) => {
  const { disk, log, first, path, state } = await filled();
  await compress(log, first);
  disk.truncateFile(path, end < 0 ? (disk.snapshotBytes(path)?.length ?? 0) + end : end);
  await expect(openCommitLog(disk.fork("kill"), state)).rejects.toThrow(DamageError);
});

test("a full disk leaves the plain file, and no temporary file", async () => {
  const { disk, log, first } = await filled();
  const names = await disk.list("log");
  disk.onCall = ({ operation }) => (operation === "write" ? "full" : "ok");
  await expect(compress(log, first)).rejects.toMatchObject({ fault: "full" });
  expect([await disk.list("log"), await log.isCompressed(0)]).toEqual([names, false]);
});

test("two replacements in one log run one after the other", async () => {
  const { log } = await filled();
  await Promise.all(log.sealedFrom(0).map(async (ref) => compress(log, ref)));
  for (const { baseOffset } of log.sealedFrom(0))
    expect(await log.isCompressed(baseOffset)).toBe(true);
});

test("after the loss of a checkpoint, appends go on in a segment that was compressed", async () => {
  const { disk, log, first, early, state } = await filled();
  await compress(log, first);
  const { log: again } = await openCommitLog(disk.fork("kill"), early, uncached);
  while (again.endOffset < state.endOffset) add(again, 3, 1000 + again.endOffset);
  await again.sync();
  expect([again.state(), await readAll(again, 0)]).toEqual([state, state.endOffset]);
  expect(await again.findDamage(0)).toBeUndefined();
});

test("after the loss of a checkpoint, appends continue in a named log's compressed segment", async () => {
  const node = await named.open();
  node.logs.create(1);
  named.add(node, 1, "a");
  const early = named.checkpointOf(node);
  for (const text of [named.long, named.long]) named.add(node, 1, text);
  await node.logs.sync();
  for (const ref of node.logs.sealedFrom(1, 0)) await compress(node.logs.at(1), ref);
  const again = await named.crashed(node, "kill", early);
  named.add(again, 1, "b");
  await again.logs.sync();
  expect([await named.textsOf(again, 1), again.damaged]).toEqual([["a", "b"], []]);
  await named.closeAll();
});
