/** What a gateway knows about the members of its cluster, with a clock that the test moves. */
import { describe, expect, onTestFinished, test, vi } from "vitest";

import { sleep } from "../../../src/common/clock.ts";
import { ProglogError } from "../../../src/common/errors.ts";
import { GatewayMembers } from "../../../src/gateway/members.ts";
import { ManualClock } from "../client/manual-clock.ts";
import { randomFrom } from "../storage/simulated.ts";
import { clusterId, GatewayWorld } from "./gateway-world.ts";
import type { FakeMember } from "./gateway-world.ts";

interface Scene {
  readonly world: GatewayWorld;
  readonly members: GatewayMembers;
  readonly clock: ManualClock;
  readonly events: string[];
}

/** A gateway that has just found the cluster. */
async function begin(memberCount = 3, join = ["cluster:1"]): Promise<Scene> {
  const world = new GatewayWorld(memberCount);
  const clock = new ManualClock();
  const events: string[] = [];
  const note = (_: object, event: string): void => void events.push(event);
  const members = new GatewayMembers({
    channels: world,
    join,
    clock,
    random: randomFrom(1),
    logger: { info: note, warn: note },
  });
  onTestFinished(() => members.close());
  members.start();
  await clock.advance(1000);
  expect(members.answeringCount).toBe(memberCount);
  return { world, members, clock, events };
}

/** Adds a node of another cluster. */
function addStranger(world: GatewayWorld, rpcAddr: string): FakeMember {
  const stranger = { ...world.member(0), id: "id-x", name: "x", rpcAddr, clusterId: "another" };
  world.members.push(stranger);
  return stranger;
}

function killAll(world: GatewayWorld): void {
  for (const member of world.members) world.kill(member);
}

/** All that the gateway says about a replacement in the next seconds. */
async function saidIn(seconds: number, { members, clock }: Scene) {
  const said = new Set<string | undefined>();
  for (let count = 0; count < seconds * 50; count += 1) {
    await clock.advance(20);
    said.add(members.replacement);
  }
  return [...said];
}

describe("a gateway that is cut off from its members doesn't speak of another cluster", () => {
  const nothing = [undefined];

  test("that once answered behind the name of its own", async () => {
    const scene = await begin();
    const { world, clock, events } = scene;
    const ours = world.resolved;
    world.resolved = [addStranger(world, "10.9.9.9:8400").rpcAddr];
    await clock.advance(5000);
    expect(events).toContain("cluster-refused");
    world.resolved = ours;
    await clock.advance(5000);
    killAll(world);
    expect(await saidIn(10, scene)).toEqual(nothing);
  });

  test("that has the address of a removed member", async () => {
    const scene = await begin();
    const { world, clock, events } = scene;
    world.member(2).clusterId = "another";
    world.resolved = world.resolved.slice(0, 2);
    await clock.advance(1000);
    expect(events).toContain("cluster-refused");
    world.listed = world.listed.slice(0, 2);
    world.grow(1);
    await clock.advance(1000);
    killAll(world);
    expect(await saidIn(10, scene)).toEqual(nothing);
  });

  test("that is silent too", async () => {
    const scene = await begin(1);
    const { world, members, clock } = scene;
    world.member(0).clusterId = "another";
    await clock.advance(1000);
    expect(members.replacement).toContain("Cluster another answers");
    killAll(world);
    await clock.advance(1000);
    expect(await saidIn(10, scene)).toEqual(nothing);
  });
});

test("a gateway with members that answer doesn't speak of another cluster behind their name", async () => {
  const scene = await begin();
  scene.world.resolved = [addStranger(scene.world, "10.9.9.9:8400").rpcAddr];
  expect(await saidIn(10, scene)).toEqual([undefined]);
  expect(scene.events.filter((event) => event === "cluster-refused")).toHaveLength(1);
});

test("a gateway asks the name in join again soon if no member answers", async () => {
  const { world, members, clock, events } = await begin();
  for (const [at, member] of world.members.entries()) member.rpcAddr = `10.0.1.${at + 1}:8400`;
  world.resolved = world.members.map(({ rpcAddr }) => rpcAddr);
  await clock.advance(500);
  expect(events.filter((event) => event === "member-silent")).toHaveLength(3);
  await clock.advance(1000);
  expect(members.answeringCount).toBe(3);
});

