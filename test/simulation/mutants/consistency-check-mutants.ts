/** Planted bugs that make the members' comparison raise a false alarm. */
import type { Mutant } from "./mutant.ts";

export const consistencyCheckMutants: readonly Mutant[] = [
  {
    name: "comparison-takes-the-newest-state",
    rule: "R-L1",
    why: "members that have applied different numbers of entries seem to differ",
    file: "src/replica/retained-states.ts",
    find: "digestOf(kept.state)",
    replace: "digestOf(this.#parts.machine()?.capture() ?? kept.state)",
  },
  {
    name: "comparison-counts-a-member-without-checksums",
    rule: "R-L1",
    why: "a member that lags is taken for one that differs",
    file: "src/service/consistency-check/collect-checksums.ts",
    find: 'answers.filter(({ tables }) => "logs" in tables)',
    replace: "answers",
  },
];
