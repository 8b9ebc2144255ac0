/** TLS, SASL PLAIN and the permissions of the access file on the Kafka port. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";

import kafkajs from "kafkajs";
import type { Admin, KafkaConfig } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { requireAddress } from "../../../src/wire/addresses.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { savedIn, TestAuthority } from "../../support/security/certificates.ts";
import type { TlsParts } from "../../support/security/certificates.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";
import { brokersOf, kafkaJs, kcat, needKafkaTools, python } from "./kafka-cluster.ts";

let cluster: TestCluster;
let authority: TestAuthority;
let files: TlsParts;
const directory = mkdtempSync(join(tmpdir(), "proglog-kafka-"));
const accessFile = join(directory, "access.json");
showLogsOnFailure(() => cluster);

const shopToken = "shop-token-for-tests";
const tokens = [
  ...accessContent.tokens,
  { name: "shop", right: "admin", token: shopToken, logs: ["shop-*"] },
  { name: "orders", right: "write", certificate: "orders.example" },
];

function withToken(password: string): Partial<KafkaConfig> {
  return { ssl: { ca: authority.ca }, sasl: { mechanism: "plain", username: "any", password } };
}

const noRetry = { retry: { retries: 0 } };

async function adminWith(config: Partial<KafkaConfig>): Promise<Admin> {
  const admin = kafkaJs(brokersOf(cluster), config).admin();
  onTestFinished(async () => admin.disconnect());
  await admin.connect();
  return admin;
}

async function produce(config: Partial<KafkaConfig>, topic: string): Promise<void> {
  const producer = kafkaJs(brokersOf(cluster), config).producer();
  onTestFinished(async () => producer.disconnect());
  await producer.connect();
  await producer.send({ topic, messages: [{ value: "hello" }] });
}

async function untilServing(): Promise<void> {
  await until("a leader", async () => {
    const admin = kafkaJs(brokersOf(cluster), {
      ...withToken(tokenOf("admin")),
      ...noRetry,
    }).admin();
    await admin.connect();
    const topics = ["orders", "shop-1"].map((topic) => ({ topic }));
    return admin.createTopics({ topics }).finally(async () => admin.disconnect());
  });
}

beforeAll(async () => {
  authority = await TestAuthority.make();
  files = savedIn(directory, await authority.node());
  writeFileSync(accessFile, JSON.stringify({ tokens }), { mode: 0o600 });
  cluster = new TestCluster();
  const node = await cluster.prepare([
    ...["--kafka-addr", `127.0.0.1:${await freePort()}`, "--access-file", accessFile],
    ...["--tls-ca", files.ca, "--tls-cert", files.cert, "--tls-key", files.key],
  ]);
  node.start();
  await untilServing();
});

afterAll(async () => {
  await cluster.close();
  rmSync(directory, { recursive: true, force: true });
});

test("a wrong token and another mechanism are refused with the reason", async () => {
  await expect(adminWith(withToken("not-a-token-of-the-file"))).rejects.toThrow(
    "The token isn't in this node's access file.",
  );
  const sasl = { mechanism: "scram-sha-256", username: "any", password: tokenOf("admin") } as const;
  await expect(adminWith({ ssl: { ca: authority.ca }, sasl, ...noRetry })).rejects.toThrow(
    "does not support the requested SASL mechanism",
  );
});

test("callers without TLS, without proof or with a bad certificate learn nothing", async () => {
  const stranger = await (await TestAuthority.make()).client();
  const cases: [Partial<KafkaConfig>, string][] = [
    [{ ...withToken(tokenOf("admin")), ssl: false }, "This port requires TLS."],
    [{ ssl: { ca: authority.ca } }, "The caller needs a known certificate"],
    [{ ssl: { ...stranger, ca: authority.ca } }, "isn't signed by a CA"],
    [{ ssl: await authority.client("orders.example", { isExpired: true }) }, "has expired"],
  ];
  for (const [config, reason] of cases) {
    const listed = adminWith({ ...config, ...noRetry }).then(async (admin) => admin.listTopics());
    await expect(listed).rejects.toThrow();
    await until(reason, async () => cluster.node(0).log(Infinity).includes(reason) || undefined);
  }
});

test("a certificate gives its right, without SASL", async () => {
  const ssl = await authority.client("orders.example");
  await produce({ ssl }, "orders");
  await expect(
    (await adminWith({ ssl })).deleteTopics({ topics: ["orders"] }),
  ).rejects.toMatchObject({ type: "TOPIC_AUTHORIZATION_FAILED" });
});

test("a reader can't write, and only an administrator creates topics on demand", async () => {
  await expect(produce(withToken(tokenOf("read")), "orders")).rejects.toMatchObject({
    type: "TOPIC_AUTHORIZATION_FAILED",
  });
  await expect(produce({ ...withToken(tokenOf("write")), ...noRetry }, "fresh")).rejects.toThrow(
    "does not host this topic",
  );
  await produce(withToken(tokenOf("admin")), "fresh");
});

test("a token for some logs sees and changes only their topics", async () => {
  const admin = await adminWith(withToken(shopToken));
  await admin.createPartitions({ topicPartitions: [{ topic: "shop-1", count: 2 }] });
  expect(await admin.listTopics()).toEqual(["shop-1"]);
  const refused = { type: "TOPIC_AUTHORIZATION_FAILED" };
  // The answer doesn't show whether the topic exists.
  for (const name of ["orders", "missing"]) {
    await expect(admin.fetchTopicMetadata({ topics: [name] })).rejects.toMatchObject(refused);
    const resources = [{ type: kafkajs.ConfigResourceTypes.TOPIC, name }];
    const described = admin.describeConfigs({ resources, includeSynonyms: false });
    await expect(described).rejects.toMatchObject(refused);
  }
  const created = admin.createTopics({ topics: [{ topic: "other" }] });
  await expect(created).rejects.toMatchObject({ errors: [refused] });
});

test("kcat and Python, which sends its token without a header, sign in", async (context) => {
  needKafkaTools(context);
  const settings = ["security.protocol=SASL_SSL", `ssl.ca.location=${files.ca}`];
  const sasl = ["sasl.mechanism=PLAIN", "sasl.username=any", `sasl.password=${shopToken}`];
  const words = [...settings, ...sasl].flatMap((setting) => ["-X", setting]);
  await kcat(brokersOf(cluster), [...words, "-P", "-t", "shop-1", "-p", "0"], "secret\n");
  const source = `
import kafka, sys
consumer = kafka.KafkaConsumer("shop-1", bootstrap_servers=sys.argv[1], api_version=(2, 5),
    security_protocol="SASL_SSL", ssl_cafile="${files.ca}", auto_offset_reset="earliest",
    sasl_mechanism="PLAIN", sasl_plain_username="any", sasl_plain_password="${shopToken}")
print(next(consumer).value.decode())`;
  expect(await python(brokersOf(cluster), source)).toBe("secret\n");
});

test("a new certificate is used without a restart", async () => {
  const renewed = await authority.node();
  savedIn(directory, renewed);
  const address = requireAddress(brokersOf(cluster).join(), "the broker");
  await until("the new certificate", async () => {
    const socket = connect({ ...address, ca: authority.ca });
    await once(socket, "secureConnect");
    const shown = socket.getPeerCertificate().fingerprint256;
    socket.destroy();
    return shown === new X509Certificate(renewed.cert).fingerprint256 || undefined;
  });
});

test("a token that was taken out of the file stops working without a restart", async () => {
  const admin = await adminWith(withToken(shopToken));
  await admin.listTopics();
  const kept = tokens.filter(({ name }) => name !== "shop");
  writeFileSync(accessFile, JSON.stringify({ tokens: kept }));
  await expect
    .poll(async () => admin.listTopics().then(String, String), { timeout: 20_000 })
    .toContain("isn't in this node's access file");
});
