/**
 * Writes a record with @platformatic/kafka, and then reads the topic in a group.
 * Arguments: the brokers, the topic, and how many records to print.
 */
import {
  Admin,
  Consumer,
  Producer,
  stringDeserializers,
  stringSerializers,
} from "@platformatic/kafka";

const [brokers, topic, count] = process.argv.slice(2);
const common = { clientId: "platformatic", bootstrapBrokers: brokers.split(",") };

const admin = new Admin(common);
if (!(await admin.listTopics()).includes(topic)) throw new Error(`${topic} isn't listed`);
await admin.close();

const producer = new Producer({ ...common, serializers: stringSerializers, idempotent: true });
const message = { topic, key: "platformatic", value: "grüße", headers: { by: "platformatic" } };
await producer.send({ messages: [message], compression: "snappy" });
await producer.close();

const consumer = new Consumer({
  ...common,
  groupId: "platformatic",
  deserializers: stringDeserializers,
});
const stream = await consumer.consume({ topics: [topic], mode: "earliest", maxWaitTime: 100 });
let left = Number(count);
for await (const { key, value, headers } of stream) {
  console.log(`${key} ${value} by=${headers.get("by")}`);
  if (--left === 0) break;
}
await consumer.close(true);
