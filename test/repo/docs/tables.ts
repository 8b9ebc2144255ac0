/**
 * Reads the tables of a Markdown page as cells, for tests that compare a page with the code.
 * Padding and line widths don't matter, so Prettier may reformat the page.
 */
import { filesUnder, read } from "../tidy/tree.ts";

/** A table: the cells of its header, and those of each row. */
export interface Table {
  readonly header: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** Splits a line into cells. A `|` inside a cell is written `\|`. */
function cellsOf(line: string): string[] {
  const cells = line.split(/(?<!\\)\|/).slice(1, -1);
  return cells.map((cell) => cell.trim().replaceAll("\\|", "|"));
}

/** Returns every table of a page, in order. */
export function tablesOf(path: string): Table[] {
  const blocks = read(path).match(/(?:^\|.*\|\n)+/gm) ?? [];
  return blocks.map((block) => {
    const [header = [], , ...rows] = block.trimEnd().split("\n").map(cellsOf);
    return { header, rows };
  });
}

/** Returns the rows of all tables on the page with exactly this header. */
export function rowsUnder(path: string, ...header: string[]): (readonly string[])[] {
  const same = tablesOf(path).filter((table) => table.header.join("|") === header.join("|"));
  return same.flatMap(({ rows }) => rows);
}

/** Returns the name in a cell that contains only a name in code style. */
export function codeIn(cell: string | undefined): string {
  return /^`([^`]+)`$/.exec(cell ?? "")?.[1] ?? "";
}

let apiSections: readonly string[] | undefined;

/** The text of a type's section in the API reference. Empty if there is none. */
function apiSectionOf(type: string): string {
  apiSections ??= filesUnder("docs/reference/api").flatMap((path) => read(path).split("\n## "));
  return apiSections.find((text) => text.startsWith(`${type}\n`)) ?? "";
}

/** The names of the members that a type's section describes itself. */
function describedIn(type: string): string[] {
  const item = new RegExp(`^- \`(?:${type}\\.)?(\\w+|\\[[\\w.]+]|"[^"]+")(?:\\??:|[(<])`, "gm");
  const names = [...apiSectionOf(type).matchAll(item)].map(([, name = ""]) => name);
  return names.filter((name) => name !== type);
}

/**
 * The names of the members that a reader finds from a type's section in the API reference: there,
 * or by following its links. A name after "As in" counts only if the linked section describes it.
 */
export function membersIn(type: string): string[] {
  const section = apiSectionOf(type);
  const bases = section.match(/(?<=^(- `extends |- All members of \[|An alias of \[))\w+/gm) ?? [];
  const shared = [...section.matchAll(/^- As in \[(\w+)](.+)/gm)].flatMap(
    ([, home = "", list = ""]) => {
      const named: string[] = list.match(/(?<=[:,] `)(\w+|\[[\w.]+])/g) ?? [];
      return describedIn(home).filter((name) => named.includes(name));
    },
  );
  return [...new Set([...describedIn(type), ...shared, ...bases.flatMap(membersIn)])];
}
