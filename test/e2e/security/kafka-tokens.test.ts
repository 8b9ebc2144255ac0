/** Kafka's clients sign in with JWTs, and renew them while they run. */
import { afterAll, beforeAll, expect, test } from "vitest";

import { acceptedFor, shop, shopContent, shopToken } from "../../support/security/provider.ts";
import { kafkaJs, needPython, outputOf, pythonSources } from "../kafka/kafka-cluster.ts";
import { signIn, startGuarded } from "./guarded-cluster.ts";
import type { GuardedCluster } from "./guarded-cluster.ts";

let cluster: GuardedCluster;
/** How long the node accepts each token. */
const lifeMs = 3000;

beforeAll(async () => {
  cluster = await startGuarded(shopContent);
});
afterAll(async () => cluster.close());

const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);

test("a session lasts as long as its token, and only its own caller renews it", async () => {
  const { leader } = cluster;
  const tokenFor = async (sub: string, ms: number) =>
    shopToken({ sub, ...acceptedFor(ms), groups: "x".repeat(5500) });
  const { client } = await signIn(leader, await tokenFor("ann", lifeMs));
  const { sessionLifetimeMs } = await signIn(leader, await tokenFor("ann", 630_000), client);
  expect(sessionLifetimeMs).toSatisfy((ms: number) => ms > 500_000 && ms <= 600_000);
  const idle = await signIn(leader, await tokenFor("ann", lifeMs));
  expect([idle.errorCode, await idle.client.receive()]).toEqual([0, undefined]);
  expect((await signIn(leader, await tokenFor("bob", 630_000), client)).errorCode).toBe(58);
});

const program = `
import base64, hmac, json, sys, time
from confluent_kafka import Consumer, Producer
life, topic = ${lifeMs / 1000}, sys.argv[2]
def text(data): return base64.urlsafe_b64encode(data).rstrip(b"=")
def token(_):
    claims = {"iss": "shop", "aud": "proglog", "exp": time.time() + life - 30}
    body = b".".join(text(json.dumps(part).encode()) for part in [{"alg": "HS256"}, claims])
    signature = text(hmac.digest(b"${shop.secret}", body, "sha256"))
    return (body + b"." + signature).decode(), time.time() + life * 0.7
settings = {"bootstrap.servers": sys.argv[1], "security.protocol": "SASL_PLAINTEXT",
    "sasl.mechanism": "OAUTHBEARER", "oauth_cb": token, "reconnect.backoff.max.ms": 200}
producer = Producer({**settings, "enable.idempotence": True})
consumer = Consumer({**settings, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
count, got, end = 0, [], time.time() + 3.5 * life
while time.time() < end or count - 1 not in got:
    if time.time() < end:
        producer.produce(topic, str(count))
        count += 1
    producer.poll(0)
    got += [int(one.value()) for one in consumer.consume(100, 0.05) if not one.error()]
producer.flush()
consumer.close()
print(json.dumps([count, got]))`;

// Debian's release can't sign in again, so the node closes its connections, and it reconnects.
test.concurrent.for(pythonSources)(
  "librdkafka from %s loses and doubles nothing",
  async (source, context) => {
    const python = needPython(context, source);
    await cluster.admin.createLog(source);
    const output = await outputOf(python, ["-", cluster.leader.kafkaAddr ?? "", source], program);
    const [count, got] = JSON.parse(output) as [number, number[]];
    expect(got).toEqual(upTo(count));
    expect(await cluster.admin.log(source).endOffset()).toBe(count);
  },
);

test.concurrent(
  "kafkajs loses and doubles nothing across three expiries",
  async ({ expect, onTestFinished }) => {
    const topic = "kafkajs";
    await cluster.admin.createLog(topic);
    const oauthBearerProvider = async () => ({ value: await shopToken(acceptedFor(lifeMs)) });
    const kafka = kafkaJs([cluster.leader.kafkaAddr ?? ""], {
      sasl: { mechanism: "oauthbearer", oauthBearerProvider },
      reauthenticationThreshold: 0,
    });
    const [producer, consumer] = [
      kafka.producer(),
      kafka.consumer({ groupId: topic, maxWaitTimeInMs: 200 }),
    ];
    for (const one of [producer, consumer]) onTestFinished(async () => one.disconnect());
    const got: number[] = [];
    await producer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachMessage: async ({ message }) => void got.push(Number(message.value)),
    });
    let count = 0;
    for (const endMs = Date.now() + 3.5 * lifeMs; Date.now() < endMs; count += 1) {
      await producer.send({ topic, messages: [{ value: String(count) }] });
      await expect.poll(() => got, { timeout: 30_000 }).toContain(count);
    }
    expect(got).toEqual(upTo(count));
    expect(await cluster.admin.log(topic).endOffset()).toBe(count);
  },
);
