import { Semaphore } from "../../../../src/common/semaphore.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { WorkBudget } from "../../../../src/common/work-budget.ts";
import type { Disk } from "../../../../src/storage/disk/disk.ts";
import { OpenRuns } from "../../../../src/storage/keys/key-run.ts";
import { narrowKeys } from "../../../../src/storage/keys/key-width.ts";

/** What the indexes of a node share. */
export function sharedParts(disk: Disk, openMax = 100) {
  const merges = new Semaphore({ placesMax: 2, waitingMax: Infinity });
  return {
    disk,
    merges,
    width: narrowKeys,
    open: new OpenRuns(openMax),
    budget: new WorkBudget(systemClock),
  };
}
