/** How busy the event loop is: lasting load counts, and a spike hardly does. */
import { expect, test } from "vitest";

import { LoopLoad } from "../../../src/observability/loop-load.ts";

function start() {
  const times = { nowMs: 1000, activeMs: 300 };
  let due: (() => void) | undefined;
  const setTimer = (_: number, fire: () => void) => {
    due = fire;
    return { cancel: () => (due = undefined) };
  };
  const load = new LoopLoad({ now: () => times.nowMs, setTimer }, () => times.activeMs);
  const sample = (count: number, activeMs: number, passedMs = 5000): number => {
    for (let left = count; left > 0; left -= 1) {
      times.nowMs += passedMs;
      times.activeMs += activeMs;
      due?.();
    }
    return load.busyShare;
  };
  return { load, sample };
}

test("follows the load of the last 30 seconds", () => {
  const { sample } = start();
  expect(sample(0, 0)).toBe(0);
  expect(sample(3, 5000)).toBe(0.5);
  expect(sample(3, 5000)).toBe(1);
  expect(sample(6, 1250)).toBe(0.25);
});

test("a single turn of ten minutes counts as one sample", () => {
  const { sample } = start();
  sample(6, 0);
  expect(sample(1, 600_000, 600_000)).toBeCloseTo(1 / 6);
});

test("takes no samples once it is closed", () => {
  const { load, sample } = start();
  load.close();
  expect(sample(6, 5000)).toBe(0);
});
