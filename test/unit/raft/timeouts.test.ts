/**
 * How long a node waits: before it campaigns, before it forgets a silent leader, and before it
 * gives up on its disk, a read or a transfer.
 */
import { describe, expect, test } from "vitest";

import type { Effect } from "../../../src/raft/index.ts";
import { clusterOf, elect, lastAnswer, ledCluster, sentOf } from "./cluster.ts";
import type { Network } from "./network.ts";

/** The answers to one request or read. */
function answersTo(network: Network, id: number): readonly Effect["type"][] {
  const isIts = (answer: Effect): boolean =>
    ("id" in answer && answer.id === id) || ("readId" in answer && answer.readId === id);
  return network.answers.filter(isIts).map(({ type }) => type);
}

function lead(network: Network, ticks: number): void {
  for (let tick = 0; tick < ticks; tick += 1) {
    network.tick("1");
    network.stabilize();
  }
}

const lateVote = { type: "voteRequest", lastIndex: 99, lastTerm: 1, transfer: false } as const;

describe("an election timeout", () => {
  test("starts again when a node grants its vote", () => {
    const network = clusterOf({ voters: 3 });
    network.tick("2", 11);
    const message = { ...lateVote, from: "1", to: "2", term: 1, preVote: false } as const;
    network.step("2", { type: "receive", message });
    network.persist("2");
    network.tick("2", 11);
    expect(network.core("2").role).toBe("follower");
    network.tick("2", 1);
    expect(network.core("2").role).toBe("preCandidate");
  });

  test("starts again when a leader is deposed", () => {
    const network = ledCluster({ voters: 3 });
    lead(network, 30);
    const vote = { type: "voteResponse", from: "2", to: "1", term: 7 } as const;
    network.step("1", { type: "receive", message: { ...vote, granted: false, preVote: false } });
    network.tick("1", 10);
    expect(network.core("1").role).toBe("follower");
  });

  test("isn't needed on the only voter, even if there are learners", () => {
    const network = clusterOf({ voters: 1, learners: 1 });
    network.tick("1");
    network.stabilize();
    expect(network.leader()).toBe("1");
  });

  test("ends without a campaign on a learner, which forgets the silent leader", () => {
    const network = ledCluster({ voters: 3, learners: 1 });
    expect(network.core("4").leaderId).toBe("1");
    network.tick("4", 20);
    expect(network.core("4")).toMatchObject({ role: "follower", term: 1, leaderId: null });
  });
});

test("a leader isn't deposed by a node that was removed, however long it has led", () => {
  const network = ledCluster({ voters: 3 });
  lead(network, 30);
  const message = { ...lateVote, from: "9", to: "1", term: 9, preVote: false } as const;
  network.step("1", { type: "receive", message });
  expect(network.core("1")).toMatchObject({ role: "leader", term: 1 });
});

test("a leader whose disk is slow but works goes on leading, even after a long time without appends", () => {
  const network = ledCluster({ voters: 3 });
  lead(network, 30);
  for (let id = 1; id <= 40; id += 1) {
    network.propose("1", id, "x");
    network.tick("1");
    for (const message of network.take({})) network.deliver(message);
    for (const other of ["2", "3"]) network.persist(other);
    // The disk falls behind, so that writes wait for longer than an election timeout.
    if (id > 8 && id % 2 === 0) network.persist("1", 1);
  }
  expect(network.core("1").role).toBe("leader");
});

