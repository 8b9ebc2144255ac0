/** Tokens with many groups, as Entra issues them, at every interface that takes a token. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { HttpClient } from "../../../src/client/http.ts";
import { Client } from "../../../src/index.ts";
import { longestToken, shopContent } from "../../support/security/provider.ts";
import { ask, signIn, startGuarded } from "./guarded-cluster.ts";
import type { GuardedCluster } from "./guarded-cluster.ts";

let cluster: GuardedCluster;
const token = await longestToken();

beforeAll(async () => {
  cluster = await startGuarded(shopContent);
});
afterAll(async () => cluster.close());

test.each(["grpc", "follower", "gateway"] as const)("a client works through %s", async (way) => {
  const client =
    way === "grpc"
      ? new Client({ servers: [cluster.follower.rpcAddr], discovery: false, token })
      : new HttpClient({ servers: [`http://${cluster[way].httpAddr}`], token: () => token });
  onTestFinished(async () => client.close());
  await client.createLog(way);
  const log = client.log(way);
  // Over HTTP, the key of a binary value travels in the URL.
  await log.produce(new Uint8Array([255]), { key: "k".repeat(8000) });
  // Over gRPC, frequent calls move to the shared stream.
  for (let round = 0; round < 5; round += 1) {
    expect(await Promise.all([log.endOffset(), log.endOffset()])).toEqual([1, 1]);
  }
  expect(await Array.fromAsync<unknown>(log.consume())).toHaveLength(1);
});

test.each(["follower", "gateway"] as const)(
  "a %s takes it in a URL or as a password",
  async (at) => {
    const headers = { authorization: `Basic ${btoa(`any:${token}`)}` };
    const init = { method: "POST", body: "line", headers };
    expect((await ask(cluster[at], "/Data?body=lines", undefined, init)).ok).toBe(true);
    expect((await ask(cluster[at], `/Data?access_token=${token}`)).status).toBe(200);
  },
);

test("Kafka's port takes it with SASL", async () => {
  expect(await signIn(cluster.leader, token)).toMatchObject({ errorCode: 0 });
});

test("the command takes it", async () => {
  const env = { PROGLOG_TOKEN: token, PROGLOG_SERVER: cluster.leader.rpcAddr };
  const words = ["bin/proglog.js", "logs", "list"];
  const { stdout } = await promisify(execFile)(process.execPath, words, { env });
  expect(stdout).toContain("default");
});
