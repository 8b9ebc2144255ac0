/** Many followers of keys, at a node with few streams and through a gateway. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { deadlineMs } from "../../support/cluster/poll.ts";

const streamsMax = 12;
const patience = { timeout: deadlineMs };
let cluster: TestCluster;
let writer: Client;

beforeAll(async () => {
  cluster = await TestCluster.start({ nodeCount: 1, flags: ["--streams-max", `${streamsMax}`] });
  writer = new Client({ servers: [cluster.node(0).rpcAddr] });
});

afterAll(async () => {
  await writer.close();
  await cluster.close();
});

/** Follows this many keys of a new log. `say` appends a record for each of them. */
async function crowd(server: string, name: string, count: number) {
  await writer.createLog(name, { keys: true });
  const warnings: string[] = [];
  const options = { servers: [server], onWarning: (text: string) => void warnings.push(text) };
  const isHttp = server.startsWith("http");
  const client = isHttp ? (new HttpClient(options) as unknown as Client) : new Client(options);
  onTestFinished(async () => client.close());
  const log = client.log(name);
  const keys = Array.from({ length: count }, (_, at) => `chat-${at}`);
  const seen: string[] = [];
  const follow = async (key: string): Promise<void> => {
    for await (const one of log.consume({ key, follow: true })) seen.push(`${key} ${one.text()}`);
  };
  for (const key of keys) follow(key).catch((error: unknown) => seen.push(String(error)));
  const say = async (): Promise<unknown> =>
    writer.log(name).produceBatch(keys.map((key) => ({ key, value: key })));
  return { log, keys, seen, warnings, say };
}

test.each(["rpcAddr", "httpUrl"] as const)("followers at %s crowd out nothing", async (address) => {
  const { log, seen, warnings, say } = await crowd(cluster.node(0)[address], address, 15);
  await say();
  await expect.poll(() => seen.length, patience).toBe(streamsMax);
  await log.stream("order").update(() => "placed");
  const table = await log.table();
  await log.stream("order").update(() => "paid");
  await table.waitFor(16);
  expect(table.get("order")?.text()).toBe("paid");
  await table.close();
  await expect.poll(() => warnings, patience).toEqual([expect.stringContaining("--streams-max")]);
  const { findings } = await writer.cluster.explain();
  expect(findings.map(({ code }) => code)).toContain("streams-full");
  expect(cluster.logs()).toContain("streams-refused");
});

test("a gateway serves more followers than its member has streams, across a restart", async () => {
  const node = cluster.node(0);
  const gateway = await GatewayProcess.start(cluster.directory, [node.rpcAddr]);
  onTestFinished(async () => gateway.close());
  await gateway.untilReady();
  const { keys, seen, say } = await crowd(gateway.httpUrl, "chats", 40);
  await say();
  await expect.poll(() => seen.length, patience).toBe(40);
  await node.kill9();
  node.start();
  await say();
  await expect.poll(() => seen.length, patience).toBe(80);
  expect(seen.sort()).toEqual([...keys, ...keys].map((key) => `${key} ${key}`).sort());
});
