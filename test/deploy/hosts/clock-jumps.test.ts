/**
 * Wall clocks that jump forward and back by an hour. No jump causes an election, and the log's
 * timestamps never go backwards, whichever node leads.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import { expect } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, produce, readAll } from "../../support/cluster/http-client.ts";
import { handOver } from "../../support/cluster/members.ts";
import { report } from "../../support/cluster/poll.ts";
import { Workload } from "../../support/cluster/workload.ts";
import { faketimeLibrary, hostTest } from "./requirements.ts";

/** Maximum time between a write and the check of its timestamp, on a busy machine. */
const slackMs = 60_000;

/** Starts a cluster in which each node reads its clock's offset from its own file. */
async function startCluster(cluster: TestCluster, seconds = ["+0", "+0", "+0"]): Promise<void> {
  for (let at = 0; at < 3; at += 1) {
    const path = clockOf(cluster, at);
    await writeFile(path, `${seconds[at]}s\n`);
    const env = {
      LD_PRELOAD: faketimeLibrary() ?? "",
      FAKETIME_DONT_FAKE_MONOTONIC: "1",
      FAKETIME_NO_CACHE: "1",
      FAKETIME_TIMESTAMP_FILE: path,
    };
    (await cluster.prepare([], { launch: { env } })).start();
  }
  await cluster.untilVoters(3);
}

function clockOf(cluster: TestCluster, at: number): string {
  return join(cluster.directory, `clock-${at}`);
}

async function jump(cluster: TestCluster, node: NodeProcess, seconds: number): Promise<void> {
  const sign = seconds < 0 ? "-" : "+";
  await writeFile(clockOf(cluster, cluster.nodes.indexOf(node)), `${sign}${Math.abs(seconds)}s\n`);
}

/** How far the newest record's timestamp is ahead of this process's clock. */
async function aheadMs(node: NodeProcess): Promise<number> {
  const before = Date.now();
  const result = await produce(node.httpUrl, `now ${before} ${node.name}`);
  if (result.kind !== "acknowledged") throw new Error(result.why);
  const answer = await ask(`${node.httpUrl}/Data?offset=${result.offset}`);
  return Date.parse((answer.body as { timestamp: string }).timestamp) - before;
}

async function expectTimesInOrder(cluster: TestCluster): Promise<void> {
  await cluster.untilLevel();
  for (const node of cluster.nodes) {
    const records = await readAll(node.httpUrl);
    const times = records.map((record) => Date.parse(String(Reflect.get(record, "timestamp"))));
    expect(times.some(Number.isNaN)).toBe(false);
    const backwards = times.filter((time, offset) => time < (times[offset - 1] ?? 0));
    expect(backwards).toEqual([]);
  }
}

hostTest(
  "a jump of the wall clock causes no election and no earlier timestamp",
  ["faketime"],
  async () => {
    const cluster = new TestCluster();
    try {
      await startCluster(cluster);
      const workload = new Workload(cluster);
      workload.start({ writers: 4, readers: 1 });
      try {
        const leader = await cluster.leader();
        const { term } = await cluster.untilVoters(3);
        for (const seconds of [3_600, -3_600, 0]) {
          for (const node of cluster.nodes) {
            await jump(cluster, node, seconds);
            await workload.untilMore(50);
          }
          report(`clocks at ${seconds} s: records are ${await aheadMs(leader)} ms ahead`);
          const after = await cluster.untilVoters(3);
          expect({ term: after.term, leader: after.leader?.name }).toEqual({
            term,
            leader: leader.name,
          });
        }
      } finally {
        await workload.end();
      }
      report(workload.summary());
      await expectTimesInOrder(cluster);
    } catch (error) {
      process.stderr.write(`${cluster.logs()}\n`);
      throw error;
    } finally {
      await cluster.close();
    }
  },
);

hostTest(
  "records get the time of most voters, even from a leader that started with a wrong clock",
  ["faketime"],
  async () => {
    const cluster = new TestCluster();
    try {
      await startCluster(cluster, ["+3600", "+0", "-3600"]);
      for (const node of cluster.nodes) {
        await handOver(cluster, node);
        const ms = await aheadMs(node);
        report(`${node.name} leads: records are ${ms} ms ahead`);
        expect(Math.abs(ms)).toBeLessThan(slackMs);
      }
      await expectTimesInOrder(cluster);
    } catch (error) {
      process.stderr.write(`${cluster.logs()}\n`);
      throw error;
    } finally {
      await cluster.close();
    }
  },
);
