/** The generated reference of the API. `npm run lint` checks that it's up to date. */
import { expect, test } from "vitest";

import { subjects } from "../../../scripts/api-subjects.ts";
import { commandKeys, optionKeys } from "../../../src/agent/options/options.ts";
import { anchorOf } from "../tidy/links.ts";
import { read } from "../tidy/tree.ts";
import { membersIn } from "./tables.ts";

const index = read("docs/reference/api.md");
const pageOf = (file: string): string => read(`docs/reference/api/${file}`);
const all = subjects.map(({ file }) => pageOf(file)).join("");

test("the index opens with Client, and links to every export", () => {
  const linked: string[] = index.match(/(?<=^\[)\w+/gm) ?? [];
  expect(linked[0]).toBe("Client");
  expect(linked).toEqual(all.match(/(?<=^## )\w+(?=\n\nFrom )/gm));
});

test.for(subjects)("$file opens with its main names", ({ file, main }) => {
  const titles = pageOf(file).match(/(?<=^## ).+/gm);
  expect(titles?.slice(0, main.length)).toEqual(main);
});

test("NodeOptions has each option of a node, with its type and its default", () => {
  const ofCommand: readonly string[] = commandKeys;
  expect(membersIn("NodeOptions")).toEqual(optionKeys.filter((key) => !ofCommand.includes(key)));
  expect(all).toMatch(/^- `dataDir\?: string`<br>\n.+ Default: `.\/proglog-data`/m);
});

test("a type's name links to the only section with that name", () => {
  const titles: string[] = all.match(/(?<=^## ).+/gm) ?? [];
  const links = [...all.matchAll(/\[(\w+)\]\([\w.-]*#(.+?)\)/g)];
  const wrong = links.filter(
    ([, name, anchor]) => titles.filter((title) => title.toLowerCase() === anchor).join() !== name,
  );
  expect(links).not.toEqual([]);
  expect(wrong.map(([link]) => link)).toEqual([]);
});

test("no type has become `any` because the generator skips a module", () => {
  expect(all.match(/^- `[^`]*\bany\b[^`]*`/gm)).toBeNull();
});

test("each method is under a heading with its type and its name", () => {
  const calls = all.split(/^## /m).flatMap((section) => {
    const [owner = ""] = section.split("\n");
    return section.split(/^### /m).flatMap((part) => {
      const [heading] = part.split("\n");
      const names = part.match(/(?<=^- `)(new )?[\w.[\]]+(?=(<[^`]*>)?\([^`]*\): )/gm) ?? [];
      return names.map((name) => ({ owner, heading, name: name.replace(`${owner}.`, "") }));
    });
  });
  const misplaced = calls.filter(({ owner, heading, name }) => {
    if (name === owner) return heading !== owner;
    return heading !== (name.startsWith("new ") ? `\`${name}()\`` : `${owner}: \`${name}()\``);
  });
  expect(calls.length).toBeGreaterThan(200);
  expect(misplaced).toEqual([]);
});

test.for(subjects)("no two headings of $file have the same anchor", ({ file }) => {
  const anchors = (pageOf(file).match(/(?<=^#+ ).+/gm) ?? []).map(anchorOf);
  expect(anchors).toEqual([...new Set(anchors)]);
});

test.for([
  "Client: `connect()`",
  "Client: `transaction()`",
  "ClientLog: `produce()`",
  "ClientLog: `consume()`",
  "KeyStream: `update()`",
  "Queue: `add()`",
  "Queue: `work()`",
  "Queue: `result()`",
])("%s has one example", (heading) => {
  const text = all.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`));
  expect(text?.match(/^```js$/gm)).toHaveLength(1);
});
