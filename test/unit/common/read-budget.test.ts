/** All streams together do a limited amount of work in one turn of the event loop, in order. */
import { expect, test } from "vitest";

import { Turns } from "../../../src/common/read-budget.js";
import { systemClock } from "../../../src/common/system.js";

async function nextTurn(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

test("a single stream waits only after it has reached the limit of a turn", async () => {
  const turns = new Turns(systemClock);
  for (let at = 0; at < 1000; at += 1) expect(turns.take(1)).toBeUndefined();
  const waits = turns.take(1);
  expect(waits).toBeInstanceOf(Promise);
  await waits;
  expect(turns.take(1)).toBeUndefined();
});

test("many streams share the limit of a turn, in the order in which they ask", async () => {
  const turns = new Turns(systemClock);
  const done: number[] = [];
  const stream = async (at: number): Promise<void> => {
    for (let step = 0; step < 10; step += 1) {
      await turns.take(50);
      done.push(at);
    }
  };
  const streams = Array.from({ length: 100 }, async (_, at) => stream(at));
  let most = 0;
  let before = 0;
  while (done.length < 1000) {
    await nextTurn();
    most = Math.max(most, done.length - before);
    before = done.length;
  }
  await Promise.all(streams);
  // There may be two turns between two checks.
  expect(most).toBeLessThanOrEqual(40);
  // Every stream has started before any stream has finished.
  expect(new Set(done.slice(0, 600)).size).toBe(100);
});

test("work that is over the limit gets a turn of its own", async () => {
  const turns = new Turns(systemClock);
  const order: string[] = [];
  const both = Promise.all([
    turns.take(5000)?.then(() => order.push("first")),
    turns.take(1)?.then(() => order.push("second")),
  ]);
  await nextTurn();
  expect(order).toEqual(["first"]);
  await both;
  expect(order).toEqual(["first", "second"]);
});
