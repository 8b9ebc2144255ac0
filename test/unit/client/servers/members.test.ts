/** Which nodes a client asks, and what it learns from those that fail, refuse or answer late. */
import { expect, test, vi } from "vitest";

import { Members } from "../../../../src/client/core/servers/members.ts";
import type { MembersParts, ServerList } from "../../../../src/client/core/servers/members.ts";
import type { NodeCalls } from "../../../../src/client/grpc/node-calls.ts";
import { ProglogError } from "../../../../src/common/errors.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import { manualClock, randomFrom } from "../../storage/simulated.ts";
import { statusOf } from "../grpc/fake-cluster.ts";

const member = { id: "1", name: "n1", rpcAddr: "a:1", httpAddr: "a:2", voter: true };
const status = statusOf([{ ...member, isLeader: true }]);
const refused = new ProglogError("unauthenticated", "Who are you?");

function serversOf(
  answers: Readonly<Record<string, Promise<ServerList>>>,
  parts: Partial<MembersParts> = {},
): Members {
  return new Members({
    seeds: Object.keys(answers),
    discovery: true,
    refreshMs: 5000,
    clock: systemClock,
    random: systemRandom,
    onMembers: () => undefined,
    ask: async (address) => answers[address] ?? statusOf([]),
    ...parts,
  });
}

test("a refusal counts as an answer, and its error is kept", async () => {
  const servers = serversOf({ "a:1": Promise.reject(refused) });
  expect(await servers.refresh()).toBe(true);
  expect(servers.refusal).toBe(refused);
});

test("a late refusal doesn't undo the answer of another node", async () => {
  let refuse = (): void => undefined;
  const late = new Promise<never>((_, reject) => {
    refuse = () => reject(refused);
  });
  const servers = serversOf({
    "a:1": Promise.resolve(status),
    "b:1": late,
  });
  expect(await servers.refresh()).toBe(true);
  refuse();
  await expect(late).rejects.toBe(refused);
  await new Promise(setImmediate);
  expect(servers.refusal).toBeUndefined();
  expect(servers.leader).toBe("a:1");
});

test("a node that failed is avoided for a while, and for longer only if it fails again and again", async () => {
  const clock = manualClock();
  const answers = { "a:1": Promise.resolve(status), "b:1": Promise.resolve(status) };
  const servers = serversOf(answers, { clock, random: randomFrom(1) });
  const isUsed = (address: string): boolean =>
    Array.from({ length: 40 }, () => servers.writeTarget()).includes(address);
  const passAndProbe = async (ms: number): Promise<void> => {
    clock.advance(ms);
    servers.writeTarget();
    await new Promise(setImmediate);
  };
  for (let round = 0; round < 5; round += 1) {
    servers.failed("a:1");
    expect([isUsed("a:1"), isUsed("b:1")]).toEqual([false, true]);
    await passAndProbe(300);
    expect(isUsed("a:1")).toBe(true);
    servers.succeeded("a:1");
  }
  for (const address of ["a:1", "b:1"]) for (let at = 0; at < 20; at += 1) servers.failed(address);
  // If all have failed, one of them is used anyway.
  expect(isUsed("a:1") || isUsed("b:1")).toBe(true);
  await passAndProbe(5100);
  expect([isUsed("a:1"), isUsed("b:1")]).toEqual([true, true]);
});

test.each([
  ["an answer", async () => Promise.resolve(status)],
  ["a refusal", async () => Promise.reject(refused)],
])("writes stay with a follower until a probe of the leader gets %s", async (_, answer) => {
  const clock = manualClock();
  const call = vi.fn(async () => new Promise<ServerList>(() => undefined));
  const channels = { to: () => ({ call }) as unknown as NodeCalls };
  const servers = serversOf({}, { seeds: ["a:1"], clock, channels });
  const list = listOf(["a:1", "b:1", "c:1"], "a:1");
  servers.take(list);
  servers.failed("a:1");
  servers.take(list);
  servers.succeeded("b:1", true);
  const targetsIn = async (ms: number): Promise<string[]> => {
    const targets = new Set<string>();
    for (let passedMs = 0; passedMs < ms; passedMs += 100) {
      clock.advance(100);
      await new Promise(setImmediate);
      const target = servers.writeTarget();
      servers.succeeded(target, true);
      targets.add(target);
    }
    return [...targets];
  };
  expect(await targetsIn(10_000)).toEqual(["b:1"]);
  expect(call).toHaveBeenCalledTimes(4);
  call.mockImplementation(answer);
  expect(await targetsIn(3000)).toEqual(["b:1", "a:1"]);
});

