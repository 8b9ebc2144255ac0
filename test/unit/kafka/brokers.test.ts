/** How the members of a cluster look as brokers, and which versions a node offers. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import type { ClusterStatus } from "../../../src/common/api/cluster-status.ts";
import { plainCaller } from "../../../src/common/caller.ts";
import { Brokers } from "../../../src/kafka/brokers.ts";
import { Session } from "../../../src/kafka/session.ts";
import type { SessionApi } from "../../../src/kafka/session.ts";
import { tablesWith } from "./random-requests.ts";

interface World {
  readonly self?: string;
  readonly leader?: string | null;
  readonly failed?: readonly string[];
}

/** Each member's host is its id. */
function brokersOf(ids: readonly string[], world: World = {}): Brokers {
  const { self = ids[0], leader = ids[0], failed = [] } = world;
  const status = {
    clusterId: "c",
    node: { id: self },
    leader: leader === null ? null : { id: leader },
    quorum: leader !== null,
    members: ids.map((id) => ({ id, voter: true, alive: !failed.includes(id) })),
  };
  return new Brokers({
    cluster: { localStatus: () => status as unknown as ClusterStatus },
    isLeader: () => self === leader,
    term: () => 1,
    kafkaAddrOf: (id) => `${id}:9092`,
    hasFailed: (id) => failed.includes(id),
  });
}

function idsOf(ids: readonly string[], world?: World): Record<string, number> {
  const { brokers } = brokersOf(ids, world).view();
  return Object.fromEntries(brokers.map(({ host, nodeId }) => [host, nodeId]));
}

/** Two ids of members whose checksums end with the same three bytes. */
function twins(): [string, string] {
  const seen = new Map<number, string>();
  for (let at = 1; ; at += 1) {
    const id = `n${crc32(String(at))}`;
    const other = seen.get(crc32(id) % 2 ** 24);
    if (other !== undefined) return [other, id];
    seen.set(crc32(id) % 2 ** 24, id);
  }
}

test("a broker's id has the last three bytes of a checksum", () => {
  expect(idsOf(["a", "b"])).toEqual({ a: 0xb7be43, b: 0xbeeff9 });
});

test("a member with the checksum of another one gets its own id, and changes no other", () => {
  const [old, joined] = twins();
  const ids = idsOf([old, "a", joined]);
  expect(new Set(Object.values(ids)).size).toBe(3);
  expect(ids).toMatchObject(idsOf([old, "a"]));
  expect(idsOf([old, "a", joined], { self: joined, leader: "a" })).toEqual(ids);
  expect(idsOf([old, "a", joined], { leader: "a", failed: [old] })[joined]).toBe(ids[joined]);
});

test("a node without a leader lists all members, and is the controller itself", () => {
  const cutOff = { self: "b", leader: null, failed: ["a", "c"] };
  const view = brokersOf(["a", "b", "c"], cutOff).view();
  expect(view.brokers.map(({ host }) => host)).toEqual(["a", "b", "c"]);
  expect(view).toMatchObject({ leader: undefined, controllerId: view.selfId });
});

test("a node offers every version that it answers", () => {
  const tables = tablesWith(brokersOf(["a"]));
  const answer = (tables.get(18) as SessionApi).greet({}, new Session({}, plainCaller), 3, 0);
  const { apis } = answer as { apis: { key: number; last: number }[] };
  const offered = Object.fromEntries(
    apis.map(({ key, last }) => [tables.get(key)?.name ?? "", last]),
  );
  expect(apis).toHaveLength(tables.size);
  // @platformatic/kafka names a topic by its id in every Fetch, once Metadata has told it the id.
  expect(offered).toMatchObject({
    Metadata: 12,
    Fetch: 13,
    DescribeCluster: 1,
    ConsumerGroupHeartbeat: 1,
  });
});
