/**
 * When a leader proposes the writes that it has gathered. They wait only if it has a backlog and is
 * short of processor time.
 */
import { expect, onTestFinished, test, vi } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import { ProposalBatcher } from "../../../src/replica/proposal-batching.ts";
import { manualClock } from "../storage/simulated.ts";
import { append, ReplicaNet } from "./replica-net.ts";

/** A leader that has just proposed an entry, after it has measured its load. */
function leader(activeShare: number, hasBacklog: boolean) {
  const clock = Object.assign(manualClock(), {
    defer: (run: () => void) => run(),
    activeMs: (): number => activeShare * clock.now(),
  });
  const world = { clock, hasBacklog, ran: "" };
  const batcher = new ProposalBatcher(clock, () => world.hasBacklog);
  for (const ms of [0, 0, 100]) {
    clock.advance(ms);
    batcher.add(() => undefined);
  }
  for (const name of "ab") batcher.add(() => (world.ran += name));
  return Object.assign(world, { batcher });
}

test.each([
  [0.5, true, "ab"],
  [1, false, "ab"],
  [0.7, true, ""],
])("with a load of %d and backlog %s, it proposes %j at once", (share, hasBacklog, ran) => {
  expect(leader(share, hasBacklog).ran).toBe(ran);
});

test("later writes don't prolong the wait for an entry that takes long", () => {
  const world = leader(1, true);
  world.clock.advance(11);
  world.batcher.add(() => (world.ran += "c"));
  world.batcher.maybeRelease();
  expect(world.ran).toBe("");
  world.clock.advance(1);
  expect(world.ran).toBe("abc");
});

test("the wait ends with the backlog, and leaves no timer", () => {
  const world = leader(1, true);
  world.hasBacklog = false;
  world.batcher.maybeRelease();
  expect([world.ran, world.clock.pendingCount]).toEqual(["ab", 0]);
});

test("a command doesn't overtake an append that is held back", async () => {
  const net = new ReplicaNet(3, 1);
  const replica = await net.startVoters();
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await net.close();
  });
  const turn = async () => new Promise<void>((resolve) => systemClock.defer(resolve));
  // Time stands still, the leader is loaded, and its entries stay under way.
  vi.spyOn(systemClock, "now").mockReturnValue(systemClock.now());
  vi.spyOn(systemClock, "activeMs").mockReturnValue(Infinity);
  vi.spyOn(systemClock, "setTimer").mockReturnValue({ cancel: () => undefined });
  net.cut("n1");
  const calls: Promise<unknown>[] = [];
  for (let round = 0; round < 2; round += 1) {
    for (let at = 0; at < 8; at += 1) calls.push(append(replica, ["backlog"]));
    await turn();
  }
  calls.push(append(replica, ["held"]));
  await turn();
  const { lastIndex } = replica.status();
  calls.push(replica.trim([[0, 0]]));
  void Promise.allSettled(calls);
  expect(replica.status().lastIndex).toBe(lastIndex + 2);
});
