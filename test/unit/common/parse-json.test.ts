/** The first tests fail with a plain `JSON.parse` on Node.js 26.10. */
import { expect, test } from "vitest";

import { parseJson } from "../../../src/common/text/parse-json.js";
import { SeededRandom } from "../../../src/testing/seeded-random.js";

test.each([
  ["x\\", 'x"'],
  ["y\\", "y\n"],
  ["z\\n", "z\nz"],
])("the name %j doesn't take the place of %j", (first, second) => {
  const kept = parseJson(JSON.stringify({ [first]: 1 }));
  expect(Object.keys(parseJson(JSON.stringify({ [second]: 1 })) as object)).toEqual([second]);
  expect(Object.keys(kept as object)).toEqual([first]);
});

test("any value comes back as it was written, with its names in their order", () => {
  const random = new SeededRandom(1, "json");
  const parts = ["\\", '"', "\n", ":", "n", "1", "é", " ", "__proto__"];
  const some = <T>(make: () => T): T[] => Array.from({ length: random.integer(0, 3) }, make);
  const text = (): string => some(() => random.pick(parts)).join("");
  const value = (depth: number): unknown => {
    if (depth === 0) return random.pick([text(), 1.5, null, true]);
    if (random.chance(0.3)) return some(() => value(depth - 1));
    return Object.fromEntries(some(() => [text(), value(depth - 1)]));
  };
  for (let round = 0; round < 3000; round += 1) {
    const written = value(random.integer(0, 3));
    const read = parseJson(JSON.stringify(written, undefined, round % 2));
    expect(JSON.stringify(read)).toBe(JSON.stringify(written));
  }
});

test("the last of two equal names counts, and space may come before a colon", () => {
  expect(parseJson('{"a\\n" :1,"b":2,"a\\u000a"\n:3}')).toEqual({ "a\n": 3, b: 2 });
});

test("a deep value with such names is read, and a wrong one is refused", () => {
  const deep = `${'{"\\n":'.repeat(20_000)}1${"}".repeat(20_000)}`;
  expect(Object.keys(parseJson(deep) as object)).toEqual(["\n"]);
  expect(() => parseJson('{"\\n":"')).toThrow(SyntaxError);
});
