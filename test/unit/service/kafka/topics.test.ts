/** Topics and Kafka's producers, over three real replicas. */
import { afterEach, beforeEach, expect, test } from "vitest";

import type { ProglogError } from "../../../../src/common/errors.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock, systemRandom } from "../../../../src/common/system.ts";
import { LogScope } from "../../../../src/security/log-scope.ts";
import { ReplicatedLogs } from "../../../../src/service/logs/replicated-logs.ts";
import { stampOf, Topics } from "../../../../src/service/kafka/topics.ts";
import type { PeerCalls } from "../../../../src/service/peer-calls.ts";
import { gaplessFault, gaplessProducer } from "../../../../src/service/records/producer.ts";
import { ReplicaNet, until } from "../../replica/replica-net.ts";

const retention = { retentionBytes: 0, retentionMs: 7 * 86_400_000 };
const config = { "cleanup.policy": "compact" };
let net: ReplicaNet;
let logs: ReplicatedLogs;
let topics: Topics;
let follower: Topics;

function servicesOf(at: number): [ReplicatedLogs, Topics] {
  const replica = net.replica(net.members[at]?.id ?? "");
  const own = new ReplicatedLogs({
    random: systemRandom,
    replica,
    retention: () => retention,
    peers: {} as PeerCalls,
    clock: systemClock,
    nodeName: "node",
    options: {
      recordBytesMax: 1000,
      appendBytesMax: 4000,
      requestTimeoutMs: 5000,
      forwardsWrites: false,
    },
    logsMax: 6,
    onDamage: () => undefined,
  });
  return [own, new Topics(replica, own)];
}

beforeEach(async () => {
  net = new ReplicaNet(3, 5);
  await net.startVoters();
  [logs, topics] = servicesOf(0);
  [, follower] = servicesOf(1);
});

afterEach(async () => {
  await net.close();
});

async function names(): Promise<string[]> {
  return (await logs.list({ limit: 100 })).logs.map(({ name }) => name);
}

/** Appends to the first partition of `orders`. @returns The offset, or why it was refused. */
async function append(epoch: number, sequence: number, count = 2, id = 7) {
  const producer = gaplessProducer(id, epoch, sequence);
  const value = Buffer.from(String(Math.random()));
  const records = encodeRecords(Array.from({ length: count }, () => ({ value })));
  return logs
    .records(topics.logOf("orders", 0) ?? -1)
    .produce({ records, producer })
    .then(
      ({ offset }) => offset,
      (error: unknown) => gaplessFault(error as ProglogError, producer),
    );
}

test("a topic is created, changed and deleted with all its partitions", async () => {
  expect(await topics.create("orders", 2, { config, retentionBytes: 5 })).toBe(true);
  expect(await topics.create("orders", 3, { config: {} })).toBe(false);
  await logs.put("orders", { retentionMs: 9, keys: true });
  await topics.grow("orders", 3);
  expect(await names()).toEqual(["default", "orders", "orders~1", "orders~2"]);
  for (const name of ["orders~1", "orders~2"]) {
    expect(await logs.find(name)).toMatchObject({ retentionBytes: 5, retentionMs: 9, keys: true });
  }
  await until(() => follower.get("orders")?.partitions[2]);
  expect(follower.all()).toMatchObject([{ name: "default" }, { partitions: [1, 2, 3], config }]);
  expect([1, 3].map((log) => topics.partitionOf(log)?.partition)).toEqual([0, 2]);
  await logs.delete("orders");
  expect(await names()).toEqual(["default"]);
});

test("a further partition can't be created, changed or deleted alone", async () => {
  await topics.create("orders", 2, { config });
  expect(await logs.put("orders~1", {})).toMatchObject({ isNew: false });
  for (const refused of [
    async () => logs.put("orders~2", {}),
    async () => logs.put("orders~1", { retentionMs: 1 }),
    async () => logs.delete("orders~1"),
    async () => logs.put("orders~0", { retentionMs: 1 }),
    async () => logs.delete("orders~0"),
    async () => logs.find("orders~00"),
    async () => topics.create("orders~5", 1, { config }),
    async () => topics.create("none", 0, { config }),
    async () => topics.create("long", 1, { config: { text: "x".repeat(5000) } }),
    async () => topics.grow("orders", 2),
    async () => topics.grow("default", 2),
  ]) {
    await expect(refused()).rejects.toMatchObject({ code: "invalid-request" });
  }
  expect(topics.get("orders~1")).toBeUndefined();
});

