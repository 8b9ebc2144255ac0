/**
 * The leader adds nodes, records their new addresses and lets them leave. Every node describes its
 * own state.
 */
import { describe, expect, test } from "vitest";

import { ProglogError } from "../../../../src/common/errors.ts";
import { settled } from "../../storage/simulated.ts";
import { ClusterWorld, memberOf, newcomerOf } from "../cluster-world.ts";

const pending = new ProglogError("unsafe-change", "Another change is under way.");

describe("a node that asks for membership", () => {
  test("is added once it answers at its address", async () => {
    const world = new ClusterWorld();
    const member = newcomerOf(memberOf("d"));
    const request = { clusterId: null, member, wasMember: false };
    const unreachable = { code: "member-unreachable" };
    await expect(world.cluster.join(request)).rejects.toMatchObject(unreachable);
    // Another node has the address.
    world.nodes.set(member.rpcAddr, { clusterId: null, member: memberOf("e") });
    await expect(world.cluster.join(request)).rejects.toMatchObject(unreachable);
    expect(world.changes).toEqual([]);
    world.nodes.set(member.rpcAddr, { clusterId: null, member });
    const members = [...world.voters, member];
    expect(await world.cluster.join(request)).toEqual({ clusterId: "c1", members });
    expect(world.changes).toEqual([{ type: "addLearner", member }]);
  });

  test("is added after a restored leader has recorded its own address", async () => {
    const world = new ClusterWorld();
    const [self = expect.unreachable()] = world.voters;
    Object.assign(world.voters, [{ ...self, rpcAddr: "" }]);
    const member = newcomerOf(memberOf("d"));
    world.nodes.set(member.rpcAddr, { clusterId: null, member });
    await world.cluster.join({ clusterId: null, member, wasMember: false });
    expect(world.changes).toMatchObject([{ type: "update", member: self }, { type: "addLearner" }]);
  });

  test("shows its tags before it connects", async () => {
    const world = new ClusterWorld();
    const member = { ...newcomerOf(memberOf("d")), tags: { zone: "x" } };
    world.nodes.set(member.rpcAddr, { clusterId: null, member });
    await world.cluster.join({ clusterId: null, member, wasMember: false });
    expect(world.cluster.tagsOf("d")).toEqual({ zone: "x" });
  });

  test.each([
    [undefined, 12, "before 0.13.0.*Stop all such nodes"],
    [11, 11, "before 0.13.0.*Stop all such nodes"],
    [12, 13, "without disk format 13.*Upgrade it"],
  ])("is refused if it knows format %s, and the cluster has %i", async (format, used, message) => {
    const world = new ClusterWorld();
    const member = { ...memberOf("d"), format };
    const request = { clusterId: null, member, wasMember: false };
    world.nodes.set(member.rpcAddr, { clusterId: null, member });
    world.format = used;
    await expect(world.cluster.join(request)).rejects.toMatchObject({
      code: "unsafe-change",
      retryable: false,
      message: expect.stringMatching(message) as unknown,
    });
    expect(world.changes).toEqual([]);
    await world.cluster.join({ ...request, member: { ...member, format: 13 } });
    expect(world.changes).toMatchObject([{ type: "addLearner" }]);
  });

  test("is refused if its request, or the node at its address, names another cluster", async () => {
    const world = new ClusterWorld();
    const member = memberOf("d");
    const wrong = { code: "wrong-cluster", fields: { clusterId: "c1" } };
    const request = { clusterId: "c2", member, wasMember: true };
    await expect(world.cluster.join(request)).rejects.toMatchObject(wrong);
    world.nodes.set(member.rpcAddr, { clusterId: "c2", member });
    const other = { clusterId: null, member, wasMember: false };
    await expect(world.cluster.join(other)).rejects.toMatchObject(wrong);
    expect(world.changes).toEqual([]);
  });

  test("is told that it was removed only if that is committed and confirmed", async () => {
    const world = new ClusterWorld();
    const member = memberOf("d");
    world.run(member);
    const request = { clusterId: "c1", member, wasMember: true };
    world.configurationIndex = 11;
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "unavailable" });
    world.commitIndex = 11;
    // This node hasn't heard yet that another one leads.
    world.onConfirm = async () => Promise.reject(new ProglogError("cannot-confirm", "No quorum."));
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "cannot-confirm" });
    // While this node confirms that it leads, the removed node is added again.
    world.onConfirm = async () => {
      world.learners = [member];
      return Promise.resolve();
    };
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "unavailable" });
    world.learners = [];
    world.onConfirm = async () => Promise.resolve();
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "member-removed" });
    expect(world.changes).toEqual([]);
  });

  test("is told that it's a member only if that is committed and confirmed", async () => {
    const world = new ClusterWorld();
    const member = memberOf("b");
    const request = { clusterId: "c1", member, wasMember: true };
    world.configurationIndex = 11;
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "unavailable" });
    world.configurationIndex = 1;
    world.onConfirm = async () => {
      world.voters = [memberOf("a"), memberOf("c")];
      return Promise.resolve();
    };
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "unavailable" });
  });

  test("gets its new name or address into the configuration", async () => {
    for (const moved of [{ name: "x" }, { httpAddr: "x:2" }, { rpcAddr: "x:1" }]) {
      const world = new ClusterWorld();
      const member = memberOf("b", moved);
      const request = { clusterId: "c1", member, wasMember: true };
      await expect(world.cluster.join(request)).rejects.toMatchObject({
        code: "member-unreachable",
      });
      // The node may still be reachable at its old address, too.
      world.run(member);
      world.nodes.set("b:1", { clusterId: "c1", member });
      await world.cluster.join(request);
      expect(world.changes).toEqual([{ type: "update", member }]);
    }
  });

  test("has its request passed on to the leader by every other node", async () => {
    const world = new ClusterWorld();
    world.leaderId = "b";
    // The leader has moved, and the configuration doesn't have its new address yet.
    world.heard.set("b", memberOf("b", { rpcAddr: "x:1" }));
    const request = { clusterId: null, member: memberOf("d"), wasMember: false };
    await world.cluster.join(request);
    expect(world.asked).toEqual([["x:1", request]]);
    world.leaderId = null;
    await expect(world.cluster.join(request)).rejects.toMatchObject({ code: "no-leader" });
  });

  test("is remembered at its new address while there's no leader, but only if it answers there", async () => {
    const world = new ClusterWorld();
    world.leaderId = null;
    const member = memberOf("b", { rpcAddr: "x:1" });
    const join = async (clusterId: string): Promise<unknown> =>
      world.cluster.join({ clusterId, member, wasMember: true }).catch((error: unknown) => error);
    expect(await join("c1")).toMatchObject({ code: "member-unreachable" });
    world.run(member);
    await join("c2");
    expect(world.heard.size).toBe(0);
    expect(await join("c1")).toMatchObject({ code: "no-leader" });
    expect(world.heard.get("b")).toEqual(member);
  });
});