test("a gateway reads from members that are far behind only if the others fail", async () => {
  const { world, members, clock } = await begin();
  const [leader, follower, other] = world.members.map(({ rpcAddr }) => rpcAddr);
  const targets = (): string[] => {
    const chosen = Array.from({ length: 9 }, () => members.servers.readTarget());
    return [...new Set(chosen)].sort();
  };
  const status = world.status.bind(world);
  let behind = [leader, follower];
  world.status = async (rpcAddr) => {
    const shown = await status(rpcAddr);
    return behind.includes(rpcAddr) ? { ...shown, commitIndex: 9000, appliedIndex: 10 } : shown;
  };
  await clock.advance(5000);
  // The leader is used although it's behind, because no other member has more.
  expect(targets()).toEqual([leader, other]);
  for (const at of [0, 2]) world.kill(world.member(at));
  await clock.advance(1000);
  expect(members.servers.readTarget([leader, other] as string[])).toBe(follower);
  behind = [];
  for (const member of world.members) member.isUp = true;
  await clock.advance(10_000);
  expect(targets()).toEqual([leader, follower, other]);
});

test("a gateway that was closed notes nothing more, not even answers that were under way", async () => {
  for (const isAnswered of [true, false]) {
    const { world, members, clock, events } = await begin();
    const status = world.status.bind(world);
    let asked = 0;
    world.status = async (rpcAddr) => {
      asked += 1;
      await sleep(clock, 50);
      return isAnswered ? status(rpcAddr) : Promise.reject(new Error("The connection broke."));
    };
    world.elect(world.member(1));
    while (asked === 0) await clock.advance(10);
    events.length = 0;
    members.close();
    await clock.advance(10_000);
    expect([events, members.term, members.answeringCount, clock.timerCount]).toEqual([[], 1, 3, 0]);
  }
});

test("a gateway names no leader while the leader is silent, and soon names the next one", async () => {
  const { world, members, clock } = await begin();
  expect(members.leader?.id).toBe("id-1");
  world.kill(world.member(0));
  await clock.advance(500);
  expect(members.leader).toBeUndefined();
  expect(members.servers.readTarget()).not.toBe(world.member(0).rpcAddr);
  await clock.advance(3000);
  world.elect(world.member(2));
  await clock.advance(100);
  expect([members.leader?.id, members.term]).toEqual(["id-3", 2]);
  // The old leader is back, and hasn't heard of the new one yet.
  world.member(0).isUp = true;
  await clock.advance(1000);
  expect([members.leader?.id, members.term, members.answeringCount]).toEqual(["id-3", 2, 3]);
});

test("a gateway shows the newest state that a member has reported, even if all are silent", async () => {
  const { world, members, clock } = await begin();
  const newest = world.member(1);
  world.grow(5, [newest]);
  await clock.advance(1000);
  const shown = { node: { id: newest.id }, endOffset: 15 };
  expect(members.freshest).toMatchObject(shown);
  killAll(world);
  await clock.advance(1000);
  expect(members.answeringCount).toBe(0);
  expect(members.freshest).toMatchObject(shown);
  expect(members.bounds.endOffset).toBe(15);
});

test("a gateway knows of each member whether it has a record", async () => {
  const { world, members, clock } = await begin();
  world.grow(5, [world.member(0)]);
  await clock.advance(1000);
  const held = world.members.map(({ rpcAddr }) => members.holds(rpcAddr, 12));
  expect(held).toEqual([true, undefined, undefined]);
});

test("a member doesn't answer if another node has its address", async () => {
  const { world, members, clock } = await begin();
  const { rpcAddr: taken } = world.member(2);
  const status = world.status.bind(world);
  world.status = async (rpcAddr) => {
    const shown = await status(rpcAddr);
    return rpcAddr === taken ? { ...shown, node: { id: "id-9", name: "m9" } } : shown;
  };
  await clock.advance(1000);
  expect([members.count, members.answeringCount]).toEqual([3, 2]);
});

test("a gateway never joins another cluster, even if the nodes there don't refuse it", async () => {
  const { world, members, clock, events } = await begin();
  const status = world.status.bind(world);
  world.status = async (rpcAddr) => ({ ...(await status(rpcAddr)), clusterId: "another", term: 9 });
  await clock.advance(10_000);
  expect([members.clusterId, members.term, members.answeringCount]).toEqual([clusterId, 1, 0]);
  expect(events).toContain("cluster-refused");
  expect(members.replacement).toContain("Cluster another answers");
});

