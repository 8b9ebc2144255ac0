/** The dashboard shows ordinary text as it is, and escapes what could disguise a text. */
import { expect, test } from "vitest";

import { formatted, visible } from "../../../src/dashboard/data/record-text.ts";

const family = "👨\u200d👩\u200d👧";
const persian = "می\u200cخواهم";

test.each([
  family,
  "👩🏽\u200d💻",
  "🏳\ufe0f\u200d🌈",
  "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}",
  persian,
  "۱۳۸۰\u200cها",
  "क्\u200dष",
  "അവന്\u200d വന്നു",
])("%s stays as it is", (text) => {
  expect(visible(text)).toBe(text);
});

test.each([
  ["a\r\nb\r\n", "a\nb\n"],
  ["paid\rfree", "paid\\u000Dfree"],
  ["ad\u200dmin ad\u200cmin", "ad\\u200Dmin ad\\u200Cmin"],
  ["a\u0308\u200d\u0308", "a\u0308\\u200D\u0308"],
  ["1\u200d2", "1\\u200D2"],
  ["۱\u200c۲", "۱\\u200C۲"],
  ["😀\u200da", "😀\\u200Da"],
  ["ی\u200c\u200cخ", "ی\\u200C\\u200Cخ"],
  ["ی\u202eخ", "ی\\u202Eخ"],
  ["🏴\u{e0068}\u{e007f}", "🏴\\u{E0068}\\u{E007F}"],
])("%j is shown as %j", (text, shown) => {
  expect(visible(text)).toBe(shown);
});

test("a cut never ends inside an emoji, and never makes an escape", () => {
  for (let length = 1; length <= family.length; length += 1)
    expect(visible(`a${family}b`, length)).toBe("a");
  expect(visible("🇩🇪🇫🇷", 6)).toBe("🇩🇪");
  const text = `${persian}\r\n${family}${persian}`;
  for (let length = 0; length < text.length; length += 1)
    expect(visible(text, length)).not.toContain("\\");
  expect(formatted('["a😀"]', 4)?.at(-1)?.text).toBe('"a');
});

test("a letter with endless accents is cut at the length", () => {
  expect(visible(`a${"\u0301".repeat(1000)}`, 300)).toHaveLength(300);
  expect(visible(`a${"\u{1d167}".repeat(1000)}`, 300)).toHaveLength(299);
});
