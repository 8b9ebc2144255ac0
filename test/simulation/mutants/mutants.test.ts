/**
 * Checks that the planted bugs still fit: each edit finds its code exactly once, and each rule
 * exists. `npm run test:mutants` shows whether the simulator finds them.
 */
import { describe, expect, test } from "vitest";

import { read } from "../../repo/tidy/tree.ts";
import { editsOf } from "./mutant.ts";
import { mutants } from "./mutants.ts";

const rules = new Set(
  read("test/rules.md")
    .split("\n")
    .map((line) => /^\| (R-[A-Z]\d+) +\|/.exec(line)?.[1]),
);

describe("the planted bugs", () => {
  test("are at least 24, with unique names", () => {
    const names = mutants.map(({ name }) => name);
    expect(mutants.length).toBeGreaterThanOrEqual(24);
    expect(new Set(names).size).toBe(names.length);
    expect(names.filter((name) => !/^[a-z]+(-[a-z0-9]+)*$/.test(name))).toEqual([]);
  });

  test.each(mutants)("$name finds its code exactly once, and changes it", (mutant) => {
    for (const { file, find, replace } of editsOf(mutant)) {
      expect([file, read(file).split(find).length - 1]).toEqual([file, 1]);
      expect(replace).not.toBe(find);
    }
  });

  test.each(mutants)("$name breaks a rule that exists", ({ rule }) => {
    expect([...rules]).toContain(rule);
  });

  test("change only production code", () => {
    const files = mutants.flatMap((mutant) => editsOf(mutant).map(({ file }) => file));
    expect(files.filter((file) => !file.startsWith("src/"))).toEqual([]);
  });

  test("cover every family of rules", () => {
    const families = new Set([...rules].map((rule) => rule?.[2]).filter(Boolean));
    const covered = new Set(mutants.map(({ rule }) => rule[2]));
    expect([...families].filter((family) => !covered.has(family))).toEqual([]);
  });
});
