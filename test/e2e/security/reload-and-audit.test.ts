/** A changed access file at running servers, and what their audit trail says. */
import { Client as GrpcClient, Metadata } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { ClusterServiceClient } from "../../../src/gen/cluster/v1/cluster.ts";
import { Client } from "../../../src/index.ts";
import type { Tables } from "../../../src/kafka/wire/messages.ts";
import { formatVersionMax } from "../../../src/storage/checkpoint/checkpoint.ts";
import { bindings } from "../../../src/wire/bindings.ts";
import { credentialsWith } from "../../../src/wire/credentials.ts";
import { forwardedKey } from "../../../src/wire/node-connection.ts";
import { shopContent, shopToken } from "../../support/security/provider.ts";
import { tokenOf } from "../../support/security/tokens.ts";
import { tables } from "../../unit/kafka/random-requests.ts";
import { kafkaJs } from "../kafka/kafka-cluster.ts";
import { ask, signIn, startGuarded } from "./guarded-cluster.ts";
import type { GuardedCluster } from "./guarded-cluster.ts";

let cluster: GuardedCluster;
const leaked = { name: "leaked", right: "write", token: "a-leaked-token-for-tests" };
const patience = { timeout: 20_000 };
const same = (bytes: Buffer): Buffer => bytes;

beforeAll(async () => {
  cluster = await startGuarded({ ...shopContent, tokens: [...shopContent.tokens, leaked] });
});
afterAll(async () => cluster.close());

/** The audit lines that some work causes, each as one text. */
async function trailOf(work: () => Promise<unknown>): Promise<string[]> {
  const from = cluster.output.length;
  await work();
  const lines = cluster.output.slice(from).filter(({ event }) => event === "audit");
  for (const { address } of lines) expect(address).toBe("127.0.0.1");
  const names = ["server", "protocol", "caller", "operation", "log", "name", "result"];
  return lines.map((line) =>
    names
      .flatMap((name) => line[name] ?? [])
      .map(String)
      .join(" "),
  );
}

function kafkaAdmin(password: string) {
  const sasl = { mechanism: "plain", username: "any", password } as const;
  const admin = kafkaJs([cluster.follower.kafkaAddr ?? ""], { sasl }).admin();
  onTestFinished(async () => admin.disconnect());
  return admin;
}

async function deleteOverGrpc(address: string, token: string, metadata = new Metadata()) {
  const { path, encodeRequest } = bindings.deleteLog;
  const client = new GrpcClient(address, credentialsWith({ token }));
  await new Promise((resolve) =>
    client.makeUnaryRequest(path, same, same, encodeRequest({ log: "old" }), metadata, resolve),
  );
  client.close();
}

test("each way to delete a log gives one line, at the first server, and so does a refusal", async () => {
  const { leader, follower, gateway, admin } = cluster;
  const asRelay = new Metadata();
  asRelay.set(forwardedKey, "1");
  const ways: Record<string, (token: string) => Promise<unknown>> = {
    "gateway http": async (token) => ask(gateway, "/logs/old", token, { method: "DELETE" }),
    "follower http": async (token) => ask(follower, "/logs/old", token, { method: "DELETE" }),
    "follower grpc": async (token) => deleteOverGrpc(follower.rpcAddr, token),
    "leader grpc": async (token) => deleteOverGrpc(leader.rpcAddr, token, asRelay),
    "leader kafka": async (token) =>
      kafkaAdmin(token)
        .deleteTopics({ topics: ["old"] })
        .catch(String),
  };
  for (const [way, remove] of Object.entries(ways)) {
    await admin.createLog("old");
    const operation = way.endsWith("kafka") ? "DeleteTopics" : "deleteLog";
    expect(await trailOf(async () => remove(tokenOf("read")))).toEqual([
      expect.stringMatching(`^${way} reads ${operation} (old )?permission-denied$`),
    ]);
    expect(await trailOf(async () => remove(await shopToken({ sub: "ann" })))).toEqual([
      `${way} pages:ann ${operation} old ok`,
    ]);
  }
});

