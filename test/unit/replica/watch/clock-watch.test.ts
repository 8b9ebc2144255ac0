/**
 * A leader whose clock is behind the newest record warns only once until its clock has caught up.
 */
import { expect, test } from "vitest";

import { ClockWatch } from "../../../../src/replica/watch/clock-watch.js";
import { manualClock } from "../../storage/simulated.js";
import type { ManualClock } from "../../storage/simulated.js";

test("warns once if the log is further ahead of the leader's clock than clocks usually differ", () => {
  const clock = manualClock();
  const warnings: object[] = [];
  const nothing = (): void => undefined;
  let [timestampMs, isLeader] = [clock.wallNow() + 5000, true];
  const watch = new ClockWatch({
    clock,
    logger: {
      debug: nothing,
      info: nothing,
      error: nothing,
      warn: (fields) => warnings.push(fields),
    },
    isLeader: () => isLeader,
    timestampMs: () => timestampMs,
    patienceMs: 5000,
  });
  watch.start();
  clock.advance(3000);
  expect([warnings.length, watch.aheadMs]).toEqual([0, 0]);
  timestampMs = clock.wallNow() + 3_600_000;
  clock.advance(1000);
  clock.advance(1000);
  expect(warnings).toEqual([{ aheadMs: 3_599_000 }]);
  expect(watch.aheadMs).toBe(3_598_000);
  clock.advance(3_600_000);
  clock.advance(1000);
  expect(watch.aheadMs).toBe(0);
  timestampMs = clock.wallNow() + 60_000;
  clock.advance(1000);
  expect(warnings).toHaveLength(2);
  isLeader = false;
  expect(watch.aheadMs).toBe(0);
  watch.stop();
});

/** A watch whose wall clock is ahead of the real time by the number that `setAhead` was given. */
function watchAhead(): {
  readonly real: ManualClock;
  readonly watch: ClockWatch;
  readonly setAhead: (ms: number) => void;
} {
  const real = manualClock();
  let aheadMs = 0;
  const clock = { ...real, now: () => real.now(), wallNow: () => real.wallNow() + aheadMs };
  const nothing = (): void => undefined;
  const logger = { debug: nothing, info: nothing, error: nothing, warn: nothing };
  const watch = new ClockWatch({
    clock,
    logger,
    isLeader: () => true,
    timestampMs: () => 0,
    patienceMs: 5000,
  });
  return { real, watch, setAhead: (ms) => (aheadMs = ms) };
}

test("ignores a clock that jumps ahead for only a moment, and follows one that stays ahead", () => {
  const { real, watch, setAhead } = watchAhead();
  expect(watch.stampMs()).toBe(real.wallNow());
  setAhead(3_600_000);
  expect(watch.stampMs()).toBe(real.wallNow());
  setAhead(0);
  real.advance(10_000);
  expect(watch.stampMs()).toBe(real.wallNow());
  setAhead(3_600_000);
  expect(watch.stampMs()).toBe(real.wallNow());
  real.advance(5000);
  expect(watch.stampMs()).toBe(real.wallNow() + 3_600_000);
  expect(watch.stampMs()).toBe(real.wallNow() + 3_600_000);
  setAhead(0);
  expect(watch.stampMs()).toBe(real.wallNow());
});

test("follows a clock that stays ahead, even if no records arrive in the meantime", () => {
  const { real, watch, setAhead } = watchAhead();
  watch.start();
  setAhead(3_600_000);
  for (let second = 0; second < 6; second += 1) real.advance(1000);
  expect(watch.stampMs()).toBe(real.wallNow() + 3_600_000);
  watch.stop();
  expect(real.pendingCount).toBe(0);
});

test("follows small corrections of the clock at once, in whole milliseconds", () => {
  const { real, watch, setAhead } = watchAhead();
  for (const aheadMs of [9000, 18_000, 27_000, -3_600_000]) {
    setAhead(aheadMs + 0.25);
    expect(watch.stampMs()).toBe(real.wallNow() + aheadMs);
  }
});
