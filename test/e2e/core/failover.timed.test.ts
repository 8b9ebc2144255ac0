/**
 * How long writes fail when the leader is killed or asked to stop.
 *
 * PROGLOG_FAILOVER_ROUNDS sets the number of kills (default 3).
 */
import { performance } from "node:perf_hooks";

import { afterAll, beforeAll, expect, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, produce, readAll } from "../../support/cluster/http-client.ts";
import { inTime, median, report, until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const rounds = Number(process.env["PROGLOG_FAILOVER_ROUNDS"] ?? 3);
/**
 * The default. A follower waits between one and two election timeouts before it starts an election.
 */
const electionTimeoutMs = 600;

let cluster: TestCluster;
const acknowledged: string[] = [];
let writeCount = 0;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  cluster = await TestCluster.start();
});

afterAll(async () => {
  await cluster?.close();
});

/** Time until one of the survivors acknowledges a write that starts now. */
async function writeAgain(survivors: readonly NodeProcess[], value: string): Promise<number> {
  const start = performance.now();
  await until(
    "a write to succeed again",
    async () => {
      const node = survivors[writeCount % survivors.length];
      writeCount += 1;
      const message = `${value}, write ${writeCount}`;
      const result = await produce(node?.httpUrl ?? "", message, 2_000);
      if (result.kind !== "acknowledged") throw new Error(result.why);
      acknowledged.push(message);
      return true;
    },
    { everyMs: 5 },
  );
  return performance.now() - start;
}

/** Kills the leader `count` times, and returns the median time without a successful write. */
async function awayAfterKillsMs(count: number): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < count; round += 1) {
    await writeAgain(cluster.nodes, `before kill ${round}`);
    const leader = await cluster.leader();
    const survivors = cluster.nodes.filter((node) => node !== leader);
    await leader.kill9();
    times.push(await writeAgain(survivors, `after kill ${round}`));
    leader.restart();
    await cluster.untilVoters(3);
    await cluster.untilLevel();
  }
  report(`no write for ${times.map((time) => Math.round(time)).join(", ")} ms after a kill`);
  return median(times);
}

test(
  `writes succeed again soon after the leader is killed, ${rounds} times`,
  async () => {
    // Followers that waited for their timeout would never be this quick.
    await inTime("half of the kills", electionTimeoutMs, () => awayAfterKillsMs(rounds));
  },
  60_000 + rounds * 60_000,
);

test("leadership moves to the requested node", async () => {
  const leader = await cluster.leader();
  const { members } = await leader.status();
  const heir = members.find(({ name }) => name !== leader.name);
  const start = performance.now();
  const answer = await ask(`${leader.httpUrl}/cluster/leader`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ id: heir?.id }),
  });
  expect(answer.status, answer.text).toBe(202);
  await until(`${heir?.name ?? ""} to lead`, async () =>
    (await cluster.leader()).name === heir?.name ? true : undefined,
  );
  report(`leadership moved in ${Math.round(performance.now() - start)} ms`);
  await writeAgain(cluster.nodes, "after the transfer");
  await cluster.untilVoters(3);
});

test("SIGTERM on the leader hands over leadership, and the node exits with code 0", async () => {
  // Without the handover, nobody would lead until an election timeout has passed.
  await inTime("time without writes after SIGTERM on the leader", electionTimeoutMs, async () => {
    const leader = await cluster.leader();
    const survivors = cluster.nodes.filter((node) => node !== leader);
    const ended = leader.terminate();
    const awayMs = await writeAgain(survivors, "after SIGTERM");
    expect(await ended).toEqual({ code: 0, signal: null });
    leader.restart();
    await cluster.untilVoters(3);
    return awayMs;
  });
});

test("a follower exits with code 0 after SIGTERM, and the leader stays", async () => {
  const { term } = await cluster.untilVoters(3);
  const [follower] = await cluster.followers();
  if (follower === undefined) throw new Error("there is no follower");
  expect(await follower.terminate()).toEqual({ code: 0, signal: null });
  const leader = await cluster.leader();
  expect((await leader.status()).term).toBe(term);
  follower.restart();
  await cluster.untilVoters(3);
});

test("every node has every write that was acknowledged during these tests", async () => {
  await cluster.untilLevel();
  for (const node of cluster.nodes) {
    const held = new Set((await readAll(node.httpUrl)).map(({ message }) => message));
    expect(acknowledged.filter((message) => !held.has(message))).toEqual([]);
  }
});
