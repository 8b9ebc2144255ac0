/**
 * Which changes of the configuration a leader makes, and which it refuses, depending on what it has
 * heard from the members.
 */
import { describe, expect, test } from "vitest";

import type { ConfigurationChange, Member } from "../../../src/raft/index.ts";
import { ledCluster } from "./cluster.ts";
import { LoneCore, only } from "./lone-core.ts";
import { member } from "./network.ts";
import type { Network } from "./network.ts";

let nextId = 1;

/** Asks the leader, node 1, for a change. @returns Its answer. */
function ask(network: Network, change: ConfigurationChange): unknown {
  const id = nextId;
  nextId += 1;
  network.step("1", { type: "changeConfiguration", id, change });
  return network.answers.findLast((answer) => "id" in answer && answer.id === id);
}

function add(network: Network, added: Member): unknown {
  const answer = ask(network, { type: "addLearner", member: added });
  network.stabilize();
  return answer;
}

function learnersOf(network: Network): readonly Member[] {
  return network.core("1").status().configuration.learners;
}

/** Lets time pass while the given nodes are down. */
function loseFor(network: Network, ticks: number, ...ids: readonly string[]): void {
  for (const id of ids) network.crash(id);
  for (let tick = 0; tick < ticks; tick += 1) {
    network.tick("1");
    network.stabilize();
  }
}

/** For example `1 2 + 4 5!`: voters, then learners. An exclamation mark follows a standby. */
function membersOf(network: Network): string {
  const { voters, learners } = network.core("1").status().configuration;
  const marked = learners.map(({ id, isStandby }) => (isStandby === true ? `${id}!` : id));
  return [...voters.map(({ id }) => id), "+", ...marked].join(" ");
}

// The voters are 1, 2 and 3, and the learners 4 and 5.
test.each([
  [{ type: "remove", id: "2" }, "1 3 + 4 5"],
  [{ type: "remove", id: "4" }, "1 2 3 + 5"],
  [{ type: "promote", id: "4" }, "1 2 3 4 + 5"],
  [{ type: "demote", id: "2", isStandby: false }, "1 3 + 4 5 2"],
  [{ type: "demote", id: "2", isStandby: true }, "1 3 + 4 5 2!"],
  [{ type: "demote", id: "4", isStandby: true }, "1 2 3 + 5 4!"],
  [{ type: "addLearner", member: member("6") }, "1 2 3 + 4 5 6"],
  [{ type: "remove", id: "6" }, "unknown-member"],
  [{ type: "promote", id: "6" }, "unknown-member"],
  [{ type: "promote", id: "2" }, "already-voter"],
  [{ type: "demote", id: "6", isStandby: false }, "unknown-member"],
  [{ type: "demote", id: "4", isStandby: false }, "not-voter"],
  [{ type: "addLearner", member: member("2") }, "already-member"],
  [{ type: "addLearner", member: member("4") }, "already-member"],
  [{ type: "update", member: member("6") }, "unknown-member"],
] as const)("the change %o gives %s", (change, expected) => {
  const network = ledCluster({ voters: 3, learners: 2 });
  const before = membersOf(network);
  const answer = ask(network, change);
  network.stabilize();
  const isMade = expected.includes("+");
  expect(answer).toMatchObject(isMade ? { type: "accepted" } : { reason: expected });
  expect(membersOf(network)).toBe(isMade ? expected : before);
  // The leader still hears all members, and only them.
  const { voters, learners } = network.core("1").status().configuration;
  const others = [...voters, ...learners].map(({ id }) => id).filter((id) => id !== "1");
  const { followers } = network.core("1").status();
  expect(followers.map(({ id }) => id).sort()).toEqual(others.sort());
});

test.each(["2", "4"])("member %s gets its new address and keeps its role", (id) => {
  const network = ledCluster({ voters: 3, learners: 1 });
  const moved = { ...member(id), rpcAddr: "moved:1", httpAddr: "moved:2", name: "renamed" };
  ask(network, { type: "update", member: moved });
  network.stabilize();
  const { voters, learners } = network.core("3").status().configuration;
  const expected = (ids: readonly string[]): Member[] =>
    ids.map((each) => (each === id ? moved : member(each)));
  expect({ voters, learners }).toEqual({
    voters: expected(["1", "2", "3"]),
    learners: expected(["4"]),
  });
});

describe("a new member", () => {
  test("isn't added at the address of the leader or of a live learner", () => {
    const network = ledCluster({ voters: 3, learners: 1, spare: 1 });
    for (const id of ["1", "4"]) {
      const { rpcAddr, name } = member(id);
      const refused = { type: "rejected", reason: "address-taken" };
      expect(add(network, { ...member("5"), rpcAddr, name })).toMatchObject(refused);
    }
  });

  test("replaces a silent learner only if it has the learner's name and address", () => {
    const network = ledCluster({ voters: 3, learners: 1, spare: 2 });
    loseFor(network, 30, "4");
    const { rpcAddr, name } = member("4");
    add(network, { ...member("5"), rpcAddr });
    add(network, { ...member("6"), name });
    expect(learnersOf(network).map(({ id }) => id)).toEqual(["4", "5", "6"]);
  });

  test("is a standby if it replaces one", () => {
    const network = ledCluster({ voters: 3, learners: 1, spare: 1 });
    ask(network, { type: "demote", id: "4", isStandby: true });
    network.stabilize();
    loseFor(network, 30, "4");
    add(network, { ...member("4"), id: "5" });
    expect(learnersOf(network)).toEqual([{ ...member("4"), id: "5", isStandby: true }]);
  });
});

test("a voter counts as live for an election timeout after its last answer", () => {
  for (const [ticks, answer] of [
    [9, { type: "accepted" }],
    [11, { type: "rejected", reason: "no-live-quorum" }],
  ] as const) {
    const network = ledCluster({ voters: 5 });
    // Nodes 2 and 3 answer the heartbeats, and 4 doesn't.
    loseFor(network, ticks, "4", "5");
    expect(ask(network, { type: "remove", id: "3" })).toMatchObject(answer);
  }
});

test("no member is changed while leadership is being transferred", () => {
  const network = ledCluster({ voters: 3 });
  network.crash("3");
  network.propose("1", 1, "a");
  network.step("1", { type: "transfer", id: 2, target: "3" });
  expect(ask(network, { type: "remove", id: "2" })).toMatchObject({ reason: "transferring" });
});

test("a removal doesn't count on a voter whose log the leader is still probing", () => {
  const core = new LoneCore().lead();
  core.tick(11);
  const { lastIndex } = core.win().raft.status();
  core.appendAnswer({ from: "2", index: lastIndex });
  core.appendAnswer({ from: "3", index: 0 });
  const remove = () =>
    core.step({ type: "changeConfiguration", id: 1, change: { type: "remove", id: "1" } });
  expect(only(remove(), "rejected")).toMatchObject([{ reason: "no-live-quorum" }]);
  core.appendAnswer({ from: "3", index: lastIndex });
  expect(only(remove(), "accepted")).toHaveLength(1);
});
