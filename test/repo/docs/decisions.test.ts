/** If a decision record changes an earlier one, each names the other (ADR-0001). */
import { basename } from "node:path";

import { expect, test } from "vitest";

import { filesUnder, read } from "../tidy/tree.js";

/** The text of each record, by its number. */
const records = new Map(
  filesUnder("docs/adr")
    .filter((path) => !path.endsWith("/README.md"))
    .map((path) => [basename(path).slice(0, 4), read(path)]),
);
/** From a verb of change to the end of its sentence. */
const change =
  /\b(?:replaces|supersedes|narrows|lifts|This\s+(?:record\s+)?(?:changes|limits))\s[^]*?\.\s/g;

const numbersIn = (text = ""): string[] => [...new Set(text.match(/\b0\d{3}\b/g))];
const openingOf = (number: string): string | undefined => records.get(number)?.split("\n## ")[0];

test("a record that a later one replaces or narrows says so under its title", () => {
  const changes = [...records].flatMap(([later, text]) =>
    numbersIn(text.match(change)?.join())
      .filter((earlier) => earlier < later)
      .map((earlier) => ({ earlier, later })),
  );
  expect(changes).toContainEqual({ earlier: "0086", later: "0101" });
  const silent = changes.filter(
    ({ earlier, later }) => !numbersIn(openingOf(earlier)).includes(later),
  );
  expect(silent).toEqual([]);
});

test("a record that is named under another's title names that record too", () => {
  const silent = [...records.keys()].flatMap((earlier) =>
    numbersIn(openingOf(earlier))
      .filter((later) => later > earlier && !numbersIn(records.get(later)).includes(earlier))
      .map((later) => ({ earlier, later })),
  );
  expect(silent).toEqual([]);
});
