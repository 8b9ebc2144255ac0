/** What replicas do with their slots after Compose's commands, on whole simulated nodes. */
import { describe, expect, test } from "vitest";

import { present } from "../../../../src/common/assert.ts";
import { everyLog } from "../../../../src/security/log-scope.ts";
import { segmentPath } from "../../../../src/storage/commit-log/segment.ts";
import { ComposeWorld, timeoutMs } from "./compose-world.ts";
import type { Replica } from "./compose-world.ts";

async function cluster(count: number, seed = 1): Promise<ComposeWorld> {
  const world = new ComposeWorld(seed);
  world.add(count);
  await world.settle();
  return world;
}

async function stopped(count: number): Promise<ComposeWorld> {
  const world = await cluster(count);
  await world.stop();
  return world;
}

const idsOf = (world: ComposeWorld) => world.replicas.map(({ host }) => host.node?.id).sort();
const countOf = (world: ComposeWorld, event: string) =>
  world.events.filter((one) => one === event).length;
const followerIn = (world: ComposeWorld): Replica =>
  present(
    world.replicas.find(({ core }) => core?.replica.isLeader === false),
    "there is a follower",
  );

test("new replicas take the slots of the old ones, and are the same members", async () => {
  const world = await cluster(3);
  const before = { ids: idsOf(world), slots: world.slotNames };
  await world.stop();
  world.add(3);
  await world.settle();
  await world.pass(60 * timeoutMs);
  expect({ ids: idsOf(world), slots: world.slotNames }).toEqual(before);
  expect(new Set(world.events)).toEqual(new Set(["slot-claimed"]));
});

test.each([
  [3, 1],
  [5, 2],
  [5, 1],
  [1, 3],
])("a stopped cluster of %i comes back with %i replicas", async (before, after) => {
  const world = await stopped(before);
  world.add(after);
  await world.settle();
  expect(countOf(world, "slot-deleted")).toBe(Math.max(0, before - after));
});

test("until the guests run, an append names the voters that are missing", async () => {
  const world = await stopped(3);
  world.add();
  await world.pass(10 * timeoutMs);
  await expect(world.append()).rejects.toThrow(/ Missing: r\d at r\d:8400, r\d at r\d:8400\. /);
});

test("the slot of a replica that has left stays for a while, and is then deleted", async () => {
  const world = await cluster(3);
  await world.stop([world.replica(2)]);
  await world.pass(30 * timeoutMs);
  expect(world.slotNames).toHaveLength(3);
  await world.settle();
  expect(world.events).not.toContain("guest-starting");
});

test("unused slots stay while a member has damage, and scaling up repairs it from them", async () => {
  const world = await cluster(1);
  const segment = `${world.slotNames.join()}/data/${segmentPath({ log: 0, baseOffset: 0 })}`;
  world.add(2);
  await world.settle();
  await world.stop([world.replica(2)]);
  await world.stop([world.replica(1)]);
  const { disk } = world.shared;
  disk.corrupt(segment, present(disk.snapshotBytes(segment), segment).indexOf("record 0"), 1);
  const core = present(world.replica(0).core, "the node runs");
  await expect(world.done(core.log.read(0))).rejects.toMatchObject({ code: "data-damaged" });
  await world.pass(120 * timeoutMs);
  expect(world.slotNames).toHaveLength(3);
  expect(countOf(world, "slot-problem")).toBe(1);

  world.add();
  await world.until("the damage is repaired", () => core.damagedCount === 0);
  expect(world.slotNames).toHaveLength(3);
  await world.settle();
});

test("an unused slot stays while members differ, but not after a mismatch has ended", async () => {
  const world = await cluster(2);
  await world.stop([world.replica(1)]);
  for (const [code, severity, slotCount] of [
    ["members-differ", "error", 2],
    ["scrub-mismatch", "error", 2],
    ["scrub-mismatch", "warning", 1],
  ] as const) {
    world.findings = [{ code, severity, member: null, detail: "", action: "" }];
    await world.pass(70 * timeoutMs);
    expect(world.slotNames).toHaveLength(slotCount);
  }
});

test("a replica prefers the slot of a member to that of a node that has left", async () => {
  for (const leaving of [0, 1]) {
    const world = await cluster(2);
    const staying = world.replica(1 - leaving).host.node?.id;
    await world.stop([world.replica(leaving)]);
    await world.stop();
    world.add();
    await world.settle();
    expect(idsOf(world)).toEqual([staying]);
  }
});

test("the free slot of a member stays as long as the others have a quorum", async () => {
  const world = await cluster(3);
  const ids = idsOf(world);
  world.replica(2).kill();
  await world.pass(80 * timeoutMs);
  world.add();
  await world.settle();
  expect(idsOf(world)).toEqual(ids);
  expect(world.events).not.toContain("guest-starting");
});

test.each(["killed", "paused"])("a replica that was removed while %s joins anew", async (how) => {
  const world = await cluster(4);
  const away = followerIn(world);
  const id = away.host.node?.id ?? "";
  if (how === "killed") away.kill();
  else away.pause();
  const other = present(world.replicas.find((one) => one !== away)?.core, "another node runs");
  await world.done(other.call("removeMember", { id }, { scope: everyLog }));
  if (how === "killed") world.add();
  else {
    await world.pass(60 * timeoutMs);
    expect(world.slotNames).toHaveLength(4);
    away.resume();
  }
  await world.settle();
  expect(idsOf(world)).not.toContain(id);
  expect(countOf(world, "slot-abandoned")).toBe(1);
  expect(world.replicas.map(({ failure }) => failure)).toEqual(Array(4).fill(undefined));
});

