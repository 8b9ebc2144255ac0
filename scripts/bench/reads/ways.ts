/**
 * Every way to read a log. Each reads all of it, and checks how many records it got.
 */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { join } from "node:path";

import { LogClient } from "../../../src/gen/log/v1/log.ts";
import type { ConsumeResponse } from "../../../src/gen/log/v1/log.ts";
import { kafkaAddrOf, kafkaJs } from "../../../test/e2e/kafka/kafka-cluster.ts";
import { ask } from "../../../test/support/cluster/http-client.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { rpcSecrets } from "../../../test/support/cluster/secrets.ts";
import { patience } from "../sizes/growth/nodes.ts";
import { logName, stageFlags } from "./stage.ts";
import type { Stage } from "./stage.ts";

export interface Way {
  readonly name: string;
  readonly read: (stage: Stage, count: number) => Promise<void>;
  /** True if it runs only once, because it starts a process or is slow. */
  readonly isOnce?: true;
  /** Runs first, and isn't measured. */
  readonly prepare?: (stage: Stage) => Promise<unknown>;
}

const dataPath = `/logs/${logName}/data`;

function expectCount(got: number, count: number): void {
  if (got !== count) throw new Error(`The reader got ${got} records instead of ${count}.`);
}

async function countOf(records: AsyncIterable<unknown>): Promise<number> {
  let count = 0;
  for await (const _record of records) count += 1;
  return count;
}

/** Counts the lines that end with a brace, so not an event stream's ids and keep-alive lines. */
async function linesIn(chunks: AsyncIterable<Uint8Array>): Promise<number> {
  const brace = "}".charCodeAt(0);
  let count = 0;
  let last: number | undefined;
  for await (const { buffer, byteOffset, length } of chunks) {
    const bytes = Buffer.from(buffer, byteOffset, length);
    for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, at + 1))
      if ((bytes[at - 1] ?? last) === brace) count += 1;
    last = bytes.at(-1) ?? last;
  }
  return count;
}

async function streamedLines(url: string, accept: string): Promise<number> {
  const answer = await fetch(`${url}${dataPath}?follow=false`, { headers: { accept } });
  if (!answer.ok || answer.body === null) throw new Error(await answer.text());
  return linesIn(answer.body);
}

async function pagedCount(url: string, count: number): Promise<number> {
  let got = 0;
  for (let from = 0; from < count;) {
    const answer = await fetch(`${url}${dataPath}?from=${from}`);
    const { messages, next } = (await answer.json()) as { messages: unknown[]; next: number };
    got += messages.length;
    from = next;
  }
  return got;
}

