/** The clock and the random numbers that the HTTP client uses by default. */
import { expect, onTestFinished, test, vi } from "vitest";

import { webClock, webRandom } from "../../../../src/client/core/web-system.js";

test("a timer fires after its delay unless it is cancelled, and time ignores the date", () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const startMs = webClock.now();
  const fired: number[] = [];
  const fire = (): void => void fired.push(webClock.now() - startMs);
  webClock.setTimer(100, fire);
  webClock.setTimer(50, fire).cancel();
  vi.setSystemTime(0);
  vi.advanceTimersByTime(200);
  expect([fired, webClock.wallNow()]).toEqual([[100], 200]);
});

test("ids are UUIDs of version 4, and differ", () => {
  const ids = new Set(Array.from({ length: 200 }, () => webRandom.uuid()));
  expect(ids.size).toBe(200);
  for (const id of ids) {
    expect(id).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  }
});
