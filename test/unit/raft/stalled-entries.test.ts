/**
 * A leader whose heartbeats arrive, while its entries don't (rule R-E13). Its followers run a
 * release before 0.9.0, so it has to step down by itself.
 */
import { expect, test } from "vitest";

import { LoneCore, only } from "./lone-core.js";

const electionTicks = 10;

/** Ticks while both followers answer with this index. @returns The ticks until a step down. */
function ticksAsLeader(core: LoneCore, index: (tick: number) => number, ticksMax = 1000): number {
  for (let tick = 1; tick <= ticksMax; tick += 1) {
    const [change] = only(core.tick(), "stateChanged");
    if (change !== undefined) {
      expect(change.cause).toBe("entries-stalled");
      return tick;
    }
    for (const from of core.others) core.appendAnswer({ from, index: index(tick) });
  }
  return Infinity;
}

function withProposals(count: number): LoneCore {
  // slow-commits.test.ts has the rule for commits that take longer than clients wait.
  const core = new LoneCore({ commitTicksMax: Infinity }).lead();
  for (let id = 1; id <= count; id += 1) core.propose(id);
  core.sync();
  return core;
}

function loseEntries(core: LoneCore): LoneCore {
  for (const peer of core.others) core.step({ type: "unreachable", peer });
  return core;
}

test("doesn't treat entries as stalled if the followers are only slow", () => {
  expect(ticksAsLeader(withProposals(1), () => 1)).toBe(Infinity);
});

test("steps down after three election timeouts, and doesn't campaign for a while", () => {
  const core = loseEntries(withProposals(1));
  expect(ticksAsLeader(core, () => 1)).toBe(3 * electionTicks + 2);
  core.tick(5 * electionTicks - 1);
  expect(core.raft.role).toBe("follower");
  core.tick(2 * electionTicks + 1);
  expect(core.raft.role).toBe("preCandidate");
});

test("keeps the lead while the followers store entries, however slowly", () => {
  const core = withProposals(30);
  expect(ticksAsLeader(core, (tick) => 1 + Math.floor(tick / (4 * electionTicks)))).toBe(Infinity);
});

test("keeps the lead while there is nothing to store", () => {
  expect(ticksAsLeader(withProposals(0), () => 1)).toBe(Infinity);
});

test("keeps the lead if the entries reach a quorum", () => {
  const core = withProposals(1);
  for (let tick = 0; tick < 20 * electionTicks; tick += 1) {
    core.tick();
    core.others.forEach((from, at) => core.appendAnswer({ from, index: at === 0 ? 2 : 1 }));
  }
  expect(core.raft.role).toBe("leader");
});

test.each([
  [5, 5],
  [101, 3],
])("if it leads again after %i timeouts, it waits for %i", (pause, timeouts) => {
  const core = loseEntries(withProposals(1));
  ticksAsLeader(core, () => 1);
  core.tick(pause * electionTicks);
  core.lead();
  core.propose(2);
  core.sync();
  const held = core.raft.status().lastIndex - 1;
  expect(ticksAsLeader(loseEntries(core), () => held)).toBe(timeouts * electionTicks + 2);
});

test("steps down even if the other follower waits for a snapshot", () => {
  const core = new LoneCore().win();
  core.appendAnswer({ from: "2", index: 1 });
  core.step({ type: "applied", index: 1 });
  core.step({ type: "compact", index: 1 });
  core.propose(1);
  core.sync();
  loseEntries(core);
  const tick = (): void => {
    core.tick();
    core.appendAnswer({ from: "2", index: 1 });
    core.appendAnswer({ from: "3", index: 0 });
  };
  for (let count = 0; count < 3 * electionTicks; count += 1) tick();
  expect(core.raft.status().followers[1]).toMatchObject({ state: "snapshot" });
  for (let count = 0; count < 3 * electionTicks; count += 1) tick();
  expect(core.raft.role).toBe("follower");
});

test("steps down with a hung disk if the only voter on an older release is silent", () => {
  const core = new LoneCore().lead();
  core.propose(1);
  for (let tick = 0; tick < 4 * electionTicks; tick += 1) {
    core.appendAnswer({ from: "2", index: core.raft.status().lastIndex, fitness: "fit" });
    core.tick();
  }
  expect(core.raft.role).toBe("follower");
});
