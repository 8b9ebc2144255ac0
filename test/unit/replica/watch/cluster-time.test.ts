/** The rules of the cluster's time: jumps of a node's own clock, and the median of the voters. */
import { expect, test } from "vitest";

import { ClusterTime } from "../../../../src/replica/watch/cluster-time.ts";
import { manualClock } from "../../storage/simulated.ts";

const hourMs = 3_600_000;

/** A node with the voters b and c. `offMs` says how wrong its result is. */
function node(startsAheadMs = 0) {
  const real = manualClock();
  const state = { aheadMs: startsAheadMs, isLeader: true, timestampMs: 0, sleptMs: 0 };
  const clock = { ...real, now: () => real.now(), wallNow: () => real.wallNow() + state.aheadMs };
  const time = new ClusterTime({
    clock: { ...clock, uptimeMs: () => real.now() + state.sleptMs },
    isLeader: () => state.isLeader,
    timestampMs: () => state.timestampMs,
    patienceMs: 65_000,
  });
  time.setOthers(["b", "c"], ["learner", "other"]);
  const offMs = (afterMs = 0): number => {
    real.advance(afterMs);
    return time.nowMs() - real.wallNow();
  };
  const hear = (id: string, aheadMs: number): void => time.hearMember(id, real.wallNow() + aheadMs);
  return { real, state, time, offMs, hear };
}

test.each([hourMs, -hourMs, 3000])("a jump by %i ms counts only after a minute", (jumpMs) => {
  const { state, offMs } = node();
  state.aheadMs = jumpMs;
  expect([offMs(), offMs(60_000)]).toEqual([0, 0]);
  state.aheadMs = 0;
  expect(offMs(1000)).toBe(0);
  state.aheadMs = jumpMs;
  expect([offMs(), offMs(60_000), offMs(5000)]).toEqual([0, 0, jumpMs]);
});

test("a second jump has to last a minute of its own", () => {
  const { state, offMs } = node();
  state.aheadMs = hourMs;
  expect([offMs(), offMs(60_000)]).toEqual([0, 0]);
  state.aheadMs = 2 * hourMs;
  expect([offMs(), offMs(60_000)]).toEqual([0, 0]);
});

test("small corrections count at once, in whole milliseconds", () => {
  const { state, offMs } = node();
  for (const aheadMs of [900, 1800, 1000]) {
    state.aheadMs = aheadMs + 0.25;
    expect(offMs()).toBe(aheadMs);
  }
});

test.each([hourMs, -hourMs])("two voters outvote a leader that is off by %i ms", (aheadMs) => {
  const { offMs, hear } = node(aheadMs);
  hear("b", 0);
  hear("c", 0);
  expect([offMs(), offMs(hourMs)]).toEqual([0, 0]);
});

test.each([hourMs, -hourMs])("three of five voters must agree to shift by %i ms", (aheadMs) => {
  const { real, state, time, offMs, hear } = node();
  state.timestampMs = real.wallNow();
  time.setOthers(["b", "c", "d", "e"], []);
  for (const id of ["b", "c"]) hear(id, aheadMs);
  expect(offMs()).toBe(0);
  hear("d", aheadMs);
  expect(offMs()).toBe(aheadMs);
});

test("one wrong voter and any number of learners don't outvote the leader", () => {
  const { offMs, hear } = node();
  hear("b", 0);
  for (const id of ["c", "learner", "other"]) hear(id, hourMs);
  expect(offMs()).toBe(0);
});

test("the time of a learner counts from the moment of its promotion", () => {
  const { real, state, time, offMs, hear } = node(hourMs);
  state.timestampMs = real.wallNow() + hourMs;
  time.setOthers(["b"], ["c"]);
  hear("b", 0);
  hear("c", -hourMs);
  expect(offMs()).toBe(hourMs);
  time.setOthers(["b", "c"], []);
  expect(offMs()).toBe(0);
});

test("a follower believes at once that the leader's time went back by an hour", () => {
  const { real, state, time, offMs } = node();
  state.isLeader = false;
  time.hearLeader(real.wallNow() + hourMs);
  expect(offMs(500)).toBe(hourMs);
  time.hearLeader(real.wallNow());
  expect(offMs()).toBe(0);
});

test("a message that waited for an hour, while this node was paused, changes nothing", () => {
  const { real, state, time, offMs } = node();
  state.isLeader = false;
  const sentMs = real.wallNow();
  time.hearLeader(sentMs);
  real.advance(hourMs);
  time.hearLeader(sentMs + 500);
  expect(offMs()).toBe(0);
});

test("if two voters disagree, the one that agrees with the former leader wins", () => {
  const { real, time, offMs, hear } = node();
  time.hearLeader(real.wallNow());
  hear("b", -hourMs);
  expect(offMs()).toBe(0);
});