test("partitions that are added at the same time stay within the limit of logs", async () => {
  await topics.create("orders", 2, { config });
  const results = await Promise.allSettled([
    topics.create("a", 3, { config }),
    topics.grow("orders", 5),
    topics.create("huge", 2 ** 31, { config }, { isTrial: true }),
  ]);
  expect(results.filter(({ status }) => status === "fulfilled")).toHaveLength(1);
  expect(results[2]).toMatchObject({ reason: { code: "too-many-logs" } });
  expect(await topics.create("trial", 1, { config }, { isTrial: true })).toBe(true);
  expect(await names()).toHaveLength(6);
});

test("changes of settings at the same time don't undo each other", async () => {
  await topics.create("orders", 1, { config });
  const set = async (name: string) =>
    topics.change("orders", (topic) => ({ config: { ...topic.config, [name]: "1" } }));
  await Promise.all(["a", "b", "c"].map(set));
  expect(topics.get("orders")?.config).toEqual({ ...config, a: "1", b: "1", c: "1" });
});

test("the text of a topic's settings alone starts no compaction and no offloading", async () => {
  await topics.create("orders", 1, { config });
  await topics.change("orders", () => ({ config }));
  const topic = { name: "orders", partitions: [1], config, ...retention };
  expect(topics.get("orders")).toEqual(topic);
  const settings = { config, compact: true, compactAfterMs: 5, tombstoneMs: 6, localBytes: 7 };
  await topics.change("orders", () => settings);
  expect(topics.get("orders")).toEqual({ ...topic, ...settings });
});

test("the stamp of a topic, which members compare, never changes", () => {
  const topic = { name: "orders", partitions: [1], config, ...retention };
  const start = '[1,0,604800000,[["cleanup.policy","compact"]]';
  expect(stampOf(topic)).toBe(`${start}]`);
  expect(stampOf({ ...topic, localMs: 7, compact: true })).toBe(
    `${start},["compact",true],["localMs",7]]`,
  );
});

test("a trim ends at an offset within the log", async () => {
  await topics.create("orders", 1, { config });
  await append(0, 0, 5);
  expect([await topics.trim(1, 2), await topics.trim(1, 1)]).toEqual([2, 2]);
  await expect(topics.trim(1, 6)).rejects.toMatchObject({ code: "offset-out-of-range" });
  expect(await topics.trim(1)).toBe(5);
});

test("a topic's name in the access file covers its partitions", () => {
  const scope = new LogScope([{ shown: "A token", logs: ["orders"] }]);
  const asked = ["orders", "orders~12", "orders2", "orders2~1"];
  expect(asked.map((name) => scope.has(name))).toEqual([true, true, false, false]);
});

test("a producer's appends follow each other without a gap", async () => {
  await topics.create("orders", 1, { config });
  expect(await append(0, 2)).toBe("gap");
  const together = await Promise.all([0, 2, 6, 4, 6, 2].map(async (at) => append(0, at)));
  expect(together).toEqual([0, 2, "gap", 4, 6, 2]);
  expect([await append(0, 3), await append(1, 8), await append(1, 0)]).toEqual(["gap", "gap", 8]);
  expect(await append(0, 8)).toBe("old-epoch");
});

test("a producer counts on in a topic that was deleted and created again", async () => {
  await topics.create("orders", 1, { config });
  await append(0, 0);
  await logs.delete("orders");
  await topics.create("orders", 1, { config });
  expect([await append(0, 2 ** 31 - 1), await append(0, 2, 2, 8)]).toEqual([0, "gap"]);
});
