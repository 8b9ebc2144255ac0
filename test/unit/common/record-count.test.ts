/** Finding the last records of a log that has holes. */
import { expect, test } from "vitest";

import { startOfLast } from "../../../src/common/api/record-count.ts";

const run = (start: number, count: number, step = 1): number[] =>
  Array.from({ length: count }, (_, at) => start + at * step);

test.each<[string, number[], number]>([
  ["no holes", run(5, 100), 1],
  ["fewer records than wanted", [700, 999], 4],
  ["one record in a thousand", run(5, 100, 1000), 15],
  ["a hole of a billion offsets", [...run(5, 100), ...run(1e9, 3)], 45],
])("a log with %s takes few tries", async (_, offsets, triesMax) => {
  const range = { start: 5, end: (offsets.at(-1) ?? 0) + 1 };
  const taken: number[] = [];
  let tries = 0;
  const start = await startOfLast(10, range, async (stretch, max) => {
    tries += 1;
    const found = offsets.filter((offset) => offset >= stretch.start && offset < stretch.end);
    if (found.length <= max) taken.unshift(...found);
    return Promise.resolve(found.length <= max ? found.length : undefined);
  });
  expect(taken).toEqual(offsets.slice(-10));
  expect(offsets.filter((offset) => offset >= start)).toEqual(taken);
  expect(tries).toBeLessThanOrEqual(triesMax);
});
