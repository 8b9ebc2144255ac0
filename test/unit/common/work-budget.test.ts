/** All streams together do a limited amount of work in one turn of the event loop, in order. */
import { expect, test } from "vitest";

import { WorkBudget } from "../../../src/common/work-budget.ts";
import type { LaneName } from "../../../src/common/work-budget.ts";
import { systemClock } from "../../../src/common/system.ts";

async function nextTurn(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

test("a single stream waits only after it has reached the limit of a turn", async () => {
  const lane = new WorkBudget(systemClock).lane("reads");
  for (let at = 0; at < 1000; at += 1) expect(lane.take(1)).toBeUndefined();
  const waits = lane.take(1);
  expect(waits).toBeInstanceOf(Promise);
  await waits;
  expect(lane.take(1)).toBeUndefined();
});

test("many streams share the limit of a turn, in the order in which they ask", async () => {
  const lane = new WorkBudget(systemClock).lane("reads");
  const done: number[] = [];
  const stream = async (at: number): Promise<void> => {
    for (let step = 0; step < 10; step += 1) {
      await lane.take(50);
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
  const lane = new WorkBudget(systemClock).lane("reads");
  const order: string[] = [];
  const both = Promise.all([
    lane.take(5000)?.then(() => order.push("first")),
    lane.take(1)?.then(() => order.push("second")),
  ]);
  await nextTurn();
  expect(order).toEqual(["first"]);
  await both;
  expect(order).toEqual(["first", "second"]);
});

test("all lanes together stay within the total, and a long line doesn't hold up a short one", async () => {
  const deferred: (() => void)[] = [];
  const budget = new WorkBudget({ defer: (run) => deferred.push(run) });
  const names = ["reads", "queues", "schedules", "background", "http-reads", "grpc-reads"] as const;
  const done: string[] = [];
  const work = async (name: LaneName): Promise<void> => {
    await budget.lane(name).take(100);
    done.push(name);
  };
  for (const name of names) for (let at = 0; at < 200; at += 1) void work(name);
  void work("grpc-calls");
  const served = new Set<string>();
  for (let turn = 0; turn < 20; turn += 1) {
    await nextTurn();
    expect(done.length).toBeGreaterThan(0);
    // The last lane that is served may use up its share.
    expect(done.length).toBeLessThanOrEqual(30);
    for (const name of done.splice(0)) served.add(name);
    if (turn === 2) expect(served.size).toBe(7);
    for (const run of deferred.splice(0)) run();
  }
});
