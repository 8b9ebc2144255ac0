/** Compaction and erasure over REST, at a follower and a gateway in this process. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, test } from "vitest";

import { startGateway } from "../../../../src/agent/gateway.ts";
import { gatewayOptions } from "../../../../src/agent/options/gateway-options.ts";
import { resolveOptions } from "../../../../src/agent/options/option-sources.ts";
import { startNode } from "../../../../src/index.ts";
import { until } from "../../../support/cluster/poll.ts";
import { freePort } from "../../../support/cluster/ports.ts";
import { kafkaJs } from "../../../e2e/kafka/kafka-cluster.ts";
import { call, expectProblem, jsonOf } from "../harness.ts";

const servers = new Map<string, { readonly httpAddr: string; close(): Promise<void> }>();
/** Everything that the servers have logged, at any level. */
const logged: string[] = [];
let directory: string;
let kafkaAddr: string;

async function send(server: string, request: string, given?: object): Promise<Response> {
  const [method = "", target = ""] = request.split(" ");
  const body = given && { body: JSON.stringify(given) };
  const init = { method, headers: { "content-type": "application/json" }, ...body };
  return call({ url: `http://${servers.get(server)?.httpAddr}` }, target, init);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), "proglog-removal-"));
  kafkaAddr = `127.0.0.1:${await freePort()}`;
  const note = (...all: unknown[]): void => void logged.push(JSON.stringify(all));
  const logger = { debug: note, info: note, warn: note, error: note };
  const address = "127.0.0.1:0";
  const optionsOf = (nodeName: string) => {
    return { httpAddr: address, rpcAddr: address, nodeName, dataDir: join(directory, nodeName) };
  };
  const leader = await startNode({ ...optionsOf("leader"), kafkaAddr }, logger);
  servers.set("leader", leader);
  const seed = leader.rpcAddr;
  servers.set("follower", await startNode({ ...optionsOf("follower"), join: [seed] }, logger));
  const argv = { join: seed, "http-addr": address };
  const inputs = { argv, env: {}, hostname: "gateway", readFile: () => "" };
  servers.set("gateway", await startGateway(gatewayOptions(resolveOptions(inputs)), logger));
  for (const server of ["gateway", "follower"]) {
    await until(`the ${server}`, async () => {
      return (await send(server, "PUT /logs/first", { compact: true })).ok || undefined;
    });
  }
}, 60_000);

afterAll(async () => {
  for (const server of [...servers.values()].reverse()) await server.close();
  await rm(directory, { recursive: true, force: true });
}, 60_000);

describe.each(["follower", "gateway"])("through a %s", (server) => {
  test("a search for lost records runs on the leader", async () => {
    const ask = async (given: object) => send(server, "POST /logs/first/accept-damage", given);
    const { run } = (await jsonOf(await ask({}))) as { run: string };
    expect(await jsonOf(await ask({ run }))).toMatchObject({ run, isDone: true, lost: [] });
    await expectProblem(await ask({ force: "no" }), 400, "invalid-request");
    await expectProblem(await ask({ run: "other" }), 409, "unsafe-change");
  });

  test("the local limits of a topic reach its partitions, and are checked", async () => {
    const topic = `events-${server}`;
    const admin = kafkaJs([kafkaAddr]).admin();
    await admin.createTopics({ topics: [{ topic, numPartitions: 2 }], waitForLeaders: false });
    await admin.disconnect();
    const limits = { localBytes: 2 ** 40, localMs: 0 };
    const local = { ...limits, localOffset: 0, localBytesUsed: 0 };
    expect(await jsonOf(await send(server, `PUT /logs/${topic}`, limits))).toMatchObject(local);
    expect(await jsonOf(await send("leader", `GET /logs/${topic}~1`))).toMatchObject(local);
    const url = `http://${servers.get(server)?.httpAddr}/topics/${topic}`;
    await until("the server to have applied the change", async () => {
      expect(await jsonOf(await fetch(url))).toMatchObject({ ...limits, localBytesUsed: 0 });
      return true;
    });
    for (const bad of [{ localBytes: -1 }, { localMs: 0.5 }, { localMs: "1d" }])
      await expectProblem(await send(server, `PUT /logs/${topic}`, bad), 400, "invalid-request");
  });

  test("a compaction answers when all partitions are compacted", async () => {
    const topic = `prices-${server}`;
    const admin = kafkaJs([kafkaAddr]).admin();
    await admin.createTopics({ topics: [{ topic, numPartitions: 2 }], waitForLeaders: false });
    await admin.disconnect();
    const path = `/logs/${topic}`;
    await expectProblem(await send(server, `POST ${path}/compaction`), 409, "unsafe-change");
    const settings = { compact: true, compactAfterMs: 0, tombstoneMs: 5000 };
    expect(await jsonOf(await send(server, `PUT ${path}`, settings))).toMatchObject(settings);
    for (const log of [`${path}~0`, `${path}~1`]) {
      await send("leader", `POST ${log}/data`, { key: "k", messages: ["a", "b", "c"] });
    }
    const pass = await jsonOf(await send(server, `POST ${path}/compaction`));
    expect(pass).toMatchObject({ offset: 3, isDone: true, progress: 1 });
    for (const log of [`${path}~0`, `${path}~1`]) {
      const page = await jsonOf(await send("leader", `GET ${log}/data`));
      expect(page["messages"]).toMatchObject([{ offset: 2 }]);
    }
    const late = await send(server, `POST ${path}/compaction`, { logId: 0 });
    await expectProblem(late, 404, "unknown-log");
  });

  test("an erasure is done, and nothing repeats its key", async () => {
    const [path, key] = [`/logs/users-${server}`, "ann@example.org"];
    const erase = async (body: object) => send(server, `POST ${path}/erasures`, body);
    await send(server, `PUT ${path}`, { tombstoneMs: 0 });
    const problems = [await expectProblem(await erase({ key }), 409, "keys-not-kept")];
    await send(server, `PUT ${path}`, { keys: true });
    for (const wrong of [{ key, encoding: "base64" }, { key: key.repeat(5000) }, { key: 7 }, {}]) {
      problems.push(await expectProblem(await erase(wrong), 400, "invalid-request"));
    }
    for (const wrong of [{ keyPrefix: "" }, { keyPrefix: key, key }, { keyPrefix: null }]) {
      problems.push(await expectProblem(await erase(wrong), 400, "invalid-request"));
    }
    await send("leader", `POST ${path}/data`, { key, message: "secret" });
    const started = await erase({ key: btoa(key), encoding: "base64" });
    expect([started.status, await started.json()]).toMatchObject([202, { offset: 1 }]);
    await send("leader", `POST ${path}/data`, { key: `${key}/1`, message: "secret" });
    const byPrefix = await jsonOf(await erase({ keyPrefix: `${key}/` }));
    expect(byPrefix).toMatchObject({ keys: 1, erasure: { offset: 3 } });
    await until("the erasure to be done", async () => {
      const page = await send(server, `GET ${path}/erasures?from=1&limit=1&waitMs=1000`);
      return (await page.text()).includes('"state":"done"') || undefined;
    });
    const record = await jsonOf(await send("leader", `GET ${path}/data?offset=0`));
    expect(record).toMatchObject({ isRemoved: true });
    const said = JSON.stringify([problems, logged]);
    const forms = [key, btoa(key), [...Buffer.from(key)].join()];
    expect(forms.filter((form) => said.includes(form))).toEqual([]);
  });
});
