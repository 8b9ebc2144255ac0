/**
 * One new node, while the test plays the others: the node's proposals, its pledges, and how long it
 * waits.
 */
import { describe, expect, test } from "vitest";

import { sleep } from "../../../src/common/clock.ts";
import { Formation } from "../../../src/membership/formation.ts";
import type { FormAnswer, FormRequest } from "../../../src/service/api.ts";
import type { Member } from "../../../src/raft/index.ts";
import type { FormationState, Pledge } from "../../../src/storage/identity.ts";
import { manualClock, randomFrom, settled } from "../storage/simulated.ts";

const settleMs = 1500;

function memberOf(id: string): Member {
  return { id, name: id, rpcAddr: `${id}:1`, httpAddr: `${id}:2` };
}

/** The new node `m`. Others are `a` to `z`. */
class NewNode {
  readonly clock = manualClock();
  readonly self = memberOf("m");
  state: FormationState = { pledge: null, nth: 0 };
  /** How many times it has written its state. */
  keptCount = 0;
  /** The requests that it has sent, with their addresses. */
  readonly asked: (readonly [string, FormRequest])[] = [];
  /** Answers its requests. */
  answer = async (_address: string, _request: FormRequest): Promise<FormAnswer> =>
    Promise.reject(new Error("no answer"));
  /** The cluster that it founds, and when. */
  founded: { readonly clusterId: string; readonly atMs: number } | undefined;
  readonly formation: Formation;

  constructor(addresses: readonly string[] = [], names: ReadonlyMap<string, string[]> = new Map()) {
    const nothing = (): void => undefined;
    this.formation = new Formation({
      clock: this.clock,
      random: randomFrom(1),
      self: this.self,
      settleMs,
      logger: { info: nothing, warn: nothing },
      addresses,
      resolve: async (address) => Promise.resolve(names.get(address) ?? [address]),
      ask: async (address, request) => {
        this.asked.push([address, request]);
        return this.answer(address, request);
      },
      state: () => this.state,
      keep: async (state) => {
        await settled(2);
        this.state = state;
        this.keptCount += 1;
      },
    });
  }

  run(): void {
    void this.formation.run(new AbortController().signal).then((clusterId) => {
      this.founded = { clusterId, atMs: this.clock.now() };
    });
  }

  /** Another new node sends a request. @returns The pledge in the answer. */
  async hear(from: string, proposal: Pledge | null, nth: number): Promise<Pledge | null> {
    const member = memberOf(from);
    return (await this.formation.hear({ member, view: [member], proposal, nth })).pledge;
  }

  async pass(ms: number): Promise<void> {
    for (let at = 0; at < ms; at += 50) {
      this.clock.advance(50);
      await settled(3);
    }
  }
}

/** The answer of a new node that agrees with everything. */
function agreed(id: string, { view, proposal }: FormRequest): FormAnswer {
  return { clusterId: null, isForming: true, member: memberOf(id), view, pledge: proposal };
}

