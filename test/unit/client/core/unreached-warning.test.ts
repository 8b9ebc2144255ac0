import { expect, test, vi } from "vitest";

import { UnreachedWarning } from "../../../../src/client/core/unreached-warning.js";
import { ManualClock } from "../manual-clock.js";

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
