/**
 * What a node remembers from one campaign to the next, whom it gives its vote, and what it tells
 * its host about changes of its role.
 */
import { describe, expect, test } from "vitest";

import type { Effect } from "../../../src/raft/index.ts";
import { LoneCore, commands, only, sent } from "./lone-core.ts";

const five = ["1", "2", "3", "4", "5"];

function causesOf(effects: readonly Effect[]): unknown[] {
  return only(effects, "stateChanged").map(({ cause }) => cause);
}

/** A follower of node 2 that has just been asked to take over. */
function handedOver(): { core: LoneCore; effects: Effect[] } {
  const core = new LoneCore();
  core.append();
  const effects = core.receive({ type: "timeoutNow", ...core.head });
  core.sync();
  return { core, effects };
}

describe("the host is told", () => {
  test("why a node campaigns, but only once", () => {
    const { core, effects } = handedOver();
    expect(causesOf(effects)).toEqual(["handover"]);
    expect(causesOf(core.voteAnswer({}))).toEqual([undefined]);
    expect(core.raft.role).toBe("leader");
  });

  test.each<[string, (core: LoneCore) => Effect[]]>([
    ["no-quorum", (core) => core.tick(11)],
    ["newer-term", (core) => core.append({ term: 2 })],
    [
      "disk-stalled",
      (core) => {
        core.propose(1);
        return Array.from({ length: 32 }, () => {
          const { lastIndex: index } = core.raft.status();
          for (const from of core.others)
            core.appendAnswer({ from, index, fitness: "reads-stuck" });
          return core.tick();
        }).flat();
      },
    ],
    [
      "removed",
      (core) => {
        core.step({ type: "changeConfiguration", id: 1, change: { type: "remove", id: "1" } });
        return core.others.flatMap((from) => core.appendAnswer({ from, index: 2 }));
      },
    ],
  ])("that a leader steps down with the cause %s", (cause, depose) => {
    expect(causesOf(depose(new LoneCore().lead()))).toEqual([cause]);
  });

  test("of a new term or a new leader, without a cause if the node didn't lead", () => {
    const core = new LoneCore();
    expect(causesOf(core.askVote({ term: 1 }))).toEqual([undefined]);
    expect(causesOf(core.append())).toEqual([undefined]);
    expect(causesOf(core.append())).toEqual([]);
  });
});

