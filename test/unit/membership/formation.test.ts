/**
 * New nodes form exactly one cluster, in virtual time: in any order of their starts, with a
 * resolver that shows them late and incompletely, with lost and late messages, and with nodes
 * killed at any point.
 */
import { expect, test } from "vitest";

import { Formation } from "../../../src/membership/formation.ts";
import type { FormAnswer, FormRequest } from "../../../src/service/api.ts";
import type { Member } from "../../../src/raft/index.ts";
import type { FormationState } from "../../../src/storage/identity.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import { SimulatedProcess } from "../../../src/testing/simulated/process.ts";
import { Simulation } from "../../../src/testing/simulation.ts";

const settleMs = 1500;

interface World {
  readonly simulation: Simulation;
  readonly random: SeededRandom;
  readonly nodes: Node[];
  /** Ids of the clusters that were founded, in order. */
  readonly founded: string[];
  /** The share of messages that are lost. */
  loss: number;
  delayMsMax: number;
  /**
   * How long each request occupies the machine that all nodes share, and until when the machine is
   * busy.
   */
  workMs: number;
  busyUntilMs: number;
  /** The warnings in which nodes say what they wait for. */
  readonly warnings: object[];
  /** False while an existing cluster accepts no new members. */
  takesIn: boolean;
  /** True if a message gets through. */
  isLinked: (from: Node, to: Node) => boolean;
}

/** A new node, and what its directory keeps. */
class Node {
  readonly member: Member;
  clusterId: string | null = null;
  state: FormationState = { pledge: null, nth: 0 };
  /** The addresses that the resolver shows this node. */
  discovered: readonly string[] = [];
  /** Names that it was given, besides the one for the discovered addresses. */
  names: readonly string[] = [];
  #process: SimulatedProcess | undefined;
  #formation: Formation | undefined;
  #joined = new AbortController();
  readonly #world: World;

  constructor(world: World, nth: number) {
    this.#world = world;
    const id = world.random.uuid();
    this.member = { id, name: `n${nth}`, rpcAddr: `10.0.0.${nth}:1`, httpAddr: `10.0.0.${nth}:2` };
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  start(): void {
    const { simulation, random } = this.#world;
    const process = new SimulatedProcess(simulation, 0.95 + random.next() / 10);
    this.#process = process;
    if (this.clusterId !== null) return;
    this.#joined = new AbortController();
    const { warnings } = this.#world;
    const logger = { info: () => undefined, warn: (fields: object) => void warnings.push(fields) };
    this.#formation = new Formation({
      clock: process,
      random,
      self: this.member,
      settleMs,
      logger,
      addresses: ["name", ...this.names],
      resolve: async (name) => Promise.resolve(name === "name" ? this.discovered : []),
      ask: async (address, request) => this.#ask(process, address, request),
      state: () => this.state,
      keep: async (state) =>
        new Promise((resolve) => {
          process.setTimer(random.next() * 20, () => {
            this.state = state;
            resolve();
          });
        }),
    });
    this.#formation.run(this.#joined.signal).then(
      (clusterId) => {
        if (process.isGone || this.clusterId !== null) return;
        this.clusterId = clusterId;
        this.#world.founded.push(clusterId);
      },
      () => undefined,
    );
  }

  kill(): void {
    this.#process?.end();
    this.#process = undefined;
    this.#formation = undefined;
  }

  async #ask(
    process: SimulatedProcess,
    address: string,
    request: FormRequest,
  ): Promise<FormAnswer> {
    const { nodes, random, loss, delayMsMax, isLinked } = this.#world;
    const answer = await new Promise<FormAnswer>((resolve, reject) => {
      process.setTimer(1000, () => reject(new Error("no answer")));
      const other = nodes.find(({ member }) => member.rpcAddr === address);
      if (other === undefined || !isLinked(this, other)) return;
      if (random.chance(loss)) return;
      // The request may arrive after its sender has given up, and the answer may be lost.
      this.#world.simulation.schedule(workTime(this.#world) + random.next() * delayMsMax, () => {
        void other.#answer(request).then((answered) => {
          if (answered === undefined || random.chance(loss)) return;
          process.setTimer(random.next() * delayMsMax, () => resolve(answered));
        });
      });
    });
    if (answer.clusterId !== null && this.clusterId === null && this.#world.takesIn) {
      const { clusterId } = answer;
      process.setTimer(random.next() * 500, () => {
        if (this.clusterId !== null) return;
        this.clusterId = clusterId;
        this.#joined.abort(new Error("joined"));
      });
    }
    return answer;
  }

  async #answer(request: FormRequest): Promise<FormAnswer | undefined> {
    const process = this.#process;
    if (process === undefined) return undefined;
    const { clusterId, member } = this;
    if (clusterId !== null || this.#formation === undefined) {
      return { clusterId, isForming: false, member, view: [], pledge: null };
    }
    const heard = await this.#formation.hear(request);
    return process.isGone ? undefined : { ...heard, clusterId: this.clusterId ?? heard.clusterId };
  }
}

