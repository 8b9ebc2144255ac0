/** Makes random calls with kafkajs, on the logs that the other users have too. */
import { setTimeout } from "node:timers/promises";

import kafkajs from "kafkajs";
import type { Admin, Message } from "kafkajs";

import { brokersOf, kafkaJs } from "../kafka/kafka-cluster.ts";
import { allEnded } from "./client-user.ts";
import type { UserParts } from "./rest-user.ts";
import { numberMax } from "./values.ts";
import type { Values } from "./values.ts";

const retry = { retries: 1, initialRetryTime: 50, restartOnFailure: async () => false };
const groupTimes = { sessionTimeout: 2000, rebalanceTimeout: 1500, heartbeatInterval: 300 };
const limits = [
  ["retention.ms", "retention.bytes", "local.retention.ms", "local.retention.bytes"],
  ["delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms"],
].flat();

function int64(values: Values): string {
  return values
    .mostly([-1n, 0n, 1n, 3000n, 2n ** 63n - 1n], [-2n, 2n ** 31n, 2n ** 53n, -(2n ** 63n)])
    .toString();
}

function settingsOf(values: Values): { name: string; value: string }[] {
  return [
    ...limits.map((name) => ({ name, value: int64(values) })),
    { name: "cleanup.policy", value: values.pick(["delete", "compact", "compact,delete"]) },
    { name: "message.timestamp.type", value: "LogAppendTime" },
  ].filter(() => values.chance(0.15));
}

function messageOf(values: Values): Message {
  return {
    key: values.pick([values.key(), values.key(), null, Buffer.of(0xfe, values.integer(0, 2))]),
    value: values.chance(0.25) ? null : values.text(),
    headers: values.chance(0.5) ? values.headers() : { twice: ["a", Buffer.of(0xc0)] },
    ...values.some(0.2, { timestamp: `${values.pick([-7, -1, 1, 9e15, numberMax])}` }),
  };
}

async function connected<T extends Pick<Admin, "connect" | "disconnect">>(
  client: T,
  use: (client: T) => Promise<unknown>,
): Promise<void> {
  try {
    await client.connect();
    await use(client);
  } finally {
    // After a broken connection, kafkajs may wait forever for its requests.
    await Promise.race([client.disconnect(), setTimeout(5000)]);
  }
}

export async function kafkaStep({ cluster, values, tally }: UserParts): Promise<void> {
  const kafka = kafkaJs(brokersOf(cluster), {
    retry,
    requestTimeout: 4000,
    enforceRequestTimeout: true,
  });
  const topic = values.focus ?? values.pick(["events", values.log()]);
  const groupId = values.name();
  const offset = values.pick([`${Math.floor(values.offset(topic))}`, int64(values)]);
  const place = { partition: values.mostly([0, 0, 1], [-1, 50]), offset };
  const count = values.mostly([1, 2, 3, 4], [-1, 0, 1001, 2 ** 31 - 1]);
  const configEntries = settingsOf(values);
  const admin = (use: (admin: Admin) => Promise<unknown>) => async () =>
    connected(kafka.admin(), use);
  const send = async () =>
    connected(kafka.producer({ idempotent: values.chance(0.5), retry }), async (producer) => {
      const { None, GZIP } = kafkajs.CompressionTypes;
      const compression = values.pick([None, GZIP]);
      const batches = values.several(3, () => values.several(9, () => messageOf(values)));
      await allEnded(
        batches.map(async (messages) => producer.send({ topic, compression, messages })),
      );
    });
  const consume = async () =>
    connected(
      kafka.consumer({ groupId, ...groupTimes, maxWaitTimeInMs: 100, retry }),
      async (consumer) => {
        await consumer.subscribe({ topic, fromBeginning: true });
        await Promise.race([
          consumer.run({ eachBatch: async () => setTimeout(50) }),
          setTimeout(5000),
        ]);
        await setTimeout(300);
        await consumer.commitOffsets([{ topic, ...place, metadata: values.text().slice(0, 5000) }]);
      },
    );
  const resource = { type: kafkajs.ConfigResourceTypes.TOPIC, name: topic, configEntries };
  const others = {
    consume,
    create: admin(async (one) =>
      one.createTopics({ topics: [{ topic, numPartitions: count, configEntries }] }),
    ),
    grow: admin(async (one) => one.createPartitions({ topicPartitions: [{ topic, count }] })),
    alter: admin(async (one) => one.alterConfigs({ validateOnly: false, resources: [resource] })),
    delete: admin(async (one) =>
      values.chance(0.3) ? one.deleteTopics({ topics: [topic] }) : one.deleteGroups([groupId]),
    ),
    trim: admin(async (one) => {
      await one.fetchTopicOffsets(topic);
      await one.deleteTopicRecords({ topic, partitions: [place] });
    }),
    describe: admin(async (one) => {
      await one.listGroups();
      await one.describeGroups([groupId]);
      await one.fetchOffsets({ groupId });
      await one.fetchTopicOffsetsByTimestamp(topic, values.pick([0, Date.now() - 3000, numberMax]));
    }),
  };
  const [kind, call] = values.pick(Object.entries(values.chance(0.25) ? { send } : others));
  await tally.attempt(`kafka ${kind}`, { topic, groupId, place, count, configEntries }, call);
}
