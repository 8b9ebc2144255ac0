/**
 * The rate limit of background work. All callers share it, and late callers may catch up a little.
 */
import { expect, test } from "vitest";

import { RateLimit, SpareRateLimit } from "../../../src/replica/rate-limit.ts";
import { manualClock, outcomeOf, settled } from "../storage/simulated.ts";

test("bytes are allowed once their time has passed", async () => {
  const clock = manualClock();
  const limit = new RateLimit({ clock, bytesPerSecond: 1000 });
  const spent = limit.spend(500);
  clock.advance(499);
  expect(await outcomeOf(spent)).toBe("pending");
  clock.advance(1);
  expect(await outcomeOf(spent)).toBe("resolved");
});

test("all callers share the rate, in the order in which they ask", async () => {
  const clock = manualClock();
  const limit = new RateLimit({ clock, bytesPerSecond: 1000 });
  const done: string[] = [];
  for (const name of ["a", "b", "c"]) void limit.spend(100).then(() => done.push(name));
  for (const expected of [["a"], ["a", "b"], ["a", "b", "c"]]) {
    clock.advance(100);
    await settled();
    expect(done).toEqual(expected);
  }
});

test("late callers may catch up by the credit, and no more", async () => {
  const clock = manualClock();
  const limit = new RateLimit({ clock, bytesPerSecond: 1000, creditMsMax: 50 });
  clock.advance(10_000);
  for (let count = 0; count < 4; count += 1) {
    expect(await outcomeOf(limit.spend(10))).toBe("resolved");
  }
  const spent = limit.spend(20);
  expect(await outcomeOf(spent)).toBe("pending");
  clock.advance(10);
  expect(await outcomeOf(spent)).toBe("resolved");
});

test("a caller that stops waiting gets the signal's reason", async () => {
  const stopping = new AbortController();
  const spent = new RateLimit({ clock: manualClock(), bytesPerSecond: 1 }).spend(
    1,
    stopping.signal,
  );
  stopping.abort(new Error("enough"));
  await expect(spent).rejects.toThrow("enough");
});

test("nobody waits if the rate is unlimited", async () => {
  const limit = new RateLimit({ clock: manualClock(), bytesPerSecond: Infinity, creditMsMax: 50 });
  for (let count = 0; count < 3; count += 1) await limit.spend(1e9);
});

test.each([
  [0, 100],
  [200, 125],
  [5000, 200],
])("after appends of %i bytes in a second, 100 bytes take %i ms", async (appendedBytes, ms) => {
  const clock = manualClock();
  const logs = { appendedBytes: 7000 };
  const limit = new SpareRateLimit({ clock, logs, bytesPerSecond: 1000, shareMin: 1 / 2 });
  logs.appendedBytes += appendedBytes;
  clock.advance(1000);
  const spent = limit.spend(100);
  clock.advance(ms - 1);
  expect(await outcomeOf(spent)).toBe("pending");
  clock.advance(1);
  expect(await outcomeOf(spent)).toBe("resolved");
});
