/** A leader whose commits take longer than clients wait (rule R-E14). */
import { expect, test } from "vitest";

import { decodeMessage, encodeMessage } from "../../../src/rpc/peer/raft-codec.ts";
import { LoneCore, only, sent } from "./lone-core.ts";

const options = { commitTicksMax: 100, handoverPauseTicksMax: 500 };

/** Appends at each tick. The voters that are heard store an entry after `lagTicks`. */
function reign(core: LoneCore, { lagTicks = 150, heard = core.others } = {}) {
  const { commitIndex } = core.raft.status();
  for (let ticks = 0; ticks < 1000; ticks += 1) {
    core.propose(1);
    core.sync();
    const effects = core.tick();
    const [change] = only(effects, "stateChanged");
    if (change) return { ticks, cause: change.cause, to: sent(effects, "timeoutNow")[0]?.to };
    const index = commitIndex + Math.max(0, ticks - lagTicks);
    for (const from of heard) core.appendAnswer({ from, index });
  }
  return undefined;
}

function toldCount(core: LoneCore): number | undefined {
  const [answer] = sent(core.askVote({ preVote: true }), "voteResponse");
  const heard = answer && decodeMessage(encodeMessage(answer), answer);
  return heard?.type === "voteResponse" ? heard.slowLeaders : NaN;
}

test("hands over to the next voter, and doesn't campaign for a while", () => {
  const core = new LoneCore(options, ["2", "1", "3"]).lead();
  expect(reign(core)).toEqual({ ticks: 101, cause: "commits-slow", to: "3" });
  core.tick(45);
  expect(core.raft.role).toBe("follower");
});

test("stays if each commit is in time, although some entries always wait", () => {
  expect(reign(new LoneCore(options).lead(), { lagTicks: 90 })).toBeUndefined();
});

test("without a quorum of other voters, leads until commits have been slow for 60 timeouts", () => {
  expect(reign(new LoneCore(options).lead(), { heard: ["2"] })).toEqual({
    ticks: 601,
    cause: "commits-slow",
    to: "2",
  });
});

test("hands over anyway once a single commit has taken 60 election timeouts", () => {
  const core = new LoneCore(options).lead();
  core.propose(...Array.from({ length: 100 }, () => 1));
  core.sync();
  for (let tick = 0; tick <= 600; tick += 1) {
    expect(only(core.tick(), "stateChanged")).toEqual([]);
    core.appendAnswer({ index: 1 + Math.floor(tick / 10) });
  }
  expect(only(core.tick(), "stateChanged")).toMatchObject([{ cause: "commits-slow" }]);
});

test.each([
  [1, 200],
  [2, 400],
  [3, 500],
  [2000, 500],
])("after %i slow leaders, waits %i ticks and passes the count on", (slowLeaders, ticks) => {
  const core = new LoneCore(options).lead();
  core.voteAnswer({ granted: false, slowLeaders });
  expect(reign(core)?.ticks).toBe(ticks - 1);
  expect(toldCount(core)).toBe(slowLeaders + 1);
});

test("the only voter steps down if its disk hangs for 60 timeouts, and leads once it recovers", () => {
  const core = new LoneCore(options, ["1"]).lead();
  core.propose(1);
  expect(only(core.tick(600), "stateChanged")).toEqual([]);
  expect(only(core.tick(100), "stateChanged")).toMatchObject([{ cause: "commits-slow" }]);
  core.sync();
  expect(core.lead().raft.role).toBe("leader");
});

test("forgets a handover that has helped", () => {
  const core = new LoneCore(options).lead();
  reign(core);
  core.tick(499);
  expect(toldCount(core)).toBe(1);
  core.tick();
  expect(toldCount(core)).toBeUndefined();
});

test("the backoff after slow leaders doesn't delay a failing leader's call for another", () => {
  const core = new LoneCore(options).lead();
  core.voteAnswer({ granted: false, slowLeaders: 3 });
  core.propose(1);
  core.sync();
  for (const peer of core.others) core.step({ type: "unreachable", peer });
  const effects = Array.from({ length: 12 }, () => {
    for (const from of core.others) core.appendAnswer({ from, index: 1 });
    return core.tick();
  });
  expect(sent(effects.flat(), "appendRequest").at(-1)).toMatchObject({ isFailing: true });
});

test("repeats the handover if a member still follows it an election timeout later", () => {
  const core = new LoneCore(options).lead();
  reign(core);
  const asked = () => sent(core.appendAnswer({ from: "3", index: 2 }), "timeoutNow");
  expect(asked()).toEqual([]);
  core.tick(11);
  expect(asked()).toMatchObject([{ to: "3" }]);
});
