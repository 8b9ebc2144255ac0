/** How a read swaps its permit for local records for a permit to read from the bucket. */
import { expect, test } from "vitest";

import { Semaphore } from "../../../../src/common/semaphore.ts";
import { ColdReadPermits } from "../../../../src/service/records/read-permits.ts";
import { manualClock, settled } from "../../storage/simulated.ts";

const { signal } = new AbortController();

function start() {
  const [clock, limits] = [manualClock(), { placesMax: 2, waitingMax: 200 }];
  const [local, cold] = [new Semaphore(limits), new ColdReadPermits(clock, limits)];
  const hanging = { count: 0, failures: [] as unknown[] };
  for (let nth = 0; nth < 100; nth += 1) {
    const reading = cold.runFrom(local, signal, async (beforeCold) => {
      await beforeCold?.();
      await beforeCold?.();
      hanging.count += 1;
      await new Promise(() => undefined);
    });
    reading.catch((error: unknown) => hanging.failures.push(error));
  }
  return { clock, local, cold, hanging };
}

test("reads that hang take no local place, and those behind them fail after five seconds", async () => {
  const { clock, local, cold, hanging } = start();
  await cold.runFrom(local, signal, async () => undefined);
  expect(hanging).toEqual({ count: 2, failures: [] });
  clock.advance(5000);
  await settled();
  expect(hanging.failures).toMatchObject(Array(98).fill({ code: "unavailable" }));
  expect(local.hasPlace).toBe(true);
});

test("a gateway's read whose answer was only late doesn't wait for those that hang", async () => {
  const { local, cold, hanging } = start();
  await cold.runFrom(local, signal, async (beforeCold) => beforeCold?.(settled()));
  expect(hanging).toEqual({ count: 2, failures: [] });
});

test("a gateway's read gives its local place up again if a later answer is late too", async () => {
  const { local, cold } = start();
  void cold.runFrom(local, signal, async (beforeCold) => {
    await beforeCold?.(Promise.resolve());
    await beforeCold?.(new Promise(() => undefined));
  });
  await settled();
  expect(local.takenCount).toBe(0);
});

test("a late answer counts at once, instead of waiting in memory", async () => {
  const { local, cold } = start();
  let takenCount = 0;
  void cold.runFrom(local, signal, async (beforeCold) => {
    await beforeCold?.(settled().then(() => local.force(2)));
    takenCount = local.takenCount;
  });
  await settled();
  await settled();
  expect([takenCount, local.takenCount]).toEqual([3, 2]);
});

test("a read that is aborted during a second late answer gives its place back once", async () => {
  const { local, cold } = start();
  const caller = new AbortController();
  const reading = cold.runFrom(local, caller.signal, async (beforeCold) => {
    await beforeCold?.(Promise.resolve());
    await beforeCold?.(new Promise(() => undefined));
  });
  await settled();
  caller.abort(new Error("gone"));
  await expect(reading).rejects.toThrow("gone");
  expect(local.takenCount).toBe(0);
});
