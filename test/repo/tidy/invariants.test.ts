/**
 * In the work that a leader does in the background, each invariant at the top of a file says what
 * checks it: "Asserted in" a function of that file, or "Tested in" a file, with the tests' names.
 */
import { expect, test } from "vitest";

import { filesUnder, read } from "./tree.ts";

const stated = ["queues", "cleaning", "bucket"]
  .flatMap((folder) => filesUnder(`src/service/${folder}`))
  .flatMap((path) => {
    const paragraph = / \* Invariants?:.*?\n \*[/\n]/s.exec(read(path))?.[0];
    return paragraph === undefined ? [] : [{ path, text: paragraph.replaceAll("\n * ", " ") }];
  });

test.each(stated)("$path names what checks its invariants", ({ path, text }) => {
  const asserting = /Asserted in `([^`]+)`/.exec(text)?.[1];
  const [, file, names = ""] = /Tested in `([^`]+)`: (".*")/.exec(text) ?? [];
  expect(asserting ?? file).toBeDefined();
  if (asserting !== undefined) {
    expect(read(path)).toMatch(new RegExp(`${asserting}\\(.*\\bassert\\(`, "s"));
  }
  if (file === undefined) return;
  for (const [name] of names.matchAll(/"[^"]+"/g)) expect(read(file)).toContain(name);
});
