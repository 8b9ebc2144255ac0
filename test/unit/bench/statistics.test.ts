/** The benchmark's confidence intervals, on made-up measurements whose true ratio is known. */
import { expect, test } from "vitest";

import { estimate, studentQuantile, sum } from "../../../scripts/bench/paired/statistics.ts";
import type { Estimate } from "../../../scripts/bench/paired/statistics.ts";

type Pair = readonly [own: number, other: number];

const ratioOf = (pairs: readonly Pair[]): number =>
  sum(pairs.map(([own]) => own)) / sum(pairs.map(([, other]) => other));
const times = <T>(length: number, make: () => T): T[] => Array.from({ length }, make);

/** The machine's speed varies by a quarter, each slice by 3 %, and each round by `bias`. */
function runs({ ratio = 1, rounds = 4, bias = 0 }): Estimate[] {
  let seed = 12_345;
  const uniform = (): number => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  const noise = (size: number): number =>
    Math.exp(size * Math.sqrt(-2 * Math.log(uniform())) * Math.cos(2 * Math.PI * uniform()));
  const round = (): Pair[] => {
    const luck = noise(bias);
    return times(16, () => {
      const speed = noise(0.25);
      return [ratio * luck * speed * noise(0.03), speed * noise(0.03)];
    });
  };
  return times(500, () => estimate(times(rounds, round), ratioOf));
}

function shareThatCovers(estimates: readonly Estimate[], ratio: number): number {
  return (
    estimates.filter(({ low, high }) => low <= ratio && ratio <= high).length / estimates.length
  );
}

test.each([
  [1, 12.706],
  [7, 2.365],
  [8, 2.306],
  [20, 2.086],
  [120, 1.98],
])("Student's t with %i degrees of freedom is %f", (degrees, quantile) => {
  expect(studentQuantile(degrees)).toBeCloseTo(quantile, 2);
});

test.each([
  { rounds: 1, bias: 0 },
  { rounds: 2, bias: 0.05 },
  { rounds: 4, bias: 0 },
  { rounds: 4, bias: 0.05 },
  { rounds: 10, bias: 0.05 },
])("about 19 of 20 intervals hold the true ratio: %o", (terms) => {
  const share = shareThatCovers(runs({ ...terms, ratio: 0.8 }), 0.8);
  expect(share).toBeGreaterThan(0.92);
  expect(share).toBeLessThan(0.98);
});

test("a single round can't see the bias of its processes", () => {
  expect(shareThatCovers(runs({ rounds: 1, bias: 0.05 }), 1)).toBeLessThan(0.5);
});

test("a slowdown of 5 % is detected although the machine varies by a quarter", () => {
  expect(shareThatCovers(runs({ ratio: 1.05, bias: 0.01 }), 1)).toBeLessThan(0.05);
});

test("one pair has a ratio, but no interval", () => {
  expect(estimate<Pair>([[[3, 2]]], ratioOf)).toEqual({ ratio: 1.5, low: NaN, high: NaN });
});
