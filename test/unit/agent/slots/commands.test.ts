/** Random commands at random moments, even while the cluster forms or is being rescued. */
import { test } from "vitest";

import { stride } from "../../../support/sample.ts";
import { ComposeWorld } from "./compose-world.ts";

const seeds = Array.from({ length: 40 / stride(10) }, (_, at) => at + 1);

async function runCommand(world: ComposeWorld): Promise<void> {
  const { random, replicas } = world;
  const some = replicas.filter(() => random.chance(0.5));
  const commands: (() => unknown)[] = [
    () => world.add(replicas.length < 4 ? 2 : 0),
    () => some.forEach((replica) => replica.kill()),
    () => world.crash("keep-some"),
    async () => world.stop(some),
    async () => world.stop(),
  ];
  await commands[Math.floor(random.between(0, commands.length))]?.();
  if (world.replicas.length === 0) world.add(random.chance(0.5) ? 1 : 2);
}

test.each(seeds)("the replicas become the whole cluster, with seed %i", async (seed) => {
  const world = new ComposeWorld(seed);
  world.deadServerAfter = 20;
  world.add(3);
  for (let step = 0; step < 6; step += 1) {
    await world.pass(world.random.between(0, step === 0 ? 800 : 5000));
    if (world.isSettled) await world.append();
    await runCommand(world);
  }
  // A dead voter isn't removed if an even number would remain.
  if (world.replicas.length % 2 === 0) world.add();
  await world.settle();
});
