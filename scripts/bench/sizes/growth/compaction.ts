/**
 * `npm run bench -- --compaction`: compacts a large log on three nodes, with and without other
 * load, and erases keys in such a log. It also counts the bytes that this work writes.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

import { present } from "../../../../src/common/assert.js";
import { encodeRecords } from "../../../../src/common/record.js";
import { Client } from "../../../../src/index.js";
import type { NodeProcess } from "../../../../test/support/cluster/harness.js";
import { until } from "../../../../test/support/cluster/poll.js";
import { expectCount, mebibyte, patienceMs, Stage, times } from "../../limits/stage.js";
import { Meter } from "../../loads/load.js";
import { RpcLoad } from "../../loads/rpc-load.js";
import { batchesOf, filesIn, fill, patience, trafficOf, untilZero } from "./nodes.js";
import { spaced } from "./trial.js";
import type { Figure, Row, Trial } from "./trial.js";

const size = { name: "compaction, bytes on disk ÷ live keys and values", aim: { most: 2 } };
const unequal = { name: "compaction, files that differ between the nodes", aim: { most: 0 } };
const changed = { name: "compaction, keys that differ in `table()`", aim: { most: 0 } };
const passTime = { name: "compaction, time of the pass, s" };
const passTurn = { name: "compaction, longest turn, ms", aim: { most: 100 } };
const rate = { name: "full load, rate of appends during a pass ÷ without", aim: { least: 0.7 } };
const loadTurn = { name: "full load, longest turn during a pass, ms", aim: { most: 100 } };
const erasureTime = { name: "erasure, time until `done`, s" };
const erasureTurn = { name: "erasure, longest turn, ms", aim: { most: 100 } };
const sharedWrites = {
  name: "60 erasures in a minute, bytes written ÷ the log's",
  aim: { most: 3 },
};
const keysWrites = {
  name: "ten times the keys, bytes that a pass writes ÷ before",
  aim: { most: 15 },
};

const logName = "prices";
const keyCount = 10_000;
const valueBytes = 128;
/** How long the rate of appends is measured before a pass, and again after it. */
const aloneMs = 8000;

/** Three nodes with a log that is filled, but not compacted. */
interface Filled {
  readonly stage: Stage;
  readonly client: Client;
  readonly id: number;
  readonly runInMs: number;
}

const keyOf = (nth: number): string => `key-${String(nth).padStart(5, "0")}`;

/** Half of the keys fall silent one after the other, so every segment has records that stay. */
function recordAt(at: number, total: number): { key: string; value: Buffer } {
  const busyCount = Math.ceil(keyCount * (1 - at / total / 2));
  const value = Buffer.allocUnsafe(valueBytes).fill(0x61);
  value.writeUInt32BE(at);
  return { key: keyOf(at < keyCount ? at : at % busyCount), value };
}

function trialOf(rows: readonly Row[], measure: (filled: Filled) => Promise<Figure[]>): Trial {
  return {
    rows,
    async *measure({ records: total = 5_000_000, within, runInMs }) {
      const stage = new Stage({ flags: [], voters: 3, limits: [] }, within);
      try {
        for (let at = 0; at < 3; at += 1) await stage.addNode();
        await stage.cluster.untilVoters(3);
        const servers = stage.cluster.nodes.map(({ rpcAddr }) => rpcAddr);
        await using client = new Client({ servers, readTimeoutMs: patienceMs });
        const { id } = await client.createLog(logName);
        const encode = (first: number, count: number): Buffer =>
          encodeRecords(times(count, (at) => recordAt(first + at, total)));
        const batches = batchesOf({ log: id, total, countMax: 1000 }, encode);
        await fill(await stage.cluster.leader(), batches);
        const figures = await measure({ stage, client, id, runInMs });
        yield* figures.map((figure) => ({ ...figure, size: `${spaced(total)} records` }));
      } finally {
        await stage.close();
      }
    },
  };
}

