/** The ports of a command that works on a disk while no node runs. */
import type { Random } from "../../../src/common/random.ts";
import type { BootstrapParts } from "../../../src/restore/bootstrap.ts";
import { SimulatedCheckpoints } from "../../../src/testing/simulated/checkpoints.ts";
import type { SimulatedDisk } from "../../../src/testing/simulated/disk.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import type { World } from "../world.ts";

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