describe("a candidate", () => {
  test("whose handover has failed can't depose a leader with its next campaign", () => {
    const { core, effects } = handedOver();
    expect(sent(effects, "voteRequest")[0]).toMatchObject({ preVote: false, transfer: true });
    expect(sent(core.tick(10), "voteRequest")[0]).toMatchObject({ preVote: true, transfer: false });
    const next = core.voteAnswer({ term: 3, preVote: true });
    expect(sent(next, "voteRequest")[0]).toMatchObject({ preVote: false, transfer: false });
    expect(causesOf(next)).toEqual(["leader-silent"]);
  });

  test("ignores grants and refusals from its previous pre-vote", () => {
    const core = new LoneCore({}, five);
    core.tick(10);
    core.voteAnswer({ from: "2", term: 1, preVote: true });
    core.voteAnswer({ from: "3", term: 0, preVote: true, granted: false });
    core.tick(10);
    core.voteAnswer({ from: "4", term: 1, preVote: true });
    expect(core.raft.role).toBe("preCandidate");
    core.voteAnswer({ from: "3", term: 1, preVote: true });
    expect(core.raft.role).toBe("candidate");
  });

  test("doesn't count a late pre-vote grant for a term that it has already entered", () => {
    const core = new LoneCore();
    core.append();
    core.sync();
    core.tick(10);
    core.voteAnswer({ term: 1, preVote: true });
    expect(core.raft.status()).toMatchObject({ role: "preCandidate", term: 1 });
  });

  test("has a whole timeout for its votes, however long its pre-vote took", () => {
    const core = new LoneCore();
    core.tick(18);
    core.voteAnswer({ term: 1, preVote: true });
    core.sync();
    core.tick(9);
    expect(core.raft.role).toBe("candidate");
  });

  test.each([
    [0, 3],
    [5, 8],
    [9, 10],
  ])("that is refused a vote after %i ticks retries after %i", (refusedAt, pollsAt) => {
    const core = new LoneCore();
    core.tick(10);
    core.voteAnswer({ term: 1, preVote: true });
    core.sync();
    core.tick(refusedAt);
    core.voteAnswer({ granted: false });
    expect(sent(core.tick(pollsAt - refusedAt - 1), "voteRequest")).toEqual([]);
    expect(sent(core.tick(), "voteRequest")[0]).toMatchObject({ preVote: true, term: 2 });
  });

  test("wins with a vote that arrives after its next pre-votes were refused", () => {
    const core = new LoneCore();
    core.tick(10);
    core.voteAnswer({ term: 1, preVote: true });
    expect(sent(core.tick(35), "voteRequest")).toEqual([]);
    core.sync();
    expect(sent(core.tick(9), "voteRequest")).toEqual([]);
    core.tick(30);
    for (const from of core.others) core.voteAnswer({ from, preVote: true, granted: false });
    core.voteAnswer({});
    expect(core.raft.status()).toMatchObject({ role: "leader", term: 1 });
  });

  test("that has won ignores a late grant for its next pre-vote", () => {
    const core = new LoneCore();
    core.tick(10);
    core.voteAnswer({ term: 1, preVote: true });
    core.sync();
    core.tick(10);
    core.voteAnswer({});
    core.voteAnswer({ from: "3", term: 2, preVote: true });
    expect(core.raft.status()).toMatchObject({ role: "leader", term: 1 });
  });

  test("needs its newest vote to be durable, not only an earlier write", () => {
    const core = new LoneCore();
    core.append();
    core.receive({ type: "timeoutNow", ...core.head });
    core.voteAnswer({});
    core.step({ type: "persisted", token: core.token - 1 });
    expect(core.raft.role).toBe("candidate");
    core.sync();
    expect(core.raft.role).toBe("leader");
  });

  test("doesn't start its next pre-vote sooner because the last one was refused", () => {
    const core = new LoneCore();
    core.append();
    core.sync();
    core.tick(10);
    core.voteAnswer({ preVote: true, granted: false });
    expect(sent(core.tick(9), "voteRequest")).toEqual([]);
  });
});

