/**
 * A member was heard at an address other than the configured one. It may have returned to the
 * configured address since, or the node at the other address may be a copy.
 */
import { afterEach, expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import type { Replica } from "../../../../src/replica/replica.ts";
import { Cluster } from "../../../../src/service/cluster/cluster.ts";
import { ReplicaNet, until } from "../../replica/replica-net.ts";

let net: ReplicaNet;

afterEach(async () => {
  await net.close();
});

async function leaderWithLearner(seed: number) {
  net = new ReplicaNet(2, seed);
  await net.start("n1");
  const replica = await net.leader();
  const [self, member] = net.members;
  if (self === undefined || member === undefined) throw new Error("there are two members");
  await replica.changeConfiguration({ type: "addLearner", member });
  return { replica, self, member };
}

/** The replica, as if it knew no leader. */
function leaderless(replica: Replica) {
  return {
    isLeader: false,
    addresses: replica.addresses,
    status: () => ({ ...replica.status(), leaderId: null }),
    contact: () => replica.contact(),
    hearAddress: replica.hearAddress.bind(replica),
  };
}

test("dials a rejoining node at its configured address, even if it was heard elsewhere", async () => {
  const { replica, self, member } = await leaderWithLearner(5);
  // While there was no leader, it had moved and said so (Cluster.#findMoved).
  replica.hearAddress({ ...member, rpcAddr: "127.0.0.1:77" });
  const parts = {
    replica,
    self,
    clock: systemClock,
    clusterId: () => "c1",
    recoveredFrom: () => undefined,
    explaining: {},
    peers: { identify: async () => Promise.resolve({ clusterId: "c1", member }) },
  };
  const cluster = new Cluster(parts as unknown as ConstructorParameters<typeof Cluster>[0]);
  // Now it runs at the configured address again. As after every start, it asks for membership.
  await cluster.join({ clusterId: "c1", member, wasMember: true });
  await until(() => (replica.isLeader ? true : undefined));
  expect(replica.addresses.current(member).rpcAddr).toBe(member.rpcAddr);
});

test("keeps an address that it hears while it checks an older one", async () => {
  const { replica, self, member } = await leaderWithLearner(8);
  const moved = { ...member, rpcAddr: "127.0.0.1:77" };
  const identify = async (rpcAddr: string) => {
    if (rpcAddr === moved.rpcAddr) return { clusterId: "c1", member: moved };
    // Before this call times out, the member moves again, and connects from there.
    replica.hearAddress({ ...member, rpcAddr: "127.0.0.1:78" });
    throw new Error("no node answers");
  };
  const parts = {
    replica: leaderless(replica),
    self,
    clock: systemClock,
    clusterId: () => "c1",
    recoveredFrom: () => undefined,
    explaining: {},
    peers: { identify },
  };
  const cluster = new Cluster(parts as unknown as ConstructorParameters<typeof Cluster>[0]);
  const joining = { clusterId: "c1", member: moved, wasMember: true };
  await expect(cluster.join(joining)).rejects.toMatchObject({ retryable: true });
  expect(replica.addresses.current(member).rpcAddr).toBe("127.0.0.1:78");
});

test("refuses a copy even if there's no leader and the copy's address was heard before", async () => {
  const { replica, self, member } = await leaderWithLearner(7);
  const copy = { ...member, rpcAddr: "127.0.0.1:77" };
  replica.hearAddress(copy);
  const running = new Map([member, copy].map((each) => [each.rpcAddr, each]));
  const parts = {
    replica: leaderless(replica),
    self,
    clock: systemClock,
    clusterId: () => "c1",
    recoveredFrom: () => undefined,
    explaining: {},
    peers: {
      identify: async (rpcAddr: string) =>
        Promise.resolve({ clusterId: "c1", member: running.get(rpcAddr) }),
    },
  };
  const cluster = new Cluster(parts as unknown as ConstructorParameters<typeof Cluster>[0]);
  const joining = { clusterId: "c1", member: copy, wasMember: true };
  await expect(cluster.join(joining)).rejects.toMatchObject({ code: "member-removed" });
});

test("refuses a copy that says it has moved while the original still runs", async () => {
  const { replica, self, member } = await leaderWithLearner(6);
  const copy = { ...member, rpcAddr: "127.0.0.1:77" };
  const running = new Map([member, copy].map((each) => [each.rpcAddr, each]));
  const parts = {
    replica,
    self,
    clock: systemClock,
    clusterId: () => "c1",
    recoveredFrom: () => undefined,
    explaining: {},
    peers: {
      identify: async (rpcAddr: string) => {
        const found = running.get(rpcAddr);
        if (found === undefined) throw new Error("no node answers");
        return Promise.resolve({ clusterId: "c1", member: found });
      },
    },
  };
  const cluster = new Cluster(parts as unknown as ConstructorParameters<typeof Cluster>[0]);
  const joining = { clusterId: "c1", member: copy, wasMember: true };
  await expect(cluster.join(joining)).rejects.toMatchObject({ code: "member-removed" });
  running.delete(member.rpcAddr);
  await cluster.join(joining);
  expect(replica.status().configuration.learners).toMatchObject([{ rpcAddr: copy.rpcAddr }]);
});
