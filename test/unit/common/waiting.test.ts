/** How long sleeps and retries wait, and how often the same thing is reported. */
import { getEventListeners } from "node:events";

import { expect, test } from "vitest";

import { sleep } from "../../../src/common/clock.ts";
import { LogThrottle } from "../../../src/common/log-throttle.ts";
import { backoffMs } from "../../../src/common/random.ts";
import { manualClock, outcomeOf } from "../storage/simulated.ts";

test("a sleep ends after its time, and leaves neither a timer nor a listener", async () => {
  const clock = manualClock();
  const { signal } = new AbortController();
  const sleeping = sleep(clock, 100, signal);
  clock.advance(99);
  expect(await outcomeOf(sleeping)).toBe("pending");
  clock.advance(1);
  expect(await outcomeOf(sleeping)).toBe("resolved");
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

test("a sleep ends with the reason of its signal, before or during it", async () => {
  const clock = manualClock();
  const stopping = new AbortController();
  const reason = new Error("the node stops");
  const early = sleep(clock, 100, stopping.signal);
  stopping.abort(reason);
  expect(await outcomeOf(early)).toBe(reason);
  expect(await outcomeOf(sleep(clock, 100, stopping.signal))).toBe(reason);
  expect(clock.pendingCount).toBe(0);
});

test("retries wait for a random part of a limit that doubles up to a maximum", () => {
  const limits = { baseMs: 100, maxMs: 5000 };
  const waits = (share: number): number[] => {
    const random = { next: () => share, uuid: () => "" };
    return [0, 1, 2, 6, 40, 2000].map((attempt) => backoffMs(random, attempt, limits));
  };
  expect(waits(1)).toEqual([100, 200, 400, 5000, 5000, 5000]);
  expect(waits(0.5)).toEqual([50, 100, 200, 2500, 2500, 2500]);
});

test("each thing is reported at most once a minute, and at most sixteen different things in a minute", () => {
  const clock = manualClock();
  const throttle = new LogThrottle(clock);
  expect([throttle.isDue("a"), throttle.isDue("a"), throttle.isDue("b")]).toEqual([
    true,
    false,
    true,
  ]);
  clock.advance(59_999);
  expect(throttle.isDue("a")).toBe(false);
  clock.advance(1);
  expect([throttle.isDue("a"), throttle.isDue("a")]).toEqual([true, false]);
  const due = Array.from({ length: 20 }, (_, nth) => throttle.isDue(`other ${String(nth)}`));
  expect(due.filter(Boolean)).toHaveLength(15);
  clock.advance(60_000);
  expect(throttle.isDue("other 19")).toBe(true);
});
