import { expect, test } from "vitest";

import { randomInteger } from "../../../../src/common/random.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { KeyOffsets } from "../../../../src/service/cleaning/key-offsets.ts";
import { randomFrom } from "../../storage/simulated.ts";

const recordOf = (key: string): Buffer => encodeRecords([{ key, value: Buffer.from("v") }]);

test.each([1, 2, 3])("agrees with a Map, and takes known keys even when it is full: %i", (seed) => {
  const random = randomFrom(seed);
  const keys = new KeyOffsets({ bytesMax: 20_000, count: 1e6, keyBytes: 1e9 }, seed);
  const model = new Map<string, number>();
  // Many keys are the start of others.
  const next = (): string =>
    "a".repeat(randomInteger(random, 40)) + "\0".repeat(randomInteger(random, 40));
  let refusedCount = 0;
  for (let offset = 2 ** 50; offset < 2 ** 50 + 5000; offset += 1) {
    const [key, other] = [next(), next()];
    if (keys.set(recordOf(key), 0, offset)) model.set(key, offset);
    else refusedCount += model.has(key) ? Infinity : 1;
    expect(keys.get(recordOf(other), 0)).toBe(model.get(other) ?? -1);
  }
  expect(refusedCount > 0 && refusedCount < Infinity).toBe(true);
});

test("one key always fits, so that every pass gets further", () => {
  const keys = new KeyOffsets({ bytesMax: 1, count: 1, keyBytes: 1 }, 0);
  const record = recordOf("k".repeat(0xffff));
  expect([keys.set(record, 0, 5), keys.get(record, 0), keys.get(recordOf(""), 0)]).toEqual([
    true,
    5,
    -1,
  ]);
});
