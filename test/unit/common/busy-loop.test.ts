/** When an event loop counts as busy. */
import { expect, test } from "vitest";

import { BusyLoop, saturated } from "../../../src/common/busy-loop.ts";

test("a loop is busy after a period almost without idle time, until the next one", () => {
  const times = { nowMs: 0, activeMs: 0 };
  const loop = new BusyLoop({ now: () => times.nowMs, activeMs: () => times.activeMs }, saturated);
  const after = (nowMs: number, activeMs: number): boolean => {
    Object.assign(times, { nowMs, activeMs });
    return loop.isBusy;
  };
  const steps = [after(0, 0), after(100, 100), after(200, 190), after(300, 190), after(400, 300)];
  expect(steps).toEqual([false, false, true, true, false]);
});
