/** The APIs of groups, over three real replicas and with a clock that the test moves. */
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";

import { fullScanWork } from "../../../src/kafka/api.ts";
import type { KafkaCall } from "../../../src/kafka/api.ts";
import type { GroupLimits } from "../../../src/kafka/groups/coordinator.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";
import { operationsNotAsked } from "../../../src/kafka/wire/operations.ts";
import { Reader } from "../../../src/kafka/wire/reader.ts";
import { cursorNameOf, groupOf } from "../../../src/service/kafka/group-names.ts";
import { ReplicaNet, until } from "../replica/replica-net.ts";
import { settled } from "../storage/simulated.ts";
import { Node, outside, subscription } from "./group-node.ts";
import type { ByTopic, CallOverrides, Outcome } from "./group-node.ts";

const dayMs = 86_400_000;
const reader: CallOverrides = { may: (right) => right === "read" };
const stranger: CallOverrides = { may: (_right, topic) => topic === "other" };

let net: ReplicaNet;
let node: Node;

beforeEach(async () => {
  net = new ReplicaNet(3, 5, { clockPatienceMs: 0 });
  await net.startVoters();
});

afterEach(async () => {
  await net.close();
});

async function start(limits?: Partial<GroupLimits>): Promise<void> {
  node = new Node(net, "n1", limits);
  await node.createTopic();
}

describe("members", () => {
  test("that come together share a generation, and get what their leader assigns", async () => {
    await start();
    const offered = await node.join({}, { version: 4 });
    expect(offered.errorCode).toBe(codes.memberIdRequired);
    const metadata = subscription("t");
    const knowing = (...names: string[]) => names.map((name) => ({ name, metadata }));
    const joining = Promise.all([
      node.join({ memberId: offered.memberId, protocols: knowing("a", "b", "c") }),
      node.join({ protocols: knowing("d", "b", "a") }),
      node.join({ protocols: knowing("b", "a") }),
    ]);
    expect(await node.join({ protocols: knowing("c") })).toMatchObject({ errorCode: 23 });
    await node.advance(500);
    const [first, second] = await joining;
    const shared = { generation: 1, protocol: "b", leaderId: offered.memberId };
    expect(first).toMatchObject({ ...shared, members: [{ metadata }, { metadata }, { metadata }] });
    expect(second).toMatchObject({ ...shared, members: [] });
    const [late] = await Promise.all([node.sync(second), node.sync(first)]);
    expect(late.assignment.toString()).toBe(second.memberId);
    const repeat = { memberId: second.memberId, protocols: knowing("d", "b", "a") };
    expect(await node.join(repeat)).toMatchObject(shared);
    expect(await node.code("Heartbeat", first)).toBe(codes.none);
  });

  test("go on without one that is silent, and without one that doesn't join again", async () => {
    await start();
    const [first, second] = await node.pair();
    await node.advance(9000);
    expect(await node.code("Heartbeat", first)).toBe(codes.none);
    await node.advance(1000);
    expect(await node.code("Heartbeat", second)).toBe(codes.unknownMemberId);
    const joining = node.join();
    for (let count = 0; count < 6; count += 1) {
      expect(await node.code("Heartbeat", first)).toBe(codes.rebalanceInProgress);
      await node.advance(5000);
    }
    expect(await joining).toMatchObject({ generation: 2, members: [{}] });
    expect(await node.code("Heartbeat", first)).toBe(codes.unknownMemberId);
  });

  test("don't wait for a leader that never assigns, or for a new one that has gone", async () => {
    await start();
    const closing = new AbortController();
    const long = { sessionTimeoutMs: 60_000 };
    const gone = { signal: closing.signal };
    const joining = Promise.all([node.join(long), node.join(), node.join({}, gone)]);
    closing.abort();
    await node.advance(500);
    const [first, second] = await joining;
    expect(first.members).toHaveLength(2);
    const syncing = node.sync(second);
    await node.advance(30_000);
    expect((await syncing).errorCode).toBe(codes.rebalanceInProgress);
    expect(await node.join(second)).toMatchObject({ generation: 2, leaderId: second.memberId });
  });

  test("count towards the limits until they leave", async () => {
    await start({ membersMax: 2 });
    const usage = () => node.cursors.groups.members.coordinator?.usage?.();
    const members = await node.pair();
    expect(usage()).toMatchObject({
      limits: { membersMax: 2 },
      groups: [{ name: "g", memberCount: 2 }],
    });
    expect(usage()?.groups[0]?.bytes).toBeGreaterThan(2048);
    await node.ask("LeaveGroup", { members });
    expect(usage()?.groups).toEqual([]);
  });

  test("are refused beyond each limit, and leave no memory or timer behind", async () => {
    await start({ membersMax: 2, groupsMax: 1, bytesMax: 4000, offeredMax: 1 });
    const offered = await node.join({}, { version: 4 });
    await node.join({}, { version: 4 });
    expect(await node.join(offered)).toMatchObject({ errorCode: codes.unknownMemberId });
    for (let round = 0; round < 20; round += 1) {
      const members = await node.pair();
      const large = { ...members[0], protocols: [{ name: "range", metadata: Buffer.alloc(2000) }] };
      const requests = [{}, { groupId: "h" }, large, { groupId: "" }, { sessionTimeoutMs: 1 }];
      const answers = await Promise.all(requests.map(async (request) => node.join(request)));
      expect(answers.map(({ errorCode }) => errorCode)).toEqual([81, 81, 81, 24, 26]);
      expect(await node.ask("LeaveGroup", { members })).toMatchObject({
        members: [{ errorCode: 0 }, { errorCode: 0 }],
      });
    }
    const joining = node.join({ groupId: "h" });
    await settled();
    node.stopping.abort();
    expect((await joining).errorCode).toBe(codes.notCoordinator);
    expect(node.clock.pendingCount).toBe(0);
  });
});

