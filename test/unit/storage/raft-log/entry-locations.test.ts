/** Where entries are stored, after any cuts at both ends. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { EntryLocations } from "../../../../src/storage/raft-log/entry-locations.ts";

type Step = readonly ["append" | "cut" | "drop", number];

test("has the entries of a plain list after any steps", async () => {
  const step: fc.Arbitrary<Step> = fc.tuple(
    fc.constantFrom("append", "append", "cut", "drop"),
    fc.nat(2000),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const places = new EntryLocations();
      let wanted = new Map<number, number>();
      let [last, count] = [0, 0];
      for (const [what, size] of steps) {
        if (what === "append") {
          for (let nth = 0; nth < size; nth += 1) {
            [last, count] = [last + 1, count + 1];
            places.set(last, { sequence: 1, position: count, bytes: 8, term: count >> 6 });
            wanted.set(last, count);
          }
        } else if (what === "cut") {
          places.truncateSuffix(last - size);
          wanted = new Map([...wanted].filter(([index]) => index < last - size));
          last = Math.max(places.isEmpty ? 0 : places.lastIndex, 0);
        } else {
          places.truncatePrefix(places.firstIndex + size);
          const from = places.firstIndex;
          wanted = new Map([...wanted].filter(([index]) => index >= from));
          expect(places.isEmpty || from <= places.lastIndex).toBe(true);
        }
        const [first] = wanted.keys();
        expect(places.isEmpty).toBe(first === undefined);
        if (first === undefined) continue;
        expect([places.firstIndex, places.lastIndex]).toEqual([first, [...wanted.keys()].at(-1)]);
      }
      for (let index = 0; index <= last + 1; index += 1) {
        if (places.at(index)?.position !== wanted.get(index)) {
          throw new Error(`entry ${String(index)} has another place`);
        }
      }
    }),
    { numRuns: 50 },
  );
});

test("drops exactly the entries up to an index, however many were dropped before", () => {
  const places = new EntryLocations();
  for (let index = 1; index <= 3000; index += 1) {
    places.set(index, { sequence: 1, position: index, bytes: 8, term: Math.ceil(index / 1000) });
  }
  for (let upTo = 0; upTo < 2500; upTo += 1) {
    places.truncatePrefix(upTo);
    places.truncatePrefix(upTo - 5);
    const found = [places.firstIndex, places.at(upTo), places.at(upTo + 1)?.position];
    expect(found).toEqual([upTo + 1, undefined, upTo + 1]);
  }
  expect(places.termRuns()).toEqual([{ index: 2500, term: 3 }]);
  places.truncatePrefix(9000);
  expect([places.isEmpty, places.lastIndex, places.termRuns()]).toEqual([true, 3000, []]);
});
