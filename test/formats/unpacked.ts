/** Gives each test a fresh copy of what release-node.ts has saved, and runs this version on it. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, vi } from "vitest";

import { startNode } from "../../src/index.ts";
import { LevelDbCheckpointStore } from "../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { freePort } from "../support/cluster/ports.ts";
import { runWith } from "../unit/cli/proglog/run-with.ts";
import type { Answer } from "./answers.ts";
import { unpackFormat } from "./packed.ts";

/** The `deadMs` that format 13 turns into 0. */
const formerDefault = /"deadMs": ?1209600000/g;

let directory: string;

export function pathOf(name: string): string {
  return join(directory, name);
}

/** @param hear Gets what the release has answered. */
export function unpackForEach(format: string, hear: (answers: unknown) => void): void {
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), "proglog-format-"));
    unpackFormat(format, directory);
    const text = await readFile(join(directory, "answers.json"), "utf8");
    const answers = JSON.parse(text.replaceAll(formerDefault, '"deadMs":0')) as {
      writtenMs: number;
    };
    hear(answers);
    // The node runs a minute after the data was written, so nothing has become due or has expired.
    const realNow = Date.now.bind(Date);
    const shiftMs = answers.writtenMs + 60_000 - realNow();
    vi.spyOn(Date, "now").mockImplementation(() => realNow() + shiftMs);
  });

  afterEach(async () => {
    vi.restoreAllMocks();
    await rm(directory, { recursive: true, force: true });
  });
}

export interface Addresses {
  readonly httpAddr: string;
  readonly rpcAddr: string;
  readonly kafkaAddr: string;
}

export async function withNode<T>(
  name: string,
  work: (node: Addresses) => Promise<T>,
  options = {},
) {
  const kafkaAddr = `127.0.0.1:${await freePort()}`;
  const addresses = { httpAddr: "127.0.0.1:0", rpcAddr: "127.0.0.1:0", kafkaAddr };
  const files = { dataDir: join(directory, name), raftLogFileBytes: 2 ** 21 };
  const node = await startNode({ ...addresses, ...files, ...options });
  try {
    // This call waits until a leader has confirmed the end of the log.
    await node.client.endOffset();
    const queues = async () => (await fetch(`http://${node.httpAddr}/queues`)).text();
    await vi.waitUntil(async () => (await queues()).search(formerDefault) < 0, 20_000);
    return await work({ httpAddr: node.httpAddr, rpcAddr: node.rpcAddr, kafkaAddr });
  } finally {
    await node.close();
  }
}

/** Runs `proglog restore` in this process. */
export async function restoreInto(dataDir: string, ...source: string[]): Promise<void> {
  const words = ["restore", ...source, "--data-dir", dataDir];
  const { code, complaints } = await runWith({}, words, {
    env: process.env,
    writeError: () => undefined,
  });
  expect(code, complaints.join("\n")).toBe(0);
}

export async function restore(...source: string[]): Promise<void> {
  await restoreInto(join(directory, "new"), ...source);
}

export async function checkpointOf(name: string) {
  const store = await LevelDbCheckpointStore.open(join(directory, name, "checkpoint"));
  return (await store.load().finally(async () => store.close())) ?? expect.unreachable();
}

export function without(answer: Answer, ...fields: string[]): Answer {
  return Object.fromEntries(Object.entries(answer).filter(([field]) => !fields.includes(field)));
}
