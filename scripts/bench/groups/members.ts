/** The members of a consumer group, with proglog's client or with kafkajs. */
import { Kafka, logLevel } from "kafkajs";

import { Client } from "../../../src/index.ts";

/** Gets the values of a batch. The member commits the batch when it resolves. */
export type Handler = (values: readonly Buffer[]) => Promise<void>;

/** Starts a member with a client of its own. @returns A function that stops it gracefully. */
export type Join = (group: string, handle: Handler) => Promise<() => Promise<void>>;

export interface GroupSide {
  readonly name: string;
  readonly join: Join;
  /** Appends one record for each value. Each has one of 2000 keys. */
  readonly append: (values: readonly Buffer[]) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

/** Kafka's groups can't use more members than this. */
export const partitionCount = 12;
const keyCount = 2000;

function keyed(): (value: Buffer) => { key: string; value: Buffer } {
  let count = 0;
  return (value) => ({ key: `vehicle-${count++ % keyCount}`, value });
}

export async function sharedSide(servers: string[], log: string): Promise<GroupSide> {
  const writer = new Client({ servers });
  await writer.createLog(log);
  const recordOf = keyed();
  const join: Join = async (cursor, handle) => {
    const client = await Client.connect({ servers });
    const stopping = new AbortController();
    const options = { cursor, shared: true, follow: true, signal: stopping.signal };
    const run = async (): Promise<void> => {
      for await (const batch of client.log(log).batches(options)) {
        await handle(batch.map(({ value }) => value));
        await batch.at(-1)?.commit();
      }
    };
    const ended = run().catch((error: unknown) => {
      if (!stopping.signal.aborted) throw error;
    });
    return async () => {
      stopping.abort();
      await ended;
      await client.close();
    };
  };
  return {
    name: "shared cursor",
    join,
    append: async (values) => writer.log(log).produceBatch(values.map(recordOf)),
    close: async () => writer.close(),
  };
}

/** Its members have the default settings of kafkajs, except for the size of a batch. */
export async function kafkaSide(brokers: string[], topic: string): Promise<GroupSide> {
  process.env["KAFKAJS_NO_PARTITIONER_WARNING"] = "1";
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  const admin = kafka.admin();
  await admin.createTopics({ topics: [{ topic, numPartitions: partitionCount }] });
  await admin.disconnect();
  const producer = kafka.producer();
  await producer.connect();
  const recordOf = keyed();
  const join: Join = async (groupId, handle) => {
    // About 1000 records, as in a batch of proglog's client.
    const consumer = kafka.consumer({ groupId, maxBytesPerPartition: 128 * 1024 });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachBatch: async ({ batch }) => handle(batch.messages.flatMap(({ value }) => value ?? [])),
    });
    return async () => consumer.disconnect();
  };
  return {
    name: `kafkajs, ${partitionCount} partitions`,
    join,
    append: async (values) => producer.send({ topic, messages: values.map(recordOf) }),
    close: async () => producer.disconnect(),
  };
}
