/** The generated reference of the API. `npm run lint` checks that it's up to date. */
import { expect, test } from "vitest";

import { optionKeys } from "../../../src/agent/options/options.js";
import { read } from "../tidy/tree.js";
import { membersIn } from "./tables.js";

const page = read("docs/reference/api.md");

test("NodeOptions has each option of a node, with its type and its default", () => {
  expect(membersIn("NodeOptions")).toEqual(optionKeys.filter((key) => key !== "config"));
  expect(page).toMatch(/^- `dataDir: string`<br>\n.+ Default: `.\/proglog-data`/m);
});

test("a type's name links to the only section with that name", () => {
  const titles: string[] = page.match(/(?<=^### ).+/gm) ?? [];
  const links = [...page.matchAll(/\[(\w+)\]\(#(.+?)\)/g)];
  const wrong = links.filter(
    ([, name, anchor]) => titles.filter((title) => title.toLowerCase() === anchor).join() !== name,
  );
  expect(links).not.toEqual([]);
  expect(wrong.map(([link]) => link)).toEqual([]);
});

test("no type has become `any` because the generator skips a module", () => {
  expect(page.match(/^- `[^`]*\bany\b[^`]*`/gm)).toBeNull();
});
