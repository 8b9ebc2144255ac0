/** A real node goes on serving, whatever a connection sends it. */
import { once } from "node:events";

import { afterAll, beforeAll, expect, test } from "vitest";

import { codes } from "../../../src/kafka/wire/codes.ts";
import * as t from "../../../src/kafka/wire/types.ts";
import { SeededRandom } from "../../../src/testing/seeded-random.ts";
import type { TestCluster } from "../../support/cluster/harness.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { randomRequest, tables } from "../../unit/kafka/random-requests.ts";
import { kafkaAddrOf, startKafkaCluster } from "./kafka-cluster.ts";
import { decodeResponse, encodeRequest, framed, RawClient } from "./raw-client.ts";

let cluster: TestCluster;
let witness: RawClient;
showLogsOnFailure(() => cluster);

const connectionsMax = 20;
const connect = async (): Promise<RawClient> => RawClient.connect(kafkaAddrOf(cluster.node(0)));
const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");
const apiVersions = {
  key: 18,
  request: t.struct({}),
  response: t.struct({
    errorCode: t.int16,
    apis: t.list(t.struct({ key: t.int16, first: t.int16, last: t.int16 })),
  }),
};

beforeAll(async () => {
  const flags = ["--kafka-connections-max", String(connectionsMax)];
  cluster = await startKafkaCluster({ nodeCount: 1, flags });
  witness = await connect();
  await witness.ask(apiVersions, 0, {});
});

afterAll(async () => {
  witness.close();
  await cluster.close();
});

test.each([
  ["a negative size", hex("ffffffff 0003")],
  ["a size of 2 GiB", hex("7fffffff 0000")],
  ["a Metadata request of 3 MiB", hex("00300000 0003")],
  ["an HTTP request", Buffer.from("GET / HTTP/1.1\r\n\r\n")],
  ["an API of transactions", framed(hex("0018 0000 00000001 ffff"))],
  ["a list that isn't there", framed(hex("0003 0001 00000001 ffff 00000005"))],
])("%s closes only its own connection", async (_, bytes) => {
  const client = await connect();
  client.socket.write(bytes);
  expect(await client.receive()).toBeUndefined();
  expect((await witness.ask(apiVersions, 0, {})).errorCode).toBe(codes.none);
});

test("the log says why a connection was closed", async () => {
  await until("the event", async () => {
    expect(cluster.node(0).log(Infinity)).toMatch(/"malformed".*The API 24 isn't supported/);
    return true;
  });
});

test("a newer ApiVersions gets the offer in the form of version 0", async () => {
  const { errorCode, apis } = await witness.ask(apiVersions, 9, {});
  expect(errorCode).toBe(codes.unsupportedVersion);
  expect(apis).toContainEqual({ key: 18, first: 0, last: 3 });
});

test("connections beyond the limit are closed, and their places come back", async () => {
  const isServed = async (client: RawClient): Promise<boolean> =>
    (await client.ask(apiVersions, 0, {}).catch(() => undefined)) !== undefined;
  const clients: RawClient[] = [];
  while (clients.length < connectionsMax + 5) clients.push(await connect());
  const served = (await Promise.all(clients.map(isServed))).filter(Boolean);
  expect(served.length).toBeLessThan(connectionsMax);
  for (const client of clients) client.close();
  await until("a free place", async () => {
    const client = await connect();
    return (await isServed(client).finally(() => client.close())) || undefined;
  });
});

test("well-formed requests with senseless contents get well-formed answers", async () => {
  const count = Number(process.env["PROGLOG_KAFKA_REQUESTS"] ?? 600);
  const apis = [...tables.values()].filter(({ name }) => !name.startsWith("Sasl"));
  const random = new SeededRandom(count);
  // These may wait for long, or never be answered.
  const unwaiting = { waitMs: 0, acks: 1, sessionTimeoutMs: 100, rebalanceTimeoutMs: 1 };
  for (let left = count; left > 0; left -= 1) {
    const { api, version, request } = randomRequest(random, apis);
    if (api.name === "JoinGroup" && left % 8 !== 0) continue;
    const asked = { ...(request as object), ...unwaiting };
    await witness.ask(api, version, asked).catch((cause: unknown) => {
      throw new Error(`${api.name} ${version}: ${JSON.stringify(asked)}`, { cause });
    });
  }
  expect(cluster.node(0).log(Infinity)).not.toContain('"cause":"failed"');
});

test("a node that stops answers the Fetch that waits, and exits", async () => {
  const fetch = tables.get(1);
  if (fetch === undefined) throw new Error("Fetch isn't offered");
  const partitions = [{ index: 0, offset: 0, bytesMax: 1000 }];
  const request = {
    waitMs: 300_000,
    bytesMin: 1,
    bytesMax: 1000,
    topics: [{ name: "default", partitions }],
  };
  // The answer to the first request shows that the node has both.
  const both = [encodeRequest(apiVersions, 0, {}), encodeRequest(fetch, 4, request)];
  witness.socket.write(Buffer.concat(both.map(framed)));
  await witness.receive();
  const closed = once(witness.socket, "close");
  expect(await cluster.node(0).terminate()).toEqual({ code: 0, signal: null });
  const answer = decodeResponse(fetch, 4, (await witness.receive()) ?? Buffer.alloc(0));
  expect(answer).toMatchObject({ topics: [{ name: "default" }] });
  await closed;
});