/** How long the machine takes to finish the work of one more request. */
function workTime(world: World): number {
  const { nowMs } = world.simulation;
  world.busyUntilMs = Math.max(world.busyUntilMs, nowMs) + world.workMs;
  return world.busyUntilMs - nowMs;
}

function world(seed: number, nodeCount: number): World {
  const made: World = {
    simulation: new Simulation((run) => setImmediate(run)),
    random: new SeededRandom(seed, "formation"),
    nodes: [],
    founded: [],
    warnings: [],
    loss: 0,
    delayMsMax: 20,
    takesIn: true,
    workMs: 0,
    busyUntilMs: 0,
    isLinked: () => true,
  };
  for (let nth = 1; nth <= nodeCount; nth += 1) made.nodes.push(new Node(made, nth));
  return made;
}

/** Starts all nodes within 50 ms. The resolver shows each of them the others one by one. */
function startAll({ simulation, random, nodes }: World, discoveryMsMax: number): void {
  for (const node of nodes) {
    simulation.schedule(random.next() * 50, () => node.start());
    // A node's own address is registered before the node starts. Otherwise, the node wouldn't know
    // its own name.
    node.discovered = [node.member.rpcAddr];
    for (const other of nodes) {
      if (other === node) continue;
      simulation.schedule(random.next() * discoveryMsMax, () => {
        const all = [...node.discovered, other.member.rpcAddr];
        node.discovered = all.sort(() => random.next() - 0.5);
      });
    }
  }
}

async function runUntil(simulation: Simulation, atMs: number): Promise<void> {
  let isOver = false;
  simulation.schedule(atMs - simulation.nowMs, () => {
    isOver = true;
  });
  await simulation.run(() => isOver);
}

/** Exactly one cluster was founded, and all nodes are members. */
function expectOne({ founded, nodes }: World, what: string): void {
  expect(founded.length, what).toBe(1);
  for (const { clusterId } of nodes) expect(clusterId, what).toBe(founded[0]);
}

test.each([1, 2, 3, 5, 7])("%i new nodes form one cluster", async (nodeCount) => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const made = world(seed, nodeCount);
    startAll(made, settleMs);
    await runUntil(made.simulation, 20_000);
    expectOne(made, `seed ${seed}`);
  }
});

test("many nodes form one cluster on a machine that is too slow for requests from all of them at once", async () => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const made = world(seed, 12);
    made.workMs = 12;
    startAll(made, settleMs);
    await runUntil(made.simulation, 60_000);
    expectOne(made, `seed ${seed}`);
  }
});

test("seven nodes form one cluster while every tenth answer comes too late", async () => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const made = world(seed, 7);
    made.loss = 0.05;
    startAll(made, settleMs);
    await runUntil(made.simulation, 40_000);
    expectOne(made, `seed ${seed}`);
  }
});

test("five nodes form one cluster despite lost and late messages and killed nodes", async () => {
  for (let seed = 1; seed <= 100; seed += 1) {
    const made = world(seed, 5);
    const { simulation, random, nodes } = made;
    made.loss = random.next() * 0.3;
    made.delayMsMax = 20 + random.next() * 900;
    startAll(made, settleMs);
    for (let kills = 0; kills < 6; kills += 1) {
      simulation.schedule(random.next() * 15_000, () => {
        const node = nodes[random.integer(0, 4)];
        if (node === undefined || !node.isRunning) return;
        node.kill();
        simulation.schedule(random.next() * 5000, () => node.start());
      });
    }
    simulation.schedule(25_000, () => {
      made.loss = 0;
      made.delayMsMax = 20;
    });
    await runUntil(simulation, 60_000);
    expectOne(made, `seed ${seed}`);
  }
});

