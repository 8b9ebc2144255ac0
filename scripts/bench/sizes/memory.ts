/** Watches the memory of three nodes while they take a given number of records. */
import { performance } from "node:perf_hooks";

import type { TestCluster } from "../../../test/support/cluster/harness.js";
import { appendRecords } from "../loads/append-records.js";
import { usageOf } from "../machine/usage.js";

export async function watchMemory(cluster: TestCluster, records: number): Promise<object> {
  const leader = await cluster.leader();
  const before = usageOf(leader.pid).residentBytes;
  const startMs = performance.now();
  await appendRecords(leader, records);
  const seconds = (performance.now() - startMs) / 1000;
  const followers = cluster.nodes.filter((node) => node !== leader);
  return {
    records,
    seconds,
    leaderResidentBytesBefore: before,
    leaderResidentBytesMax: usageOf(leader.pid).residentBytesMax,
    followerResidentBytesMax: Math.max(
      ...followers.map(({ pid }) => usageOf(pid).residentBytesMax),
    ),
  };
}
