/** How the segments of a log are opened as a checkpoint describes them. */
import { expect, test } from "vitest";

import { restoreSegments } from "../../../../src/storage/commit-log/restore-segments.ts";
import { storeName } from "../../../../src/storage/commit-log/segment.ts";
import type { SegmentRef } from "../../../../src/storage/commit-log/segment.ts";
import { DamageError, IntactDataError } from "../../../../src/storage/damage.ts";
import type { SimulatedDisk } from "../../../../src/testing/simulated/disk.ts";
import { countingOpenFiles, quickDisk } from "../simulated.ts";
import { add, openCommitLog } from "./commit-log-fixture.ts";

/** A log of at least four segments at its checkpoint, and more records after the checkpoint. */
async function written(): Promise<{ disk: SimulatedDisk; refs: readonly SegmentRef[] }> {
  const disk = quickDisk();
  const { log, logs } = await openCommitLog(disk);
  for (let batch = 0; batch < 60; batch += 1) add(log, 5);
  const refs = log.state().segments;
  for (let batch = 0; batch < 30; batch += 1) add(log, 5);
  await logs.sync();
  await logs.close();
  return { disk, refs };
}

/** Restores the segments, accepts every fault, and returns the faults by base offset. */
async function restore(
  disk: SimulatedDisk,
  refs: readonly SegmentRef[],
  kept: readonly string[] = [],
): Promise<Map<number, unknown>> {
  const faults = new Map<number, unknown>();
  const accept = (baseOffset: number, error: unknown): void => {
    if (!faults.has(baseOffset)) faults.set(baseOffset, error);
  };
  const counted = countingOpenFiles(disk);
  const parts = { disk: counted.disk, place: { directory: "log", log: 0 }, accept };
  const segments = await restoreSegments(parts, refs, kept);
  expect(counted.openCountMax()).toBe(1);
  for (const segment of segments) await segment.close();
  expect(segments.map(({ ref }) => ref)).toEqual(refs);
  return faults;
}

function pathOf(ref: SegmentRef | undefined): string {
  return `log/${storeName(ref?.baseOffset ?? 0)}`;
}

test("what comes after the checkpoint is durably gone, except for the files to keep", async () => {
  const { disk, refs } = await written();
  await (await disk.create("log/kept")).close();
  expect((await restore(disk, refs, ["kept"])).size).toBe(0);
  const after = disk.crash("lose-unsynced");
  const names = await after.list("log");
  expect(names.filter((name) => !name.endsWith(".index"))).toEqual([
    ...refs.map(({ baseOffset }) => storeName(baseOffset)),
    "kept",
  ]);
  expect(names.filter((name) => name.endsWith(".index"))).toHaveLength(refs.length);
  expect(after.snapshotBytes(pathOf(refs.at(-1)))).toHaveLength(refs.at(-1)?.bytes ?? 0);
});

test("every missing or short segment is reported, and still counts as the checkpoint says", async () => {
  const { disk, refs } = await written();
  const [first, second, active] = [refs[0], refs[1], refs.at(-1)];
  await disk.remove(pathOf(first));
  disk.truncateFile(pathOf(second), (second?.bytes ?? 0) - 1);
  await disk.remove(pathOf(active));
  const faults = await restore(disk, refs);
  expect([...faults.keys()]).toEqual([first, second, active].map((ref) => ref?.baseOffset));
  for (const fault of faults.values()) {
    expect(fault).toBeInstanceOf(DamageError);
    expect(fault).not.toBeInstanceOf(IntactDataError);
  }
  // New records follow the part that a repair fills in.
  expect(disk.snapshotBytes(pathOf(active))).toHaveLength(active?.bytes ?? 0);
});

test("an empty directory counts as a volume that isn't mounted, not as damage", async () => {
  const { disk, refs } = await written();
  for (const name of await disk.list("log")) await disk.remove(`log/${name}`);
  expect((await restore(disk, refs)).get(0)).toBeInstanceOf(IntactDataError);
});