test("if a new node joins a cluster while it answers another new node, the answer names that cluster", async () => {
  const world = new ClusterWorld();
  world.clusterId = null;
  const member = world.self;
  world.hearForming = async () => {
    world.clusterId = "c1";
    return Promise.resolve({ clusterId: null, isForming: true, member, view: [], pledge: null });
  };
  const request = { member: memberOf("b"), view: [], proposal: null, nth: 0 };
  const named = { clusterId: "c1", isForming: false };
  expect(await world.cluster.form(request)).toMatchObject(named);
  expect(await world.cluster.form(request)).toMatchObject(named);
});

describe("a change", () => {
  test("waits for a limited time until another change is finished", async () => {
    const world = new ClusterWorld();
    world.refusals.push(pending, pending);
    const changed = world.cluster.change({ type: "demote", id: "b" });
    await world.pass(200);
    await changed;
    const change = { type: "demote", id: "b", isStandby: true };
    expect(world.changes).toEqual([change, change, change]);
    world.refusals.push(...Array.from({ length: 1000 }, () => pending));
    const late = expect(world.cluster.change({ type: "remove", id: "b" })).rejects.toThrow(pending);
    await world.pass(10_000);
    await late;
  });

  test("that can never be made fails at once", async () => {
    const world = new ClusterWorld();
    const final = new ProglogError("unsafe-change", "No.", { retryable: false });
    world.refusals.push(final);
    await expect(world.cluster.change({ type: "remove", id: "b" })).rejects.toThrow(final);
  });

  test("that adds a node which was removed fails, because its id is never used again", async () => {
    const world = new ClusterWorld();
    world.run(memberOf("d"));
    const adding = world.cluster.change({ type: "add", rpcAddr: "d:1" });
    await expect(adding).rejects.toMatchObject({ code: "member-removed" });
    const member = newcomerOf(memberOf("e"));
    world.nodes.set("e:1", { clusterId: null, member });
    expect(await world.cluster.change({ type: "add", rpcAddr: "e:1" })).toEqual(member);
  });
});

