/** Free space on the disk: when writes are refused, and that they are accepted again. */
import { expect, test } from "vitest";

import { DiskWatch } from "../../../../src/replica/watch/disk-watch.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { manualClock, settled } from "../../storage/simulated.ts";
import type { ManualClock } from "../../storage/simulated.ts";

interface Bench {
  readonly watch: DiskWatch;
  readonly clock: ManualClock;
  /** The answers of the disk, and what isn't written yet. */
  readonly state: { freeBytes: number; pendingBytes: number; looks: number; isHeld: boolean };
  readonly warnings: boolean[];
}

/** Writes are refused below 1000 free bytes. The disk is asked once a second. */
async function watching(freeBytes: number): Promise<Bench> {
  const clock = manualClock();
  const warnings: boolean[] = [];
  const state = { freeBytes, pendingBytes: 0, looks: 0, isHeld: false };
  const disk = {
    freeBytes: async () => {
      state.looks += 1;
      const found = state.freeBytes;
      while (state.isHeld) await new Promise(setImmediate);
      return found;
    },
  } as unknown as Disk;
  const watch = new DiskWatch({
    disk,
    clock,
    intervalMs: 1000,
    freeBytesMin: 1000,
    pendingBytes: () => state.pendingBytes,
    logger: { warn: ({ isLow }: { readonly isLow?: boolean }) => warnings.push(isLow === true) },
    onFailed: (error) => {
      throw error;
    },
  });
  watch.start();
  await settled();
  return { watch, clock, state, warnings };
}

test("a disk is low while it has less free space than the limit", async () => {
  const { watch, clock, state, warnings } = await watching(1000);
  expect(watch.isLow).toBe(false);
  for (const [freeBytes, isLow] of [
    [999, true],
    [998, true],
    [1000, false],
  ] as const) {
    state.freeBytes = freeBytes;
    clock.advance(1000);
    await settled();
    expect(watch.isLow).toBe(isLow);
  }
  expect(warnings).toEqual([true, false]);
  watch.stop();
  expect(clock.pendingCount).toBe(0);
});

test("accepted records count twice against the free space until they are on the disk", async () => {
  const { watch, clock, state } = await watching(11_000);
  state.isHeld = true;
  watch.take(5000);
  expect(watch.isLow).toBe(false);
  watch.take(1);
  expect(watch.isLow).toBe(true);
  // The disk was asked as soon as half of its space was promised. It hasn't written any of it yet.
  expect(state.looks).toBe(2);
  state.isHeld = false;
  await settled();
  expect(watch.isLow).toBe(false);
  state.pendingBytes = 5001;
  clock.advance(1000);
  await settled();
  expect(watch.isLow).toBe(true);
  state.pendingBytes = 0;
  clock.advance(1000);
  await settled();
  expect(watch.isLow).toBe(false);
  watch.stop();
});

test("files that were deleted since the last check make room for a burst of records", async () => {
  // The disk is nearly as full as it may be.
  const { watch, state } = await watching(1400);
  state.freeBytes = 50_000;
  watch.take(99);
  await settled();
  expect(state.looks).toBe(1);
  watch.take(2);
  await settled();
  watch.take(5000);
  expect(watch.isLow).toBe(false);
  watch.stop();
});

test("records that are accepted while the disk is asked still count afterwards", async () => {
  const { watch, state, clock } = await watching(11_000);
  state.isHeld = true;
  clock.advance(1000);
  watch.take(5001);
  state.isHeld = false;
  await settled();
  expect(watch.isLow).toBe(true);
  watch.stop();
});

test("a check that is due during another check doesn't count the same records as written twice", async () => {
  const { watch, state, clock } = await watching(11_000);
  state.isHeld = true;
  watch.take(3000);
  clock.advance(1000);
  state.isHeld = false;
  await settled();
  watch.take(5001);
  expect(watch.isLow).toBe(true);
  watch.stop();
});

test("records that are written while the disk is asked still count, because its answer may be older", async () => {
  const { watch, state, clock } = await watching(11_000);
  Object.assign(state, { isHeld: true, pendingBytes: 5001 });
  clock.advance(1000);
  Object.assign(state, { isHeld: false, pendingBytes: 0 });
  await settled();
  expect(watch.isLow).toBe(true);
  watch.stop();
});

test("a stop during a check leaves no timer", async () => {
  const { watch, clock } = await watching(11_000);
  clock.advance(1000);
  watch.stop();
  await settled();
  expect(clock.pendingCount).toBe(0);
});