/** Runs some work. @returns Its time, and the longest turn of any node as a figure of `row`. */
async function watch(stage: Stage, row: Row, work: () => Promise<unknown>) {
  let seconds = 0;
  const run = async (): Promise<void> => {
    const startMs = performance.now();
    await work();
    seconds = (performance.now() - startMs) / 1000;
  };
  const { turnMs, node } = await stage.measure({ name: row.name, run });
  const detail = node === stage.leader.name ? "on the leader" : "on a follower";
  return { seconds, turn: { row, value: turnMs, detail } };
}

async function compact(client: Client): Promise<void> {
  await client.createLog(logName, { compact: true });
  await client.log(logName).compact();
}

/** Each key of the log's table, with its offset and its value. */
async function tableOf(client: Client): Promise<Set<string>> {
  const table = await client.log(logName).table();
  const rows = [...table.entries()].map(([key, { offset, value }]) => {
    return `${key} ${offset} ${Buffer.from(value).toString("hex")}`;
  });
  await table.close();
  return new Set(rows);
}

/** The number of segments that some node lacks, or has with other bytes. */
function countUnequal(nodes: readonly NodeProcess[], directory: string): number {
  const lists = nodes.map((node) =>
    filesIn(node, directory)
      .filter(({ name }) => name.endsWith(".log"))
      .map(({ name }) => {
        const bytes = readFileSync(join(node.dataDir, directory, name));
        return `${name} ${createHash("sha256").update(bytes).digest("hex")}`;
      }),
  );
  const isOdd = (file: string): boolean => lists.some((list) => !list.includes(file));
  return [...new Set(lists.flat())].filter(isOdd).length;
}

async function measurePass({ stage, client, id }: Filled): Promise<Figure[]> {
  const { nodes } = stage.cluster;
  const before = await tableOf(client);
  expectCount("keys", { found: before.size, wanted: keyCount });
  const { seconds, turn } = await watch(stage, passTurn, async () => compact(client));
  const after = await tableOf(client);
  const directory = `logs/${String(id).padStart(10, "0")}`;
  const bytesOf = (node: NodeProcess): number =>
    filesIn(node, directory).reduce((sum, { bytes }) => sum + bytes, 0);
  const liveBytes = keyCount * (keyOf(0).length + valueBytes);
  const mostBytes = (): number => Math.max(...nodes.map(bytesOf));
  // A follower deletes its old files a little later. If it never does, the rows say so.
  const isFreed = async () => mostBytes() <= size.aim.most * liveBytes || undefined;
  await until("the old files to go", isFreed).catch(() => undefined);
  const lost = [...before].filter((row) => !after.has(row));
  return [
    { row: size, value: mostBytes() / liveBytes, detail: `${spaced(mostBytes())} bytes` },
    { row: unequal, value: countUnequal(nodes, directory) },
    { row: changed, value: lost.length + Math.max(0, after.size - before.size) },
    { row: passTime, value: seconds },
    turn,
  ];
}

async function measureLoad({ stage, client, runInMs }: Filled): Promise<Figure[]> {
  const { id } = await client.createLog("load", { retentionBytes: 128 * mebibyte });
  const { rpcAddr } = await stage.cluster.leader();
  const load = new RpcLoad({ rpcAddr, inFlight: 1024, valueBytes, logs: [id] });
  const meter = new Meter();
  const rateWhile = async (work: () => Promise<unknown>): Promise<number> => {
    const [startMs, before] = [performance.now(), meter.total];
    await work();
    return (1000 * (meter.total - before)) / (performance.now() - startMs);
  };
  await load.start(meter);
  try {
    await pause(runInMs);
    const before = await rateWhile(async () => pause(aloneMs));
    let during = 0;
    const { seconds, turn } = await watch(stage, loadTurn, async () => {
      during = await rateWhile(async () => compact(client));
    });
    const after = await rateWhile(async () => pause(aloneMs));
    if (meter.failure !== undefined) throw meter.failure;
    const rates = [before, during, after].map(spaced).join(", ");
    const detail = `records/s before, during, after: ${rates}; the pass took ${spaced(seconds)} s`;
    return [{ row: rate, value: (2 * during) / (before + after), detail }, turn];
  } finally {
    await load.end();
  }
}

