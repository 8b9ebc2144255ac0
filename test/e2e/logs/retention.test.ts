/**
 * Retention on real nodes. Old records disappear from the answers and disks of all nodes at once.
 * All nodes start at the same offset, even after all of them were killed, and so does a node that
 * joins by snapshot.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";

import { status as rpcStatus } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, post, problemOf, produce, readAll } from "../../support/cluster/http-client.ts";
import type { Page } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { Collected, StubClient, detailsOf, ownProto } from "../../support/cluster/rpc-client.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const recordBytes = 60_000;
const recordCount = 110;
const retentionBytes = 2 * 1024 * 1024;

const flags = [
  ...["--segment-bytes", "1MiB"],
  ...["--checkpoint-bytes", "1MiB"],
  ...["--tail-cache-bytes", "0"],
  ...["--retention-bytes", "2MiB"],
  // Forces a node that joins to fetch a snapshot.
  ...["--raft-log-keep-bytes", "0"],
  ...["--raft-log-file-bytes", "2MiB"],
];

function messageOf(ordinal: number): string {
  return `${String(ordinal)} `.padEnd(recordBytes, String.fromCharCode(97 + (ordinal % 26)));
}

async function storesOf(node: NodeProcess): Promise<string[]> {
  const names = await readdir(join(node.dataDir, "log"));
  return names.filter((name) => name.endsWith(".log")).sort();
}

/** Waits until all nodes start at the same offset and have nothing more to trim. */
async function untilTrimmed(cluster: TestCluster, startMin: number): Promise<number> {
  return until("all nodes to trim their logs to the same offset", async () => {
    const all = await Promise.all(cluster.awake.map(async (node) => node.status(1_000)));
    const starts = all.map(({ startOffset }) => startOffset);
    const left = await Promise.all(cluster.awake.map(storesOf));
    const [start = 0] = starts;
    const isSame = starts.every((other) => other === start);
    const isSmall = left.every((stores) => stores.length <= 3);
    if (isSame && isSmall && start >= startMin) return start;
    throw new Error(`starts ${starts.join(", ")}, files ${JSON.stringify(left)}`);
  });
}