describe("a voter", () => {
  test("repeats its vote for the same candidate, and the repeat waits for the disk too", () => {
    const core = new LoneCore();
    core.askVote({ term: 1 });
    expect(sent(core.askVote({}), "voteResponse")).toMatchObject([{ granted: true, after: 1 }]);
  });

  test("gives no vote in a term whose leader it knows", () => {
    const core = new LoneCore();
    core.append();
    expect(sent(core.askVote({ from: "3" }), "voteResponse")).toMatchObject([{ granted: false }]);
  });

  test("doesn't put off its own campaign for a vote that it refuses or a pre-vote that it grants", () => {
    const core = new LoneCore();
    core.askVote({ term: 1 });
    core.sync();
    core.tick(9);
    const answers = [core.askVote({ from: "3" }), core.askVote({ term: 2, preVote: true })].flat();
    expect(sent(answers, "voteResponse")).toMatchObject([{ granted: false }, { granted: true }]);
    core.tick();
    expect(core.raft.role).toBe("preCandidate");
  });

  test("doesn't put off its own campaign for a stale candidate of a newer term", () => {
    const core = new LoneCore();
    core.append({ entries: commands(1, 1) });
    core.sync();
    core.tick(19);
    expect(sent(core.askVote({ term: 2 }), "voteResponse")).toMatchObject([{ granted: false }]);
    core.sync();
    expect(sent(core.tick(), "voteRequest")[0]).toMatchObject({ preVote: true, term: 3 });
  });

  test.each(["vote", "entry"])("refuses pre-votes while its disk hangs on a %s", (kind) => {
    const core = new LoneCore();
    core.append();
    core.sync();
    if (kind === "entry") core.append({ entries: commands(1, 1) });
    core.tick(11);
    if (kind === "vote") core.askVote({ term: 2 });
    const poll = { term: 3, preVote: true, lastIndex: 1, lastTerm: 1 };
    expect(sent(core.askVote(poll), "voteResponse")).toMatchObject([{ granted: false }]);
    core.sync();
    expect(sent(core.askVote(poll), "voteResponse")).toMatchObject([{ granted: true }]);
  });

  test("refuses a pre-vote for a term that it has already entered", () => {
    const core = new LoneCore();
    core.askVote({ term: 3 });
    for (const term of [2, 3]) {
      expect(sent(core.askVote({ from: "3", term, preVote: true }), "voteResponse")).toMatchObject([
        { granted: false, preVote: true, term: 3 },
      ]);
    }
  });

  test("doesn't campaign while its disk hangs, and does once the disk works again", () => {
    const core = new LoneCore();
    core.append({ entries: commands(1, 1) });
    core.tick(5);
    core.append();
    expect(sent(core.tick(40), "voteRequest")).toEqual([]);
    core.sync();
    expect(sent(core.tick(10), "voteRequest")).toHaveLength(2);
  });
});

describe("a transfer whose target was asked to campaign", () => {
  function asked(): LoneCore {
    const core = new LoneCore().lead();
    core.step({ type: "transfer", id: 1, target: "2" });
    return core;
  }

  test("doesn't ask again, and succeeds for a repeated request", () => {
    const core = asked();
    const effects = [
      ...core.appendAnswer({ index: 1 }),
      ...core.step({ type: "transfer", id: 2, target: "2" }),
      ...core.askVote({ term: 2, lastIndex: 1, lastTerm: 1, transfer: true }),
    ];
    expect(sent(effects, "timeoutNow")).toEqual([]);
    expect(only(effects, "rejected")).toMatchObject([{ id: 1, reason: "transfer-unconfirmed" }]);
    expect(only(effects, "transferred")).toMatchObject([{ id: 2 }]);
  });

  test("is unconfirmed when its time is up, because the target may still win", () => {
    const effects = asked().tick(10);
    expect(only(effects, "rejected")).toMatchObject([{ id: 1, reason: "transfer-unconfirmed" }]);
  });

  test("leaves a whole timeout to the transfer to another voter that replaces it", () => {
    const core = asked();
    core.tick(6);
    core.appendAnswer({ index: 1 });
    core.step({ type: "transfer", id: 2, target: "3" });
    expect(only(core.tick(9), "rejected")).toEqual([]);
    expect(only(core.tick(), "rejected")).toMatchObject([{ id: 2 }]);
  });
});

test.each(["2", "3", "4"])("a transfer without a target finds the longest log on node %s", (to) => {
  const core = new LoneCore({}, ["1", "2", "3", "4"]).lead();
  core.propose(1);
  core.appendAnswer({ from: to, index: 2 });
  expect(sent(core.step({ type: "transfer", id: 1 }), "timeoutNow")).toMatchObject([{ to }]);
});

test("a demoted leader hands over to the voter with the longest log, and never campaigns", () => {
  const core = new LoneCore().lead();
  const change = { type: "demote", id: "1", isStandby: false } as const;
  core.step({ type: "changeConfiguration", id: 1, change });
  core.propose(1);
  core.sync();
  core.appendAnswer({ from: "3", index: 3 });
  expect(sent(core.appendAnswer({ index: 2 }), "timeoutNow")).toMatchObject([{ to: "3" }]);
  expect(sent(core.tick(30), "voteRequest")).toEqual([]);
  expect(core.raft.role).toBe("follower");
});