test("nodes form one cluster even if the resolver shows each of them only itself and one other", async () => {
  const made = world(7, 5);
  startAll(made, 10);
  const { nodes, simulation } = made;
  simulation.schedule(11, () => {
    nodes.forEach((node, nth) => {
      const next = nodes[(nth + 1) % nodes.length];
      node.discovered = [node.member.rpcAddr, ...(next === undefined ? [] : [next.member.rpcAddr])];
    });
  });
  await runUntil(simulation, 20_000);
  expectOne(made, "a ring");
});

test("forms no cluster while a named node doesn't answer, or a name has no address", async () => {
  const made = world(3, 3);
  const { nodes, simulation } = made;
  const [first, second, third] = nodes;
  first?.start();
  second?.start();
  const all = nodes.map(({ member }) => member.rpcAddr);
  for (const node of nodes) node.discovered = all;
  await runUntil(simulation, 30_000);
  expect(made.founded).toEqual([]);
  for (const node of nodes) node.discovered = [];
  await runUntil(simulation, 60_000);
  expect(made.founded).toEqual([]);
  // Each node says now and then what it waits for.
  expect(made.warnings.length).toBeGreaterThan(5);
  expect(made.warnings.length).toBeLessThan(20);
  for (const node of nodes) node.discovered = all;
  third?.start();
  await runUntil(simulation, 90_000);
  expectOne(made, "all are there");
});

test("forms no cluster while one of the given names has no address", async () => {
  const made = world(3, 1);
  const [node] = made.nodes;
  if (node === undefined) throw new Error("there is a node");
  node.discovered = [node.member.rpcAddr];
  node.names = ["a-member-that-the-resolver-does-not-show-now"];
  node.start();
  await runUntil(made.simulation, 30_000);
  expect(made.founded).toEqual([]);
});

test("unused addresses of the other address family don't prevent a cluster", async () => {
  for (const nodeCount of [1, 3]) {
    const made = world(31, nodeCount);
    const { nodes, simulation } = made;
    const all = nodes.flatMap(({ member }, nth) => [`[fd00::${nth + 1}]:1`, member.rpcAddr]);
    for (const node of nodes) {
      node.discovered = all;
      node.start();
    }
    await runUntil(simulation, 20_000);
    expectOne(made, `${nodeCount} nodes`);
  }
});

test("a node that finds a cluster founds none, whatever its id", async () => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const made = world(seed, 4);
    const { nodes, simulation } = made;
    const [member] = nodes;
    if (member === undefined) throw new Error("there are four nodes");
    member.clusterId = "old";
    startAll(made, settleMs);
    await runUntil(simulation, 20_000);
    expect(made.founded).toEqual([]);
    for (const { clusterId } of nodes) expect(clusterId).toBe("old");
  }
});

test("a node waits to join if another node has found a cluster", async () => {
  const made = world(5, 3);
  const { nodes, simulation } = made;
  nodes.sort((one, other) => (one.member.id < other.member.id ? -1 : 1));
  const [first, between, member] = nodes;
  if (first === undefined || between === undefined || member === undefined) {
    throw new Error("there are three nodes");
  }
  made.takesIn = false;
  member.clusterId = "old";
  first.discovered = [between.member.rpcAddr];
  between.discovered = [member.member.rpcAddr];
  for (const node of nodes) node.start();
  await runUntil(simulation, 30_000);
  expect(made.founded).toEqual([]);
  made.takesIn = true;
  await runUntil(simulation, 60_000);
  for (const { clusterId } of nodes) expect(clusterId).toBe("old");
});

test("a node that has found a cluster founds none, even if the resolver then hides that cluster", async () => {
  const made = world(5, 2);
  const { nodes, simulation } = made;
  const [member, node] = nodes;
  if (member === undefined || node === undefined) throw new Error("there are two nodes");
  made.takesIn = false;
  member.clusterId = "old";
  startAll(made, 10);
  await runUntil(simulation, 10_000);
  node.discovered = [node.member.rpcAddr];
  member.kill();
  await runUntil(simulation, 30_000);
  expect(made.founded).toEqual([]);
});

