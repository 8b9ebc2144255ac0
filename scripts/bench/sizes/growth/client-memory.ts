/** The memory that a client keeps: for a table, and for appends that wait for their answer. */
import { setTimeout as pause } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { encodeRecords } from "../../../../src/common/record.ts";
import { Client } from "../../../../src/index.ts";
import { mebibyte, times } from "../../loads/bulk.ts";
import { fill, startNodes } from "./nodes.ts";
import type { Batch, Nodes } from "./nodes.ts";
import { forEachSize } from "./trial.ts";
import type { Figure, Trial } from "./trial.ts";

const table = { name: "`table()`, memory ÷ that without replaced values", aim: { most: 1.5 } };
const buffered = { name: "appends that wait in 50 logs ÷ `bufferedBytesMax`", aim: { most: 1.1 } };

const [quietCount, busyCount] = [15_000, 25];

/** The heap and the buffers that this process still needs. */
async function liveBytes(): Promise<number> {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  // Buffers are freed some time after the collection that finds them.
  for (let round = 0; round < 3; round += 1) {
    collect();
    await pause(100);
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Each quiet key has one record. After it, a few busy keys change `changeCount` times in all. */
function* tableBatches(log: number, changeCount: number): Generator<Batch, void> {
  const [quiet, busy] = [Buffer.alloc(300, "q"), Buffer.alloc(128, "b")];
  const changes = encodeRecords(
    times(changeCount, (at) => ({ value: busy, key: `busy-${at % busyCount}` })),
  );
  const together = Math.ceil(1000 / (changeCount + 1));
  for (let first = 0; first < quietCount; first += together) {
    const parts = times(Math.min(together, quietCount - first), (at) => [
      encodeRecords([{ value: quiet, key: `quiet-${first + at}` }]),
      changes,
    ]);
    yield { log, count: parts.length * (changeCount + 1), records: Buffer.concat(parts.flat()) };
  }
}

async function tableBytes({ node, client }: Nodes, changeCount: number): Promise<number> {
  const { id, name } = await client.createLog(`changes-${changeCount}`);
  await fill(node, tableBatches(id, changeCount));
  const before = await liveBytes();
  const rows = await client.log(name).table();
  const bytes = (await liveBytes()) - before;
  if (rows.size < quietCount) throw new Error(`The table has only ${rows.size} keys.`);
  await rows.close();
  return bytes;
}

async function measureTable(total: number, within: string): Promise<Figure[]> {
  await using nodes = await startNodes({ within });
  const plain = await tableBytes(nodes, 0);
  const busy = await tableBytes(nodes, Math.max(1, Math.round(total / quietCount) - 1));
  const detail = `${(busy / mebibyte).toFixed(1)} and ${(plain / mebibyte).toFixed(1)} MiB`;
  return [{ row: table, value: busy / plain, detail }];
}

async function* measureBuffer({ within }: { readonly within: string }): AsyncIterable<Figure> {
  await using nodes = await startNodes({ within });
  await using client = new Client({ servers: [nodes.node.rpcAddr], bufferedBytesMax: mebibyte });
  const logs = times(50, (at) => client.log(`tenant-${at}`, { create: true }));
  await Promise.all(logs.map(async (log) => log.produce("first")));
  const value = Buffer.alloc(1000, "x");
  const failures: unknown[] = [];
  let [waiting, waitingMax] = [0, 0];
  for (let round = 0; round < 400; round += 1) {
    for (const log of logs) {
      await log.ready();
      waiting += value.length;
      waitingMax = Math.max(waitingMax, waiting);
      log.produce(value).then(
        () => (waiting -= value.length),
        (error: unknown) => failures.push(error),
      );
    }
  }
  await client.flush();
  if (failures.length > 0) throw new Error("An append failed.", { cause: failures[0] });
  yield { row: buffered, value: waitingMax / mebibyte };
}

export const clientTrials: readonly Trial[] = [
  { rows: [table], measure: forEachSize(measureTable) },
  { rows: [buffered], measure: measureBuffer },
];
