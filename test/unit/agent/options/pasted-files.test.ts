/** YAML and JSON that were copied from a web page or a chat. */
import { expect, test } from "vitest";

import { parseSettings } from "../../../../src/agent/options/settings-file.ts";

/** `_` stands for a no-break space. */
function parse(text: string): unknown {
  const dialect = { isDescription: true, isData: () => false };
  return parseSettings("file a", text.replaceAll("_", "\u00a0"), dialect).content;
}

test.each([
  ["a:\n__b: 1\n", "line 2, column 1"],
  ["a:_1\nb: 2\n", "line 1, column 3"],
  ["a:\n  b:_1\n", "line 2, column 5"],
  ["a: _1\n", "line 1, column 4"],
  ["a: 1_\n", "line 1, column 5"],
  ["a: 1_# one\n", "line 1, column 5"],
  ["a:\n  -_b\n", "line 2, column 4"],
  ["a: 1\n_\nb: 2\n", "line 2, column 1"],
  ["a\u200b: 1\n", "line 1, column 2"],
  ['{\n__"a": 1\n}', "line 2, column 1"],
  ['a: "b"_\n', "line 1, column 7"],
])("the odd space in %j is named", (text, place) => {
  expect(() => parse(text)).toThrow("no-break or invisible space");
  expect(() => parse(text)).toThrow(place);
});

test.each(["```yaml\na: 1\n```\n", '```json\n{"a": 1}\n```', "a: 1\n```\n", "~~~\na: 1\n~~~"])(
  "the fence in %j is named",
  (text) => {
    expect(() => parse(text)).toThrow("Markdown code fence at line");
  },
);

test("values and comments may contain both", () => {
  expect(parse('#_note:_\na: 10_km\nb: "_"\nc: |\n  ```\n  _x\n')).toEqual({
    a: "10\u00a0km",
    b: "\u00a0",
    c: "```\n\u00a0x\n",
  });
});

test("a value may have such a space after a colon, as in French and Japanese", () => {
  expect(parse("a: Total_:_10\nb: 注意:\u3000雨\n")).toEqual({
    a: "Total\u00a0:\u00a010",
    b: "注意:\u3000雨",
  });
});
