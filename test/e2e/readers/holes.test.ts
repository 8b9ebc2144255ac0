/**
 * A real node with a compacted log: foreign readers, a gateway, and both kinds of backup.
 * The log has holes at its start, inside and at its end.
 */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { isStub } from "../../../src/common/api/cleaning/removal.ts";
import { decodeBatch } from "../../../src/common/record.ts";
import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { Collected, ownProto, StubClient } from "../../support/cluster/rpc-client.ts";
import type { Message } from "../../support/cluster/rpc-client.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
const proglog = (...args: string[]) => promisify(execFile)(process.execPath, [bin, ...args]);

/** The key `e` is erased. Its tombstone gets the offset 8, and expires. */
const keys = ["a", "a", "b", "a", "c", "a", "e", "e"];
const kept = [2, 4, 5];
const messages = [
  ...kept.map((offset) => ({ offset, key: keys[offset] })),
  { offset: 8, isRemoved: true },
];
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 1 });
  const client = new Client({ servers: [cluster.node(0).rpcAddr] });
  try {
    await client.createLog("default", { keys: true, compact: true, tombstoneMs: 0 });
    for (const key of keys) await client.produce(key, { key });
    await client.log("default").compact();
    await client.log("default").erase("e");
    await until("the erasure to be done", async () => {
      const [erasure] = await client.log("default").erasures();
      return erasure?.state === "done" || undefined;
    });
  } finally {
    await client.close();
  }
});

afterAll(async () => cluster.close());

showLogsOnFailure(() => cluster);

function recordsIn({ offset, count, records }: Message) {
  const batch = { offset: Number(offset), count: Number(count), records: records as Buffer };
  return [...decodeBatch({ ...batch, timestampMs: 0 })];
}

test.each([{}, { format: 3 }])("the request %j gets every offset, with stubs", async (terms) => {
  const client = new StubClient(ownProto, "log.v1.Log", cluster.node(0).rpcAddr);
  onTestFinished(() => client.close());
  const stream = new Collected(client.read("ConsumeBatches", terms));
  await until("the end of the log", async () => stream.isEnded || undefined);
  const records = stream.messages.flatMap(recordsIn);
  expect(records.map(({ offset }) => offset)).toEqual([...Array(9).keys()]);
  expect(records.filter((one) => !isStub(one)).map(({ offset }) => offset)).toEqual(kept);
  // A reader that doesn't know stubs would pass a null on as data.
  expect(records.filter(({ isNull }) => isNull)).toEqual([]);
});

test("a gateway answers as the node does, and passes purgeCount on", async () => {
  const node = cluster.node(0);
  const gateway = await GatewayProcess.start(cluster.directory, [node.rpcAddr]);
  onTestFinished(async () => gateway.close());
  await gateway.untilReady();
  const { purgeCount } = (await ask(`${node.httpUrl}/logs/default`)).body as { purgeCount: number };
  const page = await ask(`${gateway.httpUrl}/Data?purgeCount=${purgeCount}`);
  expect(page.body).toMatchObject({ messages, next: 9 });
  const queries = ["offset=0", "from=6&limit=1", "from=0&to=4", "key=e", "contains=e", "from=-3"];
  for (const query of [...queries, "purgeCount=0"]) {
    for (const accept of ["application/json", "application/x-ndjson"]) {
      const [own, passed] = await Promise.all(
        [node, gateway].map(async ({ httpUrl }) => {
          const { status, text } = await ask(`${httpUrl}/Data?${query}`, { headers: { accept } });
          return { status, text };
        }),
      );
      expect(passed, `${query} as ${accept}`).toEqual(own);
      expect(own?.status).toBe(query === "purgeCount=0" ? 410 : 200);
    }
  }
});

test.each([["--log=default"], ["--all"]])("a backup with %s restores whole", async (flag) => {
  const restored = new TestCluster();
  onTestFinished(async () => restored.close());
  const [node, file] = [await restored.prepare(), join(restored.directory, "backup")];
  await proglog("backup", file, flag, "--server", cluster.node(0).rpcAddr);
  await proglog("restore", file, "--data-dir", node.dataDir);
  node.start();
  await restored.untilVoters(1);
  expect((await ask(`${node.httpUrl}/Data`)).body).toMatchObject({ messages, next: 9 });
  const { body } = await ask(`${node.httpUrl}/logs/default`);
  expect(body).toMatchObject({ keys: true, compact: true, tombstoneMs: 0 });
  expect((await ask(`${node.httpUrl}/Data?key=a`)).body).toMatchObject({
    messages: [{ offset: 5 }],
  });
});