/** Runs the command `proglog`. @returns The number of lines that it has printed. */
async function command({ checkout }: Stage, args: readonly string[]): Promise<number> {
  const program = join(checkout, "bin", "proglog.js");
  const child = spawn(process.execPath, [program, ...args], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const [count, [code]] = await Promise.all([linesIn(child.stdout), once(child, "close")]);
  if (code !== 0) throw new Error(`proglog ${args.join(" ")} has failed.`);
  return count;
}

function backupPath({ cluster }: Stage): string {
  return join(cluster.directory, "saved.backup");
}

async function backUp(stage: Stage, ...flags: string[]): Promise<void> {
  rmSync(backupPath(stage), { force: true });
  await command(stage, ["backup", backupPath(stage), "--server", stage.node.rpcAddr, ...flags]);
}

async function readStubs({ client, node }: Stage, count: number): Promise<void> {
  const { id } = await client.createLog(logName);
  const stub = new LogClient(node.rpcAddr, ...rpcSecrets());
  const call = stub.consumeStream({ log: id, offset: 0n, consistency: 0 });
  await new Promise<void>((resolve, reject) => {
    call.on("error", reject);
    call.on("data", ({ record }: ConsumeResponse) => {
      if (Number(record?.offset) === count - 1) resolve();
    });
  });
  call.cancel();
  stub.close();
}

async function readWithKafka({ node }: Stage, count: number): Promise<void> {
  const kafka = kafkaJs([kafkaAddrOf(node)]);
  const consumer = kafka.consumer({ groupId: randomUUID(), maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic: logName, fromBeginning: true });
  const { promise, resolve } = Promise.withResolvers<undefined>();
  let got = 0;
  await consumer.run({
    eachBatch: async ({ batch }) => {
      if ((got += batch.messages.length) >= count) resolve(undefined);
      return Promise.resolve();
    },
  });
  await promise;
  await consumer.disconnect();
  expectCount(got, count);
}

async function workOff({ client }: Stage, count: number): Promise<void> {
  const queue = client.log(logName).queue(randomUUID(), { from: "earliest", create: true });
  const { promise, resolve } = Promise.withResolvers<undefined>();
  let got = 0;
  const handle = (): void => {
    if (++got === count) resolve(undefined);
  };
  const worker = queue.work(handle, { concurrency: 500 });
  await promise;
  await worker.close();
  await queue.delete();
}

/** The new member stays a non-voter, so that the first node doesn't depend on it afterwards. */
async function catchUp({ cluster, checkout }: Stage, count: number): Promise<void> {
  const member = await cluster.prepare(stageFlags, { launch: { checkout } });
  member.start();
  const last = `${member.httpUrl}${dataPath}?offset=${count - 1}&consistency=local`;
  const hasLast = async () => (await ask(last)).status === 200 || undefined;
  await until("the new member to catch up", hasLast, { ...patience, everyMs: 200 });
}

export const ways: readonly Way[] = [
  {
    name: "`Client`",
    read: async ({ client }, count) =>
      expectCount(await countOf(client.log(logName).consume()), count),
  },
  {
    name: "`HttpClient`",
    read: async ({ httpClient }, count) =>
      expectCount(await countOf(httpClient.log(logName).consume()), count),
  },
  { name: "gRPC's `ConsumeStream`", read: readStubs },
  {
    name: "NDJSON",
    read: async ({ node }, count) =>
      expectCount(await streamedLines(node.httpUrl, "application/x-ndjson"), count),
  },
  {
    name: "pages",
    read: async ({ node }, count) => expectCount(await pagedCount(node.httpUrl, count), count),
  },
  {
    name: "event stream",
    read: async ({ node }, count) =>
      expectCount(await streamedLines(node.httpUrl, "text/event-stream"), count),
  },
  {
    name: "gateway, NDJSON",
    read: async ({ gateway }, count) =>
      expectCount(await streamedLines(gateway.httpUrl, "application/x-ndjson"), count),
  },
  {
    name: "gateway, pages",
    read: async ({ gateway }, count) =>
      expectCount(await pagedCount(gateway.httpUrl, count), count),
  },
  { name: "Kafka's fetch", read: readWithKafka },
  {
    name: "`table()`",
    read: async ({ client }, count) => {
      const table = await client.log(logName).table();
      expectCount(table.size, Math.min(count, 2000));
      await table.close();
    },
  },
  {
    name: "search",
    read: async ({ client }, count) => {
      const found = client.log(logName).consume({ contains: "order-refunded" });
      expectCount(await countOf(found), Math.ceil(count / 100));
    },
  },
  { name: "a queue's backlog", read: workOff, isOnce: true },
  {
    name: "`proglog consume`",
    isOnce: true,
    read: async (stage, count) => {
      const args = ["consume", "--log", logName, "--server", stage.node.rpcAddr];
      expectCount(await command(stage, args), count);
    },
  },
  { name: "backup of a log", isOnce: true, read: async (stage) => backUp(stage, "--log", logName) },
  { name: "backup of the cluster", isOnce: true, read: async (stage) => backUp(stage, "--all") },
  {
    name: "restore",
    isOnce: true,
    prepare: async (stage) => backUp(stage, "--all"),
    read: async (stage) => {
      const directory = join(stage.cluster.directory, randomUUID());
      await command(stage, ["restore", backupPath(stage), "--data-dir", directory]);
      rmSync(directory, { recursive: true });
    },
  },
  { name: "a new member's catch-up", isOnce: true, read: catchUp },
];
