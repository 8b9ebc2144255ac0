/** How the gateway finds the depth of JSON, the place of an error, and the text of a value. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";

import { tooDeepPosition } from "../../../src/http/request/json-depth.js";
import { jsonFaultPosition, placeOf } from "../../../src/http/request/json-fault.js";
import { compactJson, elementTexts, fieldText } from "../../../src/http/request/json-span.js";

describe("the depth", () => {
  test("may be 64 levels, but not 65", () => {
    expect(tooDeepPosition(Buffer.from("[".repeat(64) + "]".repeat(64)))).toBe(-1);
    expect(tooDeepPosition(Buffer.from("[".repeat(65) + "]".repeat(65)))).toBe(64);
    expect(tooDeepPosition(Buffer.from('{"a":'.repeat(65)))).toBe(5 * 64);
  });

  test("ignores brackets inside strings", () => {
    expect(tooDeepPosition(Buffer.from(JSON.stringify("[".repeat(1000))))).toBe(-1);
    expect(tooDeepPosition(Buffer.from(JSON.stringify('\\"' + "[".repeat(1000))))).toBe(-1);
  });

  test("doesn't grow with siblings", () => {
    expect(tooDeepPosition(Buffer.from(`[${"[],".repeat(1000)}[]]`))).toBe(-1);
  });
});

describe("the place of an error", () => {
  test.each([
    ["", 0],
    ['{"a":}', 5],
    ['{"a":1,}', 7],
    ["{'a':1}", 1],
    ["[1,2", 4],
    ["[01]", 2],
    ["[1] x", 4],
    ['"\u0001"', 1],
    ['"\\x"', 1],
    ["nul", 0],
    ["[1.]", 2],
    ['{"a" 1}', 5],
  ])("in %j is %d", (text, position) => {
    expect(() => JSON.parse(text) as unknown).toThrow();
    expect(jsonFaultPosition(text)).toBe(position);
  });

  test("has lines and columns that count from 1", () => {
    expect(placeOf("{\n  x", 4)).toEqual({ line: 2, column: 3 });
    expect(placeOf("x", 0)).toEqual({ line: 1, column: 1 });
  });

  test("is the text's length for valid JSON, and within the text if it was cut", () => {
    fc.assert(
      fc.property(fc.json(), fc.nat(), (text, cut) => {
        expect(jsonFaultPosition(text)).toBe(text.length);
        const short = `[${text}`.slice(0, 1 + (cut % (text.length + 1)));
        expect(jsonFaultPosition(short)).toBeLessThanOrEqual(short.length);
      }),
    );
  });
});

describe("the text of a value", () => {
  test("is the same as in the JSON of the object", () => {
    const text = ' { "key" : "}" , "mess\\u0061ge" : 9007199254740993.10 , "x":[{"message":1}] } ';
    expect(fieldText(text, "message")).toBe("9007199254740993.10");
    expect(fieldText('{"message":1,"message":[2]}', "message")).toBe("[2]");
  });

  test("is found for each element of an array, whatever the spacing", () => {
    expect([...elementTexts(' [ 1.0 , "a,]" ,[1,{"b":"}"}], null ] ')]).toEqual([
      "1.0",
      '"a,]"',
      '[1,{"b":"}"}]',
      "null",
    ]);
    expect([...elementTexts("[ ]")]).toEqual([]);
  });

  test("is found for any value, and means the same when compacted", () => {
    fc.assert(
      fc.property(fc.jsonValue(), fc.constantFrom(0, 2), (value, indent) => {
        const text = JSON.stringify(
          { before: [value], message: value, after: value },
          null,
          indent,
        );
        const found = fieldText(text, "message");
        expect(JSON.parse(found)).toEqual(JSON.parse(JSON.stringify(value)));
        expect(compactJson(found)).toBe(JSON.stringify(value));
      }),
    );
  });

  test("keeps the spaces inside strings when compacted", () => {
    expect(compactJson('{ "a b" : [ "c  d", " \\" " ] }')).toBe('{"a b":["c  d"," \\" "]}');
  });
});
