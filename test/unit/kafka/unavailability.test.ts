/** When a node turns Kafka's clients away. */
import { expect, test } from "vitest";

import { Unavailability } from "../../../src/kafka/unavailability.ts";
import { manualClock } from "../storage/simulated.ts";

test.each([
  [600, 2000],
  [5000, 10_000],
])("with an election timeout of %i ms, a node is absent after %i ms", (electionTimeoutMs, ms) => {
  const clock = manualClock();
  let isInTouch = false;
  const sources = { isInTouch: () => isInTouch, isOutvoted: () => false, electionTimeoutMs };
  const absence = new Unavailability(sources, clock);
  const after = (passedMs: number): boolean => {
    clock.advance(passedMs);
    return absence.check();
  };
  expect([after(60_000), after(ms - 1), after(1)]).toEqual([false, false, true]);
  isInTouch = true;
  expect(after(0)).toBe(false);
  isInTouch = false;
  expect([after(0), after(ms - 1)]).toEqual([false, false]);
});

test("an outvoted node is absent at once", () => {
  const sources = { isInTouch: () => false, isOutvoted: () => true, electionTimeoutMs: 600 };
  expect(new Unavailability(sources, manualClock()).check()).toBe(true);
});
