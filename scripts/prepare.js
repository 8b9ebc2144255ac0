/**
 * npm runs this script after it has installed the dependencies, and before it packs the package. It
 * builds what dist lacks, so that every installed package has its code and its types. After
 * `npm ci` it only writes src/gen, so that editors and single tests work at once.
 *
 * It's plain JavaScript, because it also runs if the development dependencies aren't installed.
 */
import { execSync } from "node:child_process";
import { existsSync } from "node:fs";

const run = (command) => execSync(command, { stdio: "inherit" });
const hasTools = () => existsSync("node_modules/typescript");

// Whoever runs `npm ci` builds or tests next, and that would build a second time.
const isWanted = process.env.npm_command !== "ci" && !existsSync("dist/testing/index.d.cts");
// In a fresh clone, `npm pack` would otherwise pack no code. npm passes its `--dry-run` on.
if (isWanted && !hasTools() && process.env.npm_command === "pack")
  run("npm ci --include=dev --ignore-scripts --no-dry-run");
// Nodes may be running from dist, so code that is there stays.
const build = existsSync("dist") ? "npm run build -- --only-types" : "npm run build";
if (hasTools()) run(isWanted ? build : "node --import tsx scripts/codegen/generate.ts");
