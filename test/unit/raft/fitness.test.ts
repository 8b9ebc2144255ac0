/** Who is fit to lead, and who may replace a failing leader (rules R-E9, R-E13). */
import { describe, expect, test } from "vitest";

import type { Effect, Fitness } from "../../../src/raft/index.ts";
import { decodeMessage, encodeMessage } from "../../../src/rpc/peer/raft-codec.ts";
import { LoneCore, commands, only, sent } from "./lone-core.ts";

const five = ["1", "2", "3", "4", "5"];
const fitnessOf = (core: LoneCore): Fitness => core.raft.status().fitness;

/** Ticks a follower that gets a heartbeat before each tick. */
function follow(core: LoneCore, ticks: number, isFailing = true): Effect[] {
  const fields = isFailing ? { isFailing } : {};
  return Array.from({ length: ticks }, () => {
    const effects = core.append(fields);
    return [...effects, ...core.sync(), ...core.tick()];
  }).flat();
}

/** Ticks a leader, whose followers store everything. One that is missing is silent. */
function lead(core: LoneCore, ticks: number, followers: Record<string, Fitness>): Effect[] {
  return Array.from({ length: ticks }, () => {
    const { lastIndex: index } = core.raft.status();
    for (const [from, fitness] of Object.entries(followers))
      core.appendAnswer({ from, index, fitness });
    return core.tick();
  }).flat();
}

const allFit = { 2: "fit", 3: "fit" } as const;

/** What the last of these appends said. */
function saysFailing(effects: readonly Effect[]): boolean {
  return "isFailing" in (sent(effects, "appendRequest").at(-1) ?? expect.unreachable());
}

function grants(core: LoneCore, fields: Parameters<LoneCore["askVote"]>[0] = {}): boolean {
  const [answer] = sent(
    core.askVote({ from: "3", term: 2, preVote: true, ...fields }),
    "voteResponse",
  );
  return answer?.type === "voteResponse" && answer.granted;
}

describe("a follower is unfit", () => {
  test.each<[Fitness, LoneCore["disk"]]>([
    ["disk-full", { isFull: true }],
    ["reads-stuck", { readTicks: 11 }],
    ["fit", { readTicks: 10 }],
  ])("as %s with the disk %j, and says so", (fitness, disk) => {
    const core = Object.assign(new LoneCore(), { disk });
    core.tick();
    const [answer = expect.unreachable()] = sent(core.append(), "appendResponse");
    expect(decodeMessage(encodeMessage(answer), answer)).toMatchObject({ fitness });
  });

  test("only if no write ends for a timeout, however long each of them waits", () => {
    const core = new LoneCore();
    for (let index = 1; index <= 30; index += 1) {
      const entries = commands(index, index);
      core.append({ prevIndex: index - 1, prevTerm: Math.sign(index - 1), entries });
      core.step({ type: "persisted", token: Math.floor(index / 2) });
      core.tick();
    }
    core.tick(9);
    expect(fitnessOf(core)).toBe("fit");
    core.tick();
    expect(fitnessOf(core)).toBe("writes-stuck");
  });

  test("if a committed entry has waited for a timeout, although it applies others", () => {
    const core = Object.assign(new LoneCore(), { applies: false });
    core.append({ entries: commands(1, 20), commitIndex: 20 });
    const seen = Array.from({ length: 12 }, (_, at) => {
      core.step({ type: "applied", index: at + 1 });
      follow(core, 1, false);
      return fitnessOf(core);
    });
    expect(seen.indexOf("applying-stuck")).toBe(11);
  });

  test("while it's stuck applying entries, and fit again once it has caught up", () => {
    const core = Object.assign(new LoneCore(), { applies: false });
    core.append({ entries: commands(1, 200) });
    core.sync();
    for (let commitIndex = 1; commitIndex <= 200; commitIndex += 1) {
      core.append({ prevIndex: 200, prevTerm: 1, commitIndex });
      core.tick();
    }
    core.step({ type: "applied", index: 150 });
    follow(core, 40, false);
    expect(fitnessOf(core)).toBe("applying-stuck");
    core.applies = true;
    follow(core, 22, false);
    expect(fitnessOf(core)).toBe("fit");
  });

  test("for two timeouts after its disk has recovered", () => {
    const core = Object.assign(new LoneCore(), { disk: { isFull: true } });
    follow(core, 1, false);
    core.disk = { isFull: false };
    follow(core, 20, false);
    expect(fitnessOf(core)).toBe("disk-full");
    follow(core, 1, false);
    expect(fitnessOf(core)).toBe("fit");
  });
});