describe("a cluster that keeps 2 MiB", () => {
  let cluster: TestCluster;
  let startOffset: number;
  const idempotency = { headers: { "Idempotency-Key": "first-of-all" } };

  beforeAll(async () => {
    cluster = await TestCluster.start({ flags });
    const leader = await cluster.leader();
    const first = await post(leader.httpUrl, { message: messageOf(0) }, idempotency);
    expect(first.body).toMatchObject({ offset: 0 });
    for (let ordinal = 1; ordinal < recordCount; ordinal += 1) {
      const result = await produce(leader.httpUrl, messageOf(ordinal));
      expect(result).toEqual({ kind: "acknowledged", offset: ordinal });
    }
    await cluster.untilLevel();
    startOffset = await untilTrimmed(cluster, 60);
  });

  afterAll(async () => {
    await cluster.close();
  });

  showLogsOnFailure(() => cluster);

  test("keeps the newest records without a gap, and nothing older on any disk", async () => {
    for (const node of cluster.nodes) {
      const records = await readAll(node.httpUrl, startOffset);
      expect(records.map(({ offset }) => offset)).toEqual(
        Array.from({ length: recordCount - startOffset }, (_, at) => startOffset + at),
      );
      expect(records.length * recordBytes).toBeGreaterThan(retentionBytes * 0.95);
      const [oldest] = await storesOf(node);
      expect(Number(oldest?.slice(0, 20))).toBe(startOffset);
      const metrics = await ask(`${node.httpUrl}/metrics`);
      expect(metrics.text).toContain(`\nproglog_log_start_offset ${String(startOffset)}\n`);
    }
  });

  test("returns its first offset over HTTP if asked for an older one, and starts there by default", async () => {
    for (const { httpUrl } of cluster.nodes) {
      const below = [
        await ask(`${httpUrl}/Data?offset=0`),
        await ask(`${httpUrl}/Data?offset=${String(startOffset - 1)}&consistency=local`),
        await ask(`${httpUrl}/Data?from=0`),
        await ask(`${httpUrl}/Data?from=0`, { headers: { accept: "application/x-ndjson" } }),
        await ask(`${httpUrl}/Data?from=0`, { headers: { accept: "text/event-stream" } }),
      ];
      for (const answer of below) {
        expect(answer.status).toBe(410);
        expect(problemOf(answer)).toMatchObject({ code: "offset-trimmed", startOffset });
      }
      for (const query of ["", "from=earliest", "from=-100000"]) {
        const { status, body } = await ask(`${httpUrl}/Data?limit=1&${query}`);
        expect(status).toBe(200);
        expect((body as Page).messages[0]?.offset).toBe(startOffset);
        expect(body).toMatchObject({ startOffset });
      }
    }
  });

  test("returns its first offset over gRPC too, in calls and streams", async () => {
    for (const { rpcAddr } of cluster.nodes) {
      const client = new StubClient(ownProto, "log.v1.Log", rpcAddr);
      const errors = [await client.failure("Consume", { offset: 0 })];
      for (const name of ["ConsumeStream", "ConsumeBatches"]) {
        const stream = new Collected(client.read(name, { offset: startOffset - 1 }));
        errors.push(await until(`${name} to end`, async () => stream.error));
      }
      for (const error of errors) {
        expect(error.code).toBe(rpcStatus.OUT_OF_RANGE);
        const { reason, metadata } = detailsOf(error);
        expect(reason).toBe("offset-trimmed");
        expect(metadata).toMatchObject({ startOffset: String(startOffset) });
      }
      const here = await client.call("Consume", { offset: startOffset });
      expect(here).toMatchObject({ record: { offset: String(startOffset) } });
      client.close();
    }
  });

  test("still answers a retry of a deleted record as it did at first", async () => {
    const leader = await cluster.leader();
    const again = await post(leader.httpUrl, { message: messageOf(0) }, idempotency);
    expect(again.body).toMatchObject({ offset: 0 });
    expect((await leader.status()).endOffset).toBe(recordCount);
  });

  test("starts at the same offset after all its nodes were killed", async () => {
    await Promise.all(cluster.nodes.map(async (node) => node.kill9()));
    for (const node of cluster.nodes) node.restart();
    await cluster.untilVoters(3);
    await cluster.untilLevel();
    expect(await untilTrimmed(cluster, startOffset)).toBe(startOffset);
    for (const node of cluster.nodes) {
      expect(await readAll(node.httpUrl, startOffset)).toHaveLength(recordCount - startOffset);
    }
  });

  test("gives a joining node only the records that it still has, and goes on trimming", async () => {
    const joined = await cluster.prepare();
    joined.start();
    // An even number of voters gains nothing, so the new node stays a learner.
    await until("the new node to be a member", async () => {
      const { members } = await joined.status(1_000);
      return members.length === 4 ? true : undefined;
    });
    await cluster.untilLevel();
    const start = await untilTrimmed(cluster, startOffset);
    expect(await readAll(joined.httpUrl, start)).toHaveLength(recordCount - start);
    const answer = await ask(`${joined.httpUrl}/Data?offset=0`);
    expect(problemOf(answer)).toMatchObject({ code: "offset-trimmed", startOffset: start });
    const leader = await cluster.leader();
    for (let ordinal = 0; ordinal < 40; ordinal += 1) {
      await produce(leader.httpUrl, messageOf(ordinal));
    }
    await cluster.untilLevel();
    expect(await untilTrimmed(cluster, start + 1)).toBeGreaterThan(start);
  });
});

test("records past the maximum age are deleted even if nothing is written", async () => {
  const cluster = await TestCluster.start({
    nodeCount: 1,
    flags: ["--segment-bytes", "1MiB", "--retention-ms", "2000"],
  });
  try {
    const node = cluster.node(0);
    for (let ordinal = 0; ordinal < 40; ordinal += 1) {
      await produce(node.httpUrl, messageOf(ordinal));
    }
    const { startOffset, endOffset } = await until(
      "the sealed segments to be deleted",
      async () => {
        const status = await node.status();
        return (await storesOf(node)).length === 1 ? status : undefined;
      },
    );
    expect(endOffset).toBe(40);
    expect(startOffset).toBeGreaterThan(17);
    expect(startOffset).toBeLessThan(40);
    expect(await readAll(node.httpUrl, startOffset)).toHaveLength(40 - startOffset);
  } finally {
    await cluster.close();
  }
});
