/** Planted bugs in the raise of an old disk format. */
import { formatFor, formatVersionMin } from "../../../src/common/formats.ts";
import type { Mutant } from "./mutant.ts";

export const upgradeMutants: readonly Mutant[] = [
  {
    name: "upgrade-appends-overtake-the-raise",
    rule: "R-L1",
    why: "a new leader's first appends are stored and applied by the rules of an old format",
    file: "src/replica/replica.ts",
    find: "if (this.formats.isPending) {",
    replace: "if (false) {",
    needs: ({ upgrade }) => (upgrade?.format ?? Infinity) < formatVersionMin,
  },
  {
    name: "upgrade-raise-waits-for-an-append",
    rule: "R-E15",
    why: "a cluster with full disks never raises its format, so it can't delete anything",
    file: "src/replica/replica.ts",
    find: "this.formats.isPending && this.#hasAppliedOwnEntry",
    replace: "false",
    needs: ({ upgrade }) => upgrade?.staysFull === true && upgrade.format < formatVersionMin,
  },
  {
    name: "upgrade-leaves-old-members-behind",
    rule: "R-L1",
    why: "a leader starts a format that a member of the last release can't read",
    file: "src/replica/formats.ts",
    find: "if (format > this.#min) this.#checkMembers(format);",
    replace: "",
    needs: ({ upgrade }) => upgrade?.isRolling === true && upgrade.format === formatVersionMin,
  },
  {
    name: "upgrade-never-reaches-the-newest-format",
    rule: "R-L1",
    why: "an upgraded cluster keeps the rules of the last release",
    file: "src/replica/replica.ts",
    find: "void this.formats.raiseWhenAllCan(signal)",
    replace: "void signal",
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
