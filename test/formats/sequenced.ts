/** An idempotent producer of Kafka whose sequence numbers the caller chooses. */
import * as t from "../../src/kafka/wire/types.ts";
import { RawClient } from "../e2e/kafka/raw-client.ts";
import { batchOf, recordWith } from "../support/kafka-batches.ts";

const byTopic = <Item>(item: t.Type<Item>) =>
  t.list(t.struct({ name: t.string, parts: t.list(item) }));

/** Version 3. */
const produceApi = {
  key: 0,
  request: t.struct({
    transaction: t.nullableString,
    acks: t.int16,
    timeoutMs: t.int32,
    topics: byTopic(t.struct({ index: t.int32, batch: t.bytes })),
  }),
  response: t.struct({
    topics: byTopic(t.struct({ index: t.int32, code: t.int16, offset: t.int64, timeMs: t.int64 })),
    throttleMs: t.int32,
  }),
};

/** Sends a record with a binary key and one with a null value to partition 1 of a topic. */
export async function sendPair(
  kafkaAddr: string,
  topic: string,
  terms: { readonly epoch: number; readonly sequence: number },
): Promise<{ readonly code: number; readonly offset: number } | undefined> {
  const records = [
    recordWith(`pair ${String(terms.sequence)}`, { key: Buffer.of(0xff, 0) }),
    recordWith("", { key: Buffer.from("gone"), value: null }),
  ];
  const batch = batchOf(records, { producer: { id: 7, ...terms } });
  const topics = [{ name: topic, parts: [{ index: 1, batch }] }];
  const client = await RawClient.connect(kafkaAddr);
  try {
    const request = { transaction: null, acks: -1, timeoutMs: 30_000, topics };
    return (await client.ask(produceApi, 3, request)).topics[0]?.parts[0];
  } finally {
    client.close();
  }
}
