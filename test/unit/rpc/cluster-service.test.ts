import { expect, onTestFinished, test } from "vitest";

import { systemClock } from "../../../src/common/system.ts";
import type { ExplainResponse, GetStatusResponse } from "../../../src/gen/cluster/v1/cluster.ts";
import type { NodeInfo } from "../../../src/replica/transport.ts";
import { GrpcPeerCalls } from "../../../src/rpc/peer/peer-calls.ts";
import type { PeerCallOptions } from "../../../src/rpc/peer/peer-calls.ts";
import { fromServiceError } from "../../../src/wire/call-errors.ts";
import { ask, failureOf, marked, startLoopback, until, testClusterId } from "./loopback.ts";
import type { Loopback } from "./loopback.ts";
import { startProxy } from "./peer/peer-net.ts";

const addresses = { rpcAddr: "127.0.0.1:8401", httpAddr: "127.0.0.1:5001" };
const other = { id: "two", name: "two", ...addresses, format: 12 };

/** Lets the other node answer at its address. It has no cluster yet. */
function runOther({ world }: Loopback, member: NodeInfo = other): void {
  world.nodes.set(member.rpcAddr, { clusterId: null, member });
}

/** Makes the other node the leader. It reports the same status as this node. */
function followOther({ world }: Loopback): void {
  world.voters = [world.self, other];
  world.leaderId = other.id;
  world.askStatus = async () => Promise.resolve(world.cluster.localStatus());
}

function peerCalls(options: Partial<PeerCallOptions> = {}): GrpcPeerCalls {
  const calls = new GrpcPeerCalls({ clock: systemClock, options });
  onTestFinished(() => calls.close());
  return calls;
}

test("a node identifies itself", async () => {
  const { address, world } = await startLoopback();
  expect(await peerCalls().identify(address)).toEqual({
    clusterId: testClusterId,
    member: world.self,
  });
});

test("a joining node gets the list of all members", async () => {
  const node = await startLoopback();
  runOther(node);
  const receipt = await peerCalls().join(node.address, {
    clusterId: null,
    member: other,
    wasMember: false,
  });
  expect(receipt).toEqual({ clusterId: testClusterId, members: [node.world.self, other] });
});

test("a joining node learns which members are standbys", async () => {
  const { address, world } = await startLoopback();
  const members = [world.self, { ...other, isStandby: true as const }];
  world.cluster.join = async () => ({ clusterId: testClusterId, members });
  const request = { clusterId: null, member: other, wasMember: false };
  expect((await peerCalls().join(address, request)).members).toEqual(members);
});

test("a joining node announces its tags", async () => {
  const node = await startLoopback();
  const newer = { ...other, id: "three", rpcAddr: "127.0.0.1:8402" };
  const join = async (member: NodeInfo): Promise<unknown> => {
    runOther(node, member);
    await peerCalls().join(node.address, { clusterId: null, member, wasMember: false });
    return node.world.heard.get(member.id);
  };
  const tags = { zone: "eu-1" };
  expect(await join({ ...other, tags })).toEqual({ ...other, tags });
  // A later release may allow tags that this one doesn't know.
  expect(await join({ ...newer, tags: { zone: "eu 1" } })).toEqual(newer);
});

test("a node of another cluster can't join, and the error names both clusters", async () => {
  const { address } = await startLoopback();
  const join = peerCalls().join(address, { clusterId: "another", member: other, wasMember: false });
  await expect(join).rejects.toMatchObject({
    code: "wrong-cluster",
    fields: { clusterId: testClusterId },
    message: expect.stringMatching(`another.*${testClusterId}`) as string,
  });
});

test("peers get the node's own status, and tools get the leader's", async () => {
  const node = await startLoopback();
  const { address, world, clusterClient } = node;
  followOther(node);
  expect(await peerCalls().call(address, "status", { isLocal: true })).toEqual(
    world.cluster.localStatus(),
  );
  const { json } = await ask<GetStatusResponse>((answer) => clusterClient.getStatus({}, answer));
  expect(JSON.parse(json)).toMatchObject({ source: "leader" });
  const local = await ask<GetStatusResponse>((answer) =>
    clusterClient.getStatus({}, marked("proglog-local"), answer),
  );
  expect(JSON.parse(local.json)).toMatchObject({ source: "local" });
});

test("peers get the node's own explanation, and tools get the cluster's", async () => {
  const node = await startLoopback();
  followOther(node);
  const own = await peerCalls().call(
    node.address,
    "explain",
    { isLocal: true },
    { isForAnybody: true },
  );
  expect(own).toEqual(await node.world.cluster.localExplanation());
  expect(own.asked).toEqual([]);
  const { json } = await ask<ExplainResponse>((answer) => node.clusterClient.explain({}, answer));
  const asked = [{ member: { id: "two", name: "two" }, answered: false }];
  expect(JSON.parse(json)).toMatchObject({ node: own.node, asked });
});