describe("offsets", () => {
  test("only the current generation commits, or anybody while there are no members", async () => {
    await start();
    expect(await node.commit({ generation: 1, memberId: "old" }, [1])).toEqual([25]);
    expect(await node.commit(outside, [2])).toEqual([0]);
    const [first, second] = await node.pair();
    expect(await node.commit(outside, [3])).toEqual([25]);
    const joining = node.join(first);
    const committing = node.commit(second, [4]);
    await settled();
    await node.join(second);
    expect(await node.fetch()).toEqual(["4", "-1"]);
    expect(await committing).toEqual([0]);
    const next = await joining;
    expect(await node.commit(next, [5])).toEqual([27]);
    await node.sync(next);
    expect(await node.commit(first, [6])).toEqual([22]);
    expect(await node.fetch()).toEqual(["4", "-1"]);
  });

  test("come back as they were sent, from one entry, and even after a restart", async () => {
    await start();
    const who = { ...outside, groupId: "my group", note: " é" };
    const { appliedIndex } = net.replica("n1");
    expect(await node.commit(who, [2 ** 60, -2, 0])).toEqual([0, 0, 3]);
    expect(net.replica("n1").appliedIndex).toBe(appliedIndex + 1);
    expect(await node.commit({ ...who, note: "x".repeat(4097) }, [1])).toEqual([12]);
    expect(await node.cursors.find("t", "my~20group")).toMatchObject({ offset: 10, lag: 0 });
    for (const { id } of net.members) await net.stop(id);
    for (const { id } of net.members) await net.start(id);
    node = new Node(net, (await net.leader()).status().id);
    expect(await node.fetch("my group")).toEqual([`${2 ** 60} é`, "-2 é"]);
    const place = { log: "t", name: "my~20group" };
    await node.cursors.change({ ...place, type: "put", offset: 3, reset: true });
    await node.cursors.change({ ...place, log: "t~1", type: "delete" });
    expect(await node.fetch("my group")).toEqual(["3", "-1"]);
  });

  test("that a client sends without waiting share an entry, and keep their order", async () => {
    await start();
    const { appliedIndex } = net.replica("n1");
    const answers: Promise<number[]>[] = [];
    for (const offset of [5, 9, 7]) {
      await new Promise<void>((proceed) => {
        const answer = node.commit(outside, [offset], { proceed });
        answers.push(answer.finally(proceed));
      });
    }
    expect(await Promise.all(answers)).toEqual([[0], [0], [0]]);
    expect(net.replica("n1").appliedIndex).toBe(appliedIndex + 1);
    expect(await node.fetch()).toEqual(["7", "-1"]);
  });

  test("a deposed leader neither commits nor answers", async () => {
    await start();
    const [first] = await node.pair();
    net.cut("n1");
    const stale = Promise.all([node.fetch(), node.commit(first, [1]), node.join()]);
    const id = await until(() => ["n2", "n3"].find((one) => net.replica(one).status().isReady));
    const next = new Node(net, id);
    expect(await next.commit(first, [7])).toEqual([0]);
    await until(() => (net.replica("n1").isLeader ? undefined : true));
    net.heal();
    const [fetched, [committed], joined] = await stale;
    for (const code of [fetched, committed, joined.errorCode]) expect([15, 16]).toContain(code);
    // Without a leader, the call would wait on the test's clock, which stands still.
    await until(() => net.replica("n1").status().leaderId ?? undefined);
    expect(await node.groups("ListGroups")).toEqual([]);
    expect(await next.fetch()).toEqual(["7", "-1"]);
  });

  test("the right to read can't move other cursors, and nobody can move a claimed one", async () => {
    await start();
    const place = { log: "t", name: "g" };
    await node.cursors.change({ ...place, type: "put", offset: 5 });
    expect(await node.fetch()).toEqual(["5", "-1"]);
    expect(await node.commit(outside, [6, 0], reader)).toEqual([30, 0]);
    expect(await node.commit(outside, [7])).toEqual([0]);
    expect(await node.commit(outside, [8], reader)).toEqual([30]);
    expect(await node.groups("DeleteGroups", reader)).toMatchObject([{ errorCode: 30 }]);
    await node.cursors.change({ ...place, type: "claim", holder: "me" });
    expect(await node.commit(outside, [9])).toEqual([codes.policyViolation]);
    expect(await node.fetch()).toEqual(["7", "0"]);
  });

  test("beyond the end of an empty log come back as they were sent", async () => {
    await start();
    await node.cursors.change({ log: "t~1", name: "g", type: "put", offset: 0 });
    await node.commit(outside, [12, 8]);
    expect(await node.fetch()).toEqual(["12", "8"]);
  });

  test("commits and other new cursors stay within the limit together", async () => {
    await start();
    const commits = ["g", "h"].map(async (groupId) => node.commit({ ...outside, groupId }, [0, 0]));
    await settled();
    const creating = node.cursors.change({ type: "put", log: "t", name: "own", offset: 0 });
    await expect(creating).rejects.toMatchObject({ code: "overloaded" });
    expect((await Promise.all(commits)).flat()).toEqual([0, 0, 0, codes.policyViolation]);
  });

  /** Lets days pass for the whole cluster, and then lets the leader look once. */
  async function namesAfter(days: number): Promise<string[]> {
    const replica = net.replica("n1");
    const wantedMs = replica.nowMs() + days * dayMs;
    onTestFinished(() => void vi.useRealTimers());
    vi.setSystemTime(wantedMs + 60_000);
    await until(() => (replica.nowMs() >= wantedMs ? true : undefined));
    await node.advance(dayMs);
    // A look takes up to two entries, and entries are applied in order.
    for (const offset of [0, 0, 0]) {
      await node.cursors.change({ type: "put", log: "t", name: "own", offset, reset: true });
    }
    return replica.state.cursors.rows().map(({ name }) => name);
  }

  test("expire after seven days, unless the group has members or didn't create them", async () => {
    await start({ sessionMsMax: 30 * dayMs, lookMs: dayMs });
    await node.cursors.change({ type: "put", log: "t", name: "own", offset: 0 });
    for (const groupId of ["g", "gone", "own"]) await node.commit({ ...outside, groupId }, [1]);
    const joining = node.join({ sessionTimeoutMs: 30 * dayMs });
    await node.advance(500);
    await node.sync(await joining);
    for (const days of [0, 2, 2, 2.9]) expect(await namesAfter(days)).toEqual(["own", "g", "gone"]);
    expect(await namesAfter(0.2)).toEqual(["own", "g"]);
  });

  test("don't age while the cluster is stopped, or when its time jumps", async () => {
    await start({ lookMs: dayMs });
    await node.cursors.change({ type: "put", log: "t", name: "own", offset: 0 });
    await node.commit(outside, [1]);
    for (const days of [30, 2, 2, 400, 2.9]) expect(await namesAfter(days)).toEqual(["own", "g"]);
    expect(await namesAfter(0.2)).toEqual(["own"]);
  });

  test("are committed without a member in version 0", async () => {
    await start();
    const offsetCommit = node.api("OffsetCommit");
    expect(offsetCommit.versions[0]).toBe(0);
    // The group g, and the offset 7 with an empty note in partition 0 of t.
    const hex = "000167 00000001 000174 00000001 00000000 0000000000000007 0000";
    const bytes = Buffer.from(hex.replaceAll(" ", ""), "hex");
    const request = offsetCommit.request.read(new Reader(bytes, { version: 0, isFlexible: false }));
    await node.ask("OffsetCommit", request as object, { version: 0 });
    expect(await node.fetch()).toEqual(["7", "-1"]);
  });
});

