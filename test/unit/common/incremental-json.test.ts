/** Incremental JSON encoding and parsing give the same results as doing it all at once. */
import * as fc from "fast-check";
import { expect, test } from "vitest";

import { parseInSteps, stringifyInSteps } from "../../../src/common/incremental-json.ts";

const textsOf = (value: unknown): string[] => [
  ...stringifyInSteps(value, (list, from, to) => list.slice(from, to)),
];

function parsed(text: string): { value: unknown; stepCount: number } {
  const steps = parseInSteps(Buffer.from(text));
  for (let stepCount = 1; ; stepCount += 1) {
    const step = steps.next();
    if (step.done === true) return { value: step.value, stepCount };
  }
}

test("any value is written and read as JSON.stringify and JSON.parse do", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const text = JSON.stringify(value);
      expect(textsOf(value).join("")).toBe(text);
      expect(JSON.stringify(parsed(text).value)).toBe(text);
    }),
  );
});

test("long lists take many short steps, wherever they are", () => {
  const list = Array.from({ length: 20_000 }, (_, at) => [`"],[\\ é${String(at)}`, { at: [at] }]);
  const value = { missing: undefined, list, inner: { text: "[", list } };
  const texts = textsOf(value);
  expect(texts.join("") === JSON.stringify(value)).toBe(true);
  expect(Math.max(...texts.map(({ length }) => length))).toBeLessThan(20_000);
  const { value: found, stepCount } = parsed(texts.join(""));
  expect(JSON.stringify(found) === JSON.stringify(value)).toBe(true);
  expect(stepCount).toBeGreaterThan(8);
});

test.each(["", "[", "[1}", '{"a":[1,]}', '{"a":[1]', '["a]', `["${"x".repeat(200_000)}",]`])(
  "text that isn't JSON is refused (%#)",
  (text) => {
    expect(() => parsed(text)).toThrow(SyntaxError);
  },
);
