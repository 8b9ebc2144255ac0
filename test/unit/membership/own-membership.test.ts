/**
 * A node's own membership: the node asks to join when it needs to, and stores the answers on its
 * disk.
 */
import { describe, expect, test } from "vitest";

import { ProglogError } from "../../../src/common/errors.ts";
import type { Joined } from "../../../src/membership/joining.ts";
import { memberOf, MembershipWorld, noLeader, silent } from "./membership-world.ts";

const removed = new ProglogError("member-removed", "It was removed.");
const joined: Joined = { clusterId: "c1", members: ["a", "b"].map((id) => memberOf(id)) };

/** A node that was never started before. */
function fresh(): MembershipWorld {
  const world = new MembershipWorld();
  Object.assign(world, { voters: [], leaderId: null, logClusterId: "" });
  world.identity = { clusterId: null, hasLeft: false };
  return world;
}

describe("a new node", () => {
  test("asks the members that have called it, and notes which cluster lets it in", async () => {
    const world = fresh();
    const membership = world.start();
    await world.pass(1000);
    expect(world.asked).toEqual([]);
    for (let nth = 0; nth < 100; nth += 1) membership.hearInvitation(memberOf(`m${nth}`));
    await world.pass(5000);
    expect(world.addresses.length).toBeGreaterThan(0);
    expect(world.addresses.length).toBeLessThan(20);
    world.answer = async () => Promise.resolve(joined);
    await world.pass(5000);
    expect(world.asked[0]?.[1]).toMatchObject({ clusterId: null, wasMember: false });
    expect(world.notes[0]).toEqual({ clusterId: "c1", hasLeft: false });
    // Its own log doesn't name any members yet.
    expect(membership.others).toEqual([memberOf("b")]);
  });

  test.each([
    [true, "it knows addresses of others", {}],
    [false, "it knows no address", { join: [] }],
    [false, "it was told not to", { formation: false }],
    [false, "its log already names a cluster", { logClusterId: "c1" }],
    [false, "it has lost its log", { identity: { clusterId: "c1", hasLeft: false } }],
    [false, "it has left a cluster", { identity: { clusterId: "c1", hasLeft: true } }],
  ])("takes part in forming a cluster: %s, because %s", (isForming, _why, fields) => {
    const world = fresh();
    Object.assign(world, { join: ["b:1"], ...fields });
    const request = { member: memberOf("b"), view: [], proposal: null, nth: 0 };
    expect(world.open().hearForming(request) !== undefined).toBe(isForming);
  });

  test.each([[[]], [["a", "b"]]])(
    "joins the cluster that its log names, even if the log names the members %j",
    async (ids) => {
      const world = fresh();
      const voters = ids.map((id) => memberOf(id));
      Object.assign(world, { logClusterId: "c1", join: ["b:1"], voters, leaderId: "b" });
      world.start();
      await world.pass(100);
      expect(world.asked).toMatchObject([["b:1", { clusterId: "c1" }]]);
    },
  );

  test("founds a cluster when the others agree, and stops looking for one to join", async () => {
    const world = fresh();
    world.join = ["b:1"];
    const member = memberOf("b");
    world.form = async (_address, { view, proposal }) =>
      Promise.resolve({ clusterId: null, isForming: true, member, view, pledge: proposal });
    world.start();
    await world.pass(5000);
    expect(world.notes[0]).toEqual({ clusterId: expect.any(String), isFounding: true });
    expect(world.foundingCount).toBe(1);
    world.asked.length = 0;
    await world.pass(5000);
    expect(world.asked).toEqual([]);
  });

  test("stops if the only cluster that it knows refuses it permanently", async () => {
    for (const formation of [true, false]) {
      const world = fresh();
      Object.assign(world, { join: ["b:1"], formation });
      world.answer = async () => Promise.reject(removed);
      world.start();
      await world.pass(1000);
      expect(world.failures).toEqual([removed]);
    }
  });

  test.each([
    ["if an existing one lets it in at the last moment", { clusterId: "c1", hasLeft: false }],
    ["if it's stopped at the last moment", undefined],
  ])("founds no cluster %s", async (_why, note) => {
    const world = fresh();
    world.join = ["b:1"];
    const member = memberOf("b");
    world.form = async (_address, { view, proposal }) =>
      Promise.resolve({ clusterId: null, isForming: true, member, view, pledge: proposal });
    let answer = (): void => undefined;
    world.answer = async () =>
      new Promise((resolve, reject) => {
        answer = () => {
          if (note === undefined) reject(silent);
          else resolve(joined);
        };
      });
    world.start();
    // Meanwhile, both new nodes have agreed on a cluster.
    await world.pass(5000);
    if (note === undefined) world.stop.abort(new Error("stopping"));
    answer();
    await world.pass(1000);
    expect(world.notes[0]).toEqual(note);
    expect(world.foundingCount).toBe(0);
  });

  test("asks the cluster that it finds while it tries to form one, and then stops trying", async () => {
    const world = fresh();
    world.join = ["b:1"];
    let formCount = 0;
    world.form = async (address) => {
      formCount += 1;
      const [member, other] = [memberOf("b"), memberOf("m")];
      const none = { view: [member, other], pledge: null };
      if (address === "m:1") return { clusterId: "c1", isForming: false, member: other, ...none };
      return Promise.resolve({ clusterId: null, isForming: true, member, ...none });
    };
    world.answer = async (address) =>
      address === "m:1" ? Promise.resolve(joined) : Promise.reject(silent);
    world.start();
    await world.pass(5000);
    expect(world.notes[0]).toEqual({ clusterId: "c1", hasLeft: false });
    const before = formCount;
    await world.pass(5000);
    expect(formCount).toBe(before);
  });
});

