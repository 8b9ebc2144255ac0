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

const numbersIn = (text = ""): string[] => [...new Set(text.match(/\b0\d{3}\b/g))];
const openingOf = (number: string): string | undefined => records.get(number)?.split("\n## ")[0];

test("a record that is named under another's title names that record too", () => {
  const silent = [...records.keys()].flatMap((earlier) =>
    numbersIn(openingOf(earlier))
      .filter((later) => later > earlier && !numbersIn(records.get(later)).includes(earlier))
      .map((later) => ({ earlier, later })),
  );
  expect(silent).toEqual([]);
});
