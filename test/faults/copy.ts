/**
 * Builds a copy of the code for the real nodes. The checkout never changes, not even its dist,
 * from which other nodes may be running. And a dist that is out of date is never tested.
 */
import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { withEdits } from "../simulation/mutants/mutant.ts";
import type { Edit } from "../simulation/mutants/mutant.ts";

const root = join(import.meta.dirname, "../..");
const needed = [
  "package.json",
  "tsconfig.json",
  "bin",
  "proto",
  "src",
  "scripts/build.ts",
  "scripts/codegen",
];

/** @returns The directory of the built copy, in the temporary directory. */
export async function buildCopy(edits: readonly Edit[]): Promise<string> {
  const copy = mkdtempSync(join(tmpdir(), "proglog-copy-"));
  for (const path of needed) cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
  for (const file of new Set(edits.map((edit) => edit.file))) {
    const path = join(copy, file);
    writeFileSync(path, withEdits(file, readFileSync(path, "utf8"), edits));
  }
  // The commands are among the bundles, and don't need the library.
  const words = ["scripts/build.ts", "--bundles"];
  const building = promisify(execFile)(process.execPath, words, { cwd: copy });
  process.prependOnceListener("exit", () => building.child.kill("SIGKILL"));
  await building;
  return copy;
}
