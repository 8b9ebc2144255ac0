/**
 * docs/troubleshooting.md says what to do about every finding and alert. Error codes are explained
 * in docs/reference/errors.md (errors.test.ts).
 */
import { expect, test } from "vitest";

import { findingTable } from "../../../src/service/explain/types.ts";
import { alertRules } from "../../deploy/monitoring/alerts.ts";
import { read } from "../tidy/tree.ts";

const page = "docs/troubleshooting.md";

/** The text below each heading that `mark` starts, by the link to the heading. */
function sectionsOf(path: string, mark: RegExp): Map<string, string> {
  return new Map(
    read(path)
      .split(mark)
      .slice(1)
      .map((section) => {
        const [heading = "", ...lines] = section.split("\n");
        const anchor = heading.toLowerCase().replaceAll("'", "").replaceAll(" ", "-");
        return [`${path}#${anchor}`, lines.join("\n")];
      }),
  );
}

const sections = sectionsOf(page, /^## /m);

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

/** Users still run the alert rules, charts and nodes that have these links. Never remove one. */
const releasedLinks = [
  "docs/guide/production.md#rename-a-queue",
  "docs/operate/damage.md#an-entry-stops-every-node",
  "docs/operate/damage.md#members-differ",
  "docs/operate/damage.md#the-cluster-has-lost-entries",
  "docs/operate/kubernetes.md#if-a-pod-is-down",
  "docs/troubleshooting.md#a-certificate-is-refused",
  "docs/troubleshooting.md#a-limit-is-nearly-reached",
  "docs/troubleshooting.md#a-member-is-behind",
  "docs/troubleshooting.md#a-member-is-silent",
  "docs/troubleshooting.md#a-node-doesnt-run",
  "docs/troubleshooting.md#a-node-is-overloaded",
  "docs/troubleshooting.md#a-reader-falls-behind",
  "docs/troubleshooting.md#a-schedule-is-late",
  "docs/troubleshooting.md#a-token-is-refused-or-a-removed-one-still-works",
  "docs/troubleshooting.md#an-erasure-doesnt-end",
  "docs/troubleshooting.md#compaction-falls-behind",
  "docs/troubleshooting.md#data-is-damaged",
  "docs/troubleshooting.md#jobs-dont-run",
  "docs/troubleshooting.md#many-appends-fail",
  "docs/troubleshooting.md#members-differ",
  "docs/troubleshooting.md#repeats-are-appended-again",
  "docs/troubleshooting.md#the-backup-is-in-doubt",
  "docs/troubleshooting.md#the-bucket-fails",
  "docs/troubleshooting.md#the-bucket-isnt-used",
  "docs/troubleshooting.md#the-disk-is-filling-up",
  "docs/troubleshooting.md#the-disk-is-full",
  "docs/troubleshooting.md#the-scrub-is-overdue",
  "docs/troubleshooting.md#there-are-two-leaders",
  "docs/troubleshooting.md#there-is-no-leader",
  "docs/troubleshooting.md#writes-time-out",
];

test("the links in released alerts and messages lead to a section", () => {
  const broken = releasedLinks.filter(
    (link) => !sectionsOf(link.replace(/#.*/, ""), /^#+ /m).has(link),
  );
  expect(broken).toEqual([]);
});

test("the page that released charts name for an upgrade exists", () => {
  expect(read("docs/reference/releases.md")).toMatch(/^# Upgrade /);
});
