/**
 * docs/troubleshooting.md says what to do about every finding and alert. Error codes are explained
 * in docs/reference/errors.md (errors.test.ts).
 */
import { expect, test } from "vitest";

import { findingTable } from "../../../src/service/explain/types.js";
import { alertRules } from "../../deploy/monitoring/alerts.js";
import { read } from "../tidy/tree.js";

const page = "docs/troubleshooting.md";

/** The text below each heading of the second level, by the link to the heading. */
const sections = new Map(
  read(page)
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [heading = "", ...lines] = section.split("\n");
      const anchor = heading.toLowerCase().replaceAll("'", "").replaceAll(" ", "-");
      return [`${page}#${anchor}`, lines.join("\n")];
    }),
);

test("each finding is explained in a section", () => {
  const text = [...sections.values()].join("\n");
  expect(Object.keys(findingTable).filter((code) => !text.includes(`\`${code}\``))).toEqual([]);
});

test("each alert links to a section that explains it", () => {
  const unexplained = alertRules.filter(({ alert, annotations }) => {
    return sections.get(annotations.runbook_url)?.includes(`\`${alert}\``) !== true;
  });
  expect(unexplained).toEqual([]);
});

test("the page names no alert that doesn't exist", () => {
  const named = new Set(read(page).match(/(?<=`)Proglog\w+/g));
  expect(named).toEqual(new Set(alertRules.map(({ alert }) => alert)));
});
