/** The runs of a search. Each commit has seeds of its own, so a search is new but repeatable. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";

import { runOf } from "../families.ts";
import type { FamilyName, SeedRun } from "../families.ts";

const unitsMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };

/** Reads how long a search is: a time such as `10m`, or a number of seeds. */
export function searchLength(text: string): { readonly ms: number; readonly seeds: number } {
  const [, count, unit = ""] = /^([1-9]\d*)([smh]?)$/.exec(text) ?? [];
  if (count === undefined)
    throw new Error("--search needs a number of seeds, or a time such as 30s, 10m or 2h");
  const ms = Number(count) * (unitsMs[unit] ?? Infinity);
  return { ms, seeds: unit === "" ? Number(count) : Infinity };
}

/** The hash of the commit that is checked out. */
export function commitHash(): string {
  const options = { cwd: import.meta.dirname, encoding: "utf8" } as const;
  return execFileSync("git", ["rev-parse", "HEAD"], options).trim();
}

export function firstSeedOf({ commit, salt }: { commit: string; salt: string }): number {
  return createHash("sha256").update(`${commit} ${salt}`).digest().readUInt32BE();
}

/** Gives each family one seed after the other, until `isOver` returns true. */
export function* searchRuns(
  families: readonly FamilyName[],
  firstSeed: number,
  isOver: () => boolean,
): Generator<SeedRun, void, undefined> {
  for (let seed = firstSeed; ; seed += 1) {
    for (const family of families) {
      if (isOver()) return;
      yield runOf(family, seed);
    }
  }
}
