/**
 * What src/service/api.ts promises about the cluster, checked on real replicas and on the simulated
 * Raft group (cluster-world.ts) that other tests use, including those of HTTP and gRPC.
 */
import { afterEach, describe, expect, test } from "vitest";

import { systemClock } from "../../../../src/common/system.ts";
import type { Member } from "../../../../src/raft/index.ts";
import type { Cluster } from "../../../../src/service/cluster/cluster.ts";
import { ReplicaNet, until } from "../../replica/replica-net.ts";
import { answering } from "../calls.ts";
import { ClusterWorld, clusterOn, memberOf, newcomerOf } from "../cluster-world.ts";

/** A cluster of one node, and two nodes that answer but aren't members. */
interface Tried {
  readonly cluster: Cluster;
  readonly self: Member;
  readonly others: readonly [Member, Member];
}

let net: ReplicaNet | undefined;

afterEach(async () => {
  await net?.close();
  net = undefined;
});

async function openReplicas(): Promise<Tried> {
  const replicas = new ReplicaNet(3, 1);
  net = replicas;
  const services = new Map<string, Cluster>();
  const at = (rpcAddr: string): Cluster => {
    const service = services.get(rpcAddr);
    if (service === undefined) throw new Error("no answer");
    return service;
  };
  for (const self of replicas.members) {
    const replica = await replicas.start(self.id);
    const service = clusterOn(replica, {
      self,
      clock: systemClock,
      lastContact: () => systemClock.now(),
      clusterId: () => (replica.status().configuration.voters.length === 0 ? null : "c1"),
      peers: {
        identify: async (rpcAddr) => {
          const { clusterId, member } = at(rpcAddr).identify();
          return Promise.resolve({ clusterId, member: newcomerOf(member) });
        },
        call: answering({
          status: async (_, rpcAddr) => Promise.resolve(at(rpcAddr).localStatus()),
          explain: async (_, rpcAddr) => at(rpcAddr).localExplanation(),
        }),
      },
    });
    services.set(self.rpcAddr, service);
  }
  await replicas.leader();
  const [self, one, two] = replicas.members as [Member, Member, Member];
  return { cluster: at(self.rpcAddr), self, others: [one, two] };
}

async function openWorld(): Promise<Tried> {
  const world = new ClusterWorld({ clock: systemClock });
  const { cluster, self } = world;
  const others = [memberOf("x"), memberOf("y")] as const;
  world.voters = [self];
  for (const member of others)
    world.nodes.set(member.rpcAddr, { clusterId: null, member: newcomerOf(member) });
  return Promise.resolve({ cluster, self, others });
}

const openings: readonly (readonly [string, () => Promise<Tried>])[] = [
  ["real replicas", openReplicas],
  ["the simulated group", openWorld],
];

function rolesIn(cluster: Cluster): unknown {
  return cluster.localStatus().members.map(({ id, role, voter }) => [id, role, voter]);
}

const final = { code: "unsafe-change", retryable: false, outcome: "not_applied" };

describe.each(openings)("%s", (_, open) => {
  test("show a cluster that works", async () => {
    const { cluster, self } = await open();
    const { id, name } = self;
    expect(cluster.identify()).toEqual({ clusterId: "c1", member: self });
    const status = await cluster.status();
    expect(status).toEqual(cluster.localStatus());
    const state = { quorum: true, readOnly: false, source: "leader" };
    expect(status).toMatchObject({ clusterId: "c1", node: { id, name }, leader: self, ...state });
    expect(rolesIn(cluster)).toEqual([[id, "leader", true]]);
    expect(cluster.readiness().checks.map((check) => check.name)).toContain("leader");
    const explanation = await cluster.explain();
    expect(explanation).toMatchObject({ node: { id, name }, leader: self, source: "leader" });
    expect(explanation.findings).toEqual([]);
    expect(cluster.events({ limit: 10 })).toMatchObject({ events: [], nextSequence: 0 });
  });

  test("add a node that answers as a learner, and keep the role of a member", async () => {
    const { cluster, self, others } = await open();
    const [other] = others;
    const add = { type: "add", rpcAddr: other.rpcAddr } as const;
    expect(await cluster.change(add)).toEqual(newcomerOf(other));
    const members = [
      [self.id, "leader", true],
      [other.id, "learner", false],
    ];
    expect(rolesIn(cluster)).toEqual(members);
    const request = { clusterId: null, member: other, wasMember: false };
    expect(await cluster.join(request)).toMatchObject({ clusterId: "c1", members: [self, other] });
    expect(rolesIn(cluster)).toEqual(members);
  });

  test("refuse nodes that don't answer, and those of another cluster", async () => {
    const { cluster, others } = await open();
    const silent = cluster.change({ type: "add", rpcAddr: "127.0.0.1:9" });
    await expect(silent).rejects.toMatchObject({ code: "member-unreachable" });
    const stranger = { clusterId: "c2", member: others[0], wasMember: true };
    await expect(cluster.join(stranger)).rejects.toMatchObject({
      code: "wrong-cluster",
      fields: { clusterId: "c1" },
    });
  });

  test("promote, demote and remove members, but not twice, and never the last voter", async () => {
    const { cluster, self, others } = await open();
    const { id } = others[0];
    await cluster.change({ type: "add", rpcAddr: others[0].rpcAddr });
    await cluster.change({ type: "promote", id });
    expect(rolesIn(cluster)).toContainEqual([id, "follower", true]);
    await expect(cluster.change({ type: "promote", id })).rejects.toMatchObject(final);
    await cluster.change({ type: "demote", id });
    expect(rolesIn(cluster)).toContainEqual([id, "learner", false]);
    await expect(cluster.change({ type: "demote", id })).rejects.toMatchObject(final);
    for (const type of ["demote", "remove"] as const) {
      await expect(cluster.change({ type, id: self.id })).rejects.toMatchObject(final);
    }
    await cluster.change({ type: "remove", id });
    expect(rolesIn(cluster)).toEqual([[self.id, "leader", true]]);
    for (const type of ["promote", "demote", "remove", "transfer"] as const) {
      const change = cluster.change({ type, id });
      await expect(change).rejects.toMatchObject({ code: "unknown-member" });
    }
    const returning = { clusterId: "c1", member: others[0], wasMember: true };
    await expect(cluster.join(returning)).rejects.toMatchObject({ code: "member-removed" });
  });

  test("transfer leadership to another voter only", async () => {
    const { cluster, self, others } = await open();
    const { id, rpcAddr } = others[0];
    await cluster.change({ type: "add", rpcAddr });
    for (const heir of [undefined, id, self.id]) {
      const transfer = cluster.change({ type: "transfer", id: heir });
      await expect(transfer).rejects.toMatchObject(final);
    }
    await cluster.change({ type: "promote", id });
    await cluster.change({ type: "transfer", id: undefined });
    await until(() => (cluster.localStatus().leader?.id === id ? true : undefined));
    expect(cluster.localStatus().source).toBe("local");
  });
});