test("waits longer for silent nodes with each round, until one answers", async () => {
  const waitsMs: number[] = [];
  let isSilent = true;
  const ask = async (_: string, timeoutMs: number): Promise<ServerList> => {
    waitsMs.push(timeoutMs);
    return isSilent ? Promise.reject(new Error("no answer in time")) : Promise.resolve(status);
  };
  const servers = serversOf({ "a:1": Promise.resolve(status) }, { ask });
  for (let round = 0; round < 3; round += 1) await servers.refresh();
  isSilent = false;
  for (let round = 0; round < 2; round += 1) await servers.refresh();
  const [first = 0, second = 0, third = 0, fourth = 0, last] = waitsMs;
  expect([second, third, fourth].map((waitMs) => waitMs / first)).toEqual([2, 4, 8]);
  expect(last).toBe(first);
});

test("a late answer of a node that is behind changes neither the members nor the leader", () => {
  const servers = serversOf({ "a:1": Promise.resolve(status) });
  const moved = { ...member, id: "2", rpcAddr: "b:1" };
  servers.take(statusOf([{ ...moved, isLeader: true }], 2));
  servers.take(status);
  expect(servers.leader).toBe("b:1");
  expect(servers.members.map(({ rpcAddr }) => rpcAddr)).toEqual(["b:1"]);
});

test("an older list of members in the same term changes only the leader", () => {
  const servers = serversOf({ "a:1": Promise.resolve(status) });
  const added = { ...member, id: "2", rpcAddr: "b:1", isLeader: false };
  const newer = { ...statusOf([{ ...member, isLeader: false }, added]), commitIndex: 9 };
  servers.take(newer);
  expect(servers.leader).toBeUndefined();
  servers.take({ ...status, commitIndex: 8 });
  expect(servers.leader).toBe("a:1");
  expect(servers.members.map(({ rpcAddr }) => rpcAddr)).toEqual(["a:1", "b:1"]);
});

/** The status of members at these addresses. */
function listOf(addresses: readonly string[], leader: string, term = 1): ServerList {
  const servers = addresses.map((id) => ({ ...member, id, rpcAddr: id, isLeader: id === leader }));
  return statusOf(servers, term);
}

test.each([
  ["another cluster with a lower term", { clusterId: "other", term: 1 }],
  ["a later term with a lower commit index", { term: 6 }],
  ["the same term and commit index", { term: 5, commitIndex: 9 }],
])("the list of %s replaces the members, but never the seeds", (_, state) => {
  let kept: readonly string[] = [];
  const onMembers = (addresses: ReadonlySet<string>): void => {
    kept = [...addresses];
  };
  const servers = serversOf({}, { seeds: ["seed:1"], onMembers });
  servers.take({ ...listOf(["a:1"], "a:1", 5), commitIndex: 9 });
  servers.take({ ...listOf(["b:1"], "b:1"), ...state });
  expect([servers.leader, kept]).toEqual(["b:1", ["b:1", "seed:1"]]);
});

test("addresses that can't be dialled are ignored, and a list without any changes nothing", () => {
  const servers = serversOf({}, { seeds: ["a:1"] });
  servers.take(listOf(["a:1", ""], "a:1"));
  servers.take(listOf(["nowhere"], "nowhere", 2));
  servers.learnLeader("");
  expect([servers.leader, servers.addresses()]).toEqual(["a:1", ["a:1"]]);
});

test("a round ends at the first answer that names a leader other than the suspect", async () => {
  const all = ["a:1", "b:1", "c:1", "d:1", "e:1"];
  const answers = new Map<string, (list: ServerList) => void>();
  const ask = async (address: string): Promise<ServerList> =>
    new Promise((resolve) => answers.set(address, resolve));
  const servers = serversOf({}, { ask, seeds: all });
  servers.take(listOf(all, "a:1"));
  let isOver = false;
  void servers.refresh("a:1").then(() => (isOver = true));
  expect([...answers.keys()].sort()).toEqual(all.slice(1));
  const after = async (address: string, leader: string): Promise<boolean> => {
    answers.get(address)?.(listOf(all, leader));
    await new Promise(setImmediate);
    return isOver;
  };
  const ends = [await after("b:1", "a:1"), await after("c:1", ""), await after("d:1", "d:1")];
  expect(ends).toEqual([false, false, true]);
});

