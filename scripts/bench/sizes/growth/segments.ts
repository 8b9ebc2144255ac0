/**
 * The processor time of single calls in a log with many segments, compared with one that has ten.
 * Each log has a node of its own, and the nodes take turns.
 *
 * 10 000 real segments would take at least 10 GiB. So these have one record each, and are written
 * while the node is stopped.
 */
import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import { crc32 } from "node:zlib";

import { Failing } from "../../../../src/restore/offline-logs.ts";
import { present } from "../../../../src/common/assert.ts";
import { encodeRecords } from "../../../../src/common/record.ts";
import { systemClock } from "../../../../src/common/system.ts";
import type { Client } from "../../../../src/index.ts";
import { LevelDbCheckpointStore } from "../../../../src/storage/checkpoint/leveldb-checkpoint.ts";
import { CommitLog, commitLogDefaults } from "../../../../src/storage/commit-log/commit-log.ts";
import type { DiskFile } from "../../../../src/storage/disk/disk.ts";
import { NodeDisk } from "../../../../src/storage/disk/node-disk.ts";
import type { NodeProcess } from "../../../../test/support/cluster/harness.ts";
import { median } from "../../../../test/support/cluster/poll.ts";
import { usageOf } from "../../machine/usage.ts";
import type { BenchOptions } from "../../options.ts";
import { filesIn, restart, startNodes, untilIdle } from "./nodes.ts";
import type { Nodes } from "./nodes.ts";
import { spaced } from "./trial.ts";
import type { Figure, Row, Trial } from "./trial.ts";

const fewSegments = 10;
const [roundCount, callCount] = [7, 150];
/** The same as with few segments, give or take the noise. */
const aim = { most: 1.2 };

/** One call that can be repeated. */
interface Caller {
  call(): Promise<unknown>;
  close?(): Promise<unknown>;
}

const kinds: readonly (Row & { open(client: Client): Promise<Caller> })[] = [
  {
    name: "an append, processor time ÷ that with 10 segments",
    aim,
    open: async (client) => ({ call: async () => client.produce("x") }),
  },
  {
    name: "an append and a commit, processor time ÷ that with 10 segments",
    aim,
    open: async (client) => {
      const start = await client.endOffset();
      const loop = client.consume({ cursor: "reader", start, follow: true });
      const records = loop[Symbol.asyncIterator]();
      const call = async (): Promise<void> => {
        const [next] = await Promise.all([records.next(), client.produce("x")]);
        if (next.done === true) throw new Error("The loop has ended.");
        await next.value.commit();
      };
      return { call, close: async () => records.return?.() };
    },
  },
  {
    name: "a job, processor time ÷ that with 10 segments",
    aim,
    open: async (client) => {
      const jobs = new EventEmitter();
      const worker = client.queue("workers", { from: "latest" }).work(() => void jobs.emit("job"));
      await worker.ready;
      const call = async () => Promise.all([once(jobs, "job"), client.produce("x")]);
      return { call, close: async () => worker.close() };
    },
  },
];

/** The disk of a stopped node. It never syncs, because each segment would take three syncs. */
class HastyDisk extends NodeDisk {
  override async create(path: string): Promise<DiskFile> {
    const file = await super.create(path);
    file.sync = (done) => process.nextTick(done, undefined);
    return file;
  }

  override async syncDirectory(): Promise<void> {
    return Promise.resolve();
  }
}

/** Adds segments to the default log of a stopped node. */
async function addSegments({ dataDir }: NodeProcess, count: number): Promise<void> {
  const store = await LevelDbCheckpointStore.open(join(dataDir, "checkpoint"));
  const saved = present(await store.load(), "a node takes a checkpoint when it stops");
  const options = { ...commitLogDefaults, tailCacheBytes: 0, writeBytesMin: 0 };
  const failing = new Failing();
  const disk = new HastyDisk(dataDir);
  const log = await CommitLog.open(disk, systemClock, saved, options, failing.onFailed);
  const records = encodeRecords([{ value: Buffer.from("x") }]);
  const { appliedTerm: term, timestampMs } = saved;
  for (let nth = 0; nth < count; nth += 1) {
    log.append({ count: 1, term, timestampMs, records, recordsCrc: crc32(records) }, 1);
    await failing.unless(log.sync());
  }
  const named = saved.named && { ...saved.named, position: log.endOffset };
  await store.save({ ...saved, ...log.state(), named });
  await Promise.all([log.close(), store.close()]);
}

async function makeSegments({ node, client }: Nodes, count: number): Promise<void> {
  await client.produce("x");
  const { code } = await node.terminate();
  if (code !== 0) throw new Error("The node didn't stop in time. Is the disk busy?");
  await addSegments(node, count - 1);
  await restart(node);
  // For Kafka's search by time, the node first scans the segments that it didn't write itself.
  await untilIdle(node);
  const found = filesIn(node, "log").filter(({ name }) => name.endsWith(".log")).length;
  if (found !== count) throw new Error(`The log has ${found} segments instead of ${count}.`);
}

/** @returns For each node, the median of its microseconds for one call. */
async function costsOf(sides: readonly Nodes[], kind: (typeof kinds)[number]): Promise<number[]> {
  const turns = await Promise.all(
    sides.map(async ({ node, client }) => {
      return { pid: node.pid, caller: await kind.open(client), costs: new Array<number>() };
    }),
  );
  for (let round = 0; round < roundCount; round += 1) {
    for (const { pid, caller, costs } of turns) {
      const before = usageOf(pid).cpuMicroseconds;
      for (let nth = 0; nth < callCount; nth += 1) await caller.call();
      costs.push((usageOf(pid).cpuMicroseconds - before) / callCount);
    }
  }
  for (const { caller } of turns) await caller.close?.();
  return turns.map(({ costs }) => median(costs));
}

async function* measure({ segments, within }: BenchOptions): AsyncIterable<Figure> {
  const sides: Nodes[] = [];
  try {
    for (const count of [fewSegments, ...segments]) {
      const nodes = await startNodes({ within });
      sides.push(nodes);
      await makeSegments(nodes, count);
    }
    for (const row of kinds) {
      const [few = NaN, ...many] = await costsOf(sides, row);
      for (const [at, cost] of many.entries()) {
        const size = `${spaced(segments[at] ?? NaN)} segments`;
        yield { row, size, value: cost / few, detail: `${spaced(cost)} and ${spaced(few)} µs` };
      }
    }
  } finally {
    await Promise.all(sides.map(async (nodes) => nodes[Symbol.asyncDispose]()));
  }
}

export const segmentTrial: Trial = { rows: kinds, measure };
