/** Groups across elections and restarts, and static members. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";

import type { GroupLimits } from "../../../src/kafka/groups/coordinator.ts";
import type { Joined } from "../../../src/kafka/groups/group.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";
import { GroupTable } from "../../../src/state-machine/kafka/group-table.ts";
import {
  decodeCheckpoint,
  encodeCheckpoint,
} from "../../../src/storage/checkpoint/checkpoint-text.ts";
import { emptyCheckpoint } from "../../../src/storage/checkpoint/checkpoint.ts";
import { ReplicaNet, until } from "../replica/replica-net.ts";
import { settled } from "../storage/simulated.ts";
import { Node, outside, subscription } from "./group-node.ts";

let net: ReplicaNet;
let nodes: Map<string, Node>;
/** The leader. */
let node: Node;
let leaderId: string;

beforeEach(async () => {
  net = new ReplicaNet(3, 5);
  await net.startVoters();
});

afterEach(async () => {
  await net.close();
});

async function start(limits?: Partial<GroupLimits>): Promise<void> {
  nodes = new Map(net.members.map(({ id }) => [id, new Node(net, id, limits)]));
  await findLeader();
}

async function findLeader(except?: string): Promise<void> {
  [leaderId, node] = await until(() =>
    [...nodes].find(([id]) => id !== except && net.replica(id).status().isReady),
  );
}

async function startWithTopic(limits?: Partial<GroupLimits>): Promise<void> {
  await start(limits);
  await node.createTopic();
}

async function handOver(): Promise<void> {
  await net.replica(leaderId).transfer();
  await findLeader(leaderId);
}

async function beats(...members: readonly object[]): Promise<number[]> {
  return Promise.all(members.map(async (member) => node.code("Heartbeat", member)));
}

async function assignmentOf(member: Joined): Promise<string> {
  return (await node.sync(member)).assignment.toString();
}

function storedIds(): string[] {
  return net
    .replica(leaderId)
    .state.groups.all()
    .flatMap(({ members }) => [...members.keys()]);
}

