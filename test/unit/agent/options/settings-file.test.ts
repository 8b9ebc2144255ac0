/** A settings file means what it says, or is refused. Its secrets must not reach a log. */
import { expect, onTestFinished, test } from "vitest";

import { withEntryLine } from "../../../../src/agent/options/access-file.ts";
import { readSettings } from "../../../../src/agent/options/settings-file.ts";

const fileOf = (text: string) => readSettings("access file", "a.yaml", () => text);
const read = (text: string): unknown => fileOf(text).content;

test("warnings of the parser don't quote the file", async () => {
  const warnings: Error[] = [];
  const hear = (warning: Error): void => {
    warnings.push(warning);
  };
  process.on("warning", hear);
  onTestFinished(() => {
    process.off("warning", hear);
  });
  expect(() => read("token: !vault s3cret")).toThrow("unknown tag");
  expect(() => read("token: {{ s3cret }}")).toThrow("placeholder");
  read("%NOTHING s3cret\n---\n");
  // Node.js emits warnings in a later turn.
  await new Promise((resolve) => setImmediate(resolve));
  expect(warnings).toEqual([]);
});

test.each([
  ["a: !ENV s3cret", "unknown tag"],
  ["a: !s3cret", "unknown tag"],
  ["a: !ENV [s3cret]", "unknown tag"],
  ["a: !!set [s3cret]", "unknown tag"],
  ["a: !!omap [s3cret: 1]", "JSON can't represent"],
  ["claims: [!!binary s3cret]", "JSON can't represent"],
  ['{ "claims": [NaN] }', "JSON can't represent"],
  ['{ "claims": [1 2] }', "JSON can't represent"],
  ["a: *s3cret", "alias"],
  ["// s3cret\n{}", "comment"],
  ['{ // s3cret\n"a": 1 }', "comment"],
  ['{ /*s3cret*/"a": 1 }', "comment"],
  ['{ "a": [1//s3cret\n] }', "comment"],
  ['{ "a": true# s3cret\n}', "comment"],
  ['{ "a": "b" // s3cret\n}', "comment"],
  ["a: { b: 5 /* s3cret */ }", "comment"],
  ['{ 1: s3cret, "1": b }', "duplicate key"],
  ["007: s3cret", "convert to another"],
  ["<<: { a: s3cret }", "merge key"],
  ["claims: { a: 1,50 }", "comma"],
  ["{ a: &a 05, claims: { b: *a } }", "lose digits"],
  ...[
    "01067",
    "+4930123456",
    "12e4567",
    "1e-999",
    ".nan",
    "0.12345678901234567891",
    "9007199254740993",
    "0x123456789abcdef01",
  ].map((number) => [`claims: { a: [${number}] }`, "lose digits"]),
])("%j is refused with its line and its cause", (text, cause) => {
  for (const part of [cause, "line 2,", /^(?!.*s3cret)/s])
    expect(() => read(`\n${text}`)).toThrow(part);
});

test.each([
  ["a: 05", { a: 5 }],
  [
    "claims: [0, 0.0, -1.50, +5, .5, 1e+21, 0x1e, !!str 007]",
    { claims: [0, 0, -1.5, 5, 0.5, 1e21, 30, "007"] },
  ],
  [
    "[//server/share, /*.js, https://a/*, a // b]",
    ["//server/share", "/*.js", "https://a/*", "a // b"],
  ],
  ['{ "a": "// b", "c": 1, # d\n}', { a: "// b", c: 1 }],
  ['"a": 1 // 2', { a: "1 // 2" }],
  ["# a\rb: 1\r", { b: 1 }],
  ["[&a 1, &b [*a], &a 2, *a, *b]", [1, [1], 2, 2, [1]]],
  ["%YAML 1.1\n---\n{ <<: { a: 1_000 }, <<: { b: yes } }", { a: 1000, b: true }],
])("%j is read", (text, content) => {
  expect(read(text)).toEqual(content);
});

test("aliases can't expand without a limit", () => {
  const levels = Array.from({ length: 40 }, (_, at) => `&a${at + 1} [*a${at}, *a${at}]`);
  expect(() => read(`claims: [&a0 x, ${levels.join()}]`)).toThrow("too often");
});

test("a message about an entry or an issuer gets its line", () => {
  const file = fileOf("tokens:\n- {}\n- {}\nissuers:\n- {}");
  expect(["entry 2.", "issuer 1.", "other."].map((text) => withEntryLine(text, file))).toEqual([
    "entry 2. See line 3.",
    "issuer 1. See line 5.",
    "other.",
  ]);
});
