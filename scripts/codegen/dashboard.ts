/**
 * Makes src/gen/dashboard-assets.ts, which has the dashboard's files as text.
 *
 * The build only compiles TypeScript, so the files that browsers get must be in a module. They are
 * bundled and minified.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { build } from "esbuild";

const sources = resolve(import.meta.dirname, "../../src/dashboard");

/** The first line also has the file's name, and must still fit into 100 columns. */
const lineLengthMax = 76;

const head = `/**
 * The dashboard's files as browsers get them, by name. scripts/codegen generates this module
 * from src/dashboard.
 */

export const dashboardAssets: Readonly<Record<string, string>> = {
`;

const notice =
  "/*! Contains Preact and uPlot. Licences: dist/THIRD-PARTY-LICENSES.txt of proglog. */";

/** A source file with everything that it imports, and the names of the packages among that. */
export async function bundled(
  name: string,
): Promise<{ readonly text: string; readonly packages: string[] }> {
  const { outputFiles, metafile } = await build({
    entryPoints: [join(sources, name)],
    bundle: true,
    format: "esm",
    target: "es2022",
    minify: true,
    banner: { js: notice },
    metafile: true,
    write: false,
  });
  const packages = Object.keys(metafile.inputs).flatMap(
    (path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? [],
  );
  return { text: outputFiles[0]?.text ?? "", packages: [...new Set(packages)] };
}

function withoutIndentation(name: string): string {
  return readFileSync(join(sources, name), "utf8").replace(/^[ \t]+/gm, "");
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
export async function assetsModule(): Promise<string> {
  const served = {
    "dashboard.css": (await bundled("dashboard.css")).text,
    "icon.svg": withoutIndentation("icon.svg"),
    "index.html": withoutIndentation("index.html"),
    "main.js": (await bundled("main.tsx")).text,
  };
  const entries = Object.entries(served).map(([name, text]) => `  "${name}": ${literal(text)},\n`);
  return `${head}${entries.join("")}};\n`;
}
