/** A topic's name is refused if it has several partitions, in both clients and in REST. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { Kafka, logLevel } from "kafkajs";
import type { Admin } from "kafkajs";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client, startNode } from "../../../src/index.ts";
import type { EmbeddedNode } from "../../../src/index.ts";
import { refuseTopicName } from "../../../src/service/topic-names.ts";
import { LogTable } from "../../../src/state-machine/log-table.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { all } from "./queues/cluster.ts";

let directory: string;
let node: EmbeddedNode;
let admin: Admin;

const refusal = { code: "invalid-request", message: expect.stringContaining("~0") as string };

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-topics-"));
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", kafkaAddr };
  node = await startNode({ dataDir: directory, ...ports });
  admin = new Kafka({ brokers: [kafkaAddr], logLevel: logLevel.NOTHING }).admin();
}, 60_000);

afterAll(async () => {
  await admin.disconnect();
  await node.close();
  await rm(directory, { recursive: true, force: true });
});

async function grow(topic: string): Promise<void> {
  await admin.createPartitions({ topicPartitions: [{ topic, count: 2 }] });
}

describe.each(["Client", "HttpClient"])("%s", (kind) => {
  function connect(): Client {
    const client =
      kind === "Client"
        ? new Client({ servers: [node.rpcAddr] })
        : (new HttpClient({ servers: [`http://${node.httpAddr}`] }) as unknown as Client);
    onTestFinished(async () => client.close());
    return client;
  }

  async function topicOf(name: string): Promise<string> {
    const topic = `${name}-${kind}`;
    await node.client.createLog(topic, { keys: true, tombstoneMs: 0 });
    await grow(topic);
    return topic;
  }

  test("calls for one partition refuse the topic's name, and take ~0", async () => {
    const [client, topic] = [connect(), await topicOf("orders")];
    for (const call of [
      async (name: string) => client.log(name).produce("paid", { key: "k" }),
      async (name: string) => client.log(name).read(0),
      async (name: string) => all(client.log(name).consume({ consistency: "local" })),
      async (name: string) => all(client.log(name).consume({ cursor: "billing" })),
      async (name: string) => client.log(name).setCursor("billing", 1),
      async (name: string) => client.log(name).stream("k").last(),
      async (name: string) => client.log(name).listKeys(),
      async (name: string) => client.log(name).queue("q", { create: true }).add("job"),
      async (name: string) => client.log(name).queue("q").status(),
      async (name: string) => client.log(name).schedule("s", { everyMs: 3_600_000 }, "run"),
      async (name: string) => client.transaction((tx) => tx.produce(client.log(name), "paid")),
      async (name: string) =>
        client.apply({ logs: { [name]: { queues: { more: { from: "latest" } } } } }),
    ]) {
      await expect(call(topic), String(call)).rejects.toMatchObject(refusal);
      await call(`${topic}~0`);
    }
    const spec = { [topic]: { keys: true }, [`${topic}~0`]: { queues: { q: {}, more: {} } } };
    await client.apply({ logs: spec }, { prune: true });
    expect(await client.log(`${topic}~0`).queues()).toHaveLength(2);
  });

  test("calls for the whole topic take its name, and ~0 covers only the first", async () => {
    const [client, topic] = [connect(), await topicOf("people")];
    const ends = async (): Promise<number[]> =>
      Promise.all([0, 1].map(async (nth) => client.log(`${topic}~${nth}`).endOffset()));
    await client.log(topic).erase("ann");
    await client.log(`${topic}~0`).erase("bob");
    expect(await ends()).toEqual([2, 1]);
    expect(await client.log(topic).erasures()).toHaveLength(2);
    await expect(client.log(topic).endOffset()).rejects.toMatchObject(refusal);
    await client.createLog(topic, { compact: true, force: true });
    await client.log(topic).compact();
    await expect(client.deleteLog(`${topic}~0`)).rejects.toMatchObject({ code: refusal.code });
    await client.deleteLog(topic);
  });

  test("a program is refused when its topic grows, and finds its state in ~0", async () => {
    const [client, topic] = [connect(), `grows-${kind}`];
    const log = client.log(topic, { create: true });
    await log.produce("first");
    const records = log.consume({ cursor: "billing", follow: true });
    const { value: record } = await records.next();
    await record?.commit();
    const done = Promise.withResolvers<undefined>();
    const handle = vi.fn(async () => done.promise);
    const worker = log.queue("q").work(handle, { onError: () => undefined });
    await vi.waitUntil(() => handle.mock.calls.length > 0, 10_000);
    const ends = Promise.allSettled([records.next(), worker.closed]);
    await grow(topic);
    done.resolve(undefined);
    await expect(log.produce("second")).rejects.toMatchObject(refusal);
    expect(await ends).toMatchObject([{ reason: refusal }, { reason: refusal }]);
    const first = client.log(`${topic}~0`);
    expect(await first.cursor("billing")).toMatchObject({ offset: 1 });
    expect(await first.queues()).toMatchObject([{ name: "q" }]);
  }, 60_000);

  test("an atomic append can't have both names of one log", async () => {
    const [client, topic] = [connect(), `single-${kind}`];
    await client.createLog(topic);
    const appending = client.transaction((tx) => {
      for (const name of [topic, `${topic}~0`]) tx.produce(client.log(name), "twice");
    });
    await expect(appending).rejects.toMatchObject({ code: refusal.code });
  });
});

test("REST refuses the name, and Kafka knows no topic with ~0", async () => {
  await admin.createTopics({ topics: [{ topic: "rest", numPartitions: 2 }] });
  const statusOf = async (path: string): Promise<number> =>
    (await fetch(`http://${node.httpAddr}/${path}`)).status;
  for (const route of ["data", "data?follow=false", "cursors", "queues", "schedules"])
    expect(await statusOf(`logs/rest/${route}`), route).toBe(400);
  for (const path of ["logs/rest", "logs/rest~0", "logs/rest~0/data", "logs/rest~0/queues"])
    expect(await statusOf(path), path).toBe(200);
  await expect(admin.fetchTopicMetadata({ topics: ["rest~0"] })).rejects.toThrow();
});

test("a change that deletes records of any partition needs force", async () => {
  await admin.createTopics({ topics: [{ topic: "skewed", numPartitions: 2 }] });
  await node.client.log("skewed~1").produce("paid");
  await expect(node.client.createLog("skewed", { retentionBytes: 1 })).rejects.toMatchObject({
    code: "unsafe-change",
  });
});

test("only a topic that had partitions before format 13 takes its name with an id", () => {
  const table = new LogTable(undefined);
  const kept = { retentionBytes: 0, retentionMs: 0 };
  const create = [1, 2].map((partitions) => ({ name: `had-${partitions}`, partitions, ...kept }));
  table.apply({ create }, 12);
  table.apply({ change: [1, 2].map((log) => ({ log, partitions: 3 })) }, 13);
  expect(() => refuseTopicName(table, "had-1", { hasId: true })).toThrow("had-1~0");
  expect(() => refuseTopicName(table, "had-2", { hasId: false })).toThrow("had-2~0");
  refuseTopicName(table, "had-2", { hasId: true });
});
