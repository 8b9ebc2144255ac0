/**
 * `proglog backup --all` and `proglog restore` as real processes: under load, through pipes, with
 * TLS and permissions, and while nodes die.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { backup } from "../../../src/cli/proglog/backup/backup.ts";
import { Client } from "../../../src/client/client.ts";
import { systemClock, systemRandom } from "../../../src/common/system.ts";
import { startNode } from "../../../src/index.ts";
import { inspectDirectory } from "../../../src/storage/inspect/inspect.ts";
import { GatewayProcess } from "../../support/cluster/gateway-process.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { calmFlags } from "../../support/cluster/members.ts";
import { until } from "../../support/cluster/poll.ts";
import { showLogsOnFailure } from "../../support/cluster/show-logs.ts";
import { cleanEnvironment } from "../../support/environment.ts";
import { TestAuthority } from "../../support/security/certificates.ts";

const bin = join(import.meta.dirname, "../../../bin/proglog.js");
const flags = ["--max-record-bytes", "256KiB", "--segment-bytes", "1MiB"];
const anywhere = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };

let cluster: TestCluster;
let directory: string;
let server: string[];

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "proglog-backup-"));
  cluster = await TestCluster.start({ nodeCount: 3, flags: [...flags, ...calmFlags] });
  server = ["--server", cluster.nodes.map((node) => node.rpcAddr).join()];
});

afterAll(async () => {
  await cluster.close();
  rmSync(directory, { recursive: true, force: true });
});

showLogsOnFailure(() => cluster);

interface Ended {
  readonly code: number | null;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** Runs `proglog` in the test's directory. @param readsOutput False closes its standard output. */
