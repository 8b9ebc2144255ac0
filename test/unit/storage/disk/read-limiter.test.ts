import { expect, test } from "vitest";

import { ReadLimiter, readsInFlightMax } from "../../../../src/storage/disk/read-limiter.ts";

test.each([
  [[undefined], 2],
  [["16"], 8],
  [["7"], 3],
  [["2"], 1],
  [["0"], 1],
  [[""], 1],
  [["many"], 1],
  [["-8"], 1],
  [["1e2"], 1],
  [["9999"], 512],
  [["64", undefined], 2],
])("pool sizes of %j allow %i reads", (sizes, count) => {
  expect(readsInFlightMax(sizes)).toBe(count);
});

test("reads beyond the limit start in order as others end", () => {
  const turns = new ReadLimiter(2);
  const started: number[] = [];
  for (const nth of [0, 1, 2, 3]) turns.take(() => started.push(nth));
  expect(started).toEqual([0, 1]);
  turns.release();
  expect(started).toEqual([0, 1, 2]);
});
