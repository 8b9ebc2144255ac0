/**
 * Lists and reads the project's own files, for tests.
 *
 * It walks the directory instead of asking git, so it also works in an unpacked archive.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";

/** The root of the project. */
export const root = resolve(import.meta.dirname, "../../..");

const foreign = new Set(["node_modules", "dist", "coverage", ".git", "proglog-data"]);

/** Returns the paths of all files under a directory, relative to the root and sorted. */
export function filesUnder(directory: string): string[] {
  const found: string[] = [];
  const pending = [join(root, directory)];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    for (const entry of readdirSync(next, { withFileTypes: true })) {
      if (foreign.has(entry.name)) continue;
      const path = join(next, entry.name);
      if (entry.isDirectory()) pending.push(path);
      else if (entry.isFile()) found.push(relative(root, path));
    }
  }
  return found.sort();
}

/** Returns the text of a file. */
export function read(path: string): string {
  return readFileSync(join(root, path), "utf8");
}

/** Returns the TypeScript files under src, except generated ones. */
export function sourceFiles(): string[] {
  return filesUnder("src").filter((path) => /\.tsx?$/.test(path) && !path.startsWith("src/gen/"));
}
