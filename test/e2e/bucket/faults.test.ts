/** Real nodes whose bucket can't be used at their start, and what a node loads without a bucket. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";

import { openBucket } from "../../../src/agent/bucket/open-bucket.ts";
import { listAll } from "../../../src/storage/bucket/bucket.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import type { NodeProcess } from "../../support/cluster/harness.ts";
import { ask, produce } from "../../support/cluster/http-client.ts";
import { until } from "../../support/cluster/poll.ts";
import { freePort } from "../../support/cluster/ports.ts";
import { TcpProxy } from "../../support/cluster/tcp-proxy.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { skipWithout } from "../../support/needs.ts";
import { isSeaweed, s3Environment, S3Server, whyNoS3Server } from "../../support/s3-server.ts";

const root = join(import.meta.dirname, "../../..");
const { signal } = new AbortController();
const wrongKeys = {
  AWS_ACCESS_KEY_ID: "GKbadbadbadbadbadbadbadbad",
  AWS_SECRET_ACCESS_KEY: "a-secret-that-is-wrong",
  AWS_SESSION_TOKEN: "a-token-that-is-wrong",
};
const secrets = [
  ...Object.values(wrongKeys),
  s3Environment.AWS_ACCESS_KEY_ID,
  s3Environment.AWS_SECRET_ACCESS_KEY,
];
let server: S3Server;

beforeAll(async () => {
  if (whyNoS3Server === undefined) server = await S3Server.start();
});
afterAll(async () => {
  vi.unstubAllEnvs();
  if (whyNoS3Server === undefined) await server.close();
});
beforeEach((context) => {
  skipWithout(context, "garage", whyNoS3Server);
  for (const [name, value] of Object.entries(s3Environment)) vi.stubEnv(name, value);
});

type Variables = Record<string, string>;

async function start(flags: string[], env: Variables, nodeCount = 1): Promise<TestCluster> {
  const cluster = new TestCluster({ flags: [...flags, "--log-level", "debug"] });
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") process.stderr.write(`${cluster.logs()}\n`);
    await cluster.close();
  });
  for (let at = 0; at < nodeCount; at += 1) {
    (await cluster.prepare(undefined, { launch: { env } })).start();
  }
  await cluster.untilVoters(nodeCount);
  return cluster;
}

async function run(words: readonly string[], variables: Variables) {
  const env = { ...cleanEnvironment(), ...variables };
  return promisify(execFile)(process.execPath, words, { cwd: root, env });
}

const outputOf = ({ logPath }: NodeProcess): string => readFileSync(logPath, "utf8");

/** Waits for the node's first complaint about its bucket. */
async function complaintOf(node: NodeProcess): Promise<string> {
  const find = async () => Promise.resolve(/^.*bucket-failed.*$/m.exec(outputOf(node))?.[0]);
  return until(`${node.name} to name the fault`, find);
}

async function append(cluster: TestCluster, message: string): Promise<void> {
  await until("an append", async () => {
    const { kind } = await produce((await cluster.leader()).httpUrl, message);
    return kind === "acknowledged" || undefined;
  });
}

/** Waits until the bucket has a complete base, and its objects have all of the messages. */
async function untilBackedUp(address: string, messages: readonly string[]): Promise<void> {
  const bucket = await openBucket({ address, endpoint: server.directEndpoint });
  onTestFinished(() => bucket.close());
  await until("the backup to catch up", async () => {
    let [text, hasBase] = ["", false];
    for await (const { key } of listAll(bucket, { prefix: "" }, signal)) {
      hasBase ||= key.endsWith("/end");
      text += (await bucket.get(key, undefined, signal)).toString("latin1");
    }
    return (hasBase && messages.every((message) => text.includes(message))) || undefined;
  });
}

test("wrong credentials are named but never shown, and right ones let the node catch up", async () => {
  const env = { ...s3Environment, ...wrongKeys };
  const cluster = await start(server.flags("wrong"), env);
  const node = cluster.node(0);
  expect(await complaintOf(node)).toMatch(/refused.*credentials/);
  await append(cluster, "while it refuses");
  const explain = ["bin/proglog.js", "status", "--explain", "--server", node.rpcAddr];
  // The command fails if it has found something serious.
  const status = await run(explain, env).catch((error: unknown) => error as { stdout: string });
  expect(status.stdout).toContain("credentials");
  const config = await run(["bin/proglog-node.js", "config", ...server.flags("wrong")], env);
  expect(config.stdout).toContain(server.address("wrong"));
  const pages = await Promise.all(
    ["/metrics", "/cluster"].map(async (path) => (await ask(node.httpUrl + path)).text),
  );

  await node.terminate();
  Object.assign(env, s3Environment);
  node.restart();
  await untilBackedUp(server.address("wrong"), ["while it refuses"]);
  const shown = [outputOf(node), status.stdout, config.stdout, config.stderr, ...pages].join();
  expect(secrets.filter((secret) => shown.includes(secret))).toEqual([]);
  // The library has printed nothing between the node's own events.
  expect(outputOf(node)).toMatch(/^(?:\{.*\}\n)+$/);
});

