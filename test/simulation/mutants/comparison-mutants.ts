/** Planted bugs that make the members' comparison raise a false alarm. */
import type { Mutant } from "./mutant.js";

export const comparisonMutants: readonly Mutant[] = [
  {
    name: "comparison-counts-the-order-of-fields",
    rule: "R-L1",
    why: "a member stops serving because it has loaded its rows from a checkpoint",
    file: "src/machine/state-digest.ts",
    find: "Object.keys(value).sort()",
    replace: "Object.keys(value)",
  },
  {
    name: "comparison-counts-a-member-without-checksums",
    rule: "R-L1",
    why: "a member that lags is taken for one that differs",
    file: "src/service/comparing/survey.ts",
    find: 'answers.filter(({ tables }) => "logs" in tables)',
    replace: "answers",
  },
];
