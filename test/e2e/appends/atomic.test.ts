/** Atomic appends on real processes: killed programs, and permissions at every kind of server. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

import { encodeRecords } from "../../../src/common/record.ts";
import { realParts } from "../../../src/client/client.ts";
import { resolveClientOptions } from "../../../src/client/grpc/options.ts";
import { Client } from "../../../src/index.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { ask } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { refusedWith } from "../../support/refused.ts";
import { accessContent, tokenOf } from "../../support/security/tokens.ts";

const shop = { name: "shop", right: "write", token: "shop-token-for-tests", logs: ["shop-*"] };
let cluster: TestCluster;
let gateway: GatewayProcess;
let admin: Client;

beforeAll(async () => {
  cluster = new TestCluster();
  const file = join(cluster.directory, "access.json");
  writeFileSync(file, JSON.stringify({ tokens: [...accessContent.tokens, shop] }), { mode: 0o600 });
  const flags = ["--access-file", file];
  for (let at = 0; at < 3; at += 1) (await cluster.prepare(flags)).start();
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  admin = new Client({ servers, token: tokenOf("admin") });
  gateway = await GatewayProcess.start(cluster.directory, servers, flags);
  await until(
    "three voters",
    async () => (await admin.status()).servers.filter(({ voter }) => voter)[2],
  );
  await gateway.untilReady();
});

afterAll(async () => {
  await admin.close();
  await gateway.close();
  await cluster.close();
});

showLogsOnFailure(() => cluster);

test.each([
  ["Client", "worker"],
  ["Client", "cursor"],
  ["HttpClient", "worker"],
  ["HttpClient", "cursor"],
])("%s: a killed %s leaves one result in each of two logs", async (kind, way) => {
  const name = `shop-${kind}-${way}`;
  for (const end of ["", "-a", "-b"]) await admin.createLog(name + end);
  const texts = Array.from({ length: 40 }, (_, nth) => `record ${10 + nth}`);
  const source = admin.log(name);
  await source.produceBatch(texts);
  const server = kind === "Client" ? cluster.node(1).rpcAddr : gateway.httpUrl;
  const start = (killAt: number) => {
    const settings = JSON.stringify({ server, token: shop.token, name, way, killAt });
    const path = join(import.meta.dirname, "atomic", "copy.mjs");
    const child = spawn(process.execPath, [path, settings], { stdio: "inherit" });
    onTestFinished(() => void child.kill("SIGKILL"));
    return child;
  };
  expect(await once(start(15), "exit")).toEqual([null, "SIGKILL"]);
  start(0);
  await until("the last result", async () => {
    const done =
      way === "worker" ? (await source.queues())[0]?.done : (await source.cursor("c")).offset;
    return done === texts.length ? true : undefined;
  });
  for (const end of ["-a", "-b"]) {
    const found: string[] = [];
    for await (const record of admin.log(name + end).consume()) found.push(record.text());
    expect(found.sort()).toEqual(texts);
  }
});

test("a token that lacks one log changes nothing, at any node or gateway", async () => {
  await admin.createLog("shop-own");
  const { id } = await admin.createLog("payroll");
  const headers = { authorization: `Bearer ${shop.token}`, "content-type": "application/json" };
  for (const { httpUrl } of [...cluster.nodes, gateway]) {
    const statusOf = async (...others: object[]): Promise<number> => {
      const parts = [{ log: "shop-own" }, ...others].map((part) => ({ ...part, message: 1 }));
      const body = JSON.stringify({ parts });
      return (await ask(`${httpUrl}/appends`, { method: "POST", headers, body })).status;
    };
    expect(await statusOf({ log: "payroll" })).toBe(403);
    expect(await statusOf({ log: "shop-other", id })).toBe(404);
    expect(await statusOf()).toBe(201);
  }
  // A client would already be refused when it looks up the log.
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const { channels } = realParts(resolveClientOptions({ servers, token: shop.token }));
  onTestFinished(async () => channels.close());
  const records = encodeRecords([{ value: Buffer.from("1") }]);
  const parts = ["shop-own", "payroll"].map((log) => ({ log, records, count: 1 }));
  for (const server of servers) {
    const call = channels.to(server).call("produceAtomic", { parts }, { timeoutMs: 20_000 });
    await expect(call).rejects.toEqual(refusedWith("permission-denied"));
  }
  expect(await admin.log("shop-own").endOffset()).toBe(4);
  expect(await admin.log("payroll").endOffset()).toBe(0);
});
