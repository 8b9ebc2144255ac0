/** The heap gives its current items in order, and doesn't keep outdated ones forever. */
import { expect, test } from "vitest";

import { Heap } from "../../../src/service/heap.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";

test("gives the current items in order", () => {
  const random = new SeededRandom(1);
  const items = Array.from({ length: 3000 }, () => random.next());
  const heap = new Heap<number>(Number, (item) => item % 0.01 < 0.003);
  for (const item of items) heap.push(item);
  const found: number[] = [];
  for (let item = heap.peek(); item !== undefined; heap.pop(), item = heap.peek()) found.push(item);
  expect(found).toEqual(items.filter((item) => item % 0.01 < 0.003).sort((a, b) => a - b));
});

test("drops outdated items that never come first", () => {
  let checks = 0;
  let isFirstCurrent = true;
  const heap = new Heap<number>(Number, (item) => ++checks > 0 && item === 0 && isFirstCurrent);
  for (let item = 0; item < 10_000; item += 1) heap.push(item);
  [checks, isFirstCurrent] = [0, false];
  expect(heap.peek()).toBeUndefined();
  expect(checks).toBeLessThan(100);
});

test("drops only as many outdated items at once as the caller allows", () => {
  let currentFrom = 0;
  const heap = new Heap<number>(Number, (item) => item >= currentFrom);
  for (let item = 0; item < 1000; item += 1) heap.push(item);
  currentFrom = 250;
  expect([1, 2, 3, 4].map(() => heap.peek(100))).toEqual([100, 200, 250, 250]);
});
