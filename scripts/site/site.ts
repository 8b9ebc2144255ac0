/**
 * `npm run docs` makes a site of the manual with VitePress, and serves it to this machine.
 *
 * `--port N` chooses the port. `--out DIR` writes the site there instead of serving it, and
 * `--base /PATH/` is for a site that isn't at the root of its server.
 */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

import { installOnDemand } from "../../test/support/on-demand.ts";
import { collectPages } from "./pages.ts";

const { out, base, port } = parseArgs({
  options: {
    out: { type: "string" },
    base: { type: "string", default: "/" },
    port: { type: "string", default: "4173" },
  },
}).values;

const place = await installOnDemand(join(import.meta.dirname, "../on-demand/site"));
// VitePress looks for its packages beside the pages, so both go into a temporary project.
const draft = realpathSync(mkdtempSync(join(tmpdir(), "proglog-site-")));
process.on("exit", () => rmSync(draft, { recursive: true, force: true }));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
symlinkSync(join(place, "node_modules"), join(draft, "node_modules"), "junction");

const config = JSON.stringify(new URL("config.ts", import.meta.url).href);
const files = collectPages()
  // Vite would bundle a plain import, and the bundle couldn't find the project's root.
  .set(".vitepress/config.mjs", `const url = ${config}; export default (await import(url)).config;`)
  .set("tools.mjs", `export { build } from "vitepress"; export { preview } from "vite";`);
for (const [path, content] of files) {
  mkdirSync(dirname(join(draft, path)), { recursive: true });
  writeFileSync(join(draft, path), content);
}

const { build, preview } = await import(pathToFileURL(join(draft, "tools.mjs")).href);
// VitePress empties this directory, so it's never the user's.
const outDir = join(draft, ".vitepress", "dist");
await build(draft, { base });
if (out === undefined) {
  const address = { host: "127.0.0.1", port: Number(port) };
  const server = await preview({
    root: draft,
    base,
    appType: "mpa",
    build: { outDir },
    preview: address,
  });
  console.log(`The manual is at ${String(server.resolvedUrls.local[0])}`);
} else cpSync(outDir, out, { recursive: true });
