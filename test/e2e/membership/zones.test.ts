/**
 * Nodes with tags. All nodes show the tags, the leader spreads voters over zones, and people can
 * promote and demote members themselves.
 */
import { afterAll, expect, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { changeMember, memberOf } from "../../support/cluster/members.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const cluster = new TestCluster();
showLogsOnFailure(() => cluster);

afterAll(async () => {
  await cluster.close();
});

async function startIn(zone: string): Promise<NodeProcess> {
  const flags = ["--voters", "3", "--tag", `zone=${zone}`, "--tag", "rack=7"];
  const node = await cluster.prepare(flags);
  node.start();
  return node;
}

/** Waits until all nodes say that there are voters in exactly these zones. */
async function untilVotersIn(...zones: string[]): Promise<void> {
  await until(`voters in ${zones.join()}`, async () => {
    for (const node of cluster.nodes) {
      const { members } = await node.status(1000);
      const found = members.filter(({ voter }) => voter).map(({ tags }) => tags["zone"]);
      if (found.sort().join() !== zones.join()) throw new Error(`${node.name}: ${found.join()}`);
    }
    return true;
  });
}

test("voters are spread over zones, and REST promotes and demotes them", async () => {
  for (const zone of ["a", "a", "b"]) await startIn(zone);
  await untilVotersIn("a", "a", "b");
  const fourth = await startIn("c");
  await untilVotersIn("a", "b", "c");

  const { id, tags } = await memberOf(cluster, fourth.name);
  expect(tags).toEqual({ zone: "c", rack: "7" });
  const [first] = cluster.nodes;
  for (const node of [first, fourth]) {
    if (node === undefined) throw new Error("the cluster is empty");
    const demoted = await changeMember(node, id, { voter: false });
    expect([demoted.status, demoted.body]).toMatchObject([200, { id, role: "learner" }]);
    // The leader fills the place, but not with the member that was demoted by hand.
    await untilVotersIn("a", "a", "b");
    const promoted = await changeMember(node, id, { voter: true });
    expect([promoted.status, promoted.body]).toMatchObject([200, { id, voter: true }]);
    await untilVotersIn("a", "a", "b", "c");
  }
});
