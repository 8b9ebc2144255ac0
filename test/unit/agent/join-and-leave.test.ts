/**
 * Nodes that join, leave and move. A node that is only being added, or that leaves by itself, is
 * never told that it was removed. Members that have moved make their new addresses known, even if
 * the others are gone.
 */
import { expect, test } from "vitest";

import { nodeOptions } from "../../../src/agent/options/options.ts";
import type { NodeOptions } from "../../../src/agent/options/options.ts";
import { present } from "../../../src/common/assert.ts";
import { encodeRecords } from "../../../src/common/record.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedNetwork } from "../../../src/testing/simulated/network.ts";
import { SimulatedNode } from "../../../src/testing/simulated/node.ts";
import { Simulation } from "../../../src/testing/simulation.ts";
import { quickDisk } from "../storage/simulated.ts";

class World {
  readonly simulation = new Simulation(setImmediate);
  readonly network = new SimulatedNetwork(this.simulation, new SeededRandom(3));
  readonly nodes: SimulatedNode[] = [];
  readonly failures: string[] = [];

  /** @param join Addresses; none for the founder, or for a node that waits to be added. */
  add(
    join: readonly string[],
    isFounder = false,
    further: Partial<NodeOptions> = {},
  ): SimulatedNode {
    const ordinal = this.nodes.length + 1;
    const name = `n${String(ordinal)}`;
    const given = { nodeName: name, httpAddr: `${name}:80`, rpcAddr: `${name}:81`, join };
    const options = {
      ...nodeOptions({ ...given, diskFreeBytesMin: 0, ...further }, "host"),
      bootstrap: isFounder,
    };
    const { simulation, network } = this;
    const node = new SimulatedNode({
      simulation,
      network,
      options,
      disk: quickDisk(ordinal),
      random: new SeededRandom(4 + ordinal),
      onFailed: (failed, error) => {
        this.failures.push(`${failed.name}: ${error.message}`);
      },
    });
    this.nodes.push(node);
    node.start();
    return node;
  }

  async until(isSo: () => boolean, msMax = 60_000): Promise<void> {
    const endMs = this.simulation.nowMs + msMax;
    await this.simulation.run(() => isSo() || this.simulation.nowMs > endMs);
    expect(isSo()).toBe(true);
  }

  async pass(ms: number): Promise<void> {
    const endMs = this.simulation.nowMs + ms;
    // The condition is checked after every event. The nodes' ticks are events, so the run ends soon
    // after `endMs`.
    await this.simulation.run(() => this.simulation.nowMs > endMs);
  }

  isolate(one: SimulatedNode, others: readonly SimulatedNode[]): void {
    for (const other of others) {
      this.network.cut(one.host, other.host);
      this.network.cut(other.host, one.host);
    }
  }
}

function coreOf({ life }: SimulatedNode) {
  return present(life, "the node runs").core;
}

function votersOf(node: SimulatedNode): number {
  return node.life?.core.replica.status().configuration.voters.length ?? 0;
}

