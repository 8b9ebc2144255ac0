/** A header named `__proto__` survives every path through a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../../src/client/http.ts";
import { LogService } from "../../../../src/gen/log/v1/log.ts";
import { Client, startNode } from "../../../../src/index.ts";
import type { EmbeddedNode } from "../../../../src/index.ts";
import { decodeProduceRequest } from "../../../../src/wire/log-codec.ts";
import { recordToWire } from "../../../../src/wire/records.ts";
import { runWith } from "../../cli/proglog/run-with.ts";
import { clientKinds } from "../cursors/world.ts";
import type { ClientKind } from "../cursors/world.ts";

const headers = { ["__proto__"]: "kept" };
const asJson = '"__proto__":"kept"';
let directory: string;
let node: EmbeddedNode;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-headers-"));
  const anyPort = "127.0.0.1:0";
  node = await startNode({
    dataDir: directory,
    httpAddr: anyPort,
    rpcAddr: anyPort,
    kafkaAddr: anyPort,
  });
});

afterAll(async () => {
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

function connect(kind: ClientKind): Client {
  const client =
    kind === "gRPC"
      ? new Client({ servers: [node.rpcAddr] })
      : (new HttpClient({ servers: [`http://${node.httpAddr}`] }) as never as Client);
  onTestFinished(async () => client.close());
  return client;
}

function expectHeader(holder: { readonly headers?: object } | null | undefined): void {
  expect(JSON.stringify(holder?.headers)).toContain(asJson);
}

describe.each(clientKinds)("a client (%s)", (kind) => {
  test("keeps it in appends and reads", async () => {
    const client = connect(kind);
    const log = client.log(`records-${kind}`, { create: { keys: true } });
    const records = [{ value: "text", headers }];
    await log.produce(Uint8Array.of(255), { headers });
    await log.produceBatch([...records, { value: "other", key: "a", headers }]);
    await Promise.all(
      ["a", "b", "c"].map(async (idempotencyKey) => log.produceBatch(records, { idempotencyKey })),
    );
    await client.produceAtomic([{ log, records }]);
    await log.stream("k").append("text", { headers });
    expectHeader(await log.stream("k").last());
    for await (const record of log.consume()) {
      expectHeader(record);
      expectHeader(await log.read(record.offset));
    }
    expect.assertions(17);
  });

  test("keeps it in jobs and schedules", async () => {
    const log = connect(kind).log(`jobs-${kind}`, { create: true });
    const queue = log.queue("q");
    await queue.add("job", { headers, delayMs: 1, attempts: 2 });
    await log.schedule("s", { everyMs: 1000 }, "run", { headers });
    const jobs: { readonly headers: object }[] = [];
    queue.work((job) => void jobs.push(job));
    await expect.poll(() => jobs.length, { timeout: 30_000 }).toBeGreaterThan(1);
    for (const job of jobs) expectHeader(job);
  });
});

test("the commands keep it", async () => {
  const run = async (line: string) =>
    (await runWith({}, line.split(" "), { connect: async () => connect("gRPC") })).printed;
  await run("produce text --header __proto__=kept");
  expect(await run("consume --json")).toContain(asJson);
  await connect("HTTP").schedule("s", { everyMs: 36e5 }, "run", { headers });
  expect(await run("schedules show s")).toContain("__proto__=kept");
});

test("a Kafka producer's record keeps it", async () => {
  const client = connect("gRPC");
  await client.createLog("topic");
  const producer = new Kafka({
    brokers: [node.kafkaAddr ?? ""],
    logLevel: logLevel.NOTHING,
  }).producer();
  await producer.connect();
  onTestFinished(async () => producer.disconnect());
  await producer.send({ topic: "topic", messages: [{ value: "text", headers }] });
  expectHeader(await client.log("topic").read(0));
});

test.each([1, 20_000])("gRPC's Produce keeps it with a value of %i bytes", (bytes) => {
  const record = recordToWire({ offset: 0, timestampMs: 0, value: Buffer.alloc(bytes), headers });
  const empty = decodeProduceRequest(Buffer.alloc(0));
  const request = decodeProduceRequest(LogService.produce.requestSerialize({ ...empty, record }));
  expectHeader(request.headers ? { headers: Object.fromEntries(request.headers) } : request.record);
});
