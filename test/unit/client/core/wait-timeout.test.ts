/** A consumer that waits too long for its next record ends, whenever the wait begins. */
import { expect, test } from "vitest";

import { ConsumerTimeout } from "../../../../src/client/core/consumers/wait-timeout.ts";
import { manualClock } from "../../storage/simulated.ts";

test("limits each wait, and not the time between them", () => {
  const clock = manualClock();
  const limit = new ConsumerTimeout(clock, 100);
  for (let next = 0; next < 3; next += 1) {
    limit.start(next);
    clock.advance(60);
    limit.start(next);
    clock.advance(30);
    limit.stop();
    clock.advance(200);
    expect(limit.signal.aborted).toBe(false);
  }
  limit.start(3);
  clock.advance(101);
  expect(limit.signal.reason).toMatchObject({ code: "unavailable" });
});
