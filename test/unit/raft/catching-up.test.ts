/**
 * How a leader brings a follower up to date if the entries that it needs are on disk, damaged or
 * dropped, and when a learner counts as caught up.
 */
import { describe, expect, test } from "vitest";

import { lastAnswer, ledCluster, sentOf } from "./cluster.ts";
import { member } from "./network.ts";
import type { Network } from "./network.ts";

/** Delivers messages and syncs disks for some ticks. Nothing is fetched or read from disk. */
function pass(network: Network, ticks: number): void {
  for (let tick = 0; tick < ticks; tick += 1) {
    network.tick("1");
    for (let turn = 0; turn < 2; turn += 1) {
      for (const message of network.take({})) network.deliver(message);
      for (const id of network.ids) if (network.node(id).core !== null) network.persist(id);
    }
  }
}

/** Lets time pass until something has happened. */
function passUntil(network: Network, hasHappened: () => boolean): void {
  for (let tick = 0; !hasHappened(); tick += 1) {
    if (tick > 50) throw new Error("it doesn't happen");
    pass(network, 1);
  }
}

describe("a follower whose missing entries are damaged on the leader's disk", () => {
  /** Node 3 needs entry 2, and the disk of the leader, node 1, reports that it's damaged. */
  function damaged(): Network {
    const network = ledCluster({ voters: 3, raft: { cacheBytesMax: 0 }, manual: { load: true } });
    network.crash("3");
    network.propose("1", 1, "a");
    network.stabilize();
    network.compact("1", 0);
    network.start("3");
    passUntil(network, () => network.node("1").loads.length > 0);
    network.node("1").loads.length = 0;
    network.step("1", { type: "loadFailed", peer: "3" });
    return network;
  }

  test("gets a snapshot that contains them, and later entries after it", () => {
    const network = damaged();
    expect(sentOf(network, "snapshotOffer")).toMatchObject([{ to: "3", index: 2 }]);
    network.stabilize();
    network.propose("1", 2, "b");
    network.stabilize();
    expect(network.node("3").memory.toString()).toBe("(2/1) 3/1:b");
  });

  test("gets the snapshot later if the leader hasn't applied the entries yet", () => {
    const manual = { load: true, apply: true };
    const network = ledCluster({ voters: 3, raft: { cacheBytesMax: 0 }, manual });
    network.crash("3");
    for (const id of [1, 2]) {
      network.propose("1", id, "a");
      pass(network, 1);
    }
    network.start("3");
    const failRead = (): void => {
      passUntil(network, () => network.node("1").loads.length > 0);
      network.node("1").loads.length = 0;
      network.step("1", { type: "loadFailed", peer: "3" });
    };
    failRead();
    expect(sentOf(network, "snapshotOffer")).toEqual([]);
    network.apply("1");
    failRead();
    expect(sentOf(network, "snapshotOffer")).toMatchObject([{ to: "3", index: 3 }]);
  });

  test("doesn't make the leader read them again while it fetches the snapshot", () => {
    const network = damaged();
    // The connection breaks, and a late answer to an earlier append arrives.
    network.step("1", { type: "unreachable", peer: "3" });
    const refusal = {
      type: "appendResponse",
      from: "3",
      to: "1",
      term: 1,
      rejected: true,
    } as const;
    const message = { ...refusal, index: 2, conflictTerm: 0, conflictIndex: 2, round: 0 };
    network.step("1", { type: "receive", message });
    pass(network, 12);
    expect(network.node("1").loads).toEqual([]);
    expect(network.core("1").status().followers[1]).toMatchObject({ id: "3", state: "snapshot" });
  });
});