describe("a member that leaves", () => {
  function running(...ids: readonly string[]): ClusterWorld {
    const world = new ClusterWorld();
    world.run(...ids.map((id) => memberOf(id)));
    return world;
  }

  /** The answers to requests to leave, by id. */
  function leave(world: ClusterWorld, ...ids: readonly string[]): Map<string, unknown> {
    const answers = new Map<string, unknown>();
    for (const id of ids) {
      world.cluster.change({ type: "leave", id }).then(
        () => answers.set(id, "left"),
        (error: unknown) => answers.set(id, ProglogError.from(error).code),
      );
    }
    return answers;
  }

  test("is removed after the others have had time to say that they're stopping too", async () => {
    const world = running("b", "c");
    const answers = leave(world, "b");
    await world.pass(900);
    expect(world.changes).toEqual([]);
    await world.pass(200);
    expect(answers).toEqual(new Map([["b", "left"]]));
    expect(world.changes).toEqual([{ type: "remove", id: "b" }]);
  });

  test("stays if all members that can be reached are leaving", async () => {
    const world = running("b");
    const answers = leave(world, "b");
    await world.pass(500);
    const own = leave(world, "a");
    await world.pass(3000);
    expect([...answers, ...own]).toEqual([
      ["b", "unsafe-change"],
      ["a", "unsafe-change"],
    ]);
    expect(world.changes).toEqual([]);
  });

  test("stays if it comes back before it is removed", async () => {
    const world = running("b", "c");
    world.refusals.push(pending, pending);
    const answers = leave(world, "b");
    await world.pass(1050);
    // The first attempts to remove it have been refused.
    expect(world.changes).not.toEqual([]);
    await world.cluster.join({ clusterId: "c1", member: memberOf("b"), wasMember: true });
    await world.pass(1000);
    expect(answers).toEqual(new Map([["b", "unsafe-change"]]));
    expect(world.voters.map(({ id }) => id)).toEqual(["a", "b", "c"]);
  });

  test("has to ask the next leader if this one is deposed while it waits", async () => {
    const world = running("b", "c");
    const answers = leave(world, "b");
    await world.pass(500);
    world.leaderId = null;
    await world.pass(1000);
    expect(answers).toEqual(new Map([["b", "no-leader"]]));
    expect(world.changes).toEqual([]);
  });

  test("is told that it has left only once its removal by somebody else is committed", async () => {
    const world = running("b", "c");
    const answers = leave(world, "b");
    await world.pass(500);
    world.voters = [memberOf("a"), memberOf("c")];
    world.configurationIndex = 11;
    await world.pass(1000);
    expect(answers).toEqual(new Map([["b", "unavailable"]]));
    world.commitIndex = 11;
    // It asks again, and is answered at once.
    const again = leave(world, "b", "x");
    await world.pass(50);
    expect([...again.values()]).toEqual(["left", "left"]);
    expect(world.changes).toEqual([]);
  });

  test("is told that it has left if somebody else removes it while it waits", async () => {
    const world = running("b", "c");
    const answers = leave(world, "b");
    await world.pass(500);
    world.voters = [memberOf("a"), memberOf("c")];
    await world.pass(1000);
    expect(answers).toEqual(new Map([["b", "left"]]));
  });

  test("is removed after the others if it's the leader", async () => {
    const world = running("b", "c");
    world.voters = ["a", "b", "c", "d", "e"].map((id) => memberOf(id));
    leave(world, "a");
    await world.pass(300);
    leave(world, "b");
    await world.pass(1500);
    expect(world.changes).toEqual([
      { type: "remove", id: "b" },
      { type: "remove", id: "a" },
    ]);
    expect(world.clock.pendingCount).toBe(0);
  });

  test("leaves as the leader even if another leaving member comes back or can't be removed", async () => {
    for (const comesBack of [true, false]) {
      const world = running("b", "c");
      world.onChange = async (id) => (id === "b" ? new Promise(() => undefined) : undefined);
      const answers = leave(world, "a");
      await world.pass(300);
      leave(world, "b");
      await world.pass(800);
      const request = { clusterId: "c1", member: memberOf("b"), wasMember: true };
      if (comesBack) await world.cluster.join(request);
      await world.pass(4000);
      expect(answers).toEqual(new Map([["a", "left"]]));
    }
  });

  test("is replaced by the learner that is furthest ahead if all voters are leaving", async () => {
    const world = running("b", "c", "d", "e", "f");
    world.learners = [memberOf("d"), memberOf("e"), memberOf("f", { isStandby: true })];
    for (const [id, index] of Object.entries({ d: 5, e: 9, f: 10 })) world.matched.set(id, index);
    world.onChange = async () => settled();
    leave(world, "a", "b", "c");
    await world.pass(5000);
    const promotions = () => world.changes.filter(({ type }) => type === "promote");
    expect(promotions()).toEqual([{ type: "promote", id: "e" }]);
    expect(world.changes[0]).toEqual({ type: "promote", id: "e" });
    expect(world.voters).toEqual([memberOf("e")]);
    // The same happens when the new voter leaves.
    leave(world, "e");
    await world.pass(5000);
    expect(promotions()[1]).toEqual({ type: "promote", id: "d" });
    expect(world.voters).toEqual([memberOf("d")]);
  });

  test("stays if only learners that were demoted by hand would remain", async () => {
    const world = running("b", "c", "d");
    world.learners = [memberOf("d", { isStandby: true })];
    const answers = leave(world, "a", "b", "c");
    await world.pass(5000);
    expect([...answers.values()]).toEqual(["unsafe-change", "unsafe-change", "unsafe-change"]);
    expect(world.changes).toEqual([]);
  });
});

