/** How the members of a cluster look as brokers, and what a node promises in an upgrade. */
import { crc32 } from "node:zlib";

import { expect, test } from "vitest";

import type { ClusterStatus } from "../../../src/common/api/cluster-status.js";
import { plainCaller } from "../../../src/common/caller.js";
import { Brokers } from "../../../src/kafka/brokers.js";
import { Session } from "../../../src/kafka/session.js";
import type { ApiVersionRanges, SessionApi } from "../../../src/kafka/session.js";
import { tablesWith } from "./random-requests.js";

interface World {
  readonly self?: string;
  readonly leader?: string | null;
  readonly format?: number;
  readonly failed?: readonly string[];
}

/** Each member's host is its id. */
function brokersOf(ids: readonly string[], world: World = {}): Brokers {
  const { self = ids[0], leader = ids[0], format = 4, failed = [] } = world;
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
    format: () => format,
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

test("brokers keep the ids of release 0.3.0 until format 4, and then have three bytes", () => {
  expect(idsOf(["a", "b"], { format: 3 })).toEqual({ a: 0x68b7be43, b: 0x71beeff9 });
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
  expect(brokersOf(["a", "b", "c"], { ...cutOff, format: 3 }).view().controllerId).toBe(-1);
});

test("a node promises only what all members know by the disk format", () => {
  const offerAt = (format: number): Record<string, number> => {
    const apiVersions = tablesWith(brokersOf(["a"], { format })).get(18) as SessionApi;
    const answer = apiVersions.greet({}, new Session({}, plainCaller), 3, 0);
    return Object.fromEntries(
      (answer as { apis: ApiVersionRanges }).apis.map((row) => [row.name, row.last]),
    );
  };
  expect(Object.keys(offerAt(3))).toHaveLength(27);
  expect(offerAt(3)).toMatchObject({ Metadata: 9, Fetch: 12 });
  // @platformatic/kafka names a topic by its id in every Fetch, once Metadata has told it the id.
  expect(offerAt(4)).toMatchObject({ Metadata: 12, Fetch: 13, DescribeCluster: 1 });
  expect([6, 7].map((format) => offerAt(format)["ConsumerGroupHeartbeat"])).toEqual([undefined, 1]);
});
