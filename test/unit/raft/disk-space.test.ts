/** Voters whose disks are full (rule R-E15). */
import { expect, test } from "vitest";

import type { Fitness } from "../../../src/raft/index.ts";
import { decodeMessage, encodeMessage } from "../../../src/rpc/peer/raft-codec.ts";
import { LoneCore, only, sent } from "./lone-core.ts";

/** What the other voters say that they can spare. One that is missing is down. */
type Spare = Record<string, number | "nothing said">;

/** Ticks until the role changes, while the others answer that they have the log up to `index`. */
function run(
  core: LoneCore,
  spare: Spare,
  ticks: number,
  index = () => 1,
  fitness: Fitness = "fit",
) {
  for (let tick = 0; tick < ticks; tick += 1) {
    for (const [from, bytes] of Object.entries(spare)) {
      const room = typeof bytes === "number" && { spareBytes: bytes };
      core.appendAnswer({ from, index: index(), fitness, ...room });
    }
    const effects = core.tick();
    const [change] = only(effects, "stateChanged");
    if (change) return { cause: change.cause, to: sent(effects, "timeoutNow")[0]?.to };
  }
  return undefined;
}

function waitingLeader(voters?: string[]): LoneCore {
  const core = new LoneCore({ commitTicksMax: 100 }, voters).lead();
  core.propose(1);
  return core;
}

test.each<[Spare, string[]]>([
  [{ 2: 0, 3: 101 }, []],
  [{ 2: 0, 3: "nothing said" }, []],
  [{ 2: 0, 3: 100 }, ["2", "3"]],
  [{ 2: 0 }, ["2"]],
  [{ 2: 101 }, []],
])("with %j to spare, the voters %j block 100 bytes", (spare, blocking) => {
  const core = new LoneCore().lead();
  run(core, spare, 12);
  expect(core.raft.blockingVoters(() => 100)).toEqual(blocking);
});

test("a voter needs disk space for the entries that it still lacks", () => {
  const core = waitingLeader();
  const neededBytes = (index: number) => 100 * (2 - index);
  run(core, { 2: 0, 3: 50 }, 1);
  expect(core.raft.blockingVoters(neededBytes)).toEqual(["2", "3"]);
  run(core, { 2: 0, 3: 50 }, 1, () => 2);
  expect(core.raft.blockingVoters(neededBytes)).toEqual([]);
});

test("a voter that is installing a snapshot doesn't count as having disk space", () => {
  const core = new LoneCore().win();
  core.appendAnswer({ from: "2", index: 1, spareBytes: 0 });
  core.step({ type: "applied", index: 1 });
  core.step({ type: "compact", index: 1 });
  core.appendAnswer({ from: "3", index: 0 });
  expect(core.raft.status().followers[1]).toMatchObject({ state: "snapshot", keepsUp: false });
  expect(core.raft.blockingVoters(() => 0)).toEqual(["2"]);
  core.appendAnswer({ from: "3", index: 1 });
  expect(core.raft.blockingVoters(() => 0)).toEqual([]);
});

test("a leader that is delayed by a full voter doesn't hand over while two others are silent", () => {
  const core = waitingLeader(["1", "2", "3", "4", "5"]);
  core.sync();
  for (let tick = 0; tick < 200; tick += 1) {
    core.appendAnswer({ from: "3", index: 2 });
    expect(run(core, { 2: 0 }, 1)).toBeUndefined();
  }
});

test("a new leader learns from votes which disks are full, and doesn't rely on silent voters", () => {
  const core = new LoneCore().lead();
  while (core.raft.role !== "preCandidate") core.tick();
  core.voteAnswer({ from: "2", term: core.raft.term + 1, preVote: true });
  core.sync();
  core.voteAnswer({ from: "2", spareBytes: 0 });
  expect(core.raft.blockingVoters(() => 0)).toEqual(["2"]);
});

test("a leader with slow commits never asks a full voter to take over, even on a retry", () => {
  const core = waitingLeader();
  core.sync();
  expect(run(core, { 2: 0, 3: 1 }, 200)).toEqual({ cause: "commits-slow", to: "3" });
  core.tick(11);
  expect(sent(core.appendAnswer({ from: "2", spareBytes: 0 }), "timeoutNow")).toEqual([]);
});

test.each([true, false])("a leader stays if most voters are full (it syncs: %s)", (syncs) => {
  const core = waitingLeader(["1", "2", "3", "4", "5"]);
  if (syncs) core.sync();
  for (let tick = 0; tick < 1000; tick += 1) {
    core.appendAnswer({ from: "5", index: core.raft.status().lastIndex });
    expect(run(core, { 2: 0, 3: 0, 4: 0 }, 1)).toBeUndefined();
  }
});

test.each<[Spare, string | undefined]>([
  [{ 2: 0, 3: 1 }, "3"],
  [{ 2: 0, 3: 0 }, undefined],
])("with %j to spare, a leader whose disk hangs hands over to %s", (spare, to) => {
  const core = waitingLeader();
  const lastIndex = () => core.raft.status().lastIndex;
  expect(run(core, spare, 90, lastIndex, "reads-stuck")).toEqual({ cause: "disk-stalled", to });
});

test("a full voter campaigns an election timeout later than the others", () => {
  const ticksOf = (isFull: boolean): number => {
    const core = new LoneCore();
    let ticks = 0;
    for (; core.raft.role === "follower"; ticks += 1) core.step({ type: "tick", isFull });
    return ticks;
  };
  expect(ticksOf(true) - ticksOf(false)).toBe(10);
});

test.each([{}, { spareBytes: 0 }, { spareBytes: 7 }])("%j arrives with an answer", (room) => {
  const head = { from: "2", to: "1", term: 1, ...room };
  const place = { index: 1, conflictTerm: 0, conflictIndex: 0, round: 0 };
  for (const answer of [
    { ...head, type: "voteResponse", granted: true, preVote: false },
    { ...head, type: "appendResponse", rejected: false, ...place },
  ] as const)
    expect(decodeMessage(encodeMessage(answer), answer)).toEqual(answer);
});
