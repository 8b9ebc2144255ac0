/** The README's figures are those of docs/internals/performance.md, the bad ones too. */
import { expect, test } from "vitest";

import { read } from "../tidy/tree.js";
import { tablesOf } from "./tables.js";

function rowsOf(path: string, firstHeading: string): readonly (readonly string[])[] {
  return tablesOf(path).find(({ header }) => header[0] === firstHeading)?.rows ?? [];
}

const page = "docs/internals/performance.md";
const nameIn = (cell = ""): string | undefined => cell.split(/\W/)[0];

test("the README has both ratios for each other system", () => {
  const measured = rowsOf(page, "system").map(([name, , one, many]) => [nameIn(name), one, many]);
  const shown = rowsOf("README.md", "compared with");
  expect(measured).not.toEqual([]);
  expect(shown.map(([name, one, many]) => [nameIn(name), one, many])).toEqual(measured);
});

test("the README has the ratio of processed jobs", () => {
  const rates = rowsOf(page, "queue").map((row) => Number(row[2]?.replace(/\s/g, "")));
  const [ours = 0, theirs = 0] = rates;
  const text = read("README.md").replace(/\s+/g, " ");
  expect(text).toContain(`${(ours / theirs).toFixed(1)} times as many jobs`);
});

test.each(["200 clients", "20 clients"])("the README has the range of ratios for %s", (shape) => {
  const rows = rowsOf(page, shape);
  expect(rows).not.toEqual([]);
  for (const peer of new Set(rows.map((row) => row[2]))) {
    const ratios = rows
      .filter((row) => row[2] === peer)
      .map((row) => Number.parseFloat(row[4] ?? ""));
    const ends = new Set([Math.min(...ratios), Math.max(...ratios)]);
    const range = Array.from(ends, (ratio) => ratio.toFixed(2)).join("–");
    expect(read("README.md").replace(/\s+/g, " ")).toContain(`${range} against ${peer ?? ""}`);
  }
});

test("the README has the figures for cloud disks", () => {
  const medianMs = rowsOf(page, "time of a call, in ms")[0]?.[2] ?? "";
  const rate = rowsOf(page, "calls per second")[0]?.[1] ?? "";
  const text = read("README.md").replace(/\s+/g, " ");
  expect(text).toContain(`takes ${medianMs} ms, and 256 appends in flight reach ${rate} a second`);
});