test("a node that is pledged to a lost founder founds no other cluster", async () => {
  const made = world(11, 3);
  const { nodes, simulation } = made;
  nodes.sort((one, other) => (one.member.id < other.member.id ? -1 : 1));
  const [founder, ...others] = nodes;
  if (founder === undefined) throw new Error("there are three nodes");
  startAll(made, 10);
  while (made.founded.length === 0) await runUntil(simulation, simulation.nowMs + 5);
  founder.kill();
  for (const node of others) {
    expect(node.state.pledge?.founderId).toBe(founder.member.id);
    node.discovered = others.map(({ member }) => member.rpcAddr);
  }
  await runUntil(simulation, 60_000);
  expect(made.founded.length).toBe(1);
  founder.start();
  for (const node of others) node.discovered = nodes.map(({ member }) => member.rpcAddr);
  await runUntil(simulation, 90_000);
  expectOne(made, "the founder is back");
});

test("the node with the lowest id founds nothing while any node, even itself, is pledged to another", async () => {
  // One pledge is enough, because its founder may have founded a cluster and be hidden or down.
  for (const pledged of [[1, 2], [2], [0]]) {
    const made = world(13, 3);
    const { nodes, simulation, random } = made;
    nodes.sort((one, other) => (one.member.id < other.member.id ? -1 : 1));
    const pledge = { founderId: random.uuid(), clusterId: random.uuid(), nth: 1 };
    for (const at of pledged) {
      const node = nodes[at];
      if (node !== undefined) node.state = { pledge, nth: 0 };
    }
    startAll(made, 10);
    await runUntil(simulation, 20_000);
    const early = expect.objectContaining({ pledgedTo: pledge.founderId }) as object;
    expect(made.warnings).not.toContainEqual(early);
    await runUntil(simulation, 60_000);
    expect(made.founded).toEqual([]);
    // The log names the pledge and the nodes that have given it.
    expect(made.warnings).toContainEqual(expect.objectContaining({ pledgedTo: pledge.founderId }));
    const names = nodes.filter((_, nth) => pledged.includes(nth)).map(({ member }) => member.name);
    const others = expect.objectContaining({ pledgedElsewhere: names.sort() }) as object;
    if (!pledged.includes(0)) expect(made.warnings).toContainEqual(others);
  }
});

test("founds no second cluster while a node is pledged to a hidden founder", async () => {
  const made = world(23, 5);
  const { nodes, simulation } = made;
  const [fourth, founder, fifth, pledged, third] = nodes.sort((one, other) =>
    one.member.id < other.member.id ? -1 : 1,
  );
  if (founder === undefined || pledged === undefined) throw new Error("there are five nodes");
  made.takesIn = false;
  for (const node of [founder, pledged, third]) {
    if (node === undefined) continue;
    node.discovered = [founder, pledged].map(({ member }) => member.rpcAddr);
    node.start();
  }
  while (made.founded.length === 0) await runUntil(simulation, simulation.nowMs + 5);
  // The founder and one of the two nodes that are pledged to it stop. The other one restarts and
  // meets new nodes.
  founder.kill();
  third?.kill();
  pledged.kill();
  const group = [pledged, fourth, fifth].filter((node) => node !== undefined);
  for (const node of group) {
    node.discovered = group.map(({ member }) => member.rpcAddr);
    // The pledged node may have forgotten the founder's address, or the founder has a new one.
    node.state = { pledge: node.state.pledge, nth: node.state.nth };
    node.start();
  }
  await runUntil(simulation, 60_000);
  expect(made.founded.length).toBe(1);
});

test("a founder that no longer has the lowest id releases its pledges, and another node founds", async () => {
  const made = world(17, 3);
  const { nodes, simulation, random } = made;
  nodes.sort((one, other) => (one.member.id < other.member.id ? -1 : 1));
  const [, former] = nodes;
  const pledge = { founderId: former?.member.id ?? "", clusterId: random.uuid(), nth: 1 };
  for (const node of nodes.slice(1)) node.state = { pledge, nth: node === former ? 1 : 0 };
  startAll(made, 10);
  await runUntil(simulation, 60_000);
  expectOne(made, "the first");
  expect(made.founded).not.toContain(pledge.clusterId);
});

test("new nodes form a cluster without a node that was replaced before the cluster existed", async () => {
  const made = world(37, 3);
  const { nodes, simulation } = made;
  const [first, second, replaced] = nodes;
  startAll(made, 10);
  await runUntil(simulation, 500);
  replaced?.kill();
  const rest = [first, second].flatMap((node) => (node === undefined ? [] : [node]));
  for (const node of rest) node.discovered = rest.map(({ member }) => member.rpcAddr);
  await runUntil(simulation, 30_000);
  expect(made.founded).toHaveLength(1);
  expect(rest.map(({ clusterId }) => clusterId)).toEqual([made.founded[0], made.founded[0]]);
});