describe("a pledge", () => {
  const pledge = { founderId: "a", clusterId: "c1", nth: 3 };

  test("ends when its founder withdraws the proposal, but not because of an older message", async () => {
    const node = new NewNode();
    node.state = { pledge: null, nth: 7 };
    expect(await node.hear("a", pledge, 3)).toEqual(pledge);
    // The node's own decisions aren't affected, and it can find the founder after a restart.
    expect(node.state).toEqual({ pledge, nth: 7, founderAddr: "a:1" });
    expect(await node.hear("a", null, 2)).toEqual(pledge);
    expect(await node.hear("a", null, 4)).toBeNull();
  });

  test("follows its founder to another address, and doesn't outlive its withdrawal", async () => {
    const node = new NewNode(["p:1"]);
    node.answer = async (address, request) =>
      address === "p:1" ? Promise.resolve(agreed("p", request)) : Promise.reject(new Error("gone"));
    node.run();
    const hear = async (rpcAddr: string, proposal: Pledge | null, nth: number): Promise<void> => {
      const member = { ...memberOf("a"), rpcAddr };
      await node.formation.hear({ member, view: [member], proposal, nth });
    };
    await hear("a:1", pledge, 3);
    await hear("a:2", { ...pledge, nth: 4 }, 4);
    await node.pass(10_000);
    // The founder may have founded its cluster, so the node keeps asking it.
    expect(node.asked.slice(-3).map(([address]) => address)).toContain("a:2");
    expect(node.founded).toBeUndefined();
    await hear("a:2", null, 5);
    // A new node takes the founder's place, and the old address never answers again.
    await node.pass(10_000);
    expect(node.founded).toBeDefined();
  });

  test("is given to one founder only, even if another asks before it is durable", async () => {
    const node = new NewNode();
    const other = { founderId: "b", clusterId: "c2", nth: 1 };
    const first = node.hear("b", other, 1);
    await settled(1);
    expect(await Promise.all([first, node.hear("a", pledge, 3)])).toEqual([other, other]);
  });

  test("is only given to the node with the lowest id, and not prolonged for another one", async () => {
    const node = new NewNode();
    const propose = async (from: string, nth: number, founderId = from): Promise<Pledge | null> =>
      node.hear(from, { founderId, clusterId: `${founderId}${nth}`, nth }, nth);
    expect(await propose("c", 1, "b")).toBeNull();
    expect(await node.hear("c", null, 0)).toBeNull();
    expect(node.keptCount).toBe(0);
    expect(await propose("c", 1)).toMatchObject({ clusterId: "c1" });
    // A repeated message changes nothing, so nothing is written.
    expect(await propose("c", 1)).toMatchObject({ clusterId: "c1" });
    expect(node.keptCount).toBe(1);
    expect(await propose("c", 2)).toMatchObject({ clusterId: "c2" });
    // Node b appears. The pledge stays until its founder makes a new decision.
    expect(await propose("b", 1)).toMatchObject({ clusterId: "c2" });
    expect(await propose("c", 3)).toBeNull();
    expect(await propose("c", 4)).toBeNull();
    expect(await propose("b", 1)).toMatchObject({ clusterId: "b1" });
  });

  test("isn't given to the node itself when its own late message comes back", async () => {
    // It reaches itself if its address can be spelled in two ways.
    const node = new NewNode();
    node.state = { pledge: null, nth: 2 };
    const proposal = { founderId: "m", clusterId: "c1", nth: 1 };
    const request = { member: node.self, view: [], proposal, nth: 1 };
    expect(await node.formation.hear(request)).toMatchObject({ pledge: null, view: [node.self] });
  });
});

test("a founder that no longer has the lowest id withdraws its proposal under a higher number", async () => {
  const node = new NewNode(["p:1"]);
  // The other node has pledged to a founder that is gone.
  node.answer = async (_address, request) =>
    Promise.resolve({ ...agreed("p", request), pledge: null });
  node.run();
  await node.pass(4000);
  const proposed = node.asked.at(-1)?.[1];
  expect(proposed?.proposal).toMatchObject({ founderId: "m", nth: proposed?.nth });
  await node.hear("a", null, 0);
  await node.pass(1000);
  const withdrawn = node.asked.at(-1)?.[1];
  expect(withdrawn?.proposal).toBeNull();
  expect(withdrawn?.nth).toBeGreaterThan(proposed?.nth ?? Infinity);
});

