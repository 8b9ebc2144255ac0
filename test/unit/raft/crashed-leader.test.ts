/** A follower's timers after its leader's address has refused a connection (rule R-E17). */
import { expect, test } from "vitest";

import type { RaftOptions } from "../../../src/raft/index.ts";
import { configurationOf, Network } from "./network.ts";

/** Node 1 leads. The default timeouts are 40 and 4 ticks, and node N draws 40 + 4N ticks. */
function start(count = 3, raft: Partial<RaftOptions> = {}, learners: string[] = []) {
  const voters = Array.from({ length: count }, (_, at) => `${at + 1}`);
  const network = new Network({
    ids: [...voters, ...learners],
    configuration: configurationOf(voters, learners),
    random: (id) => ({ next: () => Number(id) / 10, uuid: () => id }),
    raft: { electionTicks: 40, heartbeatTicks: 4, ...raft },
  });
  network.campaign("1");
  network.stabilize();
  const report = (ids = network.ids.slice(1), peer = "1"): void => {
    for (const id of ids) network.step(id, { type: "peerDown", peer });
  };
  /** The new leader, and the ticks until its election. */
  const successor = (atEachTick = (): void => undefined) => {
    const running = network.ids.filter((id) => network.node(id).core !== null);
    for (let ticks = 1; ticks <= 200; ticks += 1) {
      atEachTick();
      for (const id of running) network.tick(id);
      network.stabilize();
      const id = running.find((one) => one !== "1" && network.core(one).role === "leader");
      if (id !== undefined) return { id, ticks, term: network.core(id).term };
    }
    return undefined;
  };
  return { network, report, successor };
}

test.each([3, 5])("of %i voters, the first one in turn wins after a missed heartbeat", (count) => {
  const { network, report, successor } = start(count, {}, ["9"]);
  network.crash("1");
  expect(successor(report)).toEqual({ id: "2", ticks: 7, term: 2 });
});

test("the next voter has its turn if the first one's log is shorter", () => {
  const { network, report, successor } = start();
  network.partition([["1", "3"], ["2"]]);
  network.propose("1", 1, "x");
  network.stabilize();
  network.crash("1");
  network.take({});
  network.partition([]);
  expect(successor(report)).toEqual({ id: "3", ticks: 11, term: 2 });
});

test.each([
  [{ electionTicks: 400 }, 70],
  [{ heartbeatTicks: 8 }, 14],
])("the wait grows with %o", (options, ticks) => {
  const { network, report, successor } = start(3, options);
  network.crash("1");
  expect(successor(report)).toMatchObject({ ticks });
});

test.each([
  ["nobody notices the crash", [], "1"],
  ["the other voter doesn't notice the crash", ["2"], "1"],
  ["the reports are about another node", ["2", "3"], "9"],
  ["only a learner notices the crash", ["9"], "1"],
])("the election comes at its usual time if %s", (_, ids, peer) => {
  const { network, report, successor } = start(3, {}, ["9"]);
  network.crash("1");
  expect(successor(() => report(ids, peer))).toEqual({ id: "2", ticks: 48, term: 2 });
});

test("the wait counts from the leader's last message", () => {
  const { network, report, successor } = start();
  network.crash("1");
  for (const id of ["2", "3"]) network.tick(id, 20);
  expect(successor(report)).toEqual({ id: "2", ticks: 2, term: 2 });
});

test.each([3, 5])("the turns of %i voters split no vote if messages take long", (count) => {
  const { network, report } = start(count);
  network.crash("1");
  report();
  for (const id of network.ids.slice(1)) network.tick(id, 30);
  network.stabilize();
  expect(network.core("2").status()).toMatchObject({ role: "leader", term: 2 });
});

test("a voter with a full disk leaves its turn to the next one", () => {
  const { network, report } = start();
  network.crash("1");
  report();
  for (let tick = 0; tick < 20; tick += 1) network.step("2", { type: "tick", isFull: true });
  expect(network.core("2").role).toBe("follower");
});

test("a voter that has just granted its vote skips its turn", () => {
  const { network, report } = start();
  network.crash("1");
  report();
  network.tick("3", 7);
  const request = { from: "2", to: "3", term: 2, lastIndex: 1, lastTerm: 1 };
  const message = { type: "voteRequest", ...request, preVote: false, transfer: false } as const;
  network.step("3", { type: "receive", message });
  network.persist("3");
  network.tick("3", 20);
  expect(network.core("3").status()).toMatchObject({ role: "follower", vote: "2" });
});

test("false alarms at all followers change nothing while heartbeats arrive", () => {
  const { network, report, successor } = start();
  const alarm = (): void => {
    for (const id of network.ids) expect(network.core(id).leaderId).toBe("1");
    report();
  };
  expect(successor(alarm)).toBeUndefined();
});

test("a voter that is cut off from the leader can't win while another still hears the leader", () => {
  const { network, report, successor } = start();
  network.isConnected = (...ends) => ends.includes("3");
  expect(successor(report)).toBeUndefined();
  expect(network.core("1").term).toBe(1);
});

test.each([
  [4, false],
  [5, true],
])("after a report and %i silent ticks, the answer to a pre-vote is %s", (ticks, granted) => {
  const { network, report } = start();
  report();
  network.tick("3", ticks);
  network.tick("2", 7);
  network.stabilize();
  expect(network.core("2").role === "leader").toBe(granted);
});

test("a voter skips its turn after granting a pre-vote to a voter whose turn is earlier", () => {
  const { network, report } = start();
  report();
  network.tick("3", 7);
  const request = { from: "2", to: "3", term: 2, lastIndex: 1, lastTerm: 1 };
  const message = { type: "voteRequest", ...request, preVote: true, transfer: false } as const;
  network.step("3", { type: "receive", message });
  network.tick("3", 20);
  expect(network.core("3").role).toBe("follower");
});

test("a heartbeat ends a false alarm even if the leader is failing", () => {
  const { network, report } = start();
  const beat = { from: "1", to: "3", term: 1, prevIndex: 1, prevTerm: 1, commitIndex: 1, round: 0 };
  const message = { type: "appendRequest", ...beat, entries: [], isFailing: true } as const;
  for (let count = 0; count < 15; count += 1) {
    network.tick("3", 4);
    if (count === 14) report(["3"]);
    network.step("3", { type: "receive", message });
    network.persist("3");
  }
  network.tick("3", 20);
  expect(network.core("3").leaderId).toBe("1");
});