test("calls that overlap share one round, which asks five different nodes", async () => {
  const asked: string[] = [];
  const ask = async (address: string): Promise<ServerList> => {
    asked.push(address);
    return Promise.resolve(status);
  };
  const seeds = Array.from({ length: 8 }, (_, nth) => `seed${nth}:1`);
  const servers = serversOf({}, { seeds, ask, random: { ...systemRandom, next: () => 0 } });
  await Promise.all([servers.refresh(), servers.refresh()]);
  expect([asked.length, new Set(asked).size]).toEqual([5, 5]);
});

test.each([
  ["is only slow stays the leader", new Error("no answer in time"), "a:1"],
  ["can't be reached is no longer the leader", new Error("down", { cause: "refused" }), undefined],
])("a node that %s", async (_, error, leader) => {
  const servers = serversOf({ "a:1": Promise.reject(error) });
  servers.take(status);
  expect(await servers.refresh()).toBe(false);
  expect(servers.leader).toBe(leader);
});

test("reads go neither to a seed that isn't a member nor to a member that has just failed", async () => {
  const servers = serversOf({}, { seeds: ["seed:1"], clock: manualClock() });
  const members = ["a:1", "b:1", "c:1", "d:1"];
  servers.take(listOf(members, "a:1"));
  await vi.waitFor(() => expect(servers.addresses()).toEqual([...members, "seed:1"]));
  servers.failed("b:1");
  const targets = Array.from({ length: 8 }, () => servers.readTarget());
  expect(new Set(targets)).toEqual(new Set(["c:1", "d:1"]));
  expect(servers.hasUntried(members)).toBe(false);
});

test("if all nodes have failed, the one that has waited longest is tried", () => {
  const clock = manualClock();
  const servers = serversOf({}, { seeds: ["a:1", "b:1", "c:1"], clock });
  for (const address of ["b:1", "c:1", "a:1"]) {
    servers.passOver(address);
    clock.advance(10);
  }
  expect(servers.writeTarget()).toBe("b:1");
});

test("without discovery, writes go to the seed that says that it leads, until it fails", async () => {
  const follower = { ...status, node: { id: "2", name: "n2" } };
  const leader = { ...status, node: { id: "1", name: "n1" } };
  const answers = { "x:1": Promise.resolve(follower), "y:1": Promise.resolve(leader) };
  const servers = serversOf(answers, { discovery: false, clock: manualClock() });
  const targets = (): string[] => [
    ...new Set(Array.from({ length: 40 }, () => servers.writeTarget())),
  ];
  await servers.refresh();
  await new Promise(setImmediate);
  expect(targets()).toEqual(["y:1"]);
  servers.passOver("y:1", 0);
  expect(targets().sort()).toEqual(["x:1", "y:1"]);
});

test("a client warns once if the members' addresses lead to another cluster", async () => {
  const ours = listOf(["a:1", "b:1"], "a:1");
  const ask = async (id: string): Promise<ServerList> =>
    id === "tunnel:1" ? ours : { ...ours, clusterId: "local", node: { id, name: id } };
  const channels = { to: (address: string) => ({ call: async () => ask(address) }) as never };
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(message);
  const servers = serversOf({}, { seeds: ["tunnel:1"], ask, channels, warn });
  for (let round = 0; round < 3; round += 1) await servers.refresh();
  servers.failed("tunnel:1");
  expect([servers.writeTarget(), servers.readTarget()]).toEqual(["tunnel:1", "tunnel:1"]);
  expect(warnings).toEqual([expect.stringContaining("local at a:1")]);
});

