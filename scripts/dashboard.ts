/**
 * Makes src/gen/dashboard-assets.ts, which has the dashboard's files as text.
 *
 * The build only compiles TypeScript, so the files that browsers get must be in a module. They are
 * bundled and minified, which leaves a third of the bytes. After a change in src/http/dashboard, run
 * `npm run gen`; a test fails until then.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { buildSync } from "esbuild";

const root = resolve(import.meta.dirname, "..");
const sources = join(root, "src/http/dashboard");
/** The module, relative to the root of the project. */
export const assetsPath = "src/gen/dashboard-assets.ts";

/** The first line also has the file's name, and must still fit into 100 columns. */
const lineLengthMax = 76;

const head = `/**
 * The dashboard's files as browsers get them, by name. scripts/dashboard.ts generates this module
 * from src/http/dashboard.
 */

export const dashboardAssets: Readonly<Record<string, string>> = {
`;

/** The files that nodes serve, and how each is minified. main.js includes the other modules. */
const served: Readonly<Record<string, (path: string) => string>> = {
  "dashboard.css": bundled,
  "icon.svg": withoutIndentation,
  "index.html": page,
  "main.js": bundled,
};

/** The file with everything that it imports. */
function bundled(path: string): string {
  const shape = { bundle: true, format: "esm", charset: "utf8" } as const;
  const options = { ...shape, minify: true, write: false } as const;
  return buildSync({ ...options, entryPoints: [path] }).outputFiles[0]?.text ?? "";
}

/** Elements that start a line of their own, so that spaces around their tags don't matter. */
const blocks =
  "head|meta|title|link|body|header|main|noscript|div|section|form|fieldset|legend|h[123]|p|" +
  "dl|dt|dd|table|caption|thead|tbody|tr|th|td|figure|figcaption|details|summary|footer";
const spaceBefore = new RegExp(`>\\n(?=</?(?:${blocks})\\b)`, "g");
const spaceAfter = new RegExp(`(</?(?:${blocks})\\b[^>]*>)\\n`, "g");

/** Removes spaces that don't matter in the page or the picture. */
function withoutIndentation(path: string): string {
  const text = readFileSync(path, "utf8").replace(/^[ \t]+|\n\s*(?=\/?>)/gm, "");
  return text.replace(spaceBefore, ">").replace(spaceAfter, "$1");
}

/** The page, without the quotes and slashes that HTML doesn't need. */
function page(path: string): string {
  const text = withoutIndentation(path).replace(/\s*\/>/g, ">");
  return text.replace(/(?<=<[^<>]*=)"([\w-]+)"/g, "$1");
}

/** The text as a template literal. Long lines are broken with a backslash at their end. */
function literal(text: string): string {
  const escaped = text.trim().replace(/[\\`]|\$(?=\{)/g, "\\$&");
  let written = "";
  let length = 0;
  for (const [unit] of escaped.matchAll(/\\?[\s\S]/gu)) {
    if (length >= lineLengthMax && unit !== "\n") {
      written += "\\\n";
      length = 0;
    }
    written += unit;
    length = unit === "\n" ? 0 : length + unit.length;
  }
  return `\`${written}\n\``;
}

/** The text of the module. */
export function assetsModule(): string {
  const entries = Object.entries(served).map(
    ([name, shorten]) => `  "${name}": ${literal(shorten(join(sources, name)))},\n`,
  );
  return `${head}${entries.join("")}};\n`;
}
