/**
 * A leader whose clock is behind the newest record warns only once until its clock has caught up.
 */
import { expect, test } from "vitest";

import { ClockWatch } from "../../../../src/replica/watch/clock-watch.ts";
import { manualClock } from "../../storage/simulated.ts";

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
  clock.advance(500);
  clock.advance(1500);
  expect(warnings).toEqual([{ aheadMs: 3_599_500 }]);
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
