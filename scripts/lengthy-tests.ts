/**
 * Reads and writes test/lengthy.txt: the files of unit tests that cost too much for `npm test`.
 * The suite `lengthy` runs them.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const folder = join(import.meta.dirname, "..", "test");
const path = join(folder, "lengthy.txt");
const heading = "# Written by `npm run test:sort`. Don't edit it by hand.";

/** What a file of tests costs. Its time on the clock includes its waits. */
interface Cost {
  readonly processorMs: number;
  readonly clockMs: number;
}

/** A file that costs more than either of these is lengthy. */
const quickCostMax: Cost = { processorMs: 250, clockMs: 1500 };
/** `npm test` has these and Raft's, apart from the unfair search, whatever they cost. */
const alwaysQuick = new Set([
  "formats/open",
  "formats/priorities",
  "repo/tidy/layers",
  "repo/tidy/tidy",
  "unit/gateway/log",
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

/** Sorts the measured files again. The others stay where they are. */
export function writeLengthyTests(costs: ReadonlyMap<string, Cost>): void {
  const names = new Set(lengthyTests());
  for (const [file, { processorMs, clockMs }] of costs) {
    const name = file.replace(/^test\/(.*)\.test\.ts$/, "$1");
    const isCore = alwaysQuick.has(name) || /^unit\/raft\/(?!unfair\/)/.test(name);
    const isCostly = processorMs > quickCostMax.processorMs || clockMs > quickCostMax.clockMs;
    if (isCostly && !isCore) names.add(name);
    else names.delete(name);
  }
  const kept = [...names].filter((name) => existsSync(join(folder, `${name}.test.ts`)));
  writeFileSync(path, `${[heading, ...kept.sort()].join("\n")}\n`);
}
