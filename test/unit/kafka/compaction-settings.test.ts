/** How Kafka's settings for compaction and tiered storage become those of a log, and back. */
import { beforeEach, expect, test } from "vitest";

import type { LogSettings } from "../../../src/common/api/log-description.ts";
import type { In, Name, Out } from "../../../src/common/api/operations.ts";
import type { Config } from "../../../src/kafka/admin/settings.ts";
import { codes } from "../../../src/kafka/wire/codes.ts";
import type { Failure } from "../../../src/kafka/wire/codes.ts";
import { everyLog } from "../../../src/security/log-scope.ts";
import { RecordNode } from "./records/record-node.ts";

const policy = "cleanup.policy";
const [lag, retention] = ["min.compaction.lag.ms", "delete.retention.ms"];
const resource = { type: 2, name: "c" };
let node: RecordNode;

beforeEach(async () => {
  node = await RecordNode.start();
});

function listOf(config: Config): { name: string; value: string }[] {
  return Object.entries(config).map(([name, value]) => ({ name, value }));
}

async function call<N extends Name>(name: N, request: In<N>): Promise<Out<N>> {
  return node.run(node.core.call(name, request, { scope: everyLog }));
}

async function put(settings: LogSettings): Promise<void> {
  await call("putLog", { log: "c", settings });
}

async function create(config: Config): Promise<void> {
  const topic = { name: "c", partitions: 2, replicationFactor: -1, assignments: [] };
  const request = { topics: [{ ...topic, configs: listOf(config) }], isTrial: false };
  const answer = await node.run(node.request("CreateTopics", request));
  expect(answer).toMatchObject({ topics: [{ errorCode: 0 }] });
}

async function resultOf<Result>(api: string, fields: object, isTrial = false): Promise<Result> {
  const request = { resources: [{ ...resource, ...fields }], isTrial };
  return ((await node.run(node.request(api, request))) as { results: [Result] }).results[0];
}

async function replace(config: Config): Promise<void> {
  const result = await resultOf("AlterConfigs", { configs: listOf(config) });
  expect(result).toMatchObject({ errorCode: 0 });
}

/** Null deletes the setting. */
async function edit(name: string, value: string | null, isTrial = false): Promise<Failure> {
  const edits = [{ name, value, operation: value === null ? 1 : 0 }];
  return resultOf("IncrementalAlterConfigs", { edits }, isTrial);
}

/** The settings that aren't defaults. */
async function described(): Promise<Config> {
  type Described = { configs: { name: string; value: string; isDefault: boolean }[] };
  const { configs } = await resultOf<Described>("DescribeConfigs", { keys: [] });
  const given = configs.filter(({ isDefault }) => !isDefault);
  return Object.fromEntries(given.map(({ name, value }) => [name, value]));
}

function lastPartition(): object | undefined {
  return node.core.logs.describe("c~1");
}

/** Stores a topic that has only the text of its settings. */
async function createOld(config: Config): Promise<void> {
  await node.run(node.core.topics.create("c", 2, { config }));
}

test("the settings reach every partition, and go back to their defaults", async () => {
  const config = { [policy]: "compact", [lag]: "5", [retention]: "9223372036854775807" };
  await create({ ...config, "retention.ms": "7" });
  const settings = { compact: true, compactAfterMs: 5, tombstoneMs: Number.MAX_SAFE_INTEGER };
  expect(lastPartition()).toMatchObject({ ...settings, retentionMs: 0 });
  expect(await described()).toEqual({ ...config, "retention.ms": "7" });
  await edit(policy, "compact,delete");
  await edit(lag, null);
  expect(lastPartition()).toMatchObject({ ...settings, compactAfterMs: 0, retentionMs: 7 });
  await replace({});
  expect(lastPartition()).not.toHaveProperty("compact");
  expect(lastPartition()).toMatchObject({ tombstoneMs: 86_400_000 });
  expect(await described()).toEqual({});
});

test("a topic without compaction stores none of its settings", async () => {
  await create({ [policy]: "delete" });
  await replace({ "segment.ms": "5" });
  const fields = ["config", "name", "partitions", "retentionBytes", "retentionMs"];
  expect(Object.keys(node.core.topics.get("c") ?? {}).sort()).toEqual(fields);
});

test.each([
  ["IncrementalAlterConfigs", async () => edit(policy, "compact")],
  ["AlterConfigs", async () => replace(await described())],
])("a stored policy has no effect until %s sets it again", async (_, setAgain) => {
  await createOld({ [policy]: "compact", [lag]: "5" });
  await edit(retention, "6");
  await replace({ ...(await described()), "segment.ms": "7" });
  await put({ keys: true });
  await node.run(node.core.topics.grow("c", 3));
  expect(await described()).toMatchObject({ [policy]: "compact", "segment.ms": "7" });
  expect(lastPartition()).not.toHaveProperty("compact");
  await setAgain();
  expect(lastPartition()).toMatchObject({ compact: true, compactAfterMs: 5, tombstoneMs: 6 });
});

test("what our own clients set is reported, and outlasts a change of another setting", async () => {
  await create({});
  await put({ compact: true, compactAfterMs: 5, tombstoneMs: 6 });
  expect(await described()).toEqual({ [policy]: "compact", [lag]: "5", [retention]: "6" });
  await put({ retentionMs: 7 });
  await edit("segment.ms", "8");
  expect(await described()).toMatchObject({ [policy]: "compact,delete", "retention.ms": "7" });
  const settings = { compact: true, compactAfterMs: 5, tombstoneMs: 6, retentionMs: 7 };
  expect(lastPartition()).toMatchObject(settings);
  // With this text, an empty value would no longer be a tombstone.
  expect(node.core.topics.get("c")?.config).not.toHaveProperty([policy]);
});

