/**
 * The run that found each planted bug last time. Almost any change of the code changes what a seed
 * does, so these runs are only tried first, and are never committed.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import type { Trial } from "./mutant-runner.ts";

const path = join(import.meta.dirname, "../../../node_modules/.cache/proglog/kills.json");

/** By the name of the bug. */
export function cachedKills(): Readonly<Record<string, Trial>> {
  try {
    return JSON.parse(readFileSync(path, "utf8")) as Record<string, Trial>;
  } catch {
    // Without a readable cache, the search only takes longer.
    return {};
  }
}

export function cacheKill(name: string, trial: Trial): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${JSON.stringify({ ...cachedKills(), [name]: trial }, null, 2)}\n`);
}