/** The key has records in every segment, so all of them are rewritten. */
async function measureErasure({ stage, client }: Filled): Promise<Figure[]> {
  await client.createLog(logName, { keys: true, tombstoneMs: 1000 });
  const log = client.log(logName);
  await until("the index", async () => log.stream(keyOf(0)).last(), patience);
  for (const node of stage.cluster.nodes) await untilZero(node, "proglog_key_index_lag_records");
  const isDone = async () => (await log.erasures())[0]?.state === "done" || undefined;
  const { seconds, turn } = await watch(stage, erasureTurn, async () => {
    await log.erase(keyOf(0));
    await until("the erasure", isDone, patience);
  });
  const { records } = await log.stream(keyOf(0)).read();
  expectCount("records of the erased key", { found: records.length, wanted: 0 });
  return [{ row: erasureTime, value: seconds, detail: "with `tombstoneMs` of 1 s" }, turn];
}

/** Each key has records in every segment. The figure has all writes of a follower. */
async function measureErasures({ stage, client }: Filled): Promise<Figure[]> {
  const { bytes } = await client.createLog(logName, { keys: true });
  const log = client.log(logName);
  const { nodes } = stage.cluster;
  await until("the index", async () => log.stream(keyOf(0)).last(), patience);
  for (const node of nodes) await untilZero(node, "proglog_key_index_lag_records");
  const leader = await stage.cluster.leader();
  const follower = present(
    nodes.find((node) => node !== leader),
    "three nodes have a follower",
  );
  const areRemoved = async () =>
    (await log.erasures()).every(({ state }) => state !== "pending") || undefined;
  const { writtenBytes } = await trafficOf(follower, async () => {
    const startMs = performance.now();
    for (let nth = 0; nth < 60; nth += 1) {
      await pause(Math.max(0, startMs + 1000 * nth - performance.now()));
      await log.erase(keyOf(nth));
    }
    await until("the erasures", areRemoved, patience);
  });
  return [
    { row: sharedWrites, value: writtenBytes / bytes, detail: `${spaced(writtenBytes)} bytes` },
  ];
}

/** What a node with little memory writes in a pass, after half of the keys have got new values. */
async function passWrites(count: number, within: string): Promise<number> {
  const flags = ["--compaction-memory-bytes", "4MiB"];
  const stage = new Stage({ flags, limits: [] }, within);
  try {
    await stage.addNode();
    const node = await stage.cluster.leader();
    await using client = new Client({ servers: [node.rpcAddr], readTimeoutMs: patienceMs });
    const { id } = await client.createLog(logName);
    const value = Buffer.alloc(32, 0x61);
    const keyAt = (at: number): string => keyOf(at < count ? at : (at * 7919) % count);
    const encode = (first: number, length: number): Buffer =>
      encodeRecords(times(length, (at) => ({ key: keyAt(first + at), value })));
    await fill(node, batchesOf({ log: id, total: 1.5 * count, countMax: 1000 }, encode));
    return (await trafficOf(node, async () => compact(client))).writtenBytes;
  } finally {
    await stage.close();
  }
}

const keysTrial: Trial = {
  rows: [keysWrites],
  async *measure({ within }) {
    const few = await passWrites(100_000, within);
    const many = await passWrites(1_000_000, within);
    const detail = `${spaced(few)} and ${spaced(many)} bytes, with 4 MiB for keys`;
    yield { row: keysWrites, size: "1 000 000 keys", value: many / few, detail };
  },
};

export const compactionTrials: readonly Trial[] = [
  trialOf([size, unequal, changed, passTime, passTurn], measurePass),
  trialOf([rate, loadTurn], measureLoad),
  trialOf([erasureTime, erasureTurn], measureErasure),
  trialOf([sharedWrites], measureErasures),
  keysTrial,
];
