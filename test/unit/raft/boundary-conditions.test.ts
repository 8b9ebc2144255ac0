/** Boundary conditions of one Raft core, and what it forgets when its role changes. */
import { expect, test } from "vitest";

import type { Effect, Entry } from "../../../src/raft/index.ts";
import { commands, LoneCore, only, sent } from "./lone-core.ts";
import { configurationOf } from "./network.ts";

const configuration = configurationOf(["1", "2", "3"]);

function fetched(core: LoneCore, index: number, term = 1): Effect[] {
  return core.step({ type: "snapshotFetched", index, term, configuration });
}

/** Lets time pass while these members answer that they have the log up to an index. */
function hear(core: LoneCore, ticks: number, held: Record<string, number>): Effect[] {
  return Array.from({ length: ticks }, () => {
    const effects = core.tick();
    if (core.raft.role === "leader")
      for (const [from, index] of Object.entries(held)) core.appendAnswer({ from, index });
    return effects;
  }).flat();
}

test.each([
  [2, 0],
  [3, 0],
  [4, 1],
])("with 3 entries committed, a snapshot at %i causes %i writes", (index, count) => {
  const core = new LoneCore();
  core.append({ entries: commands(1, 5), commitIndex: 3 });
  expect(only(fetched(core, index), "persist")).toHaveLength(count);
});

test("a repeated offer starts no second fetch", () => {
  const core = new LoneCore();
  expect([5, 5, 6].map((index) => only(core.offer({ index }), "fetchSnapshot").length)).toEqual([
    1, 0, 1,
  ]);
});

test("the answer to an offer waits until the offer's term is durable", () => {
  const core = new LoneCore();
  core.append({ entries: commands(1, 5), commitIndex: 5 });
  core.sync();
  expect(sent(core.offer({ term: 2 }), "snapshotResponse")).toMatchObject([{ after: 2 }]);
});

test("a snapshot is reported to nobody if no leader is known", () => {
  expect(only(fetched(new LoneCore(), 5), "send")).toEqual([]);
});

test("a truncation doesn't mark entries as durable while they are still being written", () => {
  const core = new LoneCore();
  core.append({ entries: commands(1, 1) });
  core.append({ entries: commands(1, 4) });
  core.append({ term: 2, prevIndex: 3, prevTerm: 1, entries: commands(4, 4, 2) });
  const durable = [0, 1, 2, 3].map((token) => {
    core.step({ type: "persisted", token });
    return core.raft.durableIndex;
  });
  expect(durable).toEqual([0, 1, 3, 4]);
});

test("a node that a snapshot has removed doesn't campaign", () => {
  const core = new LoneCore();
  const others = configurationOf(["2", "3"]);
  const entry: Entry = {
    index: 1,
    term: 1,
    kind: "configuration",
    configuration: others,
    data: Buffer.alloc(0),
  };
  core.append({ entries: [entry] });
  core.step({ type: "snapshotFetched", index: 1, term: 1, configuration: others });
  core.sync();
  expect(sent(core.tick(20), "voteRequest")).toEqual([]);
});

test.each([
  ["campaigns", (core: LoneCore) => core.tick(), null],
  ["gets another leader", (core: LoneCore) => core.append({ from: "3", term: 2 }), "3"],
])("a follower that %s gives up its leader and its reads", (_, change, leaderId) => {
  const core = new LoneCore();
  core.append();
  core.sync();
  core.tick(9);
  core.step({ type: "read", readId: 7 });
  expect(only(change(core), "readRejected")).toMatchObject([{ readId: 7 }]);
  expect(core.raft.leaderId).toBe(leaderId);
});

test("a vote gives the candidate a whole timeout", () => {
  const core = new LoneCore();
  core.appendAnswer({});
  core.sync();
  core.tick(9);
  core.askVote({});
  expect(sent(core.tick(9), "voteRequest")).toEqual([]);
});

test("a new leader is ready only after a commit in its term, and resets its uncommitted bytes", () => {
  const core = new LoneCore().lead();
  core.propose(16_384);
  core.sync();
  core.tick(11);
  expect([core.raft.status().isReady, core.win().raft.status().isReady]).toEqual([false, false]);
  expect(only(core.propose(1), "accepted")).toHaveLength(1);
});

test("only a leader that isn't handing over appends a no-op", () => {
  const leaving = new LoneCore().lead();
  leaving.step({ type: "transfer", id: 1 });
  const cores = [new LoneCore(), leaving, new LoneCore().lead()];
  expect(cores.map((core) => only(core.step({ type: "appendNoop" }), "persist").length)).toEqual([
    0, 0, 1,
  ]);
});

test("the only voter can't hand over", () => {
  const core = new LoneCore({}, ["1"]).lead();
  expect(core.step({ type: "transfer", id: 1 })).toMatchObject([{ reason: "no-other-voter" }]);
});

test("a leader ignores non-members, and entries that it didn't ask for", () => {
  const core = new LoneCore().win();
  expect(
    [
      core.appendAnswer({ from: "9", index: 1 }),
      core.offerAnswer({ from: "9", index: 1 }),
      core.step({ type: "unreachable", peer: "9" }),
      core.step({ type: "loaded", peer: "2", entries: commands(1, 1) }),
    ].flat(),
  ).toEqual([]);
});

test("a member is connected until it is silent or loses entries, and again once it stores one", () => {
  const core = new LoneCore().lead();
  const connected = () => core.raft.status().followers.map(({ isConnected }) => isConnected);
  hear(core, 10, { 2: 1 });
  expect(connected()).toEqual([true, true]);
  hear(core, 1, { 2: 1 });
  core.propose(1);
  core.appendAnswer({ rejected: true, index: 2, conflictIndex: 2 });
  expect(connected()).toEqual([false, false]);
  core.appendAnswer({ index: 2 });
  expect(connected()).toEqual([true, false]);
});

test("a member that rejects an acknowledged entry for a timeout is reported as having lost it", () => {
  const core = new LoneCore().lead();
  core.appendAnswer({ rejected: true, index: 1 });
  for (const [ticks, hasForgotten] of [
    [9, false],
    [1, true],
  ] as const) {
    hear(core, ticks, { 3: 1 });
    expect(core.raft.status().followers[0]).toMatchObject({ hasForgotten });
  }
});

test("a window that is exactly full accepts no more entries", () => {
  const core = new LoneCore().lead();
  expect([4095, 1, 1].map((bytes) => sent(core.propose(bytes), "appendRequest").length)).toEqual([
    2, 2, 0,
  ]);
});

test("a silent follower is offered a snapshot once the entries that it needs are dropped", () => {
  const core = new LoneCore().lead();
  core.propose(4096);
  core.appendAnswer({ index: 2 });
  core.propose(1);
  core.appendAnswer({ index: 3 });
  core.sync();
  for (const type of ["applied", "compact"] as const) core.step({ type, index: 3 });
  expect(sent(hear(core, 10, { 2: 3 }), "snapshotOffer")).toMatchObject([{ to: "3", index: 3 }]);
});

test.each([
  ["silent", 2, {}],
  ["behind", 1, { 2: 1 }],
])("a slow leader doesn't hand over to a voter that is %s", (_, index, answers) => {
  const core = new LoneCore({ commitTicksMax: 20 }, ["5", "1", "2", "3", "4"]).lead();
  core.propose(1, 1);
  core.sync();
  core.appendAnswer({ index });
  expect(sent(hear(core, 25, { ...answers, 3: 2, 4: 2, 5: 2 }), "timeoutNow")).toMatchObject([
    { to: "3" },
  ]);
});