test("a leader that has just started takes the former leader's time from a voter", () => {
  const { real, time, offMs, hear } = node();
  time.hearAgreed(real.wallNow());
  hear("b", -hourMs);
  expect(offMs()).toBe(0);
});

test("the least delayed of the times that voters report is used", () => {
  const { real, time, offMs, hear } = node();
  for (const aheadMs of [-3000, -100, -2000, hourMs]) time.hearAgreed(real.wallNow() + aheadMs);
  expect(time.agreedMs()).toBe(real.wallNow() - 100);
  hear("b", -hourMs);
  expect(offMs()).toBe(0);
});

test.each([
  { aheadMs: -hourMs, isTold: true, isUsed: false },
  { aheadMs: -hourMs, isTold: true, isUsed: true },
  { aheadMs: hourMs, isTold: true, isUsed: true },
  { aheadMs: hourMs, isTold: false, isUsed: true },
])("a delayed vote doesn't skew the time permanently: %j", ({ aheadMs, isTold, isUsed }) => {
  const { real, time, offMs, hear } = node(aheadMs);
  if (isTold) time.hearAgreed(real.wallNow() - 2300);
  hear("b", -2300);
  if (isUsed) expect(offMs()).toBe(-2300);
  hear("b", 0);
  expect(offMs()).toBe(0);
});

test.each([
  ["another clock agrees with the time", "hearAgreed", 3000, 0],
  ["no delay explains the difference", "hearAgreed", 6000, -2000],
  ["a leader has told the time", "hearLeader", 3000, -2000],
] as const)("a clock that is ahead doesn't count if %s", (_, tell, ownMs, otherMs) => {
  const { real, time, offMs, hear } = node(ownMs);
  time[tell](real.wallNow());
  hear("b", otherMs);
  expect(offMs()).toBe(0);
});

test("a voter's report doesn't override the time from the leader", () => {
  const { real, time } = node();
  time.hearAgreed(real.wallNow());
  time.hearLeader(real.wallNow());
  time.hearAgreed(real.wallNow() + 3000);
  expect(time.agreedMs()).toBe(real.wallNow());
});

test("without a former leader, the earlier of two voters counts", () => {
  const { offMs, hear } = node(hourMs);
  hear("b", 0);
  expect(offMs()).toBe(0);
});

test("the earlier of two voters doesn't count if its time is before the newest record", () => {
  const { real, state, offMs, hear } = node();
  hear("b", -hourMs);
  // After a restart, the node learns of the record only when it applies its log.
  expect(offMs()).toBe(-hourMs);
  state.timestampMs = real.wallNow() - 5000;
  expect([offMs(), offMs(hourMs)]).toEqual([0, 0]);
});

test("a record from the future decides nothing between two voters", () => {
  const { real, state, offMs, hear } = node();
  state.timestampMs = real.wallNow() + 2 * hourMs;
  hear("b", hourMs);
  expect(offMs()).toBe(0);
});

test("messages that were held up don't turn the time back", () => {
  const { offMs, hear } = node();
  for (const aheadMs of [0, -30_000]) for (const id of ["b", "c"]) hear(id, aheadMs);
  expect(offMs()).toBe(0);
});

test("a follower has the leader's time, and believes a correction to that time at once", () => {
  const { real, state, time, offMs } = node(hourMs);
  state.isLeader = false;
  time.hearLeader(real.wallNow());
  expect([offMs(), time.ownMs() - real.wallNow()]).toEqual([0, hourMs]);
  state.aheadMs = 0;
  expect(time.ownMs()).toBe(real.wallNow());
});

test.each(["alone", "leader", "follower"])("time asleep counts at once (%s)", (role) => {
  const { real, state, time, offMs, hear } = node();
  state.isLeader = role !== "follower";
  const hearOthers = (): void => {
    if (role === "leader") for (const id of ["b", "c"]) hear(id, 0);
    if (role === "follower") time.hearLeader(real.wallNow());
  };
  hearOthers();
  expect(offMs()).toBe(0);
  Object.assign(state, { aheadMs: hourMs, sleptMs: hourMs });
  expect(offMs()).toBe(hourMs);
  // These messages were sent before the sleep.
  hearOthers();
  expect(offMs(100)).toBe(hourMs);
});

test("a clock that is wrong after a sleep counts only as far as the machine has slept", () => {
  const { state, offMs } = node();
  Object.assign(state, { aheadMs: 100 * hourMs, sleptMs: hourMs });
  expect([offMs(), offMs(60_000)]).toEqual([hourMs, hourMs]);
});

test("a jump of the uptime alone changes nothing, and doesn't justify a later clock jump", () => {
  const { state, offMs } = node();
  state.sleptMs = hourMs;
  expect(offMs(60_000)).toBe(0);
  state.aheadMs = hourMs;
  expect(offMs()).toBe(0);
});
