/**
 * A schedule on real processes, while one leader after the other is killed. A planned time must
 * never get a second record, and a record that a reader has seen must stay.
 */
import { afterAll, beforeAll, expect, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { briefly, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const everyMs = 200;
const killCount = 5;

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start();
});
afterAll(async () => cluster.close());
showLogsOnFailure(() => cluster);

test("a schedule of 200 ms runs through five leader kills, and no planned time has two records", async () => {
  await using client = new Client({ servers: cluster.nodes.map(({ rpcAddr }) => rpcAddr) });
  const ticks = client.log("ticks", { create: true });
  const { nextMs: firstMs } = await ticks.schedule("tick", { everyMs }, "tick");

  /** The planned times of all records, as they were read last. */
  let planned: number[] = [];
  /** Waits for three runs that are planned for a time after this call. */
  const untilRunning = async (): Promise<void> => {
    const nowMs = Date.now();
    const read = await until("three more runs", async () => {
      const times: number[] = [];
      for await (const { headers } of ticks.consume()) {
        times.push(Date.parse(headers["proglog-scheduled-at"] ?? ""));
      }
      return times.filter((atMs) => atMs > nowMs).length >= 3 ? times : undefined;
    });
    expect(read.slice(0, planned.length)).toEqual(planned);
    planned = read;
  };

  await untilRunning();
  for (let kill = 0; kill < killCount; kill += 1) {
    const leader = await cluster.leader();
    // Each kill comes a little later after a planned time, to hit another step of a run.
    const waitMs = everyMs - ((Date.now() - firstMs) % everyMs) + 2 * kill;
    await briefly(waitMs);
    await leader.kill9();
    leader.restart();
    await untilRunning();
    await cluster.untilVoters(3);
  }

  expect(planned[0]).toBe(firstMs);
  expect(planned).toEqual([...new Set(planned)].sort((one, next) => one - next));
  expect(planned.filter((atMs) => (atMs - firstMs) % everyMs !== 0)).toEqual([]);
});
