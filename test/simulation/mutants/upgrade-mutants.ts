/** Planted bugs in the raise of an old disk format. */
import { formatFor } from "../../../src/common/formats.ts";
import type { Mutant } from "./mutant.ts";

export const upgradeMutants: readonly Mutant[] = [
  {
    name: "upgrade-appends-overtake-the-raise",
    rule: "R-L1",
    why: "a new leader's first appends are stored and applied by the rules of an old format",
    file: "src/replica/replica.ts",
    find: "if (this.formats.isPending) {",
    replace: "if (false) {",
  },
  {
    name: "upgrade-raise-waits-for-an-append",
    rule: "R-E15",
    why: "a cluster with full disks never raises its format, so it can't delete anything",
    file: "src/replica/replica.ts",
    find: "this.formats.isPending && this.#hasAppliedOwnEntry",
    replace: "false",
    needs: ({ upgrade }) => upgrade?.staysFull === true,
  },
  {
    name: "upgrade-forgets-idempotency-keys",
    rule: "R-C6",
    why: "a retry of an append from before the upgrade is stored again",
    file: "src/state-machine/producers.ts",
    find: "pages.adopt(this.#keys);",
    replace: "",
    needs: ({ upgrade }) => (upgrade?.format ?? Infinity) < formatFor.keyPages,
  },
];