async function proglog(args: string[], input?: Buffer, readsOutput = true): Promise<Ended> {
  const child = spawn(process.execPath, [bin, ...args], {
    cwd: directory,
    env: cleanEnvironment(),
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  // A command that refuses its input doesn't read the rest.
  child.stdin.on("error", () => undefined).end(input);
  const [stdout, stderr]: [Buffer[], Buffer[]] = [[], []];
  child.stdout.on("data", (chunk: Buffer) => stdout.push(chunk));
  child.stderr.on("data", (chunk: Buffer) => stderr.push(chunk));
  if (!readsOutput) child.stdout.destroy();
  const [code] = (await once(child, "close")) as [number | null];
  return { code, stdout: Buffer.concat(stdout), stderr: Buffer.concat(stderr).toString() };
}

function clientOf(servers: readonly string[]): Client {
  const client = new Client({ servers: [...servers] });
  onTestFinished(async () => client.close());
  return client;
}

async function textsOf(client: Client, log: string): Promise<string[]> {
  const texts = [];
  for await (const record of client.log(log).consume()) texts.push(record.text());
  return texts;
}

/** Copies `inputs` to `outputs`, each record once. Reports the epoch of each copied record. */
async function pipe(client: Client, onCopy: (epoch: number) => void, signal?: AbortSignal) {
  const options = { cursor: "pipe", exclusive: true, follow: signal !== undefined, signal };
  for await (const record of client.log("inputs").consume(options)) {
    await client.log("outputs").produce(record.text(), { after: record });
    onCopy(record.epoch ?? 0);
  }
}

test("200 logs and a running pipe are restored as of one moment, and the pipe goes on", async () => {
  const client = clientOf(cluster.nodes.map((node) => node.rpcAddr));
  const names = Array.from({ length: 197 }, (_, at) => `log-${String(at)}`);
  await Promise.all([
    ...names.map(async (name, at) => client.createLog(name, { retentionBytes: 2 ** 30 + at })),
    ...["inputs", "outputs"].map(async (name) => client.createLog(name)),
    client.createLog("shop", { keys: true }),
  ]);
  await Promise.all(
    names.map(async (name) => {
      await client.log(name).produceBatch([`first of ${name}`, "second"]);
      for await (const record of client.log(name).consume({ cursor: "reader" })) {
        await record.commit();
        break;
      }
    }),
  );
  await client.log("shop").stream("order-1").append("placed");
  const remembered = await client
    .log("shop")
    .producer({ id: "till" })
    .produce("paid", { sequence: 7 });
  for (let at = 0; at < 40; at += 1) await client.produce(Buffer.alloc(200_000, at));

  const stop = new AbortController();
  let inputCount = 0;
  const epochs: number[] = [];
  const piping = pipe(client, (epoch) => epochs.push(epoch), stop.signal).catch(
    (error: unknown) => {
      if (!stop.signal.aborted) throw error;
    },
  );
  const loading = (async () => {
    for (; !stop.signal.aborted; inputCount += 2) {
      const inputs = client.log("inputs").produceBatch([inputCount, inputCount + 1].map(String));
      await Promise.all([inputs, client.log(names[inputCount % 197] ?? "").produce("load")]);
    }
  })();
  await until("the pipe to run", async () => epochs.length > 20 || undefined);
  const before = { inputs: inputCount, outputs: epochs.length };
  const saved = await proglog(["backup", "all.backup", "--all", "--json", ...server]);
  stop.abort();
  await Promise.all([piping, loading]);
  expect(saved).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(String(saved.stdout))).toMatchObject({ logCount: 201, cursorCount: 198 });

  const restored = new TestCluster({ flags });
  onTestFinished(async () => restored.close());
  const first = await restored.prepare();
  expect(await proglog(["restore", "all.backup", "--data-dir", first.dataDir])).toMatchObject({
    code: 0,
  });
  expect((await inspectDirectory(first.dataDir)).faults).toEqual([]);
  first.start();
  const second = await restored.prepare();
  second.start();
  await restored.untilVoters(1);
  await until(
    "the second node to join",
    async () => (await second.status()).endOffset === 40 || undefined,
  );

  const again = clientOf([first.rpcAddr]);
  const settingsOf = async (of: Client): Promise<unknown[]> =>
    (await of.logs()).map(({ name, id, retentionBytes, keys }) => [name, id, retentionBytes, keys]);
  expect(await settingsOf(again)).toEqual(await settingsOf(client));
  for (const name of names) {
    expect(await again.log(name).cursors()).toMatchObject([{ name: "reader", offset: 1 }]);
  }
  const inputs = await textsOf(again, "inputs");
  const copied = await textsOf(again, "outputs");
  expect(inputs.length).toBeGreaterThanOrEqual(before.inputs);
  expect(copied.length).toBeGreaterThanOrEqual(before.outputs);
  expect(await again.log("inputs").cursors()).toMatchObject([
    { offset: copied.length, holder: null },
  ]);

  await again.log("inputs").produce("after the restore");
  const oldEpoch = Math.max(...epochs);
  await pipe(again, (epoch) => expect(epoch).toBeGreaterThan(oldEpoch));
  expect(await textsOf(again, "outputs")).toEqual([...inputs, "after the restore"]);
  expect(inputs).toEqual(inputs.map((_, at) => String(at)));

  const shop = again.log("shop");
  const repeated = await shop.producer({ id: "till" }).produce("paid", { sequence: 7 });
  expect(repeated).toMatchObject({ offset: remembered.offset, duplicate: true });
  expect(await textsOf(again, "shop")).toEqual(["placed", "paid"]);
  expect((await shop.stream("order-1").read()).records).toHaveLength(1);
  expect((await again.createLog("new")).id).toBeGreaterThan(2 ** 16);

  await Promise.all([second.terminate(), first.terminate()]);
  for (const { dataDir } of restored.nodes) {
    expect((await inspectDirectory(dataDir)).faults).toEqual([]);
  }
});

describe("through pipes", () => {
  test.each([
    ["a cluster", ["--all"], 201],
    ["one log", ["--log", "shop"], 2],
  ])("%s is restored whole or not at all", async (name, what, logCount) => {
    const { code, stdout, stderr } = await proglog(["backup", "-", ...what, ...server]);
    expect([code, stderr]).toEqual([0, expect.stringMatching(/^Saved .*\n$/)]);
    const dataDir = join(directory, name, "data");
    const restore = ["restore", "-", "--data-dir", dataDir];
    expect(await proglog(restore, stdout.subarray(0, -20))).toMatchObject({ code: 1 });
    expect(existsSync(join(directory, name))).toBe(false);

    expect(await proglog(restore, stdout)).toMatchObject({ code: 0 });
    const node = await startNode({ ...anywhere, dataDir });
    onTestFinished(async () => node.close());
    expect(await node.client.logs()).toHaveLength(logCount);
    expect((await node.client.log("shop").stream("order-1").read()).records).toHaveLength(1);
  });

  test("a backup fails if its reader goes away", async () => {
    const ended = await proglog(["backup", "-", "--all", ...server], undefined, false);
    expect(ended).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("incomplete") as string,
    });
  });
});