describe("a new node founds a cluster", () => {
  test("alone only after twice the usual time", async () => {
    const node = new NewNode(["m:1"]);
    node.run();
    await node.pass(10_000);
    expect(node.founded?.atMs).toBeGreaterThanOrEqual(2 * settleMs);
    const other = new NewNode(["p:1"]);
    other.answer = async (_address, request) => Promise.resolve(agreed("p", request));
    other.run();
    await other.pass(10_000);
    expect(other.founded?.atMs).toBeLessThan(2 * settleMs);
  });

  test("once all nodes have had the same view for some time", async () => {
    const node = new NewNode(["p:1"]);
    // The other node still hears a third one for a while.
    node.answer = async (_address, request) => {
      const isLate = node.clock.now() < 5000;
      const answer = agreed("p", request);
      return Promise.resolve(
        isLate ? { ...answer, view: [...answer.view, memberOf("x")] } : answer,
      );
    };
    node.run();
    await node.pass(10_000);
    expect(node.founded?.atMs).toBeGreaterThan(5000 + settleMs / 2);
  });

  // Node p agrees with everything except for what a row says.
  test.each<readonly [string, (proposal: Pledge, answer: FormAnswer) => Partial<FormAnswer>]>([
    ["node p knows of another cluster", () => ({ clusterId: "c9" })],
    ["node p has made no pledge", () => ({ pledge: null })],
    ["node p is pledged to another founder", (own) => ({ pledge: { ...own, founderId: "x" } })],
    ["node p is pledged to an earlier proposal", (own) => ({ pledge: { ...own, clusterId: "x" } })],
    ["node p has just heard a third node", (_, { view }) => ({ view: [...view, memberOf("x")] })],
  ])("unless %s", async (_why, change) => {
    const node = new NewNode(["p:1"]);
    node.answer = async (_address, request) => {
      const answer = agreed("p", request);
      const { proposal } = request;
      return Promise.resolve(
        proposal === null ? answer : { ...answer, ...change(proposal, answer) },
      );
    };
    node.run();
    await node.pass(10_000);
    expect(node.founded).toBeUndefined();
  });

  test("without the addresses and nodes that take no part", async () => {
    const names = new Map([
      ["both:1", ["[fd00::1]:1", "p:1"]],
      ["one:1", ["p:1", "q:1"]],
    ]);
    const node = new NewNode([...names.keys()], names);
    node.answer = async (address, request) => {
      if (address.startsWith("[")) return Promise.reject(new Error("nobody uses IPv6 here"));
      if (address === "p:1") return Promise.resolve(agreed("p", request));
      // This one waits until somebody adds it to a cluster.
      return Promise.resolve({ ...agreed("q", request), isForming: false, view: [], pledge: null });
    };
    node.run();
    await node.pass(10_000);
    expect(node.founded).toBeDefined();
  });

  test("unless it has pledged to another founder, which may have founded one", async () => {
    const node = new NewNode(["p:1"]);
    const pledge = { founderId: "x", clusterId: "c1", nth: 1 };
    node.state = { pledge, nth: 0 };
    node.answer = async (_address, request) => Promise.resolve({ ...agreed("p", request), pledge });
    node.run();
    await node.pass(10_000);
    expect(node.founded).toBeUndefined();
    // The proposal isn't its own, so it doesn't pass it on.
    expect(node.asked.at(-1)?.[1].proposal).toBeNull();
  });

  test("unless it stops while it's about to", async () => {
    const node = new NewNode(["p:1"]);
    const stop = new AbortController();
    node.answer = async (_address, request) => {
      if (request.proposal !== null) stop.abort(new Error("stopping"));
      return Promise.resolve(agreed("p", request));
    };
    const run = node.formation.run(stop.signal);
    const ended = expect(run).rejects.toThrow("stopping");
    await node.pass(5000);
    await ended;
  });

  test("unless node p falls silent", async () => {
    const node = new NewNode(["p:1"]);
    node.answer = async (_address, request) =>
      request.proposal === null
        ? Promise.resolve(agreed("p", request))
        : Promise.reject(new Error("no answer"));
    node.run();
    await node.pass(10_000);
    expect(node.founded).toBeUndefined();
  });

  test("and takes back its proposal if it finds another cluster", async () => {
    const node = new NewNode(["p:1"]);
    node.answer = async (_address, request) =>
      Promise.resolve({ ...agreed("p", request), pledge: null });
    node.run();
    await node.pass(5000);
    const { pledge } = node.state;
    // It keeps the proposal for as long as it can.
    expect(pledge).toMatchObject({ founderId: "m", nth: 1 });
    node.answer = async (_address, request) =>
      Promise.resolve({ ...agreed("p", request), isForming: false, clusterId: "c9" });
    await node.pass(1000);
    expect(node.state).toEqual({ pledge: null, nth: (pledge?.nth ?? 0) + 1 });
    expect(node.formation.memberAddresses).toEqual(["p:1"]);
  });
});

test("a new node remembers a limited number of others, as long as they call it", async () => {
  const node = new NewNode();
  const sizeOf = async (): Promise<number> => {
    const request = { member: memberOf("x0"), view: [], proposal: null, nth: 0 };
    return (await node.formation.hear(request)).view.length;
  };
  for (let round = 0; round < 5; round += 1) {
    for (let nth = 0; nth < 200; nth += 1) await node.hear(`x${nth}`, null, 0);
    await node.pass(1000);
  }
  expect(await sizeOf()).toBe(64);
  await node.pass(4000);
  expect(await sizeOf()).toBe(2);
});

test("a new node that gets its answers late still calls the others often enough", async () => {
  const node = new NewNode(["p:1"]);
  node.answer = async (_address, request) => {
    await sleep(node.clock, 1900);
    return agreed("p", { ...request, proposal: null });
  };
  node.run();
  await node.pass(30_000);
  // The others forget it if they don't hear from it for three seconds.
  expect(node.asked.length).toBeGreaterThan(9);
});

test("a new node doesn't repeat a rumour about a cluster, nor take its source for a member", async () => {
  const node = new NewNode(["p:1"]);
  node.answer = async (_address, request) =>
    Promise.resolve({ ...agreed("p", request), clusterId: "c9" });
  node.run();
  await node.pass(5000);
  expect(node.formation.memberAddresses).toEqual([]);
  const request = { member: memberOf("z"), view: [], proposal: null, nth: 0 };
  expect(await node.formation.hear(request)).toMatchObject({ clusterId: null, isForming: true });
});

test("a new node collects a limited number of members to ask", async () => {
  const node = new NewNode(Array.from({ length: 200 }, (_, nth) => `x${nth}:1`));
  node.answer = async (_address, request) =>
    Promise.resolve({ ...agreed("x", request), isForming: false, clusterId: "c1" });
  node.run();
  await node.pass(1000);
  expect(node.formation.memberAddresses).toHaveLength(64);
});
