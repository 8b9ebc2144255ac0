/** A simulated node accepts and refuses the same requests as a real one. */
import { expect, onTestFinished, test } from "vitest";

import { TestCluster } from "../../../src/testing/index.ts";
import type { TestClusterOptions } from "../../../src/testing/index.ts";

async function start(options: TestClusterOptions): Promise<TestCluster> {
  const cluster = await TestCluster.start(options);
  onTestFinished(async () => cluster.close());
  return cluster;
}

test("every kind of append is refused from one byte above maxRecordBytes", async () => {
  const client = (await start({ nodes: 1, options: { maxRecordBytes: 2000 } })).client();
  const log = client.log("orders", { create: true });
  const kinds: ((value: string) => Promise<unknown>)[] = [
    async (value) => client.produce(value),
    async (value) => log.produceBatch(["small", value]),
    async (value) => log.produce(value, { w: "all" }),
    async (value) => log.produce(value, { idempotencyKey: `${value.length}` }),
    async (value) => client.produceAtomic([{ log, records: [value] }]),
  ];
  for (const append of kinds) {
    await append("x".repeat(2000));
    const error = { code: "record-too-large", fields: { bytesMax: 2000 } };
    await expect(append("x".repeat(2001))).rejects.toMatchObject(error);
  }
});

test("a follower relays a record of 8 MiB if maxRecordBytes allows it", async () => {
  const maxRecordBytes = 8 * 1024 * 1024;
  const cluster = await start({ nodes: 2, options: { maxRecordBytes, followerWrites: "forward" } });
  const { servers } = await cluster.client().status();
  const followers = servers.filter(({ isLeader }) => !isLeader).map(({ rpcAddr }) => rpcAddr);
  const client = cluster.client({ servers: followers, discovery: false });
  expect(await client.produce(Buffer.alloc(maxRecordBytes))).toMatchObject({ offset: 0 });
});
