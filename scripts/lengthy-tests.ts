/**
 * Reads and writes test/lengthy.txt: the files of unit tests that cost too much for `npm test`.
 * The suite `lengthy` runs them.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const folder = join(import.meta.dirname, "..", "test");
const path = join(folder, "lengthy.txt");
const heading = "# Written by `npm run test:sort`. Don't edit it by hand.";

/** A file with more processor time than this is lengthy. */
const quickMsMax = 1000;
/** `npm test` has these and all of Raft's, whatever they cost. */
const alwaysQuick = new Set([
  "formats/open",
  "formats/priorities",
  "repo/surface/surface",
  "repo/tidy/layers",
  "simulation/families",
  "unit/http/append",
  "unit/membership/formation",
  "unit/replica/replica",
  "unit/storage/commit-log/commit-log",
  "unit/storage/raft-log/raft-log",
]);

/** Their paths under test/, without `.test.ts`. */
export function lengthyTests(): string[] {
  return readFileSync(path, "utf8")
    .split(/\r?\n/)
    .filter((line) => line !== "" && !line.startsWith("#"));
}

/** Sorts the measured files anew. The others stay where they are. */
export function writeLengthyTests(processorMs: ReadonlyMap<string, number>): void {
  const names = new Set(lengthyTests());
  for (const [file, ms] of processorMs) {
    const name = file.replace(/^test\/(.*)\.test\.ts$/, "$1");
    const isCore = alwaysQuick.has(name) || name.startsWith("unit/raft/");
    if (ms > quickMsMax && !isCore) names.add(name);
    else names.delete(name);
  }
  const kept = [...names].filter((name) => existsSync(join(folder, `${name}.test.ts`)));
  writeFileSync(path, `${[heading, ...kept.sort()].join("\n")}\n`);
}