test.each([
  [member.id, "a:1"],
  ["a follower", undefined],
])("after a first ballot from %s, the known leader is %s", async (id, leader) => {
  const call = async () => Promise.resolve({ ...status, node: { ...member, id } });
  const channels = { to: () => ({ call }) as unknown as NodeCalls };
  const servers = serversOf({ "a:1": new Promise(() => undefined) }, { channels });
  void servers.refresh();
  await expect.poll(() => servers.members).toHaveLength(1);
  expect(servers.leader).toBe(leader);
});

/** A client that has just learnt of three members. Only those in `reachable` answer probes. */
function knowingMembers(seed: string) {
  const clock = manualClock();
  const list = listOf(["a:1", "b:1", "c:1"], "a:1");
  const reachable = new Set<string>();
  const to = (address: string) =>
    ({
      call: async () => (reachable.has(address) ? list : new Promise(() => undefined)),
    }) as unknown as NodeCalls;
  const servers = serversOf({}, { seeds: [seed], clock, channels: { to } });
  servers.take(list);
  /** Lets the probes end, and returns where a write and a read go. */
  const targetsAfter = async (ms: number): Promise<string[]> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 500) {
      servers.addresses();
      await new Promise(setImmediate);
      clock.advance(500);
    }
    return [servers.writeTarget(), servers.readTarget()];
  };
  return { servers, reachable, targetsAfter };
}

test("behind a proxy, no call goes to a member that has never answered, even if the proxy fails", async () => {
  const { servers, targetsAfter } = knowingMembers("proxy:1");
  expect(await targetsAfter(0)).toEqual(["proxy:1", "proxy:1"]);
  expect(servers.areAll(["proxy:1"])).toBe(false);
  servers.failed("proxy:1");
  expect(await targetsAfter(0)).toEqual(["proxy:1", "proxy:1"]);
  expect(servers.readTarget(["proxy:1"])).toBe("proxy:1");
  expect(servers.hasUntried(["proxy:1"])).toBe(false);
  servers.take(listOf(["b:1", "c:1", "d:1"], "d:1", 2));
  expect(await targetsAfter(10_000)).toEqual(["proxy:1", "proxy:1"]);
  expect(servers.areAll(["proxy:1"])).toBe(true);
});

test("behind a proxy, calls go directly to the members that have answered a probe", async () => {
  const { reachable, targetsAfter } = knowingMembers("proxy:1");
  await targetsAfter(5000);
  reachable.add("a:1").add("c:1");
  expect(await targetsAfter(5000)).toEqual(["a:1", "c:1"]);
});

test("if a seed is a member's address, the other members need no probe", () => {
  const { servers } = knowingMembers("b:1");
  expect(servers.addresses()).toEqual(["a:1", "b:1", "c:1"]);
  expect(servers.writeTarget()).toBe("a:1");
});

test("the channel to a member that has never answered is dropped after a failed probe", async () => {
  const call = async () => Promise.reject(new ProglogError("unavailable", "No answer."));
  const channels = { to: () => ({ call }) as unknown as NodeCalls };
  const onMembers = vi.fn();
  const servers = serversOf({}, { seeds: ["proxy:1"], clock: manualClock(), channels, onMembers });
  servers.take(status);
  servers.writeTarget();
  await vi.waitFor(() => expect(onMembers).toHaveBeenLastCalledWith(new Set(["proxy:1"])));
});

test("a new list doesn't make the known members wait for another probe", async () => {
  const { servers, reachable, targetsAfter } = knowingMembers("proxy:1");
  reachable.add("a:1");
  await targetsAfter(1000);
  servers.take(listOf(["a:1", "b:1", "c:1"], "a:1", 2));
  expect(servers.addresses()).toEqual(["a:1", "proxy:1"]);
});

test.each<[string, Partial<MembersParts>]>([
  ["in a gateway", { seeds: ["proxy:1"], readsFromMembers: true }],
  ["if only one of the seeds is a member", { seeds: ["proxy:1", "a:1"] }],
])("members need no probe %s", (_, parts) => {
  const servers = serversOf({}, parts);
  servers.take(listOf(["a:1", "b:1"], "a:1"));
  expect(servers.addresses()).toContain("b:1");
});