test("a follower answers a repeated offer of a snapshot that it has already installed", () => {
  const network = ledCluster({ voters: 3 });
  network.crash("3");
  for (const text of ["a", "b"]) network.propose("1", 1, text);
  network.stabilize();
  network.compact("1", 3);
  network.start("3");
  passUntil(network, () => network.fetch("3"));
  network.persist("3");
  // Its answer gets lost.
  expect(network.take({ type: "snapshotResponse" })).toHaveLength(1);
  for (let round = 0; round < 8; round += 1) {
    network.tick("1", 2);
    network.stabilize();
  }
  expect(network.core("1").status().followers[1]).toMatchObject({ state: "replicate" });
});

test("a follower that fetches a snapshot takes a newer offer, but no older one", () => {
  const network = ledCluster({ voters: 3 });
  const offer = { type: "snapshotOffer", from: "1", to: "2", term: 1, snapshotTerm: 1 } as const;
  const fetched = [5, 4, 5, 9, 8].map((index) => {
    network.step("2", { type: "receive", message: { ...offer, index, round: 0 } });
    return network.node("2").fetching?.index;
  });
  expect(fetched).toEqual([5, 5, 5, 9, 9]);
  // After a failure, the next offer counts, even if it's the same or an older one.
  network.step("2", { type: "snapshotFailed" });
  network.step("2", { type: "receive", message: { ...offer, index: 8, round: 0 } });
  expect(network.node("2").fetching?.index).toBe(8);
});

test("a leader ignores a snapshot that reaches beyond its own log", () => {
  const network = ledCluster({ voters: 3 });
  // A newer leader has committed more, and the follower got its snapshot from another member.
  const response = { type: "snapshotResponse", from: "3", to: "1", term: 1, round: 0 } as const;
  network.step("1", { type: "receive", message: { ...response, rejected: false, index: 9 } });
  expect(network.core("1").status().followers[1]).toMatchObject({ matchIndex: 1 });
});

test("a follower that acknowledges appends without a pause is never sent them again", () => {
  const network = ledCluster({ voters: 2 });
  const indexes: number[] = [];
  for (let id = 1; id <= 40; id += 1) {
    network.propose("1", id, "x");
    network.tick("1");
    // The next append leaves before this one is acknowledged.
    for (const message of network.take({ to: "1" })) network.deliver(message);
    for (const message of network.take({ to: "2" })) {
      if (message.type === "appendRequest") indexes.push(...message.entries.map((e) => e.index));
      network.deliver(message);
    }
    network.persist("2");
    network.persist("1");
  }
  expect(indexes).toEqual(Array.from({ length: 40 }, (_, at) => at + 2));
});

test("a voter that has lost its last entry is reported, but still confirms its leader", () => {
  const network = ledCluster({ voters: 3 });
  network.propose("1", 1, "a");
  network.stabilize();
  for (const id of ["2", "3"]) network.crash(id);
  // Its disk is an old copy.
  network.node("2").disk.truncateSuffix(2);
  network.start("2");
  for (let tick = 0; tick < 30; tick += 1) {
    network.tick("1");
    network.stabilize();
  }
  const { role, followers } = network.core("1").status();
  expect(role).toBe("leader");
  expect(followers.map(({ hasForgotten }) => hasForgotten)).toEqual([true, false]);
  network.read("1", 2);
  network.stabilize();
  expect(lastAnswer(network)).toMatchObject({ type: "readReady", readId: 2 });
});

describe("a voter whose disk is an old copy", () => {
  function withOldDisk() {
    const network = ledCluster({ voters: 3 });
    network.propose("1", 1, "a");
    network.stabilize();
    network.crash("2");
    network.node("2").disk.truncateSuffix(2);
    network.start("2");
    for (let tick = 0; tick < 30; tick += 1) {
      network.tick("1");
      network.stabilize();
    }
    return network;
  }

  test("doesn't count for the quorum after a removal, and can be removed itself", () => {
    const network = withOldDisk();
    expect(network.core("1").status().followers[0]?.isLagging).toBe(true);
    network.step("1", { type: "changeConfiguration", id: 2, change: { type: "remove", id: "3" } });
    expect(lastAnswer(network)).toMatchObject({ type: "rejected", reason: "no-live-quorum" });
    network.step("1", { type: "changeConfiguration", id: 3, change: { type: "remove", id: "2" } });
    expect(lastAnswer(network)).toMatchObject({ type: "accepted" });
  });

  test("isn't chosen to take over", () => {
    const network = withOldDisk();
    network.step("1", { type: "transfer", id: 2 });
    network.stabilize();
    expect(network.core("3").role).toBe("leader");
  });
});

