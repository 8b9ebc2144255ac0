import { expect, test, vi } from "vitest";

import { UnreachedWarning } from "../../../../src/client/core/servers/unreached-warning.ts";
import { ManualClock } from "../manual-clock.ts";

test.each([
  ["has never reached a server warns once", false, 1],
  ["has reached a server never warns", true, 0],
])("a client that %s", async (_, wasAnswered, count) => {
  const clock = new ManualClock();
  const warn = vi.fn();
  const warning = new UnreachedWarning(clock, warn);
  // A program may have blocked its event loop before the first failure.
  await clock.advance(60_000);
  warning.noteFailure(() => "No node answers.");
  expect(warn).not.toHaveBeenCalled();
  if (wasAnswered) warning.noteAnswer();
  for (const _ of [1, 2]) {
    await clock.advance(2000);
    warning.noteFailure(() => "No node answers.");
  }
  expect(warn).toHaveBeenCalledTimes(count);
});

test("the time in which a program blocks its event loop doesn't count", () => {
  let nowMs = 0;
  const timers: (() => void)[] = [];
  const clock = { now: () => nowMs, setTimer: (_: number, fire: () => void) => timers.push(fire) };
  const warn = vi.fn();
  const warning = new UnreachedWarning(clock as never, warn);
  for (const _ of [1, 2, 3]) {
    warning.noteFailure(() => "No node answers.");
    nowMs += 5000;
    for (const fire of timers.splice(0)) fire();
  }
  expect(warn).not.toHaveBeenCalled();
});
