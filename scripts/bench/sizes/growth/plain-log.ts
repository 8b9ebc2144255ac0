/** The writes of a node that stores a large log, and its reads to find a time in it. */
import { encodeRecords } from "../../../../src/common/record.ts";
import { kafkaAddrOf, kafkaJs } from "../../../../test/e2e/kafka/kafka-cluster.ts";
import { until } from "../../../../test/support/cluster/poll.ts";
import { mebibyte, times } from "../../loads/bulk.ts";
import { batchesOf, fill, patience, restart, startNodes, trafficOf, untilIdle } from "./nodes.ts";
import type { Nodes } from "./nodes.ts";
import { forEachSize } from "./trial.ts";
import type { Figure, Trial } from "./trial.ts";

const written = { name: "bytes written for each byte appended", aim: { most: 2.15 } };
const search = { name: "Kafka's first search by time, segments read", aim: { most: 2 } };

/** With the usual size, a small log would have only one or two segments. */
const segmentBytes = 8 * mebibyte;
/** After this many records, the Raft log has created all the files that it keeps using. */
const runInCount = 2_000_000;
const countMax = 1000;
const batch = encodeRecords(times(countMax, () => ({ value: Buffer.alloc(128, "x") })));
const recordBytes = batch.length / countMax;

async function append({ node }: Nodes, log: number, total: number): Promise<void> {
  const encode = (_: number, count: number): Buffer => batch.subarray(0, count * recordBytes);
  await fill(node, batchesOf({ log, total, countMax }, encode));
  await untilIdle(node);
}

/** Searches for a record near the end, after a restart. @returns The bytes that the node read. */
async function searchByTime({ node, client }: Nodes, total: number): Promise<number> {
  const { offset, timestampMs } = await client.log("events").read(Math.floor(total * 0.9));
  await restart(node);
  const admin = kafkaJs([kafkaAddrOf(node)]).admin();
  await admin.connect();
  const find = async () => admin.fetchTopicOffsetsByTimestamp("events", timestampMs);
  const { readBytes } = await trafficOf(node, async () => {
    const [found] = await until("the search", find, patience);
    const at = Number(found?.offset);
    if (!(at >= 0 && at <= offset)) throw new Error(`The search for ${offset} found ${at}.`);
  }).finally(async () => admin.disconnect());
  return readBytes;
}

async function measure(total: number, within: string): Promise<Figure[]> {
  await using nodes = await startNodes({ within, flags: ["--segment-bytes", `${segmentBytes}`] });
  const { id } = await nodes.client.createLog("events");
  await append(nodes, 0, runInCount);
  const { writtenBytes } = await trafficOf(nodes.node, async () => append(nodes, id, total));
  const readBytes = await searchByTime(nodes, total);
  const detail = `of ${Math.ceil((total * recordBytes) / segmentBytes)}`;
  return [
    { row: written, value: writtenBytes / (total * recordBytes) },
    { row: search, value: readBytes / segmentBytes, detail },
  ];
}

export const plainLogTrial: Trial = { rows: [written, search], measure: forEachSize(measure) };
