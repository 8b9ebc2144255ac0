/**
 * Packages that only some tests and scripts need. A folder's lockfile gives their exact versions.
 * They are kept in the user's cache, and never become dependencies: everybody who installs proglog
 * from git would have to download them.
 */
import { exec } from "node:child_process";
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

export const userCache = process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache");

/**
 * Installs the packages of a folder, unless the cache has them.
 *
 * @param source A folder with a package.json, whose name also names the cache, and its lockfile.
 * @returns The directory that has their `node_modules`.
 * @throws Error with npm's output, such as ENOTFOUND if no registry can be reached.
 */
export async function installOnDemand(source: string): Promise<string> {
  const manifest = readFileSync(join(source, "package.json"), "utf8");
  const cache = join(userCache, "proglog", (JSON.parse(manifest) as { name: string }).name);
  const lockfile = readFileSync(join(source, "package-lock.json"));
  const place = join(cache, createHash("sha256").update(lockfile).digest("hex").slice(0, 16));
  if (existsSync(place)) return place;
  mkdirSync(cache, { recursive: true });
  // Another process may install them at the same time, so only a complete draft gets the name.
  const draft = mkdtempSync(join(cache, "draft-"));
  try {
    for (const name of ["package.json", "package-lock.json"]) {
      cpSync(join(source, name), join(draft, name));
    }
    // On Windows, only a shell can start npm.
    const flags = "--ignore-scripts --no-engine-strict --no-audit --no-fund";
    await promisify(exec)(`npm ci --prefix . ${flags}`, { cwd: draft });
    renameSync(draft, place);
  } catch (error) {
    if (!existsSync(place)) throw error;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return place;
}

/** Like `installOnDemand`, but returns undefined if no package registry can be reached. */
export async function installIfOnline(source: string): Promise<string | undefined> {
  try {
    return await installOnDemand(source);
  } catch (error) {
    if (!isOffline(error)) throw error;
    return undefined;
  }
}

/** True if npm has failed because it reached no registry. */
export function isOffline(error: unknown): boolean {
  return /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)\b/.test(String(error));
}
