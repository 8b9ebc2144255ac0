/** Disks that pause and links that are slow (rules R-E9, R-R10). */
import { expect, test } from "vitest";

import type { Effect } from "../../../src/raft/index.ts";
import { LoneCore, only, sent } from "./lone-core.ts";

/** Unfit followers don't replace a failing leader, so it has to step down by itself. */
const fitness = "reads-stuck";

/** Ticks while the followers answer with this index. */
function run(core: LoneCore, ticks: number, index: number): Effect[] {
  return Array.from({ length: ticks }, () => [
    ...core.tick(),
    ...core.others.flatMap((from) => core.appendAnswer({ from, index, fitness })),
  ]).flat();
}

function appendsTo(peer: string, effects: readonly Effect[]) {
  return only(effects, "send").flatMap(({ message }) =>
    message.type === "appendRequest" && message.to === peer ? [message] : [],
  );
}

test.each([
  ["before", 1],
  ["just after", 2],
])("the leader stays if all disks pause %s the followers store its entry", (_, index) => {
  const core = new LoneCore().lead();
  core.propose(1);
  // Until its commits have taken longer than clients wait.
  run(core, 660, index);
  expect(core.raft.status()).toMatchObject({ role: "leader", lastIndex: 3 });
  run(core, 20, index);
  expect(core.raft.role).toBe("follower");
});

test("the leader stays if its disk resumes a little later than the others", () => {
  const core = new LoneCore().lead();
  core.propose(1);
  run(core, 100, 1);
  run(core, 15, 3);
  core.sync();
  run(core, 100, 3);
  expect(core.raft.role).toBe("leader");
});

test("the leader hands over if only its disk hangs", () => {
  const core = new LoneCore().lead();
  core.propose(1);
  run(core, 11, 2);
  expect(sent(run(core, 22, 3), "timeoutNow")).toHaveLength(1);
  expect(core.raft.role).toBe("follower");
});

test("the leader hands over if its disk hangs, and it hears only one follower", () => {
  const core = new LoneCore().lead();
  core.propose(1);
  const effects = Array.from({ length: 33 }, () => [
    ...core.tick(),
    ...core.appendAnswer({ from: "3", index: core.raft.status().lastIndex, fitness }),
  ]);
  expect(sent(effects.flat(), "timeoutNow")).toMatchObject([{ to: "3" }]);
});

test("entries that are still in flight aren't sent again", () => {
  const core = new LoneCore().lead();
  const effects = [...core.propose(1), ...core.sync(), ...run(core, 100, 1)];
  expect(appendsTo("2", effects).flatMap(({ entries }) => entries)).toHaveLength(1);
});

test("a probe that is repeated has no entries", () => {
  const core = new LoneCore().lead();
  core.tick(11);
  core.win();
  const appends = appendsTo("2", run(core, 20, 0));
  expect(appends.filter(({ prevIndex }) => prevIndex === 1)).not.toEqual([]);
  expect(appends.flatMap(({ entries }) => entries)).toEqual([]);
});

test("appends that wait behind others don't replace heartbeats", () => {
  const core = new LoneCore({ inflight: { countMax: 99, bytesMax: 99 } }).lead();
  const effects = Array.from({ length: 8 }, () => [...core.propose(1), ...core.tick()]).flat();
  expect(appendsTo("2", effects).filter(({ entries }) => entries.length === 0)).toHaveLength(4);
});

test("a read doesn't wait for the round of an earlier tick, which can't confirm it", () => {
  const core = new LoneCore().lead();
  core.step({ type: "read", readId: 1 });
  core.step({ type: "read", readId: 2 });
  expect(appendsTo("2", core.tick())).toMatchObject([{ round: 2 }]);
  for (const round of [1, 2]) {
    const ready = only(core.appendAnswer({ index: 1, round }), "readReady");
    expect(ready).toMatchObject([{ readId: round }]);
  }
});
