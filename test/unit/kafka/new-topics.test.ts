/** What `--kafka-partitions` and `--kafka-auto-create` decide, and how a broker shows them. */
import { beforeEach, expect, test } from "vitest";

import { codes } from "../../../src/kafka/wire/codes.ts";
import { uuid } from "../../../src/kafka/wire/types.ts";
import { RecordNode } from "./records/record-node.ts";

let node: RecordNode;

beforeEach(async () => {
  node = await RecordNode.start({}, undefined, { logsMax: 5 });
  node.newTopics.partitions = 3;
});

const partitionCount = (): number | undefined => node.core.topics.get("n")?.partitions.length;

/** Asks for the metadata of the topic, and returns its code. */
async function use(mayCreate = true): Promise<number> {
  const request = { topics: [{ id: uuid.absent, name: "n" }], mayCreate };
  const answer = await node.run(node.request("Metadata", request));
  return (answer as { topics: [{ errorCode: number }] }).topics[0].errorCode;
}

test.each([1, 3])("a topic on demand gets the default of %i partitions", async (count) => {
  node.newTopics.partitions = count;
  expect(await use()).toBe(codes.none);
  node.newTopics.partitions = 4;
  expect(await use()).toBe(codes.none);
  expect(partitionCount()).toBe(count);
});

test("a topic whose partitions don't all fit isn't created", async () => {
  node.newTopics.partitions = 5;
  expect(await use()).toBe(codes.policyViolation);
  expect(partitionCount()).toBeUndefined();
});

test.each(["node", "client"])("the %s can forbid topics on demand", async (who) => {
  node.newTopics.isOnDemand = who !== "node";
  expect(await use(who !== "client")).toBe(codes.unknownTopicOrPartition);
  expect(partitionCount()).toBeUndefined();
});

test.each([
  [3, { partitions: -1, assignments: [] }],
  [2, { partitions: 2, assignments: [] }],
  [1, { partitions: -1, assignments: [{ index: 0, brokers: [1] }] }],
])("CreateTopics makes %i partitions of %j", async (count, asked) => {
  node.newTopics.isOnDemand = false;
  const topics = [{ name: "n", replicationFactor: -1, configs: [], ...asked }];
  await node.run(node.request("CreateTopics", { topics, isTrial: false }));
  expect(partitionCount()).toBe(count);
});

test("a broker's settings show both options and its address", async () => {
  node.newTopics.isOnDemand = false;
  const configs = [
    { name: "advertised.listeners", value: "PLAINTEXT://n1:9092" },
    { name: "auto.create.topics.enable", value: "false" },
    { name: "num.partitions", value: "3" },
  ];
  const resources = [{ type: 4, name: "0", keys: configs.map(({ name }) => name) }];
  const answer = await node.run(node.request("DescribeConfigs", { resources }));
  expect(answer).toMatchObject({ results: [{ configs }] });
});
