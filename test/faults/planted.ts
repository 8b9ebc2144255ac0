/**
 * The planted bugs that `--plant` offers. The scenarios find each of them within a few seeds. Most
 * others need a feature or a search that only `npm run test:mutants` has.
 */
import type { Mutant } from "../simulation/mutants/mutant.ts";
import { mutants } from "../simulation/mutants/mutants.ts";

export const defaultBug = "follower-reads-at-its-own-commit-index";

const names = new Set([
  defaultBug,
  "follower-acknowledges-before-its-sync",
  "leader-counts-what-it-has-not-synced",
  "done-when-written",
  "vote-without-looking-at-the-log",
  "unknown-called-applied",
  "called-not-applied-on-losing-leadership",
]);

export const offeredBugs: readonly Mutant[] = mutants.filter(({ name }) => names.has(name));
