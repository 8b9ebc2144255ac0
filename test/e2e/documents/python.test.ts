/** Generates the stubs and runs the programs of the guide to other languages, as printed. */
import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

import { expect, onTestFinished, test } from "vitest";

import { Client } from "../../../src/index.ts";
import { root } from "../../repo/tidy/tree.ts";
import { TestCluster } from "../../support/cluster/harness.ts";
import { skipWithout } from "../../support/needs.ts";
import { blockWith } from "./blocks.ts";

const page = "docs/guide/other-languages.md";
const run = promisify(execFile);
/** Another Python in the path wouldn't find Debian's packages. */
const python = "/usr/bin/python3";

test("the Python program prints what the guide shows, through any node", async (context) => {
  const install = blockWith(page, "sh", "apt-get");
  const generate = blockWith(page, "sh", "protoc -I");
  const program = blockWith(page, "python", "import grpc");
  const shown = blockWith(page, "text", "");
  const isInstalled =
    ["protoc", "grpc_python_plugin"].every((tool) => existsSync(`/usr/bin/${tool}`)) &&
    spawnSync(python, ["-c", "import grpc, google.protobuf"]).status === 0;
  skipWithout(context, "grpc", isInstalled ? undefined : install.trim());
  const cluster = await TestCluster.start({ nodeCount: 3 });
  onTestFinished(async () => cluster.close());
  const cwd = join(cluster.directory, "python");
  cpSync(join(root, "proto"), join(cwd, "proto"), { recursive: true });
  expect(generate).toMatch(/^protoc /);
  await run("sh", ["-c", generate], { cwd });

  for (const nth of [0, 1, 2]) {
    const ours = program
      .replace("127.0.0.1:8400", cluster.node(nth).rpcAddr)
      .replace('"scans"', `"scans-${nth}"`);
    // The test must never reach nodes that it hasn't started.
    expect(ours).not.toMatch(/:840\d\b/);
    writeFileSync(join(cwd, "scans.py"), ours);
    // gRPC would use a proxy that the environment names.
    const { stdout } = await run(python, ["scans.py"], { cwd, env: {}, timeout: 50_000 });
    expect(stdout).toBe(shown);
  }
});

test("Python consumers share a log with one in JavaScript, as they come and go", async (context) => {
  skipWithout(context, "grpc", existsSync(python) ? undefined : "apt-get install python3");
  const program = blockWith(page, "python", "/cursors/mileage");
  const cluster = await TestCluster.start({ nodeCount: 1 });
  onTestFinished(async () => cluster.close());
  const ours = program.replace("http://127.0.0.1:5000", cluster.node(0).httpUrl);
  // The test must never reach nodes that it hasn't started.
  expect(ours).not.toMatch(/:500\d\b/);
  await using client = new Client({ servers: [cluster.node(0).rpcAddr] });
  await client.createLog("trips");
  const log = client.log("trips");
  const waiting = { timeout: 30_000 };
  let count = 0;
  const append = async (): Promise<void> => {
    for (const end = count + 200; count < end; count += 1)
      await log.produce(`${count}`, count % 10 === 0 ? {} : { key: `vélo-${count % 70}` });
  };
  const start = () => {
    // Python would use a proxy that the environment names.
    const child = spawn(python, ["-c", ours], { env: {}, stdio: ["ignore", "pipe", "ignore"] });
    onTestFinished(() => void child.kill("SIGKILL"));
    const offsets: number[] = [];
    createInterface(child.stdout).on("line", (line) => offsets.push(parseInt(line)));
    return { child, offsets };
  };
  const sizes = async () => (await log.cursor("mileage")).consumers?.map((one) => one.shardCount);
  const untilDone = async () =>
    expect.poll(async () => (await log.cursor("mileage")).lag, waiting).toBe(0);

  // This consumer commits only its first 50 records, so its shards stay behind the others.
  const own: number[] = [];
  const leaving = new AbortController();
  const options = { cursor: "mileage", shared: true, follow: true, signal: leaving.signal };
  const consuming = (async () => {
    for await (const record of log.consume(options)) {
      if (own.length === 50) await once(leaving.signal, "abort");
      if (leaving.signal.aborted) break;
      await record.commit();
      own.push(record.offset);
    }
  })();
  await expect.poll(sizes, waiting).toEqual([256]);
  const first = start();
  await expect.poll(sizes, waiting).toEqual([128, 128]);
  await append();
  await expect.poll(() => [own.length, first.offsets.length > 50], waiting).toEqual([50, true]);
  leaving.abort();
  await consuming;
  await untilDone();

  const second = start();
  await expect.poll(sizes, waiting).toEqual([128, 128]);
  await append();
  await untilDone();
  first.child.kill("SIGINT");
  await expect.poll(sizes, waiting).toEqual([256]);
  await append();
  await untilDone();

  const all = () => [...own, ...first.offsets, ...second.offsets].sort((one, other) => one - other);
  await expect.poll(all).toEqual(Array.from({ length: count }, (_, offset) => offset));
});
