/**
 * Runs the programs in clients/ with the packages of that folder's lockfile. The packages are kept
 * in the user's cache, and never become dependencies.
 */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
} from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

const source = join(import.meta.dirname, "clients");
const userCache = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");
const cache = join(userCache, "proglog", "kafka-clients");
const noRegistry = /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/;

/** The directory with the packages; undefined if no package registry can be reached. */
export async function installedClients(): Promise<string | undefined> {
  const lockfile = readFileSync(join(source, "package-lock.json"));
  const place = join(cache, createHash("sha256").update(lockfile).digest("hex").slice(0, 16));
  if (existsSync(place)) return place;
  mkdirSync(cache, { recursive: true });
  // Another test may install them at the same time, so only a complete draft gets the name.
  const draft = mkdtempSync(join(cache, "draft-"));
  const flags = ["--ignore-scripts", "--no-engine-strict", "--no-audit", "--no-fund"];
  try {
    for (const name of ["package.json", "package-lock.json"]) {
      cpSync(join(source, name), join(draft, name));
    }
    await promisify(execFile)("npm", ["ci", "--prefix", draft, ...flags], { cwd: draft });
    renameSync(draft, place);
  } catch (error) {
    if (existsSync(place)) return place;
    if (!noRegistry.test(String(error))) throw error;
    return undefined;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return place;
}

export function clientProgram(name: string): string {
  return readFileSync(join(source, name), "utf8");
}
