/**
 * Planted bugs that the simulator or a review has found in proglog before, and bugs in the memory
 * of producers (src/machine/producers.ts).
 */
import type { Mutant } from "./mutant.js";
import { keepNothing } from "./tunings.js";

export const foundMutants: readonly Mutant[] = [
  {
    name: "two-transfers-in-one-place",
    rule: "R-S4",
    why: "a snapshot is fetched into the files of another snapshot, which is being installed",
    file: "src/replica/snapshot/snapshot-installing.ts",
    find: "if (this.#installing !== undefined) {\n      this.#parts.dispatch",
    replace: "if (false) {\n      this.#parts.dispatch",
    tuning: keepNothing,
  },
  {
    name: "producers-left-out-of-the-checkpoint",
    rule: "R-S1",
    why: "a retry after a restart, or on a node built from a snapshot, is appended again",
    file: "src/machine/state-machine.ts",
    find: "producers: this.#producers.states(),",
    replace: "producers: [],",
  },
  {
    name: "duplicate-answered-with-the-end",
    killer: "test/unit/replica/proposals.test.ts",
    rule: "R-P1",
    why: "a retry gets a wrong offset, not the offset of the first copy",
    file: "src/replica/proposals.ts",
    find: "const { offset, count, timestampMs } = repeat.original;",
    replace: "const { count, timestampMs } = repeat.original;\n      const offset = 0;",
  },
];