describe("after an election", () => {
  test("a stable group goes on, and a newcomer gets nothing until the others let go", async () => {
    await startWithTopic();
    const [first, second] = await node.pair();
    const [former, described] = [node, await node.groups("DescribeGroups")];
    await handOver();
    expect(await former.code("Heartbeat", first)).toBe(codes.notCoordinator);
    expect(await former.commit(first, [1])).toEqual([codes.notCoordinator]);
    expect(await beats(first, second)).toEqual([0, 0]);
    expect(await node.commit(second, [2])).toEqual([0]);
    expect(await node.groups("DescribeGroups")).toEqual(described);
    expect(await node.join(second)).toMatchObject({ generation: 1, leaderId: first.memberId });
    expect(await assignmentOf(second)).toBe(second.memberId);
    const joining = Promise.all([node.join(), node.join(first)]);
    await node.advance(1000);
    expect(await beats(second)).toEqual([codes.rebalanceInProgress]);
    await node.join(second);
    expect(await joining).toMatchObject([{ generation: 2 }, { members: [{}, {}, {}] }]);
  });

  test("a rebalance starts again, and never repeats a generation", async () => {
    await startWithTopic();
    const members = await node.pair();
    const rejoin = async (): Promise<Joined[]> =>
      Promise.all(members.map(async (member) => node.join(member)));
    const unsynced = await rejoin();
    expect(unsynced).toMatchObject([{ generation: 2 }, { generation: 2 }]);
    await handOver();
    expect(await beats(...unsynced, members[0])).toEqual([27, 27, codes.illegalGeneration]);
    expect(await rejoin()).toMatchObject([{ generation: 3 }, { generation: 3 }]);
  });

  test("a member that has left stays away, and a silent one has one more session", async () => {
    await startWithTopic();
    const [first, second] = await node.pair();
    await node.ask("LeaveGroup", { members: [first] });
    await node.advance(9000);
    await handOver();
    expect(await node.commit(first, [1])).toEqual([codes.unknownMemberId]);
    await node.advance(9000);
    expect(await node.commit(outside, [1])).toEqual([codes.unknownMemberId]);
    expect(storedIds()).toEqual([second.memberId]);
    await node.advance(1000);
    await until(() => (net.replica(leaderId).state.groups.all().length === 0 ? true : undefined));
    await handOver();
    expect(await node.groups("ListGroups")).toEqual([]);
    expect(await node.pair()).toMatchObject([{ generation: 2 }, { generation: 2 }]);
  });

  test("a coordinator that is cut off confirms nothing, and gives out no assignment", async () => {
    await startWithTopic();
    const [first] = await node.pair();
    const joining = node.join({ groupId: "h" });
    await node.advance(500);
    const unsynced = { ...(await joining), groupId: "h" };
    net.cut(leaderId);
    const stranger = { ...first, memberId: "of the next leader" };
    const [beaten, synced, committed] = await Promise.all([
      beats(first, stranger),
      node.sync(unsynced),
      node.commit(stranger, [1]),
    ]);
    expect([...beaten, synced.errorCode, ...committed]).toEqual([16, 16, 16, 16]);
    expect(synced.assignment).toHaveLength(0);
  });

  test("the members of a group that takes several entries are all there", async () => {
    await startWithTopic({ entryBytes: 1 });
    const metadata = Buffer.concat([subscription("t"), Buffer.alloc(50_000, 0xfe)]);
    const large = { protocols: [{ name: "range", metadata }] };
    const members = await node.pair(large, large);
    await handOver();
    expect(await beats(...members)).toEqual([0, 0]);
    const [group] = (await node.groups("DescribeGroups")) as { members: { metadata: Buffer }[] }[];
    expect(group?.members.map((one) => one.metadata.equals(metadata))).toEqual([true, true]);
  });

  test("the stored members count towards the limits", async () => {
    await startWithTopic({ bytesMax: 4000 });
    await node.pair();
    await handOver();
    expect(await node.join({ groupId: "h" })).toMatchObject({ errorCode: 81 });
  });
});

test("a group survives a restart of all nodes", async () => {
  await startWithTopic();
  const [first, second] = await node.pair({ groupId: "g" }, { instanceId: "b" });
  for (const one of nodes.values()) one.stopping.abort();
  await settled();
  for (const { id } of net.members) await net.stop(id);
  for (const { id } of net.members) await net.start(id);
  await start();
  expect(await beats(first, second)).toEqual([0, 0]);
  expect(await assignmentOf(await node.join({ instanceId: "b" }))).toBe(second.memberId);
});

test("a group's rows come back from a snapshot or a backup", async () => {
  await startWithTopic();
  await node.pair();
  const stored = net.replica(leaderId).state.groups.all();
  const table = new GroupTable(emptyCheckpoint);
  for (const { row, members } of stored) table.apply({ ...row, members: [...members.values()] });
  const floors = { epoch: 0, position: 0, queue: 0, generation: 3, lookedMs: 5 };
  const checkpoint = { ...emptyCheckpoint, ...table.capture(), floors, format: 4 };
  const decoded = decodeCheckpoint(encodeCheckpoint(checkpoint));
  expect(decoded).toEqual(checkpoint);
  expect(new GroupTable(decoded ?? emptyCheckpoint).all()).toEqual(stored);
});

