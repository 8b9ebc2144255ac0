/** Which tags a node can have, and how they are written. */
import { describe, expect, test } from "vitest";

import { parseTags, tagsText } from "../../../src/common/tags.ts";

describe("tags", () => {
  const tags = { zone: "eu-1", "example.com/rack": "7" };

  test("are read from text, a list or an object", () => {
    const text = "zone=eu-1,example.com/rack=7";
    for (const given of [text, "zone=eu-1, example.com/rack=7", text.split(","), tags]) {
      expect(parseTags(given)).toEqual(tags);
    }
    expect(tagsText(tags)).toBe(text);
  });

  test.each(["", " ", [], {}])("can be left out: %j", (given) => {
    expect(parseTags(given)).toEqual({});
  });

  test.each([
    ["zone"],
    ["zone="],
    ["=eu-1"],
    ["zone=eu=1"],
    ["zone=eu 1"],
    ["zone=é"],
    ["zone=a,zone=b"],
    ["zone=a,"],
    [`zone=${"a".repeat(64)}`],
    [Array.from({ length: 17 }, (_, at) => `t${String(at)}=x`)],
    [{ rack: 7 }],
    [["zone"]],
    [7],
    [null],
  ])("can't be %j", (given) => {
    expect(parseTags(given)).toBeUndefined();
  });
});