test("compaction that our own client turns off stays off", async () => {
  await create({ [policy]: "compact", "retention.ms": "7" });
  await put({ compact: false });
  await node.restart();
  expect(await described()).toEqual({ [policy]: "delete", "retention.ms": "-1" });
  await replace(await described());
  expect(lastPartition()).not.toHaveProperty("compact");
  expect(lastPartition()).toMatchObject({ retentionMs: 0 });
});

test("a change doesn't undo what our own client has set since it was made", async () => {
  await create({ [policy]: "compact" });
  await Promise.all([put({ tombstoneMs: 6 }), edit("segment.ms", "8")]);
  expect(await described()).toEqual({ [policy]: "compact", [retention]: "6", "segment.ms": "8" });
});

test("a queue on any partition refuses compaction, but no other change", async () => {
  await createOld({ [policy]: "compact" });
  await call("putQueue", { log: "c~1", name: "mail", settings: {} });
  for (const isTrial of [true, false]) {
    const refusal = {
      errorCode: codes.policyViolation,
      errorMessage: expect.stringMatching(/mail/),
    };
    expect(await edit(policy, "compact", isTrial)).toMatchObject(refusal);
  }
  expect(await edit(retention, "6")).toMatchObject({ errorCode: 0 });
  expect(lastPartition()).not.toHaveProperty("compact");
});

test("a queue and compaction that are asked for together don't both succeed", async () => {
  await create({});
  const [queue, { errorCode }] = await Promise.all([
    call("putQueue", { log: "c", name: "mail", settings: {} }).catch(() => undefined),
    edit(policy, "compact"),
  ]);
  expect(errorCode).toBe(queue === undefined ? 0 : codes.policyViolation);
  expect(node.core.logs.describe("c")?.compact).toBe(queue === undefined ? true : undefined);
});

test("a topic's description has its settings, but no partition's progress", async () => {
  await create({ [policy]: "compact", [lag]: "5" });
  const topic = await call("findTopic", { log: "c" });
  expect(topic).toMatchObject({ compact: true, compactAfterMs: 5, tombstoneMs: 86_400_000 });
  expect(node.core.logs.describe("c")).toHaveProperty("compactedOffset");
  expect(topic).not.toHaveProperty("compactedOffset");
});

const [localBytes, localMs] = ["local.retention.bytes", "local.retention.ms"];
const remote = "remote.storage.enable";

test.each([
  ["-2", 0],
  ["-1", 0],
  ["0", 1],
  ["5", 5],
  ["9223372036854775807", 0],
  [null, 0],
])("a local retention of %s is the local limit %d of every partition", async (text, limit) => {
  await create({ [localBytes]: "100", [localMs]: "200" });
  expect(lastPartition()).toMatchObject({ localBytes: 100, localMs: 200 });
  await edit(localBytes, text);
  expect(lastPartition()).toMatchObject({ localBytes: limit, localMs: 200 });
  expect((await described())[localBytes]).toBe(text ?? undefined);
});

test.each([
  [{ [remote]: "true", [localBytes]: "-2", [localMs]: "-1" }],
  [{ [remote]: "False", [localBytes]: "100" }],
  [{ [remote]: "true", "remote.log.copy.disable": "true", [localMs]: "100" }],
])("a topic with %j has no local limit", async (config) => {
  await create(config);
  expect(JSON.stringify(lastPartition())).not.toContain("local");
  expect(await described()).toEqual(config);
});

test("remote.storage.enable turns the local limits off and on", async () => {
  await create({ [remote]: "true", [localBytes]: "100" });
  await edit(remote, "false");
  expect(lastPartition()).toMatchObject({ localBytes: 0 });
  await edit(remote, "true");
  expect(lastPartition()).toMatchObject({ localBytes: 100 });
});

test.each([
  ["IncrementalAlterConfigs", async () => edit(remote, "true")],
  ["AlterConfigs", async () => replace(await described())],
])("a stored local retention has no effect until %s sets it again", async (_, setAgain) => {
  await createOld({ [remote]: "true", [localBytes]: "100", "flush.ms": "1" });
  await edit("segment.ms", "6");
  await replace({ ...(await described()), "segment.ms": "7" });
  await replace({ [remote]: "true", [localBytes]: "100", "segment.ms": "7" });
  await edit(remote, null);
  await put({ keys: true });
  await node.run(node.core.topics.grow("c", 3));
  expect(lastPartition()).not.toHaveProperty("localBytes");
  await setAgain();
  expect(lastPartition()).toMatchObject({ localBytes: 100 });
});

test("a local limit from our own clients is reported, and outlasts other changes", async () => {
  await create({ [remote]: "false", [localMs]: "7" });
  await put({ localBytes: 100 });
  await edit("segment.ms", "8");
  expect(await described()).toMatchObject({ [remote]: "true", [localBytes]: "100" });
  expect(lastPartition()).toMatchObject({ localBytes: 100 });
  expect(lastPartition()).not.toHaveProperty("localMs");
  await put({ localBytes: 0 });
  await edit("segment.ms", "9");
  expect(await described()).toMatchObject({ [localBytes]: "-2" });
  expect(lastPartition()).toMatchObject({ localBytes: 0 });
});

test("a tool that repeats all values, even the defaults, keeps the local limit", async () => {
  await create({ [localBytes]: "100" });
  type Described = { configs: { name: string; value: string }[] };
  const { configs } = await resultOf<Described>("DescribeConfigs", { keys: [] });
  await replace(Object.fromEntries(configs.map(({ name, value }) => [name, value])));
  expect(lastPartition()).toMatchObject({ localBytes: 100 });
});