test("a request is offered only once to a leader that refuses it", async () => {
  const { members, clock } = await begin();
  const refusal = new ProglogError("unavailable", "The node is stopping.");
  const ask = vi.fn(async () => Promise.reject(refusal));
  const failing = expect(members.onLeader(ask)).rejects.toBe(refusal);
  await clock.advance(1000);
  await failing;
  expect(ask).toHaveBeenCalledTimes(1);
});

test("behind a tunnel, a gateway uses the address in join, and not the members' own", async () => {
  const { world, members, clock } = await begin();
  const ours = await world.status(world.member(0).rpcAddr);
  world.resolved = ["tunnel:1"];
  world.status = async (id) =>
    id === "tunnel:1" ? ours : { ...ours, clusterId: "local", node: { id, name: id } };
  await clock.advance(10_000);
  const { servers, leader } = members;
  expect(servers.choice.id).toBe(clusterId);
  expect([leader?.rpcAddr, servers.readTarget(), servers.writeTarget()]).toEqual(
    Array(3).fill("cluster:1"),
  );
});

test("the upstreams start with the leader, end with one of an old term, and lack silent members", async () => {
  const { world, members, clock } = await begin(5);
  for (const at of [2, 3]) Object.assign(world.member(at), { term: 2, leaderId: "id-4" });
  Object.assign(world.member(1), { term: 2, leaderId: null });
  world.kill(world.member(4));
  await clock.advance(1000);
  expect(members.upstreams).toEqual([
    { rpcAddr: world.member(3).rpcAddr, role: "leader", isFit: true },
    { rpcAddr: world.member(2).rpcAddr, role: "follower", isFit: true },
    { rpcAddr: world.member(0).rpcAddr, role: "leaderless", isFit: true },
    { rpcAddr: world.member(1).rpcAddr, role: "leaderless", isFit: true },
  ]);
});

test("a request finds the new leader while the former one doesn't answer", async () => {
  const { world, members, clock } = await begin();
  const [{ rpcAddr: former }, status] = [world.member(0), world.status.bind(world)];
  world.status = async (rpcAddr) =>
    rpcAddr === former ? new Promise(() => undefined) : status(rpcAddr);
  const found = vi.fn();
  members.miss(former, new ProglogError("unavailable", "Connection refused."));
  for (const member of world.members) member.leaderId = null;
  void members.onLeader(found);
  await clock.advance(150);
  expect(found).not.toHaveBeenCalled();
  world.elect(world.member(1));
  await clock.advance(150);
  expect(found).toHaveBeenCalledWith(expect.objectContaining({ id: "id-2" }));
});

test.each([
  ["a follower that is stuck and behind", 1, "writes-stuck", 1, false],
  ["a follower whose reads are stuck", 1, "reads-stuck", 0, false],
  ["a leader that is stuck", 0, "writes-stuck", 0, false],
  ["a follower that has caught up after being stuck", 1, "writes-stuck", 0, true],
  ["a fit follower that is behind", 1, "fit", 1, true],
  ["a follower that doesn't report its fitness", 1, undefined, 1, true],
])("the upstreams say whether %s can serve", async (_, at, fitness, behind, isFit) => {
  const { world, members, clock } = await begin();
  const statusAt = world.status.bind(world);
  const { rpcAddr } = world.member(at);
  world.status = async (asked) => {
    const status = await statusAt(asked);
    if (asked !== rpcAddr) return status;
    const listed = status.members.map((one, nth) => (nth === at ? { ...one, fitness } : one));
    return { ...status, members: listed, appliedIndex: status.appliedIndex - behind };
  };
  await clock.advance(1000);
  const position = at === 1 && !isFit ? 2 : at;
  expect(members.upstreams[position]).toMatchObject({ rpcAddr, isFit });
  expect(members.upstreams.filter((one) => !one.isFit)).toHaveLength(isFit ? 0 : 1);
});

test("a standby comes after the other followers in the upstreams", async () => {
  const { world, members, clock } = await begin();
  const statusAt = world.status.bind(world);
  world.status = async (rpcAddr) => {
    const status = await statusAt(rpcAddr);
    return {
      ...status,
      members: status.members.map((one, at) => ({ ...one, isStandby: at === 1 })),
    };
  };
  await clock.advance(1000);
  expect(members.upstreams.map(({ rpcAddr }) => rpcAddr)).toEqual(
    [0, 2, 1].map((at) => world.member(at).rpcAddr),
  );
});
