/** The gain of `--compress` on disk, and its cost for readers and writers. */
import { randomInt, randomUUID } from "node:crypto";

import { encodeRecords, recordPosition } from "../../../../src/common/record.ts";
import { median, until } from "../../../../test/support/cluster/poll.ts";
import { times } from "../../loads/bulk.ts";
import { batchesOf, filesIn, fill, restart, startNodes, untilIdle, untilZero } from "./nodes.ts";
import type { Batch, Nodes } from "./nodes.ts";
import { forEachSize, spaced } from "./trial.ts";
import type { Figure, Trial } from "./trial.ts";

const disk = { name: "`--compress`, JSON events of 600 B on disk ÷ plain", aim: { most: 1 / 3 } };
const reading = { name: "`--compress`, rate of reading old records ÷ plain", aim: { least: 0.35 } };
const appending = {
  name: "`--compress`, rate of appends at full load ÷ plain",
  aim: { least: 0.8 },
};

/** The active segment stays plain. With the usual size, it would be much of a small log. */
const segmentFlags = ["--segment-bytes", "8MiB"];
const pendingGauge = "proglog_compression_pending_bytes";
const countMax = 400;
const roundCount = 7;
/** The records that a round reads or appends. */
const roundRecords = 250_000;

/** An order of about 600 bytes, with random ids and numbers. */
function event(): Buffer {
  const oneOf = (...words: string[]): string | undefined => words[randomInt(words.length)];
  const order = {
    id: randomUUID(),
    orderId: randomUUID(),
    type: oneOf("order.created", "order.paid", "order.shipped", "order.cancelled"),
    time: new Date(Date.now() - randomInt(3_600_000)).toISOString(),
    source: oneOf("checkout-service", "payment-service", "warehouse-service"),
    customer: { id: `customer-${randomInt(1e6)}`, tier: oneOf("free", "plus", "business") },
    items: times(3, () => ({
      sku: `SKU-${randomInt(1e5)}`,
      quantity: randomInt(1, 6),
      priceCents: randomInt(100, 20_000),
      currency: "EUR",
    })),
    shipping: {
      method: oneOf("standard", "express", "pickup"),
      city: oneOf("Berlin", "Lisbon", "Madrid", "Oslo", "Paris", "Prague", "Rome", "Vienna"),
      postalCode: String(randomInt(10_000, 100_000)),
    },
    payment: { method: oneOf("card", "invoice", "transfer"), status: oneOf("open", "authorized") },
    traceId: randomUUID(),
  };
  return Buffer.from(JSON.stringify(order));
}

/** Events repeat only after more than a segment, so that no compressor can gain from it. */
function makeEvents(): (total: number) => Iterator<Batch> {
  const encode = (): Buffer =>
    encodeRecords(times(countMax, () => ({ value: event(), json: true })));
  const pool = times(40, encode);
  return (total) =>
    batchesOf({ log: 0, total, countMax }, (first, count) => {
      const records = pool[(first / countMax) % pool.length] ?? encode();
      return count === countMax ? records : records.subarray(0, recordPosition(records, count));
    });
}

async function rateOf(count: number, work: () => Promise<void>): Promise<number> {
  const startMs = performance.now();
  await work();
  return (1000 * count) / (performance.now() - startMs);
}

function bytesOf({ node }: Nodes): number {
  return filesIn(node, "log").reduce((sum, { bytes }) => sum + bytes, 0);
}

/** The size of the log's files, and the rate at which a client reads its oldest records. */
async function sizeAndRate(nodes: Nodes, total: number): Promise<[number, number]> {
  const { node, client } = nodes;
  await untilIdle(node);
  const count = Math.min(roundRecords, Math.floor(total / 2));
  const read = async (): Promise<void> => {
    for await (const { offset } of client.consume()) if (offset + 1 >= count) return;
    throw new Error("The log has too few records.");
  };
  const rates: number[] = [];
  for (let round = 0; round <= roundCount; round += 1) rates.push(await rateOf(count, read));
  return [bytesOf(nodes), median(rates.slice(1))];
}

function rateFigure(row: Figure["row"], rates: Record<"plain" | "packed", number>): Figure {
  const detail = `${spaced(rates.packed)} and ${spaced(rates.plain)} records/s`;
  return { row, value: rates.packed / rates.plain, detail };
}

async function measureOldRecords(total: number, within: string): Promise<Figure[]> {
  await using nodes = await startNodes({ within, flags: segmentFlags });
  const { node } = nodes;
  await fill(node, makeEvents()(total));
  const [plainBytes, plain] = await sizeAndRate(nodes, total);
  await restart(node, ["--compress", "--compress-bytes-per-second", "1GiB"]);
  const hasBegun = async () => bytesOf(nodes) < plainBytes || undefined;
  await until("a compressed segment", hasBegun);
  await untilZero(node, pendingGauge);
  const [packedBytes, packed] = await sizeAndRate(nodes, total);
  const detail = `${spaced(packedBytes / total)} and ${spaced(plainBytes / total)} B each`;
  return [
    { row: disk, value: packedBytes / plainBytes, detail },
    rateFigure(reading, { plain, packed }),
  ];
}

/** Two clusters of three nodes take turns. One compresses at the default rate. */
async function* measureAppends({ within }: { readonly within: string }): AsyncIterable<Figure> {
  const place = { within, nodeCount: 3 };
  await using plain = await startNodes({ ...place, flags: segmentFlags });
  await using packed = await startNodes({ ...place, flags: [...segmentFlags, "--compress"] });
  const events = makeEvents();
  const turn = async ({ node, all }: Nodes): Promise<number> => {
    const rate = await rateOf(roundRecords, async () => fill(node, events(roundRecords)));
    // Otherwise the other cluster would pay for the rest of the work.
    for (const one of all) await untilZero(one, pendingGauge);
    await Promise.all(all.map(untilIdle));
    return rate;
  };
  const rates: Record<"plain" | "packed", number>[] = [];
  for (let round = 0; round <= roundCount; round += 1) {
    rates.push({ plain: await turn(plain), packed: await turn(packed) });
  }
  // The first round warms the nodes up.
  const of = (side: "plain" | "packed"): number => median(rates.slice(1).map((one) => one[side]));
  yield rateFigure(appending, { plain: of("plain"), packed: of("packed") });
}

export const compressionTrials: readonly Trial[] = [
  { rows: [disk, reading], measure: forEachSize(measureOldRecords) },
  { rows: [appending], measure: measureAppends },
];