test("a node without a cluster says so, not that voters are missing", async () => {
  const fresh = new World().add([]);
  await expect.poll(() => fresh.life !== undefined).toBe(true);
  const records = encodeRecords([{ value: Buffer.from("a") }]);
  const refused = expect(coreOf(fresh).log.produce({ records })).rejects;
  await refused.toMatchObject({ code: "no-quorum", message: /doesn't belong to a cluster yet/ });
});

test("a new node doesn't belong to the cluster until the entry that adds it is committed", async () => {
  const world = new World();
  const first = world.add([], true);
  const others = [world.add(["n1:81"]), world.add(["n1:81"])];
  await world.until(() => votersOf(first) === 3);
  const fresh = world.add([]);
  await world.pass(1000);
  world.isolate(first, others);
  void coreOf(first)
    .cluster.change({ type: "add", rpcAddr: "n4:81" })
    .catch(() => undefined);
  const isNamed = (): boolean => coreOf(first).replica.status().configuration.learners.length === 1;
  await world.until(isNamed);
  // The leader calls the new node before the entry is committed, so the node asks whether it's a
  // member.
  coreOf(fresh).hearInvitation(present(first.life, "it runs").self);
  await world.until(() => !coreOf(first).replica.isLeader);
  expect(fresh.life?.core.clusterId).toBe(null);
  await world.until(() => others.some((node) => coreOf(node).replica.isLeader));
  world.network.heal();
  await world.pass(20_000);
  expect(world.failures).toEqual([]);
});

test("a leaving node that misses its own removal doesn't join again before it has stopped", async () => {
  const world = new World();
  const first = world.add([], true);
  const [second] = [world.add(["n1:81"]), world.add(["n1:81"])];
  await world.until(() => votersOf(first) === 3);
  await world.pass(1000);
  const { id } = second;
  const isMember = (): boolean => {
    const { voters, learners } = coreOf(first).replica.status().configuration;
    return [...voters, ...learners].some((member) => member.id === id);
  };
  let hasStopped = false;
  void second.stop({ leaves: true }).then(() => (hasStopped = true));
  await world.pass(500);
  world.network.cut(first.host, second.host);
  await world.until(() => !isMember());
  await world.pass(100);
  world.network.heal();
  await world.until(() => hasStopped);
  expect(isMember()).toBe(false);
  second.start();
  await world.until(isMember);
  expect(world.failures).toEqual([]);
});

test("a request to leave succeeds only after the member's removal is committed", async () => {
  const world = new World();
  const first = world.add([], true);
  const [second, third] = [world.add(["n1:81"]), world.add(["n1:81"])];
  await world.until(() => votersOf(first) === 3);
  await world.pass(1000);
  world.isolate(first, [second]);
  const { cluster } = coreOf(first);
  // This entry is only in the leader's log, and will be lost.
  void cluster.change({ type: "remove", id: third.id }).catch(() => undefined);
  await world.until(() => votersOf(first) === 2);
  const answers: unknown[] = [];
  void cluster.change({ type: "leave", id: third.id }).then(
    () => answers.push("left"),
    (error: unknown) => answers.push(error),
  );
  await world.until(() => answers.length > 0);
  expect(answers).toMatchObject([{ outcome: "unknown", retryable: true }]);
  first.crash("kill");
  await world.until(() => [second, third].some((node) => coreOf(node).replica.isLeader));
  expect(votersOf(second)).toBe(3);
});

test("a leave request from a node that isn't a member is answered at once", async () => {
  const world = new World();
  const first = world.add([], true);
  await world.until(() => first.life?.core.replica.isLeader === true);
  const startMs = world.simulation.nowMs;
  let answeredMs: number | undefined;
  const { cluster } = coreOf(first);
  void cluster
    .change({ type: "leave", id: "nobody" })
    .then(() => (answeredMs = world.simulation.nowMs));
  await world.until(() => answeredMs !== undefined);
  expect(answeredMs).toBe(startMs);
});

test("a cluster keeps its members when all nodes stop, even if the leader stops first", async () => {
  const world = new World();
  const leader = world.add([], true);
  const others = [1, 2, 3, 4].map(() => world.add(["n1:81"]));
  await world.until(() => votersOf(leader) === 5);
  await world.pass(1000);
  let stoppedCount = 0;
  const stop = async (node: SimulatedNode): Promise<void> => {
    await node.stop({ leaves: true });
    stoppedCount += 1;
  };
  void stop(leader);
  await world.pass(200);
  for (const node of others) void stop(node);
  await world.until(() => stoppedCount === 5);
  for (const node of world.nodes) node.start();
  await world.until(() => world.nodes.some(({ life }) => life?.core.replica.isLeader === true));
  expect(world.nodes.map(votersOf)).toEqual([5, 5, 5, 5, 5]);
  expect(world.failures).toEqual([]);
});

/** A cluster with one voter and one learner. The learner is permanently gone. */
async function loneVoter(): Promise<{ readonly world: World; readonly first: SimulatedNode }> {
  const world = new World();
  const first = world.add([], true);
  const second = world.add(["n1:81"]);
  const isListed = (): boolean =>
    coreOf(first).replica.status().configuration.learners.length === 1;
  await world.until(isListed);
  await world.pass(1000);
  second.crash("kill");
  return { world, first };
}

/**
 * Starts a node at another address with the voter's disk, and expects the configuration to get this
 * address.
 */
async function expectFoundElsewhere(world: World, first: SimulatedNode): Promise<void> {
  const elsewhere = world.add(["nowhere:81"]);
  first.exchangeDisks(elsewhere);
  elsewhere.start();
  await world.until(() => {
    const [voter] = elsewhere.life?.core.replica.status().configuration.voters ?? [];
    return voter?.rpcAddr === "n3:81";
  });
  expect(world.failures).toEqual([]);
}

test("the only voter updates its address, even if the other members are permanently gone", async () => {
  const { world, first } = await loneVoter();
  await expectFoundElsewhere(world, first);
});

test("the only voter updates its address, even if it was killed while it was leaving", async () => {
  const { world, first } = await loneVoter();
  void first.stop({ leaves: true });
  await world.pass(300);
  await expectFoundElsewhere(world, first);
});

test("a member that is asked to leave while it has no leader leaves once there is one", async () => {
  const world = new World();
  const first = world.add([], true);
  const [second, third] = [world.add(["n1:81"]), world.add(["n1:81"])];
  await world.until(() => votersOf(first) === 3);
  await world.pass(1000);
  // The third node lacks an entry that the others have, so it can't become the leader.
  third.crash("kill");
  void coreOf(first).replica.trim([[0, 0]]);
  await world.pass(500);
  for (const node of [first, second]) node.crash("kill");
  third.start();
  await world.pass(8000);
  let hasStopped = false;
  void third.stop({ leaves: true }).then(() => (hasStopped = true));
  await world.pass(300);
  for (const node of [first, second]) node.start();
  await world.until(() => hasStopped);
  await world.until(() => votersOf(first) === 2);
  expect(world.failures).toEqual([]);
});

test("a demoted member stays a learner, even if it comes back with an empty disk", async () => {
  const world = new World();
  const first = world.add([], true);
  const [, third] = [world.add(["n1:81"]), world.add(["n1:81"])];
  await world.until(() => votersOf(first) === 3);
  await world.pass(1000);
  void coreOf(first).cluster.change({ type: "demote", id: third.id });
  await world.until(() => votersOf(first) === 2);
  const given = { nodeName: "n3", httpAddr: "n3:80", rpcAddr: "n3:81", join: ["n1:81"] };
  const options = nodeOptions({ ...given, diskFreeBytesMin: 0 }, "host");
  third.renew(quickDisk(9), { ...options, bootstrap: false });
  third.start();
  await world.until(() => third.life !== undefined && coreOf(third).clusterId !== null);
  await world.pass(5000);
  const { voters, learners } = coreOf(first).replica.status().configuration;
  expect(voters.length).toBe(2);
  expect(learners).toMatchObject([{ id: third.id, isStandby: true }]);
  expect(world.failures).toEqual([]);
});

test("voters are spread over the zones, and then don't change any more", async () => {
  const world = new World();
  const inZone = (zone: string, join: readonly string[] = ["n1:81"]): SimulatedNode =>
    world.add(join, join.length === 0, { voters: 3, tag: { zone } });
  const first = inZone("a", []);
  const others = [inZone("a"), inZone("b")];
  await world.until(() => votersOf(first) === 3);
  const configuration = () => coreOf(first).replica.status().configuration;
  const zones = (): string =>
    configuration()
      .voters.map(({ id }) => coreOf(first).cluster.tagsOf(id)["zone"])
      .sort()
      .join();
  others.push(inZone("c"));
  let fewest = 3;
  await world.until(() => {
    fewest = Math.min(fewest, votersOf(first));
    return zones() === "a,b,c";
  });
  expect(fewest).toBe(3);
  const { configurationIndex } = coreOf(first).replica.status();
  await world.pass(20_000);
  expect(coreOf(first).replica.status().configurationIndex).toBe(configurationIndex);
  for (const node of [first, ...others]) {
    const { members } = coreOf(node).cluster.localStatus();
    expect(members.map(({ tags }) => tags?.["zone"]).sort()).toEqual(["a", "a", "b", "c"]);
  }
  // Tags never reach the log.
  const { voters, learners } = configuration();
  const keys = new Set([...voters, ...learners].flatMap((member) => Object.keys(member)));
  expect([...keys]).toEqual(["id", "name", "rpcAddr", "httpAddr"]);
  expect(world.failures).toEqual([]);
});

test("members that have moved find each other through one that hasn't, even if it can't lead", async () => {
  const world = new World();
  const seed = world.add([], true);
  const others = [1, 2, 3, 4].map(() => world.add(["n1:81"]));
  await world.until(() => votersOf(seed) === 5);
  await world.pass(1000);
  // The seed lacks an entry that all the others have, so it can't become the leader.
  seed.crash("kill");
  const leader = (): SimulatedNode | undefined =>
    world.nodes.find(({ life }) => life?.core.replica.isLeader === true);
  await world.until(() => leader() !== undefined);
  await world.pass(1000);
  for (const node of others) node.crash("kill");
  const moved = others.map((node) => {
    const elsewhere = world.add(["n1:81"]);
    node.exchangeDisks(elsewhere);
    return elsewhere;
  });
  for (const node of [seed, ...moved]) node.start();
  await world.until(() => leader() !== undefined);
  expect(world.failures).toEqual([]);
});