test("a backup without --log has the whole cluster", async () => {
  const { code, stdout, stderr } = await proglog(["backup", "plain.backup", "--json", ...server]);
  expect([code, stderr]).toEqual([0, ""]);
  expect(JSON.parse(String(stdout))).toMatchObject({ logCount: 201 });
  const chosen = await proglog(["backup", "one.backup", "--log", "default", ...server]);
  expect(chosen).toMatchObject({ code: 0, stderr: "" });
});

test("a backup through a gateway names the members", async () => {
  const members = cluster.nodes.map((node) => node.rpcAddr);
  const gateway = await GatewayProcess.start(directory, members);
  onTestFinished(async () => gateway.close());
  await gateway.untilReady();
  const address = new URL(gateway.httpUrl).host;
  const { code, stderr } = await proglog(["backup", "x", "--all", "--server", address]);
  expect(code).toBe(2);
  for (const member of members) expect(stderr).toContain(member);
});

test("a backup over TLS needs the right admin, and that of one log only needs that log", async () => {
  const authority = await TestAuthority.make();
  const { ca, cert, key } = await authority.node();
  const tokens = [
    { name: "nodes", right: "node", token: "n".repeat(16) },
    { name: "admin", right: "admin", token: "a".repeat(16) },
    { name: "writer", right: "write", token: "w".repeat(16) },
    { name: "limited", right: "admin", token: "l".repeat(16), logs: ["orders"] },
  ];
  const accessFile = join(directory, "access.json");
  writeFileSync(accessFile, JSON.stringify({ tokens }));
  const secrets = { tlsCa: ca, tlsCert: cert, tlsKey: key, accessFile };
  const node = await startNode({ ...anywhere, ...secrets, dataDir: join(directory, "secured") });
  onTestFinished(async () => node.close());
  await node.client.createLog("orders");
  const own = await authority.client();
  const withToken = async (letter: string, what: object = { all: true }): Promise<unknown> => {
    const given = { token: letter.repeat(16), tlsCa: ca, tlsCert: own.cert, tlsKey: own.key };
    const file = join(directory, "tls.backup");
    return backup({ file, servers: [node.rpcAddr], secrets: given, ...what }, quiet);
  };
  await expect(withToken("w")).rejects.toMatchObject({ code: "permission-denied" });
  await expect(withToken("l")).rejects.toMatchObject({ code: "permission-denied" });
  expect(await withToken("a")).toMatchObject({ logCount: 2 });
  expect(await withToken("l", { logName: "orders" })).toMatchObject({ count: 0 });
});

const quiet = {
  clock: systemClock,
  random: systemRandom,
  print: () => undefined,
  note: () => undefined,
  openOutput: () => expect.unreachable(),
  signal: new AbortController().signal,
};

describe("if the node that sends a backup is killed", () => {
  /** Kills and restarts the followers, which a backup asks first. */
  async function killFollowers(): Promise<void> {
    const followers = await cluster.followers();
    await Promise.all(followers.map(async (node) => node.kill9()));
    for (const node of followers) node.restart();
  }

  test("a backup to a file starts again, and one to a pipe fails", async () => {
    const common = { servers: cluster.nodes.map((node) => node.rpcAddr), all: true };
    const followers = await cluster.followers();
    const shown: string[] = [];
    const showProgress = (line: string): void => {
      if (shown.push(line) === 1) for (const node of followers) node.stop();
    };
    const file = join(directory, "killed.backup");
    const saving = backup({ ...common, file, timeoutMs: 60_000 }, { ...quiet, showProgress });
    await until("the backup to start", async () => shown.length > 0 || undefined);
    await Promise.all(followers.map(async (node) => node.kill9()));
    for (const node of followers) node.restart();
    const { bytes } = await saving;
    expect(readFileSync(file)).toHaveLength(bytes);
    expect(readdirSync(directory).filter((name) => name.endsWith(".part"))).toEqual([]);
    expect(await proglog(["restore", file, "--data-dir", "killed"])).toMatchObject({ code: 0 });

    await cluster.untilVoters(3);
    let killing: Promise<void> | undefined;
    const openOutput = () => async () => (killing ??= killFollowers());
    const piped = backup({ ...common, file: "-" }, { ...quiet, openOutput });
    await expect(piped).rejects.toMatchObject({ code: "unavailable" });
  });
});
