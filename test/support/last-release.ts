/**
 * A built checkout of the last release, for tests of mixed versions. It comes from this clone's
 * history, and is kept in the user's cache.
 */
import { exec } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { isOffline, userCache } from "./on-demand.ts";

/** The commit of 0.13.0. */
const commit = "56978d47";
const root = join(import.meta.dirname, "../..");

async function run(command: string, cwd: string): Promise<unknown> {
  return promisify(exec)(command, { cwd });
}

/** @returns The checkout, or what this machine lacks to make it. */
export async function buildLastRelease(): Promise<string | { lacks: "history" | "registry" }> {
  const cache = join(userCache, "proglog", "releases");
  const place = join(cache, commit);
  if (existsSync(place)) return place;
  const hasCommit = await run(`git cat-file -e ${commit}`, root).then(Boolean, () => false);
  if (!hasCommit) return { lacks: "history" };
  mkdirSync(cache, { recursive: true });
  const draft = mkdtempSync(join(cache, "draft-"));
  try {
    await run(`git archive ${commit} | tar -x -C "${draft}"`, root);
    await run("npm ci --ignore-scripts --no-audit --no-fund && npm run build -- --no-types", draft);
    renameSync(draft, place);
    return place;
  } catch (error) {
    if (isOffline(error)) return { lacks: "registry" };
    throw error;
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}
