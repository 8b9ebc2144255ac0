/**
 * A leader whose heartbeats arrive, while its entries don't (rule R-E13). It says that it's failing,
 * which lets its followers replace it (fitness.test.ts).
 */
import { expect, test } from "vitest";

import type { Effect } from "../../../src/raft/index.ts";
import { LoneCore, sent } from "./lone-core.ts";

const electionTicks = 10;

const saysFailing = (effects: readonly Effect[]): boolean =>
  sent(effects, "appendRequest").some((message) => "isFailing" in message);

/** Ticks while both followers answer with this index. @returns The ticks until the leader fails. */
function ticksUntilFailing(core: LoneCore, index: (tick: number) => number): number {
  for (let tick = 1; tick <= 1000; tick += 1) {
    if (saysFailing(core.tick())) return tick;
    for (const from of core.others) core.appendAnswer({ from, index: index(tick), fitness: "fit" });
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
  expect(ticksUntilFailing(withProposals(1), () => 1)).toBe(Infinity);
});

test("is failing if its entries get lost for an election timeout", () => {
  const core = loseEntries(withProposals(1));
  expect(ticksUntilFailing(core, () => 1)).toBe(electionTicks + 1);
  expect(core.raft.role).toBe("leader");
});

test("isn't failing while the followers store entries, however slowly", () => {
  const core = withProposals(30);
  expect(ticksUntilFailing(core, (tick) => 1 + Math.floor(tick / (4 * electionTicks)))).toBe(
    Infinity,
  );
});

test("isn't failing while there is nothing to store", () => {
  expect(ticksUntilFailing(withProposals(0), () => 1)).toBe(Infinity);
});

test("isn't failing if the entries reach a quorum", () => {
  const core = loseEntries(withProposals(1));
  for (let tick = 0; tick < 20 * electionTicks; tick += 1) {
    expect(saysFailing(core.tick())).toBe(false);
    core.others.forEach((from, at) => core.appendAnswer({ from, index: at === 0 ? 2 : 1 }));
  }
});

test("is failing even if the other follower waits for a snapshot", () => {
  const core = new LoneCore().win();
  core.appendAnswer({ from: "2", index: 1 });
  core.step({ type: "applied", index: 1 });
  core.step({ type: "compact", index: 1 });
  core.propose(1);
  core.sync();
  loseEntries(core);
  const tick = (): Effect[] => {
    const effects = core.tick();
    core.appendAnswer({ from: "2", index: 1 });
    core.appendAnswer({ from: "3", index: 0 });
    return effects;
  };
  for (let count = 0; count < 3 * electionTicks; count += 1) tick();
  expect(core.raft.status().followers[1]).toMatchObject({ state: "snapshot" });
  expect(saysFailing(Array.from({ length: electionTicks }, tick).flat())).toBe(true);
});

test("steps down with a hung disk if its only unfit voter has fallen silent", () => {
  const core = new LoneCore().lead();
  core.appendAnswer({ from: "3", index: 1, fitness: "reads-stuck" });
  core.propose(1);
  for (let tick = 0; tick < 4 * electionTicks; tick += 1) {
    core.appendAnswer({ from: "2", index: core.raft.status().lastIndex, fitness: "fit" });
    core.tick();
  }
  expect(core.raft.role).toBe("follower");
});
