/** Real nodes and a real S3 server: a log of ten times its local limit, through every reader. */
import { createHash, randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";

import { afterAll, beforeAll, test } from "vitest";
import type { TestContext } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { TcpProxy } from "../../support/cluster/tcp-proxy.ts";
import { skipWithout } from "../../support/needs.ts";
import { s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";
import { kafkaAddrOf, kafkaJs } from "../kafka/kafka-cluster.ts";

const mebibyte = 2 ** 20;
const [count, valueBytes, keyCount] = [1400, 8000, 50];
let server: S3Server;

beforeAll(async () => {
  if (whyNoS3Server === undefined) server = await S3Server.start();
});
afterAll(async () => {
  if (whyNoS3Server === undefined) await server.close();
});

interface Seen {
  readonly offset: number;
  readonly key?: string | undefined;
  text(): string;
}

function lineOf(record: Seen): string {
  const digest = createHash("md5").update(record.text()).digest("hex");
  return `${record.offset} ${record.key ?? ""} ${digest}`;
}

async function linesOf(records: AsyncIterable<Seen>): Promise<string[]> {
  const lines: string[] = [];
  for await (const record of records) lines.push(lineOf(record));
  return lines;
}

/** Starts a node that reaches the bucket through a proxy of its own, which counts its bytes. */
async function addNode(cluster: TestCluster, compress: boolean, { onTestFinished }: TestContext) {
  const proxy = await TcpProxy.listen(await freePort(), server.proxy.targetPort);
  onTestFinished(async () => proxy.close());
  const flags = [
    ...["--bucket", server.address(`offloading-${String(compress)}`)],
    ...["--bucket-endpoint", `http://127.0.0.1:${proxy.port}`],
    ...["--segment-bytes", String(mebibyte), "--tail-cache-bytes", String(mebibyte)],
    // A new node then gets a snapshot, and not the entries with all records.
    ...["--checkpoint-bytes", "1MiB", "--raft-log-keep-bytes", "0"],
    ...["--kafka-addr", `127.0.0.1:${await freePort()}`, ...(compress ? ["--compress"] : [])],
  ];
  const node = await cluster.prepare(flags, { launch: { env: s3Environment } });
  node.start();
  await node.untilAnswering();
  return { node, proxy };
}

function storesOf({ dataDir }: NodeProcess): string[] {
  const names = readdirSync(join(dataDir, "logs"), { recursive: true, encoding: "utf8" });
  return names.filter((name) => name.endsWith(".log"));
}

/** Appends values that compress to about half. */
async function fill(client: Client): Promise<{ lines: string[]; middle: Date }> {
  await client.createLog("big", { keys: true, localBytes: mebibyte });
  const lines: string[] = [];
  for (let from = 0; from < count; from += 100) {
    const batch = Array.from({ length: 100 }, async (_, at) => {
      const key = `key-${(from + at) % keyCount}`;
      const value = randomBytes(valueBytes / 2).toString("hex");
      const { offset } = await client.log("big").produce(value, { key });
      lines[offset] = lineOf({ offset, key, text: () => value });
    });
    await Promise.all(batch);
  }
  return { lines, middle: new Date((await client.log("big").read(count / 2)).timestampMs) };
}

async function readAsJobs(client: Client): Promise<string[]> {
  const lines: string[] = [];
  const queue = client.log("big").queue("all");
  const worker = queue.work(async (job) => void (lines[job.offset] = lineOf(job)), {
    concurrency: 200,
  });
  await until("all jobs", async () => (await queue.status()).done === count || undefined);
  await worker.close();
  return lines;
}

async function readWithKafka(node: NodeProcess): Promise<string[]> {
  const consumer = kafkaJs([kafkaAddrOf(node)]).consumer({ groupId: "all", maxWaitTimeInMs: 100 });
  const lines: string[] = [];
  await consumer.subscribe({ topic: "big", fromBeginning: true });
  await consumer.run({
    async eachBatch({ batch }) {
      for (const { offset, key, value } of batch.messages) {
        const seen = { offset: Number(offset), key: String(key), text: () => String(value) };
        lines.push(lineOf(seen));
      }
    },
  });
  await until("all messages", async () => lines.length >= count || undefined).finally(async () =>
    consumer.disconnect(),
  );
  return lines;
}

test.concurrent.for([false, true])(
  "all readers get an offloaded log (--compress %s)",
  async (compress, context) => {
    const { expect, onTestFinished } = context;
    skipWithout(context, "garage", whyNoS3Server);
    const cluster = new TestCluster();
    onTestFinished(async ({ task }) => {
      if (task.result?.state === "fail") process.stderr.write(`${cluster.logs()}\n`);
      await cluster.close();
    });
    const { node } = await addNode(cluster, compress, context);
    const client = new Client({ servers: [node.rpcAddr] });
    onTestFinished(async () => client.close());
    const { lines, middle } = await fill(client);
    await until("the files to go", async () => storesOf(node).length <= 3 || undefined);

    const gateway = await GatewayProcess.start(cluster.directory, [node.rpcAddr]);
    onTestFinished(async () => gateway.close());
    await gateway.untilReady();
    const all = { from: "earliest", follow: false } as const;
    const ofKey = lines.filter((line) => line.includes(" key-7 "));
    const overHttp = [node, gateway].map(({ httpUrl }) => new HttpClient({ servers: [httpUrl] }));
    for (const one of overHttp) onTestFinished(async () => one.close());
    const tails: string[][] = [];
    for (const log of [client, ...overHttp].map((one) => one.log("big"))) {
      expect(await linesOf(log.consume(all))).toEqual(lines);
      expect(await linesOf(log.consume({ ...all, key: "key-7" }))).toEqual(ofKey);
      expect(lineOf(await log.read(1))).toBe(lines[1]);
      const since = { ...all, from: middle, key: "key-0" };
      tails.push(await linesOf(log.consume(since)));
    }
    expect(tails).toEqual([tails[0], tails[0], tails[0]]);
    expect(tails[0]).toContain(lines[count / 2]);
    expect(tails[0]).not.toContain(lines[0]);
    expect(await Promise.all([readAsJobs(client), readWithKafka(node)])).toEqual([lines, lines]);

    // `last` is answered only once the new node's index covers the whole log.
    const added = await addNode(cluster, compress, context);
    const near = new HttpClient({ servers: [added.node.httpUrl] });
    onTestFinished(async () => near.close());
    await until("the new node's index", async () => {
      const { text } = await ask(
        `${added.node.httpUrl}/logs/big/data?key=key-${keyCount - 1}&last=1`,
      );
      return text.includes(`"offset":${count - 1},`) || undefined;
    });
    expect(storesOf(added.node).length).toBeLessThanOrEqual(3);
    expect(added.proxy.passedBytes.out).toBeLessThan(100_000);
    expect(await linesOf(near.log("big").consume({ ...all, key: "key-7" }))).toEqual(ofKey);
    expect(added.proxy.passedBytes.out).toBeGreaterThan(mebibyte);
  },
);
