/** A topic and a running group of kafkajs, as operators see them on nodes and a gateway. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { TopicCalls } from "../../../src/cli/proglog/kafka/topic-calls.ts";
import { HttpClient } from "../../../src/client/http.ts";
import type { GroupDescription } from "../../../src/common/api/kafka/topics.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import type { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";
import { brokersOf, kafkaJs, outputOf, startKafkaCluster } from "./kafka-cluster.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
const directory = mkdtempSync(join(tmpdir(), "proglog-topics-"));
const accessFile = join(directory, "access.json");
const clicksToken = "clicks-token-for-tests";
const name = "click stats/ü~20";
let cluster: TestCluster;
let gateway: GatewayProcess;
showLogsOnFailure(() => cluster);

beforeAll(async () => {
  const own = { name: "clicks", right: "write", token: clicksToken, logs: ["clicks"] };
  const content = { tokens: [...accessContent.tokens, own] };
  writeFileSync(accessFile, JSON.stringify(content), { mode: 0o600 });
  // Only the gateway checks rights, so the nodes rely on what it passes on.
  cluster = await startKafkaCluster();
  const members = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  gateway = await GatewayProcess.start(directory, members, ["--access-file", accessFile]);
  await gateway.untilReady();
});

afterAll(async () => {
  await gateway.close();
  await cluster.close();
  rmSync(directory, { recursive: true, force: true });
});

function rest(url: string, token: string): TopicCalls {
  const client = new HttpClient({ servers: [url], token });
  onTestFinished(async () => client.close());
  return new TopicCalls(client, {});
}

async function proglog(...words: string[]): Promise<string> {
  return outputOf(process.execPath, [bin, ...words, "--server", cluster.node(1).rpcAddr]);
}

test("a group shows its members, refuses a reset while it has them, and then follows one", async () => {
  const kafka = kafkaJs(brokersOf(cluster));
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  const consumer = kafka.consumer({ groupId: name, maxWaitTimeInMs: 100 });
  onTestFinished(async () => {
    await Promise.all([admin, producer, consumer].map(async (one) => one.disconnect()));
  });
  await Promise.all([admin.connect(), producer.connect(), consumer.connect()]);
  await admin.createTopics({ topics: [{ topic: "clicks", numPartitions: 3 }, { topic: "pay" }] });
  const messages = Array.from({ length: 9 }, (_, at) => ({ value: "x", partition: at % 3 }));
  await producer.send({ topic: "clicks", messages });
  let count = 0;
  const read = async (): Promise<void> => {
    await consumer.subscribe({ topics: ["clicks", "pay"], fromBeginning: true });
    await consumer.run({ eachMessage: async () => void (count += 1) });
  };
  await read();

  const [follower] = await cluster.followers();
  const onNode = rest(follower?.httpUrl ?? "", tokenOf("admin"));
  const group = await until("all offsets", async () => {
    const found = await onNode.group(name);
    return found.partitions.filter(({ offset }) => offset === 3).length === 3 ? found : undefined;
  });
  expect(group).toMatchObject({ name, state: "stable", memberCount: 1, lag: 0 });
  expect(group.members[0]?.assigned).toContainEqual({ topic: "clicks", partitions: [0, 1, 2] });
  expect(group.partitions.map(({ member }) => member)).toEqual(Array(4).fill(group.members[0]?.id));
  expect(JSON.parse(await proglog("groups", "show", name, "--json")) as GroupDescription).toEqual(
    group,
  );
  expect(await proglog("groups", "show", name)).toContain("clicks: 0,1,2");

  const limited = rest(gateway.httpUrl, clicksToken);
  expect(await limited.topics()).toMatchObject([{ name: "clicks", records: 9 }]);
  expect(await limited.topic("clicks")).toEqual(await onNode.topic("clicks"));
  expect(await limited.groups()).toMatchObject([{ name, topics: [{ topic: "clicks" }] }]);
  expect(await limited.group(name)).toMatchObject({ memberCount: 1, members: [] });
  const request = { name, log: "clicks", to: "earliest" } as const;
  const denied = { code: "permission-denied" };
  await expect(limited.topic("pay")).rejects.toMatchObject(denied);
  await expect(limited.reset({ ...request, log: "pay" })).rejects.toMatchObject(denied);
  await expect(rest(gateway.httpUrl, tokenOf("read")).reset(request)).rejects.toMatchObject(denied);
  await expect(limited.reset(request)).rejects.toMatchObject({ code: "cursor-taken" });

  await consumer.disconnect();
  const { partitions } = await limited.reset(request);
  expect(partitions).toMatchObject(Array(3).fill({ before: 3, offset: 0, lag: 3 }));
  count = 0;
  await consumer.connect();
  await read();
  await until("the records again", async () => (count === 9 ? true : undefined));

  for (const url of [gateway.httpUrl, follower?.httpUrl ?? ""]) {
    const client = new HttpClient({ servers: [url], token: clicksToken });
    onTestFinished(async () => client.close());
    const offsets: number[] = [];
    for await (const { offset } of client.log("clicks~0").consume()) offsets.push(offset);
    await client.log("clicks~0").queue("q", { create: true }).status();
    expect(offsets).toEqual([0, 1, 2]);
    await expect(client.log("clicks").consume().next()).rejects.toThrow("clicks~0");
  }
});
