/** The generated reference of the API. `npm run lint` checks that it's up to date. */
import { expect, test } from "vitest";

import { subjects } from "../../../scripts/api-subjects.ts";
import { commandKeys, optionKeys } from "../../../src/agent/options/options.ts";
import { anchorOf } from "../tidy/links.ts";
import { read } from "../tidy/tree.ts";
import { sectionAt } from "./sections.ts";
import { membersIn, tablesOf } from "./tables.ts";

const index = read("docs/reference/api.md");
const pageOf = (file: string): string => read(`docs/reference/api/${file}`);
const all = subjects.map(({ file }) => pageOf(file)).join("");

/** Each export with its members, from the lists that surface.test.ts compares with the code. */
const surface = ["proglog", "http", "testing"].flatMap((entry) => {
  const [values = "", list = ""] = read(`test/repo/surface/${entry}.txt`).split("\n\n");
  return list
    .trimEnd()
    .split(/\n(?! )/)
    .map((block) => {
      const [name = ""] = block.split("\n");
      // A program can't reach the static members of a class that is exported only as a type.
      const lines = values.split(/\W+/).includes(name) ? block.replaceAll(" static ", " ") : block;
      return { name, members: lines.match(/(?<=^ {2})(\w+|\[[\w.]+]|"[^"]+")(?=\??: )/gm) ?? [] };
    });
});

test("the index opens with Client, and links to every export", () => {
  const linked: string[] = index.match(/(?<=^\[)\w+/gm) ?? [];
  expect(linked[0]).toBe("Client");
  expect(linked).toEqual(all.match(/(?<=^## )\w+$(?!\n\n(Not exported|Import it as))/gm));
  expect(new Set(linked)).toEqual(new Set(surface.map(({ name }) => name)));
});

test("every member of every export is in its type's section, or is linked from there", () => {
  const missing = surface.flatMap(({ name, members }) => {
    const found = membersIn(name);
    return members.filter((member) => !found.includes(member)).map((one) => `${name}.${one}`);
  });
  expect(surface.flatMap(({ members }) => members).length).toBeGreaterThan(1000);
  // These two are marked as @internal.
  expect(missing).toEqual(["TestNode.end", "TestNode.life"]);
});

test("no member is described twice", () => {
  const described = [...all.matchAll(/^- `(\w+).*<br>\n((?: {2}.+\n)+)/gm)]
    .map(([, name, comment = ""]) => [name, ...comment.trim().split(/\s+/)])
    // Unrelated members may have the same short comment, such as "Its unique id."
    .filter((words) => words.length > 10)
    .map((words) => words.join(" "));
  expect(described.length).toBeGreaterThan(200);
  expect(described.filter((text, nth) => described.indexOf(text) !== nth)).toEqual([]);
});

test.for(subjects)("$file opens with its main names", ({ file, main }) => {
  const titles = pageOf(file).match(/(?<=^## ).+/gm);
  expect(titles?.slice(0, main.length)).toEqual(main);
});

test("NodeOptions has each option of a node, with its type and a link to its default", () => {
  const ofCommand: readonly string[] = commandKeys;
  expect(membersIn("NodeOptions")).toEqual(optionKeys.filter((key) => !ofCommand.includes(key)));
  const section = sectionAt("docs/reference/api/node.md#nodeoptions");
  expect(section).toContain("- `dataDir?: string`\n");
  expect(section).toContain("(../../reference/options.md)");
  const rows = tablesOf("docs/reference/options.md").flatMap((table) => table.rows);
  const rowOf = (key: string) => rows.find(([names]) => names?.endsWith(`<br>\`${key}\``));
  expect(membersIn("NodeOptions").filter((key) => rowOf(key) === undefined)).toEqual([]);
  expect(rowOf("dataDir")).toContain("`./proglog-data`");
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
  expect(calls.length).toBeGreaterThan(140);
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