describe("a member", () => {
  test.each(["voter", "learner"])("that is a %s asks nobody while all is well", async (role) => {
    const world = new MembershipWorld();
    if (role === "learner") {
      Object.assign(world, { voters: ["b", "c"].map((id) => memberOf(id)) });
      world.learners = [memberOf("a")];
    }
    world.start();
    await world.pass(10_000);
    expect(world.asked).toEqual([]);
    expect(world.tidyCount).toBeGreaterThan(5);
    world.stop.abort(new Error("stopping"));
    await world.pass(2000);
    expect(world.clock.pendingCount).toBe(0);
  });

  test("whose log is empty asks at the addresses that it has noted", async () => {
    const world = new MembershipWorld();
    Object.assign(world, { voters: [], leaderId: null, logClusterId: "" });
    world.identity = { clusterId: "c1", hasLeft: false, members: ["x:1"] };
    world.start();
    await world.pass(200);
    expect(world.asked[0]).toMatchObject(["x:1", { clusterId: "c1", wasMember: true }]);
  });

  test("that has left asks again, and is a member again as soon as it leads", async () => {
    const world = new MembershipWorld();
    world.identity = { clusterId: "c1", hasLeft: true, members: ["b:1"] };
    world.start();
    await world.pass(200);
    expect(world.asked[0]?.[1]).toMatchObject({ clusterId: "c1", wasMember: false });
    world.leaderId = "b";
    world.change();
    await world.pass(200);
    expect(world.notes).toEqual([]);
    world.leaderId = "a";
    world.change();
    await world.pass(200);
    expect(world.notes[0]).toEqual({ hasLeft: false });
  });

  test("that has left is a member again if it knows no address to ask", async () => {
    const world = new MembershipWorld();
    world.voters = [memberOf("a")];
    world.identity = { clusterId: "c1", hasLeft: true, members: [] };
    world.start();
    await world.pass(200);
    expect(world.notes[0]).toEqual({ hasLeft: false });
  });

  test("without a leader for a while asks whether it was removed, and stops if so", async () => {
    const world = new MembershipWorld();
    world.leaderId = null;
    world.answer = async () => Promise.reject(removed);
    world.start();
    await world.pass(3000);
    expect(world.asked).toEqual([]);
    await world.pass(3000);
    expect(world.failures).toEqual([removed]);
  });

  test("stops asking when it leads, which isn't a failure", async () => {
    const world = new MembershipWorld();
    world.leaderId = null;
    world.start();
    await world.pass(6000);
    expect(world.asked).not.toEqual([]);
    world.leaderId = "a";
    world.change();
    world.asked.length = 0;
    await world.pass(6000);
    expect([world.asked, world.failures]).toEqual([[], []]);
  });

  test("asks nobody because of elections, however many there are", async () => {
    const world = new MembershipWorld();
    world.start();
    for (let election = 0; election < 10; election += 1) {
      world.leaderId = null;
      await world.pass(3000);
      world.leaderId = "b";
      await world.pass(1000);
    }
    expect(world.asked).toEqual([]);
  });

  test("also asks at the addresses that others know for the members, while there's no leader", async () => {
    for (const code of ["no-leader", "no-quorum"] as const) {
      const world = new MembershipWorld();
      world.leaderId = null;
      world.answer = async (address) =>
        Promise.reject(address === "b:1" ? new ProglogError(code, "No.") : silent);
      world.heardMembers = [memberOf("b"), memberOf("c", "moved:1")];
      // A member is called by many nodes, and doesn't take that for invitations.
      world.start().hearInvitation(memberOf("x"));
      await world.pass(10_000);
      expect(world.addresses).toEqual(["b:1", "c:1", "moved:1"]);
      // Once the request has succeeded, its listener is gone, and only the permanent one is left.
      const { answer } = world;
      world.answer = async () => Promise.resolve(joined);
      await world.pass(10_000);
      expect(world.listeners.size).toBe(1);
      // The others may give different answers the next time.
      Object.assign(world, { answer, heardMembers: [] });
      world.asked.length = 0;
      await world.pass(10_000);
      expect(world.addresses).toEqual(["b:1", "c:1"]);
    }
  });

  test.each([
    ["gRPC address", { rpcAddr: "old:1" }],
    ["HTTP address", { httpAddr: "old:2" }],
    ["name", { name: "old" }],
  ])(
    "asks the leader to record its new %s, or records it itself if it leads",
    async (_, former) => {
      const world = new MembershipWorld();
      world.voters = [{ ...memberOf("a"), ...former }, memberOf("b")];
      world.answer = async () => Promise.resolve(joined);
      world.start();
      await world.pass(100);
      expect(world.asked).toMatchObject([[expect.any(String), { member: memberOf("a") }]]);
      world.leaderId = "a";
      await world.pass(1000);
      const request = { clusterId: "c1", member: memberOf("a"), wasMember: true };
      expect(world.changes).toEqual([request]);
      world.voters = [memberOf("a"), memberOf("b")];
      await world.pass(5000);
      expect(world.changes).toEqual([request]);
    },
  );

  test("notes the addresses of the others at each change", async () => {
    const world = new MembershipWorld();
    world.start();
    await world.pass(50);
    world.voters = ["a", "b"].map((id) => memberOf(id));
    world.learners = [memberOf("d")];
    world.change();
    expect(world.notes).toEqual([{ members: ["b:1", "c:1"] }, { members: ["b:1", "d:1"] }]);
    // A member that has moved may not be able to correct the configuration yet.
    world.current = (member) => (member.id === "d" ? memberOf("d", "moved:1") : member);
    world.change();
    expect(world.notes.at(-1)).toEqual({ members: ["b:1", "moved:1"] });
  });
});

