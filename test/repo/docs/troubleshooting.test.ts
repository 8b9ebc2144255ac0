/**
 * docs/troubleshooting.md links every finding and alert to a section that says what to do about it.
 * Error codes are explained in docs/reference/errors.md (errors.test.ts).
 */
import { describe, expect, test } from "vitest";

import { findingTable } from "../../../src/service/explain/types.js";
import { alertRules } from "../../deploy/monitoring/alerts.js";
import { read } from "../tidy/tree.js";
import { codeIn, rowsUnder } from "./tables.js";

const page = "docs/troubleshooting.md";

/** The text below each heading of the second level. */
const sections = new Map(
  read(page)
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [heading = "", ...lines] = section.split("\n");
      return [heading, lines.join("\n")];
    }),
);

describe.each([
  ["finding", Object.keys(findingTable)],
  ["alert", alertRules.map(({ alert }) => alert)],
])("the index of each %s", (kind, codes) => {
  const rows = rowsUnder(page, kind, "look at");

  test("has every code once, in the order of their table or file", () => {
    expect(rows.map(([code]) => codeIn(code))).toEqual(codes);
  });

  test("links each code to a section that explains it", () => {
    const unexplained = rows.filter(([code = "", link = ""]) => {
      const heading = /^\[(.+)\]\(#.+\)$/.exec(link)?.[1] ?? "";
      return sections.get(heading)?.includes(code) !== true;
    });
    expect(unexplained).toEqual([]);
  });
});

test("each alert links the section that the index names", () => {
  const links = rowsUnder(page, "alert", "look at").map(
    ([, link]) => /\((#.+)\)/.exec(link ?? "")?.[1],
  );
  expect(alertRules.map(({ annotations }) => annotations.runbook_url)).toEqual(
    links.map((link) => `${page}${link ?? ""}`),
  );
});
