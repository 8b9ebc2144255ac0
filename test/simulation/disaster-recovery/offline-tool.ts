/** The ports of a command that works on a disk while no node runs. */
import type { Random } from "../../../src/common/random.js";
import type { BootstrapParts } from "../../../src/restore/bootstrap.js";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.js";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.js";
import { SimulatedProcess } from "../../../src/testing/simulated/process.js";
import type { World } from "../world.js";

export function toolOn(
  world: World,
  disk: SimulatedDisk,
  random: Random,
): Omit<BootstrapParts, "nodeName"> {
  return {
    disk,
    openCheckpoints: async () => Promise.resolve(new SimulatedCheckpoints(disk)),
    clock: new SimulatedProcess(world.simulation),
    random,
    raftLogFileBytes: world.plan.options.raftLogFileBytes,
  };
}