describe("a node's state", () => {
  test("is taken from the leader, except for what the node knows best itself", async () => {
    const world = new ClusterWorld();
    world.leaderId = "b";
    const node = { id: "b", name: "b" };
    const members = [{ id: "b" }, { id: "c", tags: { zone: "y" } }];
    const status = { node, appliedIndex: 99, startOffset: 0, endOffset: 99, term: 7, members };
    world.askStatus = async () => Promise.resolve(status);
    for (const id of ["b", "c"]) world.heard.set(id, { ...memberOf(id), tags: { zone: "x" } });
    expect(await world.cluster.status()).toEqual({
      node: { id: "a", name: "a" },
      appliedIndex: 10,
      startOffset: 3,
      endOffset: 8,
      term: 7,
      source: "leader",
      members,
    });
  });

  test("is read-only without a quorum, or if the leader's disk is almost full", () => {
    const world = new ClusterWorld();
    expect(world.cluster.localStatus().readOnly).toBe(false);
    world.isDiskLow = true;
    expect(world.cluster.localStatus().readOnly).toBe(true);
    world.leaderId = "b";
    expect(world.cluster.localStatus().readOnly).toBe(false);
    world.hasQuorum = false;
    expect(world.cluster.localStatus().readOnly).toBe(true);
  });

  test("shows the members' roles, how far they are, and whether they're alive", () => {
    const world = new ClusterWorld();
    world.learners = [memberOf("d")];
    world.matched.set("b", 12).set("c", 4);
    world.contacts.set("b", 0).set("c", 500);
    world.clock.advance(2001);
    const { members } = world.cluster.localStatus();
    expect(members).toMatchObject([
      { id: "a", role: "leader", alive: true, lag: 0, lastContactMs: 0 },
      { id: "b", role: "follower", alive: false, lag: 0, lastContactMs: 2001 },
      { id: "c", role: "follower", alive: true, lag: 6, lastContactMs: 1501 },
      { id: "d", role: "learner", alive: false, lag: null, lastContactMs: null },
    ]);
  });

  test("is ready if it has a leader and has caught up with it", () => {
    const world = new ClusterWorld();
    const isReady = (): boolean => world.cluster.readiness().ready;
    expect(isReady()).toBe(true);
    world.commitIndex = 1010;
    expect(isReady()).toBe(false);
    world.leaderId = "b";
    world.lag.ms = 5000;
    expect(isReady()).toBe(true);
    world.lag.ms = 5001;
    expect(isReady()).toBe(false);
    world.lag.ms = 0;
    world.leaderId = null;
    expect(isReady()).toBe(false);
    world.leaderId = "b";
    world.commitIndex = 0;
    expect(isReady()).toBe(false);
    world.commitIndex = 10;
    world.clusterId = null;
    expect(isReady()).toBe(false);
  });
});