test("a member that is in use keeps its channel after a failed probe", async () => {
  const call = vi.fn(async () => Promise.reject(new ProglogError("unavailable", "No answer.")));
  const channels = { to: () => ({ call }) as unknown as NodeCalls };
  const onMembers = vi.fn();
  const servers = serversOf({}, { seeds: ["a:1"], clock: manualClock(), channels, onMembers });
  servers.take(listOf(["a:1", "b:1"], "a:1"));
  servers.liveness.lose("b:1");
  servers.readTarget();
  await new Promise(setImmediate);
  expect(call).toHaveBeenCalledOnce();
  expect(onMembers).toHaveBeenLastCalledWith(new Set(["a:1", "b:1"]));
});

test("behind a proxy, a read hasn't failed everywhere before it has tried the proxy", () => {
  expect(knowingMembers("proxy:1").servers.hasUntried([])).toBe(true);
});

test("another cluster's answer to the first probe doesn't make an address usable", async () => {
  const ours = listOf(["a:1", "b:1"], "a:1");
  const ask = async (id: string): Promise<ServerList> =>
    id === "tunnel:1" ? ours : { ...ours, clusterId: "local", node: { id, name: id } };
  const channels = { to: (address: string) => ({ call: async () => ask(address) }) as never };
  const servers = serversOf({}, { seeds: ["tunnel:1"], ask, channels });
  await servers.refresh();
  servers.addresses();
  await new Promise(setImmediate);
  expect([servers.writeTarget(), servers.readTarget()]).toEqual(["tunnel:1", "tunnel:1"]);
});

/** A client whose seed `alias:1` leads to this member. `far:1` is a standby. */
async function withAliasOf(id: string): Promise<Members> {
  const plain = listOf(["a:1", "far:1"], "a:1");
  const members = plain.members.map((one) => ({ ...one, isStandby: one.id === "far:1" }));
  const ask = async (address: string): Promise<ServerList> => {
    const node = { id: address === "alias:1" ? id : address, name: "n" };
    return { ...plain, members, node };
  };
  const to = (address: string) => ({ call: async () => ask(address) }) as unknown as NodeCalls;
  const parts = { seeds: ["a:1", "alias:1"], clock: manualClock(), ask, channels: { to } };
  const servers = serversOf({}, parts);
  await servers.refresh();
  return servers;
}

test("a standby counts as named if a seed leads to it under another address", async () => {
  expect((await withAliasOf("far:1")).isLastResort("far:1")).toBe(false);
  expect((await withAliasOf("a:1")).isLastResort("far:1")).toBe(true);
});

test("a stream stays at a standby while the other members fail", async () => {
  const servers = await withAliasOf("a:1");
  expect(servers.shouldLeave("far:1")).toBe(true);
  servers.failed("a:1");
  expect(servers.shouldLeave("far:1")).toBe(false);
});

test("a single node isn't probed while it's overdue, not even under another name", async () => {
  const servers = serversOf({ "a:1": Promise.resolve(status), "alias:1": Promise.resolve(status) });
  await servers.refresh();
  expect(servers.witnessesFor("a:1")).toEqual([]);
});

test("the only address of a larger cluster is probed, unless it says that it's busy", async () => {
  const other = { ...member, id: "2", name: "n2", rpcAddr: "b:1", isLeader: false };
  const list = statusOf([{ ...member, isLeader: true }, other]);
  const servers = serversOf({ "proxy:1": Promise.resolve(list) }, { discovery: false });
  await servers.refresh();
  expect(servers.witnessesFor("proxy:1")).toEqual(["proxy:1"]);
  servers.health.noteBusy("proxy:1");
  expect(servers.witnessesFor("proxy:1")).toEqual([]);
});

test("reads renew an old list of members at one node, even if that is slow to answer", async () => {
  let nowMs = 0;
  const list = statusOf([{ ...member, isLeader: true }]);
  const ask = vi.fn(async () => (nowMs === 0 ? list : new Promise<never>(() => undefined)));
  const clock = { ...systemClock, now: () => nowMs };
  const servers = serversOf({}, { seeds: ["a:1", "b:1", "c:1"], clock, ask });
  await servers.refresh();
  ask.mockClear();
  const limits = { signal: new AbortController().signal, deadlineMs: Infinity };
  for (nowMs = 5000; nowMs < 9000; nowMs += 1000) await servers.prepare(limits, "anyone");
  expect(ask).toHaveBeenCalledOnce();
});