describe("a learner", () => {
  const promote = { type: "promote", id: "4" } as const;

  test("hasn't caught up while it fetches a snapshot, however short the log is", () => {
    const network = ledCluster({ voters: 3, spare: 1, raft: { promotionLagMax: 128 } });
    for (const text of ["a", "b"]) network.propose("1", 1, text);
    network.stabilize();
    network.compact("1", 3);
    const change = { type: "addLearner", member: member("4") } as const;
    network.step("1", { type: "changeConfiguration", id: 1, change });
    pass(network, 12);
    expect(network.node("4").fetching).not.toBeNull();
    network.step("1", { type: "changeConfiguration", id: 2, change: promote });
    expect(lastAnswer(network)).toMatchObject({ id: 2, reason: "lagging" });
    network.stabilize();
    network.step("1", { type: "changeConfiguration", id: 3, change: promote });
    expect(lastAnswer(network)).toMatchObject({ type: "accepted", id: 3 });
  });

  test("hasn't caught up while it fetches many entries, though it answers all the time", () => {
    const raft = { promotionLagMax: 0, appendBytesMax: 1 };
    const network = ledCluster({ voters: 3, learners: 1, raft });
    network.partition([["1", "2", "3"], ["4"]]);
    for (let id = 1; id <= 200; id += 1) network.propose("1", id, "x");
    pass(network, 15);
    network.partition([]);
    const matched = () =>
      network
        .core("1")
        .status()
        .followers.find(({ id }) => id === "4")?.matchIndex ?? 0;
    passUntil(network, () => matched() > 10);
    pass(network, 3);
    expect(matched()).toBeLessThan(190);
    network.step("1", { type: "changeConfiguration", id: 300, change: promote });
    expect(lastAnswer(network)).toMatchObject({ id: 300, reason: "lagging" });
  });

  test("has caught up if it needs less than an election timeout for what it lacks", () => {
    const network = ledCluster({ voters: 3, learners: 1, raft: { promotionLagMax: 0 } });
    for (let id = 1; id <= 20; id += 1) {
      network.propose("1", id, "x");
      pass(network, 1);
    }
    // Some entries are always on their way to it.
    network.propose("1", 21, "x");
    network.step("1", { type: "changeConfiguration", id: 22, change: promote });
    expect(lastAnswer(network)).toMatchObject({ type: "accepted", id: 22 });
  });

  test.each([
    [4, "accepted"],
    [5, "rejected"],
  ])("that is slow and lacks %i entries, where 4 are allowed: its promotion is %s", (...row) => {
    const [lackedCount, type] = row;
    const network = ledCluster({ voters: 3, learners: 1, raft: { promotionLagMax: 4 } });
    network.partition([["1", "2", "3"], ["4"]]);
    for (let id = 1; id <= lackedCount; id += 1) network.propose("1", id, "x");
    // It answers heartbeats, and gets no entries.
    const answer = {
      type: "appendResponse",
      from: "4",
      to: "1",
      term: 1,
      rejected: false,
    } as const;
    const message = { ...answer, index: 1, conflictTerm: 0, conflictIndex: 0, round: 0 };
    for (let tick = 0; tick < 15; tick += 1) {
      pass(network, 1);
      network.step("1", { type: "receive", message });
    }
    network.step("1", { type: "changeConfiguration", id: 9, change: promote });
    expect(lastAnswer(network)).toMatchObject({ type, id: 9 });
  });
});
