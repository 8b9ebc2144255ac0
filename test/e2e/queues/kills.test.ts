/** Work queues on real processes, while a leader and a worker are killed. */
import { afterAll, beforeAll, expect, test } from "vitest";

import { tryKills } from "../../../scripts/bench/queues/kills.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start();
});
afterAll(async () => cluster.close());
showLogsOnFailure(() => cluster);

test("each result is appended once and in order, and only a killed worker's jobs run twice", async () => {
  const figures = await tryKills(cluster, { workers: 4, jobs: 3000, keys: 100, kills: 1 });
  expect(figures).toMatchObject({ missing: 0, doubled: 0, misplaced: 0, repeated: { living: 0 } });
  expect(figures.repeated.killed).toBeGreaterThan(0);
  expect(figures.flowMs.map(Number.isFinite)).toEqual([true]);
});
