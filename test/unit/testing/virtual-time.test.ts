/**
 * Virtual time alone: it moves while the program awaits something, and a wait that can never end
 * fails instead of hanging.
 */
import { describe, expect, test } from "vitest";

import { systemEventLoop } from "../../../src/common/system.ts";
import { VirtualTime } from "../../../src/testing/virtual-time.ts";

function virtualTime(): VirtualTime {
  return new VirtualTime({
    eventLoop: systemEventLoop,
    realWaitMs: 1,
    describe: (what, cause) => new Error(what, { cause }),
  });
}

describe("waiting", () => {
  test("returns the value of the promise, or throws its error", async () => {
    const time = virtualTime();
    expect(await time.wait(Promise.resolve(7))).toBe(7);
    await expect(time.wait(Promise.reject(new Error("its own")))).rejects.toThrow("its own");
    expect(time.nowMs).toBe(0);
  });

  test("moves time for all waits, in the order in which they are due", async () => {
    const time = virtualTime();
    const order: number[] = [];
    await Promise.all(
      [30, 10, 20].map(async (ms) => {
        await time.advance(ms);
        order.push(ms, time.nowMs);
      }),
    );
    expect(order).toEqual([10, 10, 20, 20, 30, 30]);
  });

  test("runs the code that follows a wait before the next event, even if that event is due at once", async () => {
    const time = virtualTime();
    const order: string[] = [];
    time.simulation.schedule(5, () => order.push("another"));
    const first = time.advance(4).then(() => {
      order.push("after the wait");
      time.simulation.schedule(0, () => order.push("scheduled by it"));
    });
    await Promise.all([first, time.advance(6)]);
    expect(order).toEqual(["after the wait", "scheduled by it", "another"]);
  });

  test("fails if no event is left that could end the wait", async () => {
    const time = virtualTime();
    const never = new Promise<void>(() => undefined);
    await expect(time.wait(never)).rejects.toThrow("nothing more will happen");
    // Virtual time still works afterwards.
    await time.advance(1);
    expect(time.nowMs).toBe(1);
  });

  test("stops permanently after an event has thrown, and reports the cause", async () => {
    const time = virtualTime();
    const broken = new Error("a bug");
    time.simulation.schedule(1, () => {
      throw broken;
    });
    const error = await time.advance(5).catch((thrown: unknown) => thrown as Error);
    expect(error).toHaveProperty("cause", broken);
    await expect(time.advance(1)).rejects.toBe(error);
  });
});

test("time for a loop moves by the same amount, however soon real I/O ends", async () => {
  const time = virtualTime();
  const tick = (): void => void time.simulation.schedule(10, tick);
  tick();
  const following = time.wait(new Promise(() => undefined), "follow").catch(() => undefined);
  const turns: number[] = [];
  // The real callback is due in the very turn in which the wait ends.
  const passed = new Promise<void>((resolve) => {
    time.simulation.schedule(95, () => {
      setImmediate(() => turns.push(time.nowMs));
      resolve();
    });
  });
  await time.wait(passed, "time");
  await new Promise(setImmediate);
  expect(turns).toEqual([300]);
  await time.end(new Error("ended"));
  await following;
});

test("a loop that follows the log goes on while other operations are awaited", async () => {
  const time = virtualTime();
  const never = new Promise<void>(() => undefined);
  const tick = (): void => {
    time.simulation.schedule(1000, tick);
  };
  tick();
  const following = time.wait(never, "follow").catch((error: unknown) => error);
  for (let minute = 0; minute < 30; minute += 1) await time.advance(60_000);
  const untilEndMs = time.nowMs;
  expect(await following).toHaveProperty(
    "message",
    expect.stringContaining("consumers with follow"),
  );
  expect(time.nowMs - untilEndMs).toBeGreaterThanOrEqual(600_000);
});
