/** Planted bugs in what a restored or recovered cluster inherits. */
import type { Mutant } from "./mutant.ts";

const schedules = "src/state-machine/queues/schedule-table.ts";
const numbers = "src/restore/advance-counters.ts";

export const restoreMutants: readonly Mutant[] = [
  {
    name: "restore-forgets-the-schedule-counter",
    rule: "R-L12",
    why: "a new schedule overwrites a restored one, and members then differ",
    file: schedules,
    find: "{ ...saved.floors, ...(schedule > 0 && { schedule }) }",
    replace: "{ ...saved.floors, schedule: undefined }",
    // Without these guards, only the behaviour of the cluster shows the bug.
    also: [
      { file: numbers, find: "checkCounters(state);", replace: "" },
      { file: schedules, find: "assert(!this.#hasUniqueNumbers ||", replace: "assert(true ||" },
      { file: schedules, find: "repair(): void {", replace: "repair(): void { return;" },
    ],
  },
  {
    name: "recovery-builds-on-an-unsynced-term",
    rule: "R-P3",
    why: "after a power cut, the only survivor doesn't start",
    file: "src/restore/recover.ts",
    find: "if (!isDamaged) await syncRaftLog(disk, found);",
    replace: "",
    needs: ({ successions }) => successions?.[0] === "recovery",
  },
];
