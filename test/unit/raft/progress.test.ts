/**
 * The leader's view of a follower: matchIndex never falls, and what is in flight is limited.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";

import { Progress } from "../../../src/raft/progress.ts";

const limits = { countMax: 3, bytesMax: 100 };

function replicating(): Progress {
  const progress = new Progress(1, 0, limits);
  progress.becomeReplicate();
  return progress;
}

describe("a new follower", () => {
  test("is probed, and isn't known to match anything", () => {
    const progress = new Progress(8, 0, limits);
    expect(progress).toMatchObject({ state: "probe", matchIndex: 0, nextIndex: 8 });
  });

  test("is sent one append at a time", () => {
    const progress = new Progress(8, 0, limits);
    expect(progress.isPaused).toBe(false);
    progress.sent(9, 10, 0);
    expect(progress.isPaused).toBe(true);
    expect(progress.nextIndex).toBe(8);
  });
});

describe("a follower in replicate state", () => {
  test("is paused when as many appends as allowed are in flight", () => {
    const progress = replicating();
    for (const index of [1, 2, 3]) progress.sent(index, 1, 0);
    expect(progress).toMatchObject({ isPaused: true, inflightCount: 3, nextIndex: 4 });
    progress.acknowledge(1, 0);
    expect(progress.isPaused).toBe(false);
  });

  test("is paused as soon as its bytes in flight exceed the limit, so only one append goes over it", () => {
    const progress = replicating();
    progress.sent(1, 99, 0);
    expect(progress.isPaused).toBe(false);
    progress.sent(2, 500, 0);
    expect(progress).toMatchObject({ isPaused: true, inflightBytes: 599 });
  });

  test("has nothing in flight up to the acknowledged index", () => {
    const progress = replicating();
    for (const index of [1, 2, 3]) progress.sent(index, 10, 0);
    progress.acknowledge(2, 0);
    expect(progress).toMatchObject({ matchIndex: 2, inflightCount: 1, inflightBytes: 10 });
  });

  test("is paused while its entries are read from disk, and so is a probed follower", () => {
    for (const progress of [replicating(), new Progress(8, 0, limits)]) {
      progress.loading = true;
      expect(progress.isPaused).toBe(true);
    }
  });
});

test("the wait for an acknowledgement starts with the oldest append in flight", () => {
  const progress = replicating();
  const waitsSince = (): number => progress.ackTick;
  progress.sent(1, 1, 5);
  progress.sent(2, 1, 9);
  expect(waitsSince()).toBe(5);
  progress.acknowledge(1, 12);
  expect(waitsSince()).toBe(12);
  // An answer to a heartbeat acknowledges nothing new.
  progress.acknowledge(1, 15);
  expect(waitsSince()).toBe(12);
  progress.acknowledge(2, 20);
  progress.sent(3, 1, 30);
  expect(waitsSince()).toBe(30);
});

test("a follower that was offered a snapshot is paused", () => {
  const progress = new Progress(8, 0, limits);
  progress.becomeSnapshot(5, 0);
  expect(progress.isPaused).toBe(true);
});

// In a lap, a follower gets everything that the leader's log had when the lap began.
test("a follower keeps up if its last lap and the current one are short", () => {
  const progress = replicating();
  const lap = (index: number, tick: number): boolean => {
    progress.acknowledge(index, tick);
    progress.noteLap(index + 10, tick);
    return progress.keepsUp(5, tick);
  };
  expect(progress.keepsUp(5, 0)).toBe(false);
  // Nobody knows when the first lap began, so it doesn't count as short.
  expect([lap(1, 100), lap(11, 104)]).toEqual([false, true]);
  // The current lap takes too long. Once it has ended, it counts as the last lap, and fails too.
  expect([progress.keepsUp(5, 109), progress.keepsUp(5, 110)]).toEqual([true, false]);
  expect([lap(21, 120), lap(31, 121)]).toEqual([false, true]);
});

test("matchIndex never falls and stays below nextIndex after any sequence of calls", async () => {
  const step = fc.oneof(
    fc.record({ type: fc.constant("acknowledge" as const), index: fc.nat(30) }),
    fc.record({ type: fc.constant("sent" as const), index: fc.nat(5) }),
    fc.record({ type: fc.constant("probe" as const), index: fc.nat(30) }),
    fc.record({ type: fc.constant("replicate" as const), index: fc.constant(0) }),
    fc.record({ type: fc.constant("snapshot" as const), index: fc.nat(30) }),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: "max" }), (steps) => {
      const progress = new Progress(5, 0, limits);
      let known = 0;
      for (const { type, index } of steps) {
        if (type === "acknowledge") progress.acknowledge(index, 0);
        else if (type === "probe") progress.becomeProbe(index);
        else if (type === "replicate") progress.becomeReplicate();
        else if (type === "snapshot") progress.becomeSnapshot(index, 0);
        else if (!progress.isPaused) progress.sent(progress.nextIndex + index, 10, 0);
        expect(progress.matchIndex).toBeGreaterThanOrEqual(known);
        expect(progress.matchIndex).toBeLessThan(progress.nextIndex);
        expect(progress.inflightCount).toBeLessThanOrEqual(limits.countMax);
        expect(progress.inflightBytes).toBe(10 * progress.inflightCount);
        known = progress.matchIndex;
      }
    }),
  );
});