describe("a leader", () => {
  test.each<[Record<string, Fitness>, boolean]>([
    [{ 2: "fit", 3: "fit" }, false],
    [{ 2: "fit", 3: "fit", 4: "disk-full" }, false],
    [{ 2: "fit", 3: "applying-stuck" }, true],
    [{ 2: "fit", 3: "unfit", 4: "reads-stuck", 5: "writes-stuck" }, true],
  ])("of five with the followers %j is failing: %s, and keeps leading", (followers, isFailing) => {
    const core = new LoneCore({}, five).lead();
    const effects = lead(core, 200, followers);
    expect(saysFailing(effects)).toBe(isFailing);
    expect(core.raft.status()).toMatchObject({ role: "leader", lastIndex: 1 });
  });

  test("that is unfit probes the others with one no-op, and stops failing once it recovers", () => {
    const core = Object.assign(new LoneCore().lead(), { disk: { isFull: true } });
    expect(saysFailing(lead(core, 100, allFit))).toBe(true);
    expect(core.raft.status()).toMatchObject({ role: "leader", lastIndex: 2 });
    core.disk = { isFull: false };
    core.sync();
    expect(saysFailing(lead(core, 2, allFit))).toBe(false);
  });

  test("is failing if its entries get lost, but not if they are only late", () => {
    const core = new LoneCore().lead();
    core.propose(1);
    core.sync();
    const run = (): Effect[] =>
      Array.from({ length: 14 }, () => {
        for (const from of core.others) core.appendAnswer({ from, index: 1, fitness: "fit" });
        return core.tick();
      }).flat();
    expect(saysFailing(run())).toBe(false);
    for (const peer of core.others) core.step({ type: "unreachable", peer });
    expect(saysFailing(run())).toBe(true);
  });

  test("may fall four timeouts behind in applying entries, if it keeps making progress", () => {
    const ticksUntilUnfit = (isMoving: boolean): number => {
      const core = Object.assign(new LoneCore().lead(), { applies: false });
      core.propose(...Array.from({ length: 100 }, () => 1));
      core.sync();
      let ticks = 0;
      for (; fitnessOf(core) === "fit"; ticks += 1) {
        if (isMoving) core.step({ type: "applied", index: ticks + 1 });
        lead(core, 1, allFit);
      }
      return ticks;
    };
    expect([ticksUntilUnfit(true), ticksUntilUnfit(false)]).toEqual([42, 12]);
  });

  test("stays fit while its writes queue up, if they keep ending", () => {
    const core = new LoneCore().lead();
    const { token } = core;
    for (let tick = 1; tick <= 40; tick += 1) {
      core.propose(1);
      core.step({ type: "persisted", token: token + Math.floor(tick / 2) });
      lead(core, 1, allFit);
    }
    expect(core.raft.unsyncedTicks).toBeGreaterThan(10);
    expect(fitnessOf(core)).toBe("fit");
  });

  test("that is unfit appends no no-op during a transfer, so the target stays up to date", () => {
    const core = Object.assign(new LoneCore().lead(), { disk: { isFull: true } });
    core.step({ type: "transfer", id: 1, target: "2" });
    lead(core, 5, allFit);
    expect(core.raft.status().lastIndex).toBe(1);
  });

  test("that is failing, but hands over on request, doesn't count as replaced", () => {
    const core = Object.assign(new LoneCore().lead(), { disk: { isFull: true } });
    lead(core, 12, allFit);
    core.step({ type: "transfer", id: 1, target: "2" });
    expect(only(core.append({ term: 2 }), "stateChanged")).toMatchObject([{ cause: "newer-term" }]);
  });

  test("whose commits are slow doesn't hand over to an unfit voter", () => {
    const core = new LoneCore({ commitTicksMax: 100 }).lead();
    core.propose(1);
    const effects = lead(core, 101, { 2: "reads-stuck", 3: "fit" });
    expect(sent(effects, "timeoutNow")).toMatchObject([{ to: "3" }]);
  });

  test("may take two timeouts for a read", () => {
    const fitnesses = [20, 21].map((readTicks) => {
      const core = Object.assign(new LoneCore().lead(), { disk: { readTicks } });
      core.tick();
      return fitnessOf(core);
    });
    expect(fitnesses).toEqual(["fit", "reads-stuck"]);
  });

  test.each<[string, Record<string, Fitness>, string | undefined]>([
    ["hung", { 2: "writes-stuck", 3: "writes-stuck" }, "disk-stalled"],
    ["hung", { 2: "writes-stuck" }, "disk-stalled"],
    ["hung", { 2: "fit" }, undefined],
    ["full", { 2: "fit", 3: "reads-stuck" }, "disk-full"],
    ["full", { 2: "reads-stuck" }, undefined],
    ["unreadable", { 2: "fit", 3: "reads-stuck" }, undefined],
  ])("that is %s, with followers %j, steps down with cause %s", (trouble, followers, cause) => {
    const core = new LoneCore().lead();
    lead(core, 1, allFit);
    core.disk = { isFull: trouble === "full", readTicks: trouble === "unreadable" ? 99 : 0 };
    core.propose(1);
    const effects = Array.from({ length: 35 }, () => {
      if (trouble !== "hung") core.sync();
      return lead(core, 1, followers);
    });
    expect(only(effects.flat(), "stateChanged")[0]?.cause).toBe(cause);
  });

  test("whose disk hangs steps down if its followers store the no-op, however slowly", () => {
    const core = new LoneCore().lead();
    let index = 1;
    for (let tick = 1; tick <= 55; tick += 1) {
      core.propose(1);
      if (tick % 14 === 0) index = core.raft.status().lastIndex - 1;
      for (const from of core.others) core.appendAnswer({ from, index, fitness: "writes-stuck" });
      core.tick();
    }
    expect(core.raft.role).toBe("follower");
  });

  test.each<[string, LoneCore["disk"], Fitness]>([
    ["disk-full", { isFull: true }, "fit"],
    ["disk-stalled", { readTicks: 99 }, "fit"],
    ["entries-stalled", {}, "disk-full"],
    ["newer-term", {}, "fit"],
  ])("that is replaced names the cause %s", (cause, disk, fitness) => {
    const core = Object.assign(new LoneCore().lead(), { disk });
    lead(core, 12, { 2: fitness, 3: fitness });
    expect(only(core.append({ term: 2 }), "stateChanged")).toMatchObject([{ cause }]);
  });

  test("that was replaced lets the others campaign first, and waits longer the next time", () => {
    const core = new LoneCore().lead();
    const full = { 2: "disk-full", 3: "disk-full" } as const;
    lead(core, 12, full);
    core.append({ term: 2 });
    core.sync();
    expect(sent(core.tick(49), "voteRequest")).toEqual([]);
    expect(core.lead().raft.role).toBe("leader");
    expect(saysFailing(lead(core, 20, full))).toBe(false);
    expect(saysFailing(lead(core, 3, full))).toBe(true);
  });

  test("that is replaced again and again waits at most 30 timeouts", () => {
    const core = new LoneCore();
    const full = { 2: "disk-full", 3: "disk-full" } as const;
    const timeouts = Array.from({ length: 6 }, () => {
      core.lead();
      let ticks = 0;
      while (ticks < 1000 && !saysFailing(lead(core, 5, full))) ticks += 5;
      lead(core, 12, full);
      core.append({ term: core.raft.term + 1 });
      core.sync();
      core.tick(49);
      return Math.floor(ticks / 10);
    });
    expect(timeouts).toEqual([0, 2, 6, 14, 30, 30]);
  });

  test("hands over to a fit voter, even if an unfit one has a longer log", () => {
    const core = new LoneCore().lead();
    core.propose(1);
    core.appendAnswer({ from: "2", index: 2, fitness: "applying-stuck" });
    core.appendAnswer({ from: "3", index: 1, fitness: "fit" });
    expect(sent(core.step({ type: "transfer", id: 1 }), "timeoutNow")).toEqual([]);
    const asked = sent(core.appendAnswer({ from: "3", index: 2, fitness: "fit" }), "timeoutNow");
    expect(asked).toMatchObject([{ to: "3" }]);
  });

  test.each<[LoneCore["disk"], string]>([
    [{ isFull: true }, "follower"],
    [{ readTicks: 99 }, "leader"],
  ])("with unfit voters and the disk %j becomes a %s", (disk, role) => {
    const core = Object.assign(new LoneCore().lead(), { disk });
    for (let tick = 0; tick < 25; tick += 1) {
      const { lastIndex: index } = core.raft.status();
      for (const from of core.others) core.appendAnswer({ from, index, fitness: "reads-stuck" });
      core.sync();
      core.tick();
    }
    expect(core.raft.role).toBe(role);
  });
});

