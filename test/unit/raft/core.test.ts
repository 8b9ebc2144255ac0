/**
 * Promises of the core to its host that aren't in the paper: limits, refusals and impossible
 * states.
 */
import { describe, expect, test } from "vitest";

import { clusterOf, elect, lastAnswer, ledCluster, sentOf } from "./cluster.ts";
import { member } from "./network.ts";

describe("the core", () => {
  test("ignores an append that would cut a committed entry", () => {
    const network = ledCluster({ voters: 3 });
    network.propose("1", 1, "a");
    network.stabilize();
    const entry = { index: 2, term: 5, kind: "command", data: Buffer.from("b") } as const;
    const head = { type: "appendRequest", from: "3", to: "2", term: 5 } as const;
    const message = { ...head, prevIndex: 1, prevTerm: 1, entries: [entry] };
    network.step("2", { type: "receive", message: { ...message, commitIndex: 0, round: 0 } });
    expect(network.node("2").core?.termAt(2)).toBe(1);
    expect(() => {
      network.step("2", { type: "receive", message: { ...message, commitIndex: 2, round: 0 } });
    }).toThrow("2 reports that its committed entry 2 is lost");
  });

  test("returns no effects after its disk has failed", () => {
    const network = ledCluster({ voters: 3 });
    network.step("1", { type: "ioFailed" });
    network.propose("1", 1, "a");
    network.tick("1", 50);
    expect(network.wire).toEqual([]);
  });

  test("ignores a message that is addressed to another node", () => {
    const network = clusterOf({ voters: 3 });
    const message = { type: "timeoutNow", from: "2", to: "3", term: 9 } as const;
    network.step("1", { type: "receive", message });
    expect(network.core("1").term).toBe(0);
  });

  test("limits the number of waiting reads", () => {
    const network = ledCluster({ voters: 3, raft: { readCountMax: 2 } });
    for (const readId of [1, 2, 3]) network.read("1", readId);
    for (const readId of [4, 5, 6]) network.read("2", readId);
    const rejected = network.answers.filter(({ type }) => type === "readRejected");
    expect(rejected).toEqual([
      { type: "readRejected", readId: 3 },
      { type: "readRejected", readId: 6 },
    ]);
  });

  test("keeps entries in memory until they are durable, even if they are committed", () => {
    const network = ledCluster({ voters: 3, raft: { cacheCountMax: 2 } });
    const { lastIndex } = network.core("1").status();
    for (let id = 1; id <= 6; id += 1) network.propose("1", id, "x");
    // The followers sync, and the leader's own disk is slow.
    for (let round = 0; round < 10; round += 1) {
      for (const message of network.take({})) network.deliver(message);
      for (const id of ["2", "3"]) network.persist(id);
    }
    const core = network.core("1");
    expect(core.commitIndex).toBe(lastIndex + 6);
    for (let at = 1; at <= 6; at += 1) expect(core.entry(lastIndex + at)).toBeDefined();
    network.persist("1");
    expect(core.entry(lastIndex + 1)).toBeUndefined();
  });

  test("doesn't send entries that were read from disk and cut in the meantime", () => {
    const network = ledCluster({ voters: 3, raft: { cacheBytesMax: 0 }, manual: { load: true } });
    network.partition([["1", "2"], ["3"]]);
    network.propose("1", 1, "x");
    network.stabilize(["1", "2"]);
    network.wire = [];
    network.step("1", { type: "unreachable", peer: "3" });
    network.partition([]);
    for (let tick = 0; tick < 40 && network.node("1").loads.length === 0; tick += 1) {
      network.tick("1");
      for (const id of network.ids) network.persist(id);
      for (const message of network.take({})) network.deliver(message);
    }
    const [read] = network.node("1").loads;
    network.wire = [];
    // The log has another entry at this index now.
    const entries = (read?.entries ?? []).map((entry) => ({ ...entry, term: entry.term - 1 }));
    expect(entries.length).toBeGreaterThan(0);
    network.step("1", { type: "loaded", peer: "3", entries });
    expect(sentOf(network, "appendRequest").flatMap((sent) => sent.entries)).toEqual([]);
  });

  test("refuses a new member at the address of a live one, but not at that of a silent one", () => {
    const network = ledCluster({ voters: 3, spare: 1 });
    const taken = { ...member("4"), rpcAddr: member("2").rpcAddr };
    const change = { type: "addLearner", member: taken } as const;
    network.step("1", { type: "changeConfiguration", id: 1, change });
    expect(lastAnswer(network)).toMatchObject({ type: "rejected", reason: "address-taken" });
    network.crash("2");
    for (let tick = 0; tick < 30; tick += 1) {
      network.tick("1");
      network.stabilize();
    }
    network.step("1", { type: "changeConfiguration", id: 2, change });
    expect(lastAnswer(network)).toMatchObject({ type: "accepted" });
  });

  test("replaces a silent learner with a new one that has the same name and address", () => {
    const network = ledCluster({ voters: 3, spare: 2 });
    const [former, next] = [member("4"), { ...member("4"), id: "5" }];
    const learnerIds = () =>
      network
        .core("1")
        .status()
        .configuration.learners.map(({ id }) => id);
    const add = (id: number, added: typeof next): void => {
      network.step("1", {
        type: "changeConfiguration",
        id,
        change: { type: "addLearner", member: added },
      });
      network.stabilize();
    };
    add(1, former);
    expect(learnerIds()).toEqual(["4"]);
    network.crash("4");
    for (let tick = 0; tick < 30; tick += 1) {
      network.tick("1");
      network.stabilize();
    }
    add(2, next);
    expect(learnerIds()).toEqual(["5"]);
  });

  test("doesn't count a voter as live before it has answered the new leader", () => {
    const network = clusterOf({ voters: 3 });
    network.crash("3");
    elect(network, "1");
    const change = { type: "remove", id: "2" } as const;
    network.step("1", { type: "changeConfiguration", id: 1, change });
    expect(lastAnswer(network)).toMatchObject({ type: "rejected", reason: "no-live-quorum" });
  });

  test("lets two members swap addresses, one after the other", () => {
    const network = ledCluster({ voters: 3 });
    const [two, three] = [member("2"), member("3")];
    for (const [at, moved] of [
      { ...two, rpcAddr: three.rpcAddr },
      { ...three, rpcAddr: two.rpcAddr },
    ].entries()) {
      network.step("1", {
        type: "changeConfiguration",
        id: at + 1,
        change: { type: "update", member: moved },
      });
      network.stabilize();
      expect(lastAnswer(network)).toMatchObject({ type: "configured" });
    }
  });

  test("rejects its waiting reads when it steps down", () => {
    const network = ledCluster({ voters: 3 });
    for (let readId = 10; readId < 20; readId += 1) {
      network.read("1", readId);
      network.stabilize();
    }
    network.read("1", 1);
    network.read("1", 2);
    network.take({});
    network.tick("1", 11);
    expect(network.answers.slice(-2)).toEqual([
      { type: "readRejected", readId: 1 },
      { type: "readRejected", readId: 2 },
    ]);
    // They don't hold up the reads of its next term either.
    network.stabilize();
    elect(network, "1");
    network.read("1", 3);
    network.stabilize();
    expect(lastAnswer(network)).toMatchObject({ type: "readReady", readId: 3 });
  });

  test("restarts from its durable state alone", () => {
    const network = ledCluster({ voters: 3 });
    network.step("1", {
      type: "changeConfiguration",
      id: 1,
      change: { type: "demote", id: "3", isStandby: false },
    });
    network.stabilize();
    for (const id of network.ids) {
      network.crash(id);
      network.start(id);
    }
    for (const id of network.ids) {
      expect(network.core(id).status()).toMatchObject({
        role: "follower",
        term: 1,
        lastIndex: 2,
        configurationIndex: 2,
        configuration: { learners: [member("3")] },
      });
    }
    elect(network, "2");
    expect(network.leader()).toBe("2");
  });

  test("holds a message back until the data that it depends on is durable", () => {
    const network = ledCluster({ voters: 3 });
    network.propose("1", 1, "a");
    for (const message of network.take({ to: "2" })) network.deliver(message);
    expect(network.node("2").held).toMatchObject([{ message: { type: "appendResponse" } }]);
    network.persist("2");
    expect(sentOf(network, "appendResponse")).toMatchObject([{ from: "2", index: 2 }]);
  });

  test("reports the progress of each follower", () => {
    const network = ledCluster({ voters: 3 });
    network.tick("1", 1);
    const { followers, isReady } = network.core("1").status();
    expect(isReady).toBe(true);
    const isSound = { hasForgotten: false, isLagging: false, isConnected: true, keepsUp: true };
    const known = { fitness: "fit", matchIndex: 1, state: "replicate", silentTicks: 1, ...isSound };
    expect(followers).toEqual([
      { id: "2", ...known },
      { id: "3", ...known },
    ]);
  });

  test("can't say how a transfer ended if the leader loses its quorum in the meantime", () => {
    const network = ledCluster({ voters: 3 });
    network.tick("1", 5);
    network.step("1", { type: "transfer", id: 1, target: "2" });
    expect(sentOf(network, "timeoutNow")).toHaveLength(1);
    network.tick("1", 6);
    const reason = "transfer-unconfirmed";
    expect(lastAnswer(network)).toEqual({ type: "rejected", id: 1, reason });
  });

  test("reports a member as forgetful if it lacks acknowledged entries for an election timeout", () => {
    const network = ledCluster({ voters: 3 });
    network.propose("1", 1, "a");
    network.stabilize();
    const hasForgotten = () => network.core("1").status().followers[0]?.hasForgotten;
    const { term } = network.core("1");
    const response = { type: "appendResponse", from: "2", to: "1", term, round: 0 } as const;
    const refusal = { ...response, rejected: true, index: 1, conflictTerm: 0, conflictIndex: 1 };
    const refuse = (ticks: number): void => {
      for (let tick = 0; tick < ticks; tick += 1) {
        network.tick("1");
        network.take({ to: "2" });
        network.stabilize();
        network.step("1", { type: "receive", message: refusal });
      }
    };
    refuse(3);
    expect(hasForgotten()).toBe(false);
    refuse(30);
    expect(hasForgotten()).toBe(true);
    network.tick("1", 2);
    network.stabilize();
    expect(hasForgotten()).toBe(false);
  });

  test("names no leader after an election timeout while its own disk hangs", () => {
    const network = ledCluster({ voters: 3 });
    network.propose("1", 1, "a");
    for (const message of network.take({ to: "2" })) network.deliver(message);
    network.tick("2", 12);
    expect(network.core("2")).toMatchObject({ role: "follower", leaderId: null });
  });

  test("hands over to a voter that answers, even if a silent one has a longer log", () => {
    const network = ledCluster({ voters: 3 });
    network.partition([["1", "3"], ["2"]]);
    network.propose("1", 1, "a");
    network.stabilize();
    network.crash("3");
    network.partition([]);
    for (let round = 0; round < 6; round += 1) {
      for (const message of network.take({ to: "2" })) {
        const isHeartbeat = message.type === "appendRequest" && message.entries.length === 0;
        if (isHeartbeat) network.deliver(message);
      }
      network.take({ to: "3" });
      for (const message of network.take({ to: "1" })) network.deliver(message);
      network.tick("1", 2);
    }
    const [second, third] = network.core("1").status().followers;
    expect([second?.matchIndex, third?.matchIndex]).toEqual([1, 2]);
    network.step("1", { type: "transfer", id: 2 });
    network.stabilize();
    expect(network.leader()).toBe("2");
  });
});