describe("a read", () => {
  test("is answered once, even if the leader's answer comes late", () => {
    const network = ledCluster({ voters: 3 });
    network.read("2", 1);
    for (const message of network.take({ to: "1" })) network.deliver(message);
    for (const message of network.take({ type: "appendRequest" })) network.deliver(message);
    for (const message of network.take({ to: "1" })) network.deliver(message);
    expect(sentOf(network, "readIndexResponse")).toMatchObject([{ readId: 1, rejected: false }]);
    const late = network.take({ type: "readIndexResponse" });
    network.tick("2", 11);
    for (const message of late) network.deliver(message);
    network.tick("2", 30);
    expect(answersTo(network, 1)).toEqual(["readRejected"]);
  });

  test("is rejected if its node becomes the leader before the old leader has answered", () => {
    const network = ledCluster({ voters: 3 });
    network.tick("2", 8);
    network.read("2", 1);
    network.crash("1");
    network.take({});
    network.tick("3", 10);
    network.campaign("2");
    network.stabilize();
    expect(network.leader()).toBe("2");
    expect(answersTo(network, 1)).toEqual(["readRejected"]);
  });

  test("is rejected at once if its node takes over in a planned transfer", () => {
    const network = ledCluster({ voters: 3 });
    network.read("2", 1);
    network.take({ type: "readIndexRequest" });
    network.step("1", { type: "transfer", id: 2, target: "2" });
    for (const message of network.take({ type: "timeoutNow" })) network.deliver(message);
    expect(network.core("2").role).toBe("candidate");
    expect(answersTo(network, 1)).toEqual(["readRejected"]);
  });

  test("is rejected as soon as its node hears of another leader", () => {
    const network = ledCluster({ voters: 3 });
    network.read("3", 1);
    network.take({ type: "readIndexRequest" });
    network.step("1", { type: "transfer", id: 2, target: "2" });
    network.stabilize();
    expect(network.leader()).toBe("2");
    expect(answersTo(network, 1)).toEqual(["readRejected"]);
  });

  test("is refused at once if too many wait for the leader", () => {
    const network = ledCluster({ voters: 5, raft: { readCountMax: 1 } });
    network.read("1", 1);
    network.read("2", 2);
    for (const message of network.take({ type: "readIndexRequest" })) network.deliver(message);
    expect(sentOf(network, "readIndexResponse")).toMatchObject([{ readId: 2, rejected: true }]);
  });

  test("isn't answered again when its node leads a second time", () => {
    const network = ledCluster({ voters: 3 });
    network.partition([["1"], ["2", "3"]]);
    for (const readId of [1, 2]) network.read("1", readId);
    elect(network, "2");
    network.partition([]);
    network.tick("2", 2);
    network.stabilize();
    elect(network, "1");
    network.read("1", 3);
    network.stabilize();
    expect([1, 2, 3].map((readId) => answersTo(network, readId))).toEqual([
      ["readRejected"],
      ["readRejected"],
      ["readReady"],
    ]);
  });
});

describe("a transfer of leadership", () => {
  test("without a target goes to a voter, even if only a learner has the whole log", () => {
    const network = ledCluster({ voters: 3, learners: 1 });
    network.partition([
      ["1", "4"],
      ["2", "3"],
    ]);
    network.propose("1", 1, "a");
    network.stabilize();
    network.partition([]);
    for (const peer of ["2", "3"]) network.step("1", { type: "unreachable", peer });
    network.step("1", { type: "transfer", id: 2 });
    lead(network, 9);
    expect(network.leader()).toBe("2");
    expect(answersTo(network, 2)).toEqual(["transferred"]);
  });

  test("asks its target, even if a transfer to another voter is in progress", () => {
    const network = ledCluster({ voters: 3 });
    network.step("1", { type: "transfer", id: 1, target: "3" });
    network.step("1", { type: "transfer", id: 2, target: "2" });
    expect(sentOf(network, "timeoutNow").map(({ to }) => to)).toEqual(["3", "2"]);
  });

  test("hasn't succeeded if another node leads before the target was asked", () => {
    const network = ledCluster({ voters: 3 });
    network.crash("3");
    network.propose("1", 1, "a");
    network.step("1", { type: "transfer", id: 2, target: "3" });
    const heartbeat = { type: "appendRequest", from: "2", to: "1", term: 2, entries: [] } as const;
    const message = { ...heartbeat, prevIndex: 0, prevTerm: 0, commitIndex: 0, round: 0 };
    network.step("1", { type: "receive", message });
    expect(lastAnswer(network)).toMatchObject({ id: 2, reason: "leadership-lost" });
  });

  test("that has ended lets its node accept appends when the node leads again", () => {
    const network = ledCluster({ voters: 3 });
    network.step("1", { type: "transfer", id: 1, target: "2" });
    network.stabilize();
    expect(network.leader()).toBe("2");
    elect(network, "1");
    network.propose("1", 2, "a");
    expect(answersTo(network, 2)).toEqual(["accepted"]);
  });
});

test("entries that aren't durable on this node are never dropped", () => {
  const network = ledCluster({ voters: 3 });
  network.propose("1", 1, "a");
  for (const message of network.take({})) network.deliver(message);
  for (const id of ["2", "3"]) network.persist(id);
  for (const message of network.take({})) network.deliver(message);
  expect(network.core("1").status()).toMatchObject({ appliedIndex: 2, durableIndex: 1 });
  network.step("1", { type: "compact", index: 2 });
  expect(network.core("1").status().snapshotIndex).toBe(1);
});

test("a node that leads again accepts as many uncommitted bytes as before", () => {
  const network = ledCluster({ voters: 3, raft: { uncommittedBytesMax: 10 } });
  network.partition([["1"], ["2", "3"]]);
  network.propose("1", 1, "12345678");
  network.take({});
  elect(network, "2");
  network.partition([]);
  network.tick("2", 2);
  network.stabilize();
  elect(network, "1");
  for (const id of [2, 3]) network.propose("1", id, "1234");
  expect([2, 3].map((id) => answersTo(network, id))).toEqual([["accepted"], ["accepted"]]);
});