describe("a leader whose voters are unfit keeps leading", () => {
  /** Ticks the leader. Its followers have stored the entries up to the index, by default all. */
  function leadUnfit(core: LoneCore, ticks: number, index?: number): void {
    for (let tick = 0; tick < ticks; tick += 1) {
      for (const from of core.others)
        core.appendAnswer({
          from,
          index: index ?? core.raft.status().lastIndex,
          fitness: "reads-stuck",
        });
      core.sync();
      core.tick();
    }
  }

  test("if its disk is full, but they store nothing", () => {
    const core = Object.assign(new LoneCore().lead(), { disk: { isFull: true } });
    leadUnfit(core, 50, 1);
    expect(core.raft.role).toBe("leader");
  });

  test("if they only look better now and then", () => {
    const core = Object.assign(new LoneCore().lead(), { disk: { isFull: true } });
    leadUnfit(core, 15);
    for (const from of core.others)
      core.appendAnswer({ from, index: 2, spareBytes: 0, fitness: "disk-full" });
    core.tick();
    leadUnfit(core, 15);
    expect(core.raft.role).toBe("leader");
  });

  test("if entries get lost while its applying is stuck, as under overload", () => {
    const core = Object.assign(new LoneCore().lead(), { applies: false });
    core.propose(1);
    core.sync();
    for (let round = 0; round < 10; round += 1) {
      leadUnfit(core, 5, 1);
      for (const peer of core.others) core.step({ type: "unreachable", peer });
    }
    expect(core.raft.status()).toMatchObject({ role: "leader", fitness: "applying-stuck" });
  });
});