test("the trail has changes, failures and backups, but no reads, appends, keys or tokens", async () => {
  const send = async (method: string, path: string, body = {}) =>
    ask(cluster.gateway, `/logs/people${path}`, tokenOf("admin"), {
      method,
      body: JSON.stringify(body),
    });
  const trail = await trailOf(async () => {
    await send("DELETE", "");
    await send("PUT", "", { keys: true });
    await send("POST", "/data", { message: "private-value", key: "private-key" });
    await cluster.admin.log("people").read(0);
    await send("PUT", "/cursors/mailer", { offset: 0 });
    await send("DELETE", "/cursors/mailer");
    await kafkaAdmin(tokenOf("admin")).deleteGroups(["gone"]).catch(String);
    const client = new ClusterServiceClient(
      cluster.leader.rpcAddr,
      credentialsWith({ token: tokenOf("admin") }),
    );
    await client.backup({ format: formatVersionMax }).toArray();
    client.close();
    await send("POST", "/erasures", { key: "private-key" });
    await ask(cluster.gateway, "/Data?key=private-key", "private-wrong-token");
  });
  expect(trail).toEqual([
    "gateway http admins deleteLog people unknown-log",
    "gateway http admins putLog people ok",
    "gateway http admins changeCursor.put people mailer ok",
    "gateway http admins changeCursor.delete people mailer ok",
    "leader kafka admins DeleteGroups gone group-id-not-found",
    "leader grpc admins backup ok",
    "gateway http admins erase people ok",
    "gateway http read default unauthenticated",
  ]);
  expect(JSON.stringify(cluster.output)).not.toMatch(/private-|112,114,105|token-for-tests|eyJ/);
});

test("the trail has resets over each protocol, but not a reader's commits", async () => {
  await cluster.admin.createLog("bills");
  const bills = cluster.admin.log("bills");
  for (const value of "abc") await bills.produce(value);
  const put = async (body: object) =>
    ask(cluster.gateway, "/logs/bills/cursors/c", tokenOf("write"), {
      method: "PUT",
      body: JSON.stringify(body),
    });
  const { client } = await signIn(cluster.leader, tokenOf("write"));
  onTestFinished(() => client.close());
  const trail = await trailOf(async () => {
    for (const from of [0, 1, 2]) await put({ from, offset: from + 1 });
    await put({ from: 3, offset: 1, reset: true });
    await bills.setCursor("c", 0, { reset: true });
    for (const offset of [1, 2, 3, 0]) {
      const topics = [{ name: "bills", partitions: [{ index: 0, offset, note: "" }] }];
      await client.ask(tables.get(8) as Tables, 0, { groupId: "g", topics });
    }
  });
  expect(trail).toEqual([
    "gateway http writes changeCursor.put bills c ok",
    "leader grpc admins changeCursor.put bills c ok",
    "leader kafka writes OffsetCommit bills g ok",
    "leader kafka writes OffsetCommit bills g ok",
  ]);
});

test("with enforce: false, the trail says who would be refused, and nobody is", async () => {
  const open = await startGuarded({ ...shopContent, enforce: false });
  onTestFinished(open.close);
  const own = await shopToken({ sub: "ann", proglog: { logs: ["own"] } });
  const keyed = await shopToken({ sub: "bob", proglog: { keys: ["a"] } });
  for (const token of [undefined, "a.b.c", own, keyed, tokenOf("read"), await shopToken()])
    expect((await ask(open.gateway, "/Data", token)).status).toBe(200);
  const client = new Client({ servers: [open.leader.rpcAddr], token: own });
  await client.produce("new").finally(async () => client.close());
  const sasl = { mechanism: "plain", username: "any", password: tokenOf("read") } as const;
  for (const [topic, options] of Object.entries({ a: {}, b: { sasl } })) {
    const admin = kafkaJs([open.leader.kafkaAddr ?? ""], options).admin();
    await admin.createTopics({ topics: [{ topic }] }).finally(async () => admin.disconnect());
  }
  const lines = open.output
    .filter(({ result }) => String(result).startsWith("would-be-"))
    .map(({ protocol, caller, operation, log, result }) => [
      protocol,
      caller,
      operation,
      log,
      result,
    ]);
  expect(lines).toEqual([
    ["http", null, "read", "default", "would-be-unauthenticated"],
    ["http", "pages:ann", "read", "default", "would-be-permission-denied"],
    ["http", "pages:bob", "read", "default", "would-be-permission-denied"],
    ["grpc", "pages:ann", "produceBatch", "default", "would-be-permission-denied"],
    ["kafka", null, "SaslAuthenticate", null, "would-be-unauthenticated"],
    ["kafka", "reads", "CreateTopics", "b", "would-be-permission-denied"],
  ]);
});

