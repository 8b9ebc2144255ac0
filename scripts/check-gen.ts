/**
 * Checks that the generated files are up to date. src/gen and the descriptors are generated from
 * proto/. scripts/options.ts and scripts/monitoring.ts write the other files.
 *
 * It never writes into the tree. It exits with 1 and lists the stale files if there are any.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { descriptorsModule, descriptorsPath } from "./descriptors.js";
import { monitoringFiles } from "./monitoring.js";
import { optionFiles } from "./options.js";

const descriptors = "proto/descriptors.binpb";

function filesUnder(directory: string): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(directory.length + 1))
    .sort();
}

function sameBytes(left: string, right: string): boolean {
  return existsSync(left) && existsSync(right) && readFileSync(left).equals(readFileSync(right));
}

function buf(...args: string[]): void {
  execFileSync("node_modules/.bin/buf", args, { stdio: ["ignore", "inherit", "inherit"] });
}

const fresh = mkdtempSync(join(tmpdir(), "proglog-gen-"));
try {
  const freshDescriptors = join(fresh, "descriptors.binpb");
  buf("generate", "--output", fresh);
  buf("build", "--as-file-descriptor-set", "--exclude-source-info", "--output", freshDescriptors);
  const freshGen = join(fresh, "src/gen");
  // buf writes the directories of src/gen. The files beside them come from our own scripts.
  const ofBuf = filesUnder("src/gen").filter((name) => name.includes("/"));
  const names = new Set([...filesUnder(freshGen), ...ofBuf]);
  const stale = [...names]
    .filter((name) => !sameBytes(join(freshGen, name), join("src/gen", name)))
    .map((name) => join("src/gen", name));
  if (!sameBytes(freshDescriptors, descriptors)) stale.push(descriptors);
  const modules = new Map([
    ...(await optionFiles()),
    ...(await monitoringFiles()),
    [descriptorsPath, descriptorsModule()],
  ]);
  for (const [path, text] of modules) {
    if (!existsSync(path) || readFileSync(path, "utf8") !== text) stale.push(path);
  }
  for (const name of stale) process.stderr.write(`stale: ${name}\n`);
  if (stale.length > 0) {
    process.stderr.write("Run `npm run gen` and commit the result.\n");
    process.exitCode = 1;
  }
} finally {
  rmSync(fresh, { recursive: true, force: true });
}
