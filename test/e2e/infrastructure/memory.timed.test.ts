/** With `--memory-bytes`, overload ends in refusals. PROGLOG_OVERLOAD_ROUNDS prolongs it. */
import { readFileSync } from "node:fs";

import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { report } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { Overload, recordCount, value } from "./overload.ts";

const limit = ["--memory-bytes", "512MiB"];

function peakMebibytes({ pid }: { readonly pid: number }): number {
  return Math.round(
    Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024,
  );
}

test("nodes and a gateway stay below their limit under all kinds of overload at once", async () => {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  for (const address of [kafkaAddr, "127.0.0.1:0", "127.0.0.1:0"]) {
    (
      await cluster.prepare([...limit, "--election-timeout-ms", "30s", "--kafka-addr", address])
    ).start();
  }
  await cluster.untilVoters(3);
  const leader = await cluster.leader();
  const gateway = await GatewayProcess.start(cluster.directory, [leader.rpcAddr], limit);
  onTestFinished(async () => gateway.close());
  const client = new Client({ servers: [leader.rpcAddr], discovery: false });
  onTestFinished(async () => client.close());
  await client.log("topic", { create: true }).produce("first");
  for (let nth = 0; nth < recordCount; nth += 1) await client.produce(value);
  await gateway.untilReady();
  const paused = client.consume({ limit: recordCount, timeoutMs: 60_000 });
  await paused.next();

  const load = new Overload();
  await Promise.all([
    load.http(leader.httpUrl),
    load.http(gateway.httpUrl),
    load.grpc(leader.rpcAddr),
    load.kafka(kafkaAddr, "topic"),
  ]).finally(async () => load.close());

  const peaks = [...cluster.nodes, gateway].map(peakMebibytes);
  report(`peaks of the nodes and the gateway: ${peaks.join(", ")} MiB`);
  report(JSON.stringify(load.outcomes, undefined, 1));
  expect(Math.max(...peaks)).toBeLessThan(512);
  expect(Object.keys(load.outcomes).join()).toContain("append: overloaded");
  expect(load.outcomes["Kafka append: done"]).toBeGreaterThan(0);
  // A loop that was cut off while it paused goes on where it was.
  const offsets = [0];
  for await (const { offset } of paused) offsets.push(offset);
  expect(offsets).toEqual([...Array(recordCount).keys()]);
  await client.produce(value);
}, 300_000);