test("a missing bucket is named, and the node catches up once it's created", async (context) => {
  context.skip(isSeaweed, "SeaweedFS creates a missing bucket");
  const flags = ["--bucket", "s3://later", "--bucket-endpoint", server.endpoint];
  const cluster = await start(flags, s3Environment);
  expect(await complaintOf(cluster.node(0))).toContain("The bucket doesn't exist.");
  await append(cluster, "before the bucket");
  await server.createBucket("later");
  await untilBackedUp("s3://later", ["before the bucket"]);
});

test("with a dead endpoint, appends and elections go on, and the new leader catches up", async () => {
  const port = await freePort();
  const address = server.address("dead");
  const flags = ["--bucket", address, "--bucket-endpoint", `http://127.0.0.1:${port}`];
  const cluster = await start(flags, s3Environment, 3);
  for (const node of cluster.nodes) {
    expect(await complaintOf(node)).toMatch(/ECONNREFUSED.*--bucket-endpoint/);
  }
  await append(cluster, "with the first leader");
  await (await cluster.leader()).kill9();
  await append(cluster, "with the second leader");
  const revived = await TcpProxy.listen(port, server.proxy.targetPort);
  onTestFinished(async () => revived.close());
  await untilBackedUp(address, ["with the first leader", "with the second leader"]);
});

test("`bucket base` and `expire` reach the leader, and a failed last upload fails the stop", async () => {
  const port = await freePort();
  const proxy = await TcpProxy.listen(port, server.proxy.targetPort);
  onTestFinished(async () => proxy.close());
  const flags = ["--bucket", server.address("tasks"), "--shutdown-timeout-ms", "4s"];
  const endpoint = ["--bucket-endpoint", `http://127.0.0.1:${port}`];
  const cluster = await start([...flags, ...endpoint], s3Environment);
  const node = cluster.node(0);
  const printed = async (action: string): Promise<string> =>
    (await run(["bin/proglog.js", "bucket", action, "--server", node.rpcAddr], {})).stdout;
  expect(await printed("base")).toMatch(/^took a base/);
  expect(await printed("expire")).toBe("the cluster keeps a backup of 7d\n");
  await proxy.close();
  await append(cluster, "too late");
  expect(await node.terminate()).toMatchObject({ code: 1 });
  expect(outputOf(node)).toContain("The backup lacks the entries");
});

test("the command loads the S3 library only with --bucket", async () => {
  // Node.js then prints the name of each module that it loads.
  const cluster = await start([], { ...s3Environment, NODE_DEBUG: "esm" });
  const node = cluster.node(0);
  await append(cluster, "without a bucket");
  await node.terminate();
  expect(outputOf(node)).not.toContain("/s3-bucket-");
  node.restart(server.flags("loaded"));
  await node.untilAnswering();
  expect(outputOf(node)).toContain("/s3-bucket-");
});

test.for([
  ["an ES module", 'await import("./dist/index.js")'],
  ["CommonJS", 'require("./dist/commonjs/index.js")'],
])("a node inside a program names the fault quietly, as %s", async ([, load]) => {
  const cluster = new TestCluster();
  onTestFinished(async () => cluster.close());
  const options = {
    dataDir: cluster.directory,
    httpAddr: "127.0.0.1:0",
    rpcAddr: "127.0.0.1:0",
    bucket: "s3://missing",
    bucketEndpoint: server.endpoint,
  };
  const program = `(async () => {
    const { startNode } = ${load};
    let tell;
    const told = new Promise((resolve) => (tell = resolve));
    const warn = (fields, event) => event.startsWith("bucket-") && tell(event + " " + fields.fault);
    const logger = { debug() {}, info() {}, warn, error: warn };
    const node = await startNode(${JSON.stringify(options)}, logger);
    console.log(await told);
    await node.close();
  })()`;
  expect(await run(["-e", program], s3Environment)).toEqual({
    stdout: "bucket-failed refused\n",
    stderr: "",
  });
});
