/**
 * Checks the tables of rules in test/rules.md: they list every rule once and in order, and every
 * test that they name exists.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";

import { describe, expect, test } from "vitest";

import { filesUnder, read, root } from "../tidy/tree.ts";

/** The number of rules in each family. */
const families = { E: 17, R: 10, C: 6, P: 9, S: 14, M: 9, Q: 8, T: 3, L: 24, D: 11, B: 4 };

const rules = Object.entries(families).flatMap(([family, count]) =>
  Array.from({ length: count }, (_, at) => `R-${family}${at + 1}`),
);

const rows = read("test/rules.md")
  .split("\n")
  .flatMap((line) => {
    const [, rule, , guards] = line.split("|").map((cell) => cell.trim());
    return rule !== undefined && /^R-[A-Z]\d+$/.test(rule) ? [{ rule, guards: guards ?? "" }] : [];
  });

/** Finds the tests in a cell, which are written `path` or `path` "name of the test". */
function guardsOf(text: string): { readonly path: string; readonly name: string | undefined }[] {
  return [...text.matchAll(/`(test\/[^`]+)`(?: "([^"]+)")?/g)].map((found) => ({
    path: found[1] ?? "",
    name: found[2],
  }));
}

describe("the rules of test/rules.md", () => {
  test("are listed once and in order", () => {
    expect(rows.map(({ rule }) => rule)).toEqual(rules);
  });

  test.each(rows)("$rule is guarded by tests that exist", ({ guards }) => {
    const named = guardsOf(guards);
    expect(named.length).toBeGreaterThan(0);
    for (const { path, name } of named) {
      expect([path, existsSync(join(root, path))]).toEqual([path, true]);
      if (name !== undefined) expect(read(path)).toContain(`"${name}"`);
    }
  });

  test("name only tests and traces", () => {
    const paths = rows.flatMap(({ guards }) => guardsOf(guards).map(({ path }) => path));
    expect(
      paths.filter(
        (path) => !/(\.test\.ts|^test\/unit\/raft\/traces\/[a-z0-9_]+\.txt)$/.test(path),
      ),
    ).toEqual([]);
  });

  test("name every trace", () => {
    const text = read("test/rules.md");
    const traces = filesUnder("test/unit/raft/traces").filter((path) => path.endsWith(".txt"));
    const unnamed = traces.filter((path) => !text.includes(`\`${path}\``));
    expect(unnamed).toEqual([]);
  });
});
