/**
 * One node with a gateway and a log to read, and the processor time that all of them take together
 * with their readers. It needs Linux's /proc.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import type * as Http from "../../../src/client/http.ts";
import type * as Grpc from "../../../src/index.ts";
import { startKafkaCluster } from "../../../test/e2e/kafka/kafka-cluster.ts";
import { GatewayProcess } from "../../../test/support/cluster/gateway-process.ts";
import type { NodeProcess, TestCluster } from "../../../test/support/cluster/harness.ts";
import { times } from "../loads/bulk.ts";
import { usageOf } from "../machine/usage.ts";
import type { BenchOptions } from "../options.ts";

export const logName = "events";
export const patient = { readTimeoutMs: 120_000, deliveryTimeoutMs: 120_000, onWarning: () => {} };
/** Small segments let even a small log be compressed. A new member then gets segments too. */
export const stageFlags = [
  ...["--log-level", "warn", "--scrub-bytes-per-second", "0"],
  ...["--segment-bytes", "1MiB", "--raft-log-keep-bytes", "0", "--voters", "1"],
];
const keyCount = 2000;
const bulkCount = 1000;
/** A larger log would take too long with one append at a time. */
const awaitedMax = 20_000;
const atomicsInFlight = 50;
/** The unit of the times in /proc/self/stat. */
const tickMicroseconds = 10_000;

export interface Stage extends AsyncDisposable {
  readonly checkout: string;
  readonly cluster: TestCluster;
  readonly node: NodeProcess;
  readonly gateway: GatewayProcess;
  readonly client: Grpc.Client;
  readonly httpClient: Http.HttpClient;
  readonly newClient: () => Grpc.Client;
}

/** The clients come from the build, as a user's do. */
export async function startStage(options: BenchOptions): Promise<Stage> {
  const { within, checkout = join(import.meta.dirname, "..", "..", "..") } = options;
  const load = async (path: string): Promise<unknown> =>
    import(pathToFileURL(join(checkout, "dist", path)).href);
  const { Client } = (await load("index.js")) as typeof Grpc;
  const { HttpClient } = (await load("client/http.js")) as typeof Http;
  const cluster = await startKafkaCluster({ nodeCount: 1, within, checkout, flags: stageFlags });
  const node = cluster.node(0);
  const servers = [node.rpcAddr];
  const gateway = await GatewayProcess.start(cluster.directory, servers, [], { checkout });
  const clients: Grpc.Client[] = [];
  const newClient = (): Grpc.Client => {
    const client = new Client({ servers, ...patient });
    clients.push(client);
    return client;
  };
  const httpClient = new HttpClient({ servers: [node.httpUrl], ...patient });
  const close = async (): Promise<void> => {
    await Promise.all([httpClient, ...clients].map(async (client) => client.close()));
    await gateway.close();
    await cluster.close();
  };
  const parts = { checkout, cluster, node, gateway, httpClient, newClient };
  return { ...parts, client: newClient(), [Symbol.asyncDispose]: close };
}

/** An order of this many bytes of JSON, under one of 2000 keys. One in a hundred is refunded. */
export function recordAt(at: number, bytes = 200): { key: string; value: string } {
  const type = at % 100 === 0 ? "order-refunded" : "order-placed";
  const start = `{"id":${at},"type":"${type}","cents":${(at * 7919) % 100_000},"note":"`;
  const note = `${Math.imul(at, 0x9e3779b1).toString(36)} for customer ${at % 5000}, `;
  return { key: `customer-${at % keyCount}`, value: `${start.padEnd(bytes - 2, note)}"}` };
}

/** Calls `append` for batches of 1000 records. */
export async function inBulk(
  count: number,
  append: (records: ReturnType<typeof recordAt>[]) => Promise<unknown>,
  bytes?: number,
): Promise<void> {
  for (let first = 0; first < count; first += bulkCount) {
    await append(times(Math.min(bulkCount, count - first), (at) => recordAt(first + at, bytes)));
  }
}

/** Stores each record by itself, as `await produce()` does. So does each atomic append. */
export async function writeSingly({ client }: Stage, count: number): Promise<void> {
  const log = client.log(logName);
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < count) {
      const { key, value } = recordAt(next++);
      if (count <= awaitedMax) await log.produce(value, { key });
      else await client.produceAtomic([{ log, records: [{ key, value }] }]);
    }
  };
  await Promise.all(times(count <= awaitedMax ? 1 : atomicsInFlight, write));
}

/** The processor time of some work in microseconds: in the servers, here, and in commands. */
export async function costOf(stage: Stage, work: () => Promise<unknown>): Promise<number> {
  const now = (): number => {
    const { user, system } = process.cpuUsage();
    const fields = readFileSync("/proc/self/stat", "latin1").split(") ").at(-1)?.split(" ") ?? [];
    const ofCommands = (Number(fields[13]) + Number(fields[14])) * tickMicroseconds;
    const servers = [...stage.cluster.awake, stage.gateway];
    const ofServers = servers.reduce((sum, { pid }) => sum + usageOf(pid).cpuMicroseconds, 0);
    return user + system + ofCommands + ofServers;
  };
  const before = now();
  await work();
  return now() - before;
}
