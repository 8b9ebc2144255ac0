/**
 * `npm run bench -- --set groups`: how a consumer group scales, and what a rolling deploy costs,
 * beside a Kafka client's group on the same three nodes. All members run in this process.
 */
import { setTimeout as sleep } from "node:timers/promises";

import { Client } from "../../../src/index.ts";
import { brokersOf, startKafkaCluster } from "../../../test/e2e/kafka/kafka-cluster.ts";
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { kafkaSide, partitionCount, sharedSide } from "./members.ts";
import type { GroupSide, Handler } from "./members.ts";

const valueBytes = 100;
const backlogCount = 1_500_000;
const measureMs = 4000;
/** During the deploy: the members, and the records that arrive every `everyMs`. */
const deploy = { memberCount: 4, recordCount: 20, everyMs: 20, stepMs: 1000 };

interface Figures {
  readonly side: string;
  readonly one: number;
  readonly many: number;
  readonly pauseMs: number;
  readonly repeats: number;
}

const columns: readonly Column<Figures>[] = [
  { title: "group", of: ({ side }) => side, isText: true },
  { title: "1 member, records/s", of: ({ one }) => one.toFixed(0) },
  { title: `${partitionCount} members`, of: ({ many }) => many.toFixed(0) },
  { title: "ratio", of: ({ one, many }) => (many / one).toFixed(1) },
  { title: "longest pause, ms", of: ({ pauseMs }) => pauseMs.toFixed(0) },
  { title: "repeats", of: ({ repeats }) => String(repeats) },
];

export async function measureGroups(
  { within, rounds }: BenchOptions,
  say: (line: string) => void,
): Promise<object> {
  const cluster = await startKafkaCluster({ within });
  const servers = cluster.nodes.map(({ rpcAddr }) => rpcAddr);
  const sides = [
    async (name: string) => sharedSide(servers, `shared-${name}`),
    async (name: string) => kafkaSide(brokersOf(cluster), `kafka-${name}`),
  ];
  try {
    const all: Figures[] = [];
    for (const open of sides) {
      const backlog = await open("backlog");
      const values = Array<Buffer>(2000).fill(Buffer.alloc(valueBytes, "x"));
      for (let count = 0; count < backlogCount; count += values.length)
        await backlog.append(values);
      const rates = { one: await rateOf(backlog, 1), many: await rateOf(backlog, partitionCount) };
      const live = await open("live");
      all.push({ side: backlog.name, ...rates, ...(await deployOf(live)) });
      await Promise.all([backlog.close(), live.close()]);
    }
    say(markdownTable(columns, all).join("\n"));
    const costs = {
      1000: await costOf(servers, 1000, rounds),
      10: await costOf(servers, 10, rounds),
    };
    for (const [max, ratio] of Object.entries(costs))
      say(
        `With batches of ${max}, one shared consumer takes ${ratio.toFixed(2)} times as long as an exclusive one.`,
      );
    return { groups: all, costs };
  } finally {
    await cluster.close();
  }
}

/** The records per second in a backlog, if a handler waits 20 ms a batch and 0.2 ms a record. */
async function rateOf({ join }: GroupSide, memberCount: number): Promise<number> {
  let count = 0;
  const lastMs = Array<number>(memberCount).fill(-Infinity);
  const stops = await Promise.all(
    lastMs.map(async (_, member) =>
      join(`of-${memberCount}`, async ({ length }) => {
        await sleep(20 + 0.2 * length);
        count += length;
        lastMs[member] = performance.now();
      }),
    ),
  );
  while (lastMs.some((ms) => performance.now() - ms > 1000)) await sleep(100);
  await sleep(measureMs / 2);
  const start = { count, ms: performance.now() };
  await sleep(measureMs);
  const rate = (1000 * (count - start.count)) / (performance.now() - start.ms);
  if (count >= backlogCount) throw new Error("The backlog is too short.");
  await Promise.all(stops.map(async (stop) => stop()));
  return rate;
}

/** Replaces each member in turn, the new one first. The pause is the longest delay of a record. */
async function deployOf(side: GroupSide): Promise<Pick<Figures, "pauseMs" | "repeats">> {
  const sentMs: number[] = [];
  const seen = new Set<number>();
  const figures = { pauseMs: 0, repeats: 0 };
  const handle: Handler = async (values) => {
    for (const nth of values.map(Number)) {
      if (seen.has(nth)) figures.repeats += 1;
      else figures.pauseMs = Math.max(figures.pauseMs, performance.now() - (sentMs[nth] ?? 0));
      seen.add(nth);
    }
    await sleep(20 + 0.2 * values.length);
  };
  const join = async (): ReturnType<GroupSide["join"]> => side.join("service", handle);
  const old = await Promise.all(Array.from({ length: deploy.memberCount }, join));
  const traffic = new AbortController();
  const valueOf = (): Buffer =>
    Buffer.from(`${sentMs.push(performance.now()) - 1}`.padEnd(valueBytes));
  const sending = (async () => {
    while (!traffic.signal.aborted) {
      const values = Array.from({ length: deploy.recordCount }, valueOf);
      await Promise.all([side.append(values), sleep(deploy.everyMs)]);
    }
  })();
  // kafkajs needs a few heartbeats until all members have their partitions.
  await sleep(10_000);
  Object.assign(figures, { pauseMs: 0, repeats: 0 });
  const stops = [];
  for (const stop of old) {
    stops.push(await join());
    await sleep(deploy.stepMs);
    await stop();
    await sleep(deploy.stepMs);
  }
  traffic.abort();
  await sending;
  while (seen.size < sentMs.length) await sleep(100);
  await Promise.all(stops.map(async (stop) => stop()));
  return figures;
}

/** The median ratio of the times for the same records, with a handler that only commits. */
async function costOf(servers: string[], max: number, rounds: number): Promise<number> {
  await using client = new Client({ servers });
  const timeOf = async (kind: "shared" | "exclusive", nth: number): Promise<number> => {
    const options = { cursor: `${kind}-${max}-${nth}`, [kind]: true, follow: true, max };
    const startMs = performance.now();
    for await (const batch of client.log("shared-backlog").batches(options)) {
      await batch.at(-1)?.commit();
      if ((batch.at(-1)?.offset ?? 0) >= 700 * max) break;
    }
    return performance.now() - startMs;
  };
  const ratios: number[] = [];
  // The first round only warms up.
  for (let nth = 0; nth <= 2 * rounds; nth += 1) {
    const sharedMs = nth % 2 === 0 ? await timeOf("shared", nth) : undefined;
    const exclusiveMs = await timeOf("exclusive", nth);
    ratios.push((sharedMs ?? (await timeOf("shared", nth))) / exclusiveMs);
  }
  return ratios.slice(1).sort((one, other) => one - other)[rounds] ?? NaN;
}
