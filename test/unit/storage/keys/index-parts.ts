import { Semaphore } from "../../../../src/common/semaphore.js";
import { systemClock } from "../../../../src/common/system.js";
import { WorkBudget } from "../../../../src/common/work-budget.js";
import type { Disk } from "../../../../src/storage/disk/disk.js";
import { OpenRuns } from "../../../../src/storage/keys/key-run.js";
import { narrowKeys } from "../../../../src/storage/keys/key-width.js";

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