test("a guest stays while a paused replica is needed for the quorum", async () => {
  const world = await cluster(3);
  const paused = world.replica(1);
  paused.pause();
  world.replica(2).kill();
  await world.until("a guest runs", () => world.events.includes("guest-starting"));
  await world.pass(20_000);
  await world.append();
  expect(world.events).not.toContain("guest-left");
  paused.resume();
  await world.settle();
});

test("several short outages don't add up to a rescue", async () => {
  const world = await cluster(3);
  followerIn(world).kill();
  for (let outages = 0; outages < 4; outages += 1) {
    const away = followerIn(world);
    away.pause();
    await world.pass(10 * timeoutMs);
    away.resume();
    await world.pass(20 * timeoutMs);
  }
  expect(world.events).not.toContain("guest-starting");
});

test("a new node forms no second cluster, and finds the guests that it runs", async () => {
  const world = await cluster(3);
  const old = [...world.replicas];
  for (const replica of old) replica.pause();
  world.replicas = [];
  const [fresh] = world.add();
  await world.pass(10_000);
  expect(fresh?.core?.clusterId).toBeNull();
  for (const replica of old) replica.kill();
  await world.settle();
  expect(countOf(world, "slot-deleted")).toBe(3);
});

test("a replica stops if its node fails", async () => {
  const world = await cluster(1);
  world.shared.disk.onCall = ({ operation }) => (operation === "sync" ? "io" : "ok");
  await world.append().catch(() => undefined);
  await world.until("it fails", () => world.replica(0).failure !== undefined);
  expect(world.slotNames).toHaveLength(1);
});

describe("a slot that can't be told from a member's", () => {
  test("is never deleted, and a replica that takes it reports the damage", async () => {
    const world = await cluster(3);
    const before = world.slotNames;
    await world.stop([world.replica(2)]);
    const free = before.find((name) => !world.shared.locks.has(name));
    for (const file of ["identity.json", "identity-copy.json"]) {
      world.shared.disk.corrupt(`${free}/data/${file}`, 30, 1);
    }
    await world.pass(60 * timeoutMs);
    expect(world.slotNames).toEqual(before);
    const [added] = world.add();
    await world.until("it fails", () => added?.failure !== undefined);
    expect(added?.failure?.message).toContain("the identity is damaged");
  });

  test("keeps a new node from forming a cluster", async () => {
    const world = await cluster(1);
    world.replica(0).pause();
    world.replicas = [];
    for (const file of ["identity.json", "identity-copy.json"]) {
      world.shared.disk.corrupt(`${world.slotNames[0]}/data/${file}`, 30, 1);
    }
    const [fresh] = world.add();
    await world.pass(10_000);
    expect(fresh?.core?.clusterId).toBeNull();
  });

  test("stops the replicas if it belongs to another cluster", async () => {
    const [world, other] = [await cluster(1), await cluster(1, 2)];
    const [name = ""] = other.slotNames;
    const node = other.shared.disk.fork("kill").fileSystem.find(name);
    world.shared.disk.fileSystem.root.change({ name, node, sequence: 0 });
    await world.until("it fails", () => world.replica(0).failure !== undefined);
    expect(world.replica(0).failure?.message).toMatch(new RegExp(`different clusters.*${name}`));
    expect(world.slotNames).toHaveLength(2);
  });
});

test("a slot stays until the leader has confirmed that its node is no member", async () => {
  const world = await cluster(2);
  await world.stop([world.replica(1)]);
  world.onStep = (step) => {
    if (step === "dismiss") throw new Error("The leader doesn't answer.");
  };
  await world.pass(60 * timeoutMs);
  expect(world.slotNames).toHaveLength(2);
  expect(countOf(world, "slot-problem")).toBe(1);
  world.onStep = () => undefined;
  await world.settle();
});

test("replicas don't always take the same slot first, in case its node can't start", async () => {
  const earlier = await stopped(3);
  const ids = new Set<string | undefined>();
  for (let seed = 1; seed <= 6; seed += 1) {
    const world = new ComposeWorld(seed, earlier);
    world.add();
    await world.pass(100);
    ids.add(world.replica(0).host.node?.id);
  }
  expect(ids.size).toBeGreaterThan(1);
});

test("other files in the volume stay", async () => {
  const world = await cluster(1);
  const names = ["new-backups", "slot-backups"];
  for (const name of names) await world.done(world.shared.disk.makeDirectory(`${name}/monday`));
  await world.done(world.shared.disk.create("slot-a.tar.gz"));
  world.add();
  await world.pass(60 * timeoutMs);
  await world.append();
  expect(world.slotNames).toEqual(expect.arrayContaining([...names, "slot-a.tar.gz"]));
  expect(world.events).toEqual(["slot-claimed", "slot-claimed"]);
});

test("no cluster forms beside a node that was restored to the top of a slot", async () => {
  const world = new ComposeWorld();
  await world.done(world.shared.disk.makeDirectory("slot-restored/raft"));
  const [replica] = world.add();
  await world.until("it fails", () => replica?.failure !== undefined);
  expect(replica?.failure?.message).toContain("Move node files to slot-restored/data");
  expect(world.slotNames).toEqual(["slot-restored"]);
});
