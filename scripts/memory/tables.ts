/** Fills the cluster's tables, with the longest names that they allow. */
import { perMessageMax } from "../../src/common/api/append-batching.ts";
import { encodeRecords } from "../../src/common/record.ts";
import { cursorCountMax } from "../../src/service/cursors/cursors.ts";
import { producerNameBytesMax } from "../../src/service/records/producer.ts";
import {
  appendCountMax,
  keyCountMax,
  producerCountMax,
} from "../../src/state-machine/producers.ts";
import { queueCountMax } from "../../src/state-machine/queues/table.ts";
import {
  scheduleBytesMax,
  scheduleCountMax,
} from "../../src/state-machine/queues/schedule-table.ts";
import { empty, oneRecord, times } from "../bench/loads/bulk.ts";
import { longName, repeat } from "./fill.ts";
import type { Fill } from "./fill.ts";

/** The checkpoint creates the last log. The keys are more than the indexes keep in memory. */
const logs: Fill = async ({ stage }) => {
  const records = encodeRecords(times(300, (at) => ({ value: empty, key: longName(at, 64) })));
  const ids: number[] = [];
  await repeat(999, async (at) => ids.push(await stage.log(longName(at), { keys: true })));
  await stage.produce(...ids.map((log) => [{ log, records }]));
};

const cursors: Fill = async ({ stage }) =>
  repeat(cursorCountMax, async (at) =>
    stage.http("PUT", `/logs/default/cursors/${longName(at)}`, { body: { offset: 0 } }),
  );

const queues: Fill = async ({ stage }) => {
  await stage.produce([{ records: oneRecord }]);
  await repeat(queueCountMax, async (at) =>
    stage.http("PUT", `/logs/default/queues/${longName(at)}`, { body: {} }),
  );
};

const schedules: Fill = async ({ stage }) => {
  // A record also has its key and some lengths.
  const message = "x".repeat(scheduleBytesMax / scheduleCountMax - 16);
  const body = { cron: "0 0 29 2 *", key: "k", message };
  await repeat(scheduleCountMax, async (at) =>
    stage.http("PUT", `/logs/default/schedules/${longName(at)}`, { body }),
  );
};

const producers: Fill = async ({ stage }) => {
  const ids = [
    ...times(producerCountMax, (at) => longName(at, producerNameBytesMax)),
    ...times(32_768, (at) => `~${longName(at, producerNameBytesMax - 1)}`),
  ];
  for (let sequence = 1; sequence <= appendCountMax; sequence += 1) {
    const batches = ids.map((producerId) => ({ records: oneRecord, producerId, sequence }));
    const { count } = perMessageMax;
    await stage.produce(...times(Math.ceil(ids.length / count), () => batches.splice(0, count)));
  }
};

const keys: Fill = async ({ stage }) => {
  const { count } = perMessageMax;
  let made = 0;
  const batch = () => ({ records: oneRecord, idempotencyKey: String((made += 1)) });
  while (made < keyCountMax) await stage.produce(...times(16, () => times(count, batch)));
};

export const tableFills: Readonly<Record<string, Fill>> = {
  "1000 logs, each with 300 keys in its index": logs,
  "10 000 cursors": cursors,
  "10 000 queues": queues,
  "100 000 schedules, with 96 MiB of records": schedules,
  "40 960 producers, each with 5 appends": producers,
  "1 048 576 idempotency keys": keys,
};
