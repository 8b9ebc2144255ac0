/** Scaling up on a disk that has space for only some of the new replicas. */
import { expect, test } from "vitest";

import { ComposeWorld, timeoutMs } from "./compose-world.ts";

/** One replica, on a disk with this much free space above the reserve, in multiples of its slot. */
async function crowded(copies: number, seed = 1) {
  const world = new ComposeWorld(seed);
  world.add();
  await world.settle();
  const { disk } = world.shared;
  const slotBytes = await world.done(world.bytesOf(String(world.slotNames[0])));
  disk.capacityBytes = disk.fileSystem.usedBytes() + world.reserveBytes + copies * slotBytes;
  const runningCount = () => world.replicas.filter(({ core }) => core !== undefined).length;
  return { world, disk, runningCount };
}

// A slot has two files of the Raft log, and each node may need one more.
test.each([
  { copies: 0.5, added: 1, fitting: 0 },
  { copies: 1.5, added: 3, fitting: 0 },
  { copies: 2.5, added: 1, fitting: 1 },
  { copies: 2.5, added: 4, fitting: 1 },
  { copies: 4, added: 3, fitting: 2 },
  { copies: 5.5, added: 6, fitting: 3 },
  { copies: 9, added: 4, fitting: 4 },
])(
  "new replicas start only if they fit, and leave the reserve: %j",
  async ({ copies, added, fitting }) => {
    const { world, disk, runningCount } = await crowded(copies, added);
    let leastBytes = Infinity;
    world.onStep = () => (leastBytes = Math.min(leastBytes, disk.roomBytes()));
    world.add(added);
    await world.pass(100 * timeoutMs);
    await world.append();
    expect(runningCount()).toBe(1 + fitting);
    expect(leastBytes).toBeGreaterThanOrEqual(world.reserveBytes);
    expect(world.events.includes("slot-lacks-space")).toBe(fitting < added);
    expect(world.replicas.flatMap(({ failure }) => failure ?? [])).toEqual([]);

    await world.stop();
    // A learner that isn't started again needs no rescue, so only this removes it.
    world.deadServerAfter = 5;
    world.add();
    await world.settle();
  },
);

test("a waiting replica joins once there is space", async () => {
  const { world, disk, runningCount } = await crowded(1);
  world.add(2);
  await world.pass(100 * timeoutMs);
  expect(runningCount()).toBe(1);
  disk.capacityBytes *= 10;
  await world.settle();
});

test("a waiting replica takes a slot that has become free, instead of running it as a guest", async () => {
  const { world } = await crowded(1);
  world.add();
  await world.pass(100 * timeoutMs);
  world.replica(0).kill();
  await world.settle();
  expect(world.events).not.toContain("guest-starting");
});

test("existing slots start even if the disk is down to its reserve", async () => {
  const world = new ComposeWorld();
  world.add(3);
  await world.settle();
  await world.stop();
  const { disk } = world.shared;
  disk.capacityBytes = disk.fileSystem.usedBytes() + world.reserveBytes;
  world.add(3);
  await world.until("the replicas are the whole cluster", () => world.isSettled);
  expect(world.events).not.toContain("slot-lacks-space");
});

test.each([1, 2, 3])(
  "on a full disk, a replica takes the slot with the records (%i)",
  async (seed) => {
    const world = new ComposeWorld(seed);
    world.add();
    await world.settle();
    const voterId = world.replica(0).host.node?.id;
    // The new members stop before they have these records.
    const added = world.add(3);
    await world.until(
      "they have joined",
      () => world.replica(0).core?.replica.status().configuration.learners.length !== 0,
    );
    for (const replica of added) replica.kill();
    for (let count = 0; count < 20; count += 1) await world.append();
    await world.stop();
    const { disk } = world.shared;
    disk.capacityBytes = disk.fileSystem.usedBytes() + world.reserveBytes;
    const [only] = world.add();
    await world.until("it runs", () => only?.core !== undefined);
    expect(only?.host.node?.id).toBe(voterId);
  },
);