describe("a follower of a failing leader", () => {
  test("starts a pre-vote after two timeouts, and keeps following if it loses", () => {
    const core = new LoneCore();
    expect(sent(follow(core, 21), "voteRequest")).toEqual([]);
    expect(sent(follow(core, 1), "voteRequest")).toHaveLength(2);
    for (const from of core.others) core.voteAnswer({ from, preVote: true, granted: false });
    expect(core.raft.status()).toMatchObject({ role: "follower", leaderId: "2", term: 1 });
  });

  test("campaigns once it has won the pre-vote, unless the leader has recovered", () => {
    for (const [hasRecovered, role] of [
      [false, "candidate"],
      [true, "follower"],
    ] as const) {
      const core = new LoneCore();
      follow(core, 22);
      core.append(hasRecovered ? {} : { isFailing: true });
      core.voteAnswer({ from: "3", preVote: true, term: 2 });
      expect(core.raft.status()).toMatchObject({ role, leaderId: hasRecovered ? "2" : null });
    }
  });

  test("neither starts nor grants a pre-vote while it's unfit itself", () => {
    const core = Object.assign(new LoneCore(), { disk: { readTicks: 99 } });
    expect(sent(follow(core, 100), "voteRequest")).toEqual([]);
    expect(grants(core)).toBe(false);
  });

  test("grants a fit voter's pre-vote after a delay, even if it has newer entries itself", () => {
    const core = new LoneCore();
    core.append({ entries: commands(1, 5) });
    const poll = { lastIndex: 4, lastTerm: 1 };
    follow(core, 15);
    expect(grants(core, poll)).toBe(false);
    follow(core, 1);
    expect(grants(core, poll)).toBe(true);
    expect(grants(core, { ...poll, isUnfit: true })).toBe(false);
    expect(grants(core, { ...poll, lastTerm: 0 })).toBe(false);
    expect(grants(core, { ...poll, preVote: false })).toBe(false);
  });

  test("keeps its leader if it's a learner", () => {
    const core = new LoneCore({}, ["2", "3"]);
    follow(core, 1);
    expect(only(follow(core, 100), "stateChanged")).toEqual([]);
  });
});

test("an unfit node says so in its pre-votes, and flags survive the wire", () => {
  const follower = Object.assign(new LoneCore(), { disk: { isFull: true } });
  const leader = Object.assign(new LoneCore().lead(), { disk: { isFull: true } });
  const [poll] = sent(follower.tick(20), "voteRequest");
  const [append] = sent(lead(leader, 1, allFit), "appendRequest");
  const heard = [poll, append].map((one) => one && decodeMessage(encodeMessage(one), one));
  expect(heard).toMatchObject([{ isUnfit: true }, { isFailing: true, entries: [{ index: 2 }] }]);
});
