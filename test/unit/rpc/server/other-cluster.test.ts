/**
 * An address may be reused by a node of another cluster. That node refuses calls for the former
 * cluster, and the caller may try another address.
 */
import { Metadata } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";

import { Channels } from "../../../../src/client/grpc/channel.ts";
import { BatchReader } from "../../../../src/client/grpc/consume/batch-reader.ts";
import { systemClock } from "../../../../src/common/system.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import { credentialsWith } from "../../../../src/wire/credentials.ts";
import {
  ask,
  detailsOf,
  failureOf,
  produceRequest,
  recordsOf,
  startLoopback,
  testClusterId,
} from "../loopback.ts";
import type { Loopback } from "../loopback.ts";

const formerId = "deadbeef-0000-4000-8000-000000000000";
const fresh = { id: "two", name: "two", rpcAddr: "127.0.0.1:8401", httpAddr: "" };

function callsFor(clusterId: string | null): GrpcPeerCalls {
  const calls = new GrpcPeerCalls({ clock: systemClock, clusterId: () => clusterId });
  onTestFinished(() => calls.close());
  return calls;
}

function leaderAt({ address }: Loopback) {
  return { id: "leader", name: "leader", rpcAddr: address, httpAddr: "" };
}

const notThere = {
  code: "unavailable",
  outcome: "not_applied",
  retryable: true,
  fields: { clusterId: testClusterId, callerClusterId: formerId },
  message: expect.stringMatching(`${testClusterId}.*${formerId}`) as string,
};

test("a node doesn't apply an append that's relayed for another cluster", async () => {
  const other = await startLoopback();
  const calls = callsFor(formerId);
  const produced = calls.produce(leaderAt(other), { records: recordsOf("a") });
  await expect(produced).rejects.toMatchObject(notThere);
  const asked = calls.call(other.address, "outcome", {
    log: 0,
    producer: { id: "p", sequence: 1 },
  });
  await expect(asked).rejects.toMatchObject(notThere);
  expect(other.log.requests).toEqual([]);
});

test("a node refuses to read or change members for another cluster", async () => {
  const { address, world } = await startLoopback();
  const calls = callsFor(formerId);
  world.nodes.set(fresh.rpcAddr, { clusterId: null, member: fresh });
  await expect(calls.call(address, "status", { isLocal: true })).rejects.toMatchObject(notThere);
  await expect(calls.call(address, "addMember", { rpcAddr: fresh.rpcAddr })).rejects.toMatchObject(
    notThere,
  );
  await expect(calls.call(address, "removeMember", { id: world.self.id })).rejects.toMatchObject(
    notThere,
  );
  // A relayed request to join must not take the new node into another cluster.
  const joined = calls.join(address, { clusterId: null, member: fresh, wasMember: false });
  await expect(joined).rejects.toMatchObject(notThere);
  expect(world.changes).toEqual([]);
});

test("a node refuses to read records for another cluster", async () => {
  const { address, log } = await startLoopback();
  await log.produce({ records: recordsOf("a") });
  const credentials = () => credentialsWith({});
  const channels = new Channels({ clock: systemClock, clusterId: () => formerId, credentials });
  onTestFinished(() => channels.close());
  const request = { offset: 0, consistency: "local", follow: false } as const;
  const read = channels.to(address).read(request, { timeoutMs: 5000 });
  await expect(read).rejects.toMatchObject(notThere);
  const reader = new BatchReader(channels.to(address), request);
  await new Promise<void>((resolve) => void reader.onNext(resolve));
  expect(() => reader.take()).toThrow(expect.objectContaining(notThere));
});

test("a node of any cluster answers identify, explain, and a node's own request to join", async () => {
  const { address } = await startLoopback();
  const calls = callsFor(formerId);
  expect(await calls.identify(address)).toMatchObject({ clusterId: testClusterId });
  expect(
    await calls.call(address, "explain", { isLocal: true }, { isForAnybody: true }),
  ).toMatchObject({ clusterId: testClusterId });
  const request = { clusterId: formerId, member: fresh, wasMember: true };
  const joined = calls.join(address, request, { isOwn: true });
  await expect(joined).rejects.toMatchObject({ code: "wrong-cluster" });
});

test("a node serves its own cluster and callers that don't name a cluster", async () => {
  const node = await startLoopback();
  for (const clusterId of [testClusterId, null]) {
    const calls = callsFor(clusterId);
    await calls.produce(leaderAt(node), { records: recordsOf("a") });
    expect(await calls.call(node.address, "status", { isLocal: true })).toMatchObject({
      clusterId: testClusterId,
    });
  }
  expect(node.log.endOffset).toBe(2);
});

test("a node without a cluster refuses appends for any cluster", async () => {
  const node = await startLoopback();
  node.world.clusterId = null;
  const produced = callsFor(formerId).produce(leaderAt(node), { records: recordsOf("a") });
  await expect(produced).rejects.toMatchObject({ code: "unavailable", outcome: "not_applied" });
  expect(node.log.requests).toEqual([]);
});

test("the refusal names both clusters", async () => {
  const { logClient } = await startLoopback();
  const metadata = new Metadata();
  metadata.set("proglog-cluster-id", formerId);
  const error = await failureOf(
    ask((answer) => logClient.produce(produceRequest("a"), metadata, answer)),
  );
  expect(detailsOf(error).info).toMatchObject({
    reason: "wrong-cluster",
    metadata: { outcome: "not_applied", clusterId: testClusterId, callerClusterId: formerId },
  });
});