describe("a static member", () => {
  const [a, b] = [{ instanceId: "a" }, { instanceId: "b" }];

  test("that restarts gets its partitions at once, and fences its former self", async () => {
    await startWithTopic();
    const [first, second] = await node.pair(a, b);
    await handOver();
    const metadata = Buffer.concat([subscription("t"), Buffer.from("owns nothing")]);
    const protocols = [{ name: "range", metadata }];
    const restarted = await node.join({ ...b, protocols }, { version: 5 });
    expect(restarted).toMatchObject({ errorCode: 0, generation: 1, leaderId: first.memberId });
    expect(await assignmentOf(restarted)).toBe(second.memberId);
    await handOver();
    const former = { ...second, ...b };
    expect(await beats(first, { ...restarted, ...b }, former)).toEqual([0, 0, 82]);
    expect(await node.commit(former, [1])).toEqual([codes.fencedInstanceId]);
    expect(await node.sync(former)).toMatchObject({ errorCode: codes.fencedInstanceId });
    expect(await node.join(former)).toMatchObject({ errorCode: codes.fencedInstanceId });
    expect(await node.commit({ ...former, memberId: "" }, [1])).toEqual([codes.unknownMemberId]);
    expect(await node.groups("DescribeGroups")).toMatchObject([
      { state: "Stable", members: [a, { ...b, memberId: restarted.memberId }] },
    ]);
  });

  test("that leads the group doesn't assign again after its restart", async () => {
    await startWithTopic();
    const [first, second] = await node.pair(a, b);
    const old = await node.join(a, { version: 5 });
    expect(old).toMatchObject({ leaderId: first.memberId, members: [] });
    const told = await node.join(a, { version: 9 });
    expect(told).toMatchObject({ leaderId: told.memberId, skipsAssignment: true });
    expect(await assignmentOf(told)).toBe(first.memberId);
    expect(await beats(second)).toEqual([0]);
  });

  test("causes a rebalance if it restarts with other topics, or before it's assigned", async () => {
    await startWithTopic();
    const [first] = await node.pair(a, b);
    const other = { ...b, protocols: [{ name: "range", metadata: subscription("u") }] };
    const [second, leader] = await Promise.all([node.join(other), node.join({ ...first, ...a })]);
    expect(second).toMatchObject({ generation: 2 });
    const waiting = node.sync(second);
    await settled();
    const restarting = node.join(other);
    expect(await waiting).toMatchObject({ errorCode: codes.fencedInstanceId });
    expect(await node.sync(leader)).toMatchObject({ errorCode: codes.rebalanceInProgress });
    await node.join({ ...first, ...a });
    expect(await restarting).toMatchObject({ generation: 3 });
  });

  test("keeps its place through a rebalance that it misses, until its session ends", async () => {
    await startWithTopic();
    const long = { ...a, sessionTimeoutMs: 60_000 };
    const [first, second] = await node.pair(long, {});
    const joining = node.join({ ...second, protocols: [{ name: "range", metadata: Buffer.of() }] });
    await node.advance(30_000);
    const leader = await joining;
    expect(leader).toMatchObject({ leaderId: second.memberId, members: [a, {}] });
    await node.sync(leader);
    const restarted = await node.join(long);
    expect(restarted).toMatchObject({ generation: 2 });
    expect(await assignmentOf(restarted)).toBe(first.memberId);
    await node.advance(60_000);
    expect(await beats({ ...restarted, ...a })).toEqual([codes.unknownMemberId]);
  });

  test("is removed by its instance id, but not by a former id", async () => {
    await startWithTopic();
    const [first, second] = await node.pair(a, b);
    const leaving = [
      { ...a, memberId: "former" },
      { ...b, memberId: "" },
      { instanceId: "c", memberId: "" },
    ];
    expect(await node.ask("LeaveGroup", { members: leaving })).toMatchObject({
      errorCode: 0,
      members: [{ errorCode: 82 }, { errorCode: 0 }, { errorCode: 25 }],
    });
    expect(await beats(first, { ...second, ...b })).toEqual([27, 25]);
    expect(storedIds()).toEqual([first.memberId]);
  });
});

test("a sync that names another protocol is refused", async () => {
  await startWithTopic();
  const [first] = await node.pair();
  expect(await node.sync(first)).toMatchObject({ protocolType: "consumer", protocol: "range" });
  expect(await node.sync({ ...first, protocol: "other" })).toMatchObject({ errorCode: 23 });
});
