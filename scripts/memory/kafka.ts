/** Fills the limits that take Kafka's protocol, or a topic with many partitions. */
import { Kafka, logLevel } from "kafkajs";

import { Client } from "../../src/client/client.ts";
import * as t from "../../src/kafka/wire/types.ts";
import { appendCountMax } from "../../src/state-machine/producers.ts";
import { RawClient } from "../../test/e2e/kafka/raw-client.ts";
import { batchOf, recordWith } from "../../test/support/kafka-batches.ts";
import { inParallel, patienceMs, times } from "../bench/loads/bulk.ts";
import { longName, repeat } from "./fill.ts";
import type { Fill, Target } from "./fill.ts";

const name = "topic";

function topicsOf<Partition>(partition: t.Type<Partition>) {
  return t.list(t.struct({ name: t.string, partitions: t.list(partition) }));
}

/** Version 0. */
const joinGroup = {
  key: 11,
  request: t.struct({
    group: t.string,
    sessionMs: t.int32,
    member: t.string,
    type: t.string,
    protocols: t.list(t.struct({ name: t.string, metadata: t.bytes })),
  }),
  response: t.struct({
    errorCode: t.int16,
    generation: t.int32,
    protocol: t.string,
    leader: t.string,
    member: t.string,
    members: t.list(t.struct({ id: t.string, metadata: t.bytes })),
  }),
};

/** Version 2. */
const offsetCommit = {
  key: 8,
  request: t.struct({
    group: t.string,
    generation: t.int32,
    member: t.string,
    retentionMs: t.int64,
    topics: topicsOf(t.struct({ index: t.int32, offset: t.int64, note: t.string })),
  }),
  response: t.struct({ topics: topicsOf(t.struct({ index: t.int32, errorCode: t.int16 })) }),
};

/** Version 3. */
const produce = {
  key: 0,
  request: t.struct({
    transaction: t.nullableString,
    acks: t.int16,
    timeoutMs: t.int32,
    topics: topicsOf(t.struct({ index: t.int32, batch: t.bytes })),
  }),
  response: t.struct({
    topics: topicsOf(
      t.struct({ index: t.int32, errorCode: t.int16, offset: t.int64, timeMs: t.int64 }),
    ),
    throttleMs: t.int32,
  }),
};

function check(answers: readonly { readonly errorCode: number }[]): void {
  const refused = answers.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) throw new Error(`Kafka's error ${refused.errorCode}`);
}

async function connect({ kafkaAddr, atEnd }: Target): Promise<RawClient> {
  const client = await RawClient.connect(kafkaAddr);
  atEnd(() => client.close());
  return client;
}

async function createTopic({ kafkaAddr }: Target, numPartitions: number): Promise<void> {
  const options = { logLevel: logLevel.NOTHING, connectionTimeout: patienceMs };
  const admin = new Kafka({ brokers: [kafkaAddr], ...options }).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: name, numPartitions }] });
  await admin.disconnect();
}

/** A call adds an erasure to each partition. None is done until its tombstone is a day old. */
const erasures: Fill = async (target) => {
  await createTopic(target, 20);
  await target.stage.log(name, { keys: true });
  const client = new Client({ servers: [target.stage.leader.rpcAddr] });
  target.atEnd(async () => client.close());
  await repeat(5000, async (at) => client.log(name).erase(longName(at), { timeoutMs: patienceMs }));
};

const offsets: Fill = async (target) => {
  await createTopic(target, 50);
  const client = await connect(target);
  const partitions = times(50, (index) => ({ index, offset: 0, note: longName(index, 4096) }));
  const commit = { generation: -1, member: "", retentionMs: -1, topics: [{ name, partitions }] };
  for (let at = 0; at < 200; at += 1) {
    const { topics } = await client.ask(offsetCommit, 2, { group: longName(at), ...commit });
    check(topics.flatMap((topic) => topic.partitions));
  }
};

const groups: Fill = async (target) => {
  const clients: RawClient[] = [];
  await repeat(2048, async () => clients.push(await connect(target)));
  // A member counts for about 1600 bytes besides its metadata.
  const protocols = [{ name: "p", metadata: Buffer.alloc(1790) }];
  const join = { sessionMs: 30 * 60_000, member: "", type: "other", protocols };
  await Promise.all(
    clients.map(async (client, first) => {
      for (let at = first; at < 10_000; at += clients.length)
        check([await client.ask(joinGroup, 0, { group: longName(at), ...join })]);
    }),
  );
};

const producers: Fill = async (target) => {
  await createTopic(target, 64);
  await inParallel({ count: 512, atOnce: 16 }, async (id) => {
    const client = await connect(target);
    for (let sequence = 0; sequence < appendCountMax; sequence += 1) {
      const batch = batchOf([recordWith("x")], { producer: { id, epoch: 0, sequence } });
      const topics = [{ name, partitions: times(64, (index) => ({ index, batch })) }];
      const request = { transaction: null, acks: -1, timeoutMs: patienceMs, topics };
      check((await client.ask(produce, 3, request)).topics.flatMap((topic) => topic.partitions));
    }
    client.close();
  });
};

export const kafkaFills: Readonly<Record<string, Fill>> = {
  "100 000 erasures that aren't done": erasures,
  "32 768 pairs of a Kafka producer and a partition": producers,
  "10 000 Kafka offsets, each with 4 KiB of metadata": offsets,
  "10 000 Kafka groups with 32 MiB of members, on 2048 connections": groups,
};
