/** Fills the tables of a cluster as years of use would, in the cheapest way that the API offers. */
import { request } from "node:http";
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";

import { setTimeout as pause } from "node:timers/promises";

import { credentials } from "@grpc/grpc-js";

import { Client } from "../../../src/client/client.ts";
import { LogClient } from "../../../src/gen/log/v1/log.ts";
import { channelOptions } from "../../../src/wire/managed-channel.ts";
import type { NodeProcess } from "../../../test/support/cluster/harness.ts";
import { until } from "../../../test/support/cluster/poll.ts";
import { oneRecord, inParallel, patienceMs, produceMessages, times } from "../loads/bulk.ts";
import type { Batch } from "../loads/bulk.ts";
import { processorClock } from "../paired/processor-clock.ts";

/** Tables that refuse further rows keep some free for the measured calls. */
const fullCounts = {
  "idempotency keys": 1_048_576,
  logs: 1000,
  cursors: 9500,
  queues: 9990,
  schedules: 99_500,
  "named producers": 8192,
  "producers of clients": 32_768,
  "delayed jobs": 1_000_000,
};
type Table = keyof typeof fullCounts;
type Fill = (count: number) => Promise<void>;

const chunkLength = 2000;
const monthMs = 30 * 24 * 3_600_000;

function singly(add: (at: number) => Promise<unknown>): Fill {
  return async (count) => inParallel({ count, atOnce: 100 }, add);
}

function inChunks<T>(make: (at: number) => T, send: (chunk: T[]) => Promise<unknown>): Fill {
  return async (count) =>
    inParallel({ count: Math.ceil(count / chunkLength), atOnce: 2 }, async (nth) => {
      const first = nth * chunkLength;
      await send(times(Math.min(chunkLength, count - first), (at) => make(first + at)));
    });
}

/** Costs less than a unary gRPC call. */
async function put(url: string, body: object): Promise<void> {
  const options = { method: "PUT", headers: { "content-type": "application/json" } };
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve).on("error", reject).end(JSON.stringify(body));
  });
  if ((answer.statusCode ?? 0) >= 300) throw new Error(`PUT ${url}: ${await text(answer)}`);
  answer.resume();
}

function fillsOf(
  client: Client,
  raw: LogClient,
  httpUrl: string,
  logCount: number,
): Record<Table, Fill> {
  const puts = (table: string, body: object): Fill =>
    singly(async (at) => put(`${httpUrl}/logs/old-${at % logCount}/${table}/${table}-${at}`, body));
  const appends = (terms: (at: number) => Omit<Batch, "records">): Fill =>
    inChunks(
      (at) => ({ records: oneRecord, ...terms(at) }),
      async (batches) => produceMessages(raw, [batches]),
    );
  const idOf = (at: number): string => String(at).padStart(36, "0");
  return {
    logs: singly(async (at) => client.log(`old-${at}`, { create: true }).produce("x")),
    cursors: puts("cursors", { offset: 0 }),
    queues: puts("queues", {}),
    schedules: puts("schedules", { everyMs: monthMs, message: "x" }),
    "named producers": appends((at) => ({ producerId: idOf(at), sequence: 1 })),
    "producers of clients": appends((at) => ({ producerId: `~${idOf(at)}`, sequence: 1 })),
    "idempotency keys": appends((at) => ({ idempotencyKey: idOf(at), sequence: 0 })),
    // The row "cancel" uses this queue.
    async "delayed jobs"(count) {
      const log = client.log("reminders", { create: { keys: true } });
      const queue = log.queue("senders");
      await queue.set({});
      await inChunks(
        (at) => ({ key: `user-${at}`, value: "x" }),
        async (jobs) => log.produceBatch(jobs, { delayMs: monthMs }),
      )(count);
      // The leader moves delayed jobs into its table as it looks for work.
      const worker = queue.work(() => undefined);
      const hasAll = async () => (await queue.status()).delayed === count || undefined;
      await until("the delayed jobs", hasAll, { timeoutMs: patienceMs });
      await worker.close();
    },
  };
}

/** @param scale The share of each table to fill. */
export async function fillTables(
  { rpcAddr, httpUrl, pid }: NodeProcess,
  scale: number,
  say: (line: string) => void,
): Promise<void> {
  const timeouts = { readTimeoutMs: patienceMs, deliveryTimeoutMs: patienceMs };
  await using client = new Client({ servers: [rpcAddr], ...timeouts });
  const raw = new LogClient(rpcAddr, credentials.createInsecure(), channelOptions());
  const countOf = (table: Table): number => Math.ceil(scale * fullCounts[table]);
  const fills = fillsOf(client, raw, httpUrl, countOf("logs"));
  const lap = processorClock([pid]);
  try {
    for (const table of Object.keys(fullCounts) as Table[]) {
      const startMs = performance.now();
      await fills[table](countOf(table));
      const [wall, used] = [(performance.now() - startMs) / 1000, lap() / 1e6];
      say(`${countOf(table)} ${table}: ${wall.toFixed(1)} s (the node: ${used.toFixed(1)} s)`);
    }
    // A deletion starts a checkpoint. Otherwise, the first row would pay for saving these tables.
    await client.createLog("filled");
    await client.deleteLog("filled");
    for (let left = 30; left > 0; left -= 1) {
      await pause(1000);
      if (lap() < 100_000) break;
    }
  } finally {
    raw.close();
  }
}
