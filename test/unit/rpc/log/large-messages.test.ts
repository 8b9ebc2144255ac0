/** Records above gRPC's usual limits reach every node, because options allow up to 16 MiB. */
import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../../src/client/client.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { Message } from "../../../../src/raft/message.ts";
import { GrpcPeerCalls } from "../../../../src/rpc/peer/peer-calls.ts";
import { addRaftService } from "../../../../src/rpc/peer/raft-service.ts";
import { bulk } from "../../replica/transport-contract.ts";
import { recordsOf, startLoopback, until } from "../loopback.ts";
import { startNode } from "../peer/peer-net.ts";

const mebibyte = 1024 * 1024;
const messageBytesMax = 12 * mebibyte;
const value = Buffer.alloc(9 * mebibyte, "x");
const options = { messageBytesMax, recordBytesMax: 10 * mebibyte };

test("an entry of 9 MiB reaches a follower", async () => {
  const peerOptions = { options: { messageBytesMax, queueBytesMax: 2 * messageBytesMax } };
  const [leader, follower] = [await startNode(peerOptions), await startNode(peerOptions)];
  const { address } = await startLoopback({
    options,
    addServices: (server) => {
      addRaftService(server, follower.transport);
    },
  });
  // This runs before the server closes, which would otherwise wait for the leader's streams.
  onTestFinished(async () => {
    await Promise.all([leader.stop(), follower.stop()]);
  });
  leader.transport.setPeers([{ ...follower.member, rpcAddr: address }]);
  follower.transport.setPeers([leader.member]);
  const entry = bulk(leader, follower, 1, value.length);
  await until("the entry is sent", () => leader.transport.send(entry));
  await until("the entry arrives", () => follower.received.length === 1);
  const [received] = follower.received;
  const dataOf = (message: Message | undefined): Buffer | undefined =>
    message?.type === "appendRequest" ? message.entries[0]?.data : undefined;
  // Comparing with `toEqual` would take minutes.
  expect(dataOf(received)?.equals(dataOf(entry) ?? Buffer.alloc(0))).toBe(true);
});

test("an append of 10 MiB is relayed to the leader, and read by a client", async () => {
  const { address } = await startLoopback({ options });
  const calls = new GrpcPeerCalls({ clock: systemClock, options: { messageBytesMax } });
  onTestFinished(async () => calls.close());
  const leader = { id: "leader", name: "leader", rpcAddr: address, httpAddr: "" };
  const half = value.subarray(0, 5 * mebibyte);
  expect(await calls.produce(leader, { records: recordsOf(half, half) })).toMatchObject({
    count: 2,
  });
  const client = new Client({ servers: [address], discovery: false });
  onTestFinished(async () => client.close());
  const { value: record } = await client.consume({ consistency: "local" }).next();
  expect(record?.value.length).toBe(half.length);
});
