/** A semaphore's wait queue: its order, and the ways in which a waiter leaves it. */
import { getEventListeners } from "node:events";
import { expect, test } from "vitest";

import { Semaphore } from "../../../src/common/semaphore.ts";
import { manualClock } from "../storage/simulated.ts";

const gone = new Error("gone");
const semaphoreOf = (placesMax: number) => new Semaphore({ placesMax, waitingMax: 2 });

test("work passes on its result or its error, and frees its place", async () => {
  const places = semaphoreOf(1);
  await expect(places.run(undefined, async () => Promise.reject(gone))).rejects.toBe(gone);
  expect(await places.run(undefined, async () => 7)).toBe(7);
  expect(places.takenCount).toBe(0);
});

test("a caller that needs more than all places gets them alone, and nobody overtakes it", async () => {
  const places = semaphoreOf(10);
  await places.take(2);
  const waits = [places.take(11), places.take(3)];
  await expect(places.take(1)).rejects.toMatchObject({ code: "overloaded" });
  const counts = [1, 1, 11].map((count) => {
    places.give(count);
    return places.takenCount;
  });
  expect(counts).toEqual([1, 11, 3]);
  await Promise.all(waits);
});

test.each(["abort", "timeout"])("after an %s, the next caller moves up", async (end) => {
  const [places, clock, stop] = [semaphoreOf(10), manualClock(), new AbortController()];
  await places.take(5);
  const first = places.take(6, stop.signal, { clock, ms: 100, error: () => gone });
  void places.take(2);
  clock.advance(99);
  expect(places.takenCount).toBe(5);
  if (end === "abort") stop.abort(gone);
  else clock.advance(1);
  await expect(first).rejects.toBe(gone);
  expect([places.takenCount, getEventListeners(stop.signal, "abort")]).toEqual([7, []]);
});

test("a place is given back once, even by a caller that aborts as it gets it", async () => {
  const [places, stop] = [semaphoreOf(1), new AbortController()];
  const release = await places.acquire(undefined);
  const next = places.acquire(stop.signal);
  release();
  release();
  stop.abort(gone);
  await expect(next).rejects.toBe(gone);
  expect(places.takenCount).toBe(0);
});

test.each([
  [false, [1, 2]],
  [true, [3, 2]],
])(
  "with favorsNewest %s, those after a caller that left start as %j",
  async (favorsNewest, order) => {
    const places = new Semaphore({ placesMax: 1, waitingMax: 2, favorsNewest });
    const started: number[] = [];
    await places.take(1);
    const caller = new AbortController();
    const waits = [places.take(1, caller.signal)];
    for (const nth of [1, 2, 3]) {
      waits.push(places.take(1).then(() => void started.push(nth)));
      caller.abort(gone);
    }
    for (let nth = 0; nth < 2; nth += 1) places.give(1);
    await Promise.allSettled(waits);
    expect(started).toEqual(order);
  },
);

test("with favorsNewest, a holder that has left reverses the line until it's empty", async () => {
  const places = new Semaphore({ placesMax: 1, waitingMax: 2, favorsNewest: true });
  const started: number[] = [];
  const caller = new AbortController();
  const run = async (nth: number) => places.run(undefined, async () => void started.push(nth));
  const release = await places.acquire(caller.signal);
  const waits = [run(1), run(2)];
  caller.abort(gone);
  release();
  await Promise.all(waits);
  await Promise.all([run(3), run(4), run(5)]);
  expect(started).toEqual([2, 1, 3, 4, 5]);
});
