/** What a real node checks at its start: its listeners, its files, and where `--join` leads. */
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";

import { expect, onTestFinished, test } from "vitest";

import { restore } from "../../../src/cli/proglog/backup/restore.ts";
import { systemClock as clock, systemRandom as random } from "../../../src/common/system.ts";
import { startNode } from "../../../src/index.ts";
import type { EmbeddedNode, NodeOptions } from "../../../src/index.ts";
import { silentLogger } from "../../../src/observability/logger.ts";
import { BackupWriter } from "../../../src/storage/backup-file.ts";
import { freePort } from "../../support/cluster/ports.ts";

const patient = { timeout: 60_000 };

function directory(): string {
  const path = mkdtempSync(join(tmpdir(), "proglog-safe-start-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

async function start(more: Partial<NodeOptions> = {}, warnings: string[] = []) {
  const ports = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0" };
  const logger = { ...silentLogger, warn: (_: object, event: string) => warnings.push(event) };
  const options = { dataDir: directory(), raftLogFileBytes: 2 ** 21, ...ports, ...more };
  const node = await startNode(options, logger);
  onTestFinished(async () => node.close());
  return node;
}

/** The directory of a node that has run alone. */
async function usedDirectory(): Promise<string> {
  const dataDir = directory();
  await (await start({ dataDir })).close();
  return dataDir;
}

/** A directory into which the backup of an empty log was restored. */
async function restoredDirectory(): Promise<string> {
  const pieces: Buffer[] = [];
  const origin = { clusterId: random.uuid(), startOffset: 0, takenMs: 1 };
  const sink = async (bytes: Buffer): Promise<void> => void pieces.push(bytes);
  await new BackupWriter(sink, random, origin, { kind: "log", log: undefined }).finish();
  const dataDir = directory();
  const ignore = (): void => undefined;
  const output = { print: ignore, note: ignore, showProgress: ignore };
  const { signal } = new AbortController();
  const openInput = () => Readable.from(pieces);
  const context = { ...output, clock, random, signal, hostname: "restored", openInput };
  await restore({ file: "-", dataDir }, context);
  return dataDir;
}

test("an embedded open node refuses to listen beyond loopback, and writes nothing", async () => {
  const dataDir = join(directory(), "data");
  await expect(start({ dataDir, rpcAddr: "0.0.0.0:0" })).rejects.toThrow("allowUnauthenticated");
  expect(existsSync(dataDir)).toBe(false);
});

test("nothing in a node's directory is open to other users", async () => {
  const dataDir = await usedDirectory();
  const isOpen = (name: string): boolean => (statSync(join(dataDir, name)).mode & 0o77) !== 0;
  expect(readdirSync(dataDir)).toContain("checkpoint");
  expect(readdirSync(dataDir).filter(isOpen)).toEqual([]);
});

test("a node that has run alone doesn't start if --join leads to another cluster", async () => {
  const [other, dataDir] = [await start(), await usedDirectory()];
  const failure = await start({ dataDir, join: [other.rpcAddr] }).then(failureOf, String);
  expect(failure).toMatch(/--join leads to .* another cluster.* empty --data-dir/);
  await (await start({ dataDir })).client.produce("its data is intact");
});

test("a restored node only reports that --join leads to another cluster", async () => {
  const other = await start();
  const warnings: string[] = [];
  const node = await start({ dataDir: await restoredDirectory(), join: [other.rpcAddr] }, warnings);
  await expect.poll(() => warnings, patient).toContain("join-leads-elsewhere");
  await node.client.produce("it keeps running");
});

test("a lone node stops when a copy of it appears at an address of --join", async () => {
  const [dataDir, copy] = [await usedDirectory(), directory()];
  cpSync(dataDir, copy, { recursive: true });
  const rpcAddr = `127.0.0.1:${await freePort()}`;
  const node = await start({ dataDir, join: [rpcAddr] });
  await node.client.produce("a silent address stops nothing");
  await start({ dataDir: copy, rpcAddr });
  expect(await failureOf(node)).toContain("has this node's id");
});

test("a node that reaches itself under another address runs, and takes new members", async () => {
  const port = await freePort();
  const own = { rpcAddr: `127.0.0.1:${port}`, advertiseRpcAddr: `localhost:${port}` };
  const [foreignAddr, warnings] = [`127.0.0.1:${await freePort()}`, [] as string[]];
  const given = { ...own, dataDir: await usedDirectory(), join: [own.rpcAddr, foreignAddr] };
  const node = await start(given, warnings);
  const failures: string[] = [];
  void failureOf(node).then((failure) => failures.push(failure));
  await start({ join: [own.rpcAddr] });
  await expect.poll(async () => (await node.status()).members, patient).toHaveLength(2);

  // With a second member, it only reports another cluster.
  await start({ rpcAddr: foreignAddr });
  await expect.poll(() => warnings, patient).toContain("join-leads-elsewhere");
  expect(failures).toEqual([]);
});

async function failureOf(node: EmbeddedNode): Promise<string> {
  return String(await node.failed);
}
