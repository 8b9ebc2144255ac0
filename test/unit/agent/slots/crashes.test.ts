/**
 * A replica is killed, or loses power, at each step of a claim, a rescue and a deletion. The next
 * replica must then serve every record, and leave nothing else in the volume.
 */
import { expect, test } from "vitest";

import type { CrashMode } from "../../../../src/testing/simulated/disk.ts";
import { stride } from "../../../support/sample.ts";
import { ComposeWorld } from "./compose-world.ts";

const modes: readonly CrashMode[] = ["kill", "lose-unsynced", "keep-some"];
/** The steps of the nodes themselves are many, and other tests crash at each of them. */
const nodeStepsPerCrash = stride(41);

/** Starts one replica on the volume of `earlier`. @returns The steps before which it crashed. */
async function crashAtEachStep(earlier: ComposeWorld): Promise<string[]> {
  const steps: string[] = [];
  for (let nth = 0; ; nth += 1) {
    const world = new ComposeWorld(1, earlier);
    let [count, nodeCount] = [0, 0];
    world.onStep = (step, by) => {
      if (by === "node" && (nodeCount += 1) % nodeStepsPerCrash !== 0) return;
      if ((count += 1) <= nth) return;
      world.onStep = () => undefined;
      steps.push(step);
      world.crash(modes[nth % modes.length] ?? "kill");
    };
    world.add();
    await world.until("it crashes or settles", () => steps.length > nth || world.isSettled);
    if (steps.length === nth) return steps;
    world.add();
    await world.settle();
  }
}

test("the first claim", async () => {
  const steps = await crashAtEachStep(new ComposeWorld());
  expect(steps.join("\n")).toMatch(/^makeDirectory new-[^]*^rename new-[^]*^rename .*address/m);
});

test("a rescue, and the deletion of the guests' slots", async () => {
  const earlier = new ComposeWorld(2);
  earlier.add(3);
  await earlier.settle();
  await earlier.stop();
  const steps = await crashAtEachStep(earlier);
  expect(steps.join("\n")).toMatch(/^dismiss[^]*^rename slot-\w+\/data$[^]*^removeTree slot-/m);
});