test("a caller that may only use other logs can't see or disturb a group", async () => {
  await start();
  const [first] = await node.pair();
  await node.commit(first, [1]);
  expect(await node.groups("ListGroups", reader)).toMatchObject([{ state: "Stable" }]);
  expect(await node.groups("ListGroups", stranger)).toEqual([]);
  expect(await node.groups("DescribeGroups", stranger)).toMatchObject([{ errorCode: 30 }]);
  expect(await node.groups("DeleteGroups", stranger)).toMatchObject([{ errorCode: 30 }]);
  expect(await node.join({}, stranger)).toMatchObject({ errorCode: 30 });
  const byInstance = { members: [{ memberId: "", instanceId: "a" }] };
  expect(await node.code("LeaveGroup", byInstance, stranger)).toBe(30);
  expect(await node.commit(first, [2], stranger)).toEqual([29]);
  const all = await node.ask("OffsetFetch", { topics: null }, stranger);
  expect(all).toMatchObject({ errorCode: 0, topics: [] });
  const one = await node.ask("OffsetFetch", { topics: [{ name: "t", partitions: [0] }] }, stranger);
  expect(one).toMatchObject({ topics: [{ partitions: [{ offset: -1, errorCode: 29 }] }] });
  const sibling: CallOverrides = { may: (_right, topic) => topic === "t" };
  expect(await node.groups("DescribeGroups", sibling)).toMatchObject([{ members: [{}, {}] }]);
});

