/** The real cluster of `npm test`. sigkill.test.ts also kills followers, and all nodes at once. */
import { afterAll, beforeAll, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { Workload } from "../../support/cluster/workload.ts";

let cluster: TestCluster;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
});

afterAll(async () => {
  await cluster?.close();
});

test("three nodes keep every acknowledged record if the leader is killed under load", async () => {
  const workload = new Workload(cluster);
  workload.start({ writers: 4, readers: 1 });
  try {
    await workload.untilMore(50);
    const leader = await cluster.leader();
    await leader.kill9();
    await workload.untilMore(20);
    leader.restart();
    await cluster.untilVoters(3);
    await workload.untilMore(20);
  } finally {
    await workload.end();
  }
  await workload.check();
});