describe("a node that stops", () => {
  test("while it looks for a cluster hasn't failed", async () => {
    const world = fresh();
    world.join = ["b:1"];
    world.start();
    await world.pass(1000);
    world.stop.abort(new Error("stopping"));
    await world.pass(2000);
    expect([world.failures, world.clock.pendingCount]).toEqual([[], 0]);
  });
});

describe("a member that leaves", () => {
  test("remembers that it has left if it may have been removed, so that it can come back", async () => {
    const notesAfter = async (error: ProglogError | undefined): Promise<object[]> => {
      const world = new MembershipWorld();
      world.onLeave = async () => (error === undefined ? undefined : Promise.reject(error));
      const left = world.open().leave();
      await world.pass(10_000);
      await left;
      return world.notes;
    };
    expect(await notesAfter(undefined)).toEqual([{ hasLeft: true }]);
    const unknown = new ProglogError("outcome-unknown", "No answer.");
    expect(await notesAfter(unknown)).toEqual([{ hasLeft: true }]);
    const refusal = new ProglogError("unsafe-change", "No.", { retryable: false });
    expect(await notesAfter(refusal)).toEqual([{ hasLeft: true }, { hasLeft: false }]);
  });

  test("doesn't become a member again because of an earlier request to join", async () => {
    for (const isLetIn of [true, false]) {
      const world = new MembershipWorld();
      world.identity = { clusterId: "c1", hasLeft: true, members: [] };
      let answer = (): void => undefined;
      world.answer = async () =>
        new Promise((resolve, reject) => {
          answer = () => {
            if (isLetIn) resolve(joined);
            else reject(noLeader);
          };
        });
      const membership = world.start();
      await world.pass(200);
      world.onLeave = async () => new Promise(() => undefined);
      void membership.leave();
      answer();
      await world.pass(2000);
      expect(world.notes).toEqual([{ hasLeft: true }]);
      expect(world.asked).toHaveLength(1);
      expect(world.failures).toEqual([]);
    }
  });

  test("hasn't failed if it's told that it was removed", async () => {
    const world = new MembershipWorld();
    world.leaderId = null;
    let refuse = (_error: Error): void => undefined;
    world.answer = async () =>
      new Promise((_resolve, reject) => {
        refuse = reject;
      });
    const membership = world.start();
    await world.pass(6000);
    expect(world.asked).not.toEqual([]);
    void membership.leave();
    refuse(removed);
    await world.pass(1000);
    expect(world.failures).toEqual([]);
  });

  test("gives up early enough to be shut down in time, even if its disk has failed", async () => {
    const world = new MembershipWorld();
    world.onLeave = async () => new Promise(() => undefined);
    let hasEnded = false;
    void world
      .open()
      .leave()
      .then(() => {
        hasEnded = true;
      });
    await world.pass(5000);
    expect(hasEnded).toBe(false);
    // The node has ten seconds for its whole shutdown.
    await world.pass(3000);
    expect(hasEnded).toBe(true);
    world.onLeave = async () => {
      world.isReadOnly = true;
      return Promise.reject(new ProglogError("unsafe-change", "No.", { retryable: false }));
    };
    await world.open().leave();
    await world.open().leave();
  });

  test("changes nothing if the log doesn't name it as a member", async () => {
    const world = new MembershipWorld();
    world.voters = [memberOf("b")];
    await world.open().leave();
    expect([world.notes, world.changes]).toEqual([[], []]);
  });
});
