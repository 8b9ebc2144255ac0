/** A decision record is true by itself, so no other record amends it (ADR-0001). */
import { expect, test } from "vitest";

import { filesUnder, read } from "../tidy/tree.ts";

const records = filesUnder("docs/adr").filter((path) => !path.endsWith("/README.md"));

const record = String.raw`\b(?:ADR-)?0\d{3}\b`;
const changes = "(?:amends|replaces|supersedes|changes|narrows|limits|lifts|extends|adds)";
const changed = "(?:amended|replaced|superseded|changed|narrowed|lifted|extended)";
const amendment = new RegExp(
  [
    `${record} ${changes}`,
    // A record in parentheses is only cited for details.
    `this (?:record |decision )?${changes} [^.(]*${record}`,
    `${changes} ${record}`,
    `${changed} (?:by|in) ${record}`,
  ].join("|"),
  "gi",
);

function findAmendments(markdown: string): string[] {
  const text = markdown.replace(/\[([^\]]*)\]\([^)]*\)/g, "$1").replace(/\s+/g, " ");
  return text.match(amendment) ?? [];
}

test("no record has a note between its title and its context", () => {
  expect(records.filter((path) => !/^# .+\s+## Context/.test(read(path)))).toEqual([]);
});

test("no record says that one record amends or replaces another", () => {
  const found = records.flatMap((path) =>
    findAmendments(read(path)).map((words) => ({ path, words })),
  );
  expect(found, "Rewrite the record whose decision has changed (ADR-0001)").toEqual([]);
});

test.each([
  ["[ADR-0003](0003-crc32.md)\nreplaces the checksum.", 1],
  ["This replaces the second rule of ADR-0003.", 1],
  ["Superseded by ADR-0003.", 1],
  ["This replaces the damaged file (ADR-0014).", 0],
])("the check tells an amendment from a citation: %j", (text, count) => {
  expect(findAmendments(text)).toHaveLength(count);
});
