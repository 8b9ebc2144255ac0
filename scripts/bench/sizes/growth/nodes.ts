/**
 * Starts and fills the nodes of a trial, and watches them from outside: through Linux's /proc,
 * their files and their metrics.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

import { LogClient } from "../../../../src/gen/log/v1/log.ts";
import { Client } from "../../../../src/index.ts";
import { produceBatchMethod, separate } from "../../../../src/wire/log-codec.ts";
import { channelOptions } from "../../../../src/wire/managed-channel.ts";
import { startKafkaCluster } from "../../../../test/e2e/kafka/kafka-cluster.ts";
import type { ClusterOptions, NodeProcess } from "../../../../test/support/cluster/harness.ts";
import { ask } from "../../../../test/support/cluster/http-client.ts";
import { until } from "../../../../test/support/cluster/poll.ts";
import { rpcSecrets } from "../../../../test/support/cluster/secrets.ts";
import { nodeFlags } from "../../points/stage.ts";

/** Long enough to index or compress 50 million records. */
export const patience = { timeoutMs: 30 * 60_000, everyMs: 500 };

/** The scrub's reads would count as those of the requests. */
const quietFlags = [...nodeFlags, "--scrub-bytes-per-second", "0"];
/** A node is idle once it reads and writes less than this many bytes in this time. */
const idle = { bytes: 32 * 1024, ms: 2000 };
const batchesInFlight = 8;

export interface Nodes extends AsyncDisposable {
  readonly all: readonly NodeProcess[];
  /** The node that led at the start. */
  readonly node: NodeProcess;
  readonly client: Client;
}

/** Starts a cluster, by default of one node. */
export async function startNodes({ flags = [], ...place }: ClusterOptions): Promise<Nodes> {
  const all = [...quietFlags, ...flags];
  const cluster = await startKafkaCluster({ nodeCount: 1, ...place, flags: all });
  const node = await cluster.leader();
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const client = new Client({ servers, readTimeoutMs: 60_000, deliveryTimeoutMs: 60_000 });
  const close = async (): Promise<void> => client.close().finally(async () => cluster.close());
  return { all: cluster.nodes, node, client, [Symbol.asyncDispose]: close };
}

/** Stops the node, and starts it with these further flags. */
export async function restart(node: NodeProcess, flags: readonly string[] = []): Promise<void> {
  if (node.isRunning) await node.terminate();
  node.start(flags);
  const isReady = async () => (await ask(`${node.httpUrl}/readyz`)).status === 200 || undefined;
  await until(`${node.name} to be ready`, isReady);
}

export interface Batch {
  readonly log: number;
  readonly count: number;
  /** Encoded records. Batches may share them, so that the load costs little. */
  readonly records: Buffer;
}

/** Appends batches as fast as the node takes them. */
export async function fill({ rpcAddr }: NodeProcess, batches: Iterator<Batch>): Promise<void> {
  const [secrets, names] = rpcSecrets();
  const client = new LogClient(rpcAddr, secrets, { ...channelOptions(), ...names });
  const { path, requestSerialize, responseDeserialize } = produceBatchMethod;
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
  let [sent, answered] = [0, 0];
  const send = (): void => {
    const next = batches.next();
    if (next.done !== true) call.write({ ...next.value, id: (sent += 1), timeoutMs: 0 });
    else if (!call.writableEnded) call.end();
  };
  try {
    for (let at = 0; at < batchesInFlight; at += 1) send();
    for await (const message of call as AsyncIterable<ReturnType<typeof responseDeserialize>>) {
      for (const answer of separate(message)) {
        if ("error" in answer) throw new Error(`${answer.error.code}: ${answer.error.detail}`);
        answered += 1;
        send();
      }
    }
    if (answered < sent) throw new Error(`${sent - answered} batches have no answer`);
  } finally {
    client.close();
  }
}

/** Divides `total` records into batches of at most `countMax`. */
export function* batchesOf(
  { log, total, countMax }: Readonly<Record<"log" | "total" | "countMax", number>>,
  encode: (first: number, count: number) => Buffer,
): Generator<Batch, void> {
  for (let first = 0; first < total; first += countMax) {
    const count = Math.min(countMax, total - first);
    yield { log, count, records: encode(first, count) };
  }
}

/** The reads and writes of a process, in files and sockets together. */
export type Traffic = Readonly<Record<"readBytes" | "writtenBytes" | "readCalls", number>>;

/** The node's traffic while `work` runs. */
export async function trafficOf(node: NodeProcess, work: () => Promise<unknown>): Promise<Traffic> {
  const before = readFileSync(`/proc/${node.pid}/io`, "latin1");
  await work();
  const after = readFileSync(`/proc/${node.pid}/io`, "latin1");
  const rise = (name: string): number => {
    const figure = new RegExp(`^${name}: (\\d+)$`, "m");
    return Number(figure.exec(after)?.[1]) - Number(figure.exec(before)?.[1]);
  };
  return { readBytes: rise("rchar"), writtenBytes: rise("wchar"), readCalls: rise("syscr") };
}

/** Waits until the node has finished its work in the background. */
export async function untilIdle(node: NodeProcess): Promise<void> {
  const isIdle = async (): Promise<true | undefined> => {
    const { readBytes, writtenBytes } = await trafficOf(node, async () => pause(idle.ms));
    return readBytes + writtenBytes < idle.bytes || undefined;
  };
  await until(`${node.name} to be idle`, isIdle, { ...patience, everyMs: 0 });
}

/** Waits until no series of a gauge is above 0. */
export async function untilZero({ httpUrl }: NodeProcess, gauge: string): Promise<void> {
  const series = new RegExp(`^${gauge}(?:\\{.*\\})? (\\S+)$`, "gm");
  const isZero = async (): Promise<true | undefined> => {
    const { text } = await ask(`${httpUrl}/metrics`);
    return [...text.matchAll(series)].every(([, value]) => Number(value) === 0) || undefined;
  };
  await until(`${gauge} to be 0`, isZero, patience);
}

/** The files at any depth of a directory in the node's data directory. */
export function filesIn(node: NodeProcess, directory: string): { name: string; bytes: number }[] {
  const root = join(node.dataDir, directory);
  return readdirSync(root, { recursive: true, encoding: "utf8" }).flatMap((name) => {
    const stats = statSync(join(root, name), { throwIfNoEntry: false });
    return stats?.isFile() === true ? [{ name, bytes: stats.size }] : [];
  });
}
