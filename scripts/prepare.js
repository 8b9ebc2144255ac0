/**
 * npm runs this script after it has installed the dependencies, and before it packs the package. It
 * builds what dist lacks, so that every installed package has its code and its types. `npm pack`
 * also replaces a build that is older than the source. After `npm ci` it only writes src/gen, so
 * that editors and single tests work at once.
 *
 * It's plain JavaScript, because it also runs if the development dependencies aren't installed.
 */
import { execSync } from "node:child_process";
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const run = (command) => execSync(command, { stdio: "inherit" });
const hasTools = () => existsSync("node_modules/typescript");

/** True if dist has no code, or if its source has changed since. */
function isOutdated() {
  const built = statSync("dist/proglog.cdx.json", { throwIfNoEntry: false });
  const sources = readdirSync("src", { recursive: true })
    .filter((name) => /^(?!gen[/\\]).*\.\w+$/.test(name))
    .map((name) => join("src", name));
  const inputs = ["package.json", "proto/descriptors.binpb", ...sources];
  return built === undefined || inputs.some((path) => statSync(path).mtimeMs > built.mtimeMs);
}

const isPacking = process.env.npm_command === "pack";
// Nodes may be running from dist, so an install keeps the code that is there.
const needsCode = isPacking ? isOutdated() : !existsSync("dist");
// Whoever runs `npm ci` builds or tests next, and that would build a second time.
const isWanted =
  process.env.npm_command !== "ci" && (needsCode || !existsSync("dist/testing/index.d.cts"));
// In a fresh clone, `npm pack` would otherwise pack no code. npm passes its `--dry-run` on.
if (isWanted && !hasTools() && isPacking) run("npm ci --include=dev --ignore-scripts --no-dry-run");
const build = needsCode ? "npm run build" : "npm run build -- --only-types";
if (hasTools()) run(isWanted ? build : "node scripts/codegen/generate.ts");
