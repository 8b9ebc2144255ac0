/** Sorted pairs agree with a plain list, while their chunks split and vanish. */
import { expect, test } from "vitest";

import { randomInteger } from "../../../../src/common/random.ts";
import { SortedPairs } from "../../../../src/state-machine/queues/sorted-pairs.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

test.each([1, 30, 2 ** 40])("random pairs of numbers below %i", (span) => {
  const random = new SeededRandom(1);
  const draw = () => [randomInteger(random, span), randomInteger(random, span)] as const;
  const pairs = new SortedPairs();
  const model = Array.from({ length: 800 }, draw);
  for (const pair of model) pairs.add(...pair);
  model.sort((one, other) => one[0] - other[0] || one[1] - other[1]);
  pairs.delete(0, -1);
  expect(pairs.firsts({})).toEqual(model.map(([first]) => first));
  while (model.length > 0) {
    const [[first, second] = [0, 0]] = model.splice(randomInteger(random, model.length), 1);
    pairs.delete(first, second);
    expect([
      pairs.lowest,
      pairs.highestFirst,
      pairs.firstFrom(first),
      pairs.get(first, second),
    ]).toEqual([
      model[0],
      model.at(-1)?.[0],
      model.find(([one]) => one >= first)?.[0],
      model.find(([one, other]) => one === first && other >= second)?.[1],
    ]);
  }
});
