/**
 * `npm run bench -- --set reads`: the processor time per record of every way to read a log that
 * was written one record at a time, and one that was written in bulk. It also measures what a
 * consumer group costs, and what a bulk append costs with each client.
 *
 * The node restarts before the reads, so that they come from segments and not from its cache.
 */
import { markdownTable } from "../markdown-table.ts";
import type { Column } from "../markdown-table.ts";
import type { BenchOptions } from "../options.ts";
import { restart, untilIdle, untilZero } from "../sizes/growth/nodes.ts";
import { spaced } from "../sizes/growth/trial.ts";
import { kafkaCost, largeGroup, sharedCost } from "./group-costs.ts";
import { costOf, inBulk, logName, startStage, writeSingly } from "./stage.ts";
import type { Stage } from "./stage.ts";
import { ways } from "./ways.ts";
import type { Way } from "./ways.ts";

type Say = (line: string) => void;
/** Microseconds per record. */
type Costs = Record<"plain" | "compressed", number>;

/** A small log is read repeatedly, up to this many records: to warm up, and again to measure. */
const repeatedCount = 100_000;
/** A group's backlog has at most this many bytes. */
const backlogBytesMax = 400_000_000;

interface WayRow {
  readonly way: string;
  readonly bulk: Costs;
  readonly singly: Costs;
}

const wayColumns: readonly Column<WayRow>[] = [
  { title: "µs per record", of: ({ way }) => way, isText: true },
  ...(["plain", "compressed"] as const).flatMap((form): Column<WayRow>[] => [
    { title: form === "plain" ? "bulk" : "compressed", of: ({ bulk }) => bulk[form].toFixed(2) },
    { title: "singly", of: ({ singly }) => singly[form].toFixed(2) },
    { title: "ratio", of: ({ bulk, singly }) => (singly[form] / bulk[form]).toFixed(1) },
  ]),
];

type GroupRow = Readonly<Record<"bytes" | "count" | "one" | "twelve" | "large" | "kafka", number>>;

const groupColumns: readonly Column<GroupRow>[] = [
  { title: "µs per record", of: (row) => `${spaced(row.count)} × ${row.bytes} B`, isText: true },
  { title: "1 consumer", of: ({ one }) => one.toFixed(2) },
  { title: "12", of: ({ twelve }) => twelve.toFixed(2) },
  { title: "12 ÷ 1", of: ({ one, twelve }) => (twelve / one).toFixed(1) },
  { title: `${largeGroup}`, of: ({ large }) => large.toFixed(2) },
  { title: `kafkajs, ${largeGroup}`, of: ({ kafka }) => kafka.toFixed(2) },
  { title: "÷ kafkajs", of: ({ large, kafka }) => (large / kafka).toFixed(1) },
];

export async function measureReads(options: BenchOptions, say: Say): Promise<object> {
  const isWanted = (name: string): boolean =>
    options.only?.split(",").some((part) => name.toLowerCase().includes(part)) ?? true;
  const wanted = ways.filter(({ name }) => isWanted(name));
  const sizes = [];
  for (const count of options.sizes) {
    say(`Logs of ${spaced(count)} records\n`);
    const reads = wanted.length === 0 ? [] : await wayRows(options, wanted, count);
    if (reads.length > 0) say(`${markdownTable(wayColumns, reads).join("\n")}\n`);
    const groups = isWanted("groups") ? await groupRows(options, count) : [];
    if (groups.length > 0) say(`${markdownTable(groupColumns, groups).join("\n")}\n`);
    const appends = isWanted("appends") ? await appendCosts(options, count, say) : undefined;
    sizes.push({ count, reads, groups, appends });
  }
  return { sizes };
}

async function wayRows(options: BenchOptions, wanted: readonly Way[], count: number) {
  const costsAfter = async (write: (stage: Stage) => Promise<void>) => {
    await using stage = await startStage(options);
    await stage.client.createLog(logName);
    await write(stage);
    const plain = await wayCosts(stage, wanted, count, []);
    const compressed = await wayCosts(stage, wanted, count, ["--compress"]);
    return (nth: number): Costs => ({
      plain: plain[nth] ?? NaN,
      compressed: compressed[nth] ?? NaN,
    });
  };
  const bulk = await costsAfter(async ({ client }) =>
    inBulk(count, async (records) => client.log(logName).produceBatch(records)),
  );
  const singly = await costsAfter(async (stage) => writeSingly(stage, count));
  return wanted.map(({ name }, nth): WayRow => ({
    way: name,
    bulk: bulk(nth),
    singly: singly(nth),
  }));
}

async function wayCosts(
  stage: Stage,
  wanted: readonly Way[],
  count: number,
  flags: readonly string[],
): Promise<number[]> {
  const { node, gateway, cluster } = stage;
  await restart(node, flags);
  await untilIdle(node);
  await untilZero(node, "proglog_compression_pending_bytes");
  // The compression thread would end during a read, and its time would drop out of the node's sum.
  if (flags.length > 0) await restart(node, flags);
  await gateway.untilReady();
  const costs: number[] = [];
  for (const { read, prepare, isOnce } of wanted) {
    const rounds = isOnce === true ? 1 : Math.ceil(repeatedCount / count);
    const readAll = async (): Promise<void> => {
      for (let round = 0; round < rounds; round += 1) await read(stage, count);
    };
    await prepare?.(stage);
    if (isOnce !== true && count <= repeatedCount) await readAll();
    costs.push((await costOf(stage, readAll)) / (rounds * count));
  }
  for (const member of cluster.awake) if (member !== node) await member.terminate();
  return costs;
}

async function groupRows(options: BenchOptions, size: number): Promise<GroupRow[]> {
  const rows: GroupRow[] = [];
  for (const bytes of [200, 2000]) {
    await using stage = await startStage(options);
    const backlog = { log: logName, bytes, count: Math.min(size, backlogBytesMax / bytes) };
    await stage.client.createLog(logName);
    const log = stage.client.log(logName);
    await inBulk(backlog.count, async (records) => log.produceBatch(records), bytes);
    const twelve = await sharedCost(stage, backlog, 12);
    const one = await sharedCost(stage, backlog, 1);
    const large = await sharedCost(stage, backlog, largeGroup);
    rows.push({ ...backlog, one, twelve, large, kafka: await kafkaCost(stage, backlog) });
  }
  return rows;
}

async function appendCosts(options: BenchOptions, size: number, say: Say): Promise<object> {
  await using stage = await startStage(options);
  const count = Math.max(size, repeatedCount);
  const records: Parameters<Parameters<typeof inBulk>[1]>[0][] = [];
  await inBulk(repeatedCount, async (batch) => Promise.resolve(records.push(batch)));
  const costWith = async (log: { produceBatch(batch: (typeof records)[0]): Promise<unknown> }) => {
    const append = async (rounds: number): Promise<void> => {
      for (let round = 0; round < rounds; round += 1)
        for (const batch of records) await log.produceBatch(batch);
    };
    const rounds = Math.ceil(count / repeatedCount);
    await append(1);
    return (await costOf(stage, async () => append(rounds))) / (rounds * repeatedCount);
  };
  const [grpc, http] = [await costWith(stage.client), await costWith(stage.httpClient)];
  const costs = `${grpc.toFixed(2)} µs with \`Client\`, and ${http.toFixed(2)} µs with \`HttpClient\``;
  say(`Appending in bulk, a record takes ${costs}: ${(http / grpc).toFixed(1)} times as much.\n`);
  return { grpc, http };
}