test("a removed token loses its streams, waits and connections, and others keep theirs", async () => {
  const { leader, follower, gateway, admin } = cluster;
  const servers = [leader, follower, gateway];
  const follow = async (token: string) =>
    Promise.all(
      servers.map(async (server) =>
        ask(server, "/Data?limit=2", token, { headers: { accept: "text/event-stream" } }),
      ),
    );
  const client = new Client({ servers: [leader.rpcAddr], token: leaked.token });
  onTestFinished(async () => client.close());
  await client.produce("before");
  const loop = client.consume({ follow: true });
  await loop.next();
  const waiting = ask(gateway, "/Data?offset=1&wait=30s", leaked.token);
  const [lost, kept] = [await follow(leaked.token), await follow(await shopToken())];
  const [lostKafka, keptKafka] = [
    await signIn(leader, leaked.token),
    await signIn(leader, tokenOf("read")),
  ];

  await cluster.save(shopContent);
  const refused = { code: "unauthenticated" };
  await expect(loop.next()).rejects.toMatchObject(refused);
  for (const stream of lost) expect(await stream.text()).toMatch(/before.*unauthenticated/s);
  await expect(client.produce("too late")).rejects.toMatchObject(refused);
  expect((await waiting).status).toBe(401);
  expect(await lostKafka.client.receive()).toBeUndefined();
  expect((await signIn(leader, leaked.token)).errorCode).toBe(58);
  for (const server of servers) expect((await ask(server, "/Data", leaked.token)).status).toBe(401);

  await admin.produce("after");
  for (const stream of kept) expect(await stream.text()).toMatch(/before.*after/s);
  expect((await signIn(leader, tokenOf("read"), keptKafka.client)).errorCode).toBe(0);
});

test("explain names each server that can't use its file, until the file is right again", async () => {
  const named = async (): Promise<number> => {
    const answer = await ask(cluster.gateway, "/cluster/explain", tokenOf("read"));
    expect(answer.status).toBe(200);
    return (await answer.text()).split('"access-not-replaced"').length - 1;
  };
  await cluster.save({ tokens: "none" });
  await expect.poll(named, patience).toBe(3);
  for (const server of [cluster.leader, cluster.gateway]) {
    const metrics = await ask(server, "/metrics", tokenOf("read"));
    expect(await metrics.text()).toContain("\nproglog_access_problems 1\n");
  }
  await cluster.save(shopContent);
  await expect.poll(named, patience).toBe(0);
});

test("a removed token of nodes loses its stream of Raft's messages", async () => {
  const former = { name: "former", right: "node", token: "a-former-token-for-tests" };
  await cluster.save({ ...shopContent, tokens: [former, ...shopContent.tokens] });
  await expect
    .poll(async () => (await ask(cluster.leader, "/cluster", former.token)).ok, patience)
    .toBe(true);
  const late = await cluster.start("late", { join: [cluster.leader.rpcAddr] });
  onTestFinished(async () => late.close());
  const isHeard = async () =>
    (await cluster.leader.status()).members.find(({ id }) => id === late.id)?.alive;
  await expect.poll(async () => (await ask(late, "/readyz")).ok, patience).toBe(true);
  await expect.poll(isHeard, patience).toBe(true);
  await cluster.save(shopContent);
  const line = expect.objectContaining({
    caller: "former",
    operation: "exchange",
    result: "unauthenticated",
  });
  await expect.poll(() => cluster.output, patience).toContainEqual(line);
  await expect.poll(isHeard, patience).toBe(false);
});
