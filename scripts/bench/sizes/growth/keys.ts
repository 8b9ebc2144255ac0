/** The reads of a node that finds keys in one large log, or keeps the indexes of many logs. */
import { encodeRecords } from "../../../../src/common/record.ts";
import { ask } from "../../../../test/support/cluster/http-client.ts";
import { until } from "../../../../test/support/cluster/poll.ts";
import { inParallel, times } from "../../loads/bulk.ts";
import { batchesOf, filesIn, fill, patience, startNodes } from "./nodes.ts";
import { trafficOf, untilIdle, untilZero } from "./nodes.ts";
import type { Nodes } from "./nodes.ts";
import { forEachSize, spaced } from "./trial.ts";
import type { Figure, Trial } from "./trial.ts";

const last = { name: "`last()` of a busy key, KiB read", aim: { most: 64 } };
const lastTen = { name: "`last=10` of a busy key, KiB read", aim: { most: 64 } };
const files = { name: "look-up of a key, files of the idle index", aim: { most: 30 } };
/** Two reads for each file, and a few for the request. */
const reads = { name: "look-up of a key, reads", aim: { most: 65 } };
/** The request itself counts too. */
const again = { name: "append to one of 1000 logs with keys, KiB read", aim: { most: 1 } };

const lookUpCount = 20;
const logCount = 1000;

async function untilIndexed({ node }: Nodes): Promise<void> {
  await untilZero(node, "proglog_key_index_lag_records");
  await untilIdle(node);
}

/**
 * Three of four records have the key `busy`, and each of the others has its own key. The newest
 * records aren't `busy`, so that the index must search its files.
 */
async function fillOrders({ node, client }: Nodes, total: number): Promise<void> {
  const { id } = await client.createLog("orders");
  const busyEnd = total - Math.min(100_000, total / 5);
  const value = Buffer.from("21.5");
  const recordAt = (at: number) => ({
    value,
    key: at < busyEnd && at % 4 > 0 ? "busy" : `o-${at}`,
  });
  const encode = (first: number, count: number): Buffer =>
    encodeRecords(times(count, (at) => recordAt(first + at)));
  await fill(node, batchesOf({ log: id, total, countMax: 1000 }, encode));
}

async function measureLookUps(total: number, within: string): Promise<Figure[]> {
  await using nodes = await startNodes({ within });
  const { node, client } = nodes;
  await fillOrders(nodes, total);
  // An index that is built in one go has the most files to merge.
  await client.createLog("orders", { keys: true });
  const log = client.log("orders");
  await until("the index", async () => log.stream("o-0").last(), patience);
  await untilIndexed(nodes);

  const one = await trafficOf(node, async () => {
    if ((await log.stream("busy").last()) === undefined) throw new Error("last() found nothing");
  });
  const ten = await trafficOf(node, async () => {
    const { body, text } = await ask(`${node.httpUrl}/logs/orders/data?key=busy&last=10`);
    if ((body as { messages?: unknown[] }).messages?.length !== 10) throw new Error(text);
  });
  // No file has these keys, so none can be left out.
  const unknown = await trafficOf(node, async () => {
    for (let nth = 0; nth < lookUpCount; nth += 1) await log.stream(`o-${nth}-unknown`).last();
  });
  return [
    { row: last, value: one.readBytes / 1024 },
    { row: lastTen, value: ten.readBytes / 1024 },
    { row: files, value: filesIn(node, "keys").length },
    { row: reads, value: unknown.readCalls / lookUpCount },
  ];
}

async function measureManyLogs(total: number, within: string): Promise<Figure[]> {
  await using nodes = await startNodes({ within });
  const { node, client } = nodes;
  const ids: number[] = [];
  await inParallel({ count: logCount, atOnce: 64 }, async (at) => {
    ids.push((await client.createLog(`tenant-${at}`, { keys: true })).id);
  });
  const value = Buffer.alloc(64, "x");
  const appendToAll = async (count: number): Promise<void> => {
    const records = encodeRecords(times(count, (at) => ({ value, key: `order-${at}` })));
    await fill(node, ids.map((log) => ({ log, count, records })).values());
  };
  const each = Math.ceil(total / logCount);
  for (let left = each; left > 0; left -= 2500) await appendToAll(Math.min(left, 2500));
  await untilIndexed(nodes);

  const roundCount = 3;
  const { readBytes } = await trafficOf(node, async () => {
    for (let round = 0; round < roundCount; round += 1) {
      await appendToAll(1);
      // In the meantime, the node closes indexes, and updates those that were closed.
      await untilIndexed(nodes);
    }
  });
  const detail = `${spaced(each)} records in each`;
  return [{ row: again, value: readBytes / 1024 / (roundCount * logCount), detail }];
}

export const keyTrials: readonly Trial[] = [
  { rows: [last, lastTen, files, reads], measure: forEachSize(measureLookUps) },
  { rows: [again], measure: forEachSize(measureManyLogs) },
];