test("members can be added, promoted, made the leader, and removed", async () => {
  const node = await startLoopback();
  const { address, world } = node;
  runOther(node);
  const calls = peerCalls();
  const added = await calls.call(address, "addMember", { rpcAddr: other.rpcAddr });
  expect(added).toEqual({ ...other, tags: {} });
  expect(
    (await calls.call(address, "status", { isLocal: true })).members.map(({ voter }) => voter),
  ).toEqual([true, false]);
  await calls.call(address, "promoteMember", { id: "two" });
  expect(
    (await calls.call(address, "status", { isLocal: true })).members.map(({ voter }) => voter),
  ).toEqual([true, true]);
  await calls.call(address, "transferLeader", { id: undefined });
  expect(world.leaderId).toBe("two");
  world.leaderId = world.self.id;
  await calls.call(address, "transferLeader", { id: "two" });
  expect(world.leaderId).toBe("two");
  world.leaderId = world.self.id;
  await calls.call(address, "removeMember", { id: "two" });
  expect(world.voters).toEqual([world.self]);
  await expect(calls.call(address, "removeMember", { id: "two" })).rejects.toMatchObject({
    code: "unknown-member",
  });
});

test("an invalid request is refused with the reason before anything connects", async () => {
  const { address, clusterClient } = await startLoopback();
  const calls = peerCalls();
  const invalid = { code: "invalid-request", outcome: "not_applied" };
  await expect(calls.call(address, "addMember", { rpcAddr: "nonsense" })).rejects.toMatchObject(
    invalid,
  );
  await expect(calls.call(address, "removeMember", { id: "" })).rejects.toMatchObject(invalid);
  const nameless = { clusterId: null, member: { ...other, id: "" }, wasMember: false };
  await expect(calls.join(address, nameless)).rejects.toMatchObject(invalid);
  await expect(calls.identify("nonsense")).rejects.toMatchObject(invalid);
  const error = await failureOf(
    ask((answer) =>
      clusterClient.join({ clusterId: "", member: undefined, wasMember: false }, answer),
    ),
  );
  expect(fromServiceError(error)).toMatchObject(invalid);
});

test("a call to a stopped node fails as unavailable and not applied", async () => {
  const { server, address } = await startLoopback();
  await server.close();
  const add = peerCalls().call(address, "addMember", { rpcAddr: other.rpcAddr });
  await expect(add).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
});

test("a change without an answer in time has an unknown outcome", async () => {
  const { address, world } = await startLoopback();
  world.cluster.join = async () => new Promise(() => undefined);
  const join = peerCalls({ changeMsMax: 1000 }).join(address, {
    clusterId: null,
    member: other,
    wasMember: false,
  });
  await expect(join).rejects.toMatchObject({ code: "outcome-unknown", outcome: "unknown" });
});

test("a new node behind a load balancer makes a new connection for each call", async () => {
  const nodes = [await startLoopback(), await startLoopback()] as const;
  let dialled = 0;
  const proxy = await startProxy(() => nodes[dialled++ % 2 === 0 ? 0 : 1].port);
  onTestFinished(() => proxy.close());
  const calls = peerCalls();
  const address = `127.0.0.1:${proxy.port}`;
  const met: string[] = [];
  for (let round = 0; round < 4; round += 1) {
    const { member } = await calls.form(address, {
      member: other,
      view: [],
      proposal: null,
      nth: 0,
    });
    met.push(member.id);
  }
  const [one, two] = nodes.map(({ world }) => world.self.id);
  expect(met).toEqual([one, two, one, two]);
  const request = { clusterId: null, member: other, wasMember: false };
  for (const node of nodes) runOther(node);
  for (const _ of nodes) await calls.join(address, request, { isOwn: true });
  expect(nodes.map(({ world }) => world.learners)).toEqual([[other], [other]]);
  await until("its connections are closed", () => proxy.openCount() === 0);
});

test("unused connections are closed", async () => {
  const first = await startLoopback();
  const second = await startLoopback();
  const calls = peerCalls({ idleMsMax: 1000 });
  await calls.call(first.address, "status", { isLocal: true });
  await calls.call(second.address, "status", { isLocal: true });
  expect(calls.addresses).toBe(2);
  await until("both are closed", () => calls.addresses === 0);
  await calls.call(first.address, "status", { isLocal: true });
});

test("connections are kept for a limited number of addresses", async () => {
  const calls = peerCalls({ addressesMax: 2 });
  for (let ordinal = 0; ordinal < 4; ordinal += 1) {
    const { address } = await startLoopback();
    await calls.call(address, "status", { isLocal: true });
    expect(calls.addresses).toBeLessThanOrEqual(2);
  }
});

test("after close every call is refused", async () => {
  const { address } = await startLoopback();
  const calls = peerCalls();
  await calls.identify(address);
  await calls.close();
  await expect(calls.identify(address)).rejects.toMatchObject({ code: "unavailable" });
});
