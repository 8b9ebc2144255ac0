/** Compares the plan of a restore with a model that goes entry by entry. */
import { expect, test } from "vitest";

import { baseName, journalName } from "../../../../src/storage/bucket/objects.ts";
import { Inventory, planRestore } from "../../../../src/storage/bucket/restore-plan.ts";
import { SeededRandom } from "../../../../src/testing/seeded-random.ts";

test("a plan lists the last entry reachable from each complete base, and all missing entries", () => {
  for (let seed = 0; seed < 500; seed += 1) {
    const random = new SeededRandom(seed);
    const ranges = Array.from({ length: random.integer(0, 5) }, () => random.integer(1, 10)).map(
      (first) => ({ first, last: first + random.integer(0, 3), term: 1 }),
    );
    const bases = [random.integer(1, 5), random.integer(6, 12)].map((index) => ({
      index,
      term: 1,
      partCount: random.chance(0.5) ? 3 : undefined,
      lost: random.integer(0, 12),
    }));
    const names = bases.flatMap((base) =>
      (["end", 0, 1, 2] as const)
        .filter((_, at) => at !== base.lost)
        .map((part) => baseName(base, part)),
    );
    const inventory = new Inventory();
    for (const name of [...names, ...ranges.map((range) => journalName(range, random))].sort())
      inventory.add({ name, bytes: 1 });
    const known = random.integer(0, 12);

    const has = (at: number) => ranges.some(({ first, last }) => first <= at && at <= last);
    const reachOf = (at: number): number => (has(at + 1) ? reachOf(at + 1) : at);
    const whole = bases.filter(({ lost, partCount = 2 }) => lost > partCount);
    const uploaded = Math.max(known, ...ranges.map(({ last }) => last));
    const lastIndex = Math.max(uploaded, ...bases.map(({ index }) => index));
    const holes = [];
    for (let at = (whole[0]?.index ?? Infinity) + 1; at <= uploaded; at += 1) {
      if (has(at)) continue;
      const first = at;
      while (at < uploaded && !has(at + 1)) at += 1;
      holes.push({ first, last: at, nextBase: whole.find(({ index }) => index >= at) });
    }
    expect(planRestore(inventory, { bases, lastIndex: known }), `seed ${seed}`).toMatchObject({
      starts: whole.map((base) => ({ base, lastIndex: reachOf(base.index) })),
      brokenBases: bases.filter((base) => !whole.includes(base)).map((base) => ({ base })),
      holes,
      lastIndex,
      reachesEnd: whole.some(({ index }) => reachOf(index) === lastIndex),
    });
  }
});

test.each([10, 11, 12])("a segment of 11 bytes needs an object of that size: %i", (bytes) => {
  const stored = {
    name: "a",
    storeBytes: 4,
    indexBytes: 2,
    keysBytes: 1,
    isCompressed: false,
    firstMs: 0,
    lastMs: 0,
  };
  const inventory = new Inventory();
  inventory.add({ name: "a", bytes });
  expect(planRestore(inventory, { bases: [], segments: [stored] }).missingSegments).toEqual(
    bytes === 11 ? [] : [stored],
  );
});