test("a description has the caller's operations if it asks for them", async () => {
  await start();
  const operationsOf = async (hasOperations: boolean, terms?: CallOverrides): Promise<unknown> => {
    type Answer = { groups: { operations: number }[] };
    const request = { groupIds: ["g"], hasOperations };
    return (await node.ask<Answer>("DescribeGroups", request, terms)).groups[0]?.operations;
  };
  const [read, remove, describe] = [1 << 3, 1 << 6, 1 << 8];
  expect(await operationsOf(true)).toBe(read | remove | describe);
  expect(await operationsOf(true, reader)).toBe(read | describe);
  expect(await operationsOf(false)).toBe(operationsNotAsked);
});

test("only the leader lists groups, and other nodes refuse while there is no leader", async () => {
  await start();
  await node.pair();
  const list = async (at: Node, types: string[] = []): Promise<unknown> =>
    at.ask("ListGroups", { states: [], types });
  expect(await list(node, ["Classic"])).toMatchObject({ groups: [{ groupId: "g" }] });
  expect(await list(node, ["consumer"])).toEqual({ errorCode: 0, groups: [] });
  const follower = new Node(net, "n2");
  expect(await list(follower)).toEqual({ errorCode: 0, groups: [] });
  net.cut("n2");
  await until(() => (net.replica("n2").status().leaderId === null ? true : undefined));
  const listing = list(follower);
  await follower.advance(5000);
  expect(await listing).toMatchObject({ errorCode: codes.coordinatorNotAvailable });
});

test("offsets are deleted only if no member reads their topic", async () => {
  await start();
  const members = await node.pair();
  await node.commit(members[0], [1, 0]);
  const request = { topics: [{ name: "t", partitions: [1, 2] }] };
  const codesOf = async (terms?: CallOverrides): Promise<number[] | undefined> => {
    const { topics } = await node.ask<ByTopic<Outcome>>("OffsetDelete", request, terms);
    return topics[0]?.partitions.map(({ errorCode }) => errorCode);
  };
  expect(await codesOf()).toEqual([86, 3]);
  await node.ask("LeaveGroup", { members });
  expect(await codesOf(reader)).toEqual([29, 29]);
  expect(await codesOf()).toEqual([0, 3]);
  expect(await node.fetch()).toEqual(["1", "-1"]);
  expect(await node.code("OffsetDelete", { ...request, groupId: "h" })).toBe(69);
});

test.each(["ListGroups", "DescribeGroups", "DeleteGroups", "OffsetFetch", "OffsetDelete"])(
  "%s asks for a turn, so that a flood doesn't stall the node",
  async (name) => {
    await start();
    let work = 0;
    const turn: KafkaCall["turn"] = (more) => {
      work += more;
      return undefined;
    };
    const topics = name === "OffsetFetch" ? null : [];
    await node.ask(name, { states: [], types: [], groupIds: ["g"], topics }, { turn });
    expect(work).toBeGreaterThanOrEqual(fullScanWork);
  },
);

test("each group has exactly one name for its cursors", () => {
  const groups = ["a.B-1_", "a b", "~20", "é/😀", "..", "\ufeff\0", "?".repeat(249)];
  const names = groups.map(cursorNameOf);
  expect(names.slice(0, 3)).toEqual(["a.B-1_", "a~20b", "~7E20"]);
  expect(names.map(groupOf)).toEqual(groups);
  const others = ["", "..", "~61", "~c3~a9", "~FF", "a~2", "a b", "x".repeat(250)];
  expect(others.filter((name) => groupOf(name) !== undefined)).toEqual([]);
});

test("the audit trail has a member's commit only if it moves back", async () => {
  await start();
  const noteChange = vi.fn();
  await node.commit(outside, [2], { noteChange });
  const [member] = await node.pair();
  for (const offset of [5, 5, 4]) await node.commit(member, [offset], { noteChange });
  expect(noteChange.mock.calls).toEqual([
    [{ log: "t", name: "g" }, codes.none, true],
    [{ log: "t", name: "g" }, codes.none, false],
  ]);
});
