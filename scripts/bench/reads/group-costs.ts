/**
 * What a consumer group costs per record of a backlog, with the node and all consumers together.
 * Each group reads the backlog once to settle and warm up, and is then rewound and measured.
 */
import { kafkaAddrOf, kafkaJs } from "../../../test/e2e/kafka/kafka-cluster.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { times } from "../loads/bulk.ts";
import { costOf, inBulk } from "./stage.ts";
import type { Stage } from "./stage.ts";

export const largeGroup = 48;
const waiting = { timeoutMs: 10 * 60_000, everyMs: 50 };

async function untilTrue(what: string, isTrue: () => boolean): Promise<void> {
  await until(what, async () => Promise.resolve(isTrue() || undefined), waiting);
}

export interface Backlog {
  readonly log: string;
  readonly count: number;
  readonly bytes: number;
}

/** Each consumer has a client of its own, and commits every batch. */
export async function sharedCost(stage: Stage, { log, count }: Backlog, size: number) {
  const cursor = `of-${size}`;
  const own = stage.client.log(log);
  const stopping = new AbortController();
  const { signal } = stopping;
  let got = 0;
  const consume = async (): Promise<void> => {
    await using client = stage.newClient();
    const options = { cursor, shared: true, follow: true, start: "latest", signal } as const;
    for await (const batch of client.log(log).batches(options)) {
      await batch.at(-1)?.commit();
      got += batch.length;
    }
  };
  const ended = Promise.allSettled(times(size, consume));
  const isEven = async (): Promise<true | undefined> => {
    const shares = (await own.cursor(cursor)).consumers?.map(({ shardCount }) => shardCount) ?? [];
    const isWhole = shares.length === size && shares.reduce((sum, one) => sum + one) === 256;
    return (isWhole && Math.max(...shares) - Math.min(...shares) <= 1) || undefined;
  };
  const readAgain = async (): Promise<void> => {
    got = 0;
    await own.setCursor(cursor, "earliest", { reset: true });
    await untilTrue("the group to read the log", () => got >= count);
  };
  await until("even shares", isEven, waiting);
  await readAgain();
  await until("no lag", async () => (await own.cursor(cursor)).lag === 0 || undefined, waiting);
  const cost = await costOf(stage, readAgain);
  stopping.abort();
  await ended;
  return cost / count;
}

/** The same records in a topic with one partition for each consumer. */
export async function kafkaCost(stage: Stage, { log, count, bytes }: Backlog): Promise<number> {
  const topic = `${log}-topic`;
  process.env["KAFKAJS_NO_PARTITIONER_WARNING"] = "1";
  const kafka = kafkaJs([kafkaAddrOf(stage.node)]);
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await admin.createTopics({ topics: [{ topic, numPartitions: largeGroup }] });
  await producer.connect();
  await inBulk(count, async (messages) => producer.send({ topic, messages }), bytes);
  let got = 0;
  const partitions: number[][] = times(largeGroup, () => []);
  const consumers = partitions.map(() => kafka.consumer({ groupId: topic, maxWaitTimeInMs: 1000 }));
  const join = async (consumer: (typeof consumers)[number], nth: number): Promise<void> => {
    consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
      partitions[nth] = payload.memberAssignment[topic] ?? [];
    });
    await consumer.subscribe({ topic });
    await consumer.run({
      eachBatch: async ({ batch }) => Promise.resolve(void (got += batch.messages.length)),
    });
  };
  const readAgain = async (): Promise<void> => {
    got = 0;
    for (const [nth, consumer] of consumers.entries())
      consumer.seek({ topic, partition: partitions[nth]?.[0] ?? 0, offset: "0" });
    await untilTrue("the group to read the topic", () => got >= count);
  };
  await Promise.all(consumers.map(join));
  await untilTrue("one partition each", () => partitions.every(({ length }) => length === 1));
  await readAgain();
  const cost = await costOf(stage, readAgain);
  await Promise.all([admin, producer, ...consumers].map(async (one) => one.disconnect()));
  return cost / count;
}
